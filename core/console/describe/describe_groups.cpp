// What a simulation's groups are, for kafka-consumer-groups and kafka-share-groups (core/tool_text/group_text.h).
#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include <fmt/format.h>

#include "core/tool_text/group_text.h"
#include "core/tool_text/tool_table.h"
#include "core/base/printable.h"
#include "core/base/sort.h"
#include "core/base/text.h"
#include "core/cluster/groups/coordinator.h"
#include "core/cluster/model/streams_state.h"
#include "core/cluster/settings/tool_versions.h"
#include "core/analysis/stuck.h"
#include "core/console/describe/describe.h"

namespace hw::scenario {
namespace {

using Home = coordinator::GroupHome;

/// All groups that a broker knows or a consumer names.
std::set<std::string> group_ids(const World& world) {
  std::set<std::string> ids;
  for (const Broker& broker : world.brokers)
    for (const auto& [id, group] : broker.groups.groups) ids.insert(id);
  for (const Consumer& consumer : world.consumers)
    if (consumer.running && !consumer.tool.assigns_itself()) ids.insert(consumer.group);
  return ids;
}

/// "127.0.0.1:9092": the broker's advertised address, or else the one that the window would open.
std::string address_of(const World& world, BrokerId id) {
  const auto found = world.external.endpoints.find(id);
  if (found != world.external.endpoints.end()) return fmt::format("{}:{}", found->second.host, found->second.port);
  return fmt::format("127.0.0.1:{}", 9092 + world.place_of(id));
}

/// The high watermark that the leader tells; nothing where nobody can be asked.
std::optional<Offset> log_end(const World& world, TopicPartition tp) {
  const Replica* replica = leading_replica(world, tp);
  return replica == nullptr ? std::nullopt : std::optional(replica->log.high_watermark());
}

api::GroupTable::Share share_of(const World& world, std::vector<TopicPartition> partitions) {
  std::map<std::string, std::vector<std::int32_t>> topics;
  std::sort(partitions.begin(), partitions.end());
  for (const TopicPartition tp : partitions) topics[world.meta.topic(tp.topic).name].push_back(tp.partition.v);
  return {topics.begin(), topics.end()};
}

api::GroupTable table_of(const World& world, const Home& home) {
  const coordinator::Group& group = *home.group;
  api::GroupTable out;
  out.id = group.id;
  out.state = coordinator::state_name(coordinator::state_of(group));
  out.coordinator = address_of(world, home.coordinator->id);
  out.coordinator_id = home.coordinator->id;
  // Only members of a consumer group have epochs, and something they are still to get (KIP-848).
  const bool has_epochs = group.type != coordinator::GroupType::classic;
  if (has_epochs) out.epoch = group.assignment_epoch;
  // Of a classic group its coordinator tells it only while the group is stable (recorded with Kafka 4.1.2).
  if (has_epochs || out.state == "Stable") out.assignor = group.assignor;
  std::map<TopicPartition, Offset> places;
  for (const auto& [tp, offset] : group.offsets) places[tp] = offset.offset;
  for (const coordinator::Member& member : group.members) {
    const auto& target = member.consumer.target;
    api::GroupTable::Member& row = out.members.emplace_back();
    const std::vector<TopicPartition> assigned = assignment_told(member, world.preset.has(Rule::revoking_is_described));
    row = {member.id, member.host, member.client, share_of(world, assigned), {}, -1};
    if (has_epochs) row.target = share_of(world, {target.begin(), target.end()}), row.epoch = member.consumer.epoch;
    for (const TopicPartition tp : assigned) places.emplace(tp, Offset{-1});
  }
  for (const auto& [tp, committed] : places)
    out.offsets.push_back({world.meta.topic(tp.topic).name, tp.partition.v, committed, log_end(world, tp).value_or(Offset{-1})});
  return out;
}

/// Appends a member's tasks of one kind, as in "ACTIVE: 0:[0,1]; 1:[0];".
void append_tasks(std::string& out, const char* kind, const std::set<coordinator::TaskId>& tasks) {
  std::string_view part;
  for (const coordinator::TaskId& task : tasks) {
    if (part.empty()) out += fmt::format("{}{}: ", out.empty() ? "" : " ", kind);
    if (task.subtopology == part)
      out += fmt::format(",{}", task.partition);
    else
      out += fmt::format("{}{}:[{}", part.empty() ? "" : "]; ", task.subtopology, task.partition);
    part = task.subtopology;
  }
  if (!part.empty()) out += "];";
}

std::string streams_tasks_text(const coordinator::StreamsMember& member) {
  std::string out;
  append_tasks(out, "ACTIVE", active_of(member.assigned));
  append_tasks(out, "STANDBY", member.assigned.standby);
  append_tasks(out, "WARMUP", member.assigned.warmup);
  append_tasks(out, "TARGET-ACTIVE", active_of(member.target));
  append_tasks(out, "TARGET-STANDBY", member.target.standby);
  append_tasks(out, "TARGET-WARMUP", member.target.warmup);
  return out;
}

/// As kafka-streams-groups --describe --members --verbose prints them (StreamsGroupCommand of Kafka 4.4).
std::string streams_members_text(const coordinator::Group& group) {
  const std::string id = printable(group.id);
  if (group.members.empty()) return fmt::format("Streams group '{}' has no active members.", id);
  const std::int32_t topology_epoch = group.streams->topology ? group.streams->topology->epoch : 0;
  api::ToolRows rows;
  for (const coordinator::Member& m : group.members)
    rows.push_back({id, std::to_string(group.assignment_epoch), std::to_string(topology_epoch), printable(m.id), "streams", std::to_string(m.consumer.epoch),
                    printable(m.streams->process), printable(m.client), printable(streams_tasks_text(*m.streams))});
  return api::tool_table({api::group_column(id), {"TARGET-ASSIGNMENT-EPOCH", 25}, {"TOPOLOGY-EPOCH", 14}, api::growing_column("MEMBER"), {"MEMBER-PROTOCOL", 15},
                          {"MEMBER-EPOCH", 15}, api::growing_column("PROCESS"), api::growing_column("CLIENT-ID"), {"ASSIGNMENTS"}}, rows);
}

/// What its share coordinator keeps of that partition; null: nothing, or nobody can be asked.
const share::Kept* kept_of(const World& world, const share::Key& key) {
  for (const Broker& broker : world.brokers) {
    if (!broker.working()) continue;
    for (const auto& [partition, home] : broker.shares.homes)
      if (const auto found = home.kept.find(key); !home.loading && found != home.kept.end()) return &found->second;
  }
  return nullptr;
}

api::GroupTable share_table_of(const World& world, const Home& home) {
  const coordinator::Group& group = *home.group;
  api::GroupTable out;
  out.id = group.id;
  out.state = coordinator::state_name(coordinator::state_of(group));
  out.coordinator = address_of(world, home.coordinator->id);
  out.coordinator_id = home.coordinator->id;
  for (const coordinator::Member& member : group.members)
    out.members.push_back({member.id, member.host, member.client, share_of(world, member.assignment), {}, member.consumer.epoch});
  for (const TopicPartition tp : group.initialized) {
    const share::Kept* kept = kept_of(world, {group.id, tp});
    const std::optional<Offset> end = log_end(world, tp);
    api::GroupTable::Place& place = out.offsets.emplace_back();
    place = {world.meta.topic(tp.topic).name, tp.partition.v, kept == nullptr ? Offset{-1} : kept->start};
    if (place.committed.v >= 0 && kept->complete >= 0 && end) place.lag = std::max<std::int64_t>(0, *end - place.committed - kept->complete);
  }
  stable_sort(out.offsets, [](const auto& a, const auto& b) { return std::tie(a.topic, a.partition) < std::tie(b.topic, b.partition); });
  return out;
}

std::string all_groups(const World& world) {
  const std::set<std::string> ids = group_ids(world);
  if (ids.empty()) return {};
  std::vector<api::GroupLine> lines;
  for (const std::string& id : ids) {
    const Home home = coordinator::find_group_home(world, id);
    api::GroupLine& line = lines.emplace_back();
    line.id = id;
    line.offsets_partition = home.partition;
    if (home.coordinator != nullptr) line.coordinator = home.coordinator->id;
    if (home.group == nullptr) continue;
    line.state = coordinator::state_name(coordinator::state_of(*home.group));
    line.members = static_cast<std::int64_t>(home.group->members.size());
    line.generation = home.group->generation;
  }
  std::string out = groups_text(lines) + '\n';
  for (const std::string& id : ids)
    if (const std::string stuck = history::why_stuck(world, id); !stuck.empty()) out += fmt::format("{} is stuck: {}\n", printable(id), printable(stuck));
  out.pop_back();
  return out;
}

Result<std::string> one_group(const World& world, const std::string& id, const std::string& view) {
  const Home home = coordinator::find_group_home(world, id);
  const bool has_topic = world.meta.find(coordinator::kOffsetsTopic) != nullptr;
  if (home.coordinator == nullptr && has_topic)
    return Error{ErrorCode::COORDINATOR_NOT_AVAILABLE,
                 english("console.group.describe.offsets_leader_unavailable"_msg, error_text(ErrorCode::COORDINATOR_NOT_AVAILABLE),
                             coordinator::kOffsetsTopic,
                             home.partition)};
  if (home.group == nullptr) return Error{ErrorCode::GROUP_ID_NOT_FOUND, fmt::format("Group {} not found.", printable(id))};
  if (home.group->type == coordinator::GroupType::streams && view == "members") return streams_members_text(*home.group);
  if (home.group->type == coordinator::GroupType::share) {
    const api::GroupTable table = share_table_of(world, home);
    return view == "members" ? share_members_text(table) : view == "state" ? share_state_text(table) : share_offsets_text(table);
  }
  const api::GroupTable table = table_of(world, home);
  return view == "members" ? group_members_text(table) : view == "state" ? group_state_text(table) : group_offsets_text(table);
}

/// kafka-consumer-groups --list
std::string listed_groups(const World& world, bool with_states) {
  const std::vector<std::string> ids = consumer_group_ids(world);
  std::string out;
  std::size_t width = 15;
  for (const std::string& id : ids) {
    out += (out.empty() ? "" : "\n") + printable(id);
    width = std::max(width, id.size());
  }
  if (!with_states) return out;
  api::ToolRows rows;
  for (const std::string& id : ids)
    rows.push_back({printable(id), coordinator::state_name(coordinator::state_of(*coordinator::find_group_home(world, id).group))});
  const bool is_wide = tools_have(world.preset, ToolTrait::groups_tool_in_java);
  return api::tool_table({{"GROUP", is_wide ? width + 10 : width}, {"STATE", is_wide ? 20U : 0U}}, rows);
}

}  // namespace

const Replica* leading_replica(const World& world, TopicPartition tp) {
  const Slot slot = world.meta.slot_of(tp);
  if (slot.v < 0) return nullptr;
  const Broker* broker = world.broker(world.meta.partition(slot).now().leader);
  const Replica* replica = broker != nullptr && broker->working() ? broker->replica(slot) : nullptr;
  return replica != nullptr && replica->role == Replica::Role::leader ? replica : nullptr;
}

std::vector<std::string> consumer_group_ids(const World& world) {
  std::vector<std::string> ids;
  for (const std::string& id : group_ids(world)) {
    const coordinator::Group* group = coordinator::find_group_home(world, id).group;
    if (group != nullptr && coordinator::is_consumer_group(*group)) ids.push_back(id);
  }
  return ids;
}

Result<std::string> describe_groups(const World& world, const cmd::Groups& what) {
  if (what.group) return one_group(world, *what.group, what.view);
  if (what.view.empty()) return what.as_tool ? listed_groups(world, what.lists_states) : all_groups(world);
  std::string out;
  for (const std::string& id : group_ids(world)) {
    const Result<std::string> one = one_group(world, id, what.view);
    out += (out.empty() ? "" : "\n\n") + (one.ok() ? one.value() : error_line(Command{cmd::Groups{id, what.view}}, one.error()));
  }
  return out;
}

}  // namespace hw::scenario
