#include "core/replay/metadata_sink.h"

#include <algorithm>

#include <fmt/format.h>

#include "core/base/printable.h"

namespace hw::replay {
namespace {

using RecordKind = MetadataRecord::Kind;

constexpr std::int8_t kTopicResource = 2;
constexpr std::int8_t kBrokerResource = 4;
constexpr std::size_t kUnknownTypesMax = 20;
constexpr std::int64_t kOffsetMax = std::int64_t{1} << 60;

}  // namespace

void MetadataSink::begin_part(std::optional<std::int64_t> end_offset) {
  snapshot_end_ = end_offset;
  snapshot_ms_ = 0;
}

void MetadataSink::begin_batch(std::int32_t raft_epoch) {
  batch_.clear();
  batch_is_valid_ = true;
  current_.raft_epoch = snapshot_end_ ? -1 : raft_epoch;
  current_.in_snapshot = snapshot_end_.has_value();
}

void MetadataSink::begin_record(std::int64_t offset, UnixMs ms, std::int64_t position) {
  current_.offset = snapshot_end_.value_or(offset);
  current_.state.ms = snapshot_ms_ > 0 ? snapshot_ms_ : ms;
  current_.state.source = {file_, -1, position};
  batch_is_valid_ = batch_is_valid_ && ms >= 0 && ms < kLatestTime && offset >= 0 && offset < kOffsetMax;
}

bool MetadataSink::end_batch(std::int64_t first_offset, std::int64_t last_offset, UnixMs ms) {
  if (!batch_is_valid_ || first_offset < 0 || last_offset < first_offset || last_offset >= kOffsetMax) return false;
  FileFacts& file = collected_.file(file_);
  ++file.facts;
  // The snapshot that formatting writes holds no state, and the log repeats its records.
  if (snapshot_end_ && *snapshot_end_ <= 0) return true;
  collected_.records.insert(collected_.records.end(), batch_.begin(), batch_.end());
  ms = std::clamp<UnixMs>(snapshot_ms_ > 0 ? snapshot_ms_ : ms, 0, kLatestTime);
  const OffsetRange range{snapshot_end_.value_or(first_offset), snapshot_end_.value_or(last_offset + 1), ms, ms};
  if (file.ranges.empty() || file.ranges.back().end != range.first) file.ranges.push_back(range);
  const Period pause{file.ranges.back().last_ms, ms};
  if (pause.length() > kElectionSilenceMs) file.silences.push_back(pause);
  if (batch_.empty() && pause.length() > 0 && pause.length() < kSilenceMs / 3) ++file.idle_batches;
  file.ranges.back().end = range.end;
  file.ranges.back().last_ms = ms;
  if (current_.raft_epoch >= 0 && (file.epoch_starts.empty() || file.epoch_starts.back().epoch != current_.raft_epoch))
    file.epoch_starts.push_back({current_.raft_epoch, first_offset, ms});
  return true;
}

MetadataRecord& MetadataSink::start(RecordKind kind, const std::string& quote) {
  MetadataRecord& record = batch_.emplace_back(current_);
  record.kind = kind;
  if (!quote.empty()) record.state.source.quote = collected_.incident.add_quote(quote, !record.in_snapshot);
  return record;
}

void MetadataSink::add_status(std::int32_t broker, BrokerStatus status, const std::string& quote) {
  MetadataRecord& record = start(RecordKind::broker_status, quote);
  record.number = broker;
  record.status = status;
  batch_is_valid_ = batch_is_valid_ && broker >= 0;
}

void MetadataSink::add(const protocol::RegisterBrokerRecord& record) {
  const BrokerStatus fenced = record.in_controlled_shutdown ? BrokerStatus::stopped : BrokerStatus::fenced;
  const BrokerStatus unfenced = record.in_controlled_shutdown ? BrokerStatus::shutting_down : BrokerStatus::running;
  add_status(record.broker_id, record.fenced ? fenced : unfenced,
             fmt::format("RegisterBrokerRecord(brokerId={}, brokerEpoch={}, fenced={})", record.broker_id, record.broker_epoch,
                         record.fenced));
  batch_.back().kind = RecordKind::register_broker;
  batch_.back().broker_epoch = record.broker_epoch;
  batch_.back().name = collected_.names.add(printable(record.rack.value_or("")));
}

void MetadataSink::add(const protocol::UnregisterBrokerRecord& record) {
  add_status(record.broker_id, BrokerStatus::removed, fmt::format("UnregisterBrokerRecord(brokerId={})", record.broker_id));
}

void MetadataSink::add(const protocol::FenceBrokerRecord& record) {
  add_status(record.id, BrokerStatus::fenced, fmt::format("FenceBrokerRecord(id={})", record.id));
}

void MetadataSink::add(const protocol::UnfenceBrokerRecord& record) {
  add_status(record.id, BrokerStatus::running, fmt::format("UnfenceBrokerRecord(id={})", record.id));
}

void MetadataSink::add(const protocol::BrokerRegistrationChangeRecord& record) {
  const std::string quote =
      fmt::format("BrokerRegistrationChangeRecord(brokerId={}, brokerEpoch={}, fenced={}, inControlledShutdown={}, logDirs={})",
                  record.broker_id, record.broker_epoch, record.fenced, record.in_controlled_shutdown, record.log_dirs.size());
  if (record.in_controlled_shutdown == 1) add_status(record.broker_id, BrokerStatus::shutting_down, quote);
  if (record.fenced != 0) add_status(record.broker_id, record.fenced > 0 ? BrokerStatus::fenced : BrokerStatus::running, quote);
  // The record lists the directories that remain online.
  if (record.log_dirs.empty()) return;
  add_status(record.broker_id, BrokerStatus::unknown, quote);
  batch_.back().kind = RecordKind::log_dir_failure;
}

void MetadataSink::add(const protocol::TopicRecord& record) {
  const std::string name = printable(record.name);
  MetadataRecord& topic = start(RecordKind::topic, {});
  topic.name = collected_.names.add(name);
  topic.topic_id = collected_.names.add(record.topic_id.text());
  collected_.file(file_).topic_ids.emplace(topic.name, topic.topic_id);
}

void MetadataSink::add(const protocol::RemoveTopicRecord& record) {
  start(RecordKind::remove_topic, {}).topic_id = collected_.names.add(record.topic_id.text());
}

ListId MetadataSink::list_of(const std::vector<std::int32_t>& ids) {
  if (ids.empty()) return kEmptyList;
  if (ids.size() > kReplicasMax || *std::min_element(ids.begin(), ids.end()) < 0) {
    batch_is_valid_ = false;
    return kEmptyList;
  }
  scratch_.clear();
  for (const std::int32_t id : ids) scratch_.emplace_back(id);
  return collected_.incident.lists.add(scratch_);
}

ListId MetadataSink::list_of(const std::optional<std::vector<std::int32_t>>& ids, ListId otherwise) {
  return ids ? list_of(*ids) : otherwise;
}

void MetadataSink::quote_partition(MetadataRecord& record, const char* type) {
  Incident& incident = collected_.incident;
  const PartitionState& state = record.state;
  batch_is_valid_ = batch_is_valid_ && state.leader >= kUnknownLeader;
  const bool rare = state.unclean || state.leader == kNoLeader;
  if (!incident.has_room_for_quote(rare)) return;
  std::string quote = fmt::format("{}(topicId={}, partitionId={}", type, collected_.names[record.topic_id], record.number);
  if (state.leader != kUnknownLeader) quote += fmt::format(", leader={}", state.leader);
  if (state.isr != kUnknownList) quote += fmt::format(", isr=[{}]", list_text(incident.lists[state.isr]));
  if (state.replicas != kUnknownList) quote += fmt::format(", replicas=[{}]", list_text(incident.lists[state.replicas]));
  if (state.unclean) quote += ", leaderRecoveryState=1";
  record.state.source.quote = incident.add_quote(quote + ')', rare);
}

void MetadataSink::add(const protocol::PartitionRecord& record) {
  MetadataRecord& partition = start(RecordKind::partition, {});
  partition.topic_id = collected_.names.add(record.topic_id.text());
  partition.number = record.partition_id;
  PartitionState& state = partition.state;
  state.leader = record.leader;
  state.leader_epoch = std::clamp(record.leader_epoch, -1, INT32_MAX / 2);
  state.partition_epoch = std::clamp(record.partition_epoch, -1, INT32_MAX / 2);
  state.replicas = list_of(record.replicas);
  state.isr = list_of(record.isr);
  state.adding = list_of(record.adding_replicas);
  state.removing = list_of(record.removing_replicas);
  state.elr = list_of(record.eligible_leader_replicas, kEmptyList);
  state.last_known_elr = list_of(record.last_known_elr, kEmptyList);
  quote_partition(partition, "PartitionRecord");
}

void MetadataSink::add(const protocol::PartitionChangeRecord& record) {
  MetadataRecord& change = start(RecordKind::partition_change, {});
  change.topic_id = collected_.names.add(record.topic_id.text());
  change.number = record.partition_id;
  PartitionState& state = change.state;
  state.leader = record.leader;
  state.unclean = record.leader_recovery_state == 1 && record.leader >= 0;
  state.replicas = list_of(record.replicas, kUnknownList);
  state.isr = list_of(record.isr, kUnknownList);
  state.adding = list_of(record.adding_replicas, kUnknownList);
  state.removing = list_of(record.removing_replicas, kUnknownList);
  state.elr = list_of(record.eligible_leader_replicas, kUnknownList);
  state.last_known_elr = list_of(record.last_known_elr, kUnknownList);
  quote_partition(change, "PartitionChangeRecord");
}

void MetadataSink::add(const protocol::ConfigRecord& record) {
  const std::optional<Setting> setting = setting_named(record.name);
  const bool of_topic = record.resource_type == kTopicResource;
  if (!setting || (!of_topic && (record.resource_type != kBrokerResource || !record.resource_name.empty()))) return;
  MetadataRecord& change = start(of_topic ? RecordKind::topic_setting : RecordKind::cluster_setting, {});
  change.name = collected_.names.add(printable(record.resource_name));
  change.setting = *setting;
  change.number = setting_value(record.value.value_or(""));
}

void MetadataSink::add(const protocol::FeatureLevelRecord& record) {
  if (record.name == "metadata.version") start(RecordKind::metadata_version, {}).number = record.feature_level;
}

void MetadataSink::add(const protocol::ClearElrRecord& record) {
  start(RecordKind::clear_elr, {}).name = collected_.names.add(printable(record.topic_name));
}

void MetadataSink::add_leader_change(std::int32_t leader) {
  if (leader >= 0) start(RecordKind::leader_change, fmt::format("LeaderChangeMessage(leaderId={})", leader)).number = leader;
}

void MetadataSink::add_snapshot_header(UnixMs last_record_ms) {
  if (snapshot_end_ && last_record_ms < kLatestTime) snapshot_ms_ = last_record_ms;
}

void MetadataSink::count_unknown_type(const std::string& type) {
  auto& counts = collected_.unknown_record_types;
  ++counts[counts.size() < kUnknownTypesMax || counts.contains(type) ? type : "..."];
}

}  // namespace hw::replay
