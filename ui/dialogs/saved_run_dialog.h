// Shows a session as it was saved, when its replay would be a different run. GUI thread.
#pragma once

#include <QCoreApplication>
#include <QDialog>
#include <memory>

#include "core/api/saved_run.h"

namespace hw::ui {

/// It is accepted if the user chooses to rerun the session, and deletes itself when it closes.
class SavedRunDialog : public QDialog {
  Q_DECLARE_TR_FUNCTIONS(hw::ui::SavedRunDialog)
 public:
  /// `warning` must have a saved run.
  SavedRunDialog(std::shared_ptr<const api::SessionWarning> warning, QWidget* parent);

 private:
  std::shared_ptr<const api::SessionWarning> warning_;
};

}  // namespace hw::ui
