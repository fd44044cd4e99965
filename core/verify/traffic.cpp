#include "core/verify/traffic.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "core/cluster/apis/gate/injection_messages.h"
#include "core/cluster/apis/shared/clients.h"
#include "core/cluster/model/resends.h"

namespace hw::verify {
namespace {

/// Other producers may have sent the newest batches.
constexpr std::int64_t kNewestBatchesSearched = 1000;

/// A partition that a client uses.
struct Target {
  TopicPartition tp;
  std::string client;
};

std::optional<Target> target_in_transit(const World& world, const Subject& subject) {
  for (const msg::Message& message : world.messages) {
    const auto* real = get_if<msg::WireRequest>(&message.body);
    if (real == nullptr || message.from.kind != NodeKind::external || message.arrives <= world.now()) continue;
    const auto connection = world.external.connections.find(message.from.id);
    if (real->request == nullptr || real->request->api != protocol::ApiKey::produce ||
        connection == world.external.connections.end())
      continue;
    const std::string client = wire::clients::name_of(connection->second);
    if (!subject.includes(client)) continue;
    for (const auto& named : injection::subject_of(world, *world.broker(connection->second.broker), message.body).partitions) {
      const Topic* topic = world.meta.find(named.topic);
      if (topic != nullptr && named.partition >= 0 && named.partition < std::ssize(topic->slots))
        return Target{{topic->index, PartitionIndex{named.partition}}, client};
    }
  }
  return std::nullopt;
}

std::optional<Target> produce_target(const World& world, const Subject& subject) {
  std::optional<Target> target = target_in_transit(world, subject);
  world.ledger.fates().newest(kNewestBatchesSearched, [&](const BatchFate& fate) {
    const Producer& producer = world.producers[static_cast<std::size_t>(fate.producer.v)];
    if (!target && producer.real && subject.includes(producer.name)) target = Target{fate.tp, producer.name};
  });
  return target;
}

std::optional<Target> fetch_target(const World& world, const Subject& subject) {
  std::optional<Target> target;
  Offset furthest{-1};
  for (const Consumer* consumer : subject.consumers(world)) {
    for (const ConsumedPartition& partition : consumer->assigned) {
      if (partition.position <= furthest) continue;
      furthest = partition.position;
      target = Target{partition.tp, consumer->name};
    }
  }
  return target;
}

/// The broker whose transactional id was used last.
std::optional<BrokerId> transaction_coordinator(const World& world) {
  std::optional<BrokerId> coordinator;
  Time newest{-1};
  for (const Broker& broker : world.brokers) {
    for (const auto& [partition, home] : broker.transactions.homes) {
      for (const auto& [id, transaction] : home.transactions) {
        if (!broker.working() || transaction.now.updated <= newest) continue;
        newest = transaction.now.updated;
        coordinator = broker.id;
      }
    }
  }
  return coordinator;
}

/// Names come from clients and may hold any bytes.
std::string quoted_name(const std::string& name) {
  std::string out = "\"";
  for (const char c : name) {
    const bool plain = c >= ' ' && c <= '~' && c != '"' && c != '\\';
    out += plain ? std::string(1, c) : fmt::format("\\x{:02x}", static_cast<unsigned char>(c));
  }
  return out + '"';
}

void add_partition_variables(const World& world, const Target& target, Variables& variables) {
  variables["client"] = quoted_name(target.client);
  variables["topic"] = world.meta.topic(target.tp.topic).name;
  variables["partition"] = world.meta.name_of(target.tp);
  const PartitionState& state = world.meta.state(target.tp);
  if (state.leader == kNoBroker) return;
  variables["leader"] = std::to_string(state.leader.v);
  int followers = 0;
  for (const BrokerId replica : state.replicas) {
    if (replica != state.leader) variables[fmt::format("follower{}", ++followers)] = std::to_string(replica.v);
  }
}

}  // namespace

std::vector<const Producer*> Subject::producers(const World& world) const {
  std::vector<const Producer*> out;
  for (const Producer& producer : world.producers) {
    if (producer.real && includes(producer.name)) out.push_back(&producer);
  }
  return out;
}

std::vector<const Consumer*> Subject::consumers(const World& world) const {
  std::vector<const Consumer*> out;
  for (const Consumer& consumer : world.consumers) {
    if (consumer.real && includes(consumer.name)) out.push_back(&consumer);
  }
  return out;
}

std::vector<std::pair<std::string, const GroupTraffic*>> Subject::groups(const World& world) const {
  std::vector<std::pair<std::string, const GroupTraffic*>> out;
  for (const auto& [group, traffic] : world.group_traffic) {
    if (client.empty() || traffic->clients.contains(client)) out.emplace_back(group, traffic.get());
  }
  return out;
}

std::int64_t Traffic::count_of(Trigger trigger) const {
  switch (trigger) {
    case Trigger::traffic:
      return records.sent + failed_attempts + fetched;
    case Trigger::produce:
      return records.sent;
    case Trigger::fetch:
      return fetched;
    case Trigger::commit:
      return commits;
    case Trigger::failure:
      return failed_attempts;
    case Trigger::join:
      return joins;
  }
  return 0;
}

bool Traffic::meets(Need need) const {
  if (need == Need::produce) return records.sent > 0;
  return need == Need::group ? joins > 0 || commits > 0 : has_transactions;
}

Traffic observe(const World& world, const Subject& subject) {
  Traffic traffic;
  for (const Producer* producer : subject.producers(world)) {
    traffic.records.add(world.ledger.sums(producer->index), +1);
    if (world.ledger.resends() != nullptr) traffic.failed_attempts += world.ledger.resends()->failed_attempts(producer->index);
  }
  for (const Consumer* consumer : subject.consumers(world)) {
    traffic.fetched += consumer->records_read;
    traffic.consumes = traffic.consumes || !consumer->assigned.empty();
  }
  for (const auto& [name, group] : subject.groups(world)) {
    traffic.commits += group->advancing_commits;
    traffic.joins += group->joins;
    traffic.rebalances_without_progress += group->rebalances_without_progress;
    for (const auto& [error, count] : group->rejected_commits) traffic.rejected_commits += count;
  }
  traffic.connected = std::ranges::any_of(
      world.external.connections, [&](const auto& entry) { return subject.includes(wire::clients::name_of(entry.second)); });
  traffic.produce_in_transit = target_in_transit(world, subject).has_value();
  traffic.has_transactions = transaction_coordinator(world).has_value();
  return traffic;
}

const coordinator::Group* coordinated_group(const World& world, const std::string& group, BrokerId* coordinator) {
  for (const Broker& broker : world.brokers) {
    const auto found = broker.groups.groups.find(group);
    if (!broker.working() || found == broker.groups.groups.end() || !broker.groups.loaded.contains(found->second.partition))
      continue;
    if (coordinator != nullptr) *coordinator = broker.id;
    return &found->second;
  }
  return nullptr;
}

Variables variables_of(const World& world, const Subject& subject) {
  Variables variables;
  int brokers = 0;
  for (const Broker& broker : world.brokers) variables[fmt::format("broker{}", ++brokers)] = std::to_string(broker.id.v);
  std::optional<Target> target = produce_target(world, subject);
  if (!target) target = fetch_target(world, subject);
  if (target) add_partition_variables(world, *target, variables);
  for (const auto& [name, traffic] : subject.groups(world)) {
    BrokerId coordinator;
    if (coordinated_group(world, name, &coordinator) == nullptr) continue;
    variables["group"] = quoted_name(name);
    variables["group_coordinator"] = std::to_string(coordinator.v);
  }
  if (const std::optional<BrokerId> coordinator = transaction_coordinator(world))
    variables["transaction_coordinator"] = std::to_string(coordinator->v);
  return variables;
}

}  // namespace hw::verify
