// The marks that a canvas draws for the differences between two branches. GUI thread.
#pragma once

#include "core/explain/branch_differences.h"
#include "ui/shared/selection.h"

namespace hw::ui::canvas {

using explain::at, explain::other, explain::Side;
using explain::BrokerDifference, explain::Comparer, explain::Differences, explain::PartitionDifference, explain::ReplicaDifference;
namespace differs = explain::differs;

/// What one canvas marks.
struct Compared {
  std::shared_ptr<const Differences> all;  // null: nothing is compared
  Side side = Side::here;                  // this canvas shows it
  const PartitionDifference* of(TopicPartition id) const { return all ? all->of(side, id) : nullptr; }
};

/// The same thing on the other side; kind none where there is no such thing.
Selection onOtherSide(const Selection& of, const api::Snapshot& side, const api::Snapshot& other);

}  // namespace hw::ui::canvas
