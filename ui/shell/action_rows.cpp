// The table of all actions. Rows of one menu stand in its order; the list of keys has the order of the table.
#include <QGuiApplication>
#include <QLocale>
#include <QMainWindow>
#include <QMenu>
#include <QMenuBar>
#include <QSettings>
#include <QStackedWidget>
#include <QTimer>
#include <QToolButton>
#include <span>

#include "ui/bridge/host_bridge.h"
#include "ui/bridge/key_moments.h"
#include "ui/canvas/layout/broker_menu.h"
#include "ui/canvas/widget/cluster_canvas.h"
#include "ui/caption/caption_strip.h"
#include "ui/demos/demos.h"
#include "ui/dialogs/dialogs.h"
#include "ui/dialogs/keys_dialog.h"
#include "ui/dialogs/send_record_dialog.h"
#include "ui/docks/console_panel.h"
#include "ui/docks/describe_panel.h"
#include "ui/docks/dock.h"
#include "ui/docks/inspector/inspector_panel.h"
#include "ui/docks/why_panel.h"
#include "ui/export/export_dialog.h"
#include "ui/language/language.h"
#include "ui/lessons/lessons_panel.h"
#include "ui/shared/text.h"
#include "ui/shared/why_not.h"
#include "ui/shared/words.h"
#include "ui/shell/actions.h"
#include "ui/shell/files.h"
#include "ui/shell/focus.h"
#include "ui/shell/frames.h"
#include "ui/shell/incident_files.h"
#include "ui/shell/panels.h"
#include "ui/shell/presenter.h"
#include "ui/shell/reruns.h"
#include "ui/shell/session_keeper.h"
#include "ui/shell/sharing.h"
#include "ui/shell/stage.h"
#include "ui/shell/top_bar.h"
#include "ui/shell/views.h"
#include "ui/shell/work.h"
#include "ui/theme/theme.h"
#include "ui/timebar/plots.h"
#include "ui/timebar/time_bar.h"

