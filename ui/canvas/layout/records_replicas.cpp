// The rows of the close-up that show a broker with its controls and its log.
#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/search.h"
#include "core/explain/partition_flow.h"
#include "ui/canvas/layout/cell_layout.h"
#include "ui/canvas/layout/header_layout.h"
#include "ui/canvas/layout/record_marks.h"
#include "ui/canvas/layout/records_parts.h"
#include "ui/canvas/layout/records_words.h"
#include "ui/canvas/layout/text_line.h"
#include "ui/shared/broker_words.h"

namespace hw::ui::canvas {

namespace {

/// A dead or former leader may have committed more than it wrote to its checkpoint or told its followers.
Term uncommittedTerm(const CloseUp& close) {
  const api::LogLandmarks& marks = close.out.scale.landmarks;
  const bool is_unsure = !marks.leader_runs || knowsItsHighWatermarkLate(close.partition.replicas[marks.reference]);
  return is_unsure && close.partition.last_high_watermark.v < 0 ? Term::above_high_watermark : Term::uncommitted;
}

/// Returns the position of a replica's record in RecordsView::records, or -1.
int recordIndexOf(const api::RecordsView& records, const api::CloseReplica& replica, Offset offset) {
  if (const std::int64_t place = offset - records.from; place >= 0 && place < std::ssize(replica.places))
    return replica.places[static_cast<std::size_t>(place)];
  const auto found = std::partition_point(replica.further.begin(), replica.further.end(),
                                          [offset](const auto& entry) { return entry.first < offset; });
  return found != replica.further.end() && found->first == offset ? found->second : -1;
}

class ReplicaRowBuilder {
 public:
  ReplicaRowBuilder(const CloseUp& close, const api::ReplicaView& replica, const QRectF& rect)
      : close_(close),
        scene_(close.scene),
        picture_(scene_.picture),
        fonts_(scene_.fonts()),
        view_(scene_.layout.view),
        scale_(close.out.scale),
        replica_(replica),
        told_(closeReplicaOf(close, replica.broker)),
        note_(cellNoteOf(*scene_.snapshot, view_, close.partition, replica)),
        left_out_(close.records != nullptr && close.records->left_out ? &*close.records->left_out : nullptr),
        is_alone_(told_ != nullptr && hasAlone(close.partition, replica, *told_)),
        row_{replica.broker, replica.leader, rect, {}, 0, {}} {}

  RecordsRow add() {
    const double line = fonts_.height(FontRole::body) + 1;
    const double least = 28 * fonts_.controlScale();
    const int lines = std::clamp(static_cast<int>((row_.rect.height() - 10 - least) / line), 0, view_.details ? 2 : 1);
    const double most = std::max(least, scale_.axis.record_width() * (view_.details ? 1.3 : 1) - 4);
    const double height =
        std::floor(std::clamp(row_.rect.height() - 14 - lines * line, std::min(least, row_.rect.height() - 6), most));
    row_.lane = scale_.lane(std::round(row_.rect.center().y() - (height + (lines == 1 ? line - 3 : 0)) / 2), height);
    row_.next_x = std::clamp(scale_.x(replica_.leo.v) + scale_.axis.record_width() / 2, scale_.left, scale_.right);
    addRoleColumn(lines > 0 ? line : 0);
    addLog();
    if (lines > 0) addLabelsBelow(scale_.lane(row_.lane.bottom() + 1, line));
    if (lines > 1) addLabelsAbove(scale_.lane(row_.lane.top() - line - 1, line));
    return std::move(row_);
  }

 private:
  void addRoleColumn(double line) {
    const double left = row_.rect.left() + 10;
    const double width = std::min(scale_.left - 12 - left, 170 * fonts_.unit());
    const QRectF role =
        centered({left + width / 2, row_.lane.center().y()}, width, std::min(row_.lane.height(), 50 * fonts_.unit()));
    addRole(picture_, close_.partition, replica_, note_, role);
    // The words of any other role say that already.
    const bool is_plain = replica_.leader || note_.leads_in || (replica_.online && !note_.lagging);
    const Picture::Scope scope(picture_, {Term::isr, close_.partition.id, replica_.broker});
    if (line > 0 && is_plain && replica_.in_isr && replica_.role_known)
      picture_.words({CanvasText::tr("In the ISR")}, {FontRole::body, FontRole::control}, Tone::text_dim,
                     QRectF(left + 8, row_.lane.bottom() + 1, width - 8, line));
  }

