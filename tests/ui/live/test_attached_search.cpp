// Record search and unknown lag in the window of an attached cluster.
#include "tests/ui/hand_window.h"

#include "core/attach/host.h"
#include "core/attach/tool.h"
#include "core/server/core_thread.h"

#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

#include "tests/ui/window_program.h"
#include "ui/models/cluster_models.h"
#include "ui/shell/locator.h"
#include "ui/shell/search_status.h"
#include "ui/shell/source_bar.h"

namespace test_attached_search {

using namespace hw;
using namespace hw::ui;

class TestAttachedSearch : public QObject {
  Q_OBJECT

 private slots:
  void initTestCase() { applyStyle(*qApp, {}); }

  void typingOnlyOffersTheSearchAndEnterRunsIt() {
    server::CoreThread cluster(
        tests::session({"cluster ids=1", "topic create t assignment=1", "produce t-0 count=3 key=fixed:needle"}));
    server::ListenOptions how;
    how.port = 0;
    attach::ToolOptions options;
    options.bootstrap = QString::fromStdString(cluster.listen(how).value()).section(QLatin1Char('='), -1).toStdString();
    options.keep = false;
    attach::AttachedHost host(attach::host_options(options).value());
    MainWindow window(host);
    window.show();
    QVERIFY(QTest::qWaitForWindowExposed(&window));
    QTRY_VERIFY(!window.bridge().current()->topics.empty());
    int searches = 0;
    const QObject counter;
    connect(&window.bridge(), &HostBridge::result, &counter,
            [&](const api::CommandResult& result) { searches += result.command.starts_with("find") ? 1 : 0; });

    window.findChild<QAction*>(QStringLiteral("view.find"))->trigger();
    auto* locator = window.findChild<Locator*>();
    for (const char* typed : {"need", "needle"}) {
      locator->edit()->setText(QString::fromLatin1(typed));
      QTRY_COMPARE(locator->shown(), QStringList{QStringLiteral("Search records for \"%1\"").arg(QLatin1String(typed))});
    }
    locator->choose();
    QTRY_COMPARE(locator->shown().size(), 3);
    QVERIFY(locator->isVisible());
    QCOMPARE(locator->findChild<SearchStatus*>()->findChild<QLabel*>()->text(),
             QStringLiteral("Searched all 3 records in 1 partition."));
    QCOMPARE(searches, 1);
  }

  void aSearchIsCancelledByItsButtonByTypingAndByClosingTheBox() {
    QWidget window;
    window.resize(900, 600);
    auto* locator = new Locator(&window);
    window.show();
    locator->open(QStringLiteral("Find"), {});
    int cancelled = 0;
    const auto cancel = [&cancelled] { ++cancelled; };

    const Locator::Finish first = locator->beginSearch(cancel);
    locator->findChild<SearchStatus*>()->cancelButton()->click();
    QCOMPARE(cancelled, 1);
    first({{QStringLiteral("partial match"), {}, {}, {}, {}}}, QStringLiteral("Cancelled"));
    QCOMPARE(locator->shown(), QStringList{QStringLiteral("partial match")});

    const Locator::Finish second = locator->beginSearch(cancel);
    locator->edit()->setText(QStringLiteral("other"));
    QCOMPARE(cancelled, 2);
    second({{QStringLiteral("late match"), {}, {}, {}, {}}}, QStringLiteral("Cancelled"));
    QVERIFY(locator->shown().isEmpty());

    locator->beginSearch(cancel);
    QTest::keyClick(locator->edit(), Qt::Key_Escape);
    QCOMPARE(cancelled, 3);
  }

  void theSourceBarShowsProgressAndWhyDataIsUnavailable() {
    api::SourceView source;
    source.untold = {Text("data from broker 2: Connection refused")};
    source.search = api::SearchProgress{1, 4, 20, 300};
    api::Snapshot snapshot;
    snapshot.source = std::make_shared<api::SourceView>(source);
    SourceBar bar;
    bar.apply(snapshot);
    QVERIFY(bar.said().contains(QStringLiteral("Connection refused")));
    QVERIFY(bar.findChild<SearchStatus*>()->findChild<QLabel*>()->text().contains(QStringLiteral("20 of up to 300 records")));
    QVERIFY(bar.cancelSearchButton()->isVisible());
    source.search.reset();
    snapshot.source = std::make_shared<api::SourceView>(source);
    bar.apply(snapshot);
    QVERIFY(!bar.cancelSearchButton()->isVisible());
  }

  void unknownLagIsNotShownAsZero() {
    api::Snapshot snapshot;
    snapshot.groups.emplace_back().id = "g";
    GroupModel model;
    const auto shown = [&](std::int64_t lag, bool known) {
      snapshot.groups[0].lag = lag;
      snapshot.groups[0].lag_known = known;
      model.apply(snapshot);
      return model.index(0, GroupModel::lag).data().toString();
    };
    QCOMPARE(shown(0, true), QStringLiteral("0"));
    QCOMPARE(shown(0, false), QStringLiteral("unknown"));
    QCOMPARE(shown(12, false), QStringLiteral("≥ 12"));
  }
};

HW_WINDOW_SUITE("ui.live.attached_search", TestAttachedSearch)

}  // namespace test_attached_search

#include "test_attached_search.moc"
