#include "core/analysis/consumer_causes.h"

#include "core/cluster/groups/coordinator_parts.h"
#include "core/cluster/world/causes.h"

namespace hw::history {

const coordinator::Group* group_of(const World& world, const Consumer& c) {
  for (const Broker& b : world.brokers)
    if (auto it = b.groups.groups.find(c.group); b.process_alive() && it != b.groups.groups.end()) return &it->second;
  return nullptr;
}

Slot home_of(const World& world, const Consumer& c) {
  if (c.group.empty() || world.meta.find(coordinator::kOffsetsTopic) == nullptr) return Slot{-1};
  return world.meta.slot_of(coordinator::home_of(world, c.group));
}

EventSeq cause_of(const World& world, const Consumer& c) {
  EventSeq out{0};
  const auto take = [&](EventSeq seq) {
    const Event* e = world.event(seq);
    if (e != nullptr && e->time <= c.last_error_at) out = causes::newest(out, seq);
  };
  take(c.event);
  if (const Slot home = home_of(world, c); home.v >= 0) {
    const Partition& p = world.meta.partition(home);
    take(p.leader_event);
    for (BrokerId id : p.now().replicas)
      if (const Broker* b = world.broker(id); b != nullptr && !b->working()) take(b->state_event);
  }
  if (const coordinator::Group* g = group_of(world, c)) take(g->event);
  for (const ConsumedPartition& a : c.assigned)
    if (const Slot slot = world.meta.slot_of(a.tp); slot.v >= 0) take(world.meta.partition(slot).leader_event);
  for (const Broker& b : world.brokers)
    if (!b.working()) take(b.state_event);
  return out;
}

}  // namespace hw::history
