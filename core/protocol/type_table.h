// Describes the layout of the generated structs as data. Code that works on any message interprets these tables, so it is compiled
// once instead of once per message.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "core/protocol/schema_types.h"
#include "core/protocol/wire_types.h"

namespace hw::protocol {

/// The kinds up to `uuid` have a fixed size.
enum class TypeKind : std::uint8_t {
  boolean,
  int8,
  int16,
  uint16,
  int32,
  int64,
  uuid,
  string,
  bytes,
  records,
  structure,
  /// A std::vector.
  array,
  /// A std::optional.
  nullable,
};

struct FieldInfo {
  FieldSpec spec;
  const TypeInfo* type = nullptr;
  /// The position of the member in its struct, in bytes.
  std::size_t offset = 0;
  /// Set for tagged fields only, which are omitted while they have their default value.
  bool (*has_default)(const void* value) = nullptr;

  bool is_tagged() const { return spec.tag >= 0; }
  const void* in(const void* structure) const { return static_cast<const std::byte*>(structure) + offset; }
  void* in(void* structure) const { return static_cast<std::byte*>(structure) + offset; }
};

/// The elements of an array, or the value of a nullable field, which has one element unless it is null.
struct Elements {
  void* first = nullptr;
  std::size_t count = 0;
  std::size_t element_bytes = 0;

  void* operator[](std::size_t index) const { return static_cast<std::byte*>(first) + index * element_bytes; }
};

/// The operations on an array or a nullable field.
struct ContainerOps {
  /// The caller must not change the elements of a container that it may only read.
  Elements (*elements)(const void* container);
  /// Removes all elements and makes room for `capacity` new ones.
  void (*clear)(void* container, std::size_t capacity);
  /// Adds an element with default values and returns it.
  void* (*append)(void* container);
};

struct TypeInfo {
  static constexpr std::size_t kNoUnknownTags = ~std::size_t{0};

  TypeKind kind = TypeKind::structure;
  /// The size of the C++ type.
  std::size_t bytes = 0;
  /// For a structure, its fields in wire order.
  std::span<const FieldInfo> fields;
  /// For a structure that has flexible versions, the offset of its `unknown_tags`.
  std::size_t unknown_tags = kNoUnknownTags;
  /// For an array or a nullable field, the type of its elements.
  const TypeInfo* element = nullptr;
  ContainerOps container{};

  bool has_fixed_size() const { return kind <= TypeKind::uuid; }
  /// Returns null if the structure has no flexible version.
  std::vector<UnknownTag>* unknown_tags_in(void* structure) const {
    if (unknown_tags == kNoUnknownTags) return nullptr;
    return static_cast<std::vector<UnknownTag>*>(static_cast<void*>(static_cast<std::byte*>(structure) + unknown_tags));
  }
  const std::vector<UnknownTag>* unknown_tags_in(const void* structure) const {
    return unknown_tags_in(const_cast<void*>(structure));
  }
};

/// A message whose C++ type is known only at run time.
struct MessageType {
  const MessageInfo* info = nullptr;
  const TypeInfo* type = nullptr;
  void* (*create)() = nullptr;
  void (*destroy)(void* message) = nullptr;

  /// A new message with default values.
  std::shared_ptr<void> make() const;
  std::shared_ptr<void> copy(const void* message) const;
};

struct ApiMessages {
  MessageType request;
  MessageType response;
};

/// Returns null if the schema has no API with this key.
const ApiMessages* find_api_messages(std::int16_t api_key);

template <class T>
const T& value_as(const void* value) {
  return *static_cast<const T*>(value);
}

template <class T>
T& value_as(void* value) {
  return *static_cast<T*>(value);
}

/// Calls `f` with the value as its C++ type. Does nothing for a structure, an array or a nullable field.
template <class F>
void with_primitive(const TypeInfo& type, void* value, const F& f) {
  switch (type.kind) {
    case TypeKind::boolean:
      return f(value_as<bool>(value));
    case TypeKind::int8:
      return f(value_as<std::int8_t>(value));
    case TypeKind::int16:
      return f(value_as<std::int16_t>(value));
    case TypeKind::uint16:
      return f(value_as<std::uint16_t>(value));
    case TypeKind::int32:
      return f(value_as<std::int32_t>(value));
    case TypeKind::int64:
      return f(value_as<std::int64_t>(value));
    case TypeKind::uuid:
      return f(value_as<Uuid>(value));
    case TypeKind::string:
      return f(value_as<std::string>(value));
    case TypeKind::bytes:
      return f(value_as<Bytes>(value));
    case TypeKind::records:
      return f(value_as<Records>(value));
    default:
      return;
  }
}

}  // namespace hw::protocol
