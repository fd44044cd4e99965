#include "core/cluster/top/invariants.h"

#include <algorithm>

#include <fmt/format.h>

#include "core/base/search.h"
#include "core/cluster/controller/controller.h"
#include "core/cluster/world/controllers.h"

namespace hw::invariants {
namespace {

std::optional<std::string> violated(const World& world, TopicPartition tp, std::string what) {
  return fmt::format("{} at {:.6f} s: {}", world.meta.name_of(tp), world.now().seconds(), what);
}

std::optional<std::string> check_sets(const World& world, TopicPartition tp, const PartitionState& s) {
  for (BrokerId b : s.isr)
    if (!contains(s.replicas, b)) return violated(world, tp, fmt::format("ISR {} is not inside Replicas {}", join(s.isr), join(s.replicas)));
  for (BrokerId b : s.elr)
    if (!contains(s.replicas, b)) return violated(world, tp, fmt::format("ELR {} is not inside Replicas {}", join(s.elr), join(s.replicas)));
  for (BrokerId b : s.elr)
    if (contains(s.isr, b)) return violated(world, tp, fmt::format("ISR {} and ELR {} share a broker", join(s.isr), join(s.elr)));
  if (s.leader.v >= 0 && !contains(s.isr, s.leader))
    return violated(world, tp, fmt::format("leader {} is not in ISR {}", s.leader.v, join(s.isr)));
  for (const auto* list : {&s.replicas, &s.isr, &s.elr})
    for (BrokerId b : *list)
      if (std::count(list->begin(), list->end(), b) > 1) return violated(world, tp, "a broker stands twice in a list");
  return std::nullopt;
}

// Two logs that agree on (offset, epoch) at a place agree on everything before it.
std::optional<std::string> check_logs(const World& world, TopicPartition tp, const PartitionState& s) {
  const Replica* first = nullptr;
  BrokerId first_id;
  Slot slot = world.meta.slot_of(tp);
  for (BrokerId id : s.replicas) {
    const Replica* r = world.replica(id, slot);
    if (r == nullptr || !r->hosted) continue;
    if (r->log.high_watermark() > r->log.end() || r->log.high_watermark() < r->log.start())
      return violated(world, tp, fmt::format("broker {}: high watermark {} outside its log {}..{}", id.v, r->log.high_watermark().v,
                                             r->log.start().v, r->log.end().v));
    if (first == nullptr) {
      first = r;
      first_id = id;
      continue;
    }
    const auto& a = first->log;
    const auto& c = r->log;
    Offset upto = std::min(a.end(), c.end());
    if (upto <= std::max(a.start(), c.start())) continue;
    // The last offset at which both have the same epoch: everything before must be the same batches.
    Offset at = upto + -1;
    const std::optional<LogEntry> x = a.find(at);
    const std::optional<LogEntry> y = c.find(at);
    if (!x || !y || x->epoch != y->epoch) continue;
    // Each cleans its own log, of what it knows to be decided.
    if (x->batch->hollow || y->batch->hollow) continue;
    const bool alike = x->batch == y->batch || (x->batch->id >= 0 && x->batch->id == y->batch->id);
    if (!alike || x->base != y->base)
      return violated(world, tp, fmt::format("brokers {} and {} both have offset {} under epoch {} but not the same batch", first_id.v, id.v,
                                             at.v, x->epoch.v));
  }
  return std::nullopt;
}

// What was below a high watermark is in every later leader's log, unless an election was unclean or a disk lost something.
std::optional<std::string> check_committed(const World& world, TopicPartition tp, const Replica& r, BrokerId id, Memory::Partition& m) {
  const Partition& p = world.meta.partition(world.meta.slot_of(tp));
  if (world.disk_losses > 0 || p.unclean_elections != m.unclean_elections) {
    m.unclean_elections = p.unclean_elections;
    m.committed = Offset{0};
  }
  const bool newest = p.now().leader == id && p.now().leader_epoch == r.epoch;
  // Of a log whose records were all deleted nobody knows under which epoch the last one stood.
  if (newest && m.committed.v > 0 && m.committed_epoch.v >= 0 && m.committed > r.log.start() && r.log.epoch_at(m.committed + -1) != m.committed_epoch)
    return violated(world, tp, fmt::format("offset {} was committed under epoch {}, and leader {} (epoch {}, log end {}) does not have it",
                                           m.committed.v - 1, m.committed_epoch.v, id.v, r.epoch.v, r.log.end().v));
  if (newest && r.log.high_watermark() > m.committed) {
    m.committed = r.log.high_watermark();
    m.committed_epoch = r.log.epoch_at(m.committed + -1);
  }
  return std::nullopt;
}

bool preset_keeps_logs_alike(const World& world) { return world.preset.has(Rule::epoch_end_names_epoch); }

}  // namespace

std::optional<std::string> check_partition(const World& world, TopicPartition tp) {
  Slot slot = world.meta.live_slot_of(tp);
  if (slot.v < 0) return std::nullopt;
  const PartitionState& s = world.meta.partition(slot).now();
  if (auto bad = check_sets(world, tp, s)) return bad;
  // Before KIP-279 logs may stay different for good (KIP-101 and KAFKA-6361 describe how): those ages' known flaw.
  if (preset_keeps_logs_alike(world))
    if (auto bad = check_logs(world, tp, s)) return bad;
  return std::nullopt;
}

std::optional<std::string> check_partition(const World& world, TopicPartition tp, Memory& memory) {
  if (auto bad = check_partition(world, tp)) return bad;
  Slot slot = world.meta.live_slot_of(tp);
  if (slot.v < 0) return std::nullopt;
  const PartitionState& s = world.meta.partition(slot).now();
  for (BrokerId id : s.replicas) {
    const Replica* r = world.replica(id, slot);
    if (r == nullptr || r->role != Replica::Role::leader) continue;
    if (std::ssize(memory.partitions) <= slot.v) memory.partitions.resize(world.meta.partitions().size());
    Memory::Partition& m = memory.partitions[static_cast<std::size_t>(slot.v)];
    const bool is_known = r->epoch == m.epoch && id == m.leader;
    if (const BrokerId first = is_known ? id : m.leaders.try_emplace(r->epoch, id).first->second; first != id)
      return violated(world, tp, fmt::format("brokers {} and {} both lead epoch {}", first.v, id.v, r->epoch.v));
    if (is_known && r->log.high_watermark() < m.high_watermark)
      return violated(world, tp, fmt::format("the high watermark fell from {} to {} within epoch {}", m.high_watermark.v,
                                             r->log.high_watermark().v, r->epoch.v));
    if (preset_keeps_logs_alike(world))
      if (auto bad = check_committed(world, tp, *r, id, m)) return bad;
    if (r->epoch >= m.epoch) {
      m.leader = id;
      m.epoch = r->epoch;
      m.high_watermark = r->log.high_watermark();
    }
  }
  return std::nullopt;
}

std::optional<std::string> check_idempotence(const World& world, TopicPartition tp) {
  Slot slot = world.meta.live_slot_of(tp);
  if (slot.v < 0) return std::nullopt;
  const Replica* r = world.replica(world.meta.partition(slot).last_leader, slot);
  if (r == nullptr) return std::nullopt;
  std::map<std::pair<std::int64_t, std::int16_t>, std::int32_t> next;
  std::optional<std::string> bad;
  r->log.for_each_from(r->log.start(), [&](const LogEntry& e) {
    const RecordBatch& batch = *e.batch;
    if (batch.is_gap()) next.clear();  // compaction took some, and nobody knows whose
    if (bad || batch.producer_id < 0 || batch.base_sequence < 0) return;
    auto [it, first] = next.try_emplace({batch.producer_id, batch.producer_epoch}, batch.base_sequence);
    if (!first && batch.base_sequence != it->second)
      bad = violated(world, tp, fmt::format("producer {} epoch {}: sequence {} at offset {} where {} was due", batch.producer_id,
                                            batch.producer_epoch, batch.base_sequence, e.base.v, it->second));
    it->second = add_sequence(batch.base_sequence, batch.count);
  });
  return bad;
}

std::optional<std::string> check_causes(const World& world, Memory& memory) {
  const std::int64_t end = world.first_event + static_cast<std::int64_t>(world.events.size());
  // Numbers begin again where a branch begins.
  std::int64_t seq = memory.next_event > end ? world.first_event : std::max(memory.next_event, world.first_event);
  memory.next_event = end;
  for (; seq < end; ++seq) {
    const Event& e = *world.event(EventSeq{seq});
    if (e.cause.v == 0 ? e.outside : e.cause < e.seq) continue;
    return fmt::format("event {} ({}: {}) at {} us has {}", seq, row_of(e.kind).name, render(e.title, e.args), e.time.us,
                       e.cause.v == 0 ? "no cause, and is no act from outside" : "a cause that is not older");
  }
  return std::nullopt;
}

std::optional<std::string> check_quorum(const World& world, Memory& memory) {
  const std::vector<ControllerNode>& all = world.quorum.controllers;
  if (all.empty()) return std::nullopt;
  std::optional<std::pair<std::int32_t, std::int64_t>> newest;  // epoch and begin of what is in force last
  const auto epoch_at = [](const msg::QuorumLog& log, std::int64_t offset) {
    std::pair<std::int32_t, std::int64_t> out{0, 0};
    for (const auto& e : log.epochs)
      if (e.second <= offset) out = e;
    return out;
  };
  for (const ControllerNode& c : all) {
    if (c.role == QuorumRole::leader) {
      const auto [known, fresh] = memory.controllers.try_emplace(c.epoch, c.id);
      if (!fresh && known->second != c.id) return fmt::format("controllers {} and {} both led in epoch {}", known->second, c.id, c.epoch);
    }
    if (c.id == world.quorum.active) newest = epoch_at(c.log, world.quorum.in_force - 1);
  }
  if (newest) {
    const msg::QuorumLog& log = controllers::newest_log(world);
    // Whoever comes to decide has all that was in force before.
    if (memory.in_force > 0 && epoch_at(log, memory.in_force - 1) != memory.in_force_epoch)
      return fmt::format("offset {} of the metadata log was in force under epoch {}, and controller {} does not have it", memory.in_force - 1, memory.in_force_epoch.first,
                         world.quorum.active);
    memory.in_force = world.quorum.in_force;
    memory.in_force_epoch = *newest;
    const auto have = [&](const std::vector<std::int32_t>& voters) {
      return count_if(all, [&](const ControllerNode& c) {
        return is_among(voters, c.id) && c.log.end >= world.quorum.in_force && epoch_at(c.log, world.quorum.in_force - 1) == *newest;
      });
    };
    // While the voters change, either majority may have decided.
    const auto decided = [&](const std::vector<std::int32_t>& voters) { return have(voters) >= std::ssize(voters) / 2 + 1; };
    if (!decided(log.voters) && !decided(log.voters_before)) {
      std::string logs;
      for (const ControllerNode& c : all)
        if (!c.log.epochs.empty()) logs += fmt::format("; {}: to {}, epoch {} from {}", c.id, c.log.end, c.log.epochs.back().first, c.log.epochs.back().second);
      return fmt::format("offset {} of the metadata log is in force, and only {} of {} voters have it{}", world.quorum.in_force - 1, have(log.voters), log.voters.size(), logs);
    }
  }
  for (const Broker& b : world.brokers) {
    auto& [generation, applied] = memory.metadata[b.id];
    if (generation == b.generation && b.applied < applied) return fmt::format("broker {} went back in the metadata from {} to {}", b.id.v, applied.v, b.applied.v);
    generation = b.generation;
    applied = b.applied;
  }
  return std::nullopt;
}

std::optional<std::string> check_groups(const World& world) {
  // A coordinator whose records of the group were lost counts its generations from the beginning, and members of the old ones live on.
  if (world.disk_losses > 0 || !preset_keeps_logs_alike(world)) return std::nullopt;
  for (const Partition& p : world.meta.partitions())
    if (p.unclean_elections > 0 && world.meta.topic(p.tp.topic).internal) return std::nullopt;
  std::map<std::pair<std::string, TopicPartition>, const Consumer*> owners;
  for (const Consumer& c : world.consumers) {
    if (!c.running || c.settings.share) continue;
    for (const ConsumedPartition& a : c.assigned) {
      auto key = std::make_pair(c.group, a.tp);
      auto [it, fresh] = owners.try_emplace(key, &c);
      const Consumer& other = *it->second;
      // A replaced static member learns of it only from its next heartbeat. A group that changes its protocol may count from 0 again.
      const bool comparable = (!c.settings.instance || c.settings.instance != other.settings.instance) &&
                              c.settings.consumer_protocol == other.settings.consumer_protocol;
      if (!fresh && comparable && other.generation == c.generation && other.name != c.name)
        return violated(world, a.tp, fmt::format("consumers {} and {} both own it in generation {} of group {}", other.name, c.name,
                                                 c.generation, c.group));
    }
  }
  return std::nullopt;
}

}  // namespace hw::invariants
