// The fields of a message on its way, by Kafka's names for its requests.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/base/overloaded.h"
#include "core/base/printable.h"
#include "core/base/words.h"
#include "core/cluster/apis/shared/wire.h"
#include "core/cluster/replica/idle.h"
#include "core/protocol/api_table.h"
#include "core/console/describe/describe.h"
#include "core/language/command_text.h"
#include "core/language/reader.h"

namespace hw::scenario {
namespace {

std::string error_field(ErrorCode error) {
  return error == ErrorCode::NONE ? std::string() : fmt::format(", error {}", error_name(error));
}

std::int64_t records(const std::vector<LogEntry>& entries) {
  std::int64_t count = 0;
  for (const LogEntry& entry : entries) count += entry.batch->count;
  return count;
}

std::string acks_word(std::int8_t acks) { return acks < 0 ? "all" : std::to_string(acks); }

/// One line for the message, then one for each partition it speaks of.
class Body {
 public:
  explicit Body(const World& world) : world_(world) {}

  std::string operator()(const msg::RegisterBroker& b) const {
    return fmt::format("BrokerRegistration, {} start", b.clean_start ? "clean" : "unclean");
  }
  std::string operator()(const msg::RegisterAnswer& b) const {
    return english("console.packet.broker_registration_response"_msg, b.epoch.v, error_field(b.error));
  }
  std::string operator()(const msg::Heartbeat& b) const {
    return fmt::format("BrokerHeartbeat, broker epoch {}, metadata offset {}{}", b.epoch.v, b.metadata.v,
                       b.want_shutdown ? ", wants to shut down" : "");
  }
  std::string operator()(const msg::HeartbeatAnswer& b) const {
    return english("console.packet.broker_heartbeat_response"_msg, b.fenced ? "fenced" : "not fenced",
                       b.should_shutdown ? ", may shut down" : "", error_field(b.error));
  }
  std::string operator()(const msg::MetadataUpdate& b) const { return fmt::format("metadata up to offset {}", b.upto.v); }
  std::string operator()(const msg::Transact& b) const {
    const char* const kWhat[] = {wording_of("console.packet.find_txn_coordinator"_msg), wording_of("console.packet.init_producer_id"_msg), wording_of("console.packet.end_txn_commit"_msg), wording_of("console.packet.end_txn_abort"_msg)};
    return fmt::format("{} {}, producer id {}, epoch {}", kWhat[static_cast<std::size_t>(b.what)], printable(b.transactional_id), b.producer_id, b.producer_epoch);
  }
  std::string operator()(const msg::Transacted& b) const {
    return b.coordinator.v >= 0 ? english("console.packet.find_txn_coordinator_response"_msg, b.coordinator.v)
                                : english("console.packet.txn_response"_msg, b.producer_id, b.producer_epoch, error_field(b.error));
  }
  std::string operator()(const msg::QuorumFetch& b) const { return fmt::format("Fetch of the metadata log, from offset {}, epoch {}", b.log.end, b.epoch); }
  std::string operator()(const msg::QuorumFetchAnswer& b) const {
    if (b.snapshot > 0) return english("console.packet.metadata_fetch_response_snapshot"_msg, b.epoch, b.leader, b.snapshot);
    return english("console.packet.metadata_fetch_response"_msg, b.epoch, b.leader, b.log.end, b.high_watermark);
  }
  std::string operator()(const msg::FetchSnapshot& b) const { return fmt::format("FetchSnapshot, up to offset {}, epoch {}", b.end, b.epoch); }
  std::string operator()(const msg::FetchSnapshotAnswer& b) const { return fmt::format("snapshot of the metadata, up to offset {}", b.log.end); }
  std::string operator()(const msg::JoinVoters& b) const { return fmt::format("AddRaftVoter for itself, epoch {}", b.epoch); }
  std::string operator()(const msg::Vote& b) const {
    return fmt::format("Vote{}, epoch {}, log end {} of epoch {}", b.pre ? wording_of("console.packet.pre_vote"_msg) : "", b.epoch, b.end, b.last_epoch);
  }
  std::string operator()(const msg::VoteAnswer& b) const { return english("console.packet.vote_response"_msg, b.epoch, b.granted ? "granted" : "not granted"); }
  std::string operator()(const msg::BeginQuorumEpoch& b) const { return fmt::format("BeginQuorumEpoch, epoch {}", b.epoch); }
  std::string operator()(const msg::EndQuorumEpoch& b) const { return fmt::format("EndQuorumEpoch, epoch {}, next {}", b.epoch, fmt::join(b.next, ",")); }
  std::string operator()(const msg::EndSession&) const { return "the session is closed"; }
  std::string operator()(const msg::Watched& b) const { return b.what == msg::Watched::What::brokers ? "/brokers/ids has changed" : wording_of("console.packet.zookeeper_controller_deleted"_msg); }
  std::string operator()(const msg::ClaimController&) const { return "create /controller"; }
  std::string operator()(const msg::ClaimAnswer& b) const { return fmt::format("/controller is broker {}, epoch {}", b.controller, b.epoch); }
  std::string operator()(const msg::Decided& b) const {
    constexpr const char* kWhat[] = {"LeaderAndIsr", "StopReplica", "UpdateMetadata"};
    return fmt::format("{}, {}, controller {}, epoch {}", kWhat[static_cast<std::size_t>(b.what)],
                       b.partitions < 0 ? "all partitions" : counted(static_cast<std::uint64_t>(b.partitions), "partition"), b.controller, b.epoch);
  }
  std::string operator()(const msg::DecidedAnswer& b) const { return wording_of("console.packet.response_to_controller"_msg) + error_field(b.error); }
  std::string operator()(const msg::ControlledShutdown& b) const { return fmt::format("ControlledShutdown, broker epoch {}", b.epoch.v); }
  std::string operator()(const msg::ControlledShutdownAnswer& b) const {
    return english("console.packet.controlled_shutdown_response"_msg, counted(static_cast<std::uint64_t>(b.remaining), "partition"), error_field(b.error));
  }
  std::string operator()(const msg::NotController& b) const { return english("console.packet.not_controller"_msg, b.leader, b.epoch); }
  std::string operator()(const msg::AlterPartition& b) const {
    return fmt::format("AlterPartition {}, leader epoch {}, partition epoch {}, new ISR {}", name(b.tp), b.leader_epoch.v,
                       b.partition_epoch.v, join(b.new_isr));
  }
  std::string operator()(const msg::AlterPartitionAnswer& b) const {
    return english("console.packet.alter_partition_response"_msg, name(b.tp), b.leader.v, b.leader_epoch.v,
                       join(b.isr), error_field(b.error));
  }
  std::string operator()(const msg::CreateTopic& b) const { return "CreateTopics " + printable(b.name); }
  std::string operator()(const msg::CreateTopicAnswer& b) const { return wording_of("console.packet.create_topics_response"_msg) + printable(b.name) + error_field(b.error); }
  std::string operator()(const msg::Fetch& b) const {
    std::string out = b.replica.v >= 0 ? english("console.packet.replica_fetch"_msg, b.replica.v) : std::string(wording_of("console.packet.consumer_fetch"_msg));
    out += ", max wait " + format_duration(b.max_wait);
    for (const msg::FetchPart& part : b.parts)
      out += english("console.packet.fetch_partition"_msg, name(part.tp), part.offset.v,
                         part.current_epoch.v, part.last_epoch.v);
    return out;
  }
  std::string operator()(const msg::FetchAnswer& b) const {
    std::string out = wording_of("console.packet.fetch_response"_msg);
    for (const msg::FetchedPart& part : b.parts) {
      out += fmt::format("\n  {}: {} records, high watermark {}", name(part.tp), records(part.entries), part.high_watermark.v);
      if (part.diverging.end.v >= 0)
        out += fmt::format(", diverging: epoch {} ends at {}", part.diverging.epoch.v, part.diverging.end.v);
      out += error_field(part.error);
    }
    return out;
  }
  std::string operator()(const msg::EpochQuery& b) const {
    return fmt::format("OffsetForLeaderEpoch {}, epoch {}", name(b.tp), b.asked.v);
  }
  std::string operator()(const msg::EpochAnswer& b) const {
    return english("console.packet.offset_for_leader_epoch_response"_msg, name(b.tp), b.end.epoch.v, b.end.end.v,
                       error_field(b.error));
  }
  std::string operator()(const msg::MetadataQuery& b) const { return printable(fmt::format("Metadata of {}", fmt::join(b.topics, ","))); }
  std::string operator()(const msg::MetadataAnswer& b) const {
    std::string out = wording_of("console.packet.metadata_response"_msg) + join(b.brokers);
    for (const msg::TopicMetadata& topic : b.topics)
      out += fmt::format("\n  {}: {} partitions{}", printable(topic.name), topic.parts.size(), error_field(topic.error));
    return out;
  }
  std::string operator()(const msg::Produce& b) const {
    std::string out = fmt::format("Produce, acks {}, timeout {}", acks_word(b.acks), format_duration(b.timeout));
    for (const msg::ProducePart& part : b.parts) {
      out += fmt::format("\n  {}: {} records, {} bytes", name(part.tp), part.batch->count, part.batch->size_bytes);
      if (part.batch->base_sequence >= 0)
        out += fmt::format(", producer id {}, epoch {}, first sequence {}", part.batch->producer_id, part.batch->producer_epoch,
                           part.batch->base_sequence);
    }
    return out;
  }
  std::string operator()(const msg::ProduceAnswer& b) const {
    std::string out = wording_of("console.packet.produce_response"_msg);
    for (const msg::ProducedPart& part : b.parts)
      out += part.error == ErrorCode::NONE ? fmt::format("\n  {}: at offset {}", name(part.tp), part.base.v)
                                           : fmt::format("\n  {}: {}", name(part.tp), error_name(part.error));
    return out;
  }
  std::string operator()(const msg::InitProducerId&) const { return "InitProducerId"; }
  std::string operator()(const msg::InitProducerIdAnswer& b) const {
    return english("console.packet.init_producer_id_response"_msg, b.producer_id, b.producer_epoch, error_field(b.error));
  }
  std::string operator()(const msg::ListOffsets& b) const {
    std::string out = "ListOffsets";
    for (const auto& [tp, which] : b.parts) out += fmt::format("\n  {} {}", name(tp), which == -2 ? "earliest" : "latest");
    return out;
  }
  std::string operator()(const msg::ListOffsetsAnswer& b) const {
    std::string out = wording_of("console.packet.list_offsets_response"_msg);
    for (const auto& part : b.parts)
      out += fmt::format("\n  {} offset {}{}", name(part.tp), part.offset.v, error_field(part.error));
    return out;
  }
  std::string operator()(const msg::FindCoordinator& b) const { return "FindCoordinator of group " + printable(b.group); }
  std::string operator()(const msg::FindCoordinatorAnswer& b) const {
    return english("console.packet.find_coordinator_response"_msg, b.coordinator.v, error_field(b.error));
  }
  std::string operator()(const msg::JoinGroup& b) const {
    return printable(fmt::format("JoinGroup {}, member '{}', topics {}", b.group, b.member, fmt::join(b.subscription.topics, ",")));
  }
  std::string operator()(const msg::JoinAnswer& b) const {
    return english("console.packet.join_group_response"_msg, b.generation, printable(b.member), printable(b.leader),
                       error_field(b.error));
  }
  std::string operator()(const msg::SyncGroup& b) const {
    return fmt::format("SyncGroup {}, generation {}, {} assignments", printable(b.group), b.generation, b.assignments.size());
  }
  std::string operator()(const msg::SyncAnswer& b) const {
    return english("console.packet.sync_group_response"_msg, b.partitions.size(), error_field(b.error));
  }
  std::string operator()(const msg::GroupHeartbeat& b) const {
    return fmt::format("Heartbeat of group {}, generation {}", printable(b.group), b.generation);
  }
  std::string operator()(const msg::GroupHeartbeatAnswer& b) const { return wording_of("console.packet.heartbeat_response"_msg) + error_field(b.error); }
  std::string operator()(const msg::LeaveGroup& b) const { return "LeaveGroup " + printable(b.group); }
  std::string operator()(const msg::LeaveAnswer& b) const { return wording_of("console.packet.leave_group_response"_msg) + error_field(b.error); }
  std::string operator()(const msg::OffsetCommit& b) const {
    return "OffsetCommit of group " + printable(b.group) + lines_of(b.offsets);
  }
  std::string operator()(const msg::OffsetCommitAnswer& b) const { return wording_of("console.packet.offset_commit_response"_msg) + error_field(b.error); }
  std::string operator()(const msg::OffsetFetch& b) const { return "OffsetFetch of group " + printable(b.group); }
  std::string operator()(const msg::OffsetFetchAnswer& b) const {
    return wording_of("console.packet.offset_fetch_response"_msg) + error_field(b.error) + lines_of(b.offsets);
  }
  std::string operator()(const msg::WireRequest& b) const {
    const std::string who = printable(wire::client_name(*b.request));
    return english("console.packet.real_client_request"_msg, protocol::api_name(static_cast<std::int16_t>(b.request->api)), b.request->version,
                       b.request->size_bytes, who.empty() ? "a client without an id" : who);
  }
  std::string operator()(const msg::WireAnswer& b) const {
    if (b.answer->close) return "the broker closes the connection";
    return english("console.packet.response"_msg, protocol::api_name(static_cast<std::int16_t>(b.answer->request->api)));
  }
  std::string operator()(const msg::WriteMarkers& b) const {
    return fmt::format("WriteTxnMarkers, {} of producer id {}, epoch {}", b.commit ? "commit" : "abort", b.producer_id, b.producer_epoch) + lines_of(b.partitions);
  }
  std::string operator()(const msg::MarkersAnswer& b) const {
    return wording_of("console.packet.write_txn_markers_response"_msg) + lines_of(b.parts);
  }
  std::string operator()(const msg::AddToTransaction& b) const {
    return fmt::format("AddPartitionsToTxn of {}, producer id {}, epoch {}{}", printable(b.transactional_id), b.producer_id,
                       b.producer_epoch, b.verify_only ? wording_of("console.packet.verify_only"_msg) : "") + lines_of(b.partitions);
  }
  std::string operator()(const msg::AddedToTransaction& b) const {
    return wording_of("console.packet.add_partitions_to_txn_response"_msg) + lines_of(b.parts);
  }
  std::string operator()(const msg::ConsumerHeartbeat& b) const {
    return fmt::format("ConsumerGroupHeartbeat of group {}, member epoch {}", printable(b.group), b.epoch) + lines_of(b.owned);
  }
  std::string operator()(const msg::ConsumerHeartbeatAnswer& b) const {
    return english("console.packet.consumer_heartbeat_response"_msg, b.epoch, error_field(b.error)) + (b.assignment ? lines_of(*b.assignment) : "");
  }
  std::string operator()(const msg::ShareHeartbeat& b) const {
    return fmt::format("ShareGroupHeartbeat of group {}, member epoch {}", printable(b.group), b.epoch);
  }
  std::string operator()(const msg::ShareHeartbeatAnswer& b) const {
    return english("console.packet.share_heartbeat_response"_msg, b.epoch, error_field(b.error)) + (b.assignment ? lines_of(*b.assignment) : "");
  }
  std::string operator()(const msg::ShareFetch& b) const {
    std::string out = fmt::format("{} of group {}, member '{}'{}", b.reads ? "ShareFetch" : "ShareAcknowledge", printable(b.group), printable(b.member),
                                  b.closes ? wording_of("console.packet.share_session_closes"_msg) : "");
    for (const auto& part : b.parts) {
      out += "\n  " + name(part.tp);
      for (const share::Answers& a : part.answers) out += fmt::format(", offsets {}-{}: {}", a.first.v, a.last.v, answer_words(a));
    }
    return out;
  }
  std::string operator()(const msg::ShareFetchAnswer& b) const {
    std::string out = wording_of("console.packet.share_fetch_response"_msg) + format_duration(b.lock);
    for (const auto& part : b.parts) {
      out += "\n  " + name(part.tp) + error_field(part.error) + error_field(part.answers_error);
      for (const share::Acquired& a : part.acquired) out += english("console.packet.share_acquired"_msg, a.first.v, a.last.v, a.deliveries);
    }
    return out;
  }
  std::string operator()(const share::Ask& b) const {
    constexpr const char* kWhat[] = {"InitializeShareGroupState", "ReadShareGroupState", "WriteShareGroupState", "DeleteShareGroupState",
                                     "ReadShareGroupStateSummary"};
    return fmt::format("{} of group {}, {}{}", kWhat[static_cast<std::size_t>(b.what)], printable(b.group), name(b.tp), kept_text(b.kept));
  }
  std::string operator()(const share::Told& b) const {
    return wording_of("console.packet.share_coordinator_response"_msg) + error_field(b.error) + kept_text(b.kept);
  }
  std::string operator()(const msg::Disconnected&) const { return wording_of("console.packet.disconnected"_msg); }

