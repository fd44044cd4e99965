// Remembers the last requests of the application's producers and consumers, to describe a hang. A value.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "core/cluster/world/world.h"

namespace hw::verify {

/// A producer and a consumer often share a client id. The consumer's fetches then push the producer out of the cluster's
/// transcript.
class LastRequests {
 public:
  /// The requests before `since` belong to a process that has ended.
  explicit LastRequests(Time since = {}) : since_(since) {}

  /// Call it at each poll.
  void update(const World& world);
  /// Sentences on the clients that have unfinished work, or else on all. It is empty if the application has sent no request.
  std::string text(const World& world, Time errors_since) const;

 private:
  /// Producers and consumers both send the requests of `shared`, such as Metadata.
  enum class Sender : std::uint8_t { producer, group_member, fetcher, shared };
  /// The client id, and the part of that client.
  using Source = std::pair<std::string, Sender>;

  static std::optional<Sender> sender_of(const Exchange& exchange);
  std::string sentences_on(const World& world, const Source& source, Time errors_since) const;

  Time since_;
  std::map<Source, Exchange> last_, last_failed_;
};

}  // namespace hw::verify
