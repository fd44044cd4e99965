#include "core/cluster/top/named.h"

#include "core/base/node_format.h"
#include "core/base/words.h"
#include "core/cluster/controller/controller.h"
#include "core/cluster/world/injected.h"

namespace hw {

Result<Slot> find_partition(const World& world, const cmd::PartitionName& name) {
  const Topic* topic = world.meta.find(name.topic);
  if (topic == nullptr) return controller::no_such_topic(name.topic);
  if (name.partition < 0 || name.partition >= static_cast<std::int32_t>(topic->slots.size()))
    return Error{ErrorCode::UNKNOWN_TOPIC_OR_PARTITION,
                 Text::of("topic.error.partition_out_of_range"_msg, name.topic, topic->slots.size() - 1, name.partition)};
  return topic->slots[static_cast<std::size_t>(name.partition)];
}

Text node_name(const World& world, NodeId n) {
  if (n == kControllerNode) return "node.controller"_msg;
  if (n == kZookeeperNode) return "ZooKeeper";
  if (n.kind == NodeKind::controller) return Text::of("node.controller_with_id"_msg, controller_id_of(n));
  const std::string* client = injected::client_id(world, n);
  if (client != nullptr) return *client;
  // A client that does not exist yet is named as in the command, because a bare number means a broker.
  return format_node(n);
}

}  // namespace hw
