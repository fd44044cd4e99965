#include "core/language/command_text.h"

#include <algorithm>
#include <span>

#include <fmt/format.h>

#include "core/base/check.h"
#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/language/grammar.h"
#include "core/language/plain.h"
#include "core/language/spelling.h"

namespace hw::scenario {

namespace {

template <class T>
void read_command(Reader& reader, Commands& out) {
  if constexpr (requires { by_hand::read(reader, out, As<T>{}); }) by_hand::read(reader, out, As<T>{});
  else plain::read<T>(reader, out);
}

std::string meaning_of(const Syntax& syntax) {
  std::string out;
  for (const TextId meaning : syntax.meanings) out += render(meaning);
  return out;
}

/// Adds the forms of one command: a new word, or more forms of one that others began.
void add_rows(std::vector<Syntax>& table, std::span<const cmd::Row> rows, void (*read)(Reader&, Commands&)) {
  for (const cmd::Row& row : rows) {
    const std::string_view word = first_word(row);
    auto found = std::find_if(table.begin(), table.end(), [&](const Syntax& syntax) { return syntax.word == word; });
    if (found == table.end()) found = table.insert(table.end(), Syntax{word, "", {}, {}});
    found->usage += (found->usage.empty() ? "" : "\n") + std::string(row.forms);
    if (!row.meaning.empty()) found->meanings.push_back(row.meaning);
    for (const std::string& line : split_list(row.forms, '\n')) {
      plain::Form form(row.forms.substr(row.forms.find(line), line.size()));
      form.next();
      const std::string_view second = form.at_word() ? form.next() : std::string_view();
      std::string expected(second.empty() ? form.peek() : second);
      if (!second.empty() && !form.at_end() && !form.at_word() && !form.peek().starts_with('[')) expected += ' ' + std::string(form.peek());
      found->forms.push_back({second, expected.substr(0, expected.find('[')), read});
    }
  }
}

}  // namespace

void Syntax::read(Reader& reader, Commands& out) const {
  const Form* other = nullptr;
  std::vector<std::string_view> expected;
  for (const Form& form : forms) {
    if (reader.peek() != nullptr && !form.second.empty() && reader.peek()->is_in_any_case(form.second)) return form.read(reader, out);
    if (form.second.empty()) other = &form;
    if (!is_among(expected, form.expected)) expected.push_back(form.expected);
  }
  // Forms of one command alone: it says best what is missing.
  if (other == nullptr && all_of(forms, [&](const Form& f) { return f.read == forms.front().read; })) other = &forms.front();
  if (other != nullptr) return other->read(reader, out);
  reader.keyword(expected);
}

const std::vector<Syntax>& all_syntax() {
  static const std::vector<Syntax> table = [] {
    std::vector<Syntax> out;
    [&]<class... T>(const Types<T...>&) { (add_rows(out, T::rows, read_command<T>), ...); }(cmd::Commands{});
    return out;
  }();
  return table;
}

const Syntax* find_syntax(std::string_view word) {
  const std::string lower = to_lower(word);
  return first_where(all_syntax(), [&](const Syntax& syntax) { return syntax.word == lower; });
}

std::vector<std::string> command_words() {
  std::vector<std::string> out;
  for (const Syntax& syntax : all_syntax()) out.emplace_back(syntax.word);
  return out;
}

std::string_view usage_of(std::string_view word) {
  const Syntax* syntax = find_syntax(word);
  return syntax == nullptr ? std::string_view() : std::string_view(syntax->usage);
}

std::string help_text(std::string_view word) {
  std::string out;
  if (word.empty()) {
    for (const Syntax& syntax : all_syntax()) out += fmt::format("{:<19} {}\n", syntax.word, meaning_of(syntax));
    return out + wording_of("console.help.footer"_msg);
  }
  const Syntax* syntax = find_syntax(word);
  if (syntax == nullptr) return english("console.help.unknown_command"_msg, word) + suggestion(word, command_words());
  return fmt::format("{}\n{}", syntax->usage, meaning_of(*syntax));
}

}  // namespace hw::scenario
