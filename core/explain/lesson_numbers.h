// The values of the placeholders in a lesson's texts (api::kLessonNumbers).
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/api/snapshot.h"

namespace hw::explain {

/// `subject` is the rest of the placeholder, such as "orders-0 2" or "web since pause". `at_pause` is the snapshot at the lesson's
/// latest pause, or null. The value of `wait` is in microseconds. There is none if the snapshots lack the subject.
std::optional<std::int64_t> lesson_number(std::string_view word, std::string_view subject, const api::Snapshot& now,
                                          const api::Snapshot* at_pause);

}  // namespace hw::explain