namespace hw::ui {
namespace {

template <auto... kParts>
bool anyOf(const api::HostParts& parts) {
  return ((parts.*kParts != nullptr) || ...);
}

}  // namespace

void Actions::makeRows() {
  addTime();
  addSpeaker();
  addView();
  addHelp();
  addCluster();
  addFiles();
  // Keys of parts of the window, which those hear themselves.
  add({.id = "keys.answers", .help_keys = QStringLiteral("A, B, C"), .help = tr("In a lesson: answer the current question")});
  add({.id = "keys.branches", .help_keys = QStringLiteral("Up, Down, Enter"),
       .help = tr("In the timeline: select a branch and switch to it")});
  add({.id = "keys.tab", .help_keys = QStringLiteral("Tab, Shift+Tab"), .help = tr("Move between controls, including those on the canvas")});
  add({.id = "keys.enter", .help_keys = QStringLiteral("Enter"), .help = tr("On the canvas: activate the focused control")});
  add({.id = "keys.console", .help_keys = QStringLiteral("Up, Down, Tab"), .help = tr("In the console: command history and completion")});
}

void Actions::addTime() {
  const auto menu = InMenu::time;
  add({.id = "time.pause", .menu = menu, .text = tr("Pause or &play"), .plain = {Qt::Key_Space},
       .does = [this] {
         if (parts_.panels.lessons().player().awaitsClick()) return parts_.panels.lessons().forward();
         if (!parts_.demos.togglePause()) parts_.bridge.togglePaused();
       },
       .help_keys = tr("Space"), .help = tr("Pause or play")});
  add({.id = "time.step", .menu = menu, .text = tr("&Step"), .plain = {Qt::Key_Right},
       .does = [this] { if (followsRecord() || !parts_.demos.goOn()) parts_.bridge.step(); },
       .help_keys = tr("Right, Page Down"), .help = tr("Step to the next notable event (\"next\" on a presentation remote)")});
  add({.id = "time.stops", .menu = menu, .text = tr("Pause at key &moments"), .plain = {Qt::Key_S},
       .does = [this] { KeyMoments::of(parts_.bridge).toggle(); }, .needs = anyOf<&api::HostParts::forecasts>, .on = [this] { return parts_.bridge.current()->stops; },
       .help_keys = QStringLiteral("S"),
       .help = tr("Pause just before an election, a rejected write or data loss, and skip long waits")});
  add({.id = "time.step_back", .menu = menu, .text = tr("Step &back"), .plain = {Qt::Key_Left},
       .does = [this] { if (followsRecord() || !parts_.demos.goBack()) parts_.time.stepBack(); },
       .help_keys = tr("Left, Page Up"), .help = tr("Step back to just before the previous notable event")});
  const auto why_not_rewind = [this] {
    if (!parts_.bridge.current()->time.real_clients) return QString();
    // A connection lasts until its last request has a response, which a paused broker does not send.
    if (parts_.bridge.current()->paused)
      return tr("Real clients still have connections. End the clients, and resume to close them.");
    return tr("Real clients are connected, and cannot go back in time. Disconnect them first.");
  };
  add({.id = "time.undo", .menu = menu, .text = tr("&Undo"), .keys = QKeySequence::Undo,
       .does = [this] {
         // The console still shows the command, as if it had run.
         parts_.panels.console().note(tr("Undone: %1").arg(QString::fromStdString(parts_.bridge.current()->time.undo)));
         parts_.bridge.host().tell(&api::Branches::undo);
       },
       .why_not = [this, why_not_rewind] { return parts_.bridge.current()->time.undo.empty() ? tr("There is no command to undo") : why_not_rewind(); }, .needs = anyOf<&api::HostParts::branches>, .line_before = true});
  add({.id = "time.redo", .menu = menu, .text = tr("&Redo"), .keys = QKeySequence::Redo,
       .does = [this] {
         parts_.panels.console().note(tr("Redone: %1").arg(QString::fromStdString(parts_.bridge.current()->time.redo)));
         parts_.bridge.host().tell(&api::Branches::redo);
       },
       .why_not = [this, why_not_rewind] { return parts_.bridge.current()->time.redo.empty() ? tr("There is no command to redo") : why_not_rewind(); }, .needs = anyOf<&api::HostParts::branches>});
  add({.id = "time.start_over", .text = tr("Start over"),
       .does = [this] {
         if (parts_.demos.demo()) return parts_.demos.replay();
         parts_.demos.stop();
         parts_.bridge.request(&api::Branches::start_over, 0);
       },
       .why_not = [this, why_not_rewind] { return parts_.panels.lessons().active() ? tr("Leave the lesson first: click All lessons in the Lessons panel (F2).") : why_not_rewind(); },
       .needs = anyOf<&api::HostParts::branches>});
  add({.id = "time.start_over_with_quorum", .text = tr("Start over with 3 controllers that can fail"),
       .does = [this] {
         parts_.demos.stop();
         parts_.bridge.request(&api::Branches::start_over, 3);
       },
       .why_not = [this] {
         const api::Snapshot& shown = *parts_.bridge.current();
         if (!shown.controllers.empty() || shown.zookeeper) return tr("The controllers of this cluster can already fail.");
         return whyNot(*std::ranges::find(rows_, "time.start_over", &Action::id));
       },
       .needs = anyOf<&api::HostParts::branches>});
  add({.id = "time.live", .text = tr("&Live"), .does = [this] { parts_.bridge.host().go_live(); }});
  add({.id = "time.backwards",
       .text = tr("Play back&wards"),
       .does = [this] { parts_.time.playBackwards(); },
       .needs = anyOf<&api::HostParts::playback>});
}

void Actions::addSpeaker() {
  // A speaker's clicker sends these two keys: in a lesson they turn its pages.
  add({.id = "speaker.on", .plain = {Qt::Key_PageDown},
       .does = [this] { goOn(); },
       .help_keys = QStringLiteral("Page Down, Page Up"), .help = tr("In a lesson: next or previous step")});
  add({.id = "speaker.back", .plain = {Qt::Key_PageUp},
       .does = [this] { turnsPages() ? parts_.panels.lessons().back() : run("time.step_back"); }});
  add({.id = "speaker.blank", .text = tr("Blank the window"), .plain = {Qt::Key_B, Qt::Key_Period}, .does = [this] { parts_.presenter.setBlank(true); },
       .help_keys = tr("B  or  ."), .help = tr("Blank or restore the window (\"black screen\" on a presentation remote)")});
  add({.id = "speaker.escape", .text = tr("Go back or clear the selection"), .plain = {Qt::Key_Escape},
       .does =
           [this] {
             if (parts_.reruns.showsView()) return parts_.reruns.requestClose();
             if (followsOwnRecord()) return parts_.bridge.host().tell(&api::Forecasts::stop_following);
             if (parts_.canvas.recordsShown().topic.v >= 0) return parts_.views.showRecords({});
             if (parts_.panels.why().isVisible()) return parts_.panels.closeWhy();
             if (parts_.stage.on()) return parts_.stage.leave();
             parts_.window.isFullScreen() ? parts_.presenter.toggleFullScreen() : parts_.selected.choose({});
           },
       .help_keys = QStringLiteral("Esc"),
       .help = tr("Restore a blanked window, close the record view, exit full screen, or clear the selection")});
  for (int id = 0; id <= 9; ++id)
    add({.id = "select.broker_" + std::to_string(id), .plain = {Qt::Key_0 + id}, .does = [this, id] { selectBroker(BrokerId{id}); },
         .help_keys = QStringLiteral("0 … 9"), .help = id == 0 ? tr("Select the broker with that id") : QString()});
  add({.id = "speed.slower", .text = tr("Slower"), .plain = {Qt::Key_BracketLeft}, .does = [this] { parts_.top.slower(); }, .needs = anyOf<&api::HostParts::playback>,
       .help_keys = QStringLiteral("[  ]  \\"),
       .help = tr("Slower, faster, back to 1×")});
  add({.id = "speed.faster", .text = tr("Faster"), .plain = {Qt::Key_BracketRight}, .does = [this] { parts_.top.faster(); }, .needs = anyOf<&api::HostParts::playback>});
  add({.id = "speed.normal", .text = tr("Normal speed"), .plain = {Qt::Key_Backslash}, .does = [this] { parts_.top.normalSpeed(); }, .needs = anyOf<&api::HostParts::playback>});
  add({.id = "console.line", .keys = QKeySequence(Qt::CTRL | Qt::Key_K), .does = [this] { parts_.panels.goTo(parts_.panels.console()); },
       .help = tr("Go to the console")});
  add({.id = "menu", .keys = QKeySequence(Qt::Key_F10), .does = [this] { menu_->setActiveAction(menu_->actions().value(0)); }, .help = tr("Menu")});
}

void Actions::addView() {
  const auto menu = InMenu::view;
  add({.id = "view.stage", .text = tr("Pr&esentation mode"), .plain = {Qt::Key_F5}, .does = [this] { parts_.stage.toggle(); },
       .on = [this] { return parts_.stage.on(); }, .help_keys = QStringLiteral("F5"),
       .help = tr("Presentation mode on or off: full screen, large records, no panels")});
  add({.id = "view.find", .menu = menu, .text = tr("Fi&nd…"), .keys = QKeySequence(QKeySequence::Find), .does = [this] { openFind(); }, .line_before = true,
       .help = tr("Find and go to a broker, topic, client, record or event")});
  add({.id = "view.zoom_in", .menu = InMenu::zoom, .text = tr("Zoom &in"), .keys = QKeySequence::ZoomIn, .plain = {Qt::Key_Plus, Qt::Key_Equal},
       .does = [this] { parts_.views.zoom(1); }, .help_keys = QStringLiteral("+  -  F"),
       .help = tr("Zoom in, zoom out, zoom to fit")});
  add({.id = "view.zoom_out", .menu = InMenu::zoom, .text = tr("Zoom &out"), .keys = QKeySequence::ZoomOut, .plain = {Qt::Key_Minus},
       .does = [this] { parts_.views.zoom(-1); }});
  add({.id = "view.zoom_fit", .menu = InMenu::zoom, .text = tr("Zoom to &fit"), .keys = QKeySequence(Qt::CTRL | Qt::Key_0), .plain = {Qt::Key_F},
       .does = [this] { parts_.views.zoom(0); }});
  add({.id = "view.map", .menu = menu, .text = tr("&Map of all brokers"), .plain = {Qt::Key_M}, .does = [this] { parts_.views.toggle(); },
       .on = [this] { return parts_.views.shown() == Views::View::map; }, .line_before = true, .help_keys = QStringLiteral("M"),
       .help = tr("Switch between the broker map and the partition matrix")});
  add({.id = "view.records", .menu = menu, .text = tr("Record&s of one partition"), .plain = {Qt::Key_R}, .does = [this] { toggleRecords(); },
       .on = [this] { return parts_.canvas.recordsShown().topic.v >= 0; }, .help_keys = QStringLiteral("R"),
       .help = tr("Show or hide the records of one partition (or double-click the partition)")});
  add({.id = "view.details",
       .menu = menu,
       .text = tr("Det&ails"),
       .plain = {Qt::Key_O},
       .does =
           [this] {
             parts_.canvas.setShowDetails(!parts_.canvas.showDetails());
             save("window/details", parts_.canvas.showDetails());
           },
       .on = [this] { return parts_.canvas.showDetails(); },
       .help = tr("Show or hide figures, timers, epochs and the timeline's lanes")});
  add({.id = "view.tables", .text = tr("&Tables of brokers and partitions"), .plain = {Qt::Key_D},
       .does = [this] { parts_.views.toggleTables(); }, .on = [this] { return parts_.views.shown() == Views::View::tables; }, .help_keys = QStringLiteral("D"),
       .help = tr("Show or hide the full-size tables of brokers and partitions")});
  add({.id = "view.plots", .menu = InMenu::show, .text = tr("Metrics o&ver time"), .plain = {Qt::Key_V}, .does = [this] { parts_.plots.setOn(!parts_.plots.isOn()); },
       .on = [this] { return parts_.plots.isOn(); }, .help_keys = QStringLiteral("V"), .help = tr("Show or hide charts of Kafka metrics above the timeline")});
  add({.id = "time.lanes", .text = tr("All &lanes of the timeline"),
       .does = [this] { parts_.time.track()->setExpanded(!parts_.time.track()->isExpanded()); },
       .on = [this] { return parts_.time.track()->isExpanded(); }});
  add({.id = "view.controller_traffic", .menu = InMenu::show, .text = tr("&Controller traffic"),
       .does = [this] { parts_.canvas.setShowControl(!parts_.canvas.showControl()); },
       .on = [this] { return parts_.canvas.showControl(); }});
  add({.id = "view.internal_topics", .menu = InMenu::show, .text = tr("&Internal topics"),
       .does = [this] {
         parts_.canvas.setShowInternal(!parts_.canvas.showInternal());
         parts_.panels.setShowInternal(parts_.canvas.showInternal());
         parts_.views.setShowInternal(parts_.canvas.showInternal());
       },
       .on = [this] { return parts_.canvas.showInternal(); }});
  add({.id = "view.fold", .menu = InMenu::show, .text = tr("Fold i&dentical partitions"),
       .does = [this] { parts_.canvas.setFoldIdentical(!parts_.canvas.foldIdentical()); },
       .on = [this] { return parts_.canvas.foldIdentical(); }});
  add({.id = "view.next_trouble", .text = tr("Ne&xt unhealthy partition"), .plain = {Qt::Key_N},
       .does = [this] { parts_.views.nextTrouble(QGuiApplication::keyboardModifiers() & Qt::ShiftModifier ? -1 : 1); },
       .help_keys = tr("N, Shift+N"), .help = tr("Go to the next or previous unhealthy partition, worst first")});
  add({.id = "view.full_screen", .text = tr("&Full screen"), .keys = QKeySequence(Qt::Key_F11),
       .does = [this] { parts_.presenter.toggleFullScreen(); }, .line_before = true, .help = tr("Full screen on or off")});
  addPanels();
}

void Actions::addPreferences() {
  add({.id = "file.preferences", .menu = InMenu::file, .text = tr("&Preferences…"), .keys = QKeySequence(Qt::CTRL | Qt::Key_Comma),
       .does = [this] { openPreferences(); }, .line_before = true});
  for (const QString& code : QStringList{QString()} + Language::all())
    add({.id = "language." + code.toStdString(), .menu = InMenu::language, .text = code.isEmpty() ? tr("System default") : Language::ownName(code),
         .does = [this, code] {
           save("window/language", code);
           // Later: the dialog is built again, and must not go while its list is at work.
           QTimer::singleShot(0, this, [code] { Language::instance().choose(code); });
         },
         .on = [code] { return Language::instance().choice() == code; }});
  const auto theme = [this](const char* id, const QString& text, ThemeMode mode) {
    add({.id = id, .menu = InMenu::theme, .text = text,
         .does = [this, mode] { Theme::instance().setMode(mode), save("window/theme", static_cast<int>(mode)); },
         .on = [mode] { return Theme::instance().mode() == mode; }});
  };
  theme("theme.desktop", tr("System default"), ThemeMode::follow_desktop);
  theme("theme.light", tr("Light"), ThemeMode::light);
  theme("theme.dark", tr("Dark"), ThemeMode::dark);
  const auto motion = [this](const char* id, const QString& text, Frames::Motion choice) {
    add({.id = id, .menu = InMenu::motion, .text = text, .does = [this, choice] { parts_.frames.choose(choice); },
         .on = [this, choice] { return parts_.frames.motion() == choice; }});
  };
  motion("motion.desktop", tr("System default"), Frames::Motion::as_desktop);
  motion("view.reduced_motion", tr("Reduced motion"), Frames::Motion::reduced);
  motion("motion.full", tr("Full motion"), Frames::Motion::full);
  for (const int n : Frames::kChoices)
    add({.id = "frames." + std::to_string(n), .menu = InMenu::frames, .text = tr("%1 fps").arg(n), .does = [this, n] { parts_.frames.choose(n); },
         .on = [this, n] { return parts_.frames.perSecond() == n; }});
  add({.id = "view.contrast", .menu = InMenu::display, .text = tr("High contrast"),
       .does = [this] { Theme::instance().setHighContrast(!Theme::instance().highContrast()), save("window/contrast", Theme::instance().highContrast()); },
       .on = [] { return Theme::instance().highContrast(); }});
  add({.id = "view.large_text", .menu = InMenu::display, .text = tr("Large text"), .keys = QKeySequence(Qt::CTRL | Qt::Key_L),
       .does = [this] { parts_.presenter.setLargeText(!parts_.presenter.largeText()), save("window/large", parts_.presenter.largeText()); },
       .on = [this] { return parts_.presenter.largeText(); }});
}

void Actions::addPanels() {
  int number = 0;
  for (const Panels::Entry& entry : parts_.panels.entries()) {
    const QWidget* panel = entry.panel;
    // The tables are tabs of the panel that Describe opens, the lessons are in Help, and Why needs a question.
    InMenu group = entry.is_table && panel != &parts_.panels.describe() ? InMenu::tables : InMenu::panels;
    if (panel == &parts_.panels.lessons() || panel == &parts_.panels.why()) group = InMenu::none;
    Action row{.id = "panel." + entry.name.toStdString(), .menu = group, .text = entry.title(),
               .does = [this, panel] { parts_.panels.goTo(*panel); }};
    if (panel == &parts_.panels.inspector()) {
      row.keys = QKeySequence(Qt::CTRL | Qt::Key_I);
      row.help = tr("Go to the inspector");
    } else if (number < 9) {
      row.keys = QKeySequence(Qt::CTRL | static_cast<Qt::Key>(Qt::Key_1 + number));
      if (number++ == 0) {
        row.help_keys = QStringLiteral("Ctrl+1 … Ctrl+9");
        row.help = tr("Go to a panel or a table: Events, Describe, Brokers, …");
      }
    }
    add(std::move(row));
  }
  add({.id = "panels.show_all", .text = tr("Show all panels"), .does = [this] { parts_.panels.showAll(); }, .line_before = true});
  add({.id = "panels.hide_all", .text = tr("Hide all panels"), .does = [this] { parts_.panels.hideAll(); }});
  add({.id = "view.reset_layout",
       .menu = InMenu::panels,
       .text = tr("Reset &layout"),
       .does = [this] { parts_.panels.resetLayout(); },
       .line_before = true});
}

void Actions::addHelp() {
  const auto menu = InMenu::help;
  const auto makes_cluster = [this] { return whyNot(Command{cmd::CreateCluster{}}); };
  add({.id = "help.lessons", .menu = menu, .text = tr("&Lessons"), .keys = QKeySequence(Qt::Key_F2),
       .does = [this] { parts_.panels.toggleLessons(); }, .why_not = makes_cluster,
       .help = tr("Show or hide the lessons")});
  add({.id = "help.actions", .menu = menu, .text = tr("Find an actio&n…"), .keys = QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_P), .does = [this] { openPalette(); },
       .help = tr("Search all actions by name")});
  add({.id = "help.keys", .menu = menu, .text = tr("&Keyboard shortcuts"), .keys = QKeySequence(Qt::Key_F1),
       .does = [this] { showKeys(&parts_.window, [this] { return keyLines(); }); }});
  add({.id = "help.own_keys", .menu = menu, .text = tr("Cust&omize shortcuts…"), .does = [this] {
         (new KeysDialog([this] { return keyRows(); }, [this](const std::string& id, const QKeySequence& keys) { return changeKeys(id, keys); }, &parts_.window))->open();
       }});
  add({.id = "help.words", .menu = menu, .text = tr("Le&gend"),
       .does = [this] { showWords(&parts_.window, [this] { return wordLines(); }); }});
  add({.id = "help.about", .menu = menu, .text = tr("&About Highwater"), .does = [this] { showAbout(&parts_.window); }});
}

