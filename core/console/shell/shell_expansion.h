// Turns a word of a shell line into arguments, as bash does. What cannot be done exactly is unknown (kUnknownMark) or a Refusal.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace hw::scenario::shell {

/// Returns the words that {a,b} and {1..3} stand for. They keep their quotes.
std::vector<std::string> expand_braces(const std::string& word);

/// The numbers from `first` to `last`. There are none if `step` leads away from `last`.
std::vector<std::int64_t> sequence(std::int64_t first, std::int64_t step, std::int64_t last);

/// Each $(...), `...` and <(...) of the word, in the order in which expand() asks for their results.
std::vector<std::string> substitutions_in(const std::string& word);
/// The script inside one of them.
std::string script_of(const std::string& substitution);

struct Scope {
  std::function<std::optional<std::string>(const std::string& name)> variable;
  std::function<std::string(const std::string& substitution)> output_of;
};

struct Field {
  std::string text;
  /// It has *, ? or [ outside quotes, so a shell would replace it with the names of matching files.
  bool is_pattern = false;
};

/// Removes the quotes, and replaces variables, substitutions and $((...)). Without `splits`, there is exactly one field.
std::vector<Field> expand(const std::string& word, const Scope& scope, bool splits);

bool is_assignment(const std::string& word);

std::string marked_unknown(std::string source);
/// The source of the first unknown value in the text, or an empty string.
std::string first_unknown(const std::string& text);
std::string without_marks(std::string text);
/// Refuses a text with an unknown value, and says how to give it one.
void require_known(const std::string& text);

}  // namespace hw::scenario::shell
