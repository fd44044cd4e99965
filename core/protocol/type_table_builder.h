// Derives table entries from C++ types. Only the generated sources include this.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/protocol/type_table.h"
#include "core/protocol/wire_types.h"

namespace hw::protocol {

template <class T>
struct TypeOf {
  static constexpr const TypeInfo* kInfo = &T::kType;
};

template <class T, TypeKind kind>
struct PrimitiveType {
  static constexpr TypeInfo kType{.kind = kind, .bytes = sizeof(T)};
  static constexpr const TypeInfo* kInfo = &kType;
};

// clang-format off
template <> struct TypeOf<bool> : PrimitiveType<bool, TypeKind::boolean> {};
template <> struct TypeOf<std::int8_t> : PrimitiveType<std::int8_t, TypeKind::int8> {};
template <> struct TypeOf<std::int16_t> : PrimitiveType<std::int16_t, TypeKind::int16> {};
template <> struct TypeOf<std::uint16_t> : PrimitiveType<std::uint16_t, TypeKind::uint16> {};
template <> struct TypeOf<std::int32_t> : PrimitiveType<std::int32_t, TypeKind::int32> {};
template <> struct TypeOf<std::int64_t> : PrimitiveType<std::int64_t, TypeKind::int64> {};
template <> struct TypeOf<Uuid> : PrimitiveType<Uuid, TypeKind::uuid> {};
template <> struct TypeOf<std::string> : PrimitiveType<std::string, TypeKind::string> {};
template <> struct TypeOf<Bytes> : PrimitiveType<Bytes, TypeKind::bytes> {};
template <> struct TypeOf<Records> : PrimitiveType<Records, TypeKind::records> {};
// clang-format on

template <class T>
struct TypeOf<std::vector<T>> {
  using Array = std::vector<T>;

  static Elements elements(const void* array) {
    const auto& values = *static_cast<const Array*>(array);
    return {const_cast<T*>(values.data()), values.size(), sizeof(T)};
  }
  static void clear(void* array, std::size_t capacity) {
    static_cast<Array*>(array)->clear();
    // Only elements of a fixed size on the wire are ever reserved, and each reserve() is more code to compile.
    if constexpr (!requires { T::kType; }) static_cast<Array*>(array)->reserve(capacity);
  }
  static void* append(void* array) { return &static_cast<Array*>(array)->emplace_back(); }

  static constexpr TypeInfo kType{
      .kind = TypeKind::array, .bytes = sizeof(Array), .element = TypeOf<T>::kInfo, .container = {elements, clear, append}};
  static constexpr const TypeInfo* kInfo = &kType;
};

template <class T>
struct TypeOf<std::optional<T>> {
  using Nullable = std::optional<T>;

  static Elements elements(const void* nullable) {
    const auto& value = *static_cast<const Nullable*>(nullable);
    return value ? Elements{const_cast<T*>(&*value), 1, sizeof(T)} : Elements{};
  }
  static void clear(void* nullable, std::size_t /*capacity*/) { static_cast<Nullable*>(nullable)->reset(); }
  // Clang rejects emplace() without an argument for a nested struct that has default member initializers.
  static void* append(void* nullable) { return &static_cast<Nullable*>(nullable)->emplace(T{}); }

  static constexpr TypeInfo kType{
      .kind = TypeKind::nullable, .bytes = sizeof(Nullable), .element = TypeOf<T>::kInfo, .container = {elements, clear, append}};
  static constexpr const TypeInfo* kInfo = &kType;
};

template <class M>
constexpr MessageType message_type() {
  return {&M::kMessage, &M::kType, []() -> void* { return new M(); }, [](void* message) { delete static_cast<M*>(message); }};
}

}  // namespace hw::protocol
