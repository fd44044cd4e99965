// The results of `find` as JSON, and the words for their transactions. Any thread.
#pragma once

#include <nlohmann/json.hpp>
#include <string_view>
#include <vector>

#include "core/api/found.h"

namespace hw::api {

/// "committed", "aborted", "open" or "unknown". It is empty for a record outside a transaction.
std::string_view outcome_word(TransactionOutcome outcome);

/// Adds the key "records" to the response to a command, if the command found any.
void add_found_records(nlohmann::ordered_json& response, const std::vector<FoundRecord>& found);

}  // namespace hw::api
