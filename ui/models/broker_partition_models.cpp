#include "core/api/snapshot_lookup.h"
#include "core/base/search.h"
#include "core/explain/log_landmarks.h"
#include "ui/models/cluster_models.h"
#include "ui/shared/other_failures.h"
#include "ui/shared/text.h"
#include "ui/shared/words.h"

namespace hw::ui {

using text::qs;

namespace {
QVariant plainNumber(int role, std::int64_t n) { return role == Qt::DisplayRole ? QVariant(text::knownNumber(n)) : countCell(role, n); }

/// A zero is known only when the failure has been simulated to its end.
QVariant simulatedCount(int role, const api::IfDiedNow& died, std::int64_t count, Tone loud) {
  return count == 0 && !died.settled ? plainNumber(role, -1) : countCell(role, count, loud);
}

}  // namespace

// --- brokers ----------------------------------------------------------------------------------------------------------

BrokerModel::BrokerModel(QObject* parent) : KeyedModel(parent) {
  setColumns([]() -> std::vector<Column> {
    return {{tr("Broker"), {}, true, 64},
            {tr("Rack"), {}, false, 64},
            {tr("Process"), tr("State of the broker process"), false, 120},
            {tr("Registration"), tr("Registration state at the controller. A fenced broker cannot be a leader or in an ISR."), false, 130},
            {tr("Leads"), tr("Partitions that this broker leads"), true, 64},
            {tr("Preferred"), tr("Partitions whose preferred leader is this broker"), true, 80},
            {tr("Replicas"), tr("Replicas assigned to this broker"), true, 76},
            {tr("Out of sync"), tr("Replicas on this broker that are not in the ISR"), true, 90},
            {tr("Lag"), tr("Delay added to each replica fetch by this broker"), true, 80},
            {tr("Disk delay"), tr("Delay added to each log append"), true, 84},
            {tr("Offline if killed"), tr("Partitions that would have no clean leader candidate if this broker failed now"), true, 124},
            {tr("Lost if killed"), tr("Acknowledged records that would be lost if this broker failed now"), true, 110}};
  });
}

void BrokerModel::apply(const api::Snapshot& snapshot) { setRows(snapshot.brokers); }

QVariant BrokerModel::cell(int at, int column, int role) const {
  const auto& b = *row(at);
  if (role == SubjectRole) return b.id.v;
  switch (column) {
    case id:
      if (role == BoldRole) return true;
      return role == Qt::DisplayRole || role == SortRole ? QVariant(b.id.v) : QVariant();
    case rack: return textCell(role, b.rack);
    case state:
      if (role == Qt::DisplayRole) return canvas::brokerStateWord(b);
      return role == ToneRole ? tone(canvas::brokerStateTone(b)) : QVariant();
    case registration:
      if (role == Qt::DisplayRole) return text::registration(b.registration);
      return role == ToneRole && b.registration != api::Registration::unfenced ? tone(Tone::notice) : QVariant();
    case leads: return plainNumber(role, b.leads);
    case preferred: return plainNumber(role, b.preferred);
    case replicas: return plainNumber(role, b.replicas);
    case out_of_sync: return countCell(role, b.out_of_sync, Tone::notice);
    case lag:
    case disk: {
      const Duration d = column == lag ? b.lag : b.disk_delay;
      if (role == Qt::DisplayRole) return d.us == 0 ? QStringLiteral("0") : canvas::durationText(d);
      if (role == SortRole) return static_cast<qlonglong>(d.us);
      if (role == DimRole) return d.us == 0;
      return role == ToneRole && d.us > 0 ? tone(Tone::notice) : QVariant();
    }
    case offline_if: return simulatedCount(role, b.if_died, b.if_died.partitions_offline, Tone::trouble);
    case lost_if:
      if (b.if_died.acked_at_risk > 0 && role == Qt::DisplayRole) return lossRangeText(b.if_died);
      if (role == Qt::ToolTipRole) return recordsAtRiskText(b.if_died.acked_only_there, b.if_died.acked_at_risk);
      return simulatedCount(role, b.if_died, b.if_died.acked_records_lost + b.if_died.acked_at_risk, Tone::loss);
    default: return {};
  }
}

// --- partitions -------------------------------------------------------------------------------------------------------

qint64 partitionKey(TopicPartition id) { return (static_cast<qint64>(id.topic.v) << 32) | static_cast<quint32>(id.partition.v); }

TopicPartition partitionOfKey(qint64 key) {
  return {TopicIndex{static_cast<std::int32_t>(key >> 32)}, PartitionIndex{static_cast<std::int32_t>(key & 0xffffffff)}};
}

PartitionModel::PartitionModel(QObject* parent) : KeyedModel(parent) {
  setColumns([]() -> std::vector<Column> {
    return {{tr("Partition"), {}, false, 130},
            {tr("Leader"), tr("The broker that currently leads the partition"), false, 88},
            {tr("Epoch"), tr("Leader epoch: increases with each leader election"), true, 60},
            {tr("Replica IDs"), tr("Assigned replicas, including offline ones. The first is the preferred leader."), false, 92},
            {tr("ISR IDs"), tr("In-sync replicas"), false, 84},
            {tr("ELR IDs"), tr("Eligible leader replicas: replicas outside the ISR that have all records below the high watermark"), false, 72},
            {tr("State"), {}, false, 150},
            {tr("Min ISR"), tr("min.insync.replicas"), true, 66},
            {tr("Log end"), tr("Log end offset of the leader"), true, 80},
            {tr("High watermark"), tr("Consumers can read only below this offset"), true, 112},
            {tr("Would lose"), tr("Acknowledged records that would be lost if the leader failed now"), true, 88}};
  });
}

void PartitionModel::apply(const api::Snapshot& snapshot) {
  std::vector<std::shared_ptr<const api::PartitionView>> next;
  for (const auto& t : snapshot.topics)
    if (showInternal_ || !t->internal)
      std::copy_if(t->partitions.begin(), t->partitions.end(), std::back_inserter(next),
                   [this](const auto& p) { return only_ == kNoBroker || findReplica(*p, only_); });
  const bool has_other_heirs = std::exchange(what_if_, snapshot.what_if) != snapshot.what_if;
  setRows(std::move(next));
  if (has_other_heirs && rowCount() > 0) emit dataChanged(index(0, would_lose), index(rowCount() - 1, would_lose));
}

qint64 PartitionModel::keyOf(const std::shared_ptr<const api::PartitionView>& p) const { return partitionKey(p->id); }

QVariant PartitionModel::cell(int at, int column, int role) const {
  const auto& p = *row(at);
  if (role == SubjectRole) return partitionKey(p.id);
  const auto* lead = findReplica(p, p.leader);
  switch (column) {
    case name:
      if (role == SortRole) return partitionKey(p.id);
      return textCell(role, p.name, true);
    case leader:
      if (role == Qt::DisplayRole) return text::broker(p.leader);
      if (role == SortRole) return p.leader.v;
      if (role == ToneRole && p.leader == kNoBroker) return tone(Tone::loss);
      if (role == Qt::ToolTipRole && p.leader != p.preferred) return tr("The preferred leader is broker %1").arg(p.preferred.v);
      return {};
    case epoch: return plainNumber(role, p.leader_epoch.v);
    case replicas: return role == Qt::DisplayRole ? QVariant(canvas::brokerList(replicaBrokers(p))) : QVariant();
    case isr:
      if (role == Qt::DisplayRole) return p.isr_known ? canvas::brokerList(p.isr) : tr("unknown");
      return role == ToneRole && p.under_replicated ? tone(Tone::notice) : QVariant();
    case elr: return role == Qt::DisplayRole ? QVariant(canvas::brokerList(p.elr)) : QVariant();
    case state:
      if (role == Qt::DisplayRole) return text::trouble(p);
      if (role == SortRole) return static_cast<int>(p.trouble);
      return role == ToneRole ? tone(text::troubleTone(p)) : QVariant();
    case min_isr: return plainNumber(role, p.min_isr);
    case leo: return plainNumber(role, lead ? lead->leo.v : -1);
    case hw: return plainNumber(role, lead ? api::landmarks_of(p).high_watermark : -1);
    case would_lose: {
      const history::Heir* heir = api::heir_in(what_if_.get(), p);
      if (heir == nullptr) return plainNumber(role, -1);
      // Without a new leader, the loss depends on which replica returns first.
      if (heir->heir == kNoBroker && heir->lost == 0 && role == Qt::DisplayRole) return tr("goes offline");
      return countCell(role, heir->lost, Tone::loss);
    }
    default: return {};
  }
}

// --- topics -----------------------------------------------------------------------------------------------------------

TopicModel::TopicModel(QObject* parent) : KeyedModel(parent) {
  setColumns([]() -> std::vector<Column> {
    return {{tr("Topic"), {}, false, 140},
            {tr("Partitions"), {}, true, 80},
            {tr("Replication"), tr("Replication factor"), true, 86},
            {tr("Min ISR"), tr("min.insync.replicas"), true, 70},
            {tr("Unclean election"), tr("unclean.leader.election.enable"), false, 116},
            {tr("Under-replicated"), tr("Partitions with replicas that are not in the ISR"), true, 122},
            {tr("Offline"), tr("Partitions without a leader"), true, 66},
            {tr("Configs"), tr("Topic-level configuration overrides"), false, 320}};
  });
}

void TopicModel::apply(const api::Snapshot& snapshot) {
  std::vector<std::shared_ptr<const api::TopicView>> next;
  for (const auto& t : snapshot.topics)
    if (showInternal_ || !t->internal) next.push_back(t);
  setRows(std::move(next));
}

QVariant TopicModel::cell(int at, int column, int role) const {
  const auto& t = *row(at);
  if (role == SubjectRole) return t.index.v;
  const auto count = [&](auto&& holds) {
    return static_cast<std::int64_t>(count_if(t.partitions, holds));
  };
  switch (column) {
    case name: return textCell(role, t.name, true);
    case partitions: return plainNumber(role, static_cast<std::int64_t>(t.partitions.size()));
    case replication: return plainNumber(role, t.replication_factor);
    case min_isr: return plainNumber(role, t.partitions.empty() ? 1 : t.partitions.front()->min_isr);
    case unclean:
      if (role == Qt::DisplayRole) return !t.unclean_known ? tr("unknown") : t.unclean_enabled ? tr("on") : tr("off");
      return role == ToneRole && t.unclean_enabled ? tone(Tone::notice) : QVariant();
    case under_replicated: return countCell(role, count([](const auto& p) { return p->under_replicated; }), Tone::notice);
    case offline: return countCell(role, count([](const auto& p) { return p->leader == kNoBroker; }), Tone::loss);
    case settings: {
      if (role != Qt::DisplayRole) return {};
      QStringList all;
      for (const auto& [key, value] : t.settings) all << qs(key) + QLatin1Char('=') + qs(value);
      return all.join(QLatin1Char(','));
    }
    default: return {};
  }
}

}  // namespace hw::ui
