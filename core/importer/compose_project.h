// The services of a Compose file as Compose sees them: with variables, env files, `include`, `extends` and overrides resolved.
#pragma once

#include <yaml-cpp/yaml.h>

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/decode.h"
#include "core/importer/account.h"

namespace hw::importer::compose {

struct Value {
  /// A variable without a value remains as ${NAME?}.
  std::string text;
  bool is_unset = false;
  /// It rests on the default of a variable, which the user's shell could override.
  bool is_default = false;
};
using Variables = std::map<std::string, Value>;

struct Service {
  std::string name;
  Line line;
  /// Its relative paths start here.
  std::string folder;
  /// The items of each key. Those below `deploy` are keys such as "deploy.replicas", and a volume is SOURCE:TARGET.
  std::map<std::string, std::vector<Value>> keys;
  Variables environment;
  /// `environment` outranks these.
  Variables from_env_files;
  /// The env files that the user has not given.
  std::vector<std::string> missing_files;
  /// The .env file that Compose would read for it, if the user has not given that.
  std::string unread_dot_env;
  /// The service that it extends, if that could not be read.
  std::string unknown_base;

  /// Empty if the key is absent.
  const std::vector<Value>& items(const std::string& key) const;
  std::string text(const std::string& key) const { return items(key).empty() ? "" : items(key).front().text; }
  Variables variables() const;
  /// The words of `entrypoint` and `command`.
  std::vector<std::string> command() const;
};

struct Project {
  std::vector<Service> services;
  /// COMPOSE_PROFILES of the .env file.
  std::vector<std::string> profiles;
};

/// The source and the target of a volume. The source is empty for an anonymous one.
std::pair<std::string, std::string> mount_of(const Value& volume);
/// Variables come from a .env file that the user has given, and never from this process.
Project load_project(const YAML::Node& document, const Line& line, Found& found);
/// Files with settings are read only if the user has given them.
std::optional<std::string> read_given_file(const std::string& folder, const std::string& path, Found& found,
                                           TextFormat format = TextFormat::strict);

}  // namespace hw::importer::compose
