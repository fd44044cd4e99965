#include "core/importer/read.h"

#include <algorithm>
#include <charconv>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <system_error>

#include <fmt/format.h>

#include "core/base/words.h"
#include "core/importer/pieces.h"

namespace hw::importer {
namespace {

constexpr std::size_t kBytesMax = std::size_t{1} << 30;
// Longer lists of what was passed over help nobody.
constexpr std::size_t kIgnoredMax = 50;

/// What browsers and word processors leave of tabs and blanks.
std::string plain(std::string_view line) {
  static constexpr std::pair<std::string_view, std::string_view> kEntities[] = {
      {"&#x09;", "\t"}, {"&#9;", "\t"}, {"&nbsp;", " "}, {"&quot;", "\""}, {"&lt;", "<"}, {"&gt;", ">"}, {"&amp;", "&"}, {"\xC2\xA0", " "}, {"\xE2\x80\x8B", ""}};
  std::string out;
  out.reserve(line.size());
  for (std::size_t at = 0; at < line.size();) {
    const std::size_t next = std::min(line.find_first_of("&\xC2\xE2", at), line.size());
    out += line.substr(at, next - at);
    at = next;
    if (at == line.size()) break;
    const auto entity = std::find_if(std::begin(kEntities), std::end(kEntities), [&](const auto& e) { return line.substr(at, e.first.size()) == e.first; });
    if (entity == std::end(kEntities)) {
      out += line[at++];
    } else {
      out += entity->second;
      at += entity->first.size();
    }
  }
  return out;
}

bool is_empty_talk(std::string_view line) {
  const std::string_view text = trimmed(line);
  return text.empty() || text.starts_with("```") || text.starts_with("$ ") || std::all_of(text.begin(), text.end(), [](char c) { return c == '-' || c == '=' || c == '*' || c == '_'; });
}

/// A tool that failed says what is wrong with the cluster, too.
TextId meaning_of_error(std::string_view line) {
  if (line.find("larger than available brokers: 0") != std::string_view::npos) return "import.tool_failed.no_brokers"_msg;
  if (line.find("larger than available brokers") != std::string_view::npos) return "import.tool_failed.replication_factor"_msg;
  if (line.starts_with("Error while executing")) return "import.tool_failed.other"_msg;
  return {};
}

void tell_rest(const Text& text, Found& found) {
  std::size_t told = 0, more = 0;
  for (std::size_t i = 0; i < text.lines.size(); ++i) {
    if (text.taken[i] || is_empty_talk(text.lines[i])) continue;
    const std::string_view line = trimmed(text.lines[i]);
    if (const TextId meaning = meaning_of_error(line); !meaning.empty()) {
      found.remarks.push_back({Remark::Kind::error, text.at(i), meaning});
      found.remarks.push_back({Remark::Kind::ignored, text.at(i), std::string(line.substr(0, 200))});
    } else if (++told <= kIgnoredMax) {
      found.remarks.push_back({Remark::Kind::ignored, text.at(i), std::string(line.substr(0, 120))});
    } else {
      ++more;
    }
  }
  if (more > 0) found.remarks.push_back({Remark::Kind::ignored, {text.file, 0}, hw::Text::of("import.more_lines_ignored"_msg, more)});
}

}  // namespace

std::string shown(const Line& line) {
  if (line.file.empty()) return line.number > 0 ? fmt::format("line {}", line.number) : "input";
  return line.number > 0 ? fmt::format("{}:{}", line.file, line.number) : line.file;
}

std::string shown(const Place& place) {
  if (place.topic.empty()) return place.broker.v < 0 ? std::string() : fmt::format("broker {}", place.broker.v);
  return place.partition < 0 ? place.topic : fmt::format("{}-{}", place.topic, place.partition);
}

Text::Text(std::string_view raw, std::string name) : file(std::move(name)) {
  if (raw.starts_with("\xEF\xBB\xBF")) raw.remove_prefix(3);
  while (!raw.empty()) {
    const std::size_t end = raw.find('\n');
    std::string_view line = raw.substr(0, end);
    while (line.ends_with('\r')) line.remove_suffix(1);
    lines.push_back(plain(line));
    raw.remove_prefix(end == std::string_view::npos ? raw.size() : end + 1);
  }
  taken.resize(lines.size());
}

std::string_view trimmed(std::string_view text) {
  constexpr std::string_view kBlank = " \t\f\v";
  const std::size_t first = text.find_first_not_of(kBlank);
  if (first == std::string_view::npos) return {};
  return text.substr(first, text.find_last_not_of(kBlank) - first + 1);
}

bool read_number(std::string_view text, std::int64_t& out) {
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), out);
  return error == std::errc() && end == text.data() + text.size();
}

bool read_id(std::string_view text, BrokerId& out) {
  std::int64_t number = 0;
  if (!read_number(trimmed(text), number) || number < 0 || number > INT32_MAX) return false;
  out = BrokerId{static_cast<std::int32_t>(number)};
  return true;
}

std::optional<std::vector<BrokerId>> read_ids(std::string_view text) {
  std::vector<BrokerId> out;
  std::string words(text);
  std::replace(words.begin(), words.end(), ',', ' ');
  std::string_view rest = trimmed(words);
  while (!rest.empty()) {
    const std::size_t end = rest.find_first_of(" \t");
    if (!read_id(rest.substr(0, end), out.emplace_back())) return std::nullopt;
    rest = end == std::string_view::npos ? std::string_view() : trimmed(rest.substr(end));
  }
  return out;
}

Account& account_for(Found& found, const char* source, const Line& line) {
  if (found.accounts.empty() || found.accounts.back().source != source || found.accounts.back().line.file != line.file) {
    Account fresh;
    fresh.source = source;
    fresh.line = line;
    found.accounts.push_back(std::move(fresh));
  }
  return found.accounts.back();
}

void read_text(std::string_view raw, const std::string& file, Found& found) {
  if (raw.size() > kBytesMax) {
    found.remarks.push_back({Remark::Kind::error, {file, 0}, "import.error.too_large"_msg});
    return;
  }
  if (trimmed(raw).empty() || raw.find_first_not_of(" \t\r\n") == std::string_view::npos) {
    found.remarks.push_back({Remark::Kind::error, {file, 0}, "import.error.empty"_msg});
    return;
  }
  found.texts.push_back({file, std::string(raw)});
  Text text(raw, file);
  read_json_documents(text, found);
  read_yaml(text, found);
  read_properties(text, found);
  read_kcat(text, found);
  read_quorum_and_groups(text, found);
  read_describe(text, found);
  tell_rest(text, found);
}

void read_file(const std::string& path, Found& found) {
  std::error_code fault;
  const bool folder = std::filesystem::is_directory(path, fault);
  // Of a pipe nobody knows the size.
  const std::uintmax_t size = std::filesystem::is_regular_file(path, fault) ? std::filesystem::file_size(path, fault) : 0;
  if (!fault && size > kBytesMax) {
    found.remarks.push_back({Remark::Kind::error, {path, 0}, "import.error.too_large"_msg});
    return;
  }
  std::ifstream in;
  if (!folder) in.open(path, std::ios::binary);
  std::string text;
  if (in.is_open()) text.assign(std::istreambuf_iterator<char>(in), {});
  if (!in.is_open()) {
    found.remarks.push_back({Remark::Kind::error, {path, 0}, "import.error.unreadable"_msg});
    return;
  }
  read_text(text, path, found);
}

}  // namespace hw::importer
