#include "core/picture/records_picture.h"

#include <algorithm>
#include <map>

#include "core/cluster/replica/idle.h"
#include "core/cluster/shares/shares.h"
#include "core/cluster/world/batch_bytes.h"
#include "core/cluster/world/bookkeeping.h"
#include "core/picture/client_picture.h"
#include "core/picture/partition_picture.h"

namespace hw::api {
namespace {

constexpr std::size_t kSummedMax = 10000;  // batches of one sum

Told told_of(const std::optional<BatchFate>& fate) {
  if (!fate) return Told::nothing;
  switch (fate->told) {
    case BatchFate::Told::in_flight: return Told::waiting;
    case BatchFate::Told::acked: return Told::acked;
    case BatchFate::Told::unconfirmed: return Told::unconfirmed;
    case BatchFate::Told::failed: return Told::failed;
  }
  return Told::nothing;
}

/// What its producer asked for; of one that has no answer yet, what it asks for now.
Acks acks_asked(const World& world, const BatchFate& fate) {
  if (fate.taken_as_written()) return acks_picture(fate.acks);
  const auto i = static_cast<std::size_t>(fate.producer.v);
  if (i >= world.producers.size() || world.producers[i].settings == nullptr) return Acks::all;
  return acks_picture(world.producers[i].settings->acks);
}

/// acks=0 first, then 1, then all.
void sum_up(std::vector<RecordSum>& sums, const RecordSum& part) {
  const auto rank = [](const RecordSum& s) { return std::tuple(s.acks == Acks::all ? 2 : static_cast<int>(s.acks), s.told, s.held); };
  const auto at = std::lower_bound(sums.begin(), sums.end(), part, [&](const RecordSum& a, const RecordSum& b) { return rank(a) < rank(b); });
  if (at != sums.end() && rank(*at) == rank(part))
    at->records += part.records;
  else
    sums.insert(at, part);
}

class Picture {
 public:
  Picture(const World& world, Slot slot, const RecordsWanted& wanted)
      : world_(world), slot_(slot), partition_(world.meta.partition(slot)), ranges_(wanted.ranges), out_(std::make_shared<RecordsView>()) {
    out_->partition = wanted.partition;
    out_->places = std::clamp(wanted.places, 0, kPlacesMax);
    out_->follows = wanted.from.v < 0;
    out_->from = wanted.from;
    if (const Event* e = world.event(partition_.leader_event)) out_->leader_since = e->time;
    for (BrokerId id : partition_.now().replicas) {
      const Replica* replica = world.replica(id, slot);
      logs_.push_back(replica == nullptr ? nullptr : &replica->log);
      disk_ends_.push_back(replica == nullptr ? kNoOffset : bookkeeping::end_after_power_loss(world, *world.broker(id), *replica));
    }
  }

  std::shared_ptr<const RecordsView> make() {
    find_left_out();
    if (out_->follows) follow();
    for (std::size_t i = 0; i < logs_.size(); ++i) add_replica(i);
    if (out_->left_out) fill_seen(*out_->left_out);
    add_shares();
    return out_;
  }

 private:
  Offset until() const { return out_->from + out_->places; }

  /// The newest records stand at the right. The picture moves on in steps, so that records stand still while one looks at them.
  void follow() {
    std::int64_t end = out_->left_out ? out_->left_out->end.v : 0, start = INT64_MAX, leader = -1;
    for (std::size_t i = 0; i < logs_.size(); ++i) {
      if (logs_[i] == nullptr) continue;
      end = std::max(end, logs_[i]->end().v);
      start = std::min(start, logs_[i]->start().v);
      if (partition_.now().replicas[i] == partition_.now().leader) leader = logs_[i]->end().v;
    }
    const std::int64_t places = out_->places, step = std::max<std::int64_t>(1, places / 8);
    // A dead broker may have far more than the one that leads now.
    if (leader >= 0 && end - leader > places - 5) end = leader + places / 3;
    start = std::min(start, end);
    out_->from = Offset{end - start <= places ? start : (end / step + 1) * step - places};
  }

  void add_replica(std::size_t i) {
    CloseReplica r;
    r.broker = partition_.now().replicas[i];
    if (const PartitionLog* log = logs_[i]) {
      add_records(*log, r);
      add_only(*log, i, r);
    }
    if (const Replica* leader = world_.replica(partition_.now().leader, slot_))
      for (const RemoteReplica& remote : leader->remotes)
        if (remote.broker == r.broker && remote.caught_up >= Time{}) {
          const Time rests = idle::last_heard(world_, *world_.broker(r.broker), partition_.now().leader);
          r.caught_up = rests == kNever ? remote.caught_up : rests;
        }
    out_->replicas.push_back(std::move(r));
  }

  void add_records(const PartitionLog& log, CloseReplica& r) {
    r.places.assign(static_cast<std::size_t>(out_->places), -1);
    add_range(log, out_->from, until(), r);
    for (const auto& [first, last] : ranges_) {
      const Offset end = std::min(last, first + kPlacesMax);
      add_range(log, first, std::min(end, out_->from), r);
      add_range(log, std::max(first, until()), end, r);
    }
  }

