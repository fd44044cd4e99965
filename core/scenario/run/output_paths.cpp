#include "core/scenario/run/output_paths.h"

#include <filesystem>
#include <fstream>
#include <map>
#include <sstream>
#include <system_error>

#include "core/base/decode.h"
#include "core/scenario/run/play.h"
#include "core/system/paths.h"

namespace hw::scenario {
namespace {

/// Room for the comments before the first command.
constexpr std::size_t kInspectedScenarioBytes = std::size_t{64} * 1024;
/// A session file names its format in its first line.
constexpr std::size_t kInspectedSessionBytes = 4096;

std::string beginning_of_output(const std::string& path, std::size_t count) {
  if (!has_content(path)) return {};
  std::ifstream file(path, std::ios::binary);
  std::string bytes(count, '\0');
  file.read(bytes.data(), static_cast<std::streamsize>(count));
  bytes.resize(static_cast<std::size_t>(file.gcount()));
  return bytes;
}

bool exists_with_extension(const std::string& path, const char* extension) {
  std::error_code ignored;
  return std::filesystem::is_regular_file(path, ignored) &&
         (path.ends_with(extension) || os::follow_symbolic_links(path).extension() == extension);
}

bool is_existing_session(const std::string& path) {
  return exists_with_extension(path, ".hwsession") ||
         beginning_of_output(path, kInspectedSessionBytes).find(R"("format":"hwsession")") != std::string::npos;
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
  if (is_existing_session(output.path)) return output_refusal("console.output.error.is_session"_msg, output);
  if (!output.is_scenario && is_scenario_file(output.path)) return output_refusal("console.output.error.is_scenario"_msg, output);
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

bool is_scenario_file(const std::string& path) {
  if (exists_with_extension(path, ".hw")) return true;
  const Result<std::string> text = decode_text(beginning_of_output(path, kInspectedScenarioBytes));
  if (!text) return false;
  // Only the first command counts, because a scenario with a mistake is worth keeping too.
  std::istringstream lines(text.value());
  for (std::string line; std::getline(lines >> std::ws, line);) {
    if (line.starts_with('#') || line.starts_with('@')) continue;
    const Result<Scenario> scenario = parse_scenario(path, line);
    return scenario.ok() && !scenario.value().steps.empty();
  }
  return false;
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
