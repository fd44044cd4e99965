#include "ui/shared/cost_words.h"

#include "core/explain/client_claims.h"
#include "ui/language/core_text.h"
#include "ui/shared/broker_words.h"
#include "ui/shared/words.h"

namespace hw::ui {
namespace {

using Extent = api::StallPeriod::Extent;

QString withCommas(const QStringList& parts) { return parts.join(CostWords::tr("%1, %2").arg(QString(), QString())); }

QString stallOfConsumer(const api::ConsumerView& consumer, const api::Snapshot& snapshot) {
  const api::ClientWait& wait = *consumer.wait;
  const std::optional<explain::Claim> claim = explain::stall_of(snapshot, consumer.index);
  const explain::claim::Stall extent = claim ? claim->as<explain::claim::Stall>() : explain::claim::Stall{};
  const QString length = CostWords::seconds(secs(extent.longest.ms() / 1000));
  const QString stall = extent.share ? CostWords::tr("%1 stalled for up to %2").arg(CostWords::share(*extent.share), length)
                                     : CostWords::tr("Stalled for %1").arg(length);
  return (wait.had_other_reason ? CostWords::tr("%1. Now: %2") : CostWords::tr("%1: %2"))
      .arg(stall, CostWords::reason(wait.obstacle));
}

}  // namespace

QString CostWords::seconds(Duration span) {
  const std::int64_t tenths = (span.ms() + 50) / 100;
  return tr("%1 s").arg(span.seconds(), 0, 'f', tenths < 1000 && tenths % 10 != 0 ? 1 : 0);
}

QString CostWords::latency(Duration span) {
  return span < secs(1) ? canvas::durationText(millis((span.us + 500) / 1000)) : seconds(span);
}

QString CostWords::reason(const api::Obstacle& obstacle) {
  using enum api::StallReason;
  if (obstacle.reason == quorum) return tr("no controller");
  if (obstacle.reason == offsets_topic && obstacle.partition.topic.v < 0) return tr("too few brokers for __consumer_offsets");
  if (obstacle.reason == offsets_topic || obstacle.reason == coordinator) return tr("coordinator unavailable");
  switch (obstacle.detail) {
    case no_leader:
      return tr("no leader");
    case dead_leader:
      return tr("%1 unavailable").arg(brokersPhrase(obstacle.brokers));
    case stale_leader:
      return tr("leader change");
    case follower:
      return tr("waiting for %1").arg(brokersPhrase(obstacle.brokers));
    case min_isr:
      return tr("under min ISR");
    case rebalance:
      return tr("rebalance");
    case rejected:
      return tr("request error");
    case unowned:
      return tr("no running owner");
    default:
      return coreSaid(api::obstacle_text(obstacle));
  }
}

QString CostWords::reasons(const api::StallPeriod& stall) {
  QStringList all;
  for (const api::Obstacle& obstacle : stall.reasons) all << reason(obstacle);
  all.removeDuplicates();
  return all.isEmpty() ? reason({}) : all.join(tr("%1; %2").arg(QString(), QString()));
}

QString CostWords::share(const explain::claim::Share& share) {
  using Of = explain::claim::Share::Of;
  const int whole = canvas::pluralOf(share.whole);
  if (share.of == Of::partitions) return tr("%1 of %n partition(s)", nullptr, whole).arg(share.part);
  return (share.of == Of::consumers ? tr("%1 of %n consumer(s)", nullptr, whole) : tr("%1 of %n producer(s)", nullptr, whole))
      .arg(share.part);
}

QStringList CostWords::stallLabels(const api::StallPeriod& stall) {
  const explain::claim::Stall extent = explain::extent_of(stall);
  const QString length = seconds(stall.continues ? secs(extent.longest.ms() / 1000) : extent.longest);
  const QString time = stall.continues ? tr("%1 so far").arg(length) : length;
  // Reads also stop while there is nothing to read, and that time is no part of a stall.
  QString label = (stall.client.consumer.v >= 0 ? tr("Consumers stalled for %1") : tr("Stopped for %1")).arg(time);
  if (extent.share) label = tr("%1 stalled for up to %2").arg(share(*extent.share), time);
  if (!explain::has_known_extent(stall)) label = tr("A stall of %1").arg(time);
  QString whole = tr("%1: %2").arg(label, reasons(stall));
  if (stall.resumed_partitions > 0) whole = tr("%1 (%n more partition(s) resumed)", nullptr, stall.resumed_partitions).arg(whole);
  return {whole, label, length};
}

QStringList CostWords::totals(const explain::DeliveryTotals& totals) {
  QStringList parts;
  const auto add = [&parts](const QString& form, std::int64_t count) {
    if (count > 0) parts << form.arg(canvas::countText(count));
  };
  add(tr("%1 lost"), totals.lost);
  add(tr("%1 sent but not delivered"), totals.undelivered);
  add(tr("%1 failed"), totals.failed);
  add(tr("%1 skipped"), totals.skipped);
  add(tr("%1 duplicated"), totals.duplicated);
  add(tr("%1 reordered"), totals.reordered);
  add(tr("%1 processed twice"), totals.processed_twice);
  // The short form has the three worst, so that the headline keeps its room.
  if (!parts.isEmpty()) {
    const QString sentence = tr("Records so far: %1.");
    return {sentence.arg(withCommas(parts)), sentence.arg(withCommas(parts.mid(0, 3)))};
  }
  const QString none_lost = tr("Nothing was lost.");
  return {totals.is_complete ? tr("Nothing was lost or duplicated.") : none_lost, none_lost};
}

QString CostWords::outcome(const api::ProducerView& producer, bool is_brief) {
  const api::LedgerView& ledger = producer.ledger;
  QStringList parts;
  const auto add = [&parts](const QString& form, std::int64_t count) {
    if (count > 0) parts << form.arg(canvas::countText(count));
  };
  add(tr("%1 acked but lost"), ledger.acked_then_lost);
  add(tr("%1 sent but lost"), ledger.unconfirmed_lost);
  add(tr("%1 sent but not delivered"), producer.undelivered);
  add(tr("%1 failed"), ledger.failed);
  // A record that is retried twice can have two duplicates.
  if (ledger.duplicated > 0)
    parts << tr("%1 duplicate(s)", nullptr, canvas::pluralOf(ledger.duplicated)).arg(canvas::countText(ledger.duplicated));
  add(tr("%1 reordered"), ledger.out_of_order);
  add(tr("%1 retried"), producer.retried);
  if (parts.isEmpty() && !producer.real) return tr("No errors, retries, losses or duplicates");
  if (ledger.acked_then_lost + ledger.unconfirmed_lost + producer.undelivered == 0)
    parts << (ledger.duplicated == 0 && producer.duplicates_known ? tr("none lost or duplicated") : tr("none lost"));
  else if (!is_brief && ledger.duplicated == 0 && producer.duplicates_known)
    parts << tr("none duplicated");
  return withCommas(parts);
}

QString CostWords::readProgress(const explain::ReadProgress& progress, const api::ConsumerView& consumer,
                                const api::Snapshot& snapshot) {
  const int records = canvas::pluralOf(progress.records);
  switch (progress.kind) {
    using enum explain::ReadProgress::Kind;
    case unknown:
      break;
    case stalled:
      return stallOfConsumer(consumer, snapshot);
    case delayed:
      return tr("Delayed: %1").arg(reason(consumer.wait->obstacle));
    case behind:
      return tr("Processing takes %1 per record").arg(canvas::durationText(consumer.poll_loop->work));
    case missed_lost:
      return tr("Up to date, but %n record(s) lost on its partitions", nullptr, records);
    case skipped:
      return tr("Up to date, but its group skipped %n record(s)", nullptr, records);
    case complete_while_assigned:
      return tr("Has read its share of the acked records since it joined");
    case complete_since_joining:
      return tr("Has read every acked record since it joined");
    case complete:
      return tr("Has read every acked record");
  }
  return {};
}

QString CostWords::verdict(const api::Snapshot& left, const api::Snapshot& right) {
  if (!left.experience || !right.experience || (left.producers.empty() && right.producers.empty())) return {};
  const auto cost = [](const api::Snapshot& run) {
    const api::RecordFlow& writes = run.experience->writes;
    const explain::DeliveryTotals records = explain::delivery_totals_of(run);
    const int lost = canvas::pluralOf(records.lost);
    const bool is_total = std::ranges::count(writes.stalls, Extent::total, &api::StallPeriod::extent) == std::ssize(writes.stalls);
    const QString words = (is_total ? tr("%n record(s) lost and %1 without writes", nullptr, lost)
                                    : tr("%n record(s) lost and stalls for %1", nullptr, lost))
                              .arg(seconds(writes.stalled_time));
    const QString undelivered = tr("%1 sent but not delivered").arg(canvas::countText(records.undelivered));
    return records.undelivered > 0 ? withCommas({undelivered, words}) : words;
  };
  if (cost(left) == cost(right)) return tr("Both runs have %1.").arg(cost(left));
  return tr("The left run has %1, against %2 on the right.").arg(cost(left), cost(right));
}

}  // namespace hw::ui
