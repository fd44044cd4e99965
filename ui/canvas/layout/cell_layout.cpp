#include "ui/canvas/layout/cell_layout.h"

#include <algorithm>
#include <array>
#include <cmath>

#include "core/base/search.h"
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

Tone stateTone(const CellLayout& c, const api::ReplicaView& r) {
  if (givesNoAnswer(r)) return Tone::loss;
  if (c.state == ReplicaState::in_sync && !c.lagging) return Tone::text_dim;
  return c.lagging ? Tone::trouble : replicaTone(c.state);
}

CellGround groundOf(const CellLayout& c, const api::ReplicaView& r) {
  if (givesNoAnswer(r)) return CellGround::unreachable_leader;
  if (c.state == ReplicaState::leader) return CellGround::leader;
  if (c.state == ReplicaState::offline) return CellGround::offline;
  return c.lagging || c.state == ReplicaState::out_of_sync ? CellGround::trouble : CellGround::plain;
}

/// A leader keeps its crown until another is elected, dead or not.
Icon stateSign(const CellLayout& c, const api::ReplicaView& r) {
  return givesNoAnswer(r) || r.stale_leader ? Icon::crown : c.lagging ? Icon::hourglass : stateIcon(c.state);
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
  const FontRole role =
      out.ground == CellGround::plain || out.ground == CellGround::offline ? FontRole::small : FontRole::small_bold;
  const QStringList states = cellStateTexts(r, note), ends = endTexts(r);
  const Tone tone = stateTone(out, r);
  for (const QString& s : states) {
    for (const QString& e : ends) {
      if (f.width(role, s) + 10 + f.width(FontRole::mono, e) > right - x) continue;
      out.texts.push_back(textAt(f, role, tone, s, x, y, right - x, h));
      out.texts.push_back(textEndingAt(f, FontRole::mono, Tone::text_dim, e, right, y, right - x, h));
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

/// The role is named beside the log only if that leaves this width, which holds two tiles with the longest offsets.
constexpr double kLaneBesideRoleMin = 76;

/// A lane without room for two tiles has one count: the newest offset, or the records that the replica lacks.
void reduceToCount(CellLayout& out, const api::ReplicaView& r, const Fonts& f) {
  LogLayout& log = out.log;
  RecordBox box = log.boxes.empty() ? RecordBox{} : log.boxes.back();
  box = {.rect = log.lane.adjusted(0, 0, -2, 0),
         .offset = r.leo.v - 1,
         .look = box.look,
         .epoch = box.epoch,
         .number_font = FontRole::tiny};
  const bool is_behind = log.missing > 0 && r.status() != api::ReplicaStatus::in_sync;
  if (is_behind) box.look = RecordBox::Look::missing;
  const QString last_digits = QChar(0x2026) + QString::number(box.offset).right(2);
  const QStringList forms = is_behind ? QStringList{kMinusSign + countText(log.missing), QString(kMinusSign)}
                                      : QStringList{QString::number(box.offset), offsetEndText(box.offset), last_digits};
  if (box.rect.height() > f.font(FontRole::tiny).pixelSize()) box.number = f.fitting(FontRole::tiny, forms, box.rect.width() - 1);
  const bool is_empty = log.boxes.empty();
  log = {.lane = log.lane, .missing = log.missing};
  if (is_behind || !is_empty) (is_behind ? log.empty_slots : log.boxes).push_back(box);
  if (out.hw_x >= 0) out.hw_x = box.look == RecordBox::Look::committed || is_behind ? log.lane.right() + 1 : log.lane.left();
  out.groups.clear();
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
  const double least = std::min(2.4 * numberedRecordWidth(marks.end, FontRole::tiny, f), kLaneBesideRoleMin * f.scale());
  if (bar.width() < least) reduceToCount(out, r, f);
}

/// The room for the longest role and state, so that all logs start at the same place.
double roleWidth(const Fonts& f) {
  const double leader = f.height(FontRole::small) + 1 + f.width(FontRole::body_bold, CanvasText::tr("Leader"));
  return std::ceil(std::max({leader, f.width(FontRole::body, CanvasText::tr("Follower")),
                             f.width(FontRole::tiny, CanvasText::tr("Unreachable"))})) + 4;
}

/// Returns the count that explains why the high watermark matters now, longest form first.
QStringList countTexts(const api::ReplicaView& r, const api::LogLandmarks& marks, const CellNote& note, bool is_wide) {
  if (const std::int64_t n = r.leo.v - note.alone_from; note.alone_from >= 0)
    return {CanvasText::tr("%1 record(s) only here", nullptr, pluralOf(n)).arg(countText(n)),
            CanvasText::tr("%1 only here").arg(countText(n))};
  const std::int64_t waiting = r.leo.v - marks.high_watermark;
  if (!r.leader || marks.high_watermark < 0 || !note.commits_wait || waiting <= 0) return {};
  const QString form = is_wide && !knowsItsHighWatermarkLate(r) ? CanvasText::tr("%1 uncommitted") : CanvasText::tr("%1 above HW");
  return {form.arg(countText(waiting)), CanvasText::tr("%1 > HW").arg(countText(waiting))};
}

/// The line above the log with the details: the whole state, the log end offset and the high watermark.
void placeDetails(CellLayout& out, const api::PartitionView& p, const api::ReplicaView& r, const CellFrame& frame,
                  const api::LogLandmarks& marks, const Fonts& f, const CellNote& note) {
  const double line = frame.role.height(), y = frame.role.top();
  out.glyphs.push_back({stateSign(out, r), QRectF(frame.role.left(), y + 1, line - 2, line - 2), stateTone(out, r)});
  const bool reference = p.replicas[marks.reference].broker == r.broker, has_foot = !frame.foot.isEmpty();
  QStringList hw;
  if (out.hw_x >= 0 && (reference || has_foot)) hw = highWatermarkTexts(reference ? marks.high_watermark : r.hw.v);
  // In a low cell, the high watermark takes its room from the state, unless the leader is new.
  // If that is too much, it is only named.
  double hw_width = hw.isEmpty() || has_foot || note.leader_change ? 0 : f.width(FontRole::small_bold, hw.front()) + 10;
  if (hw_width >= out.rect.width() * 0.4) hw_width = f.width(FontRole::small_bold, CanvasText::tr("HW")) + 10;
  placeTopLine(out, r, f, frame.role.left() + line + 2, frame.role.right() - hw_width, y, line, note);
  if (!hw.isEmpty()) hw << CanvasText::tr("HW");
  if (has_foot)
    restOfLine(out, f, frame.foot.top(), line).place({hw, FontRole::small_bold, Tone::high_watermark, out.hw_x, 0.5, 24});
  TextLine top = restOfLine(out, f, y, line);
  if (!has_foot) top.place({hw, FontRole::small_bold, Tone::high_watermark, out.hw_x, 0.5});
  const QStringList counts = countTexts(r, marks, note, out.rect.width() >= 250 * f.scale());
  top.place({counts, FontRole::small_bold, note.alone_from >= 0 ? Tone::loss : Tone::trouble, out.rect.center().x(), 0.5});
  if (counts.isEmpty() && out.state == ReplicaState::offline && !givesNoAnswer(r))
    top.place({keptTexts(p, r, marks), FontRole::small, Tone::text_dim, out.rect.center().x(), 0.5});
}

}  // namespace

CellFrame cellFrame(const QRectF& cell, Level level, bool details, const Fonts& f) {
  const double line = std::ceil(f.height(FontRole::small)), pad = std::round(cell.width() < 70 ? 3 : padOf(cell));
  const QRectF inner = cell.adjusted(pad, 2, -pad, -3);
  const double role = roleWidth(f);
  const bool is_wide = inner.width() >= role + kLaneBesideRoleMin * f.scale();
  CellFrame out;
  out.is_stacked = inner.height() >= line + 10 && (details || !is_wide || inner.height() >= 2 * line + 52 * f.scale());
  out.names_role = out.is_stacked || is_wide;
  out.role =
      QRectF(inner.topLeft(), out.is_stacked ? QSizeF(inner.width(), line) : QSizeF(is_wide ? role : line - 2, inner.height()));
  QRectF room = out.is_stacked ? inner.adjusted(0, line + 1, 0, details ? -1 : 0) : inner.adjusted(out.role.width(), 1, 0, 0);
  if (room.height() >= (out.is_stacked ? line : 2 * line) + 28 * f.scale()) {
    out.foot = QRectF(inner.left(), inner.bottom() - line, inner.width(), line);
    room.adjust(0, out.is_stacked ? 0 : line, 0, -line);
    if (!out.is_stacked) out.role.adjust(0, line, 0, -line);
  }
  // A tile is about square, unless the cell has room for keys and values.
  const double most = level == Level::close ? 72 : out.is_stacked && room.height() >= 48 * f.scale() ? 40 : 26;
  const double height = std::floor(std::clamp(room.height(), 4.0, most * f.scale()));
  out.lane = QRectF(room.left(), std::round(room.center().y() - height / 2), std::max(0.0, room.width()), height);
  return out;
}

void layoutRole(const Role& role, const QRectF& place, const Fonts& f, std::vector<TextBox>& texts, std::vector<Glyph>& glyphs) {
  const double side = std::min(f.height(FontRole::small) - 3, place.height());
  const bool has_state = !role.words.state.isEmpty();
  const bool has_two_lines = has_state && place.height() >= f.height(FontRole::body) + f.height(FontRole::tiny) - 3;
  const QString word = has_state && !has_two_lines ? role.words.state : role.words.role;
  const double height = std::min(place.height(), f.height(FontRole::body) - 1);
  const double y = std::round(place.center().y() - (height + (has_two_lines ? f.height(FontRole::tiny) - 1 : 0)) / 2);
  const double x = place.left() + (role.sign ? side + 4 : 0);
  const auto fonts = role.sign ? std::array{FontRole::body_bold, FontRole::small_bold, FontRole::tiny}
                               : std::array{FontRole::body, FontRole::small, FontRole::tiny};
  const auto* font = std::ranges::find_if(fonts, [&](FontRole each) {
    return x + f.width(each, word) <= place.right() && f.font(each).pixelSize() < place.height() - 2;
  });
  if (font != fonts.end()) texts.push_back(textAt(f, *font, role.tone, word, x, y, place.width(), height));
  if (role.sign || font == fonts.end())
    glyphs.push_back({role.sign.value_or(role.fallback), QRectF(place.left(), y + (height - side) / 2, side, side), role.tone});
  if (has_two_lines && f.width(FontRole::tiny, role.words.state) <= place.width())
    texts.push_back(textAt(f, FontRole::tiny, role.tone, role.words.state, place.left(), y + height - 1, place.width()));
}

OffsetScale offsetScale(const api::PartitionView& p, const QRectF& cell, Level level, const Fonts& f,
                        std::vector<api::GroupOffsets> groups, bool details) {
  const QRectF lane = cellFrame(cell, level, details, f).lane;
  OffsetScale s;
  s.landmarks = api::landmarks_of(p, std::move(groups));
  s.details = details;
  if (!details) s.landmarks.groups.clear();
  s.numbered = lane.height() >= f.font(FontRole::tiny).pixelSize() + 2;
  api::AxisRequest request = api::axis_request_of(p, s.landmarks);
  // A snapshot has only the records before each log end.
  request.opens_after = false;
  request.width = lane.width();
  const bool is_roomy = lane.width() >= 5 * numberedRecordWidth(s.landmarks.end, FontRole::small, f);
  const double number = numberedRecordWidth(s.landmarks.end, is_roomy ? FontRole::small : FontRole::tiny, f);
  const double square = std::min(lane.height() + 2, (lane.width() - 8) / 6);
  const double typed = std::min(typedRecordWidth(p, f), lane.width() / 2.1);
  request.record_width = std::floor(s.numbered ? std::max({number, square, typed}) : 8);
  request.fold_width =
      std::ceil(f.width(FontRole::small, s.landmarks.end < 1000 ? QStringLiteral("+000") : QStringLiteral("+000k"))) + 8;
  if (!s.numbered || !is_roomy) request.fold_width = std::min(request.fold_width, std::max(request.record_width, lane.width() / 3));
  // The oldest records need no count while every replica has them.
  const bool all_have_them = s.landmarks.start == 0 && s.landmarks.high_watermark > 0 &&
                             none_of(p.replicas, [](const api::ReplicaView& r) { return r.leo.v == 0 || r.divergent_from.v == 0; });
  if (all_have_them && !details) request.first_fold_width = 8;
  s.axis = api::OffsetAxis(request);
  return s;
}

CellLayout layoutCell(const api::PartitionView& p, const api::ReplicaView& r, const QRectF& cell, Level level,
                      const OffsetScale& scale, const Fonts& f, std::uint8_t differs, const CellNote& note) {
  CellLayout out;
  out.lagging = note.lagging;
  out.details = scale.details;
  out.rect = cell;
  out.state = replicaState(r);
  out.ground = groundOf(out, r);
  const CellFrame frame = cellFrame(cell, level, scale.details, f);
  out.role = frame.role;
  placeLog(out, p, r, frame.lane, scale, f, note);
  if (!frame.foot.isEmpty())
    placeBottomLine(out, p, r, f, frame.foot.left(), frame.foot.right(), frame.foot.top(), frame.foot.height(), differs);
  if (scale.details && frame.is_stacked) {
    placeDetails(out, p, r, frame, scale.landmarks, f, note);
    return out;
  }
  const Icon sign = stateSign(out, r);
  const Role role{roleWordsOf(r, note), stateTone(out, r), sign == Icon::crown ? std::optional(sign) : std::nullopt, sign};
  layoutRole(role, frame.role, f, out.texts, out.glyphs);
  return out;
}

}  // namespace hw::ui::canvas
