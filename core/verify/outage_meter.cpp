#include "core/verify/outage_meter.h"

#include "core/base/search.h"
#include "core/cluster/world/topic_rules.h"

namespace hw::verify {
namespace {

bool rejects_writes(const World& world, const Partition& partition) {
  const PartitionState& state = partition.now();
  return state.leader == kNoBroker || !world.broker(state.leader)->working() ||
         std::ssize(state.isr) < effective_min_isr(world, world.meta.topic(partition.tp.topic), state.replicas.size());
}

bool fails_every_request(const InjectionRule& rule) {
  return rule.command.effect != cmd::Inject::Effect::delay && !rule.command.count && !rule.command.rate;
}

}  // namespace

void OutageMeter::note(std::optional<Time>& since, bool is_out, Time now) {
  if (!is_out) return since.reset();
  if (!since) since = now;
  longest_ = std::max(longest_, now - *since);
  backoff_end_ = std::max(backoff_end_, now + (now - *since));
}

void OutageMeter::update(const World& world) {
  for (const Partition& partition : world.meta.partitions())
    note(partitions_[partition.tp], !partition.deleted && rejects_writes(world, partition), world.now());
  note(injected_, any_of(world.injections.rules, fails_every_request), world.now());
}

}  // namespace hw::verify
