#include "core/api/experience.h"
#include "ui/language/core_text.h"
#include "ui/models/cluster_models.h"
#include "ui/models/processing_model.h"
#include "ui/shared/lag_text.h"
#include "ui/shared/text.h"

namespace hw::ui {

using text::qs;

namespace {
QVariant lagCell(int role, std::int64_t lag, bool known) { return role == Qt::DisplayRole ? QVariant(lagText(text::number(lag), lag, known)) : countCell(role, lag); }

}  // namespace

// --- groups -----------------------------------------------------------------------------------------------------------

GroupModel::GroupModel(QObject* parent) : KeyedModel(parent) {
  setColumns([]() -> std::vector<Column> {
    return {{tr("Group"), {}, false, 90},
            {tr("Type"), tr("Group protocol. In a classic group, a member assigns partitions. In a consumer group, the coordinator assigns partitions. In a streams group, the coordinator assigns tasks."), false, 76},
            {tr("State"), {}, false, 130},
            {tr("Assignor"), tr("Partition assignment strategy"), false, 120},
            {tr("Members"), {}, true, 74},
            {tr("Generation"), tr("Increases with each rebalance"), true, 84},
            {tr("Coordinator"), tr("The broker that leads the group's partition of __consumer_offsets"), false, 90},
            {tr("Offset lag"), tr("Records between the group offset and the high watermark. It includes processed records that are not committed yet."), true, 84},
            {tr("Held"), tr("Records that share group members have acquired but not yet acknowledged"), true, 56}};
  });
}

void GroupModel::apply(const api::Snapshot& snapshot) {
  std::vector<GroupRow> next;
  for (const auto& g : snapshot.groups)
    next.push_back({g.id, g.type, g.state, g.assignor, g.coordinator.v, g.offsets_partition, g.generation,
                    static_cast<int>(g.members.size()), g.lag, g.standing, g.stuck, g.held, g.lag_known && !g.offsets_missing});
  setRows(std::move(next));
}

QVariant GroupModel::cell(int at, int column, int role) const {
  const auto& g = row(at);
  if (role == SubjectRole) return qs(g.id);
  switch (column) {
    case id: return textCell(role, g.id, true);
    case type: return textCell(role, g.type);
    case state:
      if (role == Qt::ToolTipRole) return coreSaid(g.stuck);
      if (role == Qt::DisplayRole && !g.stuck.empty()) return g.state.empty() ? tr("No coordinator") : tr("%1, stuck").arg(qs(g.state));
      if (role == ToneRole && !g.stuck.empty()) return tone(Tone::trouble);
      if (role == ToneRole) return tone(g.standing == api::GroupState::stable ? Tone::good : g.standing == api::GroupState::empty ? Tone::text_dim : Tone::notice);
      return textCell(role, g.state);
    case assignor: return textCell(role, g.assignor);
    case members: return countCell(role, g.members);
    case generation: return countCell(role, g.generation);
    case coordinator:
      if (role == Qt::DisplayRole) return text::broker(BrokerId{g.coordinator});
      if (role == SortRole) return g.coordinator;
      if (role == Qt::ToolTipRole && g.offsets_partition >= 0) return tr("Leader of __consumer_offsets-%1").arg(g.offsets_partition);
      return role == ToneRole && g.coordinator < 0 ? tone(Tone::trouble) : QVariant();
    case lag: return lagCell(role, g.lag, g.lag_known);
    case held: return g.type == "share" ? countCell(role, g.held) : QVariant();
    default: return {};
  }
}

MemberModel::MemberModel(QObject* parent) : KeyedModel(parent) {
  setColumns([]() -> std::vector<Column> {
    return {{tr("Consumer"), {}, false, 90},
            {tr("Group"), {}, false, 80},
            {tr("State"), {}, false, 110},
            {tr("Partitions"), tr("Partitions assigned to this consumer"), false, 220},
            {tr("Read"), tr("Records read"), true, 80},
            {tr("Lag"), tr("Records between the consumer's position and the high watermark"), true, 64},
            {tr("Held"), tr("Records that this share group member has acquired but not yet acknowledged"), true, 56},
            {tr("Last error"), {}, false, 180}};
  });
}

void MemberModel::apply(const api::Snapshot& snapshot) {
  std::vector<MemberRow> next;
  for (const auto& c : snapshot.consumers) {
    MemberRow r{c.index.v, c.name, c.group, c.state, {}, c.last_error, static_cast<int>(c.assigned.size()),
                c.record && c.record->real.shares_client_id ? -1 : c.records_read, c.lag, c.running, c.share, c.held, c.lag_known};
    for (const auto& a : c.assigned) r.partitions += (r.partitions.empty() ? "" : ", ") + a.name;
    next.push_back(std::move(r));
  }
  setRows(std::move(next));
}

QVariant MemberModel::cell(int at, int column, int role) const {
  const auto& c = row(at);
  if (role == SubjectRole) return c.index;
  if (role == DimRole && !c.running) return true;
  switch (column) {
    case name: return role == BoldRole ? QVariant(c.running) : textCell(role, c.name);
    case group: return textCell(role, c.group);
    case state:
      if (role == ToneRole && c.running && c.state.id() != "consumer.state.stable"_msg) return tone(Tone::notice);
      return role == Qt::DisplayRole ? QVariant(coreSaid(c.state)) : QVariant();
    case partitions:
      if (role == SortRole) return c.count;
      if (role == Qt::ToolTipRole) return qs(c.partitions);
      if (role == Qt::DisplayRole && c.partitions.empty()) return c.running ? tr("none: idle") : QString();
      return textCell(role, c.partitions);
    case read: return c.read >= 0 ? countCell(role, c.read) : textCell(role, "?");
    case lag: return c.share ? QVariant() : lagCell(role, c.lag, c.lag_known);
    case held: return c.share ? countCell(role, c.held) : QVariant();
    case error: return role == ToneRole ? tone(Tone::trouble) : textCell(role, c.error);
    default: return {};
  }
}

// --- ledger -----------------------------------------------------------------------------------------------------------

LedgerModel::LedgerModel(QObject* parent) : KeyedModel(parent) {
  setColumns([]() -> std::vector<Column> {
    return {{tr("Producer"), {}, false, 96},
            {tr("Topic"), {}, false, 96},
            {tr("acks"), {}, false, 48},
            {tr("Sent"), tr("Records passed to send()"), true, 70},
            {tr("In flight"), tr("Records sent and awaiting a response"), true, 70},
            {tr("Acknowledged"), tr("Records for which the producer received a successful response"), true, 100},
            {tr("Failed"), tr("Records for which the producer received an error"), true, 66},
            {tr("Acked but lost"), tr("Acknowledged records that are no longer in the leader's log"), true, 112},
            {tr("Failed but written"), tr("Records that are in the log although the producer received an error or no response"), true, 98},
            {tr("Duplicated"), tr("Duplicate records in the log"), true, 84},
            {tr("Out of order"), tr("Records that appear in the log after records that were produced later"), true, 90},
            {tr("Never acknowledged"), tr("Records sent with acks=0, for which the broker sends no response"), true, 110},
            {tr("Unacked and lost"), tr("Records sent with acks=0 that are not in the leader's log"), true, 116},
            {tr("Last error"), {}, false, 200}};
  });
}

void LedgerModel::apply(const api::Snapshot& snapshot) {
  std::vector<LedgerRow> next;
  for (const auto& p : snapshot.producers) {
    const auto& l = p.ledger;
    next.push_back({p.index.v, p.name, p.topic, text::acks(p.acks).toStdString(), p.last_error, p.running, l.sent, l.in_flight,
                    l.acked, p.real ? -1 : l.failed, l.acked_then_lost, l.kept_unacked,
                    p.duplicates_known || l.duplicated > 0 ? l.duplicated : -1, p.order_known() ? l.out_of_order : -1,
                    l.unconfirmed, l.unconfirmed_lost});
  }
  // A producer with lost, duplicated or reordered records always has a row of its own.
  if (const api::LedgerView& others = snapshot.other_producers; others.sent > 0)
    next.push_back({.name = tr("Other producers").toStdString(), .running = false, .sent = others.sent, .acked = others.acked,
                    .failed = snapshot.experience && snapshot.experience->real_producer_seen ? -1 : others.failed,
                    .unconfirmed = others.unconfirmed});
  setRows(std::move(next));
}

QVariant LedgerModel::cell(int at, int column, int role) const {
  const auto& p = row(at);
  if (role == SubjectRole) return p.index;
  switch (column) {
    case name:
      if (role == BoldRole) return p.running;
      if (role == DimRole) return !p.running;
      if (role == Qt::ToolTipRole && !p.running && p.index >= 0)
        return tr("The producer is stopped. Its delivery report is kept.");
      return textCell(role, p.name);
    case topic: return textCell(role, p.topic);
    case acks: return textCell(role, p.acks);
    case sent: return countCell(role, p.sent);
    case in_flight: return countCell(role, p.in_flight);
    case acked: return countCell(role, p.acked);
    case failed: return p.failed >= 0 ? countCell(role, p.failed, Tone::trouble) : textCell(role, "?");
    case lost: return countCell(role, p.lost, Tone::loss);
    case kept: return countCell(role, p.kept, Tone::notice);
    case duplicated: return p.duplicated >= 0 ? countCell(role, p.duplicated, Tone::notice) : textCell(role, "?");
    case out_of_order:
      if (p.out_of_order >= 0) return countCell(role, p.out_of_order, Tone::notice);
      if (role == Qt::ToolTipRole) return tr("Unknown: this producer's records have no sequence numbers (enable.idempotence=false)");
      return textCell(role, "?");
    case unconfirmed: return countCell(role, p.unconfirmed);
    case unconfirmed_lost: return countCell(role, p.unconfirmed_lost, Tone::loss);
    case error: return role == ToneRole ? tone(Tone::trouble) : textCell(role, p.error);
    default: return {};
  }
}

ProcessingModel::ProcessingModel(QObject* parent) : KeyedModel(parent) {
  setColumns([]() -> std::vector<Column> {
    return {{tr("Consumer group"), {}, false, 130},
            {tr("Processed once"), tr("Records that the group processed exactly once"), true, 120},
            {tr("Processed twice"), tr("Records that the group processed two or more times"), true, 120},
            {tr("Skipped"), tr("Records that the group moved past without processing them"), true, 90}};
  });
}

void ProcessingModel::apply(const api::Snapshot& snapshot) {
  std::vector<ProcessingRow> next;
  for (const auto& g : snapshot.groups)
    if (g.processing) next.push_back({g.id, g.processing->processed_once, g.processing->processed_twice, g.processing->skipped});
  setRows(std::move(next));
}

QVariant ProcessingModel::cell(int at, int column, int role) const {
  const ProcessingRow& counts = row(at);
  if (role == SubjectRole) return qs(counts.group);
  switch (column) {
    case group: return textCell(role, counts.group, true);
    case once: return countCell(role, counts.once);
    case twice: return countCell(role, counts.twice, Tone::notice);
    case skipped: return countCell(role, counts.skipped, Tone::loss);
    default: return {};
  }
}

LostModel::LostModel(QObject* parent) : KeyedModel(parent) {
  setColumns([]() -> std::vector<Column> {
    return {{tr("Producer"), {}, false, 96},
            {tr("Partition"), {}, false, 120},
            {tr("Records"), {}, true, 70},
            {tr("Offsets"), tr("Offsets that the records had in the log"), false, 110},
            {tr("Epoch"), tr("The leader epoch in which the records were written"), true, 60},
            {tr("Acknowledged by"), tr("The leader that acknowledged the records"), true, 76},
            {tr("Lost in"), tr("The election in which the records were lost. Click to see why."), false, 120}};
  });
}

void LostModel::apply(const api::Snapshot& snapshot) {
  std::vector<LostRow> next;
  for (const auto& p : snapshot.producers)
    for (const auto& l : p.lost) {
      LostRow r;
      r.producer = p.name;
      r.partition = l.partition_name;
      r.where = l.partition;
      r.first = l.first.v;
      r.count = l.count;
      r.election = l.election.v;
      r.epoch = l.epoch.v;
      r.acked_by = l.acked_by.v;
      r.key = std::to_string(p.index.v) + '/' + std::to_string(l.partition.topic.v) + '/' +
              std::to_string(l.partition.partition.v) + '/' + std::to_string(l.first.v) + '/' + std::to_string(l.epoch.v) + '/' +
              std::to_string(l.election.v);
      // Two runs can only share all of these while the core is still growing one of them; the newer count is right.
      if (!next.empty() && next.back().key == r.key)
        next.back() = std::move(r);
      else
        next.push_back(std::move(r));
    }
  setRows(std::move(next));
}

QVariant LostModel::cell(int at, int column, int role) const {
  const auto& l = row(at);
  if (role == SubjectRole) return static_cast<qlonglong>(l.election);
  switch (column) {
    case producer: return textCell(role, l.producer, true);
    case partition: return textCell(role, l.partition);
    case count: return countCell(role, l.count, Tone::loss);
    case offsets:
      if (role == SortRole) return static_cast<qlonglong>(l.first);
      if (role != Qt::DisplayRole) return {};
      return l.count == 1 ? QString::number(l.first) : QStringLiteral("%1–%2").arg(l.first).arg(l.first + l.count - 1);
    case epoch: return countCell(role, l.epoch);
    case acked_by:
      if (role == Qt::DisplayRole) return l.acked_by < 0 ? QString() : tr("broker %1").arg(l.acked_by);
      return role == SortRole ? QVariant(l.acked_by) : QVariant();
    case election:
      if (role == Qt::DisplayRole) return l.election > 0 ? tr("event %1").arg(l.election) : QString();
      if (role == SortRole) return static_cast<qlonglong>(l.election);
      return role == ToneRole ? tone(Tone::accent) : QVariant();
    default: return {};
  }
}

}  // namespace hw::ui
