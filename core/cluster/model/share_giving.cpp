// Which records a member gets (SharePartition.acquire of Kafka 4.4); declared in share_partition.h.
#include <algorithm>
#include <utility>

#include "core/cluster/model/share_partition.h"
#include "core/cluster/model/share_runs.h"

namespace hw::share {
namespace {

/// What compaction took of a log is nobody's any more.
void pass_over(Partition& p, Offset from, Offset to) {
  if (p.runs.empty()) {
    p.start = p.next = std::max(p.start, to);
    return;
  }
  for (Offset o = from; o < to;) {
    const auto it = run_at(p.runs, o);
    if (it == p.runs.end()) {
      const auto next = p.runs.lower_bound(o);
      const Offset last = std::min(to, next == p.runs.end() ? to : next->first) + -1;
      Run r{last, o, last};
      let_go(r, RecordState::archived);
      p.runs.emplace(o, std::move(r));
      o = last + 1;
    } else {
      const Offset last = std::min(it->second.last, to + -1);
      each_within(p.runs, o, last, [](Offset, Run& r) {
        if (is_free(r)) let_go(r, RecordState::archived);
      });
      o = last + 1;
    }
  }
  p.next = std::max(p.next, to);
  move_start(p);
}

/// One look for records for a member.
class Giving {
 public:
  Giving(Partition& p, const Limits& limits, const Taker& taker, std::span<const LogEntry> batches, Time now)
      : p_(p), limits_(limits), taker_(taker), batches_(batches), until_(now + limits.lock) {}

  std::vector<Acquired> go(Offset first, Offset last, std::int64_t most) {
    first_ = first;
    last_ = last;
    most_ = most;
    for (Offset o = first; o <= last && count_ < most_ && !stops_;) {
      const auto it = run_at(p_.runs, o);
      o = it == p_.runs.end() ? give_new(o) : give_known(it->second.batch_first);
    }
    return std::move(out_);
  }

 private:
  void hold(Run& r) {
    r.state = r.becomes = RecordState::acquired;
    ++r.deliveries;
    r.member = taker_.member;
    r.until = until_;
  }
  void note(Offset first, Offset last, std::int16_t deliveries, bool joins) {
    count_ += last - first + 1;
    if (joins && !out_.empty() && out_.back().last + 1 == first && out_.back().deliveries == deliveries) out_.back().last = last;
    else out_.push_back({first, last, deliveries});
  }

  /// Whole batches of the log, as many as come to what is asked for; together they are one batch here, or several of the size that is best for
  /// the member.
  Offset give_new(Offset from) {
    const auto next = p_.runs.lower_bound(from);
    Offset last = next == p_.runs.end() ? last_ : std::min(last_, next->first + -1);
    const std::int64_t left = most_ - count_;
    const Offset wanted = from + (left - 1);
    if (wanted < last) {
      const auto holds = std::find_if(batches_.begin(), batches_.end(), [&](const LogEntry& e) { return e.end() > wanted; });
      last = std::min(last, holds != batches_.end() && holds->base <= wanted ? holds->end() + -1 : wanted);
    }
    if (taker_.record_limit) {
      add_new(from, last, std::min(last, wanted));
    } else {
      Offset begin = from;
      for (const LogEntry& e : batches_)
        if (e.base > begin && e.base <= last && e.base - begin >= taker_.batch_size) {
          add_new(begin, e.base + -1, e.base + -1);
          begin = e.base;
        }
      add_new(begin, last, last);
    }
    p_.next = std::max(p_.next, last + 1);
    return last + 1;
  }
  void add_new(Offset first, Offset last, Offset given) {
    Run r{last, first, last};
    let_go(r, RecordState::available);
    if (given < last) p_.runs.emplace(given + 1, r);
    r.last = given;
    hold(r);
    p_.runs.emplace(first, std::move(r));
    note(first, given, 1, false);
  }