void Actions::addCluster() {
  const auto menu = InMenu::cluster;
  add({.id = "cluster.create_topic", .menu = menu, .text = tr("Create &topic…"), .keys = QKeySequence(Qt::CTRL | Qt::Key_T),
       .does = [this] { (new CreateTopicDialog(parts_.bridge, &parts_.window))->open(); }, .why_not = [this] { return whyNot(Command{cmd::TopicCreate{}}); }});
  add({.id = "cluster.compare", .menu = menu, .text = tr("Compare settings"), .does = [this] { parts_.reruns.open(); },
       .why_not = [this] { return parts_.reruns.isOffered() ? QString() : tr("It needs a simulation, outside a lesson or a demo"); }});
  add({.id = "cluster.start_producer", .menu = menu, .text = tr("Start &producer…"), .keys = QKeySequence(Qt::CTRL | Qt::Key_P),
       .does = [this] { (new StartProducerDialog(parts_.bridge, &parts_.window))->open(); }, .why_not = [this] { return whyNot(Command{cmd::ProducerStart{}}); }});
  add({.id = "cluster.start_consumer", .menu = menu, .text = tr("Start &consumer…"), .keys = QKeySequence(Qt::CTRL | Qt::Key_G),
       .does = [this] { (new StartConsumerDialog(parts_.bridge, &parts_.window))->open(); }, .why_not = [this] { return whyNot(Command{cmd::ConsumerStart{}}); }});
  add({.id = "cluster.send_record", .menu = menu, .text = tr("Se&nd a record…"),
       .does = [this] { (new SendRecordDialog(parts_.selected.thing(), parts_.canvas.recordsShown(), parts_.bridge, &parts_.window))->open(); }, .needs = anyOf<&api::HostParts::sessions>});
  add({.id = "cluster.add_broker",
       .text = tr("A&dd a broker"),
       .does = [this] { parts_.bridge.submit(canvas::newBroker(*parts_.bridge.current())); },
       .why_not = [this] { return whyNot(Command{cmd::BrokerAdd{}}); }});
  const auto operation = [this](const char* id, const QString& text, Command command, std::optional<api::OperationView> api::Snapshot::*running) {
    add({.id = id, .menu = InMenu::maintenance, .text = text, .does = [this, command] { parts_.bridge.submit(command); },
         .why_not = [this, command, running] { return (*parts_.bridge.current()).*running ? tr("It is already in progress.") : whyNot(command); }});
  };
  operation("cluster.balance", tr("&Balance replicas and leaders"), cmd::Balance{}, &api::Snapshot::balancing);
  operation("cluster.rolling_restart", tr("&Rolling restart"), cmd::RollingRestart{}, &api::Snapshot::rolling_restart);
  operation("cluster.rolling_restart_without_wait", tr("Rolling restart &without waiting for ISRs"), cmd::RollingRestart{.waits_for_isr = false}, &api::Snapshot::rolling_restart);
  addAccidents();
  const auto reason = [this](api::WhyNot api::PartitionView::*why) {
    const auto partition = findPartition(*parts_.bridge.current(), parts_.focus.targetPartition());
    return partition ? whyNotText((*partition).*why) : tr("There is no topic yet.");
  };
  add({.id = "cluster.below_min_isr", .menu = InMenu::failures, .text = tr("Drop below min &ISR"),
       .keys = QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_M),
       .does = [this] { parts_.bridge.submit(cmd::DropBelowMinIsr{parts_.focus.targetName()}); },
       .why_not = [reason] { return reason(&api::PartitionView::can_drop_below_min_isr); }, .says_why = true, .line_before = true,
       .help = tr("Drop below min ISR")});
  add({.id = "cluster.kill_leader", .menu = InMenu::failures, .text = tr("&Kill the leader now"),
       .keys = QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_L),
       .does = [this] { parts_.bridge.submit(cmd::KillLeader{parts_.focus.targetName()}); },
       .why_not = [reason] { return reason(&api::PartitionView::can_kill_leader); }, .says_why = true, .help = tr("Kill the leader now")});
  add({.id = "cluster.bring_back",
       .menu = InMenu::failures,
       .text = tr("&Bring all back"),
       .keys = QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_B),
       .does = [this] { parts_.bridge.submit(cmd::BringBack{}); },
       .why_not =
           [this] {
             const QString why = whyNot(Command{cmd::BringBack{}});
             return why.isEmpty() ? whyNotText(parts_.bridge.current()->can_bring_back) : why;
           },
       .says_why = true,
       .line_before = true,
       .help = tr("Bring all back")});
  addDemos();
  addBroker();
  add({.id = "cluster.elect_preferred", .menu = InMenu::maintenance, .text = tr("&Elect all preferred leaders"),
       .does = [this] { parts_.bridge.submit(cmd::Elect{cmd::ElectionKind::preferred, std::nullopt, std::nullopt}); },
       .why_not = [this] { return whyNot(Command{cmd::Elect{}}); }});
  add({.id = "cluster.heal", .text = tr("&Heal all links"), .does = [this] { parts_.bridge.submit(cmd::Heal{}); },
       .why_not = [this] { return whyNot(Command{cmd::Heal{}}); }});
}

