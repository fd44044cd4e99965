// What the lower parts of the cluster must know of injected faults. core/cluster/apis/gate/injection.h applies the rules. Core
// thread.
#pragma once

#include <optional>
#include <string>

#include "core/cluster/world/world.h"

namespace hw::injected {

/// The client id of a simulated client or a connection. It is null for other nodes.
const std::string* client_id(const World& world, NodeId node);

bool has_seen_client(const World& world, const std::string& client);

/// The end of a link that stands for all connections with this client id, including future ones.
NodeId node_of_client(World& world, const std::string& client);
/// Replaces a client with the node of its client id, if that node's link has a fault.
void use_client_link(const World& world, NodeId& from, NodeId& to);

/// Whether the topic and partition filters of a rule include this partition.
bool covers(const World& world, const cmd::Inject& rule, TopicPartition tp);
/// The error that a partition of this produce request gets in place of the append.
std::optional<ErrorCode> produce_error(const World& world, NodeId from, std::int64_t corr, TopicPartition tp);

/// Whether the event reports an injected fault.
bool is_injection(const World& world, EventSeq event);

}  // namespace hw::injected
