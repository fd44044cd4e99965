// A picture is a list of shapes, which are plain values. Layouts append them, and paint/paint.h draws them in order. Two frames are
// compared shape by shape, so whatever changes is repainted.
#pragma once

#include <QPolygonF>
#include <QRectF>
#include <QString>
#include <QStringList>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <vector>

#include "core/base/types.h"
#include "ui/canvas/layout/fonts.h"
#include "ui/canvas/layout/icon_names.h"
#include "ui/canvas/layout/term.h"

namespace hw::ui::canvas {

inline QRectF shrunk(const QRectF& rect, double by) { return rect.adjusted(by, by, -by, -by); }
inline QRectF grown(const QRectF& rect, double by) { return shrunk(rect, -by); }
inline QRectF centered(QPointF center, double width, double height) {
  return {center.x() - width / 2, center.y() - height / 2, width, height};
}
/// The room for words that have others directly above or below them, so that they get a font whose letters stay inside `line`.
inline QRectF stackedLine(const QRectF& line) { return centered(line.center(), line.width(), line.height() * 0.85); }
/// Cuts this much off one side of `rect`, and returns it.
QRectF takeLeft(QRectF& rect, double width);
QRectF takeRight(QRectF& rect, double width);
QRectF takeTop(QRectF& rect, double height);

/// What a shape stands for.
struct Subject {
  Term term = Term::none;
  TopicPartition partition;
  BrokerId broker = kNoBroker;
  /// The number of records, and the offset of the first if the shape has a place on an axis.
  std::int64_t count = 0;
  std::int64_t offset = -1;
  bool operator==(const Subject&) const = default;
};

struct Shape {
  enum class Kind : std::uint8_t { box, text, icon, line, polygon, arc };
  QRectF rect;
  Kind kind = Kind::box;
  /// The fill of a box or a polygon, and the colour of a text or an icon.
  std::optional<Tone> fill;
  /// The colour of a line, an arc, or the edge inside a box.
  std::optional<Tone> edge;
  double line = 0;
  Qt::PenStyle style = Qt::SolidLine;
  double radius = 0;
  /// The part of the circle that an arc covers, clockwise from the top.
  double fraction = 0;
  double opacity = 1;
  FontRole font = FontRole::body;
  Icon icon = Icon::circle;
  QString text;
  QPolygonF points;
  /// It is null if nothing cuts the shape.
  QRectF clip;
  Subject subject;

  bool operator==(const Shape&) const = default;
  /// It contains every pixel of the shape.
  QRectF bounds() const;
  Shape& edged(Tone tone, double width, Qt::PenStyle pen = Qt::SolidLine);
};

/// What lies under the next shapes. It decides the colours of texts and icons.
enum class Ground : std::uint8_t { plain, slow, slab };

using FontRoles = std::initializer_list<FontRole>;

/// A reference to a shape is valid until the next one is added.
class Picture {
 public:
  Picture() = default;
  explicit Picture(const Fonts& fonts) : fonts_(&fonts) {}
  const Fonts& fonts() const { return *fonts_; }

  Shape& box(const QRectF& rect, double radius, std::optional<Tone> fill = {});
  Shape& pill(const QRectF& rect, std::optional<Tone> fill = {}) { return box(rect, rect.height() / 2, fill); }
  Shape& icon(Icon icon, const QRectF& rect, Tone tone);
  Shape& line(QPointF from, QPointF to, Tone tone, double width, Qt::PenStyle style = Qt::SolidLine);
  Shape& polygon(const QPolygonF& points, Tone tone);
  Shape& arrowHead(QPointF tip, QPointF direction, Tone tone, double size);
  /// A ring whose bright part is `fraction` of the circle.
  void ring(const QRectF& rect, double fraction, Tone tone);
  void gauge(const QRectF& rect, double fraction, Tone tone);
  Shape& text(const TextBox& text);
  void texts(const std::vector<TextBox>& texts);
  /// Writes the first of the forms that fits in one of the fonts. Returns its place, which is empty if none fits.
  QRectF words(const QStringList& forms, FontRoles roles, Tone tone, const QRectF& room, Qt::Alignment align = Qt::AlignLeft);
  /// The same for a name, which is shortened if it does not fit.
  QRectF name(const QString& name, FontRoles roles, Tone tone, const QRectF& room);
  /// Makes the texts that `rect` touches invisible, because half of a word or a number would mislead.
  void hideTextsUnder(const QRectF& rect);

  std::vector<Shape> shapes;
  /// These three apply to the shapes that are added. `Picture::Scope` restores them.
  QRectF clip;
  Ground ground = Ground::plain;
  Subject subject;

  class Scope {
   public:
    explicit Scope(Picture& picture) : picture_(picture), clip_(picture.clip), ground_(picture.ground), subject_(picture.subject) {}
    Scope(Picture& picture, const Subject& subject) : Scope(picture) { picture.subject = subject; }
    ~Scope() {
      picture_.clip = clip_;
      picture_.ground = ground_;
      picture_.subject = subject_;
    }
    Scope(const Scope&) = delete;
    Scope& operator=(const Scope&) = delete;

   private:
    Picture& picture_;
    QRectF clip_;
    Ground ground_;
    Subject subject_;
  };

 private:
  Shape& add(Shape::Kind kind, const QRectF& rect);
  Tone ink(Tone tone) const;

  const Fonts* fonts_ = nullptr;
};

/// The places in which the two lists would be painted differently.
std::vector<QRectF> changedRects(const std::vector<Shape>& before, const std::vector<Shape>& after);

}  // namespace hw::ui::canvas
