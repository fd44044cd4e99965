#include "core/picture/member_picture.h"

#include <algorithm>

#include "core/api/client_views.h"
#include "core/base/search.h"
#include "core/cluster/top/client_waits.h"
#include "core/cluster/world/coordinator_topics.h"
#include "core/picture/lag_picture.h"
#include "core/picture/obstacle_picture.h"

namespace hw::api {
bool was_killed(const World& world, const Consumer& consumer) {
  const Event* event = world.event(consumer.event);
  return event != nullptr && event->reason == EventReason::killed;
}

const coordinator::Group* coordinated_group(const World& world, const std::string& group) {
  const Broker* broker = coordinator_of(world, group);
  if (broker == nullptr) return nullptr;
  const auto found = broker->groups.groups.find(group);
  return found != broker->groups.groups.end() && broker->groups.loaded.contains(found->second.partition) ? &found->second : nullptr;
}

const Broker* coordinator_of(const World& world, const std::string& group) {
  const Partition* home = offsets_partition_of(world, group);
  const Broker* broker = home == nullptr ? nullptr : world.broker(home->now().leader);
  return broker != nullptr && broker->process_alive() ? broker : nullptr;
}

const coordinator::Member* lingering_member(const coordinator::Group& group, const Consumer& consumer) {
  if (consumer.real) return nullptr;
  const bool ended = consumer.phase == ConsumerPhase::stopped;
  // A restarted dynamic member joins under a new id, while its old id keeps the partitions.
  const auto is_own = [&consumer](const coordinator::Member& member) { return member.client == consumer.name; };
  const bool has_new_id = count_if(group.members, is_own) > 1;
  if (!ended && !has_new_id) return nullptr;
  const coordinator::Member* found = nullptr;
  for (const coordinator::Member& member : group.members) {
    if (!is_own(member) || (!ended && (member.id == consumer.member || member.assignment.empty()))) continue;
    if (found == nullptr || found->assignment.empty()) found = &member;
  }
  return found;
}

std::shared_ptr<const LingeringMemberView> lingering_picture(const World& world, const Consumer& consumer) {
  const coordinator::Group* group = coordinated_group(world, consumer.group);
  const coordinator::Member* member = group == nullptr ? nullptr : lingering_member(*group, consumer);
  if (member == nullptr) return nullptr;
  const auto view = lingering_picture(world, *member);
  view->killed = was_killed(world, consumer);
  view->event = consumer.event;
  return view;
}

std::shared_ptr<LingeringMemberView> lingering_picture(const World& world, const coordinator::Member& member) {
  auto view = std::make_shared<LingeringMemberView>();
  // The coordinator renews the session of a member to which it owes a response.
  if (member.session_ends != kNever && !member.joining && !member.syncing) view->session_ends = member.session_ends;
  view->session_timeout = member.session_timeout;
  view->is_static = member.instance.has_value();
  for (const TopicPartition tp : coordinator::assignment_told(member, true))
    view->partitions.push_back({.partition = tp, .name = world.meta.name_of(tp)});
  return view;
}

void show_waits(const World& world, ConsumerView& view) {
  std::vector<client_waits::PartitionWait> waits = client_waits::of(world, view.index);
  // The cluster lists every partition that a real client's id has ever fetched.
  std::erase_if(waits, [&view](const client_waits::PartitionWait& wait) {
    return view.real && !std::ranges::binary_search(view.assigned, wait.key, {}, &AssignedPartition::partition);
  });
  view.record = record_picture(world, view.index, waits);
  // This member only reports that wait for its group, and goes on reading its own partitions.
  std::erase_if(waits, [](const client_waits::PartitionWait& wait) { return wait.obstacle.reason == StallReason::unowned; });
  if (const auto wait = client_waits::longest(world, view.index, waits)) view.wait = std::make_shared<const ClientWait>(*wait);
  StalledReadsView stalled;
  for (const client_waits::PartitionWait& wait : waits) {
    const bool is_about_commits =
        wait.obstacle.detail >= StallReason::follower && wait.obstacle.detail <= StallReason::high_watermark;
    if (!is_about_commits || wait.obstacle.partition != wait.key) continue;
    if (world.now() - wait.since > kUsualWait)
      stalled.partitions.push_back(*std::ranges::find(view.assigned, wait.key, &AssignedPartition::partition));
  }
  if (stalled.partitions.empty()) return;
  // The canvas draws these records whatever the consumer waits for on their partition.
  for (const AssignedPartition& assigned : view.assigned) {
    const Slot slot = world.meta.live_slot_of(assigned.partition);
    const Replica* leader = slot.v >= 0 ? world.replica(world.meta.partition(slot).now().leader, slot) : nullptr;
    // A leader that is down has only the high watermark of its last checkpoint.
    if (leader != nullptr && leader->role == Replica::Role::leader)
      stalled.uncommitted += leader->log.end() - leader->log.high_watermark();
    else
      stalled.is_lower_bound = true;
  }
  view.stalled = std::make_shared<const StalledReadsView>(std::move(stalled));
}

}  // namespace hw::api
