// Everything a person can do in the window: a row each. Menus, keys and the list of keys are made of the rows. GUI thread.
#pragma once

#include <QKeySequence>
#include <QObject>
#include <QString>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "core/api/command.h"
#include "core/api/host_parts.h"
#include "ui/shared/selection.h"

class QAction;
class QKeyEvent;
class QMainWindow;
class QMenu;
class QMenuBar;
class QSettings;

namespace hw::ui {

class CaptionStrip;
class ClusterCanvas;
class Demos;
class Files;
class Focus;
class Frames;
class HostBridge;
class Locator;
class PanelBar;
class Panels;
class Plots;
class Presenter;
class Reruns;
class Selected;
class Stage;
class TimeBar;
class TopBar;
class Views;
class Work;
struct KeyLine;
struct KeyRow;
struct WordLine;

/// Those from `language` on are the groups of the Preferences dialog, and have no menu.
enum class InMenu {
  none, file, recent, real, share, cluster, maintenance, failures, time, view, zoom, show, panels, help,
  // These are groups of the action search and of the preferences.
  demos, broker, tables, language, theme, motion, frames, display
};

/// To add one, add its row in action_rows.cpp.
struct Action {
  std::string id;                   // "time.step"; by it a person's own keys are kept
  InMenu menu = InMenu::none;
  QString text;                     // as the menu shows it; & marks the letter that chooses it
  QKeySequence keys;                // heard wherever the keyboard is
  std::vector<int> plain;           // Qt::Key: heard without Ctrl, while no text is typed and nobody else has a use for them
  std::function<void()> does;
  std::function<QString()> why_not; // empty: it can be done. None: it always can
  bool (*needs)(const api::HostParts&) = nullptr;  // Whether the source has the parts of the host that it uses.
  bool says_why = false;            // not greyed: it tells the reason when it is chosen
  std::function<bool()> on;         // has a tick then
  bool line_before = false;         // in its menu
  QString help_keys, help;          // in the list of keys, if there is help; without help_keys those above
  bool own_keys = false;            // a person has chosen others
  QList<QKeySequence> further_keys;  // Only the settings can give an action more than one shortcut.
};

class Actions : public QObject {
  Q_OBJECT
 public:
  /// What the actions act on.
  struct Parts {
    QMainWindow& window;
    HostBridge& bridge;
    ClusterCanvas& canvas;
    TopBar& top;
    TimeBar& time;
    Plots& plots;
    Panels& panels;
    Focus& focus;
    Selected& selected;
    Files& files;
    Work& work;
    Presenter& presenter;
    Frames& frames;
    Demos& demos;
    PanelBar& panel_bar;
    Stage& stage;
    Views& views;
    CaptionStrip& strip;
    Reruns& reruns;
    QSettings* settings;  // where a person's own keys are kept; null: nowhere
  };
  Actions(QMenuBar* menu, const Parts& parts);

  const std::vector<Action>& rows() const { return rows_; }
  /// Says everything anew, in another language.
  void rebuild();
  /// The cluster or the selection is another: so is what can be done.
  void update();
  void run(std::string_view id);
  /// Does what a plain key stands for; false: nothing.
  bool press(const QKeyEvent& key);
  std::vector<KeyLine> keyLines() const;
  std::vector<WordLine> wordLines() const;
  /// What has a key or may be given one.
  std::vector<KeyRow> keyRows() const;
  /// See KeysDialog::Change.
  QString changeKeys(const std::string& id, const QKeySequence& keys);

 signals:
  void messageRequested(const QString& text);

 private:
  // action_rows.cpp
  void makeRows();
  void addTime();
  bool followsRecord() const;
  bool followsOwnRecord() const;
  /// The keys of a presenter's clicker are for the lesson, and not for the steps of its record.
  bool turnsPages() const;
  void goOn();
  void addSpeaker();
  void addView();
  void addPreferences();
  void openPreferences();
  void save(const char* key, const QVariant& value) const;
  void addPanels();
  void addHelp();
  void addCluster();
  void addDemos();
  void addExports();
  void addAccidents();
  void addBroker();
  void addFiles();
  void fillRecent();
  QString whyNot(cmd::BrokerVerb verb) const;
  void toggleRecords();
  void openPalette();
  void preview(bool drop, bool kill);
  void bindButtons();
  void openFind();
  void selectBroker(BrokerId id);

  void add(Action row);
  void run(const Action& row);
  QString whyNot(const Action& row) const;
  /// Of a real cluster.
  QString whyNot(const Command& command) const;
  QString titleOf(InMenu menu) const;
  QMenu* menuOf(InMenu menu);
  QAction* makeEntry(const Action& row);

  Parts parts_;
  Locator* locator_;
  bool previewed_ = false;
  std::vector<Selection> before_preview_;
  QMenuBar* menu_;
  std::vector<Action> rows_;
  std::vector<QAction*> entries_;  // one a row; null: it has neither menu nor keys
  std::map<InMenu, QMenu*> menus_;
};

}  // namespace hw::ui
