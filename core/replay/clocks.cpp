// Compares the clocks of the nodes by the events that several of them logged: the start of a leader epoch, and a registration.
#include <algorithm>
#include <cstdlib>

#include "core/base/sort.h"
#include "core/replay/joining.h"
#include "core/replay/wall_time.h"

namespace hw::replay {
namespace {

// The metadata log is compared like a node's log.
constexpr std::int32_t kMetadataClock = INT32_MAX;
// A busy broker can log a change this late. Smaller offsets cannot be distinguished from that, and epochs order the changes anyway.
constexpr std::int64_t kToleranceMs = 2000;
constexpr std::int64_t kZoneStepMs = std::int64_t{15} * 60000;
constexpr std::int64_t kZoneToleranceMs = 30000;
constexpr std::size_t kSamplesMax = 2000;
constexpr std::size_t kWitnessesMax = 8;

/// When each clock first logged one event.
using Witnesses = std::map<std::int32_t, UnixMs>;

struct ClockSample {
  UnixMs reference_ms = 0;
  std::int64_t offset_ms = 0;
};

/// A broker that was paused or down logs old changes late, but all at once. So an offset counts only if events at different times
/// agree on it, or if it is that of a time zone.
std::optional<std::int64_t> offset_from(std::vector<ClockSample> samples) {
  const auto nearest = std::min_element(samples.begin(), samples.end(),
                                        [](const auto& a, const auto& b) { return std::abs(a.offset_ms) < std::abs(b.offset_ms); });
  if (std::abs(nearest->offset_ms) <= kToleranceMs) return 0;
  stable_sort(samples, [](const auto& a, const auto& b) { return a.offset_ms < b.offset_ms; });
  const auto to_zone = [](std::int64_t ms) { return (ms + (ms < 0 ? -kZoneStepMs : kZoneStepMs) / 2) / kZoneStepMs * kZoneStepMs; };
  // The largest run of samples that agree, and span more time than the tolerance.
  std::optional<std::int64_t> best;
  std::ptrdiff_t best_count = 0;
  for (auto from = samples.begin(); from != samples.end(); ++from) {
    const auto to =
        std::find_if(from, samples.end(), [&](const auto& s) { return s.offset_ms > from->offset_ms + kToleranceMs / 2; });
    const auto [first, last] =
        std::minmax_element(from, to, [](const auto& a, const auto& b) { return a.reference_ms < b.reference_ms; });
    if (last->reference_ms - first->reference_ms <= kToleranceMs || to - from <= best_count) continue;
    best_count = to - from;
    best = from[best_count / 2].offset_ms;
  }
  const std::int64_t offset = best.value_or(samples[samples.size() / 2].offset_ms);
  if (to_zone(offset) != 0 && std::abs(offset - to_zone(offset)) <= (best ? kToleranceMs : kZoneToleranceMs))
    return to_zone(offset);
  return best;
}

class Clocks {
 public:
  void add_writer(std::int32_t node) {
    if (node >= 0) writers_.insert(node);
  }

  void add_event(const Witnesses& witnesses) {
    if (witnesses.size() > kWitnessesMax) return;
    for (const auto& [reference, reference_ms] : witnesses)
      for (const auto& [other, other_ms] : witnesses) {
        if (other == reference) continue;
        std::vector<ClockSample>& samples = samples_[reference][other];
        if (samples.size() < kSamplesMax) samples.push_back({reference_ms, other_ms - reference_ms});
      }
  }

  /// The offset of each clock that can be compared with the reference, directly or through others.
  std::map<std::int32_t, std::int64_t> offsets_from(std::int32_t reference) {
    std::map<std::int32_t, std::int64_t> offsets{{reference, 0}};
    for (std::deque<std::int32_t> queue{reference}; !queue.empty(); queue.pop_front())
      for (const auto& [other, samples] : samples_[queue.front()]) {
        const std::optional<std::int64_t> offset = offsets.contains(other) ? std::nullopt : offset_from(samples);
        if (!offset) continue;
        offsets[other] = offsets[queue.front()] + *offset;
        queue.push_back(other);
      }
    return offsets;
  }

  /// Without a metadata log, the reference is a clock that most others agree with.
  std::int32_t common_clock() {
    std::int32_t most_linked = *writers_.begin();
    for (const std::int32_t node : writers_)
      if (samples_[node].size() > samples_[most_linked].size()) most_linked = node;
    std::vector<std::pair<std::int64_t, std::int32_t>> by_offset;
    for (const auto& [node, offset] : offsets_from(most_linked)) by_offset.emplace_back(offset, node);
    std::sort(by_offset.begin(), by_offset.end());
    return by_offset[(by_offset.size() - 1) / 2].second;
  }

  const std::set<std::int32_t>& writers() const { return writers_; }

