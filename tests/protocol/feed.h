// Passes bytes to a FrameSplitter as a socket does.
#pragma once

#include <algorithm>
#include <span>
#include <string_view>

#include "core/protocol/frame_splitter.h"

namespace hw::protocol {

inline Status feed(FrameSplitter& splitter, std::string_view bytes) {
  while (!bytes.empty()) {
    const std::span<char> into = splitter.room();
    const std::size_t count = std::min(into.size(), bytes.size());
    bytes.copy(into.data(), count);
    bytes.remove_prefix(count);
    if (Status status = splitter.filled(count); !status) return status;
  }
  return Done{};
}

}  // namespace hw::protocol
