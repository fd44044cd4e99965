// Requests that a client could have sent, chosen by the fuzzer's bytes: names and ids that exist, and some that do not.
#pragma once

#include <concepts>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/protocol/batch_build.h"
#include "core/protocol/message.h"

namespace hw::fuzz {

/// The fuzzer's bytes, taken from the front; zeros when they are used up.
class Choices {
 public:
  explicit Choices(std::span<const std::uint8_t> bytes) : bytes_(bytes) {}
  bool empty() const { return at_ >= bytes_.size(); }
  std::uint8_t byte() { return empty() ? 0 : bytes_[at_++]; }
  template <class T, std::size_t n>
  T one_of(const T (&values)[n]) { return values[byte() % n]; }

 private:
  std::span<const std::uint8_t> bytes_;
  std::size_t at_ = 0;
};

/// What answers gave to clients (ids of members and producers, epochs, sessions), by the field's name: a request that names them comes
/// further than one that guesses.
class Learned {
 public:
  void take(const protocol::TypeInfo& type, const void* response, std::int16_t version) {
    for (const protocol::FieldInfo& field : type.fields) {
      if (field.spec.versions.has(version)) note(field.spec.name, *field.type, field.in(response), version);
    }
  }
  const std::string* text(const char* field) const { return find(texts_, field); }
  const std::int64_t* number(const char* field) const { return find(numbers_, field); }

 private:
  // The same thing has more than one name.
  static std::string_view plain(std::string_view field) {
    if (field == "GenerationIdOrMemberEpoch") return "GenerationId";
    return field == "Leader" ? "MemberId" : field;
  }
  template <class Value>
  static const Value* find(const std::map<std::string, Value, std::less<>>& all, const char* field) {
    auto it = all.find(plain(field));
    return it == all.end() ? nullptr : &it->second;
  }
  void note(std::string_view field, const std::string& value) {
    if (field == "MemberId" && !value.empty()) texts_[std::string(field)] = value;
  }
  template <std::integral I>
  void note(std::string_view field, I value) {
    static const std::set<std::string_view> kWanted = {"GenerationId", "MemberEpoch", "ProducerId", "ProducerEpoch", "SessionId"};
    const auto number = static_cast<std::int64_t>(value);
    if (!kWanted.contains(field) || number < 0) return;
    numbers_[std::string(field)] = number;
    if (field == "MemberEpoch") numbers_["GenerationId"] = number;
  }
  void note(std::string_view field, const protocol::TypeInfo& type, const void* value, std::int16_t version) {
    if (type.kind == protocol::TypeKind::structure) return take(type, value, version);
    if (type.element != nullptr) {
      if (const protocol::Elements all = type.container.elements(value); all.count > 0) note(field, *type.element, all[all.count - 1], version);
      return;
    }
    protocol::with_primitive(type, const_cast<void*>(value), [&]<class T>(const T& primitive) {
      if constexpr (std::integral<T> || std::same_as<T, std::string>) note(field, primitive);
    });
  }

  std::map<std::string, std::string, std::less<>> texts_;
  std::map<std::string, std::int64_t, std::less<>> numbers_;
};

class Plausible {
 public:
  Plausible(Choices& choices, std::int16_t version, const protocol::Uuid& topic_id, const Learned* learned = nullptr)
      : choices_(choices), version_(version), topic_id_(topic_id), learned_(learned) {}

  void structure(const protocol::TypeInfo& type, void* value) {
    for (const protocol::FieldInfo& field : type.fields) {
      if (field.is_tagged() && choices_.byte() % 4 != 0) continue;
      if (field.spec.versions.has(version_)) fill(field.spec, *field.type, field.in(value));
    }
  }

 private:
  template <std::integral I>
  void fill(const protocol::FieldSpec& spec, I& value) {
    if (const std::int64_t* known = learned_ != nullptr ? learned_->number(spec.name) : nullptr; known != nullptr && choices_.byte() % 4 != 0) {
      value = static_cast<I>(*known);
      return;
    }
    static constexpr std::int64_t kNumbers[] = {0, 1, -1, 2, 3, 5, 100, 1000, 30000, -2, -3, 60000, 127, -4, INT32_MAX, INT64_MAX, INT64_MIN};
    value = static_cast<I>(choices_.one_of(kNumbers));
  }
  void fill(const protocol::FieldSpec& spec, std::string& value) {
    if (const std::string* known = learned_ != nullptr ? learned_->text(spec.name) : nullptr; known != nullptr && choices_.byte() % 4 != 0) {
      value = *known;
      return;
    }
    static const std::string kNames[] = {"t", "g", "tx", "consumer", "range", "", "member-1", "u", "min.insync.replicas", "1", "2",
                                         "__consumer_offsets", "__transaction_state", "a/b", "retention.ms", std::string(300, 'x')};
    value = choices_.one_of(kNames);
  }
  void fill(const protocol::FieldSpec&, protocol::Bytes& value) { value.data = std::string(choices_.byte() % 40, static_cast<char>(choices_.byte())); }
  void fill(const protocol::FieldSpec&, protocol::Records& value) {
    static constexpr std::int64_t kProducers[] = {-1, 0, 1, 1000};
    static constexpr std::int32_t kSequences[] = {-1, 0, 1, 2, INT32_MAX};
    protocol::NewBatch how;
    how.producer_id = choices_.one_of(kProducers);
    how.producer_epoch = static_cast<std::int16_t>(how.producer_id < 0 ? -1 : choices_.byte() % 3);
    if (const std::int64_t* known = learned_ != nullptr ? learned_->number("ProducerId") : nullptr; known != nullptr && choices_.byte() % 2 == 0) {
      how.producer_id = *known;
      const std::int64_t* epoch = learned_->number("ProducerEpoch");
      how.producer_epoch = static_cast<std::int16_t>(epoch == nullptr ? 0 : *epoch);
    }
    how.base_sequence = how.producer_id < 0 ? -1 : choices_.one_of(kSequences);
    how.transactional = choices_.byte() % 4 == 0;
    how.codec = static_cast<protocol::Codec>(choices_.byte() % 5);
    std::vector<protocol::NewRecord> records(1 + choices_.byte() % 3);
    for (auto& r : records) r.value = "value";
    std::string bytes = protocol::build_batch(how, records);
    if (choices_.byte() % 8 == 0 && !bytes.empty()) bytes[choices_.byte() % bytes.size()] ^= 1;
    value = protocol::Records{protocol::Slice::copy(bytes)};
  }
  void fill(const protocol::FieldSpec&, protocol::Uuid& value) {
    value = choices_.byte() % 3 == 0 ? protocol::Uuid{} : topic_id_;
    if (choices_.byte() % 5 == 0) value.bytes[0] ^= 1;
  }
  void fill(const protocol::FieldSpec& spec, const protocol::TypeInfo& type, void* value) {
    if (type.kind == protocol::TypeKind::structure) return structure(type, value);
    if (type.element == nullptr) return protocol::with_primitive(type, value, [&](auto& primitive) { fill(spec, primitive); });
    std::size_t count = choices_.byte() % 4;
    if (type.kind == protocol::TypeKind::nullable) count = count == 0 && spec.null.has(version_) ? 0 : 1;
    type.container.clear(value, count);
    for (; count > 0; --count) fill(spec, *type.element, type.container.append(value));
  }

  Choices& choices_;
  std::int16_t version_;
  protocol::Uuid topic_id_;
  const Learned* learned_;
};

}  // namespace hw::fuzz
