#include "core/cluster/apis/shared/clients.h"

#include <algorithm>

#include <fmt/format.h>

#include "core/base/search.h"
#include "core/cluster/apis/shared/real_traffic.h"
#include "core/cluster/world/causes.h"
#include "core/cluster/world/client_records.h"
#include "core/cluster/world/real_groups.h"
#include "core/protocol/generated/cluster.h"
#include "core/protocol/generated/consumer_groups.h"
#include "core/protocol/generated/streams_groups.h"
#include "core/protocol/generated/data.h"
#include "core/protocol/generated/groups.h"
#include "core/protocol/generated/offsets.h"
#include "core/protocol/generated/share_groups.h"

namespace hw::wire::clients {
namespace {

// Clients that come and go with ever new ids would fill the window; the rest count on the last one that is drawn.
constexpr std::size_t kDrawnMax = 200;

EventSeq tell_start(World& world, const ExternalConnection& c, ClientIndex index, TextId title) {
  Event e;
  e.kind = EventKind::client_started;
  e.client = index;
  e.title = title;
  e.because = c.software.empty() ? "" : "client.software"_msg;
  e.args = {name_of(c), c.software};
  e.cause = c.event;
  return report(world, std::move(e));
}

// The drawn client of that name, or of any where there are too many; null if one is to be made.
template <class Client>
Client* find_drawn(std::vector<Client>& all, const std::string& name) {
  std::size_t real = 0;
  for (Client& client : all) {
    real += client.real;
    if (client.real && (client.name == name || real >= kDrawnMax)) return &client;
  }
  return nullptr;
}

// The drawn client of a connection: `index` is the connection's own note of it.
template <class Client, class Index>
Client& drawn(World& world, ExternalConnection& c, std::vector<Client>& all, Index& index, TextId title) {
  if (index.v >= 0) return all[static_cast<std::size_t>(index.v)];
  Client* found = find_drawn(all, name_of(c));
  const bool fresh = found == nullptr;
  if (fresh) {
    Client client;
    client.index = Index{static_cast<std::int32_t>(all.size())};
    client.name = name_of(c);
    client.real = true;
    all.push_back(std::move(client));
    found = &all.back();
  }
  index = found->index;
  if (found->name != name_of(c)) real_traffic::note_merged(world, index, name_of(c));
  ++found->connections;
  found->running = true;
  found->software = c.software;
  if (fresh) found->event = tell_start(world, c, index, title);
  return *found;
}

// Real clients are taken to be of today until they show otherwise.
const Preset& newest() {
  static const Preset preset = *find_preset(cmd::CreateCluster{}.preset);
  return preset;
}

Producer& drawn_producer(World& world, ExternalConnection& c) {
  Producer& p = drawn(world, c, world.producers, c.producer, "client.started_producing"_msg);
  if (p.settings != nullptr) return p;
  p.started = world.now();
  ProducerSettings settings = default_producer_settings(newest());
  settings.rate = 0;
  p.settings = std::make_shared<const ProducerSettings>(settings);
  return p;
}

Consumer& drawn_consumer(World& world, ExternalConnection& c) {
  Consumer& x = drawn(world, c, world.consumers, c.consumer, "client.started_consuming"_msg);
  if (x.settings.assignors.empty()) x.settings = default_consumer_settings(newest());
  x.phase = ConsumerPhase::stable;
  return x;
}

void note_group(World& world, ExternalConnection& c, const std::string& group) {
  if (!group.empty()) drawn_consumer(world, c).group = group;
}

void note_reading_group(World& world, ExternalConnection& c, const Request& request, const std::string& group, bool joins) {
  note_group(world, c, group);
  if (joins)
    real_groups::note_join(world, group, c.client_id, request.connection);
  else
    real_groups::note_heartbeat(world, group, c.client_id);
}

// Letters and digits, with dots and dashes between them.
bool is_software_word(const std::string& text) {
  const auto plain = [](char c) { return (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z'); };
  return !text.empty() && plain(text.front()) && plain(text.back()) &&
         all_of(text, [&](char c) { return plain(c) || c == '.' || c == '-'; });
}

}  // namespace

std::string name_of(const ExternalConnection& c) { return c.client_id.empty() ? c.peer.substr(0, c.peer.rfind(':')) : c.client_id; }

bool names_itself(const protocol::ApiVersionsRequest& request) {
  return is_software_word(request.client_software_name) && is_software_word(request.client_software_version);
}

void note_software(World&, ExternalConnection& c, const Request& request) {
  const auto& body = request.as<protocol::ApiVersionsRequest>();
  if (names_itself(body)) c.software = body.client_software_name + " " + body.client_software_version;
}

void note_member(World& world, ExternalConnection& c, const Request& request) {
  const auto& body = request.as<protocol::JoinGroupRequest>();
  if (body.protocol_type == "consumer") note_reading_group(world, c, request, body.group_id, true);
}

void note_consumer(World& world, ExternalConnection& c, const Request& request) {
  const auto& body = request.as<protocol::ConsumerGroupHeartbeatRequest>();
  note_reading_group(world, c, request, body.group_id, body.member_epoch == 0);
}

void note_streams(World& world, ExternalConnection& c, const Request& request) {
  const auto& body = request.as<protocol::StreamsGroupHeartbeatRequest>();
  note_reading_group(world, c, request, body.group_id, body.member_epoch == 0);
}

void note_sharer(World& world, ExternalConnection& c, const Request& request) {
  note_group(world, c, request.as<protocol::ShareGroupHeartbeatRequest>().group_id);
  if (c.consumer.v >= 0) world.consumers[static_cast<std::size_t>(c.consumer.v)].settings.share = true;
}

void note_gone(World& world, ExternalConnection& c) {
  if (c.producer.v >= 0) {
    Producer& p = world.producers[static_cast<std::size_t>(c.producer.v)];
    if (--p.connections == 0) p.running = false;
  }
  if (c.consumer.v >= 0) {
    Consumer& x = world.consumers[static_cast<std::size_t>(c.consumer.v)];
    if (--x.connections == 0) {
      x.running = false;
      x.phase = ConsumerPhase::stopped;
      x.assigned.clear();
      if (c.requests.corr != ExternalConnection::kEnded && world.broker(c.broker)->working()) real_groups::note_disconnected(world, c.client_id);
    }
  }
}

ProducerIndex producer_of(World& world, ExternalConnection& c, const Request& request) {
  Producer& p = drawn_producer(world, c);
  const std::int16_t acks = request.as<protocol::ProduceRequest>().acks;
  if (p.settings->acks != acks && acks >= -1 && acks <= 1) {
    ProducerSettings settings = *p.settings;
    settings.acks = static_cast<std::int8_t>(acks);
    p.settings = std::make_shared<const ProducerSettings>(settings);
  }
  return p.index;
}

void note_batch(World& world, ProducerIndex producer, const std::string& topic, bool idempotent) {
  Producer& p = world.producers[static_cast<std::size_t>(producer.v)];
  if (p.topic != topic) p.topic = topic;
  if (idempotent || !p.settings->idempotence) return;
  // One batch without a sequence is enough: in what order all were made is not known from then on.
  ProducerSettings settings = *p.settings;
  settings.idempotence = false;
  p.settings = std::make_shared<const ProducerSettings>(settings);
}

void note_error(World& world, ProducerIndex producer, TopicPartition tp, BrokerId broker, ErrorCode error, const std::string& text) {
  if (producer.v < 0) return;
  Producer& p = world.producers[static_cast<std::size_t>(producer.v)];
  if (error == ErrorCode::NONE) {
    p.last_error = ErrorCode::NONE;
    return;
  }
  client_records::failed(world, p, tp, world.now(), 0);
  if (p.last_error != error) {
    Event e;
    e.kind = EventKind::produce_error;
    e.tone = EventTone::trouble;
    e.client = producer;
    e.partition = tp;
    e.broker = broker;
    causes::produce_error(world, p, tp, broker, error).write_to(e);
    e.title = "client.received_error"_msg;
    e.because = "{2}"_msg;
    const std::string said = text.empty() ? std::string(error_text(error)) : text;
    e.args = {p.name, std::string(error_name(error)), said};
    e.facts = fact::Refusal{error, said};
    p.error_event = report(world, std::move(e));
  }
  p.last_error = error;
  p.last_error_text = text;
  p.last_error_at = world.now();
}

void note_read(World& world, ExternalConnection& c, TopicPartition tp, Offset offset) {
  if (tp.topic.v < 0) return;
  Consumer& x = drawn_consumer(world, c);
  auto at = std::lower_bound(x.assigned.begin(), x.assigned.end(), tp, [](const ConsumedPartition& p, TopicPartition t) { return p.tp < t; });
  if (at == x.assigned.end() || at->tp != tp) {
    at = x.assigned.insert(at, ConsumedPartition{});
    at->tp = tp;
  }
  at->position = offset;
  client_records::requested(world, x.index, tp, c.broker);
}

void note_records(World& world, ExternalConnection& c, const msg::FetchAnswer& answer) {
  if (c.consumer.v < 0) return;
  Consumer& x = world.consumers[static_cast<std::size_t>(c.consumer.v)];
  for (const msg::FetchedPart& part : answer.parts) {
    for (const LogEntry& entry : part.entries) client_records::read(world, x, part.tp, entry, entry.batch->records());
    auto at = std::lower_bound(x.assigned.begin(), x.assigned.end(), part.tp,
                               [](const ConsumedPartition& p, TopicPartition t) { return p.tp < t; });
    if (at == x.assigned.end() || at->tp != part.tp || part.error != ErrorCode::NONE) continue;
    at->high_watermark = part.high_watermark;
    if (!part.entries.empty()) at->position = part.entries.back().end();
  }
}

void note_shared(World& world, ExternalConnection& c, const msg::ShareFetchAnswer& answer) {
  if (c.consumer.v < 0) return;
  Consumer& x = world.consumers[static_cast<std::size_t>(c.consumer.v)];
  for (const auto& part : answer.parts)
    for (const share::Acquired& a : part.acquired) client_records::read(world, x, part.tp, {a.first, a.last + 1});
}

}  // namespace hw::wire::clients
