#include "core/cluster/world/real_groups.h"

#include <algorithm>
#include <utility>

#include "core/base/printable.h"
#include "core/base/search.h"
#include "core/base/sole.h"

namespace hw::real_groups {
namespace {

constexpr std::size_t kRealGroupsMax = 1000;
constexpr std::size_t kGroupClientsMax = 1000;
constexpr std::size_t kDeparturesKept = 10;
/// Kafka cuts a reason at this length too.
constexpr std::size_t kLeaveReasonMax = 255;

GroupTraffic* edit_traffic(World& world, const std::string& group) {
  const auto found = world.group_traffic.find(group);
  return found == world.group_traffic.end() ? nullptr : &unshared(found->second);
}

GroupTraffic* edit_or_add_traffic(World& world, const std::string& group) {
  if (!group.empty() && !world.group_traffic.contains(group) && world.group_traffic.size() < kRealGroupsMax)
    world.group_traffic[group] = std::make_shared<GroupTraffic>();
  return edit_traffic(world, group);
}

void add_fetched(GroupTraffic& traffic, Offset position, const msg::FetchedPart& part, const PartitionLog* leader) {
  PartitionTraffic& partition = traffic.partitions[part.tp];
  if (std::exchange(partition.awaits_reset, false)) partition.reset_to = std::max(partition.reset_to, position);
  PartitionProgress& fetched = partition.fetched;
  fetched.reach(position);
  for (const LogEntry& entry : part.entries) {
    const bool has_records = !entry.batch->control && !entry.batch->hollow;
    fetched.visit({part.tp, std::max(entry.base, position), entry.end(), entry.epoch, has_records}, leader);
    traffic.fetched_since_rebalance = traffic.fetched_since_rebalance || has_records;
  }
}

bool is_assigned(const World& world, const std::string& group, const std::string& client, TopicPartition tp) {
  return any_of(world.brokers, [&](const Broker& broker) {
    const auto found = broker.groups.groups.find(group);
    return found != broker.groups.groups.end() && any_of(found->second.members, [&](const coordinator::Member& member) {
             return member.client == client && std::ranges::binary_search(member.assignment, tp);
           });
  });
}

}  // namespace

const GroupTraffic* find(const World& world, const std::string& group) {
  const auto found = world.group_traffic.find(group);
  return found == world.group_traffic.end() ? nullptr : found->second.get();
}

api::GroupTrafficView totals(const GroupTraffic& traffic) {
  api::GroupTrafficView view{.fetches_known = traffic.fetches_known(),
                             .commits = traffic.commits,
                             .rebalances = traffic.rebalances,
                             .rebalances_without_progress = traffic.rebalances_without_progress};
  for (const auto& [tp, partition] : traffic.partitions) {
    view.fetched += partition.fetched.processed;
    view.fetched_again += partition.fetched.processed_twice;
    for (const OffsetRange range : partition.unfetched()) view.skipped_unfetched += range.size();
  }
  for (const auto& [error, count] : traffic.rejected_commits) view.rejected_commits += count;
  if (!traffic.departures.empty()) view.last_departure = departure_text(traffic.departures.back());
  return view;
}

Text departure_text(const MemberDeparture& departure) {
  const std::string client = printable(departure.client);
  if (!departure.eviction.empty()) return Text::of("group.traffic.evicted"_msg, client, departure.eviction);
  if (!departure.reason.empty()) return Text::of("group.traffic.left"_msg, client, printable(departure.reason));
  if (!departure.exceeded_poll_interval()) return Text::of("group.traffic.left_without_reason"_msg, client);
  return Text::of("group.traffic.left_and_rejoined"_msg, client, shown(departure.since_rebalance), departure.poll_interval.ms());
}

void note_join(World& world, const std::string& group, const std::string& client, std::int32_t connection) {
  GroupTraffic* traffic = edit_or_add_traffic(world, group);
  if (traffic == nullptr) return;
  if (traffic->clients.size() < kGroupClientsMax || traffic->clients.contains(client)) {
    traffic->clients[client] = true;
  } else {
    traffic->ambiguous_fetches = true;
  }
  ++traffic->joins;
  if (any_of(traffic->partitions, [](const auto& entry) { return entry.second.fetched.processed > 0; }))
    ++traffic->joins_after_fetch;
  for (MemberDeparture& departure : traffic->departures)
    departure.rejoined = departure.rejoined || departure.connection == connection;
}

void note_heartbeat(World& world, const std::string& group, const std::string& client) {
  const GroupTraffic* traffic = find(world, group);
  if (traffic != nullptr && traffic->clients.contains(client) && !traffic->clients.at(client))
    edit_traffic(world, group)->clients[client] = true;
}

void note_disconnected(World& world, const std::string& client) {
  for (auto& [group, traffic] : world.group_traffic) {
    if (traffic->clients.contains(client)) unshared(traffic).clients[client] = false;
  }
}

void note_offset_fetch(World& world, const std::string& group, TopicPartition tp) {
  GroupTraffic* traffic = edit_traffic(world, group);
  if (traffic == nullptr) return;
  PartitionTraffic& partition = traffic->partitions[tp];
  // An application may also ask for its offsets while it consumes, which resets nothing.
  partition.awaits_reset = partition.committed.v < 0 && !traffic->fetched_since_rebalance;
}

void note_fetch(World& world, const std::string& client, Offset position, const msg::FetchedPart& part) {
  const auto reads = [&](const auto& entry) {
    const auto member = entry.second->clients.find(client);
    if (member == entry.second->clients.end() || !member->second) return false;
    // A member that seeks to a position of its own need not ask for the group's offsets.
    return entry.second->partitions.contains(part.tp) || is_assigned(world, entry.first, client, part.tp);
  };
  const bool ambiguous = count_if(world.group_traffic, reads) > 1;
  for (auto& entry : world.group_traffic) {
    if (!reads(entry)) continue;
    GroupTraffic& traffic = unshared(entry.second);
    traffic.ambiguous_fetches = traffic.ambiguous_fetches || ambiguous;
    if (!ambiguous) add_fetched(traffic, position, part, world.leader_log(part.tp));
  }
}

void note_commit(World& world, const std::string& group, const std::vector<std::pair<TopicPartition, Offset>>& accepted,
                 ErrorCode error, bool transactional) {
  GroupTraffic* traffic = accepted.empty() ? edit_traffic(world, group) : edit_or_add_traffic(world, group);
  if (traffic == nullptr) return;
  if (accepted.empty()) {
    if (error != ErrorCode::NONE) ++traffic->rejected_commits[error];
    return;
  }
  bool advanced = false;
  for (const auto& [tp, offset] : accepted) {
    PartitionTraffic& partition = traffic->partitions[tp];
    advanced = advanced || offset > std::max({partition.committed, partition.fetched.start, Offset{0}});
    partition.committed = std::max(partition.committed, offset);
    if (partition.fetched.start.v >= 0) partition.fetched.reach(offset);
  }
  ++traffic->commits;
  traffic->advancing_commits += advanced ? 1 : 0;
  traffic->transactional_commits += transactional ? 1 : 0;
  traffic->advanced_since_rebalance = traffic->advanced_since_rebalance || advanced;
}

void note_rebalance(World& world, const std::string& group) {
  GroupTraffic* traffic = edit_traffic(world, group);
  if (traffic == nullptr) return;
  ++traffic->rebalances;
  if (traffic->fetched_since_rebalance && !traffic->advanced_since_rebalance) ++traffic->rebalances_without_progress;
  traffic->fetched_since_rebalance = traffic->advanced_since_rebalance = false;
  traffic->rebalanced_at = world.now();
}

void note_departure(World& world, const std::string& group, const coordinator::Member& member, Text eviction) {
  const GroupTraffic* known = find(world, group);
  if (known == nullptr || !known->clients.contains(member.client)) return;
  GroupTraffic& traffic = *edit_traffic(world, group);
  if (traffic.departures.size() == kDeparturesKept) traffic.departures.erase(traffic.departures.begin());
  traffic.departures.push_back({.at = world.now(),
                                .member = member.id,
                                .client = member.client,
                                .connection = member.connection,
                                .eviction = std::move(eviction),
                                .since_rebalance = world.now() - traffic.rebalanced_at,
                                .poll_interval = member.rebalance_timeout});
}

void note_leave_reason(World& world, const std::string& group, const std::string& member, const std::string& reason) {
  GroupTraffic* traffic = edit_traffic(world, group);
  if (traffic == nullptr) return;
  for (MemberDeparture& departure : traffic->departures) {
    if (departure.member == member && departure.at == world.now()) departure.reason = reason.substr(0, kLeaveReasonMax);
  }
}

}  // namespace hw::real_groups
