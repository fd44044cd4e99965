// The lines of the close-up that show how far each group has read.
#include <algorithm>

#include "core/base/search.h"
#include "core/explain/partition_flow.h"
#include "ui/canvas/layout/consumer_cards.h"
#include "ui/canvas/layout/records_parts.h"
#include "ui/canvas/layout/text_line.h"
#include "ui/shared/client_words.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {

namespace {

/// A healthy consumer is a few records behind for some milliseconds at a time.
constexpr int kNoticeableGroupLag = 3;

bool subscribes(const CloseUp& close, const api::ConsumerView& consumer) {
  return is_among(consumer.topics, findTopic(*close.scene.snapshot, close.partition.id.topic)->name);
}

void labelReader(const CloseUp& close, const api::GroupOffsets& group, std::int64_t next, const QRectF& track, const QRectF& line) {
  const LogScale& scale = close.out.scale;
  const std::int64_t high_watermark = scale.landmarks.high_watermark;
  const Fonts& fonts = close.scene.fonts();
  const double height = fonts.height(FontRole::body);
  std::vector<TextBox> texts;
  const double end = std::max(scale.x(next), scale.x(high_watermark)) + 14;
  TextLine beside(fonts, QRectF(end, track.center().y() - height / 2, scale.right - end, height), texts);
  if (next == high_watermark && scale.landmarks.leader_end > high_watermark && explain::commits_wait(close.partition))
    beside.place(
        {{CanvasText::tr("Waits until more is committed"), CanvasText::tr("Waiting")}, FontRole::label_bold, Tone::trouble, end});
  if (line.bottom() - track.bottom() >= height - 2) {
    TextLine below(fonts, QRectF(close.cards_right + 8, track.bottom() + 2, scale.right - close.cards_right - 8, height), texts);
    if (high_watermark >= 0) below.reserve(scale.x(high_watermark) - 10, scale.x(high_watermark) + 10);
    const bool details = close.scene.layout.view.details;
    if (details && group.position.v >= 0)
      below.place({{CanvasText::tr("position %1").arg(offsetText(group.position.v))},
                   FontRole::control,
                   Tone::text_dim,
                   scale.x(next) - 10,
                   1});
    if ((details || group.position.v < 0) && group.group_offset.v >= 0)
      below.place({{CanvasText::tr("group offset %1").arg(offsetText(group.group_offset.v))},
                   FontRole::control,
                   Tone::text_dim,
                   scale.x(group.group_offset.v) - 8,
                   1});
    for (const auto& [first, last] : group.skipped)
      if (last.v > scale.landmarks.start && first.v < next)
        below.place({{CanvasText::tr("%1 skipped").arg(countText(last - first))},
                     FontRole::body_bold,
                     Tone::loss,
                     (scale.x(first.v) + scale.x(last.v)) / 2,
                     0.5});
    if (high_watermark - next >= kNoticeableGroupLag)
      below.place({{(group.position.v >= 0 ? CanvasText::tr("%1 unread") : CanvasText::tr("Lag: %1"))
                        .arg(countText(high_watermark - next))},
                   FontRole::body_bold,
                   Tone::trouble,
                   (scale.x(next) + scale.x(high_watermark)) / 2,
                   0.5});
  }
  close.scene.picture.texts(texts);
}

/// The track is healthy up to the position, and amber over the committed records after it.
void addReader(const CloseUp& close, const api::GroupOffsets& group, const QRectF& line) {
  Scene& scene = close.scene;
  Picture& picture = scene.picture;
  const LogScale& scale = close.out.scale;
  const QRectF card(QPointF(line.left(), line.top() + 2), QPointF(close.cards_right, line.bottom()));
  const QString name = group.group.empty() ? QString() : CanvasText::tr("Group %1").arg(QString::fromStdString(group.group));
  picture.subject = {Term::group};
  const api::ConsumerView* consumer = findConsumer(*scene.snapshot, group.consumer);
  // A stopped member keeps its card, so that it can be started again, and so does one that is rejoining.
  if (consumer == nullptr)
    consumer = first_where(scene.snapshot->consumers, [&](const api::ConsumerView& each) {
      return (!each.running || each.assigned.empty()) && each.group == group.group && subscribes(close, each);
    });
  if (consumer != nullptr) {
    addConsumerCard(scene, *consumer, card);
  } else {
    picture.words({CanvasText::tr("%1: %2").arg(name, CanvasText::tr("no member")), name}, {FontRole::body, FontRole::control},
                  Tone::text_dim, card.adjusted(9, 0, 0, 0));
    scene.add({QStringLiteral("group/") + QString::fromStdString(group.group), ControlKind::group, card,
               Selection::ofGroup(QString::fromStdString(group.group))});
  }
  const std::int64_t next = group.position.v >= 0 ? group.position.v : group.group_offset.v;
  const QRectF track = scale.lane(line.top() + 10, 14);
  const QRectF title_room(QPointF(close.cards_right + 6, track.top() - 4), QPointF(scale.left - 8, track.bottom() + 4));
  // The card has room only for the word that the member was killed.
  const bool has_countdown = consumer != nullptr && consumer->lingering && !consumer->running &&
                             !picture
                                  .words({sessionEndText(*consumer, scene.snapshot->now)}, {FontRole::body, FontRole::control},
                                         Tone::text, title_room, Qt::AlignRight)
                                  .isEmpty();
  if (next < 0) return;
  picture.subject = {group.position.v >= 0 ? Term::position : Term::group_offset, close.partition.id, kNoBroker, 0, next};
  const QString title =
      group.position.v >= 0 ? CanvasText::tr("Read by %1").arg(nodeWord(node(group.consumer), *scene.snapshot)) : name;
  if (!has_countdown) picture.words({title}, {FontRole::label, FontRole::control}, Tone::text_dim, title_room, Qt::AlignRight);
  if (next > scale.landmarks.start)
    picture.pill(scale.rectOf(scale.landmarks.start, next, track).adjusted(0, 2, -10, -2), Tone::healthy_mark);
  for (const auto& [first, end] : group.skipped)
    if (const std::int64_t from = std::max(first.v, scale.landmarks.start), until = std::min(end.v, next); from < until)
      picture.pill(scale.rectOf(from, until, track), Tone::lost);
  if (const std::int64_t unread = scale.landmarks.high_watermark - next; unread > 0)
    picture.pill(scale.rectOf(next, next + unread, track), Tone::waiting).subject = {Term::unread, close.partition.id, kNoBroker,
                                                                                     unread, next};
  if (group.position.v >= 0) {
    picture.arrowHead({scale.x(next), track.center().y()}, {1, 0}, Tone::healthy, 18);
    close.out.readers[group.consumer] = {scale.x(next) + scale.axis.record_width() / 2, track.center().y()};
    scene.terms.insert(Term::position);
  }
  if (group.group_offset.v >= 0 && (scene.layout.view.details || group.position.v < 0)) {
    picture.icon(Icon::diamond, centered({scale.x(group.group_offset.v), track.center().y()}, 14, 14), Tone::text_dim)
        .subject.term = Term::group_offset;
    scene.terms.insert(Term::group_offset);
  }
  labelReader(close, group, next, track, line);
}

}  // namespace

