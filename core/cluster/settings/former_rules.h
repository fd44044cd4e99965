// What released versions of Highwater did before a rule was corrected. A saved session replays under the rules of its release, so a
// correction never deletes the former behaviour: it moves behind `preset.has(FormerRule::x)`. Constant data; any thread.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <string_view>

#include "core/cluster/settings/rules.h"

namespace hw {

enum class FormerRule : int {  // NOLINT(performance-enum-size): the list grows with each release, and is never stored.
  throttle_per_second,
  request_of_old_session,
  share_start_moves_back,
  negative_share_epochs,
  early_retention_check,
  commit_on_revocation,
  free_empty_responses,
  default_throttle_rate,
  follower_rejects_consumer,
  whole_subscription,
  concurrent_requests,
  registration_within_session,
  shutdown_without_leaders,
  short_shutdown_limit,
  cancellation_by_isr,
  placement_without_racks,
  writes_during_isr_update,
  lag_outlasts_fault,
  no_fetch_before_registration,
  refused_vote_resets_timer,
  retried_join_adds_member,
  settings_per_batch,
  ignored_client_settings,
  eager_high_watermark,
  no_backoff_after_timeout,
  shared_settings,
  fetches_while_stopping,
  isr_in_joining_order,
  unclean_setting_waits,
  unlimited_socket_buffer,
  immortal_connections,
  client_fault_replaces_link,
  uniform_backoff,
  unsplit_batches,
  metadata_from_any_broker,
  sticky_by_value_size,
  linger_per_partition,
  nonblocking_send,
  latest_ignores_isolation,
  positions_without_coordinator,
  assignment_without_racks,
  no_flush,
  close_discards_requests,
  metadata_at_resume,
  date_expires_offsets,
  coordinator_by_bytes,
  share_key_with_member,
  untrimmed_rack,
  repacked_size,
  total_loss_delivers,
  share_fetch_drops_records,
  count
};

struct FormerRuleRow {
  FormerRule rule;
  std::string_view name;
  /// The first release without it, one of kReleases.
  std::string_view ended;
};

/// Oldest first. The last is this release. A patch release corrects no rule.
inline constexpr auto kReleases = std::to_array<std::string_view>({"0.1", "0.2", "0.3", "0.4", "0.5", "0.6", "0.7"});

/// In the order of FormerRule, oldest first. Each comment says what the releases before `ended` did. tests/released has a session
/// for each rule, which the last of those releases saved.
inline constexpr auto kFormerRules = std::to_array<FormerRuleRow>({
    // A replication throttle applies only on the leader, which forgets each second what it has sent.
    {FormerRule::throttle_per_second, "throttle-per-second", "0.2"},
    // With ZooKeeper, a restarted broker accepts a delayed controller request that predates its session.
    {FormerRule::request_of_old_session, "request-of-old-session", "0.2"},
    // A late write of share group state moves the start offset back.
    {FormerRule::share_start_moves_back, "share-start-moves-back", "0.2"},
    // The share coordinator accepts negative epochs.
    {FormerRule::negative_share_epochs, "negative-share-epochs", "0.2"},
    // A new cluster checks retention without waiting for log.initial.task.delay.ms.
    {FormerRule::early_retention_check, "early-retention-check", "0.3"},
    // A cooperative consumer commits when a partition is revoked.
    {FormerRule::commit_on_revocation, "commit-on-revocation", "0.3"},
    // Empty fetch responses do not count toward a leader's replication throttle.
    {FormerRule::free_empty_responses, "free-empty-responses", "0.3"},
    // A cluster-wide throttle rate applies before Kafka 3.9 too.
    {FormerRule::default_throttle_rate, "default-throttle-rate", "0.3"},
    // A follower rejects the fetch of a simulated consumer in its rack.
    {FormerRule::follower_rejects_consumer, "follower-rejects-consumer", "0.3"},
    // OffsetDelete fails if a member's subscription is shorter than its version says.
    {FormerRule::whole_subscription, "whole-subscription", "0.3"},
    // A broker handles all in-flight requests of a simulated producer at once.
    {FormerRule::concurrent_requests, "concurrent-requests", "0.4"},
    // After a clean stop, a broker registers again before its previous session ends.
    {FormerRule::registration_within_session, "registration-within-session", "0.4"},
    // A broker that leads no partition waits for a controlled shutdown.
    {FormerRule::shutdown_without_leaders, "shutdown-without-leaders", "0.4"},
    // With KRaft, a controlled shutdown times out after 30 s instead of 5 minutes.
    {FormerRule::short_shutdown_limit, "short-shutdown-limit", "0.4"},
    // Cancelling a reassignment ignores unclean.leader.election.enable, and succeeds if the ISR is empty.
    {FormerRule::cancellation_by_isr, "cancellation-by-isr", "0.4"},
    // With ZooKeeper, replica placement ignores racks.
    {FormerRule::placement_without_racks, "placement-without-racks", "0.4"},
    // Before Kafka 2.7, a leader accepts records while it waits to write the ISR to ZooKeeper.
    {FormerRule::writes_during_isr_update, "writes-during-isr-update", "0.4"},
    // When a broker's lag is lowered, a fetch response that is already delayed keeps its whole delay.
    {FormerRule::lag_outlasts_fault, "lag-outlasts-fault", "0.4"},
    // With KRaft, a restarted broker does not replicate while it waits for its previous session to end.
    {FormerRule::no_fetch_before_registration, "no-fetch-before-registration", "0.4"},
    // A controller that refuses a vote restarts its election timer, and timers never drift, so candidates can prevent every
    // election.
    {FormerRule::refused_vote_resets_timer, "refused-vote-resets-timer", "0.4"},
    // A simulated consumer that repeats its first JoinGroup request becomes a second member.
    {FormerRule::retried_join_adds_member, "retried-join-adds-member", "0.4"},
    // After `producer set`, queued records and retries keep their previous settings, including acks.
    {FormerRule::settings_per_batch, "settings-per-batch", "0.5"},
    // `producer set` and `consumer set` accept changes that have no effect.
    {FormerRule::ignored_client_settings, "ignored-client-settings", "0.5"},
    // A change of settings, or a fetch without progress, advances the high watermark.
    {FormerRule::eager_high_watermark, "eager-high-watermark", "0.5"},
    // A follower whose fetch timed out does not wait for replica.fetch.backoff.ms.
    {FormerRule::no_backoff_after_timeout, "no-backoff-after-timeout", "0.5"},
    // A changed setting applies to all brokers at once, and a leader that has not received the change requires a full ISR.
    {FormerRule::shared_settings, "shared-settings", "0.5"},
    // A broker in controlled shutdown keeps fetching after it has left the ISR.
    {FormerRule::fetches_while_stopping, "fetches-while-stopping", "0.5"},
    // From Kafka 4.2, a leader that changes an ISR still keeps the order of its members.
    {FormerRule::isr_in_joining_order, "isr-in-joining-order", "0.5"},
    // In Kafka 2.8, enabling unclean elections does not elect a leader until a periodic check.
    {FormerRule::unclean_setting_waits, "unclean-setting-waits", "0.5"},
    // A producer with acks=0 keeps writing to a broker that does not read.
    {FormerRule::unlimited_socket_buffer, "unlimited-socket-buffer", "0.5"},
    // A cut link delivers every request when it heals, even if its connection has ended.
    {FormerRule::immortal_connections, "immortal-connections", "0.5"},
    // A fault that names a client before it starts replaces the other faults of its link, including an isolation.
    {FormerRule::client_fault_replaces_link, "client-fault-replaces-link", "0.5"},
    // Clients of every version back off exponentially, and retry.backoff.ms can exceed retry.backoff.max.ms.
    {FormerRule::uniform_backoff, "uniform-backoff", "0.5"},
    // A producer fails a batch that is too large, and does not split it.
    {FormerRule::unsplit_batches, "unsplit-batches", "0.5"},
    // A client asks fenced brokers and full connections for metadata, and ignores the leader in an error response.
    {FormerRule::metadata_from_any_broker, "metadata-from-any-broker", "0.5"},
    // The partitioner counts only the bytes of values, and does not avoid slow brokers.
    {FormerRule::sticky_by_value_size, "sticky-by-value-size", "0.5"},
    // A batch waits for linger.ms although a request leaves for its broker.
    {FormerRule::linger_per_partition, "linger-per-partition", "0.5"},
    // While send() blocks, later records time out too.
    {FormerRule::nonblocking_send, "nonblocking-send", "0.5"},
    // A read_committed consumer starts at the high watermark, within an open transaction.
    {FormerRule::latest_ignores_isolation, "latest-ignores-isolation", "0.5"},
    // A consumer without a coordinator still validates and resets its positions.
    {FormerRule::positions_without_coordinator, "positions-without-coordinator", "0.5"},
    // The range assignor ignores client.rack.
    {FormerRule::assignment_without_racks, "assignment-without-racks", "0.5"},
    // A power loss ignores flush.messages.
    {FormerRule::no_flush, "no-flush", "0.5"},
    // A broker reads no further request from a connection that a simulated producer has closed.
    {FormerRule::close_discards_requests, "close-discards-requests", "0.5"},
    // A resumed KRaft broker learns at once that it no longer leads.
    {FormerRule::metadata_at_resume, "metadata-at-resume", "0.5"},
    // Committed offsets expire when the cluster's date jumps to today.
    {FormerRule::date_expires_offsets, "date-expires-offsets", "0.5"},
    // The UTF-8 bytes of a group id or transactional id choose its coordinator.
    {FormerRule::coordinator_by_bytes, "coordinator-by-bytes", "0.5"},
    // The key of a share group's partition list is two bytes longer than that of its tombstone.
    {FormerRule::share_key_with_member, "share-key-with-member", "0.5"},
    // A consumer's client.rack keeps the spaces around it.
    {FormerRule::untrimmed_rack, "untrimmed-rack", "0.5"},
    // After compaction, a compressed batch has the size that the installed version of its codec gives it.
    {FormerRule::repacked_size, "repacked-size", "0.6"},
    // A link that loses every packet still delivers each message, after six retransmissions.
    {FormerRule::total_loss_delivers, "total-loss-delivers", "0.7"},
    // A ShareFetch that opens several partitions acquires records that its response omits, so their locks expire.
    {FormerRule::share_fetch_drops_records, "share-fetch-drops-records", "0.7"},
});

static_assert(
    [] {
      for (std::size_t i = 0; i < kFormerRules.size(); ++i) {
        if (kFormerRules.at(i).rule != static_cast<FormerRule>(i)) return false;
      }
      return kFormerRules.size() == static_cast<std::size_t>(FormerRule::count);
    }(),
    "each former rule has its row");
static_assert(std::string_view(HIGHWATER_VERSION).starts_with(kReleases.back()), "a new release is added to kReleases");

/// Whether a run under the rules of `release` has that rule. It is false for a text that is not one of kReleases.
constexpr bool has_former_rule(std::string_view release, const FormerRuleRow& row) {
  return std::ranges::find(kReleases, release) < std::ranges::find(kReleases, row.ended);
}

/// Whether a later release corrected a rule of `release`.
constexpr bool has_former_rules(std::string_view release) { return has_former_rule(release, kFormerRules.back()); }

}  // namespace hw
