// Stretched and growing clusters, by mouse.
#include "tests/ui/time/time_window.h"

#include <QAccessible>
#include <QCheckBox>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QRadioButton>

#include "core/explain/racks.h"
#include "tests/ui/window_program.h"
#include "ui/canvas/layout/scene.h"
#include "ui/canvas/widget/cluster_canvas.h"
#include "ui/caption/caption_strip.h"
#include "ui/dialogs/dialogs.h"

namespace test_racks {

using namespace hw;
using namespace hw::ui;

class TestRacks : public QObject, private TimeWindow {
  Q_OBJECT

  ClusterCanvas& matrix() { return *window_->findChild<ClusterCanvas*>(); }
  QString caption() {
    settle();
    return window_->captionStrip().text().headline.value(0) + ' ' + window_->captionStrip().text().explanation.value(0);
  }
  void clickControl(const char* id) {
    settle();
    QVERIFY2(!matrix().controlRect(id).isEmpty(), id);
    QTest::mouseClick(&matrix(), Qt::LeftButton, {}, matrix().controlRect(id).center().toPoint());
    settle();
  }
  void chooseFromMenu(const QString& text) {
    auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
    QVERIFY(menu);
    const QList<QAction*> entries = menu->actions();
    const auto entry = std::ranges::find(entries, text, &QAction::text);
    QVERIFY2(entry != entries.end(), qPrintable(text));
    (*entry)->trigger();
    menu->close();
    settle();
  }
  QPushButton& captionButton(CaptionStrip::Button which) {
    settle();
    return *window_->captionStrip().button(which);
  }
  template <class Widget>
  static Widget& named(const QWidget& parent, const char* name) {
    const QList<Widget*> all = parent.findChildren<Widget*>();
    return **std::ranges::find(all, QString(name), &QWidget::accessibleName);
  }
  /// Set HIGHWATER_PICTURES to a folder to look at the pictures.
  static void keepPicture(QWidget& widget, const char* name) {
    if (qEnvironmentVariableIsSet("HIGHWATER_PICTURES"))
      widget.grab().save(qEnvironmentVariable("HIGHWATER_PICTURES") + '/' + name);
  }

 private slots:
  void init() {
    lightWindow();
    with_panels_ = false;
    start(scenario::Session::article(), {}, {1280, 720});
  }
  void cleanup() { closeAll(); }

  void twoSitesAreBuiltAndSplitInSixClicks() {
    // The menu and its entry are the first two.
    action("file.new_cluster")->trigger();
    const QPointer dialog = window_->findChild<NewClusterDialog*>();
    const QLabel& survival = named<QLabel>(*dialog, "What the layout survives");
    named<QCheckBox>(*dialog, "More options").click();
    named<QRadioButton>(*dialog, "Two sites").click();
    QTRY_VERIFY2(survival.text().contains("Quorum lost"), qPrintable(survival.text()));
    keepPicture(*dialog, "two-sites.png");
    named<QRadioButton>(*dialog, "Two sites with a witness").click();
    QTRY_COMPARE(survival.text().count("Survives"), 6);
    QVERIFY(survival.text().contains("satisfies min ISR"));
    QVERIFY(survival.isVisible() && dialog->rect().contains(survival.mapTo(dialog, survival.rect().bottomRight())));
    QVERIFY2(dialog->height() <= 720 && dialog->width() <= 1280, "it fits a small screen");
    keepPicture(*dialog, "witness.png");
    named<QPushButton>(*dialog, "Create").click();
    QVERIFY(
        until([&] { return shown().consumers.size() == 1 && shown().controllers.size() == 3 && shown().now > Time{} + secs(5); }));
    QTRY_VERIFY2(!dialog, "a closed dialog is deleted");
    QVERIFY2(shown().producers.front().ack_latency >= millis(80), "acks=all waits for a round trip to the other site");
    QCOMPARE(window_->captionStrip().damage()->figures(), QStringList());
    keepPicture(*window_, "stretched.png");

    clickControl("rack/west/isolate");
    QVERIFY(until([&] {
      return caption().startsWith("Rack west isolated.") && !shown().topics.front()->partitions.front()->replicas.back().in_isr;
    }));
    QCOMPARE(explain::quorum_side_of(shown()), (std::vector<std::string>{"east", "witness"}));
    QCOMPARE(matrix().controlName("rack/west/isolate"), "Reconnect rack west");
    QCOMPARE(shown().time.undo, std::string("isolate rack west"));
    keepPicture(*window_, "split.png");
    clickControl("rack/west/isolate");
    QVERIFY(until([&] { return shown().topics.front()->partitions.front()->isr.size() == 4; }));

    clickControl("rack-link/east/west");
    chooseFromMenu("Delay of 100 ms");
    QCOMPARE(matrix().controlName("rack-link/east/west"), "Link between racks east and west: 100 ms");
    clickControl("rack-link/east/west");
    chooseFromMenu("Cut the link");
    QCOMPARE(shown().time.undo, std::string("cut rack:east<->rack:west"));
    clickControl("rack/witness/kill");
    QCOMPARE(matrix().controlName("rack/witness/kill"), "Start rack witness");
    QVERIFY2(caption().contains("No controller is active."), qPrintable(caption()));
  }

