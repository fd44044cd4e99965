#include "ui/shell/app_window.h"

#include <QApplication>
#include <QPainter>
#include <QSettings>
#include <QStandardPaths>
#include <QSvgRenderer>
#include <QTimer>
#include <algorithm>
#include <iostream>
#include <utility>

#include "core/api/snapshot_lookup.h"
#include "core/api/source.h"
#include "core/base/printable.h"
#include "core/system/system.h"
#include "ui/export/picture_analyses.h"
#include "ui/export/shot.h"
#include "ui/export/without_window.h"
#include "ui/language/language.h"
#include "ui/shared/signs.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/demos/demos.h"
#include "ui/docks/inspector/inspector_panel.h"
#include "ui/shell/desktop.h"
#include "ui/shell/main_window.h"
#include "ui/shell/session_keeper.h"
#include "ui/shell/views.h"
#include "ui/timebar/plots.h"
#include "ui/shell/work.h"

namespace hw::ui {

namespace {

ThemeMode modeOf(WindowTheme theme) {
  switch (theme) {
    case WindowTheme::light: return ThemeMode::light;
    case WindowTheme::dark: return ThemeMode::dark;
    case WindowTheme::desktop: return ThemeMode::follow_desktop;
  }
  return ThemeMode::follow_desktop;
}

void nameProgram(const std::string& version) {
  QApplication::setApplicationName(QStringLiteral("Highwater"));
  QApplication::setOrganizationName(QStringLiteral("Highwater"));
  QApplication::setDesktopFileName(QStringLiteral("org.highwater.Highwater"));
  QApplication::setApplicationVersion(QString::fromStdString(version));
}

/// QIcon would need Qt's SVG plugins, which some systems package separately. app/ links the file into the program.
QIcon programIcon() {
  QSvgRenderer drawing(QStringLiteral(":/icons/highwater.svg"));
  QIcon icon;
  for (const int size : {16, 32, 48, 128}) {
    QPixmap picture(size, size);
    picture.fill(Qt::transparent);
    QPainter painter(&picture);
    drawing.render(&painter);
    painter.end();
    icon.addPixmap(picture);
  }
  return icon;
}

/// "broker 2" or "test_repli-0" in the snapshot; nothing if there is no such thing.
Selection selectionOf(const std::string& words, const api::Snapshot& s) {
  const QString text = QString::fromStdString(words).trimmed();
  if (text.startsWith(QLatin1String("broker "))) return Selection::ofBroker(BrokerId{text.mid(7).toInt()});
  if (const auto* p = api::partition_named(s, words)) return Selection::ofPartition(p->id);
  for (const auto& p : s.producers)
    if (p.name == words) return Selection::ofProducer(p.index);
  for (const auto& c : s.consumers)
    if (c.name == words) return Selection::ofConsumer(c.index);
  return {};
}

}  // namespace

bool hasDisplay() {
  if (qEnvironmentVariableIsSet("QT_QPA_PLATFORM")) return true;
#if defined(Q_OS_UNIX) && !defined(Q_OS_MACOS)
  return !qEnvironmentVariable("DISPLAY").isEmpty() || !qEnvironmentVariable("WAYLAND_DISPLAY").isEmpty();
#else
  return true;
#endif
}

int runWindow(api::Host& host, int& argc, char** argv, const WindowOptions& options) {
  QApplication app(argc, argv);
  nameProgram(options.version);
  QApplication::setWindowIcon(programIcon());
  QSettings settings;
  ThemeMode mode = modeOf(options.theme);
  bool large = options.large_text;
  QString language = QString::fromStdString(options.language);
  if (options.keep_settings) {
    if (language.isEmpty()) language = settings.value(QStringLiteral("window/language")).toString();
    if (!options.theme_given)
      mode = static_cast<ThemeMode>(std::clamp(settings.value(QStringLiteral("window/theme"), 0).toInt(), 0, 2));
    if (const QVariant contrast = settings.value(QStringLiteral("window/contrast")); contrast.isValid()) Theme::instance().setHighContrast(contrast.toBool());
    large = large || settings.value(QStringLiteral("window/large"), false).toBool();
  }
  Theme::instance().setMode(mode);
  // The style is changed in another program, so it is read again whenever the user returns.
  const auto follow_desktop = [](Qt::ApplicationState state) {
    if (state == Qt::ApplicationActive) Theme::instance().setDesktopPrefersDark(desktopPrefersDark());
  };
  follow_desktop(Qt::ApplicationActive);
  QObject::connect(&app, &QGuiApplication::applicationStateChanged, &app, follow_desktop);
  Language::instance().choose(language);
  applyStyle(app, {});
  MainWindow window(host, options.keep_settings ? &settings : nullptr);
  window.demos().setSandboxFactory(options.make_sandbox);
  window.files().setExportHostFactory(options.make_export_host);
#ifdef Q_OS_MACOS
  app.installEventFilter(&window.files());
#endif
  if (large) window.presenter().setLargeText(true);
  if (options.full_screen)
    window.showFullScreen();
  else
    window.show();
  window.views().setFocus();
  std::unique_ptr<SessionKeeper> keeper;
  if (options.keep_settings) {
    keeper = std::make_unique<SessionKeeper>(window.bridge(), QStandardPaths::writableLocation(QStandardPaths::AppDataLocation) + QStringLiteral("/autosave"));
    window.work().setKeeper(keeper.get());
    if (const QStringList left = keeper->leftBehind(); !left.isEmpty()) window.files().offerSession(left.first(), *keeper);
    else window.work().askToDeleteOldRuns();
  }
  if (options.scenario.empty() && api::has(*host.latest(), api::Capability::live))
    window.showFirstHint();
  else if (api::has(*host.latest(), api::Capability::live))
    QTimer::singleShot(0, &window, [&] { window.files().open(QString::fromStdString(options.scenario)); });
  os::leave_console();
  return QApplication::exec();
}

int runShot(api::Host& host, int& argc, char** argv, const ShotOptions& options, std::string* error) {
  const auto app = startWithoutWindow(argc, argv, options.theme == WindowTheme::dark, options.language);
  nameProgram(options.version);
  MainWindow window(host);
  if (options.large_text) window.presenter().setLargeText(true);
#ifdef Q_OS_WIN
  window.setAttribute(Qt::WA_DontShowOnScreen);
#endif
  window.resize(options.width, options.height);
  window.show();
  window.canvas().setReducedMotion(true);
  const std::optional<Time> at = options.at_us < 0 ? std::nullopt : std::optional(Time{options.at_us});
  if (const std::string failure = options.session.empty() ? "" : showSession(window.bridge(), QString::fromStdString(options.session), at); !failure.empty()) {
    if (error) *error = failure;
    return 1;
  }
  if (!options.select.empty()) {
    const Selection chosen = selectionOf(options.select, *window.bridge().current());
    if (chosen.kind == Selection::Kind::none || (chosen.kind == Selection::Kind::broker && api::broker_in(*window.bridge().current(), chosen.broker) == nullptr))
      std::cerr << "highwater: warning: nothing is selected, because no broker, partition or client is named " << printable(options.select) << '\n';
    window.select(chosen);
    // The close-up has the whole canvas, unless the details or a selection of its own are asked for.
    if (options.view != "records" || options.details || options.select != options.partition)
      window.panels().raise(window.panels().inspector());
  }
  for (const auto& [name, view] : {std::pair("map", Views::View::map), std::pair("matrix", Views::View::matrix), std::pair("tables", Views::View::tables)})
    if (options.view == name) window.views().choose(view);
  if (options.curves) window.plots().setOn(true);
  window.canvas().setShowDetails(options.details);
  if (options.view == "records")
    window.views().showRecords(options.partition.empty() ? window.focus().targetPartition()
                                                          : selectionOf(options.partition, *window.bridge().current()).partition);
  window.bridge().poll();
  QApplication::processEvents();
  const api::Analyses analyses =
      analysesOfShot(*window.bridge().current(), {.map = window.views().shown() == Views::View::map,
                                                  .tables = window.views().shown() == Views::View::tables,
                                                  .inspector = !options.select.empty(),
                                                  .details = options.details,
                                                  .charts = options.curves});
  host.tell(&api::Forecasts::choose_analyses, analyses);
  // The panels ask the core for texts (describe); its answers come from another thread.
  const auto is_ready = [&] { return hasResults(*window.bridge().current(), analyses) && !window.bridge().awaitsAnswers(); };
  while (!waitForCore(window.bridge(), [&] { return host.failure() || is_ready(); })) {
    // The analyses of a very large cluster can outlast one wait.
  }
  // The close-up knows which records it needs only when it has been laid out with the others.
  bool wants_records =
      window.canvas().recordsShown().topic.v >= 0 && api::has(*window.bridge().current(), api::Capability::internals);
  const QObject context;
  QObject::connect(&window.canvas(), &ClusterCanvas::recordsWanted, &context, [&wants_records] { wants_records = true; });
  for (int round = 0; round < 3 && std::exchange(wants_records, false) && !host.failure(); ++round) {
    if (!waitForNewSnapshot(window.bridge()) && !host.failure()) {
      if (error) *error = "The simulation did not respond in time.";
      return 1;
    }
    QApplication::processEvents();
  }
  QString sentence;
  if (saveShot(window, QString::fromStdString(options.path), QSize(options.width, options.height), &sentence)) return 0;
  if (error) *error = sentence.toStdString();
  return 1;
}

}  // namespace hw::ui
