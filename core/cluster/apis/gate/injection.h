// Faults on single requests: the rules of `inject`, and what they do to a client's request and its response. Core thread.
#pragma once

#include <string>

#include "core/base/result.h"
#include "core/cluster/world/world.h"

namespace hw::injection {

/// Returns the line that the command prints.
Result<std::string> add(World& world, const cmd::Inject& command);
Status remove(World& world, const cmd::Uninject& command);

/// Call this before a broker handles a request.
RequestFate on_request(World& world, Broker& broker, msg::Message& request, MessagePlace place);
/// Call this before a client receives a response. If it returns false, the response is delayed and must stay in its place.
bool on_response(World& world, msg::Message& response, MessagePlace place);

}  // namespace hw::injection
