// What was found, advised and lost, as text for people and as JSON for programs. Any thread.
#pragma once

#include <string>
#include <vector>

#include "core/importer/advice.h"
#include "core/importer/layout.h"
#include "core/importer/worst_losses.h"

namespace hw::importer {

/// "3 brokers (1 down: 3), 2 topics, 14 partitions", and each remark with its line.
std::string told(const Found& found, const Layout& layout);
std::string told(const std::vector<Difference>& differences, const Found& found);
std::string told(const std::vector<Advice>& advice);
/// "file:12: warning: ..."
std::string told(const Remark& remark);
/// Unless the input was `complete`, a loss without effects is not called harmless.
std::string told(const Loss& loss, bool complete);
/// How many combinations were checked, and how many of them the report leaves out.
std::string told(const LossSearch& search);
/// The partitions that a plan moves: who comes, who goes, who leads then.
std::string told_plan(const Layout& layout);
std::string as_json(const Layout& layout, const std::vector<Remark>& remarks, const std::vector<Loss>& losses, const std::vector<LossSearch>& searches);

}  // namespace hw::importer
