// Applies the records of the metadata log in order, as a controller does, and keeps every state that they pass through.
#include <algorithm>
#include <tuple>

#include "core/base/search.h"
#include "core/base/sort.h"
#include "core/replay/coverage.h"
#include "core/replay/joining.h"
#include "core/replay/wall_time.h"

namespace hw::replay {
namespace {

using MetadataKind = MetadataRecord::Kind;

// The levels of metadata.version with which Kafka 3.7, 4.0 and 4.4 begin.
constexpr std::int32_t kMetadataVersion37 = 15;
constexpr std::int32_t kMetadataVersion40 = 22;
constexpr std::int32_t kMetadataVersion44 = 31;
// A new controller's clock can be behind the old one's. Less than this is not worth a note.
constexpr std::int64_t kClockStepMs = 1000;
constexpr std::int64_t kIdleBatchesMin = 10;

/// Where each controller epoch ends: at the start of a later one. Its records from there on were never committed.
std::map<std::int32_t, std::int64_t> epoch_ends(const Collected& collected) {
  std::map<std::int32_t, std::int64_t> starts;
  for (const FileFacts& file : collected.files)
    for (const EpochStart& start : file.rejected ? std::vector<EpochStart>() : file.epoch_starts) {
      std::int64_t& first = starts.try_emplace(start.epoch, start.offset).first->second;
      first = std::min(first, start.offset);
    }
  std::map<std::int32_t, std::int64_t> ends;
  std::int64_t next_start = INT64_MAX;
  for (auto it = starts.rbegin(); it != starts.rend(); ++it) {
    ends[it->first] = next_start;
    next_start = std::min(next_start, it->second);
  }
  return ends;
}

void add_silences(const FileFacts& file, bool shows_idle_controller, std::vector<Period>& silences,
                  std::vector<Period>& before_elections) {
  for (const Period& silence : file.silences) {
    // The old controller ended at some time before the new one's first record.
    const bool ends_with_election = std::ranges::count(file.epoch_starts, silence.to, &EpochStart::ms) > 0;
    if ((shows_idle_controller && silence.length() > kSilenceMs) || ends_with_election) silences.push_back(silence);
    if (shows_idle_controller && ends_with_election) before_elections.push_back(silence);
  }
}

/// Adds a gap record for each run of offsets that no file has, and returns the time of the last batch. `silences` gets the times
/// without batches.
std::optional<UnixMs> add_gaps(Collected& collected, std::vector<Period>& silences, std::vector<Period>& before_elections) {
  std::vector<OffsetRange> ranges;
  // Before Kafka 3.3, or with metadata.max.idle.interval.ms=0, an idle controller writes nothing.
  const bool shows_idle_controller =
      any_of(collected.files, [](const FileFacts& file) { return !file.rejected && file.idle_batches >= kIdleBatchesMin; });
  for (const FileFacts& file : collected.files) {
    if (file.rejected) continue;
    ranges.insert(ranges.end(), file.ranges.begin(), file.ranges.end());
    add_silences(file, shows_idle_controller, silences, before_elections);
  }
  if (ranges.empty()) return std::nullopt;
  stable_sort(ranges, [](const auto& a, const auto& b) { return std::tie(a.first, a.end) < std::tie(b.first, b.end); });
  if (ranges.front().first > 0 && ranges.front().first != ranges.front().end)
    collected.add_note(Text::of("replay.input.starts_late"_msg, ranges.front().first));
  collected.incident.lacks_snapshot =
      none_of(ranges, [](const OffsetRange& range) { return range.first == 0 || range.first == range.end; });
  OffsetRange covered = ranges.front();
  int gaps = 0;
  for (const OffsetRange& range : ranges) {
    if (range.first > covered.end) {
      if (++gaps <= 10) collected.add_damage(Text::of("replay.input.metadata_gap"_msg, covered.end, range.first - 1));
      collected.records.push_back({.offset = covered.end, .state = {.ms = covered.last_ms + 1}});
    }
    const Period pause{covered.last_ms, range.first_ms};
    const bool is_silent =
        range.first == covered.end && range.first < range.end && shows_idle_controller && pause.length() > kSilenceMs;
    if (is_silent || (range.first > covered.end && pause.length() > 0)) silences.push_back(pause);
    if (range.end > covered.end) covered = range;
  }
  return covered.last_ms;
}

/// Several controllers have copies of the log, so each offset and each snapshot counts once.
std::vector<const MetadataRecord*> records_in_order(const Collected& collected) {
  const std::map<std::int32_t, std::int64_t> ends = epoch_ends(collected);
  std::vector<const MetadataRecord*> order;
  for (const MetadataRecord& record : collected.records) {
    if (record.kind != MetadataKind::gap && collected.is_rejected(record.state.source.file)) continue;
    if (const auto end = ends.find(record.raft_epoch); end == ends.end() || record.offset < end->second) order.push_back(&record);
  }
  const auto key = [](const MetadataRecord* record) { return std::pair(record->offset, !record->in_snapshot); };
  const auto before = [&key](const MetadataRecord* a, const MetadataRecord* b) { return key(a) < key(b); };
  if (!std::is_sorted(order.begin(), order.end(), before)) std::stable_sort(order.begin(), order.end(), before);
  const MetadataRecord* first_of_key = nullptr;
  std::erase_if(order, [&](const MetadataRecord* record) {
    if (first_of_key == nullptr || key(first_of_key) != key(record)) first_of_key = record;
    return record->state.source.file != first_of_key->state.source.file;
  });
  return order;
}

class MetadataHistory {
 public:
  explicit MetadataHistory(Collected& collected) : collected_(collected), incident_(collected.incident) {
    // A snapshot also names the topics of the records before it.
    for (const FileFacts& file : collected.files)
      for (const auto& [name, id] : file.topic_ids)
        if (!file.rejected) topic_names_.emplace(id, name);
  }

