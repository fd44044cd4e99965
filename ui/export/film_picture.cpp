#include "ui/export/film_picture.h"

#include <QPaintEngine>
#include <QPainter>
#include <algorithm>

#include "ui/shared/text.h"
#include "ui/theme/theme.h"

namespace hw::ui {
namespace {

constexpr int kHundredthsPerLetter = 4;

int captionHeight(QSize picture) { return picture.height() / 6; }

QString explanationOf(const FilmFrame& frame) {
  if (!frame.question) return frame.explanation;
  if (frame.question->revealed)
    return QStringLiteral("%1) %2\n%3")
        .arg(QChar(static_cast<char16_t>(u'A' + frame.question->right)), frame.question->choices.value(frame.question->right),
             frame.explanation);
  QStringList choices;
  for (const QString& choice : frame.question->choices)
    choices << QStringLiteral("%1) %2").arg(QChar(static_cast<char16_t>(u'A' + choices.size()))).arg(choice);
  return QStringLiteral("%1\n%2\n%3").arg(frame.explanation, frame.question->text, choices.join(QStringLiteral("   ")));
}

/// The letters shrink until the whole text fits.
void drawWhole(QPainter& painter, const QRectF& box, const QString& words, QFont font, int pixels) {
  constexpr int kSmallestPixels = 6;
  font.setPixelSize(std::max(pixels, kSmallestPixels));
  while (font.pixelSize() > kSmallestPixels &&
         QFontMetricsF(font).boundingRect(box, Qt::TextWordWrap, words).height() > box.height())
    font.setPixelSize(font.pixelSize() - 1);
  painter.setFont(font);
  painter.drawText(box, Qt::TextWordWrap | Qt::TextDontClip, words);
}

}  // namespace

QSize filmCanvasSize(QSize picture) { return picture - QSize(0, captionHeight(picture)); }

void paintFilmFrame(QPainter& painter, QSize picture, const FilmFrame& frame, FilmScene& scene) {
  const int band = captionHeight(picture);
  const double line = band / 4.0;
  const double pad = band / 12.0;
  painter.fillRect(QRect(0, 0, picture.width(), band), Theme::instance().color(Tone::panel));
  painter.setPen(Theme::instance().color(Tone::text));
  QFont font = scene.canvas().font();
  const QRectF words(2 * pad, pad / 2, picture.width() - 4 * pad, band - pad);
  const int pixels = band * 2 / 15;
  drawWhole(painter, words.adjusted(0, line, 0, 0), explanationOf(frame), font, pixels);
  drawWhole(painter, QRectF(words.right() - 3 * line, words.top() + pad / 2, 3 * line + pad, line), text::clock(frame.at), font,
            pixels);
  font.setBold(true);
  drawWhole(painter, QRectF(words.topLeft(), QSizeF(words.width() - 3 * line - pad, line)), frame.headline, font, band / 6);
  const QRect below(QPoint(0, band), filmCanvasSize(picture));
  const bool is_pixel_for_pixel = painter.paintEngine()->type() == QPaintEngine::Raster && !painter.deviceTransform().isScaling();
  if (is_pixel_for_pixel && scene.size() == below.size()) return painter.drawImage(below.topLeft(), scene.bitmap());
  scene.paint(painter, below);
}

int leastHundredthsOf(const FilmFrame& frame) {
  return std::min(static_cast<int>(frame.explanation.size()) * kHundredthsPerLetter, 400);
}

int hundredthsOf(const FilmFrame& frame, int already_shown) {
  const auto letters = static_cast<int>(frame.headline.size() + explanationOf(frame).size());
  return frame.rests ? std::clamp(letters * kHundredthsPerLetter - already_shown, 200, 1200) : 100 / kFilmFramesPerSecond;
}

}  // namespace hw::ui
