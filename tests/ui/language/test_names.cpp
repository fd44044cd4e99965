// A name is shown as it was typed: in every view, panel, menu, tooltip and export. Each name here holds markup, an ampersand and a
// placeholder of QString::arg. It also holds kWitness, which remains when any of them is interpreted.
#include "tests/ui/hand_window.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QMessageBox>
#include <QTemporaryDir>
#include <QTextDocumentFragment>
#include <QToolTip>
#include <QXmlStreamReader>
#include <cstring>

#include "painted_texts.h"
#include "tests/ui/window_program.h"
#include "ui/docks/dock.h"
#include "ui/docks/inspector/inspector_panel.h"
#include "ui/docks/why_panel.h"
#include "ui/export/report.h"
#include "ui/export/shot.h"
#include "ui/map/cluster_map.h"
#include "ui/shared/plain_text.h"
#include "ui/shell/actions.h"
#include "ui/shell/locator.h"
#include "ui/shell/views.h"
#include "ui/timebar/time_bar.h"
#include "ui/timebar/track.h"

namespace test_names {

using namespace hw;
using namespace hw::ui;

namespace {

constexpr const char* kWitness = "ZQ";
constexpr const char* kProducer = "<b>ZQp</b>&x%1";
constexpr const char* kConsumer = "<i>ZQc</i>&x%1";
constexpr const char* kGroup = "<h1>ZQg</h1>&x%1";
constexpr const char* kRack = "<img src=x>ZQr&x%1";
constexpr const char* kTransaction = "<u>ZQt</u>&x%1";
constexpr const char* kBranch = "<s>ZQb</s>&x%1";
constexpr const char* kKey = "<img src=k>ZQk&x%1";

std::vector<std::string> scenarioLines() {
  return {fmt::format("cluster brokers=3 racks=\"{0}\",\"{0}\",c", kRack),
          "topic create orders assignment=0:1:2",
          fmt::format("producer start \"{}\" topic=orders acks=1 rate=5/s key=\"fixed:{}\"", kProducer, kKey),
          fmt::format("producer start tx topic=orders transactional.id=\"{}\" rate=2/s", kTransaction),
          fmt::format("consumer start \"{}\" group=\"{}\" topic=orders", kConsumer, kGroup),
          "advance 6s",
          "freeze replica orders-0 1",
          "freeze replica orders-0 2",
          "advance 1s",
          "kill leader orders-0",
          "advance 12s"};
}

QString shownBy(const QLabel& label) {
  const bool rich = label.textFormat() == Qt::RichText || (label.textFormat() == Qt::AutoText && Qt::mightBeRichText(label.text()));
  return rich ? QTextDocumentFragment::fromHtml(label.text()).toPlainText() : label.text();
}

QString withoutMnemonics(QString text) { return text.replace(QRegularExpression(QStringLiteral("&(.)")), QStringLiteral("\\1")); }

QString visibleToolTip() {
  for (QWidget* widget : QApplication::topLevelWidgets()) {
    const auto* label = qobject_cast<QLabel*>(widget);
    if (label != nullptr && label->isVisible() && label->windowType() == Qt::ToolTip) return shownBy(*label);
  }
  return {};
}

QString toolTipAt(QWidget& widget, QPoint at) {
  QHelpEvent help(QEvent::ToolTip, at, widget.mapToGlobal(at));
  QCoreApplication::sendEvent(&widget, &help);
  return visibleToolTip();
}

}  // namespace

class TestNames : public QObject, private HandWindow {
  Q_OBJECT

  QSet<QString> seen_;
  QStringList faults_;

  void read(QString shown, const QString& where) {
    const QString all = shown;
    for (const char* name : {kProducer, kConsumer, kGroup, kRack, kTransaction, kBranch, kKey}) {
      // A narrow column shows only the start of a name.
      if (shown.contains(QLatin1String(name, std::strstr(name, kWitness) + 3))) seen_ << QLatin1String(name);
      shown.remove(QLatin1String(name));
    }
    // An ellipsis or a line break may cut a name, but the markup in front of the witness must still be there.
    static const QRegularExpression cut(QStringLiteral(">ZQ\\S*…|>ZQ.</$|^src=.>ZQ.&x%1"));
    shown.remove(cut);
    if (shown.contains(QLatin1String(kWitness))) faults_ << where + QStringLiteral(": ") + all;
  }