  void take(const MetadataRecord& record) {
    move_clock(record);
    switch (record.kind) {
      case MetadataKind::begin_transaction:
        transaction_.emplace();
        return;
      case MetadataKind::end_transaction:
        for (const MetadataRecord* held : transaction_.value_or(Records())) apply(*held);
        return transaction_.reset();
      case MetadataKind::abort_transaction:
        return transaction_.reset();
      case MetadataKind::gap:
        drop_open_transaction();
        return forget_states();
      default:
        break;
    }
    if (transaction_ && record.kind != MetadataKind::leader_change) return transaction_->push_back(&record);
    apply(record);
  }

  void drop_open_transaction() {
    if (transaction_) collected_.add_note(Text::of("replay.input.open_transaction"_msg, transaction_->size()));
    transaction_.reset();
  }

  MetadataCoverage coverage;
  std::optional<UnixMs> first_ms;

 private:
  using Records = std::vector<const MetadataRecord*>;
  struct Broker {
    BrokerStatus status = BrokerStatus::unknown;
    std::int64_t epoch = -1;
  };

  void move_clock(const MetadataRecord& record) {
    const UnixMs ms = record.state.ms;
    if (!first_ms) first_ms = now_ = ms;
    if (now_ - ms > kClockStepMs && !record.in_snapshot && !std::exchange(has_stepped_back_, true))
      collected_.add_note(
          Text::of("replay.input.clock_steps_back"_msg, span_text(now_ - ms), incident_.place_of(record.state.source)));
    now_ = std::max(now_, ms);
  }

  void apply(const MetadataRecord& record) {
    switch (record.kind) {
      case MetadataKind::register_broker:
        return register_broker(record);
      case MetadataKind::broker_status:
        return set_status(record, record.status);
      case MetadataKind::log_dir_failure:
        return add_happening(record, BrokerHappening::log_dir_failure);
      case MetadataKind::leader_change:
        return add_happening(record, BrokerHappening::became_controller);
      case MetadataKind::metadata_version:
        incident_.preset = record.number >= kMetadataVersion44 ? "4.4" : record.number >= kMetadataVersion40 ? "4.1" : "3.9";
        if (record.number >= kMetadataVersion37 && !coverage.caps_min_isr_from) coverage.caps_min_isr_from = now_;
        return;
      case MetadataKind::topic:
        return add_topic(record);
      case MetadataKind::remove_topic:
        topic_of(record).deleted = now_;
        topic_of(record).deletion_source = record.state.source;
        return;
      case MetadataKind::topic_setting:
        return add_topic_setting(record);
      case MetadataKind::cluster_setting:
        return incident_.cluster_settings.push_back({now_, record.setting, record.number});
      case MetadataKind::partition:
      case MetadataKind::partition_change:
        return change_partition(record);
      case MetadataKind::clear_elr:
        return clear_elr(record);
      default:
        return;
    }
  }

