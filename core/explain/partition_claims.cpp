#include "core/explain/partition_claims.h"

#include <map>

#include "core/api/snapshot_lookup.h"
#include "core/api/source.h"
#include "core/base/search.h"
#include "core/explain/elections.h"
#include "core/explain/outlook.h"
#include "core/explain/racks.h"
#include "core/explain/replica_status.h"

namespace hw::explain {
namespace {

/// A follower whose fetches are delayed by less than the lag limit counts as lagging in some moments only.
bool lags_steadily(const api::ReplicaView& replica) {
  const Duration delay = replica.replication.delay;
  return !replica.leader && is_awaited(replica) && (delay.us == 0 || delay >= kLagLimit);
}

bool delays_reassignment(const api::PartitionView& partition, const api::ReplicaView& replica) {
  // A reassignment that only removes replicas waits until those that remain are in sync.
  return !replica.in_isr && !replica.removing && (replica.adding || (partition.adding.empty() && !partition.removing.empty()));
}

/// Visits each partition once, and gathers the claims that it supports.
class PartitionSurvey {
 public:
  explicit PartitionSurvey(const ClaimEvidence& evidence) : evidence_(evidence), snapshot_(evidence.snapshot) {
    for (const api::Coming* event : expected_events(snapshot_))
      shrinking_.insert(event->out_of_isr.begin(), event->out_of_isr.end());
    api::for_each_user_partition(snapshot_, [this](const api::TopicView& topic, const api::PartitionView& partition) {
      ++partitions_;
      visit_status(topic, partition);
      for (const api::ReplicaView& replica : partition.replicas) visit_replica(partition, replica);
      if (partition.replicas.size() > partition.adding.size() + 1 && partition.acked_on_leader_only > 0)
        visit_sole_copies(partition);
    });
  }

  void add_to(Claims& claims) {
    if (!has_overdue_copy_ || has_uncounted_copy_) found_.erase(ClaimKind::sole_copies);
    const bool is_healthy = found_.empty() && !has_slow_member_;
    for (auto& [kind, claim] : found_) {
      claim.kind = kind;
      sort_unique(claim.partitions);
      sort_unique(claim.brokers);
      claim.causes = causes_of(claim);
      claims.push_back(std::move(claim));
    }
    if (is_healthy && (!snapshot_.source || snapshot_.source->trouble.empty())) claims.push_back(in_sync());
  }

 private:
  Claim& note(ClaimKind kind, const api::PartitionView& partition, BrokerId broker = kNoBroker) {
    Claim& claim = found_[kind];
    claim.partitions.push_back(partition.id);
    if (broker != kNoBroker) claim.brokers.push_back(broker);
    return claim;
  }

  void visit_status(const api::TopicView& topic, const api::PartitionView& partition) {
    const PartitionStatus status = status_of(partition);
    if (partition.under_replicated) note(ClaimKind::under_replicated, partition);
    if (status == PartitionStatus::unknown) note(ClaimKind::unknown_state, partition);
    if (status == PartitionStatus::under_min_isr) note(ClaimKind::under_min_isr, partition);
    if (status == PartitionStatus::unreachable_leader) note(ClaimKind::unreachable_leaders, partition, partition.leader);
    if (status != PartitionStatus::offline) return;
    note(ClaimKind::offline, partition);
    // With unclean elections, any replica that returns is elected.
    if (topic.unclean_enabled || lacks_controller(snapshot_)) return;
    const AwaitedBrokers awaited = awaited_brokers(partition, snapshot_);
    for (const auto* brokers : {&awaited.clean, &awaited.unclean})
      for (const BrokerId broker : *brokers) note(ClaimKind::awaited_brokers, partition, broker);
    const bool has_no_candidate = partition.isr.empty() && partition.elr.empty() && partition.last_known_elr.empty();
    if (has_no_candidate && snapshot_.elr && api::has(snapshot_, api::Capability::internals))
      note(ClaimKind::none_eligible, partition);
  }

