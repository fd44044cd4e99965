// Compares the output of a command with the block after its ----, and writes such blocks for `play --record`. Any thread.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"

namespace hw::scenario {

struct Scenario;

inline constexpr std::size_t kMaxScenarioLines = 1000000;

/// Whether the line is ----, also with blanks around it or with the dashes that a word processor makes of it.
bool is_output_separator(std::string_view line);

/// The text without what editors and terminals change unseen: colours, kinds of spaces and trailing blanks.
std::string comparable_output(std::string_view text);

bool output_matches(std::string_view expected, std::string_view actual);

/// Replaces each block of the scenario's file that differs from the output of its step. All other bytes stay as they are.
Status record_outputs(const Scenario& scenario, const std::vector<std::string>& outputs);

}  // namespace hw::scenario
