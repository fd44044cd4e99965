#include "core/protocol/frame_rooms.h"

#include <algorithm>

#include "core/base/sole.h"
#include "core/system/system.h"

namespace hw::protocol {
namespace {

constexpr std::size_t kRoom = 4 * 1024 * 1024;
// Smaller frames are mostly requests that are gone when answered: they would keep nothing but holes in a chunk.
constexpr std::size_t kLarge = 64 * 1024;
constexpr std::size_t kChunksKept = 16;

}  // namespace

void FrameRooms::next_chunk() {
  const auto emptied = std::ranges::find_if(chunks_, [](const auto& chunk) { return sole_owner(chunk); });
  fresh_ = emptied == chunks_.end();
  if (fresh_) chunks_.push_back(std::make_shared_for_overwrite<char[]>(kRoom));
  else std::rotate(emptied, emptied + 1, chunks_.end());
  if (chunks_.size() > kChunksKept) chunks_.erase(chunks_.begin());
  used_ = 0;
}

std::shared_ptr<char[]> FrameRooms::take(std::size_t bytes) {
  if (bytes < kLarge || bytes > kTrustedBytes) return std::make_shared_for_overwrite<char[]>(bytes);
  if (chunks_.empty() || kRoom - used_ < bytes) next_chunk();
  char* const at = chunks_.back().get() + used_;
  used_ += bytes;
  if (fresh_) os::back_memory(at, bytes);
  return {chunks_.back(), at};
}

}  // namespace hw::protocol