  void add_happening(const MetadataRecord& record, BrokerHappening happening, BrokerStatus status = BrokerStatus::unknown) {
    incident_.broker_changes.push_back({now_, record.state.source, record.number, happening, status});
  }

  void set_status(const MetadataRecord& record, BrokerStatus status) {
    Broker& broker = brokers_[record.number];
    incident_.brokers.try_emplace(record.number);
    if (status == BrokerStatus::fenced && broker.status == BrokerStatus::shutting_down) status = BrokerStatus::stopped;
    const bool was_down = broker.status == BrokerStatus::stopped || broker.status == BrokerStatus::starting;
    if (status == broker.status || (status == BrokerStatus::fenced && was_down)) return;
    broker.status = status;
    add_happening(record, record.in_snapshot ? BrokerHappening::initial : BrokerHappening::status_change, status);
  }

  void register_broker(const MetadataRecord& record) {
    incident_.brokers[record.number] = collected_.names[record.name];
    const bool is_new_incarnation = std::exchange(brokers_[record.number].epoch, record.broker_epoch) != record.broker_epoch;
    if (record.in_snapshot) return set_status(record, record.status);
    if (!is_new_incarnation) return;
    coverage.registrations.emplace(std::pair(record.number, record.broker_epoch), now_);
    set_status(record, record.status == BrokerStatus::running ? BrokerStatus::running : BrokerStatus::starting);
  }

  std::size_t topic_index(const MetadataRecord& record) {
    const auto [place, is_new] = topics_by_id_.try_emplace(record.topic_id, incident_.topics.size());
    if (!is_new) return place->second;
    TopicHistory& topic = incident_.topics.emplace_back();
    topic.id = collected_.names[record.topic_id];
    topic.source = record.state.source;
    const auto name = topic_names_.find(record.topic_id);
    topic.name = name == topic_names_.end() ? topic.id : collected_.names[name->second];
    if (name != topic_names_.end()) topics_by_name_[name->second] = place->second;
    if (name == topic_names_.end() && !std::exchange(has_unnamed_topic_, true))
      collected_.add_note("replay.input.topics_unnamed"_msg);
    return place->second;
  }

  TopicHistory& topic_of(const MetadataRecord& record) { return incident_.topics[topic_index(record)]; }

  void add_topic(const MetadataRecord& record) {
    TopicHistory& topic = topic_of(record);
    if (!record.in_snapshot) topic.created = now_;
    // Its config records follow at once.
    if (!topic.settings_known_from) topic.settings_known_from = now_;
  }

  void add_topic_setting(const MetadataRecord& record) {
    const auto found = topics_by_name_.find(record.name);
    if (found != topics_by_name_.end()) incident_.topics[found->second].settings.push_back({now_, record.setting, record.number});
  }

  void change_partition(const MetadataRecord& record) {
    const std::size_t index = topic_index(record);
    TopicHistory& topic = incident_.topics[index];
    if (!collected_.reserve_partition(topic, record.number)) return;
    std::vector<PartitionState>& states = topic.partitions[static_cast<std::size_t>(record.number)];
    if (states.empty() || states.back().after_gap) known_since_gap_.emplace_back(index, record.number);
    if (record.kind == MetadataKind::partition_change) return states.push_back(changed(states, record.state));
    PartitionState state = record.state;
    state.ms = now_;
    state.initial = true;
    if (!states.empty() && states.back().partition_epoch == state.partition_epoch) return;
    states.push_back(state);
  }

  /// A record has only the fields that change, so it has no flag for an unclean election while the partition is still RECOVERING.
  bool elects_outsider(const PartitionState& before, const PartitionState& next) const {
    const BrokerLists& lists = incident_.lists;
    const bool ends_reassignment = before.leader != kNoLeader && before.removing != kEmptyList;
    if (next.leader < 0 || before.isr == kUnknownList || before.partition_epoch < 0 || ends_reassignment) return false;
    return lists[next.isr].size() == 1 && !lists.has(before.isr, next.leader) && !lists.has(before.elr, next.leader);
  }

