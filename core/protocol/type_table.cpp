#include "core/protocol/type_table.h"

#include <cstring>
#include <string>
#include <vector>

#include "core/protocol/wire_types.h"

namespace hw::protocol {
namespace {

void copy_value(const TypeInfo& type, const void* from, void* to) {
  switch (type.kind) {
    case TypeKind::string:
      value_as<std::string>(to) = value_as<std::string>(from);
      return;
    case TypeKind::bytes:
      value_as<Bytes>(to) = value_as<Bytes>(from);
      return;
    case TypeKind::records:
      value_as<Records>(to) = value_as<Records>(from);
      return;
    case TypeKind::structure:
      for (const FieldInfo& field : type.fields) copy_value(*field.type, field.in(from), field.in(to));
      if (const std::vector<UnknownTag>* tags = type.unknown_tags_in(from)) *type.unknown_tags_in(to) = *tags;
      return;
    case TypeKind::array:
    case TypeKind::nullable: {
      const Elements elements = type.container.elements(from);
      type.container.clear(to, elements.count);
      for (std::size_t i = 0; i < elements.count; ++i) copy_value(*type.element, elements[i], type.container.append(to));
      return;
    }
    default:
      std::memcpy(to, from, type.bytes);
  }
}

}  // namespace

std::shared_ptr<void> MessageType::make() const { return {create(), destroy}; }

std::shared_ptr<void> MessageType::copy(const void* message) const {
  std::shared_ptr<void> out = make();
  copy_value(*type, message, out.get());
  return out;
}

}  // namespace hw::protocol
