#include "ui/comparison/comparison_words.h"

#include <algorithm>
#include <cmath>

#include "core/explain/client_claims.h"
#include "ui/shared/cost_words.h"
#include "ui/shared/words.h"

namespace hw::ui {
namespace {

QString waitedText(const api::Waited& waited) {
  return (waited.is_lower_bound ? QStringLiteral("\u2265 ") : QString()) + CostWords::latency(waited.time);
}

QString recordCount(double records) { return canvas::countText(std::llround(records)); }

}  // namespace

QString ComparisonWords::name(const explain::RerunRow& row) {
  return row.acks.empty() ? tr("Your run") : QStringLiteral("acks=") + QString::fromStdString(row.acks);
}

QString ComparisonWords::heading(RerunColumn column) {
  switch (column) {
    case RerunColumn::throughput:
      return tr("Throughput");
    case RerunColumn::usual_latency:
      return tr("Usual latency");
    case RerunColumn::longest_wait:
      return tr("Longest wait");
    case RerunColumn::read_delay:
      return tr("Consumer delay");
    case RerunColumn::lost:
      return tr("Lost records");
  }
  return {};
}

QString ComparisonWords::definition(RerunColumn column) {
  switch (column) {
    case RerunColumn::throughput:
      return tr("Records that were acknowledged or sent with acks=0, per second of the whole run");
    case RerunColumn::usual_latency:
      return tr("The median time from send() to the acknowledgement");
    case RerunColumn::longest_wait:
      return tr("The longest time for which the producer held a record");
    case RerunColumn::read_delay:
      return tr("The longest time from send() until a consumer read the record");
    case RerunColumn::lost:
      return tr("Records that the producer took as written, but that are in no leader's log");
  }
  return {};
}

RerunFigure ComparisonWords::figure(const explain::RerunRow& row, RerunColumn column) {
  const api::RunCost& cost = row.cost;
  switch (column) {
    case RerunColumn::throughput:
      return {tr("%1/s").arg(recordCount(row.result.records_per_s)), {tr("on average")}};
    case RerunColumn::usual_latency:
      if (cost.usual_latency) return {waitedText(*cost.usual_latency)};
      return {row.acks == "0" ? tr("no reply") : tr("no ack"), {}, Tone::text_dim};
    case RerunColumn::longest_wait:
      return longestWait(row);
    case RerunColumn::read_delay:
      if (!cost.read_delay) return {tr("no reads"), {}, Tone::text_dim};
      if (!cost.read_delay->is_lower_bound) return {waitedText(*cost.read_delay), {tr("at most")}};
      return {waitedText(*cost.read_delay), {tr("still waiting")}, Tone::trouble};
    case RerunColumn::lost:
      return lostRecords(row);
  }
  return {};
}

RerunFigure ComparisonWords::longestWait(const explain::RerunRow& row) {
  const api::Waited& wait = row.cost.longest_wait;
  RerunFigure figure{waitedText(wait), {}, wait.is_lower_bound ? Tone::trouble : Tone::text};
  // Without it, a producer that asks for no reply would seem to wait for nothing.
  if (row.acks == "0") figure.notes << tr("until sent");
  const std::vector<api::StallPeriod>& stalls = row.cost.writes.stalls;
  if (stalls.empty()) return figure;
  for (const api::Obstacle& reason : std::ranges::max_element(stalls, {}, &api::StallPeriod::longest_gap)->reasons)
    figure.notes << CostWords::reason(reason);
  figure.notes.removeDuplicates();
  return figure;
}

RerunFigure ComparisonWords::lostRecords(const explain::RerunRow& row) {
  const api::Fared& result = row.result;
  const double lost = result.lost + result.lost_unconfirmed;
  RerunFigure figure{recordCount(lost)};
  if (lost > 0 && result.lost_unconfirmed == 0) figure.notes << tr("after an ack");
  if (lost > 0 && result.lost == 0) figure.notes << tr("without an error");
  const auto add = [&figure](const QString& form, double records) {
    if (records > 0) figure.notes << form.arg(recordCount(records));
  };
  add(tr("%1 reached no log"), static_cast<double>(row.cost.never_appended));
  add(tr("%1 more not delivered yet"), result.undelivered);
  add(tr("%1 failed with an error"), result.refused);
  add(tr("%1 duplicated"), result.twice);
  figure.tone = figure.notes.isEmpty() ? Tone::good : Tone::notice;
  if (lost > 0) figure.tone = Tone::loss;
  return figure;
}

QStringList ComparisonWords::stallLabels(const api::StallPeriod& stall) {
  const std::optional<explain::claim::Share> share = explain::extent_of(stall).share;
  if (!share) return {tr("Writes stalled"), tr("Stalled")};
  if (share->of != explain::claim::Share::Of::partitions) return {tr("Partly stalled")};
  return {tr("%n partition(s) stalled", nullptr, canvas::pluralOf(share->part)), tr("Partly stalled")};
}

QString ComparisonWords::gainWithLoss(const explain::Trade& trade) {
  const int lost = canvas::pluralOf(trade.lost_with_one);
  const QString count = canvas::countText(trade.lost_with_one);
  const QString one = waitedText(trade.with_one);
  const QString all = waitedText(trade.with_all);
  switch (trade.gain) {
    using enum explain::Trade::Gain;
    case kept_writing:
      return tr("acks=1 kept writing when acks=all could not, but lost %1 acknowledged record(s).", nullptr, lost).arg(count);
    case throughput:
      return tr("acks=1 wrote %2 times as much as acks=all, but lost %1 acknowledged record(s).", nullptr, lost)
          .arg(count, QString::number(trade.factor, 'f', 1));
    case shorter_wait:
      return tr("acks=1 cut the longest wait from %3 to %2, but lost %1 acknowledged record(s).", nullptr, lost)
          .arg(count, one, all);
    case latency:
      return tr("acks=1 cut the usual latency from %3 to %2, but lost %1 acknowledged record(s).", nullptr, lost)
          .arg(count, one, all);
    case none:
      break;
  }
  return tr("acks=1 lost %1 acknowledged record(s).", nullptr, lost).arg(count);
}

QString ComparisonWords::gainWithoutLoss(const explain::Trade& trade) {
  const QString one = waitedText(trade.with_one);
  const QString all = waitedText(trade.with_all);
  switch (trade.gain) {
    using enum explain::Trade::Gain;
    case kept_writing:
      return tr("acks=1 kept writing when acks=all could not, and has lost nothing so far.");
    case throughput:
      return tr("acks=1 wrote %1 times as much as acks=all, and has lost nothing so far.").arg(trade.factor, 0, 'f', 1);
    case shorter_wait:
      return tr("acks=1 cut the longest wait from %2 to %1, and has lost nothing so far.").arg(one, all);
    case latency:
      return tr("acks=1 cut the usual latency from %2 to %1, and has lost nothing so far.").arg(one, all);
    case none:
      break;
  }
  return tr("acks=1 has lost nothing so far.");
}

QString ComparisonWords::remark(const explain::Trade& trade) {
  const auto counted = [](const QString& form, std::int64_t count) { return form.arg(canvas::countText(count)); };
  if (trade.lost_with_all > 0)
    return counted(tr("Even acks=all lost %1 record(s).", nullptr, canvas::pluralOf(trade.lost_with_all)), trade.lost_with_all);
  if (trade.reads_wait_for_min_isr) return tr("Under min ISR, consumers cannot read new records.");
  if (trade.was_lucky) return tr("acks=0 and acks=1 lose records if a leader fails while its followers lag.");
  if (trade.never_appended > 0) return tr("acks=0 lost more: it never resends what a broker missed.");
  return trade.lost_with_one > 0 ? tr("acks=all lost nothing.") : QString();
}

CaptionText ComparisonWords::caption(const std::optional<explain::Trade>& trade) {
  if (!trade) return {{tr("These runs are not comparable.")}, {}, CaptionText::Mood::notice};
  return {{trade->lost_with_one > 0 ? gainWithLoss(*trade) : gainWithoutLoss(*trade)}, {remark(*trade)}, CaptionText::Mood::notice};
}

}  // namespace hw::ui
