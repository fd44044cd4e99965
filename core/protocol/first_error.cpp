#include "core/protocol/first_error.h"

#include <string_view>

#include "core/protocol/type_table.h"

namespace hw::protocol {
namespace {

std::int16_t first_error_in(const TypeInfo& type, const void* value) {
  std::int16_t found = 0;
  if (type.kind == TypeKind::array && type.element->kind == TypeKind::structure) {
    const Elements elements = type.container.elements(value);
    for (std::size_t i = 0; i < elements.count && found == 0; ++i) found = first_error_in(*type.element, elements[i]);
  }
  for (const FieldInfo& field : type.fields) {
    if (field.is_tagged()) continue;
    const TypeKind kind = field.type->kind;
    if (kind == TypeKind::structure || kind == TypeKind::array)
      found = first_error_in(*field.type, field.in(value));
    else if (kind == TypeKind::int16 && value_as<std::int16_t>(field.in(value)) != 0 && std::string_view(field.spec.name) == "ErrorCode")
      found = value_as<std::int16_t>(field.in(value));
    if (found != 0) break;
  }
  return found;
}

}  // namespace

std::int16_t first_error(std::int16_t api_key, const void* response) {
  const ApiMessages* api = find_api_messages(api_key);
  return api == nullptr ? 0 : first_error_in(*api->response.type, response);
}

}  // namespace hw::protocol
