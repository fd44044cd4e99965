// How Kafka's tools print a command that failed: golden/j-errors, k-reassign, f-groups.
#include <fmt/format.h>

#include "core/base/exception_class.h"
#include "core/base/printable.h"
#include "core/base/secrets.h"
#include "core/console/describe/describe.h"
#include "core/console/tools/tool_call.h"

namespace hw::scenario {
namespace {

/// The arguments of kafka-configs without the server's address.
std::string config_arguments(const Command& command) {
  const std::string line = redact_secrets(tool_line(command));
  const std::size_t at = line.find(" --alter");
  return at == std::string::npos ? line : line.substr(at + 1);
}

std::string config_command(const Command& command, const Error& error) {
  // Taking away what is not set is refused by the tool itself, not by the cluster.
  if (error.text.english().starts_with("Invalid config(s): ")) return error.text;
  // Kafka's exception for a topic that is not there has no text.
  const std::string text = error.code == ErrorCode::UNKNOWN_TOPIC_OR_PARTITION ? std::string() : error.text.english();
  return fmt::format("Error while executing config command with args '{}'\nCaused by: {}: {}", config_arguments(command),
                     exception_class(error.code), text);
}

template <class... T>
bool holds_any_of(const Command& command) {
  return (holds_alternative<T>(command) || ...);
}

std::string tool_error(const Command& command, const Error& error) {
  if (holds_any_of<cmd::TopicCreate, cmd::TopicDelete, cmd::TopicAlter, cmd::Describe>(command)) return "Error while executing topic command : " + error.text;
  if (holds_any_of<cmd::SetTopic, cmd::SetBroker, cmd::SetGroup>(command)) return config_command(command, error);
  if (holds_alternative<cmd::Offsets>(command)) return "Error occurred: " + error.text;
  // What the tool finds itself it prints bare; what the cluster answers, with its class.
  if (holds_alternative<cmd::Reassign>(command))
    return "Error: " + (error.code == ErrorCode::UNKNOWN_TOPIC_OR_PARTITION ? exception_class(error.code) + ": " : "") + error.text;
  if (const auto* groups = get_if<cmd::Groups>(&command); groups != nullptr && groups->group)
    return fmt::format("Error: Executing consumer group command failed due to {}: {}", exception_class(error.code), error.text);
  return error.text;
}

}  // namespace

std::string error_line(const Command& command, const Error& error) { return printable_lines(tool_error(command, error)); }

}  // namespace hw::scenario
