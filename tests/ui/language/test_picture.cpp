// Random clicks on the first screen. After each, at a random moment of the animation, every painted text is checked.
#include "tests/ui/canvas_probe.h"
#include "tests/ui/hand_window.h"

#include <QDockWidget>
#include <QLabel>
#include <QTextDocumentFragment>
#include <algorithm>
#include <map>
#include <random>

#include "core/console/lines/parse_line.h"
#include "painted_texts.h"
#include "tests/seeds.h"
#include "tests/ui/window_program.h"
#include "ui/caption/caption_strip.h"
#include "ui/caption/word_limit.h"
#include "ui/docks/why_panel.h"
#include "ui/language/language.h"
#include "ui/timebar/time_bar.h"

namespace test_picture {

using namespace hw;
using namespace hw::ui;

/// The English words of a text, without names, settings, error codes and the terms that Chinese engineers leave untranslated.
QStringList englishIn(QString text) {
  // The Why panel quotes the error message of the broker or the Java client, and ends a fix with the commands to type.
  static const QRegularExpression kQuoted(
      R"(^(The size of the current ISR Set\(|Expiring \d+ record\(s\) for |Disconnected from node \d+ due to timeout$))");
  if (text.remove(QChar(0x200b)).contains(kQuoted)) return {};
  const QString ending = text.section(QChar(0xff1a), -1);
  const auto is_command = [](const QString& line) { return static_cast<bool>(scenario::parse_line(line.toStdString())); };
  if (ending != text && std::ranges::all_of(ending.split("; "), is_command)) text.chop(ending.size());
  static const QRegularExpression kKept(
      R"(\b(\w+[._=][\w.=-]+|[A-Z]+|(?i:brokers?|leader|follower|acks|all|min|epoch|unclean|kafka|orders|ms|true|false|range|stable|empty)|\w+Rebalance)\b)");
  QStringList words;
  for (const QRegularExpressionMatch& match : QRegularExpression("[A-Za-z]{2,}").globalMatch(text.remove(kKept)))
    words << match.captured();
  return words;
}

class TestPicture : public QObject, private HandWindow {
  Q_OBJECT

  void clickAtRandom(std::mt19937& random) {
    static const QRegularExpression kControls("/(power|kill|lag|unclean|min_isr/\\d|replication/[23]|acks/\\w+)$");
    ClusterCanvas& canvas = window_->canvas();
    const QStringList ids = canvas.controlIds().filter(kControls);
    const QRectF rect = canvas.controlRect(ids.at(static_cast<qsizetype>(random() % ids.size())));
    const QPointF at(rect.left() + rect.width() * static_cast<double>(1 + random() % 9) / 10, rect.center().y());
    // A change of the replication factor can ask for confirmation.
    QTimer dismiss;
    dismiss.callOnTimeout([] {
      if (QWidget* dialog = QApplication::activeModalWidget()) dialog->close();
    });
    dismiss.start(0);
    QTest::mouseClick(&canvas, Qt::LeftButton, {}, at.toPoint());
    core_->pass(std::chrono::seconds{std::array{0, 3, 12, 35}.at(random() % 4)});
    for (auto frames = 1 + random() % 6; frames > 0; --frames) {
      canvas.setFilmTime(film_ms_ += 90);
      pass(90);
    }
  }

  QStringList faultsOfTheWindow(bool is_chinese) {
    QStringList faults = textFaults(*window_);
    const CaptionStrip& strip = window_->captionStrip();
    const QStringList caption{strip.headline()->text(), strip.explanation()->text(), window_->timeBar().nextLine()->text()};
    if (wordCount(caption.join(' ')) > kCaptionWordsMax) faults << "too long: " + caption.join(' ');
    if (caption.join('|').contains(QRegularExpression("\\d[.\u3002] \\d"))) faults << "two numbers meet: " + caption.join('|');
    ClusterCanvas& canvas = window_->canvas();
    for (const PaintedText& text : paintedTexts(*window_)) {
      // A label breaks a long name across lines, so its whole text is checked below.
      if (is_chinese && !text.who.startsWith("QLabel") && !englishIn(text.text).isEmpty()) faults << "English: " + text.text;
      if (text.canvas) faults << overhangsOf(text);
    }
    for (const QLabel* label : window_->findChildren<QLabel*>())
      if (is_chinese && label->isVisible() && !englishIn(QTextDocumentFragment::fromHtml(label->text()).toPlainText()).isEmpty())
        faults << "English: " + label->text();
    const double first = canvas.controlRect("partition/test_repli-0").height();
    if (canvas.recordsShown().topic.v < 0 && (first == 0 || canvas.controlRect("partition/test_repli-5").height() != first))
      faults << "a partition is hidden";
    return faults;
  }