  void add_range(const PartitionLog& log, Offset from, Offset end, CloseReplica& r) {
    if (from >= end) return;
    log.visit_from(std::max(from, log.start()), [&](const LogEntry& entry) {
      if (entry.base >= end) return false;
      const Offset base = std::max(entry.base, from);
      const std::int32_t known = place_of(entry, base, end);
      for (Offset o = std::max(base, log.start()); o < std::min(entry.end(), end); o = o + 1) {
        const std::int32_t place = known + static_cast<std::int32_t>(o - base);
        if (o >= out_->from && o < until()) r.places[static_cast<std::size_t>(o - out_->from)] = place;
        else r.further.emplace_back(o, place);
      }
      return true;
    });
  }

  /// Where the entry's first record in sight stands in `records`. Replicas share batches: what one has is not read again for the next.
  std::int32_t place_of(const LogEntry& entry, Offset first, Offset end) {
    const auto [known, fresh] = places_.emplace(std::pair(first, entry.epoch), static_cast<std::int32_t>(out_->records.size()));
    if (!fresh) return known->second;
    const std::optional<BatchFate> fate = world_.ledger.find(entry.batch->id);
    std::vector<RecordCell> cells;
    add_cells(entry, first, fate, cells);
    const std::vector<std::string> headers = wire::shown_headers(*entry.batch);
    for (RecordCell& cell : cells) {
      if (cell.offset >= end) break;
      const auto n = static_cast<std::size_t>(cell.offset - entry.base);
      out_->records.push_back({std::move(cell), told_of(fate), entry.appended, n < headers.size() ? headers[n] : std::string(),
                               !fate ? Acks::all : acks_asked(world_, *fate), entry.batch->id, static_cast<std::int64_t>(n)});
      mark_oddity(out_->records.back(), fate);
    }
    return known->second;
  }

  void mark_oddity(RecordView& record, const std::optional<BatchFate>& fate) const {
    if (!fate) return;
    record.is_reordered = fate->late;
    if (fate->copies < 2) return;
    const Offset offset = record.cell.offset;
    for (const OddRun& run : world_.ledger.odd_runs())
      if (run.kind == OddRun::Kind::twice && run.tp == partition_.tp && run.producer == fate->producer && offset >= run.first &&
          offset < run.first + run.count && world_.ledger.holds(run))
        record.duplicate_of = run.other + (offset - run.first);
  }

  /// What the leader knows of who holds what.
  void add_shares() {
    const Broker* leader = world_.broker(partition_.now().leader);
    if (leader == nullptr) return;
    for (const auto& [key, p] : leader->shares.partitions) {
      if (key.second != partition_.tp || p.step != share::Partition::Step::active) continue;
      ShareGroupView v{key.first, p.start, p.next, share::limits_of(world_, *leader, key.first).deliveries, {}, share::letters_topic(world_, key.first)};
      // A folded axis shows the whole log. The lock limit keeps the runs few.
      const bool whole = !ranges_.empty();
      const Offset first = whole ? p.start : std::max(p.start, out_->from), end = whole ? p.next : std::min(p.next, until());
      for (Offset o = first; o < end;) {
        auto it = p.runs.upper_bound(o);
        const Offset next = it == p.runs.end() ? end : std::min(end, it->first);
        const share::Run* run = it == p.runs.begin() || std::prev(it)->second.last < o ? nullptr : &std::prev(it)->second;
        const Offset last = run == nullptr ? next + -1 : std::min(run->last, end + -1);
        add_run(v.runs, shared_run(o, last, run));
        o = last + 1;
      }
      out_->shares.push_back(std::move(v));
    }
  }

  /// How often it was given out is of no interest where it is done.
  static void add_run(std::vector<SharedRun>& runs, SharedRun next) {
    if (next.state == Shared::acknowledged || next.state == Shared::archived) next.deliveries = 0;
    if (!runs.empty()) {
      SharedRun& before = runs.back();
      SharedRun joined = next;
      joined.first = before.first;
      joined.until = std::min(before.until, next.until);
      if (before.state == next.state && before.deliveries == next.deliveries && before.member == next.member) return void(before = joined);
    }
    runs.push_back(std::move(next));
  }

  SharedRun shared_run(Offset first, Offset last, const share::Run* run) const {
    SharedRun out{first, last, Shared::available, 0, {}, kNever};
    if (run == nullptr) return out;  // its leader knows it from before, and nobody was given it since
    out.deliveries = run->deliveries;
    switch (run->state) {
      case share::RecordState::available: break;
      case share::RecordState::acquired: out.state = Shared::held; break;
      case share::RecordState::acknowledged: out.state = Shared::acknowledged; break;
      case share::RecordState::archiving: out.state = Shared::archiving; break;
      case share::RecordState::archived: out.state = Shared::archived; break;
    }
    if (out.state != Shared::held) return out;
    out.member = name_of_member(run->member);
    out.until = run->until;
    return out;
  }

  /// Clients are known by their names; a real one's member id says nothing.
  std::string name_of_member(const std::string& id) const {
    for (const Broker& b : world_.brokers)
      for (const auto& [name, group] : b.groups.groups)
        if (group.type == coordinator::GroupType::share)
          for (const coordinator::Member& m : group.members)
            if (m.id == id) return m.client;
    return id;
  }

