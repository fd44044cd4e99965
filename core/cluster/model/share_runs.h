// The runs of a share partition, cut and joined: what share_partition.cpp and share_giving.cpp share.
#pragma once

#include <iterator>
#include <map>
#include <utility>

#include "core/cluster/model/share_state.h"

namespace hw::share {

using Runs = std::map<Offset, Run>;

inline bool is_over(const Run& r) { return r.writing == 0 && (r.state == RecordState::acknowledged || r.state == RecordState::archived); }
inline bool is_free(const Run& r) { return r.writing == 0 && r.state == RecordState::available; }
inline bool is_held(const Run& r) { return r.writing == 0 && r.state == RecordState::acquired; }
inline bool is_alike(const Run& a, const Run& b) {
  return a.batch_first == b.batch_first && a.batch_last == b.batch_last && a.state == b.state && a.deliveries == b.deliveries && a.member == b.member &&
      a.until == b.until && a.writing == b.writing && a.becomes == b.becomes && a.rejected == b.rejected;
}

/// The run that holds the offset; the end where none does.
template <class Map>
auto run_at(Map& runs, Offset o) {
  auto it = runs.upper_bound(o);
  if (it == runs.begin()) return runs.end();
  --it;
  return it->second.last >= o ? it : runs.end();
}

/// Makes a run begin at that offset, if one holds it.
inline void split(Runs& runs, Offset at) {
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

inline void join_neighbours(Runs& runs) {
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

inline void let_go(Run& r, RecordState state) {
  r.state = r.becomes = state;
  r.writing = 0;
  r.member.clear();
  r.until = kNever;
}

inline void move_start(Partition& p) {
  while (!p.runs.empty() && p.runs.begin()->first <= p.start && is_over(p.runs.begin()->second)) {
    p.start = p.runs.begin()->second.last + 1;
    p.runs.erase(p.runs.begin());
  }
}

}  // namespace hw::share
