// The bridge: one wake-up at a time, one snapshot a frame, answers to whom they belong, no crash when the window closes.
#include "core_by_hand.h"

#include <QtTest/QtTest>
#include <atomic>
#include <thread>

#include "pictures.h"
#include "runs.h"
#include "tests/ui/window_program.h"
#include "ui/bridge/host_bridge.h"

namespace test_bridge {

using namespace hw;
using namespace hw::ui;

namespace {

/// Gives the core's mailbox a new picture, as the core thread does: the window may take it at any time.
void publish(tests::CoreByHand& core, std::uint64_t number) {
  api::Snapshot s;
  s.number = number;
  core.mailbox().publish(test::share(std::move(s)));
  core.mailbox().ring();
}

}  // namespace

class TestBridge : public QObject {
  Q_OBJECT
 private slots:
  void oneSnapshotAFrame() {
    tests::CoreByHand core({}, {.paused = true});
    HostBridge bridge(core, nullptr, 3600 * 1000);  // a frame that does not end while this runs
    QSignalSpy snapshots(&bridge, &HostBridge::snapshot);
    for (std::uint64_t number = 1; number <= 50; ++number) {
      publish(core, number);
      QCoreApplication::processEvents();
    }
    QCOMPARE(snapshots.count(), 0);
    bridge.poll();
    QCOMPARE(snapshots.count(), 1);
    QCOMPARE(bridge.current()->number, std::uint64_t{50});  // the newest is never left out
  }

  void whatComesAfterAFrameIsShownByItself() {
    tests::CoreByHand core({}, {.paused = true});
    HostBridge bridge(core);
    for (std::uint64_t number = 1; number <= 5; ++number) {
      publish(core, number);
      QTRY_COMPARE(bridge.current()->number, number);
    }
  }

  void manyWakeUpsFromAThreadCostNothing() {
    tests::CoreByHand core({}, {.paused = true});
    auto bridge = std::make_unique<HostBridge>(core, nullptr, 0);
    QSignalSpy snapshots(bridge.get(), &HostBridge::snapshot);
    std::thread([&] {
      for (std::uint64_t number = 1; number <= 5000; ++number) publish(core, number);
    }).join();
    QCoreApplication::processEvents();
    QCOMPARE(snapshots.count(), 1);
    QCOMPARE(bridge->current()->number, std::uint64_t{5000});
    // Closing in the middle of it must be safe, too.
    std::atomic<std::uint64_t> published = 0;
    std::atomic<bool> stop = false;
    std::thread busy([&] {
      while (!stop) publish(core, ++published);
    });
    const auto goesOn = [&](std::uint64_t from) { return QTest::qWaitFor([&] { return published > from + 100; }, tests::kPatienceMs); };
    const bool before = goesOn(0);
    bridge.reset();
    const bool after = goesOn(published);
    stop = true;
    busy.join();
    QVERIFY(before && after);
  }

  void answersFindTheirAskers() {
    tests::CoreByHand core(test::calm(), {.paused = true});
    HostBridge bridge(core);
    QSignalSpy unanswered(&bridge, &HostBridge::unanswered);
    QStringList got;
    auto* context = new QObject;
    bridge.submit(cmd::Topics{}, this, [&](const api::CommandResult& r) { got << QString::fromStdString(r.output); });
    bridge.submitLine("help", context, [&](const api::CommandResult&) { got << "gone"; });
    const auto third = bridge.submit(cmd::BrokerAction{cmd::BrokerVerb::start, BrokerId{1}, 0});
    delete context;
    bridge.poll();
    QCOMPARE(got, QStringList{"__consumer_offsets\ntest_repli"});
    QCOMPARE(unanswered.count(), 1);
    QCOMPARE(unanswered[0][0].value<api::CommandResult>().id, third);
    QCOMPARE(unanswered[0][0].value<api::CommandResult>().error.english(), std::string("broker 1 is already running"));
  }

  void eventsComeInOrderAndAllOfThem() {
    tests::CoreByHand core({}, {.paused = true});
    HostBridge bridge(core);
    std::vector<std::int64_t> seen;
    qint64 dropped = 0;
    connect(&bridge, &HostBridge::events, this, [&](const std::vector<Event>& events) {
      for (const auto& e : events) seen.push_back(e.seq.v);
    });
    connect(&bridge, &HostBridge::eventsDropped, this, [&](qint64 n) { dropped += n; });
    std::vector<std::shared_ptr<const Event>> many;
    for (std::int64_t i = 1; i <= 5000; ++i) {
      Event e;
      e.seq = EventSeq{i};
      many.push_back(std::make_shared<const Event>(std::move(e)));
    }
    core.mailbox().add_events(many, 17);
    core.mailbox().ring();
    QTRY_COMPARE(seen.size(), many.size());
    QVERIFY(std::is_sorted(seen.begin(), seen.end()));
    QCOMPARE(dropped, 17);
  }
};

HW_WINDOW_SUITE("shell.bridge", TestBridge)

}  // namespace test_bridge

#include "test_bridge.moc"
