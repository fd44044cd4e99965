// OffsetCommit, OffsetFetch, OffsetDelete, TxnOffsetCommit (KafkaApis.handleOffsetCommitRequest and its neighbours).
#include <algorithm>
#include <cstdint>
#include <map>

#include "core/base/search.h"
#include "core/cluster/apis/groups/groups.h"
#include "core/cluster/apis/shared/answer_room.h"
#include "core/cluster/apis/shared/clients.h"
#include "core/cluster/broker/broker.h"
#include "core/cluster/groups/coordinator_streams.h"
#include "core/cluster/txn/transactions.h"
#include "core/cluster/world/real_groups.h"
#include "core/cluster/world/views.h"
#include "core/protocol/generated/offsets.h"
#include "core/protocol/generated/transactions.h"

namespace hw::wire::groups {
namespace {

// How long Java says that a text is: in units of UTF-16, where characters beyond the first 65,536 count twice.
std::size_t java_length(const std::string& text) {
  std::size_t out = 0;
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    out += ((byte & 0xC0u) != 0x80u) + (byte >= 0xF0u);
  }
  return out;
}

// Since when topics stand in a message by their ids, and not by their names (KIP-848, KIP-1319).
constexpr std::int16_t kOffsetsById = 10, kTxnOffsetsById = 6;

template <class Asked>
const Topic* topic_of(const World& world, const Broker& broker, const Asked& asked, bool by_id) {
  return by_id ? find_topic(world, broker, asked.topic_id) : find_topic(world, broker, asked.name);
}
ErrorCode unknown_topic(bool by_id) { return by_id ? ErrorCode::UNKNOWN_TOPIC_ID : ErrorCode::UNKNOWN_TOPIC_OR_PARTITION; }

// The answer of a commit, with what the broker knows before the coordinator is asked; what is to be committed goes into `offsets`.
// Returns whether there is anything to ask for.
template <class Request>
bool prepare_commit(const World& world, const Broker& broker, const Request& in, bool by_id, std::int64_t expires_ms,
                    coordinator::OffsetsReply& out, coordinator::Offsets& offsets) {
  bool any = false;
  for (const auto& topic : in.topics) {
    auto& topic_out = out.topics.emplace_back();
    topic_out.name = topic.name;
    const Topic* known = topic_of(world, broker, topic, by_id);
    for (const auto& p : topic.partitions) {
      auto& part = topic_out.parts.emplace_back();
      part.partition = p.partition_index;
      const TopicPartition tp = known == nullptr ? TopicPartition{} : find_partition(world, broker, *known, p.partition_index);
      if (tp.topic.v < 0) {
        part.error = known == nullptr ? unknown_topic(by_id) : ErrorCode::UNKNOWN_TOPIC_OR_PARTITION;
        continue;
      }
      any = true;
      if (p.committed_metadata && java_length(*p.committed_metadata) > static_cast<std::size_t>(broker.config.offset_metadata_max)) {
        part.error = ErrorCode::OFFSET_METADATA_TOO_LARGE;
        continue;
      }
      coordinator::CommittedOffset& offset = offsets[tp];
      offset.offset = Offset{p.committed_offset};
      offset.leader_epoch = p.committed_leader_epoch;
      offset.metadata = p.committed_metadata.value_or("");
      offset.expires_ms = expires_ms;
    }
  }
  return any;
}

template <class Response>
Response response_of(const coordinator::OffsetsReply& told) {
  Response out;
  for (const auto& topic : told.topics) {
    auto& topic_out = out.topics.emplace_back();
    topic_out.name = topic.name;
    for (const auto& part : topic.parts) {
      auto& part_out = topic_out.partitions.emplace_back();
      part_out.partition_index = part.partition;
      part_out.error_code = code(part.error);
    }
  }
  return out;
}

template <class Request>
void note_commit(World& world, const Caller& caller, const coordinator::OffsetsReply& told, ErrorCode error) {
  const auto& in = caller.body<Request>();
  const bool transactional = caller.request->api == protocol::ApiKey::txn_offset_commit;
  const bool by_id = caller.version() >= (transactional ? kTxnOffsetsById : kOffsetsById);
  std::vector<std::pair<TopicPartition, Offset>> accepted;
  for (std::size_t t = 0; t < told.topics.size(); ++t) {
    const Topic* topic = topic_of(world, *world.broker(BrokerId{caller.self.id}), in.topics[t], by_id);
    for (std::size_t p = 0; p < told.topics[t].parts.size(); ++p) {
      const auto& part = told.topics[t].parts[p];
      if (error == ErrorCode::NONE) error = part.error;
      if (part.error == ErrorCode::NONE && topic != nullptr)
        accepted.emplace_back(TopicPartition{topic->index, PartitionIndex{part.partition}}, Offset{in.topics[t].partitions[p].committed_offset});
    }
  }
  real_groups::note_commit(world, in.group_id, accepted, error, transactional);
}

template <class Request, class Response>
void say_commit(World& world, const Caller& caller, coordinator::OffsetsReply told, ErrorCode error) {
  // Every partition that the coordinator was asked about has its error.
  if (error != ErrorCode::NONE)
    for (auto& topic : told.topics)
      for (auto& part : topic.parts)
        if (part.error == ErrorCode::NONE || part.error == ErrorCode::OFFSET_METADATA_TOO_LARGE) part.error = error;
  note_commit<Request>(world, caller, told, error);
  Response out = response_of<Response>(told);
  // The same topics in the same order as they were asked about; an id that nobody knows has no name.
  const auto& asked = caller.body<Request>().topics;
  for (std::size_t i = 0; i < out.topics.size(); ++i) out.topics[i].topic_id = asked[i].topic_id;
  reply(world, caller, std::move(out));
}

// What a client of TxnOffsetCommit can make do with (AddPartitionsToTxnManager).
txn::Support support_of(std::int16_t version) {
  if (version >= 5) return txn::Support::add;
  return version >= 4 ? txn::Support::abortable : txn::Support::verify;
}

// CoordinatorPartitionWriter.maybeStartTransactionVerification: what a producer retries when it hears it from a group coordinator.
ErrorCode admission_error(ErrorCode error) {
  if (error == ErrorCode::NETWORK_EXCEPTION) return ErrorCode::COORDINATOR_LOAD_IN_PROGRESS;
  return error == ErrorCode::NOT_LEADER_OR_FOLLOWER ? ErrorCode::NOT_COORDINATOR : error;
}

// --- OffsetFetch ----------------------------------------------------------------------------------------------------------
using FetchRequest = protocol::OffsetFetchRequest;
using FetchResponse = protocol::OffsetFetchResponse;

// Version 8 asks for several groups; those before it for one, in other places of the message.
std::vector<FetchRequest::Group> groups_of(const Caller& caller) {
  const auto& in = caller.body<FetchRequest>();
  if (caller.version() >= 8) return in.groups;
  FetchRequest::Group one;
  one.group_id = in.group_id;
  if (!in.topics) {
    one.topics.reset();
  } else {
    for (const auto& t : *in.topics) one.topics->push_back({t.name, {}, t.partition_indexes, {}});
  }
  return {std::move(one)};
}

FetchResponse::Group::Topic::Partition fetched(const Broker& broker, const coordinator::Group* group, TopicPartition tp,
                                               std::int32_t index, bool stable) {
  FetchResponse::Group::Topic::Partition out;
  out.partition_index = index;
  out.committed_offset = -1;
  if (group == nullptr || tp.topic.v < 0) return out;
  if (stable && coordinator::is_undecided(broker, *group, tp)) {
    out.error_code = code(ErrorCode::UNSTABLE_OFFSET_COMMIT);
  } else if (auto at = group->offsets.find(tp); at != group->offsets.end()) {
    out.committed_offset = at->second.offset.v;
    out.committed_leader_epoch = at->second.leader_epoch;
    out.metadata = at->second.metadata;
  }
  return out;
}

void fetch_all(const World& world, const Broker& broker, const coordinator::Group& group, bool stable, FetchResponse::Group& out) {
  std::map<std::string, FetchResponse::Group::Topic> topics;
  for (const auto& [tp, offset] : group.offsets) {
    const Topic& topic = world.meta.topic(tp.topic);
    FetchResponse::Group::Topic& row = topics[topic.name];
    row.name = topic.name;
    row.topic_id = uuid_of(topic);
    row.partitions.push_back(fetched(broker, &group, tp, tp.partition.v, stable));
  }
  for (auto& [name, row] : topics) out.topics.push_back(std::move(row));
}

FetchResponse::Group fetch_group(World& world, Broker& broker, const FetchRequest::Group& in, bool stable, bool by_id) {
  FetchResponse::Group out;
  out.group_id = in.group_id;
  out.error_code = code(coordinator::check_offset_fetch(world, broker, in.group_id, in.member_id, in.member_epoch));
  if (out.error_code != 0) return out;
  const coordinator::Group* group = coordinator::find_group(broker, in.group_id);
  if (!in.topics) {
    if (group != nullptr) fetch_all(world, broker, *group, stable, out);
    return out;
  }
  for (const auto& topic : *in.topics) {
    auto& topic_out = out.topics.emplace_back();
    topic_out.name = topic.name;
    topic_out.topic_id = topic.topic_id;
    const Topic* known = topic_of(world, broker, topic, by_id);
    for (std::int32_t p : topic.partition_indexes) {
      topic_out.partitions.push_back(
          fetched(broker, group, known == nullptr ? TopicPartition{} : TopicPartition{known->index, PartitionIndex{p}}, p, stable));
      if (known != nullptr && p >= 0 && p < std::ssize(known->slots)) real_groups::note_offset_fetch(world, in.group_id, {known->index, PartitionIndex{p}});
      if (known == nullptr && by_id) topic_out.partitions.back().error_code = code(ErrorCode::UNKNOWN_TOPIC_ID);
    }
  }
  return out;
}

// Version 1 has no place for an error of the group: its partitions carry it.
void spread_error(const FetchRequest::Group& in, FetchResponse::Group& group) {
  for (const auto& topic : *in.topics) {
    auto& out = group.topics.emplace_back();
    out.name = topic.name;
    for (std::int32_t p : topic.partition_indexes) {
      auto& part = out.partitions.emplace_back();
      part.partition_index = p;
      part.committed_offset = -1;
      part.error_code = group.error_code;
    }
  }
}

// `why error` reads the error from the consumer that the client is drawn as. Any of the client's connections may have made that.
void note_unstable_offsets(World& world, const Caller& caller, const FetchResponse::Group& group) {
  constexpr ErrorCode kUnstable = ErrorCode::UNSTABLE_OFFSET_COMMIT;
  const auto unstable = [](const auto& topic) {
    return any_of(topic.partitions, [](const auto& p) { return p.error_code == code(kUnstable); });
  };
  if (none_of(group.topics, unstable)) return;
  const auto connection = world.external.connections.find(caller.request->connection);
  if (connection == world.external.connections.end()) return;
  for (Consumer& c : world.consumers) {
    if (!c.real || c.name != clients::name_of(connection->second)) continue;
    c.last_error = kUnstable;
    c.last_error_text = error_text(kUnstable);
    c.last_error_at = world.now();
  }
}

void fetch_now(World& world, Broker& broker, const Caller& caller) {
  const bool stable = caller.body<FetchRequest>().require_stable;
  FetchResponse out;
  AnswerRoom room;
  for (const FetchRequest::Group& asked : groups_of(caller)) {
    FetchResponse::Group group = fetch_group(world, broker, asked, stable, caller.version() >= kOffsetsById);
    if (!room.takes(group)) return AnswerRoom::refuse(world, caller);
    if (stable) note_unstable_offsets(world, caller, group);
    if (caller.version() >= 8) {
      out.groups.push_back(std::move(group));
      continue;
    }
    if (caller.version() < 2 && group.error_code != 0 && asked.topics) spread_error(asked, group);
    out.error_code = group.error_code;
    for (auto& topic : group.topics) {
      auto& topic_out = out.topics.emplace_back();
      topic_out.name = std::move(topic.name);
      for (auto& p : topic.partitions)
        topic_out.partitions.push_back(
            {p.partition_index, p.committed_offset, p.committed_leader_epoch, std::move(p.metadata), p.error_code, {}});
    }
  }
  reply(world, caller, std::move(out));
}

}  // namespace

