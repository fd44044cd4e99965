#include "ui/canvas/layout/fonts.h"

#include <QFontInfo>
#include <QPainter>
#include <QTextBoundaryFinder>
#include <QTextLayout>
#include <algorithm>
#include <cmath>

namespace hw::ui::canvas {

Fonts::Fonts(const QFont& base, double scale) : scale_(scale), control_scale_(std::clamp(QFontInfo(base).pixelSize(), 13, 18) / 13.0) {
  const double px = 13 * unit();
  const auto make = [&](double factor, int weight, bool mono) {
    QFont f = mono ? Theme::instance().mono() : base;
    f.setPixelSize(std::max(9, static_cast<int>(std::lround(px * factor))));
    f.setWeight(static_cast<QFont::Weight>(weight));
    f.setHintingPreference(QFont::PreferVerticalHinting);
    return f;
  };
  const auto plain = [&](double factor) { return make(factor, QFont::Normal, false); };
  const auto bold = [&](double factor) { return make(factor, QFont::Bold, false); };
  fonts_ = {bold(1.5), bold(1.25), plain(1.15), bold(1.15), plain(1), bold(1), plain(1 / scale), bold(1 / scale), bold(1.05),
            plain(0.9), bold(0.9), make(0.88, QFont::Normal, true), make(0.78, QFont::Normal, true), plain(0.75)};
  for (const QFont& f : fonts_) metrics_.emplace_back(f);
}

Fonts::Known& Fonts::known(FontRole role, const QString& text) const {
  auto& table = known_[index(role)];
  const auto it = table.find(text);
  if (it != table.end()) return *it;
  // Offsets count on for ever; old ones are let go all at once.
  if (table.size() > 1500) table.clear();
  Known k;
  k.width = metrics_[index(role)].horizontalAdvance(text);
  return *table.insert(text, k);
}

double Fonts::width(FontRole role, const QString& text) const { return known(role, text).width; }

void Fonts::draw(QPainter& painter, FontRole role, QPointF at, const QString& text) const {
  Known& k = known(role, text);
  if (!k.prepared) {
    k.text = QStaticText(text);
    k.text.setTextFormat(Qt::PlainText);
    k.text.setPerformanceHint(QStaticText::AggressiveCaching);
    k.prepared = true;
    // A letter from another font (Chinese in a Latin one) makes its line higher; the baseline stays where it is.
    QTextLayout layout(text, font(role));
    layout.beginLayout();
    const QTextLine line = layout.createLine();
    layout.endLayout();
    if (line.isValid()) k.above = std::max(0.0, line.ascent() - metrics_[index(role)].ascent());
  }
  painter.setFont(font(role));
  painter.drawStaticText(QPointF(at.x(), at.y() - k.above), k.text);
}

QString Fonts::fit(FontRole role, const QString& text, double room) const {
  if (width(role, text) <= room + 0.5) return text;
  return metrics_[index(role)].elidedText(text, Qt::ElideRight, room);
}

QString Fonts::first(FontRole role, const QStringList& words, double room) const {
  for (const QString& one : words)
    if (width(role, one) <= room) return one;
  return words.back();
}

QString Fonts::fitting(FontRole role, const QStringList& words, double room) const {
  for (const QString& one : words)
    if (width(role, one) <= room) return one;
  return {};
}

QStringList Fonts::wrap(FontRole role, const QString& text, double room, int most) const {
  QStringList out;
  QTextBoundaryFinder at(QTextBoundaryFinder::Line, text);
  qsizetype begin = 0, fits = 0;
  while (begin < text.size()) {
    const qsizetype next = out.size() + 1 == most ? text.size() : at.toNextBoundary();
    const bool end = next < 0 || next >= text.size();
    const qsizetype upto = end ? text.size() : next;
    if (out.size() + 1 < most && fits > begin && width(role, text.mid(begin, upto - begin).trimmed()) > room) {
      out << text.mid(begin, fits - begin).trimmed();
      begin = fits;
      at.setPosition(begin);
      continue;
    }
    fits = upto;
    if (end) {
      out << text.mid(begin).trimmed();
      break;
    }
  }
  return out;
}

TextBox textAt(const Fonts& fonts, FontRole role, Tone tone, const QString& text, double x, double y, double room, double height) {
  const QString t = fonts.fit(role, text, room);
  const double h = height > 0 ? height : fonts.height(role);
  return {QRectF(x, y, std::ceil(fonts.width(role, t)), h), t, role, tone, Qt::AlignLeft | Qt::AlignVCenter};
}

TextBox textEndingAt(const Fonts& fonts, FontRole role, Tone tone, const QString& text, double x, double y, double room,
                     double height) {
  TextBox box = textAt(fonts, role, tone, text, x, y, room, height);
  box.rect.moveRight(x);
  return box;
}

}  // namespace hw::ui::canvas
