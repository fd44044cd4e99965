#include "ui/caption/stalls.h"

#include "core/api/source.h"
#include "ui/caption/cause_words.h"
#include "ui/language/core_text.h"
#include "ui/shared/coming.h"
#include "ui/shared/text.h"
#include "ui/shared/words.h"

namespace hw::ui {
namespace {

using canvas::durationText;

QString slowBrokerSentence(const explain::Fault& fault, const api::Snapshot& snapshot) {
  const BrokerFaults& faults = *findBroker(snapshot, fault.broker);
  if (fault.reassignment == nullptr) return CaptionWords::tr("%1.").arg(coreSaid(slowdown_text(fault.broker, faults)));
  return CaptionWords::tr("Broker %1 is limited to %2 per second, and the reassignment of %3 uses that bandwidth.")
      .arg(QString::number(fault.broker.v), text::qs(shown(faults.bandwidth)), text::qs(fault.reassignment->name));
}

QString errorSentence(const api::ProducerView& producer) {
  return CaptionWords::tr("Producer %1 got %2.").arg(text::qs(producer.name), text::qs(producer.last_error));
}

QString acksAllSentence(const explain::Stall& stall) {
  if (stall.acks_all_timed_out && stall.only_delays) return CaptionWords::tr("Some acks=all writes have timed out.");
  if (stall.acks_all_timed_out) return CaptionWords::tr("acks=all gets REQUEST_TIMED_OUT.");
  if (stall.only_delays) return CaptionWords::tr("acks=all is delayed.");
  return stall.other_partitions_continue ? CaptionWords::tr("acks=all is blocked on the stalled partitions.")
                                         : CaptionWords::tr("acks=all is blocked.");
}

QString consumersSentence(const explain::Stall& stall) {
  if (stall.only_delays) return CaptionWords::tr("Consumers see those records late.");
  return stall.other_partitions_continue ? CaptionWords::tr("Consumers see nothing new on the stalled partitions.")
                                         : CaptionWords::tr("Consumers see nothing new.");
}

QString newReplicaSentence(const explain::Slowness& slowness) {
  const api::ReplicaView& replica = *slowness.new_replica;
  if (slowness.new_replicas > 1 || replica.behind <= 0)
    return CaptionWords::tr("%n new replica(s) not in sync yet.", nullptr, slowness.new_replicas);
  const int behind = text::plural(replica.behind);
  return (replica.throttled
              ? CaptionWords::tr("The throttled new replica of %2 on broker %1 is %n record(s) behind.", nullptr, behind)
              : CaptionWords::tr("The new replica of %2 on broker %1 is %n record(s) behind.", nullptr, behind))
      .arg(QString::number(replica.broker.v), text::qs(slowness.new_partition->name));
}

}  // namespace

QString stallHeadline(const explain::Stall& stall, const api::Snapshot& snapshot) {
  if (const api::ProducerView* producer = stall.producer) {
    if (stall.producer_is_slow && explain::is_acknowledged_steadily(*producer, snapshot.now))
      return CaptionWords::tr("Producer %1 is slow: an acknowledgement takes %2 on average.")
          .arg(text::qs(producer->name), durationText(millis(producer->ack_latency.ms() / 100 * 100)));
    const Duration wait = explain::time_overdue(*producer, snapshot.now);
    const int waiting = text::plural(producer->unanswered);
    return (stall.producer_is_slow
                ? CaptionWords::tr("Producer %1 is slow: %n record(s) waiting, for up to %2.", nullptr, waiting)
                : CaptionWords::tr("Producer %1 is stalled: %n record(s) waiting, for up to %2.", nullptr, waiting))
        .arg(text::qs(producer->name), durationText(secs(wait.ms() / 1000)));
  }
  if (stall.replica == nullptr) return {};
  // A follower outside the ISR also lacks records that are committed already.
  if (stall.followers == 1 && !stall.waits_outside_isr)
    return CaptionWords::tr("Broker %1 is %n record(s) behind, so %2 cannot commit them.", nullptr,
                            text::plural(stall.replica->behind))
        .arg(QString::number(stall.replica->broker.v), text::qs(stall.partition->name));
  const int count = stall.partitions;
  if (stall.only_delays)
    return CaptionWords::tr("Commits on %n partition(s) are delayed by %1.", nullptr, count).arg(brokersInCaption(stall.brokers));
  return coming::begun((stall.brokers.size() == 1
                            ? CaptionWords::tr("%1 lags, so new records are not committed on %n partition(s).", nullptr, count)
                            : CaptionWords::tr("%1 lag, so new records are not committed on %n partition(s).", nullptr, count))
                           .arg(brokersInCaption(stall.brokers)));
}

QString faultSentence(const explain::Fault& fault, const api::Snapshot& snapshot) {
  if (fault.link != nullptr)
    return (fault.link->cut ? CaptionWords::tr("The link from %1 to %2 is cut.")
                            : CaptionWords::tr("The link from %1 to %2 is slow or loses packets."))
        .arg(text::nodeName(fault.link->from, snapshot), text::nodeName(fault.link->to, snapshot));
  switch (fault.kind) {
    case api::ReplicaFault::broker_down:
      return downSentence(fault.broker, snapshot);
    case api::ReplicaFault::frozen:
      return CaptionWords::tr("The replica on broker %1 is frozen.").arg(fault.broker.v);
    case api::ReplicaFault::fetch_delay:
      return CaptionWords::tr("Broker %1's fetches are delayed by %2.").arg(fault.broker.v).arg(durationText(fault.delay));
    case api::ReplicaFault::slow_broker:
      return slowBrokerSentence(fault, snapshot);
    default:
      return {};
  }
}

QStringList stallConsequences(const explain::Stall& stall, const api::Snapshot& snapshot) {
  if (stall.producer != nullptr && explain::has_recent_error(*stall.producer, snapshot.now))
    return {errorSentence(*stall.producer)};
  if (stall.replica == nullptr) return {};
  QStringList sentences{stall.waits_outside_isr
                            ? CaptionWords::tr("Outside the ISR, a recently caught-up follower still holds back commits.")
                            : CaptionWords::tr("The high watermark waits for every ISR member.")};
  if (stall.acks_all_waits) sentences << acksAllSentence(stall);
  if (stall.acks_all_queues) sentences << CaptionWords::tr("Produce requests queue, so their delays add up.");
  if (stall.acks_1_continues) sentences << CaptionWords::tr("acks=1 continues.");
  if (stall.consumers_wait) sentences << consumersSentence(stall);
  return sentences;
}

QString soleCopySentence(const api::Snapshot& snapshot) {
  const explain::SoleCopies copies = explain::sole_copies_of(snapshot);
  if (copies.records == 0) return {};
  if (copies.brokers.size() > 1)
    return CaptionWords::tr("%n acknowledged record(s) exist on one broker only.", nullptr, text::plural(copies.records));
  return CaptionWords::tr("%n acknowledged record(s) exist only on broker %1.", nullptr, text::plural(copies.records))
      .arg(copies.brokers.begin()->v);
}

QString syncSentence(const api::Snapshot& snapshot) {
  const explain::Slowness slowness = explain::slowness_of(snapshot);
  if (slowness.new_replicas > 0) return newReplicaSentence(slowness);
  // Of a real cluster, only the ISR is known, and only while it responds.
  if (!api::has(snapshot, api::Capability::internals))
    return snapshot.source->trouble.empty() ? CaptionWords::tr("Every replica is in the ISR.") : QString();
  if (!slowness.slow_members.empty())
    return CaptionWords::tr("Each commit waits for %1, which the ISR still includes.").arg(brokersInCaption(slowness.slow_members));
  if (slowness.failing_producer != nullptr) return errorSentence(*slowness.failing_producer);
  return slowness.internal_topic_lacks_replicas ? CaptionWords::tr("All replicas of your topics are in sync.")
                                                : CaptionWords::tr("All replicas are in sync.");
}

}  // namespace hw::ui