  std::int64_t erasedRecords() const {
    return told_ != nullptr && told_->erased_from.v >= 0 ? replica_.leo - told_->erased_from : 0;
  }

  Term lookAt(std::int64_t offset) const {
    const api::LogLandmarks& marks = scale_.landmarks;
    const std::int64_t high_watermark = std::max(marks.high_watermark, replica_.hw.v);
    if (offset < (replica_.log_start.v >= 0 ? replica_.log_start.v : marks.start)) return Term::deleted;
    if (replica_.divergent_from.v >= 0 && offset >= replica_.divergent_from.v) return isLost(offset) ? Term::lost : Term::divergent;
    if (told_ != nullptr && told_->gone_from.v >= 0 && offset >= told_->gone_from.v && offset < high_watermark) return Term::lost;
    if (erasedRecords() > 0 && offset >= told_->erased_from.v) return Term::missing;
    if (is_alone_ && offset >= told_->only_from.v && offset >= high_watermark) return Term::alone;
    if (high_watermark < 0) return Term::unknown;
    if (offset >= high_watermark) return uncommittedTerm(close_);
    const bool replaces = left_out_ != nullptr && offset >= left_out_->first.v && offset < left_out_->end.v &&
                          close_.partition.leader.v >= 0 && !wereAllSentAgain(*left_out_);
    return replaces ? Term::replacement : Term::committed;
  }

  /// A record whose own fate is not known counts as lost only if all divergent ones are.
  bool isLost(std::int64_t offset) const {
    const auto has_offset = [offset](const api::GoneRecord& gone) { return gone.offset.v == offset; };
    if (const api::GoneRecord* gone = left_out_ != nullptr ? first_where(left_out_->seen, has_offset) : nullptr)
      return isLostRecord(gone->told, gone->held);
    return note_.lost == replica_.leo - replica_.divergent_from;
  }

  void addLog() {
    if (replica_.leo.v < 0) return;
    const api::TopicView& topic = *findTopic(*scene_.snapshot, close_.partition.id.topic);
    // Compaction cannot be understood without the keys.
    const bool shows_keys = view_.details || any_of(topic.settings, [](const auto& each) {
                              return each.first == "cleanup.policy" && each.second != "delete";
                            });
    const bool has_few_keys = explain::has_few_keys(*scene_.snapshot, topic);
    for (const AxisSpan& span : scale_.spans(0, replica_.leo.v)) {
      RecordBox box{scale_.rectOf(span.first, span.end, row_.lane), span.first, span.end - span.first, lookAt(span.first)};
      if (box.count == 1 && told_ != nullptr) box.index = recordIndexOf(*close_.records, *told_, Offset{box.offset});
      const api::RecordCell* cell = box.index >= 0 ? &close_.records->records[static_cast<std::size_t>(box.index)].cell : nullptr;
      if (cell != nullptr && cell->compacted && box.look == Term::committed) box.look = Term::compacted;
      QStringList lines;
      if (cell != nullptr && !cell->compacted && (shows_keys || cell->is_typed))
        lines = {QString::fromStdString(cell->key), QString::fromStdString(cell->value)};
      else if (cell != nullptr && !cell->compacted && has_few_keys)
        lines = {QString::fromStdString(cell->key)};
      lines.removeAll(QString());

      addTile(picture_, box, scale_, lines, cell != nullptr && cell->is_typed);
      if (cell != nullptr) addOddity(box, close_.records->records[static_cast<std::size_t>(box.index)]);
      if (box.look != Term::uncommitted && box.look != Term::missing) scene_.terms.insert(box.look);
      row_.boxes.push_back(box);
    }
    // On a dead broker, missing records would look like further losses.
    if (picture_.ground != Ground::slab) addMissingRecords();
  }

  void addMissingRecords() {
    for (const AxisSpan& span : scale_.spans(std::max(replica_.leo.v, scale_.landmarks.start), scale_.landmarks.leader_end))
      addTile(picture_, {scale_.rectOf(span.first, span.end, row_.lane), span.first, span.end - span.first, Term::missing}, scale_);
    if (!replica_.leader && replica_.status() != api::ReplicaStatus::in_sync) scene_.terms.insert(Term::missing);
  }

