#include "ui/canvas/layout/control.h"

#include "core/api/snapshot_lookup.h"
#include "ui/canvas/layout/controllers_layout.h"
#include "ui/canvas/layout/incident_tips.h"
#include "ui/canvas/layout/layout.h"
#include "ui/canvas/layout/legend.h"
#include "ui/canvas/layout/menu.h"
#include "ui/canvas/layout/rack_band.h"
#include "ui/canvas/layout/records_words.h"
#include "ui/canvas/layout/replica_list.h"
#include "ui/language/core_text.h"
#include "ui/language/sentences.h"
#include "ui/shared/broker_words.h"
#include "ui/shared/client_words.h"
#include "ui/shared/lag_text.h"
#include "ui/shared/other_failures.h"
#include "ui/shared/why_not.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {

namespace {

QString isrPhrase(const api::PartitionView& p) {
  return QStringLiteral("ISR: ") + (!p.isr_known ? CanvasText::tr("unknown") : p.isr.empty() ? CanvasText::tr("none") : brokersPhrase(p.isr));
}

QString replicaSentence(const api::PartitionView& p, const api::ReplicaView& r) {
  QString out = QString::fromStdString(p.name) + QStringLiteral(", ") + CanvasText::tr("broker %1").arg(r.broker.v)
      + QStringLiteral(": ") + replicaStatusWord(r.status());
  if ((r.status() == api::ReplicaStatus::out_of_sync || r.status() == api::ReplicaStatus::lagging) && r.behind > 0) out += QStringLiteral(", ") + CanvasText::tr("%n record(s) behind", nullptr, pluralOf(r.behind));
  if (r.divergent_from.v >= 0 && r.leo.v > r.divergent_from.v) out += QStringLiteral(", ")
    + CanvasText::tr("%n divergent record(s)", nullptr, pluralOf(r.leo.v - r.divergent_from.v));
  return out;
}

Html cellTip(const api::Snapshot& s, const Control& c) {
  const auto* p = findPartition(s, c.target.partition);
  const auto* r = p ? findReplica(*p, c.target.broker) : nullptr;
  if (!r) return {};
  Html out = element("b", replicaSentence(*p, *r)) + lineBreak();
  const api::BrokerView* host = api::broker_in(s, r->broker);
  out += (host != nullptr && host->state == api::BrokerState::killed ? CanvasText::tr("log end offset %1, checkpointed high watermark %2, leader epoch %3")
                                                                     : CanvasText::tr("log end offset %1, high watermark %2, leader epoch %3")).arg(r->leo.v).arg(r->hw.v).arg(r->last_epoch.v);
  out += lineBreak() + CanvasText::tr("Replicas: %1").arg(brokersPhrase(replicaBrokers(*p))) + lineBreak() + isrPhrase(*p);
  if (!p->elr.empty()) out += lineBreak() + QStringLiteral("ELR: ") + brokersPhrase(p->elr);
  if (r->leader && p->last_stable.v >= 0) out += lineBreak()
    + CanvasText::tr("A transaction has been open since offset %1, the last stable offset (LSO). Consumers with isolation.level=read_committed read only below that offset.").arg(p->last_stable.v);
  out += replicaStorageTip(*r);
  if (r->frozen) out += lineBreak() + CanvasText::tr("The replica fetcher is frozen.");
  if (r->slow.us > 0) out += lineBreak()
    + CanvasText::tr("The replica fetcher waits %1 before each fetch.").arg(durationText(r->slow));
  if (knowsItsHighWatermarkLate(*r)) out += lineBreak()
    + CanvasText::tr("This new leader still has the high watermark that it received as a follower. The high watermark advances after the followers fetch.");
  if (const history::Heir* heir = api::heir_in(s.what_if.get(), *p); r->leader && heir != nullptr && heir->lost > 0)
    out += lineBreak() + CanvasText::tr("If this leader died now, %n record(s) would be lost.", nullptr, pluralOf(heir->lost));
  if (const QString at_risk = r->leader ? recordsAtRiskText(s, *p) : QString(); !at_risk.isEmpty())
    out += lineBreak() + CanvasText::tr("If this leader died now, the partition would go offline: %1.").arg(at_risk);
  return out + lineBreak() + CanvasText::tr("Click to see the records. Drag to another broker to reassign this replica.");
}

QString partitionTip(const api::Snapshot& s, const Control& c) {
  const auto* p = findPartition(s, c.target.partition);
  if (!p) return {};
  const explain::PartitionStatus t = explain::status_of(*p);
  QString out = QString::fromStdString(p->name) + QStringLiteral(": ");
  if (t == explain::PartitionStatus::unknown) return out + CanvasText::tr("The logs do not have the leader or the ISR at this time.");
  out += p->leader.v < 0 ? CanvasText::tr("no leader") : CanvasText::tr("led by broker %1, epoch %2").arg(p->leader.v).arg(p->leader_epoch.v);
  out += QStringLiteral(". %1. min.insync.replicas=%2").arg(isrPhrase(*p), p->min_isr < 0 ? QStringLiteral("?") : QString::number(p->min_isr));
  if (t != explain::PartitionStatus::none) out += QStringLiteral(". ") + rowTroubleWord(t);
  if (t == explain::PartitionStatus::unclean) out += QStringLiteral(": ") + CanvasText::tr("the leader was elected from outside the ISR.");
  if (t == explain::PartitionStatus::not_preferred) out += QStringLiteral(": ") + CanvasText::tr("the preferred leader is broker %1").arg(p->preferred.v);
  return out;
}

/// The same for who points at it: with what its short words mean.
Html partitionWords(const api::Snapshot& s, const Control& c) {
  const auto* p = findPartition(s, c.target.partition);
  const auto line = [](Term t) { return lineBreak() + element("i", termText(t)) + QStringLiteral(": ") + termMeaning(t); };
  return partitionTip(s, c) + (p ? lineBreak() + replicaListSentence(*p) : Html()) +
         (p && !p->elr.empty() ? line(Term::elr) : Html());
}

Html ledgerTip(const api::ProducerView& p) {
  const auto& l = p.ledger;
  Html out = CanvasText::tr("%1 writes to %2").arg(QString::fromStdString(p.name), QString::fromStdString(p.topic));
  out += lineBreak()
      + CanvasText::tr("sent %1, in flight %2, acknowledged %3, failed %4").arg(l.sent).arg(l.in_flight).arg(l.acked).arg(lagText(QString::number(l.failed), l.failed, !p.real));
  out += lineBreak() + CanvasText::tr("acked but lost: %1").arg(l.acked_then_lost);
  out += lineBreak()
      + (p.real ? CanvasText::tr("written, not acked: %1, duplicated: %2") : CanvasText::tr("failed but written: %1, duplicated: %2"))
            .arg(l.kept_unacked).arg(lagText(QString::number(l.duplicated), l.duplicated, p.duplicates_known));
  if (l.out_of_order > 0) out += lineBreak() + CanvasText::tr("out of order: %1").arg(l.out_of_order);
  if (l.unconfirmed > 0)
    out += lineBreak() + CanvasText::tr("sent with acks=0 (never acknowledged): %1, lost: %2").arg(l.unconfirmed).arg(l.unconfirmed_lost);
  if (!p.last_error.empty()) out += lineBreak() + CanvasText::tr("last error: %1").arg(QString::fromStdString(p.last_error));
  return out;
}

QString acksTip(int value) {
  switch (value) {
    case 0: return CanvasText::tr("acks=0: the producer does not wait for a response. Highest throughput, highest risk of data loss.");
    case 1: return CanvasText::tr("acks=1: the producer waits for the leader only. A record is lost if the leader fails before a follower fetches it.");
    default: return CanvasText::tr("acks=all: the producer waits for all in-sync replicas. Writes are rejected while the ISR is smaller than min.insync.replicas.");
  }
}

}  // namespace

