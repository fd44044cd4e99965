#include "core/explain/sure_causes.h"

#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <set>
#include <utility>

#include "core/api/snapshot_lookup.h"
#include "core/api/source.h"
#include "core/base/search.h"

namespace hw::explain {
namespace {

/// Whether they hold depends on the moment and on the whole cluster, so any other fault may have a part in them.
constexpr std::array kFragile{ClaimKind::old_leader,
                              ClaimKind::error,
                              ClaimKind::late_reads,
                              ClaimKind::sole_copies,
                              ClaimKind::caught_up_despite_lag,
                              ClaimKind::writes_resumed,
                              ClaimKind::reads_resumed,
                              ClaimKind::slow_writes,
                              ClaimKind::higher_latency,
                              ClaimKind::failed,
                              ClaimKind::flapping};

bool is_outage(const Event& event) { return event.kind == EventKind::broker_state && is_harmful_action(event); }
bool sets_min_isr(const Event& event) { return event.reason == EventReason::min_isr_changed; }

bool reports_no_harm(const Claim& claim) {
  const auto* totals = std::get_if<DeliveryTotals>(&claim.facts);
  return totals != nullptr && *totals == DeliveryTotals{.is_complete = totals->is_complete};
}

/// Whether both cut or slow the same link in the same way.
bool repeats(const Event& one, const Event& other) {
  const auto* first = one.knows<fact::Link>();
  const auto* second = other.knows<fact::Link>();
  return first != nullptr && second != nullptr && one.title == other.title &&
         std::minmax(first->from, first->to) == std::minmax(second->from, second->to);
}

// Without any other fault, a session ends and a lagging follower leaves the ISR within about this time.
constexpr Duration kLongestUsualWait = secs(44);

class CauseCheck {
 public:
  CauseCheck(Situation& now, const ClaimEvidence& evidence) : now_(now), evidence_(evidence), lead_(now.claims.front()) {}

  bool shows(ClaimKind kind) const {
    return (now_.headline && now_.headline->kind == kind) || std::ranges::count(now_.line, kind, &Claim::kind) > 0;
  }

  void check() {
    drop_hidden_faults();
    drop_young_faults();
    std::vector<EventSeq> named;
    named.reserve(now_.causes.size());
    for (const NamedCause& cause : now_.causes) named.push_back(cause.event->seq);
    others_ = evidence_.other_faults(named);
    const bool has_other_member = any_of(evidence_.actions(), [&named](const Event* action) {
      return action->client.consumer.v >= 0 && !is_among(named, action->seq);
    });
    const bool had_stall = shows_past_stall();
    // Nobody blames a repair for the stall that it ended, and a leader's crash stalls its writes whatever else has happened.
    const bool follows_repair = lead_.kind == ClaimKind::action && !is_any_named(is_harmful_action);
    const bool keeps_stall = follows_repair || (shows(ClaimKind::new_leaders) && names_only_crashes());
    std::erase_if(now_.line, [&](const Claim& claim) {
      if (keeps_stall && claim.kind == ClaimKind::writes_resumed) return false;
      const bool is_of_readers =
          claim.kind == ClaimKind::reads_resumed || claim.kind == ClaimKind::late_reads || claim.kind == ClaimKind::old_leader;
      return claim.kind != lead_.kind && is_among(kFragile, claim.kind) &&
             (!others_.empty() || (has_other_member && is_of_readers) ||
              (claim.kind == ClaimKind::sole_copies && has_other_min_isr()));
    });
    // Without the stall, "Nothing was lost" would say that all went well.
    if (had_stall && !shows_past_stall()) std::erase_if(now_.line, reports_no_harm);
    if (now_.causes.empty()) return;
    // Min ISR takes no partition offline, but it would read as the cause of the headline.
    const bool would_mislead =
        now_.headline && now_.headline->kind == ClaimKind::offline && is_any_named(sets_min_isr) && shows(ClaimKind::stalled);
    if (would_mislead || omits_an_outage(named) || may_have_needless_cause() || may_lack_a_setting(has_other_member) ||
        any_of(others_, [this](const Event* other) { return may_need(*other); }))
      now_.causes.clear();
  }

 private:
  bool shows_past_stall() const { return shows(ClaimKind::writes_resumed) || shows(ClaimKind::reads_resumed); }

  bool names_only_crashes() const {
    return all_of(now_.causes, [](const NamedCause& cause) {
      return cause.event->reason == EventReason::killed || cause.event->reason == EventReason::power_loss;
    });
  }

  Duration age_of(const Event& event) const { return evidence_.snapshot.now - event.time; }

  bool has_other_min_isr() const {
    return any_of(evidence_.actions(), [](const Event* action) { return sets_min_isr(*action); }) &&
           none_of(now_.causes, [](const NamedCause& cause) { return sets_min_isr(*cause.event); });
  }

