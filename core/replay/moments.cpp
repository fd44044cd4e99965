#include "core/replay/moments.h"

#include <algorithm>

#include "core/api/metrics.h"
#include "core/cluster/model/internal_topics.h"

namespace hw::replay {
namespace {

constexpr std::size_t kTimelineMarksMax = 5000;
constexpr std::int64_t kCurvePoints = 500;

static_assert(api::kUnknownBroker.v == kUnknownLeader);

remote::SeenTopicRef seen_topic(const Incident& incident, const TopicHistory& history, UnixMs ms) {
  auto topic = std::make_shared<remote::SeenTopic>();
  topic->name = history.name;
  topic->id = history.id;
  topic->internal = is_internal_topic(history.name);
  if (const std::int32_t min_isr = incident.setting_at(history, Setting::min_isr, ms); min_isr > 0)
    topic->settings["min.insync.replicas"] = std::to_string(min_isr);
  if (const std::int32_t unclean = incident.setting_at(history, Setting::unclean_election, ms); unclean >= 0)
    topic->settings["unclean.leader.election.enable"] = unclean == 1 ? "true" : "false";
  const BrokerLists& lists = incident.lists;
  topic->partitions.resize(partition_count_at(history, ms), {.leader = api::kUnknownBroker});
  for (std::size_t p = 0; p < topic->partitions.size(); ++p) {
    const std::vector<PartitionState>& states = history.partitions[p];
    if (const PartitionState* s = state_at(states, ms)) {
      topic->partitions[p] = {BrokerId{s->leader}, LeaderEpoch{s->leader_epoch}, lists[s->replicas], lists[s->isr],
                              lists[s->elr],       lists[s->last_known_elr],     lists[s->adding],   lists[s->removing]};
    } else if (!states.empty()) {
      // Its cells are drawn as unknown, at the brokers that are known to have had it next.
      topic->partitions[p].replicas = lists[states.front().replicas];
    }
  }
  return topic;
}

/// The painter of attached clusters knows no unknown leader, ISR, assignment or setting.
void mark_unknown(api::PartitionView& view, const PartitionState* state, bool min_isr_known) {
  view.partition_epoch = PartitionEpoch{state == nullptr ? -1 : state->partition_epoch};
  view.isr_known = state != nullptr && state->isr != kUnknownList;
  view.can_elect_preferred = view.can_elect_unclean = api::WhyNot::simulation_only;
  if (state == nullptr || state->partial_replicas) view.preferred = api::kUnknownBroker;
  if (!min_isr_known) view.min_isr = -1;
  if (!min_isr_known) view.at_min_isr = false;
  if (view.isr_known && view.leader != api::kUnknownBroker) return;
  if (view.leader != kNoBroker) view.trouble = api::PartitionTrouble::unknown;
  if (view.isr_known) return;
  view.under_replicated = view.at_min_isr = view.under_min_isr = false;
  for (api::ReplicaView& replica : view.replicas) replica.role_known = false;
}

std::vector<api::LostCount> lost_until(const Incident& incident, UnixMs ms) {
  // Several replicas can truncate the same offsets.
  std::map<TopicPartition, std::map<std::int64_t, std::int64_t>> runs;
  for (const Truncation& truncation : incident.truncations) {
    if (truncation.ms > ms || truncation.committed_end == truncation.first) continue;
    std::int64_t& count = runs[{TopicIndex{truncation.topic}, PartitionIndex{truncation.partition}}][truncation.first];
    count = std::max(count, std::min<std::int64_t>(truncation.committed_end - truncation.first, INT32_MAX));
  }
  std::vector<api::LostCount> lost;
  for (const auto& [partition, counts] : runs) {
    lost.push_back({partition});
    for (const auto& [first, count] : counts) lost.back().records += count;
  }
  return lost;
}

std::vector<api::Mark> marks_of(const Timeline& timeline) {
  std::vector<api::Mark> marks;
  const std::vector<Step>& steps = timeline.steps();
  const std::size_t stride = steps.size() / kTimelineMarksMax + 1;
  // Of many steps, each run of `stride` is marked by its most serious one.
  for (std::size_t i = 0; i < steps.size(); ++i) {
    const Step& step = steps[i];
    const api::Mark mark{timeline.time_of(step.ms), EventSeq{static_cast<std::int64_t>(i) + 1}, step.event_kind, step.tone};
    if (i % stride == 0) marks.push_back(mark);
    if (step.tone > marks.back().tone) marks.back() = mark;
  }
  return marks;
}

std::vector<api::Sample> curves_of(const Replay& replay) {
  using api::Metric;
  const Timeline& timeline = replay.timeline;
  const std::int64_t span_ms = (timeline.end() - timeline.begin()) / kCurvePoints + 1;
  const auto point_of = [&](UnixMs ms) {
    return static_cast<std::size_t>((timeline.time_of(ms).us / 1000 + span_ms - 1) / span_ms);
  };
  // They hold differences at first, and then sums.
  std::vector<api::Sample> samples(point_of(timeline.end()) + 2);
  for (const Episode& episode : replay.episodes) {
    if (episode.condition == Episode::Condition::unknown) continue;
    const std::array metrics{Metric::under_replicated, Metric::under_min_isr, Metric::offline};
    // As in Kafka's metrics, a partition under min ISR is under-replicated too.
    const auto worst = static_cast<std::size_t>(episode.condition);
    for (std::size_t m = episode.condition == Episode::Condition::offline ? worst : 0; m <= worst; ++m) {
      ++samples[point_of(episode.from)][metrics.at(m)];
      --samples[point_of(episode.to) + (episode.is_open ? 1 : 0)][metrics.at(m)];
    }
  }
  samples.pop_back();
  for (const Step& step : timeline.steps()) {
    const EventKind kind = step.event_kind;
    samples[point_of(step.ms)][Metric::elections] += row_of(kind).election ? 1 : 0;
    samples[point_of(step.ms)][Metric::isr_shrinks] += kind == EventKind::isr_shrunk ? 1 : 0;
  }
  for (std::size_t i = 0; i < samples.size(); ++i) {
    samples[i].at = timeline.time_of(timeline.begin() + static_cast<std::int64_t>(i) * span_ms);
    samples[i].span = millis(span_ms);
    for (const Metric m : {Metric::under_replicated, Metric::under_min_isr, Metric::offline})
      samples[i][m] += i == 0 ? 0 : samples[i - 1][m];
    for (const Metric m :
         {Metric::failed_produce, Metric::produce_p50, Metric::produce_p99, Metric::consumer_lag, Metric::follower_lag})
      samples[i][m] = -1;
  }
  return samples;
}

}  // namespace

std::pair<api::BrokerState, api::Registration> shown_status(BrokerStatus status) {
  using api::BrokerState;
  using api::Registration;
  // In the order of BrokerStatus.
  constexpr std::array<std::pair<BrokerState, Registration>, 7> kShown{
      {{BrokerState::unknown, Registration::none},
       {BrokerState::starting, Registration::fenced},
       {BrokerState::running, Registration::unfenced},
       {BrokerState::shutting_down, Registration::in_controlled_shutdown},
       {BrokerState::stopped, Registration::fenced},
       {BrokerState::fenced, Registration::fenced},
       {BrokerState::gone, Registration::none}}};
  return kShown.at(static_cast<std::size_t>(status));
}

std::map<std::int32_t, BrokerStatus> broker_statuses(const Incident& incident, UnixMs ms) {
  std::map<std::int32_t, BrokerStatus> statuses;
  for (const auto& [broker, rack] : incident.brokers) statuses[broker] = BrokerStatus::unknown;
  for (const BrokerChange& change : incident.broker_changes)
    if (change.ms <= ms && change.sets_status()) statuses[change.node] = change.status;
  return statuses;
}

std::int32_t controller_at(const Incident& incident, UnixMs ms) {
  std::int32_t node = -1;
  for (const BrokerChange& change : incident.broker_changes)
    if (change.ms <= ms && change.happening >= BrokerHappening::became_controller)
      node = change.happening == BrokerHappening::no_controller ? -1 : change.node;
  return node;
}

bool exists_at(const TopicHistory& topic, UnixMs ms) {
  return topic.created.value_or(0) <= ms && ms < topic.deleted.value_or(INT64_MAX);
}

std::size_t partition_count_at(const TopicHistory& topic, UnixMs ms) {
  std::size_t count = topic.partitions.size();
  const auto is_added_later = [ms](const std::vector<PartitionState>& states) {
    return !states.empty() && states.front().initial && states.front().leader_epoch == 0 && states.front().ms > ms;
  };
  while (topic.created && count > 0 && is_added_later(topic.partitions[count - 1])) --count;
  return count;
}

remote::Seen seen_at(const Timeline& timeline, UnixMs ms) {
  const Incident& incident = timeline.incident();
  remote::Seen seen;
  seen.cluster_id = incident.cluster_id;
  seen.controller = controller_at(incident, ms);
  for (const auto& [id, status] : broker_statuses(incident, ms)) {
    const auto rack = incident.brokers.find(id);
    seen.brokers[BrokerId{id}] = {BrokerId{id}, {"", 0}, rack == incident.brokers.end() ? "" : rack->second, !is_down(status)};
  }
  for (const TopicHistory& topic : incident.topics)
    if (exists_at(topic, ms)) seen.topics[topic.name] = seen_topic(incident, topic, ms);
  return seen;
}

std::shared_ptr<api::Snapshot> SnapshotPainter::paint(const Timeline& timeline, UnixMs ms) {
  const Incident& incident = timeline.incident();
  std::map<std::string, TopicIndex> indexes;
  for (std::int32_t t = 0; t < std::ssize(incident.topics); ++t)
    if (exists_at(timeline.topic(t), ms)) indexes[timeline.topic(t).name] = TopicIndex{t};
  std::shared_ptr<api::Snapshot> snapshot = pictures_.paint(
      seen_at(timeline, ms), [&indexes](const std::string& name) { return indexes.at(name); }, nullptr, false, nullptr);

  for (std::shared_ptr<const api::TopicView>& shared : snapshot->topics) {
    const TopicHistory& history = timeline.topic(shared->index.v);
    auto topic = std::make_shared<api::TopicView>(*shared);
    topic->unclean_known = incident.setting_at(history, Setting::unclean_election, ms) >= 0;
    const bool min_isr_known = incident.setting_at(history, Setting::min_isr, ms) > 0;
    for (std::size_t p = 0; p < topic->partitions.size(); ++p) {
      auto partition = std::make_shared<api::PartitionView>(*topic->partitions[p]);
      const PartitionState* state = state_at(history.partitions[p], ms);
      mark_unknown(*partition, state, min_isr_known);
      if (state != nullptr && incident.is_logged_under_min_isr(history, *state, ms)) {
        partition->under_min_isr = true;
        partition->at_min_isr = false;
        partition->trouble = api::PartitionTrouble::under_min_isr;
      }
      if (p == 0 && partition->preferred == api::kUnknownBroker) topic->replication_factor = -1;
      topic->partitions[p] = std::move(partition);
    }
    shared = std::move(topic);
  }
  std::map<std::int32_t, BrokerStatus> statuses = broker_statuses(incident, ms);
  for (const Silence& silence : timeline.silences())
    if (silence.period.from < ms && ms < silence.period.to && statuses[silence.broker] == BrokerStatus::running)
      statuses[silence.broker] = BrokerStatus::unknown;
  for (std::shared_ptr<const api::BrokerView>& shared : snapshot->brokers) {
    auto broker = std::make_shared<api::BrokerView>(*shared);
    // Damaged input can name a leader that is no known broker.
    const auto status = statuses.find(broker->id.v);
    std::tie(broker->state, broker->registration) = shown_status(status == statuses.end() ? BrokerStatus::unknown : status->second);
    shared = std::move(broker);
  }
  snapshot->lost = lost_until(incident, ms);
  return snapshot;
}

api::BranchView branch_of(const Replay& replay) {
  api::BranchView branch;
  branch.id = BranchId{0};
  branch.end = replay.timeline.time_of(replay.timeline.end());
  branch.marks = std::make_shared<const std::vector<api::Mark>>(marks_of(replay.timeline));
  branch.metrics = std::make_shared<const std::vector<api::Sample>>(curves_of(replay));
  return branch;
}

}  // namespace hw::replay
