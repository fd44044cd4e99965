// What is exported from runs of the real core: animations are read back with giflib, reports with an XML reader.
// Before Qt, whose keywords (slots, signals) are ordinary names in core.
#include "core/explain/client_cost.h"
#include "core/scenario/play/play.h"
#include "core/server/core_thread.h"
#include "core_by_hand.h"

#include <gif_lib.h>

#include <QAbstractSpinBox>
#include <QBuffer>
#include <QComboBox>
#include <QDir>
#include <QLabel>
#include <QLineEdit>
#include <QPainter>
#include <QTemporaryFile>
#include <QProgressBar>
#include <QPushButton>
#include <QTemporaryDir>
#include <QRegularExpression>
#include <QXmlStreamReader>
#include <QtTest/QtTest>

#include <atomic>
#include <functional>
#include <thread>

#include "tests/lines.h"
#include "tests/ui/window_program.h"
#include "tests/where.h"
#include "ui/export/export_dialog.h"
#include "ui/export/exporter.h"
#include "ui/export/html.h"
#include "ui/lessons/lesson_library.h"
#include "ui/shared/html.h"
#include "ui/language/language.h"
#include "ui/models/event_model.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/theme/theme_for.h"

namespace test_export {

using namespace hw;
using namespace hw::ui;
using api::Snapshot;

struct Film {
  QSize size;
  std::vector<int> delays;      // hundredths of a second
  std::vector<QRect> parts;     // what each frame holds
  std::vector<QImage> pictures; // as a viewer shows them
  bool loops = false;
};

/// Reads a GIF as a viewer does: each frame laid over what was there.
Film readFilm(const QString& path) {
  Film out;
  int error = 0;
  GifFileType* gif = DGifOpenFileName(QFile::encodeName(path).constData(), &error);
  if (!gif || DGifSlurp(gif) != GIF_OK) return out;
  out.size = QSize(gif->SWidth, gif->SHeight);
  QImage shown(out.size, QImage::Format_RGB32);
  shown.fill(Qt::transparent);
  for (int i = 0; i < gif->ImageCount; ++i) {
    const SavedImage& image = gif->SavedImages[i];
    GraphicsControlBlock control{};
    DGifSavedExtensionToGCB(gif, i, &control);
    out.delays.push_back(control.DelayTime);
    const auto& d = image.ImageDesc;
    out.parts.push_back(QRect(d.Left, d.Top, d.Width, d.Height));
    for (int y = 0; y < d.Height; ++y)
      for (int x = 0; x < d.Width; ++x) {
        const int index = image.RasterBits[y * d.Width + x];
        if (index == control.TransparentColor) continue;
        const GifColorType& c = d.ColorMap->Colors[index];
        shown.setPixel(d.Left + x, d.Top + y, qRgb(c.Red, c.Green, c.Blue));
      }
    out.pictures.push_back(shown.copy());
    for (int k = 0; k < image.ExtensionBlockCount; ++k)
      if (image.ExtensionBlocks[k].Function == APPLICATION_EXT_FUNC_CODE) out.loops = true;
  }
  DGifCloseFile(gif, &error);
  return out;
}

/// The sentence of what is wrong with it as XML; empty: nothing.
QString xmlError(const QString& html) {
  QXmlStreamReader reader(html);
  while (!reader.atEnd()) reader.readNext();
  return reader.hasError() ? QStringLiteral("%1 at line %2: %3").arg(reader.errorString()).arg(reader.lineNumber()).arg(
                                 html.split(QLatin1Char('\n')).value(static_cast<int>(reader.lineNumber()) - 1).left(300))
                           : QString();
}

class TestExport : public QObject {
  Q_OBJECT
  QTemporaryDir dir_;
  std::unique_ptr<tests::CoreByHand> core_;
  std::unique_ptr<HostBridge> bridge_;
  std::unique_ptr<EventModel> events_;
  ClusterCanvas canvas_;

