#include "core/api/streams_text.h"

#include <algorithm>
#include <string_view>

#include <fmt/format.h>

#include "core/base/printable.h"

namespace hw::api {
namespace {

constexpr std::size_t kLeastWidth = 15;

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
  std::size_t member_width = kLeastWidth, process_width = kLeastWidth, client_width = kLeastWidth;
  for (const StreamsTable::Member& m : table.members) {
    member_width = std::max(member_width, printable(m.id).size());
    process_width = std::max(process_width, printable(m.process).size());
    client_width = std::max(client_width, printable(m.client).size());
  }
  const auto line = [&](std::string_view group, std::string_view target, std::string_view topology, std::string_view member, std::string_view protocol,
                        std::string_view epoch, std::string_view process, std::string_view client, std::string_view tasks) {
    return fmt::format("{:<{}} {:<25} {:<15}{:<{}} {:<15} {:<15} {:<{}} {:<{}} {}\n", group, std::max(kLeastWidth, group_id.size()), target, topology,
                       member, member_width, protocol, epoch, process, process_width, client, client_width, tasks);
  };
  if (table.members.empty()) return fmt::format("Streams group '{}' has no active members.", group_id);
  std::string out = line("GROUP", "TARGET-ASSIGNMENT-EPOCH", "TOPOLOGY-EPOCH", "MEMBER", "MEMBER-PROTOCOL", "MEMBER-EPOCH", "PROCESS", "CLIENT-ID",
                         "ASSIGNMENTS");
  for (const StreamsTable::Member& m : table.members)
    out += line(group_id, std::to_string(table.assignment_epoch), std::to_string(table.topology_epoch), printable(m.id), "streams", std::to_string(m.epoch),
                printable(m.process), printable(m.client), printable(shares_text(m.shares)));
  out.pop_back();
  return out;
}

}  // namespace hw::api
