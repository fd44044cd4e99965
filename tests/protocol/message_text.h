// Prints any message by interpreting its type table.
#pragma once

#include <fmt/format.h>

#include <string>
#include <vector>

#include "core/protocol/message.h"

namespace hw::protocol {

/// The fields that `version` has: {Acks=-1, TopicData=[{Name="t", ...}]}.
inline std::string to_text(const TypeInfo& type, const void* value, std::int16_t version);

inline std::string structure_text(const TypeInfo& type, const void* value, std::int16_t version) {
  std::string out;
  for (const FieldInfo& field : type.fields) {
    if (!field.spec.versions.has(version) || (field.is_tagged() && field.has_default(field.in(value)))) continue;
    out += fmt::format("{}{}={}", out.empty() ? "" : ", ", field.spec.name, to_text(*field.type, field.in(value), version));
  }
  if (const std::vector<UnknownTag>* tags = type.unknown_tags_in(value))
    for (const UnknownTag& tag : *tags) out += fmt::format(", tag {}: {} bytes", tag.tag, tag.data.size());
  return "{" + out + "}";
}

inline std::string array_text(const TypeInfo& type, const Elements& elements, std::int16_t version) {
  std::string out = "[";
  for (std::size_t i = 0; i < elements.count; ++i) {
    if (i > 0) out += ", ";
    out += to_text(type, elements[i], version);
  }
  return out + "]";
}

inline std::string to_text(const TypeInfo& type, const void* value, std::int16_t version) {
  switch (type.kind) {
    case TypeKind::boolean:
      return value_as<bool>(value) ? "true" : "false";
    case TypeKind::int8:
      return std::to_string(value_as<std::int8_t>(value));
    case TypeKind::int16:
      return std::to_string(value_as<std::int16_t>(value));
    case TypeKind::uint16:
      return std::to_string(value_as<std::uint16_t>(value));
    case TypeKind::int32:
      return std::to_string(value_as<std::int32_t>(value));
    case TypeKind::int64:
      return std::to_string(value_as<std::int64_t>(value));
    case TypeKind::uuid:
      return value_as<Uuid>(value).text();
    case TypeKind::string:
      return protocol::quoted(value_as<std::string>(value));
    case TypeKind::bytes:
      return fmt::format("<{} bytes>", value_as<Bytes>(value).data.size());
    case TypeKind::records:
      return fmt::format("<{} bytes of records>", value_as<Records>(value).size());
    case TypeKind::structure:
      return structure_text(type, value, version);
    case TypeKind::array:
      return array_text(*type.element, type.container.elements(value), version);
    case TypeKind::nullable:
      break;
  }
  const void* present = type.container.elements(value).first;
  return present == nullptr ? "null" : to_text(*type.element, present, version);
}

template <class M>
std::string to_text(const M& message, std::int16_t version) {
  return to_text(M::kType, &message, version);
}

}  // namespace hw::protocol