  void open(scenario::Session session, bool paused = true) {
    core_ =
        std::make_unique<tests::CoreByHand>(std::move(session), tests::CoreByHand::Options{.paused = paused, .foresight = true});
    bridge_ = std::make_unique<HostBridge>(*core_);
    events_ = std::make_unique<EventModel>();
    connect(bridge_.get(), &HostBridge::events, events_.get(), &EventModel::append);
    QVERIFY(becomes([](const Snapshot& s) { return s.brokers.size() >= 3 && s.time.recorded; }));
  }
  void openLoss() {
    const auto scenario = scenario::load_scenario(tests::folder() + "/scenarios/golden-d1-acks1-loss.hw");
    QVERIFY(scenario.ok());
    auto session = scenario::run_scenario(scenario.value());
    QVERIFY(session.ok());
    open(std::move(session.value()));
    QVERIFY(becomes([this](const Snapshot& s) { return s.events > 0 && events_->rowCount() == s.events; }));
  }
  void run(const char* line) {
    bool done = false;
    bridge_->submitLine(QString::fromLatin1(line), this, [&](const api::CommandResult& r) {
      QVERIFY2(r.ok, r.error.english().c_str());
      done = true;
    });
    QVERIFY2(becomes([&](const Snapshot&) { return done; }), line);
  }
  const Snapshot& shown() { return *bridge_->current(); }
  bool becomes(const std::function<bool(const Snapshot&)>& holds) {
    return core_->pass_until([&] {
      bridge_->poll();
      QCoreApplication::processEvents();
      return holds(shown());
    });
  }
  QString path(const char* name) { return dir_.filePath(QString::fromLatin1(name)); }
  std::unique_ptr<ExportDialog> dialog(ExportOptions::Format format, ExportSource source = {.from = Time{3000000}, .to = Time{5000000}}) {
    canvas_.resize(1000, 600);
    canvas_.apply(bridge_->current());
    source.canvas = &canvas_;
    const tests::CoreByHand::Options options{.paused = true, .foresight = !source.lesson};
    const auto make_host = [options] { return std::make_unique<tests::CoreByHand>(scenario::Session{}, options); };
    auto made = std::make_unique<ExportDialog>(*bridge_, std::move(source), make_host, nullptr);
    made->setFormat(format);
    made->show();
    return made;
  }
  template <class Widget>
  static Widget* field(QWidget& dialog, const QString& name) {
    const auto all = dialog.findChildren<Widget*>();
    return *std::ranges::find(all, name, &Widget::accessibleName);
  }
  /// Returns the dialog's error.
  QString film(const QString& to) {
    const auto made = dialog(ExportOptions::Format::gif);
    made->write(to);
    return made->error();
  }
  QByteArray bytesOf(const char* name) {
    QFile file(path(name));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
  }
  QString report(const ReportOptions& options = {}) {
    const QString to = path("report.html");
    if (const QString failure = writeReport(*bridge_, *events_, options, to); !failure.isEmpty()) return QStringLiteral("no report: ") + failure;
    QFile file(to);
    if (!file.open(QIODevice::ReadOnly)) return {};
    return QString::fromUtf8(file.readAll());
  }

