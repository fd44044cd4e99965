// The part of Watcher that polls consumer groups and the high watermarks that their lag needs.
#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "core/attach/follower.h"
#include "core/attach/lag.h"
#include "core/attach/list_offsets.h"
#include "core/attach/watcher.h"
#include "core/base/search.h"
#include "core/base/sort.h"
#include "core/cluster/model/group_state.h"
#include "core/remote/coroutines.h"

namespace hw::attach {
namespace {

constexpr std::size_t kGroupsPerRequest = 100;
// A broker's groups are polled this often, plus the same time again for each kGroupsPerInterval groups.
constexpr std::int64_t kGroupPollMs = 5000;
constexpr std::size_t kGroupsPerInterval = 1000;
constexpr std::int64_t kLagPassMs = 5000;
constexpr std::chrono::milliseconds kLagUpdateInterval{100};
constexpr std::chrono::seconds kGroupRefreshTimeout{10};

using PartitionSets = std::map<std::string, std::set<std::int32_t>>;

void add_consumed_partitions(const GroupTold& group, PartitionSets& out) {
  for (const auto& [topic, partitions] : group.committed) {
    std::set<std::int32_t>& of_topic = out[topic];
    for (const auto& [partition, offset] : partitions) of_topic.insert(partition);
  }
  for (const api::GroupTable::Member& member : group.table.members)
    for (const auto& [topic, partitions] : member.share) out[topic].insert(partitions.begin(), partitions.end());
}

/// No broker lists the groups of such a partition, so they would vanish without a trace.
Status check_offsets_topic(const remote::Seen& seen) {
  Omissions offline;
  const auto topic = seen.topics.find(coordinator::kOffsetsTopic);
  for (std::size_t i = 0; topic != seen.topics.end() && i < topic->second->partitions.size(); ++i)
    if (topic->second->partitions[i].leader.v < 0)
      offline.add(fmt::format("{}-{}", topic->first, i), "attach.omitted.no_leader"_msg);
  return offline.status();
}

}  // namespace

boost::asio::awaitable<Status> Watcher::poll_groups(Follower& follower) {
  const auto intervals = static_cast<std::int64_t>(1 + groups_[follower.id].size() / kGroupsPerInterval);
  if (!due(follower.groups, kGroupPollMs * intervals)) co_return Done{};
  const Clock::time_point began = follower.groups;
  Omissions omitted;
  Result<std::vector<GroupTold>> groups = co_await ask_groups(*follower.broker, follower.id, kGroupsPerRequest, omitted);
  const Status status = groups.ok() ? omitted.status() : Status(groups.error());
  untold(Text::of("attach.unavailable.broker_groups"_msg, follower.id.v), status);
  follower.groups_failing = !groups.ok();
  follower.groups_completed = began;
  lag_outdated_ = true;
  if (groups.ok()) take_groups(follower.id, std::move(groups.value()));
  // A broker that rejects these requests can still serve the others.
  if (!groups.ok() && !follower.broker->is_open()) co_return groups.error();
  co_return Done{};
}

/// Sends one page per call, which bounds the load on a broker however many partitions it leads.
boost::asio::awaitable<Status> Watcher::poll_lag(Follower& follower) {
  if (follower.lag_pages.empty()) {
    if (!due(follower.lag, kLagPassMs)) co_return Done{};
    const std::vector<Wanted> pages = offset_pages(wanted_for_lag(follower.id));
    follower.lag_pages.assign(pages.begin(), pages.end());
    follower.lag_omissions = {};
  }
  if (!follower.lag_pages.empty()) {
    Wanted page = std::move(follower.lag_pages.front());
    follower.lag_pages.pop_front();
    const Result<ListedOffsets> listed = co_await list_log_bounds(*follower.broker, std::move(page), remote::kLatestTimestamp);
    if (!listed.ok()) co_return listed.error();
    for (const auto& topic : listed.value())
      change_numbers(numbers_, topic.first, [&](TopicNumbers& partitions) {
        for (const auto& [partition, offset] : topic.second) {
          PartitionNumbers& stored = partitions[partition];
          store_high_watermark(topic.first, partition, offset, stored, follower.lag_omissions);
          // These date from when the partition was in view. Next to a newer high watermark they would be misleading.
          stored.ends.clear();
          stored.last_stable = Offset{-1};
        }
      });
  }
  if (follower.lag_pages.empty()) {
    untold(Text::of("attach.unavailable.broker_lag"_msg, follower.id.v), follower.lag_omissions.status());
  }
  co_return Done{};
}

/// The consumed partitions that the broker leads, except those that wanted() already covers.
Wanted Watcher::wanted_for_lag(BrokerId leader) const {
  PartitionSets consumed;
  for (const auto& [id, groups] : groups_)
    for (const GroupTold& group : groups) add_consumed_partitions(group, consumed);
  for (const auto& [topic, partitions] : wanted())
    for (const std::int32_t partition : partitions) consumed[topic].erase(partition);
  Wanted out;
  for (const auto& [topic, partitions] : consumed)
    for (const std::int32_t partition : partitions) {
      const remote::SeenPartition* state = partition_in(next_, topic, partition);
      if (state != nullptr && state->leader == leader) out[topic].push_back(partition);
    }
  return out;
}

void Watcher::take_groups(BrokerId from, std::vector<GroupTold> groups) {
  std::vector<GroupTold>& stored = groups_[from];
  if (!stored.empty() || !groups.empty()) lag_outdated_ = true;
  stored = std::move(groups);
}

boost::asio::awaitable<void> Watcher::keep_lag_updated() {
  for (std::uint64_t computed_for = 0;;) {
    const Clock::time_point began = Clock::now();
    if (lag_outdated_ || computed_for != version()) update_lag();
    computed_for = version();
    // With very many groups, this leaves most of the loop's time to polling.
    const auto delay =
        std::max(kLagUpdateInterval, std::chrono::duration_cast<std::chrono::milliseconds>(Clock::now() - began) * 10);
    co_await remote::pause(millis(delay.count()));
  }
}

void Watcher::update_lag() {
  lag_outdated_ = false;
  untold("attach.unavailable.groups_without_coordinator"_msg, check_offsets_topic(next_));
  const HighWatermarkOf high_watermark_of = [this](const std::string& topic, std::int32_t partition) -> HighWatermark {
    const PartitionNumbers* stored = numbers_of(numbers_, topic, partition);
    const remote::SeenPartition* state = partition_in(next_, topic, partition);
    if (stored == nullptr || state == nullptr) return {};
    const auto leader = followers_.find(state->leader);
    const bool responds = leader != followers_.end() && leader->second->metadata.alive && !leader->second->failing;
    return {stored->high_watermark, responds && !stored->stale && stored->high_watermark.v >= 0};
  };
  const bool had_groups = !numbers_.groups.empty();
  numbers_.groups.clear();
  numbers_.consumers.clear();
  numbers_.tables.clear();
  for (const auto& [id, groups] : groups_) {
    const Follower& follower = *followers_.at(id);
    const bool current = !follower.failing && !follower.groups_failing;
    for (const GroupTold& group : groups) add_group_with_lag(group, current, high_watermark_of, course_, numbers_);
  }
  const auto by_id = [](const auto& a, const auto& b) { return a.id < b.id; };
  stable_sort(numbers_.groups, by_id);
  stable_sort(numbers_.tables, by_id);
  if (had_groups || !numbers_.groups.empty()) ++numbers_.changes;
}

boost::asio::awaitable<Status> Watcher::refresh_groups() {
  const Clock::time_point began = Clock::now();
  for (const auto& [id, follower] : followers_) {
    follower->groups = {};
    if (follower->lacks_groups_since(began) && !follower->failing) follower->timer.cancel();
  }
  while (Clock::now() - began < kGroupRefreshTimeout) {
    if (none_of(followers_, [began](const auto& f) { return f.second->lacks_groups_since(began) && !f.second->failing; })) break;
    co_await remote::pause(millis(10));
  }
  update_lag();
  if (followers_.empty()) co_return Error{ErrorCode::NETWORK_EXCEPTION, "attach.omitted.no_response"_msg};
  Omissions omitted;
  for (const auto& [id, follower] : followers_)
    if (follower->lacks_groups_since(began) || (follower->metadata.alive && follower->groups_failing))
      omitted.add(fmt::format("broker {}", id.v), "attach.omitted.no_response"_msg);
  co_return omitted.empty() ? check_offsets_topic(next_) : omitted.status();
}

}  // namespace hw::attach
