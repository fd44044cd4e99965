#include "core/analysis/stuck.h"

#include <fmt/format.h>

#include "core/api/event.h"
#include "core/base/search.h"
#include "core/base/words.h"
#include "core/cluster/controller/controller.h"
#include "core/cluster/groups/coordinator.h"
#include "core/cluster/world/coordinator_topics.h"

namespace hw::history {
namespace {

// Nobody has made __consumer_offsets: a group asks for it, and it cannot be placed.
Text why_no_topic(const World& world) {
  const auto alive = count_if(world.meta.brokers, [](const BrokerRegistration& b) { return b.active(); });
  if (alive >= world.config.offsets_replication) return {};
  return Text("group.stuck.offsets_topic_not_created"_msg,
                {std::to_string(world.config.offsets_replication), std::to_string(alive)});
}

}  // namespace

Text why_stuck(const World& world, const std::string& group) {
  const Topic* offsets = world.meta.find(coordinator::kOffsetsTopic);
  if (offsets == nullptr) return why_no_topic(world);
  const std::int32_t number = coordinator_partition(world, group, offsets->slots.size());
  const Partition& home = world.meta.partition(offsets->slots[static_cast<std::size_t>(number)]);
  const std::string name = world.meta.name_of(home.tp);
  const PartitionState& state = home.now();
  const Broker* coordinator = state.leader.v < 0 ? nullptr : world.broker(state.leader);
  if (coordinator == nullptr) return Text::of("group.stuck.offsets_partition_offline"_msg, name);
  if (!coordinator->working())
    return Text::of("group.stuck.coordinator_down"_msg, state.leader.v);
  if (coordinator->groups.loading.contains(number))
    return Text::of("group.stuck.coordinator_loading"_msg, state.leader.v, name);
  const std::int32_t least = effective_min_isr(world, *offsets, state.replicas.size());
  if (static_cast<std::int32_t>(state.isr.size()) < least)
    return Text("group.stuck.offsets_under_min_isr"_msg,
                  {name, std::to_string(state.isr.size()), std::to_string(least)});
  return {};
}

}  // namespace hw::history
