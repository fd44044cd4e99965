#include "core/protocol/failure.h"

#include <string>
#include <string_view>

#include "core/base/error_code.h"

namespace hw::protocol {

void turn_into_failure(const TypeInfo& type, void* value) {
  if (type.kind == TypeKind::array) {
    const Elements elements = type.container.elements(value);
    for (std::size_t i = 0; i < elements.count; ++i) turn_into_failure(*type.element, elements[i]);
  }
  for (const FieldInfo& field : type.fields) {
    if (field.is_tagged()) continue;
    const std::string_view name = field.spec.name;
    const TypeKind kind = field.type->kind;
    if (kind == TypeKind::int16 && name == "ErrorCode")
      value_as<std::int16_t>(field.in(value)) = static_cast<std::int16_t>(ErrorCode::UNKNOWN_SERVER_ERROR);
    else if (kind == TypeKind::string && name.ends_with("State"))
      value_as<std::string>(field.in(value)).clear();
    else if (kind == TypeKind::nullable && name == "ErrorMessage")
      field.type->container.clear(field.in(value), 0);
    else
      turn_into_failure(*field.type, field.in(value));
  }
}

}  // namespace hw::protocol
