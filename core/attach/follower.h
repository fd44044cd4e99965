// The state of the coroutine that polls one broker. Only the files that implement Watcher include it.
#pragma once

#include <deque>
#include <memory>

#include <boost/asio/steady_timer.hpp>

#include "core/attach/backoff.h"
#include "core/attach/watcher.h"

namespace hw::attach {

struct Watcher::Follower {
  Follower(boost::asio::io_context& loop, BrokerId broker_id) : id(broker_id), timer(loop) {}

  bool lacks_groups_since(Clock::time_point time) const { return metadata.alive && groups_completed < time; }

  BrokerId id;
  std::shared_ptr<remote::Connection> broker;
  // When each kind of request was last sent. The default value makes it due at once.
  Clock::time_point offsets{}, starts{}, view{}, groups{}, sizes{}, lag{};
  Clock::time_point told{};  // When the response to `offsets` arrived.

  Clock::time_point groups_completed{};  // When the last completed poll of groups began.

  remote::SeenBroker metadata;      // The broker as last listed. A change ends the backoff.
  boost::asio::steady_timer timer;  // Runs between polls. Cancel it to poll at once.
  Backoff backoff;
  bool failing = false;         // The last poll failed, so the offsets from this broker are out of date.
  bool groups_failing = false;  // The same for its groups.

  std::deque<Wanted> lag_pages;  // The rest of the current pass over the partitions that groups consume.
  Omissions lag_omissions;       // Of that pass.
};

}  // namespace hw::attach
