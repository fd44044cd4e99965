#include "ui/canvas/layout/records_shares.h"

#include <QStringList>
#include <algorithm>

#include "ui/canvas/layout/records_layout.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {

namespace {

using api::Shared;

struct SharedWords {
  Icon icon;
  Tone tone;
  bool full;
  QString long_text, text;  // whichever has room
};

QString memberOf(const api::SharedRun& run) { return run.member.empty() ? CanvasText::tr("a member") : QString::fromStdString(run.member); }

SharedWords wordsOfRun(const api::SharedRun& run) {
  switch (run.state) {
    case Shared::held: {
      // The first time is nothing to tell.
      const QString member = memberOf(run), times = run.deliveries > 1 ? QStringLiteral(" ×%1").arg(run.deliveries) : QString();
      return {Icon::hourglass, Tone::packet_consume, true, CanvasText::tr("acquired by %1").arg(member) + times, member + times};
    }
    case Shared::acknowledged: return {Icon::tick, Tone::good, false, CanvasText::tr("acknowledged"), CanvasText::tr("done")};
    case Shared::archiving: return {Icon::swap, Tone::trouble, false, CanvasText::tr("dead letter pending"), CanvasText::tr("archiving")};
    case Shared::archived: return {Icon::cross, Tone::loss, false, CanvasText::tr("archived"), CanvasText::tr("archived")};
    case Shared::available: break;
  }
  if (run.deliveries == 0) return {Icon::ring, Tone::text_dim, false, CanvasText::tr("available"), {}};
  return {Icon::ring, Tone::text, false, CanvasText::tr("available again, delivered ×%1").arg(run.deliveries), CanvasText::tr("retry")};
}

SharedBox boxOf(const SharedWords& words, std::int64_t first, std::int64_t end, const LogScale& k, const QRectF& lane, const Fonts& f) {
  const double gap = k.axis.record_width() >= 16 ? 3 : 1, x = k.x(first) + gap / 2;
  SharedBox box{QRectF(x, lane.top(), std::max(1.0, k.x(end) - gap / 2 - x), lane.height()), words.icon, words.tone, words.full, {}, {}};
  const double side = std::min(10 * f.scale(), lane.height() - 4), h = f.height(FontRole::small);
  if (box.rect.width() < side + 2) return box;
  const Tone ink = words.full ? Tone::text_on_accent : words.tone;
  for (const QString& text : {words.long_text, words.text}) {
    const double w = f.width(FontRole::small, text) + 1;
    if (text.isEmpty() || side + 3 + w + 6 > box.rect.width()) continue;
    const double left = box.rect.center().x() - (side + 3 + w) / 2;
    box.sign = QRectF(left, lane.center().y() - side / 2, side, side);
    box.text = textAt(f, FontRole::small, ink, text, box.sign.right() + 3, lane.center().y() - h / 2, w + 2, h);
    return box;
  }
  // Who holds it says more than a sign.
  if (const double w = f.width(FontRole::small, words.text) + 1; words.full && w + 3 <= box.rect.width())
    box.text = textAt(f, FontRole::small, ink, words.text, box.rect.center().x() - w / 2, lane.center().y() - h / 2, w + 2, h);
  else
    box.sign = QRectF(box.rect.center().x() - side / 2, lane.center().y() - side / 2, side, side);
  return box;
}

SharesRow rowOfShares(const api::ShareGroupView& g, int index, Offset readable, const LogScale& k, const QRectF& rect, const Fonts& f) {
  SharesRow row;
  row.index = index;
  row.rect = rect;
  row.lane = QRectF(k.left, rect.top() + 1, k.right - k.left, rect.height() - 2);
  const double left = rect.left() + 8, room = k.left - 16 - left;
  row.texts.push_back(textAt(f, FontRole::small_bold, Tone::text, CanvasText::tr("group %1").arg(QString::fromStdString(g.group)), left, rect.top(), room, rect.height()));
  const double after = row.texts.back().rect.right() + 8;
  const QString start = CanvasText::tr("start offset %1").arg(offsetText(g.start.v));
  if (after + f.width(FontRole::small, start) <= left + room)
    row.texts.push_back(textAt(f, FontRole::small, Tone::text_dim, start, after, rect.top(), left + room - after, rect.height()));
  row.start_x = g.start.v < 0 ? -1 : k.x(g.start.v);
  if (const std::int64_t first = std::max<std::int64_t>(0, k.landmarks.start); g.start.v > first)
    row.boxes.push_back(boxOf({Icon::tick, Tone::good, false, CanvasText::tr("done"), {}}, first, g.start.v, k, row.lane, f));
  for (const api::SharedRun& run : g.runs) row.boxes.push_back(boxOf(wordsOfRun(run), run.first.v, run.last.v + 1, k, row.lane, f));
  if (readable > g.next) row.boxes.push_back(boxOf(wordsOfRun({}), g.next.v, readable.v, k, row.lane, f));
  return row;
}

QString deliveriesText(const api::ShareGroupView& g, const api::SharedRun& run) {
  return run.deliveries == 0 ? QString() : CanvasText::tr("delivery %1 of %2").arg(run.deliveries).arg(g.deliveries_max);
}

QString stateText(const api::ShareGroupView& g, const api::SharedRun& run) {
  const QString times = deliveriesText(g, run);
  switch (run.state) {
    case Shared::held: return CanvasText::tr("acquired by %1, %2").arg(memberOf(run), times);
    case Shared::acknowledged: return CanvasText::tr("acknowledged");
    case Shared::archiving: return CanvasText::tr("archiving: waiting for the dead letter to be written to %1").arg(QString::fromStdString(g.letters_topic));
    case Shared::archived: return CanvasText::tr("archived: will not be redelivered");
    case Shared::available: break;
  }
  return times.isEmpty() ? CanvasText::tr("available") : CanvasText::tr("available again after %1").arg(times);
}

}  // namespace

