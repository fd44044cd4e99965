// The complaints of brokers about a partition. They are often all that someone has of an incident.
#include <algorithm>
#include <cstdlib>

#include "core/base/search.h"
#include "core/base/sort.h"
#include "core/replay/joining.h"
#include "core/replay/wall_time.h"

namespace hw::replay {
namespace {

constexpr std::int64_t kWithTruncationMs = 2000;

std::optional<Symptom::Kind> symptom_kind_of(const Observation& line) {
  switch (line.kind) {
    case Observation::Kind::rejected_write:
      return Symptom::Kind::rejected_write;
    case Observation::Kind::replica_offline:
      return Symptom::Kind::replica_offline;
    case Observation::Kind::fetcher_failed:
      return Symptom::Kind::fetcher_failed;
    case Observation::Kind::high_watermark_drop:
      return Symptom::Kind::high_watermark_drop;
    case Observation::Kind::isr_shrink_proposal:
      return Symptom::Kind::isr_shrink;
    default:
      return std::nullopt;
  }
}

/// A fetcher also marks a partition as failed when it has merely heard of a new leader epoch before its broker.
bool is_routine(const Observation& line, const std::vector<Observation>& lines) {
  if (line.kind != Observation::Kind::fetcher_failed) return false;
  auto other = std::ranges::partition_point(
      lines, [&](const Observation& each) { return each.state.ms < line.state.ms - kWithTruncationMs; });
  for (; other != lines.end() && other->state.ms <= line.state.ms + kWithTruncationMs; ++other)
    if (other->kind == Observation::Kind::awaits_epoch && other->writer == line.writer) return true;
  return false;
}

/// Adds the ISR that a leader's lines name until `last_ms`, unless one is known for that time.
void add_seen_state(const Observation& first, ListId isr, UnixMs last_ms, std::vector<PartitionState>& states, Incident& incident) {
  const UnixMs ms = first.state.ms;
  const PartitionState* known = state_at(states, ms);
  if (first.writer < 0 || isr == kUnknownList || (known != nullptr && known->isr != kUnknownList)) return;

  PartitionState after = known == nullptr ? PartitionState{.partial_replicas = true} : *known;
  PartitionState state{.ms = ms, .source = first.state.source, .leader = first.writer, .replicas = after.replicas, .isr = isr};
  state.partial_replicas = after.partial_replicas;
  if (state.partial_replicas) add_seen_replicas(state, incident.lists);
  state.seen_late = state.inferred = true;
  auto place = states.insert(std::ranges::partition_point(states, [ms](const PartitionState& s) { return s.ms <= ms; }), state) + 1;
  after = {.ms = last_ms + 1, .replicas = state.replicas, .partial_replicas = state.partial_replicas, .inferred = true};
  const auto covered_end =
      std::ranges::max_element(incident.coverage, {}, [](const CoveredPeriod& each) { return each.period.to; });
  const bool is_last_line = covered_end == incident.coverage.end() || covered_end->period.to <= last_ms;
  if (place == states.end() ? !is_last_line : place->ms > after.ms) states.insert(place, after);
}

/// A series of rejections proves the leader, the ISR and the min ISR for as long as it lasts.
void apply_rejections(const Observation& first, UnixMs last_ms, TopicHistory& topic, std::vector<PartitionState>& states,
                      Incident& incident) {
  const UnixMs ms = first.state.ms;
  const auto min_isr = static_cast<std::int32_t>(first.log_end);
  if (incident.setting_at(topic, Setting::min_isr, ms) < min_isr) {
    topic.settings.push_back({ms, Setting::min_isr, min_isr});
    stable_sort(topic.settings, [](const auto& a, const auto& b) { return a.ms < b.ms; });
  }
  const PartitionState* known = state_at(states, ms);
  if (known != nullptr && !known->partial_replicas && std::ssize(incident.lists[known->replicas]) < min_isr &&
      incident.static_setting_at(Setting::caps_min_isr, ms) < 0)
    incident.static_settings.insert(incident.static_settings.begin(), {0, Setting::caps_min_isr, 0});
  add_seen_state(first, first.state.isr, last_ms, states, incident);
}

}  // namespace

void add_symptoms(const std::vector<Observation>& lines, std::int32_t topic_index, std::int32_t partition, Incident& incident) {
  TopicHistory& topic = incident.topics[static_cast<std::size_t>(topic_index)];
  struct Series {
    const Observation* first = nullptr;
    UnixMs last_ms = 0;
  };
  std::vector<Series> all;
  std::map<std::pair<Symptom::Kind, std::int32_t>, std::size_t> open;
  for (const Observation& line : lines) {
    const std::optional<Symptom::Kind> kind = symptom_kind_of(line);
    // The brokers of a deleted topic complain for a moment.
    if (!kind || is_routine(line, lines) || line.state.ms > topic.deleted.value_or(kLatestTime) - kWithTruncationMs) continue;
    const auto [place, is_new] = open.try_emplace({*kind, line.writer}, all.size());
    if (is_new || line.state.ms - all[place->second].last_ms > kMinuteMs || all[place->second].first->state.isr != line.state.isr) {
      place->second = all.size();
      all.push_back({&line});
    }
    all[place->second].last_ms = line.state.ms;
  }
  for (const auto& [line, last_ms] : all) {
    Symptom symptom{line->state.ms, line->state.source,      topic_index,   partition,
                    line->writer,   *symptom_kind_of(*line), line->log_end, line->high_watermark};
    if (symptom.kind == Symptom::Kind::isr_shrink) {
      symptom.value = std::ssize(incident.lists[line->state.isr]);
      symptom.earlier_value = std::ssize(incident.lists[line->state.replicas]);
      add_seen_state(*line, line->state.replicas, symptom.ms, topic.partitions[static_cast<std::size_t>(partition)], incident);
    }
    const auto explains = [&symptom](const Truncation& truncation) {
      return truncation.topic == symptom.topic && truncation.partition == symptom.partition &&
             std::abs(truncation.ms - symptom.ms) < kWithTruncationMs;
    };
    if (symptom.kind == Symptom::Kind::high_watermark_drop && any_of(incident.truncations, explains)) continue;
    incident.symptoms.push_back(symptom);
    if (symptom.kind == Symptom::Kind::rejected_write)
      apply_rejections(*line, last_ms, topic, topic.partitions[static_cast<std::size_t>(partition)], incident);
  }
}

}  // namespace hw::replay
