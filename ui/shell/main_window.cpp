#include "ui/shell/main_window.h"

#include <QApplication>
#include <QCloseEvent>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QPlainTextEdit>
#include <QSettings>
#include <QStackedWidget>
#include <QStatusBar>
#include <QTableView>
#include <QTimer>
#include <QToolTip>
#include <algorithm>
#include <utility>

#include "core/api/source.h"
#include "core/explain/client_cost.h"
#include "core/console/lines/host_words.h"
#include "ui/caption/cause_words.h"
#include "ui/demos/demo_results.h"
#include "ui/demos/demos.h"
#include "ui/dialogs/dialogs.h"
#include "ui/docks/console_panel.h"
#include "ui/docks/describe_panel.h"
#include "ui/docks/inspector/inspector_panel.h"
#include "ui/docks/records_panel.h"
#include "ui/docks/table_panel.h"
#include "ui/docks/why_panel.h"
#include "ui/language/core_text.h"
#include "ui/language/language.h"
#include "ui/lessons/lesson_editor.h"
#include "ui/lessons/lesson_page.h"
#include "ui/lessons/lessons_panel.h"
#include "ui/map/cluster_map.h"
#include "ui/models/event_model.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/shared/words.h"
#include "ui/shell/actions.h"
#include "ui/shell/captions.h"
#include "ui/shell/frames.h"
#include "ui/shell/incident_dock.h"
#include "ui/shell/narrator.h"
#include "ui/shell/panel_bar.h"
#include "ui/shell/reruns.h"
#include "ui/shell/source_bar.h"
#include "ui/shell/stage.h"
#include "ui/shell/top_bar.h"
#include "ui/shell/views.h"
#include "ui/shell/work.h"
#include "ui/timebar/plots.h"
#include "ui/timebar/side_by_side.h"
#include "ui/timebar/time_bar.h"
#include "ui/widgets/builders.h"
#include "ui/widgets/controls.h"