  void addOddity(const RecordBox& box, const api::RecordView& record) {
    if (record.duplicate_of.v < 0 && !record.is_reordered) return;
    const Term term = record.duplicate_of.v >= 0 ? Term::duplicate : Term::reordered;
    const Picture::Scope scope(picture_, {term, close_.partition.id, replica_.broker, 1, box.offset});
    const double height = std::ceil(fonts_.height(FontRole::control_bold));
    picture_.box(box.rect, 6).edged(Tone::waiting, 4);
    if (box.rect.width() >= 24) addOddityMark(picture_, centered({box.rect.center().x(), box.rect.top() - 2}, height + 8, height));
    scene_.terms.insert(term);
  }

  /// No label crosses the high watermark.
  TextLine labelLine(const QRectF& line, std::vector<TextBox>& texts) const {
    TextLine labels(fonts_, line, texts);
    if (scale_.landmarks.high_watermark >= 0)
      labels.reserve(scale_.x(scale_.landmarks.high_watermark) - 8, scale_.x(scale_.landmarks.high_watermark) + 8);
    return labels;
  }

  void addLabelsBelow(const QRectF& line) {
    std::vector<TextBox> texts;
    TextLine labels = labelLine(line, texts);
    const auto from = [this](std::int64_t offset) { return scale_.x(offset) + 8; };
    // This label comes first, so that it gets the place next to its mark.
    if (view_.details && replica_.leo.v >= 0)
      labels.place({{CanvasText::tr("log end %1").arg(offsetText(replica_.leo.v))},
                    FontRole::control,
                    Tone::text_dim,
                    scale_.x(replica_.leo.v) - 8,
                    1});
    const std::int64_t divergent = replica_.divergent_from.v >= 0 ? replica_.leo - replica_.divergent_from : 0;
    if (divergent > 0 && left_out_ != nullptr && wereAllSentAgain(*left_out_)) {
      labels.place(
          {{CanvasText::tr("Sent again to the new leader")}, FontRole::body_bold, Tone::text, from(replica_.divergent_from.v)});
    } else if (divergent > 0) {
      const QString why = note_.lost == divergent ? CanvasText::tr("Lost: the new leader does not have them")
                                                  : CanvasText::tr("The leader does not have them");
      labels.place({{why, CanvasText::tr("%1 divergent").arg(countText(divergent))},
                    FontRole::body_bold,
                    Tone::loss,
                    from(replica_.divergent_from.v)});
    } else if (const std::int64_t erased = erasedRecords(); erased > 0) {
      labels.place({{CanvasText::tr("The power loss erased %n record(s)", nullptr, pluralOf(erased))},
                    FontRole::body_bold,
                    Tone::loss,
                    from(told_->erased_from.v)});
    } else if (any_of(row_.boxes, [](const RecordBox& box) { return box.look == Term::replacement; })) {
      labels.place(
          {{CanvasText::tr("Other records now have these offsets")}, FontRole::body_bold, Tone::text, from(left_out_->first.v)});
    } else if (is_alone_) {
      const std::int64_t count = replica_.leo - told_->only_from;
      labels.place({{CanvasText::tr("%n record(s) only on broker %1", nullptr, pluralOf(count)).arg(replica_.broker.v),
                     CanvasText::tr("%1 only here").arg(countText(count))},
                    FontRole::body_bold,
                    Tone::trouble,
                    from(told_->only_from.v) + scale_.axis.record_width() / 2});
    } else if (replica_.online && replica_.behind > 0 && replica_.status() != api::ReplicaStatus::in_sync) {
      labels.place({{CanvasText::tr("%n record(s) not fetched", nullptr, pluralOf(replica_.behind)),
                     CanvasText::tr("%1 behind").arg(countText(replica_.behind))},
                    FontRole::body_bold,
                    Tone::trouble,
                    from(replica_.leo.v) + scale_.axis.record_width() / 2});
    }
    if (replica_.leo.v < 0) labels.place({{CanvasText::tr("log end unknown")}, FontRole::body, Tone::text_dim, scale_.left});
    // Without a leader, what each replica may do decides everything.
    if (view_.details || (close_.partition.leader == kNoBroker && !view_.spotlight)) {
      const ReplicaWords words = replicaWords(*scene_.snapshot, close_.partition, replica_, told_, note_);
      labels.place({{words.why, words.short_why}, FontRole::control, Tone::text_dim, scale_.left});
    }
    picture_.texts(texts);
  }

