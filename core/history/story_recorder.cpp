#include "core/history/story_recorder.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "core/cluster/top/follower_conditions.h"

namespace hw::history {
namespace {

/// A consumer gives up its partitions without an event. Up to this many consumers are checked for that at every look.
constexpr std::size_t kConsumersAlwaysChecked = 32;

std::int64_t end_of_events(const World& world) { return world.first_event + static_cast<std::int64_t>(world.events.size()); }

/// A consumer that was asked to stop keeps its partitions until it has left its group.
bool consumer_lives(const Consumer& consumer) { return consumer.running || consumer.phase == ConsumerPhase::leaving; }

/// Whether an event since `from` may have changed which followers lag.
bool has_new_fault(const World& world, std::int64_t from) {
  for (std::int64_t seq = from; seq < end_of_events(world); ++seq) {
    const Event* event = world.event(EventSeq{seq});
    if (event != nullptr && (event->kind == EventKind::network_fault || event->kind == EventKind::replica_fault)) return true;
  }
  return false;
}

/// Calls visit(group) for each group whose coordinator runs. A deposed coordinator may still have a copy, which does not count.
template <class Visit>
void for_each_coordinated_group(const World& world, const Visit& visit) {
  const Topic* offsets = world.meta.find(coordinator::kOffsetsTopic);
  if (offsets == nullptr) return;
  for (const Broker& broker : world.brokers) {
    if (!broker.process_alive()) continue;
    for (const auto& [id, group] : broker.groups.groups) {
      const Slot slot = world.meta.slot_of({offsets->index, PartitionIndex{group.partition}});
      if (slot.v >= 0 && world.meta.partition(slot).now().leader == broker.id && broker.groups.loaded.contains(group.partition))
        visit(group);
    }
  }
}

/// It changes when `owners_in` does, and allocates nothing.
std::uint64_t hash_of_owners(const World& world) {
  std::uint64_t hash = 0;
  const auto add = [&hash](auto value) { hash = (hash ^ static_cast<std::uint64_t>(value)) * 0x100000001b3ULL + 1; };
  const auto add_partition = [&add](TopicPartition partition) {
    add(partition.topic.v);
    add(partition.partition.v);
  };
  for (const Consumer& consumer : world.consumers) {
    add(consumer_lives(consumer));
    add(consumer.assigned.size());
    for (const ConsumedPartition& assigned : consumer.assigned) add_partition(assigned.tp);
  }
  for_each_coordinated_group(world, [&](const coordinator::Group& group) {
    add(group.state);
    add(group.generation);
    for (const coordinator::Member& member : group.members) {
      add(member.assignment.size());
      for (const TopicPartition partition : member.assignment) add_partition(partition);
    }
  });
  return hash;
}

void add_coordinated_owners(const coordinator::Group& coordinated, const std::map<std::string, const Consumer*>& consumers,
                            GroupOwners& group) {
  group.known = true;
  // The coordinator of a classic group does not know what its members keep during a rebalance.
  const bool is_settled =
      coordinated.type != coordinator::GroupType::classic || coordinated.state == coordinator::GroupState::stable;
  for (const coordinator::Member& member : coordinated.members) {
    const auto found = consumers.find(member.client);
    const Consumer* consumer = found == consumers.end() ? nullptr : found->second;
    const bool running = consumer == nullptr || consumer_lives(*consumer);
    if (member.assignment.empty() || (running && consumer != nullptr && !consumer->real)) continue;
    if (running && !is_settled) {
      group.known = false;
    } else {
      group.owners.push_back({member.client, running, member.assignment});
    }
  }
}

/// A simulated consumer that runs knows what it owns. Of a real one, and of one that died, only the coordinator knows.
std::vector<GroupOwners> owners_in(const World& world) {
  std::map<std::string, GroupOwners> groups;
  std::map<std::string, const Consumer*> consumers;
  for (const Consumer& consumer : world.consumers) {
    if (consumer_lives(consumer) || !consumers.contains(consumer.name)) consumers[consumer.name] = &consumer;
    if (!consumer_lives(consumer)) continue;
    GroupOwners& group = groups[consumer.group];
    if (consumer.real) group.known = false;
    if (consumer.real || consumer.assigned.empty()) continue;
    group.owners.push_back({consumer.name, true, {}});
    for (const ConsumedPartition& assigned : consumer.assigned) group.owners.back().partitions.push_back(assigned.tp);
  }
  for_each_coordinated_group(world, [&](const coordinator::Group& coordinated) {
    add_coordinated_owners(coordinated, consumers, groups[coordinated.id]);
  });
  std::vector<GroupOwners> all;
  for (auto& [name, group] : groups) {
    group.group = name;
    all.push_back(std::move(group));
  }
  return all;
}

}  // namespace

void LaneRecorder::look(const World& world) {
  last_look_ = world.now();
  std::size_t assigned = 0;
  if (world.consumers.size() <= kConsumersAlwaysChecked) {
    for (const Consumer& consumer : world.consumers) assigned += consumer.assigned.size();
  }
  const bool samples = events_ < 0 || world.now() >= next_sample_ || has_new_fault(world, events_);
  if (!samples && end_of_events(world) == events_ && world.meta.offset() == metadata_ && world.inputs == inputs_ &&
      assigned == assigned_)
    return;

  writer_.move_to(world.now());
  read_brokers(world);
  if (samples) {
    for (std::int32_t slot = 0; slot < std::ssize(world.meta.partitions()); ++slot) read_partition(world, Slot{slot});
    // A fixed grid gives a forecast and the run itself the same samples.
    const Duration interval = kLagSampleInterval * (1 + world.meta.replicas() / kReplicasPerSample);
    next_sample_ = Time{(world.now().us / interval.us + 1) * interval.us};
  }
  for (MetadataOffset at = metadata_; !samples && at < world.meta.offset(); ++at.v) {
    const MetadataRecord& record = world.meta.record(at);
    if (record.kind == MetadataRecord::Kind::partition) read_partition(world, Slot{record.index});
    if (record.kind != MetadataRecord::Kind::topic) continue;
    for (const Slot slot : world.meta.topic(TopicIndex{record.index}).slots) read_partition(world, slot);
  }
  read_groups(world);
  events_ = end_of_events(world);
  inputs_ = world.inputs;
  metadata_ = world.meta.offset();
  assigned_ = assigned;
}

void LaneRecorder::read_brokers(const World& world) {
  for (const BrokerId id : brokers_)
    if (world.broker(id) == nullptr) writer_.remove_broker(id);
  brokers_.clear();
  for (const Broker& broker : world.brokers) {
    const BrokerRegistration* registration = world.meta.broker(broker.id);
    // BrokerState starts with the values of ProcessState.
    writer_.set_broker(broker.id, static_cast<api::BrokerState>(broker.state), registration == nullptr || registration->fenced);
    brokers_.push_back(broker.id);
  }
}

void LaneRecorder::read_partition(const World& world, Slot slot) {
  const Partition& partition = world.meta.partition(slot);
  roles_.clear();
  if (!partition.deleted) {
    const PartitionState& state = partition.now();
    const Broker* leading = world.broker(state.leader);
    const Replica* leader = leading != nullptr ? leading->replica(slot) : nullptr;
    for (const BrokerId id : state.replicas) {
      ReplicaRole role = role_in(id, state.leader, state.isr);
      const Broker* follower = role == ReplicaRole::in_sync ? world.broker(id) : nullptr;
      if (follower != nullptr && follower->working() &&
          replication_in(world, *follower, follower->replica(slot), leading, leader).lagging)
        role = ReplicaRole::lagging;
      roles_.push_back({id, role});
    }
  }
  writer_.set_partition(partition.tp, world.meta.topic(partition.tp.topic).internal, roles_);
}

void LaneRecorder::read_groups(const World& world) {
  const std::uint64_t hash = hash_of_owners(world);
  if (std::exchange(owners_hash_, hash) != hash) writer_.set_groups(owners_in(world));
}

void NoteRecorder::look(const World& world) {
  for (next_event_ = std::max(next_event_, world.first_event); next_event_ < end_of_events(world); ++next_event_) {
    const Event& event = *world.events[static_cast<std::size_t>(next_event_ - world.first_event)];
    const TopicIndex topic = event.partition.topic;
    if (event.time >= since_ && (topic.v < 0 || !world.meta.topic(topic).internal)) taker_.take(event);
  }
}

}  // namespace hw::history
