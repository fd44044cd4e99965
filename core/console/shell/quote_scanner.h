// Follows the quotes, escapes and substitutions of a line. It is the console's only code that knows where they end. Any thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

namespace hw::scenario::shell {

/// Text between two of these marks stands for a value that only the tutorial's own computer has, such as $KAFKA_HOME. It may be
/// passed along, and is refused where the value matters.
inline constexpr char kUnknownMark = '\x1f';

class QuoteScanner {
 public:
  /// Each has the forms of those before it.
  enum class Dialect : std::uint8_t {
    /// Highwater's commands and Kafka's tools have '...' and "...". Only in the latter is a backslash an escape.
    command,
    /// A paste goes on in the next line after $'...', $(...) and <(...) too. It may be PowerShell, whose backtick encloses nothing.
    paste,
    /// The shell also has ${...}, `...` and unknown values.
    bash,
  };

  /// `is_quoted` says that the text is inside double quotes that never end, as a here-document is.
  explicit QuoteScanner(Dialect dialect, bool is_quoted = false) : dialect_(dialect), is_quoted_(is_quoted) {}

  /// Reads the escape, opener, closer or other byte that `rest` starts with, and returns its size. `rest` is not empty.
  std::size_t read(std::string_view rest);
  bool starts_escape(std::string_view rest) const;

  /// For a bracket or block whose start depends on the grammar. Of these, read() closes only ")".
  void open(std::string_view closer) { open_.push_back({closer, Content::code, closer == ")"}); }
  void close() { open_.pop_back(); }

  std::size_t depth() const { return open_.size(); }
  /// What closes the innermost open part, or nothing.
  std::string_view awaited() const { return open_.empty() ? std::string_view() : open_.back().closer; }
  bool is_in_quotes() const { return content() != Content::code; }

 private:
  /// What has a meaning inside a part. Each has the meanings of those before it.
  enum class Content : std::uint8_t { literal, escapes, substitutions, code };
  struct Part {
    std::string_view closer;
    Content content;
    bool is_closed_by_read = true;
  };

  Content content() const { return !open_.empty() ? open_.back().content : is_quoted_ ? Content::substitutions : Content::code; }

  Dialect dialect_;
  bool is_quoted_;
  /// The innermost is last.
  std::vector<Part> open_;
};

/// The position after the quotes of a command that open at `at`, or else after that byte. Unclosed quotes end with the text.
std::size_t end_of_quotes(std::string_view command, std::size_t at);

}  // namespace hw::scenario::shell
