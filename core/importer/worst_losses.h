// Finds the brokers, or pairs of brokers, whose loss does most harm. One thread at a time.
#pragma once

#include <cstddef>
#include <functional>
#include <vector>

#include "core/importer/lose.h"

namespace hw::importer {

struct LossSearch {
  /// The number of brokers that fail together: 1 or 2.
  std::size_t at_once = 1;
  std::size_t checked = 0;
  /// How many of the checked losses are failures, as Loss::is_failure defines them.
  std::size_t failing = 0;
  /// How many of the others would fail with some placement of a topic whose replicas are not listed.
  std::size_t unknown = 0;
  std::size_t simulated = 0;
};

/// Called before the first simulation and after each, with the number that are done.
using LossProgress = std::function<void(const LossSearch&, std::size_t)>;

/// Ranks every combination of running brokers by Kafka's election rules, which takes one pass over the partitions. Then it
/// simulates the worst `most` and appends them to `losses`, worst first. Simulating all 4,950 pairs of 100 brokers would take many
/// minutes.
LossSearch find_worst_losses(Cluster& cluster, std::size_t at_once, std::size_t most, std::vector<Loss>& losses,
                             const LossProgress& progress = {}, const std::vector<UnplacedTopic>& unplaced = {});

}  // namespace hw::importer
