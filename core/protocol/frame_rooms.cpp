#include "core/protocol/frame_rooms.h"

#include <sys/mman.h>
#include <unistd.h>

#include <cstdint>

namespace hw::protocol {
namespace {

constexpr std::size_t kRoom = 4 * 1024 * 1024;
// Smaller frames are mostly requests that are gone when answered: they would keep nothing but holes in a chunk.
constexpr std::size_t kLarge = 64 * 1024;

// Has the system back memory that is about to be filled in one call; else each of its pages is an interruption of the thread that reads
// from a socket, and a third dearer.
void back(char* at, std::size_t bytes) {
#ifdef MADV_POPULATE_WRITE
  static const auto page = static_cast<std::uintptr_t>(::sysconf(_SC_PAGESIZE));
  const auto begin = reinterpret_cast<std::uintptr_t>(at), from = (begin + page - 1) / page * page, to = (begin + bytes) / page * page;
  if (from < to) (void)::madvise(reinterpret_cast<void*>(from), to - from, MADV_POPULATE_WRITE);  // older systems refuse, and lose nothing
#else
  (void)at, (void)bytes;
#endif
}

}  // namespace

std::shared_ptr<char[]> FrameRooms::take(std::size_t bytes) {
  if (bytes < kLarge || bytes > kTrustedBytes) return std::make_shared_for_overwrite<char[]>(bytes);
  if (!chunk_ || kRoom - used_ < bytes) {
    chunk_ = std::make_shared_for_overwrite<char[]>(kRoom);
    used_ = 0;
  }
  char* const at = chunk_.get() + used_;
  used_ += bytes;
  back(at, bytes);
  return {chunk_, at};
}

}  // namespace hw::protocol
