// The band of the close-up above the logs: what the producers were told of each record, under a banner with what matters most.
#include <algorithm>
#include <cmath>

#include "core/base/search.h"
#include "core/explain/partition_flow.h"
#include "ui/canvas/layout/buttons.h"
#include "ui/canvas/layout/matrix_row.h"
#include "ui/canvas/layout/record_marks.h"
#include "ui/canvas/layout/records_parts.h"
#include "ui/canvas/layout/records_words.h"

namespace hw::ui::canvas {

namespace {

constexpr std::size_t kAckLinesMax = 3;

struct Banner {
  /// The longest form is first.
  QStringList forms;
  Tone fill = Tone::waiting;
  /// The offsets that it is about.
  std::int64_t first = 0;
  std::int64_t end = 0;
  /// Records at risk have the outline of a loss.
  bool is_risk = false;
};

std::optional<Banner> lossBanner(const api::LeftOutView& left_out) {
  std::int64_t lost = 0;
  std::int64_t acked = 0;
  for (const api::RecordSum& sum : left_out.sums) {
    if (isLostRecord(sum.told, sum.held)) lost += sum.records;
    if (!sum.held && sum.told == api::Told::acked) acked += sum.records;
  }
  if (lost == 0) return std::nullopt;
  const QString whole =
      acked == left_out.records ? CanvasText::tr("%1 acknowledged, then lost").arg(countText(lost)) : leftOutWords(left_out).lost;
  return Banner{{whole, CanvasText::tr("%1 record(s) lost", nullptr, pluralOf(lost)).arg(countText(lost))},
                Tone::lost,
                left_out.first.v,
                left_out.end.v};
}

std::optional<Banner> riskBanner(const CloseUp& close) {
  const api::ReplicaView& replica = close.partition.replicas[close.out.scale.landmarks.reference];
  const api::CloseReplica* told = closeReplicaOf(close, replica.broker);
  if (told != nullptr && told->acked_gone > 0)
    return Banner{{CanvasText::tr("%1 acknowledged, but on no disk").arg(countText(told->acked_gone))},
                  Tone::lost,
                  told->gone_from.v,
                  replica.leo.v};
  if (told == nullptr || !hasAlone(close.partition, replica, *told)) return std::nullopt;
  std::int64_t acked = 0;
  for (const api::RecordSum& sum : told->only) acked += sum.told == api::Told::acked ? sum.records : 0;
  if (acked == 0) return std::nullopt;
  return Banner{{CanvasText::tr("%1 acknowledged, but only on broker %2").arg(countText(acked)).arg(replica.broker.v),
                 CanvasText::tr("%1 only on broker %2").arg(countText(acked)).arg(replica.broker.v)},
                Tone::waiting,
                told->only_from.v,
                replica.leo.v,
                true};
}

std::optional<Banner> waitBanner(const CloseUp& close) {
  const api::Snapshot& snapshot = *close.scene.snapshot;
  const api::LogLandmarks& marks = close.out.scale.landmarks;
  const explain::Gate gate = explain::gate_of(snapshot, close.partition, close.scene.producer);
  const bool is_dead = explain::status_of(close.partition) >= explain::PartitionStatus::unreachable_leader;
  Banner banner{gate.is_closed ? gateTexts(snapshot, close.partition, gate) : QStringList(), is_dead ? Tone::lost : Tone::waiting,
                marks.high_watermark, marks.leader_end};
  const QString waiting = CanvasText::tr("%n record(s) wait", nullptr, pluralOf(gate.waiting));
  const bool has_reason = gate.obstacle.is_known() || gate.behind.partition.v >= 0;
  if (gate.is_closed && gate.waiting > 0)
    banner.forms.prepend(has_reason ? CanvasText::tr("%1: %2").arg(waiting, banner.forms.front()) : waiting);
  if (gate.is_closed) return banner;
  const UncommittedWords words = uncommittedWords(snapshot, close.partition, marks);
  banner.forms = words.tone == Tone::trouble ? words.forms : gateTexts(snapshot, close.partition, gate);
  return banner.forms.isEmpty() ? std::nullopt : std::optional(banner);
}

void addBanner(const CloseUp& close, const QRectF& line) {
  Scene& scene = close.scene;
  const api::LeftOutView* left_out = close.records != nullptr && close.records->left_out ? &*close.records->left_out : nullptr;
  std::optional<Banner> banner = left_out != nullptr ? lossBanner(*left_out) : std::nullopt;
  bool is_of_left_out = banner.has_value();
  if (!banner && !close.partition.replicas.empty()) banner = riskBanner(close);
  if (!banner) banner = waitBanner(close);
  if (!banner && left_out != nullptr) {
    banner = {{leftOutSum(*left_out), CanvasText::tr("%1 missing").arg(countText(left_out->records))},
              Tone::panel,
              left_out->first.v,
              left_out->end.v};
    is_of_left_out = true;
  }
  if (!banner) return;
  const Fonts& fonts = scene.fonts();
  const QString text = fonts.first(FontRole::control_bold, banner->forms, line.width() - 24);
  const LogScale& scale = close.out.scale;
  const double width =
      std::min(line.width(), std::max(fonts.width(FontRole::caption, text) + 28, scale.x(banner->end) - scale.x(banner->first)));
  QRectF rect = centered({(scale.x(banner->first) + scale.x(banner->end)) / 2, line.center().y()}, width, line.height());
  rect.moveLeft(std::max(line.left(), std::min(rect.left(), line.right() - width)));
  const Picture::Scope scope(scene.picture, {is_of_left_out ? Term::none : Term::gate, close.partition.id});
  scene.picture.box(rect, 8, banner->is_risk ? Tone::panel : banner->fill).edged(banner->is_risk ? Tone::lost : banner->fill, 3);
  const Tone on_fill = banner->fill == Tone::lost ? Tone::on_solid : banner->fill == Tone::waiting ? Tone::on_waiting : Tone::text;
  const Tone ink = banner->is_risk ? Tone::loss : on_fill;
  scene.picture.words({text}, {FontRole::caption, FontRole::title, FontRole::label_bold, FontRole::control_bold}, ink,
                      rect.adjusted(6, 0, -6, 0), Qt::AlignHCenter);
  if (is_of_left_out)
    scene.add({QStringLiteral("records/gone"), ControlKind::records_gone, rect, Selection::ofPartition(close.partition.id)});
}

/// A tick is an acknowledgement. Its colour says whether the record is safe, at risk or lost.
void addAckMark(Picture& picture, const QRectF& place, api::Told told, Tone fate) {
  if (told == api::Told::nothing) return;
  const double side = std::floor(std::min({place.height() - 2, place.width(), 26 * picture.fonts().unit()}));
  const QRectF disc = centered(place.center(), side, side);
  const QRectF sign = shrunk(disc, side * 0.22);
  if (told == api::Told::acked || fate == Tone::lost) {
    picture.pill(disc, fate);
    picture.icon(told == api::Told::acked ? Icon::tick : Icon::cross, sign,
                 fate == Tone::waiting ? Tone::on_waiting : Tone::on_solid);
    return;
  }
  picture.subject.term = told == api::Told::waiting ? Term::waiting : told == api::Told::failed ? Term::error : Term::acks;
  picture.pill(disc).edged(told == api::Told::waiting ? Tone::waiting : Tone::quiet, 1.5,
                           told == api::Told::unconfirmed ? Qt::DotLine : Qt::SolidLine);
  if (told != api::Told::unconfirmed)
    picture.icon(told == api::Told::waiting ? Icon::hourglass : Icon::cross, sign,
                 told == api::Told::waiting ? Tone::trouble : Tone::loss);
}

/// The line of each producer, or one for all if they are too many.
class AckLines {
 public:
  AckLines(const CloseUp& close, const QRectF& room) : close_(close), room_(room) {
    const std::string& topic = findTopic(*close.scene.snapshot, close.partition.id.topic)->name;
    for (const api::ProducerView& producer : close.scene.snapshot->producers)
      if (producer.topic == topic && !producer.one_shot) producers_.push_back(&producer);
    if (producers_.size() < 2 || producers_.size() > kAckLinesMax || room.height() / static_cast<double>(producers_.size()) < 15)
      producers_.clear();
  }

