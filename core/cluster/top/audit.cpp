#include "core/cluster/top/audit.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "core/base/search.h"

namespace hw {
namespace {

enum class Fate : std::uint8_t { unknown, acked, unconfirmed, failed };

/// A record as the logs and its producer speak of it.
struct Record {
  Fate fate = Fate::unknown;
  TopicIndex topic{-1};   // of a topic that was made anew the newest counts
  std::int32_t copies = 0;
  bool late = false;
};

struct QueuedRecords {
  std::int64_t sealed = 0;
  std::int64_t in_batches = 0;
  /// The sum of ProducerPartition::records.
  std::int64_t noted = 0;
};

QueuedRecords queued_records(const Producer& p) {
  QueuedRecords queued;
  for (const auto& [number, q] : p.partitions) {
    queued.noted += q.records;
    for (const auto* list : {&q.flying, &q.waiting})
      for (const ProducerBatch& b : *list) {
        queued.in_batches += b.records();
        if (b.sealed) queued.sealed += b.sealed->count;
      }
  }
  return queued;
}

// Records of acks=0 may be on their way, or the sign that they never arrived.
bool quiet(const World& world) {
  if (any_of(world.brokers, [](const Broker& b) { return !b.blocked_produces.empty(); })) return false;
  return none_of(world.messages, [](const msg::Message& m) {
    const auto* produce = get_if<msg::Produce>(&m.body);
    return (produce != nullptr && produce->acks == 0) || (m.id.v > 0 && holds_alternative<msg::Disconnected>(m.body));
  });
}

/// Calls `visit` with each broker that can be the newest leader of a partition, possibly more than once. A broker leads only by a
/// version of the partition that names it, so the cost does not grow with the cluster. compare() checks this against all brokers.
template <class Visit>
void for_each_possible_leader(const Partition& partition, BrokerId previous, Visit visit) {
  if (previous.v >= 0) visit(previous);
  if (partition.last_leader.v >= 0 && partition.last_leader != previous) visit(partition.last_leader);
  for (const auto& version : partition.versions)
    if (const BrokerId id = version.second->leader; id.v >= 0 && id != previous && id != partition.last_leader) visit(id);
}

}  // namespace

void Audit::look(World& world) {
  if (!world.told.empty()) {
    told_.insert(told_.end(), world.told.begin(), world.told.end());
    world.told.clear();
  }
  for (const Slot slot : world.touched.slots()) look_at(world, slot);
}

void Audit::look_at(const World& world, Slot slot) {
  const auto place = static_cast<std::size_t>(slot.v);
  if (books_.size() <= place) books_.resize(place + 1);
  Book& book = books_[place];
  book.tp = world.meta.partition(slot).tp;
  const Replica* leader = nullptr;
  BrokerId id;
  for_each_possible_leader(world.meta.partition(slot), book.leader, [&](BrokerId candidate) {
    const Replica* r = world.replica(candidate, slot);
    if (r == nullptr || r->role != Replica::Role::leader || r->epoch < book.epoch) return;
    if (leader == nullptr || r->epoch > leader->epoch || (r->epoch == leader->epoch && world.place_of(candidate) < world.place_of(id)))
      leader = r, id = candidate;
  });
  if (leader == nullptr) return;
  const PartitionLog& log = leader->log;
  // Most events that touch a partition write nothing into it.
  if (leader->epoch == book.epoch && log.end() == book.end) return;
  if (leader->epoch > book.epoch || log.end() < book.end) {
    // What lies below its start was deleted in good order; the rest is what it says it is. What stood there is remembered, without
    // an offset: a topic that is made anew may have lost what the one before still had.
    // A batch that is read again below needs no such entry, and each election would add a copy of the whole log.
    // Before KIP-101 two logs could differ anywhere, so only what an earlier election of this broker has compared is skipped.
    Offset from = log.start();
    if (const auto earlier = book.compared.find(id); earlier != book.compared.end())
      from = std::max(from, std::min(earlier->second.until, log.unchanged_since(earlier->second.log)));
    Offset same_until = from;
    auto held = book.held.end();
    while (held != book.held.begin() && (held[-1].base == kNoOffset || held[-1].base >= from)) --held;
    std::vector<std::pair<Offset, std::int64_t>> again;
    log.for_each_from(from, [&](const LogEntry& e) {
      if (e.base < from || e.batch->numbers.empty()) return;
      while (held != book.held.end() && held->base < log.start()) ++held;
      const bool is_same = again.empty() && held != book.held.end() && held->base == e.base && held->id == e.batch->id &&
                           held->numbers == e.batch->numbers.size();
      if (!is_same) return void(again.emplace_back(e.base, e.batch->id));
      same_until = e.base + 1;
      ++held;
    });
    const auto is_read_again = [&](const Held& h) { return std::ranges::binary_search(again, std::pair(h.base, h.id)); };
    const auto kept = std::remove_if(held, book.held.end(), is_read_again);
    for (; held != kept; ++held)
      if (held->base >= log.start()) held->base = kNoOffset;
    book.held.erase(kept, book.held.end());
    for (auto& [broker, compared] : book.compared) compared.until = std::min(compared.until, same_until);
    // A log of one piece shares nothing with its copy after the next append.
    if (book.held.size() > PackedEntries::kItems) book.compared[id] = {log, log.end()};
    book.leader = id;
    book.epoch = leader->epoch;
    book.end = same_until;
  }
  log.for_each_from(book.end, [&](const LogEntry& e) {
    if (e.base >= book.end && !e.batch->numbers.empty()) book.held.push_back({e.base, e.batch});
  });
  book.end = log.end();
}

std::vector<LedgerSums> Audit::count() const {
  std::vector<std::vector<Record>> records;
  const auto of = [&](ProducerIndex producer, std::int64_t number) -> Record& {
    const auto p = static_cast<std::size_t>(producer.v), n = static_cast<std::size_t>(number);
    if (records.size() <= p) records.resize(p + 1);
    if (records[p].size() <= n) records[p].resize(n + 1);
    return records[p][n];
  };
  std::vector<LedgerSums> out;
  const auto sums_of = [&](std::size_t p) -> LedgerSums& {
    if (out.size() <= p) out.resize(p + 1);
    return out[p];
  };
  for (const Told& t : told_) {
    const Fate fate = !t.acked ? Fate::failed : t.acks == 0 ? Fate::unconfirmed : Fate::acked;
    for (std::int64_t n : t.batch->numbers) of(t.batch->origin, n).fate = fate;
    if (t.batch->numbers.empty()) sums_of(static_cast<std::size_t>(t.batch->origin.v)).failed += t.batch->count;
  }
  for (const Book& book : books_) {
    std::map<ProducerIndex, std::int64_t> newest;
    for (const Held& h : book.held)
      for (std::int64_t n : h.batch->numbers) {
        Record& r = of(h.batch->origin, n);
        if (r.topic != book.tp.topic) r = Record{r.fate, book.tp.topic, 0, false};
        if (h.base == kNoOffset) continue;
        if (++r.copies > 1) continue;
        auto [at, first] = newest.try_emplace(h.batch->origin, n);
        r.late = !first && n < at->second;
        at->second = std::max(at->second, n);
      }
  }
  for (std::size_t p = 0; p < records.size(); ++p) {
    LedgerSums& s = sums_of(p);
    for (const Record& r : records[p]) {
      s.acked += r.fate == Fate::acked;
      s.unconfirmed += r.fate == Fate::unconfirmed;
      s.failed += r.fate == Fate::failed;
      s.acked_then_lost += r.fate == Fate::acked && r.copies == 0;
      s.unconfirmed_lost += r.fate == Fate::unconfirmed && r.copies == 0;
      s.kept_unacked += r.fate == Fate::failed && r.copies > 0;
      s.duplicated += std::max(r.copies - 1, 0);
      s.out_of_order += r.late;
    }
  }
  return out;
}

std::optional<std::string> Audit::compare(const World& world) const {
  for (const Broker& b : world.brokers)
    for (const Replica& r : b.replicas) {
      const auto place = static_cast<std::size_t>(r.slot.v);
      if (r.role != Replica::Role::leader || place >= books_.size() || r.epoch < books_[place].epoch) continue;
      bool seen = false;
      for_each_possible_leader(world.meta.partition(r.slot), books_[place].leader, [&](BrokerId id) { seen = seen || id == b.id; });
      if (!seen)
        return fmt::format("broker {} leads {} in epoch {}, but the metadata does not name it as a leader (at {:.6f} s)", b.id.v,
                           world.meta.name_of(r.tp), r.epoch.v, world.now().seconds());
    }
  std::vector<LedgerSums> counted = count();
  counted.resize(std::max(counted.size(), world.producers.size()));
  const bool all_arrived = quiet(world);
  for (const Producer& p : world.producers) {
    if (p.real) continue;
    const LedgerSums& s = counted[static_cast<std::size_t>(p.index.v)];
    const LedgerSums l = world.ledger.sums(p.index);
    const QueuedRecords queued = queued_records(p);
    const std::int64_t in_flight = queued.sealed;
    struct Line {
      const char* what;
      std::int64_t ledger, counted;
    };
    for (const Line& line : {Line{"in flight", l.in_flight, in_flight}, Line{"acknowledged", l.acked, s.acked}, Line{"failed", l.failed, s.failed},
                             Line{"queued", queued.noted, queued.in_batches},
                             Line{"sent", l.sent, in_flight + s.acked + s.unconfirmed + s.failed},
                             Line{"acknowledged and then lost", l.acked_then_lost, s.acked_then_lost}, Line{"kept though failed", l.kept_unacked, s.kept_unacked},
                             Line{"duplicated", l.duplicated, s.duplicated}, Line{"out of order", l.out_of_order, s.out_of_order},
                             Line{"never acknowledged", l.unconfirmed, s.unconfirmed},
                             Line{"never acknowledged and lost", l.unconfirmed_lost, all_arrived ? s.unconfirmed_lost : l.unconfirmed_lost}})
      if (line.ledger != line.counted)
        return fmt::format("the ledger says of producer {}: {} {}; by the logs and what it was told it is {} (at {:.6f} s)", p.name, line.what,
                           line.ledger, line.counted, world.now().seconds());
  }
  return std::nullopt;
}

}  // namespace hw
