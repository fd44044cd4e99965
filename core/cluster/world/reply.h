// Answers to real clients, as messages on their way back. Core thread.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <utility>

#include "core/base/check.h"
#include "core/base/error_code.h"
#include "core/cluster/model/wire_request.h"

namespace hw {
struct World;
}

namespace hw::wire {

constexpr std::int16_t code(ErrorCode error) { return static_cast<std::int16_t>(error); }

void reply_with(World& world, const Caller& caller, std::shared_ptr<const void> body);
/// The request has no answer (acks=0), and the connection may send its next.
void reply_nothing(World& world, const Caller& caller);
/// The connection is to be closed. `why`: a sentence for the event log where it is the client's fault.
void reply_close(World& world, const Caller& caller, Text why = {});

/// Sends the answer off. `Response` must be the response struct of the caller's API.
template <class Response>
void reply(World& world, const Caller& caller, Response response) {
  HW_CHECK(static_cast<std::int16_t>(caller.request->api) == Response::kMessage.api_key, "the answer belongs to the request");
  reply_with(world, caller, shared_body(std::move(response)));
}

}  // namespace hw::wire
