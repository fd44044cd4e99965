// The usable memory, read from a made-up /proc and /sys.
#include "core/system/memory_limit.h"

#include <gtest/gtest.h>

#include <fstream>
#include <random>
#include <string>

namespace hw::memory_limit_test {

constexpr std::int64_t kMiB = 1 << 20;
constexpr std::int64_t kMachine = 65536 * kMiB;

class UsableMemory : public testing::Test {
 protected:
  void TearDown() override { std::filesystem::remove_all(root_); }

  void write(const std::string& file, const std::string& text) const {
    std::filesystem::create_directories((root_ / file).parent_path());
    std::ofstream(root_ / file) << text << '\n';
  }
  std::int64_t mebibytes(std::int64_t physical = kMachine) const {
    return os::usable_memory_bytes(physical, root_).value_or(-kMiB) / kMiB;
  }
  std::int64_t mebibytes_left(std::int64_t reusable = 0) const { return os::memory_use(reusable, root_).value().left / kMiB; }

 private:
  std::filesystem::path root_ = std::filesystem::temp_directory_path() / ("memory-limit-" + std::to_string(std::random_device()()));
};

TEST_F(UsableMemory, IsThatOfTheMachineWithoutLimits) {
  EXPECT_EQ(mebibytes(0), -1);
  write("proc/self/cgroup", "4:memory:/\n0::/\ndamaged");
  write("sys/fs/cgroup/memory.max", "max");
  write("sys/fs/cgroup/memory/memory.limit_in_bytes", "9223372036854771712");
  write("proc/self/limits", "Max address space         unlimited            unlimited            bytes");
  EXPECT_EQ(mebibytes(), 65536);
}

TEST_F(UsableMemory, FollowsTheSmallestParentInCgroupV2) {
  write("proc/self/cgroup", "0::/a/b/c");
  write("sys/fs/cgroup/a/memory.max", std::to_string(1000 * kMiB));
  write("sys/fs/cgroup/a/b/memory.max", std::to_string(2000 * kMiB));
  write("sys/fs/cgroup/a/b/c/memory.max", "max");
  write("sys/fs/cgroup/other/memory.max", std::to_string(200 * kMiB));
  EXPECT_EQ(mebibytes(), 1000 - 96);
  EXPECT_EQ(mebibytes(500 * kMiB), 500);
}

TEST_F(UsableMemory, FindsAContainersOwnGroupInCgroupV1) {
  write("proc/self/cgroup", "5:cpu:/x\n4:blkio,memory:/docker/abc");
  write("sys/fs/cgroup/memory/memory.limit_in_bytes", std::to_string(512 * kMiB));
  write("proc/self/status", "VmRSS:\t   16384 kB");
  EXPECT_EQ(mebibytes(), 512 - 16 - 96);
}

TEST_F(UsableMemory, LeavesRoomForStacksAndArenas) {
  write("proc/self/status", "VmSize:\t  102400 kB\nVmData:\t   10240 kB");
  write("proc/self/limits", "Max address space         1073741824           unlimited            bytes");
  EXPECT_EQ(mebibytes(), 1024 - 100 - 5 * (8 + 64) - 96);
  write("proc/self/limits", "Max data size             1073741824           unlimited            bytes");
  EXPECT_EQ(mebibytes(), 1024 - 10 - 5 * 8 - 96);
  write("proc/self/limits", "Max address space         268435456            unlimited            bytes");
  EXPECT_EQ(mebibytes(), 256 / 16);
}

TEST_F(UsableMemory, WhatIsLeftFollowsTheTightestLimit) {
  write("proc/self/status", "VmSize:\t  409600 kB\nVmRSS:\t  102400 kB\nVmData:\t  204800 kB");
  write("proc/meminfo", "MemTotal: 8192000 kB\nMemAvailable: 2048000 kB\nSwapFree: 1024000 kB");
  EXPECT_EQ(mebibytes_left(), 3000);
  write("proc/self/limits", "Max data size             1073741824           unlimited            bytes");
  EXPECT_EQ(mebibytes_left(), 1024 - 200);
  write("proc/self/limits", "Max address space         1073741824           unlimited            bytes");
  EXPECT_EQ(mebibytes_left(), 1024 - 400);
  EXPECT_EQ(mebibytes_left(50 * kMiB), 1024 - 350);
}

TEST_F(UsableMemory, WhatIsLeftInACgroupCountsOtherProcessesButNotCachedFiles) {
  const auto bytes = [](std::int64_t mebibytes) { return std::to_string(mebibytes * kMiB); };
  write("proc/self/status", "VmRSS:\t  102400 kB");
  write("proc/self/cgroup", "0::/a/b");
  write("sys/fs/cgroup/a/b/memory.max", bytes(500));
  write("sys/fs/cgroup/a/b/memory.current", bytes(100));
  write("sys/fs/cgroup/a/memory.max", bytes(1000));
  write("sys/fs/cgroup/a/memory.current", bytes(990));
  write("sys/fs/cgroup/a/memory.stat", "inactive_file " + bytes(200) + "\nactive_file " + bytes(50));
  EXPECT_EQ(mebibytes_left(), 1000 - 990 + 250);
  write("sys/fs/cgroup/a/memory.high", bytes(500));
  write("sys/fs/cgroup/a/memory.stat", "inactive_file " + bytes(200) + "\nslab_reclaimable " + bytes(100));
  EXPECT_EQ(mebibytes_left(), 1000 - 990 + 300);
  write("proc/self/cgroup", "4:memory:/docker/abc");
  write("sys/fs/cgroup/memory/memory.limit_in_bytes", bytes(512));
  write("sys/fs/cgroup/memory/memory.usage_in_bytes", bytes(500));
  write("sys/fs/cgroup/memory/memory.stat", "inactive_file " + bytes(1) + "\ntotal_inactive_file " + bytes(30));
  EXPECT_EQ(mebibytes_left(), 512 - 500 + 30);
}

}  // namespace hw::memory_limit_test