  void visit_replica(const api::PartitionView& partition, const api::ReplicaView& replica) {
    // Records that only a former leader has count as lost once the new leader runs, and until then as nothing.
    if (replica.divergent_from.v >= 0 && status_of(partition) >= PartitionStatus::unreachable_leader) has_uncounted_copy_ = true;
    if (replica.stale_leader) note(ClaimKind::stale_leaders, partition, replica.broker);
    if (replica.role_known && delays_reassignment(partition, replica))
      note(ClaimKind::reassignment_waits, partition, replica.broker);
    if (replica.leader || (!is_awaited(replica) && (!replica.in_isr || replica.replication.delay.us == 0))) return;
    has_slow_member_ = true;
    const api::ReplicaView* leader = api::replica_in(partition, partition.leader);
    if (leader == nullptr || !leader->online) return;
    if (lags_steadily(replica) && replica.behind > 0 && leader->hw < leader->leo)
      note(ClaimKind::commits_wait, partition, replica.broker);
    if (replica.in_isr && replica.online && replica.behind == 0 && replica.replication.delay > snapshot_.lag_time_max &&
        leader->hw == leader->leo && !shrinking_.contains(partition.id))
      note(ClaimKind::caught_up_despite_lag, partition, replica.broker);
  }

  void visit_sole_copies(const api::PartitionView& partition) {
    const auto holder = std::ranges::find(partition.replicas, 0, &api::ReplicaView::behind);
    if (holder == partition.replicas.end()) return;
    sole_copies_ += partition.acked_on_leader_only;
    note(ClaimKind::sole_copies, partition, holder->broker).facts = claim::Records{sole_copies_};
    // A healthy follower has each record a few milliseconds later, which alone is not worth a sentence.
    const auto fetches_soon = [](const api::ReplicaView& replica) {
      return replica.status() == api::ReplicaStatus::in_sync && replica.replication.fault == api::ReplicaFault::none;
    };
    has_overdue_copy_ = has_overdue_copy_ || !holder->online || none_of(partition.replicas, fetches_soon);
  }

  std::vector<EventSeq> causes_of(const Claim& claim) const {
    using enum api::StallReason;
    switch (claim.kind) {
      case ClaimKind::offline:
      case ClaimKind::awaited_brokers:
      case ClaimKind::none_eligible:
        return evidence_.faults_of(no_leader, claim.partitions);
      case ClaimKind::unreachable_leaders:
        return evidence_.faults_of(dead_leader, claim.partitions);
      case ClaimKind::under_min_isr:
        return evidence_.faults_of(min_isr, claim.partitions);
      case ClaimKind::under_replicated:
        return without_settings(evidence_.faults_of(min_isr, claim.partitions));
      case ClaimKind::commits_wait:
      case ClaimKind::caught_up_despite_lag:
        return evidence_.faults_of(follower, claim.partitions);
      case ClaimKind::sole_copies:
        return faults_of_followers(claim);
      case ClaimKind::stale_leaders:
        return evidence_.faults_of(stale_leader, claim.partitions);
      case ClaimKind::reassignment_waits:
        return reassignments();
      default:
        return {};
    }
  }

  std::vector<EventSeq> without_settings(std::vector<EventSeq> causes) const {
    std::erase_if(causes, [this](EventSeq seq) { return evidence_.find(seq)->reason == EventReason::min_isr_changed; });
    return causes;
  }

  /// A follower can be slow in the ISR, or out of it.
  std::vector<EventSeq> faults_of_followers(const Claim& claim) const {
    std::vector<EventSeq> causes = without_settings(evidence_.faults_of(api::StallReason::min_isr, claim.partitions));
    for (const EventSeq cause : evidence_.faults_of(api::StallReason::follower, claim.partitions)) causes.push_back(cause);
    sort_unique(causes);
    return causes;
  }

  std::vector<EventSeq> reassignments() const {
    std::vector<EventSeq> causes;
    for (const Event* root : evidence_.chain.roots)
      if (root->kind == EventKind::reassignment) causes.push_back(root->seq);
    return causes;
  }

