// A typed statement about the cluster or its clients. Each sentence of the caption words one claim, and the cards and the timeline
// word the same claims. tests/sim/claim_checks.cpp checks each kind against the raw acknowledgements, reads and logs.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/api/client_wait.h"
#include "core/explain/client_cost.h"

namespace hw::explain {

/// In the order of priority. The comments name the fields of Claim that a kind uses, besides `causes` and `event`.
enum class ClaimKind : std::uint8_t {
  /// `clients` are stalled on `partitions`, for up to `duration`. A single client has the share `count` of `total`, and `obstacle`.
  stalled,
  /// No running member of a group owns `partitions`. The share is `count` of `total`.
  unowned,
  /// `count` records that producers took as written are gone from `partitions`. `total` is set if the run has lost more.
  lost,
  /// Each of `brokers` has truncated up to `count` records of `partitions`.
  truncated,
  /// `count` records of `clients` have failed during their present stalls. `total` is set if more have failed in the run.
  failed,
  /// `clients` still use `brokers`, which no longer lead `partitions`.
  old_leader,
  /// The producer in `clients` has just received the error in `names`.
  error,
  /// The producer in `clients` waits `duration` for acknowledgements.
  slow_writes,
  /// The consumer in `clients` reads records that are up to `duration` old.
  late_reads,
  /// The lag of the group in `names` grows.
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
  /// A consumer's fault has caused `count` rebalances.
  rebalance_storm,
  /// `event` reports a failed log directory, or trouble of a client.
  incident,
  /// A rolling restart has done `count` of `total` brokers, and is at `brokers`.
  rolling_restart,
  /// A balancing has moved `count` of `total` partitions.
  balancing,
  /// The last known leader of `partitions` was elected.
  last_known_leader,
  /// The leaders of `partitions` were elected uncleanly.
  unclean_elections,
  /// The records that `partitions` lost were not sent with acks=all.
  lost_without_acks_all,
  /// The high watermarks of `partitions` wait for `brokers`.
  commits_wait,
  /// `count` acknowledged records exist on only one of `brokers`.
  sole_copies,
  /// These three have `partitions`. The last two also have `brokers`, and `count` replicas.
  new_leaders,
  left_isr,
  joined_isr,
  /// `event` reports the election of a controller.
  new_controller,
  /// `brokers` still act as the leaders of `partitions`.
  stale_leaders,
  /// Only the controllers in the racks in `names` reach a majority.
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
  /// As `slow_writes`, for a latency below one second.
  higher_latency,
  /// A stall of up to `duration` has ended. Unless everything stopped, the share is `count` of `total` partitions or clients.
  writes_resumed,
  reads_resumed,
  /// No producer has stalled since the leaders began to move.
  uninterrupted,
  /// `totals` are the losses and duplicates of the whole run.
  totals,
  /// Preferred leaders could be elected. If `count` is 1, they wait for the controller's periodic check.
  preferred_check,
  /// These two have `partitions`.
  under_replicated,
  unknown_state,
  /// Every replica of the `total` user partitions is in sync. `count` internal partitions lack a replica.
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
    {ClaimKind::rolling_restart, "rolling_restart", Place::own_headline, Mood::notice},
    {ClaimKind::balancing, "balancing", Place::own_headline, Mood::notice},
    {ClaimKind::last_known_leader, "last_known_leader", Place::line, Mood::notice},
    {ClaimKind::unclean_elections, "unclean_elections", Place::either, Mood::notice},
    {ClaimKind::lost_without_acks_all, "lost_without_acks_all", Place::line, Mood::notice},
    {ClaimKind::commits_wait, "commits_wait", Place::either, Mood::notice},
    {ClaimKind::sole_copies, "sole_copies", Place::line, Mood::notice},
    {ClaimKind::new_leaders, "new_leaders", Place::headline, Mood::notice},
    {ClaimKind::left_isr, "left_isr", Place::headline, Mood::notice},
    {ClaimKind::joined_isr, "joined_isr", Place::headline, Mood::notice},
    {ClaimKind::new_controller, "new_controller", Place::either, Mood::notice},
    {ClaimKind::stale_leaders, "stale_leaders", Place::line, Mood::notice},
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

struct Claim {
  ClaimKind kind = ClaimKind::action;
  /// These four are sorted.
  std::vector<ClientIndex> clients;
  std::vector<TopicPartition> partitions;
  std::vector<BrokerId> brokers;
  /// The first causes, which are mostly the user's actions. It is empty if they are not known.
  std::vector<EventSeq> causes;
  /// The event that **Why?** explains, or 0.
  EventSeq event{0};
  std::int64_t count = 0;
  /// It is 0 if the claim has no share.
  std::int64_t total = 0;
  /// The share counts clients, and not partitions.
  bool counts_clients = false;
  Duration duration;
  api::Obstacle obstacle;
  std::vector<std::string> names;
  DeliveryTotals totals;
};

using Claims = std::vector<Claim>;

}  // namespace hw::explain
