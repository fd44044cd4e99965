// The checks that Kafka's tools make before they send a change, and that the brokers do not make. On the attachment's loop.
#pragma once

#include <string>
#include <vector>

#include <boost/asio/awaitable.hpp>

#include "core/attach/admin_reads.h"
#include "core/console/tools/tool_call.h"

namespace hw::attach {

/// One request that has passed the safeguards.
struct AdminChange {
  /// There are several only for the settings of one resource and for the partitions of one plan.
  std::vector<Command> commands;
  /// The brokers and the named topics, read just before the request.
  remote::Seen metadata;
  /// The broker that takes the request.
  AdminConnection broker;
  /// The offsets to commit for reset-offsets, or the intended log start offset for delete-records.
  PartitionOffsets offsets;
};

struct SafeguardOptions {
  scenario::PastedOptions pasted;
  /// A lab runs the simulation's scenario files. Their reassignments may overlap, and need only the brokers in `alive=` to be up.
  bool lab = false;
};

/// Reads the cluster's current state and checks `commands` against it. It changes nothing. `commands` is not empty.
boost::asio::awaitable<Result<AdminChange>> prepare_change(Watcher& watcher, std::vector<Command> commands,
                                                           SafeguardOptions options);

/// The output of preview-offsets. It fails where reset-offsets would.
boost::asio::awaitable<Result<std::string>> preview_offsets(Watcher& watcher, cmd::PreviewOffsets preview);

}  // namespace hw::attach