  void add_only(const PartitionLog& log, std::size_t own, CloseReplica& r) {
    Offset shared{-1};
    for (std::size_t i = 0; i < logs_.size(); ++i)
      if (i != own && logs_[i] != nullptr) shared = std::max(shared, std::min(diverges_at(log, *logs_[i]), disk_ends_[i]));
    if (disk_ends_[own] < log.end()) r.erased_from = disk_ends_[own];
    if (std::max(shared, disk_ends_[own]) < log.end()) {
      r.gone_from = std::max(shared, disk_ends_[own]);
      for (const RecordSum& sum : sums_from(log, r.gone_from)) r.acked_gone += sum.told == Told::acked ? sum.records : 0;
    }
    if (shared.v < 0 || std::max(shared, log.start()) >= log.end()) return;
    r.only_from = std::max(shared, log.start());
    r.only = sums_from(log, r.only_from);
  }

  /// Empty if the batches are too many.
  std::vector<RecordSum> sums_from(const PartitionLog& log, Offset from) const {
    std::vector<RecordSum> sums;
    std::size_t batches = 0;
    const bool whole = log.visit_from(from, [&](const LogEntry& entry) {
      if (++batches > kSummedMax) return false;
      const std::optional<BatchFate> fate = world_.ledger.find(entry.batch->id);
      sum_up(sums, {!fate ? Acks::all : acks_asked(world_, *fate), told_of(fate), fate && fate->copies > 0,
                    entry.end() - std::max(entry.base, from)});
      return true;
    });
    return whole ? sums : std::vector<RecordSum>();
  }

  /// An act from outside ends it; what a follower cuts off after that brings it back.
  void find_left_out() {
    const LeftOut* left = world_.ledger.left_out(partition_.tp);
    if (left == nullptr) return;
    const Event* cut = nullptr;
    const Event* why = world_.event(left->why);
    bool told = false;
    if (why == nullptr) return;
    for (std::int64_t seq = world_.first_event + static_cast<std::int64_t>(world_.events.size()) - 1; seq >= left->why.v && !told; --seq) {
      const Event* e = world_.event(EventSeq{seq});
      if (e == nullptr) break;
      told = e == why;
      // An election that somebody asked for is told by several events of one instant.
      if (!told && e->outside && e->kind != EventKind::connection && e->time > why->time) break;
      if (cut == nullptr && e->kind == EventKind::truncated && e->partition == partition_.tp) cut = e;
    }
    if (!told && cut == nullptr) return;
    out_->left_out = view_of(*left, *why);
    if (cut != nullptr && cut != why) {
      out_->left_out->cut = cut->broker;
      out_->left_out->cut_at = cut->time;
    }
  }

  LeftOutView view_of(const LeftOut& left, const Event& why) const {
    LeftOutView v;
    v.at = why.time;
    v.unclean = why.kind == EventKind::leader_unclean;
    v.leader = partition_.last_leader;
    if (const auto* election = why.knows<fact::Election>()) {
      v.leader = election->to;
      v.before = election->from;
    }
    v.first = left.parts.front().first;
    v.end = left.parts.back().first + left.parts.back().count;
    for (std::size_t i = 0; i < left.parts.size(); ++i) {
      const LeftOut::Part& part = left.parts[i];
      v.records += part.count;
      const std::optional<BatchFate> fate = i < kSummedMax ? world_.ledger.find(part.batch) : std::nullopt;
      if (fate) sum_up(v.sums, {acks_asked(world_, *fate), told_of(fate), fate->copies > 0, part.count});
    }
    if (left.parts.size() > kSummedMax) v.sums.clear();
    return v;
  }

  void fill_seen(LeftOutView& v) const {
    const auto most = static_cast<std::size_t>(out_->places);
    for (const LeftOut::Part& part : world_.ledger.left_out(partition_.tp)->parts) {
      if (v.seen.size() >= most) break;
      const std::optional<BatchFate> fate = world_.ledger.find(part.batch);
      if (!fate) continue;
      for (std::int32_t i = 0; i < part.count && v.seen.size() < most; ++i)
        v.seen.push_back({part.first + i, fate->producer, acks_asked(world_, *fate), told_of(fate), fate->copies > 0});
    }
  }

  const World& world_;
  const Slot slot_;
  const Partition& partition_;
  const std::vector<std::pair<Offset, Offset>>& ranges_;
  std::shared_ptr<RecordsView> out_;
  std::vector<const PartitionLog*> logs_;  // in the order of Replicas; null: not made yet
  std::vector<Offset> disk_ends_;          // Where each of them ends on its disk.
  std::map<std::pair<Offset, LeaderEpoch>, std::int32_t> places_;
};

}  // namespace

std::shared_ptr<const RecordsView> records_picture(const World& world, const RecordsWanted& wanted) {
  const Slot slot = world.meta.live_slot_of(wanted.partition);
  return slot.v < 0 ? nullptr : Picture(world, slot, wanted).make();
}

}  // namespace hw::api
