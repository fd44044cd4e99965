// The replica fetchers of a broker. In a large cluster it has hundreds, which start in no order.
#pragma once

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

#include "core/base/types.h"

namespace hw {

/// Fetches from one leader, for all partitions that broker leads (kafka.server.ReplicaFetcherThread, one a leader).
struct Fetcher {
  BrokerId leader;
  std::vector<Slot> slots;  // rising
  std::int64_t asked = 0;   // requests so far
  std::int64_t corr = 0;    // of the request on its way; 0: none
  Time sent;
  Time news{INT64_MIN / 2};     // when an answer came that had something to tell
  Time resting_since = kNever;  // when a request came to its leader after which nothing happens (core/cluster/replica/idle.h)
  Time wake = kNever;           // a wake-up is scheduled for then; kNever: none
  bool watched = false;         // a timeout check is scheduled
};

class Fetchers {
 public:
  /// Null if there is none for that leader.
  const Fetcher* find(BrokerId leader) const {
    const auto at = first_from(leader);
    return at != by_leader_.end() && at->leader == leader ? &all_[at->place] : nullptr;
  }
  Fetcher* find(BrokerId leader) { return const_cast<Fetcher*>(std::as_const(*this).find(leader)); }
  /// Its leader must have none yet.
  Fetcher& add(Fetcher fetcher) {
    by_leader_.insert(first_from(fetcher.leader), {fetcher.leader, static_cast<std::uint32_t>(all_.size())});
    return all_.emplace_back(std::move(fetcher));
  }
  /// They go by leader id, so that a run does not depend on the order in which the fetchers started. `visit` must add none.
  void for_each(auto visit) {
    for (const Entry& entry : by_leader_) visit(all_[entry.place]);
  }
  void for_each(auto visit) const {
    for (const Entry& entry : by_leader_) visit(all_[entry.place]);
  }
  std::size_t size() const { return all_.size(); }

 private:
  struct Entry {
    BrokerId leader;
    std::uint32_t place = 0;
  };
  std::vector<Entry>::const_iterator first_from(BrokerId leader) const {
    return std::partition_point(by_leader_.begin(), by_leader_.end(), [leader](const Entry& e) { return e.leader.v < leader.v; });
  }

  std::vector<Fetcher> all_;
  /// Only these small entries move when a fetcher starts.
  std::vector<Entry> by_leader_;
};

}  // namespace hw
