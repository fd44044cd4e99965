// Regular expressions of strangers: matched in time that grows with the text alone, whatever the expression. RE2, as in Kafka (re2j).
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/result.h"

namespace re2 {
class RE2;
}

namespace hw {

/// A value; copies share what was read. Any thread.
class Pattern {
 public:
  /// INVALID_REGULAR_EXPRESSION and RE2's reason.
  static Result<Pattern> parse(std::string_view text);
  /// Whether it describes the whole text.
  bool matches(std::string_view text) const;
  int groups() const;
  /// The text of the first group in the first match, wherever that starts. The expression must have a group.
  std::optional<std::string> capture(std::string_view text) const;

 private:
  explicit Pattern(std::shared_ptr<const re2::RE2> expression) : expression_(std::move(expression)) {}
  std::shared_ptr<const re2::RE2> expression_;
};

}  // namespace hw
