// Reads the application's records from the leaders' logs, and finds the ids that it printed in them. Any thread that owns the
// world.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/cluster/world/world.h"

namespace hw::verify {

/// An id is looked for only at the start of a large value.
inline constexpr std::size_t kValueBytesSearched = 2048;

struct StoredRecord {
  TopicPartition tp;
  Offset offset;
  std::string key, value;
  std::vector<std::pair<std::string, std::string>> headers;
};

/// How often each id occurs.
using IdCounts = std::map<std::string, std::int64_t>;

/// The application's records that a read_committed consumer gets, by partition and offset. It fails if a partition has no leader,
/// if records were deleted or compacted, or if there are too many. The internal topics of Kafka Streams are left out.
Result<std::vector<StoredRecord>> application_records(const World& world);

/// The id of each record, or an empty string. The ids are taken from the one place that has most of `ids`: the key, the value, a
/// header, a JSON field, or a column or word of the value. Nothing if no place has enough of them.
std::optional<std::vector<std::string>> ids_of(const std::vector<StoredRecord>& records, const IdCounts& ids);
std::vector<std::string> ids_missing(const IdCounts& wanted, const std::vector<std::string>& present);
/// The ways to tell input records apart, best first. Each has the id of every record.
std::vector<std::vector<std::string>> possible_ids(const std::vector<StoredRecord>& records);

/// Where an open transaction hides later records from read_committed consumers, such as "bills-0 at offset 7".
std::vector<std::string> blocking_transactions(const World& world);

}  // namespace hw::verify
