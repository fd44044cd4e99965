// Rows come by topic and partition (the tool's own order is a hash order).
#include "core/api/group_text.h"

#include <algorithm>
#include <map>
#include <tuple>

#include <fmt/format.h>

#include "core/api/printable_ids.h"
#include "core/base/sort.h"

namespace hw::api {
namespace {

constexpr std::size_t kNarrowest = 15;

std::size_t width_of(std::size_t longest) { return std::max(kNarrowest, longest); }

std::string state_note(const GroupTable& group) {
  if (group.state == "Empty") return fmt::format("Consumer group '{}' has no active members.\n\n", group.id);
  if (group.state == "Stable" || group.state == "Dead") return {};
  return fmt::format("Warning: Consumer group '{}' is rebalancing.\n\n", group.id);
}

/// "grp6:0,1;other:2"
std::string share_text(const GroupTable::Share& share) {
  std::string out;
  for (const auto& [topic, partitions] : share) out += fmt::format("{}{}:{}", out.empty() ? "" : ";", topic, fmt::join(partitions, ","));
  return out.empty() ? "-" : out;
}

std::string number_or_dash(std::int64_t n) { return n < 0 ? "-" : std::to_string(n); }

}  // namespace

std::string groups_text(const std::vector<GroupLine>& groups) {
  std::size_t longest = 0;
  for (const GroupLine& g : groups) longest = std::max(longest, printable(g.id).size());
  const auto line = [&](std::string_view id, std::string_view state, std::string_view members, std::string_view generation, std::string_view coordinator, std::string_view partition) {
    return fmt::format("{:<{}} {:<20} {:<10} {:<12} {:<12} {}\n", id, width_of(longest), state, members, generation, coordinator, partition);
  };
  std::string out = line("GROUP", "STATE", "#MEMBERS", "GENERATION", "COORDINATOR", "OFFSETS-PARTITION");
  for (const GroupLine& g : groups)
    out += line(printable(g.id), g.state.empty() ? "-" : g.state, number_or_dash(g.members), number_or_dash(g.generation), g.coordinator.v < 0 ? "none" : std::to_string(g.coordinator.v),
                fmt::format("__consumer_offsets-{}", g.offsets_partition));
  out.pop_back();
  return out;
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
  std::size_t longest_topic = 0, longest_member = 0;
  for (const auto& [name, row] : rows) {
    longest_topic = std::max(longest_topic, name.first.size());
    if (row.member != nullptr) longest_member = std::max(longest_member, row.member->id.size());
  }
  const auto line = [&](std::string_view topic, std::string_view partition, std::string_view current, std::string_view end, std::string_view lag, std::string_view member,
                        std::string_view host, std::string_view client, std::string_view id) {
    return fmt::format("{:<{}} {:<{}} {:<10} {:<15} {:<15} {:<15} {:<{}} {:<15} {}\n", id, width_of(group.id.size()), topic, width_of(longest_topic), partition, current, end, lag, member,
                       width_of(longest_member), host, client);
  };
  std::string out = state_note(group) + line("TOPIC", "PARTITION", "CURRENT-OFFSET", "LOG-END-OFFSET", "LAG", "CONSUMER-ID", "HOST", "CLIENT-ID", "GROUP");
  for (const auto& [name, row] : rows) {
    const Offset committed = row.place == nullptr ? Offset{-1} : row.place->committed, end = row.place == nullptr ? Offset{-1} : row.place->log_end;
    const bool known = committed.v >= 0 && end.v >= 0;
    out += line(name.first, std::to_string(name.second), number_or_dash(committed.v), number_or_dash(end.v), known ? std::to_string(end - committed) : "-",
                row.member != nullptr ? row.member->id : "-", row.member != nullptr ? row.member->host : "-", row.member != nullptr ? row.member->client : "-", group.id);
  }
  out.pop_back();
  return out;
}

std::string group_members_text(const GroupTable& raw) {
  const GroupTable group = with_printable_ids(raw);
  std::size_t longest_member = 0, longest_client = 0;
  for (const GroupTable::Member& member : group.members) {
    longest_member = std::max(longest_member, member.id.size());
    longest_client = std::max(longest_client, member.client.size());
  }
  const auto line = [&](std::string_view id, std::string_view member, std::string_view host, std::string_view client, std::string_view count, std::string_view epoch,
                        std::string_view current, std::string_view target_epoch, std::string_view target) {
    return fmt::format("{:<{}} {:<{}} {:<15} {:<{}} {:<15} {:<15} {:<20} {:<15} {:<20}\n", id, width_of(group.id.size()), member, width_of(longest_member), host, client,
                       width_of(longest_client), count, epoch, current, target_epoch, target);
  };
  std::string out = state_note(group);
  if (group.members.empty()) {
    while (out.ends_with('\n')) out.pop_back();
    return out;
  }
  out += line("GROUP", "CONSUMER-ID", "HOST", "CLIENT-ID", "#PARTITIONS", "CURRENT-EPOCH", "CURRENT-ASSIGNMENT", "TARGET-EPOCH", "TARGET-ASSIGNMENT");
  std::vector<const GroupTable::Member*> members;
  for (const GroupTable::Member& member : group.members) members.push_back(&member);
  stable_sort(members, [](const auto* a, const auto* b) { return std::tie(a->client, a->id) < std::tie(b->client, b->id); });
  for (const GroupTable::Member* member : members) {
    std::size_t count = 0;
    for (const auto& [topic, partitions] : member->share) count += partitions.size();
    out += line(group.id, member->id, member->host, member->client, std::to_string(count), group.epoch ? std::to_string(member->epoch) : "-", share_text(member->share),
                group.epoch ? std::to_string(*group.epoch) : "-", group.epoch ? share_text(member->target) : "-");
  }
  out.pop_back();
  return out;
}

std::string group_state_text(const GroupTable& raw) {
  const GroupTable group = with_printable_ids(raw);
  const std::string coordinator = fmt::format("{}  ({})", group.coordinator, group.coordinator_id.v);
  const std::size_t coordinator_width = std::max<std::size_t>(25, coordinator.size());
  const auto line = [&](std::string_view id, std::string_view where, std::string_view strategy, std::string_view state, std::string_view members) {
    return fmt::format("{:<{}} {:<{}} {:<20} {:<20} {}\n", id, width_of(group.id.size()), where, coordinator_width, strategy, state, members);
  };
  std::string out = state_note(group) + line("GROUP", "COORDINATOR (ID)", "ASSIGNMENT-STRATEGY", "STATE", "#MEMBERS");
  out += line(group.id, coordinator, group.assignor.empty() ? "-" : printable(group.assignor), group.state, std::to_string(group.members.size()));
  out.pop_back();
  return out;
}

}  // namespace hw::api
