#include "core/language/lexer.h"

#include <algorithm>
#include <charconv>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/base/printable.h"
#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/base/text_lines.h"
#include "core/language/replaced_characters.h"
#include "core/language/spelling.h"

namespace hw::scenario {
namespace {

bool is_blank(char c) { return c == ' ' || c == '\t'; }
bool is_control(char c) { return static_cast<unsigned char>(c) < 0x20 || c == 0x7f; }

Error bad_line(Text text) { return Error{ErrorCode::INVALID_REQUEST, std::move(text)}; }

/// Reads one line; `at` is the next character.
class Lexer {
 public:
  explicit Lexer(std::string_view line) : line_(line) {}

  Result<std::vector<Word>> run() {
    std::vector<Word> words;
    for (;;) {
      while (at_ < line_.size() && is_blank(line_[at_])) ++at_;
      if (at_ >= line_.size() || line_[at_] == '#') return words;
      Result<Word> word = read_word();
      if (!word.ok()) return word.error();
      words.push_back(std::move(word.value()));
    }
  }

 private:
  Result<Word> read_word() {
    Word word;
    word.column = at_ + 1;
    while (at_ < line_.size() && !is_blank(line_[at_])) {
      const char c = line_[at_];
      if (c == '"' || c == '\'') {
        word.quoted = true;
        if (Status status = read_quoted(word, c); !status.ok()) return status.error();
        continue;
      }
      if (is_control(c))
        return bad_line(fmt::format("column {}: a control character (0x{:02x}) outside quotes", at_ + 1,
                                 static_cast<unsigned char>(c)));
      if (c == '=' && word.equals == std::string::npos) word.equals = word.text.size();
      const std::size_t length = utf8_length(line_.substr(at_));
      if (length == 0) return bad_line(english("console.error.not_utf8"_msg));
      word.text += line_.substr(at_, length);
      at_ += length;
    }
    word.bare_end = word.equals != std::string::npos && word.equals + 1 == word.text.size() && line_[at_ - 1] == '=';
    return word;
  }

  Status read_quoted(Word& word, char quote) {
    const std::size_t begin = at_++;
    for (; at_ < line_.size(); ++at_) {
      char c = line_[at_];
      if (c == quote) {
        ++at_;
        return Done{};
      }
      if (c == '\\' && quote == '"') {
        if (++at_ >= line_.size()) break;
        switch (line_[at_]) {
          case 'n': c = '\n'; break;
          case 't': c = '\t'; break;
          case '"': c = '"'; break;
          case '\\': c = '\\'; break;
          case 'x': {
            const std::string_view digits = line_.substr(at_ + 1, 2);
            unsigned char byte = 0;
            if (std::from_chars(digits.data(), digits.data() + digits.size(), byte, 16).ptr - digits.data() != 2)
              return bad_line(english("console.error.hex_escape"_msg, at_));
            at_ += 2;
            c = static_cast<char>(byte);
            if (c == ',') word.escaped_commas.push_back(word.text.size());
            break;
          }
          default: return bad_line(fmt::format("column {}: unknown escape '\\{}' (known: \\\" \\\\ \\n \\t \\xNN)", at_, line_[at_]));
        }
      } else if (is_control(c) && c != '\t') {
        return bad_line(fmt::format("column {}: a control character (0x{:02x}) inside quotes", at_ + 1,
                                 static_cast<unsigned char>(c)));
      }
      word.text += c;
    }
    return bad_line(fmt::format("column {}: the quote {} is not closed", begin + 1, quote));
  }

  std::string_view line_;
  std::size_t at_ = 0;
};

/// Edits (insert, delete, replace, swap of neighbours) between two short words.
std::size_t distance(std::string_view a, std::string_view b) {
  std::vector<std::vector<std::size_t>> d(a.size() + 1, std::vector<std::size_t>(b.size() + 1));
  for (std::size_t i = 0; i <= a.size(); ++i) d[i][0] = i;
  for (std::size_t j = 0; j <= b.size(); ++j) d[0][j] = j;
  for (std::size_t i = 1; i <= a.size(); ++i) {
    for (std::size_t j = 1; j <= b.size(); ++j) {
      d[i][j] = std::min({d[i - 1][j] + 1, d[i][j - 1] + 1, d[i - 1][j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1)});
      if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1]) d[i][j] = std::min(d[i][j], d[i - 2][j - 2] + 1);
    }
  }
  return d[a.size()][b.size()];
}

