// Simulated consumers: what KafkaConsumer with a group of the classic protocol does (ConsumerCoordinator, AbstractCoordinator,
// Fetcher, SubscriptionState of Kafka's Java client). Functions over World; core thread.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "core/api/command.h"
#include "core/base/result.h"
#include "core/base/types.h"
#include "core/cluster/model/consumer_state.h"
#include "core/cluster/model/messages.h"

namespace hw {

struct World;

namespace consumer {

/// Starts a consumer; a stopped one of that name goes on under its index. Errors: a name in use, no group, no topic, settings that
/// Kafka refuses.
Result<ConsumerIndex> start(World& world, const cmd::ConsumerStart& command);
/// Changes the settings of the poll loop while the consumer runs.
Status set(World& world, const cmd::ConsumerSet& command);
/// Leaves its group, or (kill) vanishes.
Status stop(World& world, const cmd::ConsumerStop& command);
void on_timer(World& world, ConsumerIndex client);
/// A message to NodeId{NodeKind::consumer, index}.
void on_message(World& world, const msg::Message& message);
/// The running consumer of that name, else the stopped one; null if there is none.
Consumer* find(World& world, const std::string& name);
const Consumer* find(const World& world, const std::string& name);

}  // namespace consumer
}  // namespace hw
