// Kafka's messages as bytes and back. The structs are in core/protocol/generated.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "core/base/check.h"
#include "core/base/result.h"
#include "core/protocol/reader.h"
#include "core/protocol/schema_types.h"
#include "core/protocol/type_table.h"
#include "core/protocol/writer.h"

namespace hw::protocol {

/// Appends the body of `message` as `version` has it. Fields that the version lacks are left out, whatever they hold. Fails when
/// the version is not known, or cannot say a null or a length.
Status encode(const MessageInfo& info, const TypeInfo& type, const void* message, std::int16_t version, Writer& out);
template <class M>
Status encode(const M& message, std::int16_t version, Writer& out) {
  return encode(M::kMessage, M::kType, &message, version, out);
}

/// A key or value of a record that a broker writes itself: `prefix`, which is its version or type, and then the body. The message must be valid.
template <class M>
std::string encode_prefixed(std::int16_t prefix, const M& message, std::int16_t version = 0) {
  Writer out;
  out.int16(prefix);
  const Status written = encode(message, version, out);
  HW_CHECK(written.ok(), written.error().text);
  return std::string{out.own()};
}

/// Reads a body. `bytes` may lie inside `owner`, which records then share. Fails with UNSUPPORTED_VERSION, or with INVALID_REQUEST
/// and a sentence that names field and byte: "Produce request v9: TopicData[0].Name at byte 12: 5 bytes needed, 3 left".
/// `message` must have its default values.
Status decode(const MessageInfo& info, const TypeInfo& type, void* message, std::string_view bytes, std::int16_t version,
              BytesOwner owner, ReadLimits limits);
template <class M>
Result<M> decode(std::string_view bytes, std::int16_t version, BytesOwner owner = nullptr, ReadLimits limits = {}) {
  M message;
  const Status read = decode(M::kMessage, M::kType, &message, bytes, version, std::move(owner), limits);
  if (!read) return read.error();
  return message;
}

/// The error of encode and decode for a version that is not in the schema.
Error unknown_version(const MessageInfo& info, std::int16_t version);

/// "text" with quotes and bytes that are no text written as \xNN.
std::string quoted(std::string_view text);

}  // namespace hw::protocol
