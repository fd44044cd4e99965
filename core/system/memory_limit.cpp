#include "core/system/memory_limit.h"

#include <algorithm>
#include <charconv>
#include <fstream>
#include <string>
#include <string_view>

namespace hw::os {
namespace {

using MemoryBytes = std::optional<std::int64_t>;

constexpr std::int64_t kMebibyte = 1 << 20;
// The buffers that requests are read into (core/protocol/frame_rooms.h), and the responses on their way out.
constexpr std::int64_t kNetworkBufferBytes = 96 * kMebibyte;
// Threads may start later. Each maps a stack, and glibc reserves address space for a malloc arena for each.
constexpr std::int64_t kLaterThreads = 5;
constexpr std::int64_t kDefaultStackBytes = 8 * kMebibyte;
constexpr std::int64_t kMallocArenaBytes = 64 * kMebibyte;

/// The number after `label` at the start of a line. Empty for "max", "unlimited" and a missing file.
MemoryBytes number_after_label(const std::filesystem::path& file, std::string_view label) {
  std::ifstream in(file);
  for (std::string line; std::getline(in, line);) {
    if (!line.starts_with(label)) continue;
    const std::size_t begin = std::min(line.find_first_not_of(" \t", label.size()), line.size());
    std::int64_t number = 0;
    if (std::from_chars(line.data() + begin, line.data() + line.size(), number).ec == std::errc() && number >= 0) return number;
  }
  return std::nullopt;
}

MemoryBytes smaller_limit(MemoryBytes a, MemoryBytes b) { return !a || (b && *b < *a) ? b : a; }

/// A container may see only its own group, mounted as the root, so a missing folder is no error.
MemoryBytes limit_along_cgroups(std::filesystem::path folder, const std::filesystem::path& group, const char* file) {
  MemoryBytes limit = number_after_label(folder / file, "");
  for (const std::filesystem::path& part : group.relative_path()) {
    if (part == "..") break;
    folder /= part;
    limit = smaller_limit(limit, number_after_label(folder / file, ""));
  }
  return limit;
}

MemoryBytes cgroup_memory_limit(const std::filesystem::path& root) {
  MemoryBytes limit;
  std::ifstream in(root / "proc/self/cgroup");
  // Each line is "hierarchy:controllers:path". Version 2 lists no controllers.
  for (std::string line; std::getline(in, line);) {
    const std::size_t first = line.find(':');
    const std::size_t second = line.find(':', first + 1);
    if (second == std::string::npos) continue;
    const std::string controllers = line.substr(first + 1, second - first - 1);
    const std::string group = line.substr(second + 1);
    if (controllers.empty()) {
      limit = smaller_limit(limit, limit_along_cgroups(root / "sys/fs/cgroup", group, "memory.max"));
      limit = smaller_limit(limit, limit_along_cgroups(root / "sys/fs/cgroup", group, "memory.high"));
    } else if (("," + controllers + ",").find(",memory,") != std::string::npos) {
      limit = smaller_limit(limit, limit_along_cgroups(root / "sys/fs/cgroup/memory", group, "memory.limit_in_bytes"));
    }
  }
  return limit;
}

/// The overhead is a worst case, so a small limit still leaves a sixteenth.
MemoryBytes without_overhead(MemoryBytes limit, std::int64_t overhead) {
  if (!limit) return std::nullopt;
  return std::max(*limit - overhead - kNetworkBufferBytes, *limit / 16);
}

}  // namespace

std::optional<std::int64_t> usable_memory_bytes(std::int64_t physical_bytes, const std::filesystem::path& root) {
  const auto limit = [&](std::string_view name) { return number_after_label(root / "proc/self/limits", name); };
  const auto in_use = [&](std::string_view name) { return number_after_label(root / "proc/self/status", name).value_or(0) * 1024; };
  const std::int64_t stacks = kLaterThreads * std::min(limit("Max stack size").value_or(kDefaultStackBytes), std::int64_t{1} << 40);
  const std::int64_t arenas = kLaterThreads * kMallocArenaBytes;

  MemoryBytes usable = physical_bytes > 0 ? MemoryBytes(physical_bytes) : std::nullopt;
  usable = smaller_limit(usable, without_overhead(cgroup_memory_limit(root), in_use("VmRSS:")));
  usable = smaller_limit(usable, without_overhead(limit("Max address space"), in_use("VmSize:") + stacks + arenas));
  return smaller_limit(usable, without_overhead(limit("Max data size"), in_use("VmData:") + stacks));
}

}  // namespace hw::os
