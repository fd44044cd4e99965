#include "ui/export/film_page.h"

#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QPainter>
#include <QRegularExpression>
#include <utility>

#include "ui/canvas/paint/paint.h"
#include "ui/export/html.h"
#include "ui/export/svg_picture.h"
#include "ui/shared/text.h"

namespace hw::ui {
namespace {

Html playerResource(const QString& name) {
  QFile file(QStringLiteral(":/player/") + name);
  return Html::made(file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString());
}

/// The groups inside the document's outermost one. Each states all of its attributes, so it can stand anywhere.
QByteArray svgGroups(QSize size, const std::function<void(QPainter&)>& paint) {
  const QByteArray svg = generatedSvg(size, paint);
  const qsizetype begin = svg.indexOf('>', svg.indexOf("<g ")) + 1;
  return svg.mid(begin, svg.lastIndexOf("</g>") - begin);
}

}  // namespace

int FilmPage::numberOf(const QByteArray& piece) {
  if (const auto known = piece_numbers_.constFind(piece); known != piece_numbers_.cend()) return *known;
  // The generator begins a group for each change of its state, whether or not it draws anything in it.
  static const QRegularExpression empty_group(QStringLiteral("<g [^>]*>\\s*</g>\\s*"));
  pieces_.append(finishedSvg(piece).remove(empty_group));
  return piece_numbers_[piece] = static_cast<int>(pieces_.size()) - 1;
}

int FilmPage::numberOf(const PlacedShape& placed, const canvas::Fonts& fonts) {
  if (const auto known = shape_numbers_.constFind(placed); known != shape_numbers_.cend()) return *known;
  const auto paint = [&](QPainter& painter) {
    painter.setClipRect(QRect(QPoint(), placed.scene));
    painter.setTransform(placed.transform);
    canvas::paintShapes(painter, fonts, {placed.shape});
  };
  return shape_numbers_[placed] = numberOf(svgGroups(placed.scene, paint));
}

int FilmPage::bitmapOf(FilmScene& scene) {
  const QImage& image = scene.bitmap();
  if (std::exchange(bitmap_, image) == image) return bitmap_number_;
  const QString piece = QStringLiteral(R"(<image width="%1" height="%2" href="%3"/>)").arg(image.width()).arg(image.height());
  return bitmap_number_ = numberOf(piece.arg(html::dataUrl(image)).toUtf8());
}

QJsonArray FilmPage::piecesOf(FilmScene& scene) {
  if (scene.isDense()) return {bitmapOf(scene)};
  const QRect all(QPoint(), scene.size());
  QJsonArray numbers;
  const auto add_shapes = [&](const canvas::Picture& picture, const QTransform& transform) {
    const auto paint_ground = [all](QPainter& painter) { painter.fillRect(all, canvas::toneColor(Tone::canvas)); };
    numbers.append(numberOf(svgGroups(all.size(), paint_ground)));
    for (canvas::Shape shape : picture.shapes) {
      // A mark that looks the same may stand for other records.
      shape.subject = {};
      numbers.append(numberOf({shape, picture.fonts().font(shape.font), transform, all.size()}, picture.fonts()));
    }
  };
  // What widgets paint, such as the map or a scroll bar, can be recognized only by its SVG.
  QByteArray svg = generatedSvg(all.size(), [&](QPainter& painter) { scene.paint(painter, all, add_shapes); });
  svg.truncate(svg.lastIndexOf("</svg>"));
  for (qsizetype begin = svg.indexOf("<defs"), end = 0; begin >= 0; begin = end) {
    end = svg.indexOf("<g ", begin + 1);
    numbers.append(numberOf(svg.mid(begin, end < 0 ? -1 : end - begin)));
  }
  return numbers;
}

void FilmPage::add(const FilmFrame& frame, FilmScene& scene) {
  size_ = scene.size();
  QJsonObject stored{{"pieces", piecesOf(scene)},
                     {"clock", text::clock(frame.at)},
                     {"headline", frame.headline},
                     {"explanation", frame.explanation},
                     {"rests", frame.rests}};
  if (FilmScene* phone = scene.phoneScene()) {
    const QRectF card = scene.clientCards();
    const QRectF box = card.isEmpty() ? QRectF(QPointF(), phone->size()) : card.adjusted(-4, -4, 4, 4);
    stored["phone"] = QJsonObject{{"pieces", card.isEmpty() ? piecesOf(*phone) : stored["pieces"].toArray()},
                                  {"box", QJsonArray{box.x(), box.y(), box.width(), box.height()}}};
  }
  if (const std::optional<FilmQuestion>& question = frame.question) {
    stored["question"] = QJsonObject{{"text", question->text},
                                     {"choices", QJsonArray::fromStringList(question->choices)},
                                     {"right", question->right},
                                     {"revealed", question->revealed}};
  }
  frames_.append(stored);
}

Html FilmPage::player() const {
  const QJsonObject words{{"play", tr("Play")},        {"pause", tr("Pause")}, {"resume", tr("Continue")},
                          {"again", tr("Play again")}, {"right", tr("right")}, {"wrong", tr("wrong")}};
  const QJsonObject film{{"pieces", pieces_}, {"frames", frames_}, {"words", words}, {"framesPerSecond", kFilmFramesPerSecond}};
  // qCompress puts the length before the zlib stream.
  const QByteArray data = qCompress(QJsonDocument(film).toJson(QJsonDocument::Compact)).mid(4).toBase64();
  const auto part = [](const char* name, const char* id, const Html& inner, Attributes more = {}) {
    more.emplace_back("id", QStringLiteral("player-") + QLatin1String(id));
    return tag(name, more, inner);
  };
  const Html caption =
      part("h2", "headline", {}) + part("p", "explanation", tr("This page needs JavaScript, and a browser of 2023 or later."));
  const Html controls = part("button", "play", tr("Play")) + part("button", "back", tr("Back")) +
                        part("button", "next", tr("Next")) +
                        tag("input", {{"id", "player-time"}, {"type", "range"}, {"value", "0"}, {"aria-label", tr("Time")}}) +
                        part("time", "clock", {});
  const Html picture = part("svg", "picture", {},
                            {{"viewBox", QStringLiteral("0 0 %1 %2").arg(size_.width()).arg(size_.height())},
                             {"role", "img"},
                             {"aria-labelledby", "player-headline"}});
  return element("style", playerResource("player.css")) +
         tag("div", {{"id", "player"}, {"tabindex", "-1"}},
             part("div", "caption", caption, {{"aria-live", "polite"}}) + part("div", "question", {}) +
                 part("div", "stage", picture) + part("div", "controls", controls)) +
         part("script", "film", QString::fromLatin1(data), {{"type", "application/octet-stream"}}) +
         // A report is also well-formed XML.
         element("script", Html::made("//<![CDATA[\n") + playerResource("player.js") + Html::made("//]]>"));
}

}  // namespace hw::ui
