// Simulated producers: what KafkaProducer, RecordAccumulator, Sender and TransactionManager (idempotence only) of Kafka's Java
// client do with records that are made at a steady rate. Functions over World; core thread.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/api/command.h"
#include "core/base/result.h"
#include "core/base/types.h"
#include "core/cluster/model/messages.h"
#include "core/cluster/model/producer_state.h"

namespace hw {

struct World;

namespace producer {

/// Starts a producer. A stopped one of that name goes on under its index, with its ledger and its numbers. Errors: a name in use,
/// no name, a topic name Kafka refuses, settings Kafka refuses.
Result<ProducerIndex> start(World& world, const cmd::ProducerStart& command);
/// Changes settings from the next batch on. Errors as above; nothing changes then.
Status set(World& world, const cmd::ProducerSet& command);
/// Makes no more records; what it has is sent or fails by delivery.timeout.ms.
Status stop(World& world, const std::string& name);
/// Ends the transaction that is open, once all its records are answered.
Status end_transaction(World& world, const std::string& name, bool commit);
/// A producer that makes `count` records at once; its name is "produce" and a number. Done when busy() is false.
Result<ProducerIndex> produce_once(World& world, const cmd::Produce& command);
/// The producer of one of Kafka's tools (tools.h). Its name is new.
Status start_tool(World& world, const cmd::ProducerStart& command, ToolProcess tool);
/// produce_once() with one record, and the settings of a producer that a person started.
Result<ProducerIndex> send_as(World& world, const cmd::ProducerSend& command);
/// Adds one record to a running producer's queue, beside those of its rate. Its number is the last before Producer::next_number.
Status queue_record(World& world, const std::string& name);
/// "acknowledged 10, failed 0", with the errors if any; nothing while it is busy.
std::optional<std::string> once_output(const World& world, ProducerIndex client);
/// Whether it has records that are neither acknowledged nor failed (or, one-shot, not made yet).
bool busy(const World& world, const Producer& producer);
void on_timer(World& world, ProducerIndex client);
/// A message to NodeId{NodeKind::producer, index}.
void on_message(World& world, const msg::Message& message);
/// All that is left of on_message where clients do nothing more (World::clients_still): records sent with acks=0 did not arrive.
void hear_of_loss(World& world, const msg::Message& message);
/// The running producer of that name, else the newest stopped one; null if there is none.
Producer* find(World& world, const std::string& name);
const Producer* find(const World& world, const std::string& name);

}  // namespace producer
}  // namespace hw