  /// Of records that were acquired together before.
  Offset give_known(Offset batch) {
    std::vector<Offset> free;  // runs of that batch
    Offset last = batch, batch_last = batch;
    std::size_t runs = 0;
    std::int32_t most_deliveries = -1;
    for (auto it = run_at(p_.runs, std::max(batch, p_.runs.begin()->first)); it != p_.runs.end() && it->second.batch_first == batch; ++it) {
      last = it->second.last;
      batch_last = it->second.batch_last;
      ++runs;
      if (!is_free(it->second) || it->second.last < first_ || it->first > last_) continue;
      free.push_back(it->first);
      most_deliveries = std::max<std::int32_t>(most_deliveries, it->second.deliveries);
    }
    if (free.empty()) return last + 1;
    const std::int32_t often = std::max(2, (limits_.deliveries + 1) / 2);
    const bool fewer = most_deliveries >= often;
    if (fewer && count_ > 0) {
      stops_ = true;
      return last + 1;
    }
    const bool whole = runs == 1 && !fewer && batch >= first_ && last <= last_ && (!taker_.record_limit || last - batch < most_ - count_);
    if (whole) {
      Run& r = p_.runs.at(free.front());
      hold(r);
      note(free.front(), r.last, r.deliveries, false);
    } else {
      const std::int64_t before = count_;
      give_some(free, batch_last - batch + 1, often);
      stops_ = fewer && count_ > before;
    }
    return last + 1;
  }

  /// Records that failed several times go in ever smaller numbers, so that one bad one does not take the others with it.
  void give_some(const std::vector<Offset>& free, std::int64_t size, std::int32_t often) {
    std::int64_t taken = 0, most = -1;
    const std::size_t begun = out_.size();
    for (const Offset at : free) {
      const Offset first = std::max(at, first_), last = std::min(p_.runs.at(at).last, last_);
      const std::int32_t deliveries = p_.runs.at(at).deliveries;
      const bool alone = limits_.deliveries > 2 && deliveries == limits_.deliveries - 1;
      if (alone && taken > 0) return;
      if (deliveries >= often && most < 0) most = std::max<std::int64_t>(1, size >> (deliveries - often + 1));
      std::int64_t n = alone ? 1 : last - first + 1;
      if (most >= 0) n = std::min(n, most - taken);
      if (taker_.record_limit) n = std::min(n, most_ - count_);
      if (n <= 0) return;
      each_within(p_.runs, first, first + (n - 1), [&](Offset from, Run& r) {
        hold(r);
        note(from, r.last, r.deliveries, out_.size() > begun);
      });
      taken += n;
      if (alone || n < last - first + 1) return;
    }
  }

  Partition& p_;
  const Limits& limits_;
  const Taker& taker_;
  const std::span<const LogEntry> batches_;
  const Time until_;
  Offset first_, last_;
  std::int64_t most_ = 0, count_ = 0;
  bool stops_ = false;
  std::vector<Acquired> out_;
};

}  // namespace

std::vector<Acquired> acquire(Partition& p, const Limits& limits, const Taker& taker, Offset from, std::span<const LogEntry> batches, Time now) {
  if (batches.empty() || taker.max_records <= 0 || batches.back().end() <= p.start) return {};
  if (batches.front().base > from) pass_over(p, from, batches.front().base);
  const Offset first = std::max(batches.front().base, p.start);
  Offset last = batches.back().end() + -1;
  std::int64_t most = std::min(taker.max_records, limits.locks - (p.next - p.start));
  if (most <= 0) {
    // No new ones; what others gave back may go on.
    if (from >= p.next) return {};
    most = std::min(taker.max_records, p.next - from);
    last = std::min(last, p.next + -1);
  }
  std::vector<Acquired> out = Giving(p, limits, taker, batches, now).go(first, last, most);
  join_neighbours(p.runs);
  return out;
}

void withhold(Partition& p, Offset first, Offset last, std::vector<Acquired>& acquired) {
  std::vector<Acquired> out;
  for (const Acquired& a : acquired) {
    if (a.last < first || a.first > last) {
      out.push_back(a);
      continue;
    }
    each_within(p.runs, std::max(a.first, first), std::min(a.last, last), [](Offset, Run& r) { let_go(r, RecordState::archived); });
    if (a.first < first) out.push_back({a.first, first + -1, a.deliveries});
    if (a.last > last) out.push_back({last + 1, a.last, a.deliveries});
  }
  acquired = std::move(out);
  move_start(p);
}

}  // namespace hw::share
