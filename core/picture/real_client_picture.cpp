#include "core/picture/real_client_picture.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "core/api/client_views.h"
#include "core/base/search.h"
#include "core/cluster/apis/shared/real_traffic.h"
#include "core/cluster/top/client_waits.h"
#include "core/picture/client_picture.h"
#include "core/picture/lag_picture.h"
#include "core/picture/member_picture.h"

namespace hw::api {
namespace {

/// A consumer fetches each of its partitions more often than this, as long as it fetches at all.
constexpr Duration kFetchedLately = secs(10);

const Consumer* real_consumer_of(const World& world, const coordinator::Member& member) {
  const auto connection = world.external.connections.find(member.connection);
  if (connection != world.external.connections.end() && connection->second.consumer.v >= 0)
    return &world.consumers[static_cast<std::size_t>(connection->second.consumer.v)];
  const auto is_simulated = [&member](const Consumer& each) { return !each.real && each.name == member.client; };
  if (member.connection == 0 && any_of(world.consumers, is_simulated)) return nullptr;
  // A client without an id is named after its address.
  return first_where(world.consumers, [&member](const Consumer& each) {
    return each.real && (member.client.empty() ? "/" + each.name == member.host : each.name == member.client);
  });
}

/// It depends on the member id, so that a card keeps its index while other members come and go.
ConsumerIndex spare_index(const std::string& member, std::set<ConsumerIndex>& taken) {
  constexpr std::int32_t kFirstSpare = 1 << 29;
  std::uint32_t hash = 0;
  for (const char letter : member) hash = hash * 31 + static_cast<unsigned char>(letter);
  ConsumerIndex index{kFirstSpare + static_cast<std::int32_t>(hash % kFirstSpare)};
  while (!taken.insert(index).second) ++index.v;
  return index;
}

bool is_rebalancing(const coordinator::Group& group) {
  return group.type == coordinator::GroupType::classic && group.state != coordinator::GroupState::stable;
}

/// The partitions that a client without an assignment reads. One whose leader is down stays, although it is not fetched.
std::vector<TopicPartition> fetched_partitions(const World& world, const Consumer& consumer) {
  const auto& requested = client_records::of(world, consumer.index).requested;
  Time newest;
  for (const auto& [partition, request] : requested) newest = std::max(newest, request.second);
  std::vector<TopicPartition> out;
  for (const ConsumedPartition& each : consumer.assigned) {
    const auto request = requested.find(each.tp);
    if (request == requested.end() || world.meta.live_slot_of(each.tp).v < 0) continue;
    const Broker* leader = world.broker(world.meta.state(each.tp).leader);
    if (newest - request->second.second <= kFetchedLately || leader == nullptr || !leader->working()) out.push_back(each.tp);
  }
  return out;
}

/// A fetch position says nothing about what the application has processed, so lag is measured from the committed offset.
void show_partitions(const World& world, const Consumer& consumer, const coordinator::Group* group,
                     const std::vector<TopicPartition>& partitions, ConsumerView& view) {
  for (const TopicPartition id : partitions) {
    if (world.meta.live_slot_of(id).v < 0) continue;
    AssignedPartition& shown = view.assigned.emplace_back(AssignedPartition{.partition = id, .name = world.meta.name_of(id)});
    if (view.share) continue;
    const auto fetched = std::ranges::lower_bound(consumer.assigned, id, {}, &ConsumedPartition::tp);
    if (fetched != consumer.assigned.end() && fetched->tp == id) shown.position = fetched->position;
    if (group != nullptr && group->offsets.contains(id)) shown.committed = group->offsets.at(id).offset;
    shown.high_watermark = high_watermark(world, id);
    const PartitionLog* log = log_of_leader(world, id);
    if (log == nullptr || (shown.committed.v < 0 && shown.high_watermark > log->start())) {
      view.lag_known = false;
      continue;
    }
    shown.lag = std::max<std::int64_t>(0, shown.high_watermark - std::max(shown.committed, log->start()));
    view.lag += shown.lag;
  }
}

/// What a card says in place of its library if it counts other client ids too. It is empty otherwise.
std::string merged_label(const World& world, ClientIndex client) {
  const auto found = real_traffic::of(world).merged_ids.find(node(client));
  if (found == real_traffic::of(world).merged_ids.end()) return {};
  const std::size_t others = found->second.size();
  return fmt::format("{}{} client.id", others < RealTraffic::kMergedIdsMax ? "" : "≥ ", others + 1);
}

/// Producers with one client id share a card. It promises no more than the weakest of them, and names only a common library.
void show_common_settings(const World& world, const Producer& producer, ProducerView& view) {
  for (const auto& [id, traffic] : real_traffic::of(world).connections) {
    const auto open = world.external.connections.find(id);
    if (!traffic.acks || open == world.external.connections.end() || open->second.producer != producer.index) continue;
    if (traffic.acks == 0 || (traffic.acks == 1 && view.acks == Acks::all))
      view.acks = acks_picture(static_cast<std::int8_t>(*traffic.acks));
    if (open->second.software != producer.software) view.software.clear();
  }
  if (std::string label = merged_label(world, producer.index); !label.empty()) view.software = std::move(label);
}

void set_standing(ConsumerState standing, ConsumerView& view) {
  view.standing = standing;
  view.state = state_word(static_cast<hw::ConsumerState>(standing));
}

/// The client's record covers all its members, so this keeps only what concerns the card's partitions.
void show_own_record(const World& world, RealClientView real, ConsumerView& view) {
  show_waits(world, view);
  auto record = std::make_shared<ClientRecordView>(*view.record);
  std::erase_if(record->wires, [&view](const WireView& wire) {
    return !std::ranges::binary_search(view.assigned, wire.partition, {}, &AssignedPartition::partition);
  });
  record->real = std::move(real);
  view.record = std::move(record);
}

ConsumerView member_card(const World& world, const RealMember& real, bool shares_client_id, ConsumerView view) {
  if (!merged_label(world, real.client->index).empty()) {
    shares_client_id = true;
    view.software.clear();
    if (!real.member->client.empty()) view.name = real.member->client;
  }
  view.group = real.group->id;
  view.running = real.running;
  view.share = real.group->type == coordinator::GroupType::share;
  if (!real.running) {
    set_standing(ConsumerState::stopped, view);
    view.lingering = lingering_picture(world, *real.member);
    // The group's rows have the lag of its partitions.
    view.lag_known = false;
  } else {
    show_partitions(world, *real.client, real.group, real.partitions, view);
    const bool awaits = is_rebalancing(*real.group) || (view.assigned.empty() && !real.member->consumer.target.empty());
    set_standing(awaits ? ConsumerState::joining : view.assigned.empty() ? ConsumerState::idle : ConsumerState::stable, view);
  }
  const bool is_cut_off = real.running && !real.client->running;
  show_own_record(world, {.is_cut_off = is_cut_off, .member = real.member->id, .shares_client_id = shares_client_id}, view);
  view.index = real.card;
  return view;
}

/// The card of a client that no coordinator counts as a member.
ConsumerView client_card(const World& world, const Consumer& consumer, ConsumerView view) {
  const coordinator::Group* group = view.group.empty() ? nullptr : coordinated_group(world, view.group);
  // Only a client that assigns its own partitions goes on reading outside its group.
  const auto is_recent = [&world](const auto& request) { return world.now() - request.second.second <= kUsualWait; };
  if (view.running && group != nullptr && any_of(client_records::of(world, consumer.index).requested, is_recent))
    view.group.clear();
  if (std::string label = merged_label(world, consumer.index); !label.empty()) view.software = std::move(label);
  view.lag_known = false;
  if (!view.running) {
    set_standing(ConsumerState::stopped, view);
  } else if (view.group.empty()) {
    set_standing(ConsumerState::stable, view);
    view.lag_known = true;
    show_partitions(world, consumer, nullptr, fetched_partitions(world, consumer), view);
  } else {
    set_standing(group == nullptr ? ConsumerState::no_coordinator : ConsumerState::joining, view);
  }
  show_own_record(world, {.is_cut_off = view.running && !consumer.running}, view);
  return view;
}

void add_members(const World& world, const coordinator::Group& group, std::set<ConsumerIndex>& taken,
                 std::vector<RealMember>& out) {
  for (const coordinator::Member& member : group.members) {
    const Consumer* client = real_consumer_of(world, member);
    if (client == nullptr) continue;
    const bool has_closed = real_traffic::of(world).closed_members.contains(member.id);
    out.push_back({.card = taken.insert(client->index).second ? client->index : spare_index(member.id, taken),
                   .client = client,
                   .group = &group,
                   .member = &member,
                   .running = !has_closed && is_running(world, *client)});
    if (is_rebalancing(group)) continue;
    // A streams group assigns tasks, so only its members' fetches name partitions.
    out.back().partitions = member.streams ? fetched_partitions(world, *client) : coordinator::assignment_told(member, true);
  }
}

}  // namespace

std::vector<RealMember> real_members(const World& world) {
  std::vector<RealMember> out;
  if (none_of(world.consumers, [](const Consumer& each) { return each.real; })) return out;
  std::set<ConsumerIndex> taken;
  for (const Broker& broker : world.brokers) {
    for (const auto& [id, group] : broker.groups.groups) {
      const bool reads = group.type != coordinator::GroupType::classic || group.protocol_type == coordinator::kConsumerProtocol;
      if (!reads || group.members.empty() || coordinated_group(world, id) != &group) continue;
      add_members(world, group, taken, out);
    }
  }
  return out;
}

bool is_running(const World& world, const Consumer& consumer) {
  return consumer.running || (consumer.real && real_traffic::is_cut_off(world, consumer.index));
}

void add_real_consumers(const World& world, const std::vector<RealMember>& members, const ConsumerView& view,
                        std::vector<ConsumerView>& out) {
  const Consumer& consumer = world.consumers[static_cast<std::size_t>(view.index.v)];
  const auto count = std::ranges::count(members, &consumer, &RealMember::client);
  for (const RealMember& member : members)
    if (member.client == &consumer) out.push_back(member_card(world, member, count > 1, view));
  if (count == 0 && (view.running || !real_traffic::has_departed(world, consumer.index)))
    out.push_back(client_card(world, consumer, view));
}

void assign_packets_to_members(Snapshot& snapshot) {
  for (const ConsumerView& card : snapshot.consumers) {
    if (!card.record->real.shares_client_id || card.share) continue;
    const auto is_same_client = [&card](const ConsumerView& each) { return each.real && each.name == card.name; };
    const ConsumerIndex first = first_where(snapshot.consumers, is_same_client)->index;
    for (PacketView& packet : snapshot.packets) {
      if (packet.client.consumer != first ||
          !std::ranges::binary_search(card.assigned, packet.partition, {}, &AssignedPartition::partition))
        continue;
      (packet.from == node(first) ? packet.from : packet.to) = node(card.index);
      packet.client = card.index;
    }
  }
}

void show_real_producer(const World& world, const Producer& producer, Time fast_until, ProducerView& view) {
  show_common_settings(world, producer, view);
  const ProducerTraffic& traffic = real_traffic::of(world, producer.index);
  auto record = std::make_shared<ClientRecordView>(*view.record);
  record->real.is_cut_off = !producer.running && real_traffic::is_cut_off(world, producer.index);
  view.running = producer.running || record->real.is_cut_off;
  // A broker cannot see whether the producer retries a record or gives up.
  record->real.unacknowledged = std::exchange(view.ledger.failed, 0);
  record->real.latency_is_lower_bound = real_traffic::understates_latency(world, producer);
  if (view.running && world.now() - traffic.blocked_at <= client_waits::kCheckInterval) record->real.blocker = traffic.blocker;
  view.linger_ms = 0;
  // Virtual time that ran ahead of the producer's clock is no time that it has waited.
  const auto is_distorted = [&](Time at) { return fast_until >= real_traffic::clocks_assumed_from(traffic, at); };
  for (const real_traffic::UnansweredBatch& batch : real_traffic::unanswered(world, producer, world.now())) {
    const Time since = is_distorted(batch.arrived) ? std::clamp(fast_until, batch.arrived, world.now()) : batch.since;
    view.waits_since = std::min(view.waits_since.value_or(since), since);
  }
  view.longest_ack_wait = std::max(traffic.longest_wait, world.now() - view.waits_since.value_or(world.now()));
  if (fast_until < traffic.unchecked_from) view.longest_ack_wait = std::max(view.longest_ack_wait, traffic.unchecked_wait);
  const auto& recent = client_records::of(world, producer.index).recent_latency;
  if (is_distorted(recent.mean_from)) {
    record->latency = {};
  } else if (!record->real.blocker.blocks) {
    // The records that get through say nothing about those that may wait for a blocked partition.
    view.ack_latency = recent.mean;
  }
  view.record = std::move(record);
}

}  // namespace hw::api
