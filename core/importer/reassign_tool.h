// What kafka-reassign-partitions would refuse, and the command lines that run it. Any thread.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/importer/layout.h"

namespace hw::importer {

/// The reasons why Kafka would refuse the plan in the input, or why it could never complete. Each kind of reason is given once.
std::vector<Remark> plan_refusals(const Found& found, const Layout& layout);

bool is_reassigning(const Layout& layout);

struct ReassignTool {
  /// Empty means localhost:9092.
  std::string bootstrap;
  /// The path of a client.properties, or empty.
  std::string config;
  std::int64_t throttle_bytes_per_s = 0;
  /// The tool refuses to start while another reassignment is in progress, unless it is given --additional.
  bool additional = false;

  /// A shell line that starts the reassignment in `file`. If there is a `previous` file, it first waits for that to complete.
  std::string execute(const std::string& file, const std::string& previous) const;
  /// A shell line that returns when the reassignment in `file` is complete. The last --verify also removes the throttle.
  std::string wait_for(const std::string& file) const;
};

}  // namespace hw::importer
