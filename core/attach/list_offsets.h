// ListOffsets requests for any number of partitions. They run on the loop and do not change the cluster.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include <boost/asio/awaitable.hpp>

#include "core/attach/asked.h"

namespace hw::attach {

/// Splits the partitions into pages that are small enough for one request.
std::vector<Wanted> offset_pages(const Wanted& partitions);

/// By topic and partition. Every requested partition has an entry, which is its offset or the broker's error.
using ListedOffsets = std::map<std::string, std::map<std::int32_t, Result<Offset>>>;

/// Asks the partitions' leader, one page at a time, for the latest or the earliest timestamp. Fails only if a request as a whole
/// fails.
boost::asio::awaitable<Result<ListedOffsets>> list_log_bounds(remote::Connection& leader, Wanted partitions,
                                                              std::int64_t timestamp);

/// Stores a high watermark, or marks the stored one as stale. An error that outlasts a leader change goes to `omitted`.
void store_high_watermark(const std::string& topic, std::int32_t partition, const Result<Offset>& listed, PartitionNumbers& numbers,
                          Omissions& omitted);

}  // namespace hw::attach
