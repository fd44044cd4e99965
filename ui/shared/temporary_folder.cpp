#include "ui/shared/temporary_folder.h"

#include <QDir>
#include <QFile>

#include "core/system/work_folder.h"

namespace hw::ui {
namespace {

QString parentOfTemporaryFolders() {
  static const Result<os::WorkFolder> folder = os::WorkFolder::make_temporary();
  // QTemporaryDir then reports why the temporary directory cannot be used.
  return folder.ok() ? QFile::decodeName(folder.value().path().c_str()) : QDir::tempPath();
}

}  // namespace

TemporaryFolder::TemporaryFolder() : QTemporaryDir(parentOfTemporaryFolders() + QStringLiteral("/XXXXXX")) {}

}  // namespace hw::ui
