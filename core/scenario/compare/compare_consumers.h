// The consumers' part of `compare`: varying their settings, and measuring how their groups fared. Any one thread.
#pragma once

#include <optional>
#include <string>

#include "core/api/command.h"
#include "core/api/compare.h"
#include "core/base/result.h"

namespace hw {
struct World;
}

namespace hw::scenario {

/// The consumer setting that a varied name means, if any. A name that producers, topics or brokers have too needs "consumers:".
std::optional<std::string> consumer_setting_of(const std::string& name);
Status check_consumer_value(const std::string& key, const std::string& value);
/// Applies a varied setting to a command that starts or changes a member of a consumer group.
void vary_consumer(Command& command, const std::string& key, const std::string& value);

/// The partitions that a group has begun to read and that none of its members owns now.
std::int64_t stopped_partitions(const World& world);
bool uses_poll_loop(const World& world);
void add_group_outcomes(const World& world, Duration stopped, api::Fared& out);

}  // namespace hw::scenario
