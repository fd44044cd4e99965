// Reduces decoded metadata records to MetadataRecord. The reader of segments and the reader of dumps share it. One thread.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/protocol/generated/metadata_log.h"
#include "core/replay/collected.h"

namespace hw::replay {

/// Records count only once their whole batch was read, so a damaged batch leaves a gap and never half a change.
class MetadataSink {
 public:
  MetadataSink(Collected& collected, std::int32_t file) : collected_(collected), file_(file) {}

  /// What follows is a snapshot that ends before `end_offset`, or with nothing, a log segment.
  void begin_part(std::optional<std::int64_t> end_offset);
  void begin_batch(std::int32_t raft_epoch);
  /// `position` is what Source::position gets.
  void begin_record(std::int64_t offset, UnixMs ms, std::int64_t position);
  /// Keeps the batch's records. Returns false, and keeps none, if one of them had an impossible value.
  bool end_batch(std::int64_t first_offset, std::int64_t last_offset, UnixMs ms);

  void add(const protocol::RegisterBrokerRecord& record);
  void add(const protocol::UnregisterBrokerRecord& record);
  void add(const protocol::FenceBrokerRecord& record);
  void add(const protocol::UnfenceBrokerRecord& record);
  void add(const protocol::BrokerRegistrationChangeRecord& record);
  void add(const protocol::TopicRecord& record);
  void add(const protocol::RemoveTopicRecord& record);
  void add(const protocol::PartitionRecord& record);
  void add(const protocol::PartitionChangeRecord& record);
  void add(const protocol::ConfigRecord& record);
  void add(const protocol::FeatureLevelRecord& record);
  void add(const protocol::ClearElrRecord& record);
  void add_leader_change(std::int32_t leader);
  void add_snapshot_header(UnixMs last_record_ms);
  /// One of the three transaction markers.
  void add_marker(MetadataRecord::Kind kind) { start(kind, {}); }
  void count_unknown_type(const std::string& type);

 private:
  MetadataRecord& start(MetadataRecord::Kind kind, const std::string& quote);
  void add_status(std::int32_t broker, BrokerStatus status, const std::string& quote);
  ListId list_of(const std::vector<std::int32_t>& ids);
  ListId list_of(const std::optional<std::vector<std::int32_t>>& ids, ListId otherwise);
  void quote_partition(MetadataRecord& record, const char* type);

  Collected& collected_;
  std::int32_t file_;
  std::optional<std::int64_t> snapshot_end_;
  UnixMs snapshot_ms_ = 0;
  MetadataRecord current_;
  std::vector<MetadataRecord> batch_;
  bool batch_is_valid_ = true;
  BrokerList scratch_;
};

/// A type of record that is read. A segment has its number, and a dump has its name.
template <class Reader>
struct RecordType {
  std::uint32_t number;
  std::string_view name;
  /// Adds the record to the reader's sink. It is null for a transaction marker.
  void (Reader::*decode)(std::string_view body);
  MetadataRecord::Kind marker = MetadataRecord::Kind::gap;
};

template <class Reader>
constexpr auto kRecordTypes = std::to_array<RecordType<Reader>>({
    {0, "REGISTER_BROKER_RECORD", &Reader::template decode<protocol::RegisterBrokerRecord>},
    {1, "UNREGISTER_BROKER_RECORD", &Reader::template decode<protocol::UnregisterBrokerRecord>},
    {2, "TOPIC_RECORD", &Reader::template decode<protocol::TopicRecord>},
    {3, "PARTITION_RECORD", &Reader::template decode<protocol::PartitionRecord>},
    {4, "CONFIG_RECORD", &Reader::template decode<protocol::ConfigRecord>},
    {5, "PARTITION_CHANGE_RECORD", &Reader::template decode<protocol::PartitionChangeRecord>},
    {7, "FENCE_BROKER_RECORD", &Reader::template decode<protocol::FenceBrokerRecord>},
    {8, "UNFENCE_BROKER_RECORD", &Reader::template decode<protocol::UnfenceBrokerRecord>},
    {9, "REMOVE_TOPIC_RECORD", &Reader::template decode<protocol::RemoveTopicRecord>},
    {12, "FEATURE_LEVEL_RECORD", &Reader::template decode<protocol::FeatureLevelRecord>},
    {17, "BROKER_REGISTRATION_CHANGE_RECORD", &Reader::template decode<protocol::BrokerRegistrationChangeRecord>},
    {23, "BEGIN_TRANSACTION_RECORD", nullptr, MetadataRecord::Kind::begin_transaction},
    {24, "END_TRANSACTION_RECORD", nullptr, MetadataRecord::Kind::end_transaction},
    {25, "ABORT_TRANSACTION_RECORD", nullptr, MetadataRecord::Kind::abort_transaction},
    {28, "CLEAR_ELR_RECORD", &Reader::template decode<protocol::ClearElrRecord>},
});

}  // namespace hw::replay
