#include "core/cluster/world/coordinator_topics.h"

#include "core/base/decode.h"
#include "core/cluster/settings/former_rules.h"
#include "core/cluster/world/views.h"

namespace hw {

std::int32_t coordinator_partition(const World& world, const std::string& id, std::size_t partitions) {
  const auto count = static_cast<std::int32_t>(partitions);
  if (!world.preset.has(FormerRule::coordinator_by_bytes)) return coordinator::partition_for(id, count);
  std::string bytes_as_characters;
  for (const unsigned char byte : id) append_utf8(bytes_as_characters, byte);
  return coordinator::partition_for(bytes_as_characters, count);
}

const Partition* offsets_partition_of(const World& world, const std::string& group) {
  const Topic* offsets = world.meta.find(coordinator::kOffsetsTopic);
  if (offsets == nullptr) return nullptr;
  return &world.meta.partition(
      offsets->slots[static_cast<std::size_t>(coordinator_partition(world, group, offsets->slots.size()))]);
}

ErrorCode find_coordinator_in(const World& world, const Broker& broker, const Topic* topic, const std::string& id,
                              BrokerId* coordinator) {
  *coordinator = kNoBroker;
  if (topic == nullptr) return ErrorCode::COORDINATOR_NOT_AVAILABLE;
  const PartitionState* s =
      seen(world, broker, {topic->index, PartitionIndex{coordinator_partition(world, id, topic->slots.size())}});
  if (s == nullptr || s->leader.v < 0 || !world.meta.alive_seen(s->leader, broker.applied))
    return ErrorCode::COORDINATOR_NOT_AVAILABLE;
  *coordinator = s->leader;
  return ErrorCode::NONE;
}

void request_topic(World& world, const Broker& broker, Time& asked, msg::CreateTopic request) {
  if (world.now() - asked < secs(1)) return;
  asked = world.now();
  ask(world, node(broker.id), kControllerNode, std::move(request));
}

}  // namespace hw
