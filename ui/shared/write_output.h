// The one way in which the window writes a file. Any thread.
#pragma once

#include <QByteArray>
#include <QString>

namespace hw::ui {

/// The file has either its old content or all of `bytes` afterwards. Returns an empty string, or a translated error that names the
/// path and the cause.
[[nodiscard]] QString writeOutput(const QString& path, const QByteArray& bytes);

/// Returns the error that writeOutput() would give before its first byte, or an empty string. It changes no file.
[[nodiscard]] QString checkWritable(const QString& path);

}  // namespace hw::ui
