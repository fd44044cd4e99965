#include "core/api/snapshot_lookup.h"
#include "core/base/duration_text.h"
#include "ui/language/core_text.h"
#include "ui/shared/words.h"

#include <QDateTime>
#include <QLocale>
#include <QStringList>
#include <algorithm>
#include <cmath>
#include <limits>

namespace hw::ui::canvas {

using api::BrokerState;

bool brokerIsDown(const api::BrokerView& b) { return b.state == BrokerState::stopped || b.state == BrokerState::killed || b.state == BrokerState::gone || b.state == BrokerState::fenced; }

bool brokerIsUp(const api::BrokerView& b) { return api::is_up(b); }

QString brokerStateWord(const api::BrokerView& b) {
  switch (b.state) {
    case BrokerState::starting: return CanvasText::tr("Starting");
    case BrokerState::shutting_down: return CanvasText::tr("Shutting down");
    case BrokerState::stopped: return CanvasText::tr("Stopped");
    case BrokerState::killed: return CanvasText::tr("Killed");
    case BrokerState::paused: return CanvasText::tr("Paused");
    case BrokerState::gone: return CanvasText::tr("Offline");
    case BrokerState::fenced: return CanvasText::tr("Fenced");
    case BrokerState::unknown: return CanvasText::tr("Unknown");
    case BrokerState::running: break;
  }
  return b.registration == api::Registration::fenced ? CanvasText::tr("Fenced") : CanvasText::tr("Up");
}

Tone brokerStateTone(const api::BrokerView& b) {
  if (brokerIsUp(b)) return Tone::good;
  switch (b.state) {
    case BrokerState::starting:
    case BrokerState::shutting_down: return Tone::notice;
    case BrokerState::stopped: return Tone::offline;
    case BrokerState::unknown: return Tone::text_dim;
    case BrokerState::killed:
    case BrokerState::fenced:
    case BrokerState::gone: return Tone::loss;
    default: return Tone::trouble;
  }
}

QString durationText(Duration d) { return coreSaid(duration_text(d, Precision::rounded)); }

QString countText(std::int64_t n) {
  if (std::llabs(n) < 100000) return QLocale(QLocale::English).toString(static_cast<qlonglong>(n));
  if (std::llabs(n) < 10000000) return QString::number(n / 1000) + QStringLiteral(" k");
  return QString::number(static_cast<double>(n) / 1e6, 'f', 1) + QStringLiteral(" M");
}

QString offsetText(std::int64_t o) { return o < 0 ? QStringLiteral("\u2013") : QLocale(QLocale::English).toString(static_cast<qlonglong>(o)); }

QString offsetEndText(std::int64_t o) {
  if (o < 0) return offsetText(o);
  const QString digits = QString::number(o);
  return digits.size() <= 3 ? digits : QChar(0x2026) + digits.right(3);
}

int pluralOf(std::int64_t n) { return static_cast<int>(std::clamp<std::int64_t>(n, 0, std::numeric_limits<int>::max())); }

QString rateText(double r) {
  if (r >= 100000) return QStringLiteral("%1 k/s").arg(std::llround(r / 1000));
  return QStringLiteral("%1/s").arg(r < 10 ? QString::number(r, 'g', 2) : QString::number(std::llround(r)));
}

namespace {
std::optional<std::int64_t> clock_origin_ms;
bool clock_is_utc = false;
}

void setClockOrigin(std::optional<std::int64_t> unix_ms, bool utc) {
  clock_origin_ms = unix_ms;
  clock_is_utc = utc;
}

QString wholeSeconds(Time t) { return clockText(std::max(t, Time{})).section(QLatin1Char('.'), 0, 0); }

QString clockText(Time t) {
  const std::int64_t ms = t.us / 1000;
  if (clock_origin_ms) {
    const QDateTime at = QDateTime::fromMSecsSinceEpoch(*clock_origin_ms + ms);
    if (clock_is_utc) return at.toUTC().toString(QStringLiteral("HH:mm:ss"));
    return at.toString(at.date() == QDate::currentDate() ? QStringLiteral("HH:mm:ss") : QStringLiteral("MM-dd HH:mm:ss"));
  }
  return QStringLiteral("%1:%2.%3")
      .arg(ms / 60000, 2, 10, QLatin1Char('0'))
      .arg(ms / 1000 % 60, 2, 10, QLatin1Char('0'))
      .arg(ms % 1000, 3, 10, QLatin1Char('0'));
}

ReplicaState replicaState(const api::ReplicaView& r) {
  switch (r.status()) {
    case api::ReplicaStatus::unknown: return ReplicaState::unknown;
    case api::ReplicaStatus::leader: return ReplicaState::leader;
    case api::ReplicaStatus::in_sync:
    case api::ReplicaStatus::lagging: return ReplicaState::in_sync;
    case api::ReplicaStatus::fenced:
    case api::ReplicaStatus::stale_leader:
    case api::ReplicaStatus::out_of_sync: return ReplicaState::out_of_sync;
    default: return ReplicaState::offline;
  }
}

bool givesNoAnswer(const api::ReplicaView& r) { return r.status() == api::ReplicaStatus::unreachable_leader; }

Tone replicaStatusTone(const api::ReplicaView& r) { return r.status() == api::ReplicaStatus::lagging ? Tone::trouble : replicaTone(replicaState(r)); }

bool knowsItsHighWatermarkLate(const api::ReplicaView& r) {
  return r.leader && r.online && !r.epochs.empty() && r.hw < r.epochs.back().start && r.log_start < r.epochs.back().start;
}

QString replicaStatusWord(api::ReplicaStatus status) {
  switch (status) {
    case api::ReplicaStatus::leader: return CanvasText::tr("leader");
    case api::ReplicaStatus::unreachable_leader: return CanvasText::tr("leader, unreachable");
    case api::ReplicaStatus::in_sync: return CanvasText::tr("in sync");
    case api::ReplicaStatus::lagging: return CanvasText::tr("lagging, still in the ISR");
    case api::ReplicaStatus::offline_in_isr: return CanvasText::tr("offline, still in the ISR");
    case api::ReplicaStatus::out_of_sync: return CanvasText::tr("out of sync");
    case api::ReplicaStatus::offline: return CanvasText::tr("offline");
    case api::ReplicaStatus::fenced: return CanvasText::tr("out of the ISR, on a fenced broker");
    case api::ReplicaStatus::stale_leader: return CanvasText::tr("fenced, but thinks that it leads");
    case api::ReplicaStatus::unknown: break;
  }
  return CanvasText::tr("unknown");
}

Tone replicaTone(ReplicaState s) {
  switch (s) {
    case ReplicaState::leader: return Tone::leader;
    case ReplicaState::in_sync: return Tone::in_sync;
    case ReplicaState::out_of_sync: return Tone::out_of_sync;
    case ReplicaState::offline: return Tone::offline;
    case ReplicaState::unknown: return Tone::text_dim;
  }
  return Tone::text;
}

QString rowTroubleWord(explain::PartitionStatus t) {
  switch (t) {
    case explain::PartitionStatus::none: return {};
    case explain::PartitionStatus::not_preferred: return CanvasText::tr("not preferred leader");
    case explain::PartitionStatus::unknown: return CanvasText::tr("not in the logs");
    case explain::PartitionStatus::at_min_isr: return CanvasText::tr("at min ISR");
    case explain::PartitionStatus::unclean: return CanvasText::tr("unclean");
    case explain::PartitionStatus::under_replicated: return CanvasText::tr("under-replicated");
    case explain::PartitionStatus::under_min_isr: return CanvasText::tr("under min ISR");
    case explain::PartitionStatus::unreachable_leader: return CanvasText::tr("unreachable");
    case explain::PartitionStatus::offline: return CanvasText::tr("offline");
  }
  return {};
}

Tone rowTroubleTone(explain::PartitionStatus t) {
  switch (t) {
    case explain::PartitionStatus::none: return Tone::text_dim;
    case explain::PartitionStatus::unknown:
    case explain::PartitionStatus::not_preferred: return Tone::text_dim;
    case explain::PartitionStatus::at_min_isr: return Tone::notice;
    case explain::PartitionStatus::under_replicated: return Tone::trouble;
    case explain::PartitionStatus::unclean:
    case explain::PartitionStatus::under_min_isr:
    case explain::PartitionStatus::unreachable_leader:
    case explain::PartitionStatus::offline: return Tone::loss;
  }
  return Tone::text;
}

QString acksWord(api::Acks a) {
  return a == api::Acks::all ? QStringLiteral("all") : a == api::Acks::leader ? QStringLiteral("1") : QStringLiteral("0");
}

QString packetWord(api::PacketKind k) {
  using K = api::PacketKind;
  switch (k) {
    case K::produce: return CanvasText::tr("Produce");
    case K::produce_answer: return CanvasText::tr("Produce response");
    case K::fetch: return CanvasText::tr("Fetch (follower)");
    case K::fetch_answer: return CanvasText::tr("Fetch response");
    case K::consume: return CanvasText::tr("Fetch (consumer)");
    case K::consume_answer: return CanvasText::tr("Fetch response (consumer)");
    case K::metadata: return CanvasText::tr("Metadata");
    case K::group: return CanvasText::tr("Group request");
    case K::heartbeat: return CanvasText::tr("Broker heartbeat");
    case K::vote: return CanvasText::tr("Controller vote");
    case K::control: return CanvasText::tr("Controller message");
    case K::disconnect: return CanvasText::tr("Lost connection");
    case K::other: return CanvasText::tr("Message");
  }
  return {};
}

QString afterDisconnect(const api::PacketView& p, const api::Snapshot& s) {
  const QString who = nodeWord(p.to, s), when = clockText(p.arrives);
  switch (p.to.kind) {
    case NodeKind::broker: return CanvasText::tr("At %1, %2 detects the lost connection. It retries the fetch after replica.fetch.backoff.ms.").arg(when, who);
    case NodeKind::producer: return CanvasText::tr("At %1, %2 detects the lost connection. It reconnects and resends after retry.backoff.ms.").arg(when, who);
    case NodeKind::consumer: return CanvasText::tr("At %1, %2 detects the lost connection. It reconnects and retries the request after retry.backoff.ms.").arg(when, who);
    default: return CanvasText::tr("At %1, %2 detects the lost connection.").arg(when, who);
  }
}

QString nodeWord(NodeId n, const api::Snapshot& s) {
  switch (n.kind) {
    case NodeKind::broker: return CanvasText::tr("broker %1").arg(n.id);
    case NodeKind::controller: return n == kControllerNode ? CanvasText::tr("the controller") : CanvasText::tr("controller %1").arg(controller_id_of(n));
    case NodeKind::producer:
      if (const auto* p = api::producer_in(s, ProducerIndex{n.id})) return QString::fromStdString(p->name);
      return CanvasText::tr("a producer");
    case NodeKind::consumer:
      if (const auto* c = api::consumer_in(s, ConsumerIndex{n.id})) return QString::fromStdString(c->name);
      return CanvasText::tr("a consumer");
    case NodeKind::external: return CanvasText::tr("a client");
    case NodeKind::zookeeper: return QStringLiteral("ZooKeeper");
  }
  return {};
}

QString brokerList(const std::vector<BrokerId>& ids) {
  QStringList out;
  for (BrokerId b : ids) out << QString::number(b.v);
  return out.join(QLatin1Char(','));
}

QString spacedBrokerList(const std::vector<BrokerId>& ids) {
  return brokerList(ids).replace(QLatin1Char(','), CanvasText::tr("%1, %2", "list of ids").arg(QString(), QString()));
}

}  // namespace hw::ui::canvas
