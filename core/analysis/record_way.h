// The way of one record, from its producer to who may read it, as captions for the picture. Found on a copy of the cluster that runs ahead, so
// each step will be at its moment.
#pragma once

#include <memory>
#include <vector>

#include "core/api/future.h"
#include "core/cluster/top/cluster.h"

namespace hw::history {

class RecordWay {
 public:
  /// `producer` was just asked to send one record, and no time has passed since. That is the only record of a new producer
  /// (cmd::ProducerSend), or else the newest in its queue (cmd::ProducerQueue).
  RecordWay(const Cluster& start, ProducerIndex producer);
  /// Finds the steps from the moment of `cluster` on again, after an action. Returns how many earlier ones it has kept.
  std::size_t revise(const Cluster& cluster);
  /// They are sorted by time. The last one settles the record's fate, or is an endless wait.
  const std::vector<Caption>& steps() const { return steps_; }

 private:
  class Steps;
  /// What was known at the start, and at each step.
  std::vector<std::shared_ptr<const Steps>> states_;
  std::vector<Caption> steps_;
};

}  // namespace hw::history
