#include "core/cluster/model/share_partition.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace hw::share {
namespace {

using Runs = std::map<Offset, Run>;

bool is_over(const Run& r) { return r.writing == 0 && (r.state == RecordState::acknowledged || r.state == RecordState::archived); }
bool is_free(const Run& r) { return r.writing == 0 && r.state == RecordState::available; }
bool is_held(const Run& r) { return r.writing == 0 && r.state == RecordState::acquired; }
bool is_alike(const Run& a, const Run& b) {
  return a.batch_first == b.batch_first && a.batch_last == b.batch_last && a.state == b.state && a.deliveries == b.deliveries && a.member == b.member &&
      a.until == b.until && a.writing == b.writing && a.becomes == b.becomes;
}

/// The run that holds the offset; the end where none does.
Runs::iterator run_at(Runs& runs, Offset o) {
  auto it = runs.upper_bound(o);
  if (it == runs.begin()) return runs.end();
  --it;
  return it->second.last >= o ? it : runs.end();
}

/// Makes a run begin at that offset, if one holds it.
void split(Runs& runs, Offset at) {
  const auto it = run_at(runs, at);
  if (it == runs.end() || it->first == at) return;
  Run rest = it->second;
  it->second.last = at + -1;
  runs.emplace(at, std::move(rest));
}

/// Calls f(first, run) for the runs between the two, cut to them.
template <class F>
void each_within(Runs& runs, Offset first, Offset last, F f) {
  if (last < first) return;
  split(runs, first);
  split(runs, last + 1);
  for (auto it = runs.lower_bound(first); it != runs.end() && it->first <= last; ++it) f(it->first, it->second);
}

void join_neighbours(Runs& runs) {
  for (auto it = runs.begin(); it != runs.end();) {
    const auto next = std::next(it);
    if (next == runs.end()) return;
    if (it->second.last + 1 == next->first && is_alike(it->second, next->second)) {
      it->second.last = next->second.last;
      runs.erase(next);
    } else {
      it = next;
    }
  }
}

/// Who was given it too often gets it no more.
RecordState released(const Run& r, const Limits& limits) { return r.deliveries >= limits.deliveries ? RecordState::archived : RecordState::available; }

void let_go(Run& r, RecordState state) {
  r.state = r.becomes = state;
  r.writing = 0;
  r.member.clear();
  r.until = kNever;
}

void move_start(Partition& p) {
  while (!p.runs.empty() && p.runs.begin()->first <= p.start && is_over(p.runs.begin()->second)) {
    p.start = p.runs.begin()->second.last + 1;
    p.runs.erase(p.runs.begin());
  }
}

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

Refused not_found(const Partition& p, const Answers& a) {
  const auto within = [&] { return a.first < p.start && a.last >= p.start; };
  auto it = p.runs.upper_bound(a.last);
  const bool any_before = !p.runs.empty() && p.runs.begin()->first <= a.first;
  if (it == p.runs.begin() || (!any_before && !within()))
    return {ErrorCode::INVALID_RECORD_STATE, "Batch record not found. The request batch offsets are not found in the cache."};
  --it;
  if (it->second.last < a.first) return {ErrorCode::INVALID_REQUEST, "Batch record not found. The first offset in request is past acquired records."};
  if (it->second.last < a.last) return {ErrorCode::INVALID_REQUEST, "Batch record not found. The last offset in request is past acquired records."};
  return {};
}

/// Why these are not the member's to answer for.
Refused not_its_own(const Run& r, const std::string& member, bool whole) {
  if (!is_held(r))
    return {ErrorCode::INVALID_RECORD_STATE, whole ? "The batch cannot be acknowledged. The batch is not in the acquired state."
                                                   : "The offset cannot be acknowledged. The offset is not acquired."};
  if (r.member != member) return {ErrorCode::INVALID_RECORD_STATE, whole ? "Member is not the owner of batch record" : "Member is not the owner of offset"};
  return {};
}

RecordState becomes(const Run& r, const Limits& limits, Answer answer) {
  if (answer == Answer::accept) return RecordState::acknowledged;
  return answer == Answer::release ? released(r, limits) : RecordState::archived;
}

bool are_types(const std::vector<std::int8_t>& types) {
  return !types.empty() && std::all_of(types.begin(), types.end(), [](std::int8_t t) { return t >= 0 && t <= static_cast<std::int8_t>(Answer::renew); });
}

class Answering {
 public:
  Answering(Partition& p, const Limits& limits, const std::string& member, std::int64_t write, Time now, std::vector<StateBatch>& to_write)
      : p_(p), limits_(limits), member_(member), write_(write), until_(now + limits.lock), to_write_(to_write) {}

