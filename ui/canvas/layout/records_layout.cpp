#include "ui/canvas/layout/records_layout.h"

#include <algorithm>
#include <cmath>

#include "core/base/search.h"
#include "ui/canvas/layout/offset_motion.h"
#include "ui/canvas/layout/records_parts.h"
#include "ui/canvas/layout/records_words.h"
#include "ui/canvas/layout/replica_list.h"
#include "ui/canvas/layout/text_line.h"

namespace hw::ui::canvas {

namespace {

class RecordsBuilder {
 public:
  RecordsBuilder(const RecordsInput& in, const QRectF& area) : in_(in), p_(in.partition), f_(in.fonts), line_(f_.height(FontRole::small)) { l_.area = area; }

  RecordsLayout make() {
    placeHead();
    placeScale();
    const double bands = l_.head.bottom() + 4;
    double y = placeBands(bands), foot = placeScrollBar();
    if (in_.records != nullptr) l_.shares = layoutShares(*in_.records, Offset{l_.scale.landmarks.high_watermark}, l_.scale, l_.area, y, (foot - y) / 4, f_);
    if (!l_.shares.empty()) y = l_.shares.back().rect.bottom();
    y += 4;
    // The brokers come first. What is gone and the groups get what they leave.
    const double n = static_cast<double>(p_.replicas.size());
    const double rows_least = y + (n + 1) * 44 * f_.scale();
    foot = layoutProgress(in_, band(rows_least, foot - rows_least), l_);
    const double gone = goneRowHeight(in_, l_, foot - y - n * (22 * f_.scale() + kRecordsRowGap));
    if (gone > 0) foot -= gone + kRecordsRowGap;
    const double spare = foot - y - n * (22 * f_.scale() + kRecordsRowGap), comfortable = foot - y - n * (78 * f_.scale() + kRecordsRowGap);
    const double groups = groupRowsHeight(in_, l_, std::min(spare, std::max(comfortable, line_ + 16)));
    if (groups > 0) foot -= groups + kRecordsRowGap;
    layoutReplicaRows(in_, band(y, foot - y), l_);
    y = l_.rows.empty() ? y : l_.rows.back().rect.bottom();
    const double rows_end = y;
    if (gone > 0) {
      layoutGoneRow(in_, band(y + kRecordsRowGap, gone), l_);
      y = l_.gone.bottom();
    }
    if (groups > 0) layoutGroupRows(in_, band(y + kRecordsRowGap, groups), l_);
    const double line_end = l_.groups.empty() ? rows_end : l_.groups.back().rect.bottom() - 3;
    if (const std::int64_t hw = l_.scale.landmarks.high_watermark; hw >= 0)
      l_.hw_line = QLineF(std::round(l_.scale.x(hw)), bands, std::round(l_.scale.x(hw)), line_end);
    return std::move(l_);
  }

 private:
  QRectF band(double top, double height) const { return {l_.area.left(), top, l_.area.width(), height}; }

  void placeHead() {
    const double h = std::ceil(std::max(26 * f_.scale(), f_.height(FontRole::heading) + 4));
    l_.head = band(l_.area.top(), h);
    l_.back = QRectF(l_.area.left(), l_.area.top(), in_.view.buttons ? h : 0, h);
    double x = l_.back.right() + 8;
    l_.texts.push_back(textAt(f_, FontRole::heading, Tone::text, QString::fromStdString(p_.name), x, l_.head.top(), (l_.head.right() - x) / 2, h));
    x = l_.texts.back().rect.right() + 16;
    for (const BrokerList list : {BrokerList::replicas, BrokerList::isr, BrokerList::elr}) {
      const double title = f_.width(FontRole::small, brokerListTitle(list)) + 6;
      if ((list == BrokerList::elr && p_.elr.empty()) || x + title + 40 > l_.head.right()) continue;
      l_.texts.push_back(textAt(f_, FontRole::small, Tone::text_dim, brokerListTitle(list), x, l_.head.top(), title, h));
      const QRectF room(x + title, l_.head.top(), l_.head.right() - x - title, h);
      x = layoutBrokerList(p_, list, room, FontRole::body, f_, l_.texts, l_.strikes) + 14;
    }
    l_.settings.left = l_.head.right();
    if (const api::TopicView* topic = findTopic(in_.snapshot, p_.id.topic); topic != nullptr && in_.view.buttons)
      l_.settings = layoutTopicControls(in_.snapshot, *topic, QRectF(x, l_.head.top(), l_.head.right() - x, h), f_);
    TextLine facts(f_, QRectF(x, l_.head.top(), l_.settings.left - x, h), l_.texts);
    const explain::PartitionStatus trouble = explain::status_of(p_);
    if (trouble > explain::PartitionStatus::not_preferred) facts.place({{rowTroubleWord(trouble)}, FontRole::small_bold, rowTroubleTone(trouble), x});
    if (l_.settings.controls.empty() && p_.min_isr >= 0) facts.place({{CanvasText::tr("min ISR %1").arg(p_.min_isr)}, FontRole::small, Tone::text_dim, x});
    if (p_.preferred.v >= 0 && in_.view.details)
      facts.place({{CanvasText::tr("preferred leader: broker %1").arg(p_.preferred.v)}, FontRole::small, Tone::text_dim, x});
  }

