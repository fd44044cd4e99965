#include "core/tool_text/streams_text.h"

#include <string_view>

#include <fmt/format.h>

#include "core/tool_text/tool_table.h"
#include "core/base/printable.h"

namespace hw::api {
namespace {

/// "ACTIVE: 0:[0,1]; 1:[0];"
std::string shares_text(const std::vector<StreamsTable::Share>& shares) {
  std::string out;
  for (const StreamsTable::Share& share : shares) {
    std::string_view part;
    for (const std::string& task : share.tasks) {
      const std::size_t dash = task.rfind('_');
      const std::string_view all(task), now = all.substr(0, dash), partition = all.substr(dash + 1);
      if (part.empty()) out += fmt::format("{}{}: ", out.empty() ? "" : " ", share.kind);
      if (now == part)
        out += fmt::format(",{}", partition);
      else
        out += fmt::format("{}{}:[{}", part.empty() ? "" : "]; ", now, partition);
      part = now;
    }
    if (!part.empty()) out += "];";
  }
  return out;
}

}  // namespace

std::string streams_members_text(const StreamsTable& table) {
  const std::string group_id = printable(table.group);
  if (table.members.empty()) return fmt::format("Streams group '{}' has no active members.", group_id);
  ToolRows rows;
  for (const StreamsTable::Member& m : table.members)
    rows.push_back({group_id, std::to_string(table.assignment_epoch), std::to_string(table.topology_epoch), printable(m.id), "streams", std::to_string(m.epoch),
                    printable(m.process), printable(m.client), printable(shares_text(m.shares))});
  return tool_table({group_column(group_id), {"TARGET-ASSIGNMENT-EPOCH", 25}, {"TOPOLOGY-EPOCH", 14}, growing_column("MEMBER"), {"MEMBER-PROTOCOL", 15},
                     {"MEMBER-EPOCH", 15}, growing_column("PROCESS"), growing_column("CLIENT-ID"), {"ASSIGNMENTS"}}, rows);
}

}  // namespace hw::api
