// One scenario under every combination of some settings: what each costs, and what it saves. Any one thread.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/api/command.h"
#include "core/api/compare.h"
#include "core/base/result.h"
#include "core/scenario/compare/compared_run.h"

namespace hw::scenario {

using api::Compared;
using api::CompareTable;
using api::Fared;
using api::Vary;

/// "acks=0,1,all". Errors: no values; a setting that nobody knows; a value that Kafka refuses.
Result<Vary> read_vary(const std::string& text);

constexpr std::int64_t kComparedRunsMax = 100000;

/// What the scenario has for a setting: by its commands, else the default; nothing where they do not agree.
std::optional<std::string> value_now(const Scenario& scenario, const std::string& name);
/// Names the varied settings that cannot change any row.
Text warning_of(const Scenario& scenario, const std::vector<Vary>& settings);
/// Every combination of the values. The last setting changes first.
std::vector<OtherSettings> combinations_of(const std::vector<Vary>& settings);

/// Runs a scenario once for each combination and seed. It fails if there would be too many runs, or if the scenario as it stands has
/// a refused line without expected output, or creates no cluster. With `refused`, a shell line's error goes there instead.
Result<CompareTable> compare(const Scenario& scenario, const std::vector<Vary>& settings, std::int64_t seeds,
                             Texts* refused = nullptr);

/// For people: what is the same in all rows, and zero, is left out.
std::string show_compared(const CompareTable& table);
std::string compared_json(const CompareTable& table);

}  // namespace hw::scenario
