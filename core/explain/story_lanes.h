// Reads a story as lanes: one for each broker, for each replica of a partition, or for the partitions of a group. Pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/api/story.h"

namespace hw::history {

/// From `unknown` on, the kinds are trouble, in rising order of urgency. `gone` is a real broker that its cluster does not list.
enum class SpanKind : std::uint8_t {
  absent,
  running,
  in_sync,
  leader,
  owned,
  unknown,
  unassigned,
  stopped,
  gone,
  fenced,
  starting,
  shutting_down,
  out_of_isr,
  lagging,
  owner_gone,
  paused,
  killed
};

constexpr bool is_trouble(SpanKind kind) { return kind >= SpanKind::unknown; }

struct SpanState {
  SpanKind kind = SpanKind::unknown;
  /// A broker's process. It tells a fenced broker that was killed from one that runs.
  api::BrokerState process = api::BrokerState::unknown;
  /// The role in the lane of a replica, and `none` in other lanes.
  ReplicaRole role = ReplicaRole::none;
  /// These count partitions. For a replica, and for a broker that is down or fenced, only `leads` is set, to 0 or 1.
  std::int32_t leads = 0;
  std::int32_t lagging = 0;
  std::int32_t out_of_isr = 0;
  /// The members that own the partition, separated by commas.
  std::string owner{};
  bool operator==(const SpanState&) const = default;
};

/// It lasts until the next span of its lane.
struct Span {
  Time from;
  SpanState state;
  bool operator==(const Span&) const = default;
};

struct StoryLane {
  /// The lane is about either a broker or, for a group, partitions that always had the same owner.
  BrokerId broker{-1};
  std::vector<TopicPartition> partitions{};
  /// Oldest first. The first starts at Time{0}.
  std::vector<Span> spans{};

  const SpanState& at(Time when) const;
};

/// `recorded` up to `now`, followed by `forecast`.
Story with_forecast(const Story& recorded, const Story& forecast, Time now);

/// These two are ordered by broker id.
std::vector<StoryLane> broker_lanes(const Story& story);
std::vector<StoryLane> replica_lanes(const Story& story, TopicPartition partition);
/// Ordered by their first partitions. It is empty if the group is not known to have owned any.
std::vector<StoryLane> group_lanes(const Story& story, const std::string& group);

/// One lane that stands for several. It has a span for each change of a troubled lane, a leader or an owner, with the kind of the
/// most urgent lane.
StoryLane summary_lane(const std::vector<StoryLane>& lanes);

/// If there are more lanes than `rows`, keeps at most `rows - 1` and returns the others. It keeps `preferred` and the lanes with
/// the worst trouble since `begin`. A broker without trouble is never kept, unless it is preferred.
std::vector<StoryLane> leave_out_lanes(std::vector<StoryLane>& lanes, std::size_t rows, Time begin, BrokerId preferred);

}  // namespace hw::history
