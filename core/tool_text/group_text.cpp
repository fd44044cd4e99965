// Rows come by topic and partition (the tool's own order is a hash order).
#include "core/tool_text/group_text.h"

#include <map>
#include <tuple>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/tool_text/tool_table.h"
#include "core/base/printable.h"
#include "core/base/sort.h"

namespace hw::api {
namespace {

std::string state_note(const GroupTable& group) {
  if (group.state == "Empty") return fmt::format("Consumer group '{}' has no active members.\n\n", group.id);
  if (group.state == "Stable" || group.state == "Dead") return {};
  return fmt::format("Warning: Consumer group '{}' is rebalancing.\n\n", group.id);
}

std::string share_note(const GroupTable& group) {
  return group.state == "Empty" ? fmt::format("Share group '{}' has no active members.\n\n", group.id) : std::string();
}

/// The ids are chosen by clients.
GroupTable with_printable_ids(GroupTable group) {
  group.id = printable(group.id);
  for (auto& member : group.members) {
    member.id = printable(member.id);
    member.client = printable(member.client);
    member.host = printable(member.host);
  }
  return group;
}

/// "grp6:0,1;other:2", or `none` for an empty assignment.
std::string assignment_text(const GroupTable::Share& share, const char* none) {
  std::string out;
  for (const auto& [topic, partitions] : share) out += fmt::format("{}{}:{}", out.empty() ? "" : ";", topic, fmt::join(partitions, ","));
  return out.empty() ? none : out;
}

std::string partition_count_text(const GroupTable::Share& share) {
  std::size_t count = 0;
  for (const auto& [topic, partitions] : share) count += partitions.size();
  return std::to_string(count);
}

}  // namespace

std::string groups_text(const std::vector<GroupLine>& groups) {
  ToolRows rows;
  for (const GroupLine& g : groups)
    rows.push_back({printable(g.id), g.state.empty() ? "-" : g.state, number_or_dash(g.members), number_or_dash(g.generation),
                    g.coordinator.v < 0 ? "none" : std::to_string(g.coordinator.v), fmt::format("__consumer_offsets-{}", g.offsets_partition)});
  return tool_table({growing_column("GROUP"), {"STATE", 20}, {"#MEMBERS", 10}, {"GENERATION", 12}, {"COORDINATOR", 12}, {"OFFSETS-PARTITION"}}, rows);
}

std::string group_offsets_text(const GroupTable& raw) {
  const GroupTable group = with_printable_ids(raw);
  struct Row {
    const GroupTable::Place* place = nullptr;
    const GroupTable::Member* member = nullptr;
  };
  std::map<std::pair<std::string, std::int32_t>, Row> rows;
  for (const GroupTable::Place& place : group.offsets) rows[{place.topic, place.partition}].place = &place;
  for (const GroupTable::Member& member : group.members)
    for (const auto& [topic, partitions] : member.share)
      for (const std::int32_t p : partitions) rows[{topic, p}].member = &member;
  ToolRows cells;
  for (const auto& [name, row] : rows) {
    const Offset committed = row.place == nullptr ? Offset{-1} : row.place->committed, end = row.place == nullptr ? Offset{-1} : row.place->log_end;
    const bool known = committed.v >= 0 && end.v >= 0;
    cells.push_back({group.id, name.first, std::to_string(name.second), number_or_dash(committed.v), number_or_dash(end.v), known ? std::to_string(end - committed) : "-",
                     row.member != nullptr ? row.member->id : "-", row.member != nullptr ? row.member->host : "-", row.member != nullptr ? row.member->client : "-"});
  }
  return state_note(group) + tool_table({group_column(group.id), growing_column("TOPIC"), {"PARTITION", 10}, {"CURRENT-OFFSET", 15}, {"LOG-END-OFFSET", 15},
                                         {"LAG", 15}, growing_column("CONSUMER-ID"), {"HOST", 15}, {"CLIENT-ID"}}, cells);
}

std::string group_members_text(const GroupTable& raw) {
  GroupTable group = with_printable_ids(raw);
  const std::string note = state_note(group);
  if (group.members.empty()) return note.substr(0, note.find_last_not_of('\n') + 1);
  stable_sort(group.members, [](const auto& a, const auto& b) { return std::tie(a.client, a.id) < std::tie(b.client, b.id); });
  ToolRows rows;
  for (const GroupTable::Member& m : group.members)
    rows.push_back({group.id, m.id, m.host, m.client, partition_count_text(m.share), group.epoch ? std::to_string(m.epoch) : "-", assignment_text(m.share, "-"),
                    group.epoch ? std::to_string(*group.epoch) : "-", group.epoch ? assignment_text(m.target, "-") : "-"});
  return note + tool_table({group_column(group.id), growing_column("CONSUMER-ID"), {"HOST", 15}, growing_column("CLIENT-ID"), {"#PARTITIONS", 15},
                            {"CURRENT-EPOCH", 15}, {"CURRENT-ASSIGNMENT", 20}, {"TARGET-EPOCH", 15}, {"TARGET-ASSIGNMENT", 20}}, rows);
}

std::string group_state_text(const GroupTable& raw) {
  const GroupTable group = with_printable_ids(raw);
  const std::vector<std::string> row{group.id, fmt::format("{}  ({})", group.coordinator, group.coordinator_id.v),
                                     group.assignor.empty() ? "-" : printable(group.assignor), group.state, std::to_string(group.members.size())};
  return state_note(group) +
         tool_table({group_column(group.id), growing_column("COORDINATOR (ID)", 25), {"ASSIGNMENT-STRATEGY", 20}, {"STATE", 20}, {"#MEMBERS"}}, {row});
}

std::string share_offsets_text(const GroupTable& raw) {
  const GroupTable group = with_printable_ids(raw);
  if (group.offsets.empty()) return {};
  ToolRows rows;
  for (const GroupTable::Place& place : group.offsets)
    rows.push_back({group.id, place.topic, std::to_string(place.partition), number_or_dash(place.committed.v), number_or_dash(place.lag)});
  return tool_table({group_column(group.id), growing_column("TOPIC"), {"PARTITION", 10}, {"START-OFFSET", 13}, {"LAG"}}, rows);
}

std::string share_members_text(const GroupTable& raw) {
  GroupTable group = with_printable_ids(raw);
  const std::string note = share_note(group);
  if (group.members.empty()) return note.substr(0, note.find_last_not_of('\n') + 1);
  stable_sort(group.members, [](const auto& a, const auto& b) { return a.id < b.id; });
  ToolRows rows;
  for (const GroupTable::Member& m : group.members)
    rows.push_back({group.id, m.id, m.host, m.client, partition_count_text(m.share), std::to_string(m.epoch), assignment_text(m.share, "")});
  return note + tool_table({group_column(group.id), growing_column("CONSUMER-ID"), {"HOST", 15}, growing_column("CLIENT-ID"), {"#PARTITIONS", 12},
                            {"MEMBER-EPOCH", 13}, {"ASSIGNMENT"}}, rows);
}

std::string share_state_text(const GroupTable& raw) {
  const GroupTable group = with_printable_ids(raw);
  const std::vector<std::string> row{group.id, fmt::format("{}  ({})", group.coordinator, group.coordinator_id.v), group.state,
                                     std::to_string(group.members.size())};
  return share_note(group) + tool_table({group_column(group.id), growing_column("COORDINATOR (ID)", 25), {"STATE", 15}, {"#MEMBERS"}}, {row});
}

}  // namespace hw::api
