// Compares the clocks of the nodes by the events that several of them logged: the start of a leader epoch, and a registration.
#include <algorithm>
#include <cstdlib>

#include "core/base/search.h"
#include "core/base/sort.h"
#include "core/replay/joining.h"
#include "core/replay/text_scan.h"
#include "core/replay/wall_time.h"

namespace hw::replay {
namespace {

// The metadata log is compared like a node's log.
constexpr std::int32_t kMetadataClock = INT32_MAX;
// A busy broker can log a change this late. Smaller offsets cannot be distinguished from that, and epochs order the changes anyway.
constexpr std::int64_t kToleranceMs = 2000;
constexpr std::int64_t kZoneStepMs = std::int64_t{15} * 60000;
constexpr std::int64_t kZoneToleranceMs = 30000;
constexpr int kZoneChangesMax = 4;
constexpr std::size_t kSamplesMax = 2000;
constexpr std::size_t kWitnessesMax = 8;

/// When each clock first logged one event.
using Witnesses = std::map<std::int32_t, UnixMs>;

struct ClockSample {
  UnixMs reference_ms = 0;
  std::int64_t offset_ms = 0;
};

std::int64_t nearest_zone(std::int64_t ms) { return (ms + (ms < 0 ? -kZoneStepMs : kZoneStepMs) / 2) / kZoneStepMs * kZoneStepMs; }

/// A broker that was paused logs old changes late, and so does a controller that loads the metadata log, but all at once. So an
/// offset counts only if events at different times agree on it, or if it is that of a time zone.
std::optional<std::int64_t> offset_from(std::vector<ClockSample> samples) {
  stable_sort(samples, [](const auto& a, const auto& b) { return a.offset_ms < b.offset_ms; });
  // The largest run of samples that agree, and span more time than the tolerance.
  std::optional<std::int64_t> best;
  std::ptrdiff_t best_count = 0;
  for (auto from = samples.begin(); from != samples.end(); ++from) {
    const auto to =
        std::find_if(from, samples.end(), [&](const auto& s) { return s.offset_ms > from->offset_ms + kToleranceMs / 2; });
    if (to - from <= best_count) continue;
    const auto [first, last] =
        std::minmax_element(from, to, [](const auto& a, const auto& b) { return a.reference_ms < b.reference_ms; });
    if (last->reference_ms - first->reference_ms <= kToleranceMs) continue;
    best_count = to - from;
    best = from[best_count / 2].offset_ms;
  }
  const auto agreeing = count_if(samples, [](const ClockSample& s) { return std::abs(s.offset_ms) <= kToleranceMs; });
  if (agreeing > 0 && agreeing >= best_count) return 0;
  const std::int64_t offset = best.value_or(samples[samples.size() / 2].offset_ms);
  if (nearest_zone(offset) != 0 && std::abs(offset - nearest_zone(offset)) <= (best ? kToleranceMs : kZoneToleranceMs))
    return nearest_zone(offset);
  return best && std::abs(*best) <= kToleranceMs ? 0 : best;
}

/// A node's offset from the reference changes by an hour within `period`, which is in the node's time.
struct ZoneChange {
  Period period;
  std::int64_t before_ms = 0;
  std::int64_t after_ms = 0;
};

std::optional<ZoneChange> zone_change_in(std::vector<ClockSample> samples) {
  std::erase_if(samples, [](const ClockSample& s) { return std::abs(s.offset_ms - nearest_zone(s.offset_ms)) > kToleranceMs; });
  stable_sort(samples, [](const auto& a, const auto& b) { return a.reference_ms < b.reference_ms; });
  for (std::size_t i = 1; i < samples.size(); ++i) {
    const ClockSample& a = samples[i - 1];
    const ClockSample& b = samples[i];
    const ZoneChange change{
        {a.reference_ms + a.offset_ms, b.reference_ms + b.offset_ms}, nearest_zone(a.offset_ms), nearest_zone(b.offset_ms)};
    if (std::abs(change.after_ms - change.before_ms) == kHourMs && change.period.length() > 0) return change;
  }
  return std::nullopt;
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
        const std::optional<std::int64_t> offset = offsets.contains(other) || samples.empty() ? std::nullopt : offset_from(samples);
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

  const std::vector<ClockSample>& samples(std::int32_t reference, std::int32_t other) { return samples_[reference][other]; }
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

void compare_partition(Clocks& clocks, const std::deque<Observation>& lines, const std::vector<PartitionState>& recorded,
                       const BrokerLists& lists) {
  // A line with a partition epoch names one change. With ZooKeeper, brokers log only the start of a leader epoch.
  const bool by_leader_epoch = std::any_of(
      lines.begin(), lines.end(), [](const Observation& line) { return line.is_state() && line.state.partition_epoch < 0; });
  const auto epoch_of = [&](const PartitionState& state) { return by_leader_epoch ? state.leader_epoch : state.partition_epoch; };
  std::map<std::int32_t, Witnesses> events;
  for (const Observation& line : lines) {
    clocks.add_writer(line.writer);
    if (line.is_state() && epoch_of(line.state) >= 0 && line.is_prompt(lists))
      witness(events[epoch_of(line.state)], line.writer, line.state.ms);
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

// Time zones are at most 14 hours from UTC, which the metadata log uses, and 26 hours from each other.
constexpr std::int64_t kZoneMaxMs = 15 * kHourMs;
constexpr std::int64_t kZonesApartMaxMs = 27 * kHourMs;

/// Such logs are probably from another cluster with the same topics, and moving them would make up dates.
void leave_out_logs(Collected& collected, const BrokerList& nodes) {
  std::set<std::int32_t> files;
  collected.for_each_time([&](Writer& writer, const Source& source, UnixMs&) {
    if (is_among(nodes, BrokerId{writer})) files.insert(source.file);
  });
  collected.drop_lines([&files](std::int32_t file, UnixMs) { return files.contains(file); });
  collected.add_damage(Text::of("replay.clock.left_out"_msg, list_text(nodes)));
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
  for (const auto& [offset, nodes] : by_offset) {
    if (reference == kMetadataClock && std::abs(offset) > kZoneMaxMs) {
      leave_out_logs(collected, nodes);
      continue;
    }
    collected.add_note(Text::of(offset > 0 ? "replay.clock.ahead"_msg : "replay.clock.behind"_msg, list_text(nodes),
                                span_text(std::abs(offset)), other));
    if (std::abs(offset) > kZonesApartMaxMs)
      collected.add_damage(Text::of("replay.clock.implausible"_msg, list_text(nodes), other));
  }
  if (!uncompared.empty()) collected.add_clock_doubt(Text::of("replay.clock.not_compared"_msg, list_text(uncompared), other));
}

Clocks compare_clocks(const Collected& collected, const MetadataCoverage& metadata) {
  // The epochs of a topic that was created again begin again, so such a name is left out.
  std::map<std::string, const TopicHistory*, std::less<>> recorded;
  for (const TopicHistory& topic : collected.incident.topics)
    if (const auto [place, is_new] = recorded.emplace(topic.name, &topic); !is_new) place->second = nullptr;
  Clocks clocks;
  for (std::size_t key = 0; key < collected.observations.size(); ++key) {
    const std::string_view name = collected.partition_names[static_cast<std::int32_t>(key)];
    const auto topic = recorded.find(name.substr(0, name.rfind('-')));
    if (topic != recorded.end() && topic->second == nullptr) continue;
    const auto number = static_cast<std::size_t>(leading_int(name.substr(name.rfind('-') + 1)).value_or(0));
    static const std::vector<PartitionState> kNoStates;
    const bool is_recorded = topic != recorded.end() && number < topic->second->partitions.size();
    compare_partition(clocks, collected.observations[key], is_recorded ? topic->second->partitions[number] : kNoStates,
                      collected.incident.lists);
  }
  compare_registrations(clocks, collected, metadata);
  return clocks;
}

/// The clocks changed in a silence of the logs. Of several, that is one with a typical date, or else the longest.
UnixMs moment_of_change(const Collected& collected, const std::set<std::int32_t>& nodes, Period period) {
  std::vector<Period> lines;
  for (const LineSpan& span : collected.spans)
    if (nodes.contains(span.writer)) lines.push_back(span.period);
  const std::vector<Period> silences = uncovered(period, merged(std::move(lines)));
  const auto best =
      std::ranges::max_element(silences, {}, [](const Period& p) { return std::pair(skipped_hour_in(p).has_value(), p.length()); });
  const Period silence = best == silences.end() ? period : *best;
  return silence.from + silence.length() / 2;
}

/// Takes out one change of daylight saving time that only the comparison shows. Returns whether there was one.
bool remove_zone_change(Collected& collected, Clocks& clocks, std::int32_t reference) {
  std::optional<ZoneChange> change;
  for (const std::int32_t node : clocks.writers()) {
    const std::optional<ZoneChange> own = zone_change_in(clocks.samples(reference, node));
    if (!own || (change && (own->before_ms != change->before_ms || !own->period.overlaps(change->period)))) continue;
    if (!change) change = own;
    change->period = {std::max(change->period.from, own->period.from), std::min(change->period.to, own->period.to)};
  }
  if (!change) return false;
  const auto contradicts = [&change](const ClockSample& sample) {
    const std::int64_t zone = nearest_zone(sample.offset_ms);
    const UnixMs ms = sample.reference_ms + sample.offset_ms;
    if (std::abs(sample.offset_ms - zone) > kToleranceMs) return false;
    return (ms <= change->period.from && zone != change->before_ms) || (ms >= change->period.to && zone != change->after_ms);
  };
  std::set<std::int32_t> nodes{-1};
  for (const std::int32_t node : clocks.writers())
    if (node != reference && none_of(clocks.samples(reference, node), contradicts)) nodes.insert(node);
  if (nodes.size() == 1) return false;
  const UnixMs moment = moment_of_change(collected, nodes, change->period);
  collected.for_each_time([&](Writer& writer, const Source&, UnixMs& ms) {
    if (ms > moment && nodes.contains(writer)) ms -= change->after_ms - change->before_ms;
  });
  collected.add_note(
      Text::of("replay.clock.zone_changes"_msg, wall_time_text(change->period.from), wall_time_text(change->period.to)));
  return true;
}

}  // namespace

void align_clocks(Collected& collected, const MetadataCoverage& metadata) {
  Clocks clocks = compare_clocks(collected, metadata);
  if (clocks.writers().empty()) return;
  const std::int32_t reference = metadata.periods.empty() ? clocks.common_clock() : kMetadataClock;
  for (int count = 0; count < kZoneChangesMax && remove_zone_change(collected, clocks, reference); ++count)
    clocks = compare_clocks(collected, metadata);

  std::map<std::int32_t, std::int64_t> offsets = clocks.offsets_from(reference);
  report_offsets(collected, clocks, reference, offsets);
  // Lines without a known writer move only if all others do.
  std::set<std::int64_t> distinct;
  for (const auto& [node, offset] : offsets)
    if (node != kMetadataClock) distinct.insert(offset);
  if (distinct.size() == 1) offsets[-1] = *distinct.begin();
  collected.for_each_time([&offsets](Writer& writer, const Source&, UnixMs& ms) {
    if (const auto offset = offsets.find(writer); offset != offsets.end()) ms -= offset->second;
    ms = std::clamp<UnixMs>(ms, 0, kLatestTime);
  });
}

}  // namespace hw::replay
