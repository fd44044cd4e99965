// Reads and fails the messages of simulated and real clients, for injection.cpp. Core thread.
#pragma once

#include <optional>

#include "core/cluster/world/world.h"
#include "core/protocol/error_response.h"

namespace hw::injection {

/// Nothing for a message that is not a client's request.
std::optional<protocol::ApiKey> api_of(const msg::Body& request);
/// Topic ids are resolved to names.
protocol::RequestSubject subject_of(const World& world, const Broker& broker, const msg::Body& request);

/// A response without content for a request that the broker must not handle. Nothing if the broker can handle it anyway,
/// because it changes nothing or because the produce path skips the failed partitions.
std::optional<msg::Body> response_without_work(const msg::Body& request, const InjectionRule& rule);
void set_error(const World& world, msg::Body& response, const InjectionRule& rule);

}  // namespace hw::injection
