// A topic in the layout of kafka-topics --describe, without the columns that are empty in every row.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/api/snapshot.h"
#include "ui/theme/theme.h"

namespace hw::ui {

struct DescriptionLine {
  std::vector<std::string> cells;
  bool is_heading = false;
  /// The colour of a partition that is in trouble.
  std::optional<Tone> trouble;
  bool operator==(const DescriptionLine&) const = default;
};

/// Appends the topic's heading and one line for each partition.
void appendDescription(const api::TopicView& topic, std::vector<DescriptionLine>& lines);

}  // namespace hw::ui
