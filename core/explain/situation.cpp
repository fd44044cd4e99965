#include "core/explain/situation.h"

#include <algorithm>
#include <array>

#include "core/api/source.h"
#include "core/base/search.h"
#include "core/base/sort.h"
#include "core/explain/change_claims.h"
#include "core/explain/client_claims.h"
#include "core/explain/partition_claims.h"
#include "core/explain/sure_causes.h"

namespace hw::explain {
namespace {

constexpr std::size_t kClaimsInLine = 2;
constexpr std::array kReassuring{ClaimKind::uninterrupted, ClaimKind::totals};

bool belong_together(const Claim& a, const Claim& b) {
  return overlap(a.causes, b.causes) && (a.partitions.empty() || b.partitions.empty() || overlap(a.partitions, b.partitions));
}

bool has_claim(const Claims& claims, std::initializer_list<ClaimKind> kinds) {
  return any_of(claims, [kinds](const Claim& claim) { return is_among(kinds, claim.kind); });
}

/// Whether the cluster is in a state that refuses writes, whatever the caption is about.
bool has_outage(const Claims& claims) {
  using enum ClaimKind;
  return has_claim(claims, {offline, unreachable_leaders, under_min_isr});
}

class Selection {
 public:
  explicit Selection(Situation& now) : now_(now), lead_(now.claims.front()), causes_(lead_.causes) {
    const Place place = row_of(lead_.kind).place;
    if (place == Place::line) now_.line.push_back(lead_);
    if (place != Place::line && place != Place::none) now_.headline = lead_;
    for (const Claim& claim : now_.claims)
      if (&claim != &lead_ && !now_.headline && fits(claim, Place::headline)) now_.headline = taken(claim);
    for (const Claim& claim : now_.claims)
      if (&claim != &lead_ && now_.line.size() < kClaimsInLine && fits_line(claim)) now_.line.push_back(taken(claim));
    if (place == Place::own_headline) causes_.clear();
  }

  const std::vector<EventSeq>& causes() const { return causes_; }

 private:
  bool fits(const Claim& claim, Place place) const {
    // Its count would be a second figure for the queues that the line counts.
    if (claim.kind == ClaimKind::commits_wait && lead_.kind == ClaimKind::stalled && lead_.as<claim::Stall>().waiting) return false;
    return (row_of(claim.kind).place == place || row_of(claim.kind).place == Place::either) && belong_together(lead_, claim);
  }

  bool fits_line(const Claim& claim) const {
    if (!fits(claim, Place::line) || has_claim(now_.line, {claim.kind})) return false;
    if (now_.headline && (now_.headline->kind == claim.kind || !overlap(now_.headline->causes, claim.causes))) return false;
    // A client's trouble would read as the effect of the partitions in the headline.
    if (now_.headline && !claim.clients.empty() && !belong_together(*now_.headline, claim)) return false;
    // A calm claim must not play down an outage or a client's trouble.
    if (is_among(kReassuring, claim.kind) && has_outage(now_.claims)) return false;
    if (row_of(claim.kind).mood == Mood::calm) return lead_.clients.empty() && lead_.kind != ClaimKind::unowned;
    // The headline's brokers are the ones that the commits wait for.
    if (claim.kind == ClaimKind::commits_wait && shown_first().kind == ClaimKind::unreachable_leaders &&
        std::ranges::includes(shown_first().brokers, claim.brokers))
      return false;
    // It says less than a worse status of the same partitions.
    if (claim.kind == ClaimKind::under_replicated && (!now_.line.empty() || row_of(shown_first().kind).mood == Mood::alarm))
      return false;
    // The last claim is dropped first where the words do not suffice, so it must not add a cause to the headline.
    return now_.line.empty() || std::ranges::includes(causes_, claim.causes);
  }

  const Claim& shown_first() const { return now_.headline ? *now_.headline : lead_; }

  /// The caption names every cause of the trouble that it mentions.
  const Claim& taken(const Claim& claim) {
    if (row_of(claim.kind).mood == Mood::calm) return claim;
    causes_.insert(causes_.end(), claim.causes.begin(), claim.causes.end());
    sort_unique(causes_);
    return claim;
  }

