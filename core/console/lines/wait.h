// What a line waits for after it has taken effect: a span of time, a cluster that has settled, so many events, records that are
// acknowledged. Whoever runs the cluster asks how far, and whether that is enough: `play` does so at once, the window in slices or by the
// clock, and all come to the same state. A value.
#pragma once

#include <functional>
#include <optional>

#include "core/cluster/top/cluster.h"
#include "core/console/lines/answer.h"

namespace hw::scenario {

class Wait {
 public:
  /// Of an Advance, Settle or Step that begins now.
  Wait(Command command, const Cluster& cluster);
  /// Of a Produce whose records are on their way.
  Wait(Command command, ProducerIndex client);
  /// Of a terminal line. It ends at the first event at which the condition holds, or exactly at that time.
  explicit Wait(std::function<bool(const World&)> is_over) : command_(cmd::Terminal{}), is_over_(std::move(is_over)) {}
  explicit Wait(Time until) : command_(cmd::Advance{}), until_(until) {}

  const Command& command() const { return command_; }
  /// The answer, once the cluster has come to where the line is done.
  std::optional<Answer> over(const Cluster& cluster) const;
  /// Up to when the cluster may run before it is asked again; nothing: one moment at which something is due. The same until it ran(), in however many slices.
  std::optional<Time> stretch(Time now);
  /// It has run so far, or that moment.
  void ran();

 private:
  Command command_;
  std::optional<ProducerIndex> client_;
  std::function<bool(const World&)> is_over_;
  Time until_;
  Duration between_looks_;
  std::optional<Time> stretch_;
  std::int64_t steps_ = 0;   // of the cluster, when it has run the events that were wanted
  bool ran_ = false;         // also a span of nothing runs what is due at its moment
};

}  // namespace hw::scenario
