#include "ui/canvas/layout/cell_layout.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <set>
#include <utility>

#include "core/explain/partition_flow.h"
#include "ui/canvas/layout/countdown.h"
#include "ui/canvas/layout/record_marks.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {

namespace {

constexpr std::int64_t kCommittedMarks = 3;

void addCrowned(Picture& picture, const QStringList& forms, Tone ink, QRectF room) {
  double side = std::min({room.height() - 2, room.width() - 4, std::max(14.0, room.height() * 0.56), 30 * picture.fonts().unit()});
  // The crown gives way to the word.
  if (const double spare = room.width() - 17 - picture.fonts().width(FontRole::body_bold, forms.back()); spare >= 13)
    side = std::min(side, spare);
  const QRectF beside = room.adjusted(side + 13, 0, room.width() > 100 ? -8 : -4, 0);
  const bool has_word =
      !picture.words(forms, {FontRole::title, FontRole::label_bold, FontRole::body_bold, FontRole::control_bold}, ink, beside)
           .isEmpty();
  picture.icon(Icon::crown, centered(has_word ? QPointF(room.left() + 8 + side / 2, room.center().y()) : room.center(), side, side),
               ink);
}

void addReplicaSign(Picture& picture, const api::ReplicaView& replica, const QRectF& room) {
  const double side = std::min({room.height() - 4, room.width(), 14 * picture.fonts().unit()});
  Icon icon = replica.in_isr ? Icon::circle : Icon::ring;
  if (replica.status() == api::ReplicaStatus::lagging) icon = Icon::hourglass;
  if (!replica.role_known) icon = Icon::question;
  const Tone tone = replica.status() == api::ReplicaStatus::in_sync ? Tone::healthy
                    : replica.online                                ? Tone::trouble
                                                                    : Tone::text_dim;
  picture.icon(icon, centered(room.center(), side, side), tone);
}

/// "LEO 18 · HW 17 · e1", and shorter forms.
QStringList offsetForms(const api::PartitionView& partition, const api::ReplicaView& replica) {
  if (replica.leo.v < 0) return {};
  QStringList parts{CanvasText::tr("LEO %1").arg(offsetText(replica.leo.v))};
  if (replica.hw.v >= 0 && replica.online) parts << CanvasText::tr("HW %1").arg(offsetText(std::min(replica.hw.v, replica.leo.v)));
  if (replica.leader && partition.last_stable.v >= 0) parts << CanvasText::tr("LSO %1").arg(offsetText(partition.last_stable.v));
  if (replica.last_epoch.v >= 0) parts << CanvasText::tr("epoch %1").arg(replica.last_epoch.v);
  QStringList forms;
  for (; !parts.isEmpty(); parts.removeLast()) forms << parts.join(QStringLiteral(" \u00b7 "));
  return forms << offsetEndText(replica.leo.v);
}

/// Where few keys are in use, the newest committed records carry theirs. Returns how many marks of this pitch fit in `room`.
std::int64_t addKeyedMarks(Picture& picture, const api::ReplicaView& replica, std::int64_t committed, const QRectF& room, double pitch) {
  const auto places = static_cast<std::int64_t>(room.width() / pitch);
  const Offset end = Offset{std::max<std::int64_t>(0, replica.log_start.v)} + committed;
  for (const api::RecordCell& record : replica.tail) {
    if (record.offset >= end || record.offset < end + -places) continue;
    const QRectF mark(room.left() + static_cast<double>(places - (end - record.offset)) * pitch, room.top(), pitch - 2, room.height());
    const Picture::Scope scope(picture, {Term::committed, picture.subject.partition, replica.broker, 1});
    const Tone ink = addRecordMark(picture, mark);
    picture.subject.term = Term::key;
    const QString key = QString::fromStdString(record.key);
    picture.words({key}, {FontRole::body_bold, FontRole::control_bold}, ink, mark, Qt::AlignHCenter);
  }
  return places;
}

/// The newest committed records have the same place in every cell, so what follows them lines up along the row.
/// Returns the room that is left.
QRectF addLogMarks(Picture& picture, const explain::LogCounts& counts, Term uncommitted, bool shows_missing, bool shows_committed, QRectF room) {
  const Subject replica = picture.subject;
  const auto of = [&replica](Term term, std::int64_t count) { return Subject{term, replica.partition, replica.broker, count}; };
  const double pitch = markPitch(room.height());
  const std::int64_t places = !shows_committed ? 0 : std::clamp<std::int64_t>(std::lround(room.width() * 0.33 / pitch), 1, kCommittedMarks);
  const std::int64_t shown = std::min(places, counts.committed + counts.unknown);
  for (std::int64_t place = 0; place < places; ++place) {
    const QRectF mark = takeLeft(room, pitch).adjusted(0, 0, pitch > 9 ? -3 : -2, 0);
    const Picture::Scope scope(picture, of(counts.unknown > 0 ? Term::unknown : Term::committed, 1));
    if (place >= places - shown) addRecordMark(picture, mark);
  }
  const std::array parts{of(uncommitted, counts.uncommitted - counts.alone), of(Term::alone, counts.alone),
                         of(Term::lost, counts.lost), of(Term::divergent, counts.divergent),
                         of(Term::missing, shows_missing ? counts.missing : 0)};
  auto later = static_cast<double>(std::ranges::count_if(parts, [](const Subject& part) { return part.count > 0; }));
  for (const Subject& part : parts) {
    if (part.count <= 0) continue;
    // A long bar must leave room for the records after it.
    const double share = std::min(2 * pitch, room.width() / later--);
    takeLeft(room, addAmount(picture, part, room.adjusted(0, 0, -later * share, 0)));
  }
  return room;
}

/// It has round corners only at the ends of the run.
void addDeadMember(Picture& picture, const IsrSlot& place, const QRectF& run, double radius, Qt::Orientation along) {
  const Picture::Scope scope(picture, {Term::offline, picture.subject.partition, place.broker});
  const QRectF part = grown(place.rect, along == Qt::Horizontal ? (place.rect.width() >= 188 ? 6 : 4) : 0) & run;
  picture.clip = picture.clip.isNull() ? part : picture.clip & part;
  if (!picture.clip.isEmpty()) picture.box(run, radius, Tone::slab);
}

void addIsrLinks(Picture& picture, const std::vector<IsrSlot>& places, std::size_t from, std::size_t to, Tone tone) {
  const double thickness = std::clamp(std::round(places[from].rect.height() * 0.16), 3.0, 8.0);
  const double top = std::round(places[from].rect.center().y() - thickness / 2);
  double left = places[from].rect.right();
  for (std::size_t i = from + 1; i <= to; ++i) {
    if (i < to && !places[i].hides_link) continue;
    const double right = places[i].rect.left() - (i < to ? 4 : 0);
    // A stub in the gap between two brokers would look like a drawing error.
    if (right - left > 24) picture.box(QRectF(left, top, right - left, thickness), 0, tone).subject.broker = kNoBroker;
    left = places[i].rect.right() + 4;
  }
}

}  // namespace

