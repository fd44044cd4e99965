// What happened in the cluster, with its cause. Values; written by the core thread, read by anyone who holds a copy.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/api/event_reason.h"
#include "core/base/choice.h"
#include "core/base/error_code.h"
#include "core/base/types.h"
#include "core/base/words.h"

namespace hw {

enum class EventKind : std::uint8_t {
  command,             // somebody asked for something
  broker_state,        // started, stopped, killed, paused, resumed
  broker_registered,   // the controller took the registration
  broker_fenced,       // the controller fenced it
  broker_unfenced,     // the controller unfenced it
  controller,          // another controller leads, or none; one stopped, went on
  leader_changed,      // a new leader by a clean election
  leader_unclean,      // a new leader by an unclean election: records may be lost
  leader_none,         // the partition went offline
  isr_shrunk,
  isr_expanded,
  elr_changed,
  truncated,           // a follower cut off a divergent tail
  records_lost,        // acknowledged records are gone from the leader's log
  records_back,        // records counted lost are in the leader's log again
  produce_error,       // a broker refused, or a producer gave up
  topic_created,
  topic_deleted,
  topic_changed,       // partitions or settings
  config_changed,
  reassignment,        // started, completed, cancelled
  group_rebalance,     // generation changed
  group_member,        // joined, left, expired
  coordinator_moved,
  network_fault,       // delay, loss, cut, heal
  replica_fault,       // frozen, thawed, slowed
  client_started,
  client_stopped,
  out_of_range,        // a consumer's place is in no log any more
  share_delivery,      // records of a share group went to others, or to nobody any more
  connection,          // a real client came, went, or sent something foreign
  warning,
  // Saved sessions hash these numbers, so new kinds go at the end.
  log_dir,             // a log directory went offline, came back or was replaced
  processing,          // a consumer overran its poll interval, or processes records again, skips them or is blocked
  injected,            // an injection rule was added, hit or removed
  offsets_expired,
  rack_state,          // all nodes of a rack were stopped, killed or started
  operation            // a rolling restart or a balancing began, changed or ended
};

/// What goes for all events of a kind.
struct EventKindRow {
  EventKind kind;
  std::string_view name;   // as `events kind=...` has it
  TextId label;         // for people: the kind as a heading
  bool election = false;   // drawn as a crown
  bool worst = false;      // what a person asks "why" about first
  bool foretold = false;   // told before it comes (core/analysis/digest.h)
  bool decisive = false;   // what nobody should miss: time may stand still just before it (core/engine/guide.h)
};
/// One row a kind, in the order of EventKind.
inline constexpr std::array kEventKinds = std::to_array<EventKindRow>({
    {EventKind::command, "command", "event.kind.command"_msg},
    {EventKind::broker_state, "broker_state", "event.kind.broker_state"_msg, false, false, true},
    {EventKind::broker_registered, "broker_registered", "event.kind.broker_registered"_msg},
    {EventKind::broker_fenced, "broker_fenced", "event.kind.broker_fenced"_msg, false, false, true},
    {EventKind::broker_unfenced, "broker_unfenced", "event.kind.broker_unfenced"_msg, false, false, true},
    {EventKind::controller, "controller", "event.kind.controller"_msg, false, false, true},
    {EventKind::leader_changed, "leader_changed", "event.kind.leader_changed"_msg, true, false, true, true},
    {EventKind::leader_unclean, "leader_unclean", "event.kind.unclean_election"_msg, true, false, true, true},
    {EventKind::leader_none, "leader_none", "event.kind.partition_offline"_msg, false, true, true, true},
    {EventKind::isr_shrunk, "isr_shrunk", "event.kind.isr_shrunk"_msg, false, false, true, true},
    {EventKind::isr_expanded, "isr_expanded", "event.kind.isr_expanded"_msg, false, false, true, true},
    {EventKind::elr_changed, "elr_changed", "event.kind.elr_changed"_msg},
    {EventKind::truncated, "truncated", "event.kind.truncated"_msg, false, false, true, true},
    {EventKind::records_lost, "records_lost", "event.kind.records_lost"_msg, false, true, true, true},
    {EventKind::records_back, "records_back", "event.kind.records_recovered"_msg, false, false, true, true},
    {EventKind::produce_error, "produce_error", "event.kind.produce_error"_msg, false, true, true, true},
    {EventKind::topic_created, "topic_created", "event.kind.topic_created"_msg},
    {EventKind::topic_deleted, "topic_deleted", "event.kind.topic_deleted"_msg},
    {EventKind::topic_changed, "topic_changed", "event.kind.topic_changed"_msg},
    {EventKind::config_changed, "config_changed", "event.kind.config_changed"_msg},
    {EventKind::reassignment, "reassignment", "event.kind.reassignment"_msg, false, false, true},
    {EventKind::group_rebalance, "group_rebalance", "event.kind.group_rebalance"_msg, false, false, true},
    {EventKind::group_member, "group_member", "event.kind.group_member"_msg, false, false, true},
    {EventKind::coordinator_moved, "coordinator_moved", "event.kind.coordinator_moved"_msg},
    {EventKind::network_fault, "network_fault", "event.kind.network_fault"_msg},
    {EventKind::replica_fault, "replica_fault", "event.kind.replica_fault"_msg},
    {EventKind::client_started, "client_started", "event.kind.client_started"_msg},
    {EventKind::client_stopped, "client_stopped", "event.kind.client_stopped"_msg},
    {EventKind::out_of_range, "out_of_range", "event.kind.offset_out_of_range"_msg},
    {EventKind::share_delivery, "share_delivery", "event.kind.share_delivery"_msg, false, false, true},
    {EventKind::connection, "connection", "event.kind.connection"_msg},
    {EventKind::warning, "warning", "event.kind.warning"_msg},
    {EventKind::log_dir, "log_dir", "event.kind.log_dir"_msg, false, false, true, true},
    {EventKind::processing, "processing", "event.kind.processing"_msg, false, false, true},
    {EventKind::injected, "injected", "event.kind.injected"_msg},
    {EventKind::offsets_expired, "offsets_expired", "event.kind.offsets_expired"_msg, false, false, true},
    {EventKind::rack_state, "rack_state", "event.kind.rack_state"_msg},
    {EventKind::operation, "operation", "event.kind.operation"_msg},
});
constexpr const EventKindRow& row_of(EventKind kind) { return kEventKinds[static_cast<std::size_t>(kind)]; }
static_assert([] {
  for (std::size_t i = 0; i < kEventKinds.size(); ++i)
    if (kEventKinds[i].kind != static_cast<EventKind>(i)) return false;
  return kEventKinds.back().kind == EventKind::operation;
}(), "each kind has its row");

/// Tells how loud the window draws an event.
enum class EventTone : std::uint8_t { quiet, good, notice, trouble, loss };

/// What an event knows beyond whom it is about. Whoever decides something from an event reads these values; its sentences are made of
/// them for people, and say the same in other words tomorrow.
namespace fact {
/// leader_changed, leader_unclean, leader_none: who led and leads (-1: nobody), and what the choice was made from.
struct Election {
  BrokerId from{-1}, to{-1};
  LeaderEpoch epoch;
  std::vector<BrokerId> replicas, isr, elr;
  bool last_known_leader = false;  // ISR and ELR were empty: it was all that was known
};
/// isr_shrunk, isr_expanded.
struct Isr {
  std::vector<BrokerId> from, to;
};
/// truncated: the log's end before and after.
struct Cut {
  Offset from, to;
  bool power_loss = false;  // the disk had not had them yet
};
/// records_lost: whose they were, each once.
struct Loss {
  std::vector<ProducerIndex> of;
  bool acknowledged = false;  // to them
};
/// network_fault of one link.
struct Link {
  NodeId from, to;
};
/// produce_error: what the client was told, or found out itself.
struct Refusal {
  ErrorCode error = ErrorCode::NONE;
  std::string text;
  /// The producer gave up by itself. The Java client reports that with the exception of REQUEST_TIMED_OUT.
  bool is_expiry() const { return text.starts_with("Expiring "); }
};
/// config_changed of a topic or of the cluster default: its min.insync.replicas before the change, unless the topic had none.
struct FormerMinIsr {
  std::optional<std::int32_t> value;
};
/// group_member of a simulated consumer: the partitions that it has now.
struct Assignment {
  std::vector<TopicPartition> partitions;
};
struct Nothing {};
struct Kinds : Types<Nothing, Election, Isr, Cut, Loss, Link, Refusal, FormerMinIsr, Assignment> {};
}  // namespace fact
using Facts = Choice<fact::Kinds>;
extern template struct choice::Table<fact::Kinds>;

/// One line of the event log. The messages `title` and `because` share `args`.
struct Event {
  EventSeq seq{0};
  Time time;
  EventKind kind = EventKind::command;
  EventTone tone = EventTone::quiet;
  EventSeq cause{0};             // the event before it in the chain of causes; 0: nothing inside the cluster led to it
  /// Further causes, such as a second fault that would have led to the event by itself.
  std::vector<EventSeq> other_causes;
  bool outside = false;          // an act from outside: a command, or something a real client's connection did
  BrokerId broker{-1};           // the broker it is about, or -1
  TopicPartition partition;      // the partition it is about, or {-1,-1}
  ClientIndex client;            // the producer or consumer it is about, if any
  std::int64_t count = 0;        // records, members, ...: what the kind counts
  TextId title;
  TextId because;
  Texts args;
  Facts facts;
  EventReason reason = EventReason::unspecified;

  void set_because(Because why) {
    because = why.text;
    reason = why.reason;
  }
  /// What it knows of that kind; null if it is about something else.
  template <class Fact>
  const Fact* knows() const {
    return get_if<Fact>(&facts);
  }
};

}  // namespace hw
