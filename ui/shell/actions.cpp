#include "ui/shell/actions.h"

#include <QAbstractButton>
#include <QAction>
#include <QKeyEvent>
#include <QMainWindow>
#include <QMenu>
#include <QMenuBar>
#include <QPainter>
#include <QSettings>
#include <QToolTip>
#include <algorithm>
#include <utility>

#include "core/base/search.h"
#include "core/explain/below_min_isr.h"
#include "core/explain/partition_flow.h"
#include "ui/bridge/host_bridge.h"
#include "ui/canvas/layout/legend.h"
#include "ui/canvas/paint/paint.h"
#include "ui/canvas/widget/cluster_canvas.h"
#include "ui/demos/demos.h"
#include "ui/dialogs/dialogs.h"
#include "ui/dialogs/keys_dialog.h"
#include "ui/dialogs/preferences_dialog.h"
#include "ui/lessons/lessons_panel.h"
#include "ui/shared/text.h"
#include "ui/shared/why_not.h"
#include "ui/shell/focus.h"
#include "ui/shell/locator.h"
#include "ui/shell/panel_bar.h"
#include "ui/shell/panels.h"
#include "ui/shell/stage.h"
#include "ui/shell/things.h"
#include "ui/shell/top_bar.h"
#include "ui/shell/views.h"
#include "ui/timebar/time_bar.h"

