// What comes due in a cluster. Timers are made by name, and visit() gives each its own arguments back: how they are packed is known here
// alone. A value of 16 bytes; there are as many as messages on their way and long polls.
#pragma once

#include <algorithm>
#include <cstdint>

#include "core/base/types.h"

namespace hw {

/// Where a message lies in State::messages. It tells nothing of the message.
using MessagePlace = Strong<struct MessagePlaceTag, std::int32_t>;

namespace timer {

// --- what there is ----------------------------------------------------------------------------------------------------------

/// What belongs to a broker: its place in State::brokers.
struct OfBroker {
  std::int32_t broker = 0;
};
/// What does not.
struct OfCluster {};

struct Delivery : OfCluster {
  MessagePlace message;
};
struct FenceCheck : OfCluster {};    // the controller looks whose session is over
struct Rebalance : OfCluster {};     // its periodic preferred election
struct UncleanCheck : OfCluster {};  // its periodic unclean election
struct OperationCheck : OfCluster {};  // A rolling restart or a balancing looks whether it can go on.
struct ControllerTurn : OfCluster {  // of one of several
  std::int32_t place = 0;
};
struct ProducerTurn : OfCluster {
  ProducerIndex client;
};
struct ConsumerTurn : OfCluster {
  ConsumerIndex client;
};

/// What a broker's process does now and then.
enum class Task : std::uint8_t { start, heartbeat, isr_check, hw_checkpoint, shutdown_limit, retention, producer_expiry, compaction, log_dir_failure, transfer };
struct OfProcess : OfBroker {
  std::int64_t generation = 0;  // of the process: void for the next one
  Task task = Task::start;
};
struct FetchWait : OfBroker {
  std::int64_t wait = 0;  // WaitingFetch
};
struct FetcherWake : OfBroker {
  BrokerId leader;
};
struct FetcherTimeout : OfBroker {
  BrokerId leader;
};
struct ProduceTimeout : OfBroker {};
struct AlterTimeout : OfBroker {
  Slot slot;
};
struct DeleteTimeout : OfBroker {
  std::int64_t request = 0;  // PendingDelete
};
/// The tags are the coordinators' own.
struct OfTransactions : OfBroker {
  std::int64_t tag = 0;
};
struct OfGroups : OfBroker {
  std::int64_t tag = 0;
};
struct OfShares : OfBroker {
  std::int64_t tag = 0;
};

struct Packing;

}  // namespace timer

class Timer {
 public:
  /// What is due at the same time runs by this, the smallest first: by kind, by owner, and by what it is about; then messages, those that were
  /// longest on their way first, and else by their sender. So it does not matter to one corner of a cluster what is scheduled in another one.
  std::uint64_t order() const { return order_; }
  /// Then by this: of messages the receiver and the connection.
  std::uint64_t then() const { return static_cast<std::uint64_t>(about_) >> 32; }
  bool operator==(const Timer&) const = default;

 private:
  friend struct timer::Packing;
  Timer(std::uint64_t order, std::int64_t about) : order_(order), about_(about) {}

  std::uint64_t order_;
  std::int64_t about_;
};
static_assert(sizeof(Timer) == 16);

namespace timer {

/// Which connection between two nodes a message is on: each keeps its own order.
enum class Lane : std::uint8_t { request, answer, fetch, fetched };

/// order: 8 bits of kind, 24 of owner, 32 of what it is about; or of a message 8 of kind, 24 of its way's length, 32 of its sender. Its place
/// has only the lower half of what it is about, receiver and connection the upper one.
struct Packing {
  enum class Kind : std::uint8_t {
    fence_check, rebalance, unclean_check, producer_turn, consumer_turn, fetch_wait, fetcher_wake, fetcher_timeout, produce_timeout,
    alter_timeout, delete_timeout, of_transactions, of_groups, controller_turn, of_shares, operation_check, of_process,  // and one more for each Task
    late_delivery = 254, delivery = 255
  };

  static Timer make(int kind, std::int32_t owner, std::int64_t about) {
    return {static_cast<std::uint64_t>(kind) << 56 | (static_cast<std::uint64_t>(owner) & 0xffffff) << 32 | static_cast<std::uint32_t>(about), about};
  }
  static Timer make(Kind kind, std::int32_t owner = 0, std::int64_t about = 0) { return make(static_cast<int>(kind), owner, about); }
  static std::uint32_t bits(NodeId node, int of_id) {
    return static_cast<std::uint32_t>(node.kind) << 29 | (static_cast<std::uint32_t>(node.id) & ((1u << of_id) - 1));
  }
  static Timer make(MessagePlace message, NodeId from, NodeId to, Lane lane, Duration on_its_way) {
    constexpr std::int64_t kLongest = 0xffffff;  // in steps of 64 us: a quarter of an hour
    const std::int64_t left = kLongest - std::min(on_its_way.us / 64, kLongest);
    // Senders that differ only beyond 500 million count as one, receivers beyond 130 million.
    const std::uint64_t receiver = bits(to, 27) | static_cast<std::uint32_t>(lane) << 27;
    return {static_cast<std::uint64_t>(Kind::delivery) << 56 | static_cast<std::uint64_t>(left) << 32 | bits(from, 29),
            static_cast<std::int64_t>(receiver << 32 | static_cast<std::uint32_t>(message.v))};
  }
  static Timer make(MessagePlace message, std::int32_t owner) {
    return {static_cast<std::uint64_t>(Kind::late_delivery) << 56 | static_cast<std::uint64_t>(owner) << 32, message.v};
  }

