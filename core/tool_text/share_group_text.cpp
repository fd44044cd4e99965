#include "core/tool_text/share_group_text.h"

#include <fmt/format.h>

#include "core/tool_text/tool_table.h"
#include "core/base/sort.h"

namespace hw::api {
namespace {

std::string share_note(const ShareGroupTable& group) {
  return group.state == "Empty" ? fmt::format("Share group '{}' has no active members.\n\n", group.id) : std::string();
}

}  // namespace

std::string share_offsets_text(const ShareGroupTable& raw) {
  const ShareGroupTable group = with_printable_ids(raw);
  if (group.offsets.empty()) return {};
  ToolRows rows;
  for (const ShareGroupTable::Place& place : group.offsets)
    rows.push_back({group.id, place.topic, std::to_string(place.partition), number_or_dash(place.start.v), number_or_dash(place.lag)});
  return tool_table({group_column(group.id), growing_column("TOPIC"), {"PARTITION", 10}, {"START-OFFSET", 13}, {"LAG"}}, rows);
}

std::string share_members_text(const ShareGroupTable& raw) {
  ShareGroupTable group = with_printable_ids(raw);
  const std::string note = share_note(group);
  if (group.members.empty()) return note.substr(0, note.find_last_not_of('\n') + 1);
  stable_sort(group.members, [](const auto& a, const auto& b) { return a.id < b.id; });
  ToolRows rows;
  for (const GroupTable::Member& m : group.members)
    rows.push_back({group.id, m.id, m.host, m.client, partition_count_text(m.share), std::to_string(m.epoch), assignment_text(m.share, "")});
  return note + tool_table({group_column(group.id), growing_column("CONSUMER-ID"), {"HOST", 15}, growing_column("CLIENT-ID"), {"#PARTITIONS", 12},
                            {"MEMBER-EPOCH", 13}, {"ASSIGNMENT"}}, rows);
}

std::string share_state_text(const ShareGroupTable& raw) {
  const ShareGroupTable group = with_printable_ids(raw);
  const std::vector<std::string> row{group.id, fmt::format("{}  ({})", group.coordinator, group.coordinator_id.v), group.state,
                                     std::to_string(group.members.size())};
  return share_note(group) + tool_table({group_column(group.id), growing_column("COORDINATOR (ID)", 25), {"STATE", 15}, {"#MEMBERS"}}, {row});
}

}  // namespace hw::api
