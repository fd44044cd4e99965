#include "core/system/memory_limit.h"

#include <algorithm>
#include <charconv>
#include <fstream>
#include <string>
#include <string_view>

#include "core/system/system.h"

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

/// The names that a version of cgroups gives to a limit, to the usage, and to the prefix of the totals in memory.stat.
struct CgroupFiles {
  const char* limit;
  const char* usage;
  const char* totals;
};

MemoryBytes cgroup_limit(const std::filesystem::path& folder, const CgroupFiles& files) {
  return number_after_label(folder / files.limit, "");
}

/// The usage includes cached files and directory entries, which the kernel drops before it kills a process.
MemoryBytes cgroup_bytes_left(const std::filesystem::path& folder, const CgroupFiles& files) {
  constexpr std::int64_t kUnlimited = std::int64_t{1} << 60;
  const MemoryBytes limit = cgroup_limit(folder, files);
  if (!limit || *limit >= kUnlimited) return std::nullopt;
  std::int64_t used = number_after_label(folder / files.usage, "").value_or(0);
  for (const char* cache : {"active_file ", "inactive_file ", "slab_reclaimable "})
    used -= number_after_label(folder / "memory.stat", std::string(files.totals) + cache).value_or(0);
  return *limit - std::max<std::int64_t>(used, 0);
}

/// The smallest value of the process's cgroups and their parents. A container may see only its own group, mounted as the root, so a
/// missing folder is no error.
MemoryBytes least_of_cgroups(const std::filesystem::path& root, decltype(cgroup_limit)* value_of) {
  MemoryBytes least;
  const auto look_along = [&](std::filesystem::path folder, const std::filesystem::path& group, const CgroupFiles& files) {
    least = smaller_limit(least, value_of(folder, files));
    for (const std::filesystem::path& part : group.relative_path()) {
      if (part == "..") break;
      folder /= part;
      least = smaller_limit(least, value_of(folder, files));
    }
  };
  std::ifstream in(root / "proc/self/cgroup");
  // Each line is "hierarchy:controllers:path". Version 2 lists no controllers.
  for (std::string line; std::getline(in, line);) {
    const std::size_t first = line.find(':');
    const std::size_t second = line.find(':', first + 1);
    if (second == std::string::npos) continue;
    const std::string controllers = line.substr(first + 1, second - first - 1);
    const std::string group = line.substr(second + 1);
    if (controllers.empty()) {
      look_along(root / "sys/fs/cgroup", group, {"memory.max", "memory.current", ""});
      // Above memory.high the kernel slows a process down, and never kills it.
      if (value_of == cgroup_limit) look_along(root / "sys/fs/cgroup", group, {"memory.high", "memory.current", ""});
    } else if (("," + controllers + ",").contains(",memory,")) {
      look_along(root / "sys/fs/cgroup/memory", group, {"memory.limit_in_bytes", "memory.usage_in_bytes", "total_"});
    }
  }
  return least;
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
  usable = smaller_limit(usable, without_overhead(least_of_cgroups(root, cgroup_limit), in_use("VmRSS:")));
  usable = smaller_limit(usable, without_overhead(limit("Max address space"), in_use("VmSize:") + stacks + arenas));
  return smaller_limit(usable, without_overhead(limit("Max data size"), in_use("VmData:") + stacks));
}

std::optional<MemoryUse> memory_use(std::int64_t reusable_bytes, const std::filesystem::path& root) {
  const auto kibibytes = [&](const char* file, std::string_view name) { return number_after_label(root / file, name); };
  const MemoryBytes resident = kibibytes("proc/self/status", "VmRSS:");
  if (!resident) return memory_use_without_proc();
  const auto left_under = [&](std::string_view limit_name, std::string_view usage_name) -> MemoryBytes {
    const MemoryBytes limit = number_after_label(root / "proc/self/limits", limit_name);
    if (!limit) return std::nullopt;
    return *limit - std::max<std::int64_t>(kibibytes("proc/self/status", usage_name).value_or(0) * 1024 - reusable_bytes, 0);
  };
  MemoryBytes left = least_of_cgroups(root, cgroup_bytes_left);
  if (const MemoryBytes available = kibibytes("proc/meminfo", "MemAvailable:"))
    left = smaller_limit(left, (*available + kibibytes("proc/meminfo", "SwapFree:").value_or(0)) * 1024);
  left = smaller_limit(left, left_under("Max address space", "VmSize:"));
  left = smaller_limit(left, left_under("Max data size", "VmData:"));
  if (!left) return std::nullopt;
  return MemoryUse{*resident * 1024, *left};
}

}  // namespace hw::os
