// Looks for records by what stands in them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/api/found.h"
#include "core/cluster/world/world.h"

namespace hw::history {

/// Of each log only so many of the newest records are looked at, and of all logs together so many.
inline constexpr std::int64_t kLookedAtMax = 200000, kLookedAtInAll = 1000000;
inline constexpr std::size_t kFoundMax = 50;

/// In small or capital letters.
bool has_text(const std::string& where, std::string_view text);
/// The text is a part of that time as people write it, and no shorter than "14:05".
bool is_of_time(std::string_view text, std::int64_t unix_ms);
/// The newest first, at most kFoundMax. Those of one moment: by partition, the last of them first.
void keep_newest(std::vector<api::FoundRecord>& found);

/// The newest records whose key, value, headers or time has that text, in small or capital letters; the newest first, at most kFoundMax. Topics that Kafka
/// keeps for itself are left out.
std::vector<api::FoundRecord> find_records(const World& world, std::string_view text);

}  // namespace hw::history
