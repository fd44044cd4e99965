#include "ui/export/run_report.h"

#include "ui/export/report.h"
#include "ui/export/saved_run_page.h"
#include "ui/export/without_window.h"
#include "ui/language/core_text.h"
#include "ui/shared/write_output.h"

namespace hw::ui {

int runReport(api::Host& host, int& argc, char** argv, const ReportRunOptions& options, std::string* error) {
  const auto app = startWithoutWindow(argc, argv, false, options.language);
  QApplication::setApplicationName(QStringLiteral("Highwater"));
  QApplication::setApplicationVersion(QString::fromStdString(options.version));
  HostBridge bridge(host);
  EventModel events(200000);
  QObject::connect(&bridge, &HostBridge::events, &events, &EventModel::append);
  const auto fail = [error](const std::string& sentence) {
    *error = sentence;
    return 1;
  };
  const QString path = QString::fromStdString(options.path), title = QString::fromStdString(options.title);
  const auto written = [&](const QString& failure) {
    if (!failure.isEmpty()) return fail(failure.toStdString());
    *error = Report::tr("Saved %1").arg(path).toStdString();
    return 0;
  };
  std::shared_ptr<const api::SessionWarning> warning;
  if (!options.session.empty()) {
    const std::optional<api::CommandResult> opened = openSessionAndWait(bridge, QString::fromStdString(options.session), options.rerun);
    if (!opened) return fail("the session could not be opened in time");
    const std::string wrong = opened->ok ? "" : opened->error.english();
    warning = opened->session_warning;
    if (warning && options.warn) options.warn(*warning);
    if (!wrong.empty() && warning) return written(writeOutput(path, savedRunPage(*warning, title).toUtf8()));
    if (!wrong.empty()) return fail(wrong);
    // A session of `verify` opens before its fault, but the report covers the whole run.
    host.go_live();
    bool at_end = false;
    bridge.ask(cmd::Topics{}, nullptr, [&](const api::CommandResult&) { at_end = true; });
    if (!waitForCore(bridge, [&] { return at_end && bridge.current()->time.live; })) return fail("the cluster could not be shown in time");
  }
  // An answer may come before the picture.
  const auto shown = [&] { return !bridge.current()->brokers.empty() && bridge.current()->time.recorded; };
  if (!waitForCore(bridge, shown)) return fail("the cluster could not be shown in time");
  if (options.at_us >= 0 && !seekAndWait(bridge, Time{options.at_us})) return fail("the moment could not be shown in time");
  return written(writeReport(bridge, events, {title, warning ? coreSaid(warning->text) : QString(), options.every_event}, path));
}

}  // namespace hw::ui