Control brokerButton(const api::BrokerView& b, ControlKind kind, const QRectF& rect) {
  const QString base = QStringLiteral("broker/%1/").arg(b.id.v);
  const Selection target = Selection::ofBroker(b.id);
  const bool gone = brokerIsDown(b), paused = b.state == api::BrokerState::paused;
  if (kind == ControlKind::pause) return {base + QStringLiteral("pause"), kind, rect, target, 0, paused, paused ? b.can_resume : b.can_pause};
  if (kind == ControlKind::kill) return {base + QStringLiteral("kill"), kind, rect, target, 0, false, b.can_kill};
  return {base + QStringLiteral("power"), ControlKind::power, rect, target, 0, !gone, gone ? b.can_start : b.can_stop};
}

QString controlName(const api::Snapshot& s, const Control& c) {
  const int b = c.target.broker.v;
  switch (c.kind) {
    case ControlKind::broker: {
      const auto* v = findBroker(s, c.target.broker);
      if (!v) return {};
      const QString controls = controlsWord(s, *v);
      return CanvasText::tr("Broker %1, %2, leader replicas: %3 of %4").arg(b).arg(brokerStateWord(*v)).arg(v->leads).arg(v->replicas) + (controls.isEmpty() ? QString() : QStringLiteral(", ") + controls);
    }
    case ControlKind::power: return c.on ? CanvasText::tr("Stop broker %1 (controlled shutdown)").arg(b)
        : CanvasText::tr("Start broker %1").arg(b);
    case ControlKind::kill: return CanvasText::tr("Kill broker %1").arg(b);
    case ControlKind::pause: return c.on ? CanvasText::tr("Resume broker %1").arg(b) : CanvasText::tr("Pause broker %1 (SIGSTOP)").arg(b);
    case ControlKind::lag: return CanvasText::tr("Replication lag of broker %1").arg(b);
    case ControlKind::topic: return selectionTitle(s, c.target);
    case ControlKind::partition: return partitionTip(s, c);
    case ControlKind::cell: {
      const auto* p = findPartition(s, c.target.partition);
      const auto* r = p ? findReplica(*p, c.target.broker) : nullptr;
      return r ? replicaSentence(*p, *r) : QString();
    }
    case ControlKind::producer:
    case ControlKind::consumer:
    case ControlKind::group: return selectionTitle(s, c.target);
    case ControlKind::acks:
      return CanvasText::tr("acks %1 for producer %2").arg(c.value < 0 ? QStringLiteral("all") : QString::number(c.value),
          nodeWord(node(c.target.client.producer), s));
    case ControlKind::died: return CanvasText::tr("If broker %1 died now").arg(b);
    case ControlKind::add_broker: return CanvasText::tr("Add a broker");
    case ControlKind::add_topic: return CanvasText::tr("Create a topic");
    case ControlKind::open_records: return CanvasText::tr("Show the records of %1").arg(selectionTitle(s, c.target));
    case ControlKind::heartbeat: return CanvasText::tr("Heartbeats of broker %1").arg(b);
    case ControlKind::replication: return CanvasText::tr("%1: replication factor %2").arg(selectionTitle(s, c.target)).arg(c.value);
    case ControlKind::min_isr: return CanvasText::tr("%1: min.insync.replicas=%2").arg(selectionTitle(s, c.target)).arg(c.value);
    case ControlKind::unclean: return CanvasText::tr("%1: unclean leader election").arg(selectionTitle(s, c.target));
    case ControlKind::add_producer: return CanvasText::tr("Start another producer");
    case ControlKind::send_record:
      return CanvasText::tr("Send one record with %1").arg(nodeWord(node(c.target.client.producer), s));
    case ControlKind::rerun: return CanvasText::tr("Compare settings");
    case ControlKind::add_consumer: return CanvasText::tr("Start another consumer");
    case ControlKind::consumer_power:
      return (c.on ? CanvasText::tr("Stop consumer %1") : CanvasText::tr("Start consumer %1")).arg(nodeWord(node(c.target.client.consumer), s));
    case ControlKind::consumer_speed:
      return (c.value == 0 ? CanvasText::tr("Consumer %1 reads at full speed")
                           : CanvasText::tr("Consumer %1 processes %n record(s) per second", nullptr, 1000 / c.value))
          .arg(nodeWord(node(c.target.client.consumer), s));
    case ControlKind::consumer_kill: return CanvasText::tr("Kill consumer %1").arg(nodeWord(node(c.target.client.consumer), s));
    case ControlKind::link:
    case ControlKind::controller: return selectionTitle(s, c.target);
    case ControlKind::rack:
    case ControlKind::rack_isolate:
    case ControlKind::rack_kill:
    case ControlKind::rack_link: return rackControlName(s, c);
    case ControlKind::records_back: return CanvasText::tr("Back to all partitions");
    case ControlKind::records_row:
    case ControlKind::records_shares:
    case ControlKind::records_head:
    case ControlKind::records_gone: return recordsControlName(s, c);
  }
  return {};
}

