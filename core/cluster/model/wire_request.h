// Requests of real clients inside the cluster: what a connection sent, decoded, and the way back to it. A request travels as a
// message from NodeId{external, connection} to its broker, and is handled there in virtual time as any other message.
// Values; core thread.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "core/base/check.h"
#include "core/base/text.h"
#include "core/base/types.h"
#include "core/protocol/api_table.h"

namespace hw::wire {

/// A request's or an answer's struct as others hold it. (std::make_shared would make its own hundred functions for each.)
template <class M>
std::shared_ptr<const void> shared_body(M message) {
  const void* body = new M(std::move(message));
  return {body, +[](const void* p) { delete static_cast<const M*>(p); }};
}

/// A request as it came. `body` is the struct of core/protocol/generated that belongs to `api`.
struct Request {
  protocol::ApiKey api{};
  std::int16_t version = 0;
  std::int32_t correlation_id = 0;
  std::optional<std::string> client_id;
  std::int32_t connection = 0;
  std::int64_t size_bytes = 0;
  std::shared_ptr<const void> body;

  template <class M>
  const M& as() const {
    HW_CHECK(static_cast<std::int16_t>(api) == M::kMessage.api_key, "a request is read as what it is");
    return *static_cast<const M*>(body.get());
  }
};

/// An answer. Without a body nothing is sent (Produce with acks=0); `close` ends the connection instead.
struct Answer {
  std::shared_ptr<const Request> request;
  std::shared_ptr<const void> body;  // the response struct of the request's API
  bool close = false;
  Text why;                          // with `close`: a sentence for the event log, or nothing

  template <class M>
  const M& as() const {
    HW_CHECK(static_cast<std::int16_t>(request->api) == M::kMessage.api_key, "an answer is read as what it is");
    return *static_cast<const M*>(body.get());
  }
};

/// Who waits for an answer, and from whom. Kept as long as the answer takes; answering twice is a bug of the caller.
struct Caller {
  NodeId self;                 // the broker (or the controller) that answers
  NodeId from;                 // the connection (or the broker that forwarded)
  std::int64_t corr = 0;
  std::shared_ptr<const Request> request;

  template <class M>
  const M& body() const { return request->as<M>(); }
  std::int16_t version() const { return request->version; }
};

}  // namespace hw::wire
