#include "core/cluster/model/share_partition.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/base/search.h"
#include "core/cluster/model/share_runs.h"

namespace hw::share {
namespace {

constexpr const char* kNoMember = "(none)";

RecordState given_up(const Limits& limits) { return limits.letters ? RecordState::archiving : RecordState::archived; }
/// Who was given it too often gets it no more.
RecordState released(const Run& r, const Limits& limits) { return r.deliveries >= limits.deliveries ? given_up(limits) : RecordState::available; }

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
  if (answer == Answer::reject) return given_up(limits);
  return answer == Answer::release ? released(r, limits) : RecordState::archived;
}

bool are_types(const std::vector<std::int8_t>& types) {
  return !types.empty() && all_of(types, [](std::int8_t t) { return t >= 0 && t <= static_cast<std::int8_t>(Answer::renew); });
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
      r.rejected = answer == Answer::reject && limits_.letters;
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
    // Only a client's own WriteShareGroupState stores this state. The records have no lock that could expire, so no member gets them.
    if (b.state == RecordState::acquired) r.member = kNoMember;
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
    run.rejected = run.rejected && written;
    if (written) let_go(run, run.becomes);
    else if (run.until <= now) let_go(run, released(run, {.deliveries = limits.deliveries}));  // Kafka forgets the letter here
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

std::vector<DeadRun> dead_among(const Partition& p, const Limits& limits, const std::vector<StateBatch>& batches) {
  std::vector<DeadRun> out;
  for (const StateBatch& b : batches) {
    const auto after = p.runs.upper_bound(b.last);
    if (b.state != RecordState::archiving || after == p.runs.begin()) continue;
    const Run& r = std::prev(after)->second;
    if (r.last < b.last || r.state != RecordState::archiving) continue;
    // A new leader is not told why, and guesses.
    out.push_back({b.first, b.last, b.deliveries, r.rejected || b.deliveries < limits.deliveries, b.first != r.batch_first || b.last != r.batch_last});
  }
  return out;
}

std::vector<StateBatch> archive(Partition& p, const DeadRun& dead, std::int64_t write) {
  std::vector<StateBatch> out;
  each_within(p.runs, dead.first, dead.last, [&](Offset first, Run& r) {
    if (r.state != RecordState::archiving) return;
    let_go(r, RecordState::archived);
    r.writing = write;
    out.push_back({first, r.last, r.state, r.deliveries});
  });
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
