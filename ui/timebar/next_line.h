// The next thing that comes if nobody acts, written so that a whole room reads it. A click goes to just before it. GUI thread.
#pragma once

#include <QPushButton>
#include <memory>

#include "core/api/snapshot.h"

namespace hw::ui {

/// Its height is always the same, whatever it says, and it takes the width that there is.
class NextLine : public QPushButton {
  Q_OBJECT
 public:
  explicit NextLine(QWidget* parent = nullptr);
  void apply(const std::shared_ptr<const api::Snapshot>& snapshot);
  /// What it says, also where there is no room for all of it.
  const QString& words() const { return words_; }
  QSize sizeHint() const override;
  QSize minimumSizeHint() const override;

 signals:
  void goToBeforeRequested(hw::Time when);
  void wordsShown(int count);

 protected:
  void resizeEvent(QResizeEvent* event) override;
  bool hitButton(const QPoint& position) const override;

 private:
  void fit();

  std::shared_ptr<const api::Snapshot> snapshot_;
  QString words_;
  /// The same text with fewer and fewer sentences.
  QStringList shorter_;
};

}  // namespace hw::ui
