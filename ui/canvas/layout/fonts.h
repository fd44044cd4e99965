// The few text sizes of the canvas and how wide a text is in them. GUI thread (needs QGuiApplication).
#pragma once

#include <QFont>
#include <QFontMetricsF>
#include <QHash>
#include <QStaticText>
#include <QString>
#include <QStringList>
#include <array>
#include <vector>

#include "ui/theme/theme.h"

class QPainter;

namespace hw::ui::canvas {

/// The canvas uses none that is smaller than `body`. The two of the controls do not grow with the canvas.
enum class FontRole { caption, title, label, label_bold, body, body_bold, control, control_bold, heading, small, small_bold, mono, mono_tiny, tiny };

class Fonts {
 public:
  /// `base` gives the family and the size that `body` has. `scale` enlarges all but the controls.
  explicit Fonts(const QFont& base, double scale = 1);
  const QFont& font(FontRole role) const { return fonts_[index(role)]; }
  /// Remembered: shaping a text costs more than all else about it, and the same few are asked for again and again.
  double width(FontRole role, const QString& text) const;
  /// Draws with the pen; the top left corner of the line is at `at`.
  void draw(QPainter& painter, FontRole role, QPointF at, const QString& text) const;
  double height(FontRole role) const { return metrics_[index(role)].height(); }
  /// The text, or its beginning with "…" where it is wider than `room`.
  QString fit(FontRole role, const QString& text, double room) const;
  /// The first of the words that is not too wide; else the last of them, to be shortened.
  QString first(FontRole role, const QStringList& words, double room) const;
  /// The first of the words that is not too wide, or an empty text.
  QString fitting(FontRole role, const QStringList& words, double room) const;
  /// At most `most` lines of `room`, broken where the language allows it; what is left stands in the last one.
  QStringList wrap(FontRole role, const QString& text, double room, int most) const;
  double scale() const { return scale_; }
  /// The size of the controls' text, and that of `body`, as a multiple of the usual 13 pixels.
  double controlScale() const { return control_scale_; }
  double unit() const { return control_scale_ * scale_; }

 private:
  static std::size_t index(FontRole role) { return static_cast<std::size_t>(role); }
  double scale_, control_scale_;
  struct Known {
    double width = 0;
    double above = 0;  // so much higher its line stands than one of the font's own letters
    QStaticText text;
    bool prepared = false;
  };
  Known& known(FontRole role, const QString& text) const;
  std::array<QFont, 14> fonts_;
  std::vector<QFontMetricsF> metrics_;
  mutable std::array<QHash<QString, Known>, 14> known_;
};

/// A line of text with its place: what layouts hand to painters, and what tests check for overlaps.
struct TextBox {
  QRectF rect;
  QString text;
  FontRole font = FontRole::body;
  Tone tone = Tone::text;
  Qt::Alignment align = Qt::AlignLeft | Qt::AlignVCenter;
};

/// A box just as wide as its text, at most `room` wide (then shortened), with its left edge at x.
TextBox textAt(const Fonts& fonts, FontRole role, Tone tone, const QString& text, double x, double y, double room,
    double height = 0);
/// The same with its right edge at x.
TextBox textEndingAt(const Fonts& fonts, FontRole role, Tone tone, const QString& text, double x, double y, double room,
                     double height = 0);

}  // namespace hw::ui::canvas