namespace {

/// -1: as the broker keeps offsets. A client may ask for more time than there is.
std::int64_t expiry_ms(std::int64_t now_ms, std::int64_t retention_ms) {
  if (retention_ms == -1) return -1;
  return retention_ms > INT64_MAX - now_ms ? INT64_MAX : std::max<std::int64_t>(0, now_ms + retention_ms);
}

}  // namespace

static void offset_commit(World& world, Broker& broker, const Caller& caller) {
  const auto& in = caller.body<protocol::OffsetCommitRequest>();
  coordinator::CommitRequest out;
  out.group = in.group_id;
  out.member = in.member_id;
  out.instance = instance_of(world, in.group_instance_id);
  out.generation = in.generation_id_or_member_epoch;
  out.old_version = caller.version() < 9;
  const std::int64_t expires = expiry_ms(wall_ms(world), in.retention_time_ms);
  coordinator::OffsetsReply told;
  if (!prepare_commit(world, broker, in, caller.version() >= kOffsetsById, expires, told, out.offsets))
    return say_commit<protocol::OffsetCommitRequest, protocol::OffsetCommitResponse>(world, caller, std::move(told), ErrorCode::NONE);
  coordinator::commit(world, broker, out, asker_of(caller), std::move(told));
}

static void txn_offset_commit(World& world, Broker& broker, const Caller& caller) {
  const auto& in = caller.body<protocol::TxnOffsetCommitRequest>();
  coordinator::CommitRequest out;
  out.group = in.group_id;
  out.member = in.member_id;
  out.instance = instance_of(world, in.group_instance_id);
  out.generation = in.generation_id;
  out.old_version = caller.version() < kTxnOffsetsById;
  out.producer_id = in.producer_id;
  out.producer_epoch = in.producer_epoch;
  coordinator::OffsetsReply told;
  if (!prepare_commit(world, broker, in, caller.version() >= kTxnOffsetsById, -1, told, out.offsets))
    return say_commit<protocol::TxnOffsetCommitRequest, protocol::TxnOffsetCommitResponse>(world, caller, std::move(told), ErrorCode::NONE);
  const coordinator::Asker asker = asker_of(caller);
  if (in.group_id.empty()) return say_written(world, broker, asker, told, ErrorCode::INVALID_GROUP_ID);
  if (const ErrorCode error = coordinator::check_owner(world, broker, in.group_id); error != ErrorCode::NONE)
    return say_written(world, broker, asker, told, error);
  const TopicPartition home = coordinator::home_of(world, in.group_id);
  const Replica* log = broker.replica(world.meta.slot_of(home));
  const bool begun = log != nullptr && log->log.producers().ongoing(in.producer_id, in.producer_epoch);
  if (begun || !broker.config.txn_verification) return coordinator::commit(world, broker, out, asker, std::move(told));
  // The first offsets of a transaction: its coordinator must know that they belong to it (KIP-890).
  txn::admit(world, broker, {in.transactional_id, in.producer_id, in.producer_epoch, support_of(caller.version()), {home}},
             txn::Reply{txn::CommitOffsets{std::move(out), asker, std::move(told)}});
}

