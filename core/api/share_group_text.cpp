#include "core/api/share_group_text.h"

#include <algorithm>

#include <fmt/format.h>

#include "core/api/printable_ids.h"
#include "core/base/sort.h"

namespace hw::api {
namespace {

std::size_t at_least_15(std::size_t longest) { return std::max<std::size_t>(15, longest); }

std::string share_note(const ShareGroupTable& group) {
  return group.state == "Empty" ? fmt::format("Share group '{}' has no active members.\n\n", group.id) : std::string();
}

std::string or_dash(std::int64_t n) { return n < 0 ? "-" : std::to_string(n); }

std::string without_end(std::string text) {
  while (text.ends_with('\n')) text.pop_back();
  return text;
}

}  // namespace

std::string share_offsets_text(const ShareGroupTable& raw) {
  const ShareGroupTable group = with_printable_ids(raw);
  std::size_t longest = 0;
  for (const ShareGroupTable::Place& place : group.offsets) longest = std::max(longest, place.topic.size());
  const auto line = [&](std::string_view id, std::string_view topic, std::string_view partition, std::string_view start, std::string_view lag) {
    return fmt::format("{:<{}} {:<{}} {:<10} {:<13} {}\n", id, at_least_15(group.id.size()), topic, at_least_15(longest), partition, start, lag);
  };
  if (group.offsets.empty()) return {};
  std::string out = line("GROUP", "TOPIC", "PARTITION", "START-OFFSET", "LAG");
  for (const ShareGroupTable::Place& place : group.offsets) out += line(group.id, place.topic, std::to_string(place.partition), or_dash(place.start.v), or_dash(place.lag));
  return without_end(out);
}

std::string share_members_text(const ShareGroupTable& raw) {
  const ShareGroupTable group = with_printable_ids(raw);
  std::size_t longest_member = 0, longest_client = 0;
  std::vector<const GroupTable::Member*> members;
  for (const GroupTable::Member& member : group.members) {
    longest_member = std::max(longest_member, member.id.size());
    longest_client = std::max(longest_client, member.client.size());
    members.push_back(&member);
  }
  stable_sort(members, [](const auto* a, const auto* b) { return a->id < b->id; });
  const auto line = [&](std::string_view id, std::string_view member, std::string_view host, std::string_view client, std::string_view count, std::string_view epoch,
                        std::string_view assignment) {
    return fmt::format("{:<{}} {:<{}} {:<15} {:<{}} {:<12} {:<13} {}\n", id, at_least_15(group.id.size()), member, at_least_15(longest_member), host, client,
                       at_least_15(longest_client), count, epoch, assignment);
  };
  std::string out = share_note(group);
  if (members.empty()) return without_end(out);
  out += line("GROUP", "CONSUMER-ID", "HOST", "CLIENT-ID", "#PARTITIONS", "MEMBER-EPOCH", "ASSIGNMENT");
  for (const GroupTable::Member* member : members) {
    std::size_t count = 0;
    std::string assignment;
    for (const auto& [topic, partitions] : member->share) {
      count += partitions.size();
      assignment += fmt::format("{}{}:{}", assignment.empty() ? "" : ";", topic, fmt::join(partitions, ","));
    }
    out += line(group.id, member->id, member->host, member->client, std::to_string(count), std::to_string(member->epoch), assignment);
  }
  return without_end(out);
}

std::string share_state_text(const ShareGroupTable& raw) {
  const ShareGroupTable group = with_printable_ids(raw);
  const std::string coordinator = fmt::format("{}  ({})", group.coordinator, group.coordinator_id.v);
  const auto line = [&](std::string_view id, std::string_view where, std::string_view state, std::string_view members) {
    return fmt::format("{:<{}} {:<{}} {:<15} {}\n", id, at_least_15(group.id.size()), where, std::max<std::size_t>(25, coordinator.size()), state, members);
  };
  return without_end(share_note(group) + line("GROUP", "COORDINATOR (ID)", "STATE", "#MEMBERS") +
                     line(group.id, coordinator, group.state, std::to_string(group.members.size())));
}

}  // namespace hw::api
