#include "core/picture/lag_picture.h"

#include <algorithm>
#include <map>
#include <set>

#include "core/base/search.h"
#include "core/cluster/clients/consumer_progress.h"
#include "core/cluster/world/real_groups.h"
#include "core/picture/member_picture.h"

namespace hw::api {
namespace {

constexpr std::size_t kGroupPartitionsMax = 200;
/// The produce rate is the lower of the last two windows of this length, so that a single burst does not count as a rate.
constexpr Duration kProduceRateWindow = secs(4);
/// Later estimates are left out. This also keeps them within the range of Time.
constexpr double kEstimateSecondsMax = 1e9;

/// What the estimates need to know about a partition.
struct PartitionFlow {
  const PartitionLog* log = nullptr;
  const Consumer* owner = nullptr;
  Offset next;
  double produced_per_s = 0;
};

/// The sums over a member's partitions, which share its processing time.
struct MemberLoad {
  std::int64_t lag = 0;
  double produced_per_s = 0;
};

Offset first_appended_after(const PartitionLog& log, Time when) {
  Offset low = log.start();
  Offset high = log.high_watermark();
  while (low < high) {
    const std::optional<LogEntry> entry = log.find(low + (high - low) / 2);
    if (!entry) break;
    if (entry->appended > when)
      high = std::max(low, entry->base);
    else
      low = entry->end();
  }
  return std::min(low, log.high_watermark());
}

double produce_rate(const PartitionLog& log, Time now) {
  const Offset middle = first_appended_after(log, now - kProduceRateWindow);
  if (middle == log.high_watermark()) return 0;
  const Offset first = first_appended_after(log, now - kProduceRateWindow * 2);
  return static_cast<double>(std::min(log.high_watermark() - middle, middle - first)) / kProduceRateWindow.seconds();
}

std::optional<Time> estimate_after(const World& world, double seconds) {
  if (seconds > kEstimateSecondsMax) return std::nullopt;
  return world.now() + micros(static_cast<std::int64_t>(std::max(seconds, 0.0) * 1e6));
}

/// The earliest time at which retention may delete the next record. `kept_up` is the fraction of new records that the group
/// processes.
std::optional<Time> retention_estimate(const World& world, TopicPartition tp, const PartitionFlow& flow, double kept_up) {
  const LogConfig config = log_config(world.broker(world.meta.state(tp).leader)->config, world.meta.topic(tp.topic).config);
  const PartitionLog& log = *flow.log;
  const std::optional<LogEntry> next = log.find(flow.next);
  if (!config.deletes || !next || kept_up >= 1) return std::nullopt;
  double seconds = 2 * kEstimateSecondsMax;
  if (config.retention_ms >= 0)
    seconds = (static_cast<double>(config.retention_ms) / 1000 - (world.now() - next->appended).seconds()) / (1 - kept_up);
  if (config.retention_bytes >= 0 && flow.produced_per_s > 0 && !log.segments().empty()) {
    const double record_bytes =
        static_cast<double>(log.size_bytes()) / static_cast<double>(log.end() - log.segments().front().base);
    const double room = static_cast<double>(config.retention_bytes) / record_bytes - static_cast<double>(log.end() - flow.next);
    seconds = std::min(seconds, room / (flow.produced_per_s * (1 - kept_up)));
  }
  return estimate_after(world, seconds);
}

/// Whether the member's next batch is too long for it to commit, so that it makes no progress however fast it works.
bool repeats_forever(const Consumer& c, const MemberLoad& load) {
  const double batch = static_cast<double>(std::min<std::int64_t>(load.lag, c.settings.max_poll_records));
  return c.settings.commit != CommitMode::before && batch * c.settings.work.seconds() >= c.settings.max_poll_interval.seconds();
}

void estimate_lag(const World& world, const PartitionFlow& flow, const MemberLoad& load, GroupPartitionView& view) {
  const Consumer* owner = flow.owner;
  double kept_up = 0;
  if (owner != nullptr && !view.blocked_at && !repeats_forever(*owner, load)) {
    const double capacity = 1 / owner->settings.work.seconds();
    if (capacity > load.produced_per_s) {
      view.lag_clears_at = estimate_after(world, static_cast<double>(load.lag) / (capacity - load.produced_per_s));
      return;
    }
    kept_up = capacity / load.produced_per_s;
  }
  view.retention_overtakes_at = retention_estimate(world, view.partition, flow, kept_up);
}

std::set<TopicIndex> subscribed_topics(const World& world, const std::string& id) {
  std::set<TopicIndex> topics;
  for (const Consumer& c : world.consumers) {
    if (!c.running || c.group != id) continue;
    for (const std::string& name : c.topics)
      if (const Topic* topic = world.meta.find(name)) topics.insert(topic->index);
  }
  return topics;
}

/// The partitions of the topics that the group's members subscribe to or that it has offsets for. Empty if there are too many.
std::vector<TopicPartition> partitions_of_group(const World& world, const std::string& id, const coordinator::Group* group) {
  std::set<TopicIndex> topics = subscribed_topics(world, id);
  if (group != nullptr) {
    if (group->offsets.size() > kGroupPartitionsMax) return {};
    for (const auto& [tp, offset] : group->offsets) topics.insert(tp.topic);
    for (const coordinator::Member& member : group->members)
      for (const TopicPartition tp : member.assignment) topics.insert(tp.topic);
  } else if (const GroupProgress* progress = consumer::find_progress(world, id)) {
    for (const auto& [tp, partition] : progress->partitions) topics.insert(tp.topic);
  }
  // Real members that left without a commit leave no trace in the group itself.
  if (const GroupTraffic* traffic = real_groups::find(world, id); traffic != nullptr && topics.empty()) {
    for (const auto& [tp, partition] : traffic->partitions) topics.insert(tp.topic);
  }
  std::vector<TopicPartition> out;
  for (const TopicIndex index : topics) {
    const std::vector<Slot>& slots = world.meta.topic(index).slots;
    if (out.size() + slots.size() > kGroupPartitionsMax) return {};
    for (const Slot slot : slots)
      if (const Partition& p = world.meta.partition(slot); !p.deleted) out.push_back(p.tp);
  }
  return out;
}

/// Only the coordinator knows what a real client owns.
std::map<TopicPartition, const RealMember*> real_owners(const std::vector<RealMember>& members, const coordinator::Group* group) {
  std::map<TopicPartition, const RealMember*> owners;
  for (const RealMember& member : members) {
    if (member.group != group) continue;
    for (const TopicPartition tp : member.partitions) owners.try_emplace(tp, &member);
  }
  return owners;
}

/// Returns false if no real member has the partition.
bool show_real_owner(const std::map<TopicPartition, const RealMember*>& owners, GroupPartitionView& row) {
  const auto found = owners.find(row.partition);
  if (found == owners.end()) return false;
  (found->second->running ? row.owner : row.absent_owner) = found->second->card;
  return true;
}

/// Without work.ms, nothing tells how fast the owner is.
bool is_speed_known(const PartitionFlow& flow, const GroupPartitionView& row) {
  return row.owner.v < 0 || row.blocked_at || (flow.owner != nullptr && flow.owner->settings.work.us > 0);
}

/// A partition that nobody reads can still belong to a member whose process has ended.
void show_absent_owners(const World& world, const coordinator::Group& group, std::vector<GroupPartitionView>& rows) {
  if (all_of(rows, [](const GroupPartitionView& row) { return row.owner.v >= 0; })) return;
  for (const Consumer& c : world.consumers) {
    const coordinator::Member* member = c.group == group.id ? lingering_member(group, c) : nullptr;
    if (member == nullptr) continue;
    const std::vector<TopicPartition> owned = coordinator::assignment_told(*member, true);
    for (GroupPartitionView& row : rows)
      if (row.owner.v < 0 && std::binary_search(owned.begin(), owned.end(), row.partition)) row.absent_owner = c.index;
  }
}

const ConsumedPartition* find_assigned(const Consumer* c, TopicPartition tp) {
  if (c == nullptr) return nullptr;
  const auto found = std::partition_point(c->assigned.begin(), c->assigned.end(), [tp](const auto& p) { return p.tp < tp; });
  return found != c->assigned.end() && found->tp == tp ? &*found : nullptr;
}

Offset committed_offset(const coordinator::Group* group, TopicPartition tp) {
  if (group == nullptr) return kNoOffset;
  const auto found = group->offsets.find(tp);
  return found == group->offsets.end() ? kNoOffset : found->second.offset;
}

/// Where a new owner would start, or -1 if that is not known.
Offset resume_offset(const coordinator::Group* group, const GroupProgress* progress, TopicPartition tp) {
  if (group != nullptr)
    if (const auto found = group->offsets.find(tp); found != group->offsets.end()) return found->second.offset;
  if (progress == nullptr) return kNoOffset;
  const auto found = progress->partitions.find(tp);
  if (found == progress->partitions.end()) return kNoOffset;
  return group == nullptr ? found->second.frontier : found->second.start;
}

/// Returns the offset that the owner processes next, if it knows one.
Offset show_owner(const Consumer* owner, GroupPartitionView& row) {
  if (owner == nullptr) return kNoOffset;
  row.owner = owner->index;
  const ConsumedPartition* assigned = find_assigned(owner, row.partition);
  if (assigned == nullptr) return kNoOffset;
  if (assigned->blocked_by.v > 0) row.blocked_at = assigned->position;
  return consumer::next_to_process(*owner, *assigned);
}

void show_skipped(const World& world, const std::string& group, const GroupProgress* progress, GroupPartitionView& row) {
  if (progress == nullptr || !progress->partitions.contains(row.partition)) return;
  for (const OffsetRange range : consumer::skipped_ranges(world, group, row.partition, progress->partitions.at(row.partition)))
    row.skipped.emplace_back(range.first, range.end);
}

/// A group has no lag of 0 in a partition where it has no offset.
void show_unknown_lag(const World& world, const std::vector<PartitionFlow>& flows, GroupView& view) {
  for (std::size_t i = 0; i < flows.size(); ++i) {
    const PartitionLog* log = flows[i].log;
    const bool has_records = log != nullptr && high_watermark(world, view.partitions[i].partition) > log->start();
    if (has_records && view.partitions[i].group_offset.v < 0) view.offsets_missing = true;
    if (log == nullptr || (has_records && view.traffic && flows[i].next.v < 0)) view.lag_known = false;
  }
}

void show_group_totals(const World& world, const GroupProgress* progress, GroupView& view) {
  if (progress != nullptr) view.processing = consumer::processing_totals(world, view.id, *progress);
  if (const GroupTraffic* traffic = real_groups::find(world, view.id)) view.traffic = real_groups::totals(*traffic);
}

const Replica* replica_of_leader(const World& world, TopicPartition tp) {
  const Slot slot = world.meta.live_slot_of(tp);
  return slot.v < 0 ? nullptr : world.replica(world.meta.partition(slot).now().leader, slot);
}

}  // namespace

const PartitionLog* log_of_leader(const World& world, TopicPartition tp) {
  const Replica* replica = replica_of_leader(world, tp);
  return replica == nullptr ? nullptr : &replica->log;
}

Offset high_watermark(const World& world, TopicPartition tp) {
  const Replica* replica = replica_of_leader(world, tp);
  if (replica == nullptr) return kNoOffset;
  const Offset own = replica->log.high_watermark();
  return replica->role == Replica::Role::none ? std::max(own, replica->hw_at_exit) : own;
}

void show_poll_loop(const World& world, const Consumer& c, ConsumerView& view) {
  if (c.real || c.settings.share) return;
  PollLoopView& loop = view.poll_loop.emplace();
  loop.work = c.settings.work;
  if (c.settings.commit != CommitMode::automatic) loop.commit = c.settings.commit == CommitMode::before ? "before" : "after";
  loop.max_poll_records = c.settings.max_poll_records;
  loop.max_poll_interval = c.settings.max_poll_interval;
  loop.overran = c.running && (c.loop.overran || (c.loop.overrun_event.v > 0 && c.generation < 0));
  view.lag = 0;
  for (std::size_t i = 0; i < c.assigned.size(); ++i) {
    AssignedPartition& shown = view.assigned[i];
    shown.position = consumer::next_to_process(c, c.assigned[i]);
    const PartitionLog* log = log_of_leader(world, shown.partition);
    // A busy or disconnected consumer receives no fetch responses, so the high watermark that it knows is out of date.
    shown.high_watermark = high_watermark(world, shown.partition);
    view.lag_known = view.lag_known && log != nullptr;
    // Records that retention has deleted are not lag, as in show_group_lag().
    const bool known = log != nullptr && shown.position.v >= 0;
    shown.lag = known ? std::max<std::int64_t>(0, shown.high_watermark - std::max(shown.position, log->start())) : 0;
    view.lag += shown.lag;
  }
}

void show_group_lag(const World& world, const coordinator::Group* group, const std::vector<RealMember>& real, GroupView& view) {
  const GroupProgress* progress = consumer::find_progress(world, view.id);
  show_group_totals(world, progress, view);
  if (group == nullptr ? progress == nullptr : group->type == coordinator::GroupType::share) return;
  const std::vector<TopicPartition> partitions = partitions_of_group(world, view.id, group);
  view.offsets_missing = partitions.empty() && group != nullptr && group->offsets.empty();
  if (partitions.empty()) return;
  std::map<TopicPartition, const Consumer*> owners = consumer::partition_owners(world, view.id);
  const std::map<TopicPartition, const RealMember*> real_owner = real_owners(real, group);

  std::vector<PartitionFlow> flows;
  std::map<ConsumerIndex, MemberLoad> loads;
  for (const TopicPartition tp : partitions) {
    GroupPartitionView& row = view.partitions.emplace_back();
    PartitionFlow& flow = flows.emplace_back();
    row.partition = tp;
    row.name = world.meta.name_of(tp);
    flow.owner = owners[tp];
    flow.log = log_of_leader(world, tp);
    flow.next = show_owner(flow.owner, row);
    if (flow.next.v < 0) flow.next = resume_offset(group, progress, tp);
    row.group_offset = committed_offset(group, tp);
    if (flow.owner == nullptr && show_real_owner(real_owner, row)) flow.next = row.group_offset;
    row.next = flow.next;
    show_skipped(world, view.id, progress, row);
    if (flow.log == nullptr || flow.next.v < 0) continue;
    flow.next = std::max(flow.next, flow.log->start());
    row.lag = std::max<std::int64_t>(0, high_watermark(world, tp) - flow.next);
    const bool works = flow.owner != nullptr && flow.owner->settings.work.us > 0;
    if (works || row.lag > 0) flow.produced_per_s = produce_rate(*flow.log, world.now());
    if (!works || row.blocked_at) continue;
    loads[row.owner].lag += row.lag;
    loads[row.owner].produced_per_s += flow.produced_per_s;
  }
  show_unknown_lag(world, flows, view);
  if (group != nullptr) show_absent_owners(world, *group, view.partitions);
  for (std::size_t i = 0; i < flows.size(); ++i) {
    GroupPartitionView& row = view.partitions[i];
    if (row.lag > 0 && is_speed_known(flows[i], row)) estimate_lag(world, flows[i], loads[row.owner], row);
  }
}

}  // namespace hw::api
