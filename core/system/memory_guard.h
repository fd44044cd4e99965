// Notices that memory is running out while there is still some to act on it. Each thread uses its own guard.
#pragma once

#include <chrono>
#include <cstdint>
#include <exception>

#include "core/base/text.h"

namespace hw::os {

class MemoryGuard {
 public:
  /// Whether less than the reserve is left. Call it as often as you like: it asks the system rarely while much is left.
  /// The reserve is `extra_bytes`, plus up to 64 MiB for threads and buffers, plus a part of what the process uses.
  bool is_short(std::int64_t extra_bytes) { return is_below(1, extra_bytes); }
  /// The same with half of the reserve, so that other work can go on for a while after a run has paused.
  bool is_exhausted() { return is_below(2, 0); }

 private:
  bool is_below(std::int64_t reserve_divisor, std::int64_t extra_bytes);

  std::chrono::steady_clock::time_point next_look_;
};

/// Throws std::bad_alloc if memory is exhausted. Most limits never make an allocation fail: the system kills the process instead.
void require_memory();
/// Throws std::bad_alloc unless the whole reserve is left after that much more. Call it before a large copy on a background thread:
/// the allocation that fails may be that of another thread.
void require_room_for(std::int64_t bytes);

bool is_out_of_memory(const std::exception& fault);
/// The exception's own words, or a message that says what to do about a lack of memory.
Text fault_text(const std::exception& fault);

}  // namespace hw::os
