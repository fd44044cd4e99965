// The one dialog that asks where to save a file. GUI thread.
#pragma once

#include <QString>

class QWidget;

namespace hw::ui {

/// Returns the chosen path, or an empty string if the user cancels. A name without an extension gets that of the selected filter,
/// before the dialog asks whether to replace an existing file.
QString askSavePath(QWidget* parent, const QString& title, const QString& suggested_name, const QString& filters);

}  // namespace hw::ui
