// Finds out whether a shell command goes on in the next line. It parses no further than that. Any thread.
#pragma once

#include <cstddef>
#include <deque>
#include <string>
#include <string_view>

#include "core/console/shell/quote_scanner.h"

namespace hw {

class OpenSyntax {
 public:
  void add_line(std::string_view line);

  bool is_open() const { return is_in_document_ || scanner_.depth() > 0 || ends_with_backslash_ || ends_with_operator_; }
  /// A sentence that says what the lines still lack. It is empty once they are complete.
  std::string awaited() const;
  /// The word that ends the here-document to which the next line belongs, or null.
  const std::string* here_tag() const { return is_in_document_ ? &tags_.front() : nullptr; }
  bool is_in_quotes() const { return scanner_.is_in_quotes(); }

 private:
  bool awaits(std::string_view closer) const { return scanner_.depth() > 0 && scanner_.awaited() == closer; }
  /// Each returns the number of bytes that it has read.
  std::size_t scan(std::string_view rest);
  std::size_t read_unquoted(std::string_view rest, bool is_word_start);
  std::size_t read_bracket(std::string_view rest, bool is_word_start, bool was_at_command);
  std::size_t read_keyword(std::string_view rest);

  scenario::shell::QuoteScanner scanner_{scenario::shell::QuoteScanner::Dialect::paste};
  std::deque<std::string> tags_;
  bool is_in_document_ = false;
  bool is_at_command_ = true;
  /// The line is an echo, whose last word opens no block.
  bool is_plain_text_ = false;
  bool ends_with_backslash_ = false;
  bool ends_with_operator_ = false;
};

}  // namespace hw
