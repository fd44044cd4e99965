#include "ui/canvas/layout/records_layout.h"

#include <algorithm>
#include <cmath>
#include <memory>
#include <utility>

#include "core/api/source.h"
#include "core/base/search.h"
#include "ui/canvas/layout/buttons.h"
#include "ui/canvas/layout/legend.h"
#include "ui/canvas/layout/matrix_row.h"
#include "ui/canvas/layout/offset_motion.h"
#include "ui/canvas/layout/producer_card.h"
#include "ui/canvas/layout/records_parts.h"
#include "ui/canvas/layout/records_shares.h"
#include "ui/canvas/layout/records_words.h"
#include "ui/canvas/layout/spotlight.h"
#include "ui/canvas/layout/topic_heading.h"

namespace hw::ui::canvas {

namespace {

class CloseUpBuilder {
 public:
  CloseUpBuilder(Scene& scene, const api::PartitionView& partition, RecordsLayout& out)
      : scene_(scene),
        picture_(scene.picture),
        fonts_(scene.fonts()),
        view_(scene.layout.view),
        partition_(partition),
        out_(out),
        close_{scene, partition, recordsOf(*scene.snapshot, partition), out} {}

  void add() {
    const Layout& layout = scene_.layout;
    QRectF room(QPointF(kCanvasMargin, 6),
                QPointF(view_.size.width() - kCanvasMargin, layout.foot.isEmpty() ? view_.size.height() - 4 : layout.foot.top()));
    addHead(takeTop(room, controlLine(fonts_)));
    takeTop(room, 3);
    // The width of the canvas must not move the cards' buttons, or a panel would put Kill in the place of Stop.
    close_.cards_right = room.left() + std::round((view_.presenting ? 290 : hidesControls(view_) ? 215 : 255) * fonts_.controlScale());
    const double roles = std::clamp(room.width() * 0.135, 56 * fonts_.controlScale(), 190 * fonts_.unit());
    const double line = controlLine(fonts_);
    const auto replicas = static_cast<double>(partition_.replicas.size());
    // In a very low window, the producer's card would leave the brokers no room.
    const double card = room.height() >= 4 * line + replicas * (line - 6) ? layout.producer.width() : 0;
    // Each of several producers has a line of acknowledgements, which needs its name.
    const double names = scene_.snapshot->producers.size() > 1 ? fonts_.width(FontRole::control, QStringLiteral("acks=all")) + 12 : 0;
    placeScale(std::max(close_.cards_right + 8 + roles, room.left() + card + 8 + std::ceil(names)), room.right() - 10);

    // Several producers have a line each.
    const double lines =
        scene_.snapshot->producers.size() > 1 && (room.height() > 14 * line || card < 300 * fonts_.controlScale()) ? 4 : 3;
    const QRectF band = takeTop(room, card > 0 ? lines * line - 2 : line + 4);
    takeTop(room, 5);
    if (view_.records_from >= 0) out_.scroll_bar = out_.scale.lane(takeBottom(room, 10).top() + 2, 7);
    const QRectF flag = takeBottom(room, std::ceil(fonts_.height(FontRole::body_bold)) + 6);
    if (close_.records != nullptr) addShares(scene_, *close_.records, out_.scale, room);
    if (view_.sides && room.height() >= static_cast<double>(partition_.replicas.size() + 3) * line) addShareMembers(close_, room);
    // The brokers come first. The consumers and the gauge get what they leave.
    const double spare = room.height() - replicas * 2 * line;
    const int groups = view_.sides ? static_cast<int>(out_.scale.landmarks.groups.size()) : 0;
    const int readers =
        std::min(groups, std::max(room.height() >= (replicas + 1) * line ? 1 : 0, static_cast<int>(spare / (line + 8))));
    const QRectF below = takeBottom(room, readers * (spare >= readers * (line + 29) + 40 ? line + 29 : line + 4));
    if (room.height() >= (replicas + 1) * 2 * line) addProgress(close_, room);
    addReplicaRows(close_, room);
    addAcknowledgements(close_, band.adjusted(card, 0, 0, 0));
    addHighWatermark(room.top() - 3, flag);
    addLagLimit(room);
    addReaders(close_, below, readers);
    if (card > 0) addProducerCard(scene_, QRectF(band.topLeft(), QSizeF(card, band.height())));
    if (!layout.foot.isEmpty()) addLegend(scene_, layout.foot.adjusted(close_.cards_right, 0, 0, 0));
  }

