// Text for people, as a value: a message id with its arguments. The core creates it, and the window or the command line renders it
// in the user's language. resources/messages holds the wording of each id. Any thread.
#pragma once

#include <fmt/format.h>

#include <cstddef>
#include <iosfwd>
#include <memory>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

namespace hw {

/// The stable name of a message, written as "broker.killed"_msg. It stays the same when the message is reworded.
class TextId {
 public:
  constexpr TextId() = default;
  /// "" is the absence of a message. No other string converts.
  constexpr TextId(const char (& /*empty*/)[1]) {}
  /// `name` must live as long as the program.
  static constexpr TextId named(const char* name) {
    TextId id;
    id.name_ = name;
    return id;
  }

  constexpr std::string_view name() const { return name_; }
  constexpr bool empty() const { return *name_ == '\0'; }
  constexpr bool operator==(const TextId& other) const { return name() == other.name(); }

 private:
  const char* name_ = "";
};

constexpr TextId operator""_msg(const char* name, std::size_t /*length*/) { return TextId::named(name); }

class Catalog;

/// Either a message, whose arguments are again texts, or a verbatim value that is never translated: a name, a number or Kafka's own
/// words.
class Text {
 public:
  Text() noexcept;
  Text(std::string verbatim) noexcept;
  Text(const char* verbatim);
  Text(TextId id);
  Text(TextId id, std::vector<Text> args);
  // These are not inline, because every Result has an Error, and the compiler would expand them hundreds of times.
  Text(const Text& other);
  Text(Text&& other) noexcept;
  Text& operator=(const Text& other);
  Text& operator=(Text&& other) noexcept;
  ~Text();

  /// A message with arguments. Each that is not a text or an id becomes a verbatim value.
  template <class... Args>
  static Text of(TextId id, const Args&... args) {
    return Text(id, std::vector<Text>{argument(args)...});
  }

  /// The id is empty for a verbatim value.
  TextId id() const;
  /// The arguments of a message. A verbatim value has none.
  std::vector<Text> args() const;
  const std::string& english() const { return english_; }
  /// Renders it with the wording of `catalog`. A message that the catalog lacks is rendered in English.
  std::string in(const Catalog& catalog) const;

  bool empty() const { return english_.empty(); }
  /// The wire protocol, files and the console are in English.
  operator std::string() const { return english_; }
  friend std::string operator+(const std::string& before, const Text& text) { return before + text.english_; }
  friend std::string operator+(const Text& text, const std::string& after) { return text.english_ + after; }
  bool operator==(const Text& other) const { return english_ == other.english_; }

 private:
  template <class T>
  static Text argument(const T& value) {
    if constexpr (std::is_convertible_v<const T&, Text>) {
      return value;
    } else {
      return fmt::to_string(value);
    }
  }

  struct Message;
  std::string english_;
  std::shared_ptr<const Message> message_;
};

using Texts = std::vector<Text>;

std::ostream& operator<<(std::ostream& out, const Text& text);

/// Renders a message in English.
std::string render(TextId id, const Texts& args = {});
/// Renders a message with the wording of `catalog`, and in English if the catalog lacks it.
std::string render(TextId id, const Texts& args, const Catalog& catalog);

/// Renders a piece of console output, which is never translated.
template <class... Args>
std::string english(TextId id, const Args&... args) {
  return Text::of(id, args...).english();
}

/// The English wording of a message, with its placeholders unfilled. It lives as long as the program.
const char* wording_of(TextId id);

}  // namespace hw

template <>
struct fmt::formatter<hw::Text> : fmt::formatter<fmt::string_view> {
  auto format(const hw::Text& text, fmt::format_context& context) const {
    return fmt::formatter<fmt::string_view>::format(text.english(), context);
  }
};