namespace hw::ui {

namespace {
constexpr int kMessageMs = 8000;
constexpr int kTellsMs = 100;
const QString kHintRead = QStringLiteral("window/hint_read");
}  // namespace

MainWindow::MainWindow(api::Host& host, QSettings* settings, QWidget* parent) : QMainWindow(parent), bridge_(host), settings_(settings) {
  setObjectName(QStringLiteral("MainWindow"));
  // With GroupedDragging, floating tabs would have no button that docks them again.
  setDockOptions(AnimatedDocks | AllowTabbedDocks | AllowNestedDocks);
  setTabPosition(Qt::AllDockWidgetAreas, QTabWidget::North);
  setCorner(Qt::TopRightCorner, Qt::RightDockWidgetArea);
  setCorner(Qt::BottomRightCorner, Qt::BottomDockWidgetArea);
  setCorner(Qt::BottomLeftCorner, Qt::LeftDockWidgetArea);
  setMinimumSize(900, 560);
  tells_.setSingleShot(true);
  tells_.setInterval(kTellsMs);
  connect(&tells_, &QTimer::timeout, this, &MainWindow::showAll);
  build();
  connect(canvas_, &ClusterCanvas::frameStarted, this, [this] {
    if (tells_.isActive() && tells_.remainingTime() <= 2 * ClusterCanvas::kFrameMs) showAll();
  });
  connectAll();
  connectPanels();
  connectCaptions();
  inEveryLanguage(this, [this] {
    last_command_->setAccessibleName(tr("Last command"));
  });
  connect(&Language::instance(), &Language::changed, this, &MainWindow::retranslate);
  onSnapshot(bridge_.current());
  // Events of before the window was there.
  QTimer::singleShot(0, &bridge_, &HostBridge::poll);
}

MainWindow::~MainWindow() {
  // The panel is hidden when the window is destroyed, and by then the bridge is gone.
  disconnect(&panels_->records(), nullptr, this, nullptr);
}

void MainWindow::build() {
  canvas_ = new ClusterCanvas(this);
  beside_ = new SideBySide(canvas_, bridge_, this);
  time_ = new TimeBar(bridge_, this);
  auto* centre = new QWidget(this);
  auto* column = flushColumn(centre, 0);
  auto* stack = new QStackedWidget(centre);
  map_ = new ClusterMap(stack);
  stack->addWidget(beside_);
  stack->addWidget(map_);
  column->addWidget(stack, 1);
  plots_ = new Plots(*time_->track(), settings_, centre);
  column->addWidget(plots_);
  column->addWidget(time_);
  reruns_ = new Reruns(bridge_, *canvas_, *centre, this);
  column->insertWidget(0, &reruns_->bar());
  setCentralWidget(&reruns_->pages());
  // Both span the whole window, whatever panels are open.
  auto* head = new QWidget(this);
  auto* head_rows = flushColumn(head, 0);
  top_ = new TopBar(head);
  strip_ = new CaptionStrip(time_->outlook(), head);
  head_rows->addWidget(top_);
  head_rows->addWidget(strip_);
  setMenuWidget(head);
  last_command_ = roleLabel({}, "dim", this);
  last_command_->setIndent(24);
  last_command_->setContentsMargins(0, 0, scaled(8), 0);
  statusBar()->addPermanentWidget(last_command_);
  statusBar()->setSizeGripEnabled(false);

  selected_ = new Selected(this);
  canvas_->share(*selected_);
  map_->share(*selected_);
  beside_->share(*selected_);
  panels_ = new Panels(*this, bridge_, *selected_, settings_);
  focus_ = new Focus(bridge_, *canvas_, *selected_, *panels_, this);
  views_ = new Views(*stack, *canvas_, *map_, *selected_, this);
  work_ = new Work(*this, bridge_, panels_->lessons());
  files_ = new Files(*this, bridge_, *panels_, *work_);
  presenter_ = new Presenter(*this, *canvas_);
  frames_ = new Frames(*this, bridge_, settings_);
  auto* panel_bar = new PanelBar(*panels_, this);
  statusBar()->addPermanentWidget(panel_bar);
  demos_ = new Demos(bridge_, this);
  head_rows->addWidget(new DemoResults(*demos_, head));
  captions_ = new Captions(*strip_, bridge_, panels_->eventModel(), *demos_, this);
  narrator_ = new Narrator(*this);
  const auto follow_details = [this, panel_bar](bool on) {
    time_->setShowsDetails(on);
    panel_bar->setShowsDetails(on);
    last_command_->setVisible(on);
  };
  follow_details(false);
  connect(canvas_, &ClusterCanvas::detailsChanged, this, follow_details);
  canvas_->setShowDetails(settings_ && settings_->value(QStringLiteral("window/details")).toBool());
  source_ = new SourceBar(centre);
  column->insertWidget(0, source_);
  incident_ = new IncidentDock(*this, bridge_, *files_, *reruns_, *source_, *selected_);
  stage_ = new Stage(*this, bridge_, *canvas_, *presenter_, *top_, panels_->lessons());
  actions_ =
      new Actions(menu(), {*this,  bridge_,     *canvas_, *top_,   *time_,     *plots_, *panels_, *focus_, *selected_, *files_,
                           *work_, *presenter_, *frames_, *demos_, *panel_bar, *stage_, *views_,  *strip_, *reruns_,   settings_});
  presenter_->setKeys([this](const QKeyEvent& key) { return actions_->press(key); });
}

QMenuBar* MainWindow::menu() { return top_->menuBar(); }

void MainWindow::requestRecords() {
  const bool canvas_chooses = canvas_records_.partition.topic.v >= 0;
  panels_->records().setFollowsCanvas(canvas_chooses);
  bridge_.host().tell(&api::Records::look_at_records, canvas_chooses ? canvas_records_ : panels_->records().wanted());
}

void MainWindow::showFirstHint() {
  captions_->setShowsHint((!settings_ || !settings_->value(kHintRead).toBool()) && !bridge_.current()->brokers.empty());
}

void MainWindow::dropHint() {
  if (!captions_->showsHint()) return;
  captions_->setShowsHint(false);
  if (settings_) settings_->setValue(kHintRead, true);
}

void MainWindow::onSnapshot(const std::shared_ptr<const api::Snapshot>& s) {
  const bool other_cluster = s->cluster != shown_cluster_;
  if (other_cluster) {
    panels_->beginCluster(shown_cluster_ == 0);
    selected_->choose({});
    if (shown_cluster_ != 0) statusBar()->clearMessage();
    if (shown_cluster_ != 0) dropHint();
  }
  shown_cluster_ = s->cluster;
  canvas::setClockOrigin(s->source ? std::optional(s->source->began_unix_ms) : std::nullopt, api::has(*s, api::Capability::incident));
  canvas_->apply(s);
  beside_->apply(s);
  views_->apply(s);
  if (other_cluster) requestRecords();  // It may be another host, which was not asked yet.
  if (!isMoreOfTheSame(*s)) return showAll();
  if (!tells_.isActive()) tells_.start();
}

/// Only time has passed: a clock that changes ten times a second is as good to the eye, and a window with text is dear to paint.
bool MainWindow::isMoreOfTheSame(const api::Snapshot& s) const {
  return told_ && !s.paused && told_->paused == s.paused && told_->cluster == s.cluster && told_->events == s.events && told_->speed == s.speed
      && told_->stops == s.stops && told_->caption == s.caption && !told_->future == !s.future && told_->time.live == s.time.live && told_->time.branch == s.time.branch
      && told_->time.acts == s.time.acts && told_->time.branches.size() == s.time.branches.size();
}

void MainWindow::showAll() {
  tells_.stop();
  const std::shared_ptr<const api::Snapshot> s = bridge_.current();
  const auto before = std::exchange(told_, s);
  if (before == s) return;
  const bool undone = before && !s->time.redo.empty() && s->time.redo != before->time.redo;
  const bool switched = before && before->time.branch != s->time.branch && (before->time.acts == s->time.acts || s->now < before->now);
  if (undone || switched || (before && before->cluster != s->cluster)) showLastCommand({}, {});
  // The answer could name the action that was undone.
  if (undone) why().showChain({});
  source_->apply(*s);
  incident_->apply(*s);
  top_->apply(*s);
  // The forecast would give away the result of a demo, or the answer of a later step.
  time_->track()->setShowsForecast(!demos_->caption() && !panels_->lessons().active() && !stage_->on());
  const bool hides_answer = panels_->lessons().player().hidesAnswer();
  time_->apply(hides_answer ? Narrator::withoutStory(*s) : s);
  if (hides_answer) showLastCommand({}, {});
  plots_->apply(s);
  panels_->apply(s);
  captions_->setInLesson(panels_->lessons().active(), hides_answer);
  captions_->refresh();
  reruns_->apply(*s, (demos_->caption() && demos_->state() != Demos::State::finished) || panels_->lessons().active());
  work_->apply(*s);
  actions_->update();
}

void MainWindow::onAnswer(const api::CommandResult& result) {
  panels_->console().answer(result);
  if (result.ok) {
    // Kafka's tools answer some commands with a sentence; one line of it fits here.
    const QString first = text::qs(result.output).section(QLatin1Char('\n'), 0, 0).trimmed();
    // A changed setting or replication factor has an event, which says the same in the window's language.
    const bool has_event = api::has(*bridge_.current(), api::Capability::internals) && (result.command.starts_with("set ") || result.command.starts_with("topic "));
    if (!first.isEmpty() && result.warning.empty() && !has_event && !narrator_->speaks()) showMessage(first);
    return;
  }
  QString error = coreSaid(result.error);
  if (result.error.id() == "partition.error.no_leader"_msg) error = tr("%1: bring it back online first").arg(error);
  if (result.error.id() == "topic.replication.error.too_few_brokers"_msg) error = tr("%1. Every partition also needs a leader.").arg(error);
  showMessage(error);
  // The status bar is far from the control that was clicked.
  if (canvas_->underMouse()) QToolTip::showText(QCursor::pos(), error, canvas_);
}

void MainWindow::onSubmitted(const Command& command, quint64 id) {
  dropHint();
  const QString line = text::qs(scenario::command_text(bridge_.host(), command));
  const QString tool = bridge_.toolLine(command);
  panels_->console().echo(line, id);
  panels_->describe().setLastCommand(line, tool);
  showLastCommand(line, tool);
}

void MainWindow::showLastCommand(const QString& line, const QString& tool) {
  last_line_ = line;
  last_tool_ = tool;
  last_events_ = bridge_.current()->events;
  last_command_->clear();
}

void MainWindow::wordLastCommand() {
  if (last_line_.isEmpty() || !last_command_->text().isEmpty() || narrator_->speaks()) return;
  const explain::EventLog log = panels_->eventModel().log();
  std::size_t at = log.position_of(EventSeq{last_events_ + 1});
  while (at < log.size && !log.at(at).outside) ++at;
  if (at < log.size) last_command_->setText(fontMetrics().elidedText(tr("At %1: %2").arg(canvas::wholeSeconds(log.at(at).time), actionTitle(log.at(at))), Qt::ElideRight, width() / 2));
  last_command_->setToolTip(last_tool_.isEmpty() ? last_line_ : last_line_ + QLatin1Char('\n') + tr("On a real cluster: %1").arg(last_tool_));
}

void MainWindow::run(const Command& command) {
  if (const auto* question = get_if<cmd::Why>(&command)) return focus_->askWhy(*question);
  if (lessons().player().takeTurn(command)) return;
  const auto* change = get_if<cmd::TopicReplication>(&command);
  if (!change) return void(bridge_.submit(command));
  bridge_.submitAll(confirmReplicationFactor(*this, *bridge_.current(), *change));
}

void MainWindow::showMessage(const QString& text) { statusBar()->showMessage(text, kMessageMs); }

void MainWindow::restyle() {
  applyStyle(*qApp, {.scale = presenter_->scale(), .large_prose = stage_->on() && !presenter_->largeText()});
  top_->restyle();
  strip_->restyle();
  time_->restyle();
  panels_->lessons().restyle();
  for (auto* table : findChildren<QTableView*>())
    if (qobject_cast<TableProxy*>(table->model())) restyleTable(table);
  QFont mono = Theme::instance().mono();
  mono.setPixelSize(scaled(12));
  for (auto* edit : findChildren<QPlainTextEdit*>()) edit->setFont(mono);
  for (auto* line : findChildren<QLineEdit*>())
    if (line->property("mono").toBool()) line->setFont(mono);
  panels_->lessons().page().restyle();
  panels_->describe().realign();
  canvas_->update();
}

void MainWindow::retranslate() {
  actions_->rebuild();
  restyle();  // other letters, other widths
  top_->apply(*bridge_.current());
  actions_->update();
  last_command_->clear();
  wordLastCommand();
  statusBar()->clearMessage();
}

void MainWindow::keyPressEvent(QKeyEvent* key) {
  if (!presenter_->takeLeftKey(*key)) QMainWindow::keyPressEvent(key);
}

void MainWindow::showEvent(QShowEvent* event) {
  QMainWindow::showEvent(event);
  panels_->shown();
}

void MainWindow::closeEvent(QCloseEvent* event) {
  if (!panels_->lessons().editor().mayClose()) return event->ignore();
  bridge_.leaveSandbox();
  if (!settled_ && work_->returnFromLesson([this] { close(); })) return event->ignore();
  if (!settled_ && work_->changed()) {
    event->ignore();
    return work_->leave([this] {
      settled_ = true;
      close();
    });
  }
  stage_->leave();
  panels_->keepLayout();
  // A floating panel is a window of its own, and would keep the program running.
  for (QWidget* child : findChildren<QWidget*>(QString(), Qt::FindDirectChildrenOnly))
    if (child->isWindow()) child->hide();
  QMainWindow::closeEvent(event);
}

}  // namespace hw::ui