  void placeScale() {
    LogScale& k = l_.scale;
    k.landmarks = api::landmarks_of(p_, api::group_offsets_of(in_.snapshot, p_.id));
    const double gutter = std::clamp(l_.area.width() * 0.22, 186 * f_.scale(), 220 * f_.scale()) * std::max(1.0, f_.height(FontRole::body) / f_.scale() / 18);
    k.left = std::floor(l_.area.left() + gutter + kRecordsInset);
    k.right = std::max(k.left + 40, std::floor(l_.area.right() - kRecordsInset));
    api::AxisRequest request = api::axis_request_of(p_, k.landmarks);
    addLandmarks(request);
    request.window_first = in_.view.records_from;
    request.width = k.right - k.left;
    double places = 21 * f_.controlScale() / f_.scale();
    // Enlarged records must not fold away those that a failed leader alone has.
    if (!k.landmarks.leader_runs && k.landmarks.high_watermark >= 0)
      places = std::max(places, std::min(21.0, static_cast<double>(request.end - k.landmarks.high_watermark) + 10));
    // What an election left out matters more than the newest records.
    if (in_.records != nullptr && in_.records->left_out) {
      if (request.window_first < 0) request.window_first = std::max<std::int64_t>(0, in_.records->left_out->first.v - 1);
      places = std::max(places, static_cast<double>(in_.records->left_out->records) + 11);
    }
    const double least = numberedRecordWidth(request.end, FontRole::tiny, f_);
    const double typed = std::min(typedRecordWidth(p_, f_), request.width / 9);
    request.record_width = std::max(5.0, std::floor(std::max({least, typed, std::clamp(request.width / places, 28 * f_.scale(), 42 * f_.scale())}) * in_.view.records_zoom));
    request.fold_width = std::floor(std::clamp(request.width / 10, 50 * f_.scale(), 92 * f_.scale()));
    k.numbered = request.record_width >= least;
    const api::OffsetAxis rest(request);
    k.axis = in_.view.motion ? in_.view.motion->shown(p_.id, rest) : rest;
    l_.start = std::max<std::int64_t>(0, request.start);
    l_.end = std::max(l_.start, request.end);
    askForRecords(rest, static_cast<std::int32_t>(request.width / request.record_width));
  }

  /// This view has room for more landmarks than a cell of the matrix.
  void addLandmarks(api::AxisRequest& request) const {
    for (const api::GroupOffsets& g : l_.scale.landmarks.groups) request.boundaries.push_back(g.group_offset.v);
    if (in_.records == nullptr) return;
    for (const api::CloseReplica& r : in_.records->replicas) request.boundaries.push_back(r.only_from.v);
    for (const api::ShareGroupView& g : in_.records->shares) {
      request.landmarks.push_back(g.start.v);
      request.boundaries.push_back(g.next.v);
    }
    if (!in_.records->left_out) return;
    request.landmarks.push_back(in_.records->left_out->first.v);
    request.landmarks.push_back(in_.records->left_out->end.v);
    request.end = std::max(request.end, in_.records->left_out->end.v);
  }

