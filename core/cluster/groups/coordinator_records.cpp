// Records of __consumer_offsets as bytes, so that a consumer of that topic reads what Kafka would have written there
// (GroupCoordinatorRecordHelpers; OffsetCommitValue version 3 or 1, GroupMetadataValue version 3, ConsumerGroup* version 0).
#include <algorithm>

#include "core/cluster/groups/coordinator_streams.h"
#include "core/cluster/settings/former_rules.h"
#include "core/cluster/world/reply.h"
#include "core/cluster/world/views.h"
#include "core/protocol/batch_build.h"
#include "core/protocol/writer.h"

namespace hw::coordinator {
namespace {

using protocol::Writer;

// Strings and bytes of versions without compact lengths.
void put(Writer& w, std::string_view text) {
  text = text.substr(0, INT16_MAX);  // a hostile client id makes a member id that is longer
  w.int16(static_cast<std::int16_t>(text.size()));
  w.raw(text);
}
void put_or_null(Writer& w, std::string_view text, bool null) {
  if (null)
    w.int16(-1);
  else
    put(w, text);
}
void put_bytes(Writer& w, std::string_view bytes) {
  w.int32(static_cast<std::int32_t>(bytes.size()));
  w.raw(bytes);
}

// And of those with them.
void put_compact(Writer& w, std::string_view text) {
  w.unsigned_varint(static_cast<std::uint32_t>(text.size() + 1));
  w.raw(text);
}
void put_compact_or_null(Writer& w, std::string_view text, bool null) {
  if (null)
    w.unsigned_varint(0);
  else
    put_compact(w, text);
}
void put_no_tags(Writer& w) { w.unsigned_varint(0); }

void put_first_tag(Writer& w, const Writer& value) {
  w.unsigned_varint(1);
  w.unsigned_varint(0);
  w.unsigned_varint(static_cast<std::uint32_t>(value.own().size()));
  w.raw(value.own());
}

// With `named`, each topic's name follows its id (TopicPartitionsInfo), because the topic may be gone when the record is read.
void put_partitions(Writer& w, const World& world, const std::vector<TopicPartition>& partitions, bool named,
                    const std::map<TopicPartition, std::int32_t>& held_since = {}) {
  const auto topics = by_topic(partitions);
  w.unsigned_varint(static_cast<std::uint32_t>(topics.size() + 1));
  for (const auto& [topic, list] : topics) {
    w.uuid(protocol::Uuid::parse(world.meta.topic(topic).id).value_or(protocol::Uuid{}));
    if (named) put_compact(w, world.meta.topic(topic).name);
    w.unsigned_varint(static_cast<std::uint32_t>(list.size() + 1));
    for (std::int32_t p : list) w.int32(p);
    if (held_since.empty() || !world.preset.has(Rule::late_commits_count)) {
      put_no_tags(w);
      continue;
    }
    Writer epochs;
    epochs.unsigned_varint(static_cast<std::uint32_t>(list.size() + 1));
    for (std::int32_t p : list) epochs.int32(held_since.at({topic, PartitionIndex{p}}));
    put_first_tag(w, epochs);
  }
}

using Kind = GroupRecord::Kind;

std::int16_t key_version(const GroupRecord& r) {
  if (r.of_share) {
    switch (r.kind) {
      case Kind::consumer_member: return 10;
      case Kind::consumer_epoch: return 11;
      case Kind::target_epoch: return 12;
      case Kind::target: return 13;
      case Kind::current: return 14;
      default: return 15;
    }
  }
  switch (r.kind) {
    case Kind::offset: return 1;
    case Kind::group: return 2;
    case Kind::consumer_epoch: return 3;
    case Kind::consumer_member: return 5;
    case Kind::target_epoch: return 6;
    case Kind::target: return 7;
    case Kind::current: return 8;
    case Kind::streams_epoch: return 17;
    case Kind::streams_member: return 19;
    case Kind::streams_target_epoch: return 20;
    case Kind::streams_target: return 21;
    case Kind::streams_current: return 22;
    case Kind::streams_topology: return 23;
    case Kind::share_partitions: break;
  }
  return -1;
}

std::string key_of(const World& world, const GroupRecord& r) {
  Writer w;
  w.int16(key_version(r));
  put(w, r.group);
  if (r.kind == Kind::offset) {
    put(w, r.topic);
    w.int32(r.partition);
  }
  if (r.consumer != nullptr && (r.kind != Kind::share_partitions || world.preset.has(FormerRule::share_key_with_member))) put(w, r.consumer->id);
  return std::string(w.own());
}

void put_offset(Writer& w, const GroupRecord& r) {
  // Only version 1 has a place for a time to expire.
  const bool expires = r.expires_ms >= 0;
  w.int16(expires ? 1 : 3);
  w.int64(r.offset.v);
  if (!expires) w.int32(r.leader_epoch);
  put(w, r.metadata);
  w.int64(r.committed_ms);
  if (expires) w.int64(r.expires_ms);
}

void put_group(Writer& w, const GroupRecord& r) {
  w.int16(3);
  put(w, r.protocol_type);
  w.int32(r.generation);
  put_or_null(w, r.assignor, r.assignor.empty());
  put_or_null(w, r.leader, r.leader.empty());
  w.int64(r.state_since_ms);
  w.int32(static_cast<std::int32_t>(r.members.size()));
  for (const GroupMemberRecord& m : r.members) {
    put(w, m.id);
    put_or_null(w, m.instance.value_or(""), !m.instance);
    put(w, m.client);
    put(w, m.host);
    w.int32(static_cast<std::int32_t>(m.rebalance_timeout.ms()));
    w.int32(static_cast<std::int32_t>(m.session_timeout.ms()));
    put_bytes(w, m.subscription);
    put_bytes(w, m.assignment);
  }
}

// ClassicMemberMetadata, the only tagged field: its number, its size, that it is not null, and what is in it.
void put_classic_metadata(Writer& w, const ConsumerMemberRecord& m) {
  Writer inside;
  inside.int8(1);
  inside.int32(static_cast<std::int32_t>(m.session_timeout.ms()));
  inside.unsigned_varint(static_cast<std::uint32_t>(m.protocols.size() + 1));
  for (const auto& [name, metadata] : m.protocols) {
    put_compact(inside, name);
    put_compact(inside, metadata);
    put_no_tags(inside);
  }
  put_no_tags(inside);
  put_first_tag(w, inside);
}

void put_consumer_member(Writer& w, const ConsumerMemberRecord& m, bool of_share) {
  if (!of_share) put_compact_or_null(w, m.instance.value_or(""), !m.instance);
  put_compact_or_null(w, m.rack, m.rack.empty());
  put_compact(w, m.client);
  put_compact(w, m.host);
  w.unsigned_varint(static_cast<std::uint32_t>(m.topics.size() + 1));
  for (const std::string& topic : m.topics) put_compact(w, topic);
  if (of_share) return;
  put_compact_or_null(w, m.regex, m.regex.empty());
  w.int32(static_cast<std::int32_t>(m.rebalance_timeout.ms()));
  put_compact_or_null(w, m.assignor, m.assignor.empty());
}

// Of a consumer group or a share group.
void put_consumer_value(Writer& w, const World& world, const GroupRecord& r) {
  w.int16(0);
  switch (r.kind) {
    case Kind::consumer_member:
      put_consumer_member(w, *r.consumer, r.of_share);
      if (r.consumer->classic) return put_classic_metadata(w, *r.consumer);
      break;
    case Kind::target:
      put_partitions(w, world, r.consumer->assigned, false);
      break;
    case Kind::current:
      w.int32(r.consumer->epoch);
      w.int32(r.consumer->previous_epoch);
      w.int8(r.consumer->step);
      put_partitions(w, world, r.consumer->assigned, false, r.consumer->held_since);
      if (!r.of_share) put_partitions(w, world, r.consumer->revoking, false, r.consumer->held_since);
      break;
    case Kind::share_partitions:
      put_partitions(w, world, r.consumer->revoking, true);
      put_partitions(w, world, r.consumer->assigned, true);
      w.unsigned_varint(1);  // topics whose state is being deleted: none
      break;
    default:
      w.int32(r.generation);
      if (r.of_share) w.int64(0);  // MetadataHash
  }
  put_no_tags(w);
}

std::string value_of(const World& world, const GroupRecord& r) {
  Writer w;
  if (r.kind == Kind::offset)
    put_offset(w, r);
  else if (r.kind == Kind::group)
    put_group(w, r);
  else if (r.kind >= Kind::streams_epoch || r.kind == Kind::target_epoch)  // A target epoch has one layout in all types of group.
    return streams_value(r);
  else
    put_consumer_value(w, world, r);
  return std::string(w.own());
}

}  // namespace

std::string batch_bytes(const World& world, const std::vector<GroupRecord>& records, std::int64_t producer_id,
                        std::int16_t producer_epoch) {
  std::vector<std::pair<std::string, std::string>> texts;
  texts.reserve(records.size());
  for (const GroupRecord& r : records) texts.emplace_back(key_of(world, r), r.tombstone ? std::string() : value_of(world, r));
  std::vector<protocol::NewRecord> out(records.size());
  for (std::size_t i = 0; i < records.size(); ++i) {
    out[i].timestamp_ms = wall_ms(world);
    out[i].key = texts[i].first;
    if (!records[i].tombstone) out[i].value = texts[i].second;
  }
  protocol::NewBatch batch;
  batch.producer_id = producer_id;
  batch.producer_epoch = producer_epoch;
  batch.transactional = producer_id >= 0;
  return protocol::build_batch(batch, out);
}

}  // namespace hw::coordinator