  void aCellKnowsItsColumnWhenRacksReorderTheBrokers() {
    start(tests::session({"cluster brokers=4 racks=a,b", "topic create t partitions=2 replication=4"}), {.paused = true});
    const QAccessibleTableInterface* table = QAccessible::queryAccessibleInterface(&matrix())->tableInterface();
    for (int column = 0; column < 4; ++column) QCOMPARE(table->cellAt(0, column)->tableCellInterface()->columnIndex(), column);
    for (int column = 1; column < 4; ++column)
      QVERIFY(table->cellAt(0, column - 1)->rect().left() < table->cellAt(0, column)->rect().left());
    QCOMPARE(table->columnDescription(1), "Broker 2");
  }

  void threeRacksOfThreeAreGroupedWithoutOverlaps() {
    start(tests::session({"cluster brokers=9 racks=a,b,c controllers=3 controller-racks=a,b,c",
                          "topic create t partitions=6 replication=3", "consumer start c group=g topic=t",
                          "delay rack:a<->rack:c 40ms", "isolate rack b", "advance 15s"}),
          {.paused = true}, {1280, 720});
    const canvas::Fonts fonts(matrix().font());
    const canvas::Scene scene = canvas::makeScene(window_->bridge().current(), {.size = matrix().size()}, fonts);
    std::string racks;
    for (const api::BrokerView* each : scene.layout.brokers) racks += each->rack;
    QCOMPARE(racks, std::string("aaabbbccc"));
    const auto rectsOf = [&scene](std::initializer_list<canvas::ControlKind> kinds) {
      std::vector<QRectF> rects;
      for (const canvas::Control& control : scene.controls)
        if (std::ranges::count(kinds, control.kind) > 0) rects.push_back(control.rect);
      return rects;
    };
    const auto areApart = [](const std::vector<QRectF>& rects) {
      return std::ranges::all_of(rects, [&rects](const QRectF& rect) {
        return std::ranges::count_if(rects, [&rect](const QRectF& other) { return other.intersects(rect); }) == 1;
      });
    };
    using enum canvas::ControlKind;
    // Of the links, only the one with a delay is drawn. The isolated rack says so itself.
    QCOMPARE(rectsOf({rack}).size(), 3UL);
    QCOMPARE(rectsOf({rack_isolate, rack_kill}).size(), 6UL);
    QCOMPARE(rectsOf({rack_link}).size(), 1UL);
    QCOMPARE(rectsOf({controller}).size(), 3UL);
    QVERIFY(areApart(rectsOf({rack, rack_link, broker})));
    QVERIFY(areApart(rectsOf({rack_isolate, rack_kill})));
    QVERIFY(areApart(rectsOf({controller})));
    std::vector<QRectF> texts;
    for (const canvas::Shape& shape : scene.picture.shapes)
      if (shape.kind == canvas::Shape::Kind::text && scene.layout.rack_band.contains(shape.rect.center()))
        texts.push_back(shape.rect);
    QVERIFY(texts.size() >= 7 && areApart(texts));
    QCOMPARE(scene.layout.max_scroll_x + scene.layout.max_scroll_y, 0.0);
  }

  void aNewBrokerIsFilledWithOneClick() {
    using Button = CaptionStrip::Button;
    QVERIFY(captionButton(Button::balance).isHidden());
    clickControl("add/broker");
    QVERIFY(until([&] { return captionButton(Button::balance).isVisible(); }));
    captionButton(Button::balance).click();
    QVERIFY2(caption().startsWith("Balancing: 0 of"), qPrintable(caption()));
    captionButton(Button::throttle).click();
    chooseFromMenu("1 MB per second");
    QVERIFY(until([&] { return caption().contains("throttled to 1 MB") && shown().balancing->done > 0; }));
    keepPicture(*window_, "balancing.png");
    QVERIFY(until([&] { return !shown().balancing; }));
    QVERIFY2(shown().brokers.back()->replicas == 4 && shown().brokers.back()->leads == 1, qPrintable(caption()));
    QVERIFY2(caption().startsWith("Balancing complete"), qPrintable(caption()));
  }

  void aRollingRestartShowsItsProgressAndIsCancelled() {
    action("cluster.rolling_restart")->trigger();
    QVERIFY(until([&] { return caption().startsWith("Rolling restart: broker 1 (2 of 3)"); }));
    keepPicture(*window_, "rolling.png");
    captionButton(CaptionStrip::Button::cancel_operation).click();
    pass(30000);
    QVERIFY(!shown().rolling_restart && shown().brokers.back()->state_since == Time{});
  }
};

HW_WINDOW_SUITE("ui.racks", TestRacks)

}  // namespace test_racks

#include "test_racks.moc"