void tell(World& world, Broker& broker, const txn::CommitOffsets& asked, const txn::Outcome& admitted) {
  const ErrorCode error = admission_error(admitted.parts.empty() ? ErrorCode::NONE : admitted.parts.front().second);
  if (error != ErrorCode::NONE) return say_written(world, broker, asked.asker, asked.told, error);
  coordinator::commit(world, broker, asked.request, asked.asker, asked.told);
}

void say_written(World& world, const Broker& broker, const coordinator::Asker& asker, const coordinator::WriteReply& told, ErrorCode error) {
  if (error != ErrorCode::NONE && !holds_alternative<coordinator::OffsetsReply>(told)) return refuse_beat(world, broker, asker, coordinator::refusal_of(error));
  if (const auto* beat = get_if<coordinator::ConsumerBeatResult>(&told)) return say_beat(world, broker, asker, *beat);
  if (const auto* beat = get_if<std::shared_ptr<const coordinator::StreamsBeatResult>>(&told)) return say_streams_beat(world, broker, asker, **beat);
  if (!asker.request) return answer(world, node(broker.id), asker.from, asker.corr, msg::OffsetCommitAnswer{error});
  const auto& offsets = get<coordinator::OffsetsReply>(told);
  const Caller caller = caller_of(broker, asker);
  switch (caller.request->api) {
    case protocol::ApiKey::offset_commit:
      return say_commit<protocol::OffsetCommitRequest, protocol::OffsetCommitResponse>(world, caller, offsets, error);
    case protocol::ApiKey::txn_offset_commit:
      // Producers before 2.3 could not bear to be told that the coordinator is still loading (KAFKA-7296).
      if (error == ErrorCode::COORDINATOR_LOAD_IN_PROGRESS && caller.version() < 2) error = ErrorCode::COORDINATOR_NOT_AVAILABLE;
      return say_commit<protocol::TxnOffsetCommitRequest, protocol::TxnOffsetCommitResponse>(world, caller, offsets, error);
    default:
      break;
  }
  protocol::OffsetDeleteResponse out;
  if (error == ErrorCode::NONE) out = response_of<protocol::OffsetDeleteResponse>(offsets);
  out.error_code = code(error);
  reply(world, caller, std::move(out));
}

