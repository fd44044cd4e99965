// A typed statement about the cluster or its clients. Each sentence of the caption words one claim, and the cards and the timeline
// word the same claims. tests/sim/claim_checks.cpp checks each kind against the raw acknowledgements, reads and logs.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "core/api/client_wait.h"
#include "core/explain/client_cost.h"
#include "core/explain/recent_events.h"

namespace hw::explain {

/// In the order of priority. A comment names the kind's facts in brackets, and the lists of Claim that it uses.
enum class ClaimKind : std::uint8_t {
  /// [Stall] `clients` are stalled on `partitions`.
  stalled,
  /// [Share] No running member of a group owns `partitions`.
  unowned,
  /// [Records] Records that producers took as written are gone from `partitions`.
  lost,
  /// [Truncation] `brokers` have truncated their logs of `partitions`.
  truncated,
  /// [Records] Records of `clients` have failed during their present stalls.
  failed,
  /// `clients` still use `brokers`, which no longer lead `partitions`.
  old_leader,
  /// [Error] The producer in `clients` has just received it.
  error,
  /// [Latency] The producer in `clients` waits for acknowledgements.
  slow_writes,
  /// [Latency] The consumer in `clients` reads records up to that long after their leader appended them.
  late_reads,
  /// [Group] Its lag grows.
  growing_lag,
  /// The user has just acted. It has no words but its causes.
  new_action,
  no_controller,
  /// These three have `partitions`.
  offline,
  unreachable_leaders,
  under_min_isr,
  /// An unclean election is possible, and waits for the controller's periodic check.
  unclean_check,
  /// The elections of `partitions` wait for `brokers`.
  awaited_brokers,
  /// No replica of `partitions` can be elected without an unclean election.
  none_eligible,
  /// [Rebalances] A consumer's fault has caused them.
  rebalance_storm,
  /// `event` reports a failed log directory, or trouble of a client.
  incident,
  /// [Moves] A rebalance has ended.
  moved_partitions,
  /// [Keys] Partitions were added to the topic of a producer that repeats its keys.
  moved_keys,
  /// [Progress] A rolling restart is at `brokers`.
  rolling_restart,
  /// [Progress] It counts partitions.
  balancing,
  /// The last known leader of `partitions` was elected.
  last_known_leader,
  /// The leaders of `partitions` were elected uncleanly.
  unclean_elections,
  /// `brokers` still act as the leaders of `partitions`.
  stale_leaders,
  /// The records that `partitions` lost were not sent with acks=all.
  lost_without_acks_all,
  /// [Flapping] The ISRs of `partitions` shrink and expand again and again. `brokers` has their common factor, if there is one.
  flapping,
  /// The high watermarks of `partitions` wait for `brokers`.
  commits_wait,
  /// [Records] Acknowledged records exist on only one of `brokers`.
  sole_copies,
  /// It has `partitions`.
  new_leaders,
  /// [Replicas] These two have `partitions` and `brokers`.
  left_isr,
  joined_isr,
  /// `event` reports the election of a controller.
  new_controller,

