#include "core/picture/message_picture.h"

#include <algorithm>
#include <utility>

#include "core/base/search.h"
#include "core/base/sort.h"
#include "core/cluster/apis/records/data.h"
#include "core/cluster/world/world.h"

namespace hw::api {
namespace {

template <class T>
concept HasError = requires(const T& t) {
  { t.error } -> std::convertible_to<ErrorCode>;
};

// Only APIs that have a row come to a broker; those of a client that named another end with its connection.
wire::Drawn drawn(protocol::ApiKey api) {
  const wire::Row* row = wire::find_row(api);
  return row == nullptr ? wire::Drawn{} : row->drawn;
}

/// Fills the kind, the records and the first error. The partition is the one that is looked at if it has records or an error, else the first
/// with records, else the first with an error.
struct Describe {
  TopicPartition looked;
  PacketView& out;

  bool is_loud() const { return out.records > 0 || out.error != 0; }

  void note(TopicPartition tp, std::int64_t records, ErrorCode error) {
    const bool loud = records > 0 || error != ErrorCode::NONE;
    const bool first = records > 0 ? out.records == 0 : loud && !is_loud();
    const bool found = looked.topic.v >= 0 && out.partition == looked;
    if (loud && !found && (first || tp == looked)) out.partition = tp;
    out.records += records;
    if (out.error == 0) out.error = static_cast<std::int32_t>(error);
  }

  void operator()(const msg::Fetch& m) { out.kind = m.replica.v < 0 ? PacketKind::consume : PacketKind::fetch; }
  void operator()(const msg::FetchAnswer& m) {
    out.kind = PacketKind::fetch_answer;
    for (const msg::FetchedPart& part : m.parts) {
      std::int64_t records = 0;
      for (const LogEntry& entry : part.entries) records += entry.batch->count;
      note(part.tp, records, part.error);
    }
  }
  void operator()(const msg::Produce& m) {
    out.kind = PacketKind::produce;
    for (const msg::ProducePart& part : m.parts) note(part.tp, part.batch ? part.batch->count : 0, ErrorCode::NONE);
  }
  void operator()(const msg::ProduceAnswer& m) {
    out.kind = PacketKind::produce_answer;
    for (const msg::ProducedPart& part : m.parts) {
      note(part.tp, 0, part.error);
      if (out.partition.topic.v < 0 || (part.tp == looked && !is_loud())) out.partition = part.tp;
    }
  }
  void operator()(const msg::ShareFetch& m) {
    out.kind = m.reads ? PacketKind::consume : PacketKind::group;
    for (const auto& part : m.parts)
      if (out.partition.topic.v < 0 || part.tp == looked) out.partition = part.tp;
  }
  void operator()(const msg::ShareFetchAnswer& m) {
    out.kind = PacketKind::fetch_answer;
    for (const auto& part : m.parts) {
      std::int64_t records = 0;
      for (const share::Acquired& a : part.acquired) records += a.last - a.first + 1;
      note(part.tp, records, part.error != ErrorCode::NONE ? part.error : part.answers_error);
    }
  }
  void operator()(const share::Ask& m) {
    out.kind = PacketKind::group;
    out.partition = m.tp;
  }
  void operator()(const msg::WireRequest& m) {
    out.kind = drawn(m.request->api).request;
    if (m.request->api == protocol::ApiKey::produce) out.records = wire::records_in(*m.request);
  }
  void operator()(const msg::WireAnswer& m) { out.kind = drawn(m.answer->request->api).answer; }
  void operator()(const msg::MetadataAnswer& m) {
    out.kind = PacketKind::metadata;
    for (const msg::TopicMetadata& topic : m.topics)
      if (out.error == 0) out.error = static_cast<std::int32_t>(topic.error);
  }
  void operator()(const msg::ListOffsetsAnswer& m) {
    out.kind = PacketKind::metadata;
    for (const auto& part : m.parts) note(part.tp, 0, part.error);
  }
  void operator()(const msg::EpochAnswer& m) {
    out.kind = PacketKind::fetch_answer;
    note(m.tp, 0, m.error);
  }
  void operator()(const msg::AlterPartition& m) {
    out.kind = PacketKind::control;
    out.partition = m.tp;
  }
  void operator()(const msg::AlterPartitionAnswer& m) {
    out.kind = PacketKind::control;
    out.partition = m.tp;
    out.error = static_cast<std::int32_t>(m.error);
  }
  template <class T>
  void operator()(const T& m) {
    out.kind = kind_of<T>();
    if constexpr (HasError<T>) out.error = static_cast<std::int32_t>(m.error);
  }

 private:
  template <class T, class... Any>
  static constexpr bool is = (std::is_same_v<T, Any> || ...);

