#include "ui/export/film_page.h"

#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QPainter>
#include <QRegularExpression>
#include <utility>

#include "ui/export/html.h"
#include "ui/export/svg_picture.h"
#include "ui/shared/text.h"

namespace hw::ui {
namespace {

Html playerResource(const QString& name) {
  QFile file(QStringLiteral(":/player/") + name);
  return Html::made(file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString());
}

}  // namespace

int FilmPage::numberOf(const QByteArray& piece) {
  if (const auto known = piece_numbers_.constFind(piece); known != piece_numbers_.cend()) return *known;
  // The generator begins a group for each change of its state, whether or not it draws anything in it.
  static const QRegularExpression empty_group(QStringLiteral("<g [^>]*>\\s*</g>\\s*"));
  pieces_.append(finishedSvg(piece).remove(empty_group));
  return piece_numbers_[piece] = static_cast<int>(pieces_.size()) - 1;
}

int FilmPage::bitmapOf(FilmScene& scene) {
  QImage image(scene.size(), QImage::Format_RGB32);
  QPainter painter(&image);
  scene.paint(painter, image.rect());
  painter.end();
  if (std::exchange(bitmap_, image) == image) return bitmap_number_;
  const QString piece = QStringLiteral(R"(<image width="%1" height="%2" href="%3"/>)").arg(image.width()).arg(image.height());
  return bitmap_number_ = numberOf(piece.arg(html::dataUrl(image)).toUtf8());
}

QJsonArray FilmPage::piecesOf(FilmScene& scene) {
  if (scene.isDense()) return {bitmapOf(scene)};
  QByteArray svg = generatedSvg(scene.size(), [&](QPainter& painter) { scene.paint(painter, QRectF(QPointF(), scene.size())); });
  svg.truncate(svg.lastIndexOf("</svg>"));
  QJsonArray numbers;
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