void addShareMembers(const CloseUp& close, QRectF& room) {
  std::vector<const api::ConsumerView*> members;
  for (const api::ConsumerView& each : close.scene.snapshot->consumers)
    if (each.share && subscribes(close, each)) members.push_back(&each);
  if (members.empty()) return;
  const Fonts& fonts = close.scene.fonts();
  QRectF line = takeTop(room, controlLine(fonts) + 6).adjusted(0, 0, 0, -4);
  const double width = close.cards_right - line.left();
  const auto shown = std::min(members.size(), static_cast<std::size_t>(std::max(0.0, line.width() - 130) / (width + 8)));
  for (std::size_t i = 0; i < shown; ++i)
    addConsumerCard(close.scene, *members[i], takeLeft(line, width + 8).adjusted(0, 0, -8, 0));
  if (shown < members.size())
    close.scene.picture.words({CanvasText::tr("%n more consumer(s)", nullptr, static_cast<int>(members.size() - shown))},
                              {FontRole::control}, Tone::text_dim, line);
}

void addReaders(const CloseUp& close, const QRectF& room, int lines) {
  if (lines == 0) return;
  Picture& picture = close.scene.picture;
  const Picture::Scope scope(picture);
  std::vector<api::GroupOffsets> groups = close.out.scale.landmarks.groups;
  const bool all_fit = std::ssize(groups) <= lines;
  if (!all_fit)
    std::ranges::stable_partition(groups, [&close](const api::GroupOffsets& group) { return group.group == close.scene.group; });
  QRectF rest = room;
  for (int i = 0; i < lines; ++i) addReader(close, groups[static_cast<std::size_t>(i)], takeTop(rest, room.height() / lines));
  rest.setSize({close.cards_right - room.left(), picture.fonts().height(FontRole::control) + 4});
  picture.subject = {Term::group};
  if (!all_fit)
    picture.words({CanvasText::tr("%n more group(s)", nullptr, static_cast<int>(groups.size()) - lines)}, {FontRole::control},
                  Tone::text_dim, rest.adjusted(9, 0, 0, 0));
}

}  // namespace hw::ui::canvas
