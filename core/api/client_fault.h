// The faults of `highwater verify`, on a real client that is already connected. core/verify defines these functions.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "core/api/host.h"

namespace hw::api {

/// The faults for a producer or for a consumer. Those that kill the application are left out.
std::vector<std::string> client_fault_names(bool for_producer);

/// Each call lets the fault continue and returns at once. At the end, it returns the result as console text.
using ClientFaultPoll = std::function<std::optional<std::string>()>;
/// Empty if the host is not a simulation. The host must outlive the calls.
ClientFaultPoll start_client_fault(Host& host, const std::string& fault, const std::string& client);

}  // namespace hw::api