  template <class T>
  static constexpr PacketKind kind_of() {
    if (is<T, msg::Heartbeat, msg::HeartbeatAnswer>) return PacketKind::heartbeat;
    if (is<T, msg::RegisterBroker, msg::RegisterAnswer, msg::MetadataUpdate, msg::CreateTopic, msg::CreateTopicAnswer>)
      return PacketKind::control;
    if (is<T, msg::Transact, msg::Transacted, msg::ConsumerHeartbeat, msg::ConsumerHeartbeatAnswer>) return PacketKind::group;
    if (is<T, msg::QuorumFetch, msg::QuorumFetchAnswer, msg::FetchSnapshot, msg::FetchSnapshotAnswer, msg::JoinVoters, msg::NotController>) return PacketKind::control;
    if (is<T, msg::EndSession, msg::Watched, msg::ClaimController, msg::ClaimAnswer, msg::Decided, msg::DecidedAnswer, msg::ControlledShutdown, msg::ControlledShutdownAnswer>)
      return PacketKind::control;
    if (is<T, msg::Vote, msg::VoteAnswer, msg::BeginQuorumEpoch, msg::EndQuorumEpoch>) return PacketKind::vote;
    if (is<T, msg::Disconnected>) return PacketKind::disconnect;
    if (is<T, msg::EpochQuery>) return PacketKind::fetch;
    if (is<T, msg::MetadataQuery, msg::ListOffsets, msg::InitProducerId, msg::InitProducerIdAnswer>) return PacketKind::metadata;
    if (is<T, msg::FindCoordinator, msg::FindCoordinatorAnswer, msg::JoinGroup, msg::JoinAnswer, msg::SyncGroup, msg::SyncAnswer,
           msg::GroupHeartbeat, msg::GroupHeartbeatAnswer, msg::LeaveGroup, msg::LeaveAnswer, msg::OffsetCommit,
           msg::OffsetCommitAnswer, msg::OffsetFetch, msg::OffsetFetchAnswer, msg::ShareHeartbeat, msg::ShareHeartbeatAnswer, share::Told>)
      return PacketKind::group;
    return PacketKind::other;
  }
};

// A connection of a real client is drawn as the client that it belongs to.
NodeId drawn_as(const World& world, NodeId n, PacketKind kind) {
  if (n.kind != NodeKind::external) return n;
  auto it = world.external.connections.find(n.id);
  if (it == world.external.connections.end()) return n;
  const ExternalConnection& c = it->second;
  const bool writes = kind == PacketKind::produce || kind == PacketKind::produce_answer;
  if (c.producer.v >= 0 && (writes || c.consumer.v < 0)) return node(c.producer);
  return c.consumer.v >= 0 ? node(c.consumer) : n;
}

ClientIndex client_of(NodeId from, NodeId to) {
  for (NodeId n : {from, to}) {
    if (n.kind == NodeKind::producer) return ProducerIndex{n.id};
    if (n.kind == NodeKind::consumer) return ConsumerIndex{n.id};
  }
  return {};
}

/// Returns the offset that the broker gave the batch, or -1 if the batch is not among its newest records.
Offset offset_in_log(const World& world, NodeId at, const msg::ProducePart& part) {
  constexpr std::int64_t kSearched = 64;
  const Slot slot = world.meta.slot_of(part.tp);
  const Replica* replica = at.kind != NodeKind::broker || slot.v < 0 ? nullptr : world.replica(BrokerId{at.id}, slot);
  Offset found{-1};
  if (replica == nullptr || replica->log.empty()) return found;
  const PartitionLog& log = replica->log;
  log.for_each_from(std::max(log.start(), Offset{log.end().v - kSearched}), [&](const LogEntry& entry) {
    if (entry.batch->id == part.batch->id) found = entry.base;
  });
  return found;
}

/// A producer counts the attempts of a batch, so it knows the number only of the request that it waits for.
std::int32_t attempt_of(const World& world, const msg::Message& m, const msg::ProducePart& part) {
  if (m.from.kind != NodeKind::producer || m.from.id >= std::ssize(world.producers)) return 0;
  const Producer& producer = world.producers[static_cast<std::size_t>(m.from.id)];
  const auto queue = producer.partitions.find(part.tp.partition.v);
  const auto awaited = [&](const ClientRequest& request) { return request.corr == m.corr; };
  if (queue == producer.partitions.end() || none_of(producer.net.pending, awaited)) return 0;
  for (const ProducerBatch& batch : queue->second.flying)
    if (batch.id == part.batch->id) return static_cast<std::int32_t>(batch.attempts);
  return 0;
}

std::vector<PacketPart> parts_of(const World& world, const msg::Message& m, TopicPartition looked, bool delivered) {
  // A larger message is drawn as its first parts.
  constexpr std::size_t kPartsMax = 8;
  std::vector<PacketPart> out;
  const auto fits = [&](TopicPartition tp) { return out.size() < kPartsMax || tp == looked; };
  if (const auto* request = get_if<msg::Produce>(&m.body)) {
    for (const msg::ProducePart& part : request->parts)
      if (part.batch && fits(part.tp))
        out.push_back({part.tp, part.batch->id, delivered ? offset_in_log(world, m.to, part) : Offset{-1}, part.batch->count, 0,
                       attempt_of(world, m, part)});
  } else if (const auto* response = get_if<msg::ProduceAnswer>(&m.body)) {
    for (const msg::ProducedPart& part : response->parts)
      if (fits(part.tp)) out.push_back({part.tp, part.batch, part.base, 0, static_cast<std::int32_t>(part.error)});
  } else if (const auto* fetched = get_if<msg::FetchAnswer>(&m.body)) {
    for (const msg::FetchedPart& part : fetched->parts) {
      if (!fits(part.tp)) continue;
      if (!part.entries.empty())
        out.push_back({part.tp, -1, part.entries.front().base, part.entries.back().end().v - part.entries.front().base.v});
      else if (part.error != ErrorCode::NONE)
        out.push_back({.partition = part.tp, .error = static_cast<std::int32_t>(part.error)});
    }
  }
  return out;
}

/// A real client's request is still in Kafka's wire format. The response to it says where its records went.
void complete_wire_requests(std::vector<PacketView>& packets) {
  for (PacketView& request : packets) {
    if (request.kind != PacketKind::produce || !request.parts.empty()) continue;
    const auto response = std::ranges::find_if(packets, [&](const PacketView& p) {
      return p.kind == PacketKind::produce_answer && p.correlation == request.correlation && p.from == request.to &&
             p.to == request.from && p.parts.size() == 1;
    });
    if (response == packets.end()) continue;
    const PacketPart& part = response->parts.front();
    request.partition = part.partition;
    request.parts.push_back({part.partition, part.batch, part.first, request.records});
    request.acks = response->sent > request.arrives ? Acks::all : Acks::leader;
  }
}

PacketView arrived(const World& world, const PacketTrace& t, TopicPartition looked) {
  PacketView p = packet_picture(world, *t.message, looked, true);
  p.arrives = t.arrived;
  p.held = false;
  return p;
}

/// 0: an eye looks for it; 2: idle traffic.
int rank(const PacketView& p) {
  if (p.records > 0 || p.error != 0 || p.held) return 0;
  return p.kind == PacketKind::fetch || p.kind == PacketKind::fetch_answer || p.kind == PacketKind::heartbeat ? 2 : 1;
}

}  // namespace

PacketView packet_picture(const World& world, const msg::Message& m, TopicPartition looked, bool delivered) {
  PacketView p;
  Describe describe{looked, p};
  visit([&describe](const auto& body) { describe(body); }, m.body);
  // An answer to a fetch does not say whose fetch it was.
  if (p.kind == PacketKind::fetch_answer && m.to.kind != NodeKind::broker) p.kind = PacketKind::consume_answer;
  p.id = m.id;
  p.from = drawn_as(world, m.from, p.kind);
  p.to = drawn_as(world, m.to, p.kind);
  p.sent = m.sent;
  p.arrives = m.arrives;
  p.delivered = delivered;
  p.held = m.held;
  p.client = client_of(p.from, p.to);
  p.correlation = m.corr;
  if (const auto* request = get_if<msg::Produce>(&m.body)) p.acks = static_cast<Acks>(request->acks);
  p.parts = parts_of(world, m, looked, delivered);
  return p;
}

std::vector<PacketView> packet_pictures(const World& world, std::size_t arrived_from, std::size_t max, TopicPartition looked) {
  std::vector<bool> free(world.messages.size());
  for (const MessagePlace place : world.free_places) free[static_cast<std::size_t>(place.v)] = true;
  std::vector<PacketView> out;
  for (std::size_t i = 0; i < world.messages.size(); ++i) {
    const msg::Message& m = world.messages[i];
    // What arrived earlier and waits before a hung process is no longer on its way.
    if (!free[i] && (m.held || m.arrives >= world.now())) out.push_back(packet_picture(world, m, looked));
  }
  for (std::size_t i = arrived_from; i < world.trace.size(); ++i) out.push_back(arrived(world, world.trace[i], looked));
  if (out.size() > max) {
    const auto before = [](const PacketView& a, const PacketView& b) {
      const int ra = rank(a), rb = rank(b);
      return ra != rb ? ra < rb : std::pair(a.sent, a.id) > std::pair(b.sent, b.id);
    };
    std::nth_element(out.begin(), out.begin() + static_cast<std::ptrdiff_t>(max), out.end(), before);
    out.resize(max);
  }
  stable_sort(out, [](const PacketView& a, const PacketView& b) { return std::pair(a.id, a.sent) < std::pair(b.id, b.sent); });
  complete_wire_requests(out);
  return out;
}

}  // namespace hw::api
