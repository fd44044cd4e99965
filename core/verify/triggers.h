// The requests that a fault holds back, so that it hits a known moment of the application. Core thread.
#pragma once

#include <map>

#include "core/engine/request_hold.h"
#include "core/verify/traffic.h"

namespace hw::verify {

using PartitionOffsets = std::map<TopicPartition, Offset>;

/// Selects the Produce or Fetch requests that name an existing partition.
engine::RequestFilter partition_requests(const Subject& subject, protocol::ApiKey api);
/// Selects the commits that move an offset forward and beyond `floor`.
engine::RequestFilter advancing_commits(const Subject& subject, PartitionOffsets floor);
/// The offset of the record that is `ahead` places after the high watermark, for each partition.
PartitionOffsets offsets_ahead(const World& world, std::int64_t ahead);

}  // namespace hw::verify