 private:
  static std::string answer_words(const share::Answers& a) {
    constexpr const char* kWords[] = {"gap", "accept", "release", "reject", "renew"};
    std::vector<std::string> words;
    for (const std::int8_t type : a.types) words.emplace_back(type >= 0 && type <= 4 ? kWords[type] : "?");
    return fmt::format("{}", fmt::join(words, ","));
  }
  static const char* state_word(share::RecordState state) {
    switch (state) {
      case share::RecordState::available: return "available";
      case share::RecordState::acquired: return "acquired";
      case share::RecordState::acknowledged: return "acknowledged";
      case share::RecordState::archiving: return "archiving";
      case share::RecordState::archived: return "archived";
    }
    return "?";  // a client's WriteShareGroupState may have any number
  }
  static std::string kept_text(const share::Kept& kept) {
    std::string out = kept.start.v < 0 ? std::string() : fmt::format(", start offset {}", kept.start.v);
    for (const share::StateBatch& b : kept.batches)
      out += fmt::format("\n  offsets {}-{}: {}, delivered {} time(s)", b.first.v, b.last.v, state_word(b.state), b.deliveries);
    return out;
  }
  std::string name(TopicPartition tp) const { return world_.meta.slot_of(tp).v < 0 ? std::string("a deleted partition") : world_.meta.name_of(tp); }
  std::string line_of(TopicPartition tp) const { return name(tp); }
  std::string line_of(const std::pair<TopicPartition, ErrorCode>& part) const { return name(part.first) + error_field(part.second); }
  std::string line_of(const msg::ReadUpTo& at) const { return fmt::format("{} offset {}, leader epoch {}", name(at.tp), at.offset.v, at.epoch.v); }
  template <class Parts>
  std::string lines_of(const Parts& parts) const {
    std::string out;
    for (const auto& part : parts) out += "\n  " + line_of(part);
    return out;
  }
  const World& world_;
};

}  // namespace

Result<std::string> show_packet(const World& world, MessageId id) {
  if (fetch_of(world, id) && idle::any_rests(world)) {
    World awake = world;
    idle::wake_all(awake);
    return show_packet(awake, id);
  }
  for (const msg::Message& message : world.messages) {
    if (message.id != id || id.v <= 0) continue;
    const std::string when = message.held ? std::string(wording_of("console.packet.blocked_by_cut"_msg)) : "arrives " + format_moment(message.arrives);
    return fmt::format("packet {}  {} -> {}  sent {}, {}\n{}", id.v, node_name(world, message.from), node_name(world, message.to),
                       format_moment(message.sent), when, visit(Body(world), message.body));
  }
  return Error{ErrorCode::INVALID_REQUEST, Text::of("describe.error.unknown_packet"_msg, id.v)};
}

namespace {

std::string told_text(const Exchange& e) {
  switch (e.end) {
    case Exchange::End::waits: return wording_of("console.transcript.pending"_msg);
    case Exchange::End::answered: return e.error == 0 ? "ok" : std::string(error_name(static_cast<ErrorCode>(e.error)));
    case Exchange::End::no_answer: return wording_of("console.transcript.no_response_expected"_msg);
    case Exchange::End::closed: return wording_of("console.transcript.connection_closed"_msg);
  }
  return {};
}

}  // namespace

Result<std::string> show_transcript(const World& world, const std::string& client) {
  const auto found = world.transcripts.find(client);
  if (found == world.transcripts.end()) return Error{ErrorCode::INVALID_REQUEST, Text::of("describe.error.no_transcript"_msg, client)};
  std::vector<std::vector<std::string>> rows{{"TIME", "BROKER", "CONNECTION", "REQUEST", "BYTES", "TOOK", "ANSWER"}};
  for (const Exchange& e : found->second->last)
    rows.push_back({format_moment(e.asked), std::to_string(e.broker.v), std::to_string(e.connection), fmt::format("{} v{}", protocol::api_name(e.api), e.version),
                    std::to_string(e.size_bytes), e.end == Exchange::End::waits ? "-" : format_duration(e.told - e.asked), told_text(e) + (e.injected ? " (injected)" : "")});
  std::string out = table(rows);
  if (found->second->forgotten > 0) out = english("console.transcript.older_dropped"_msg, found->second->forgotten) + out;
  return out;
}

}  // namespace hw::scenario