static void offset_fetch(World& world, Broker& broker, const Caller& caller) {
  if (caller.body<FetchRequest>().require_stable) {
    // What is being written now must be seen: the answer waits for the newest of these writes (KIP-447).
    coordinator::PendingWrite* newest = nullptr;
    for (const FetchRequest::Group& asked : groups_of(caller))
      if (const coordinator::Group* group = coordinator::find_group(broker, asked.group_id))
        if (coordinator::PendingWrite* write = coordinator::newest_write(broker, group->partition)) newest = write;
    if (newest != nullptr) {
      newest->fetches.push_back(asker_of(caller));
      return;
    }
  }
  fetch_now(world, broker, caller);
}

void fetch_again(World& world, Broker& broker, const coordinator::Asker& asker) { fetch_now(world, broker, caller_of(broker, asker)); }

static void offset_delete(World& world, Broker& broker, const Caller& caller) {
  const auto& in = caller.body<protocol::OffsetDeleteRequest>();
  coordinator::OffsetsReply out;
  const auto refuse = [&](ErrorCode error) { say_written(world, broker, asker_of(caller), out, error); };
  if (in.group_id.empty()) return refuse(ErrorCode::INVALID_GROUP_ID);
  if (const ErrorCode error = coordinator::check_owner(world, broker, in.group_id); error != ErrorCode::NONE) return refuse(error);
  coordinator::Group* group = coordinator::find_group(broker, in.group_id);
  if (group == nullptr) return refuse(ErrorCode::GROUP_ID_NOT_FOUND);
  // What members of other protocols use is not known here.
  if (!coordinator::is_empty(*group) && group->type == coordinator::GroupType::classic &&
      group->protocol_type != coordinator::kConsumerProtocol)
    return refuse(ErrorCode::NON_EMPTY_GROUP);
  std::vector<TopicPartition> which;
  for (const auto& topic : in.topics) {
    auto row = std::find_if(out.topics.begin(), out.topics.end(), [&](const auto& t) { return t.name == topic.name; });
    if (row == out.topics.end()) {
      row = out.topics.emplace(row);
      row->name = topic.name;
    }
    auto& topic_out = *row;
    const bool used = coordinator::subscribed_to(world, *group, topic.name);
    for (const auto& p : topic.partitions) {
      auto& part = topic_out.parts.emplace_back();
      part.partition = p.partition_index;
      const TopicPartition tp = find_partition(world, broker, topic.name, p.partition_index);
      if (tp.topic.v < 0)
        part.error = ErrorCode::UNKNOWN_TOPIC_OR_PARTITION;
      else if (used)
        part.error = ErrorCode::GROUP_SUBSCRIBED_TO_TOPIC;
      else
        which.push_back(tp);
    }
  }
  coordinator::delete_offsets(world, broker, *group, which, asker_of(caller), std::move(out));
}

constexpr Rows kGroupOffsetRows = {
    {.api = ApiKey::offset_commit, .at_broker = offset_commit, .drawn = kDrawnAsGroup,
        .served = {{3, {0, 8}}, {4, {2, 0}}, {6, {2, 1}}, {7, {2, 3}}, {8, {2, 4}}, {9, {3, 7}}, {10, {4, 2}}}},
    {.api = ApiKey::offset_fetch, .at_broker = offset_fetch, .drawn = kDrawnAsGroup,
        .served = {{3, {0, 8}}, {4, {2, 0}}, {5, {2, 1}}, {6, {2, 4}}, {7, {2, 5}}, {8, {3, 0}}, {9, {3, 7}}, {10, {4, 2}}}},
    {.api = ApiKey::offset_delete, .at_broker = offset_delete, .served = {{0, {2, 4}}}},
    {.api = ApiKey::txn_offset_commit, .at_broker = txn_offset_commit, .drawn = kDrawnAsGroup,
        .served = {{0, {0, 8}}, {1, {2, 0}}, {2, {2, 1}}, {3, {2, 5}}, {4, {3, 8}}, {5, {4, 0}}, {6, {4, 4}}}},
};

}  // namespace hw::wire::groups
