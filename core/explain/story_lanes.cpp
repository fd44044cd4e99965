#include "core/explain/story_lanes.h"

#include <algorithm>
#include <array>
#include <map>
#include <tuple>
#include <utility>

#include "core/base/sort.h"

namespace hw::history {
namespace {

using api::BrokerState;

/// A follower that catches up for a shorter time than this counts as lagging throughout.
constexpr Duration kLagPause = secs(1);

/// Of several changes at one time, the last counts.
void append_span(std::vector<Span>& spans, Time from, SpanState state) {
  while (!spans.empty() && spans.back().from >= from) spans.pop_back();
  if (spans.empty() || spans.back().state != state) spans.push_back({from, std::move(state)});
}

/// Builds lanes chapter by chapter. A lane is unknown outside the chapters.
template <class Key>
class LaneBuilder {
 public:
  /// Every lane is `initial` from `begin` on, until `set` says otherwise.
  void reset(Time begin, SpanKind initial) {
    append_span(unnamed_, begin, {initial});
    for (auto& [key, spans] : lanes_) append_span(spans, begin, {initial});
  }
  void set(Key key, Time from, SpanState state) {
    append_span(lanes_.try_emplace(key, unnamed_).first->second, from, std::move(state));
  }
  /// `read(chapter)` is called for each chapter. What it sets after the chapter's end is overwritten.
  template <class Read>
  void read_chapters(const Story& story, const Read& read) {
    for (const Chapter& chapter : story.chapters) {
      read(chapter);
      if (chapter.end != kNever) reset(chapter.end, SpanKind::unknown);
    }
  }
  std::map<Key, std::vector<Span>>& lanes() { return lanes_; }

