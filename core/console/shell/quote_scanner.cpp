#include "core/console/shell/quote_scanner.h"

#include <algorithm>
#include <array>

namespace hw::scenario::shell {

bool QuoteScanner::starts_escape(std::string_view rest) const {
  return rest.starts_with('\\') && content() != Content::literal && (dialect_ != Dialect::command || is_in_quotes());
}

std::size_t QuoteScanner::read(std::string_view rest) {
  struct Form {
    std::string_view opener;
    Dialect dialect;
    /// The least content in which it opens.
    Content place;
    Part part;
  };
  static constexpr std::string_view kMark{&kUnknownMark, 1};
  static constexpr auto kForms = std::to_array<Form>({
      {"'", Dialect::command, Content::code, {"'", Content::literal}},
      {"\"", Dialect::command, Content::code, {"\"", Content::substitutions}},
      {"$'", Dialect::paste, Content::code, {"'", Content::escapes}},
      {"$(", Dialect::paste, Content::substitutions, {")", Content::code}},
      {"<(", Dialect::paste, Content::code, {")", Content::code}},
      {"${", Dialect::bash, Content::substitutions, {"}", Content::code}},
      {"`", Dialect::bash, Content::substitutions, {"`", Content::escapes}},
      {kMark, Dialect::bash, Content::substitutions, {kMark, Content::literal}},
  });
  if (starts_escape(rest)) return std::min<std::size_t>(2, rest.size());
  if (!open_.empty() && open_.back().is_closed_by_read && rest.starts_with(awaited())) {
    close();
    return 1;
  }
  // The second $ of the process id opens nothing.
  if (dialect_ != Dialect::command && content() >= Content::substitutions && rest.starts_with("$$")) return 2;
  for (const Form& form : kForms) {
    if (dialect_ < form.dialect || content() < form.place || !rest.starts_with(form.opener)) continue;
    open_.push_back(form.part);
    return form.opener.size();
  }
  return 1;
}

std::size_t end_of_quotes(std::string_view command, std::size_t at) {
  QuoteScanner scanner(QuoteScanner::Dialect::command);
  at += scanner.read(command.substr(at));
  while (scanner.depth() > 0 && at < command.size()) at += scanner.read(command.substr(at));
  return at;
}

}  // namespace hw::scenario::shell
