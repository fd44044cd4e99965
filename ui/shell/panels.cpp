#include "ui/shell/panels.h"

#include <QAction>
#include <QGuiApplication>
#include <QMainWindow>
#include <QScreen>
#include <QSet>
#include <QSettings>
#include <QTabBar>
#include <QTabWidget>
#include <QTimer>
#include <algorithm>
#include <utility>

#include "core/base/search.h"
#include "ui/bridge/host_bridge.h"
#include "ui/docks/console_panel.h"
#include "ui/docks/describe_panel.h"
#include "ui/docks/dock.h"
#include "ui/docks/events_panel.h"
#include "ui/docks/inspector/inspector_panel.h"
#include "ui/docks/records_panel.h"
#include "ui/docks/table_panel.h"
#include "ui/docks/what_if_panel.h"
#include "ui/docks/why_panel.h"
#include "ui/lessons/lesson_editor.h"
#include "ui/lessons/lessons_panel.h"
#include "ui/models/event_model.h"
#include "ui/shared/style.h"

namespace hw::ui {

namespace {
constexpr int kLayoutVersion = 1;
constexpr int kEventsKept = 20000;
const QString kWhyMoved = QStringLiteral("window/why_moved");
constexpr int kRoomForBoth = 1500;   // narrower windows show lessons or the inspector
constexpr int kRoomForTabs = 1380;   // in narrower ones lessons leave no room for the tabs under the picture
constexpr int kRoomForTables = 820;  // lower ones a lesson or the tables

int lessonsWidth(const QWidget& window) { return std::clamp(window.width() * 25 / 100, scaled(310), scaled(460)); }
}  // namespace

Panels::Panels(QMainWindow& window, HostBridge& bridge, Selected& selected, QSettings* settings)
    : QObject(&window), window_(window), selected_(selected), settings_(settings) {
  build(bridge);
  connectAll(bridge);
  inspector_->rebuild();  // tells its title
}

Dock* Panels::add(const QString& name, const Words& title, const Dock::MakePanel& make_panel, Qt::DockWidgetArea area) {
  auto* dock = new Dock(name, title, make_panel, &window_);
  QWidget* panel = dock->widget();
  // Else the panel that wants most would hold all tabs beside it high, and the picture low.
  if (area == Qt::BottomDockWidgetArea) panel->setMinimumHeight(scaled(118));
  window_.addDockWidget(area, dock);
  docks_.push_back(dock);
  dock->installEventFilter(this);
  if (panel != tables_) enlist({name, title, panel});
  return dock;
}

void Panels::addTable(const QString& name, const Words& title, LivePanel* table) {
  const int index = tables_->addTab(table, {});
  inEveryLanguage(table, [this, index, title] { tables_->setTabText(index, title()); });
  enlist({name, title, table, true});
}

void Panels::enlist(Entry entry) {
  if (auto* live = qobject_cast<LivePanel*>(entry.panel)) {
    live_.push_back(live);
    live->share(selected_);
  }
  entries_.push_back(std::move(entry));
}

void Panels::build(HostBridge& bridge) {
  event_model_ = new EventModel(kEventsKept, &window_);

  // Split first, tabs after: a dock split off from a group of tabs would only become another tab of it.
  auto* events = add(QStringLiteral("events"), [] { return tr("Events"); },
                     [&](QWidget* dock) { return events_ = new EventsPanel(event_model_, dock); }, Qt::BottomDockWidgetArea);
  auto* tables = add(QStringLiteral("tables"), [] { return tr("Tables"); }, [&](QWidget* dock) { return tables_ = new QTabWidget(dock); }, Qt::BottomDockWidgetArea);
  window_.splitDockWidget(events, tables, Qt::Horizontal);
  tables_->setDocumentMode(true);
  inEveryLanguage(tables_, [this] { tables_->tabBar()->setAccessibleName(tr("Tables")); });
  addTable(QStringLiteral("describe"), [] { return tr("Describe"); }, describe_ = new DescribePanel(bridge, tables_));
  addTable(QStringLiteral("brokers"), [] { return tr("Brokers"); }, new BrokersPanel(tables_));
  addTable(QStringLiteral("partitions"), [] { return tr("Partitions"); }, partitions_ = new PartitionsPanel(tables_));
  addTable(QStringLiteral("topics"), [] { return tr("Topics"); }, topics_ = new TopicsPanel(tables_));
  addTable(QStringLiteral("groups"), [] { return tr("Groups"); }, groups_ = new GroupsPanel(tables_));
  addTable(QStringLiteral("ledger"), [] { return tr("Ledger"); }, ledger_ = new LedgerPanel(tables_));
  addTable(QStringLiteral("what_if"), [] { return tr("What if"); }, what_if_ = new WhatIfPanel(tables_));
  const auto among = [this](Dock* first, const QString& name, const Words& title, const Dock::MakePanel& make_panel) {
    window_.tabifyDockWidget(first, add(name, title, make_panel, Qt::BottomDockWidgetArea));
  };
  among(events, QStringLiteral("console"), [] { return tr("Console"); }, [&](QWidget* dock) { return console_ = new ConsolePanel(bridge, dock); });
  addTable(QStringLiteral("records"), [] { return tr("Records"); }, records_ = new RecordsPanel(tables_));
  auto* why = add(QStringLiteral("why"), [] { return tr("Why"); }, [&](QWidget* dock) { return why_ = new WhyPanel(dock); }, Qt::RightDockWidgetArea);
  window_.tabifyDockWidget(why, add(QStringLiteral("inspector"), [] { return tr("Inspector"); },
                                    [&](QWidget* dock) { return inspector_ = new InspectorPanel(bridge, dock); }, Qt::RightDockWidgetArea));
  add(QStringLiteral("lessons"), [] { return tr("Lessons"); },
      [&](QWidget* dock) { return lessons_ = new LessonsPanel(bridge, dock, settings_); }, Qt::LeftDockWidgetArea)->hide();
  inspector_->setEvents(event_model_);
  lessons_->player().setEventLog([this] { return event_model_->log(); });
  events->raise();
  tables->raise();
  hideAll();
  default_layout_ = window_.saveState(kLayoutVersion);
  readLayout();
}

void Panels::connectAll(HostBridge& bridge) {
  connect(&bridge, &HostBridge::events, event_model_, &EventModel::append);
  connect(&bridge, &HostBridge::eventsDropped, events_, &EventsPanel::addDropped);
  connect(&bridge, &HostBridge::result, console_, [this](const api::CommandResult& r) { console_->answer(r); });
  connect(dockOf(*tables_), &QDockWidget::visibilityChanged, records_, [this](bool shown) { records_->setInFront(shown && tables_->currentWidget() == records_); });
  connect(tables_, &QTabWidget::currentChanged, records_, [this] { records_->setInFront(records_->isVisible()); });
  connect(what_if_, &WhatIfPanel::firstWanted, &bridge, &HostBridge::lookFirst);
  connect(inspector_, &InspectorPanel::titleChanged, dockOf(*inspector_), &Dock::setTitle);
  connect(inspector_, &InspectorPanel::consoleRequested, this, [this](const QString& line) {
    raise(*console_);
    console_->run(line);
  });
  connect(lessons_, &LessonsPanel::ran, this, &Panels::echo);
  connect(lessons_, &LessonsPanel::opened, this, &Panels::showLessons);
  connect(lessons_, &LessonsPanel::left, this, &Panels::makeRoom);
  connect(dockOf(*lessons_), &Dock::closed, this, [this] {
    // The panel has the only controls of a lesson. The editor stays open, because it may have unsaved changes.
    if (!lessons_->editor().isOpen()) lessons_->leave();
    hideLessons();
  });
  connect(dockOf(*lessons_)->toggleViewAction(), &QAction::triggered, this, [this](bool on) {
    if (on) showLessons();
  });
  connect(&bridge, &HostBridge::sandboxEntered, this, [this] {
    for (int row = 0; row < event_model_->rowCount(); ++row) own_events_.push_back(event_model_->event(row));
  });
  connect(&bridge, &HostBridge::sandboxLeft, this, [this] {
    event_model_->clear();
    event_model_->append(std::exchange(own_events_, {}));
  });
  window_.installEventFilter(this);
}

// --- what they show -------------------------------------------------------------------------------------------------------

void Panels::beginCluster(bool first) {
  if (!first) event_model_->beginCluster();
  why_->showChain({});
}

void Panels::apply(const std::shared_ptr<const api::Snapshot>& s) {
  snapshot_ = s;
  event_model_->setShownUpTo(s->events);
  events_->showMoment(EventSeq{s->events}, s->time.live);
  hideInternalEvents(*s);
  for (auto* panel : live_) panel->apply(s);
}

void Panels::setShowInternal(bool on) {
  internal_ = on;
  partitions_->setShowInternal(on);
  topics_->setShowInternal(on);
  if (snapshot_) hideInternalEvents(*snapshot_);
}

void Panels::hideInternalEvents(const api::Snapshot& s) {
  QSet<int> hidden;
  if (!internal_)
    for (const auto& topic : s.topics)
      if (topic->internal) hidden.insert(topic->index.v);
  event_model_->setHiddenTopics(hidden);
  events_->proxy()->setHiddenTopics(hidden);
}

void Panels::echo(const QString& line, quint64 id) {
  if (id)
    console_->echo(line, id);
  else
    console_->note(QStringLiteral("› ") + line);
}

// --- where they stand -----------------------------------------------------------------------------------------------------

Dock* Panels::dockOf(const QWidget& panel) const {
  return *std::find_if(docks_.begin(), docks_.end(), [&](const Dock* dock) { return dock->isAncestorOf(&panel); });
}

void Panels::raise(const QWidget& panel) {
  Dock* dock = dockOf(panel);
  const Qt::DockWidgetArea area = window_.dockWidgetArea(dock);
  const bool opens_area = !dock->isFloating() && !anyShownIn(area);
  const bool opens = !dock->isFloating() && dock->isHidden();
  if (const int tab = tables_->indexOf(&panel); tab >= 0) tables_->setCurrentIndex(tab);
  dock->show();
  dock->raise();
  // Events are read line by line, and leave more room to the canvas than the tables and a tool's output do.
  const bool lines = &panel == events_;
  int usual_height = lines ? std::max(scaled(150), window_.height() * 22 / 100)
                           : std::max(scaled(240), window_.height() * 30 / 100);
  // The default topic has a heading and six partitions.
  if (&panel == describe_) usual_height = std::max(usual_height, describe_->heightForLines(7) + dock->titleBarWidget()->sizeHint().height());
  if (dock->widget() == tables_) usual_height += tables_->tabBar()->sizeHint().height();
  if (opens && area == Qt::BottomDockWidgetArea && (opens_area || (bottom_height_ == 0 && given_height_ < usual_height))) {
    given_height_ = bottom_height_ > 0 ? bottom_height_ : usual_height;
    window_.resizeDocks({dock}, {given_height_}, Qt::Vertical);
  }
  if (!opens_area && opens && area == Qt::BottomDockWidgetArea && window_.tabifiedDockWidgets(dock).isEmpty())
    window_.resizeDocks({dock}, {window_.width() / 2}, Qt::Horizontal);
  if (opens_area && area == Qt::RightDockWidgetArea) window_.resizeDocks({dock}, {right_width_ > 0 ? right_width_ : scaled(280)}, Qt::Horizontal);
  keepTabsWhole();
  if (&panel != lessons_ || lessons_open_) return;
  lessons_open_ = true;
  makeRoom();
}

bool Panels::anyShownIn(Qt::DockWidgetArea area) const {
  return any_of(docks_, [&](Dock* dock) { return !dock->isHidden() && !dock->isFloating() && window_.dockWidgetArea(dock) == area; });
}

void Panels::rememberSize(const Dock& dock) {
  if (dock.isFloating()) return;
  if (dock.widget() == inspector_ || dock.widget() == why_) right_width_ = dock.width();
  // Only a height that the user chose is kept, because each panel has its own default. A row of tabs takes up to 40 pixels.
  else if (dock.widget() != lessons_ && std::abs(dock.height() - given_height_) > scaled(40)) bottom_height_ = dock.height();
}

void Panels::showAll() {
  for (auto* dock : docks_)
    if (dock->widget() != lessons_) dock->show();
  dockOf(*events_)->raise();
  dockOf(*describe_)->raise();
  dockOf(*inspector_)->raise();
  keepTabsWhole();
  defaultSizes();
}

void Panels::hideAll() {
  away_.clear();
  for (auto* dock : docks_)
    if (dock->widget() != lessons_) dock->close();
}

void Panels::goTo(const QWidget& panel) {
  raise(panel);
  QWidget* target = &panel == dockOf(panel)->widget() ? dockOf(panel)->widget() : tables_->currentWidget();
  if (auto* live = qobject_cast<LivePanel*>(target))
    target = live->focusTarget();
  else if (target == events_)
    target = events_->table();
  target->setFocus(Qt::ShortcutFocusReason);
}

void Panels::defaultSizes() {
  const int width = window_.width(), height = window_.height();
  // The six partitions of the first cluster are whole at 1440x900 and at 1280x720.
  const int bottom = std::clamp(height * 22 / 100, scaled(155), scaled(420));
  const int right = std::clamp(width * 17 / 100, scaled(246), scaled(360));
  window_.resizeDocks({dockOf(*events_), dockOf(*describe_)}, {width * 45 / 100, width * 55 / 100}, Qt::Horizontal);
  window_.resizeDocks({dockOf(*events_)}, {bottom}, Qt::Vertical);
  window_.resizeDocks({dockOf(*inspector_)}, {right}, Qt::Horizontal);
  window_.resizeDocks({dockOf(*lessons_)}, {lessonsWidth(window_)}, Qt::Horizontal);
}

void Panels::resetLayout() {
  away_.clear();
  for (auto* dock : docks_) dock->setFloating(false);
  window_.restoreState(default_layout_, kLayoutVersion);
  for (auto* dock : docks_) dock->setVisible(dock->widget() == lessons_ && lessons_->active());
  bottom_height_ = right_width_ = 0;
  lessons_open_ = lessons_->active();
  makeRoom();
  defaultSizes();
  QTimer::singleShot(0, this, [this] {
    for (auto* dock : docks_) dock->fitTitle();
  });
}

void Panels::readLayout() {
  const QRect screen = window_.screen()->availableGeometry();
  // The size of the window's frame is not known before it is shown, so a screen that the window nearly fills is filled by maximizing.
  const QSize usual(1440, 900), frame(16, 48);
  window_.resize(usual.boundedTo((screen.size() - frame).expandedTo(window_.minimumSize())));
  const bool first_start = settings_ && !settings_->contains(QStringLiteral("window/geometry"));
  if (first_start && (usual + frame).boundedTo(screen.size()) != usual + frame && QGuiApplication::platformName() != QLatin1String("offscreen"))
    window_.setWindowState(Qt::WindowMaximized);
  if (!settings_) return;
  bottom_height_ = settings_->value(QStringLiteral("window/panel_height")).toInt();
  right_width_ = settings_->value(QStringLiteral("window/inspector_width")).toInt();
  const bool sized = window_.restoreGeometry(settings_->value(QStringLiteral("window/geometry")).toByteArray());
  sizes_kept_ = restoreLayout(settings_->value(QStringLiteral("window/layout")).toByteArray()) && sized;
  // Up to 0.4.0, Why opened below the canvas. One that the user left open stays there.
  if (Dock* why = dockOf(*why_); !settings_->contains(kWhyMoved) && why->isHidden() && window_.dockWidgetArea(why) == Qt::BottomDockWidgetArea) {
    window_.tabifyDockWidget(dockOf(*inspector_), why);
    why->hide();
  }
  tables_->setCurrentIndex(settings_->value(QStringLiteral("window/table"), tables_->currentIndex()).toInt());
}

/// Up to 0.3.0, each table was a panel of its own. The Tables panel takes the place of the first one that was open.
bool Panels::restoreLayout(const QByteArray& layout) {
  std::vector<std::pair<QWidget*, std::unique_ptr<QDockWidget>>> former;
  for (const Entry& entry : entries_) {
    if (!entry.is_table || layout.isEmpty() || settings_->contains(QStringLiteral("window/table"))) continue;
    QDockWidget* dock = former.emplace_back(entry.panel, std::make_unique<QDockWidget>(&window_)).second.get();
    dock->setObjectName(entry.name);
    window_.addDockWidget(Qt::BottomDockWidgetArea, dock);
    dock->hide();
  }
  const bool restored = window_.restoreState(layout, kLayoutVersion);
  const auto open = std::ranges::find_if(former, [](const auto& table) { return !table.second->isHidden(); });
  if (restored && !former.empty()) {
    const auto& [table, place] = open == former.end() ? former.front() : *open;
    Dock* tables = dockOf(*tables_);
    place->setFloating(false);
    window_.tabifyDockWidget(place.get(), tables);
    tables->setHidden(open == former.end());
    tables_->setCurrentWidget(table);
  }
  for (const auto& table : former) window_.removeDockWidget(table.second.get());
  return restored;
}

void Panels::keepLayout() {
  for (const auto area : {Qt::RightDockWidgetArea, Qt::BottomDockWidgetArea}) bringBack(area);
  if (!settings_) return;
  settings_->setValue(kWhyMoved, true);
  settings_->setValue(QStringLiteral("window/panel_height"), bottom_height_);
  settings_->setValue(QStringLiteral("window/inspector_width"), right_width_);
  settings_->setValue(QStringLiteral("window/table"), tables_->currentIndex());
  settings_->setValue(QStringLiteral("window/geometry"), window_.saveGeometry());
  settings_->setValue(QStringLiteral("window/layout"), window_.saveState(kLayoutVersion));
}

/// Their names are whole; where there is no room for all there are arrows.
void Panels::keepTabsWhole() {
  for (auto* tabs : window_.findChildren<QTabBar*>(QString(), Qt::FindDirectChildrenOnly)) {
    tabs->setElideMode(Qt::ElideNone);
    tabs->setUsesScrollButtons(true);
  }
}

void Panels::shown() {
  keepTabsWhole();
  if (!sizes_kept_) defaultSizes();
  sizes_kept_ = true;
  lessons_open_ = !dockOf(*lessons_)->isHidden();
  makeRoom();
  for (auto* dock : docks_) dock->fitTitle();
}

// --- around a lesson ------------------------------------------------------------------------------------------------------

void Panels::showLessons() {
  const bool hidden = dockOf(*lessons_)->isHidden();
  raise(*lessons_);
  makeRoom();
  if (hidden) window_.resizeDocks({dockOf(*lessons_)}, {lessonsWidth(window_)}, Qt::Horizontal);
  if (!lessons_->focusTarget()->hasFocus()) lessons_->focusTarget()->setFocus(Qt::ShortcutFocusReason);
}

void Panels::closeWhy() { dockOf(*why_)->close(); }

void Panels::closeLessons() {
  lessons_->leave();
  if (!lessons_->active()) dockOf(*lessons_)->close();
}

void Panels::toggleLessons() {
  Dock* dock = dockOf(*lessons_);
  if (dock->isHidden() || dock->visibleRegion().isEmpty()) return showLessons();
  hideLessons();
}

void Panels::hideLessons() {
  dockOf(*lessons_)->hide();
  lessons_open_ = false;
  makeRoom();
}

void Panels::setLookedAt(bool on) {
  looked_at_ = on;
  makeRoom();
}

void Panels::setComparing(bool on) {
  if (std::exchange(comparing_, on) != on) makeRoom();
}

Panels::Tight Panels::tight() const {
  return {window_.width() < scaled(kRoomForBoth), window_.width() < scaled(kRoomForTabs), window_.height() < scaled(kRoomForTables)};
}

void Panels::makeRoom() {
  if (presenting_) return;  // before an audience the picture stands alone
  tight_ = tight();
  const auto take = [this](Qt::DockWidgetArea area, bool needed) { needed ? putAway(area) : bringBack(area); };
  take(Qt::RightDockWidgetArea, comparing_ || (lessons_open_ && tight_.beside));
  take(Qt::BottomDockWidgetArea, comparing_ || (lessons_open_ && (tight_.tabs || (lessons_->active() && tight_.low))) || (looked_at_ && tight_.low));
}

/// A window that was made smaller or larger has other needs. What a person opened since stays until then.
bool Panels::eventFilter(QObject* object, QEvent* event) {
  if (event->type() == QEvent::Resize && object == &window_ && sizes_kept_ && tight() != tight_) makeRoom();
  if (const auto* dock = qobject_cast<Dock*>(object); dock && event->type() == QEvent::Close && dock->isVisible()) rememberSize(*dock);
  return false;
}

void Panels::putAway(Qt::DockWidgetArea area) {
  for (auto* dock : docks_) {
    if (dock->widget() == lessons_ || dock->isHidden() || dock->isFloating() || window_.dockWidgetArea(dock) != area) continue;
    away_.push_back({dock, !dock->visibleRegion().isEmpty(), dock->size()});
  }
  for (const Away& away : away_) away.dock->hide();
}

void Panels::bringBack(Qt::DockWidgetArea area) {
  const auto back = std::stable_partition(away_.begin(), away_.end(), [&](const Away& away) { return window_.dockWidgetArea(away.dock) != area; });
  const std::vector<Away> all(back, away_.end());
  away_.erase(back, away_.end());
  for (const Away& away : all) away.dock->show();
  // As high and as wide as they were, or the picture would be smaller than before.
  QList<QDockWidget*> below;
  QList<int> widths;
  for (const Away& away : all) {
    if (!away.in_front) continue;
    if (window_.dockWidgetArea(away.dock) == Qt::BottomDockWidgetArea) {
      window_.resizeDocks({away.dock}, {away.size.height()}, Qt::Vertical);
      below << away.dock;
      widths << away.size.width();
    } else {
      window_.resizeDocks({away.dock}, {away.size.width()}, Qt::Horizontal);
    }
  }
  window_.resizeDocks(below, widths, Qt::Horizontal);
  for (const Away& away : all)
    if (away.in_front) away.dock->raise();
}

}  // namespace hw::ui