 private:
  std::map<Key, std::vector<Span>> lanes_;
  /// The spans of a lane that no change has named yet.
  std::vector<Span> unnamed_{Span{}};
};

/// `running` if nothing is wrong with the broker itself.
SpanKind process_kind(const BrokerStanding& broker) {
  // In the order of BrokerState.
  constexpr std::array kKinds{SpanKind::starting, SpanKind::running, SpanKind::shutting_down, SpanKind::stopped, SpanKind::killed,
                              SpanKind::paused,   SpanKind::gone,    SpanKind::fenced,        SpanKind::unknown};
  if (!broker.exists) return SpanKind::absent;
  const SpanKind kind = kKinds.at(static_cast<std::size_t>(broker.state));
  const bool can_be_fenced = kind == SpanKind::running || kind == SpanKind::killed || kind == SpanKind::paused;
  return broker.fenced && can_be_fenced ? SpanKind::fenced : kind;
}

SpanState broker_span_state(const BrokerStanding& broker) {
  SpanState state{process_kind(broker), broker.state};
  if (state.kind == SpanKind::absent) return {SpanKind::absent};
  // A count that leaves out unknown replicas would be too low.
  if (broker.unknown == 0) state.leads = broker.leads;
  if (state.kind != SpanKind::running) {
    state.leads = std::min(state.leads, 1);
    return state;
  }
  state.lagging = broker.lagging;
  state.out_of_isr = broker.out_of_isr;
  if (broker.out_of_isr > 0) state.kind = SpanKind::out_of_isr;
  if (broker.lagging > 0) state.kind = SpanKind::lagging;
  return state;
}

SpanState replica_span_state(const BrokerStanding& broker, ReplicaRole role) {
  // In the order of ReplicaRole.
  constexpr std::array kKinds{SpanKind::absent,  SpanKind::unknown, SpanKind::leader,
                              SpanKind::in_sync, SpanKind::lagging, SpanKind::out_of_isr};
  if (role == ReplicaRole::none) return {SpanKind::absent};
  SpanState state{process_kind(broker), broker.state, role, role == ReplicaRole::leader ? 1 : 0};
  if (state.kind == SpanKind::running || state.kind == SpanKind::unknown || state.kind == SpanKind::absent) {
    state.kind = kKinds.at(static_cast<std::size_t>(role));
    state.process = BrokerState::running;
  } else if (role == ReplicaRole::lagging) {
    state.role = ReplicaRole::in_sync;
  }
  return state;
}

/// Closes short pauses in a lag, which would break the lane into unreadable pieces.
std::vector<Span> with_whole_lag(const std::vector<Span>& spans) {
  std::vector<Span> out;
  for (const Span& span : spans) {
    const SpanKind before = out.empty() ? SpanKind::unknown : out.back().state.kind;
    if (span.state.kind == SpanKind::lagging && (before == SpanKind::running || before == SpanKind::in_sync)) {
      const bool lagged_before = out.size() > 1 && out[out.size() - 2].state.kind == SpanKind::lagging;
      const Time from = lagged_before && span.from - out.back().from < kLagPause ? out.back().from : span.from;
      // Only the lag moves back. Leaders and ISRs change when they did.
      SpanState earlier = out.back().state;
      earlier.kind = SpanKind::lagging;
      earlier.role = span.state.role;
      earlier.lagging = span.state.lagging;
      if (from < span.from) append_span(out, from, std::move(earlier));
    }
    append_span(out, span.from, span.state);
  }
  return out;
}

std::vector<StoryLane> lanes_by_broker(LaneBuilder<BrokerId>& builder) {
  std::vector<StoryLane> lanes;
  for (const auto& [broker, spans] : builder.lanes()) lanes.push_back({broker, {}, with_whole_lag(spans)});
  return lanes;
}

void read_replicas(const Chapter& chapter, TopicPartition partition, LaneBuilder<BrokerId>& builder) {
  std::map<BrokerId, BrokerStanding> brokers;
  std::map<BrokerId, ReplicaRole> roles;
  auto next = chapter.brokers->begin();
  const auto read_brokers = [&](Time until) {
    for (; next != chapter.brokers->end() && next->at <= until; ++next) {
      brokers[next->broker] = *next;
      const auto role = roles.find(next->broker);
      if (role != roles.end()) builder.set(next->broker, next->at, replica_span_state(*next, role->second));
    }
  };
  for (const RoleChange& change : *chapter.roles) {
    if (change.partition != partition || change.at > chapter.end) continue;
    read_brokers(change.at);
    roles[change.broker] = change.role;
    builder.set(change.broker, change.at, replica_span_state(brokers[change.broker], change.role));
  }
  read_brokers(kNever);
}

void read_owners(const GroupOwners& change, LaneBuilder<TopicPartition>& builder) {
  builder.reset(change.at, change.known ? SpanKind::unassigned : SpanKind::unknown);
  std::map<TopicPartition, SpanState> states;
  for (const PartitionOwner& owner : change.owners) {
    const SpanKind kind = owner.running ? SpanKind::owned : SpanKind::owner_gone;
    for (const TopicPartition partition : owner.partitions) {
      SpanState& state = states[partition];
      if (state.kind == kind) {
        state.owner += ", " + owner.name;
      } else if (state.kind != SpanKind::owned) {
        state = {.kind = kind, .owner = owner.name};
      }
    }
  }
  for (auto& [partition, state] : states) builder.set(partition, change.at, std::move(state));
}

/// How much a lane deserves a row. Zero means that nothing happened to it.
int lane_rank(const StoryLane& lane, Time begin) {
  int rank = 0;
  for (std::size_t i = 0; i < lane.spans.size(); ++i) {
    const SpanKind kind = lane.spans[i].state.kind;
    if (kind <= SpanKind::unknown || (i + 1 < lane.spans.size() && lane.spans[i + 1].from <= begin)) continue;
    rank = std::max(rank, kind == SpanKind::out_of_isr ? 1 : kind == SpanKind::lagging ? 2 : 3);
  }
  return rank;
}

}  // namespace

const SpanState& StoryLane::at(Time when) const {
  const auto after = std::partition_point(spans.begin() + 1, spans.end(), [when](const Span& span) { return span.from <= when; });
  return std::prev(after)->state;
}

Story with_forecast(const Story& recorded, const Story& forecast, Time now) {
  Story out = recorded;
  for (Chapter chapter : forecast.chapters) {
    if (chapter.end <= now) continue;
    // A reader lets each change overwrite what follows it, so the forecast's changes before `now` move to `now`.
    const auto from_now = [now]<class Change>(std::shared_ptr<const std::vector<Change>>& list) {
      if (!list) return;
      auto moved = std::make_shared<std::vector<Change>>(*list);
      for (Change& change : *moved) change.at = std::max(change.at, now);
      list = std::move(moved);
    };
    chapter.begin = std::max(chapter.begin, now);
    from_now(chapter.brokers);
    from_now(chapter.roles);
    from_now(chapter.groups);
    out.chapters.push_back(std::move(chapter));
  }
  auto notes = recorded.notes ? std::make_shared<std::vector<Note>>(*recorded.notes) : std::make_shared<std::vector<Note>>();
  if (forecast.notes) {
    for (const Note& note : *forecast.notes)
      if (note.at > now) notes->push_back(note);
  }
  out.notes = std::move(notes);
  return out;
}

std::vector<StoryLane> broker_lanes(const Story& story) {
  LaneBuilder<BrokerId> builder;
  builder.read_chapters(story, [&builder](const Chapter& chapter) {
    builder.reset(chapter.begin, SpanKind::absent);
    for (const BrokerStanding& change : *chapter.brokers)
      if (change.at <= chapter.end) builder.set(change.broker, change.at, broker_span_state(change));
  });
  return lanes_by_broker(builder);
}

std::vector<StoryLane> replica_lanes(const Story& story, TopicPartition partition) {
  LaneBuilder<BrokerId> builder;
  builder.read_chapters(story, [&](const Chapter& chapter) {
    builder.reset(chapter.begin, chapter.roles ? SpanKind::absent : SpanKind::unknown);
    if (chapter.roles) read_replicas(chapter, partition, builder);
  });
  return lanes_by_broker(builder);
}

std::vector<StoryLane> group_lanes(const Story& story, const std::string& group) {
  LaneBuilder<TopicPartition> builder;
  builder.read_chapters(story, [&](const Chapter& chapter) {
    builder.reset(chapter.begin, chapter.groups && chapter.has_all_groups ? SpanKind::absent : SpanKind::unknown);
    if (!chapter.groups) return;
    for (const GroupOwners& change : *chapter.groups)
      if (change.group == group && change.at <= chapter.end) read_owners(change, builder);
  });
  std::vector<StoryLane> lanes;
  for (auto& [partition, spans] : builder.lanes()) {
    const auto same =
        std::find_if(lanes.rbegin(), lanes.rend(), [&own = spans](const StoryLane& lane) { return lane.spans == own; });
    if (same == lanes.rend()) {
      lanes.push_back({kNoBroker, {partition}, std::move(spans)});
    } else {
      same->partitions.push_back(partition);
    }
  }
  return lanes;
}

StoryLane summary_lane(const std::vector<StoryLane>& lanes) {
  struct Turn {
    Time at;
    const SpanState* before;
    const SpanState* after;
  };
  // A summary does not name the number of leaders.
  const auto summarized = [](const SpanState& state) {
    return std::tie(state.kind, state.process, state.role, state.lagging, state.out_of_isr, state.owner);
  };
  std::vector<Turn> turns;
  for (const StoryLane& lane : lanes) {
    for (std::size_t i = 0; i < lane.spans.size(); ++i) {
      const SpanState* before = i == 0 ? nullptr : &lane.spans[i - 1].state;
      const SpanState& after = lane.spans[i].state;
      if (before == nullptr || summarized(*before) != summarized(after)) turns.push_back({lane.spans[i].from, before, &after});
    }
  }
  stable_sort(turns, [](const Turn& a, const Turn& b) { return a.at < b.at; });
  std::array<std::int32_t, static_cast<std::size_t>(SpanKind::killed) + 1> lanes_of_kind{};
  StoryLane summary{.spans = {Span{}}};
  for (const Turn& turn : turns) {
    if (turn.before != nullptr) --lanes_of_kind.at(static_cast<std::size_t>(turn.before->kind));
    ++lanes_of_kind.at(static_cast<std::size_t>(turn.after->kind));
    std::size_t worst = lanes_of_kind.size() - 1;
    while (worst > 0 && lanes_of_kind.at(worst) == 0) --worst;
    if (summary.spans.back().from != turn.at) summary.spans.push_back({turn.at, {}});
    summary.spans.back().state.kind = static_cast<SpanKind>(worst);
  }
  return summary;
}

std::vector<StoryLane> leave_out_lanes(std::vector<StoryLane>& lanes, std::size_t rows, Time begin, BrokerId preferred) {
  if (lanes.size() <= rows) return {};
  constexpr int kPreferredRank = 4;
  std::vector<std::pair<int, std::size_t>> ranks;
  for (std::size_t i = 0; i < lanes.size(); ++i) {
    const bool of_group = !lanes[i].partitions.empty();
    ranks.emplace_back(of_group ? 1 : lanes[i].broker == preferred ? kPreferredRank : lane_rank(lanes[i], begin), i);
  }
  stable_sort(ranks, [](const auto& a, const auto& b) { return a.first > b.first; });
  std::vector<bool> keeps(lanes.size());
  for (std::size_t i = 0; i + 1 < rows; ++i) keeps[ranks[i].second] = ranks[i].first > 0;
  std::vector<StoryLane> kept;
  std::vector<StoryLane> others;
  for (std::size_t i = 0; i < lanes.size(); ++i) (keeps[i] ? kept : others).push_back(std::move(lanes[i]));
  lanes = std::move(kept);
  return others;
}

}  // namespace hw::history