  /// [Racks] Only their controllers reach a majority.
  quorum_side,
  /// `event` reports that retention or compaction removed records.
  log_cleanup,
  /// The last action, when there is nothing else to say about it.
  action,
  /// `brokers` cannot register until their previous sessions end.
  registration,
  /// A reassignment of `partitions` waits for `brokers` to join the ISR.
  reassignment_waits,
  /// `brokers` lag beyond the limit, and stay in the ISRs of `partitions` because they lack no record.
  caught_up_despite_lag,
  /// [Latency] As `slow_writes`, below one second.
  higher_latency,
  /// [Stall] These two say that it has ended.
  writes_resumed,
  reads_resumed,
  /// No producer has stalled since the leaders began to move.
  uninterrupted,
  /// [DeliveryTotals] They are of the whole run.
  totals,
  /// [PreferredElection] It could be held.
  preferred_check,
  /// These two have `partitions`.
  under_replicated,
  unknown_state,
  /// [InSync] Every replica of the user's partitions is in sync.
  in_sync
};

/// Where the caption can word a claim.
enum class Place : std::uint8_t {
  headline,
  /// It is the whole headline, without its causes.
  own_headline,
  line,
  either,
  /// Only its causes are named.
  none
};

enum class Mood : std::uint8_t { calm, notice, alarm };

struct ClaimRow {
  ClaimKind kind;
  std::string_view name;
  Place place;
  Mood mood;
};

/// The one table of priorities. What hurts a running client comes first.
inline constexpr auto kClaimRows = std::to_array<ClaimRow>({
    {ClaimKind::stalled, "stalled", Place::line, Mood::alarm},
    {ClaimKind::unowned, "unowned", Place::line, Mood::alarm},
    {ClaimKind::lost, "lost", Place::headline, Mood::alarm},
    {ClaimKind::truncated, "truncated", Place::own_headline, Mood::notice},
    {ClaimKind::failed, "failed", Place::line, Mood::alarm},
    {ClaimKind::old_leader, "old_leader", Place::line, Mood::notice},
    {ClaimKind::error, "error", Place::line, Mood::notice},
    {ClaimKind::slow_writes, "slow_writes", Place::line, Mood::notice},
    {ClaimKind::late_reads, "late_reads", Place::line, Mood::notice},
    {ClaimKind::growing_lag, "growing_lag", Place::own_headline, Mood::notice},
    {ClaimKind::new_action, "new_action", Place::none, Mood::calm},
    {ClaimKind::no_controller, "no_controller", Place::either, Mood::alarm},
    {ClaimKind::offline, "offline", Place::either, Mood::alarm},
    {ClaimKind::unreachable_leaders, "unreachable_leaders", Place::headline, Mood::alarm},
    {ClaimKind::under_min_isr, "under_min_isr", Place::either, Mood::alarm},
    {ClaimKind::unclean_check, "unclean_check", Place::line, Mood::notice},
    {ClaimKind::awaited_brokers, "awaited_brokers", Place::line, Mood::notice},
    {ClaimKind::none_eligible, "none_eligible", Place::line, Mood::notice},
    {ClaimKind::rebalance_storm, "rebalance_storm", Place::own_headline, Mood::alarm},
    {ClaimKind::incident, "incident", Place::headline, Mood::notice},
    {ClaimKind::moved_partitions, "moved_partitions", Place::either, Mood::notice},
    {ClaimKind::moved_keys, "moved_keys", Place::line, Mood::notice},
    {ClaimKind::rolling_restart, "rolling_restart", Place::own_headline, Mood::notice},
    {ClaimKind::balancing, "balancing", Place::own_headline, Mood::notice},
    {ClaimKind::last_known_leader, "last_known_leader", Place::line, Mood::notice},
    {ClaimKind::unclean_elections, "unclean_elections", Place::either, Mood::notice},
    {ClaimKind::stale_leaders, "stale_leaders", Place::line, Mood::notice},
    {ClaimKind::lost_without_acks_all, "lost_without_acks_all", Place::line, Mood::notice},
    {ClaimKind::flapping, "flapping", Place::either, Mood::notice},
    {ClaimKind::commits_wait, "commits_wait", Place::either, Mood::notice},
    {ClaimKind::sole_copies, "sole_copies", Place::line, Mood::notice},
    {ClaimKind::new_leaders, "new_leaders", Place::headline, Mood::notice},
    {ClaimKind::left_isr, "left_isr", Place::headline, Mood::notice},
    {ClaimKind::joined_isr, "joined_isr", Place::headline, Mood::notice},
    {ClaimKind::new_controller, "new_controller", Place::either, Mood::notice},

    {ClaimKind::quorum_side, "quorum_side", Place::either, Mood::notice},
    {ClaimKind::log_cleanup, "log_cleanup", Place::own_headline, Mood::calm},
    {ClaimKind::action, "action", Place::none, Mood::calm},
    {ClaimKind::registration, "registration", Place::line, Mood::calm},
    {ClaimKind::reassignment_waits, "reassignment_waits", Place::line, Mood::calm},
    {ClaimKind::caught_up_despite_lag, "caught_up_despite_lag", Place::line, Mood::notice},
    {ClaimKind::higher_latency, "higher_latency", Place::line, Mood::notice},
    {ClaimKind::writes_resumed, "writes_resumed", Place::line, Mood::calm},
    {ClaimKind::reads_resumed, "reads_resumed", Place::line, Mood::calm},
    {ClaimKind::uninterrupted, "uninterrupted", Place::line, Mood::calm},
    {ClaimKind::totals, "totals", Place::line, Mood::calm},
    {ClaimKind::preferred_check, "preferred_check", Place::line, Mood::calm},
    {ClaimKind::under_replicated, "under_replicated", Place::line, Mood::notice},
    {ClaimKind::unknown_state, "unknown_state", Place::line, Mood::calm},
    {ClaimKind::in_sync, "in_sync", Place::line, Mood::calm},
});
constexpr const ClaimRow& row_of(ClaimKind kind) { return kClaimRows.at(static_cast<std::size_t>(kind)); }
static_assert(
    [] {
      for (std::size_t i = 0; i < kClaimRows.size(); ++i)
        if (kClaimRows.at(i).kind != static_cast<ClaimKind>(i)) return false;
      return kClaimRows.back().kind == ClaimKind::in_sync;
    }(),
    "each kind has its row");

/// What only some kinds of claim know.
namespace claim {

struct Share {
  enum class Of : std::uint8_t { partitions, producers, consumers };
  std::int64_t part = 0;
  std::int64_t whole = 0;
  Of of = Of::partitions;
};
struct Stall {
  Duration longest;
  /// It is not set if everything stopped, or if no one share fits all its clients.
  std::optional<Share> share;
  /// Those of its clients that still work on some partitions.
  std::vector<ClientIndex> partial;
  /// The partitions on which a single producer's records wait, if those are more than the stalled ones. The gates show these.
  std::optional<Share> waiting;
  api::Obstacle obstacle;
};
struct Records {
  std::int64_t records = 0;
  /// It is set if the whole run has more of them.
  std::optional<std::int64_t> in_run;
  /// The loss needed a weaker acks value, and no other claim of the caption says so.
  bool names_acks = false;
};
struct Truncation {
  std::int64_t most_records = 0;
};
struct Error {
  std::string name;
};
struct Latency {
  Duration duration;
  /// It is several times the delay of any follower, because requests wait for each other.
  bool is_queued = false;
};
struct Group {
  std::string id;
  /// The only member that is too slow, or -1.
  ConsumerIndex slow_member{-1};
};
struct Rebalances {
  int count = 0;
};
struct Moves {
  std::vector<OwnerChange> changes;
  /// Without any change, no partition was left for this new member.
  std::string idle_member;
};
struct Keys {
  bool have_moved = false;
};
struct Progress {
  std::int64_t done = 0;
  std::int64_t total = 0;
};
struct Flapping {
  int shrinks = 0;
};
struct Replicas {
  std::int64_t count = 0;
};
struct Racks {
  std::vector<std::string> names;
};
struct PreferredElection {
  bool awaits_check = false;
};
struct InSync {
  std::int64_t partitions = 0;
  bool has_internal_trouble = false;
};

using Facts = std::variant<std::monostate, Share, Stall, Records, Truncation, Error, Latency, Group, Rebalances, Moves, Keys,
                           Progress, Flapping, Replicas, Racks, PreferredElection, InSync, DeliveryTotals>;

}  // namespace claim

struct Claim {
  ClaimKind kind = ClaimKind::action;
  claim::Facts facts;
  /// These four are sorted.
  std::vector<ClientIndex> clients;
  std::vector<TopicPartition> partitions;
  std::vector<BrokerId> brokers;
  /// The first causes, which are mostly the user's actions. It is empty if they are not known.
  std::vector<EventSeq> causes;
  /// The event that **Why?** explains, or 0.
  EventSeq event{0};

  template <class Fact>
  const Fact& as() const {
    return std::get<Fact>(facts);
  }
};

using Claims = std::vector<Claim>;

}  // namespace hw::explain
