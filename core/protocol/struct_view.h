// A generated struct as a list of named fields, for code that searches fields by name.
#pragma once

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/search.h"
#include "core/protocol/type_table.h"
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

    bool is_named(std::initializer_list<std::string_view> names) const { return is_among(names, spec.name); }
    bool is_text() const { return string != nullptr || nullable_string != nullptr; }
    std::string text() const { return string != nullptr ? *string : nullable_string->value_or(""); }
    void set_text(const std::string& text) const { (string != nullptr ? *string : nullable_string->emplace()) = text; }
  };

  /// An item that is not a struct appears as a struct with one field, whose name is empty.
  struct List {
    FieldSpec spec;
    const TypeInfo* type;
    void* items;
    std::size_t size;

    StructView at(std::size_t index) const;
    /// Replaces the items with default ones.
    void resize(std::size_t to);
  };

  std::vector<Scalar> scalars;
  std::vector<List> lists;

  static StructView of(const TypeInfo& type, void* value);

 private:
  void add(const FieldSpec& spec, const TypeInfo& type, void* value);
};

}  // namespace hw::protocol
