#include "ui/export/run_export.h"

#include <QApplication>

#include "ui/export/exporter.h"
#include "ui/language/language.h"
#include "ui/shared/style.h"

namespace hw::ui {

std::string runExport(api::Host& host, int& argc, char** argv, const ExportOptions& options) {
  if (!qEnvironmentVariableIsSet("QT_QPA_PLATFORM")) qputenv("QT_QPA_PLATFORM", "offscreen");
  QApplication app(argc, argv);
  Theme::instance().setMode(options.dark ? ThemeMode::dark : ThemeMode::light);
  Language::instance().choose(QString::fromStdString(options.language));
  applyStyle(app, {});
  return exportRun(host, options).toStdString();
}

}  // namespace hw::ui