void Actions::addDemos() {
  for (const Demo demo : kDemos)
    add({.id = demoId(demo), .menu = InMenu::demos, .text = demoTitle(demo), .does = [this, demo] {
           parts_.panels.closeLessons();
           if (!parts_.panels.lessons().active()) parts_.demos.start(demo);
         }});
  add({.id = "demo.leave", .menu = InMenu::demos, .text = tr("Back to my cluster"), .does = [this] { parts_.bridge.leaveSandbox(); },
       .why_not = [this] { return parts_.bridge.inSandbox() ? QString() : tr("No demo is running."); }, .line_before = true});
}

void Actions::addAccidents() {
  for (const FailureScenario& scenario : failureScenarios())
    add({.id = scenario.id,
         .menu = InMenu::failures,
         .text = scenario.title,
         .does = [this, scenario] { parts_.demos.start(scenario, parts_.focus.targetPartition()); },
         .why_not =
             [this] {
               return parts_.panels.lessons().away() ? tr("Leave the lesson first: click All lessons in the Lessons panel (F2).")
                                                     : whyNot(Command{cmd::KillLeader{}});
             }});
}

void Actions::addExports() {
  const auto ask = [this] {
    const std::optional<api::LessonFile> demo = parts_.demos.lesson();
    parts_.files.askExport({.canvas = &parts_.canvas, .shows_map = parts_.views.shown() == Views::View::map,
                            .caption = parts_.strip.text(), .lesson = demo ? demo : parts_.panels.lessons().shownLesson(),
                            .from = parts_.time.track()->first(), .to = parts_.time.track()->last()});
  };
  add({.id = "file.export", .menu = InMenu::file, .text = tr("&Export…"), .keys = QKeySequence(Qt::CTRL | Qt::Key_E), .does = ask,
       .help = tr("Export a picture, a GIF, a page that plays the run, or a report")});
}

