#include "ui/models/what_if_models.h"

#include <algorithm>
#include <map>
#include <tuple>

#include "core/base/search.h"
#include "ui/models/cluster_models.h"
#include "ui/shared/other_failures.h"
#include "ui/shared/text.h"

namespace hw::ui {

using text::qs;

namespace {

QVariant loud(int role, std::int64_t n, Tone tone, bool known) {
  if (!known) return role == Qt::DisplayRole ? QVariant(QStringLiteral("–")) : role == DimRole ? QVariant(true) : QVariant();
  return countCell(role, n, tone);
}

/// An offline partition loses nothing until another replica is elected, so a plain zero would reassure.
QVariant lostCell(int role, const api::IfDiedNow& died, bool known) {
  if (!known || died.acked_at_risk == 0) return loud(role, died.acked_records_lost, Tone::loss, known);
  if (role == Qt::ToolTipRole) return recordsAtRiskText(died.acked_only_there, died.acked_at_risk);
  if (role == Qt::DisplayRole) return lossRangeText(died);
  return loud(role, died.acked_records_lost + died.acked_at_risk, Tone::loss, true);
}

using Cost = std::tuple<std::int64_t, qsizetype, int, int>;

Cost costOf(const api::IfDiedRow& row) {
  const auto& d = row.as_set;
  return {d.acked_records_lost + d.acked_only_there, otherFailures(d).size(), d.partitions_offline, d.partitions_under_min_isr};
}

}  // namespace

WhatIfModel::WhatIfModel(QObject* parent) : KeyedModel(parent) {
  setColumns([]() -> std::vector<Column> {
    return {{tr("Failure of"), tr("The broker or rack whose failure is simulated, starting from the current state"), false, 152},
            {tr("Offline"), tr("Partitions that would have no leader, with unclean leader election disabled"), true, 60},
            {tr("Under min ISR"), tr("Additional partitions that would have a leader but fall below min.insync.replicas"), true, 90},
            {tr("Lost"), tr("Acknowledged or acks=0 records that the new leaders would not have, with unclean leader election disabled"), true, 90},
            {tr("Unclean: offline"), tr("The result with unclean.leader.election.enable=true for every topic"), true, 90},
            {tr("Unclean: lost"), tr("The result with unclean.leader.election.enable=true for every topic"), true, 90},
            {tr("As of"), tr("Age of the snapshot that the simulation started from"), true, 70}};
  });
}

void WhatIfModel::apply(const api::Snapshot& snapshot) {
  std::vector<WhatIfRow> next;
  Cost most;
  if (snapshot.what_if) {
    for (const auto& found : snapshot.what_if->rows) {
      if (found.known && found.alive) most = std::max(most, costOf(found));
      WhatIfRow row;
      row.place = static_cast<int>(next.size());
      row.found = found;
      // In tenths of a second, so that a table that stands still is not painted anew each frame.
      row.age_us = (snapshot.now - found.as_of).us / 100000 * 100000;
      next.push_back(std::move(row));
    }
  }
  for (auto& row : next) row.worst = row.found.known && row.found.alive && costOf(row.found) == most && most > Cost{};
  setRows(std::move(next));
}

QVariant WhatIfModel::cell(int at, int column, int role) const {
  const auto& r = row(at);
  const auto& f = r.found;
  const bool known = f.known && f.alive;
  if (role == SubjectRole) return r.place;
  if (role == DimRole && !f.alive) return true;
  switch (column) {
    case who: {
      const QString name = f.broker.v >= 0 ? tr("broker %1").arg(f.broker.v) : tr("rack %1").arg(qs(f.rack));
      if (role == Qt::DisplayRole) return r.worst ? QStringLiteral("▲ ") + tr("%1 (worst)").arg(name) : name;
      if (role == SortRole) return f.broker.v >= 0 ? f.broker.v : 1000000 + r.place;
      if (role == ToneRole && (r.worst || !otherFailures(f.as_set).isEmpty())) return static_cast<int>(Tone::loss);
      if (role == BoldRole) return r.worst;
      if (role == Qt::ToolTipRole) return f.alive ? otherFailures(f.as_set).join(QStringLiteral(", ")) : tr("No broker process is running here, so a failure would change nothing.");
      return {};
    }
    case offline: return loud(role, f.clean.partitions_offline, Tone::trouble, known);
    case under: return loud(role, f.clean.partitions_under_min_isr, Tone::notice, known);
    case lost: return lostCell(role, f.clean, known);
    case unclean_offline: return loud(role, f.unclean.partitions_offline, Tone::trouble, known);
    case unclean_lost:
      // The simulation holds none of these partitions' records, so it cannot count them.
      if (known && f.unclean.acked_records_lost == 0 && !f.unclean.possible_loss.empty()) return role == Qt::DisplayRole ? tr("possible") : loud(role, 1, Tone::loss, true);
      return lostCell(role, f.unclean, known);
    case as_of:
      if (role == SortRole) return static_cast<qlonglong>(r.age_us);
      if (role == DimRole) return true;
      if (role != Qt::DisplayRole) return {};
      if (!f.alive) return tr("not running");
      if (!f.known) return tr("simulating…");
      if (r.age_us == 0) return tr("now");
      return tr("%1 s ago").arg(QString::number(static_cast<double>(r.age_us) / 1e6, 'f', 1));
    default: return {};
  }
}

IfDiedPartitionModel::IfDiedPartitionModel(QObject* parent) : KeyedModel(parent) {
  setColumns([]() -> std::vector<Column> {
    return {{tr("Partition"), {}, false, 110}, {tr("Unclean off"), {}, false, 124}, {tr("Unclean on"), {}, false, 124}};
  });
}

qint64 IfDiedPartitionModel::keyOf(const IfDiedPartitionRow& row) const { return partitionKey(row.id); }

void IfDiedPartitionModel::show(const api::IfDiedRow* row) {
  std::map<TopicPartition, IfDiedPartitionRow> all;
  if (row != nullptr && row->known && row->alive) {
    for (const auto& p : row->clean.partitions) all[p.partition].clean = p;
    for (const auto& p : row->unclean.partitions) all[p.partition].unclean = p;
  }
  std::vector<IfDiedPartitionRow> next;
  for (auto& [id, entry] : all) {
    entry.id = id;
    entry.name = entry.clean.name.empty() ? entry.unclean.name : entry.clean.name;
    entry.possible_loss = is_among(row->unclean.possible_loss, entry.name);
    next.push_back(std::move(entry));
  }
  setRows(std::move(next));
}

QVariant IfDiedPartitionModel::cell(int at, int column, int role) const {
  const auto& r = row(at);
  if (role == SubjectRole) return partitionKey(r.id);
  if (column == name) return textCell(role, r.name, true);
  const auto& p = column == clean ? r.clean : r.unclean;
  const bool at_risk = column == unclean && r.possible_loss;
  if (role == ToneRole) return static_cast<int>(p.lost > 0 || p.offline || at_risk ? Tone::loss : p.under_min_isr ? Tone::notice : Tone::text_dim);
  if (role != Qt::DisplayRole) return {};
  QStringList what;
  if (at_risk) what << tr("possible data loss");
  if (p.offline) what << tr("offline");
  if (p.under_min_isr) what << tr("under min ISR");
  if (p.at_min_isr) what << tr("at min ISR: one more failure blocks acks=all");
  if (p.lost > 0) what << tr("%1 lost").arg(text::number(p.lost));
  if (p.at_risk > 0) what << recordsAtRiskText(p.only_there, p.at_risk);
  return what.isEmpty() ? QStringLiteral("–") : what.join(QStringLiteral(", "));
}

}  // namespace hw::ui