  Refused take(const Answers& a) {
    if (!are_types(a.types)) return {ErrorCode::INVALID_REQUEST, fmt::format("Invalid acknowledge type: [{}]", fmt::join(a.types, ", "))};
    if (a.last < p_.start) return {};
    if (Refused bad = not_found(p_, a); bad.error != ErrorCode::NONE) return bad;
    // One answer for all, or neighbours with the same one.
    for (Offset o = a.first; o <= a.last;) {
      const std::int8_t type = type_of(a, o);
      Offset last = a.types.size() == 1 ? a.last : o;
      while (last < a.last && type_of(a, last + 1) == type) last = last + 1;
      if (Refused bad = take(std::max(o, p_.start), last, static_cast<Answer>(type)); bad.error != ErrorCode::NONE) return bad;
      o = last + 1;
    }
    return {};
  }

 private:
  static std::int8_t type_of(const Answers& a, Offset o) {
    const auto place = static_cast<std::size_t>(a.types.size() == 1 ? 0 : o - a.first);
    return place < a.types.size() ? a.types[place] : a.types.back();
  }

  Refused take(Offset first, Offset last, Answer answer) {
    Refused out;
    for (auto it = p_.runs.begin(); it != p_.runs.end() && out.error == ErrorCode::NONE; ++it)
      if (it->second.last >= first && it->first <= last)
        out = not_its_own(it->second, member_, it->first == it->second.batch_first && it->second.last == it->second.batch_last && it->first >= first && it->second.last <= last);
    if (out.error != ErrorCode::NONE) return out;
    each_within(p_.runs, first, last, [&](Offset from, Run& r) {
      if (answer == Answer::renew) {
        r.until = until_;
        return;
      }
      r.writing = write_;
      r.becomes = becomes(r, limits_, answer);
      to_write_.push_back({from, r.last, r.becomes, r.deliveries});
    });
    return out;
  }

  Partition& p_;
  const Limits& limits_;
  const std::string& member_;
  const std::int64_t write_;
  const Time until_;
  std::vector<StateBatch>& to_write_;
};

}  // namespace

void open(Partition& p, const Kept& kept) {
  p.step = Partition::Step::active;
  p.state_epoch = kept.state_epoch;
  p.start = p.next = kept.start;
  p.runs.clear();
  for (const StateBatch& b : kept.batches) {
    Run r{b.last, b.first, b.last};
    r.deliveries = b.deliveries;
    let_go(r, b.state);
    p.runs.emplace(b.first, std::move(r));
    p.next = std::max(p.next, b.last + 1);
  }
  move_start(p);
}

Offset first_available(const Partition& p) {
  Offset o = p.start;
  for (const auto& [first, run] : p.runs) {
    if (first > o) return o;
    if (is_free(run)) return std::max(first, p.start);
    o = std::max(o, run.last + 1);
  }
  return o;
}

bool has_room(const Partition& p, const Limits& limits) { return first_available(p) != p.next || p.next - p.start < limits.locks; }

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