 private slots:
  void initTestCase() {
    // Qt warns a program that has none, before that program's own sentence.
    if (!qEnvironmentVariableIsEmpty("XDG_RUNTIME_DIR")) return;
    QFile::setPermissions(dir_.path(), QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    qputenv("XDG_RUNTIME_DIR", QFile::encodeName(dir_.path()));
  }
  void init() {
    Language::instance().choose(QStringLiteral("en"));
    Theme::instance().setMode(ThemeMode::light);
    applyStyle(*qApp, {});
  }
  void cleanup() {
    bridge_.reset();
    core_.reset();
    events_.reset();
    for (const QString& name : QDir(dir_.path()).entryList(QDir::Files)) QFile::remove(dir_.filePath(name));
  }

  void fewColoursAreKeptExactly() {
    QImage first(60, 40, QImage::Format_RGB32);
    first.fill(Theme::instance().color(Tone::window));
    QPainter(&first).fillRect(10, 10, 20, 20, Theme::instance().color(Tone::leader));
    QImage second = first;
    QPainter(&second).fillRect(30, 20, 5, 6, Theme::instance().color(Tone::loss));
    QFile file(path("few.gif"));
    QVERIFY(file.open(QIODevice::WriteOnly));
    GifWriter writer(file, first.size());
    writer.add(first, 10);
    writer.add(second, 20);
    writer.add(second, 30);
    QVERIFY(writer.finish());
    file.close();
    const Film read = readFilm(file.fileName());
    QCOMPARE(read.size, first.size());
    QCOMPARE(read.pictures.size(), std::size_t{3});
    QCOMPARE(read.pictures[0], first);
    QCOMPARE(read.pictures[1], second);
    QCOMPARE(read.pictures[2], second);
    QCOMPARE(read.parts[1], QRect(30, 20, 5, 6));
    QCOMPARE(read.delays, (std::vector<int>{10, 20, 30}));
    QVERIFY(read.loops);
  }

  void manyColoursKeepThoseThatMatter() {
    // A flat ground, a smooth ramp of 1,024 colours, and a few dots of a colour that nothing is near to.
    QImage picture(512, 64, QImage::Format_RGB32);
    picture.fill(qRgb(245, 247, 250));
    for (int x = 0; x < 512; ++x)
      for (int y = 0; y < 2; ++y) picture.setPixel(x, y, qRgb(x / 2, 255 - x / 2, y * 90));
    for (int x = 0; x < 8; ++x) picture.setPixel(x * 9, 40, qRgb(255, 0, 255));
    QFile file(path("many.gif"));
    QVERIFY(file.open(QIODevice::WriteOnly));
    GifWriter writer(file, picture.size());
    writer.add(picture, 10);
    QVERIFY(writer.finish());
    file.close();
    const QImage read = readFilm(file.fileName()).pictures.at(0);
    QSet<QRgb> palette;
    for (int y = 0; y < read.height(); ++y)
      for (int x = 0; x < read.width(); ++x) palette << read.pixel(x, y);
    QCOMPARE(palette.size(), 255);
    QVERIFY(palette.contains(qRgb(245, 247, 250)));
    QVERIFY2(palette.contains(qRgb(255, 0, 255)), "few, but nothing is like them");
  }

  void anAnimationOfTwoSecondsIsAGif() {
    open(scenario::Session::article());
    run("advance 4s");
    run("kill broker 2");
    run("advance 4s");
    QCOMPARE(film(path("a.gif")), QString());
    const Film read = readFilm(path("a.gif"));
    QCOMPARE(read.size, QSize(1280, 720));
    QCOMPARE(read.pictures.size(), std::size_t{9});
    for (std::size_t i = 0; i + 1 < read.delays.size(); ++i) QCOMPARE(read.delays[i], 25);
    QVERIFY(read.delays.back() >= 200);
    QVERIFY(read.loops);
    QCOMPARE(read.pictures[0].pixelColor(2, 2), Theme::instance().color(Tone::panel));
    // The broker dies in the middle, and the headline says so from then on.
    const auto headline = [&read](std::size_t frame) { return read.pictures[frame].copy(0, 0, 900, 34); };
    QCOMPARE(headline(0), headline(3));
    QVERIFY(headline(3) != headline(4));
    qint64 area = 0;
    for (std::size_t i = 1; i < read.parts.size(); ++i) area += read.parts[i].width() * read.parts[i].height();
    QVERIFY(area < 8LL * read.size.width() * read.size.height());
    QVERIFY(becomes([](const Snapshot& s) { return s.time.live && s.paused && s.now == Time{8000000}; }));
  }

  void theSameRunGivesTheSameFile() {
    open(scenario::Session::article());
    run("advance 6s");
    QCOMPARE(film(path("a.gif")), QString());
    QCOMPARE(film(path("b.gif")), QString());
    QVERIFY(bytesOf("a.gif") == bytesOf("b.gif"));
  }

  void aSlowMachineExportsTheSameFile() {
    const auto bytes = [this](int pause_ms) {
      scenario::Session session = scenario::Session::article();
      (void)session.execute(cmd::Advance{secs(6)});
      tests::CoreByHand core(std::move(session), tests::CoreByHand::Options{.paused = true, .foresight = true});
      ExportOptions options;
      options.format = ExportOptions::Format::gif;
      options.path = path("slow.gif").toStdString();
      options.from = Time{5000000};
      const auto dawdle = [pause_ms](double) {
        QThread::msleep(static_cast<unsigned long>(pause_ms));
        return true;
      };
      const QString failure = exportRun(core, options, {nullptr, {}, dawdle});
      return failure.isEmpty() ? bytesOf("slow.gif") : QByteArray();
    };
    const QByteArray quick = bytes(0);
    QVERIFY(!quick.isEmpty());
    QVERIFY(bytes(600) == quick);
  }

  void aBusyMachineExportsTheSameCountdown() {
    const auto page = [this](api::Host&& host) {
      const ExportOptions options{.path = path("busy.html").toStdString(), .from = Time{} + millis(4500)};
      return exportRun(host, options).isEmpty() ? bytesOf("busy.html") : QByteArray();
    };
    const auto failover = [] {
      scenario::Session session = scenario::Session::article();
      for (const Command& command : std::vector<Command>{
               cmd::Advance{secs(5)}, cmd::BrokerAction{cmd::BrokerVerb::kill, BrokerId{2}}, cmd::Advance{secs(1)}})
        (void)session.execute(command);
      return session;
    };
    // This core has its forecast before it publishes a snapshot.
    const QByteArray expected = page(tests::CoreByHand(failover(), {.paused = true, .foresight = true}));
    const QString data = QRegularExpression("id=\"player-film\">([^<]+)").match(QString::fromUtf8(expected)).captured(1);
    QVERIFY(qUncompress(QByteArray(4, '\0') + QByteArray::fromBase64(data.toLatin1())).contains(">Next<"));
    std::atomic<bool> done = false;
    std::vector<std::thread> load;
    for (unsigned i = 0; i < std::thread::hardware_concurrency(); ++i) load.emplace_back([&done] { while (!done) {} });
    const auto end_load = qScopeGuard([&] {
      done = true;
      for (std::thread& each : load) each.join();
    });
    QVERIFY(page(server::CoreThread(failover(), {.paused = true, .frame = std::chrono::milliseconds(1)})) == expected);
  }

  void aPlayingWindowPlaysOn() {
    open(scenario::Session::article(), false);
    QVERIFY(becomes([](const Snapshot& s) { return s.now > Time{6000000}; }));
    QCOMPARE(film(path("a.gif")), QString());
    QVERIFY(shown().time.live && !shown().paused);
  }

  void whoLookedAtThePastStaysThere() {
    open(scenario::Session::article());
    run("advance 6s");
    core_->seek(Time{1500000});
    QVERIFY(becomes([](const Snapshot& s) { return !s.time.live && s.now == Time{1500000}; }));
    QCOMPARE(film(path("a.gif")), QString());
    QCOMPARE(readFilm(path("a.gif")).pictures.size(), std::size_t{9});
    QVERIFY(becomes([](const Snapshot& s) { return !s.time.live && s.paused && s.now == Time{1500000} && !s.time.seeking; }));
  }

  void cancelLeavesNoFile() {
    open(scenario::Session::article());
    run("advance 6s");
    QFile old(path("old"));
    QVERIFY(old.open(QIODevice::WriteOnly) && old.write("old") == 3);
    old.close();
    for (const auto format : {ExportOptions::Format::gif, ExportOptions::Format::html, ExportOptions::Format::report})
      for (const char* name : {"new", "old"}) {
        const auto made = dialog(format);
        auto* progress = made->findChild<QProgressBar*>();
        connect(progress, &QProgressBar::valueChanged, this, [&](int percent) {
          if (percent > 20 && progress->isVisible()) field<QPushButton>(*made, "Cancel")->click();
        });
        made->write(path(name));
        QCOMPARE(made->error(), "The export was cancelled.");
        QVERIFY(made->isVisible() && progress->value() < 60);
      }
    QCOMPARE(QDir(dir_.path()).entryList(QDir::Files | QDir::Hidden), QStringList{QStringLiteral("old")});
    QCOMPARE(bytesOf("old"), QByteArray("old"));
  }

  void whatCannotBeMadeIsSaid() {
    open(scenario::Session::article());
    run("advance 6s");
    const QString unwritable = film(path("no such folder/a.gif"));
    QVERIFY2(unwritable.contains(path("no such folder/a.gif") + QStringLiteral(": cannot write the file")), qPrintable(unwritable));
    const auto backwards = dialog(ExportOptions::Format::gif, {.from = Time{5000000}, .to = Time{3000000}});
    QVERIFY(backwards->error().contains(QStringLiteral("after the start time")));
    QVERIFY(!field<QPushButton>(*backwards, "Save…")->isEnabled());
    backwards->setFormat(ExportOptions::Format::png);
    QVERIFY(field<QPushButton>(*backwards, "Save…")->isEnabled());
    for (const char* size : {"", "wide", "100x100", "99999999999x720"}) {
      field<QComboBox>(*backwards, "Size")->setCurrentText(size);
      QVERIFY2(backwards->error().startsWith("Enter a size") && !field<QPushButton>(*backwards, "Save…")->isEnabled(), size);
    }
    QVERIFY(QDir(dir_.path()).isEmpty());
  }

  void aPictureHasTheCaptionAndNoButtons() {
    open(scenario::Session::article());
    run("lag broker 1 2s");
    run("advance 6s");
    const auto picture = [this](bool shows_map) {
      const auto made = dialog(ExportOptions::Format::svg, {.shows_map = shows_map, .caption = {{"A <headline>"}, {"Its explanation."}}});
      for (auto* widget : made->findChildren<QWidget*>())
        if (widget->focusPolicy() & Qt::TabFocus && widget->isVisible() && !qobject_cast<QComboBox*>(widget->parent()) && widget->accessibleName().isEmpty())
          return QString(widget->metaObject()->className());
      made->write(path("a.svg"));
      return QString::fromUtf8(bytesOf("a.svg"));
    };
    const QString matrix = picture(false);
    QVERIFY2(xmlError(matrix).isEmpty(), qPrintable(xmlError(matrix)));
    for (const char* text : {"A &lt;headline&gt;", "Its explanation.", ">Broker 2<", ">Lag +2 s<", "replication factor 3"}) QVERIFY2(matrix.contains(text), text);
    for (const char* button : {">Stop<", ">Kill<", ">Broker<", ">Send one<", ">Compare", ">Unclean"})
      QVERIFY2(!matrix.contains(button), button);
    // The heading has this word too.
    QCOMPARE(matrix.count(">Topic<"), 1);
    const QString map = picture(true);
    QVERIFY(map.contains("Partitions:") && !matrix.contains("Partitions:") && !map.contains(">Matrix<"));
    canvas_.showRecords(shown().topics[0]->partitions[0]->id);
    const QString records = picture(false);
    QVERIFY(records.contains(">test_repli-0<") && !records.contains(">test_repli-1<"));
    for (const char* button : {">Stop<", ">Kill<", ">Send one<", ">All partitions<"}) QVERIFY2(!records.contains(button), button);
  }

  void aDemoRestsAtItsPauseAndItsResult() {
    open(scenario::Session::article());
    api::LessonFile demo;
    QString error;
    QVERIFY(LessonLibrary::read(QString::fromStdString(tests::folder() + "/released/0.5.0/demos/acks.hw"), &demo, &error));
    const auto gif = dialog(ExportOptions::Format::gif, {.lesson = demo});
    gif->write(path("a.gif"));
    QCOMPARE(gif->error(), QString());
    QCOMPARE(std::ranges::count_if(readFilm(path("a.gif")).delays, [](int delay) { return delay >= 200; }), 2);
    dialog(ExportOptions::Format::html, {.lesson = demo})->write(path("a.html"));
    const QByteArray page = bytesOf("a.html");
    QVERIFY2(page.size() < 1'000'000, qPrintable(QString::number(page.size())));
    const QString data = QRegularExpression("id=\"player-film\">([^<]+)").match(QString::fromUtf8(page)).captured(1);
    const QByteArray frames = qUncompress(QByteArray(4, '\0') + QByteArray::fromBase64(data.toLatin1()));
    QVERIFY(frames.contains(R"("headline":"Result: 10 records lost: 5 with acks=0, 5 with acks=1, 0 with acks=all.")"));
    QVERIFY(frames.contains("The new leader lacked 11 records."));
    QVERIFY2(shown().now == Time{} && shown().topics[0]->name == "test_repli", "the user's cluster is not touched");
  }

  void aStepsTextCanBeReadBeforeItsPause() {
    open(scenario::Session::article());
    const std::string lesson = "@lesson\n  en: T\n@step\n  en: " + std::string(150, 'a') + "\ncluster brokers=3\nadvance 1s\n@pause\n  en: P\n";
    dialog(ExportOptions::Format::gif, {.lesson = api::read_lesson("l.hw", lesson).value()})->write(path("a.gif"));
    const std::vector<int> delays = readFilm(path("a.gif")).delays;
    QVERIFY2(std::ranges::count(delays, 300) == 1, qPrintable(QDebug::toString(delays)));
  }

  void aPausesNumbersStayAsTheyWereAtThePause() {
    open(scenario::Session::article());
    const std::string lesson =
        "@lesson\n  en: T\n@step\n  en: S\ncluster brokers=3\ntopic create t assignment=0:1:2\nproducer start p topic=t rate=1/s\n"
        "advance 6s\nlag broker 2 60s\nadvance 20s\n@pause\n  en: It has waited {wait p}.\nadvance 22s\n";
    dialog(ExportOptions::Format::html, {.lesson = api::read_lesson("l.hw", lesson).value()})->write(path("a.html"));
    const QString data = QRegularExpression("id=\"player-film\">([^<]+)").match(QString::fromUtf8(bytesOf("a.html"))).captured(1);
    const QByteArray frames = qUncompress(QByteArray(4, '\0') + QByteArray::fromBase64(data.toLatin1()));
    QVERIFY(frames.count("It has waited 20 s.") > 0);
    QCOMPARE(frames.count("It has waited"), frames.count("It has waited 20 s."));
  }

  void aPlayerKeepsAsterisksAndBraces() {
    open(scenario::Session::article());
    const std::string lesson = "@lesson\n  en: T\n@step\n  en: Set `a=*`. *It* has 3*2 or 2*3 {\"id\": 1}.\ncluster brokers=3\n";
    dialog(ExportOptions::Format::html, {.lesson = api::read_lesson("l.hw", lesson).value()})->write(path("a.html"));
    const QString data = QRegularExpression("id=\"player-film\">([^<]+)").match(QString::fromUtf8(bytesOf("a.html"))).captured(1);
    QVERIFY(qUncompress(QByteArray(4, '\0') + QByteArray::fromBase64(data.toLatin1())).contains("Set a=*. It has 3*2 or 2*3 {\\\"id\\\": 1}."));
  }

  void thePagesHaveTheColorsOfTheTheme() {
    const QString page = html::page({}, {});
    for (const bool dark : {false, true}) {
      const ThemeFor theme(dark);
      int compared = 0;
      for (int number = 0; number <= static_cast<int>(Tone::differs); ++number) {
        const QString name = html::toneClass(static_cast<Tone>(number)).mid(2);
        const QString rule = QStringLiteral("--%1:%2;").arg(name, Theme::instance().color(static_cast<Tone>(number)).name());
        QVERIFY2(name.isEmpty() || page.contains(rule), qPrintable(rule));
        compared += !name.isEmpty();
      }
      QCOMPARE(compared, 21);
    }
  }

  // --- report -----------------------------------------------------------------------------------------------------------------

  void aReportTellsTheLossAndItsChain() {
    openLoss();
    const QString html = report({QStringLiteral("Records <b>gone</b>"), QStringLiteral("First\n& foremost"), false});
    QVERIFY2(xmlError(html).isEmpty(), qPrintable(xmlError(html)));
    QVERIFY(html.contains(QStringLiteral("<h1>Records &lt;b&gt;gone&lt;/b&gt;</h1>")));
    QVERIFY(html.contains(QStringLiteral("First\n&amp; foremost")));
    // How it was made.
    QVERIFY(html.contains(QStringLiteral("<code>cluster ids=1,2,3")));
    QVERIFY2(html.contains(QStringLiteral("<code>kill broker 1</code>")), "the commands");
    // The ledger and the run that was lost.
    QVERIFY(html.contains(QStringLiteral("57–161")));
    QVERIFY(html.contains(QStringLiteral(">105<")));
    // The chain: the loss first, then each event that led to it.
    const EventModel& events = *events_;
    const Event* loss = nullptr;
    for (int i = 0; i < events.rowCount(); ++i)
      if (events.event(i).kind == EventKind::records_lost) loss = &events.event(i);
    QVERIFY(loss);
    const auto chain = events.chain(loss->seq);
    QVERIFY(chain.size() >= 2);
    qsizetype at = html.indexOf(QStringLiteral("<ol class=\"chain\""));
    const qsizetype end = html.indexOf(QStringLiteral("</ol>"), at);
    for (const Event& e : chain) {
      at = html.indexOf(Html(text::title(e)).toString(), at);
      QVERIFY2(at >= 0 && at < end, qPrintable(text::title(e)));
    }
  }

  void aReportTellsTheRuleAndWhatWouldHaveHelped() {
    openLoss();
    const QString html = report();
    const qsizetype steps = html.indexOf(QStringLiteral("<ol class=\"steps\">"));
    QVERIFY(steps > 0);
    QVERIFY(html.lastIndexOf(QStringLiteral("steady: 105 records in d1-0, starting at offset 57"), steps) > 0);
    const QString told = html.mid(steps, html.indexOf(QStringLiteral("</ol>"), steps) - steps);
    QVERIFY2(told.contains(QStringLiteral(">rule</span>")), qPrintable(told));
    QVERIFY2(told.contains(QStringLiteral(">fix</span>")), qPrintable(told));
    QVERIFY2(!QRegularExpression(QStringLiteral("\\{\\d\\}")).match(told).hasMatch(), "all places are filled");
  }

  void aReportFoldsTheChangesOfAnInternalTopic() {
    open(scenario::Session::article());
    for (const char* line : {"advance 5s", "kill broker 2", "advance 12s"}) run(line);
    QVERIFY(becomes([this](const Snapshot& s) { return s.now >= Time{} + secs(17) && events_->rowCount() == s.events; }));
    const QString html = report();
    QCOMPARE(html.count(QRegularExpression(QStringLiteral("__consumer_offsets: \\d+ changes of leader or ISR"))), 1);
    QVERIFY(!html.contains(QStringLiteral("__consumer_offsets-")));
    QVERIFY(html.contains(QRegularExpression(QStringLiteral("test_repli-\\d: leader"))));
    QVERIFY(report({.every_event = true}).contains(QStringLiteral("__consumer_offsets-")));
  }

  void aReportCountsTheRecordsOfEarlierProduceCommands() {
    open(scenario::Session::article(), false);
    for (const char* line : {"cluster brokers=3", "topic create t assignment=0:1:2", "produce t-0 count=41",
                             "set topic t max.message.bytes=10", "produce t-0 count=7", "set topic t max.message.bytes=100000",
                             "produce t-0 count=2", "kill broker 0", "advance 12s"})
      run(line);
    QVERIFY(becomes([](const Snapshot& s) { return s.now >= Time{} + secs(12) && s.producers.empty(); }));
    const QString html = report();
    for (const char* tile : {">50</b>sent", ">43</b>acknowledged", ">7</b>failed"}) QVERIFY2(html.contains(tile), tile);
    QVERIFY(html.contains(QRegularExpression(QStringLiteral("Other producers.*>50<.*>43<.*>7<"))));
    QCOMPARE(explain::delivery_totals_of(*bridge_->current()).failed, 7);
  }

  void aReportListsAStallThatLostNothing() {
    open(scenario::Session::article());
    for (const char* line : {"advance 5s", "pause broker 2", "advance 4s"}) run(line);
    QVERIFY(becomes([this](const Snapshot& s) { return s.now >= Time{} + secs(9) && events_->rowCount() == s.events; }));
    const QString html = report();
    QVERIFY(html.contains(QRegularExpression(QStringLiteral(">Writes</td>\\s*<td>[^<]*so far: [^<]*[Bb]roker 2"))));
    QVERIFY(html.contains(QRegularExpression(QStringLiteral(">\\d+</b>waiting"))));
  }

  void aReportOmitsTheWhatIfColumnsThatItCannotFill() {
    open(scenario::Session::article());
    run("advance 1s");
    QVERIFY(becomes([this](const Snapshot& s) { return s.now >= Time{} + secs(1) && events_->rowCount() == s.events; }));
    const QString html = report();
    QVERIFY(html.contains(QStringLiteral(">Disk delay</th></tr>")));
    QVERIFY(!html.contains(QStringLiteral("if killed")) && !html.contains(QStringLiteral("Would lose")));
  }

  void aReportSaysThatOlderStallsAreNotListed() {
    std::vector<std::string> lines{"cluster brokers=3", "topic create t assignment=0", "producer start p topic=t rate=2/s", "advance 2s"};
    for (int stall = 0; stall < 70; ++stall)
      lines.insert(lines.end(), {"pause broker 0", "advance 4s", "resume broker 0", "advance 4s"});
    open(tests::session(lines));
    QVERIFY(becomes([this](const Snapshot& s) { return s.now >= Time{} + secs(562) && events_->rowCount() == s.events; }));
    QVERIFY(report().contains(QStringLiteral("Earlier stalls of at least")));
  }

  void aReportDoesNotNameAnOldErrorAboveAWait() {
    const scenario::Session session =
        tests::session({"cluster brokers=3", "topic create t partitions=3 replication=3",
                        "producer start p topic=t rate=10/s acks=1", "consumer start c group=g topic=t", "advance 5s",
                        "lag broker 1 5s", "lag broker 2 5s", "advance 2s", "kill broker 0", "advance 15s"});
    open(session);
    QVERIFY(becomes([](const Snapshot& s) { return !s.consumers.empty() && !s.consumers[0].last_error.empty(); }));
    QVERIFY(report().contains(QStringLiteral("<h3>Latest problem of c</h3>")));
  }

  void aReportIsWholeInItself() {
    openLoss();
    const QString html = report();
    QVERIFY(html.contains(QStringLiteral("<svg class=\"light\"")) && html.contains(QStringLiteral("<svg class=\"dark\"")));
    for (const char* outside : {"http:", "https:", "//cdn", "@import", "<script src", "<link", "file:/", "src=\"/"})
      QVERIFY2(!html.contains(QLatin1String(outside)), outside);
    QVERIFY(html.contains(QStringLiteral("id=\"player-film\"")));
    QVERIFY(html.contains(QStringLiteral("prefers-color-scheme:dark")));
    // Both palettes are there, and the program's theme is what it was.
    QVERIFY(html.contains(Theme::instance().color(Tone::loss).name()));
    QVERIFY(!Theme::instance().isDark());
    {
      const ThemeFor dark(true);
      QVERIFY(html.contains(Theme::instance().color(Tone::loss).name()));
    }
    // Each link leads to something.
    static const QRegularExpression link(QStringLiteral("href=\"#([^\"]+)\""));
    int links = 0;
    for (auto it = link.globalMatch(html); it.hasNext(); ++links) {
      const QString id = it.next().captured(1);
      QVERIFY2(html.contains(QStringLiteral("id=\"%1\"").arg(id)), qPrintable(id));
    }
    QVERIFY(links > 10);
    // The timeline has a mark for the loss, and names it.
    const qsizetype timeline = html.indexOf(QStringLiteral("id=\"timeline\"")), picture = html.indexOf(QStringLiteral("id=\"picture\""));
    QVERIFY(timeline > 0 && picture > timeline);
    QVERIFY(html.mid(timeline, picture - timeline).contains(QStringLiteral("#g-loss")));
  }

  void aReportOfAnEarlierMomentDoesNotKnowWhatComes() {
    openLoss();
    core_->seek(Time{2000000});
    QVERIFY(becomes([](const Snapshot& s) { return !s.time.live && !s.time.seeking && s.now == Time{2000000}; }));
    const QString html = report();
    QVERIFY2(xmlError(html).isEmpty(), qPrintable(xmlError(html)));
    QVERIFY(!html.contains(QStringLiteral("57–161")));
    QVERIFY(!html.contains(QStringLiteral("kill broker 1")));
    QVERIFY(html.contains(QStringLiteral("pause broker 2,3")) || html.contains(QStringLiteral("pause broker 2")));
  }

  void namesAreTextAndNothingElse() {
    auto snapshot = std::make_shared<Snapshot>();
    snapshot->events = 2;
    snapshot->now = Time{1000000};
    snapshot->preset = "4.1";
    auto broker = std::make_shared<api::BrokerView>();
    broker->rack = "r&\"1'";
    snapshot->brokers.push_back(broker);
    auto topic = std::make_shared<api::TopicView>();
    topic->name = "<script>alert(1)</script>";
    auto partition = std::make_shared<api::PartitionView>();
    partition->id = {TopicIndex{0}, PartitionIndex{0}};
    partition->name = "<script>alert(1)</script>-0";
    partition->replicas.push_back({});
    topic->index = TopicIndex{0};
    topic->partitions.push_back(partition);
    snapshot->topics.push_back(topic);
    api::ProducerView producer;
    producer.name = "a<b>&\"c\"'\x01\x7f";
    producer.topic = topic->name;
    snapshot->producers.push_back(producer);
    EventModel events;
    Event e;
    e.seq = EventSeq{1};
    e.tone = EventTone::loss;
    e.kind = EventKind::records_lost;
    e.title = "{0} lost a record"_msg;
    e.because = "{1}"_msg;
    e.args = {producer.name, "]]>&amp;<!-- \xed\xa0\x80"};
    events.append({e});
    const QString html = Report(snapshot, events, QStringLiteral("topic create <x>\nadvance 1s\n"), {}).html();
    QVERIFY2(xmlError(html).isEmpty(), qPrintable(xmlError(html)));
    QVERIFY(!html.contains(QStringLiteral("<script")) && !html.contains(QStringLiteral("<x>")) && !html.contains(QStringLiteral("<!--")));
    QVERIFY(html.contains(QStringLiteral("a&lt;b&gt;&amp;&quot;c&quot;&#39;\ufffd")));
    QVERIFY(html.contains(QStringLiteral("r&amp;&quot;1&#39;")));
  }

  void commandsHaveTheirTimes() {
    const auto all = commandsWithTimes(QStringLiteral("cluster brokers=3\n# a note\nadvance 2s\nkill broker 1\nadvance 500ms\nadvance 7us\nstart broker 1\n"));
    QCOMPARE(all.size(), std::size_t{3});
    QCOMPARE(all[0].at, Time{0});
    QCOMPARE(all[1].at, Time{2000000});
    QCOMPARE(all[2].at, Time{2500007});
    QCOMPARE(all[2].line, QStringLiteral("start broker 1"));
  }

  void branchesHaveLanes() {
    open(scenario::Session::article());
    run("advance 4s");
    core_->seek(Time{2000000});
    QVERIFY(becomes([](const Snapshot& s) { return !s.time.live && s.now == Time{2000000}; }));
    run("kill broker 1");
    run("advance 2s");
    QVERIFY(becomes([](const Snapshot& s) { return s.time.branches.size() == 2 && s.now == Time{4000000}; }));
    const QString html = report();
    QVERIFY2(xmlError(html).isEmpty(), qPrintable(xmlError(html)));
    QCOMPARE(html.count(QStringLiteral("class=\"lane shown\"")), 1);
    QCOMPARE(html.count(QStringLiteral("class=\"lane\"")), 2);  // the other branch, and where this one left it
    QVERIFY(html.contains(QStringLiteral("on branch “kill broker 1”")));
  }

  void theSummaryOfAReportNamesEveryHarm() {
    open(tests::session(
        {"cluster brokers=3", "topic create jobs partitions=1 replication=3 min.insync.replicas=3", "produce jobs-0 count=100",
         "consumer start w group=g topic=jobs auto.offset.reset=earliest work.ms=200 max.poll.interval.ms=10000", "advance 60s",
         "stop broker 1", "advance 5s", "produce jobs-0 count=7 acks=1", "advance 2s"}));
    QVERIFY(becomes([](const Snapshot& s) { return s.now > Time{67'000'000}; }));
    const QString html = report();
    QVERIFY(html.contains(QStringLiteral(">100</b>processed twice</li>")));
    QVERIFY(html.contains(QStringLiteral(">7</b>at risk</li>")));
    QVERIFY(!html.contains(QStringLiteral("</b>skipped</li>")));
  }

  void aReportSpeaksTheWindowsLanguage() {
    openLoss();
    for (const QString& language : {QStringLiteral("zh_TW"), QStringLiteral("zh_CN")}) {
      Language::instance().choose(language);
      const QString html = report();
      QVERIFY2(xmlError(html).isEmpty(), qPrintable(xmlError(html)));
      QVERIFY(html.contains(QStringLiteral("<html lang=\"%1\">").arg(QString(language).replace(QLatin1Char('_'), QLatin1Char('-')))));
      QVERIFY(!html.contains(QStringLiteral(">Timeline<")) && !html.contains(QStringLiteral(">Events<")) && !html.contains(QStringLiteral("acked but lost")));
    }
  }

  void theProgramWritesReportsWithoutADisplay() {
    open(scenario::Session::article());
    run("advance 4s");
    run("kill broker 2");
    run("advance 12s");
    bool saved = false;
    bridge_->saveSession(path("s.hwsession"), this, [&](const api::CommandResult& r) { saved = r.ok; });
    QTRY_VERIFY(saved);
    const auto program = [](const QStringList& arguments) {
      // QProcess starts a program in a way that the thread sanitizer cannot follow.
      QString line = QStringLiteral("\"$HIGHWATER_PROGRAM\" report --language en");
      for (QString argument : arguments) line += QStringLiteral(" '%1'").arg(argument.replace(u'\'', QStringLiteral("'\\''")));
      QTemporaryFile output;
      if (!output.open()) return std::pair{-1, output.errorString()};
      const int status = std::system((line + QStringLiteral(" >'%1' 2>&1").arg(output.fileName())).toLocal8Bit().constData());
      return std::pair{WIFEXITED(status) ? WEXITSTATUS(status) : -1, QString::fromUtf8(output.readAll())};
    };
    const auto read = [this](const char* name) {
      QFile file(path(name));
      return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    };
    const auto [code, said] = program({path("s.hwsession")});
    QVERIFY2(code == 0, qPrintable(said));
    QVERIFY2(xmlError(read("s.html")).isEmpty(), qPrintable(xmlError(read("s.html"))));
    QVERIFY(read("s.html").contains(QStringLiteral("Broker 2 killed")) && read("s.html").contains(QStringLiteral("00:16.000")));
    const auto [early, words] = program({path("s.hwsession"), QStringLiteral("--at"), QStringLiteral("3s"), QStringLiteral("--out"), path("t.html")});
    QVERIFY2(early == 0, qPrintable(words));
    QVERIFY(!read("t.html").contains(QStringLiteral("Broker 2 killed")) && read("t.html").contains(QStringLiteral("00:03.000")));
    const QString scenario = QString::fromStdString(tests::folder() + "/scenarios/golden-d1-acks1-loss.hw");
    const auto [third, text] = program({scenario, QStringLiteral("--at"), QStringLiteral("12s"), QStringLiteral("-o"), path("u.html"), QStringLiteral("--title"), QStringLiteral("d1")});
    QVERIFY2(third == 0, qPrintable(text));
    QVERIFY(read("u.html").contains(QStringLiteral("<h1>d1</h1>")) && read("u.html").contains(QStringLiteral("57–161")));
    for (const QStringList& bad : {QStringList{path("no.hw")}, QStringList{path("no.hwsession")}, QStringList{scenario, QStringLiteral("-o"), path("no/x.html")}}) {
      const auto [fault, sentence] = program(bad);
      QVERIFY2(fault == 2 && sentence.startsWith(QStringLiteral("highwater: ")) && sentence.count(QLatin1Char('\n')) == 1, qPrintable(sentence));
    }
  }

  void theReportDialogWrites() {
    openLoss();
    const auto made = dialog(ExportOptions::Format::report);
    field<QLineEdit>(*made, "Title")->setText(QStringLiteral("What happened on Friday"));
    QSignalSpy saved(made.get(), &ExportDialog::saved);
    made->write(path("f.html"));
    QVERIFY2(saved.size() == 1 && !made->isVisible(), qPrintable(made->error()));
    QVERIFY(bytesOf("f.html").contains("<h1>What happened on Friday</h1>") && bytesOf("f.html").contains("57–161"));
    const auto bad = dialog(ExportOptions::Format::report);
    bad->write(path("no such folder/f.html"));
    QVERIFY2(bad->error().contains(QStringLiteral("cannot write the file")), qPrintable(bad->error()));
  }
};

HW_WINDOW_SUITE("ui.export", TestExport)

}  // namespace test_export

#include "test_export.moc"
