// A cluster that goes its own way, beside the one that is shown: from a state on, with inputs at their moments, up to a moment or until
// somebody has seen enough. In slices, so that whoever runs it can do other things in between. Every "what would happen" runs on one. A
// value; one thread at a time.
#pragma once

#include <cstdint>
#include <functional>
#include <utility>
#include <vector>

#include "core/history/timeline.h"

namespace hw::history {

/// A copy that nobody looks at: nothing is checked after each event, and no packets are kept for pictures.
Cluster unwatched(Cluster cluster);

class Course {
 public:
  /// `inputs`: rising by time, each given when all that is due before and at its moment was run. `until`: kNever where somebody else says
  /// when it is over.
  Course(Cluster start, std::vector<Entry> inputs, Time until);

  /// Looks on after each event, and says whether that is enough.
  using Look = std::function<bool(Cluster&)>;
  /// Runs on for at most so many events, and takes off what it ran. True: it has come to its end, and is not to be called again before
  /// go_on_to().
  /// `took` is called at the start, and after each input.
  bool work(std::int64_t& events, const Look& enough = {}, const std::function<void(const Cluster&)>& took = {});
  /// Its end is a later one.
  void go_on_to(Time until) { until_ = until; }

  const Cluster& cluster() const { return cluster_; }
  /// The end of this course.
  Cluster take() && { return std::move(cluster_); }
  /// What was carried out so far, and where the cluster stood then.
  const std::vector<Entry>& taken() const { return taken_; }
  /// Commands may be refused where things went another way: a broker that is no leader, a topic that is not there.
  std::size_t refused() const { return next_ - taken_.size(); }

 private:
  Cluster cluster_;
  std::vector<Entry> inputs_;
  Time until_;
  std::size_t next_ = 0;
  std::vector<Entry> taken_;
};

/// Brings `cluster`, which stands where the way begins, to its end; or not so far, once stop() says so. Where it stands then.
Place follow(Cluster& cluster, Way way, const std::function<bool()>& stop);

}  // namespace hw::history