  /// A broker that has been down for a session is out of every ISR, whatever else was wrong with it.
  void drop_hidden_faults() {
    constexpr Duration kOutOfIsr = secs(11);
    if (!shows(ClaimKind::under_min_isr) && (!shows(ClaimKind::under_replicated) || now_.headline)) return;
    const std::vector<NamedCause> all = now_.causes;
    for (const NamedCause& outage : all) {
      const api::BrokerView* broker = api::broker_in(evidence_.snapshot, outage.event->broker);
      if (!is_outage(*outage.event) || age_of(*outage.event) < kOutOfIsr || broker == nullptr ||
          broker->state == api::BrokerState::running)
        continue;
      std::erase_if(now_.causes, [&](const NamedCause& other) {
        return !is_outage(*other.event) && is_harmful_action(*other.event) && concerns(*other.event, broker->id);
      });
    }
  }

  /// A stall that an older fault began does not yet owe anything to a slow link of the last moments.
  void drop_young_faults() {
    constexpr Duration kTimeToTakeEffect = millis(3500);
    const auto is_young = [&](const NamedCause& cause) {
      return age_of(*cause.event) < kTimeToTakeEffect && is_harmful_action(*cause.event) && !is_outage(*cause.event);
    };
    const auto is_older_fault = [&](const NamedCause& cause) {
      return is_harmful_action(*cause.event) && !is_young(cause) &&
             (age_of(*cause.event) < secs(9) || shows(ClaimKind::under_min_isr));
    };
    if (lead_.kind == ClaimKind::stalled &&
        (shows(ClaimKind::commits_wait) || shows(ClaimKind::under_min_isr) || shows(ClaimKind::unreachable_leaders)) &&
        any_of(now_.causes, is_older_fault))
      std::erase_if(now_.causes, is_young);
  }

  bool is_any_named(const std::function<bool(const Event&)>& fits) const {
    return any_of(now_.causes, [&fits](const NamedCause& cause) { return fits(*cause.event); });
  }

  /// Cuts add up only if they all cut off the same node.
  bool has_unrelated_cuts() const {
    std::set<std::pair<NodeId, NodeId>> links;
    std::map<NodeId, std::size_t> ends;
    for (const NamedCause& cause : now_.causes) {
      const auto* link = cause.event->knows<fact::Link>();
      if (link == nullptr || !links.insert(std::minmax(link->from, link->to)).second) continue;
      ++ends[link->from];
      ++ends[link->to];
    }
    return links.size() > 1 && std::ranges::none_of(ends, [&links](const auto& end) { return end.second == links.size(); });
  }

  /// Whether one of two named faults may have been enough. The events do not say which.
  bool is_either_enough(const Event& one, const Event& other) const {
    const bool is_same_click = one.time == other.time && one.title == other.title;
    if (one.seq >= other.seq || is_same_click || !is_harmful_action(one) || !is_harmful_action(other)) return false;
    if (concerns(one, other.broker) || concerns(other, one.broker) || repeats(one, other)) return true;
    if (shows(ClaimKind::lost)) return is_outage(one) && !is_outage(other);
    if (shows(ClaimKind::unreachable_leaders) && is_outage(other) &&
        !is_among(now_.headline.value_or(lead_).brokers, other.broker) && age_of(other) < secs(3))
      return true;
    if (shows(ClaimKind::under_min_isr)) return is_far_under_min_isr();
    // One slow follower is enough to hold up the commits.
    return shows(ClaimKind::commits_wait) && !is_outage(other) &&
           (is_outage(one) ? age_of(one) > kLongestUsualWait && !shows(ClaimKind::stalled) : one.title != other.title);
  }

  bool may_have_needless_cause() const {
    return has_unrelated_cuts() || is_any_named([this](const Event& one) {
             return is_any_named([&](const Event& other) { return is_either_enough(one, other); });
           });
  }

  /// One failure fewer would have left a partition under min ISR too.
  bool is_far_under_min_isr() const {
    bool is_far = false;
    api::for_each_user_partition(evidence_.snapshot, [&is_far](const api::TopicView&, const api::PartitionView& partition) {
      is_far = is_far || (partition.under_min_isr && std::ssize(partition.isr) + 1 < partition.min_isr);
    });
    return is_far;
  }

  /// What a consumer reads also depends on the other members, and on min ISR.
  bool may_lack_a_setting(bool has_other_member) const {
    const Duration age = age_of(*now_.causes.back().event);
    // With a broker down, min ISR alone stalls nobody.
    const bool names_only_min_isr = !is_any_named(is_harmful_action) && is_any_named(sets_min_isr);
    if (lead_.kind == ClaimKind::stalled && names_only_min_isr &&
        any_of(others_, [](const Event* other) { return is_outage(*other); }))
      return true;
    if (shows(ClaimKind::writes_resumed) && names_only_min_isr && !others_.empty()) return true;
    // A failover has ended by now, so a min ISR that was lowered a moment ago may be what began the stall.
    const bool was_just_changed =
        any_of(evidence_.actions(), [this](const Event* action) { return sets_min_isr(*action) && age_of(*action) < secs(30); });
    if (lead_.kind == ClaimKind::stalled && was_just_changed && has_other_min_isr() && age > secs(11) &&
        is_outage(*now_.causes.back().event) && !shows(ClaimKind::offline))
      return true;
    const bool stalls_only_readers = lead_.kind == ClaimKind::stalled && lead_.clients.back().producer.v < 0;
    const bool only_reads_resumed = !now_.headline && shows(ClaimKind::reads_resumed) && !is_any_named(is_outage);
    if (has_other_member && (only_reads_resumed || (stalls_only_readers && age > secs(20)))) return true;
    return (lead_.kind == ClaimKind::sole_copies || (stalls_only_readers && age > kLongestUsualWait)) && has_other_min_isr();
  }