 private:
  static QRectF takeBottom(QRectF& rect, double height) {
    rect.setBottom(rect.bottom() - height);
    return {rect.left(), rect.bottom(), rect.width(), height};
  }

  void addHead(QRectF line) {
    const api::TopicView& topic = *findTopic(*scene_.snapshot, partition_.id.topic);
    const Selection target = Selection::ofPartition(partition_.id);
    const double unit = fonts_.controlScale();
    if (view_.buttons)
      addLinkButton(scene_, {QStringLiteral("records/back"), ControlKind::records_back, {}, target}, Icon::arrow_left,
                    line.width() > 900 * unit ? CanvasText::tr("All partitions") : QString(), line);
    const double segments = static_cast<double>(topic.partitions.size()) * 32 * unit;
    if (view_.buttons && topic.partitions.size() > 1 && segments + 880 * unit <= line.width()) {
      std::vector<std::pair<Control, QString>> others;
      for (const auto& other : topic.partitions)
        others.emplace_back(Control{QStringLiteral("partition/%1/records").arg(QString::fromStdString(other->name)),
                                    ControlKind::open_records,
                                    {},
                                    Selection::ofPartition(other->id),
                                    0,
                                    other->id == partition_.id},
                            partitionLabel(other->id.partition));
      addSegments(scene_, others, centered(takeLeft(line, segments).center(), segments, buttonHeight(fonts_)));
      takeLeft(line, 12);
    }
    const Picture::Scope scope(picture_, {Term::partition, partition_.id});
    const QRectF head = line;
    line.setLeft(picture_
                     .name(QString::fromStdString(partition_.name), {FontRole::title, FontRole::control_bold}, Tone::text,
                           line.adjusted(0, 0, -line.width() / 2, 0))
                     .right() +
                 12);
    addBrokerLists(picture_, partition_, view_, line);
    scene_.add({QStringLiteral("records/head"), ControlKind::records_head, QRectF(head.topLeft(), line.bottomLeft()), target});
    const bool has_controls = addTopicControls(scene_, topic, line);
    if (const explain::PartitionStatus trouble = explain::status_of(partition_);
        trouble > explain::PartitionStatus::not_preferred && (view_.details || partition_.leader == kNoBroker))
      line.setLeft(picture_
                       .words({rowTroubleWord(trouble)}, {FontRole::control_bold},
                              trouble >= explain::PartitionStatus::unreachable_leader ? Tone::loss : Tone::trouble, line)
                       .right() +
                   12);
    if (!has_controls) picture_.words(lossSettingForms(view_, topic), {FontRole::control}, Tone::text_dim, line);
  }

  double typedWidth() const {
    double widest = 0;
    if (close_.records == nullptr) return widest;
    for (const api::RecordView& record : close_.records->records)
      if (record.cell.is_typed)
        widest = std::max(widest, std::ceil(fonts_.width(FontRole::control, QString::fromStdString(record.cell.value))) + 12);
    return widest;
  }

