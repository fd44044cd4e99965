// Decides which share of the feed may have been written at a given time. A value.
#pragma once

#include <optional>
#include <vector>

#include "core/base/types.h"

namespace hw::verify {

class FeedPace {
 public:
  /// Call it at each poll once the consumer is ready. The share never falls.
  void update(Time now, bool has_new_commit);
  double share() const { return share_; }

  /// Releases this part of the records that are still held back.
  void release(double part) { share_ = part + (1 - part) * share_; }
  /// Slows the feed until the rhythm of the commits is known, and then writes a burst that ends with the next commit.
  void aim_at_commit(Time now);
  /// Absent until the burst has begun. A commit beyond this share of the feed comes while records of the burst are waiting.
  std::optional<double> share_before_commit() const;

 private:
  /// A steady rise to the share `to`.
  struct Ramp {
    Time start;
    Duration length;
    double from = 0, to = 0;

    double at(Time now) const;
  };

  std::optional<Ramp> burst_due(Time now) const;

  double share_ = 0;
  std::optional<Ramp> steady_, trickle_, burst_;
  /// The last two.
  std::vector<Time> commits_;
};

}  // namespace hw::verify
