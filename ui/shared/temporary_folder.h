// The temporary folders of the window. Any thread.
#pragma once

#include <QTemporaryDir>

namespace hw::ui {

/// It lies in the program's own folder, which a later start deletes if this program is killed.
class TemporaryFolder : public QTemporaryDir {
 public:
  TemporaryFolder();
};

}  // namespace hw::ui