  void placeScale(double left, double right) {
    LogScale& scale = out_.scale;
    scale.landmarks = api::landmarks_of(partition_, api::group_offsets_of(*scene_.snapshot, partition_.id));
    scale.left = std::floor(left);
    scale.right = std::max(scale.left + 40, std::floor(right));
    AxisRequest request = axisRequestOf(partition_, scale.landmarks);
    addLandmarks(request);
    request.window_first = view_.records_from;
    request.width = scale.right - scale.left;
    double places = view_.presenting ? 11 : hidesControls(view_) ? 12 : 15;
    // Large tiles must not hide those that a failed leader alone has.
    if (!scale.landmarks.leader_runs && scale.landmarks.high_watermark >= 0)
      places = std::clamp(static_cast<double>(request.end - scale.landmarks.high_watermark) + 7, places, 22.0);
    // Compaction leaves its gaps among the old records, so a short log is shown from its start.
    if (partition_.compacted > 0 && request.window_first < 0 && request.end - request.start <= 64) {
      request.window_first = std::max<std::int64_t>(0, request.start);
      places = 23;
    }
    // What an election left out matters more than the newest records.
    if (close_.records != nullptr && close_.records->left_out) {
      if (request.window_first < 0) request.window_first = std::max<std::int64_t>(0, close_.records->left_out->first.v - 2);
      places = std::clamp(static_cast<double>(close_.records->left_out->records) + 9, places, 26.0);
    }
    // Typed text widens the tiles, but a short log stays whole.
    const double typed_places =
        std::clamp(static_cast<double>(request.end - std::max<std::int64_t>(0, request.start)) + 2, 6.0, 10.0);
    const double least =
        std::max(numberedRecordWidth(request.end, FontRole::control, fonts_), std::min(typedWidth(), request.width / typed_places));
    request.record_width =
        std::max(5.0, std::floor(std::max(least, std::min(request.width / places, 72 * fonts_.unit())) * view_.records_zoom));
    request.fold_width = std::floor(std::clamp(request.width / 10, 58 * fonts_.controlScale(), 96 * fonts_.unit()));
    const OffsetAxis rest(request);
    scale.axis = view_.motion != nullptr ? view_.motion->shown(partition_.id, rest) : rest;
    out_.start = std::max<std::int64_t>(0, request.start);
    out_.end = std::max(out_.start, request.end);
    askForRecords(rest, static_cast<std::int32_t>(request.width / request.record_width));
  }

  void addLandmarks(AxisRequest& request) const {
    if (view_.details)
      for (const api::GroupOffsets& group : out_.scale.landmarks.groups) request.boundaries.push_back(group.group_offset.v);
    if (const std::int64_t limit = scene_.snapshot->lag_messages_max; limit >= 0 && out_.scale.landmarks.leader_end > limit)
      request.boundaries.push_back(out_.scale.landmarks.leader_end - limit);
    if (close_.records == nullptr) return;
    for (const api::CloseReplica& replica : close_.records->replicas)
      request.boundaries.insert(request.boundaries.end(), {replica.only_from.v, replica.erased_from.v, replica.gone_from.v});
    for (const api::ShareGroupView& group : close_.records->shares) {
      request.landmarks.push_back(group.start.v);
      request.boundaries.push_back(group.next.v);
    }
    if (!close_.records->left_out) return;
    request.landmarks.push_back(close_.records->left_out->first.v);
    request.landmarks.push_back(close_.records->left_out->end.v);
    request.end = std::max(request.end, close_.records->left_out->end.v);
  }

  /// The ranges are wider than what is shown, so that they change seldom and have a record before it comes into sight.
  void askForRecords(const OffsetAxis& axis, std::int32_t places) {
    constexpr std::int64_t kBlock = 16;
    api::RecordsWanted& wanted =
        out_.wanted = {partition_.id, Offset{view_.records_from}, std::clamp(places, 1, api::kPlacesMax), {}};
    for (const AxisSpan& span : axis.spans()) {
      if (span.folded) continue;
      const Offset first{span.first / kBlock * kBlock}, end{(span.end / kBlock + 2) * kBlock};
      if (!wanted.ranges.empty() && first <= wanted.ranges.back().second)
        wanted.ranges.back().second = end;
      else
        wanted.ranges.emplace_back(first, end);
    }
  }

