#include "ui/caption/claim_words.h"

#include <algorithm>
#include <array>

#include "core/api/snapshot_lookup.h"
#include "core/api/source.h"
#include "core/base/search.h"
#include "ui/caption/cause_words.h"
#include "ui/caption/move_words.h"
#include "ui/shared/coming.h"
#include "ui/shared/cost_words.h"
#include "ui/shared/text.h"
#include "ui/shared/words.h"

namespace hw::ui {
namespace {

using explain::Claim;
using explain::ClaimKind;
namespace facts = explain::claim;

int partitionCount(const Claim& claim) { return static_cast<int>(claim.partitions.size()); }

/// These reasons lie in no partition that the canvas shows, so no headline can explain them.
bool needsReason(const api::Obstacle& obstacle) {
  using enum api::StallReason;
  return is_among(std::array{coordinator, offsets_topic, rebalance, no_topic, poison_record, open_transaction}, obstacle.reason);
}

/// After min ISR is lowered, the partitions look healthy although nothing commits. The full reason is too long for a caption.
QStringList withStoppedHighWatermark(QStringList forms, const api::Obstacle& obstacle) {
  if (obstacle.detail != api::StallReason::high_watermark) return forms;
  QStringList with_reason;
  for (const QString& form : std::as_const(forms))
    with_reason << CaptionWords::tr("%1: the high watermark has stopped.").arg(form.chopped(1));
  return with_reason + forms;
}

QString flappingSentence(const Claim& claim) {
  if (claim.brokers.empty()) return CaptionWords::tr("ISRs flap: %n shrink(s).", nullptr, claim.as<facts::Flapping>().shrinks);
  return CaptionWords::tr("ISRs flap around broker %1.").arg(claim.brokers.front().v);
}

QString racksInCaption(const std::vector<std::string>& racks) {
  QStringList names = text::qsList(racks);
  const QString last = names.takeLast();
  if (names.isEmpty()) return CaptionWords::tr("Only rack %1 has a quorum.").arg(last);
  return CaptionWords::tr("Racks %1 and %2 have the quorum.")
      .arg(names.join(CaptionWords::tr("%1, %2").arg(QString(), QString())), last);
}

}  // namespace

QString ClaimWords::nameOf(ClientIndex client) const {
  if (const api::ProducerView* producer = api::producer_in(snapshot_, client.producer)) return text::qs(producer->name);
  const api::ConsumerView* consumer = api::consumer_in(snapshot_, client.consumer);
  return consumer == nullptr ? QString() : text::qs(consumer->name);
}

const Event* ClaimWords::eventOf(const Claim& claim) const {
  return recent_.latest([&claim](const Event& event) { return event.seq == claim.event; });
}

QStringList ClaimWords::ofSeveralStalls(const Claim& claim) const {
  const auto producers = count_if(claim.clients, [](ClientIndex client) { return client.producer.v >= 0; });
  const int clients = static_cast<int>(claim.clients.size());
  const auto& stall = claim.as<facts::Stall>();
  QStringList forms;
  // A consumer has no producer index, so it sorts first.
  const QString producer = nameOf(claim.clients.back());
  const QString consumer = nameOf(claim.clients.front());
  const bool is_pair = clients == 2 && producers == 1;
  if (stall.share) forms << CaptionWords::tr("%n client(s) stalled on %1.", nullptr, clients).arg(CostWords::share(*stall.share));
  const std::size_t whole = claim.clients.size() - stall.partial.size();
  if (whole == 0) return forms << CaptionWords::tr("%n client(s) stalled, none completely.", nullptr, clients);
  if (!stall.partial.empty()) return forms << CaptionWords::tr("%n client(s) stalled, %1 completely.", nullptr, clients).arg(whole);
  if (is_pair) forms = {CaptionWords::tr("Producer %1 and consumer %2 are stalled.").arg(producer, consumer)};
  return forms << (producers == clients ? CaptionWords::tr("%n producer(s) stalled.", nullptr, clients)
                   : producers == 0     ? CaptionWords::tr("%n consumer(s) stalled.", nullptr, clients)
                                        : CaptionWords::tr("%n client(s) stalled.", nullptr, clients));
}

QStringList ClaimWords::ofStall(const Claim& claim) const {
  if (claim.clients.size() > 1) return ofSeveralStalls(claim);
  const auto producers = count_if(claim.clients, [](ClientIndex client) { return client.producer.v >= 0; });
  const auto& stall = claim.as<facts::Stall>();
  QStringList forms;
  const QString name = nameOf(claim.clients.front());
  if (needsReason(stall.obstacle) && !stall.partial.empty() && producers == 0) {
    forms << CaptionWords::tr("Consumer %1 is stalled on %2: %3.")
                 .arg(name, CostWords::share(*stall.share), CostWords::reason(stall.obstacle));
  } else if (needsReason(stall.obstacle) && stall.partial.empty()) {
    forms << (producers > 0 ? CaptionWords::tr("Producer %1 is stalled: %2.") : CaptionWords::tr("Consumer %1 is stalled: %2."))
                 .arg(name, CostWords::reason(stall.obstacle));
  } else if (stall.waiting) {
    forms << CaptionWords::tr("Producer %1 is stalled or delayed on %2.").arg(name, CostWords::share(*stall.waiting));
  } else if (stall.share) {
    forms << (producers > 0 ? CaptionWords::tr("Producer %1 is stalled on %2.") : CaptionWords::tr("Consumer %1 is stalled on %2."))
                 .arg(name, CostWords::share(*stall.share));
  }
  if (!stall.partial.empty())
    return forms << CaptionWords::tr("%1 stalled on %n partition(s).", nullptr, partitionCount(claim)).arg(name);
  return forms
         << (producers > 0 ? CaptionWords::tr("Producer %1 is stalled.") : CaptionWords::tr("Consumer %1 is stalled.")).arg(name);
}

QStringList ClaimWords::ofLatency(const Claim& claim) const {
  const QString name = nameOf(claim.clients.front());
  const QString duration = CostWords::latency(claim.as<facts::Latency>().duration);
  // The console's `latency` begins at send(), so this measure has another name.
  if (claim.kind == ClaimKind::late_reads)
    return {CaptionWords::tr("Consumer %1 is up to %2 behind the leader.").arg(name, duration),
            CaptionWords::tr("Reads trail the leader by %1.").arg(duration)};
  QStringList forms{CaptionWords::tr("Producer %1 waits %2 for acks.").arg(name, duration),
                    CaptionWords::tr("Writes wait %1.").arg(duration)};
  if (claim.as<facts::Latency>().is_queued)
    forms = {CaptionWords::tr("Producer %1 waits %2 for acks, as requests queue up.").arg(name, duration),
             CaptionWords::tr("Requests queue up, so writes wait %1.").arg(duration), forms.back()};
  return forms;
}

QStringList ClaimWords::ofClients(const Claim& claim, const Claim* before) const {
  const bool is_same_client = before != nullptr && before->clients.size() == 1 && before->clients == claim.clients;
  const QString name = nameOf(claim.clients.front());
  switch (claim.kind) {
    case ClaimKind::stalled:
      return withStoppedHighWatermark(ofStall(claim), claim.as<facts::Stall>().obstacle);
    case ClaimKind::failed: {
      const auto& [records, in_run, names_acks] = claim.as<facts::Records>();
      if (in_run) return {CaptionWords::tr("%n record(s) failed (%1 in total).", nullptr, text::plural(records)).arg(*in_run)};
      return {CaptionWords::tr("%n record(s) failed.", nullptr, text::plural(records))};
    }
    case ClaimKind::old_leader:
      if (is_same_client) return {CaptionWords::tr("It still uses %1.").arg(brokersInCaption(claim.brokers))};
      return {CaptionWords::tr("Requests still go to %1.").arg(brokersInCaption(claim.brokers))};
    case ClaimKind::error:
      if (before != nullptr && is_among(before->clients, claim.clients.front()))
        return {CaptionWords::tr("Writes get %1.").arg(text::qs(claim.as<facts::Error>().name))};
      return {CaptionWords::tr("Producer %1 gets %2.").arg(name, text::qs(claim.as<facts::Error>().name))};
    default:
      return ofLatency(claim);
  }
}

QStringList ClaimWords::ofAftermath(const Claim& claim) const {
  if (claim.kind == ClaimKind::uninterrupted) return {CaptionWords::tr("Writes did not stop.")};
  if (claim.kind == ClaimKind::totals) return CostWords::totals(claim.as<explain::DeliveryTotals>());
  const bool writes = claim.kind == ClaimKind::writes_resumed;
  const auto& stall = claim.as<facts::Stall>();
  const QString duration = CostWords::seconds(stall.longest);
  if (!stall.share)
    return {(writes ? CaptionWords::tr("Writes resumed after %1.") : CaptionWords::tr("Reads resumed after %1.")).arg(duration)};
  QString pattern = writes ? CaptionWords::tr("Writes stalled up to %2 on %1.") : CaptionWords::tr("Reads stalled up to %2 on %1.");
  if (stall.share->of != facts::Share::Of::partitions) pattern = CaptionWords::tr("%1 stalled for up to %2.");
  return {pattern.arg(CostWords::share(*stall.share), duration),
          (writes ? CaptionWords::tr("Writes resumed within %1.") : CaptionWords::tr("Reads resumed within %1.")).arg(duration)};
}

QString ClaimWords::ofOutage(const Claim& claim) const {
  const int partitions = partitionCount(claim);
  switch (claim.kind) {
    case ClaimKind::no_controller:
      return CaptionWords::tr("No controller is active.");
    case ClaimKind::offline:
      return CaptionWords::tr("%n partition(s) offline.", nullptr, partitions);
    case ClaimKind::unreachable_leaders:
      return CaptionWords::tr("%n leader(s) unreachable.", nullptr, partitions);
    case ClaimKind::under_min_isr:
      return CaptionWords::tr("%n partition(s) under min ISR.", nullptr, partitions);
    case ClaimKind::unclean_check:
      return CaptionWords::tr("Elections await the controller's check.");
    case ClaimKind::awaited_brokers:
      return CaptionWords::tr("Kafka waits for %1.").arg(brokersInCaption(claim.brokers));
    case ClaimKind::none_eligible:
      return CaptionWords::tr("Only an unclean election helps.");
    default:
      return ofChange(claim);
  }
}

QString ClaimWords::ofChange(const Claim& claim) const {
  const int partitions = partitionCount(claim);
  const QString brokers = brokersInCaption(claim.brokers);
  const bool is_one = claim.brokers.size() == 1;
  switch (claim.kind) {
    case ClaimKind::lost: {
      const auto& [records, in_run, names_acks] = claim.as<facts::Records>();
      if (in_run) return CaptionWords::tr("%n record(s) lost (%1 in total).", nullptr, text::plural(records)).arg(*in_run);
      if (names_acks) return CaptionWords::tr("%n record(s) lost without acks=all.", nullptr, text::plural(records));
      return CaptionWords::tr("%n record(s) lost.", nullptr, text::plural(records));
    }
    case ClaimKind::lost_without_acks_all:
      return CaptionWords::tr("The lost writes did not use acks=all.");
    case ClaimKind::truncated: {
      const int count = text::plural(claim.as<facts::Truncation>().most_records);
      return coming::begun((is_one ? CaptionWords::tr("%1 truncated %n record(s).", nullptr, count)
                                   : CaptionWords::tr("%1 truncated up to %n record(s) each.", nullptr, count))
                               .arg(brokers));
    }
    case ClaimKind::flapping:
      return flappingSentence(claim);
    case ClaimKind::last_known_leader:
      return CaptionWords::tr("With no ISR or ELR, the last known leader is elected.");
    case ClaimKind::unclean_elections:
      return CaptionWords::tr("%n unclean election(s).", nullptr, partitions);
    case ClaimKind::new_leaders:
      return CaptionWords::tr("%n new leader(s).", nullptr, partitions);
    case ClaimKind::left_isr:
      if (!is_one) return CaptionWords::tr("%n replica(s) left the ISR.", nullptr, text::plural(claim.as<facts::Replicas>().count));
      return coming::begun(CaptionWords::tr("%1 left %n ISR(s).", nullptr, partitions).arg(brokers));
    case ClaimKind::joined_isr:
      if (!is_one)
        return CaptionWords::tr("%n replica(s) joined the ISR.", nullptr, text::plural(claim.as<facts::Replicas>().count));
      return coming::begun(CaptionWords::tr("%1 joined %n ISR(s).", nullptr, partitions).arg(brokers));
    case ClaimKind::rebalance_storm:
      return CaptionWords::tr("Rebalance storm: %n rebalance(s).", nullptr, claim.as<facts::Rebalances>().count);
    case ClaimKind::moved_partitions:
      return movesSentence(claim.as<facts::Moves>(), snapshot_);
    case ClaimKind::incident:
    case ClaimKind::new_controller:
    case ClaimKind::log_cleanup:
      return titleSentence(*eventOf(claim), snapshot_);
    default:
      return ofState(claim);
  }
}

QString ClaimWords::ofState(const Claim& claim) const {
  const int partitions = partitionCount(claim);
  const QString brokers = brokersInCaption(claim.brokers);
  const bool is_one = claim.brokers.size() == 1;
  switch (claim.kind) {
    case ClaimKind::unowned:
      return CaptionWords::tr("No consumer is reading %1.").arg(CostWords::share(claim.as<facts::Share>()));
    case ClaimKind::growing_lag:
      return CaptionWords::tr("The lag of group %1 is growing.").arg(text::qs(claim.as<facts::Group>().id));
    case ClaimKind::moved_keys:
      return claim.as<facts::Keys>().have_moved
                 ? CaptionWords::tr("Keys can now hash to other partitions, which can break their order.")
                 : CaptionWords::tr("Keys can move at the producer's next metadata refresh.");
    case ClaimKind::commits_wait:
      return CaptionWords::tr("Commits wait for %1.").arg(brokers);
    case ClaimKind::sole_copies:
      if (!is_one)
        return CaptionWords::tr("%n acknowledged record(s) exist on one broker only.", nullptr,
                                text::plural(claim.as<facts::Records>().records));
      return CaptionWords::tr("%n acknowledged record(s) exist only on broker %1.", nullptr,
                              text::plural(claim.as<facts::Records>().records))
          .arg(claim.brokers.front().v);
    case ClaimKind::stale_leaders:
      return coming::begun(
          (is_one ? CaptionWords::tr("%1 still acts as a leader.") : CaptionWords::tr("%1 still act as leaders.")).arg(brokers));
    case ClaimKind::quorum_side:
      return racksInCaption(claim.as<facts::Racks>().names);
    case ClaimKind::registration:
      return CaptionWords::tr("The old session of %1 must end first.").arg(brokers);
    case ClaimKind::reassignment_waits:
      return CaptionWords::tr("The reassignment waits for %1.").arg(brokers);
    case ClaimKind::caught_up_despite_lag:
      return CaptionWords::tr("The ISR keeps %1 where no record is missing.").arg(brokers);
    case ClaimKind::preferred_check:
      return claim.as<facts::PreferredElection>().awaits_check ? CaptionWords::tr("Preferred leaders await the controller's check.")
                                                               : CaptionWords::tr("Leaders do not move back by themselves.");
    case ClaimKind::under_replicated:
      return CaptionWords::tr("%n partition(s) under-replicated.", nullptr, partitions);
    case ClaimKind::unknown_state:
      return CaptionWords::tr("The logs do not have the state of %n partition(s).", nullptr, partitions);
    case ClaimKind::in_sync:
      return inSync(claim);
    default:
      return ofOperation(claim);
  }
}

QString ClaimWords::ofOperation(const Claim& claim) const {
  if (claim.kind != ClaimKind::rolling_restart && claim.kind != ClaimKind::balancing) return {};
  const auto& [done, total] = claim.as<facts::Progress>();
  if (claim.kind == ClaimKind::balancing)
    return CaptionWords::tr("Balancing: %1 of %n partition(s) done.", nullptr, text::plural(total)).arg(done);
  if (claim.brokers.empty()) return CaptionWords::tr("The rolling restart waits for full ISRs before it begins.");
  return CaptionWords::tr("Rolling restart: broker %1 (%2 of %3).").arg(claim.brokers.front().v).arg(done + 1).arg(total);
}

QString ClaimWords::inSync(const Claim& claim) const {
  const auto& [partitions, has_internal_trouble] = claim.as<facts::InSync>();
  // A cluster can have topics and replicas that its logs do not mention.
  if (api::has(snapshot_, api::Capability::incident)) {
    return partitions == 0 ? CaptionWords::tr("No topics are known at this time.")
                           : CaptionWords::tr("Every known replica is in the ISR.");
  }
  if (partitions == 0) return CaptionWords::tr("There are no topics.");
  // Of a real cluster, only the ISR is known.
  if (!api::has(snapshot_, api::Capability::internals)) return CaptionWords::tr("Every replica is in the ISR.");
  return has_internal_trouble ? CaptionWords::tr("All replicas of your topics are in sync.")
                              : CaptionWords::tr("All replicas are in sync.");
}

QStringList ClaimWords::forms(const Claim& claim, const Claim* before) const {
  if (!claim.clients.empty()) {
    QStringList forms = ofClients(claim, before);
    // Without its name, the sentence would seem to be about the client before it.
    if (before != nullptr && !before->clients.empty()) forms.resize(1);
    return forms;
  }
  if (claim.kind >= ClaimKind::writes_resumed && claim.kind <= ClaimKind::totals) return ofAftermath(claim);
  return {ofOutage(claim)};
}

QString ClaimWords::headline(const Claim& claim, BrokerId subject) const {
  // The cause before it names the brokers.
  if (claim.kind == ClaimKind::commits_wait)
    return CaptionWords::tr("Commits wait on %n partition(s).", nullptr, partitionCount(claim));
  const bool is_about_subject = claim.brokers == std::vector{subject};
  if (is_about_subject && claim.kind == ClaimKind::left_isr)
    return CaptionWords::tr("It left %n ISR(s).", nullptr, partitionCount(claim));
  if (is_about_subject && claim.kind == ClaimKind::joined_isr)
    return CaptionWords::tr("It joined %n ISR(s).", nullptr, partitionCount(claim));
  return forms(claim).front();
}

QString ClaimWords::detail(const Claim& claim) const {
  switch (claim.kind) {
    // No measured client is hurt, so these state a rule.
    case ClaimKind::offline:
      return CaptionWords::tr("Their writes and reads would fail.");
    case ClaimKind::under_min_isr:
      return CaptionWords::tr("acks=all would be rejected.");
    case ClaimKind::growing_lag:
      if (const QString slow = nameOf(claim.as<facts::Group>().slow_member); !slow.isEmpty())
        return CaptionWords::tr("Records arrive faster than %1 processes them.").arg(slow);
      return CaptionWords::tr("Records arrive faster than its consumers process them.");
    case ClaimKind::rebalance_storm:
      return titleSentence(*eventOf(claim), snapshot_);
    case ClaimKind::incident: {
      const QString because = text::because(*eventOf(claim));
      return because.isEmpty() ? because : CaptionWords::tr("Cause: %1.").arg(because);
    }
    case ClaimKind::balancing: {
      const std::optional<std::int64_t> throttle = snapshot_.balancing->throttle_bytes_per_s;
      return throttle ? CaptionWords::tr("The copy is throttled to %1 per second.").arg(text::qs(shown(ByteCount{*throttle})))
                      : QString();
    }
    case ClaimKind::in_sync:
      return clusterSize();
    default:
      return {};
  }
}

QString ClaimWords::clusterSize() const {
  int partitions = 0;
  api::for_each_user_partition(snapshot_, [&partitions](const api::TopicView&, const api::PartitionView&) { ++partitions; });
  return CaptionWords::tr("%n broker(s)", nullptr, static_cast<int>(snapshot_.brokers.size())) + QStringLiteral(" · ") +
         CaptionWords::tr("%n partition(s)", nullptr, partitions);
}

QString countdownWords(explain::Countdown::Until until, Duration left) {
  // Tenths would only flicker in a long wait. The cells round to the nearest second too.
  const QString time = left < secs(10) ? coming::left(left) : CostWords::seconds(secs((left.ms() + 500) / 1000));
  switch (until) {
    using enum explain::Countdown::Until;
    case election:
      return CaptionWords::tr("Election in %1").arg(time);
    case unclean_election:
      return CaptionWords::tr("Unclean election in %1").arg(time);
    case preferred_election:
      return CaptionWords::tr("Preferred election in %1").arg(time);
    case controller_change:
      return CaptionWords::tr("Controller change in %1").arg(time);
    case session_timeout:
      return CaptionWords::tr("Session timeout in %1").arg(time);
    case shutdown:
      return CaptionWords::tr("Shutdown ends in %1").arg(time);
    case unfencing:
      return CaptionWords::tr("Broker returns in %1").arg(time);
    case isr_shrink:
      return CaptionWords::tr("ISR shrinks in %1").arg(time);
    case isr_expansion:
      return CaptionWords::tr("ISR expands in %1").arg(time);
    case reassignment:
      return CaptionWords::tr("Reassignment completes in %1").arg(time);
    case rebalance:
      return CaptionWords::tr("Rebalance in %1").arg(time);
    case full_disk:
      return CaptionWords::tr("Disk full in %1").arg(time);
    case loss:
      return CaptionWords::tr("Record loss in %1").arg(time);
    case metadata_refresh:
      return CaptionWords::tr("Metadata refresh in %1").arg(time);
    case load_test:
      return CaptionWords::tr("Load test: %1 left").arg(time);
    case failure:
      return CaptionWords::tr("Records fail in %1").arg(time);
  }
  return {};
}

}  // namespace hw::ui
