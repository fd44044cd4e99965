// The wires of the matrix: from a producer to the brokers that it takes for the leaders, from leaders to followers, and from
// brokers to a consumer. Pure.
#pragma once

#include <cstdint>
#include <vector>

#include "core/api/snapshot.h"
#include "ui/shared/selection.h"

namespace hw::ui::canvas {

struct Scene;

struct Wire {
  /// Records wait on a `waiting` wire. A `broken` one leads to a broker that cannot be reached, or that no longer leads.
  enum class State : std::uint8_t { open, waiting, broken };

  /// Records travel in this direction. The broker is -1 if a client knows no leader.
  NodeId from;
  NodeId to;
  TopicPartition partition;
  State state = State::open;
  bool selected = false;
  /// The partition of an earlier request on the same connection, behind which this one waits.
  TopicPartition behind;
  /// The producer's records that are drawn as its queue.
  std::int64_t queued = 0;
};

/// Of several producers or consumers, only one has wires: the selected one, or else the first that runs.
std::vector<Wire> wiresOf(const Scene& scene, const Selection& selection);

/// The step of the one record that is followed, or null.
const api::Caption* followedRecord(const api::Snapshot& snapshot);

}  // namespace hw::ui::canvas
