// A generated struct as a list of named fields, so that code for all APIs is not compiled once for each of them.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "core/protocol/schema_types.h"
#include "core/protocol/wire_types.h"

namespace hw::protocol {

/// Points into the struct. It omits tagged fields, and fields of the types that no member below has.
class StructView {
 public:
  /// Exactly one pointer is set.
  struct Scalar {
    FieldSpec spec;
    std::int8_t* int8 = nullptr;
    std::int16_t* int16 = nullptr;
    std::int32_t* int32 = nullptr;
    std::string* string = nullptr;
    std::optional<std::string>* nullable_string = nullptr;
    Uuid* uuid = nullptr;

    bool is_named(std::initializer_list<std::string_view> names) const {
      return std::find(names.begin(), names.end(), spec.name) != names.end();
    }
    bool is_text() const { return string != nullptr || nullable_string != nullptr; }
    std::string text() const { return string != nullptr ? *string : nullable_string->value_or(""); }
    void set_text(const std::string& text) const { (string != nullptr ? *string : nullable_string->emplace()) = text; }
  };

  /// An item that is not a struct appears as a struct with one field, whose name is empty.
  struct List {
    FieldSpec spec;
    void* items;
    std::size_t size;
    StructView (*item_at)(void* items, std::size_t index);
    void (*resize_to)(void* items, std::size_t size);

    StructView at(std::size_t index) const { return item_at(items, index); }
    void resize(std::size_t to) { resize_to(items, size = to); }
  };

  std::vector<Scalar> scalars;
  std::vector<List> lists;

  template <class T>
  static StructView of(T& value) {
    StructView view;
    if constexpr (requires { T::kIsStructure; }) {
      T::visit(value, view);
    } else {
      view.field(FieldSpec{}, value);
    }
    return view;
  }

  // The generated structs call these.
  void field(const FieldSpec& spec, std::int8_t& value) { add(spec).int8 = &value; }
  void field(const FieldSpec& spec, std::int16_t& value) { add(spec).int16 = &value; }
  void field(const FieldSpec& spec, std::int32_t& value) { add(spec).int32 = &value; }
  void field(const FieldSpec& spec, std::string& value) { add(spec).string = &value; }
  void field(const FieldSpec& spec, std::optional<std::string>& value) { add(spec).nullable_string = &value; }
  void field(const FieldSpec& spec, Uuid& value) { add(spec).uuid = &value; }
  template <class T>
  void field(const FieldSpec& spec, std::vector<T>& items) {
    using Items = std::vector<T>;
    lists.push_back({spec, &items, items.size(),
                     [](void* all, std::size_t index) { return of((*static_cast<Items*>(all))[index]); },
                     [](void* all, std::size_t size) { *static_cast<Items*>(all) = Items(size); }});
  }
  template <class T>
  void field(const FieldSpec& spec, std::optional<std::vector<T>>& items) {
    if (!items && fills_null_lists) items.emplace();
    if (items) field(spec, *items);
  }
  template <class T>
  void field(const FieldSpec& /*spec*/, T& /*value*/) {}
  template <class T, class Default>
  void tagged(const FieldSpec& /*spec*/, T& /*value*/, const Default& /*absent*/) {}

  /// Set this before a visit to turn the struct's own null lists into empty ones.
  bool fills_null_lists = false;

 private:
  Scalar& add(const FieldSpec& spec) { return scalars.emplace_back(Scalar{spec}); }
};

}  // namespace hw::protocol
