// One reader for each kind of input. Each adds to `collected`, and reports what it cannot read there. One thread.
#pragma once

#include <cstdint>
#include <string_view>

#include "core/replay/collected.h"
#include "core/replay/input_stream.h"

namespace hw::replay {

/// Whether the bytes begin like a record batch.
bool looks_like_segment(std::string_view head);
/// Whether the first record is one of the metadata log, and not of a data partition.
bool begins_with_metadata(std::string_view head);
/// A segment or a snapshot of __cluster_metadata-0. A snapshot's file name holds its end offset.
void read_metadata_log(InputStream& in, std::int32_t file, Collected& collected);

/// The output of kafka-dump-log --cluster-metadata-decoder.
void read_metadata_dump(InputStream& in, std::int32_t file, Collected& collected);

/// server.log, state-change.log or controller.log. Returns whether it is such a log.
bool read_broker_log(InputStream& in, std::int32_t file, Collected& collected);

/// The output of kafka-topics --describe. It only fills in what the logs lack, so it is read after they were joined.
void read_describe(std::string_view text, std::int32_t file, Collected& collected);

}  // namespace hw::replay
