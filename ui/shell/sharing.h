// A run on the clipboard, as a link or as a scenario file, and back. GUI thread.
#pragma once

#include <QObject>
#include <optional>

#include "ui/shared/temporary_folder.h"

class QWidget;

namespace hw::ui {

class Files;
class HostBridge;

class Sharing : public QObject {
  Q_OBJECT
 public:
  Sharing(Files& files, QWidget& window, HostBridge& bridge);
  /// The run with all its branches; of a real cluster, its state as a scenario. It asks first if the link has real records.
  void copyLink();
  /// As a file for who takes files, and as text for who takes text.
  void copyScenario();
  /// Opens a link, a file or the text of one.
  void paste();
  /// A link, or the text of a file.
  void openText(const QString& text);

 private:
  /// The core reads and writes runs as files. They go with the window.
  QString path(const char* name);

  Files& files_;
  QWidget& window_;
  HostBridge& bridge_;
  std::optional<TemporaryFolder> folder_;
};

}  // namespace hw::ui