bool isLowRow(double height, const Fonts& fonts) { return height < 24 * fonts.controlScale(); }

void addRole(Picture& picture, const api::PartitionView& partition, const api::ReplicaView& replica, const CellNote& note,
             const QRectF& room) {
  const Picture::Scope scope(picture, {Term::follower, partition.id, replica.broker});
  const double radius = std::min(8.0, room.height() / 2);
  const QStringList forms = roleTexts(replica, note);
  if (replica.leader) {
    picture.subject.term = note.leader_change ? Term::new_leader : Term::leader;
    Shape& mark = picture.box(room, radius, replica.online ? Tone::healthy : Tone::lost);
    if (note.leader_change && replica.online && room.height() > 20) mark.edged(Tone::on_fill, 2);
    return addCrowned(picture, forms, Tone::on_solid, room);
  }
  if (note.leads_in || replica.stale_leader) {
    const Tone tone = replica.in_isr ? Tone::leader : Tone::loss;
    picture.subject.term = note.leads_in ? Term::next_leader : Term::out_of_sync;
    picture.ground = Ground::plain;
    picture.box(room, radius, Tone::panel).edged(tone, 2, Qt::DashLine);
    const QStringList next = note.details && note.leads_in ? comingLeaderTexts(*note.leads_in)
                                                           : QStringList{CanvasText::tr("Next leader"), CanvasText::tr("Next")};
    return addCrowned(picture, note.leads_in ? next : forms, tone, room);
  }
  const bool is_calm = replica.status() == api::ReplicaStatus::in_sync && !replica.frozen;
  if (!is_calm) picture.subject.term = !replica.online ? Term::offline : replica.in_isr ? Term::lagging : Term::out_of_sync;
  const Tone tone = note.lost > 0                                                            ? Tone::loss
                    : is_calm || !replica.role_known || (!replica.online && !replica.in_isr) ? Tone::text_dim
                                                                                             : Tone::trouble;
  const QRectF line = room.adjusted(8, 0, 0, 0);
  const QRectF written =
      tone == Tone::text_dim
          ? picture.words(forms, {FontRole::label, FontRole::body, FontRole::control}, tone, line)
          : picture.words(forms, {FontRole::label_bold, FontRole::body_bold, FontRole::control_bold}, tone, line);
  if (written.isEmpty()) addReplicaSign(picture, replica, room);
}

