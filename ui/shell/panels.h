// The panels around the canvas: which there are, where they stand, and how that is kept. GUI thread.
#pragma once

#include <QByteArray>
#include <QObject>
#include <QSize>
#include <memory>
#include <vector>

#include "core/api/snapshot.h"
#include "ui/docks/dock.h"
#include "ui/language/language.h"
#include "ui/shared/selected.h"

class QMainWindow;
class QSettings;
class QTabWidget;

namespace hw::ui {

class ConsolePanel;
class DescribePanel;
class EventModel;
class EventsPanel;
class GroupsPanel;
class HostBridge;
class InspectorPanel;
class LedgerPanel;
class LessonsPanel;
class LivePanel;
class PartitionsPanel;
class RecordsPanel;
class TopicsPanel;
class WhatIfPanel;
class WhyPanel;

class Panels : public QObject {
  Q_OBJECT
 public:
  /// Puts its docks into the window. `settings`: where the layout is kept; null keeps nothing.
  Panels(QMainWindow& window, HostBridge& bridge, Selected& selected, QSettings* settings);

  EventModel& eventModel() const { return *event_model_; }
  EventsPanel& events() const { return *events_; }
  TopicsPanel& topics() const { return *topics_; }
  GroupsPanel& groups() const { return *groups_; }
  LedgerPanel& ledger() const { return *ledger_; }
  ConsolePanel& console() const { return *console_; }
  DescribePanel& describe() const { return *describe_; }
  WhyPanel& why() const { return *why_; }
  WhatIfPanel& whatIf() const { return *what_if_; }
  RecordsPanel& records() const { return *records_; }
  InspectorPanel& inspector() const { return *inspector_; }
  LessonsPanel& lessons() const { return *lessons_; }
  const std::vector<Dock*>& docks() const { return docks_; }
  /// A panel, or a tab of the Tables panel.
  struct Entry {
    QString name;
    Words title;
    QWidget* panel = nullptr;
    bool is_table = false;
  };
  const std::vector<Entry>& entries() const { return entries_; }

  void apply(const std::shared_ptr<const api::Snapshot>& snapshot);
  /// Another cluster: events of the old one would only confuse.
  void beginCluster(bool first);
  /// Topics such as __consumer_offsets, in tables and the event log.
  void setShowInternal(bool on);

  /// Before the tabs it stands among.
  void raise(const QWidget& panel);
  /// And gives it the keyboard.
  void goTo(const QWidget& panel);
  /// All panels but the lessons. At first start, all are hidden.
  void showAll();
  void hideAll();
  void closeWhy();
  /// In presentation mode no panel comes back by itself.
  void setPresenting(bool presenting) { presenting_ = presenting; }
  void showLessons();
  /// Ends the lesson, if one is running, and hides the list.
  void closeLessons();
  /// Shows them, or puts them away where they are in front.
  void toggleLessons();
  /// A line that something else than the console has run. Without an id it has no answer.
  void echo(const QString& line, quint64 id);

  /// What a room looks at lies over the picture, or does no more: in a low window the panels under it go meanwhile.
  void setLookedAt(bool on);
  /// Two runs side by side, and Compare settings, get the whole window.
  void setComparing(bool on);
  /// For lessons, and for what a room looks at; what went for them comes back when it can.
  void makeRoom();
  void resetLayout();
  void keepLayout();
  /// The window is seen: sizes that no settings gave.
  void shown();

 private:
  void hideLessons();
  void build(HostBridge& bridge);
  void connectAll(HostBridge& bridge);
  Dock* add(const QString& name, const Words& title, const Dock::MakePanel& make_panel, Qt::DockWidgetArea area);
  void addTable(const QString& name, const Words& title, LivePanel* table);
  void enlist(Entry entry);
  bool restoreLayout(const QByteArray& layout);
  Dock* dockOf(const QWidget& panel) const;
  struct Tight {
    bool beside = false, tabs = false, low = false;
    bool operator==(const Tight&) const = default;
  };
  Tight tight() const;
  void putAway(Qt::DockWidgetArea area);
  void bringBack(Qt::DockWidgetArea area);
  bool eventFilter(QObject* object, QEvent* event) override;
  void defaultSizes();
  bool anyShownIn(Qt::DockWidgetArea area) const;
  void rememberSize(const Dock& dock);
  void keepTabsWhole();
  void readLayout();
  void hideInternalEvents(const api::Snapshot& snapshot);

  QMainWindow& window_;
  Selected& selected_;
  QSettings* settings_;
  EventModel* event_model_ = nullptr;
  EventsPanel* events_ = nullptr;
  PartitionsPanel* partitions_ = nullptr;
  TopicsPanel* topics_ = nullptr;
  GroupsPanel* groups_ = nullptr;
  LedgerPanel* ledger_ = nullptr;
  ConsolePanel* console_ = nullptr;
  DescribePanel* describe_ = nullptr;
  WhyPanel* why_ = nullptr;
  WhatIfPanel* what_if_ = nullptr;
  RecordsPanel* records_ = nullptr;
  InspectorPanel* inspector_ = nullptr;
  LessonsPanel* lessons_ = nullptr;
  std::vector<LivePanel*> live_;
  std::vector<Dock*> docks_;
  QTabWidget* tables_ = nullptr;
  std::vector<Entry> entries_;
  std::shared_ptr<const api::Snapshot> snapshot_;
  bool internal_ = false;
  QByteArray default_layout_;
  bool sizes_kept_ = false;
  struct Away {
    Dock* dock;
    bool in_front;  // of the tabs it stands among
    QSize size;
  };
  std::vector<Away> away_;
  Tight tight_;             // as it was when room was made last
  bool looked_at_ = false, comparing_ = false, lessons_open_ = false, presenting_ = false;
  int bottom_height_ = 0, right_width_ = 0;  // The sizes at which panels open; 0 until one was shown.
  int given_height_ = 0;  // The height with which the bottom panels were last opened.
  std::vector<Event> own_events_;            // The event log of the user's cluster, while a demo is shown.
};

}  // namespace hw::ui