void Actions::addBroker() {
  const auto verb = [this](const char* id, const QString& text, Qt::Key key, cmd::BrokerVerb v) {
    add({.id = id, .menu = InMenu::broker, .text = text, .keys = QKeySequence(Qt::CTRL | Qt::ALT | key),
         .does = [this, v] { parts_.bridge.submit(cmd::BrokerAction{v, parts_.selected.thing().broker, 0}); },
         .why_not = [this, v] { return whyNot(v); }});
  };
  verb("broker.stop", tr("&Stop"), Qt::Key_S, cmd::BrokerVerb::stop);
  verb("broker.kill", tr("&Kill"), Qt::Key_K, cmd::BrokerVerb::kill);
  verb("broker.pause", tr("&Pause"), Qt::Key_P, cmd::BrokerVerb::pause);
  verb("broker.resume", tr("&Resume"), Qt::Key_R, cmd::BrokerVerb::resume);
  verb("broker.start", tr("S&tart"), Qt::Key_T, cmd::BrokerVerb::start);
}

void Actions::addFiles() {
  const auto menu = InMenu::file;
  const auto makes_cluster = [this] { return whyNot(Command{cmd::CreateCluster{}}); };
  add({.id = "file.new_cluster", .menu = menu, .text = tr("&New cluster…"), .keys = QKeySequence::New,
       .does = [this] {
         auto* dialog = new NewClusterDialog(parts_.bridge, &parts_.window);
         dialog->setGate([this](std::function<void()> go) { parts_.work.leave(std::move(go)); });
         dialog->open();
       }, .why_not = makes_cluster});
  add({.id = "file.open_scenario", .menu = menu, .text = tr("&Open…"), .keys = QKeySequence::Open, .does = [this] { parts_.files.askOpen(); }, .why_not = makes_cluster,
       .help = tr("Open a scenario, a lesson, a session or a saved replay")});
  add({.id = "file.import", .menu = InMenu::real, .text = tr("&Import a real cluster…"), .keys = QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_I),
       .does = [this] { parts_.files.askImport(); }, .needs = anyOf<&api::HostParts::sessions>, .help = tr("Paste the output of kafka-topics --describe or kcat to simulate the loss of a broker")});
  add({.id = "file.attach", .menu = InMenu::real, .text = tr("Attach to a &real cluster…"), .keys = QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_R),
       .does = [this] { parts_.files.askAttach(parts_.settings); }, .help = tr("Open a running cluster read-only in a new window")});
  add({.id = "file.replay_example", .menu = InMenu::real, .text = tr("Replay the &example incident"), .does = [this] { parts_.files.incidents().openExample(); }, .line_before = true});
  add({.id = "file.replay_folder", .menu = InMenu::real, .text = tr("Replay a &folder of logs…"), .does = [this] { parts_.files.incidents().askFolder(); }});
  add({.id = "file.replay_files", .menu = InMenu::real, .text = tr("Replay &log files…"), .does = [this] { parts_.files.incidents().askFiles(); }});
  const auto replay = [this] { return parts_.bridge.host().parts().incident_files != nullptr; };
  const auto looked_at = [this] { return parts_.bridge.current()->source ? QString() : tr("This action applies only to a real cluster. This window already shows a simulation."); };
  add({.id = "file.break_copy", .menu = InMenu::real, .text = tr("Si&mulate this cluster"), .does = [this] { parts_.files.breakCopy(); }, .why_not = looked_at, .line_before = true});
  add({.id = "file.unlock", .menu = InMenu::real, .text = tr("&Unlock or lock the real cluster"), .does = [this] { parts_.files.toggleLock(); },
       .why_not = [=] { return replay() ? tr("A replay has no connection to a cluster.") : looked_at(); }});
  add({.id = "file.open_ports", .menu = InMenu::real, .text = tr("Accept real &clients during this lesson"), .does = [this] { parts_.bridge.host().tell(&api::Sessions::rest_ports, false); },
       .why_not = [this] { return parts_.panels.lessons().active() ? QString() : tr("Only a lesson closes the brokers' ports."); }, .line_before = true});
  add({.id = "file.save_session", .menu = menu, .text = tr("&Save session"), .keys = QKeySequence::Save, .does = [this, replay] { replay() ? parts_.files.incidents().save() : parts_.work.save(); }, .needs = anyOf<&api::HostParts::sessions, &api::HostParts::incident_files>,
       .line_before = true, .help = tr("Save the session: this run, with all its branches")});
  add({.id = "file.save_session_as", .menu = menu, .text = tr("Sa&ve session as…"), .keys = QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_S),
       .does = [this, replay] { replay() ? parts_.files.incidents().save() : parts_.work.saveAs(); }, .needs = anyOf<&api::HostParts::sessions, &api::HostParts::incident_files>});
  add({.id = "file.save_scenario", .menu = menu, .text = tr("Save as s&cenario…"), .does = [this] { parts_.files.saveAsScenario(); }});
  addExports();
  add({.id = "file.copy_link", .menu = InMenu::share, .text = tr("Copy the run as a lin&k"), .keys = QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_C),
       .does = [this] { parts_.files.sharing().copyLink(); }});
  add({.id = "file.copy_scenario", .menu = InMenu::share, .text = tr("Cop&y the run as a scenario"), .does = [this] { parts_.files.sharing().copyScenario(); }});
  add({.id = "file.paste", .menu = InMenu::share, .text = tr("Pas&te a run"), .keys = QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_V),
       .does = [this] { parts_.files.sharing().paste(); }, .needs = anyOf<&api::HostParts::sessions>});
  addPreferences();
  add({.id = "file.quit", .menu = menu, .text = tr("&Quit"), .keys = QKeySequence(Qt::CTRL | Qt::Key_Q),
       .does = [this] { parts_.window.close(); }});
}

