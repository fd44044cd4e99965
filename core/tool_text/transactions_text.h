// What coordinators tell of transactions, as a table. Values; any thread.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/types.h"

namespace hw::api {

struct TransactionLine {
  std::string id, state;               // "Ongoing", as Kafka's tools have it
  BrokerId coordinator;
  std::int64_t producer = -1;
  std::int16_t epoch = -1;
  std::optional<Duration> open_for;    // of one that is under way
  std::vector<std::string> partitions; // that it has written to
};

/// By their ids. Empty: there are none.
std::string transactions_text(std::vector<TransactionLine> lines);

}  // namespace hw::api
