#include "core/base/pattern.h"

#include <re2/re2.h>

namespace hw {

Result<Pattern> Pattern::parse(std::string_view text) {
  re2::RE2::Options options;
  options.set_log_errors(false);
  auto expression = std::make_shared<const re2::RE2>(re2::StringPiece(text.data(), text.size()), options);
  if (!expression->ok()) return Error{ErrorCode::INVALID_REGULAR_EXPRESSION, "Regular expression: " + expression->error()};
  return Pattern(std::move(expression));
}

bool Pattern::matches(std::string_view text) const {
  return re2::RE2::FullMatch(re2::StringPiece(text.data(), text.size()), *expression_);
}

int Pattern::groups() const { return expression_->NumberOfCapturingGroups(); }

std::optional<std::string> Pattern::capture(std::string_view text) const {
  std::string group;
  if (!re2::RE2::PartialMatch(re2::StringPiece(text.data(), text.size()), *expression_, &group)) return std::nullopt;
  return group;
}

}  // namespace hw
