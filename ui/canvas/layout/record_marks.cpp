#include "ui/canvas/layout/record_marks.h"

#include <algorithm>
#include <cmath>
#include <numbers>

#include "ui/shared/words.h"

namespace hw::ui::canvas {

namespace {

/// The bar of this many records takes half of the room that the marks leave.
constexpr double kHalfBar = 60;

std::int64_t marksBeforeBar(double room, double pitch) { return std::clamp<std::int64_t>(std::lround(room * 0.3 / pitch), 1, 3); }

}  // namespace

Tone addRecordMark(Picture& picture, const QRectF& rect) {
  const Term term = picture.subject.term;
  const bool is_tile = std::min(rect.width(), rect.height()) > 26;
  const bool is_on_slab = picture.ground == Ground::slab;
  const double edge = is_tile ? 2 : 1.5;
  // Records outside a log are round.
  const bool is_round = term == Term::waiting || term == Term::unread;
  Shape& mark = picture.box(rect, is_round ? std::min(rect.width(), rect.height()) / 2 : is_tile ? 6 : 2.5);
  switch (term) {
    case Term::committed:
      mark.fill = is_on_slab ? Tone::slab_mark : is_tile && picture.subject.count == 1 ? Tone::healthy : Tone::healthy_mark;
      return mark.fill == Tone::healthy_mark ? Tone::on_waiting : Tone::on_solid;
    case Term::replacement:
      mark.edged(Tone::healthy, edge + 1).fill = Tone::healthy_mark;
      return Tone::on_waiting;
    case Term::waiting:
    case Term::unread:
      mark.fill = Tone::waiting;
      return Tone::on_waiting;
    case Term::alone:
      // One failure would lose them, so they have the edge of a loss.
      mark.edged(Tone::lost, edge + 1).fill = Tone::slow;
      return Tone::on_fill;
    case Term::uncommitted:
    case Term::above_high_watermark:
      mark.edged(Tone::waiting, edge).fill = Tone::slow;
      return Tone::on_fill;
    case Term::lost:
      mark.fill = Tone::lost;
      return Tone::on_solid;
    case Term::divergent:
      mark.edged(Tone::lost, edge).fill = Tone::loss_fill;
      return Tone::on_fill;
    case Term::missing:
      mark.edged(is_on_slab ? Tone::slab_mark : Tone::text_dim, 1.2, Qt::DashLine);
      return Tone::text;
    case Term::unknown:
      mark.edged(Tone::quiet, 1).fill = Tone::raised;
      return Tone::on_fill;
    default:
      mark.edged(Tone::quiet, 1.2, Qt::DotLine);
      return Tone::text_dim;
  }
}

void addFollowedMark(Picture& picture, const QRectF& rect) {
  const Picture::Scope scope(picture);
  picture.subject.term = Term::followed;
  picture.ground = Ground::plain;
  if (rect.width() > 14) picture.box(grown(rect, 3), 8).edged(Tone::accent, 3);
  const double side = std::clamp(rect.height() * 0.5, 16.0, 26.0);
  const QPointF center = rect.width() > 14 ? rect.topLeft() : rect.center();
  picture.pill(centered(center, side, side), Tone::accent);
  QPolygonF star;
  for (int corner = 0; corner < 10; ++corner) {
    const double angle = corner * std::numbers::pi / 5;
    star << center + QPointF(std::sin(angle), -std::cos(angle)) * side * (corner % 2 == 0 ? 0.4 : 0.17);
  }
  picture.polygon(star, Tone::text_on_accent);
}

void addOddityMark(Picture& picture, const QRectF& rect) {
  const Picture::Scope scope(picture);
  picture.ground = Ground::plain;
  picture.pill(rect, Tone::waiting).edged(Tone::panel, 1);
  if (picture.subject.term == Term::reordered)
    picture.icon(Icon::swap, shrunk(centered(rect.center(), rect.height(), rect.height()), 2), Tone::on_waiting);
  else
    picture.text({rect, QStringLiteral("2\u00d7"), FontRole::control_bold, Tone::on_waiting, Qt::AlignHCenter});
}

double markPitch(double height) { return std::clamp(std::round(height * 0.5), 7.0, 18.0); }

double amountLength(std::int64_t count, double room, double pitch) {
  const std::int64_t few = marksBeforeBar(room, pitch);
  if (count <= few) return static_cast<double>(count) * pitch;
  const double least = std::min(room, (static_cast<double>(few) + 0.7) * pitch);
  const auto more = static_cast<double>(count - few);
  return least + (room - least) * more / (more + kHalfBar);
}

double addAmount(Picture& picture, const Subject& subject, const QRectF& room, Qt::Alignment from, bool is_explained) {
  const double pitch = markPitch(room.height());
  if (subject.count <= 0 || room.width() < pitch) return 0;
  const Picture::Scope scope(picture, subject);
  const double gap = pitch > 9 ? 3 : 2;
  const double length = std::round(amountLength(subject.count, room.width(), pitch));
  const double left = from.testFlag(Qt::AlignRight) ? room.right() - length + gap : room.left();
  if (subject.count > marksBeforeBar(room.width(), pitch)) {
    const QRectF bar(left, room.top(), length - gap, room.height());
    const Tone ink = addRecordMark(picture, bar);
    const QString count = subject.term == Term::missing ? QChar(0x2013) + countText(subject.count) : countText(subject.count);
    const bool is_named = subject.term == Term::waiting && !is_explained;
    picture.words({is_named ? CanvasText::tr("%1 waiting").arg(count) : count, count},
                  {FontRole::body_bold, FontRole::control_bold}, ink, bar.adjusted(1, 0, -1, 0), Qt::AlignHCenter);
    return length;
  }
  picture.subject.count = 1;
  for (int i = 0; i < subject.count; ++i) addRecordMark(picture, QRectF(left + i * pitch, room.top(), pitch - gap, room.height()));
  return length;
}

}  // namespace hw::ui::canvas