 private:
  std::set<std::int32_t> writers_;
  std::map<std::int32_t, std::map<std::int32_t, std::vector<ClockSample>>> samples_;
};

void witness(Witnesses& witnesses, std::int32_t clock, UnixMs ms) {
  if (clock < 0) return;
  UnixMs& first = witnesses.try_emplace(clock, ms).first->second;
  first = std::min(first, ms);
}

void compare_partition(Clocks& clocks, const std::deque<Observation>& lines, const std::vector<PartitionState>& recorded) {
  // A line with a partition epoch names one change. With ZooKeeper, brokers log only the start of a leader epoch.
  const bool by_leader_epoch = std::any_of(
      lines.begin(), lines.end(), [](const Observation& line) { return line.is_state() && line.state.partition_epoch < 0; });
  const auto epoch_of = [&](const PartitionState& state) { return by_leader_epoch ? state.leader_epoch : state.partition_epoch; };
  std::map<std::int32_t, Witnesses> events;
  for (const Observation& line : lines) {
    clocks.add_writer(line.writer);
    if (line.is_state() && epoch_of(line.state) >= 0) witness(events[epoch_of(line.state)], line.writer, line.state.ms);
  }
  for (const PartitionState& state : recorded)
    if (const auto event = events.find(epoch_of(state)); event != events.end() && (!state.initial || state.partition_epoch == 0))
      witness(event->second, kMetadataClock, state.ms);
  for (const auto& [epoch, witnesses] : events) clocks.add_event(witnesses);
}

void compare_registrations(Clocks& clocks, const Collected& collected, const MetadataCoverage& metadata) {
  std::map<std::pair<std::int32_t, std::int64_t>, Witnesses> events;
  for (const auto& [key, ms] : metadata.registrations) witness(events[key], kMetadataClock, ms);
  for (const BrokerObservation& line : collected.broker_observations) {
    clocks.add_writer(line.writer);
    if (line.broker_epoch >= 0) witness(events[{line.change.node, line.broker_epoch}], line.writer, line.change.ms);
  }
  for (const auto& [key, witnesses] : events) clocks.add_event(witnesses);
}

void report_offsets(Collected& collected, const Clocks& clocks, std::int32_t reference,
                    const std::map<std::int32_t, std::int64_t>& offsets) {
  const Text other =
      reference == kMetadataClock ? Text("replay.clock.metadata_log"_msg) : Text::of("replay.clock.node"_msg, reference);
  BrokerList uncompared;
  std::map<std::int64_t, BrokerList> by_offset;
  for (const std::int32_t node : clocks.writers()) {
    const auto offset = offsets.find(node);
    (offset == offsets.end() ? uncompared : by_offset[offset->second]).emplace_back(node);
  }
  by_offset.erase(0);
  // Time zones are at most 14 hours from UTC, which the metadata log uses, and 26 hours from each other.
  const std::int64_t plausible_ms = std::int64_t{reference == kMetadataClock ? 15 : 27} * 3600 * 1000;
  for (const auto& [offset, nodes] : by_offset) {
    collected.add_note(Text::of(offset > 0 ? "replay.clock.ahead"_msg : "replay.clock.behind"_msg, list_text(nodes),
                                span_text(std::abs(offset)), other));
    if (std::abs(offset) > plausible_ms) collected.add_damage(Text::of("replay.clock.implausible"_msg, list_text(nodes), other));
  }
  if (!uncompared.empty()) collected.add_note(Text::of("replay.clock.not_compared"_msg, list_text(uncompared), other));
}

}  // namespace

void align_clocks(Collected& collected, const MetadataCoverage& metadata, const std::vector<LoggedPartition>& partitions) {
  Clocks clocks;
  for (std::size_t key = 0; key < partitions.size(); ++key) {
    const LoggedPartition& partition = partitions[key];
    // The epochs of a topic that was created again begin again.
    if (partition.topics.size() != 1) continue;
    const TopicHistory& topic = collected.incident.topics[static_cast<std::size_t>(partition.topics.front())];
    compare_partition(clocks, collected.observations[key], topic.partitions[static_cast<std::size_t>(partition.number)]);
  }
  compare_registrations(clocks, collected, metadata);
  if (clocks.writers().empty()) return;

  const std::int32_t reference = metadata.first_ms ? kMetadataClock : clocks.common_clock();
  const std::map<std::int32_t, std::int64_t> offsets = clocks.offsets_from(reference);
  report_offsets(collected, clocks, reference, offsets);
  const auto align = [&offsets](std::int32_t writer, UnixMs& ms) {
    if (const auto offset = offsets.find(writer); offset != offsets.end())
      ms = std::clamp<UnixMs>(ms - offset->second, 0, kLatestTime);
  };
  for (auto& lines : collected.observations)
    for (Observation& line : lines) align(line.writer, line.state.ms);
  for (BrokerObservation& line : collected.broker_observations) align(line.writer, line.change.ms);
  for (SettingObservation& line : collected.setting_observations) align(line.writer, line.change.ms);
}

}  // namespace hw::replay
