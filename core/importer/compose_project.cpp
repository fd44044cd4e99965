#include "core/importer/compose_project.h"

#include <re2/re2.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>
#include <string_view>
#include <system_error>
#include <utility>

#include "core/base/decode.h"
#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/cluster/settings/config_catalog.h"
#include "core/importer/pieces.h"
#include "core/importer/yaml_nodes.h"

namespace hw::importer::compose {
namespace {

namespace fs = std::filesystem;

constexpr int kNestingMax = 16;
constexpr std::size_t kFilesMax = 100;
constexpr std::size_t kFileBytesMax = std::size_t{4} << 20U;
/// Variables that repeat each other could otherwise grow without bound.
constexpr std::size_t kValueBytesMax = std::size_t{1} << 16U;

Value interpolate(std::string_view text, const Variables& variables, int depth = 0);

/// `text` begins after "${". Returns npos if the brace is never closed.
std::size_t closing_brace(std::string_view text) {
  int open = 1;
  for (std::size_t i = 0; i < text.size(); ++i) {
    open += text[i] == '{' ? 1 : text[i] == '}' ? -1 : 0;
    if (open == 0) return i;
  }
  return std::string_view::npos;
}

/// NAME, or NAME with one of the operators -, :-, +, :+, ? and :? and its argument.
Value substitute(const std::string& expression, const Variables& variables, int depth) {
  static const RE2 kExpression(R"((?s)(\w+)(?:(:?)([-+?])(.*))?)");
  std::string name;
  std::string colon;
  std::string sign;
  std::string argument;
  if (depth > kNestingMax || !RE2::FullMatch(expression, kExpression, &name, &colon, &sign, &argument)) return {"${?}", true};
  const auto found = variables.find(name);
  const bool is_set = found != variables.end() && (colon.empty() || !found->second.text.empty());
  if (sign == "+") return is_set ? interpolate(argument, variables, depth + 1) : Value{.is_default = true};
  if (is_set) return found->second;
  if (sign != "-") return {"${" + name + "?}", true};
  Value fallback = interpolate(argument, variables, depth + 1);
  fallback.is_default = true;
  return fallback;
}

Value interpolate(std::string_view text, const Variables& variables, int depth) {
  static const RE2 kName(R"(([A-Za-z_]\w*))");
  Value out;
  for (std::size_t at = 0; (at = text.find('$')) != std::string_view::npos;) {
    out.text += text.substr(0, at);
    text.remove_prefix(at + 1);
    Value part{"$"};
    re2::StringPiece rest(text.data(), text.size());
    if (text.starts_with('$')) {
      text.remove_prefix(1);
    } else if (text.starts_with('{')) {
      const std::size_t end = closing_brace(text.substr(1));
      if (end == std::string_view::npos) return {out.text + "${?}", true};
      part = substitute(std::string(text.substr(1, end)), variables, depth);
      text.remove_prefix(end + 2);
    } else if (std::string name; RE2::Consume(&rest, kName, &name)) {
      part = substitute(name, variables, depth);
      text.remove_prefix(name.size());
    }
    if (out.text.size() + part.text.size() > kValueBytesMax) return {"${?}", true};
    out.text += part.text;
    out.is_unset = out.is_unset || part.is_unset;
    out.is_default = out.is_default || part.is_default;
  }
  out.text += text;
  return out;
}

/// A value may use `outer` and the lines above it, and a quoted one may span lines. Returns nothing if a quote is never closed.
std::optional<Variables> parse_env_file(const std::string& text, Variables outer) {
  static const RE2 kName(R"([ \t]*(?:export[ \t]+)?([\w.-]+)[ \t]*[=:])");
  static const RE2 kQuoted(R"re((?s)[ \t]*(?:'((?:[^'\\]|\\.)*)'|"((?:[^"\\]|\\.)*)"))re");
  static const RE2 kLine(R"((.*)\n?)");
  static const RE2 kPlain(R"(\s*(.*?)(?:\s+#.*|\s*))");
  Variables variables;
  for (re2::StringPiece rest(text); !rest.empty();) {
    std::string name;
    std::string single;
    std::string value;
    std::string line;
    const bool has_name = RE2::Consume(&rest, kName, &name);
    const bool is_quoted = has_name && RE2::Consume(&rest, kQuoted, &single, &value);
    const std::size_t before = rest.size();
    if (!RE2::Consume(&rest, kLine, &line) || (before > 0 && rest.size() == before)) return std::nullopt;
    if (!has_name) continue;
    if (!is_quoted && (!RE2::FullMatch(line, kPlain, &value) || value.starts_with('"') || value.starts_with('\'')))
      return std::nullopt;
    outer[name] = variables[name] = single.empty() ? interpolate(value, outer) : Value{single};
  }
  return variables;
}

bool is_reset(const YAML::Node& node) { return node.Tag() == "!reset"; }
/// Whether the value takes the place of an inherited one, instead of being merged with it.
bool replaces(const YAML::Node& node) { return is_reset(node) || node.Tag() == "!override"; }

/// Returns nothing if the file cannot be read, and an error if it is not text.
std::optional<Result<std::string>> read_small_file(const fs::path& path, TextFormat format) {
  std::error_code ignored;
  if (!fs::is_regular_file(path, ignored) || fs::file_size(path, ignored) > kFileBytesMax) return std::nullopt;
  std::ifstream in(path, std::ios::binary);
  std::ostringstream bytes;
  bytes << in.rdbuf();
  return in.is_open() ? std::optional(decode_text(bytes.str(), format)) : std::nullopt;
}

/// Empty if the user has not given that file.
std::string given_path(const std::string& folder, const std::string& path, const Found& found) {
  const fs::path wanted = (fs::path(folder) / path).lexically_normal();
  std::vector<std::string> given = found.given_files;
  std::erase_if(given, [&wanted](const std::string& file) { return fs::path(file).filename() != wanted.filename(); });
  // Each broker can have a file of the same name in a folder of its own.
  const bool needs_folder = given.size() > 1 || fs::path(path).lexically_normal().has_parent_path();
  std::error_code ignored;
  if (needs_folder) std::erase_if(given, [&](const std::string& file) { return !fs::equivalent(file, wanted, ignored); });
  return given.empty() ? std::string() : given.front();
}

/// The entries of a map, including those of its merge keys.
std::map<std::string, YAML::Node> members_of(const YAML::Node& map) {
  std::map<std::string, YAML::Node> members;
  for (const auto& entry : entries_of(map)) members.emplace(entry.first, child_of(map, {entry.first.c_str()}));
  return members;
}

struct Document {
  YAML::Node root;
  std::string folder;
  Variables variables;
};

class Loader {
 public:
  Loader(Line line, Found& found) : line_(std::move(line)), folder_(fs::path(line_.file).parent_path().string()), found_(found) {}

  Project load(const YAML::Node& root) {
    const Document document{root, folder_, dot_env(folder_, {})};
    if (const auto profiles = document.variables.find("COMPOSE_PROFILES"); profiles != document.variables.end())
      project_.profiles = split_config_list(profiles->second.text);
    add_services(document, 0);
    for (const std::string& path : override_files(document)) merge_override(document, path);
    for (Service& service : project_.services) service.unread_dot_env = unread_dot_env_;
    return std::move(project_);
  }

 private:
  void warn(hw::Text text) { found_.remarks.push_back({Remark::Kind::warning, line_, std::move(text)}); }

  bool is_beside(const std::string& folder, const std::string& name) const {
    std::error_code ignored;
    return !line_.file.empty() && fs::exists(fs::path(folder) / name, ignored);
  }

  Variables variables_in(const std::string& text, const std::string& path, const Variables& outer) {
    std::optional<Variables> variables = parse_env_file(text, outer);
    if (!variables && reported_.insert("quote " + path).second)
      add_unknown_settings(found_, line_, hw::Text::of("import.compose.open_quote"_msg, path));
    return variables.value_or(Variables());
  }

  Service* service_named(const std::string& name) {
    return first_where(project_.services, [&name](const Service& each) { return each.name == name; });
  }

  /// The files of several hosts may have the same service names, but each then has an image of its own.
  bool is_override(const Document& main, const std::string& given) {
    if (!api::is_compose_path(given) || found_.included_files.contains(given)) return false;
    const std::optional<Document> other = open_file(main, given);
    const YAML::Node services = other ? child_of(other->root, {"services"}) : YAML::Node();
    if (services.IsMap() && fs::path(given).filename().string().contains("override")) return true;
    return any_of(members_of(services), [this](const auto& entry) {
      const Service* known = service_named(entry.first);
      const auto has = [&entry](const char* key) { return !child_of(entry.second, {key}).IsNull(); };
      return known != nullptr && (known->keys.contains("image") || known->keys.contains("build")) && !has("image") &&
             !has("build") && !has("extends");
    });
  }

  /// The later inputs that change this file, as with several -f options. Without any, Compose looks for one beside a default file.
  std::vector<std::string> override_files(const Document& main) {
    std::vector<std::string> files;
    for (auto given = std::ranges::find(found_.given_files, line_.file); given != found_.given_files.end(); ++given)
      if (*given != line_.file && is_override(main, *given)) files.push_back(*given);
    found_.included_files.insert(files.begin(), files.end());
    if (!files.empty() || !RE2::FullMatch(fs::path(line_.file).filename().string(), R"((?:docker-)?compose\.ya?ml)")) return files;
    for (const char* name :
         {"compose.override.yml", "compose.override.yaml", "docker-compose.override.yml", "docker-compose.override.yaml"}) {
      if (!is_beside(folder_, name)) continue;
      const std::string path = path_to_follow(folder_, name).string();
      if (!path.empty()) return {path};
      add_unknown_settings(found_, line_, hw::Text::of("import.compose.override_file"_msg, name));
      break;
    }
    return {};
  }

  void merge_override(const Document& main, const std::string& path) {
    const std::string name = fs::path(path).filename().string();
    std::optional<Document> document = open_file(main, path);
    if (!document) return add_unknown_settings(found_, line_, hw::Text::of("import.compose.override_file"_msg, name));
    found_.remarks.push_back({Remark::Kind::assumption, line_, hw::Text::of("import.assumption.compose_override"_msg, name)});
    // Its paths are relative to the first file.
    document->folder = folder_;
    const YAML::Node services = child_of(document->root, {"services"});
    for (const auto& entry : services.IsMap() ? services : YAML::Node(YAML::NodeType::Map)) {
      const std::string key = text_of(entry.first);
      if (replaces(entry.second)) std::erase_if(project_.services, [&key](const Service& each) { return each.name == key; });
      if (is_reset(entry.second)) continue;
      if (service_named(key) == nullptr) project_.services.push_back({.name = key, .line = line_});
      merge(*document, entry.second, 0, *service_named(key));
    }
    for (const YAML::Node& item : items_of(child_of(document->root, {"include"}))) include(*document, item, 0);
  }

  /// The variables of the including file outrank those of an included one.
  Variables dot_env(const std::string& folder, Variables outer) {
    const std::string path = folder == folder_ ? ".env" : (fs::path(folder) / ".env").string();
    if (const auto text = read_given_file(folder == folder_ ? folder : "", path, found_)) {
      outer.merge(variables_in(*text, path, outer));
    } else if (is_beside(folder, ".env") && reported_.insert(folder).second) {
      unread_dot_env_ = (fs::path(folder) / ".env").string();
      warn(hw::Text::of("import.compose.dot_env_not_given"_msg, unread_dot_env_));
    }
    return outer;
  }

  /// A Compose file from a stranger must not make us read just any file, so one that was not given must be YAML below its folder.
  fs::path path_to_follow(const std::string& folder, const std::string& path) {
    if (std::string given = given_path(folder, path, found_); !given.empty()) {
      if (given != line_.file) found_.included_files.insert(given);
      return given;
    }
    std::error_code fault;
    const fs::path wanted = fs::path(folder) / path;
    const fs::path inside = fs::canonical(wanted, fault).lexically_relative(fs::canonical(folder_.empty() ? "." : folder_, fault));
    const bool is_inside = !inside.empty() && *inside.begin() != "..";
    return !line_.file.empty() && is_inside && api::is_compose_path(inside.string()) ? wanted.lexically_normal() : fs::path();
  }

  std::optional<Document> open(const Document& from, const YAML::Node& path_node) {
    return open_file(from, path_to_follow(from.folder, interpolate(text_of(path_node), from.variables).text));
  }

  std::optional<Document> open_file(const Document& from, const fs::path& path) {
    if (!files_.contains(path.string())) {
      const auto text = files_.size() < kFilesMax ? read_small_file(path, TextFormat::strict) : std::nullopt;
      if (text && !text->ok() && reported_.insert(path.string()).second)
        add_damage(found_, line_, hw::Text::of("{0}: {1}"_msg, path.string(), text->error().text));
      if (!text || !text->ok()) return std::nullopt;
      try {
        const YAML::Node loaded = YAML::Load(text->value());
        // An override file often has only comments.
        const YAML::Node root = loaded.IsNull() ? YAML::Node(YAML::NodeType::Map) : loaded;
        if (!check_document(root, text->value(), alias_allowance_).ok() || !root.IsMap()) return std::nullopt;
        files_.emplace(path.string(), root);
      } catch (const YAML::Exception&) {
        return std::nullopt;
      }
    }
    return Document{files_.at(path.string()), path.parent_path().string(), from.variables};
  }

  void include(const Document& from, const YAML::Node& item, int depth) {
    const std::vector<YAML::Node> paths = items_of(item.IsMap() ? child_of(item, {"path"}) : item);
    // Several paths override each other, and the other keys change where variables and files come from.
    const bool is_plain = paths.size() == 1 && (!item.IsMap() || item.size() == 1);
    std::optional<Document> document =
        is_plain && ++includes_ <= kFilesMax && depth < kNestingMax ? open(from, paths.front()) : std::nullopt;
    if (document) {
      document->variables = dot_env(document->folder, from.variables);
      add_services(*document, depth + 1);
    } else if (const std::string path = paths.empty() ? "" : text_of(paths.front()); reported_.insert("include " + path).second) {
      add_unknown_settings(found_, line_, hw::Text::of("import.compose.include_not_read"_msg, path));
    }
  }

  void add_services(const Document& document, int depth) {
    const YAML::Node services = child_of(document.root, {"services"});
    for (const auto& entry : services.IsMap() ? services : YAML::Node(YAML::NodeType::Map)) {
      const std::string name = text_of(entry.first);
      if (!names_.insert(name).second) {
        if (reported_.insert("service " + name).second)
          add_damage(found_, line_, hw::Text::of("import.compose.service_twice"_msg, name));
        continue;
      }
      Service& service = project_.services.emplace_back();
      merge(document, entry.second, 0, service);
      service.name = name;
      service.line = {line_.file, line_.number + (depth == 0 ? entry.first.Mark().line : 0)};
    }
    for (const YAML::Node& item : items_of(child_of(document.root, {"include"}))) include(document, item, depth);
  }

  void merge_base(const Document& document, const YAML::Node& extends, int depth, Service& service) {
    if (extends.IsNull()) return;
    const std::string name =
        interpolate(text_of(extends.IsMap() ? child_of(extends, {"service"}) : extends), document.variables).text;
    const YAML::Node file = child_of(extends, {"file"});
    const std::optional<Document> home = file.IsNull() ? std::optional(document) : open(document, file);
    const YAML::Node base = home ? child_of(home->root, {"services", name.c_str()}) : YAML::Node();
    if (base.IsMap() && depth < kNestingMax) return merge(*home, base, depth + 1, service);
    service.unknown_base = name.empty() ? "?" : name;
  }

  static void forget(const std::string& key, Service& service) {
    if (key == "environment") service.environment.clear();
    if (key == "env_file") {
      service.from_env_files.clear();
      service.missing_files.clear();
    }
    std::erase_if(service.keys, [&key](const auto& each) { return each.first == key || each.first.starts_with(key + '.'); });
  }

  /// Applies one definition of a service over what it has so far.
  void merge(const Document& document, const YAML::Node& node, int depth, Service& service) {
    merge_base(document, child_of(node, {"extends"}), depth, service);
    service.folder = document.folder;
    for (const auto& [key, value] : members_of(node)) {
      if (replaces(value)) forget(key, service);
      if (is_reset(value)) continue;
      if (key == "environment") {
        add_environment(document, value, service);
      } else if (key == "env_file") {
        add_env_files(document, value, service);
      } else if (key == "deploy") {
        for (const auto& [inner, setting] : members_of(value))
          add_key(document, "deploy." + inner, inner == "restart_policy" ? child_of(setting, {"condition"}) : setting, service);
      } else {
        add_key(document, key, value, service);
      }
    }
  }

  static void add_key(const Document& document, const std::string& key, const YAML::Node& node, Service& service) {
    if (is_reset(node)) return forget(key, service);
    std::vector<Value>& items = service.keys[key];
    // Compose adds these to those of the base, and replaces the others that matter here.
    if (key != "volumes" && key != "configs" && key != "depends_on") items.clear();
    if (key == "depends_on" && node.IsMap()) {
      for (const auto& entry : entries_of(node)) items.push_back({entry.first});
      return;
    }
    for (const YAML::Node& item : items_of(node)) {
      const std::string mount = text_of(child_of(item, {"source"})) + ':' + text_of(child_of(item, {"target"}));
      Value value = interpolate(item.IsMap() ? mount : text_of(item), document.variables);
      if (key == "volumes")
        std::erase_if(items, [&value](const Value& old) { return mount_of(old).second == mount_of(value).second; });
      items.push_back(std::move(value));
    }
  }

  /// It is either a map or a list of NAME=VALUE. A name alone takes the variable of that name.
  static void add_environment(const Document& document, const YAML::Node& node, Service& service) {
    const auto set = [&](const std::string& name, const std::optional<std::string>& value) {
      service.environment[name] = interpolate(value.value_or("${" + name + '}'), document.variables);
    };
    for (const auto& [name, value] : members_of(node)) {
      set(name, value.IsNull() ? std::nullopt : std::optional(text_of(value)));
      if (is_reset(value)) service.environment.erase(name);
    }
    for (const YAML::Node& item : node.IsSequence() ? items_of(node) : std::vector<YAML::Node>()) {
      const std::string text = text_of(item);
      const std::size_t sign = text.find('=');
      set(interpolate(text.substr(0, sign), document.variables).text,
          sign == std::string::npos ? std::nullopt : std::optional(std::string(trim(text.substr(sign + 1)))));
    }
  }

  /// A later file overrides an earlier one.
  void add_env_files(const Document& document, const YAML::Node& node, Service& service) {
    for (const YAML::Node& item : items_of(node)) {
      const std::string path = interpolate(text_of(item.IsMap() ? child_of(item, {"path"}) : item), document.variables).text;
      const bool is_optional = text_of(child_of(item, {"required"})) == "false" && !line_.file.empty();
      if (const auto text = read_given_file(document.folder, path, found_)) {
        for (auto& [name, value] : variables_in(*text, path, document.variables)) service.from_env_files[name] = std::move(value);
      } else if (!is_optional || is_beside(document.folder, path)) {
        service.missing_files.push_back(path);
      }
    }
  }

  const Line line_;
  const std::string folder_;
  Found& found_;
  Project project_;
  std::string unread_dot_env_;
  std::map<std::string, YAML::Node> files_;
  std::set<std::string> names_;
  std::set<std::string> reported_;
  std::size_t includes_ = 0;
  std::int64_t alias_allowance_ = kAliasedNodesMax;
};

}  // namespace

const std::vector<Value>& Service::items(const std::string& key) const {
  static const std::vector<Value> kNone;
  const auto found = keys.find(key);
  return found == keys.end() ? kNone : found->second;
}

Variables Service::variables() const {
  Variables all = environment;
  all.insert(from_env_files.begin(), from_env_files.end());
  return all;
}

std::vector<std::string> Service::command() const {
  std::vector<std::string> words;
  for (const char* key : {"entrypoint", "command"})
    for (const Value& word : items(key)) words.push_back(word.text);
  return words;
}

std::pair<std::string, std::string> mount_of(const Value& volume) {
  std::pair<std::string, std::string> mount;
  RE2::FullMatch(volume.text, "(?:(.*?):)?(/[^:]*?)/?(?::.*)?", &mount.first, &mount.second);
  return mount;
}

Project load_project(const YAML::Node& document, const Line& line, Found& found) { return Loader(line, found).load(document); }

std::optional<std::string> read_given_file(const std::string& folder, const std::string& path, Found& found, TextFormat format) {
  const std::string given = given_path(folder, path, found);
  const auto text = read_small_file(given, format);
  // A file that is not included stays an input of its own, which reports its encoding.
  if (!text || !text->ok()) return std::nullopt;
  found.included_files.insert(given);
  return text->value();
}

}  // namespace hw::importer::compose