  void addTitles() const {
    Picture& picture = close_.scene.picture;
    const auto title = [&](const QStringList& forms, const QRectF& line) {
      picture.words(forms, {FontRole::label, FontRole::control}, Tone::text_dim,
                    QRectF(room_.left() + 6, line.top(), titlesRight() - room_.left() - 14, line.height()), Qt::AlignRight);
    };
    if (producers_.empty()) title({CanvasText::tr("Acknowledged"), CanvasText::tr("Acked")}, room_);
    for (const api::ProducerView* producer : producers_) {
      const QString acks = QStringLiteral("acks=") + acksWord(producer->acks);
      title({QString::fromStdString(producer->name) + QStringLiteral(" \u00b7 ") + acks, acks}, lineOf(producer->index));
    }
  }

  QRectF lineOf(ProducerIndex producer) const {
    if (producers_.empty()) return room_;
    const auto found = std::ranges::find(producers_, producer, &api::ProducerView::index);
    const double height = room_.height() / static_cast<double>(producers_.size());
    return found == producers_.end() ? room_
                                     : QRectF(room_.left(), room_.top() + static_cast<double>(found - producers_.begin()) * height,
                                              room_.width(), height);
  }

 private:
  /// A bar of old records has no marks, so the titles may stand above it.
  double titlesRight() const {
    const LogScale& scale = close_.out.scale;
    const std::vector<AxisSpan>& spans = scale.axis.spans();
    const bool is_left_out = close_.records != nullptr && close_.records->left_out && !spans.empty() &&
                             close_.records->left_out->first.v < spans.front().end;
    return !spans.empty() && spans.front().folded && !is_left_out ? scale.x(spans.front().end) : scale.left;
  }

