#include "ui/canvas/layout/cell_layout.h"

#include <algorithm>
#include <cmath>

#include "ui/canvas/layout/difference_words.h"
#include "ui/canvas/layout/text_line.h"

namespace hw::ui::canvas {

namespace {

// Narrow cells keep their room for words.
double padOf(const QRectF& cell) { return std::clamp(cell.width() * 0.05, 4.0, 8.0); }

Icon stateIcon(ReplicaState s) {
  switch (s) {
    case ReplicaState::leader: return Icon::crown;
    case ReplicaState::in_sync: return Icon::tick;
    case ReplicaState::out_of_sync: return Icon::warning;
    case ReplicaState::offline: return Icon::broken;
    case ReplicaState::unknown: return Icon::question;
  }
  return Icon::circle;
}

/// A low cell has no room for the line below its log.
bool hasBottomLine(const QRectF& cell, const Fonts& f) { return cell.height() >= 2 * f.height(FontRole::small) + 22; }

Tone stateTone(const CellLayout& c, const api::ReplicaView& r) {
  if (givesNoAnswer(r)) return Tone::text_on_accent;
  return explain::holds_up_commits(r.status()) ? Tone::trouble : replicaTone(c.state);
}

void placeBand(CellLayout& out, const api::ReplicaView& r, const QRectF& band) {
  out.band_tone = givesNoAnswer(r) ? Tone::loss : out.state == ReplicaState::leader ? Tone::leader : Tone::trouble;
  if (out.band_tone != Tone::trouble || out.lagging || out.state == ReplicaState::out_of_sync) out.band = band;
}

/// A leader keeps its crown until another is elected, dead or not.
void placeStateSign(CellLayout& out, const api::ReplicaView& r, const QRectF& where) {
  const bool no_answer = givesNoAnswer(r);
  out.glyphs.push_back({no_answer || r.stale_leader ? Icon::crown : out.lagging ? Icon::hourglass : stateIcon(out.state), where, stateTone(out, r)});
}

QStringList endTexts(const api::ReplicaView& r) {
  const QString leo = offsetText(r.leo.v), epoch = QStringLiteral("e%1").arg(r.last_epoch.v);
  QStringList out;
  if (r.last_epoch.v >= 0) out << CanvasText::tr("LEO %1").arg(leo) + QStringLiteral("  ") + epoch;
  out << CanvasText::tr("LEO %1").arg(leo) << leo << offsetEndText(r.leo.v);
  return out;
}

// The longest pair of texts that fits in one line wins; the state comes before the log end.
void placeTopLine(CellLayout& out, const api::ReplicaView& r, const Fonts& f, double x, double right, double y, double h, const CellNote& note) {
  const FontRole role = out.band.isEmpty() ? FontRole::small : FontRole::small_bold;
  const QStringList states = cellStateTexts(r, note, out.gap_label.text.isEmpty()), ends = note.details ? endTexts(r) : QStringList();
  const Tone tone = stateTone(out, r);
  for (const QString& s : states) {
    for (const QString& e : ends) {
      if (f.width(role, s) + 10 + f.width(FontRole::mono, e) > right - x) continue;
      out.texts.push_back(textAt(f, role, tone, s, x, y, right - x, h));
      out.texts.push_back(textEndingAt(f, FontRole::mono, out.band.isEmpty() ? Tone::text_dim : tone, e, right, y, right - x, h));
      return;
    }
    // Where not even the shortest form has room, the glyph says it; half a word would say nothing.
    if (f.width(role, s) > right - x) continue;
    out.texts.push_back(textAt(f, role, tone, s, x, y, right - x, h));
    return;
  }
}

struct Badge {
  QString text;
  Tone tone;
  Icon icon;
};

std::vector<Badge> badgesOf(const api::PartitionView& p, const api::ReplicaView& r) {
  std::vector<Badge> out;
  if (r.frozen) out.push_back({CanvasText::tr("frozen"), Tone::packet_fetch, Icon::snowflake});
  if (r.slow.us > 0) out.push_back({QStringLiteral("+") + durationText(r.slow), Tone::trouble, Icon::hourglass});
  if (r.adding) out.push_back({CanvasText::tr("adding"), Tone::adding, Icon::plus});
  if (r.removing) out.push_back({CanvasText::tr("removing"), Tone::adding, Icon::cross});
  if (r.in_elr) out.push_back({CanvasText::tr("ELR"), Tone::notice, Icon::diamond});
  if (p.recovering && r.leader) out.push_back({CanvasText::tr("unclean"), Tone::loss, Icon::warning});
  return out;
}

// As many of the words as fit; the sign alone where none does. Returns where what comes next begins.
double placeDifference(CellLayout& out, std::uint8_t differs, const Fonts& f, double x, double right, double y, double h) {
  if (differs == 0) return x;
  out.glyphs.push_back({Icon::differs, QRectF(x, y + 1, h - 2, h - 2), Tone::differs});
  x += h + 2;
  QStringList words = differenceWords(differs);
  const FontRole role = (differs & ~differs::quiet) != 0 ? FontRole::small_bold : FontRole::small;
  for (; !words.isEmpty(); words.removeLast()) {
    const QString text = words.join(QStringLiteral(" · "));
    if (f.width(role, text) > right - x) continue;
    out.texts.push_back(textAt(f, role, Tone::differs, text, x, y, right - x, h));
    return out.texts.back().rect.right() + 8;
  }
  return x + 4;
}

// Left: badges. Right: divergent.
void placeBottomLine(CellLayout& out, const api::PartitionView& p, const api::ReplicaView& r, const Fonts& f, double x, double right,
                     double y, double h, std::uint8_t differs) {
  if (r.divergent_from.v >= 0 && r.leo.v > r.divergent_from.v) {
    const QString n = countText(r.leo.v - r.divergent_from.v);
    TextBox box = textEndingAt(f, FontRole::small_bold, Tone::divergent, CanvasText::tr("%1 divergent").arg(n), right, y,
                               right - x, h);
    right = box.rect.left() - 8;
    out.texts.push_back(box);
  }
  x = placeDifference(out, differs, f, x, right, y, h);
  if (r.leader && p.last_stable.v >= 0) {
    const QString text = CanvasText::tr("LSO %1").arg(offsetText(p.last_stable.v));
    if (x + f.width(FontRole::mono, text) < right) {
      out.texts.push_back(textAt(f, FontRole::mono, Tone::notice, text, x, y + 2, right - x, h));
      x = out.texts.back().rect.right() + 8;
    }
  }
  for (const Badge& b : badgesOf(p, r)) {
    const double w = h + 3 + f.width(FontRole::small, b.text);
    if (x + w > right) break;
    out.glyphs.push_back({b.icon, QRectF(x, y + 1, h - 2, h - 2), b.tone});
    out.texts.push_back(textAt(f, FontRole::small, b.tone, b.text, x + h + 2, y, right - x, h));
    x = out.texts.back().rect.right() + 8;
  }
}

/// A line of the cell without the room of what is already on it.
TextLine restOfLine(CellLayout& out, const Fonts& f, double y, double h) {
  const QRectF line(out.rect.left() + padOf(out.rect), y, out.rect.width() - 2 * padOf(out.rect), h);
  TextLine rest(f, line, out.texts);
  const auto reserve = [&](const QRectF& taken) {
    if (taken.intersects(line.adjusted(0, 1, 0, -1))) rest.reserve(taken.left() - 6, taken.right() + 6);
  };
  for (const TextBox& t : out.texts) reserve(t.rect);
  for (const Glyph& g : out.glyphs) reserve(g.rect);
  return rest;
}

QStringList highWatermarkTexts(std::int64_t offset) {
  return {CanvasText::tr("HW %1").arg(offsetText(offset)), CanvasText::tr("HW %1").arg(offsetEndText(offset))};
}

QStringList keptTexts(const api::PartitionView& p, const api::ReplicaView& r, const api::LogLandmarks& marks) {
  if (r.leo.v < 0 || r.log_start.v < 0 || r.dir_offline) return {};
  const QString end = CanvasText::tr("log end %1").arg(offsetText(r.leo.v));
  // Compaction leaves fewer records than offsets.
  if (p.compacted > 0) return {end};
  const std::int64_t kept = r.leo - r.log_start;
  QStringList forms{CanvasText::tr("keeps %1 record(s)", nullptr, pluralOf(kept)).arg(countText(kept)), end};
  if (r.divergent_from.v < 0 && r.leo.v < marks.leader_end)
    forms.prepend(CanvasText::tr("keeps %1 of %2 records").arg(countText(kept), countText(marks.leader_end - r.log_start.v)));
  return forms;
}

const api::RecordCell* recordInTail(const api::ReplicaView& r, std::int64_t offset) {
  const auto it = std::partition_point(r.tail.begin(), r.tail.end(), [offset](const api::RecordCell& c) { return c.offset.v < offset; });
  return it != r.tail.end() && it->offset.v == offset ? &*it : nullptr;
}

/// A replica's tail has only its newest records. Older ones can be in the tail of a follower that is behind.
void describeRecords(LogLayout& log, const api::PartitionView& p, const api::ReplicaView& r, const Fonts& f) {
  for (RecordBox& box : log.boxes) {
    if (box.count > 1 || box.look == RecordBox::Look::deleted) continue;
    const api::RecordCell* record = recordInTail(r, box.offset);
    for (auto other = p.replicas.begin(); !record && other != p.replicas.end(); ++other)
      if (const api::RecordCell* same = recordInTail(*other, box.offset); same && same->epoch.v == box.epoch) record = same;
    if (record) describeRecord(box, *record, f);
  }
}

void placeLog(CellLayout& out, const api::PartitionView& p, const api::ReplicaView& r, const QRectF& bar, const OffsetScale& scale, const Fonts& f,
              const CellNote& note) {
  const api::LogLandmarks& marks = scale.landmarks;
  out.log = layoutLog(r, scale, bar, scale.details ? note.alone_from : -1, f);
  describeRecords(out.log, p, r, f);
  const auto x = [&](std::int64_t offset) { return offset < 0 ? -1 : std::round(bar.left() + scale.axis.x(offset)); };
  const bool reference = p.replicas[marks.reference].broker == r.broker;
  // A follower learns the high watermark with its next fetch, which only the details show.
  const bool follows = out.state != ReplicaState::offline && (marks.leader_runs || r.leo.v >= marks.high_watermark);
  if (reference || follows) out.hw_x = x(note.details && !reference ? r.hw.v : marks.high_watermark);
  if (reference)
    for (const api::GroupOffsets& g : marks.groups) out.groups.push_back({x(g.position.v), x(g.group_offset.v)});
  const bool troubled = explain::holds_up_commits(r.status()) || (r.online && !r.in_isr);
  const std::optional<FontRole> fitting = countFont(out.log.gap.height(), f);
  if (!troubled || !fitting) return;
  const QString text = CanvasText::tr("%1 behind").arg(countText(out.log.missing));
  const QRectF gap = out.log.gap;
  const FontRole font = fitting == FontRole::tiny || f.width(FontRole::small_bold, text) + 9 > gap.width() ? FontRole::tiny : FontRole::small_bold;
  const double w = std::ceil(f.width(font, text)), h = std::min(bar.height(), f.height(font));
  if (w + 4 <= gap.width()) out.gap_label = {QRectF(gap.center().x() - w / 2, bar.center().y() - h / 2, w, h), text, font, Tone::trouble};
}

constexpr double kPlainRecordHeight = 19;
double numberedHeight(const Fonts& f) { return 2 * f.height(FontRole::mono_tiny) + 2; }
double numberedWidth(const Fonts& f) { return 120 * f.scale(); }

void layoutCompact(CellLayout& out, const api::ReplicaView& r, const Fonts& f, bool details, std::int64_t high_watermark) {
  const QRectF c = out.rect;
  const double side = std::min(13.0 * f.scale(), c.height() - 4);
  const QRectF sign(c.left() + 5, c.center().y() - side / 2, side, side);
  placeBand(out, r, QRectF(c.left(), c.top(), side + 8, c.height()));
  placeStateSign(out, r, sign);
  if (!details && high_watermark < 0) return;
  const QString offset = details ? offsetText(r.leo.v) : f.first(FontRole::mono_tiny, highWatermarkTexts(high_watermark), f.width(FontRole::mono_tiny, QStringLiteral("0,000,000")));
  const double w = f.width(FontRole::mono_tiny, offset);
  if (c.width() > 150 && w < f.width(FontRole::mono_tiny, QStringLiteral("00,000,000"))
      && c.height() >= f.height(FontRole::mono_tiny))
    out.texts.push_back(textEndingAt(f, FontRole::mono_tiny, details ? Tone::text_dim : Tone::high_watermark, offset, c.right() - 6, c.top(), w + 2, c.height()));
}

}  // namespace

QRectF barRect(const QRectF& c, Level level, const Fonts& f) {
  if (level == Level::compact) {
    const double side = std::min(13.0 * f.scale(), c.height() - 4);
    const double right = c.width() > 150 ? f.width(FontRole::mono_tiny, QStringLiteral("0,000,000")) + 12 : 6;
    return {c.left() + side + 10, c.top() + c.height() * 0.28, std::max(0.0, c.width() - side - 10 - right), c.height() * 0.44};
  }
  // The lowest cells give up some of their margins, so that a fold can still show its size.
  const double margin = c.height() < f.height(FontRole::small) + 22 ? 5 : 6;
  const double top = f.height(FontRole::small) + (hasBottomLine(c, f) ? 9 : margin), bottom = hasBottomLine(c, f) ? f.height(FontRole::small) + 5 : 2 * margin - 6;
  const double pad = padOf(c);
  const double width = c.width() - 2 * pad, room = std::max(5.0, c.height() - top - bottom);
  // A record is never much taller than wide, so a tall cell has numbered records and some space around them.
  const bool numbered = room >= numberedHeight(f) && width >= numberedWidth(f);
  const double height = std::floor(std::min(room, (!numbered ? kPlainRecordHeight : level == Level::close ? 72 : 52) * f.scale()));
  return {c.left() + pad, std::round(c.top() + top + (room - height) / 2), width, height};
}

OffsetScale offsetScale(const api::PartitionView& p, const QRectF& cell, Level level, const Fonts& f, std::vector<api::GroupOffsets> groups, bool details) {
  const QRectF bar = barRect(cell, level, f);
  OffsetScale s;
  s.landmarks = api::landmarks_of(p, std::move(groups));
  s.details = details;
  if (!details) s.landmarks.groups.clear();
  s.numbered = level != Level::compact && bar.height() >= std::floor(numberedHeight(f));
  api::AxisRequest request = api::axis_request_of(p, s.landmarks);
  // A snapshot has only the records before each log end.
  request.opens_after = false;
  request.width = bar.width();
  request.record_width = level == Level::compact ? 5 : std::round(std::clamp(bar.width() / 18, 7.0, 14.0 * f.scale()));
  const QString widest_fold = s.landmarks.end < 1000 ? QStringLiteral("+000") : QStringLiteral("+000k");
  request.fold_width = level == Level::compact ? 12 : std::ceil(f.width(FontRole::small, widest_fold)) + 8;
  // A wide fold leaves a few single records at the end of the log.
  if (!details) request.fold_width = std::floor(bar.width() * 0.4);
  const double typed = level == Level::compact ? 0 : std::min(typedRecordWidth(p, f), std::floor(bar.width() / 3.5));
  if (typed > request.record_width) {
    request.record_width = typed;
    if (!details) request.fold_width = std::floor(bar.width() / 8);
  }
  if (s.numbered) {
    api::AxisRequest large = request;
    const double wide = level == Level::close ? std::clamp(bar.width() / 9, 40 * f.scale(), 74 * f.scale()) : std::min(bar.width() / 11, 38 * f.scale());
    large.record_width = std::max({std::floor(wide), typed, numberedRecordWidth(s.landmarks.end, FontRole::mono_tiny, f)});
    large.fold_width = std::max(details ? request.fold_width + 4 : 0, std::min(std::floor(bar.width() / 5.5), 84 * f.scale()));
    s.axis = api::OffsetAxis(large);
    // With too many landmarks for numbered records, the cell has small ones.
    s.numbered = s.axis.record_width() == large.record_width;
  }
  if (!s.numbered) s.axis = api::OffsetAxis(request);
  return s;
}

CellLayout layoutCell(const api::PartitionView& p, const api::ReplicaView& r, const QRectF& cell, Level level,
                      const OffsetScale& scale, const Fonts& f, std::uint8_t differs, const CellNote& note) {
  CellLayout out;
  out.lagging = note.lagging;
  out.details = scale.details;
  out.rect = cell;
  out.state = replicaState(r);
  QRectF bar = barRect(cell, level, f);
  if (const double spare = std::floor((bar.height() - kPlainRecordHeight * f.scale()) / 2); spare > 0 && !scale.numbered) bar.adjust(0, spare, 0, -spare);
  placeLog(out, p, r, bar, scale, f, note);
  if (level == Level::compact) {
    layoutCompact(out, r, f, note.details, p.replicas[scale.landmarks.reference].broker == r.broker ? scale.landmarks.high_watermark : -1);
    return out;
  }
  const double line = f.height(FontRole::small);
  const double y = cell.top() + (hasBottomLine(cell, f) ? 3 : 2);
  placeBand(out, r, QRectF(cell.topLeft(), QPointF(cell.right(), 2 * y + line - cell.top())));
  const double pad = padOf(cell);
  double x = cell.left() + pad;
  const double side = line - 2;
  placeStateSign(out, r, QRectF(x, y + 1, side, side));
  x += side + (cell.width() < 90 ? 3 : 5);
  const api::LogLandmarks& marks = scale.landmarks;
  const bool reference = p.replicas[marks.reference].broker == r.broker, two_lines = hasBottomLine(cell, f);
  QStringList hw;
  if (out.hw_x >= 0 && (reference || (note.details && two_lines))) hw = highWatermarkTexts(reference ? marks.high_watermark : r.hw.v);
  // In a low cell, the high watermark takes its room from the state.
  const double hw_width = hw.isEmpty() || two_lines ? 0 : f.width(FontRole::small_bold, hw.front()) + 10;
  // If that would be too much, the log end offset of the details still leaves room for the label without its number.
  const double bare_width = note.details ? f.width(FontRole::small_bold, CanvasText::tr("HW")) + 10 : 0;
  placeTopLine(out, r, f, x, cell.right() - pad - (hw_width < cell.width() * 0.4 ? hw_width : bare_width), y, line, note);
  const bool has_state = !out.texts.empty();
  const double free_end = out.texts.size() > 1 ? out.texts.back().rect.left() - 6 : cell.right() - pad;
  const double bottom_y = cell.bottom() - line - 2;
  if (two_lines) {
    placeBottomLine(out, p, r, f, cell.left() + pad, cell.right() - pad, bottom_y, line, differs);
    // In a tall cell, the label has a line of its own, next to the log.
    const double hw_y = bar.bottom() + 6 + line <= bottom_y ? bar.bottom() + 6 : bottom_y + 1;
    restOfLine(out, f, hw_y, line).place({hw, FontRole::small_bold, Tone::high_watermark, out.hw_x, 0.5, 24});
    if (const double end_y = bar.top() - line - 4; end_y >= y + line + 6 && r.leo.v >= 0)
      restOfLine(out, f, end_y, line).place({{CanvasText::tr("log end %1").arg(offsetText(r.leo.v))}, FontRole::small, Tone::text_dim, bar.left() + scale.axis.x(r.leo.v), 1});
  }
  const bool on_solid = givesNoAnswer(r);
  const Tone hw_tone = on_solid ? Tone::text_on_accent : Tone::high_watermark;
  QStringList counts;
  if (const std::int64_t n = r.leo.v - note.alone_from; note.alone_from >= 0) {
    counts = {CanvasText::tr("%1 record(s) only here", nullptr, pluralOf(n)).arg(countText(n)), CanvasText::tr("%1 only here").arg(countText(n))};
  } else if (const std::int64_t waiting = r.leo.v - marks.high_watermark; r.leader && marks.high_watermark >= 0 && note.commits_wait && waiting > 0) {
    counts = {(cell.width() >= 250 * f.scale() && !knowsItsHighWatermarkLate(r) ? CanvasText::tr("%1 uncommitted") : CanvasText::tr("%1 above HW")).arg(countText(waiting)),
              CanvasText::tr("%1 > HW").arg(countText(waiting))};
  }
  if (const double from = has_state ? out.texts.front().rect.right() + std::max(6.0, hw_width + 4) : free_end; from < free_end) {
    const Tone tone = on_solid ? Tone::text_on_accent : note.alone_from >= 0 ? Tone::loss : Tone::trouble;
    TextLine(f, QRectF(from, y, free_end - from, line), out.texts).place({counts, FontRole::small_bold, tone, free_end, 1});
  }
  TextLine top = restOfLine(out, f, y, line);
  if (!two_lines && !hw.isEmpty() && top.place({hw, FontRole::small_bold, hw_tone, out.hw_x, 0.5}) < 0) {
    // A narrow cell has the label on its committed records, or else without its number.
    const QString text = f.first(FontRole::tiny, hw, out.hw_x - bar.left() - 6);
    if (f.width(FontRole::tiny, text) + 6 <= out.hw_x - bar.left() && out.gap_label.text.isEmpty())
      out.gap_label = textAt(f, FontRole::tiny, Tone::text, text, bar.left() + 3, bar.top(), bar.width(), bar.height());
    else top.place({{CanvasText::tr("HW")}, FontRole::small_bold, hw_tone, out.hw_x, 0.5});
  }
  if (note.alone_from < 0 && out.state == ReplicaState::offline && !note.details && !on_solid) top.place({keptTexts(p, r, marks), FontRole::small, Tone::text_dim, cell.right(), 1});
  return out;
}

}  // namespace hw::ui::canvas