  void readItemToolTips(QAbstractItemView& view) {
    const QAbstractItemModel* model = view.model();
    for (int row = 0; model != nullptr && row < model->rowCount(); ++row) {
      for (int column = 0; column < model->columnCount(); ++column) {
        const QModelIndex index = model->index(row, column);
        const QPoint at = view.visualRect(index).center();
        if (view.viewport()->rect().contains(at) && index.data(Qt::ToolTipRole).toString().contains(QLatin1String(kWitness))) {
          read(toolTipAt(*view.viewport(), at), QStringLiteral("item tooltip"));
        }
      }
    }
  }

  void readWidgets(QWidget& top) {
    for (const PaintedText& painted : paintedTexts(top)) read(painted.text, QStringLiteral("painted by ") + painted.who);
    for (QWidget* widget : top.findChildren<QWidget*>()) {
      if (!widget->isVisible()) continue;
      const QString who = QLatin1String(widget->metaObject()->className());
      if (const auto* label = qobject_cast<QLabel*>(widget)) {
        if (label->textFormat() == Qt::AutoText) faults_ << QStringLiteral("a label guesses its format: ") + label->text();
        read(shownBy(*label), who);
      }
      if (const auto* button = qobject_cast<QAbstractButton*>(widget)) read(withoutMnemonics(button->text()), who);
      if (auto* view = qobject_cast<QAbstractItemView*>(widget)) readItemToolTips(*view);
      if (widget->toolTip().contains(QLatin1String(kWitness))) read(toolTipAt(*widget, widget->rect().center()), who + " tooltip");
    }
  }

  void readWindow() {
    settle();
    readWidgets(*window_);
  }

  void readToolTipsOver(QWidget& widget, int step) {
    for (int y = step / 2; y < widget.height(); y += step) {
      for (int x = step / 2; x < widget.width(); x += 3 * step) read(toolTipAt(widget, {x, y}), QStringLiteral("tooltip"));
    }
  }

  void readMenu(const QMenu& menu) {
    for (const QAction* entry : menu.actions()) {
      read(withoutMnemonics(entry->text()), QStringLiteral("menu"));
      if (entry->menu() != nullptr) readMenu(*entry->menu());
    }
  }

  void readXml(const QByteArray& bytes, const QString& where) {
    QXmlStreamReader xml(bytes);
    while (!xml.atEnd()) {
      if (xml.readNext() == QXmlStreamReader::Characters) read(xml.text().toString(), where);
    }
    QVERIFY2(!xml.hasError(), qPrintable(where + QStringLiteral(": ") + xml.errorString()));
  }

  /// Without `names`, a test would also pass on an empty window.
  void verifyShown(std::initializer_list<const char*> names) {
    faults_.removeDuplicates();
    QVERIFY2(faults_.isEmpty(), qPrintable(faults_.join(QLatin1Char('\n'))));
    for (const char* name : names) QVERIFY2(seen_.contains(QLatin1String(name)), name);
  }

  std::vector<Selection> selections() {
    const TopicPartition first = shown().topics.front()->partitions.front()->id;
    return {Selection::ofBroker(BrokerId{0}),
            Selection::ofTopic(first.topic),
            Selection::ofPartition(first),
            Selection::ofReplica(first, BrokerId{1}),
            Selection::ofRecord(first, BrokerId{1}, Offset{1}),
            Selection::ofProducer(ProducerIndex{0}),
            Selection::ofProducer(ProducerIndex{1}),
            Selection::ofConsumer(ConsumerIndex{0}),
            Selection::ofGroup(QLatin1String(kGroup)),
            Selection::ofLink({NodeKind::producer, 0}, {NodeKind::broker, 1})};
  }

 private slots:
  void initTestCase() {
    start(tests::session(scenarioLines()), {.paused = true, .what_if = true, .foresight = true}, {1920, 1080});
    window_->canvas().setReducedMotion(true);
  }
  void init() {
    seen_.clear();
    faults_.clear();
  }
  void cleanupTestCase() { closeAll(); }

  void anInterpretedNameIsFound() {
    QWidget top;
    auto* label = new QLabel(QLatin1String(kConsumer), &top);
    top.resize(400, 100);
    top.show();
    readWidgets(top);
    verifyShown({kConsumer});
    label->setTextFormat(Qt::RichText);
    readWidgets(top);
    QVERIFY(!faults_.isEmpty());
  }

