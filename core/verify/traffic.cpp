#include "core/verify/traffic.h"

#include <fmt/format.h>

#include <optional>

#include "core/base/search.h"
#include "core/cluster/apis/shared/clients.h"
#include "core/cluster/model/resends.h"
#include "core/cluster/world/topic_rules.h"
#include "core/cluster/world/views.h"
#include "core/protocol/error_response.h"

namespace hw::verify {
namespace {

/// Other producers may have sent the newest batches.
constexpr std::int64_t kNewestBatchesSearched = 1000;

/// A client without an id is named after its address, but a rule of `inject` matches the id.
std::string client_id_named(const World& world, const std::string& name) {
  for (const auto& [id, connection] : world.external.connections) {
    if (wire::clients::name_of(connection) == name) return connection.client_id;
  }
  return name;
}

std::optional<Target> produce_target(const World& world, const Subject& subject) {
  std::optional<Target> target;
  world.ledger.fates().newest(kNewestBatchesSearched, [&](const BatchFate& fate) {
    const Producer& producer = world.producers[static_cast<std::size_t>(fate.producer.v)];
    if (!target && producer.real && subject.includes(producer.name))
      target = Target{fate.tp, client_id_named(world, producer.name)};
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
      target = Target{partition.tp, client_id_named(world, consumer->name)};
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
  variables["client"] = quoted_name(target.client_id);
  variables["topic"] = world.meta.topic(target.tp.topic).name;
  variables["partition"] = world.meta.name_of(target.tp);
  const PartitionState& state = world.meta.state(target.tp);
  if (state.leader == kNoBroker) return;
  variables["leader"] = std::to_string(state.leader.v);
  int followers = 0;
  for (const BrokerId replica : state.replicas) {
    if (replica != state.leader) variables[fmt::format("follower{}", ++followers)] = std::to_string(replica.v);
  }
  // A fault that names both followers then also works with a replication factor of 2.
  if (followers == 1) variables["follower2"] = variables["follower1"];
  int others = 0;
  for (const Broker& broker : world.brokers) {
    if (broker.id != state.leader) variables[fmt::format("other{}", ++others)] = std::to_string(broker.id.v);
  }
}

/// The application's newest exchange that `wanted` accepts, or null.
template <class Wanted>
const Exchange* newest_exchange(const World& world, Wanted wanted) {
  const Exchange* newest = nullptr;
  for (const auto& [client, transcript] : world.transcripts) {
    if (!Subject{}.includes(client)) continue;
    for (const Exchange& exchange : transcript->last) {
      if (wanted(exchange) && (newest == nullptr || exchange.asked >= newest->asked)) newest = &exchange;
    }
  }
  return newest;
}

const Exchange* last_offset_fetch(const World& world) {
  return newest_exchange(world, [](const Exchange& exchange) {
    return exchange.api == static_cast<std::int16_t>(protocol::ApiKey::offset_fetch) && exchange.end == Exchange::End::answered;
  });
}

}  // namespace

const Broker* Subject::broker_asked(const World& world, const wire::Request& request) const {
  const auto connection = world.external.connections.find(request.connection);
  if (connection == world.external.connections.end()) return nullptr;
  // A connection gets its client id from its first request, which may be this one.
  const std::string id = request.client_id.value_or("");
  return includes(id.empty() ? wire::clients::name_of(connection->second) : id) ? world.broker(connection->second.broker) : nullptr;
}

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

bool partition_meets(const World& world, TopicPartition tp, Need need) {
  const std::size_t replicas = world.meta.state(tp).replicas.size();
  if (need == Need::followers) return replicas > 1;
  return need != Need::min_isr || effective_min_isr(world, world.meta.topic(tp.topic), replicas) > 1;
}

std::int16_t weakest_acks(const World& world, const Subject& subject) {
  std::int16_t weakest = -1;
  world.ledger.fates().newest(kNewestBatchesSearched, [&](const BatchFate& fate) {
    const Producer& producer = world.producers[static_cast<std::size_t>(fate.producer.v)];
    if (producer.real && subject.includes(producer.name) && fate.acks != -1 && weakest != 0) weakest = fate.acks == 0 ? 0 : 1;
  });
  return weakest;
}

Traffic observe(const World& world, const Subject& subject) {
  Traffic traffic;
  for (const Producer* producer : subject.producers(world)) {
    traffic.records.add(world.ledger.sums(producer->index), +1);
    traffic.expects_acks = traffic.expects_acks || producer->settings->acks != 0;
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
  traffic.connected =
      any_of(world.external.connections, [&](const auto& entry) { return subject.includes(wire::clients::name_of(entry.second)); });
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

std::optional<Target> target_of(const World& world, const Subject& subject, const wire::Request& request) {
  const Broker* broker = subject.broker_asked(world, request);
  if (broker == nullptr) return std::nullopt;
  for (const protocol::NamedPartition& named : protocol::subject_of(request.api, request.body.get()).partitions) {
    const Topic* topic = named.topic.empty() ? find_topic(world, *broker, named.topic_id) : world.meta.find(named.topic);
    if (topic != nullptr && named.partition >= 0 && named.partition < std::ssize(topic->slots))
      return Target{{topic->index, PartitionIndex{named.partition}}, request.client_id.value_or("")};
  }
  return std::nullopt;
}

std::optional<Target> latest_target(const World& world, const Subject& subject) {
  const std::optional<Target> target = produce_target(world, subject);
  return target ? target : fetch_target(world, subject);
}

std::optional<Time> last_request_time(const World& world, std::optional<protocol::ApiKey> api) {
  const Exchange* last =
      newest_exchange(world, [api](const Exchange& exchange) { return !api || exchange.api == static_cast<std::int16_t>(*api); });
  return last == nullptr ? std::nullopt : std::optional(last->asked);
}

bool uses_share_group(const World& world) {
  return last_request_time(world, protocol::ApiKey::share_fetch) ||
         last_request_time(world, protocol::ApiKey::share_group_heartbeat);
}

bool waits_for_transaction(const World& world) {
  const Exchange* last = last_offset_fetch(world);
  return last != nullptr && static_cast<ErrorCode>(last->error) == ErrorCode::UNSTABLE_OFFSET_COMMIT;
}

Variables variables_of(const World& world, const Subject& subject, const std::optional<Target>& target) {
  Variables variables;
  int brokers = 0;
  for (const Broker& broker : world.brokers) variables[fmt::format("broker{}", ++brokers)] = std::to_string(broker.id.v);
  if (target) add_partition_variables(world, *target, variables);
  for (const auto& [name, traffic] : subject.groups(world)) {
    BrokerId coordinator;
    if (coordinated_group(world, name, &coordinator) == nullptr) continue;
    variables["group"] = quoted_name(name);
    variables["group_coordinator"] = std::to_string(coordinator.v);
  }
  // A consumer that assigns its own partitions has no group before its first commit, but it has asked for its offsets.
  if (const Exchange* asked = last_offset_fetch(world); asked != nullptr && asked->error == 0)
    variables.try_emplace("group_coordinator", std::to_string(asked->broker.v));
  if (const std::optional<BrokerId> coordinator = transaction_coordinator(world))
    variables["transaction_coordinator"] = std::to_string(coordinator->v);
  return variables;
}

}  // namespace hw::verify
