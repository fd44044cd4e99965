#include "ui/timebar/story_rows.h"

#include <algorithm>
#include <utility>

#include "core/api/source.h"
#include "core/base/search.h"
#include "ui/shared/text.h"
#include "ui/timebar/story_text.h"

namespace hw::ui {
namespace {

/// A large cluster starts with room for this many rows, so that its first failures do not move the canvas.
constexpr int kLargeClusterRows = 4;
constexpr std::size_t kOwnerColours = 64;

/// After an action that is recorded later than the moment shown, the forecast of that moment does not come true.
std::shared_ptr<const api::Future> drawnForecast(const api::Snapshot& snapshot) {
  const bool applies = !snapshot.time.actions_follow;
  return applies && snapshot.future && snapshot.future->story && snapshot.future->until > snapshot.time.end ? snapshot.future
                                                                                                            : nullptr;
}

bool isAboutSubject(const history::Note& note, const StorySubject& subject) {
  switch (subject.kind) {
    case StorySubject::Kind::actions:
      // What set the cluster up needs no label.
      return note.is_action && note.at > Time{};
    case StorySubject::Kind::brokers:
      return note.kind != EventKind::group_rebalance;
    case StorySubject::Kind::partition:
      return note.affected.empty()
                 ? note.group.empty()
                 : any_of(note.affected, [&subject](const auto& affected) { return affected.partition == subject.partition; });
    case StorySubject::Kind::group:
      return note.is_action || note.group == subject.group || note.kind == EventKind::processing || note.tone == EventTone::loss;
  }
  return true;
}

}  // namespace

bool StoryRows::update(const api::Snapshot& snapshot, const StorySubject& subject, int rows_max, Time last) {
  const std::shared_ptr<const api::Future> future = last > snapshot.time.end ? drawnForecast(snapshot) : nullptr;
  Key key{snapshot.time.story, future ? future->story : nullptr, future ? std::min(future->until, last) : Time{}, subject,
          rows_max};
  if (key == key_) return false;
  key_ = std::move(key);
  knows_lag_ = api::has(snapshot, api::Capability::internals);
  story_ = key_.story ? *key_.story : history::Story{};
  recorded_until_ = key_.forecast ? snapshot.time.end : kNever;
  if (key_.forecast) story_ = history::with_forecast(story_, *key_.forecast, recorded_until_);
  arrange(snapshot, readLanes());
  chooseNotes();
  return true;
}

std::vector<history::StoryLane> StoryRows::readLanes() {
  subject_ = key_.subject;
  std::vector<history::StoryLane> lanes;
  if (subject_.kind == StorySubject::Kind::partition) lanes = history::replica_lanes(story_, subject_.partition);
  if (subject_.kind == StorySubject::Kind::group) lanes = history::group_lanes(story_, subject_.group);
  owners_.clear();
  for (const history::StoryLane& lane : lanes) {
    for (const history::Span& span : lane.spans) {
      if (span.state.owner.empty() || owners_.size() >= kOwnerColours) continue;
      if (!is_among(owners_, span.state.owner)) owners_.push_back(span.state.owner);
    }
  }
  if (!lanes.empty()) return lanes;
  subject_ = {.broker = subject_.broker};
  return history::broker_lanes(story_);
}

void StoryRows::arrange(const api::Snapshot& snapshot, std::vector<history::StoryLane> lanes) {
  const auto differs_in_topic = [&lanes](const history::StoryLane& lane) {
    return !lane.partitions.empty() && (lane.partitions.front().topic != lanes.front().partitions.front().topic ||
                                        lane.partitions.back().topic != lanes.front().partitions.front().topic);
  };
  const bool names_topics = any_of(lanes, differs_in_topic);
  const bool collapsed = key_.rows_max <= 1;
  std::vector<history::StoryLane> others =
      collapsed ? std::exchange(lanes, {})
                : history::leave_out_lanes(lanes, static_cast<std::size_t>(key_.rows_max), snapshot.time.begin, subject_.broker);
  title_ = StoryText::title(subject_, snapshot);
  rows_.clear();
  for (history::StoryLane& lane : lanes) rows_.push_back({StoryText::laneName(lane, snapshot, names_topics), std::move(lane)});
  const bool leaves_out = !others.empty() && key_.rows_max > 0;
  if (leaves_out) {
    StoryRow summary{StoryText::summaryName(others, !rows_.empty()), history::summary_lane(others)};
    for (const history::StoryLane& lane : others) summary.member_names.push_back(StoryText::laneName(lane, snapshot, names_topics));
    summary.members = std::move(others);
    rows_.push_back(std::move(summary));
  }
  height_ = std::max(std::min(1, key_.rows_max), static_cast<int>(rows_.size()));
  if (collapsed) return;
  if (subject_.kind == StorySubject::Kind::brokers) broker_height_ = leaves_out ? std::max(height_, kLargeClusterRows) : height_;
  height_ = std::min(std::max(height_, broker_height_), key_.rows_max);
}

void StoryRows::chooseNotes() {
  notes_.clear();
  if (!story_.notes) return;
  for (const history::Note& note : *story_.notes) {
    const bool is_known = note.at <= recorded_until_ || note.at <= forecastUntil();
    if (is_known && isAboutSubject(note, key_.subject.kind == StorySubject::Kind::actions ? key_.subject : subject_))
      notes_.push_back(&note);
  }
}

int StoryRows::ownerNumber(const std::string& owner) const {
  return static_cast<int>(std::find(owners_.begin(), owners_.end(), owner) - owners_.begin());
}

}  // namespace hw::ui
