// Reads what a request is about, and puts an error into a response, for any API. `request` and `response` point to the structs
// that belong to `api` (core/protocol/generated).
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/error_code.h"
#include "core/protocol/api_table.h"
#include "core/protocol/wire_types.h"

namespace hw::protocol {

/// A request names a topic either by name or by id.
struct NamedPartition {
  std::string topic;
  Uuid topic_id;
  /// -1 if only the topic is named.
  std::int32_t partition = -1;
};

struct RequestSubject {
  std::vector<std::string> groups;
  std::vector<NamedPartition> partitions;
};

RequestSubject subject_of(ApiKey api, const void* request);
/// The subject of a request with one entry in each list. It shows which kinds of names the API has at all.
RequestSubject example_subject(ApiKey api);

/// A response with one empty entry for each topic, partition or other item of the request.
std::shared_ptr<const void> empty_response(ApiKey api, std::int16_t version, const void* request);

struct ResponseError {
  ErrorCode error = ErrorCode::NONE;
  std::string message;
  /// If set, only this topic or partition gets the error.
  std::optional<NamedPartition> only;
  /// The error goes into the outermost error code at this depth or below. The response itself has depth 0.
  int depth = 0;
};

std::shared_ptr<const void> with_error(ApiKey api, std::int16_t version, const void* response, const ResponseError& error);

}  // namespace hw::protocol
