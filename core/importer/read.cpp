#include "core/importer/read.h"

#include <algorithm>
#include <charconv>
#include <climits>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <system_error>

#include <fmt/format.h>
#include <re2/re2.h>

#include "core/base/decode.h"
#include "core/base/strings.h"
#include "core/importer/large_input.h"
#include "core/importer/pieces.h"

namespace hw::importer {
namespace {

constexpr std::size_t kInputBlockBytes = std::size_t{1} << 20;

/// What browsers and word processors leave of tabs and blanks.
std::string plain(std::string_view line) {
  static constexpr std::pair<std::string_view, std::string_view> kEntities[] = {
      {"&#x09;", "\t"}, {"&#9;", "\t"}, {"&nbsp;", " "}, {"&quot;", "\""}, {"&lt;", "<"}, {"&gt;", ">"}, {"&amp;", "&"}, {"\xC2\xA0", " "}, {"\xE2\x80\x8B", ""},
      {"\xE2\x80\xAF", " "}, {"\xE2\x80\x87", " "}};
  if (trimmed(line).starts_with("~~~")) return "```";  // Markdown's other fence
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

/// Removes the time that `kubectl logs --timestamps` and CI systems put in front of each line.
std::string_view without_timestamp(std::string_view line) {
  static const RE2 kTimestamp(R"(\[?(?:\d{4}-\d\d-\d\d[T ])?\d\d:\d\d:\d\d[.,\d]*(?:Z|[+-]\d\d:?\d\d)?\]?(?: |$))");
  if (line.empty() || std::string_view("012[").find(line.front()) == std::string_view::npos) return line;
  re2::StringPiece rest(line.data(), line.size());
  return !is_log_line(line) && RE2::Consume(&rest, kTimestamp) ? line.substr(line.size() - rest.size()) : line;
}

/// Whether decoding removed only the byte order mark and the CR of each CRLF.
bool is_editable_in_place(std::string_view raw, std::string_view decoded) {
  if (raw.starts_with("\xEF\xBB\xBF")) raw.remove_prefix(3);
  for (std::size_t i = 0; i < raw.size(); ++i) {
    if (raw.substr(i, 2) == "\r\n") continue;
    if (!decoded.starts_with(raw[i])) return false;
    decoded.remove_prefix(1);
  }
  return decoded.empty();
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

Text::Text(std::string_view decoded, std::string name) : file(std::move(name)), ends_with_newline(decoded.ends_with('\n')) {
  while (!decoded.empty()) {
    const std::size_t end = decoded.find('\n');
    lines.push_back(plain(without_timestamp(decoded.substr(0, end))));
    decoded.remove_prefix(end == std::string_view::npos ? decoded.size() : end + 1);
  }
  taken.resize(lines.size());
}

Line Text::at(std::size_t i) const {
  const auto next = std::upper_bound(jumps.begin(), jumps.end(), i, [](std::size_t index, const LineJump& jump) { return index < jump.index; });
  const LineJump from = next == jumps.begin() ? LineJump{} : *std::prev(next);
  return {file, static_cast<int>(std::min<std::int64_t>(from.number + static_cast<std::int64_t>(i - from.index), INT_MAX))};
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
  for (const std::string& word : columns_of(words))
    if (!read_id(word, out.emplace_back())) return std::nullopt;
  return out;
}

namespace {

void add_input_error(Found& found, const std::string& file, hw::Text why) { found.remarks.push_back({Remark::Kind::error, {file, 0}, std::move(why)}); }

void run_readers(Text& text, Found& found) {
  const std::size_t known = found.accounts.size() + found.remarks.size();
  // The formats with the strictest shape come first, because nearly any line is valid YAML or a valid property.
  for (const auto reader : {read_quorum_and_groups, read_json_documents, read_kafka_configs, read_api_versions, read_kcat, read_describe,
                            read_quorum_replication, read_rpk, read_broker_tables, read_yaml, read_properties})
    reader(text, found);
  report_unread(text, found.accounts.size() + found.remarks.size() > known, found);
}

/// `next_block` returns an empty block at the end.
template <class NextBlock>
void read_large(NextBlock next_block, const std::string& file, Found& found) {
  LargeInput input;
  Status status = Done{};
  for (bool more = true; more && status.ok();) {
    const std::string_view block = next_block();
    more = !block.empty();
    status = more ? input.add(block) : input.finish();
  }
  if (!status.ok()) return add_input_error(found, file, status.error().text);
  Text text(input.text(), file);
  text.jumps = input.jumps();
  found.texts.push_back({file, text.jumps.empty() ? std::move(input.text()) : std::string()});
  std::string().swap(input.text());
  run_readers(text, found);
  input.report_skipped(file, found);
}

std::string_view take_input_block(std::string_view& rest) {
  const std::string_view block = rest.substr(0, kInputBlockBytes);
  rest.remove_prefix(block.size());
  return block;
}

}  // namespace

void read_text(std::string_view raw, const std::string& file, Found& found) {
  if (raw.size() > kWholeInputBytesMax) return read_large([&] { return take_input_block(raw); }, file, found);
  const Result<std::string> decoded =
      decode_text(raw, to_lower(file).ends_with(".properties") ? TextFormat::java_properties : TextFormat::strict);
  if (!decoded.ok() || decoded.value().find_first_not_of(" \t\f\v\n") == std::string::npos) {
    return add_input_error(found, file, decoded.ok() ? hw::Text("import.error.empty"_msg) : decoded.error().text);
  }
  found.texts.push_back({file, std::string(raw)});
  if (!is_editable_in_place(raw, decoded.value())) found.texts.back().decoded = decoded.value();
  Text text(decoded.value(), file);
  run_readers(text, found);
}

void read_stream(std::istream& in, const std::string& file, Found& found) {
  std::string buffer(kInputBlockBytes, '\0');
  const auto read_block = [&] {
    in.read(buffer.data(), std::ssize(buffer));
    return std::string_view(buffer.data(), static_cast<std::size_t>(in.gcount()));
  };
  std::string head;
  while (in && head.size() <= kWholeInputBytesMax) head += read_block();
  if (head.size() > kWholeInputBytesMax) {
    std::string_view rest = head;
    read_large([&] { return rest.empty() ? read_block() : take_input_block(rest); }, file, found);
  } else if (!in.bad()) {
    read_text(head, file, found);
  }
  if (in.bad()) add_input_error(found, file, "import.error.unreadable"_msg);
}

void read_file(const std::string& path, Found& found) {
  std::error_code fault;
  std::ifstream in;
  if (!std::filesystem::is_directory(path, fault)) in.open(path, std::ios::binary);
  if (!in.is_open()) return add_input_error(found, path, "import.error.unreadable"_msg);
  read_stream(in, path, found);
}

void read_files(const std::vector<std::string>& paths, std::istream* in, Found& found) {
  found.given_files = paths;
  for (const std::string& path : paths) path == "-" && in != nullptr ? read_stream(*in, "", found) : read_file(path, found);
  const auto is_included = [&found](const auto& each) { return found.included_files.contains(each.line.file); };
  std::erase_if(found.accounts, is_included);
  std::erase_if(found.remarks, is_included);
}

}  // namespace hw::importer
