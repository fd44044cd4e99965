// The pictures of `highwater shot` and `highwater export`, from the real program.
#include <sys/wait.h>

#include <QJsonArray>
#include <QJsonDocument>
#include <QPainter>
#include <QSvgRenderer>
#include <QTemporaryDir>
#include <QtTest/QtTest>

#include "tests/ui/window_program.h"
#include "tests/where.h"
#include "ui/export/svg_picture.h"

namespace test_shots {

/// Letters are placed a little differently by the two renderers, so squares of this size are compared by their mean colour.
constexpr int kSquare = 16;
constexpr int kMeanDifferenceMax = 40;

QImage rendered(const QByteArray& svg, QSize size) {
  QImage image(size, QImage::Format_RGB32);
  image.fill(Qt::magenta);
  QPainter painter(&image);
  QSvgRenderer(svg).render(&painter);
  return image;
}

/// Describes the square that differs most, if it differs too much.
QString visibleDifference(const QImage& a, const QImage& b) {
  const auto means = [](const QImage& image) {
    return image.scaled(image.size() / kSquare, Qt::IgnoreAspectRatio, Qt::SmoothTransformation);
  };
  const QImage left = means(a);
  const QImage right = means(b);
  int most = kMeanDifferenceMax;
  QString worst;
  for (int i = 0; i < left.width() * left.height(); ++i) {
    const QPoint at(i % left.width(), i / left.width());
    const QColor one = left.pixelColor(at);
    const QColor other = right.pixelColor(at);
    const int difference =
        std::max({std::abs(one.red() - other.red()), std::abs(one.green() - other.green()), std::abs(one.blue() - other.blue())});
    if (difference <= most) continue;
    most = difference;
    worst = QStringLiteral("%1 against %2 at %3,%4").arg(one.name(), other.name()).arg(at.x() * kSquare).arg(at.y() * kSquare);
  }
  return worst;
}

class TestShots : public QObject {
  Q_OBJECT

  QTemporaryDir dir_;

  QByteArray contents(const QString& name) const {
    QFile file(dir_.filePath(name));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
  }

  static QJsonArray playerFrames(const QByteArray& page) {
    const qsizetype begin = page.indexOf('>', page.indexOf("id=\"player-film\"")) + 1;
    const QByteArray data = QByteArray::fromBase64(page.mid(begin, page.indexOf('<', begin) - begin));
    return QJsonDocument::fromJson(qUncompress(QByteArray(4, '\1') + data))["frames"].toArray();
  }

  void write(const QString& name, const QByteArray& bytes) const {
    QFile file(dir_.filePath(name));
    QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size());
  }

  int shot(const QString& arguments, const char* command = "shot") const {
    return run(QStringLiteral("%1 --size 1280x720 %2").arg(command, arguments));
  }

  /// QProcess starts a program in a way that the thread sanitizer cannot follow.
  int run(const QString& arguments) const {
    const QString line = QStringLiteral("cd '%1' && \"$HIGHWATER_PROGRAM\" %2 --language en > /dev/null 2> errors");
    const int status = std::system(line.arg(dir_.path(), arguments).toLocal8Bit().constData());
    return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
  }

 private slots:
  void anSvgLooksLikeItsPng_data() {
    QTest::addColumn<QString>("options");
    for (const char* options : {"--view matrix", "--view matrix --theme dark", "--view records", "--view map", "--view tables"})
      QTest::newRow(options) << QString::fromLatin1(options);
  }

  void anSvgLooksLikeItsPng() {
    QFETCH(const QString, options);
    const QString run =
        QStringLiteral("'%1/scenarios/golden-d1-acks1-loss.hw' %2 --out ").arg(hw::tests::folder().c_str(), options);
    QCOMPARE(shot(run + "a.png"), 0);
    QCOMPARE(shot(run + "a.svg"), 0);
    const QImage png(dir_.filePath("a.png"));
    QCOMPARE(visibleDifference(png, rendered(contents("a.svg"), png.size())), QString());
    QVERIFY(contents("a.svg").contains("</text>"));
  }

  void aRunThatHasNotBegunHasAShot() {
    write("new.hw", "cluster brokers=3\n");
    for (const char* run : {"", "--at 1us", "new.hw"}) {
      QCOMPARE(shot(QStringLiteral("%1 --out new.png").arg(run)), 0);
      QCOMPARE(QImage(dir_.filePath("new.png")).size(), QSize(1280, 720));
      QVERIFY(QFile::remove(dir_.filePath("new.png")));
    }
  }

  void theMatrixOfAHugeClusterCanBeAskedFor() {
    write("wide.hw", "cluster brokers=100\ntopic create t partitions=100 replication=3\nadvance 1s\n");
    write("long.hw", "cluster brokers=3\ntopic create t partitions=10000 replication=3\nadvance 1s\n");
    for (const char* run : {"wide.hw", "long.hw"}) {
      QCOMPARE(shot(QStringLiteral("%1 --out huge.svg").arg(run)), 0);
      QVERIFY2(contents("huge.svg").contains("Partitions:") && !contents("huge.svg").contains(">P0<"), run);
      QCOMPARE(shot(QStringLiteral("%1 --view matrix --out huge.svg").arg(run)), 0);
      const QByteArray svg = contents("huge.svg");
      QVERIFY2(svg.contains(">P0<") && svg.contains(">P9<") && svg.contains(">ISR<") && !svg.contains("Partitions:"), run);
    }
  }