  /// The ranges are wider than what is shown, so that they change seldom and have a record before it comes into sight.
  void askForRecords(const api::OffsetAxis& axis, std::int32_t places) {
    constexpr std::int64_t kBlock = 16;
    l_.wanted = {p_.id, Offset{in_.view.records_from}, std::clamp(places, 1, api::kPlacesMax), {}};
    for (const api::AxisSpan& span : axis.spans()) {
      if (span.folded) continue;
      const Offset first{span.first / kBlock * kBlock}, end{(span.end / kBlock + 2) * kBlock};
      if (!l_.wanted.ranges.empty() && first <= l_.wanted.ranges.back().second) l_.wanted.ranges.back().second = end;
      else l_.wanted.ranges.emplace_back(first, end);
    }
  }

  /// Committed and uncommitted records, with the flag of the high watermark between them. Returns their lower edge.
  double placeBands(double top) {
    const LogScale& k = l_.scale;
    const api::LogLandmarks& marks = k.landmarks;
    const QRectF line = k.lane(top, std::ceil(line_) + 5);
    if (marks.high_watermark < 0) {
      TextLine(f_, line, l_.texts).place({{CanvasText::tr("High watermark unknown")}, FontRole::small, Tone::text_dim, k.left});
      return line.bottom();
    }
    const double hw = std::round(k.x(marks.high_watermark));
    const QStringList names = highWatermarkNames(p_, marks);
    const QString name = f_.first(FontRole::small_bold, names, std::max(hw - k.left, k.right - hw) - 16);
    const double w = std::ceil(f_.width(FontRole::small_bold, name)) + 16;
    l_.hw_flag = QRectF(hw - w >= k.left || hw + w > k.right ? hw - w : hw, top, w, line.height());
    l_.texts.push_back({l_.hw_flag, name, FontRole::small_bold, Tone::text_on_accent, Qt::AlignCenter});
    const double first = k.x(std::max<std::int64_t>(0, marks.start));
    l_.committed = QRectF(first, top, std::max(0.0, hw - first), line.height());
    l_.uncommitted = QRectF(hw, top, std::max(0.0, k.x(marks.leader_end) - hw), line.height());
    const auto label = [&](double left, double right, const QStringList& forms, Tone tone) {
      TextLine(f_, QRectF(left + 6, top, right - left - 12, line.height()), l_.texts).place({forms, FontRole::small_bold, tone, (left + right) / 2, 0.5});
    };
    label(first, l_.hw_flag.left(), {marks.leader_runs ? CanvasText::tr("Committed: consumers can read") : QString(), CanvasText::tr("Committed")}, Tone::high_watermark);
    const UncommittedWords words = uncommittedWords(in_.snapshot, p_, marks);
    l_.uncommitted_tone = words.tone;
    label(l_.hw_flag.right(), l_.uncommitted.right(), words.forms, words.tone);
    return line.bottom();
  }

  double placeScrollBar() {
    if (in_.view.records_from < 0) return l_.area.bottom();
    l_.scroll_bar = l_.scale.lane(l_.area.bottom() - 7, 7);
    return l_.scroll_bar.top() - 4;
  }

  const RecordsInput& in_;
  const api::PartitionView& p_;
  const Fonts& f_;
  const double line_;
  RecordsLayout l_;
};

}  // namespace

const api::PartitionView* closePartition(const api::Snapshot& s, const ViewState& view) {
  return view.records.topic.v < 0 ? nullptr : findPartition(s, view.records);
}

const RecordsRow* RecordsLayout::row(BrokerId broker) const {
  return first_where(rows, [broker](const RecordsRow& r) { return r.broker == broker; });
}

const RecordBox* RecordsLayout::boxAt(QPointF at, BrokerId* broker) const {
  const RecordsRow* hit = first_where(rows, [at](const RecordsRow& r) { return r.rect.contains(at); });
  if (hit && broker) *broker = hit->broker;
  return first_where(hit ? hit->log.boxes : gone_boxes, [at](const RecordBox& b) { return b.rect.contains(at); });
}

RecordsLayout layoutRecords(const api::Snapshot& s, const api::PartitionView& p, const ViewState& view, const QRectF& area, const Fonts& f,
                            const Held& held) {
  const RecordsInput input{s, p, recordsOf(s, p), view, f, held};
  return RecordsBuilder(input, area).make();
}

}  // namespace hw::ui::canvas
