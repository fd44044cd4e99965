#include "ui/caption/outage.h"

#include <set>

#include "core/base/search.h"
#include "ui/caption/cause_words.h"
#include "ui/caption/wait_words.h"

namespace hw::ui {
namespace {

using explain::PartitionStatus;

/// Says when the broker went down, if there is only one and the headline does not name it.
QString otherBrokerDown(const std::set<BrokerId>& ids, const explain::Situation& now, const api::Snapshot& snapshot) {
  const auto names_it = [&ids](const Event* root) {
    return root->kind == EventKind::rack_state || (root->kind == EventKind::broker_state && ids.contains(root->broker));
  };
  if (ids.size() != 1 || (!now.stall_comes_first && any_of(now.chain.roots, names_it))) return {};
  return downSentence(*ids.begin(), snapshot);
}

QString noControllerSentence() { return CaptionWords::tr("No controller is active, so no leader can be elected."); }

QStringList offlineExplanation(const explain::Situation& now, const api::Snapshot& snapshot) {
  const explain::Outage& outage = now.outage;
  if (outage.election_pending) return {CaptionWords::tr("The controller has not elected a new leader yet.")};
  QStringList sentences{CaptionWords::tr("No in-sync replica is available.")};
  if (outage.no_controller) return sentences << noControllerSentence();
  const QString pending = pendingElectionSentence(now.waits, cmd::ElectionKind::unclean, snapshot.now);
  if (!pending.isEmpty()) sentences.prepend(pending);
  if (!outage.brokers.empty()) {
    sentences << (outage.shutdowns_unknown    ? CaptionWords::tr("An election waits for %1.")
                  : outage.brokers.size() > 1 ? CaptionWords::tr("A clean election waits for an eligible replica on %1.")
                                              : CaptionWords::tr("A clean election waits for %1."))
                     .arg(brokersInCaption(outage.brokers));
  }
  if (outage.unclean_enabled) {
    if (pending.isEmpty())
      sentences << CaptionWords::tr("Unclean election is enabled, so any replica that returns first is elected.");
  } else if (outage.none_eligible && outage.brokers.empty() && outage.unclean_only == 0) {
    sentences = {CaptionWords::tr("No replica is eligible, so only an unclean election helps."),
                 CaptionWords::tr("Changing min ISR makes Kafka forget the eligible replicas.")};
  } else if (outage.unclean_only > 0) {
    sentences << CaptionWords::tr(
                     "After an unclean shutdown, Kafka waits for %1, and then elects the last known leader of %n partition(s).",
                     nullptr, outage.unclean_only)
                     .arg(brokersInCaption(outage.unclean_brokers));
  }
  return sentences << otherBrokerDown(outage.brokers.empty() ? outage.unclean_brokers : outage.brokers, now, snapshot);
}

QStringList unreachableExplanation(const explain::Situation& now, const api::Snapshot& snapshot) {
  const std::set<BrokerId>& silent = now.outage.brokers;
  QStringList sentences{otherBrokerDown(silent, now, snapshot)};
  if (now.outage.no_controller) return sentences << noControllerSentence();
  if (silent.empty()) return sentences;
  sentences << (silent.size() == 1 ? CaptionWords::tr("No leader is elected until the session of %1 times out.")
                                   : CaptionWords::tr("Each leader on %1 is replaced only when its session times out."))
                   .arg(brokersInCaption(silent));
  if (now.stall.brokers != silent) return sentences;
  return sentences << CaptionWords::tr("Commits on %n other partition(s) wait for %1, still in the ISR.", nullptr,
                                       now.stall.partitions)
                          .arg(brokersInCaption(silent));
}

QStringList minIsrExplanation(const explain::Outage& outage) {
  QStringList sentences{
      outage.holds_earlier_writes
          ? CaptionWords::tr("New acks=all writes get NOT_ENOUGH_REPLICAS. Those already in the log wait until REQUEST_TIMED_OUT.")
          : CaptionWords::tr("Producers with acks=all get NOT_ENOUGH_REPLICAS.")};
  if (outage.accepts_other_acks) {
    sentences.insert(
        outage.holds_earlier_writes ? 1 : 0,
        outage.hides_accepted_writes
            ? CaptionWords::tr("Producers with acks=0 or acks=1 still write, but consumers cannot read those records yet.")
            : CaptionWords::tr("Producers with acks=0 or acks=1 still write."));
  }
  if (!outage.brokers.empty()) sentences << CaptionWords::tr("The ISR lacks %1.").arg(brokersInCaption(outage.brokers));
  return sentences;
}

QString countSentence(PartitionStatus status, int count, bool from_chain) {
  if (status == PartitionStatus::offline)
    return from_chain ? CaptionWords::tr("%n partition(s) offline.", nullptr, count)
                      : CaptionWords::tr("Still offline: %n partition(s).", nullptr, count);
  if (status == PartitionStatus::unreachable_leader)
    return from_chain ? CaptionWords::tr("%n leader(s) unreachable.", nullptr, count)
                      : CaptionWords::tr("Still unreachable: %n leader(s).", nullptr, count);
  return from_chain ? CaptionWords::tr("%n partition(s) under min ISR.", nullptr, count)
                    : CaptionWords::tr("Still under min ISR: %n partition(s).", nullptr, count);
}

}  // namespace

QString outageHeadline(const explain::Outage& outage) {
  if (outage.partitions == 0) return {};
  if (outage.from_chain == 0) return countSentence(outage.status, outage.partitions, false);
  QString headline = countSentence(outage.status, outage.from_chain, true);
  if (outage.from_chain < outage.partitions)
    headline += QLatin1Char(' ') + CaptionWords::tr("%n more from other causes.", nullptr, outage.partitions - outage.from_chain);
  return headline;
}

QStringList outageExplanation(const explain::Situation& now, const api::Snapshot& snapshot) {
  if (now.outage.status == PartitionStatus::offline) return offlineExplanation(now, snapshot);
  if (now.outage.status == PartitionStatus::unreachable_leader) return unreachableExplanation(now, snapshot);
  return now.outage.status == PartitionStatus::under_min_isr ? minIsrExplanation(now.outage) : QStringList();
}

QString underReplicationSentence(const explain::Situation& now, const api::Snapshot& snapshot) {
  const explain::UnderReplication& under = now.under_replication;
  if (under.partitions == 0) return {};
  if (under.missing.empty() || under.from_chain)
    return CaptionWords::tr("%n partition(s) under-replicated.", nullptr, under.partitions);
  const QString sentence =
      (under.missing.size() > 1 ? CaptionWords::tr("The ISR of %n partition(s) lacks replicas on %1.", nullptr, under.partitions)
                                : CaptionWords::tr("The ISR of %n partition(s) lacks %1.", nullptr, under.partitions))
          .arg(brokersInCaption(under.missing));
  return QStringLiteral("%1 %2").arg(sentence, otherBrokerDown(under.missing, now, snapshot)).trimmed();
}

}  // namespace hw::ui