namespace hw::ui {

namespace {

constexpr InMenu kMenuBar[] = {InMenu::file, InMenu::cluster, InMenu::time, InMenu::view, InMenu::help};

QString keysSetting(const std::string& id) { return QString::fromStdString("keys/" + id); }

/// A settings file can have shortcuts for actions that were merged since. They become further shortcuts of the merged action.
void migrateKeys(QSettings& settings, const Action& row) {
  constexpr std::pair<const char*, const char*> kMerged[] = {
      {"file.open_lesson", "file.open_scenario"}, {"file.open_session", "file.open_scenario"},
      {"file.save_picture", "file.export"},       {"file.export_canvas", "file.export"},
      {"file.export_animation", "file.export"},   {"file.export_report", "file.export"}};
  for (const auto& [former, id] : kMerged) {
    if (row.id != id || !settings.contains(keysSetting(former))) continue;
    const QString keys = settings.value(keysSetting(id), row.keys.toString()).toString();
    settings.setValue(keysSetting(id), keys + QLatin1String("; ") + settings.value(keysSetting(former)).toString());
    settings.remove(keysSetting(former));
  }
}

/// As a person reads them: "Ctrl+T", "S".
QString keysOf(const Action& row) {
  if (!row.own_keys && !row.help_keys.isEmpty()) return row.help_keys;
  if (!row.keys.isEmpty()) return QKeySequence::listToString(QList{row.keys} + row.further_keys, QKeySequence::NativeText);
  return row.plain.empty() ? QString() : QKeySequence(row.plain.front()).toString(QKeySequence::NativeText);
}

/// A Russian layout has no Latin letters, so a key stands for the one in the same place on a US keyboard.
int latinKey(int key) {
  constexpr std::u16string_view kRussian = u"ЙЦУКЕНГШЩЗХЪФЫВАПРОЛДЯЧСМИТЬБЮ";
  constexpr std::u16string_view kLatin = u"QWERTYUIOP[]ASDFGHJKLZXCVBNM,.";
  const std::size_t place = key > 0xffff ? kRussian.npos : kRussian.find(static_cast<char16_t>(key));
  return place == kRussian.npos ? key : kLatin[place];
}

QString nameOf(const Action& row) { return row.text.isEmpty() ? row.help : withoutMark(row.text); }

}  // namespace

Actions::Actions(QMenuBar* menu, const Parts& parts) : QObject(&parts.window), parts_(parts), locator_(new Locator(&parts.window)), menu_(menu) {
  rebuild();
  bindButtons();
}

/// A button does what its row does, as the menu, the palette and the keys do.
void Actions::bindButtons() {
  const std::pair<QAbstractButton*, const char*> all[] = {
      {parts_.top.playButton(), "time.pause"},        {parts_.top.stepButton(), "time.step"},           {parts_.top.startOverButton(), "time.start_over"},
      {parts_.top.lessonsButton(), "help.lessons"},   {parts_.top.presentButton(), "view.stage"},
      {parts_.panel_bar.detailsButton(), "view.details"},
      {parts_.time.undoButton(), "time.undo"},        {parts_.time.redoButton(), "time.redo"},         {parts_.time.liveButton(), "time.live"}};
  for (const auto& [button, id] : all)
    connect(button, &QAbstractButton::clicked, this, [this, clicked = button, name = std::string_view(id)] {
      const auto row = std::ranges::find(rows_, name, &Action::id);
      if (row == rows_.end()) return;
      if (const QString why = whyNot(*row); !why.isEmpty()) QToolTip::showText(clicked->mapToGlobal(clicked->rect().bottomLeft()), why, clicked);
      run(*row);
    });
  for (const Demo demo : kDemos) connect(parts_.top.demoButton(demo), &QAbstractButton::clicked, this, [this, demo] { run(std::string_view(demoId(demo))); });
}

void Actions::add(Action row) {
  if (parts_.settings && row.does) {
    migrateKeys(*parts_.settings, row);
    QList<QKeySequence> kept = QKeySequence::listFromString(parts_.settings->value(keysSetting(row.id)).toString());
    kept.removeAll(QKeySequence());
    if (!kept.isEmpty()) {
      row.keys = kept.takeFirst();
      row.further_keys = kept;
      row.plain.clear();
      row.own_keys = true;
    }
  }
  rows_.push_back(std::move(row));
}

// --- menus ----------------------------------------------------------------------------------------------------------------

void Actions::rebuild() {
  // It may be the entry that was chosen: it goes later, but its keys at once.
  for (auto* old : entries_) {
    if (!old) continue;
    parts_.window.removeAction(old);
    old->deleteLater();
  }
  for (auto* old : menu_->actions()) {
    menu_->removeAction(old);
    old->menu()->deleteLater();
  }
  menus_.clear();
  rows_.clear();
  entries_.clear();
  makeRows();
  for (const InMenu top : kMenuBar) menuOf(top);
  for (const Action& row : rows_) {
    entries_.push_back(makeEntry(row));
    if (row.id == "file.open_scenario") menuOf(InMenu::recent);  // It has no rows of its own.
  }
  parts_.panel_bar.moreButton()->setMenu(menuOf(InMenu::panels));
  connect(menuOf(InMenu::failures), &QMenu::hovered, this, [this](const QAction* entry) {
    preview(entry->objectName() == QLatin1String("cluster.below_min_isr"), entry->objectName() == QLatin1String("cluster.kill_leader"));
  });
  connect(menuOf(InMenu::failures), &QMenu::aboutToHide, this, [this] { preview(false, false); });
  connect(menuOf(InMenu::recent), &QMenu::aboutToShow, this, &Actions::fillRecent);
}

QString Actions::titleOf(InMenu menu) const {
  switch (menu) {
    case InMenu::none:
    case InMenu::display: break;
    case InMenu::file: return tr("&File");
    case InMenu::recent: return tr("&Recent runs");
    case InMenu::real: return tr("Real c&luster");
    case InMenu::share: return tr("S&hare");
    case InMenu::cluster: return tr("&Cluster");
    case InMenu::maintenance: return tr("Maint&enance");
    case InMenu::failures: return tr("&Failures");
    case InMenu::broker: return tr("Selected broker");
    case InMenu::demos: return tr("Demos");
    case InMenu::time: return tr("&Timeline");
    case InMenu::view: return tr("&View");
    case InMenu::zoom: return tr("&Zoom");
    case InMenu::show: return tr("S&how");
    case InMenu::tables: return tr("Tables");
    case InMenu::theme: return tr("Theme");
    case InMenu::language: return tr("Language");
    case InMenu::motion: return tr("Motion");
    case InMenu::frames: return tr("Frame rate");
    case InMenu::panels: return tr("&Panels");
    case InMenu::help: return tr("&Help");
  }
  return {};
}

/// A menu inside another stands where its first row does.
QMenu* Actions::menuOf(InMenu menu) {
  if (const auto found = menus_.find(menu); found != menus_.end()) return found->second;
  // The enum lists each submenu after the menu that holds it.
  InMenu parent = InMenu::none;
  for (const InMenu top : kMenuBar)
    if (top <= menu) parent = top;
  QMenu* in = parent == menu ? nullptr : menuOf(parent);
  if (menu == InMenu::panels) in->addSeparator();
  auto* made = in ? in->addMenu(titleOf(menu)) : menu_->addMenu(titleOf(menu));
  made->setToolTipsVisible(true);
  menus_.emplace(menu, made);
  return made;
}

QAction* Actions::makeEntry(const Action& row) {
  if (row.menu == InMenu::none && row.keys.isEmpty() && row.text.isEmpty()) return nullptr;
  QMenu* menu = row.menu == InMenu::none || row.menu > InMenu::help ? nullptr : menuOf(row.menu);
  auto* entry = new QAction(row.text, menu ? static_cast<QObject*>(menu) : this);
  entry->setObjectName(QString::fromStdString(row.id));
  if (!row.keys.isEmpty()) entry->setShortcuts(QList{row.keys} + row.further_keys);
  if (row.on) {
    entry->setCheckable(true);
    entry->setChecked(row.on());
  }
  connect(entry, &QAction::triggered, this, [this, id = row.id] { run(id); });
  if (menu) {
    if (row.line_before) menu->addSeparator();
    menu->addAction(entry);
  }
  // Shortcuts must work in presentation mode too, where the menu bar is hidden.
  parts_.window.addAction(entry);
  return entry;
}

void Actions::update() {
  for (std::size_t i = 0; i < rows_.size(); ++i) {
    const Action& row = rows_[i];
    QAction* entry = entries_[i];
    if (entry && row.on) entry->setChecked(row.on());
    if (!entry || (!row.why_not && row.needs == nullptr) || row.says_why) continue;
    const QString why = whyNot(row);
    entry->setEnabled(why.isEmpty());
    entry->setToolTip(why);
    entry->setStatusTip(why);
  }
  parts_.top.showDemo(parts_.demos.demo());
}

// --- doing them -----------------------------------------------------------------------------------------------------------

void Actions::run(std::string_view id) {
  const auto row = std::find_if(rows_.begin(), rows_.end(), [&](const Action& a) { return a.id == id; });
  if (row != rows_.end()) run(*row);
}

void Actions::run(const Action& row) {
  if (const QString why = whyNot(row); !why.isEmpty()) {
    emit messageRequested(why);
    return;
  }
  const auto does = row.does;  // the rows may be made anew meanwhile
  does();
  update();
}

QString Actions::whyNot(const Command& command) const { return whyNotText(api::can_do(parts_.bridge.current()->source.get(), command)); }

QString Actions::whyNot(const Action& row) const {
  if (row.needs != nullptr && !row.needs(parts_.bridge.host().parts())) return whyNotText(api::WhyNot::simulation_only);
  return row.why_not ? row.why_not() : QString();
}

bool Actions::press(const QKeyEvent& event) {
  const int key = latinKey(event.key());
  if (parts_.panels.lessons().takeLetter(key)) return true;  // before all else that a letter stands for
  const Action* row = first_where(rows_, [key](const Action& a) { return is_among(a.plain, key); });
  if (row != nullptr) run(*row);
  return row != nullptr;
}

std::vector<KeyLine> Actions::keyLines() const {
  std::vector<KeyLine> out;
  for (const Action& row : rows_)
    if (!row.help.isEmpty()) out.push_back({keysOf(row), row.help});
  return out;
}

std::vector<KeyRow> Actions::keyRows() const {
  std::vector<KeyRow> out;
  for (const Action& row : rows_)
    if (row.does && !nameOf(row).isEmpty()) out.push_back({row.id, nameOf(row), keysOf(row), row.own_keys});
  return out;
}

QString Actions::changeKeys(const std::string& id, const QKeySequence& keys) {
  if (!parts_.settings) return tr("This window does not save settings.");
  const QString at = keysSetting(id);
  if (keys.isEmpty()) {
    parts_.settings->remove(at);
  } else {
    for (const Action& row : rows_) {
      const bool plain = keys.count() == 1 && is_among(row.plain, keys[0].toCombined());
      if (row.id != id && (row.keys == keys || row.further_keys.contains(keys) || plain))
        return tr("%1 is already the shortcut for \"%2\".").arg(keys.toString(QKeySequence::NativeText), nameOf(row).isEmpty() ? keysOf(row) : nameOf(row));
    }
    parts_.settings->setValue(at, keys.toString(QKeySequence::PortableText));
  }
  rebuild();
  update();
  return {};
}

/// What a click would do, before it is made.
void Actions::preview(bool drop, bool kill) {
  const auto& s = *parts_.bridge.current();
  const auto partition = findPartition(s, parts_.focus.targetPartition());
  const auto runs = [&s](BrokerId id) {
    const auto broker = findBroker(s, id);
    return broker && !canvas::brokerIsDown(*broker);
  };
  std::vector<Selection> things;
  if (drop && partition)
    for (const BrokerId id : api::stopped_for_min_isr(partition->isr, partition->leader, partition->min_isr, runs)) things.push_back(Selection::ofBroker(id));
  if (kill && partition && partition->leader.v >= 0) things.push_back(Selection::ofBroker(partition->leader));
  if (things.empty() && !previewed_) return;
  if (!previewed_) before_preview_ = parts_.canvas.marked();
  previewed_ = !things.empty();
  parts_.canvas.mark(previewed_ ? std::move(things) : std::exchange(before_preview_, {}));
}

// --- looking for them -----------------------------------------------------------------------------------------------------

void Actions::toggleRecords() {
  if (parts_.canvas.recordsShown().topic.v >= 0) return parts_.views.showRecords({});
  const TopicPartition partition = parts_.focus.targetPartition();
  if (partition.topic.v >= 0)
    parts_.views.showRecords(partition);
  else
    emit messageRequested(tr("There is no topic yet."));
}

void Actions::selectBroker(BrokerId id) {
  if (findBroker(*parts_.bridge.current(), id))
    parts_.selected.choose(Selection::ofBroker(id));
  else
    emit messageRequested(tr("There is no broker %1.").arg(id.v));
}

void Actions::openPalette() {
  std::vector<Locator::Entry> all;
  for (const Action& row : rows_)
    if (row.does && !nameOf(row).isEmpty() && row.id != "help.actions")
      all.push_back({nameOf(row), withoutMark(titleOf(row.menu)), keysOf(row), whyNot(row), [this, id = row.id] { run(id); }});
  const Shows by{parts_.bridge, parts_.canvas, parts_.panels, parts_.focus, parts_.selected};
  for (Locator::Entry& command : commandsOf(by)) all.push_back(std::move(command));
  locator_->open(tr("Action or console command"), std::move(all));
}

void Actions::openPreferences() {
  showPreferences(&parts_.window, [this] {
    std::vector<Preference> all;
    for (const InMenu group : {InMenu::language, InMenu::theme, InMenu::motion, InMenu::frames, InMenu::display}) {
      all.push_back({titleOf(group), {}});
      for (const Action& row : rows_)
        if (row.menu == group) all.back().choices.push_back({nameOf(row), row.on(), [this, id = row.id] { run(id); }});
    }
    return all;
  });
}

void Actions::save(const char* key, const QVariant& value) const {
  if (parts_.settings) parts_.settings->setValue(QLatin1String(key), value);
}

void Actions::openFind() {
  const Shows by{parts_.bridge, parts_.canvas, parts_.panels, parts_.focus, parts_.selected};
  locator_->open(tr("A broker, topic, partition, group, client, record or event"), thingsOf(by), recordsAndEvents(by));
}

std::vector<WordLine> Actions::wordLines() const {
  const double dpr = parts_.window.devicePixelRatioF();
  const canvas::Fonts fonts(parts_.window.font());
  std::vector<WordLine> out;
  for (const canvas::Term term : canvas::termsToLearn()) {
    QPixmap mark(QSize(22, 18) * dpr);
    mark.setDevicePixelRatio(dpr);
    mark.fill(Qt::transparent);
    QPainter painter(&mark);
    canvas::Picture sign(fonts);
    canvas::addTermSign(sign, term, QRectF(1, 2, 20, 14));
    canvas::paintPicture(painter, sign);
    out.push_back({mark, canvas::termText(term), canvas::termMeaning(term)});
  }
  return out;
}

bool Actions::followsRecord() const { return explain::followed_record(*parts_.bridge.current()) != nullptr; }

bool Actions::followsOwnRecord() const { return followsRecord() && !parts_.bridge.current()->caption->is_scripted; }

/// A presenter goes on to the next key moment, and not to the next event.
void Actions::goOn() {
  if (turnsPages()) return parts_.panels.lessons().forward();
  if (followsRecord() || !parts_.stage.on()) return run("time.step");
  if (!parts_.demos.goOn()) parts_.bridge.setPaused(false);
}

bool Actions::turnsPages() const {
  const LessonPlayer& player = parts_.panels.lessons().player();
  const bool steps_record = followsRecord() && (player.exploring() || (player.running() && !player.awaitsClick()));
  return parts_.panels.lessons().active() && !steps_record;
}

QString Actions::whyNot(cmd::BrokerVerb verb) const {
  const Selection& selected = parts_.selected.thing();
  const auto broker = selected.kind == Selection::Kind::broker ? findBroker(*parts_.bridge.current(), selected.broker) : nullptr;
  if (!broker) return tr("Select a broker first: click it, or press its number.");
  switch (verb) {
    case cmd::BrokerVerb::stop: return whyNotText(broker->can_stop);
    case cmd::BrokerVerb::kill: return whyNotText(broker->can_kill);
    case cmd::BrokerVerb::pause: return whyNotText(broker->can_pause);
    case cmd::BrokerVerb::resume: return whyNotText(broker->can_resume);
    case cmd::BrokerVerb::start: return whyNotText(broker->can_start);
  }
  return {};
}

}  // namespace hw::ui
