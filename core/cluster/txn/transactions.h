// Transactions of a broker (KIP-98, KIP-360, KIP-664, KIP-890): as coordinator the transactional ids whose partition of
// __transaction_state it leads, as leader of other partitions the markers it writes and the coordinators it asks. Its memory is
// State (core/cluster/model/txn_state.h). Rules: TransactionCoordinator, TransactionStateManager,
// TransactionMarkerChannelManager, AddPartitionsToTxnManager of Kafka 4.1. Functions over World; core thread.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/error_code.h"
#include "core/base/types.h"
#include "core/cluster/model/txn_state.h"

namespace hw {

struct World;
struct Broker;

namespace msg {
struct Message;
struct Produce;
}

namespace txn {

/// A producer id that no other broker gives. Brokers take them in blocks (AllocateProducerIds), so ids of different brokers lie far
/// apart, and those that a process had left are lost with it.
std::int64_t next_producer_id(World& world, Broker& broker);
/// It has some left, or controllers could give it a block; else it says COORDINATOR_LOAD_IN_PROGRESS (recorded-quorum/producer-ids.txt).
bool has_producer_ids(const World& world, const Broker& broker);

// --- finding the coordinator, and being it (transactions_home.cpp, transactions_store.cpp) -------------------------------------
/// Which broker coordinates this transactional id, by the view of `broker`: NONE and the broker, or what FindCoordinator answers.
/// Has the topic made where it is missing.
ErrorCode find_coordinator(World& world, Broker& broker, const std::string& transactional_id, BrokerId* coordinator);
void on_timer(World& world, Broker& broker, std::int64_t tag);
/// WriteMarkers and AddToTransaction, their answers, Disconnected in place of an answer.
void on_message(World& world, Broker& broker, const msg::Message& message);
/// This broker now leads that partition of __transaction_state: reads its log.
void on_leader(World& world, Broker& broker, std::int32_t partition);
void on_resign(World& world, Broker& broker, std::int32_t partition);
/// A write of tag `tag` to __transaction_state is committed, or failed.
void on_committed(World& world, Broker& broker, std::int64_t tag, ErrorCode error);
/// Requests of transactions on their way to that broker: (who asked, corr).
std::vector<std::pair<NodeId, std::int64_t>> outstanding(const World& world, BrokerId broker);
/// NONE and the transaction, NONE and null (unknown id), NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS.
ErrorCode look_up(const World& world, const Broker& broker, const std::string& id, const Transaction** found);
// --- the coordinator's requests (transactions_coordinator.cpp, transactions_end.cpp) --------------------------------------------
/// `expected`: id and epoch that the producer has (KIP-360). Answers of a client of today; older ones are given other codes for
/// some (core/cluster/wire).
void init_producer_id(World& world, Broker& broker, const std::string& id, Duration timeout,
                      std::optional<std::pair<std::int64_t, std::int16_t>> expected, Then then);
void add_partitions(World& world, Broker& broker, const std::string& id, std::int64_t producer_id, std::int16_t producer_epoch,
                    std::vector<TopicPartition> partitions, std::int16_t client_version, Then then);
PartErrors all_of(const std::vector<TopicPartition>& partitions, ErrorCode error);
PartErrors verify_partitions(const World& world, const Broker& broker, const std::string& id, std::int64_t producer_id,
                             std::int16_t producer_epoch, const std::vector<TopicPartition>& partitions);
/// `client_version` 2: the epoch is raised by one, and the answer tells it.
void end_transaction(World& world, Broker& broker, const std::string& id, std::int64_t producer_id, std::int16_t producer_epoch,
                     bool commit, std::int16_t client_version, Then then);

// --- at the leaders of partitions (transactions_markers.cpp, transactions_verify.cpp) -------------------------------------------
/// Writes the markers with acks=all; `then` when all are committed or failed.
void write_markers(World& world, Broker& broker, std::int64_t producer_id, std::int16_t producer_epoch, bool commit,
                   std::int32_t coordinator_epoch, const std::vector<TopicPartition>& partitions, Then then);
void on_marker_committed(World& world, Broker& broker, TopicPartition tp, std::int64_t tag, ErrorCode error);

/// Whether a produce must wait for the coordinator of its transaction; replica::produce_verified is called when it has answered.
bool hold_produce(World& world, Broker& broker, NodeId from, std::int64_t corr, const msg::Produce& request);
/// Asks the coordinator of a transaction about partitions that this broker leads (or has them added), and goes on with their errors, as
/// the client is to see them, at once or later. Where it only asks, a partition in which a marker of that producer was written
/// meanwhile fails with INVALID_TXN_STATE. `then` may write at once to those without error.
void admit(World& world, Broker& broker, Admission what, Then then);

}  // namespace txn
}  // namespace hw
