// Values for every field of any message: empty, filled, null, extreme and random ones. Only what a version has is set, so that what
// is read back must be equal.
#pragma once

#include <concepts>
#include <limits>
#include <memory>
#include <optional>
#include <string>
#include <type_traits>
#include <vector>

#include "core/base/random.h"
#include "core/protocol/generated/dispatch.h"
#include "core/protocol/message.h"

namespace hw::protocol::samples {

enum class Kind { empty, filled, null, least, most, random };
inline constexpr Kind kKinds[] = {Kind::empty, Kind::filled, Kind::null, Kind::least, Kind::most, Kind::random};

class Filler {
 public:
  Filler(Kind kind, std::int16_t version, bool tags, Random& random)
      : kind_(kind), version_(version), tags_(tags), random_(random) {}

  void structure(const TypeInfo& type, void* value) {
    for (const FieldInfo& field : type.fields) {
      if (field.spec.versions.has(version_)) fill(field.spec, *field.type, field.in(value));
    }
    // Numbers that no schema uses, one of them with a tag of two bytes.
    if (auto* unknown = type.unknown_tags_in(value); unknown != nullptr && tags_) *unknown = {{98, "unknown"}, {7000, std::string("\0\xff", 2)}};
  }

 private:
  template <std::integral I>
  void fill(const FieldSpec&, I& value) {
    if constexpr (std::same_as<I, bool>) {
      value = kind_ != Kind::empty && kind_ != Kind::least;
    } else {
      switch (kind_) {
        case Kind::empty: value = 0; break;
        case Kind::least: value = std::numeric_limits<I>::min(); break;
        case Kind::most: value = std::numeric_limits<I>::max(); break;
        case Kind::random: value = static_cast<I>(random_.next()); break;
        default: value = static_cast<I>(++count_ * 0x0101010101010101); break;
      }
    }
  }
  std::string text(std::size_t most_length) {
    switch (kind_) {
      case Kind::empty:
      case Kind::least: return "";
      case Kind::most: return std::string(most_length, 'm');
      case Kind::random: return random_text();
      default: return "text-" + std::to_string(++count_);
    }
  }
  // UTF-8, as Kafka's own classes would otherwise change it.
  std::string random_text() {
    static const std::string pieces[] = {"a", "topic", ".", "-", "\u00fc", "\u4e2d", std::string(1, '\0'), " "};
    std::string out;
    for (std::uint64_t n = random_.below(12); n > 0; --n) out += pieces[random_.below(std::size(pieces))];
    return out;
  }
  // The longest strings only outside arrays, or the messages would have hundreds of megabytes.
  void fill(const FieldSpec&, std::string& value) { value = text(depth_ == 0 ? 32767 : 300); }
  void fill(const FieldSpec&, Bytes& value) { value.data = text(depth_ == 0 ? 70000 : 40000); }
  void fill(const FieldSpec&, Records& value) {
    value = {};
    // In two pieces, one of them long enough to be shared when written.
    value.parts = {Slice::copy(text(40000)), Slice::copy(std::string(kind_ == Kind::empty ? 0 : 600, 'r'))};
  }
  void fill(const FieldSpec& spec, Uuid& value) {
    for (std::uint8_t& byte : value.bytes) fill(spec, byte);
  }
  void fill_array(const FieldSpec& spec, const TypeInfo& type, void* value) {
    std::size_t size = 2;
    if (kind_ == Kind::empty || kind_ == Kind::least) size = 0;
    if (kind_ == Kind::most) size = type.element->kind < TypeKind::uuid ? 300 : depth_ == 0 ? 3 : 2;
    if (kind_ == Kind::random) size = random_.below(4);
    type.container.clear(value, size);
    ++depth_;
    for (std::size_t i = 0; i < size; ++i) fill(spec, *type.element, type.container.append(value));
    --depth_;
  }
  void fill(const FieldSpec& spec, const TypeInfo& type, void* value) {
    if (type.kind == TypeKind::structure) return structure(type, value);
    if (type.kind == TypeKind::array) return fill_array(spec, type, value);
    if (type.kind != TypeKind::nullable) return with_primitive(type, value, [&](auto& primitive) { fill(spec, primitive); });
    const bool null = kind_ == Kind::null || (kind_ == Kind::random && random_.chance(0.3));
    type.container.clear(value, 0);
    if (!null || !spec.null.has(version_)) fill(spec, *type.element, type.container.append(value));
  }

