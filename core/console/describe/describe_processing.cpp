// The consumer groups' lines of the delivery report.
#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/base/printable.h"
#include "core/base/search.h"
#include "core/cluster/clients/consumer_progress.h"
#include "core/cluster/world/real_groups.h"
#include "core/console/describe/describe.h"

namespace hw::scenario {
namespace {

constexpr std::size_t kRangesListed = 10;

std::string ranges_line(std::string_view what, const std::string& partition, const std::vector<OffsetRange>& ranges) {
  if (ranges.empty()) return {};
  std::vector<std::string> listed;
  for (std::size_t i = 0; i < std::min(ranges.size(), kRangesListed); ++i) {
    const OffsetRange range = ranges[i];
    listed.push_back(range.size() == 1 ? std::to_string(range.first.v) : fmt::format("{}..{}", range.first.v, range.end.v - 1));
  }
  if (ranges.size() > kRangesListed) listed.push_back(fmt::format("and {} more", ranges.size() - kRangesListed));
  const bool one = ranges.size() == 1 && ranges.front().size() == 1;
  return fmt::format("  {} {} {} {}\n", what, partition, one ? "offset" : "offsets", fmt::join(listed, ", "));
}

std::string group_processing_lines(const World& world, const std::string& group, const GroupProgress& progress) {
  const api::ProcessingView totals = consumer::processing_totals(world, group, progress);
  std::string out = fmt::format("group {}: processed once {}, processed twice {}, skipped {}\n", printable(group),
                                totals.processed_once, totals.processed_twice, totals.skipped);
  for (const auto& [tp, partition] : progress.partitions) {
    const std::string name = world.meta.name_of(tp);
    if (partition.processed_twice > 0) out += ranges_line("twice", name, partition.revisited.ranges());
    out += ranges_line("skipped", name, consumer::skipped_ranges(world, group, tp, partition));
  }
  for (const Consumer& c : world.consumers) {
    if (c.group != group) continue;
    for (const ConsumedPartition& p : c.assigned)
      if (p.blocked_by.v > 0)
        out += fmt::format("  blocked {} at offset {}: {} cannot process this record (event {})\n", world.meta.name_of(p.tp),
                           p.position.v, printable(c.name), p.blocked_by.v);
  }
  return out;
}

std::string group_traffic_lines(const World& world, const std::string& group, const GroupTraffic& traffic) {
  const api::GroupTrafficView totals = real_groups::totals(traffic);
  const auto if_known = [&](std::int64_t count) { return totals.fetches_known ? std::to_string(count) : "unknown"; };
  std::string out = fmt::format(
      "group {}: fetched {}, fetched again {}, skipped without a fetch {}, commits {}, rejected commits {}, rebalances {}, "
      "rebalances without progress {}, processed unknown (only the application knows)\n",
      printable(group), if_known(totals.fetched), if_known(totals.fetched_again), if_known(totals.skipped_unfetched),
      totals.commits, totals.rejected_commits, totals.rebalances, if_known(totals.rebalances_without_progress));
  if (!totals.fetches_known) {
    out += traffic.clients.empty() ? "  a fetch names no group, and no real client has joined this one\n"
                                   : "  a fetch names no group, and several groups use the same client.id on one partition\n";
  }
  for (const auto& [tp, partition] : traffic.partitions) {
    if (!totals.fetches_known) break;
    const std::string name = world.meta.name_of(tp);
    if (partition.fetched.processed_twice > 0) out += ranges_line("fetched again", name, partition.fetched.revisited.ranges());
    out += ranges_line("skipped", name, partition.unfetched());
  }
  for (const auto& [error, count] : traffic.rejected_commits)
    out += fmt::format("  rejected commits with {}: {}\n", error_name(error), count);
  for (const MemberDeparture& departure : traffic.departures)
    out += fmt::format("  at {}, {}\n", format_moment(departure.at), real_groups::departure_text(departure).english());
  return out;
}

/// `name` is a group or a client id. A client id that a producer has too keeps meaning the producer.
std::string real_group_lines(const World& world, const std::string& name, bool names_producer) {
  std::string out;
  for (const auto& [group, traffic] : world.group_traffic) {
    if (group == name || (!names_producer && traffic->clients.contains(name))) out += group_traffic_lines(world, group, *traffic);
  }
  return out;
}

}  // namespace

std::string show_processing(const World& world, const std::optional<std::string>& only) {
  // A name that a producer has too keeps meaning the producer, unless the group uses the poll loop.
  const bool names_producer = only && any_of(world.producers, [&](const Producer& p) { return p.name == *only; });
  std::set<std::string> groups;
  for (const Consumer& c : world.consumers) {
    if (only && c.name == *only) groups.insert(c.group);
    for (const auto& [group, progress] : c.kept_progress)
      if (!only || group == *only) groups.insert(group);
  }
  std::string out;
  for (const std::string& group : groups) {
    const GroupProgress* progress = consumer::find_progress(world, group);
    if (progress != nullptr && (progress->has_poll_loop || (only && !names_producer)))
      out += group_processing_lines(world, group, *progress);
  }
  return only ? out + real_group_lines(world, *only, names_producer) : out;
}

}  // namespace hw::scenario
