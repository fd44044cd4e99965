// What an application has written, in a form that two runs can compare. Timestamps, headers and partitions are left out. Values.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "core/verify/stored_records.h"

namespace hw::verify {

/// What two outputs have in common, from least to most. The ids are those of the input that the records carry.
enum class Likeness : std::uint8_t { none, number, ids, contents };

struct OutputSummary {
  /// How many records have each checksum.
  using Counts = std::map<std::uint64_t, std::int64_t>;

  std::int64_t records = 0;
  Counts contents, ids;
};

/// How a run's output departs from a reference.
struct OutputDifference {
  std::int64_t missing = 0, surplus = 0;
  /// Records that the reference lacks have replaced some of its own. The two counts are then only the net change.
  bool replaced = false;
};

/// `ids` has an entry for each record, or is empty.
OutputSummary summary_of(const World& world, const std::vector<StoredRecord>& records, const std::vector<std::string>& ids);
Likeness likeness_of(const OutputSummary& a, const OutputSummary& b);
OutputDifference difference_of(const OutputSummary& reference, const OutputSummary& output, Likeness level);

}  // namespace hw::verify
