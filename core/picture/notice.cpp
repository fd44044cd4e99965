#include "core/picture/notice.h"

#include <algorithm>
#include <utility>

#include "core/base/overloaded.h"
#include "core/base/words.h"
#include "core/picture/message_picture.h"

namespace hw::api {
namespace {

using history::Coming;

/// What was noticed, and how much it says: an event more than a packet, the louder one more than the other.
struct Seen {
  int weight = 0;
  Coming what;
};

void keep_louder(std::optional<Seen>& best, std::optional<Seen> seen) {
  if (seen && (!best || seen->weight > best->weight)) best = std::move(seen);
}

Text name_of(const World& w, NodeId n) {
  if (n.kind == NodeKind::broker || n.kind == NodeKind::controller) return std::to_string(n.id);
  if (n.kind == NodeKind::producer) return w.producers[static_cast<std::size_t>(n.id)].name;
  if (n.kind == NodeKind::consumer) return w.consumers[static_cast<std::size_t>(n.id)].name;
  return "notice.a_client"_msg;
}

/// {0}: who gets it, {1}: from whom, {2}: how many records, {3}: of which partition, {4}: the error.
TextId sentence_of(const PacketView& p) {
  const bool to_broker = p.to.kind == NodeKind::broker, whole = p.partition.topic.v >= 0;
  if (p.error != 0) {
    if (p.from.kind == NodeKind::controller) return "notice.controller_returns_error"_msg;
    return to_broker ? "notice.error_to_broker"_msg : "notice.error_to_client"_msg;
  }
  switch (p.kind) {
    case PacketKind::produce: return whole ? "notice.produce_to_partition"_msg : "notice.produce"_msg;
    case PacketKind::produce_answer: return "notice.produce_acknowledged"_msg;
    case PacketKind::fetch_answer: return "notice.follower_fetched"_msg;
    case PacketKind::consume_answer: return "notice.consumer_read"_msg;
    default: return "";
  }
}

/// What the next event brings to somebody: records, an error, an acknowledgement.
std::optional<Seen> seen_of(const World& w, const msg::Message& m) {
  const PacketView p = packet_picture(w, m);
  const bool acknowledges = get_if<msg::ProduceAnswer>(&m.body) != nullptr;
  if (p.records == 0 && p.error == 0 && !acknowledges) return std::nullopt;
  Seen out{0, {}};
  out.what.tone = p.error != 0 ? EventTone::trouble : acknowledges ? EventTone::good : EventTone::quiet;
  if (p.to.kind == NodeKind::broker) out.what.broker = BrokerId{p.to.id};
  out.what.client = p.client;
  out.what.partition = p.partition;
  const TextId text = sentence_of(p);
  if (text.empty()) return out;
  out.weight = 1;
  out.what.phrases = {{text, {name_of(w, p.to), name_of(w, p.from), std::to_string(p.records), p.partition.topic.v < 0 ? std::string() : w.meta.name_of(p.partition),
                              std::string(error_name(static_cast<ErrorCode>(p.error)))}}};
  return out;
}

std::optional<Seen> seen_of(const Event& e) {
  Seen out{2 + static_cast<int>(e.tone), {}};
  Coming& c = out.what;
  c.at = e.time;
  c.event = e.seq;
  c.kind = e.kind;
  c.tone = e.tone;
  c.broker = e.broker;
  c.partition = e.partition;
  c.client = e.client;
  c.phrases = {{e.title, e.args}};
  if (!e.because.empty()) c.because = {e.because, e.args};
  return out;
}

struct Before {
  std::optional<Seen> packet;  // that arrives next
  std::int64_t events = 0;
  MetadataOffset metadata{0};
};

std::int64_t event_count(const World& w) { return w.first_event + static_cast<std::int64_t>(w.events.size()); }

Before look(const World& w) {
  Before out;
  if (!w.timers.empty())
    visit(Overloaded{[&](const timer::Delivery& t) { out.packet = seen_of(w, w.messages[static_cast<std::size_t>(t.message.v)]); },
                     [](const timer::OfCluster&) {}, [](const timer::OfBroker&) {}},
          w.timers.peek());
  out.events = event_count(w);
  out.metadata = w.meta.offset();
  return out;
}

std::optional<Seen> noticed(Before before, const World& w) {
  std::optional<Seen> out = std::move(before.packet);
  if (out) out->what.at = w.now();
  for (std::int64_t at = std::max(before.events, w.first_event); at < event_count(w); ++at)
    keep_louder(out, seen_of(*w.events[static_cast<std::size_t>(at - w.first_event)]));
  for (MetadataOffset at = before.metadata; at < w.meta.offset() && !out; ++at.v)
    if (w.meta.record(at).kind == MetadataRecord::Kind::partition) out = Seen{};
  return out;
}

std::optional<Coming> what_of(std::optional<Seen> seen) { return seen ? std::optional(std::move(seen->what)) : std::nullopt; }

/// `run`: its step() runs the next event of `cluster`.
template <class Run>
std::optional<Coming> moment_noticed(Run& run, const Cluster& cluster) {
  const World& world = cluster.world();
  std::optional<Seen> out;
  do {
    Before before = look(world);
    if (!run.step()) break;
    keep_louder(out, noticed(std::move(before), world));
  } while (world.timers.next_time() <= world.now());
  return what_of(std::move(out));
}

}  // namespace

std::optional<Coming> step_noticed(Cluster& cluster) { return moment_noticed(cluster, cluster); }

std::optional<Coming> step_noticed(history::Replay& replay) {
  if (!replay.next_is_input()) return moment_noticed(replay, replay.cluster());
  const World& world = replay.cluster().world();
  Before before{std::nullopt, event_count(world), world.meta.offset()};
  if (!replay.step()) return std::nullopt;
  return what_of(noticed(std::move(before), world)).value_or(Coming{});
}

history::Place noticed_before(const history::Timeline& timeline, BranchId branch, history::Place here) {
  const history::Place begin = timeline.begin_of(branch);
  for (history::Place upto = here; upto > begin;) {
    // Strictly before: the state at a checkpoint tells nothing of what led to it.
    history::Replay replay = timeline.replay(branch, history::Place{upto.at, upto.steps, upto.inputs - 1});
    const history::Place from = replay.place();
    if (from >= upto) break;
    std::optional<history::Place> found;
    while (replay.place() < upto && !replay.at_end()) {
      const history::Place before = replay.place();
      if (step_noticed(replay) && replay.place() <= upto && before < here) found = before;
    }
    if (found) return *found;
    upto = from;
  }
  return begin;
}

}  // namespace hw::api
