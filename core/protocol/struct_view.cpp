#include "core/protocol/struct_view.h"

namespace hw::protocol {

StructView StructView::List::at(std::size_t index) const { return of(*type->element, type->container.elements(items)[index]); }

void StructView::List::resize(std::size_t to) {
  type->container.clear(items, to);
  for (size = 0; size < to; ++size) type->container.append(items);
}

StructView StructView::of(const TypeInfo& type, void* value) {
  StructView view;
  if (type.kind != TypeKind::structure) view.add({}, type, value);
  for (const FieldInfo& field : type.fields)
    if (!field.is_tagged()) view.add(field.spec, *field.type, field.in(value));
  return view;
}

void StructView::add(const FieldSpec& spec, const TypeInfo& type, void* value) {
  switch (type.kind) {
    case TypeKind::int8:
      return scalars.push_back({.spec = spec, .int8 = static_cast<std::int8_t*>(value)});
    case TypeKind::int16:
      return scalars.push_back({.spec = spec, .int16 = static_cast<std::int16_t*>(value)});
    case TypeKind::int32:
      return scalars.push_back({.spec = spec, .int32 = static_cast<std::int32_t*>(value)});
    case TypeKind::string:
      return scalars.push_back({.spec = spec, .string = static_cast<std::string*>(value)});
    case TypeKind::uuid:
      return scalars.push_back({.spec = spec, .uuid = static_cast<Uuid*>(value)});
    case TypeKind::array:
      return lists.push_back({spec, &type, value, type.container.elements(value).count});
    case TypeKind::nullable:
      if (type.element->kind == TypeKind::string)
        scalars.push_back({.spec = spec, .nullable_string = static_cast<std::optional<std::string>*>(value)});
      else if (void* present = type.container.elements(value).first; present != nullptr && type.element->kind == TypeKind::array)
        add(spec, *type.element, present);
      return;
    default:
      return;
  }
}

}  // namespace hw::protocol
