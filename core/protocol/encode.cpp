// Writes any message by interpreting its type table.
#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <vector>

#include "core/base/sort.h"
#include "core/protocol/message.h"

namespace hw::protocol {
namespace {

class Encoder {
 public:
  Encoder(Writer& out, std::int16_t version, bool flexible) : out_(out), version_(version), flexible_(flexible) {}

  void structure(const TypeInfo& type, const void* value) {
    std::vector<UnknownTag> tags;
    for (const FieldInfo& field : type.fields) {
      if (!field.spec.versions.has(version_)) continue;
      if (!field.is_tagged())
        write_field(field, value);
      else if (!field.has_default(field.in(value)))
        tags.push_back(tagged_field(field, value));
      if (out_.failed()) return;
    }
    const std::vector<UnknownTag>* unknown = type.unknown_tags_in(value);
    if (!flexible_ || unknown == nullptr) return;
    if (tags.empty() && unknown->empty()) return out_.unsigned_varint(0);
    tags.insert(tags.end(), unknown->begin(), unknown->end());
    tag_section(tags);
  }

 private:
  void write_field(const FieldInfo& field, const void* structure) {
    write(field.spec, *field.type, field.in(structure));
    if (out_.failed()) out_.within(field.spec.name);
  }

  UnknownTag tagged_field(const FieldInfo& field, const void* structure) {
    Writer inner;
    Encoder{inner, version_, flexible_}.write_field(field, structure);
    if (inner.failed()) out_.fail(inner.failure());
    return {static_cast<std::uint32_t>(field.spec.tag), std::string(inner.own())};
  }

  void tag_section(std::vector<UnknownTag>& tags) {
    if (tags.size() > 1) stable_sort(tags, [](const auto& a, const auto& b) { return a.tag < b.tag; });
    out_.unsigned_varint(static_cast<std::uint32_t>(tags.size()));
    for (const UnknownTag& tag : tags) {
      out_.unsigned_varint(tag.tag);
      out_.unsigned_varint(static_cast<std::uint32_t>(tag.data.size()));
      out_.raw(tag.data);
    }
  }

  bool compact(const FieldSpec& spec) const { return flexible_ && !spec.classic; }

  void write(const FieldSpec& spec, const TypeInfo& type, const void* value) {
    switch (type.kind) {
      case TypeKind::boolean:
        return out_.int8(value_as<bool>(value) ? 1 : 0);
      case TypeKind::int8:
        return out_.int8(value_as<std::int8_t>(value));
      case TypeKind::int16:
        return out_.int16(value_as<std::int16_t>(value));
      case TypeKind::uint16:
        return out_.uint16(value_as<std::uint16_t>(value));
      case TypeKind::int32:
        return out_.int32(value_as<std::int32_t>(value));
      case TypeKind::int64:
        return out_.int64(value_as<std::int64_t>(value));
      case TypeKind::uuid:
        return out_.uuid(value_as<Uuid>(value));
      case TypeKind::string:
        return write_sized(spec, value_as<std::string>(value), true);
      case TypeKind::bytes:
        return write_sized(spec, value_as<Bytes>(value).data, false);
      case TypeKind::records:
        return write_records(spec, value_as<Records>(value));
      case TypeKind::structure:
        return structure(type, value);
      case TypeKind::array:
        return write_array(spec, *type.element, type.container.elements(value));
      case TypeKind::nullable:
        return write_nullable(spec, *type.element, type.container.elements(value).first);
    }
  }

  void write_sized(const FieldSpec& spec, const std::string& data, bool short_prefix) {
    out_.length(static_cast<std::int64_t>(data.size()), compact(spec), short_prefix);
    out_.raw(data);
  }

  void write_records(const FieldSpec& spec, const Records& records) {
    out_.length(static_cast<std::int64_t>(records.size()), compact(spec), false);
    for (const Slice& part : records.parts) out_.shared(part);
  }

  void write_array(const FieldSpec& spec, const TypeInfo& type, const Elements& elements) {
    out_.length(static_cast<std::int64_t>(elements.count), flexible_, false);
    for (std::size_t i = 0; i < elements.count && !out_.failed(); ++i) {
      write(spec, type, elements[i]);
      if (out_.failed()) out_.within_element(i);
    }
  }

  void write_nullable(const FieldSpec& spec, const TypeInfo& type, const void* value) {
    const bool may_be_null = spec.null.has(version_);
    if (value == nullptr && !may_be_null) return out_.fail_null(version_);
    if (type.kind == TypeKind::structure) {
      if (may_be_null) out_.int8(value != nullptr ? 1 : -1);
    } else if (value == nullptr) {
      out_.length(-1, compact(spec), type.kind == TypeKind::string);
    }
    if (value != nullptr) write(spec, type, value);
  }

  Writer& out_;
  std::int16_t version_;
  bool flexible_;
};

}  // namespace

Status encode(const MessageInfo& info, const TypeInfo& type, const void* message, std::int16_t version, Writer& out) {
  if (!info.versions.has(version)) return unknown_version(info, version);
  if (!out.failed()) Encoder{out, version, info.is_flexible(version)}.structure(type, message);
  if (out.failed()) return Error{ErrorCode::UNKNOWN_SERVER_ERROR, fmt::format("{} v{}: {}", info.name, version, out.failure())};
  return Done{};
}

}  // namespace hw::protocol
