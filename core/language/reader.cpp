#include "core/language/reader.h"

#include <algorithm>
#include <charconv>
#include <limits>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/base/parse_double.h"
#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/language/command_text.h"

namespace hw::scenario {
namespace {

bool all_digits(std::string_view text) {
  return !text.empty() && all_of(text, [](char c) { return c >= '0' && c <= '9'; });
}

struct Unit {
  std::string_view name;
  std::int64_t us;
};
constexpr Unit kUnits[] = {{"us", 1}, {"ms", 1000}, {"s", 1000000}, {"m", 60000000}, {"h", 3600000000},
                           {"millisecond", 1000}, {"milliseconds", 1000}, {"sec", 1000000}, {"second", 1000000}, {"seconds", 1000000},
                           {"min", 60000000}, {"minute", 60000000}, {"minutes", 60000000}, {"hour", 3600000000}, {"hours", 3600000000}};

Error bad_duration(std::string_view text, std::string_view why) {
  return Error{ErrorCode::INVALID_REQUEST, fmt::format("'{}' is not a duration: {} (examples: 10s, 800ms, 1.5s, 2m, 250us)", text,
                                                       why)};
}

/// Takes one number and its unit from `rest`, which is the end of `text`. The unit must be smaller than `unit_us`, and replaces it.
Result<Duration> take_duration_part(std::string_view text, std::string_view& rest, std::int64_t& unit_us) {
  const std::size_t split = rest.find_first_not_of("0123456789.");
  const std::string_view number = rest.substr(0, split);
  if (text.starts_with('-')) return bad_duration(text, "it must not be negative");
  if (number.empty()) return bad_duration(text, "it does not begin with a number");
  if (split == std::string_view::npos) return bad_duration(text, "the unit is missing");
  const std::size_t end = std::min(rest.find_first_of("0123456789", split), rest.size());
  const std::string name = to_lower(trim(rest.substr(split, end - split)));
  rest.remove_prefix(end);
  const Unit* unit = std::find_if(std::begin(kUnits), std::end(kUnits), [&](const Unit& u) { return u.name == name; });
  if (unit == std::end(kUnits)) return bad_duration(text, fmt::format("'{}' is not a time unit", name));
  if (unit->us >= std::exchange(unit_us, unit->us)) return bad_duration(text, "each unit must be smaller than the one before it");
  const std::size_t dot = number.find('.');
  const std::string_view whole = number.substr(0, dot);
  const std::string_view fraction = dot == std::string_view::npos ? std::string_view() : number.substr(dot + 1);
  if (!all_digits(whole) || (dot != std::string_view::npos && !all_digits(fraction)))
    return bad_duration(text, "the number is invalid");
  std::int64_t units = 0;
  const auto read = std::from_chars(whole.data(), whole.data() + whole.size(), units);
  if (read.ec != std::errc() || units > std::numeric_limits<std::int64_t>::max() / 4 / unit->us)
    return bad_duration(text, "it is longer than 70000 years");
  // By digits, not by a double: 0.1s is exactly 100000 us on every machine.
  std::int64_t numerator = 0, denominator = 1;
  for (const char digit : fraction.substr(0, 9)) {
    numerator = numerator * 10 + (digit - '0');
    denominator *= 10;
  }
  const bool finer = fraction.size() > 9 && fraction.find_first_not_of('0', 9) != std::string_view::npos;
  if (finer || numerator * unit->us % denominator != 0) return bad_duration(text, "the smallest unit is 1 microsecond");
  const std::int64_t us = units * unit->us + numerator * unit->us / denominator;
  return Duration{us};
}

}  // namespace

Result<Duration> parse_duration(std::string_view text) {
  Duration total;
  if (text == "0") return total;
  std::string_view rest = text;
  std::int64_t unit_us = std::numeric_limits<std::int64_t>::max();
  do {
    Result<Duration> part = take_duration_part(text, rest, unit_us);
    if (!part.ok()) return part;
    total = total + part.value();
    if (total.us > std::numeric_limits<std::int64_t>::max() / 3) return bad_duration(text, "it is longer than 70000 years");
  } while (!rest.empty());
  return total;
}

std::string format_duration(Duration span) {
  if (span.us % 1000000 == 0) return fmt::format("{}s", span.us / 1000000);
  if (span.us % 1000 == 0) return fmt::format("{}ms", span.us / 1000);
  return fmt::format("{}us", span.us);
}

std::int64_t read_integer(std::string_view text, std::string_view what, std::int64_t least, std::int64_t most) {
  std::int64_t value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (text.empty() || (error != std::errc::result_out_of_range && (error != std::errc() || end != text.data() + text.size())))
    throw ParseFault{fmt::format("{}: '{}' is not a whole number", what, text)};
  if (error == std::errc::result_out_of_range || value < least || value > most)
    throw ParseFault{fmt::format("{}: {} is out of range ({} to {})", what, text, least, most)};
  return value;
}

std::uint64_t read_seed(std::string_view text) {
  std::uint64_t value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (text.empty() || error != std::errc() || end != text.data() + text.size())
    throw ParseFault{fmt::format("seed: '{}' is not a whole number from 0 to {}", text, std::numeric_limits<std::uint64_t>::max())};
  return value;
}

std::int32_t read_index(std::string_view text, std::string_view what) { return static_cast<std::int32_t>(read_integer(text, what, 0, INT32_MAX)); }

BrokerId read_broker(std::string_view text) { return BrokerId{read_index(text, "broker")}; }

std::vector<std::string> split_list(std::string_view text, char separator) {
  const std::vector<std::string_view> parts = split_at(text, separator);
  return {parts.begin(), parts.end()};
}

std::vector<BrokerId> read_brokers(std::string_view text, char separator) {
  std::vector<BrokerId> out;
  for (const std::string& part : split_list(text, separator)) out.push_back(read_broker(part));
  return out;
}

std::vector<std::vector<BrokerId>> read_assignment(std::string_view text) {
  std::vector<std::vector<BrokerId>> out;
  for (const std::string& part : split_list(text)) out.push_back(read_brokers(part, ':'));
  return out;
}

std::vector<std::optional<cmd::GivenState>> read_states(std::string_view text) {
  std::vector<std::optional<cmd::GivenState>> out;
  for (const std::string& part : split_list(text)) {
    std::optional<cmd::GivenState>& state = out.emplace_back();
    if (part.empty()) continue;
    const std::vector<std::string> pieces = split_list(part, '/');
    state.emplace();
    std::vector<BrokerId>* const lists[] = {&state->isr, &state->elr, &state->last_known_elr, &state->adding, &state->removing};
    if (pieces.size() < 2 || pieces.size() > 1 + std::size(lists))
      throw ParseFault{fmt::format("state: '{}' is not LEADER/ISR, such as 1/1:2 or none/3", part)};
    if (pieces[0] != "none") state->leader = read_broker(pieces[0]);
    for (std::size_t i = 1; i < pieces.size(); ++i)
      if (!pieces[i].empty()) *lists[i - 1] = read_brokers(pieces[i], ':');
  }
  return out;
}

std::string format_states(const std::vector<std::optional<cmd::GivenState>>& states) {
  std::string out;
  for (std::size_t i = 0; i < states.size(); ++i) {
    if (i > 0) out += ',';
    if (!states[i]) continue;
    const cmd::GivenState& s = *states[i];
    std::string one = s.leader.v < 0 ? "none" : std::to_string(s.leader.v);
    for (const auto* list : {&s.isr, &s.elr, &s.last_known_elr, &s.adding, &s.removing}) one += '/' + format_brokers(*list, ':');
    while (one.ends_with("//")) one.pop_back();
    if (one.ends_with('/') && std::count(one.begin(), one.end(), '/') > 1) one.pop_back();
    out += one;
  }
  return out;
}

std::pair<std::string, std::optional<std::int32_t>> split_partition(std::string_view text) {
  const std::size_t dash = text.rfind('-');
  if (dash == std::string_view::npos || dash == 0 || !all_digits(text.substr(dash + 1)) || text.size() - dash > 11)
    return {std::string(text), std::nullopt};
  std::int64_t number = 0;
  std::from_chars(text.data() + dash + 1, text.data() + text.size(), number);
  if (number > std::numeric_limits<std::int32_t>::max()) return {std::string(text), std::nullopt};
  return {std::string(text.substr(0, dash)), static_cast<std::int32_t>(number)};
}

cmd::PartitionName read_partition(std::string_view text) {
  auto [topic, partition] = split_partition(text);
  if (!partition) throw ParseFault{fmt::format("'{}' is not a partition (expected: TOPIC-NUMBER, such as test_repli-0)", text)};
  return cmd::PartitionName{std::move(topic), *partition};
}

NodeId read_node(std::string_view typed) {
  const std::string lower = to_lower(typed);
  const std::string_view text = lower;
  if (text == "controller") return kControllerNode;
  if (text == "zookeeper") return kZookeeperNode;
  if (text.starts_with("controller-")) return controller_node(static_cast<std::int32_t>(read_integer(text.substr(11), "controller", 0, std::numeric_limits<std::int32_t>::max() - 1)));
  for (const auto& [prefix, kind] : {std::pair<std::string_view, NodeKind>{"producer:", NodeKind::producer},
                                     {"consumer:", NodeKind::consumer},
                                     {"external:", NodeKind::external}}) {
    if (text.starts_with(prefix)) return NodeId{kind, read_index(text.substr(prefix.size()), prefix.substr(0, prefix.size() - 1))};
  }
  if (!all_digits(text) && !text.starts_with('-'))
    throw ParseFault{fmt::format("'{}' is not a link endpoint (expected: a broker id, controller, controller-101, zookeeper, "
                                 "producer:N, consumer:N, external:N or rack:NAME)", typed)};
  return node(read_broker(text));
}

Duration read_duration(std::string_view text, std::string_view what) {
  Result<Duration> span = parse_duration(text);
  if (!span.ok()) throw ParseFault{fmt::format("{}: {}", what, span.error().text)};
  if (span.value() > kLongestWait) throw ParseFault{fmt::format("{}: {} is out of range (0s to 24h)", what, text)};
  return span.value();
}

double read_percent(std::string_view text) {
  const std::string_view number = text.substr(0, text.size() - (text.ends_with('%') ? 1 : 0));
  const std::optional<double> parsed = parse_double(number);
  if (!text.ends_with('%') || !parsed) throw ParseFault{fmt::format("'{}' is not a percentage (for example, 10%)", text)};
  const double value = *parsed;
  if (!(value >= 0 && value <= 100)) throw ParseFault{fmt::format("{} is out of range (0% to 100%)", text)};
  return value / 100;
}

std::string format_partition(const cmd::PartitionName& partition) {
  return in_quotes(fmt::format("{}-{}", partition.topic, partition.partition));
}

std::string format_brokers(const std::vector<BrokerId>& ids, char separator) {
  std::string out;
  for (const BrokerId id : ids) {
    if (!out.empty()) out += separator;
    out += std::to_string(id.v);
  }
  return out;
}

// --- Reader
// -----------------------------------------------------------------------------------------------------------------------

const Word& Reader::next(std::string_view needed) {
  if (at_end()) throw ParseFault{fmt::format("the line ends after '{}' (expected: {})", so_far(), needed)};
  return words_[at_++];
}

std::size_t Reader::keyword(const std::vector<std::string_view>& words) {
  const std::string expected = fmt::format("{}", fmt::join(words, ", "));
  std::vector<std::string> candidates;
  for (const std::string_view word : words) candidates.emplace_back(word.substr(0, word.find(' ')));
  const Word& word = next(expected);
  for (std::size_t i = 0; i < candidates.size(); ++i)
    if (word.is_in_any_case(candidates[i])) return i;
  --at_;
  unexpected(word, expected, candidates);
}

bool Reader::take(std::string_view keyword) {
  if (at_end() || !words_[at_].is(keyword)) return false;
  ++at_;
  return true;
}

bool Reader::take_in_any_case(std::string_view keyword) {
  if (at_end() || !words_[at_].is_in_any_case(keyword)) return false;
  ++at_;
  return true;
}

Duration Reader::duration(std::string_view needed, std::string_view what) {
  constexpr std::size_t kMostWords = 2 * std::size(kUnits);
  std::string text = next(needed).text, longer = text;
  const std::size_t first = at_;
  for (std::size_t i = first; i < words_.size() && i < first + kMostWords; ++i) {
    (longer += ' ') += words_[i].text;
    if (!parse_duration(longer).ok()) continue;
    text = longer;
    at_ = i + 1;
  }
  return read_duration(text, what);
}

std::string Reader::name(std::string_view needed) {
  const Word& word = next(needed);
  if (word.is_setting() || word.is_option()) {
    --at_;
    throw ParseFault{fmt::format("found '{}' instead of {} (after '{}')", word.text, needed, so_far())};
  }
  return word.text;
}

cmd::PartitionName Reader::partition() { return read_partition(name("a partition, TOPIC-NUMBER")); }

cmd::Settings Reader::settings(const std::function<bool(const Word&)>& first, std::string_view known) {
  cmd::Settings out;
  std::set<std::string> seen;
  while (!at_end()) {
    if (!peek()->is_setting()) unexpected(*peek(), known, {});
    const Word& word = next(known);
    once(seen, word.key());
    if (!first(word)) out[word.key()] = word.value();
  }
  return out;
}

void Reader::options(std::string_view known, const std::function<bool(const std::string& key, const Word&)>& read) {
  const cmd::Settings others = settings([&read](const Word& word) { return read(to_lower(word.key()), word); }, known);
  if (!others.empty()) throw ParseFault{fmt::format("unknown option '{}' (expected: {})", others.begin()->first, known)};
}

bool Reader::has_setting(std::string_view key) const {
  return std::any_of(words_.begin() + static_cast<std::ptrdiff_t>(at_), words_.end(), [key](const Word& word) { return word.is_setting() && word.key() == key; });
}

void Reader::finish() {
  if (!at_end()) unexpected(words_[at_], "the end of the line", {});
}

void Reader::unexpected(const Word& word, std::string_view expected, const std::vector<std::string>& candidates) const {
  throw ParseFault{fmt::format("unknown word '{}' after '{}' (expected: {})", word.text, so_far(), expected) + suggestion(word.text, candidates)};
}

std::string Reader::so_far() const {
  std::string out;
  for (std::size_t i = 0; i < at_; ++i) out += (i == 0 ? "" : " ") + words_[i].text;
  if (out.size() > 200) out = out.substr(0, 197) + "...";
  return out;
}

}  // namespace hw::scenario