Html controlTip(const api::Snapshot& s, const Control& c) {
  const Html name = controlName(s, c);
  if (!c.enabled()) return name + lineBreak() + whyNotText(c.why);
  if (isRackControl(c)) return name + lineBreak() + rackControlHelp(c);
  switch (c.kind) {
    case ControlKind::broker: {
      const auto* v = findBroker(s, c.target.broker);
      if (!v) return name;
      Html out = name + lineBreak() + CanvasText::tr("%1 since %2").arg(brokerStateWord(*v), clockText(v->state_since));
      if (!v->rack.empty())
        out += lineBreak() + CanvasText::tr("rack %1").arg(QString::fromStdString(v->rack));
      return out + brokerFaultsTip(*v);
    }
    case ControlKind::heartbeat: {
      const auto* v = findBroker(s, c.target.broker);
      return name + lineBreak() +
             joinedSentences({CanvasText::tr("The controller fences a broker after %1 without a heartbeat.")
                                  .arg(durationText(v ? v->session_timeout : Duration{})),
                              CanvasText::tr("It then elects new leaders from the ISRs.")});
    }
    case ControlKind::replication: return name + lineBreak() + CanvasText::tr("Reassigns every partition. New replicas go to other racks first, and copy the leader's log.");
    case ControlKind::power:
      return name + lineBreak() + (c.on ? CanvasText::tr("The broker moves its leaders to other brokers, then shuts down.")
          : CanvasText::tr("The broker keeps its logs. Its replicas rejoin the ISR after they catch up."));
    case ControlKind::kill:
      return name + lineBreak()
          + CanvasText::tr("Equivalent to kill -9. The controller detects the failure after the session timeout.");
    case ControlKind::pause:
      return name + lineBreak()
          + CanvasText::tr("Unlike a killed process, a paused process keeps its connections open.");
    case ControlKind::lag:
      return name + lineBreak() +
             joinedSentences({CanvasText::tr("Adds this delay to each of the broker's replica fetches."),
                              CanvasText::tr("Above the mark (%1, replica.lag.time.max.ms), its followers leave the ISR. They can "
                                             "from half of that, because catching up takes two fetches.")
                                  .arg(durationText(s.lag_time_max))});
    case ControlKind::send_record:
      return name + lineBreak() + CanvasText::tr("Follows the record to the consumer, step by step.");
    case ControlKind::rerun:
      return name + lineBreak() + CanvasText::tr("Tries each acks value and min ISR against typical failures.");
    case ControlKind::consumer_power: return c.on ? name + lineBreak() + CanvasText::tr("Stop (leave the group)") : name;
    case ControlKind::consumer_kill: return name + lineBreak() + CanvasText::tr("Kill (detected after the session timeout)");
    case ControlKind::link: return name + lineBreak() + CanvasText::tr("Right-click to add delay or packet loss, or to cut the link.");
    case ControlKind::cell: return cellTip(s, c);
    case ControlKind::partition: return partitionWords(s, c);
    case ControlKind::producer: {
      const auto* p = findProducer(s, c.target.client.producer);
      return p ? ledgerTip(*p) + pendingRecordsTip(*p) + injectionsTip(s, p->name) : name;
    }
    case ControlKind::consumer: {
      const auto* v = findConsumer(s, c.target.client.consumer);
      if (!v) return name;
      Html out = name + lineBreak()
          + CanvasText::tr("state %1, records read: %2, lag %3").arg(coreSaid(v->state))
                .arg(v->record && v->record->real.shares_client_id ? CanvasText::tr("unknown") : QString::number(v->records_read))
                .arg(lagRecordsText(consumerLag(s, *v)));
      if (!v->assigned.empty()) out += lineBreak() + CanvasText::tr("partitions %1").arg(partitionNumbersText(v->assigned));
      out += pollLoopTip(s, *v) + injectionsTip(s, v->name);
      if (v->share) return out + lineBreak() + CanvasText::tr("Share group member. Each record is delivered to one member, which locks it while processing it.");
      return out + lineBreak() + CanvasText::tr("A consumer never reads past the high watermark.");
    }
    case ControlKind::group: return name + groupProcessingTip(s, c.target.group.toStdString());
    case ControlKind::acks: return acksTip(c.value);
    case ControlKind::min_isr: return name + lineBreak() + CanvasText::tr("With fewer in-sync replicas, acks=all writes are rejected.");
    case ControlKind::unclean:
      return name + lineBreak() + CanvasText::tr("If no in-sync replica is running, an out-of-sync replica may be elected. That loses records.");
    case ControlKind::controller:
      if (s.zookeeper)
        return name + lineBreak() + CanvasText::tr("Each broker has a ZooKeeper session. The first broker to create /controller "
                                                   "becomes the controller. If it fails, another broker can take over only after "
                                                   "its session expires. No leaders are elected until the new controller has loaded "
                                                   "the state of all partitions.")
            + lineBreak() + CanvasText::tr("Click to stop ZooKeeper or kill the controller.");
      return name + lineBreak() + CanvasText::tr("The active controller manages partition leaders, ISRs and topics. A metadata "
                                                 "change is committed once a majority of the controllers has written it.")
          + lineBreak() + CanvasText::tr("Click to stop, kill or pause this controller.");
    case ControlKind::died: return name + lineBreak()
        + CanvasText::tr("Calculated from the current state. Point at another broker to see the impact of losing it.");
    default: return name;
  }
}

}  // namespace hw::ui::canvas
