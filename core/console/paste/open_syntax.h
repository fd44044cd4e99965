// Finds out whether a shell command goes on in the next line. It parses no further than that. Any thread.
#pragma once

#include <cstddef>
#include <deque>
#include <string>
#include <string_view>
#include <vector>

namespace hw {

class OpenSyntax {
 public:
  void add_line(std::string_view line);

  bool is_open() const { return is_in_document_ || !closers_.empty() || ends_with_backslash_ || ends_with_operator_; }
  /// A sentence that says what the lines still lack. It is empty once they are complete.
  std::string awaited() const;
  /// The word that ends the here-document to which the next line belongs, or null.
  const std::string* here_tag() const { return is_in_document_ ? &tags_.front() : nullptr; }
  bool is_in_quotes() const { return awaits("'") || awaits("$'") || awaits("\""); }

 private:
  bool awaits(std::string_view closer) const { return !closers_.empty() && closers_.back() == closer; }
  /// Each returns the number of bytes that it has read.
  std::size_t read_quoted(std::string_view rest);
  std::size_t read_unquoted(std::string_view rest, bool is_word_start);
  std::size_t read_bracket(std::string_view rest, bool is_word_start, bool was_at_command);
  std::size_t read_keyword(std::string_view rest);

  /// What closes each open quote, bracket and block, the innermost last.
  std::vector<std::string_view> closers_;
  std::deque<std::string> tags_;
  bool is_in_document_ = false;
  bool is_at_command_ = true;
  /// The line is an echo, whose last word opens no block.
  bool is_plain_text_ = false;
  bool ends_with_backslash_ = false;
  bool ends_with_operator_ = false;
};

}  // namespace hw