  /// A text whose middle is in a cell, a card or a header must not cross its sides.
  QStringList overhangsOf(const PaintedText& text) {
    static const QRegularExpression kBoxes("^(cell/.*|(broker|producer|consumer)/\\w+|reruns)$");
    ClusterCanvas& canvas = window_->canvas();
    QStringList faults;
    // The label of a travelling record belongs to no box.
    const QRectF place = text.seen.translated(-canvas.mapTo(window_.get(), QPoint()));
    for (const canvas::TrafficMark& mark : CanvasProbe::marks(canvas))
      if (mark.rect.adjusted(-1, -3, 1, 3).contains(place)) return {};
    for (const QString& id : canvas.controlIds().filter(kBoxes)) {
      const QRectF box = canvas.controlRect(id).translated(canvas.mapTo(window_.get(), QPoint()));
      if (box.contains(text.seen.center()) && !box.adjusted(-1, -3, 1, 3).contains(text.seen))
        faults << text.text + " leaves " + id;
    }
    return faults;
  }

  double film_ms_ = 0;

 private slots:
  void initTestCase() { applyStyle(*qApp, {}); }
  void cleanup() {
    closeAll();
    Language::instance().choose("en");
  }

  void englishIsFound() { QCOMPARE(englishIn("Broker 1 is 落後 (replica.lag.time.max.ms)"), QStringList{"is"}); }

  void noTextIsCoveredCutOrUntranslated_data() {
    QTest::addColumn<unsigned>("seed");
    const std::map<unsigned, const char*> named{
        {25, "a delayed record passes a log"}, {29, "delayed records meet"}, {83, "a record passes the leader's label"}};
    for (unsigned seed = 0; seed < tests::seeds(9U, 90U); ++seed)
      if (!named.contains(seed)) QTest::addRow("%u", seed) << seed;
    for (const auto& [seed, name] : named) QTest::newRow(name) << seed;
  }
  void noTextIsCoveredCutOrUntranslated() {
    QFETCH(unsigned, seed);
    std::mt19937 random(seed);
    const QString language = Language::all().at(seed % 3);
    Language::instance().choose(language);
    with_panels_ = false;
    start(scenario::Session::article(), {.foresight = true},
          std::array{QSize(1280, 720), QSize(1440, 900), QSize(1920, 1080)}.at(seed / 3 % 3));
    pass(4000);
    QStringList faults;
    for (unsigned step = 0; step < 8; ++step) {
      window_->canvas().showRecords(step % 4 < 2 ? TopicPartition{} : shown().topics.front()->partitions.at(random() % 6)->id);
      window_->panels().hideAll();
      settle();
      clickAtRandom(random);
      if (step % 2 == 1) {
        window_->panels().raise(window_->why());
        if (QPushButton* why = window_->captionStrip().button(CaptionStrip::Button::why); why->isVisible()) why->click();
      }
      settle();
      const QStringList found = faultsOfTheWindow(language != "en");
      for (const QString& fault : found) faults << QStringLiteral("step %1: %2").arg(step).arg(fault);
      if (const QString folder = qEnvironmentVariable("HIGHWATER_PICTURES"); !folder.isEmpty())
        window_->grab().save(QStringLiteral("%1/picture-%2-%3.png").arg(folder).arg(seed).arg(step));
    }
    for (const QString& fault : faults) qWarning().noquote() << fault;
    QVERIFY(faults.isEmpty());
  }
};

HW_WINDOW_SUITE("ui.picture", TestPicture)

}  // namespace test_picture

#include "test_picture.moc"
