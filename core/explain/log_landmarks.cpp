#include "core/explain/log_landmarks.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace hw::api {
namespace {

/// The coordinator also knows the offsets of groups that have no member.
void add_coordinators_offset(const GroupView& group, const GroupPartitionView& row, std::vector<GroupOffsets>& out) {
  auto known = std::find_if(out.begin(), out.end(), [&](const GroupOffsets& g) { return g.group == group.id; });
  if (known == out.end()) {
    // A group that has read without a commit stays in sight while it rebalances.
    if (row.group_offset.v < 0 && row.absent_owner.v < 0 && row.next.v < 0) return;
    known = out.insert(out.end(), {.group = group.id, .consumer = row.owner.v >= 0 ? row.owner : row.absent_owner});
  }
  if (row.group_offset.v >= 0) known->group_offset = row.group_offset;
  known->skipped = row.skipped;
}

}  // namespace

std::vector<GroupOffsets> group_offsets_of(const Snapshot& snapshot, TopicPartition partition) {
  std::vector<GroupOffsets> out;
  for (const ConsumerView& consumer : snapshot.consumers) {
    if (consumer.share) continue;
    for (const AssignedPartition& assigned : consumer.assigned)
      if (assigned.partition == partition)
        out.push_back({consumer.group, consumer.index, snapshot.source ? kNoOffset : assigned.position, assigned.committed});
  }
  for (const GroupView& group : snapshot.groups)
    for (const GroupPartitionView& row : group.partitions)
      if (row.partition == partition) add_coordinators_offset(group, row, out);
  return out;
}

LogLandmarks landmarks_of(const PartitionView& partition, std::vector<GroupOffsets> groups) {
  LogLandmarks out;
  out.groups = std::move(groups);
  if (partition.replicas.empty()) return out;
  // The high watermark is the last leader's. If that has lost its tail, the longest log that has not diverged shows it.
  const auto rank = [&partition](const ReplicaView& r) {
    const bool owns_it = r.broker == partition.last_leader && r.leo >= partition.last_high_watermark;
    return std::tuple(r.leader && r.online, owns_it, r.divergent_from.v >= 0 ? r.divergent_from : r.leo, r.leader, r.last_epoch,
                      r.hw);
  };
  for (std::size_t i = 0; i < partition.replicas.size(); ++i) {
    const ReplicaView& replica = partition.replicas[i];
    out.end = std::max(out.end, replica.leo.v);
    if (replica.leader) out.leader_end = replica.leo.v;
    // A replica that has no log yet says nothing about what retention has deleted.
    const bool has_log = replica.log_start.v >= 0 && (replica.leo.v > 0 || replica.leader);
    if (has_log && (out.start < 0 || replica.log_start.v < out.start)) out.start = replica.log_start.v;
    if (rank(replica) > rank(partition.replicas[out.reference])) out.reference = i;
  }
  const ReplicaView& reference = partition.replicas[out.reference];
  out.leader_runs = reference.leader && reference.online;
  out.high_watermark = reference.hw.v;
  if (out.leader_end < 0) out.leader_end = out.end;
  if (out.leader_runs) return out;
  if (partition.last_high_watermark.v >= 0) {
    out.high_watermark = std::min(partition.last_high_watermark.v, std::max<std::int64_t>(0, reference.leo.v));
    return out;
  }
  for (const ReplicaView& replica : partition.replicas)
    if (replica.divergent_from.v < 0) out.high_watermark = std::max(out.high_watermark, replica.hw.v);
  // A dead leader has only its last checkpoint, but what a consumer has read was committed.
  for (const GroupOffsets& group : out.groups) out.high_watermark = std::max(out.high_watermark, group.position.v);
  if (reference.leo.v >= 0) out.high_watermark = std::min(out.high_watermark, reference.leo.v);
  return out;
}

std::int64_t first_on_leader_only(const PartitionView& partition, const LogLandmarks& landmarks) {
  if (partition.replicas.size() < 2) return -1;
  const auto longer = [](const ReplicaView& a, const ReplicaView& b) {
    return std::pair(a.leader, a.leo) < std::pair(b.leader, b.leo);
  };
  const ReplicaView& leader = *std::max_element(partition.replicas.begin(), partition.replicas.end(), longer);
  std::int64_t shared = std::max(leader.log_start.v, landmarks.start);
  for (const ReplicaView& other : partition.replicas) {
    if (other.leo.v < 0) return -1;
    if (&other == &leader) continue;
    // Without a leader, the longest log can be a divergent one. Two logs that diverge at one offset had the same former leader.
    std::int64_t common = other.leo.v;
    for (const Offset fork : {other.divergent_from, leader.divergent_from})
      if (fork.v >= 0 && other.divergent_from != leader.divergent_from) common = std::min(common, fork.v);
    shared = std::max(shared, common);
  }
  return shared < leader.leo.v ? shared : -1;
}

}  // namespace hw::api