  Situation& now_;
  const Claim& lead_;
  std::vector<EventSeq> causes_;
};

/// The newest event that made one of the claim's partitions offline, or shrank its ISR.
EventSeq event_of_state(const Claim& claim, const ClaimEvidence& evidence) {
  const EventKind kind = claim.kind == ClaimKind::offline ? EventKind::leader_none : EventKind::isr_shrunk;
  const Event* event = evidence.recent.latest(
      [&](const Event& each) { return each.kind == kind && std::ranges::binary_search(claim.partitions, each.partition); });
  return event != nullptr ? event->seq : claim.causes.empty() ? EventSeq{0} : claim.causes.back();
}

void choose_subject(Situation& now, const ClaimEvidence& evidence) {
  const Claim& lead = now.claims.front();
  const bool tells_loss = now.headline && now.headline->kind == ClaimKind::lost;
  // The last error of a consumer that reads again is usually about its coordinator, and not about the headline.
  const bool is_over = now.headline && lead.kind == ClaimKind::reads_resumed;
  if (!lead.clients.empty() && !tells_loss && !is_over) {
    // A consumer often stalls because the producer does.
    const ClientIndex* producer = first_where(lead.clients, [](ClientIndex client) { return client.producer.v >= 0; });
    now.client = producer != nullptr ? *producer : lead.clients.front();
    return;
  }
  const Claim& claim = now.headline ? *now.headline : lead;
  now.event = claim.event;
  if (now.event.v == 0 && row_of(claim.kind).mood > Mood::calm) now.event = event_of_state(claim, evidence);
}

/// These say what has happened, and not what is the case.
constexpr std::array kNews{ClaimKind::lost,
                           ClaimKind::truncated,
                           ClaimKind::moved_partitions,
                           ClaimKind::last_known_leader,
                           ClaimKind::unclean_elections,
                           ClaimKind::lost_without_acks_all,
                           ClaimKind::new_leaders,
                           ClaimKind::left_isr,
                           ClaimKind::joined_isr,
                           ClaimKind::new_controller,
                           ClaimKind::action,
                           ClaimKind::writes_resumed,
                           ClaimKind::reads_resumed,
                           ClaimKind::uninterrupted,
                           ClaimKind::totals};

/// The damage stays beside the caption, and the timeline keeps the rest.
bool is_old_news(const ClaimEvidence& evidence) {
  constexpr Duration kNewsLifetime = secs(120);
  const Event* newest = evidence.recent.latest([](const Event& event) {
    return event.outside || changes_partition(event) || event.kind == EventKind::truncated ||
           event.kind == EventKind::group_rebalance || event.kind == EventKind::controller || event.kind == EventKind::operation;
  });
  return api::has(evidence.snapshot, api::Capability::simulation_commands) && newest != nullptr &&
         evidence.snapshot.now - newest->time > kNewsLifetime;
}

Mood mood_of(const Claim& claim, const ClaimEvidence& evidence) {
  // To an application, a wait of this length is an outage, although some records get through.
  constexpr Duration kAlarmingWait = secs(10);
  if (const auto* wait = std::get_if<claim::Latency>(&claim.facts); wait != nullptr && wait->duration >= kAlarmingWait)
    return Mood::alarm;
  if (claim.kind != ClaimKind::incident) return row_of(claim.kind).mood;
  const Event& event = *evidence.find(claim.event);
  if (event.tone == EventTone::loss || (event.tone == EventTone::trouble && event.kind == EventKind::log_dir)) return Mood::alarm;
  return event.tone >= EventTone::notice ? Mood::notice : Mood::calm;
}

}  // namespace

Situation situation_of(const api::Snapshot& snapshot, const RecentEvents& recent) {
  using enum ClaimKind;
  const ClaimEvidence evidence(snapshot, recent);
  Situation now{.election = pending_election_of(snapshot), .changes = marked_changes(evidence)};
  add_client_claims(evidence, now.claims);
  add_partition_claims(evidence, now.election, now.claims);
  add_change_claims(evidence, now.claims);
  if (is_old_news(evidence)) std::erase_if(now.claims, [](const Claim& claim) { return is_among(kNews, claim.kind); });
  stable_sort(now.claims, [](const Claim& a, const Claim& b) { return a.kind < b.kind; });

  const bool is_blocked = has_claim(now.claims, {stalled, offline, unreachable_leaders, under_min_isr, commits_wait, quorum_side});
  // The balance of leaders matters only once writes work.
  if (is_blocked && now.election && now.election->kind == cmd::ElectionKind::preferred) now.election.reset();
  if (is_blocked) std::erase_if(now.claims, [](const Claim& claim) { return claim.kind == preferred_check; });
  const bool acted_on_consumer = !recent.actions.empty() && recent.actions.back()->client.consumer.v >= 0;
  now.countdown =
      countdown_of(snapshot, now.election,
                   {.is_blocked = is_blocked,
                    .lacks_leader = has_claim(now.claims, {offline, unreachable_leaders}),
                    .concerns_group = acted_on_consumer || has_claim(now.claims, {unowned, incident, moved_partitions})});
  now.damage = damage_of(snapshot, recent.log, now.claims);
  if (now.claims.empty()) return now;

  name_causes(now, evidence, Selection(now).causes());
  // Only the first claim of the line is sure to be shown. A deposed leader explains the loss itself, and needs the words.
  if (now.headline && now.headline->kind == lost && has_claim(now.claims, {lost_without_acks_all}) &&
      !has_claim(now.line, {stale_leaders}) && (now.line.empty() || now.line.front().kind != lost_without_acks_all)) {
    std::get<claim::Records>(now.headline->facts).names_acks = true;
    std::erase_if(now.line, [](const Claim& claim) { return claim.kind == lost_without_acks_all; });
  }
  if (now.headline) now.mood = mood_of(*now.headline, evidence);
  for (const Claim& claim : now.line) now.mood = std::max(now.mood, mood_of(claim, evidence));
  if (has_outage(now.claims)) now.mood = Mood::alarm;
  choose_subject(now, evidence);
  return now;
}

}  // namespace hw::explain