Refused answer(Partition& p, const Limits& limits, const std::string& member, const std::vector<Answers>& answers, std::int64_t write, Time now,
               std::vector<StateBatch>& to_write) {
  const Runs before = p.runs;
  Answering answering(p, limits, member, write, now, to_write);
  for (const Answers& a : answers)
    if (Refused bad = answering.take(a); bad.error != ErrorCode::NONE) {
      p.runs = before;
      to_write.clear();
      return bad;
    }
  return {};
}

std::vector<StateBatch> release(Partition& p, const Limits& limits, const std::string& member, std::int64_t write) {
  std::vector<StateBatch> out;
  for (auto& [first, run] : p.runs) {
    if (!is_held(run) || run.member != member) continue;
    run.writing = write;
    run.becomes = released(run, limits);
    out.push_back({first, run.last, run.becomes, run.deliveries});
  }
  return out;
}

void settle(Partition& p, const Limits& limits, std::int64_t write, bool written, Time now) {
  for (auto& [first, run] : p.runs) {
    if (run.writing != write) continue;
    run.writing = 0;
    if (written) let_go(run, run.becomes);
    else if (run.until <= now) let_go(run, released(run, limits));
    else run.becomes = run.state;
  }
  join_neighbours(p.runs);
  move_start(p);
}

std::vector<StateBatch> end_locks(Partition& p, const Limits& limits, Time now) {
  std::vector<StateBatch> out;
  for (auto& [first, run] : p.runs) {
    if (!is_held(run) || run.until > now) continue;
    let_go(run, released(run, limits));
    out.push_back({first, run.last, run.state, run.deliveries});
  }
  join_neighbours(p.runs);
  move_start(p);
  return out;
}

Time next_lock_end(const Partition& p) {
  Time out = kNever;
  for (const auto& [first, run] : p.runs)
    if (is_held(run)) out = std::min(out, run.until);
  return out;
}

void follow_log_start(Partition& p, Offset log_start) {
  if (log_start <= p.start) return;
  split(p.runs, log_start);
  p.runs.erase(p.runs.begin(), p.runs.lower_bound(log_start));
  p.start = log_start;
  p.next = std::max(p.next, log_start);
  move_start(p);
}

std::int32_t completed(const Partition& p) {
  std::int64_t out = 0;
  // What is being written counts as done already: it is told with the same write.
  const auto done = [](RecordState s) { return s == RecordState::acknowledged || s == RecordState::archived; };
  for (const auto& [first, run] : p.runs)
    if (done(run.writing != 0 ? run.becomes : run.state)) out += run.last - first + 1;
  return static_cast<std::int32_t>(out);
}

std::int64_t held_by(const Partition& p, const std::string& member) {
  std::int64_t out = 0;
  for (const auto& [first, run] : p.runs)
    if (run.state == RecordState::acquired && run.member == member) out += run.last - first + 1;
  return out;
}

void combine(Kept& kept, const Kept& update) {
  Runs runs;
  const auto put = [&](const StateBatch& b) {
    Run r{b.last, b.first, b.last};
    r.deliveries = b.deliveries;
    let_go(r, b.state);
    r.batch_first = r.batch_last = Offset{};  // so that neighbours may be joined
    split(runs, b.first);
    split(runs, b.last + 1);
    runs.erase(runs.lower_bound(b.first), runs.upper_bound(b.last));
    runs.emplace(b.first, std::move(r));
  };
  for (const StateBatch& b : kept.batches) put(b);
  for (const StateBatch& b : update.batches) put(b);
  if (update.start.v >= 0) kept.start = update.start;
  if (update.complete >= 0) kept.complete = update.complete;
  kept.leader_epoch = std::max(kept.leader_epoch, update.leader_epoch);
  split(runs, kept.start);
  runs.erase(runs.begin(), runs.lower_bound(kept.start));
  join_neighbours(runs);
  kept.batches.clear();
  for (const auto& [first, run] : runs) kept.batches.push_back({first, run.last, run.state, run.deliveries});
}

}  // namespace hw::share
