// A film paints only new shapes, so its frames are compared with pictures that are painted as a whole.
#include "simulated.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QPainter>
#include <QRegularExpression>
#include <QSvgRenderer>
#include <vector>

#include "alike.h"
#include "tests/ui/window_program.h"
#include "ui/export/film_page.h"
#include "ui/export/html.h"
#include "ui/export/svg_picture.h"

namespace test_film_page {

using namespace hw;
using namespace hw::ui;

constexpr QSize kSize(1280, 720);

QImage rendered(const QString& svg) {
  QImage image(kSize, QImage::Format_RGB32);
  image.fill(Qt::magenta);
  QPainter painter(&image);
  QSvgRenderer(svg.toUtf8()).render(&painter);
  return image;
}

auto shownStates() {
  auto states = simulated::statesOfTheDefaultCluster();
  const auto with_scroll_bar = simulated::after({"cluster brokers=3", "topic create t partitions=60", "advance 1s"});
  states.insert(states.begin() + 2, 2, {"scroll bar", with_scroll_bar});
  return states;
}

/// Joins the pieces as player.js does.
QStringList framesOf(const FilmPage& page) {
  const QString data = QRegularExpression("id=\"player-film\">([^<]+)").match(page.player().toString()).captured(1);
  const QJsonDocument film = QJsonDocument::fromJson(qUncompress(QByteArray(4, '\0') + QByteArray::fromBase64(data.toLatin1())));
  const QJsonArray pieces = film["pieces"].toArray();
  QStringList frames;
  for (const QJsonValue frame : film["frames"].toArray()) {
    QString svg = QStringLiteral(R"(<svg xmlns:xlink="http://www.w3.org/1999/xlink" viewBox="0 0 1280 720">)");
    for (const QJsonValue number : frame["pieces"].toArray()) svg += pieces[number.toInt()].toString();
    frames << svg + QStringLiteral("</svg>");
  }
  return frames;
}

class TestFilmPage : public QObject {
  Q_OBJECT

 private slots:
  void eachFrameLooksLikeItsWholePicture() {
    const auto states = shownStates();
    FilmPage page;
    FilmScene scene(kSize, {.map = false});
    std::vector<QImage> expected;
    for (const int width : {1280, 1600}) {
      scene.setLayoutWidth(width);
      for (const auto& [name, snapshot] : states) {
        scene.show(snapshot, std::make_shared<explain::RecentChanges>(), {});
        page.add({}, scene);
        expected.push_back(rendered(svgPicture(kSize, {}, [&](QPainter& painter) { scene.paint(painter, QRect({}, kSize)); })));
        QVERIFY(expected.back().pixelColor(0, 0) != Qt::magenta);
      }
    }
    const QStringList frames = framesOf(page);
    QCOMPARE(frames.size(), std::ssize(expected));
    for (std::size_t i = 0; i < expected.size(); ++i)
      QVERIFY2(alike(rendered(frames[static_cast<qsizetype>(i)]), expected[i]), qPrintable(states[i % states.size()].first));
  }

  void eachBitmapLooksLikeItsWholePicture() {
    auto states = shownStates();
    states.emplace_back("map", simulated::after({"cluster brokers=40", "topic create t partitions=400", "advance 1s"}));
    for (const std::optional<bool> map : {std::optional<bool>(), std::optional(false)}) {
      FilmScene scene(kSize, {.map = map});
      for (const int width : {1280, 1600, 1000}) {
        scene.setLayoutWidth(width);
        for (const auto& [name, snapshot] : states) {
          scene.show(snapshot, std::make_shared<explain::RecentChanges>(), {});
          QImage whole(kSize, QImage::Format_RGB32);
          QPainter painter(&whole);
          scene.paint(painter, whole.rect());
          QVERIFY2(alike(scene.bitmap(), whole), qPrintable(QStringLiteral("%1 at %2").arg(name).arg(width)));
        }
      }
    }
  }

  void aStoredBitmapKeepsItsColours() {
    FilmScene scene(kSize, {});
    const auto cluster = simulated::after({"cluster brokers=40", "topic create t partitions=400", "kill broker 1", "advance 1s"});
    scene.show(cluster, std::make_shared<explain::RecentChanges>(), {});
    const QImage painted = scene.bitmap();
    const QImage stored = QImage::fromData(QByteArray::fromBase64(html::dataUrl(painted).section(',', 1).toLatin1()));
    QCOMPARE(stored.size(), kSize);
    int changed = 0;
    for (int y = 0; y < kSize.height(); ++y) {
      for (int x = 0; x < kSize.width(); ++x) {
        changed += static_cast<int>(stored.pixel(x, y) != painted.pixel(x, y));
        QVERIFY(std::abs(qGray(stored.pixel(x, y)) - qGray(painted.pixel(x, y))) <= 32);
      }
    }
    // Only the antialiased edges may change.
    QVERIFY(changed < kSize.width() * kSize.height() / 20);
  }
};

HW_WINDOW_SUITE("ui.film_page", TestFilmPage)

}  // namespace test_film_page

#include "test_film_page.moc"
