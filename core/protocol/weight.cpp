#include "core/protocol/weight.h"

#include <string>

namespace hw::protocol {

std::size_t heap_bytes(const TypeInfo& type, const void* value) {
  if (type.kind == TypeKind::string) return value_as<std::string>(value).size();
  if (type.kind == TypeKind::bytes) return value_as<Bytes>(value).data.size();
  std::size_t bytes = 0;
  for (const FieldInfo& field : type.fields)
    if (!field.type->has_fixed_size()) bytes += heap_bytes(*field.type, field.in(value));
  if (type.element == nullptr) return bytes;
  const Elements elements = type.container.elements(value);
  if (type.kind == TypeKind::array) bytes += elements.count * elements.element_bytes;
  if (type.element->has_fixed_size()) return bytes;
  for (std::size_t i = 0; i < elements.count; ++i) bytes += heap_bytes(*type.element, elements[i]);
  return bytes;
}

}  // namespace hw::protocol
