// How many menu items and panels there are, the Preferences dialog, and layouts that earlier releases saved.
#include "tests/ui/hand_window.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialog>
#include <QDockWidget>
#include <QMenu>
#include <QSettings>

#include "tests/ui/window_program.h"
#include "ui/docks/table_panel.h"
#include "ui/language/language.h"
#include "ui/shell/actions.h"
#include "ui/shell/frames.h"

namespace test_menus {

using namespace hw;
using namespace hw::ui;

class TestMenus : public QObject, private HandWindow {
  Q_OBJECT

  std::unique_ptr<QTemporaryDir> folder_;
  std::unique_ptr<QSettings> settings_;

  void open() {
    startCore(scenario::Session::article(), {.paused = true});
    openWindow({1366, 768}, settings_.get());
  }

  template <class Widget>
  Widget* preference(const QString& name) {
    for (Widget* widget : window_->findChild<QDialog*>("Preferences")->findChildren<Widget*>())
      if (widget->accessibleName() == name) return widget;
    return nullptr;
  }

 private slots:
  void init() {
    Language::instance().choose("en");
    Theme::instance().setMode(ThemeMode::light);
    Theme::instance().setHighContrast(false);
    applyStyle(*qApp, {});
    folder_ = std::make_unique<QTemporaryDir>();
    settings_ = std::make_unique<QSettings>(folder_->filePath("settings.ini"), QSettings::IniFormat);
  }
  void cleanup() { closeAll(); }

  void thereAreFewMenuItemsAndPanels() {
    open();
    qsizetype items = 0;
    for (const QAction* menu : window_->menu()->actions())
      items += std::ranges::count(menu->menu()->actions(), false, &QAction::isSeparator);
    QVERIFY2(items <= 45, qPrintable(QString::number(items)));
    // A replay adds its summary.
    QVERIFY(window_->findChildren<QDockWidget*>().size() <= 7);
    for (const char* id : {"file.import", "file.attach", "file.replay_folder"})
      QCOMPARE(qobject_cast<QMenu*>(action(id)->parent())->title().remove('&'), "Real cluster");
    action("panel.ledger")->trigger();
    QVERIFY(window_->panels().ledger().isVisible() && !window_->panels().groups().isVisible());
  }

  void preferencesApplyAtOnceAndAreSaved() {
    open();
    action("file.preferences")->trigger();
    preference<QComboBox>("Theme")->setCurrentText("Dark");
    preference<QComboBox>("Motion")->setCurrentText("Reduced motion");
    preference<QComboBox>("Frame rate")->setCurrentText("30 fps");
    preference<QCheckBox>("High contrast")->click();
    preference<QComboBox>("Language")->setCurrentText(Language::ownName("zh_TW"));
    QTRY_COMPARE(Language::instance().name(), "zh_TW");
    QVERIFY(preference<QComboBox>("Theme") == nullptr);
    QVERIFY(Theme::instance().isDark() && Theme::instance().highContrast() && window_->canvas().reducedMotion());
    QCOMPARE(settings_->value("window/language"), "zh_TW");
    QCOMPARE(settings_->value("window/theme").toInt(), static_cast<int>(ThemeMode::dark));
    QVERIFY(settings_->value("window/contrast").toBool());
    open();
    QVERIFY(window_->canvas().reducedMotion());
    QCOMPARE(window_->frames().perSecond(), 30);
  }

#ifdef Q_OS_LINUX
  void reducedMotionFollowsTheDesktop_data() {
    QTest::addColumn<QByteArray>("desktop");
    QTest::addColumn<QString>("file");
    QTest::addColumn<QByteArray>("content");
    QTest::newRow("KDE") << QByteArray("KDE") << "kdeglobals" << QByteArray("[KDE]\nAnimationDurationFactor=0\n");
    QTest::newRow("GTK") << QByteArray() << "gtk-3.0/settings.ini" << QByteArray("[Settings]\ngtk-enable-animations=false\n");
    QTest::newRow("GNOME") << QByteArray("GNOME") << "gsettings" << QByteArray("#!/bin/sh\necho false\n");
  }
  void reducedMotionFollowsTheDesktop() {
    QFETCH(QByteArray, desktop);
    QFETCH(QString, file);
    QFETCH(QByteArray, content);
    const QByteArray path = qgetenv("PATH");
    const auto restore = qScopeGuard([&path] {
      qputenv("PATH", path);
      qunsetenv("XDG_CURRENT_DESKTOP");
      qunsetenv("XDG_CONFIG_DIRS");
    });
    qputenv("XDG_CURRENT_DESKTOP", desktop);
    for (const char* name : {"XDG_CONFIG_DIRS", "PATH"}) qputenv(name, folder_->path().toUtf8());
    open();
    QVERIFY(!window_->canvas().reducedMotion());
    QDir(folder_->path()).mkdir("gtk-3.0");
    QFile setting(folder_->filePath(file));
    QVERIFY(setting.open(QIODevice::WriteOnly) && setting.write(content) > 0);
    setting.close();
    setting.setPermissions(setting.permissions() | QFile::ExeOwner);
    open();
    QVERIFY(window_->canvas().reducedMotion());
    window_->findChild<Actions*>()->run("motion.full");
    open();
    QVERIFY(!window_->canvas().reducedMotion());
  }
#endif

  void aLayoutWithSeparateTablePanelsStillOpens() {
    QMainWindow former;
    for (const char* name : {"events", "describe", "brokers", "partitions", "topics", "groups", "ledger", "what_if", "compare",
                             "console", "records", "why", "inspector", "lessons"}) {
      auto* dock = new QDockWidget(&former);
      dock->setObjectName(name);
      const bool is_groups = dock->objectName() == "groups";
      former.addDockWidget(is_groups ? Qt::LeftDockWidgetArea : Qt::BottomDockWidgetArea, dock);
      dock->setHidden(!is_groups && dock->objectName() != "events");
    }
    settings_->setValue("window/layout", former.saveState(1));
    // The second window opens what the first one saved.
    for (int start = 0; start < 2; ++start) {
      open();
      QStringList open_panels;
      for (const QDockWidget* dock : window_->findChildren<QDockWidget*>())
        if (dock->isVisible()) open_panels << dock->objectName();
      QCOMPARE(open_panels, QStringList({"events", "tables"}));
      QVERIFY(window_->panels().groups().isVisible());
      QCOMPARE(window_->dockWidgetArea(window_->findChild<QDockWidget*>("tables")), Qt::LeftDockWidgetArea);
      window_->panels().keepLayout();
    }
  }
};

HW_WINDOW_SUITE("ui.menus", TestMenus)

}  // namespace test_menus

#include "test_menus.moc"
