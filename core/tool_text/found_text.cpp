#include "core/tool_text/found_text.h"

#include <string>

namespace hw::api {

std::string_view outcome_word(TransactionOutcome outcome) {
  switch (outcome) {
    case TransactionOutcome::none:
      break;
    case TransactionOutcome::committed:
      return "committed";
    case TransactionOutcome::aborted:
      return "aborted";
    case TransactionOutcome::open:
      return "open";
    case TransactionOutcome::unknown:
      return "unknown";
  }
  return {};
}

void add_found_records(nlohmann::ordered_json& response, const std::vector<FoundRecord>& found) {
  for (const FoundRecord& record : found) {
    nlohmann::ordered_json& out = response["records"].emplace_back();
    out["partition"] = record.name;
    out["offset"] = record.offset.v;
    out["key"] = record.key;
    out["value"] = record.value;
    out["transaction"] = nullptr;
    if (record.transaction != TransactionOutcome::none) out["transaction"] = std::string(outcome_word(record.transaction));
  }
}

}  // namespace hw::api