  Claim in_sync() const {
    const auto is_troubled = [](const auto& partition) {
      return status_of(*partition) >= PartitionStatus::under_replicated || any_of(partition->replicas, is_awaited);
    };
    const bool has_internal_trouble =
        any_of(snapshot_.topics, [&](const auto& topic) { return topic->internal && any_of(topic->partitions, is_troubled); });
    return {ClaimKind::in_sync, claim::InSync{partitions_, has_internal_trouble}};
  }

  const ClaimEvidence& evidence_;
  const api::Snapshot& snapshot_;
  std::set<TopicPartition> shrinking_;
  std::map<ClaimKind, Claim> found_;
  std::int64_t partitions_ = 0;
  std::int64_t sole_copies_ = 0;
  bool has_slow_member_ = false;
  bool has_overdue_copy_ = false;
  bool has_uncounted_copy_ = false;
};

void add_quorum_claims(const ClaimEvidence& evidence, Claims& claims) {
  const api::Snapshot& snapshot = evidence.snapshot;
  if (lacks_controller(snapshot)) {
    // The first election of a new cluster has no cause, and is no news.
    if (std::vector<EventSeq> causes = evidence.faults_of(api::StallReason::quorum, {}); !causes.empty())
      claims.push_back({.kind = ClaimKind::no_controller, .causes = std::move(causes)});
    return;
  }
  Claim side{ClaimKind::quorum_side, claim::Racks{quorum_side_of(snapshot)}};
  if (side.as<claim::Racks>().names.empty()) return;
  for (const api::LinkView& link : snapshot.links)
    if ((link.cut || link.is_total_loss) && (link.from.kind == NodeKind::controller || link.from.kind == NodeKind::broker))
      side.causes.push_back(link.event);
  side.causes = evidence.roots_of(std::move(side.causes));
  claims.push_back(std::move(side));
}

void add_registration(const ClaimEvidence& evidence, Claims& claims) {
  Claim claim{ClaimKind::registration};
  for (const auto& broker : evidence.snapshot.brokers)
    if (broker->previous_session_ends) claim.brokers.push_back(broker->id);
  for (const Event* action : evidence.recent.actions)
    if (is_among(claim.brokers, action->broker) || action->broker == kNoBroker) claim.causes.push_back(action->seq);
  if (!claim.brokers.empty()) claims.push_back(std::move(claim));
}

void add_operations(const api::Snapshot& snapshot, Claims& claims) {
  if (const std::optional<api::OperationView>& restart = snapshot.rolling_restart) {
    claims.push_back({ClaimKind::rolling_restart, claim::Progress{restart->done, restart->total}});
    if (restart->broker != kNoBroker) claims.back().brokers = {restart->broker};
  }
  if (const std::optional<api::OperationView>& balancing = snapshot.balancing)
    claims.push_back({ClaimKind::balancing, claim::Progress{balancing->done, balancing->total}});
}

}  // namespace

void add_partition_claims(const ClaimEvidence& evidence, const std::optional<PendingElection>& election, Claims& claims) {
  PartitionSurvey(evidence).add_to(claims);
  add_quorum_claims(evidence, claims);
  add_registration(evidence, claims);
  add_operations(evidence.snapshot, claims);
  if (!election) return;
  if (election->kind == cmd::ElectionKind::preferred) {
    // After a restart, the question is why the broker leads nothing.
    if (evidence.chain.latest(EventKind::isr_expanded) != nullptr)
      claims.push_back({.kind = ClaimKind::preferred_check,
                        .facts = claim::PreferredElection{election->check.has_value()},
                        .causes = evidence.chain_roots()});
  } else if (const Claim* offline = first_where(claims, [](const Claim& claim) { return claim.kind == ClaimKind::offline; })) {
    claims.push_back(Claim{.kind = ClaimKind::unclean_check, .causes = offline->causes});
  }
}

}  // namespace hw::explain
