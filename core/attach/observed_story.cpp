#include "core/attach/observed_story.h"

#include <algorithm>
#include <utility>

namespace hw::attach {

void ObservedStory::write_broker(const remote::SeenBroker& broker) {
  const auto process = processes_.find(broker.id);
  const api::BrokerState listed = broker.alive ? api::BrokerState::running : api::BrokerState::gone;
  writer_.set_broker(broker.id, process != processes_.end() ? process->second : listed, !broker.alive);
}

void ObservedStory::take(Time at, Duration between, std::span<const Change> changes, const remote::Seen& seen,
                         const IndexOf& index_of) {
  if (between > kLongestPollInterval) writer_.interrupt(at - between);
  std::vector<history::BrokerRole> roles;
  for (const Change& change : changes) {
    if (holds_alternative<Asked>(change)) continue;
    if (const auto* reach = get_if<Reach>(&change); reach != nullptr && !reach->trouble.empty()) {
      writer_.interrupt(at);
      is_reachable_ = false;
      continue;
    }
    writer_.move_to(at);
    if (const auto* broker = get_if<BrokerIs>(&change)) write_broker(broker->broker);
    if (const auto* forgotten = get_if<BrokerForgotten>(&change)) writer_.remove_broker(forgotten->id);
    if (const auto* gone = get_if<TopicGone>(&change)) {
      if (const auto topic = topics_.extract(gone->name)) writer_.remove_topic(topic.mapped().index, topic.mapped().internal);
    }
    const auto* partition = get_if<PartitionIs>(&change);
    if (partition == nullptr || partition_in(seen, partition->topic, partition->number) == nullptr) continue;
    const KnownTopic topic{index_of(partition->topic), seen.topics.at(partition->topic)->internal};
    topics_[partition->topic] = topic;
    roles.clear();
    for (const BrokerId id : partition->state.replicas)
      roles.push_back({id, history::role_in(id, partition->state.leader, partition->state.isr)});
    writer_.set_partition({topic.index, PartitionIndex{partition->number}}, topic.internal, roles);
  }
}

void ObservedStory::take(const Event& event) {
  // Course makes the events of internal topics quiet.
  if (event.tone != EventTone::quiet) notes_.take(event);
}

void ObservedStory::answered(Time at) {
  is_reachable_ = true;
  writer_.move_to(at);
}

void ObservedStory::take_groups(Time at, const std::vector<api::GroupView>& groups,
                                const std::vector<api::ConsumerView>& consumers) {
  if (!is_reachable_) return;
  std::map<std::string, std::vector<history::PartitionOwner>> owners;
  for (const api::ConsumerView& consumer : consumers) {
    if (consumer.assigned.empty()) continue;
    history::PartitionOwner owner{consumer.name, true, {}};
    for (const api::AssignedPartition& assigned : consumer.assigned) owner.partitions.push_back(assigned.partition);
    owners[consumer.group].push_back(std::move(owner));
  }
  std::vector<history::GroupOwners> all;
  for (const api::GroupView& group : groups) {
    // The coordinator of a classic group does not know what its members keep during a rebalance.
    const bool rebalances =
        group.standing == api::GroupState::preparing_rebalance || group.standing == api::GroupState::completing_rebalance;
    all.push_back({at, group.id, !rebalances, std::move(owners[group.id])});
  }
  writer_.move_to(at);
  writer_.set_groups(std::move(all));
}

void ObservedStory::take_processes(Time at, std::map<BrokerId, api::BrokerState> processes, const remote::Seen& seen) {
  if (!is_reachable_ || processes == processes_) return;
  processes_ = std::move(processes);
  writer_.move_to(at);
  for (const auto& [id, broker] : seen.brokers) write_broker(broker);
}

std::shared_ptr<const history::Story> ObservedStory::story() {
  if (!story_ || writer_.is_changed() || notes_.is_changed())
    story_ = std::make_shared<const history::Story>(history::Story{writer_.chapters(), notes_.notes()});
  return story_;
}

}  // namespace hw::attach
