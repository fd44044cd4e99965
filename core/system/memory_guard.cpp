#include "core/system/memory_guard.h"

#include <algorithm>
#include <new>
#include <optional>
#include <string_view>
#include <system_error>

#include "core/system/memory_limit.h"
#include "core/system/system.h"

namespace hw::os {
namespace {

constexpr std::int64_t kReserveBytesMax = 64 << 20;
// The heap is assumed to grow by at most a gigabyte per second.
constexpr std::int64_t kGrowthBytesPerMs = 1 << 20;
constexpr std::int64_t kLookMsMin = 5;
constexpr std::int64_t kLookMsMax = 500;

/// A small process gets a small reserve, so that it still runs under a tight limit. Each copy of a cluster lists the pieces of its
/// logs, which is why the reserve goes on growing.
std::int64_t reserve_for(const MemoryUse& use) { return std::min(kReserveBytesMax, use.resident / 2) + use.resident / 32; }

}  // namespace

bool MemoryGuard::is_below(std::int64_t reserve_divisor, std::int64_t extra_bytes) {
  const auto now = std::chrono::steady_clock::now();
  if (now < next_look_) return false;
  const auto margin_of = [&](const std::optional<MemoryUse>& use) {
    return use ? use->left - reserve_for(*use) / reserve_divisor - extra_bytes : INT64_MAX;
  };
  std::int64_t margin = margin_of(memory_use());
  if (margin < 0) {
    const std::int64_t reusable = release_free_heap();
    margin = margin_of(memory_use(reusable));
  }
  if (margin < 0) return true;
  next_look_ = now + std::chrono::milliseconds(std::clamp(margin / kGrowthBytesPerMs, kLookMsMin, kLookMsMax));
  return false;
}

void require_memory() {
  thread_local MemoryGuard guard;
  if (guard.is_exhausted()) throw std::bad_alloc();
}

void require_room_for(std::int64_t bytes) {
  if (bytes > kGrowthBytesPerMs && MemoryGuard().is_short(bytes)) throw std::bad_alloc();
}

bool is_out_of_memory(const std::exception& fault) {
  // A thread whose stack cannot be mapped fails with EAGAIN. Asio has an exception of its own for that.
  if (const auto* error = dynamic_cast<const std::system_error*>(&fault))
    return error->code() == std::errc::resource_unavailable_try_again;
  return dynamic_cast<const std::bad_alloc*>(&fault) != nullptr || std::string_view(fault.what()).starts_with("thread: ");
}

Text fault_text(const std::exception& fault) { return is_out_of_memory(fault) ? Text("memory.exhausted"_msg) : Text(fault.what()); }

}  // namespace hw::os
