// server.properties, one file or several in one text, as Kafka reads them: `key=value` and `key: value`, comments only at the start of a line, the
// last of two counts, blanks at the end belong to the value (java.util.Properties).
#include <algorithm>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "core/base/words.h"
#include "core/importer/pieces.h"

namespace hw::importer {
namespace {

struct Pair {
  std::string key, value;
};

std::optional<Pair> read_pair(std::string_view line) {
  const std::size_t begin = line.find_first_not_of(" \t");
  if (begin == std::string_view::npos || line[begin] == '#' || line[begin] == '!') return std::nullopt;
  line.remove_prefix(begin);
  const std::size_t end = line.find_first_of("=: \t");
  if (end == std::string_view::npos || end == 0) return std::nullopt;
  Pair out{std::string(line.substr(0, end)), {}};
  line.remove_prefix(end);
  line.remove_prefix(std::min(line.find_first_not_of(" \t"), line.size()));
  // Java takes a blank for the sign between the two as well; here it would be any sentence.
  const bool is_key = std::all_of(out.key.begin(), out.key.end(), [](char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '.' || c == '_' || c == '-'; });
  if (!is_key || line.empty() || (line.front() != '=' && line.front() != ':')) return std::nullopt;
  line.remove_prefix(1);
  line.remove_prefix(std::min(line.find_first_not_of(" \t"), line.size()));
  out.value = std::string(line);
  return out;
}

bool is_comment(std::string_view line) {
  line = trimmed(line);
  return line.starts_with('#') || line.starts_with('!');
}

bool names_a_broker(const std::string& key) { return key == "broker.id" || key == "node.id"; }

/// What was meant where a comment or a blank became a part of the value.
std::string meant(const std::string& value) {
  const std::size_t comment = value.find(" #");
  return std::string(trimmed(std::string_view(value).substr(0, comment)));
}

void add_setting(const Line& line, const Pair& pair, BrokerAccount& broker, Found& found) {
  const std::string clean = meant(pair.value);
  const bool slip = clean != pair.value;
  if (pair.key == "broker.rack") {
    broker.rack = pair.value;
    broker.rack_meant = slip ? clean : std::string();
  }
  if (slip && (pair.key == "broker.rack" || pair.value.find(" #") != std::string::npos))
    found.remarks.push_back({Remark::Kind::warning, line,
                             hw::Text::of("import.properties.trailing_text"_msg, broker.id.v, pair.key,
                                         pair.value, clean),
                             place_of(broker.id)});
  if (broker.settings.contains(pair.key))
    found.remarks.push_back({Remark::Kind::warning, line, hw::Text::of("import.properties.duplicate_key"_msg, broker.id.v, pair.key), place_of(broker.id)});
  broker.settings[pair.key] = pair.value;
}

/// Where files begin behind the first, of several in one text: between the numbers of two brokers, at the first key that was there already, else at the
/// number itself.
std::vector<std::size_t> files_in(const Text& text) {
  std::vector<std::size_t> out;
  std::set<std::string> keys;
  std::string id;
  constexpr std::size_t kNever = SIZE_MAX;
  std::size_t again = kNever;
  for (std::size_t i = 0; i < text.lines.size(); ++i) {
    const std::optional<Pair> pair = text.taken[i] ? std::nullopt : read_pair(text.lines[i]);
    if (!pair) continue;
    if (names_a_broker(pair->key)) {
      const std::string own = meant(pair->value);
      if (!id.empty() && own != id) {
        out.push_back(again == kNever ? i : again);
        keys.clear();
        for (std::size_t n = out.back(); n < i; ++n)
          if (const std::optional<Pair> early = read_pair(text.lines[n])) keys.insert(early->key);
      }
      id = own;
      again = kNever;
      continue;
    }
    if (!keys.insert(pair->key).second && again == kNever && !id.empty()) again = i;
  }
  return out;
}

}  // namespace

void read_properties(Text& text, Found& found) {
  const bool is_one = std::any_of(text.lines.begin(), text.lines.end(), [&](const std::string& line) {
    const std::optional<Pair> pair = read_pair(line);
    return pair && names_a_broker(pair->key);
  });
  if (!is_one) return;
  Account account;
  account.source = "server.properties";
  account.line = {text.file, 1};
  BrokerAccount* broker = nullptr;
  const std::vector<std::size_t> begins = files_in(text);  // each has one broker
  std::size_t next_file = 0;
  std::vector<std::pair<std::size_t, Pair>> before;  // settings that stand above the number of their broker
  for (std::size_t i = 0; i < text.lines.size(); ++i) {
    if (next_file < begins.size() && begins[next_file] == i) broker = nullptr, ++next_file;
    if (text.taken[i]) continue;
    if (is_comment(text.lines[i])) {
      text.taken[i] = true;
      continue;
    }
    const std::optional<Pair> pair = read_pair(text.lines[i]);
    if (!pair) continue;
    text.taken[i] = true;
    const std::string clean = meant(pair->value);
    if (names_a_broker(pair->key)) {
      BrokerId id;
      if (!read_id(clean, id)) {
        found.remarks.push_back({Remark::Kind::warning, text.at(i), hw::Text::of("import.properties.invalid_broker_id"_msg, pair->key, pair->value)});
      } else if (broker == nullptr || broker->id != id) {
        // The next file begins.
        broker = &account.brokers.emplace_back();
        broker->id = id;
        for (const auto& [line, one] : std::exchange(before, {})) add_setting(text.at(line), one, *broker, found);
      }
      continue;
    }
    if (broker == nullptr) before.emplace_back(i, *pair);
    else add_setting(text.at(i), *pair, *broker, found);
  }
  if (!account.brokers.empty()) found.accounts.push_back(std::move(account));
}

}  // namespace hw::importer
