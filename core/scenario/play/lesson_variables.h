// Fits a lesson to a partition of a running cluster. resources/failures/README.md lists the variables.
#pragma once

#include <string>
#include <string_view>

#include "core/api/snapshot.h"
#include "core/base/result.h"

namespace hw::scenario {

/// It fails if the partition lacks a leader or a running follower.
Result<std::string> with_lesson_variables(std::string_view text, const api::Snapshot& snapshot, TopicPartition id);

}  // namespace hw::scenario
