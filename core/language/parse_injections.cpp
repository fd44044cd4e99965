// Reads and writes the commands of core/api/command_injections.h.
#include <algorithm>
#include <cctype>
#include <limits>

#include <fmt/format.h>

#include "core/base/strings.h"
#include "core/language/grammar.h"
#include "core/language/plain.h"
#include "core/protocol/api_table.h"

namespace hw::scenario {
namespace {

using InjectEffect = cmd::Inject::Effect;
using LinkChange = cmd::ClientLink::Change;
using WaitState = cmd::WaitFor::State;

/// Marks a client id that would otherwise be read as a node, such as `7`.
constexpr std::string_view kClientPrefix = "client:";
constexpr std::int64_t kLargestIndex = std::numeric_limits<std::int32_t>::max();

[[noreturn]] void unknown_name(std::string_view what, const std::string& name, const std::vector<std::string>& known,
                               std::string_view example) {
  throw ParseFault{fmt::format("unknown {} '{}'", what, name) +
                   suggestion(name, known, fmt::format(" (for example, {})", example))};
}

std::string read_api_name(const std::string& typed) {
  std::vector<std::string> known;
  for (const protocol::ApiInfo& api : protocol::all_apis()) {
    if (to_lower(api.name) == to_lower(typed)) return std::string(api.name);
    known.emplace_back(api.name);
  }
  unknown_name("API", typed, known, "Produce, Fetch or OffsetCommit");
}

ErrorCode read_error_name(std::string name) {
  std::ranges::transform(name, name.begin(), [](unsigned char c) { return static_cast<char>(std::toupper(c)); });
  const std::optional<ErrorCode> error = error_by_name(name);
  if (error == ErrorCode::NONE) throw ParseFault{"error=NONE is not an error. To remove a rule, use uninject"};
  if (error) return *error;
  std::vector<std::string> known;
  for (std::int16_t code = 1; code < 256; ++code) known.emplace_back(error_name(static_cast<ErrorCode>(code)));
  unknown_name("error", name, known, "NOT_LEADER_OR_FOLLOWER");
}

bool read_when(const std::string& value) {
  const std::string when = to_lower(value);
  if (when != "before" && when != "after")
    throw ParseFault{fmt::format("when: unknown value '{}' (expected: before, after)", value)};
  return when == "after";
}

/// Returns false for an unknown key.
bool read_inject_option(const std::string& key, const std::string& value, cmd::Inject& inject) {
  if (key == "error")
    inject.error = read_error_name(value);
  else if (key == "delay")
    inject.delay = read_duration(value, key);
  else if (key == "topic")
    inject.topic = value;
  else if (key == "group")
    inject.group = value;
  else if (key == "client")
    inject.client = value;
  else if (key == "partition")
    inject.partition = read_index(value, key);
  else if (key == "broker")
    inject.broker = read_broker(value);
  else if (key == "count")
    inject.count = read_integer(value, key, 1, kLargestIndex);
  else if (key == "rate")
    inject.rate = read_percent(value);
  else if (key == "when")
    inject.after = read_when(value);
  else
    return false;
  return true;
}

/// A word that is no node of the cluster is a client id, unless it looks like a misspelt node.
bool is_client_id(const std::string& end) {
  const std::string lower = to_lower(end);
  for (const std::string_view prefix : {"controller", "producer:", "consumer:", "external:", "rack:", "-"}) {
    if (lower.starts_with(prefix) && (prefix != "controller" || lower.size() == prefix.size() || lower[prefix.size()] == '-'))
      return false;
  }
  return lower.find_first_not_of("0123456789<->") != std::string::npos && nearest(lower, {"controller", "zookeeper"}).empty();
}

void read_link_between_nodes(Reader& reader, Commands& out, LinkChange change) {
  switch (change) {
    case LinkChange::delay:
      return plain::read<cmd::LinkDelay>(reader, out);
    case LinkChange::jitter:
      return plain::read<cmd::LinkJitter>(reader, out);
    case LinkChange::loss:
      return plain::read<cmd::LinkLoss>(reader, out);
    case LinkChange::cut:
      return plain::read<cmd::LinkCut>(reader, out);
    case LinkChange::heal:
      return by_hand::read(reader, out, As<cmd::Heal>{});
  }
}

/// Returns false for a key that this kind of wait does not have.
bool read_wait_option(const std::string& key, const std::string& value, cmd::WaitFor& wait) {
  if (key == "timeout")
    wait.timeout = read_duration(value, key);
  else if (key == "hits" && wait.state == WaitState::injection)
    wait.hits = read_integer(value, key, 0, kAnyMost);
  else if (key == "members" && wait.state == WaitState::group)
    wait.members = read_integer(value, key, 1, kLargestIndex);
  else if (key == "not" && wait.state == WaitState::leader)
    wait.former_leader = read_broker(value);
  else if (key == "group" && wait.state == WaitState::offset && !value.empty())
    wait.group = value;
  else
    return false;
  return true;
}

}  // namespace

void by_hand::read(Reader& reader, Commands& out, As<cmd::Inject> /*type*/) {
  constexpr std::string_view kOptions =
      "error=NAME, delay=500ms, disconnect, topic=, partition=, group=, client=, broker=, count=, rate=, when=";
  cmd::Inject inject;
  inject.api = read_api_name(reader.name("an API, such as Produce"));
  std::set<std::string> seen;
  while (!reader.at_end()) {
    const Word& word = reader.next(kOptions);
    const std::string key = to_lower(word.is_setting() ? word.key() : word.text);
    once(seen, key);
    if (!word.is_setting() && error_by_name(word.text))
      throw ParseFault{fmt::format("unknown option '{0}'; did you mean error={0}?", word.text)};
    if (word.is_setting() ? !read_inject_option(key, word.value(), inject) : key != "disconnect") {
      throw ParseFault{fmt::format("unknown option '{}' (expected: {})", key, kOptions)};
    }
  }
  if (seen.count("error") + seen.count("delay") + seen.count("disconnect") != 1)
    throw ParseFault{"give exactly one of error=NAME, delay=500ms and disconnect"};
  if (inject.count && inject.rate) throw ParseFault{"give either count= or rate=, not both"};
  if (inject.partition && !inject.topic) throw ParseFault{"partition= needs topic="};
  inject.effect = seen.contains("error")   ? InjectEffect::error
                  : seen.contains("delay") ? InjectEffect::delay
                                           : InjectEffect::disconnect;
  out.emplace_back(std::move(inject));
}

std::string by_hand::write(const cmd::Inject& command) {
  std::string out = "inject " + command.api;
  const auto option = [&](std::string_view key, const auto& value) {
    if (value) out += ' ' + quoted_setting(key, plain::value_text(*value));
  };
  if (command.effect == InjectEffect::error)
    out += fmt::format(" error={}", error_name(command.error));
  else
    out += command.effect == InjectEffect::delay ? " delay=" + format_duration(command.delay) : " disconnect";
  option("topic", command.topic);
  option("partition", command.partition);
  option("group", command.group);
  option("client", command.client);
  option("broker", command.broker);
  option("count", command.count);
  option("rate", command.rate);
  return command.after ? out + " when=after" : out;
}

void by_hand::read(Reader& reader, Commands& out, As<cmd::Uninject> /*type*/) {
  cmd::Uninject uninject;
  if (!reader.take_in_any_case("all"))
    uninject.rule = read_integer(reader.next("a rule's number, or all").text, "rule", 1, kAnyMost);
  reader.finish();
  out.emplace_back(uninject);
}

std::string by_hand::write(const cmd::Uninject& command) {
  return command.rule ? fmt::format("uninject {}", *command.rule) : "uninject all";
}

// The forms of ClientLink are the last ones of their words, so every link command comes here first.
void by_hand::read(Reader& reader, Commands& out, As<cmd::ClientLink> /*type*/) {
  cmd::ClientLink link{.change = read_verb<LinkChange>(reader)};
  const std::string text = reader.at_end() ? "" : reader.peek()->text;
  const std::size_t first = text.find("->");
  const bool ends_at_rack = first != std::string::npos && is_rack_end(text.substr(first + 2)) && !text.starts_with(kClientPrefix);
  if (is_rack_end(text) || ends_at_rack) return read_rack_link(reader, out, link.change);
  // A client id may contain an arrow itself, so the arrow next to the broker's id counts.
  const std::size_t last = text.rfind("->");
  const bool broker_last = last != std::string::npos && !is_client_id(text.substr(last + 2));
  const std::size_t arrow = broker_last ? last : first;
  if (arrow == std::string::npos || arrow == 0) return read_link_between_nodes(reader, out, link.change);
  const bool both = text[arrow - 1] == '<';
  const std::string from = text.substr(0, arrow - (both ? 1 : 0));
  const std::string to = text.substr(arrow + 2);
  if (!is_client_id(from) && !is_client_id(to)) return read_link_between_nodes(reader, out, link.change);
  link.from_client = is_client_id(from);
  link.client = link.from_client ? from : to;
  if (link.client.starts_with(kClientPrefix)) link.client.erase(0, kClientPrefix.size());
  const std::string& broker = link.from_client ? to : from;
  if (broker.empty() || broker.find_first_not_of("0123456789") != std::string::npos) {
    throw ParseFault{fmt::format("'{}' is not a link: the other end of a client id must be a broker id, as in app->1{}", text,
                                 is_client_id(from) && is_client_id(to) ? " (for racks, write rack:east<->rack:west)" : "")};
  }
  link.broker = read_broker(broker);
  reader.next("a link");
  if (link.change == LinkChange::delay || link.change == LinkChange::jitter)
    link.span = reader.duration("a duration, such as 500ms", verb_word(link.change));
  if (link.change == LinkChange::loss) link.fraction = read_percent(reader.next("a percentage, such as 10%").text);
  reader.finish();
  out.emplace_back(link);
  link.from_client = !link.from_client;
  if (both) out.emplace_back(link);
}

std::string by_hand::write(const cmd::ClientLink& command) {
  const bool is_plain = is_client_id(command.client) && !command.client.starts_with(kClientPrefix);
  const std::string client = fmt::format("{}{}", is_plain ? "" : kClientPrefix, command.client);
  const std::string link =
      command.from_client ? fmt::format("{}->{}", client, command.broker.v) : fmt::format("{}->{}", command.broker.v, client);
  std::string out = fmt::format("{} {}", verb_word(command.change), in_quotes(link));
  if (command.change == LinkChange::delay || command.change == LinkChange::jitter) out += ' ' + format_duration(command.span);
  if (command.change == LinkChange::loss) out += ' ' + plain::field_text(command.fraction);
  return out;
}

void by_hand::read(Reader& reader, Commands& out, As<cmd::WaitFor> /*type*/) {
  constexpr std::array<std::string_view, 4> kOptions = {"hits=N", "members=N", "not=BROKER", "group=G"};
  cmd::WaitFor wait;
  const std::size_t state = reader.keyword({"injection N", "group G", "leader TOPIC-N", "offset TOPIC-N OFFSET"});
  wait.state = static_cast<WaitState>(state);
  if (wait.state == WaitState::injection)
    wait.rule = read_integer(reader.next("a rule's number").text, "rule", 1, kAnyMost);
  else if (wait.state == WaitState::group)
    wait.group = reader.name("the group's name");
  else
    wait.partition = reader.partition();
  if (wait.state == WaitState::offset) wait.offset = Offset{read_integer(reader.next("an offset").text, "offset", 0, kAnyMost)};
  reader.options(fmt::format("{}, timeout=30s", kOptions[state]),
                 [&wait](const std::string& key, const Word& word) { return read_wait_option(key, word.value(), wait); });
  out.emplace_back(std::move(wait));
}

std::string by_hand::write(const cmd::WaitFor& command) {
  std::string out;
  switch (command.state) {
    case WaitState::injection:
      out = fmt::format("wait injection {}", command.rule) + (command.hits == 1 ? "" : fmt::format(" hits={}", command.hits));
      break;
    case WaitState::group:
      out = "wait group " + in_quotes(command.group) + (command.members ? fmt::format(" members={}", *command.members) : "");
      break;
    case WaitState::leader:
      out = "wait leader " + format_partition(command.partition) +
            (command.former_leader ? fmt::format(" not={}", command.former_leader->v) : "");
      break;
    case WaitState::offset:
      out = fmt::format("wait offset {} {}", format_partition(command.partition), command.offset.v);
      if (!command.group.empty()) out += ' ' + quoted_setting("group", command.group);
      break;
  }
  return command.timeout == cmd::WaitFor{}.timeout ? out : out + " timeout=" + format_duration(command.timeout);
}

}  // namespace hw::scenario