  Kind kind_;
  std::int16_t version_;
  bool tags_;
  Random& random_;
  std::uint64_t count_ = 0;
  int depth_ = 0;
};

/// A message of a kind; with `tags` every structure of a flexible version has two unknown tags.
template <class M>
M sample(Kind kind, std::int16_t version, bool tags, Random& random) {
  auto message = std::make_unique<M>();
  Filler{kind, version, tags && M::kMessage.is_flexible(version), random}.structure(M::kType, message.get());
  return std::move(*message);
}

/// What the tests do with a message, without its C++ type, so that each test is compiled once and not for every message.
struct AnyMessage {
  const MessageInfo* info;
  const TypeInfo* type;
  void* (*create)();
  void (*destroy)(void* message);
  bool (*equal)(const void* a, const void* b);

  template <class M>
  static AnyMessage of() {
    return {&M::kMessage, &M::kType, []() -> void* { return new M; }, [](void* message) { delete static_cast<M*>(message); },
            [](const void* a, const void* b) { return value_as<M>(a) == value_as<M>(b); }};
  }

  std::shared_ptr<void> sample(Kind kind, std::int16_t version, bool tags, Random& random) const {
    std::shared_ptr<void> message(create(), destroy);
    Filler{kind, version, tags && info->is_flexible(version), random}.structure(*type, message.get());
    return message;
  }
  Result<std::shared_ptr<void>> decode(std::string_view bytes, std::int16_t version) const {
    std::shared_ptr<void> message(create(), destroy);
    const Status read = protocol::decode(*info, *type, message.get(), bytes, version, nullptr, {});
    if (!read) return read.error();
    return message;
  }
  std::string bytes_of(const std::shared_ptr<void>& message, std::int16_t version) const {
    Writer out;
    const Status status = encode(*info, *type, message.get(), version, out);
    HW_CHECK(status.ok(), status.error().text.english());
    return out.finish().flat();
  }
};

/// Every message of the schema.
inline std::vector<AnyMessage> all_messages() {
  std::vector<AnyMessage> all;
  for (std::int16_t key = 0; key < 1000; ++key) {
    with_api(key, [&]<class Request, class Response>() {
      all.push_back(AnyMessage::of<Request>());
      all.push_back(AnyMessage::of<Response>());
    });
  }
  all.insert(all.end(), {AnyMessage::of<RequestHeader>(), AnyMessage::of<ResponseHeader>(), AnyMessage::of<ConsumerProtocolSubscription>(),
                         AnyMessage::of<ConsumerProtocolAssignment>(), AnyMessage::of<EndTxnMarker>(), AnyMessage::of<TransactionLogKey>(),
                         AnyMessage::of<TransactionLogValue>()});
  return all;
}

inline AnyMessage message_of(const MessageType& type) {
  for (const AnyMessage& message : all_messages()) {
    if (message.type == type.type) return message;
  }
  HW_CHECK(false, type.info->name);
}

/// f(message, version) for every version of every message.
template <class F>
void each_version(F&& f) {
  for (const AnyMessage& message : all_messages()) {
    for (std::int16_t version = message.info->versions.from; version <= message.info->versions.to; ++version) f(message, version);
  }
}

template <class M>
std::string bytes_of(const M& message, std::int16_t version) {
  Writer out;
  const Status status = encode(message, version, out);
  HW_CHECK(status.ok(), status.error().text.english());
  return out.finish().flat();
}

}  // namespace hw::protocol::samples
