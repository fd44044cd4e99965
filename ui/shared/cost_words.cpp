#include "ui/shared/cost_words.h"

#include "ui/language/core_text.h"
#include "ui/shared/broker_words.h"
#include "ui/shared/words.h"

namespace hw::ui {
namespace {

using Extent = api::StallPeriod::Extent;

QString withCommas(const QStringList& parts) { return parts.join(CostWords::tr("%1, %2").arg(QString(), QString())); }

QString stallOfConsumer(const api::ClientWait& wait, Time now) {
  QString stall = wait.is_partial ? CostWords::tr("Some partitions stalled for %1") : CostWords::tr("Stalled for %1");
  // No single partition has waited for the whole time.
  if (wait.is_partial && wait.since > wait.stalled_since + api::kUsualWait) stall = CostWords::tr("Overlapping stalls for %1");
  stall = stall.arg(CostWords::seconds(secs((now - wait.stalled_since).ms() / 1000)));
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

QStringList CostWords::stallLabels(const api::StallPeriod& stall) {
  const Duration span = stall.end - stall.start;
  const QString length = seconds(stall.continues ? secs(span.ms() / 1000) : span);
  QString label = stall.extent == Extent::partial ? tr("Partly stopped for %1") : tr("Stopped for %1");
  if (stall.extent == Extent::partial && stall.partitions > 0)
    label = tr("%n partition(s) stopped for up to %1", nullptr, static_cast<int>(stall.partitions));
  if (stall.extent == Extent::most) label = tr("Mostly stopped for %1");
  // Reads also stop while there is nothing to read, and that time is no part of a stall.
  if (stall.client.consumer.v >= 0)
    label = stall.extent == Extent::partial ? tr("Consumers partly stalled for %1")
            : stall.extent == Extent::most  ? tr("Consumers mostly stalled for %1")
                                            : tr("Consumers stalled for %1");
  if (stall.is_intermittent()) label = tr("Overlapping stalls for %1");
  if (!explain::has_known_extent(stall)) label = tr("A stall of %1");
  label = label.arg(stall.continues ? tr("%1 so far").arg(length) : length);
  return {tr("%1: %2").arg(label, reasons(stall)), label, length};
}

QString CostWords::stalls(const explain::Aftermath& aftermath) {
  const auto length = [](const api::StallPeriod& stall) { return seconds(stall.end - stall.start); };
  if (aftermath.writes == nullptr && aftermath.reads == nullptr) return tr("Writes did not stop.");
  if (aftermath.writes == nullptr)
    return (aftermath.reads->extent == Extent::total ? tr("Consumers were stalled for %1 (%2).")
                                                     : tr("Consumers were partly stalled for %1 (%2)."))
        .arg(length(*aftermath.reads), reasons(*aftermath.reads));
  const api::StallPeriod& writes = *aftermath.writes;
  QString sentence = writes.extent == Extent::partial ? tr("Some writes stopped for %1 (%2).") : tr("Writes stopped for %1 (%2).");
  if (writes.extent == Extent::partial && writes.partitions > 0)
    sentence = tr("Writes to %n partition(s) stopped for up to %1 (%2).", nullptr, static_cast<int>(writes.partitions));
  if (writes.extent == Extent::most) sentence = tr("Writes mostly stopped for %1 (%2).");
  if (writes.is_intermittent()) sentence = tr("Writes had overlapping stalls for %1 (%2).");
  return sentence.arg(length(writes), reasons(writes));
}

QString CostWords::totals(const explain::DeliveryTotals& totals) {
  QStringList parts{tr("%1 lost").arg(canvas::countText(totals.lost))};
  if (totals.duplicated > 0 || totals.is_complete) parts << tr("%1 duplicated").arg(canvas::countText(totals.duplicated));
  if (totals.undelivered > 0) parts << tr("%1 sent but not delivered").arg(canvas::countText(totals.undelivered));
  if (totals.failed > 0) parts << tr("%1 failed").arg(canvas::countText(totals.failed));
  if (totals.processed_twice > 0) parts << tr("%1 processed twice").arg(canvas::countText(totals.processed_twice));
  if (totals.skipped > 0) parts << tr("%1 skipped").arg(canvas::countText(totals.skipped));
  if (totals.lost + totals.duplicated + totals.failed + totals.processed_twice + totals.skipped + totals.undelivered == 0 &&
      totals.is_complete)
    return tr("Nothing was lost or duplicated.");
  return tr("Records so far: %1.").arg(withCommas(parts));
}

QStringList CostWords::summary(const explain::Aftermath& aftermath) {
  QStringList sentences{stalls(aftermath), totals(aftermath.totals)};
  switch (aftermath.next_failure) {
    using enum explain::NextFailure;
    case unknown:
      break;
    case survived:
      return sentences << tr("One more broker failure is tolerated.");
    case stops_acks_all:
      return sentences << tr("One more broker failure can stop acks=all writes.");
    case loses_quorum:
      return sentences << tr("One more broker failure can leave no controller.");
    case takes_offline:
      return sentences << tr("One more broker failure can take partitions offline.");
    case loses_records:
      return sentences << tr("One more broker failure can lose records.");
  }
  return sentences;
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
  add(tr("%1 retried"), producer.retried);
  if (parts.isEmpty() && !producer.real) return tr("No errors, retries, losses or duplicates");
  if (ledger.acked_then_lost + ledger.unconfirmed_lost + producer.undelivered == 0)
    parts << (ledger.duplicated == 0 && producer.duplicates_known ? tr("none lost or duplicated") : tr("none lost"));
  else if (!is_brief && ledger.duplicated == 0 && producer.duplicates_known)
    parts << tr("none duplicated");
  return withCommas(parts);
}

QString CostWords::readProgress(const explain::ReadProgress& progress, const api::ConsumerView& consumer, Time now) {
  const int records = canvas::pluralOf(progress.records);
  switch (progress.kind) {
    using enum explain::ReadProgress::Kind;
    case unknown:
      break;
    case stalled:
      return stallOfConsumer(*consumer.wait, now);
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
                                    : tr("%n record(s) lost and some writes stopped for %1", nullptr, lost))
                              .arg(seconds(writes.stalled_time));
    const QString undelivered = tr("%1 sent but not delivered").arg(canvas::countText(records.undelivered));
    return records.undelivered > 0 ? withCommas({undelivered, words}) : words;
  };
  if (cost(left) == cost(right)) return tr("Both runs have %1.").arg(cost(left));
  return tr("The left run has %1, against %2 on the right.").arg(cost(left), cost(right));
}

}  // namespace hw::ui
