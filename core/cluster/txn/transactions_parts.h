// What the files of transactions share.
#pragma once

#include <memory>
#include <utility>

#include "core/cluster/txn/transactions.h"
#include "core/cluster/world/views.h"

namespace hw::txn {

inline constexpr Duration kRequestTimeout = secs(30);  // request.timeout.ms of brokers
inline constexpr Duration kRetry = millis(50);         // until markers are sent again

/// Does what is to happen, now that this has come about.
void go_on(World& world, Broker& broker, const Then& then, const Outcome& outcome = {});
/// The same later, if the process still lives then.
void defer(World& world, Broker& broker, Duration after, Then then);
/// For a step that another one stands before.
inline ThenRef after_it(Then then) { return std::make_shared<const Then>(std::move(then)); }

// The steps (core/cluster/model/txn_then.h) that are defined after go_on or in other files, each beside what leads to it.
void take(World& world, Broker& broker, const LookForSilence& step, const Outcome& outcome);
void take(World& world, Broker& broker, const TellProducer& step, const Outcome& outcome);
void take(World& world, Broker& broker, const Fenced& step, const Outcome& outcome);
void take(World& world, Broker& broker, const Ended& step, const Outcome& outcome);
void take(World& world, Broker& broker, const Completed& step, const Outcome& outcome);
void take(World& world, Broker& broker, const SendMarkersAgain& step, const Outcome& outcome);
void take(World& world, Broker& broker, const WriteOwnMarkers& step, const Outcome& outcome);
void take(World& world, Broker& broker, const OwnMarkersWritten& step, const Outcome& outcome);
void take(World& world, Broker& broker, const TellMarkers& step, const Outcome& outcome);
void take(World& world, Broker& broker, const AnswerMarkers& step, const Outcome& outcome);
void take(World& world, Broker& broker, const AskAgain& step, const Outcome& outcome);
void take(World& world, Broker& broker, const AddedHere& step, const Outcome& outcome);
void take(World& world, Broker& broker, const TellAdded& step, const Outcome& outcome);
void take(World& world, Broker& broker, const AnswerAdded& step, const Outcome& outcome);
void take(World& world, Broker& broker, const ProduceGoesOn& step, const Outcome& outcome);

inline bool ending(TransactionState state) { return state == TransactionState::prepare_commit || state == TransactionState::prepare_abort; }
/// Something is being written about it, or its markers are: nothing else may begin. (Kafka's coordinator prepares the completion as
/// soon as it sends markers, so both are its pendingTransitionInProgress.)
inline bool busy(const Transaction& t) { return t.pending || ending(t.now.state); }
/// The home of the id at this broker, or what it answers instead.
struct Place {
  ErrorCode error = ErrorCode::NONE;
  std::int32_t partition = -1;
  Home* home = nullptr;
  Transaction* transaction = nullptr;  // null: unknown id
};
Place place_of(World& world, Broker& broker, const std::string& id);
/// Null unless this broker still coordinates that partition in that epoch, and knows the id.
Transaction* find_transaction(Broker& broker, std::int32_t partition, LeaderEpoch epoch, const std::string& id);

/// Writes the transaction's next state; `then` when it is committed, and in force. Sets `pending`.
void store(World& world, Broker& broker, std::int32_t partition, Home& home, Transaction& t, TransactionRecord next, Then then);
void load(World& world, Broker& broker, std::int32_t partition);
/// Begins the periodic look at timeouts, if it does not run yet.
void begin_checking(World& world, Broker& broker);

/// Raises the epoch of an ongoing transaction and aborts it (a new producer of its id, or a timeout).
void fence_and_abort(World& world, Broker& broker, std::int32_t partition, Home& home, Transaction& t, Then then);
/// Sends the markers that are missing, and writes the end when none is.
void send_markers(World& world, Broker& broker, std::int32_t partition, const std::string& id);
void on_markers_answer(World& world, Broker& broker, std::int64_t corr, const PartErrors* parts);
void on_add(World& world, Broker& broker, const msg::Message& m, const msg::AddToTransaction& request);
void on_added(World& world, Broker& broker, std::int64_t corr, const PartErrors* parts);
/// Looks after requests that get no answer (a leader that hangs).
void watch(World& world, Broker& broker);

/// The event of the client that began it last; where another broker was its coordinator then, what made this one it.
EventSeq client_of(const World& world, std::int32_t partition, const Transaction& t);
/// One line of the event log about a transaction.
EventSeq tell(World& world, const Broker& broker, EventKind kind, EventTone tone, TextId title, TextId because,
              Texts args, TopicPartition tp = {}, EventSeq cause = EventSeq{0});

}  // namespace hw::txn
