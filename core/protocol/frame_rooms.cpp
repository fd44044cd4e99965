#include "core/protocol/frame_rooms.h"

#include "core/system/system.h"

namespace hw::protocol {
namespace {

constexpr std::size_t kRoom = 4 * 1024 * 1024;
// Smaller frames are mostly requests that are gone when answered: they would keep nothing but holes in a chunk.
constexpr std::size_t kLarge = 64 * 1024;

}  // namespace

std::shared_ptr<char[]> FrameRooms::take(std::size_t bytes) {
  if (bytes < kLarge || bytes > kTrustedBytes) return std::make_shared_for_overwrite<char[]>(bytes);
  if (!chunk_ || kRoom - used_ < bytes) {
    chunk_ = std::make_shared_for_overwrite<char[]>(kRoom);
    used_ = 0;
  }
  char* const at = chunk_.get() + used_;
  used_ += bytes;
  os::back_memory(at, bytes);
  return {chunk_, at};
}

}  // namespace hw::protocol
