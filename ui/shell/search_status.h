// The progress of a record search on a real cluster with a Cancel button, or the summary of a finished one. GUI thread.
#pragma once

#include <QWidget>

#include "core/api/source.h"

class QLabel;
class QPushButton;

namespace hw::ui {

class SearchStatus : public QWidget {
  Q_OBJECT
 public:
  /// It is hidden until it has something to show.
  explicit SearchStatus(QWidget* parent);

  void showProgress(const api::SearchProgress& progress);
  void showSummary(const QString& summary);
  QPushButton* cancelButton() const { return cancel_; }

 private:
  QLabel* label_;
  QPushButton* cancel_;
};

}  // namespace hw::ui
