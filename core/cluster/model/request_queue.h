// The requests of one client connection. Kafka mutes a connection while it handles a request, and reads the next one only after it
// has sent the response (SocketServer). A value; used for real clients and simulated producers.
#pragma once

#include <cstdint>
#include <list>
#include <optional>
#include <utility>

namespace hw {

template <class Request>
struct RequestQueue {
  /// The correlation id of the request that is being handled, or 0.
  std::int64_t corr = 0;
  /// Oldest first. An empty list allocates nothing, and most connections never queue a request.
  std::list<Request> waiting;

  /// Removes the request whose turn it is, if there is one. The caller sets `corr`.
  std::optional<Request> take_next() {
    if (corr != 0 || waiting.empty()) return std::nullopt;
    Request next = std::move(waiting.front());
    waiting.pop_front();
    return next;
  }
};

}  // namespace hw
