// The consumers' part of `compare`: varying their settings, and measuring how their groups fared. Any one thread.
#pragma once

#include <array>
#include <optional>
#include <string>

#include "core/api/command.h"
#include "core/base/result.h"

namespace hw {
struct World;
}

namespace hw::scenario {

/// The sums over a run's groups of simulated consumers.
struct GroupsFared {
  double rebalances = 0;
  /// The time in which a partition had no owner, summed over the partitions. It is sampled every 100 ms.
  double stopped_s = 0;
  double processed_twice = 0, skipped = 0;
};

struct GroupsFaredColumn {
  double GroupsFared::*field;
  /// The key in JSON, and the heading in the table.
  const char* name;
  const char* title;
};
inline constexpr std::array kGroupsFaredColumns = std::to_array<GroupsFaredColumn>({
    {&GroupsFared::rebalances, "rebalances", "rebalances"},
    {&GroupsFared::stopped_s, "partitions_stopped_s", "partitions stopped, s"},
    {&GroupsFared::processed_twice, "processed_twice", "processed twice"},
    {&GroupsFared::skipped, "skipped", "skipped"},
});

/// The consumer setting that a varied name means, if any. A name that producers, topics or brokers have too needs "consumers:".
std::optional<std::string> consumer_setting_of(const std::string& name);
Status check_consumer_value(const std::string& key, const std::string& value);
/// Applies a varied setting to a command that starts or changes a member of a consumer group.
void vary_consumer(Command& command, const std::string& key, const std::string& value);

/// The partitions that a group has begun to read and that none of its members owns now.
std::int64_t stopped_partitions(const World& world);
bool uses_poll_loop(const World& world);
GroupsFared groups_fared(const World& world, Duration stopped);

}  // namespace hw::scenario