std::set<Term> addCell(Picture& picture, const api::Snapshot& snapshot, const api::PartitionView& partition,
                       const api::ReplicaView& replica, const CellNote& note, const api::LogLandmarks& landmarks, QRectF cell) {
  const Fonts& fonts = picture.fonts();
  const Picture::Scope scope(picture, {Term::none, partition.id, replica.broker});
  if (isLowRow(cell.height(), fonts)) {
    // A wide column keeps the word.
    const double width = (cell.width() >= 160 * fonts.controlScale() ? 110 : 36) * fonts.unit();
    addRole(picture, partition, replica, note,
            centered(cell.center(), std::min(cell.width(), width), cell.height() - (cell.height() > 16 ? 4 : 0)));
    return {Term::leader, Term::in_sync, Term::out_of_sync};
  }
  const double line = fonts.height(FontRole::control) - 3;
  const double margin = std::clamp(std::floor(cell.height() / 8), 3.0, 6.0);
  // The offsets get their line at the cost of the margin.
  const double spare = (cell.height() - 2 * line - 3) / 2;
  const bool has_offsets = note.details && spare >= 3.5;
  const double above = has_offsets ? std::min(margin, spare) : margin;
  cell.adjust(margin, above, -margin, -above);
  if (has_offsets) {
    const QRectF upper = takeTop(cell, std::min(cell.height() - line + 1, cell.height() * 0.7));
    picture.subject.term = Term::log_end;
    picture.words(offsetForms(partition, replica), {FontRole::body, FontRole::control}, Tone::text_dim,
                  cell.adjusted(8, 0, 0, std::min(4.0, 2 * above - 8)));
    cell = upper;
  }
  cell = centered(cell.center(), cell.width(), std::min(cell.height(), 54 * fonts.unit()));
  const bool has_words = cell.width() >= 122 * fonts.controlScale();
  const bool has_log = cell.width() >= 70 * fonts.controlScale() && replica.leo.v >= 0;
  const double role = !has_log    ? cell.width()
                      : has_words ? std::clamp(cell.width() * 0.55, 84 * fonts.controlScale(), 170 * fonts.unit())
                                  : 32 * fonts.controlScale();
  addRole(picture, partition, replica, note, takeLeft(cell, std::round(role)));
  std::set<Term> used;
  if (!has_words) used = {Term::leader, Term::in_sync, Term::out_of_sync};
  if (!has_log) return used;

  const explain::LogCounts counts = explain::log_counts_of(snapshot, partition, replica, landmarks);
  // On a dead broker, missing records would look like further losses.
  const bool shows_missing = picture.ground != Ground::slab;
  const bool is_unsure = !landmarks.leader_runs || knowsItsHighWatermarkLate(partition.replicas[landmarks.reference]);
  const Term uncommitted = is_unsure && partition.last_high_watermark.v < 0 ? Term::above_high_watermark : Term::uncommitted;
  const double height = std::round(std::min({cell.height() - 2, std::max(16.0, cell.height() * 0.52), 30 * fonts.unit()}));
  QRectF rest = centered(cell.center(), cell.width(), height).adjusted(7, 0, 2, 0);
  const double key_pitch = std::ceil(fonts.width(FontRole::body_bold, QStringLiteral("k0"))) + 7;
  const Offset end = Offset{std::max<std::int64_t>(0, replica.log_start.v)} + counts.committed;
  const bool has_keys = note.has_few_keys && rest.width() >= 3 * key_pitch && counts.unknown == 0 &&
                        (counts.committed == 0 || (!replica.tail.empty() && replica.tail.front().offset + 2 <= std::max(end, Offset{2})));
  if (has_keys)
    takeLeft(rest, key_pitch * static_cast<double>(addKeyedMarks(picture, replica, counts.committed, rest.adjusted(0, 0, -14, 0), key_pitch)));
  rest = addLogMarks(picture, counts, uncommitted, shows_missing, !has_keys, rest);
  if (!shows_missing && !replica.in_isr && counts.missing > 0)
    picture.words({CanvasText::tr("%1 behind").arg(countText(counts.missing)), QChar(0x2013) + countText(counts.missing)},
                  {FontRole::control}, Tone::text_dim, rest.adjusted(1, 0, 0, 0));
  used.insert({counts.unknown > 0 ? Term::unknown : Term::committed, uncommitted});
  if (shows_missing && !replica.leader && replica.status() != api::ReplicaStatus::in_sync) used.insert(Term::missing);
  for (const auto& [term, count] :
       {std::pair(Term::alone, counts.alone), std::pair(Term::lost, counts.lost), std::pair(Term::divergent, counts.divergent)})
    if (count > 0) used.insert(term);
  return used;
}

