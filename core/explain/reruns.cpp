#include "core/explain/reruns.h"

#include <algorithm>
#include <cmath>
#include <tuple>

#include "core/api/settings.h"
#include "core/api/snapshot_lookup.h"
#include "core/base/search.h"

namespace hw::explain {
namespace {

const api::TopicView* topic_to_rerun(const api::Snapshot& snapshot) {
  const api::ProducerView* producer = producer_to_rerun(snapshot);
  if (producer == nullptr) return nullptr;
  const auto topic = std::ranges::find(snapshot.topics, producer->topic, &api::TopicView::name);
  return topic == snapshot.topics.end() || (*topic)->partitions.empty() ? nullptr : topic->get();
}

auto outcome_of(const api::Fared& result) {
  return std::tuple(result.p50_ms, result.p99_ms, std::round(result.no_writes_s * 10), result.ends_stalled, result.lost,
                    result.lost_unconfirmed, result.refused, result.twice, std::round(result.no_reads_s), result.reads_end_stalled,
                    result.read_stalls_are_partial, result.undelivered);
}

}  // namespace

const api::ProducerView* producer_to_rerun(const api::Snapshot& snapshot) {
  return first_where(snapshot.producers, [](const api::ProducerView& each) { return !each.real && !each.one_shot; });
}

std::optional<RerunSettings> rerun_settings_of(const api::Snapshot& snapshot) {
  const api::TopicView* topic = topic_to_rerun(snapshot);
  if (topic == nullptr) return std::nullopt;
  const api::Acks acks = producer_to_rerun(snapshot)->acks;
  const int min_isr = topic->partitions.front()->min_isr;
  const auto differs = [acks](const api::ProducerView& other) { return other.running && !other.real && other.acks != acks; };
  return RerunSettings{acks == api::Acks::all ? "all" : std::to_string(static_cast<int>(acks)),
                       min_isr,
                       topic->replication_factor,
                       !std::ranges::all_of(snapshot.consumers, &api::ConsumerView::real),
                       std::ranges::count(snapshot.producers, false, &api::ProducerView::real) > 1,
                       any_of(snapshot.producers, differs)};
}

api::CompareWanted reruns_wanted(const RerunSettings& current) {
  std::string min_isrs = std::string(setting::kMinIsr) + "=1";
  for (int value = 2; value <= std::max(current.replicas, current.min_isr); ++value) min_isrs += "," + std::to_string(value);
  return {.vary = {"acks=0,1,all", min_isrs}};
}

std::vector<RerunRow> rerun_rows_of(const api::CompareTable& table, const RerunSettings& current) {
  std::vector<RerunRow> rows;
  for (const api::Compared& rerun : table.rows) {
    const std::string& acks = rerun.values.at(0);
    const int min_isr = std::stoi(rerun.values.at(1));
    // Min ISR is a rule for acks=all, so those rows always stay apart.
    const bool repeats = acks != "all" && !rows.empty() && rows.back().acks == acks &&
                         rerun.refused.empty() == rows.back().refused.empty() &&
                         outcome_of(rows.back().result) == outcome_of(rerun.worst);
    if (!repeats) rows.push_back({acks, min_isr, min_isr, rerun.worst, rerun.refused});
    rows.back().last_min_isr = min_isr;
    if (current.has_mixed_acks || acks != current.acks || min_isr != current.min_isr) continue;
    rows.back().has_current_settings = true;
    rows.back().is_own_run = outcome_of(rerun.worst) == outcome_of(table.unchanged);
  }
  if (std::ssize(table.rows) == table.combinations && std::ranges::none_of(rows, &RerunRow::is_own_run))
    rows.push_back({.result = table.unchanged, .is_own_run = true});
  return rows;
}

bool was_lucky(const std::vector<RerunRow>& rows, const RerunSettings& current) {
  return current.replicas > 1 && all_of(rows, [](const RerunRow& row) {
           return row.acks != "1" || (row.refused.empty() && row.result.acked > 0 && row.result.lost == 0);
         });
}

bool is_topic_to_rerun_in_sync(const api::Snapshot& snapshot) {
  const auto is_missing = [&snapshot](const api::ReplicaView& replica) {
    return !replica.in_isr || !replica.online || api::broker_in(snapshot, replica.broker)->state != api::BrokerState::running;
  };
  const api::TopicView* topic = topic_to_rerun(snapshot);
  return topic != nullptr &&
         none_of(topic->partitions, [&](const auto& partition) { return any_of(partition->replicas, is_missing); });
}

std::optional<LosingFailure> losing_failure_of(const api::Snapshot& snapshot) {
  const api::TopicView* topic = topic_to_rerun(snapshot);
  if (topic == nullptr || !producer_to_rerun(snapshot)->running) return std::nullopt;
  const int only_partition = producer_to_rerun(snapshot)->partition;
  for (const auto& partition : topic->partitions) {
    if (only_partition >= 0 && partition->id.partition.v != only_partition) continue;
    LosingFailure failure{kNoBroker};
    for (const api::ReplicaView& replica : partition->replicas) {
      if (replica.online && replica.leader) failure.leader = replica.broker;
      if (replica.online && replica.in_isr && !replica.leader) failure.followers.push_back(replica.broker);
    }
    if (failure.leader != kNoBroker && !failure.followers.empty()) return failure;
  }
  return std::nullopt;
}

}  // namespace hw::explain
