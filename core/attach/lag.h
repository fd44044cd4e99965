// Computes consumer lag from committed offsets and high watermarks. Values; any thread.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "core/attach/asked.h"

namespace hw::attach {

struct HighWatermark {
  Offset offset{-1};     // The last one that a leader returned, or -1.
  bool current = false;  // False if the partition may have grown unnoticed since.
};
using HighWatermarkOf = std::function<HighWatermark(const std::string& topic, std::int32_t partition)>;

/// Appends the group and its members to `numbers`. Lag is known only if every partition has a current high watermark, and a
/// committed offset unless it is empty. Otherwise it is a lower bound. `current` is false if the coordinator no longer responds.
void add_group_with_lag(const GroupTold& group, bool current, const HighWatermarkOf& high_watermark_of, const Course& course,
                        Numbers& numbers);

}  // namespace hw::attach