  bool has_replica_at(const Event& fault) const {
    return any_of(lead_.partitions, [&](TopicPartition id) {
      const api::PartitionView* partition = api::partition_in(evidence_.snapshot, id);
      return partition != nullptr &&
             any_of(partition->replicas, [&fault](const api::ReplicaView& replica) { return concerns(fault, replica.broker); });
    });
  }

  /// An election outside the ISR needs every replica that was ahead to have failed, also one that has returned since.
  bool omits_an_outage(const std::vector<EventSeq>& named) const {
    const bool is_unclean =
        shows(ClaimKind::last_known_leader) ||
        (shows(ClaimKind::lost) && std::ranges::count(now_.claims, ClaimKind::unclean_elections, &Claim::kind) > 0);
    return is_unclean && any_of(evidence_.actions(), [&](const Event* action) {
             return is_outage(*action) && !is_among(named, action->seq) &&
                    !is_any_named([action](const Event& other) { return is_outage(other) && other.broker == action->broker; });
           });
  }

  bool cuts_off_a_stale_leader(const Event& fault) const {
    return !is_outage(fault) && any_of(now_.line, [&fault](const Claim& claim) {
      return claim.kind == ClaimKind::stale_leaders &&
             any_of(claim.brokers, [&fault](BrokerId broker) { return concerns(fault, broker); });
    });
  }

  bool continues(const Event& named, const Event& fault) const {
    // A fault that was only changed may have done its work with its former value.
    if (named.title == fault.title && named.broker == fault.broker && !is_outage(named))
      return named.args == fault.args || repeats(named, fault) || age_of(named) < secs(15);
    if (!is_outage(named) || age_of(named) > secs(30) || !concerns(fault, named.broker)) return false;
    if (shows(ClaimKind::lost) || shows(ClaimKind::under_min_isr)) return true;
    return shows(ClaimKind::new_leaders) ? now_.causes.size() > 1 || age_of(named) < secs(9)
                                         : shows(ClaimKind::unreachable_leaders) && is_outage(fault) && age_of(fault) < secs(9);
  }

  /// Whether the effect may also have needed `other`, a fault that is not named.
  bool may_need(const Event& other) const {
    const Event& newest = *now_.causes.back().event;
    if (lead_.kind == ClaimKind::unowned) return newest.reason != EventReason::killed || age_of(newest) > kLongestUsualWait;
    if (cuts_off_a_stale_leader(other)) return true;
    const auto has_long_replaced = [&](const Event& named) {
      return named.title == cmd::LagBroker::fault.set && named.title == other.title && named.broker == other.broker &&
             named.seq > other.seq && age_of(named) > kLongestUsualWait;
    };
    if (is_any_named(has_long_replaced)) return false;
    // A lag delays a client by itself, wherever the leaders are.
    const bool is_delay =
        is_among(std::array{ClaimKind::slow_writes, ClaimKind::higher_latency, ClaimKind::late_reads}, lead_.kind);
    if (is_among(kFragile, lead_.kind) && !is_delay) return true;
    if (is_any_named([&](const Event& named) { return continues(named, other); })) return true;
    if (lead_.kind != ClaimKind::stalled || !has_replica_at(other)) return false;
    // A crash stalls nobody once its leaders have moved.
    if (shows(ClaimKind::new_leaders)) return names_only_crashes();
    // Whether a slow follower stalls a client depends on where the leaders are, and a cut follower soon leaves the ISR.
    return !is_any_named(is_outage) &&
           (newest.title == cmd::LagBroker::fault.set || (is_outage(other) && other.seq > newest.seq && age_of(newest) > secs(35)));
  }

  Situation& now_;
  const ClaimEvidence& evidence_;
  const Claim& lead_;
  std::vector<const Event*> others_;
};

}  // namespace

void name_causes(Situation& now, const ClaimEvidence& evidence, std::vector<EventSeq> causes) {
  CauseCheck check(now, evidence);
  const auto is_setting = [&evidence](EventSeq seq) { return evidence.find(seq) != nullptr && sets_min_isr(*evidence.find(seq)); };
  if (!all_of(causes, is_setting) && (check.shows(ClaimKind::stalled) || check.shows(ClaimKind::under_min_isr))) {
    // A change of min ISR is named exactly if the stall needs it, however old it is.
    std::erase_if(causes, is_setting);
    if (const EventSeq setting = evidence.needed_min_isr(); setting.v > 0 && !check.shows(ClaimKind::unreachable_leaders))
      causes.push_back(setting);
    sort_unique(causes);
  }
  now.causes = evidence.named(causes);
  if ((now.headline || !now.line.empty()) && api::has(evidence.snapshot, api::Capability::internals)) check.check();
}

}  // namespace hw::explain
