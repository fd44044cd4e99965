#include "core/scenario/play/output_paths.h"

#include <re2/re2.h>

#include <filesystem>
#include <map>
#include <optional>
#include <sstream>
#include <system_error>

#include "core/base/decode.h"
#include "core/scenario/play/lesson_file.h"
#include "core/scenario/play/play.h"
#include "core/system/paths.h"

namespace hw::scenario {
namespace {

/// Room for the comments before the first command of a scenario.
constexpr std::size_t kInspectedOutputBytes = std::size_t{64} * 1024;

std::string beginning_of_output(const std::string& path) {
  return has_content(path) ? first_bytes_of(path, kInspectedOutputBytes) : std::string();
}

std::string first_command_in(std::string_view bytes) {
  const Result<std::string> text = decode_text(bytes);
  std::istringstream lines(text ? text.value() : "");
  for (std::string line; std::getline(lines >> std::ws, line);)
    if (!line.starts_with('#') && !line.starts_with('@')) return line;
  return {};
}

bool parses_as_scenario(const std::string& text) {
  const Result<Scenario> scenario = parse_scenario("", text);
  return scenario.ok() && !scenario.value().steps.empty();
}

/// One valid command is too little evidence: a saved terminal session begins with `kafka-topics --describe`, which is one.
bool begins_a_scenario(const std::string& bytes) {
  const std::string first = first_command_in(bytes);
  return first.starts_with("cluster brokers=") || first.starts_with("cluster ids=") || parses_as_scenario(bytes);
}

/// Returns the name of the kind if the file does not begin as that kind does. Each pattern must match the output of every release.
std::optional<TextId> missing_kind(OutputKind kind, const std::string& bytes) {
  const auto unless_begins = [&bytes](const std::string& pattern, TextId name) {
    return RE2::PartialMatch(bytes, RE2("^(?:" + pattern + ")", RE2::Latin1)) ? std::nullopt : std::optional(name);
  };
  const std::string prolog = R"((?:\xEF\xBB\xBF|\s|<\?[^>]*>|<!DOCTYPE[^>]*>|<!--[^>]*-->)*)";
  const std::string certificate = R"(-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----\s*$)";
  switch (kind) {
    case OutputKind::scenario:
      return begins_a_scenario(bytes) ? std::nullopt : std::optional("console.output.kind.scenario"_msg);
    case OutputKind::saved_replay:
      return unless_begins(R"(\{.*"format": ?"highwater-replay")", "console.output.kind.saved_replay"_msg);
    case OutputKind::html:
      return unless_begins(prolog + R"((?i:<!doctype html|<html)\b)", "console.output.kind.html"_msg);
    case OutputKind::png:
      return unless_begins(R"(\x89PNG\r\n)", "console.output.kind.png"_msg);
    case OutputKind::svg:
      return unless_begins(prolog + R"(<svg\b)", "console.output.kind.svg"_msg);
    case OutputKind::gif:
      return unless_begins("GIF8[79]a", "console.output.kind.gif"_msg);
    case OutputKind::junit:
      return unless_begins(prolog + R"(<testsuites?\b)", "console.output.kind.junit"_msg);
    case OutputKind::reassignment_plan:
      return unless_begins(R"(\{\s*(?:"version"\s*:\s*1\s*,\s*)?"partitions"\s*:\s*\[\s*(?:\]|\{[^}]*"replicas"))",
                           "console.output.kind.reassignment_plan"_msg);
    case OutputKind::certificate:
      return unless_begins(certificate, "console.output.kind.certificate"_msg);
    case OutputKind::key_and_certificate:
      return unless_begins(R"(-----BEGIN PRIVATE KEY-----[^-]*-----END PRIVATE KEY-----\s*)" + certificate,
                           "console.output.kind.key_and_certificate"_msg);
    case OutputKind::client_properties:
      return unless_begins(R"(bootstrap\.servers=.*\nsecurity\.protocol=)", "console.output.kind.client_properties"_msg);
    case OutputKind::ready_file:
      return unless_begins(R"(\{"bootstrap_servers":.*\n$|bootstrap\.servers=.*\n(?:(?:metrics|control)=.*\n)*$)",
                           "console.output.kind.ready_file"_msg);
    case OutputKind::confirmed:
      break;
  }
  return std::nullopt;
}

template <class... Args>
Error output_refusal(TextId id, const OutputPath& output, const Args&... args) {
  return {ErrorCode::INVALID_REQUEST, Text::of(id, output.option, output.path, args...)};
}

Status check_replaced_file(const OutputPath& output, const std::vector<std::string>& inputs) {
  std::error_code ignored;
  if (!std::filesystem::is_regular_file(output.path, ignored)) return Done{};
  for (const std::string& input : inputs) {
    const std::string file = input == "-" ? "/dev/stdin" : input;
    if (std::filesystem::equivalent(output.path, file, ignored))
      return output_refusal("console.output.error.is_input"_msg, output, file);
  }
  if (!has_content(output.path)) return Done{};
  const std::string beginning = beginning_of_output(output.path);
  // No command writes a lesson, so its texts would be lost.
  if (output.kind == OutputKind::scenario && api::holds_lesson(beginning))
    return output_refusal("console.output.error.is_lesson"_msg, output);
  if (const std::optional<TextId> name = missing_kind(output.kind, beginning))
    return output_refusal("console.output.error.other_kind"_msg, output, Text(*name));
  return Done{};
}

/// Gives each file one name, whether it exists or not.
class FileNames {
 public:
  std::filesystem::path name_of(const std::filesystem::path& destination) {
    std::error_code error;
    if (std::filesystem::hard_link_count(destination, error) > 1 && !error) {
      for (const std::filesystem::path& other : hard_linked_)
        if (std::filesystem::equivalent(destination, other, error)) return other;
      return hard_linked_.emplace_back(destination);
    }
    const std::filesystem::path name = std::filesystem::weakly_canonical(std::filesystem::absolute(destination, error), error);
    return error ? destination : name;
  }

 private:
  std::vector<std::filesystem::path> hard_linked_;
};

}  // namespace

bool has_content(const std::string& path) {
  std::error_code error;
  return !os::names_descriptor(os::follow_symbolic_links(path)) && std::filesystem::file_size(path, error) > 0 && !error;
}

Status check_outputs(const std::vector<OutputPath>& outputs, const std::vector<std::string>& inputs) {
  FileNames names;
  std::map<std::filesystem::path, const OutputPath*> taken;
  for (const OutputPath& output : outputs) {
    if (output.path.empty()) continue;
    if (Status replaceable = check_replaced_file(output, inputs); !replaceable) return replaceable;
    const std::filesystem::path destination = os::follow_symbolic_links(output.path);
    std::error_code ignored;
    if (os::names_descriptor(destination) || std::filesystem::is_other(destination, ignored)) continue;
    if (const auto [earlier, is_new] = taken.emplace(names.name_of(destination), &output); !is_new)
      return output_refusal("console.output.error.same_file"_msg, output, earlier->second->option, earlier->second->path);
  }
  return Done{};
}

}  // namespace hw::scenario