  void anExportedPictureHasItsCaption() {
    write("r.hw",
          "cluster brokers=3\ntopic create t assignment=0:1:2\nproducer start p topic=t rate=2/s\nadvance 3s\nkill broker "
          "0\nadvance 12s\n");
    for (const char* name : {"e.png", "e.svg"}) QCOMPARE(shot(QStringLiteral("r.hw --partition t-0 --out ") + name, "export"), 0);
    const QImage png(dir_.filePath("e.png"));
    QCOMPARE(png.size(), QSize(1280, 720));
    QCOMPARE(visibleDifference(png, rendered(contents("e.svg"), png.size())), QString());
    QVERIFY(contents("e.svg").contains("Broker 0 killed. 1 new leader.") && contents("e.svg").contains("High watermark"));
    QVERIFY(contents("e.svg").contains("Writes resumed after"));
  }

  void aLessonBecomesOneSmallPage() {
    QCOMPARE(
        shot(QStringLiteral("'%1/released/0.4.0/lessons/01-copies.hw' --out l.html").arg(hw::tests::folder().c_str()), "export"),
        0);
    const QByteArray page = contents("l.html");
    // The letters alone can occur in the Base64 data.
    QVERIFY(page.size() < 1'000'000 && !page.contains("http:") && !page.contains("https:"));
    const QJsonArray frames = playerFrames(page);
    QCOMPARE(frames.last()["headline"].toString(), "Takeaway");
    QVERIFY(std::ranges::any_of(frames,
                                [](const QJsonValue& frame) { return frame["rests"].toBool() && frame["question"].isObject(); }));
  }

  void theReportOfADenseClusterPlaysFromJustBeforeItsFirstFault() {
    write("dense.hw", "cluster brokers=20\ntopic create t partitions=800 replication=3\nadvance 5s\nkill broker 1\nadvance 1s\n");
    QCOMPARE(run("report dense.hw --out dense.html"), 0);
    const QJsonArray frames = playerFrames(contents("dense.html"));
    QCOMPARE(frames.first()["clock"].toString(), "00:04.900");
    QCOMPARE(frames.first()["headline"].toString(), "All replicas are in sync.");
    QVERIFY(frames.last()["headline"].toString().startsWith("Broker 1 killed."));
  }

  void aFailedExportLeavesNoFile() {
    write("bad.hw", "@lesson\n  en: A\n@step\n  en: B\ncluster brokers=3\nadvance 1s\nkill broker 7\n");
    write("good.hw", "cluster brokers=3\nadvance 1s\n");
    for (const char* arguments :
         {"bad.hw --out x.gif", "good.hw --partition t-9 --out x.gif", "missing.hw --out x.gif", "good.hw --out x.mp4"}) {
      QCOMPARE(shot(arguments, "export"), 2);
      QVERIFY2(contents("errors").contains("highwater: ") && !QFile::exists(dir_.filePath("x.gif")), arguments);
    }
    QCOMPARE(shot("good.hw --out x.gif", "export"), 0);
    QVERIFY(contents("x.gif").startsWith("GIF89a"));
  }

  void shapesLinesAndLettersAreCutToTheClip() {
    const QString svg = hw::ui::svgPicture({64, 32}, {}, [](QPainter& painter) {
      painter.fillRect(0, 0, 64, 32, Qt::white);
      painter.translate(8, 0);
      painter.setClipRect(-8, 0, 32, 32);
      painter.fillRect(-8, 0, 64, 8, Qt::black);
      painter.setPen(QPen(Qt::black, 4));
      painter.drawLine(-8, 12, 56, 12);
      painter.drawText(0, 30, "MMMMMMMM");
    });
    const QImage image = rendered(svg.toUtf8(), {64, 32});
    QCOMPARE(image.pixelColor(30, 4), QColor(Qt::black));
    QCOMPARE(image.pixelColor(30, 12), QColor(Qt::black));
    QImage blank(32, 32, image.format());
    blank.fill(Qt::white);
    QCOMPARE(image.copy(32, 0, 32, 32), blank);
  }

  void aSessionIsShownWhereItOpensWithItsCaption() {
    write("s.hwsession", R"({"format":"hwsession","version":2,"cluster":"cluster brokers=3","current":0,"open_at":2000000,)"
                         R"("caption":{"headline":"5 records <b>lost","explanation":"Set acks=all."}})"
                         "\n"
                         R"({"type":"branch","branch":0,"parent":-1,"fork":[0,0],"end":[5000000,0]})"
                         "\n"
                         R"({"type":"end"})"
                         "\n");
    QCOMPARE(shot("s.hwsession --out s.svg"), 0);
    QVERIFY(contents("s.svg").contains("5 records &lt;b&gt;lost"));
    QCOMPARE(shot("s.hwsession --at 4s --out s.svg"), 0);
    QVERIFY(contents("s.svg").contains("00:04") && !contents("s.svg").contains("5 records"));
    write("cut.hwsession", contents("s.hwsession").left(60));
    QCOMPARE(shot("cut.hwsession --out cut.png"), 2);
    QVERIFY(contents("errors").contains("cut.hwsession") && !QFile::exists(dir_.filePath("cut.png")));
  }
};

HW_WINDOW_SUITE("ui.shots", TestShots)

}  // namespace test_shots

#include "test_shots.moc"