  static bool is_fetchers(const Timer& t) {
    if (kind(t) == static_cast<int>(Kind::fetch_wait)) return t.about_ < 0;
    return kind(t) == static_cast<int>(Kind::delivery) && (t.about_ >> 59 & 3) >= static_cast<std::int64_t>(Lane::fetch);
  }
  static int kind(const Timer& t) { return static_cast<int>(t.order_ >> 56); }
  static std::int32_t owner(const Timer& t) { return static_cast<std::int32_t>(t.order_ >> 32 & 0xffffff); }
  static std::int64_t about(const Timer& t) { return t.about_; }
};

// --- making them ------------------------------------------------------------------------------------------------------------
// `place`: the broker's in State::brokers.

/// `on_its_way`: since it was sent.
inline Timer delivery(MessagePlace message, NodeId from, NodeId to, Lane lane, Duration on_its_way) {
  return Packing::make(message, from, to, lane, on_its_way);
}
/// Of what waited for that broker's process: handled as it arrived, whoever sent it, and before what arrives now.
inline Timer late_delivery(MessagePlace message, std::int32_t place) { return Packing::make(message, place); }
inline Timer controller_turn(std::int32_t place) { return Packing::make(Packing::Kind::controller_turn, place); }
inline Timer fence_check() { return Packing::make(Packing::Kind::fence_check); }
inline Timer rebalance() { return Packing::make(Packing::Kind::rebalance); }
inline Timer unclean_check() { return Packing::make(Packing::Kind::unclean_check); }
inline Timer operation_check() { return Packing::make(Packing::Kind::operation_check); }
inline Timer producer_turn(ProducerIndex client) { return Packing::make(Packing::Kind::producer_turn, client.v); }
inline Timer consumer_turn(ConsumerIndex client) { return Packing::make(Packing::Kind::consumer_turn, client.v); }
inline Timer of_process(std::int32_t place, std::int64_t generation, Task task) {
  return Packing::make(static_cast<int>(Packing::Kind::of_process) + static_cast<int>(task), place, generation);
}
inline Timer fetch_wait(std::int32_t place, std::int64_t wait) { return Packing::make(Packing::Kind::fetch_wait, place, wait); }
inline Timer fetcher_wake(std::int32_t place, BrokerId leader) { return Packing::make(Packing::Kind::fetcher_wake, place, leader.v); }
inline Timer fetcher_timeout(std::int32_t place, BrokerId leader) { return Packing::make(Packing::Kind::fetcher_timeout, place, leader.v); }
inline Timer produce_timeout(std::int32_t place) { return Packing::make(Packing::Kind::produce_timeout, place); }
inline Timer alter_timeout(std::int32_t place, Slot slot) { return Packing::make(Packing::Kind::alter_timeout, place, slot.v); }
inline Timer delete_timeout(std::int32_t place, std::int64_t request) { return Packing::make(Packing::Kind::delete_timeout, place, request); }
inline Timer of_transactions(std::int32_t place, std::int64_t tag) { return Packing::make(Packing::Kind::of_transactions, place, tag); }
inline Timer of_groups(std::int32_t place, std::int64_t tag) { return Packing::make(Packing::Kind::of_groups, place, tag); }
inline Timer of_shares(std::int32_t place, std::int64_t tag) { return Packing::make(Packing::Kind::of_shares, place, tag); }

/// Of a follower's fetches, of which most bring nothing.
inline bool is_fetchers(const Timer& t) { return Packing::is_fetchers(t); }

}  // namespace timer

/// on(what it is). One without its function in `on` does not compile; timer::OfBroker and timer::OfCluster take all that have none of their own.
template <class On>
void visit(On&& on, const Timer& t) {
  using timer::Packing;
  using Kind = Packing::Kind;
  const timer::OfBroker broker{Packing::owner(t)};
  const std::int64_t about = Packing::about(t);
  const auto id = static_cast<std::int32_t>(about);
  switch (static_cast<Kind>(Packing::kind(t))) {
    case Kind::late_delivery:
    case Kind::delivery: return on(timer::Delivery{{}, MessagePlace{id}});
    case Kind::fence_check: return on(timer::FenceCheck{});
    case Kind::rebalance: return on(timer::Rebalance{});
    case Kind::unclean_check: return on(timer::UncleanCheck{});
    case Kind::operation_check: return on(timer::OperationCheck{});
    case Kind::producer_turn: return on(timer::ProducerTurn{{}, ProducerIndex{broker.broker}});
    case Kind::consumer_turn: return on(timer::ConsumerTurn{{}, ConsumerIndex{broker.broker}});
    case Kind::fetch_wait: return on(timer::FetchWait{broker, about});
    case Kind::fetcher_wake: return on(timer::FetcherWake{broker, BrokerId{id}});
    case Kind::fetcher_timeout: return on(timer::FetcherTimeout{broker, BrokerId{id}});
    case Kind::produce_timeout: return on(timer::ProduceTimeout{broker});
    case Kind::alter_timeout: return on(timer::AlterTimeout{broker, Slot{id}});
    case Kind::delete_timeout: return on(timer::DeleteTimeout{broker, about});
    case Kind::of_transactions: return on(timer::OfTransactions{broker, about});
    case Kind::of_groups: return on(timer::OfGroups{broker, about});
    case Kind::of_shares: return on(timer::OfShares{broker, about});
    case Kind::controller_turn: return on(timer::ControllerTurn{{}, broker.broker});
    case Kind::of_process: break;
  }
  on(timer::OfProcess{broker, about, static_cast<timer::Task>(Packing::kind(t) - static_cast<int>(Kind::of_process))});
}

}  // namespace hw