  /// Change records have no epochs. Each adds 1 to the partition epoch, and each that names a leader adds 1 to the leader epoch.
  PartitionState changed(const std::vector<PartitionState>& states, const PartitionState& change) {
    PartitionState next = states.empty() ? PartitionState() : states.back();
    next.ms = now_;
    next.source = change.source;
    next.unclean = change.unclean;
    next.initial = next.after_gap = false;
    if (next.partition_epoch >= 0) ++next.partition_epoch;
    if (change.leader != kUnknownLeader) next.leader = change.leader;
    if (change.leader != kUnknownLeader && next.leader_epoch >= 0) ++next.leader_epoch;
    for (const auto list : {&PartitionState::replicas, &PartitionState::isr, &PartitionState::elr, &PartitionState::last_known_elr,
                            &PartitionState::adding, &PartitionState::removing})
      if (change.*list != kUnknownList) next.*list = change.*list;
    if (change.replicas != kUnknownList) next.partial_replicas = false;
    next.unclean = next.unclean || (!states.empty() && elects_outsider(states.back(), next));
    if (next.replicas == kUnknownList || next.partial_replicas) add_seen_replicas(next, incident_.lists);
    return next;
  }

  void clear_elr(const MetadataRecord& record) {
    const std::string& name = collected_.names[record.name];
    const PartitionState change{.source = record.state.source, .adding = kUnknownList, .removing = kUnknownList};
    for (TopicHistory& topic : incident_.topics) {
      if (topic.deleted || (!name.empty() && name != topic.name)) continue;
      for (std::vector<PartitionState>& states : topic.partitions)
        if (!states.empty() && (states.back().elr != kEmptyList || states.back().last_known_elr != kEmptyList))
          states.push_back(changed(states, change));
    }
  }

  /// The missing records may have changed anything. Only the replicas stay, so that there is something to draw.
  void forget_states() {
    for (const auto& [topic, number] : std::exchange(known_since_gap_, {})) {
      std::vector<PartitionState>& states = incident_.topics[topic].partitions[static_cast<std::size_t>(number)];
      const PartitionState& last = states.back();
      states.push_back({.ms = now_, .replicas = last.replicas, .partial_replicas = last.partial_replicas, .after_gap = true});
    }
    for (auto& [id, broker] : brokers_)
      if (broker.status != BrokerStatus::removed && std::exchange(broker.status, BrokerStatus::unknown) != BrokerStatus::unknown)
        incident_.broker_changes.push_back({now_, {}, id, BrokerHappening::initial});
  }

  Collected& collected_;
  Incident& incident_;
  UnixMs now_ = 0;
  std::optional<Records> transaction_;
  std::map<std::int32_t, Broker> brokers_;
  std::map<std::int32_t, std::int32_t> topic_names_;
  std::unordered_map<std::int32_t, std::size_t> topics_by_id_;
  std::map<std::int32_t, std::size_t> topics_by_name_;
  std::vector<std::pair<std::size_t, std::int32_t>> known_since_gap_;
  bool has_stepped_back_ = false;
  bool has_unnamed_topic_ = false;
};

}  // namespace

MetadataCoverage apply_metadata(Collected& collected) {
  std::vector<Period> silences;
  std::vector<Period> before_elections;
  const std::optional<UnixMs> last_batch_ms = add_gaps(collected, silences, before_elections);
  MetadataHistory history(collected);
  history.coverage.silences_before_elections = merged(std::move(before_elections), -1);
  for (const MetadataRecord* record : records_in_order(collected)) history.take(*record);
  history.drop_open_transaction();
  collected.records.clear();
  for (const auto& [type, count] : collected.unknown_record_types)
    collected.add_note(Text::of("replay.input.unknown_records"_msg, count, type));
  if (history.first_ms)
    history.coverage.periods =
        uncovered({*history.first_ms, std::max(*history.first_ms, last_batch_ms.value_or(0))}, merged(silences));
  return history.coverage;
}

}  // namespace hw::replay
