#include "core/attach/console_line.h"

#include "core/base/search.h"
#include "core/base/secret_lines.h"
#include "core/base/secrets.h"
#include "core/base/strings.h"
#include "core/console/lines/parse_line.h"
#include "core/console/paste/command_input.h"
#include "core/language/command_text.h"

namespace hw::attach {
namespace {

/// Calls `f(key, value)` for each secret setting of `command`. `f` may change the value.
template <class F>
void for_each_secret(Command& command, F f) {
  const auto offer = [&](const std::string& key, std::string& value) {
    if (!value.empty() && (is_secret_key(key) || redact_secrets(value) != value)) f(key, value);
  };
  command = visit(
      [&](auto copy) -> Command {
        if constexpr (requires { copy.settings; }) {
          for (auto& [key, value] : copy.settings) offer(key, value);
        } else if constexpr (requires { offer(copy.key, *copy.value); }) {
          if (copy.value) offer(copy.key, *copy.value);
        }
        return copy;
      },
      command);
}

/// The keys and values of the secret settings in `commands`.
std::vector<std::pair<std::string, std::string>> secret_settings(std::vector<Command> commands) {
  std::vector<std::pair<std::string, std::string>> out;
  for (Command& command : commands) {
    for_each_secret(command, [&](const std::string& key, const std::string& value) { out.emplace_back(key, value); });
  }
  return out;
}

/// Keeps a message translatable if it holds no secret.
Text without_echoes(const Text& text, std::string_view secret) {
  std::string redacted = redact_echoes(text.english(), secret);
  return redacted == text.english() ? text : Text(std::move(redacted));
}

remote::Address comparable_address(remote::Address address) {
  address.host = to_lower(address.host);
  if (address.host == "127.0.0.1" || address.host == "::1" || address.host == "0:0:0:0:0:0:0:1") address.host = "localhost";
  return address;
}

}  // namespace

Result<ConsoleLine> read_console_line(const std::string& typed) {
  const std::string text = clean_command(typed);
  Result<scenario::ToolCall> call = scenario::parse_tool_call(text);
  if (!call.ok()) return Error{call.error().code, without_echoes(call.error().text, secret_tail(text))};
  if (call.value().options.bootstrap_servers.empty() && to_lower(text).contains("--command-config")) {
    return Error{ErrorCode::INVALID_REQUEST, english("console.error.command_config_without_server"_msg)};
  }
  const auto secrets = secret_settings(call.value().commands);
  for (const auto& [key, value] : secrets) {
    // The line was recalled or copied from redacted output. kafka-configs syntax drops the brackets.
    if (value == kHiddenValue || '[' + value + ']' == kHiddenValue) {
      return Error{ErrorCode::INVALID_REQUEST, Text::of("attach.error.hidden_value"_msg, key)};
    }
  }
  ConsoleLine line = console_line_of(std::move(call.value().commands));
  line.options = std::move(call.value().options);
  if (line.commands.size() > 1 && secrets.empty()) line.text = redact_secrets(text);
  return line;
}

ConsoleLine console_line_of(std::vector<Command> commands) {
  std::string text;
  for (const Command& command : commands) text += (text.empty() ? "" : ", ") + scenario::format_command(without_secrets(command));
  return {std::move(text), std::move(commands), {}};
}

Command without_secrets(Command command) {
  for_each_secret(command, [](const std::string& /*key*/, std::string& value) { value = kHiddenValue; });
  return command;
}

Text without_secrets(const Text& text, const std::vector<Command>& commands) {
  Text out = text;
  for (const auto& [key, value] : secret_settings(commands)) out = without_echoes(out, value);
  return out;
}

scenario::Answer without_secrets(scenario::Answer answer, const std::vector<Command>& commands) {
  answer.output = without_secrets(Text(std::move(answer.output)), commands).english();
  answer.error.text = without_secrets(answer.error.text, commands);
  return answer;
}

Status check_bootstrap_servers(const ConsoleLine& line, const std::vector<remote::Address>& addresses,
                               const std::string& cluster_name) {
  for (const std::string& server : line.options.bootstrap_servers) {
    std::string_view host_and_port = trim(server);
    if (const std::size_t scheme = host_and_port.find("://"); scheme != std::string_view::npos) {
      host_and_port.remove_prefix(scheme + 3);
    }
    const Result<remote::Address> named = remote::read_address(std::string(host_and_port));
    const auto is_named = [&](const remote::Address& own) { return comparable_address(own) == comparable_address(named.value()); };
    if (named.ok() && any_of(addresses, is_named)) continue;
    return Error{ErrorCode::INVALID_REQUEST, Text::of("attach.error.other_cluster"_msg, server, cluster_name)};
  }
  return Done{};
}

}  // namespace hw::attach
