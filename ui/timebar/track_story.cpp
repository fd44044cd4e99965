// The track's lanes: what they are about, how much room they get, and what is repainted when time passes.
#include <QSettings>
#include <algorithm>
#include <cmath>
#include <utility>

#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/timebar/track.h"

namespace hw::ui {
namespace {

/// Heights of the area that the timeline shares with the canvas: the least in which it expands by itself, and what each lane needs.
constexpr int kRoomToExpand = 680;
constexpr int kRoomPerLane = 110;
constexpr int kLanesMin = 5;
constexpr int kLanesMax = 10;
/// Half the width of the mark of the moment shown, with its antialiasing.
constexpr int kPlayheadReach = 8;

QString expandedSetting() { return QStringLiteral("window/lanes_expanded"); }

}  // namespace

void TimeTrack::setSettings(QSettings* settings) {
  settings_ = settings;
  if (settings_ != nullptr && settings_->contains(expandedSetting()))
    expanded_choice_ = settings_->value(expandedSetting()).toBool();
  refresh();
}

bool TimeTrack::isExpanded() const { return expanded_choice_.value_or(room_ >= scaled(kRoomToExpand)); }

void TimeTrack::setExpanded(bool expanded) {
  expanded_choice_.reset();
  // A choice that the window would make by itself is not kept, so that the lanes follow its size again.
  if (expanded != isExpanded()) expanded_choice_ = expanded;
  if (settings_ != nullptr && expanded_choice_) settings_->setValue(expandedSetting(), expanded);
  if (settings_ != nullptr && !expanded_choice_) settings_->remove(expandedSetting());
  refresh();
}

void TimeTrack::setRoom(int height) {
  room_ = height;
  refresh();
}

void TimeTrack::setSelection(const Selection& selection) {
  selection_ = selection;
  refresh();
}

void TimeTrack::setRecordsPartition(TopicPartition partition) {
  if (std::exchange(records_partition_, partition) != partition) refresh();
}

void TimeTrack::restyle() {
  picture_.forget();
  refresh();
  updateGeometry();
}

StorySubject TimeTrack::subject() const {
  using Kind = Selection::Kind;
  if (selection_.kind == Kind::group) return {.kind = StorySubject::Kind::group, .group = selection_.group.toStdString()};
  if (selection_.kind == Kind::consumer) {
    if (const api::ConsumerView* consumer = ui::findConsumer(*snapshot_, selection_.client.consumer))
      return {.kind = StorySubject::Kind::group, .group = consumer->group};
  }
  if (records_partition_.topic.v >= 0) return {StorySubject::Kind::partition, records_partition_};
  if (selection_.kind == Kind::partition || selection_.kind == Kind::replica || selection_.kind == Kind::record)
    return {StorySubject::Kind::partition, selection_.partition};
  return {.broker = selection_.kind == Kind::broker ? selection_.broker : kNoBroker};
}

void TimeTrack::refresh() {
  const int height_before = picture_.height();
  const bool was_expanded = std::exchange(shown_expanded_, isExpanded());
  const int rows_max = isExpanded() ? std::clamp(room_ / scaled(kRoomPerLane), kLanesMin, kLanesMax) : 1;
  QFont lane_font = font();
  lane_font.setPixelSize(scaled(12));
  const bool other_geometry = picture_.setGeometry(axis(), width(), lane_font);
  const bool other_story = picture_.setStory(*snapshot_, subject(), rows_max);
  if (picture_.height() != height_before) updateGeometry();
  followLanes();
  describe();
  if (was_expanded != shown_expanded_) emit expandedChanged();

  const auto pixel = [this](Time at) {
    return static_cast<int>(std::clamp<double>(std::round(xOf(at)), -kPlayheadReach, width() * 2.0));
  };
  const Drawn before = std::exchange(drawn_, Drawn{pixel(now()), pixel(time().end), time().live});
  if (other_story || other_geometry) return update();
  const auto updateBetween = [this](int a, int b) {
    update(std::min(a, b) - scaled(kPlayheadReach), 0, std::abs(a - b) + 2 * scaled(kPlayheadReach), height());
  };
  if (before.now_x != drawn_.now_x || before.live != drawn_.live) updateBetween(before.now_x, drawn_.now_x);
  if (before.end_x != drawn_.end_x) updateBetween(before.end_x, drawn_.end_x);
  if (height() > picture_.height()) update(0, picture_.height(), width(), height() - picture_.height());
}

}  // namespace hw::ui