Tone isrFill(const api::PartitionView& partition) {
  if (explain::status_of(partition) >= explain::PartitionStatus::unreachable_leader) return Tone::loss_fill;
  return explain::commits_wait(partition) ? Tone::waiting_fill : Tone::healthy_fill;
}

void addIsr(Picture& picture, const api::PartitionView& partition, const std::vector<IsrSlot>& places, Qt::Orientation along) {
  const Picture::Scope scope(picture, {Term::isr, partition.id});
  const Tone state = isrFill(partition);
  const Tone edge = state == Tone::healthy_fill ? Tone::healthy_mark : state == Tone::waiting_fill ? Tone::waiting : Tone::lost;
  // While only a member holds up the commits, that member and its records must stand out, and not the whole shape.
  const Tone fill = state == Tone::waiting_fill && !partition.under_min_isr ? Tone::panel : state;
  std::optional<std::size_t> previous;
  for (std::size_t first = 0; first < places.size(); ++first) {
    if (!places[first].is_member) continue;
    const bool is_low = isLowRow(places[first].rect.height(), picture.fonts()) && along == Qt::Horizontal;
    std::size_t last = first;
    while (!is_low && last + 1 < places.size() && places[last + 1].is_member) ++last;
    if (previous && along == Qt::Horizontal) addIsrLinks(picture, places, *previous, first, edge);
    const QRectF run = places[first].rect | places[last].rect;
    const double radius = std::min(13.0, run.height() / 2);
    picture.box(run, radius, fill).edged(edge, fill == Tone::healthy_fill || is_low ? 1 : 2).subject.count =
        static_cast<std::int64_t>(last - first + 1);
    // A dead member stays dark inside the shape that still holds it.
    for (std::size_t i = first; i <= last; ++i)
      if (places[i].ground == Ground::slab) addDeadMember(picture, places[i], shrunk(run, is_low ? 1 : 2), radius - 2, along);
    previous = first = last;
  }
}

}  // namespace hw::ui::canvas
