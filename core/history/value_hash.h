// Numbers, texts and containers folded into one number, for state_hash.cpp. Any thread.
#pragma once

#include <array>
#include <bit>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <type_traits>
#include <utility>

#include "core/base/text.h"
#include "core/cluster/world/world.h"

namespace hw::history {

/// Structs are taken apart by Self::struct_.
template <class Self>
class ValueHash {
 public:
  std::uint64_t value() const { return h_; }

  void number(std::uint64_t n) {
    h_ = (h_ ^ n) * 0x9e3779b97f4a7c15ULL;
    h_ ^= h_ >> 29;
  }
  void bytes(std::string_view text) {
    number(text.size());
    // Eight bytes make one big-endian number. Written out like this, compilers read them with one instruction.
    const auto* at = reinterpret_cast<const unsigned char*>(text.data());
    const auto* const end = at + text.size();
    using Word = std::uint64_t;
    for (; end - at >= 8; at += 8) {
      number(Word{at[0]} << 56 | Word{at[1]} << 48 | Word{at[2]} << 40 | Word{at[3]} << 32 | Word{at[4]} << 24 | Word{at[5]} << 16 |
             Word{at[6]} << 8 | Word{at[7]});
    }
    Word word = 0;
    for (; at != end; ++at) word = word << 8 | *at;
    number(word);
  }

  template <class T>
  void add(const T& x) {
    using U = std::remove_cvref_t<T>;
    if constexpr (std::is_floating_point_v<U>)
      number(std::bit_cast<std::uint64_t>(static_cast<double>(x)));
    else if constexpr (std::is_enum_v<U> || std::is_integral_v<U>)
      number(static_cast<std::uint64_t>(x));
    else if constexpr (std::is_convertible_v<const U&, std::string_view>)
      bytes(x);
    else if constexpr (requires { x.v; } && sizeof(U) <= 8)   // ids, epochs, offsets
      add(x.v);
    else if constexpr (requires { x.us; } && sizeof(U) == 8)  // times and spans
      add(x.us);
    else if constexpr (requires { typename U::allocator_type; })  // the standard library's containers
      elements(x);
    else if constexpr (!std::is_empty_v<U>)
      static_cast<Self*>(this)->struct_(x);
  }
  /// A session file keeps only the English of a text that came in.
  void add(const Text& text) { bytes(text.english()); }
  void add(TextId id) { bytes(wording_of(id)); }
  template <class Container>
  void elements(const Container& container) {
    number(container.size());
    for (const auto& x : container) add(static_cast<const typename Container::value_type&>(x));
  }
  template <class T, std::size_t N>
  void add(const std::array<T, N>& list) {
    for (const T& x : list) add(x);
  }
  template <class A, class B>
  void add(const std::pair<A, B>& p) {
    add(p.first), add(p.second);
  }
  template <class T>
  void add(const std::optional<T>& x) {
    number(x.has_value());
    if (x) add(*x);
  }
  template <class T>
  void add(const std::shared_ptr<T>& x) {
    number(x != nullptr);
    // The struct of an answer (wire::Answer) follows from the request and from the state that is hashed with it.
    if constexpr (!std::is_void_v<std::remove_const_t<T>>)
      if (x) add(*x);
  }
  template <class List>
  void add(const Choice<List>& v) {
    number(v.index());
    visit([this](const auto& x) { this->add(x); }, v);
  }
  /// Where messages lie in their table comes of what else was sent; struct_(State) adds the messages themselves.
  void add(MessagePlace /*place*/) {}
  template <class... T>
  void all(const T&... x) {
    (add(x), ...);
  }

 private:
  std::uint64_t h_ = 0x243f6a8885a308d3ULL;
};

}  // namespace hw::history
