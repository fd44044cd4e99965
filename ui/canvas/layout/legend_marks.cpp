// The signs of the terms, and the line at the foot of the canvas that names them.
#include <algorithm>
#include <array>

#include "ui/canvas/layout/legend.h"
#include "ui/canvas/layout/record_marks.h"
#include "ui/canvas/layout/records_shares.h"
#include "ui/canvas/layout/scene.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {

void addDifferenceMark(Picture& picture, const QRectF& rect, bool is_loud) {
  const Picture::Scope scope(picture);
  picture.ground = Ground::plain;
  picture.box(rect, std::min(8.0, rect.height() / 3))
      .edged(Tone::differs, is_loud ? 3 : 1.5, is_loud ? Qt::DashLine : Qt::DotLine)
      .subject.term = Term::differs;
}

void addTermSign(Picture& picture, Term term, const QRectF& rect) {
  const Picture::Scope scope(picture, {term});
  const QRectF square = centered(rect.center(), rect.height(), rect.height());
  if (term >= Term::shared_available) return addSharedSign(picture, term, rect);
  if (term >= Term::waiting) {
    addRecordMark(picture, centered(rect.center(), 10, rect.height()));
    return;
  }
  switch (term) {
    case Term::isr:
      picture.pill(rect, Tone::healthy_fill).edged(Tone::healthy_mark, 1.5);
      break;
    case Term::leader:
    case Term::new_leader:
      picture.box(rect, 4, Tone::healthy).edged(Tone::on_fill, term == Term::leader ? 0 : 1.5);
      picture.icon(Icon::crown, shrunk(square, 2), Tone::on_solid);
      break;
    case Term::next_leader:
      picture.box(rect, 4, Tone::panel).edged(Tone::leader, 1.2, Qt::DashLine);
      picture.icon(Icon::crown, shrunk(square, 2), Tone::leader);
      break;
    case Term::in_sync:
      picture.icon(Icon::circle, square, Tone::healthy);
      break;
    case Term::lagging:
      picture.icon(Icon::hourglass, square, Tone::trouble);
      break;
    case Term::out_of_sync:
      picture.icon(Icon::ring, square, Tone::text_dim);
      break;
    case Term::offline:
      picture.box(rect, 4, Tone::slab).edged(Tone::slab_edge, 1);
      break;
    case Term::high_watermark:
      picture.box(centered(rect.center(), 3, rect.height()), 0, Tone::text);
      break;
    case Term::gate:
      picture.box(centered(rect.center(), 6, rect.height()), 3, Tone::waiting);
      break;
    case Term::position:
      picture.arrowHead({rect.center().x() + 6, rect.center().y()}, {1, 0}, Tone::healthy, 11);
      break;
    case Term::group_offset:
      picture.icon(Icon::diamond, shrunk(square, 1), Tone::text_dim);
      break;
    case Term::request:
      picture.icon(Icon::ring, square, Tone::text_dim);
      break;
    case Term::ack:
      picture.icon(Icon::tick, square, Tone::leader);
      break;
    case Term::error:
      picture.icon(Icon::cross, square, Tone::loss);
      break;
    case Term::followed:
      addFollowedMark(picture, centered(rect.center(), 14, 14));
      break;
    case Term::duplicate:
    case Term::reordered:
      addOddityMark(picture, rect.adjusted(0, -2, 0, 2));
      break;
    case Term::differs:
      addDifferenceMark(picture, rect, true);
      break;
    default:
      break;
  }
}

void addLegend(Scene& scene, QRectF line) {
  // The marks that are always there come first, so that the others do not move them.
  static constexpr std::array kOrder{Term::differs,
                                     Term::followed,
                                     Term::isr,
                                     Term::leader,
                                     Term::in_sync,
                                     Term::out_of_sync,
                                     Term::shared_available,
                                     Term::shared_held,
                                     Term::shared_done,
                                     Term::shared_archived,
                                     Term::shared_archiving,
                                     Term::committed,
                                     Term::unknown,
                                     Term::uncommitted,
                                     Term::above_high_watermark,
                                     Term::lost,
                                     Term::duplicate,
                                     Term::reordered,
                                     Term::alone,
                                     Term::replacement,
                                     Term::missing,
                                     Term::divergent,
                                     Term::waiting,
                                     Term::compacted,
                                     Term::deleted,
                                     Term::position,
                                     Term::group_offset};
  Picture& picture = scene.picture;
  const Picture::Scope scope(picture);
  QRectF all;
  for (const Term term : kOrder) {
    // Two terms share one mark, and uncommitted records are above the high watermark too.
    if (!scene.terms.contains(term) || (term == Term::uncommitted && scene.terms.contains(Term::above_high_watermark))) continue;
    const QString text = term == Term::isr ? CanvasText::tr("ISR (in-sync replicas)") : termText(term);
    const double sign = term >= Term::waiting && term < Term::shared_available ? 12 : 22;
    const double width = sign + 6 + scene.fonts().width(FontRole::control, text);
    if (width > line.width()) break;
    QRectF entry = takeLeft(line, width + 16);
    all |= entry;
    addTermSign(picture, term, centered(takeLeft(entry, sign).center(), sign, 14));
    // The ISR's sign has a colour that is in use.
    if (const auto isr =
            std::ranges::find_if(picture.shapes, [](const Shape& shape) { return shape.subject.term == Term::isr && shape.edge; });
        term == Term::isr) {
      picture.shapes.back().fill = isr->fill;
      picture.shapes.back().edge = isr->edge;
    }
    picture.subject = {term};
    picture.words({text}, {FontRole::control}, Tone::text_dim, entry.adjusted(6, 0, 0, 0));
  }
  scene.legend = all;
}

}  // namespace hw::ui::canvas