/// The text as it is written between double quotes. In an item of a list, a comma is escaped too.
std::string escaped_for_quotes(std::string_view text, bool in_list = false) {
  std::string out;
  while (!text.empty()) {
    const auto [code_point, length] = first_character(text);
    const std::string_view character = text.substr(0, length);
    if (code_point > ',' && code_point < 0x7f && code_point != '\\') out += text.front();
    else if (character == "\n") out += "\\n";
    else if (character == "\t") out += "\\t";
    else if (character == "\"" || character == "\\") (out += '\\') += character;
    else if (!is_replaced_in_commands(code_point) && !(in_list && code_point == ',')) out += printable(character);
    else for (const char byte : character) out += fmt::format("\\x{:02x}", static_cast<unsigned char>(byte));
    text.remove_prefix(length);
  }
  return out;
}

/// Whether the text would be split, changed or refused without quotes.
bool needs_quotes(std::string_view text) {
  return text.empty() || text.find_first_of(" '") != std::string_view::npos || text == "^" || text == "`" || escaped_for_quotes(text) != text;
}

}  // namespace

bool Word::is_in_any_case(std::string_view keyword) const { return !quoted && to_lower(text) == keyword; }

std::vector<std::string> Word::list() const {
  std::vector<std::string> items(1);
  for (std::size_t i = equals + 1; i < text.size(); ++i) {
    if (text[i] == ',' && !std::binary_search(escaped_commas.begin(), escaped_commas.end(), i)) items.emplace_back();
    else items.back() += text[i];
  }
  return items;
}

Result<std::vector<Word>> split_words(std::string_view line) { return Lexer(line).run(); }

std::string in_quotes(std::string_view text, const std::vector<std::string_view>& keywords) {
  const bool odd = needs_quotes(text) || text.front() == '#' || text.starts_with("--") || text.contains('=') ||
                   any_of(keywords, [&](std::string_view keyword) { return keyword == to_lower(text); });
  return odd ? '"' + escaped_for_quotes(text) + '"' : std::string(text);
}

std::string quoted_setting(std::string_view key, std::string_view value) {
  // An = in the value needs no quotes: the first one of the word parts key and value.
  const bool plain = !needs_quotes(value) && canonical_key(key) == key && canonical_value(key, value) == value;
  return in_quotes(key) + '=' + (plain ? std::string(value) : '"' + escaped_for_quotes(value) + '"');
}

std::string quoted_list(std::string_view key, const std::vector<std::string>& items) {
  if (none_of(items, [](const std::string& item) { return item.contains(','); }))
    return quoted_setting(key, fmt::format("{}", fmt::join(items, ",")));
  std::string out = in_quotes(key) + "=\"";
  for (const std::string& item : items) out += escaped_for_quotes(item, true) + ',';
  out.back() = '"';
  return out;
}

std::string quoted_settings(const std::map<std::string, std::string>& settings) {
  std::string out;
  for (const auto& [key, value] : settings) out += ' ' + quoted_setting(key, value);
  return out;
}

std::string nearest(std::string_view text, const std::vector<std::string>& candidates) {
  if (text.empty() || text.size() > 40) return {};
  std::string best;
  std::size_t best_distance = std::max<std::size_t>(1, std::min<std::size_t>(2, text.size() / 2)) + 1;
  for (const std::string& candidate : candidates) {
    const std::size_t edits = distance(text, candidate);
    if (edits < best_distance) {
      best = candidate;
      best_distance = edits;
    }
  }
  return best;
}

std::string suggestion(std::string_view text, const std::vector<std::string>& candidates, std::string otherwise, std::string_view prefix) {
  const std::string guess = nearest(text, candidates);
  return guess.empty() ? std::move(otherwise) : fmt::format("; did you mean '{}{}'?", prefix, guess);
}

}  // namespace hw::scenario
