// What a Compose service takes from outside its `environment`: env files, a mounted server.properties and --override.
#pragma once

#include <yaml-cpp/yaml.h>

#include <optional>
#include <string>

#include "core/importer/account.h"

namespace hw::importer {

/// A file is read only if the user has given it. Otherwise it is reported, and the settings of the input are unknown.
class ComposeService {
 public:
  ComposeService(const YAML::Node& service, std::string name, Line line, Found& found)
      : service_(service), name_(std::move(name)), line_(std::move(line)), found_(found) {}

  /// A later file overrides an earlier one.
  cmd::Settings variables_from_files();
  /// Nothing if the service mounts no such file, and empty if it was not given.
  std::optional<cmd::Settings> mounted_settings(const std::string& image);
  cmd::Settings overrides() const;

 private:
  std::optional<std::string> read_given_file(const std::string& path);
  std::string command_line() const;

  const YAML::Node service_;
  const std::string name_;
  const Line line_;
  Found& found_;
};

}  // namespace hw::importer