  const CloseUp& close_;
  QRectF room_;
  std::vector<const api::ProducerView*> producers_;
};

/// The marks of these offsets are those of the records that stood there, and not of the ones that replaced them.
void addLeftOutMarks(const CloseUp& close, const api::LeftOutView& left_out, const AckLines& lines) {
  Picture& picture = close.scene.picture;
  for (const AxisSpan& span : close.out.scale.spans(left_out.first.v, left_out.end.v)) {
    const auto is_here = [&span](const api::GoneRecord& gone) { return gone.offset.v >= span.first && gone.offset.v < span.end; };
    const auto lost =
        count_if(left_out.seen, [&](const api::GoneRecord& gone) { return is_here(gone) && isLostRecord(gone.told, gone.held); });
    const api::GoneRecord* gone = span.end - span.first == 1 ? first_where(left_out.seen, is_here) : nullptr;
    const bool is_lost = lost == span.end - span.first || leftOutWords(left_out).safe.isEmpty();
    RecordBox box{close.out.scale.rectOf(span.first, span.end, lines.lineOf(gone != nullptr ? gone->producer : ProducerIndex{-1})),
                  span.first, span.end - span.first, is_lost ? Term::lost : Term::divergent};
    picture.subject = {box.look, close.partition.id, kNoBroker, box.count, box.offset};
    if (gone != nullptr) {
      box.index = static_cast<int>(gone - left_out.seen.data());
      addAckMark(picture, box.rect, gone->told, is_lost ? Tone::lost : gone->held ? Tone::healthy : Tone::waiting);
    } else {
      box.rect = centered(box.rect.center(), box.rect.width(), std::min(box.rect.height() - 2, 22.0));
      addTile(picture, box, close.out.scale);
    }
    if (is_lost) close.scene.terms.insert(Term::lost);
    close.out.gone_boxes.push_back(box);
  }
}

/// The records that no log has yet wait behind the gate, right of the newest one.
void addQueue(const CloseUp& close, const QRectF& line) {
  const explain::Gate gate = explain::gate_of(*close.scene.snapshot, close.partition, close.scene.producer);
  const LogScale& scale = close.out.scale;
  const std::int64_t queued = gate.waiting - std::max<std::int64_t>(0, scale.landmarks.leader_end - scale.landmarks.high_watermark);
  QRectF room = centered(line.center(), line.width(), std::min(line.height() - 4, 26.0));
  room.setCoords(scale.x(scale.landmarks.end) + 6, room.top(), scale.right, room.bottom());
  if (!gate.is_closed || queued <= 0 || room.width() < 30) return;
  Picture& picture = close.scene.picture;
  picture.subject = {Term::gate, close.partition.id};
  picture.box(takeLeft(room, 10).adjusted(0, -4, -4, 4), 3, Tone::waiting);
  picture.subject.term = Term::waiting;
  room.setWidth(amountLength(queued, room.width(), markPitch(room.height())));
  picture.words({CanvasText::tr("%1 more").arg(countText(queued)), countText(queued)}, {FontRole::control_bold},
                addRecordMark(picture, room), room.adjusted(4, 0, -4, 0), Qt::AlignHCenter);
}

}  // namespace

void addAcknowledgements(const CloseUp& close, const QRectF& room) {
  Picture& picture = close.scene.picture;
  QRectF rest = room;
  const QRectF banner = takeTop(rest, controlLine(close.scene.fonts()) + (room.height() > 60 ? 10 : 2));
  addBanner(close, banner.adjusted(close.out.scale.left - banner.left(), 0, 0, 0));
  close.out.acks = rest;
  if (rest.height() < 15 || close.records == nullptr || close.out.rows.empty()) return;
  const Picture::Scope scope(picture, {Term::ack});
  const AckLines lines(close, rest.adjusted(0, 2, 0, 0));
  lines.addTitles();
  const std::optional<api::LeftOutView>& left_out = close.records->left_out;
  const BrokerId reference = close.partition.replicas[close.out.scale.landmarks.reference].broker;
  const api::CloseReplica* told = closeReplicaOf(close, reference);
  const Offset gone_from = told != nullptr ? told->gone_from : kNoOffset;
  for (const RecordBox& box : close.out.row(reference)->boxes) {
    if (box.index < 0 || (left_out && box.offset >= left_out->first.v && box.offset < left_out->end.v)) continue;
    const api::RecordView& record = close.records->records[static_cast<std::size_t>(box.index)];
    const bool is_safe = box.offset < close.out.scale.landmarks.high_watermark;
    const bool is_gone = gone_from.v >= 0 && box.offset >= gone_from.v && isLostRecord(record.told, false);
    picture.subject = {Term::ack, close.partition.id, kNoBroker, 1, box.offset};
    addAckMark(picture, close.out.scale.rectOf(box.offset, box.offset + 1, lines.lineOf(record.cell.producer)), record.told,
               is_gone   ? Tone::lost
               : is_safe ? Tone::healthy
                         : Tone::waiting);
  }
  if (left_out) addLeftOutMarks(close, *left_out, lines);
  addQueue(close, rest);
}

}  // namespace hw::ui::canvas