std::vector<SharesRow> layoutShares(const api::RecordsView& seen, Offset readable, const LogScale& scale, const QRectF& area, double y, double room, const Fonts& f) {
  std::vector<SharesRow> rows;
  const double h = std::max(20 * f.scale(), f.height(FontRole::small) + 4), step = h + 4;
  for (std::size_t i = 0; i < seen.shares.size() && step * static_cast<double>(i + 1) <= std::max(room, step); ++i)
    rows.push_back(rowOfShares(seen.shares[i], static_cast<int>(i), readable, scale, QRectF(area.left(), y + 4 + step * static_cast<double>(i), area.width(), h), f));
  return rows;
}

SharedBox sharedSign(Shared state, const QRectF& rect) {
  api::SharedRun run;
  run.state = state;
  const SharedWords words = wordsOfRun(run);
  return {rect, words.icon, words.tone, words.full, QRectF(rect.center() - QPointF(4.5, 4.5), QSizeF(9, 9)), {}};
}

QString sharesSentence(const api::ShareGroupView& g) {
  QString out = CanvasText::tr("Share group %1: start offset %2").arg(QString::fromStdString(g.group), offsetText(g.start.v));
  for (const api::SharedRun& run : g.runs) {
    const QString which = run.first == run.last ? offsetText(run.first.v) : CanvasText::tr("%1 to %2").arg(offsetText(run.first.v), offsetText(run.last.v));
    out = CanvasText::tr("%1; %2").arg(out, CanvasText::tr("%1 %2").arg(which, stateText(g, run)));
  }
  return out;
}

QString sharedLine(const api::ShareGroupView& g, Offset record) {
  QString state;
  if (record < g.start) state = CanvasText::tr("done (below the start offset)");
  else if (record >= g.next) state = CanvasText::tr("not delivered yet");
  for (const api::SharedRun& run : g.runs)
    if (run.first <= record && record <= run.last) state = stateText(g, run);
  return state.isEmpty() ? QString() : CanvasText::tr("group %1: %2").arg(QString::fromStdString(g.group), state);
}

}  // namespace hw::ui::canvas
