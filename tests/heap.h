// What the heap holds now. The resident size would not show memory that an earlier benchmark gave back.
#pragma once

#include <cstdint>

#if defined(__APPLE__)
#include <malloc/malloc.h>
#else
#include <malloc.h>
#endif

namespace hw::tests {

inline std::int64_t heap_bytes() {
#if defined(__APPLE__)
  return static_cast<std::int64_t>(mstats().bytes_used);
#else
  const auto heap = mallinfo2();
  return static_cast<std::int64_t>(heap.uordblks + heap.hblkhd);
#endif
}

inline double heap_mb() { return static_cast<double>(heap_bytes()) / 1e6; }

}  // namespace hw::tests
