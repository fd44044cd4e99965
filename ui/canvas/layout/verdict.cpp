#include "ui/canvas/layout/verdict.h"

#include "core/api/client_views.h"
#include "core/explain/client_cost.h"
#include "core/explain/partition_flow.h"
#include "ui/shared/broker_words.h"
#include "ui/shared/coming.h"
#include "ui/shared/cost_words.h"
#include "ui/shared/lag_text.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {

namespace {

constexpr std::size_t kBrokersNamed = 3;
constexpr Duration kLongTransaction = secs(3);  // others come and go too fast for the eye

/// NOT_ENOUGH_REPLICAS as words: that fits a card, and can be broken.
QString errorWords(const std::string& error) {
  if (error.starts_with("NOT_ENOUGH_REPLICAS")) return CanvasText::tr("not enough replicas");
  if (error == "NOT_LEADER_OR_FOLLOWER") return CanvasText::tr("not the leader");
  if (error == "REQUEST_TIMED_OUT") return CanvasText::tr("timed out");
  if (error == "NETWORK_EXCEPTION") return CanvasText::tr("connection lost");
  if (error == "OUT_OF_ORDER_SEQUENCE_NUMBER") return CanvasText::tr("sequence gap");
  return QString::fromStdString(error).toLower().replace(QLatin1Char('_'), QLatin1Char(' '));
}

/// "Waiting 22 s for broker 2", or nothing if the reason is not known.
QString awaitedWords(const api::ClientWait& wait, Duration waited) {
  const std::int64_t seconds = waited.ms() / 1000;
  const std::vector<BrokerId>& brokers = wait.brokers;
  if (wait.had_other_reason && (wait.obstacle.detail == api::StallReason::no_leader || wait.obstacle.detail == api::StallReason::min_isr))
    return CanvasText::tr("Waiting %1 s. Now: %2").arg(seconds).arg(CostWords::reason(wait.obstacle));
  switch (wait.obstacle.detail) {
    case api::StallReason::no_leader: return CanvasText::tr("Waiting %1 s: no leader").arg(seconds);
    case api::StallReason::min_isr: return CanvasText::tr("Waiting %1 s: under min ISR").arg(seconds);
    case api::StallReason::high_watermark: return CanvasText::tr("Waiting %1 s for the high watermark").arg(seconds);
    case api::StallReason::stale_leader: return CanvasText::tr("Waiting %1 s. Now: outdated metadata").arg(seconds);
    default: break;
  }
  if (brokers.empty()) return {};
  if (brokers.size() <= kBrokersNamed && wait.had_other_reason)
    return CanvasText::tr("Waiting %1 s, now for %2").arg(seconds).arg(brokersPhrase(brokers));
  if (brokers.size() == 1) return CanvasText::tr("Waiting %1 s for broker %2").arg(seconds).arg(brokers.front().v);
  if (brokers.size() <= kBrokersNamed) return CanvasText::tr("Waiting %1 s for brokers %2").arg(seconds).arg(spacedBrokerList(brokers));
  return CanvasText::tr("Waiting %1 s for %2 brokers").arg(seconds).arg(brokers.size());
}

}  // namespace

bool waitsTooLong(const api::Snapshot& s, const api::ProducerView& p) {
  return explain::time_overdue(p, s.now) > api::kUsualWait;
}

QString waitReason(const api::Obstacle& obstacle) {
  if (obstacle.reason == api::StallReason::min_isr) return CanvasText::tr("The ISR is too small");
  // The picture shows what is wrong with a broker or its link, so the card only names the broker.
  const bool is_for_brokers =
      (obstacle.detail == api::StallReason::follower && obstacle.reason != api::StallReason::offsets_topic) ||
      (obstacle.reason == api::StallReason::link && !obstacle.brokers.empty());
  return is_for_brokers ? CanvasText::tr("for %1").arg(brokersPhrase(obstacle.brokers)) : coming::begun(CostWords::reason(obstacle));
}

Verdict atRiskVerdict(const api::ProducerView& p) {
  const std::int64_t at_risk = p.pending->acked_at_risk;
  const QString words = p.ledger.unconfirmed > 0 ? CanvasText::tr("%1 record(s) at risk", nullptr, pluralOf(at_risk))
                                                 : CanvasText::tr("%1 acked record(s) at risk", nullptr, pluralOf(at_risk));
  return {{words.arg(countText(at_risk))}, Icon::warning, Tone::notice, true};
}

