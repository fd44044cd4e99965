// Reads any message by interpreting its type table.
#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "core/protocol/message.h"

namespace hw::protocol {
namespace {

constexpr std::size_t kStringBytesMax = 32767;

class Decoder {
 public:
  Decoder(Reader& in, std::int16_t version, bool flexible) : in_(in), version_(version), flexible_(flexible) {}

  void structure(const TypeInfo& type, void* value) {
    for (const FieldInfo& field : type.fields) {
      if (in_.failed()) return;
      if (field.spec.versions.has(version_) && !field.is_tagged()) read_field(field, value);
    }
    if (flexible_ && type.unknown_tags != TypeInfo::kNoUnknownTags && !in_.failed()) tag_section(type, value);
  }

 private:
  void read_field(const FieldInfo& field, void* structure) {
    read(field.spec, *field.type, field.in(structure));
    if (in_.failed()) in_.within(field.spec.name);
  }

  /// Tagged fields come in any number and order.
  void tag_section(const TypeInfo& type, void* value) {
    for (std::uint32_t count = in_.unsigned_varint(); count > 0 && !in_.failed(); --count) {
      const std::uint32_t tag = in_.unsigned_varint();
      const std::uint32_t size = in_.unsigned_varint();
      Reader part = in_.part(size);
      if (in_.failed()) break;
      Decoder{part, version_, true}.tagged_field(type, value, tag);
      in_.join(part);
      if (part.failed()) return;
    }
    if (in_.failed()) in_.within("tags");
  }

  /// The reader holds exactly the bytes of this field.
  void tagged_field(const TypeInfo& type, void* value, std::uint32_t tag) {
    const auto field = std::find_if(type.fields.begin(), type.fields.end(), [&](const FieldInfo& one) {
      return one.is_tagged() && static_cast<std::uint32_t>(one.spec.tag) == tag && one.spec.versions.has(version_);
    });
    if (field == type.fields.end()) {
      in_.charge(sizeof(UnknownTag) + in_.left());
      if (in_.failed()) return in_.within("unknown tag");
      return type.unknown_tags_in(value)->push_back({tag, std::string(in_.take(in_.left()))});
    }
    read_field(*field, value);
    if (in_.left() == 0) return;
    in_.fail_left("in the tagged field");
    in_.within(field->spec.name);
  }

  std::int32_t length(const FieldSpec& spec, const TypeInfo& type) {
    return in_.length(flexible_ && !spec.classic, type.kind == TypeKind::string);
  }

  void read(const FieldSpec& spec, const TypeInfo& type, void* value) {
    switch (type.kind) {
      case TypeKind::boolean:
        value_as<bool>(value) = in_.int8() != 0;
        return;
      case TypeKind::int8:
        value_as<std::int8_t>(value) = in_.int8();
        return;
      case TypeKind::int16:
        value_as<std::int16_t>(value) = in_.int16();
        return;
      case TypeKind::uint16:
        value_as<std::uint16_t>(value) = in_.uint16();
        return;
      case TypeKind::int32:
        value_as<std::int32_t>(value) = in_.int32();
        return;
      case TypeKind::int64:
        value_as<std::int64_t>(value) = in_.int64();
        return;
      case TypeKind::uuid:
        value_as<Uuid>(value) = in_.uuid();
        return;
      case TypeKind::structure:
        return structure(type, value);
      case TypeKind::nullable:
        return read_nullable(spec, type, value);
      case TypeKind::string:
      case TypeKind::bytes:
      case TypeKind::records:
      case TypeKind::array: {
        const std::int32_t size = length(spec, type);
        if (size < 0) in_.fail_null(version_);
        return read_sized(spec, type, static_cast<std::size_t>(std::max(size, 0)), value);
      }
    }
  }

  void read_nullable(const FieldSpec& spec, const TypeInfo& type, void* value) {
    const TypeInfo& element = *type.element;
    if (!spec.null.has(version_)) return read(spec, element, type.container.append(value));
    const std::int32_t size = element.kind == TypeKind::structure ? in_.int8() : length(spec, element);
    type.container.clear(value, 0);
    if (size < 0 || in_.failed()) return;
    if (element.kind == TypeKind::structure) return structure(element, type.container.append(value));
    read_sized(spec, element, static_cast<std::size_t>(size), type.container.append(value));
  }

  /// Reads what follows a length.
  void read_sized(const FieldSpec& spec, const TypeInfo& type, std::size_t size, void* value) {
    if (type.kind == TypeKind::string) {
      // Only a compact prefix can announce more, and Kafka rejects that too.
      if (size > kStringBytesMax) in_.fail_string(size);
      in_.charge(size);
      value_as<std::string>(value) = in_.take(size);
    } else if (type.kind == TypeKind::bytes) {
      in_.charge(in_.left() < size ? 0 : size);
      value_as<Bytes>(value).data = in_.take(size);
    } else if (type.kind == TypeKind::records) {
      value_as<Records>(value).parts.clear();
      value_as<Records>(value).parts.push_back(in_.slice(size));
    } else {
      read_array(spec, type, size, value);
    }
  }

  void read_array(const FieldSpec& spec, const TypeInfo& type, std::size_t count, void* value) {
    const TypeInfo& element = *type.element;
    const std::size_t least = element.has_fixed_size() ? element.bytes : 1;
    if (count > in_.left() / least) return in_.fail_count(count);
    // Elements of variable size get memory only as they turn out to be there.
    type.container.clear(value, least > 1 ? count : 0);
    for (std::size_t i = 0; i < count; ++i) {
      in_.charge(element.bytes);
      if (!in_.failed()) read(spec, element, type.container.append(value));
      if (in_.failed()) return in_.within_element(i);
    }
  }

  Reader& in_;
  std::int16_t version_;
  bool flexible_;
};

}  // namespace

Status decode(const MessageInfo& info, const TypeInfo& type, void* message, std::string_view bytes, std::int16_t version,
              BytesOwner owner, ReadLimits limits) {
  if (!info.versions.has(version)) return unknown_version(info, version);
  Reader in{bytes, std::move(owner), limits};
  Decoder{in, version, info.is_flexible(version)}.structure(type, message);
  if (!in.failed() && in.left() > 0 && !limits.trailing_bytes) {
    in.fail_left("after the last field");
    in.within("end");
  }
  if (in.failed()) return Error{ErrorCode::INVALID_REQUEST, fmt::format("{} v{}: {}", info.name, version, in.failure())};
  return Done{};
}

}  // namespace hw::protocol
