#include "ui/shared/write_output.h"

#include <QFile>

#include "core/system/output_file.h"
#include "ui/language/core_text.h"

namespace hw::ui {

QString writeOutput(const QString& path, const QByteArray& bytes) {
  const Status written =
      os::replace_file(QFile::encodeName(path).toStdString(), {bytes.constData(), static_cast<std::size_t>(bytes.size())});
  return written ? QString() : coreSaid(written.error().text);
}

QString checkWritable(const QString& path) {
  const Status writable = os::check_writable(QFile::encodeName(path).toStdString());
  return writable ? QString() : coreSaid(writable.error().text);
}

}  // namespace hw::ui
