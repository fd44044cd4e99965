// Checks the cluster after a change whose outcome is unknown. It never sends the change again. On the attachment's loop.
#pragma once

#include <boost/asio/awaitable.hpp>

#include "core/attach/safeguards.h"

namespace hw::attach {

struct CheckedOutcome {
  /// The cluster is in the requested state. If this is false, the change may still take effect later.
  bool applied = false;
  /// What the check found, or why it failed.
  Text finding;
};

boost::asio::awaitable<CheckedOutcome> check_outcome(Watcher& watcher, const AdminChange& change);

}  // namespace hw::attach
