#include "core/importer/compose_files.h"

#include <re2/re2.h>

#include <filesystem>
#include <fstream>
#include <sstream>

#include "core/base/decode.h"
#include "core/base/java_properties.h"
#include "core/base/strings.h"
#include "core/importer/pieces.h"
#include "core/importer/yaml_nodes.h"

namespace hw::importer {
namespace {

/// Many keys of Compose take one value or a list of them.
std::vector<YAML::Node> items_of(const YAML::Node& node) {
  if (!node.IsSequence()) return node.IsNull() ? std::vector<YAML::Node>() : std::vector<YAML::Node>(1, node);
  std::vector<YAML::Node> items;
  for (const YAML::Node& item : node) items.push_back(item);
  return items;
}

/// The file that a volume puts in the place of the broker's configuration. It is empty for any other volume.
std::string mounted_configuration(const YAML::Node& volume) {
  std::string source = text_of(child_of(volume, {"source"}));
  std::string target = text_of(child_of(volume, {"target"}));
  if (volume.IsScalar()) RE2::FullMatch(volume.Scalar(), "(.+?):(/[^:]*)(?::.*)?", &source, &target);
  if (RE2::FullMatch(target, "(?:/mnt/shared|(?:/opt)?/bitnami/kafka|/opt/kafka)/config/?")) return source + "/server.properties";
  return RE2::FullMatch(target, R"(.*/(?:server|kafka|broker|controller)[\w-]*\.properties)") ? source : std::string();
}

}  // namespace

std::optional<std::string> ComposeService::read_given_file(const std::string& path) {
  namespace fs = std::filesystem;
  const fs::path wanted = (fs::path(line_.file).parent_path() / path).lexically_normal();
  std::vector<std::string> given = found_.given_files;
  std::erase_if(given, [&wanted](const std::string& file) { return fs::path(file).filename() != wanted.filename(); });
  // Each broker can have a file of the same name in a folder of its own.
  const bool needs_folder = given.size() > 1 || fs::path(path).lexically_normal().has_parent_path();
  std::error_code ignored;
  if (needs_folder) std::erase_if(given, [&](const std::string& file) { return !fs::equivalent(file, wanted, ignored); });
  std::ifstream in(given.empty() ? std::string() : given.front(), std::ios::binary);
  std::ostringstream bytes;
  bytes << in.rdbuf();
  const Result<std::string> text = decode_text(bytes.str());
  if (in.is_open() && text) {
    found_.included_files.insert(given.front());
    return text.value();
  }
  add_unknown_settings(found_, line_, hw::Text::of("import.compose.file_not_given"_msg, name_, path));
  return std::nullopt;
}

cmd::Settings ComposeService::variables_from_files() {
  static const RE2 kVariable(R"re(\s*(?:export\s+)?(\w+)\s*[=:]\s*(?:'([^']*)'|"([^"]*)"|(.*?))(?:\s+#.*|\s*))re");
  cmd::Settings variables;
  for (const YAML::Node& item : items_of(child_of(service_, {"env_file"}))) {
    std::istringstream lines(read_given_file(text_of(item.IsMap() ? child_of(item, {"path"}) : item)).value_or(""));
    for (std::string line, name, single, quoted, plain; std::getline(lines, line);)
      if (RE2::FullMatch(line, kVariable, &name, &single, &quoted, &plain)) variables[name] = single.append(quoted).append(plain);
  }
  return variables;
}

std::optional<cmd::Settings> ComposeService::mounted_settings(const std::string& image) {
  // Confluent's image writes its own file from the variables.
  if (has_substring(image, "confluentinc/") && !has_substring(command_line(), ".properties")) return std::nullopt;
  std::optional<cmd::Settings> settings;
  for (const char* key : {"volumes", "configs"}) {
    for (const YAML::Node& volume : items_of(child_of(service_, {key}))) {
      const std::string path = mounted_configuration(volume);
      if (path.empty()) continue;
      settings.emplace();
      for (const JavaProperty& property : parse_java_properties(read_given_file(path).value_or("")))
        (*settings)[property.key] = property.value;
    }
  }
  return settings;
}

std::string ComposeService::command_line() const {
  std::string line;
  for (const char* key : {"entrypoint", "command"})
    for (const YAML::Node& word : items_of(child_of(service_, {key}))) line.append(text_of(word)).append(" ");
  return line;
}

cmd::Settings ComposeService::overrides() const {
  static const RE2 kOverride(R"(--override[\s=\\]+["']?([\w.]+)=["']?([^\s"';]*))");
  const std::string line = command_line();
  cmd::Settings settings;
  re2::StringPiece rest(line);
  for (std::string key, value; RE2::FindAndConsume(&rest, kOverride, &key, &value);) settings[key] = value;
  return settings;
}

}  // namespace hw::importer
