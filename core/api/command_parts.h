// What the commands of command.h are made of: their rows in the table of the language, and fields that several have. Values.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "core/base/text.h"

namespace hw::cmd {

/// Who carries a command out.
enum class Sort : std::uint8_t {
  act,       // the cluster. It changes, and the journal of the run has the command
  question,  // whoever holds the cluster reads the answer off it
  time,      // whoever holds the cluster moves its time
  session,   // what is around a cluster: makes one, opens its ports, tells of the language
};

struct Row {
  /// The forms that begin with one word, one a line. The first is also the grammar where a command is its words and its fields in their
  /// order: words in small letters stand as they are, the others are the fields, key=... are fields in any order, key=value all other
  /// settings, [in brackets] what may be left out. The few commands that are more are read and written by hand, in core/language.
  std::string_view forms;
  /// One sentence. Empty: it stands with another command that begins with the same word.
  TextId meaning;
  /// What does the same on a real cluster, {} for each field; where it is more than that, core/console/tools/tool_line.cpp has it.
  std::string_view tool = {};
};

/// Settings by Kafka's names. Ordered, so that everything that walks them is deterministic.
using Settings = std::map<std::string, std::string>;

/// A partition by the topic's name, as people write it ("test_repli-0").
struct PartitionName {
  std::string topic;
  std::int32_t partition = 0;
  bool operator==(const PartitionName&) const = default;
};

}  // namespace hw::cmd
