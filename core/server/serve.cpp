#include "core/server/serve.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/console/lines/parse_line.h"
#include "core/console/paste/command_input.h"
#include "core/base/search.h"
#include "core/base/secrets.h"
#include "core/base/strings.h"
#include "core/cluster/settings/rules.h"
#include "core/cluster/settings/setting_views.h"
#include "core/language/lexer.h"
#include "core/language/reader.h"
#include "core/language/spelling.h"
#include "core/system/memory_limit.h"
#include "core/system/system.h"

namespace hw::server {
namespace {

// The number of key=value words that a command reads from the text. It is 0 if the text holds anything else, such as a comment or an
// open quote, which would swallow the options after it.
std::size_t count_settings(const std::string& text) {
  constexpr std::string_view kNextOption = " next=1";
  Result<std::vector<scenario::Word>> read = scenario::split_words(text + std::string(kNextOption));
  if (!read || read.value().empty() || read.value().back().column != text.size() + 2) return 0;
  const std::vector<scenario::Word> words = scenario::with_canonical_settings(std::move(read.value()));
  return all_of(words, [](const scenario::Word& word) { return word.is_setting(); }) ? words.size() - 1 : 0;
}

// A setting of an option, as part of a command. Well-formed settings stay as they are, so that units and quotes keep their meaning.
// In any other text, everything after the first = is the value.
Result<std::string> setting_in_command(std::string_view option, const std::string& given) {
  // The simulation has no secret settings and refuses them, so their values could only end up in an error message.
  const std::string text = redact_secrets(clean_option_value(given));
  if (text.empty()) return text;
  if (count_settings(text) > 0) return ' ' + text;
  const std::size_t equals = text.find('=');
  if (equals == 0 || equals == std::string::npos)
    return Error{ErrorCode::INVALID_REQUEST, fmt::format("{}: expected key=value, but got '{}'", option, text)};
  const std::string_view whole = text;
  return ' ' + scenario::quoted_setting(trim(whole.substr(0, equals)), trim(whole.substr(equals + 1)));
}

std::string racks_in_command(const std::vector<std::string>& given) {
  if (given.empty()) return {};
  std::vector<std::string> racks = scenario::split_list(clean_option_value(fmt::format("racks={}", fmt::join(given, ","))));
  racks.front().erase(0, racks.front().find('=') + 1);
  for (std::string& rack : racks) rack = std::string(trim(rack));
  const std::string plain = fmt::format("racks={}", fmt::join(racks, ","));
  return ' ' + (count_settings(plain) == 1 ? plain : scenario::quoted_list("racks", racks));
}

Result<std::string> topic_command(const std::string& topic) {
  const std::string option = "--topic " + redact_secrets(topic);
  const std::vector<std::string> parts = scenario::split_list(topic, ':');
  if (parts.size() < 3) return Error{ErrorCode::INVALID_REQUEST, option + ": expected NAME:PARTITIONS:RF[:key=value,...]"};
  // The name may be in quotes already, as it is in a command.
  std::string name = clean_option_value(parts[0]);
  if (name.size() > 1 && (name.front() == '"' || name.front() == '\'') && name.back() == name.front()) name = name.substr(1, name.size() - 2);
  std::string line = fmt::format("topic create {} {} {}", scenario::in_quotes(name), scenario::quoted_setting("partitions", clean_command(parts[1])),
                                 scenario::quoted_setting("replication", clean_command(parts[2])));
  if (parts.size() == 3) return line;
  const std::string rest = fmt::to_string(fmt::join(parts.begin() + 3, parts.end(), ":"));
  // A comma also separates the items of a value, as in cleanup.policy=compact,delete.
  std::vector<std::string> settings;
  for (const std::string& piece : scenario::split_list(redact_secrets(rest))) {
    const std::string item = clean_option_value(piece);
    if (item == "if-not-exists") line += ' ' + item;
    else if (settings.empty() || item.empty() || item.contains('=')) settings.push_back(item);
    else settings.back() += ',' + item;
  }
  for (const std::string& setting : settings) {
    const Result<std::string> text = setting_in_command(option, setting);
    if (!text) return text.error();
    line += text.value();
  }
  return line;
}

// Clients connect to what they are told: a host, beside which stands each broker's own port.
Status check_advertised(const std::string& host) {
  const auto refuse = [&](std::string_view why) { return Error{ErrorCode::INVALID_REQUEST, fmt::format("--advertise {}: {}", host, why)}; };
  const std::string_view bare = host.starts_with('[') && host.ends_with(']') ? std::string_view(host).substr(1, host.size() - 2) : host;
  if (!bare.empty() && bare.find_first_not_of("0.:") == std::string_view::npos)
    return refuse("clients cannot connect to a wildcard address. Use the host name or address at which they reach this machine");
  if (bare.find_first_of("/ ,") != std::string_view::npos || std::count(bare.begin(), bare.end(), ':') == 1)
    return refuse("expected a host name or address without a port, because each broker has its own port");
  return Done{};
}

// Who is left on for a week keeps what half of the memory that it may use takes, unless told otherwise.
ServeOptions with_room(ServeOptions options) {
  constexpr std::string_view kName = "highwater.log.max.bytes=";
  constexpr std::int64_t kSmallestCap = 1 << 20;
  const std::optional<std::int64_t> bytes = os::usable_memory_bytes(os::memory_bytes());
  const bool told = any_of(options.settings, [&](const std::string& s) { return s.starts_with(kName); });
  if (bytes && !told) options.settings.push_back(fmt::format("{}{}", kName, std::max(*bytes / 2, kSmallestCap)));
  return options;
}

}  // namespace

std::string sentence_of(const api::Failure& failure) {
  const bool is_bug = failure.what != wording_of("memory.exhausted"_msg);
  std::string out = is_bug ? fmt::format("an internal error stopped the cluster: {}", failure.what) : failure.what;
  if (!failure.saved_to.empty()) out += fmt::format(". The session was saved as {}", failure.saved_to);
  if (!failure.not_saved.empty()) out += fmt::format(". The session could not be saved: {}", failure.not_saved);
  return out;
}

Result<std::vector<std::string>> serve_lines(const ServeOptions& options) {
  if (const Status told = check_advertised(options.listen.advertise); !told) return told.error();
  // Brokers on one machine answer each other faster than those of a data centre, which the window draws.
  std::string ids, racks = racks_in_command(options.racks), settings;
  const auto unless_given = [&](std::string_view name, std::string_view value) {
    const std::string begin = fmt::format("{}=", name);
    if (none_of(options.settings, [&](const std::string& s) { return s.starts_with(begin); }))
      settings += fmt::format(" {}{}", begin, value);
  };
  unless_given("highwater.link.delay.us", "200");
  for (const auto& [name, value] : api::small_cluster_settings(options.brokers, options.preset)) unless_given(name, value);
  for (std::int32_t i = 1; i <= options.brokers; ++i) ids += (i > 1 ? "," : "") + std::to_string(i);
  if (options.controllers > 0) racks += fmt::format(" controllers={}", options.controllers);
  for (const std::string& setting : options.settings) {
    const Result<std::string> text = setting_in_command("--set", setting);
    if (!text) return text.error();
    settings += text.value();
  }
  std::vector<std::string> lines{
      fmt::format("cluster ids={} {} seed={}{}{}", ids, scenario::quoted_setting("preset", options.preset), options.seed, racks, settings)};
  for (const std::string& topic : options.topics) {
    Result<std::string> line = topic_command(topic);
    if (!line) return line.error();
    lines.push_back(std::move(line.value()));
  }
  for (const std::string& line : lines)
    if (Result<Command> command = scenario::parse_command(line); !command)
      return Error{command.error().code, fmt::format("`{}`: {}", line, command.error().text)};
  return lines;
}

Result<scenario::Session> serve_session(const ServeOptions& options) {
  const Result<std::vector<std::string>> lines = serve_lines(with_room(options));
  if (!lines) return lines.error();
  scenario::Session session;
  session.show_topic_ids(true);
  for (const std::string& line : lines.value()) {
    const scenario::Answer answer = session.execute(scenario::parse_command(line).value());
    if (!answer.ok) return Error{answer.error.code, fmt::format("`{}`: {}", line, answer.error.text)};
  }
  return session;
}

}  // namespace hw::server
