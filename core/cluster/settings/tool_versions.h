// What the command line tools and images of each Kafka version imply. The tools have the version of Preset::tools, if it
// is set, and otherwise that of the preset. rules.cpp has the definitions, because versions are compared only there.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/api/command.h"
#include "core/base/text.h"
#include "core/cluster/settings/rules.h"

namespace hw {

/// Where the output of a tool depends on its version. tests/data/recorded-rules/console-tools has the output of four releases.
enum class ToolTrait : std::uint8_t {
  /// kafka-topics --describe sends ListPartitionReassignments to the controller (KIP-455).
  describe_asks_controller,
  /// Its heading has the topic's id.
  topic_id_in_heading,
  /// The console producer reads headers and null.marker (KIP-798, KIP-810), and applies --batch-size.
  parses_headers,
  /// kafka-consumer-groups is written in Java, and has another logger and wider columns.
  groups_tool_in_java,
  /// kafka-topics --describe has the columns Elr and LastKnownElr (KIP-966).
  elr_columns,
  /// kafka-metadata-quorum shows directory ids, and its lists are JSON (KIP-853).
  quorum_directories,
  /// The changes of Kafka 4.0: no formatters in kafka.tools, and GroupIdNotFoundException for an unknown group.
  fourth_generation,
  /// A reset of offsets goes through GroupOffsetsResetter, which fits its columns to the names.
  offsets_resetter,
  /// The rollback plan of kafka-reassign-partitions names each replica's log directory. 4.4.0 does, and 4.1.2 does not.
  rollback_names_log_dirs,
};

bool tools_have(const Preset& preset, ToolTrait trait);

/// An option that only some versions of a tool have.
struct VersionedOption {
  const char* option;
  /// A preset that has it, and the option to use in its place.
  const char* preset;
  const char* instead;
  bool exists = false;
  /// The tool warns that `instead` is deprecated.
  bool deprecates = false;
};

std::vector<VersionedOption> versioned_options(const Preset& preset, std::string_view tool);
/// It is empty unless Preset::tools names a release that does not ship the tool.
Text why_tool_is_missing(const Preset& preset, std::string_view tool);
/// Adds the defaults in which the tool's client differs from a client of the preset.
void add_client_defaults(const Preset& preset, std::string_view tool, cmd::Settings& settings);

/// The release of Apache Kafka in a Docker image, such as "3.3" or "3.0.1". It is empty if the tag does not tell.
std::string release_of_image(const std::string& image);
/// The closest preset that has the same kind of controller. `release` may be empty.
std::string preset_of_release(const std::string& release, bool has_zookeeper);
/// The names of the rules and the broker defaults that differ between the two.
std::vector<std::string> differences_from_release(const Preset& preset, const std::string& release);

}  // namespace hw
