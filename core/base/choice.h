// A value that is one of many types. It is used as std::variant is (get_if, get, holds_alternative, visit, found by their argument), for
// lists that are long and stand in headers that all include: std::variant makes functions for each rest of its list, and their names hold
// the whole of it, which took half of the time to compile. Here a list is named once: struct Commands : Types<Stop, Start> {};
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <new>
#include <type_traits>
#include <utility>

#include "core/base/check.h"

namespace hw {

template <class... T>
struct Types {};

namespace choice {

/// What a choice does with the value in it; null where its bytes are all that counts.
struct Acts {
  std::size_t size;
  void (*copy)(void* to, const void* from);
  void (*move)(void* to, void* from) noexcept;
  void (*destroy)(void* value) noexcept;
};

template <class T>
constexpr Acts acts_of() {
  static_assert(std::is_nothrow_move_constructible_v<T>, "a choice moves what is in it without asking");
  if constexpr (std::is_trivially_copyable_v<T>)
    return {std::is_empty_v<T> ? 0 : sizeof(T), nullptr, nullptr, nullptr};
  else
    return {sizeof(T), [](void* to, const void* from) { ::new (to) T(*static_cast<const T*>(from)); },
            [](void* to, void* from) noexcept { ::new (to) T(std::move(*static_cast<T*>(from))); },
            [](void* value) noexcept { static_cast<T*>(value)->~T(); }};
}

template <class List>
inline constexpr std::size_t kCount = []<class... T>(const Types<T...>&) { return sizeof...(T); }(List{});

/// Filling this compiles the copy, move and destructor of every type in the list. For a long list, declare it `extern template`
/// beside the list and instantiate it in one source file.
template <class List>
struct Table {
  static const std::array<Acts, kCount<List>> kActs;
};
template <class List>
constinit const std::array<Acts, kCount<List>> Table<List>::kActs =
    []<class... T>(const Types<T...>&) { return std::array<Acts, sizeof...(T)>{acts_of<T>()...}; }(List{});

template <class List>
inline constexpr std::size_t kRoom = []<class... T>(const Types<T...>&) { return std::max({sizeof(T)...}); }(List{});
template <class List>
inline constexpr std::size_t kAlign = []<class... T>(const Types<T...>&) { return std::max({alignof(T)...}); }(List{});
/// The place of X in the list; its length where X is not in it.
template <class List, class X>
inline constexpr std::size_t kPlace = []<class... T>(const Types<T...>&) {
  std::size_t place = 0;
  static_cast<void>(((std::is_same_v<T, X> || (++place, false)) || ...));
  return place;
}(List{});
template <class List, class X>
concept Listed = kPlace<List, X> < kCount<List>;

template <class T, class... Rest>
T first_of(const Types<T, Rest...>&);
template <class List>
using First = decltype(first_of(std::declval<const List&>()));
template <class R, class F, class T>
R call(F& f, const void* value) {
  return f(*static_cast<const T*>(value));
}
template <class R, class F, class List>
inline constexpr auto kCalls = []<class... T>(const Types<T...>&) {
  using Call = R (*)(F&, const void*);
  return std::array<Call, sizeof...(T)>{Call{&call<R, F, T>}...};
}(List{});

}  // namespace choice

template <class List>
class Choice {
 public:
  Choice() : Choice(choice::First<List>{}) {}
  template <class T>
    requires choice::Listed<List, std::remove_cvref_t<T>>
  Choice(T&& value) : place_(choice::kPlace<List, std::remove_cvref_t<T>>) {
    ::new (static_cast<void*>(room_)) std::remove_cvref_t<T>(std::forward<T>(value));
  }
  Choice(const Choice& other) : place_(other.place_) {
    if (acts().copy != nullptr)
      acts().copy(room_, other.room_);
    else
      std::memcpy(room_, other.room_, acts().size);
  }
  Choice(Choice&& other) noexcept : place_(other.place_) { take(other); }
  Choice& operator=(const Choice& other) { return *this = Choice(other); }
  Choice& operator=(Choice&& other) noexcept {
    if (this == &other) return *this;
    if (acts().destroy == nullptr) return replace_by(other);
    // The current value may own `other`, so `other` is read before that value is destroyed.
    Choice next(std::move(other));
    return replace_by(next);
  }
  ~Choice() { end(); }

  /// The place of its type in the list.
  std::size_t index() const { return place_; }
  void* value() { return room_; }
  const void* value() const { return room_; }

 private:
  const choice::Acts& acts() const { return choice::Table<List>::kActs[place_]; }
  void take(Choice& other) noexcept {
    if (acts().move != nullptr)
      acts().move(room_, other.room_);
    else
      std::memcpy(room_, other.room_, acts().size);
  }
  Choice& replace_by(Choice& other) noexcept {
    end();
    place_ = other.place_;
    take(other);
    return *this;
  }
  void end() noexcept {
    if (acts().destroy != nullptr) acts().destroy(room_);
  }

  alignas(choice::kAlign<List>) std::byte room_[choice::kRoom<List>];
  std::uint8_t place_;
};

template <class T, class List>
bool holds_alternative(const Choice<List>& choice) {
  static_assert(choice::Listed<List, T>);
  return choice.index() == choice::kPlace<List, T>;
}
/// Null where it holds another type, or there is no choice at all.
template <class T, class List>
const T* get_if(const Choice<List>* choice) {
  return choice != nullptr && holds_alternative<T>(*choice) ? static_cast<const T*>(choice->value()) : nullptr;
}
template <class T, class List>
T* get_if(Choice<List>* choice) {
  return choice != nullptr && holds_alternative<T>(*choice) ? static_cast<T*>(choice->value()) : nullptr;
}
/// Asking for another type than it holds is a bug.
template <class T, class List>
const T& get(const Choice<List>& choice) {
  HW_CHECK(holds_alternative<T>(choice), "a choice holds what is taken from it");
  return *static_cast<const T*>(choice.value());
}
template <class T, class List>
T& get(Choice<List>& choice) {
  HW_CHECK(holds_alternative<T>(choice), "a choice holds what is taken from it");
  return *static_cast<T*>(choice.value());
}
template <class T, class List>
T get(Choice<List>&& choice) {
  return std::move(get<T>(choice));
}
/// f(value), as what it is. `f` gives the same type for all of them.
template <class F, class List>
decltype(auto) visit(F&& f, const Choice<List>& value) {
  using Function = std::remove_reference_t<F>;
  using R = decltype(f(std::declval<const choice::First<List>&>()));
  return choice::kCalls<R, Function, List>[value.index()](f, value.value());
}

}  // namespace hw