Verdict verdictOf(const api::Snapshot& s, const api::ProducerView& p) {
  // Who was told yes since then has got over it.
  const bool open = !p.last_error.empty() && (!p.acked_at || *p.acked_at <= p.last_error_at);
  // A producer that has found the leader since then waits for another reason.
  const bool has_found_leader = p.last_error == "NOT_LEADER_OR_FOLLOWER" && p.wait && p.wait->obstacle.detail == api::StallReason::follower;
  const bool news = open && !has_found_leader && s.now - p.last_error_at < kRefusalIsNews;
  if (news || (open && (!p.running || (p.takes_input && p.unanswered == 0)))) return {{errorWords(p.last_error)}, Icon::cross, news ? Tone::loss : Tone::text_dim, true};
  if (!p.running) return {};
  const QString awaited = p.wait && waitsTooLong(s, p) ? awaitedWords(*p.wait, explain::time_overdue(p, s.now)) : QString();
  const QString waiting = p.unanswered > 0 ? CanvasText::tr("%1 waiting").arg(countText(p.unanswered)) : CanvasText::tr("Waiting");
  if (!awaited.isEmpty()) return {{awaited}, Icon::hourglass, Tone::notice, true, waiting};
  if (p.acks == api::Acks::none) return {{CanvasText::tr("No acks requested"), CanvasText::tr("No acks")}, Icon::ring, Tone::text_dim};
  if (waitsTooLong(s, p)) {
    const QString seconds = QString::number(explain::time_overdue(p, s.now).us / 1000000), count = countText(p.unanswered);
    if (p.unanswered == 0)
      return {{CanvasText::tr("No ack for %1 s").arg(seconds), waiting}, Icon::hourglass, Tone::notice, false, waiting};
    return {
        {CanvasText::tr("%1 waiting, oldest %2 s").arg(count, seconds), waiting}, Icon::hourglass, Tone::notice, false, waiting};
  }
  // In slow motion, the latest acknowledgement would be taken for that of the followed record.
  if (const api::Caption* followed = explain::followed_record(s); followed && followed->what.client.producer == p.index && p.unanswered > 0)
    return {{waiting}, Icon::hourglass, Tone::text_dim};
  if (p.wait && p.wait->obstacle.blocks)
    return {{coming::begun(CostWords::reason(p.wait->obstacle))}, Icon::hourglass, Tone::notice, true, waiting};
  if (p.record && p.record->real.blocker.blocks)
    return {{coming::begun(CostWords::reason(p.record->real.blocker))}, Icon::warning, Tone::notice, true};
  // The brokers do not see whether a real producer waits, so an old acknowledgement says nothing about the present.
  const Duration quiet = p.real && p.record ? s.now - p.record->progressed_at.value_or(s.now) : Duration{};
  if (quiet > api::kUsualWait * 2)
    return {{CanvasText::tr("Last ack %1 s ago").arg(quiet.ms() / 1000)}, Icon::ring, Tone::text_dim};
  if (p.ledger.acked == 0) return {{CanvasText::tr("No ack yet")}, Icon::ring, Tone::text_dim};
  if (p.pending && p.pending->acked_at_risk > 0) return atRiskVerdict(p);
  // Written, and worth nothing yet to who reads committed records.
  if (p.transaction_since && s.now - *p.transaction_since > kLongTransaction)
    return {{CanvasText::tr("Acked, not committed"), CanvasText::tr("Not committed")}, Icon::hourglass, Tone::notice};
  if (p.ledger.acked_then_lost + p.ledger.unconfirmed_lost > 0)
    return {{CanvasText::tr("Writing, after a loss"), CanvasText::tr("Lost records")}, Icon::warning, Tone::loss};
  if (p.real && p.record && p.ack_latency > api::kUsualWait) {
    const QString slow = lagText(CostWords::latency(p.ack_latency), 1, !p.record->real.latency_is_lower_bound);
    return {{CanvasText::tr("Acked in %1").arg(slow)}, Icon::hourglass, Tone::notice};
  }
  QStringList words{CanvasText::tr("Acked by all in-sync replicas"), CanvasText::tr("Acked by the ISR"),
                    CanvasText::tr("Acked by ISR")};
  if (p.acks == api::Acks::leader) words = {CanvasText::tr("Acked by the leader"), CanvasText::tr("Acked by leader")};
  // The mean of the second after a stall is that of the records that waited.
  const Duration latency = p.record && !p.record->real.latency_is_lower_bound ? p.record->latency : Duration{};
  const QString brief = latency.us > 0 ? CanvasText::tr("Acked in %1").arg(CostWords::latency(latency)) : QString();
  return {words, Icon::tick, Tone::good, false, brief};
}

}  // namespace hw::ui::canvas