  /// The epochs, the newest first, and the high watermark that the replica itself knows.
  void addLabelsAbove(const QRectF& line) {
    std::vector<TextBox> texts;
    TextLine labels = labelLine(line, texts);
    const Picture::Scope scope(picture_, {Term::epoch, close_.partition.id, replica_.broker});
    for (auto epoch = replica_.epochs.rbegin(); epoch != replica_.epochs.rend(); ++epoch) {
      const bool is_open = scale_.axis.is_open(epoch->start.v) || scale_.axis.is_open(epoch->start.v - 1);
      const double x = std::round(scale_.x(epoch->start.v));
      if (is_open && epoch->start > replica_.log_start && epoch->start <= replica_.leo) {
        picture_.line({x, line.top() + 3}, {x, row_.lane.bottom()}, Tone::quiet, 2, Qt::DotLine);
        labels.place({{CanvasText::tr("epoch %1").arg(epoch->epoch.v)}, FontRole::control, Tone::text_dim, x + 8, 0, -10});
      } else if (epoch == replica_.epochs.rbegin() && epoch->epoch.v > 0) {
        labels.place({{CanvasText::tr("epoch %1 since offset %2").arg(epoch->epoch.v).arg(offsetText(epoch->start.v))},
                      FontRole::control,
                      Tone::text_dim,
                      scale_.left});
      }
    }
    const std::int64_t own = std::min(replica_.hw.v, replica_.leo.v);
    if (own >= 0 && own != scale_.landmarks.high_watermark) {
      const double x = std::round(scale_.x(own));
      picture_.box(QRectF(x - 1, line.top() + 3, 2, row_.lane.bottom() - line.top() - 3), 0, Tone::quiet).subject = {
          Term::high_watermark, close_.partition.id, replica_.broker, 0, own};
      labels.place({{(replica_.online ? CanvasText::tr("HW %1") : CanvasText::tr("HW %1 (last checkpoint)")).arg(offsetText(own))},
                    FontRole::control,
                    Tone::text_dim,
                    x - 4,
                    1,
                    0});
    }
    picture_.texts(texts);
  }

  const CloseUp& close_;
  Scene& scene_;
  Picture& picture_;
  const Fonts& fonts_;
  const ViewState& view_;
  const LogScale& scale_;
  const api::ReplicaView& replica_;
  const api::CloseReplica* told_;
  const CellNote note_;
  const api::LeftOutView* left_out_;
  const bool is_alone_;
  RecordsRow row_;
};

}  // namespace

void addReplicaRows(const CloseUp& close, const QRectF& room) {
  Scene& scene = close.scene;
  Picture& picture = scene.picture;
  const Picture::Scope scope(picture);
  // The brokers keep their order in every partition.
  std::vector<BrokerId> ids = replicaBrokers(close.partition);
  std::sort(ids.begin(), ids.end());
  if (ids.empty()) return;
  const auto count = static_cast<double>(ids.size());
  const double gap = room.height() / count >= 40 ? 8 : 2;
  const double step = std::floor(std::min((room.height() + gap - 4) / count, 170 * scene.fonts().unit()));
  std::vector<IsrSlot> places;
  for (const BrokerId id : ids) {
    const api::ReplicaView& replica = *findReplica(close.partition, id);
    const api::BrokerView* broker = findBroker(*scene.snapshot, id);
    const QRectF whole(room.left(), std::floor(room.top()) + step * static_cast<double>(places.size()), room.width(), step - gap);
    const QRectF card(whole.topLeft(), QPointF(close.cards_right, whole.bottom()));
    const Ground ground = broker != nullptr ? groundOf(*broker, *scene.layout.racks) : Ground::slab;
    const bool is_member = replica.in_isr && replica.role_known;
    picture.subject = {.term = Term::broker, .broker = id};
    if (!is_member && ground == Ground::slow) picture.box(whole, 12, Tone::panel);
    addBrokerGround(picture, is_member || ground == Ground::slow ? card : whole, ground);
    if (broker != nullptr) addBrokerCard(scene, *broker, card);
    places.push_back({whole.adjusted(card.width() + 8, 0, 0, 0), id, is_member, ground});
  }
  addIsr(picture, close.partition, places, Qt::Vertical);
  scene.terms.insert({Term::isr, Term::committed, uncommittedTerm(close)});
  for (const IsrSlot& place : places) {
    picture.ground = place.ground == Ground::slow ? Ground::plain : place.ground;
    picture.subject = {Term::none, close.partition.id, place.broker};
    close.out.rows.push_back(ReplicaRowBuilder(close, *findReplica(close.partition, place.broker), place.rect).add());
    scene.add({QStringLiteral("records/%1").arg(place.broker.v), ControlKind::records_row, place.rect,
               Selection::ofReplica(close.partition.id, place.broker)});
  }
}

}  // namespace hw::ui::canvas