/// Runs come and go while the menu is closed.
void Actions::fillRecent() {
  QMenu* menu = menuOf(InMenu::recent);
  menu->clear();
  const SessionKeeper* keeper = parts_.work.keeper();
  const std::vector<SessionKeeper::Run> runs = keeper ? keeper->runs() : std::vector<SessionKeeper::Run>();
  const QLocale locale(Language::instance().name());
  if (runs.empty()) {
    QAction* none = menu->addAction(tr("No recent runs. A run that you changed is listed here after you open another one."));
    none->setEnabled(false);
  }
  constexpr std::size_t kListed = 20;
  for (const SessionKeeper::Run& run : std::span(runs).first(std::min(runs.size(), kListed))) {
    const QString when = locale.toString(run.left, QLocale::ShortFormat);
    const QString what = run.brokers > 0 ? tr("%1: %n broker(s), %2", nullptr, run.brokers).arg(when, canvas::durationText(run.length)) : when;
    QAction* entry = menu->addAction(what);
    connect(entry, &QAction::triggered, this, [this, path = run.path] { parts_.files.openRun(path); });
  }
  if (runs.size() > kListed) connect(menu->addAction(tr("Older runs…")), &QAction::triggered, &parts_.files, &Files::askOlderRun);
}

}  // namespace hw::ui
