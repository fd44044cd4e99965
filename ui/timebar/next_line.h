// The caption's countdown. A click goes to just before its event, and its tooltip lists all expected events. GUI thread.
#pragma once

#include <QPushButton>
#include <memory>
#include <optional>

#include "core/api/snapshot.h"
#include "core/explain/countdown.h"

namespace hw::ui {

/// Its height is always the same, and its width does not change while it counts.
class NextLine : public QPushButton {
  Q_OBJECT
 public:
  explicit NextLine(QWidget* parent = nullptr);
  void apply(const std::shared_ptr<const api::Snapshot>& snapshot);
  void setCountdown(const std::optional<explain::Countdown>& countdown);
  QSize sizeHint() const override;
  QSize minimumSizeHint() const override;

 signals:
  void goToBeforeRequested(hw::Time when);

 private:
  void showCountdown();

  std::shared_ptr<const api::Snapshot> snapshot_;
  std::optional<explain::Countdown> countdown_;
  /// The widest text of the present countdown.
  QString widest_;
};

}  // namespace hw::ui
