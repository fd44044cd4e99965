#include "core/replay/story.h"

#include <algorithm>

#include "core/cluster/model/internal_topics.h"
#include "core/history/story_writer.h"
#include "core/replay/moments.h"

namespace hw::replay {
namespace {

/// Wording an event is slow. A longer incident gets notes only for its brokers and its losses.
constexpr std::size_t kNotedStepsMax = 50000;

constexpr std::int32_t kSilenceBegins = -2;

/// A change of a broker if `topic` is -1, the silence before that change if it is kSilenceBegins, the deletion of a topic if
/// `partition` is -1, and otherwise a partition's state.
struct StoryChange {
  UnixMs ms = 0;
  std::int32_t topic = -1;
  std::int32_t partition = -1;
  /// An index into the broker changes or the partition's states. -1 stands for the time before the first state.
  std::int32_t index = -1;
  auto operator<=>(const StoryChange&) const = default;
};

std::vector<StoryChange> story_changes(const Timeline& timeline) {
  const Incident& incident = timeline.incident();
  std::vector<StoryChange> changes;
  changes.reserve(incident.broker_changes.size());
  for (std::int32_t i = 0; const BrokerChange& change : incident.broker_changes) changes.push_back({change.ms, -1, -1, i++});
  for (const Silence& silence : timeline.silences())
    if (silence.period.length() > 1 &&
        timeline.coverage().status_at(silence.broker, silence.period.from + 1) == BrokerStatus::running)
      changes.push_back({silence.period.from + 1, kSilenceBegins, -1, silence.change});
  for (std::int32_t t = 0; t < std::ssize(incident.topics); ++t) {
    const TopicHistory& topic = timeline.topic(t);
    const UnixMs created = topic.created.value_or(0);
    const std::size_t initial_count = partition_count_at(topic, std::max(created, timeline.begin()));
    for (std::size_t p = 0; p < topic.partitions.size(); ++p) {
      const std::vector<PartitionState>& states = topic.partitions[p];
      const auto partition = static_cast<std::int32_t>(p);
      if (!states.empty() && p < initial_count && states.front().ms > created) changes.push_back({created, t, partition, -1});
      for (std::int32_t i = 0; const PartitionState& state : states) {
        if (state.ms < topic.deleted.value_or(INT64_MAX)) changes.push_back({std::max(state.ms, created), t, partition, i++});
      }
    }
    if (topic.deleted) changes.push_back({*topic.deleted, t, -1, -1});
  }
  std::sort(changes.begin(), changes.end());
  return changes;
}

void write_status(history::StoryWriter& writer, std::int32_t node, BrokerStatus status) {
  writer.set_broker(BrokerId{node}, shown_status(status).first, is_down(status));
}

/// Before its first state, a partition is unknown on the brokers that have it next.
void roles_of(const BrokerLists& lists, const PartitionState& state, bool is_known, std::vector<history::BrokerRole>& roles) {
  roles.clear();
  for (const BrokerId broker : lists[state.replicas]) {
    history::ReplicaRole role = history::role_in(broker, BrokerId{state.leader}, lists[state.isr]);
    // A member of the ISR may be the leader that the logs do not name.
    const bool may_lead = role == history::ReplicaRole::in_sync && state.leader == kUnknownLeader;
    if (!is_known || may_lead || (state.isr == kUnknownList && broker.v != state.leader)) role = history::ReplicaRole::unknown;
    roles.push_back({broker, role});
  }
}

std::shared_ptr<const std::vector<history::Note>> notes_of(const Timeline& timeline) {
  history::NoteTaker taker;
  const std::vector<Step>& steps = timeline.steps();
  for (std::size_t i = 0; i < steps.size(); ++i) {
    const Step& step = steps[i];
    if (steps.size() > kNotedStepsMax && step.kind != Step::Kind::broker && step.kind != Step::Kind::loss) continue;
    if (step.topic < 0 || !is_internal_topic(timeline.topic(step.topic).name)) taker.take(timeline.event(i));
  }
  return taker.notes();
}

}  // namespace

history::Story story_of(const Timeline& timeline) {
  const Incident& incident = timeline.incident();
  history::StoryWriter writer(false);
  writer.move_to(Time{});
  for (const auto& [node, rack] : incident.brokers) write_status(writer, node, BrokerStatus::unknown);
  std::vector<history::BrokerRole> roles;
  for (const StoryChange& change : story_changes(timeline)) {
    writer.move_to(timeline.time_of(change.ms));
    const auto index = static_cast<std::size_t>(std::max(change.index, 0));
    if (change.topic < 0) {
      const BrokerChange& broker = incident.broker_changes[index];
      if (broker.sets_status())
        write_status(writer, broker.node, change.topic == kSilenceBegins ? BrokerStatus::unknown : broker.status);
      continue;
    }
    const TopicHistory& topic = timeline.topic(change.topic);
    if (change.partition < 0) {
      writer.remove_topic(TopicIndex{change.topic}, is_internal_topic(topic.name));
      continue;
    }
    roles_of(incident.lists, topic.partitions[static_cast<std::size_t>(change.partition)][index], change.index >= 0, roles);
    writer.set_partition({TopicIndex{change.topic}, PartitionIndex{change.partition}}, is_internal_topic(topic.name), roles);
  }
  return {writer.chapters(), notes_of(timeline)};
}

}  // namespace hw::replay