  void inAMessageBox() {
    QMessageBox box(QMessageBox::Warning, {}, QLatin1String(kGroup));
    box.setInformativeText(QLatin1String(kProducer));
    box.show();
    readWidgets(box);
    verifyShown({kGroup, kProducer});
  }

  void inAToolTipThatFollowsOneWithMarkup() {
    QWidget plain;
    plain.setToolTip(QLatin1String(kGroup));
    for (int round = 0; round < 2; ++round) {
      showRichToolTip({}, element("b", QString::fromLatin1(kRack)), &window_->canvas());
      QCOMPARE(visibleToolTip(), QLatin1String(kRack));
      QCOMPARE(toolTipAt(plain, {}), QLatin1String(kGroup));
    }
  }

  void inTheInspectorAndItsMenus() {
    window_->panels().raise(window_->inspector());
    for (const Selection& selection : selections()) {
      window_->select(selection);
      readWindow();
      readMenu(*std::unique_ptr<QMenu>(window_->canvas().makeMenu(selection)));
    }
    verifyShown({kProducer, kConsumer, kGroup, kRack, kTransaction, kKey});
  }

  void inEachPanel() {
    window_->panels().raise(window_->panels().why());
    window_->focus().askWhy({.about = cmd::Why::About::lost, .partition = {"orders", 0}});
    QVERIFY(until([this] { return window_->panels().why().shown() > 0; }));
    const auto has_what_if = [this] {
      show();
      return shown().what_if && !shown().what_if->rows.empty();
    };
    QVERIFY(QTest::qWaitFor(has_what_if, tests::kPatienceMs));
    for (const Panels::Entry& entry : window_->panels().entries()) {
      window_->panels().raise(*entry.panel);
      settle();
      readWidgets(*entry.panel->parentWidget());
    }
    verifyShown({kProducer, kGroup, kRack});
  }

  void inEachViewAndItsToolTips() {
    window_->views().choose(Views::View::tables);
    readWindow();
    window_->views().choose(Views::View::map);
    readWindow();
    readToolTipsOver(window_->map().picture(), 40);
    window_->views().choose(Views::View::matrix);
    readWindow();
    ClusterCanvas& canvas = window_->canvas();
    for (const QString& id : canvas.controlIds()) read(toolTipAt(canvas, canvas.controlRect(id).center().toPoint()), id);
    canvas.showRecords(window_->focus().targetPartition());
    readWindow();
    readToolTipsOver(canvas, 30);
    canvas.showRecords({});
    verifyShown({kProducer, kConsumer, kGroup, kRack, kKey});
  }

  void inFind() {
    window_->findChild<Actions*>()->run("view.find");
    auto* locator = window_->findChild<Locator*>();
    locator->edit()->setText(QStringLiteral("&x%1"));
    settle();
    readWidgets(*locator);
    locator->hide();
    verifyShown({kProducer, kConsumer, kGroup});
  }

  void inTheReportAndTheSvg() {
    const Report report(window_->bridge().current(), window_->panels().eventModel(), {}, {.every_event = true});
    readXml(report.html().toUtf8(), QStringLiteral("report"));
    verifyShown({kProducer, kConsumer, kGroup});
    seen_.clear();
    const QTemporaryDir folder;
    QFile svg(folder.filePath(QStringLiteral("window.svg")));
    QString error;
    QVERIFY2(saveShot(*window_, svg.fileName(), window_->size(), &error), qPrintable(error));
    QVERIFY(svg.open(QIODevice::ReadOnly));
    readXml(svg.readAll(), QStringLiteral("SVG"));
    verifyShown({kProducer, kConsumer});
  }

  void ofABranch() {
    core_->seek(Time{} + secs(5));
    QVERIFY(becomes([](const api::Snapshot& s) { return s.now == Time{} + secs(5) && !s.time.seeking; }));
    run(fmt::format("producer set \"{}\" acks=0", kProducer));
    run("advance 10s");
    const BranchId branch = shown().time.branch;
    core_->rename_branch(branch, kBranch);
    core_->compare_with(BranchId{0});
    QVERIFY(becomes([](const api::Snapshot& s) { return s.beside && s.beside->now == s.now; }));
    readWindow();
    readToolTipsOver(*window_->timeBar().track(), 8);
    readMenu(*std::unique_ptr<QMenu>(window_->timeBar().makeBranchMenu(branch)));
    verifyShown({kBranch, kProducer});
  }
};

HW_WINDOW_SUITE("ui.names", TestNames)

}  // namespace test_names

#include "test_names.moc"