  /// Before Kafka 0.9, a follower whose log ends left of this line is out of sync.
  void addLagLimit(const QRectF& rows) {
    const std::int64_t limit = scene_.snapshot->lag_messages_max;
    const std::int64_t offset = out_.scale.landmarks.leader_end - limit;
    if (limit < 0 || offset <= 0 || !out_.scale.landmarks.leader_runs || out_.rows.empty()) return;
    const Picture::Scope scope(picture_, {.term = Term::lag_limit, .partition = partition_.id, .count = limit, .offset = offset});
    const double x = std::round(out_.scale.x(offset));
    const QRectF last = out_.rows.back().rect;
    picture_.line({x, rows.top()}, {x, last.bottom()}, Tone::lost, 3, Qt::DashLine);
    const QString text = CanvasText::tr("Limit: %1 behind").arg(countText(limit));
    const double width = std::ceil(fonts_.width(FontRole::body_bold, text)) + 16;
    const double height = std::ceil(fonts_.height(FontRole::body_bold)) + 2;
    const QRectF flag = centered({x - width / 2 + 2, out_.rows.front().lane.top() - height / 2 - 3}, width, height);
    picture_.hideTextsUnder(flag);
    picture_.box(flag, 5, Tone::panel).edged(Tone::lost, 2);
    picture_.text({flag, text, FontRole::body_bold, Tone::loss, Qt::AlignHCenter});
  }

  /// One line through all rows. Its edge keeps it visible on a dead broker.
  void addHighWatermark(double top, const QRectF& line) {
    const api::LogLandmarks& marks = out_.scale.landmarks;
    const Picture::Scope scope(picture_,
                               {.term = Term::high_watermark, .partition = partition_.id, .offset = marks.high_watermark});
    QRectF room = out_.scale.lane(line.top(), line.height());
    if (marks.high_watermark < 0) {
      picture_.words({CanvasText::tr("High watermark unknown")}, {FontRole::body, FontRole::control}, Tone::text_dim, room);
      return;
    }
    const double x = std::round(out_.scale.x(marks.high_watermark));
    picture_.box(QRectF(x - 3, top, 6, line.top() - top + 2), 0, Tone::text).edged(Tone::window, 1);
    const QString name = fonts_.first(FontRole::body_bold, highWatermarkNames(partition_, marks), room.width() - 20);
    QRectF flag = centered({x, line.center().y()}, std::ceil(fonts_.width(FontRole::body_bold, name)) + 20, line.height());
    flag.moveRight(std::min(flag.right(), line.right()));
    picture_.pill(flag, Tone::text);
    picture_.text({flag, name, FontRole::body_bold, Tone::window, Qt::AlignHCenter});
    room.setCoords(close_.cards_right, room.top(), flag.left() - 8, room.bottom());
    picture_.subject = {Term::committed};
    if (marks.high_watermark > marks.start && !view_.spotlight)
      picture_.words({marks.leader_runs ? CanvasText::tr("Committed: consumers can read") : QString(), CanvasText::tr("Committed")},
                     {FontRole::body, FontRole::control}, Tone::text_dim, room, Qt::AlignRight);
  }

  Scene& scene_;
  Picture& picture_;
  const Fonts& fonts_;
  const ViewState& view_;
  const api::PartitionView& partition_;
  RecordsLayout& out_;
  CloseUp close_;
};

}  // namespace

const api::CloseReplica* closeReplicaOf(const CloseUp& close, BrokerId broker) {
  return close.records == nullptr
             ? nullptr
             : first_where(close.records->replicas, [broker](const api::CloseReplica& each) { return each.broker == broker; });
}

const RecordsRow* RecordsLayout::row(BrokerId broker) const {
  return first_where(rows, [broker](const RecordsRow& r) { return r.broker == broker; });
}

const RecordBox* RecordsLayout::boxAt(QPointF at, BrokerId* broker) const {
  const RecordsRow* hit = first_where(rows, [at](const RecordsRow& r) { return r.rect.contains(at); });
  if (hit && broker) *broker = hit->broker;
  return first_where(hit ? hit->boxes : gone_boxes, [at](const RecordBox& b) { return b.rect.contains(at); });
}

void addCloseUp(Scene& scene, const api::PartitionView& partition) {
  const auto layout = std::make_shared<RecordsLayout>();
  scene.records = layout;
  CloseUpBuilder(scene, partition, *layout).add();
}

}  // namespace hw::ui::canvas
