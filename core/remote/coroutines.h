// What coroutines on an Asio loop need: one that runs by itself, and one that waits by the clock.
#pragma once

#include <chrono>
#include <exception>
#include <utility>

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/as_tuple.hpp>
#include <boost/asio/awaitable.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/this_coro.hpp>
#include <boost/asio/use_awaitable.hpp>

#include "core/base/types.h"

namespace hw::remote {

/// Makes an operation return its error code with its result, instead of throwing.
inline constexpr auto kAwait = boost::asio::as_tuple(boost::asio::use_awaitable);

/// Nobody waits for it. What it throws comes out of the loop's run().
void spawn(const boost::asio::any_io_executor& on, boost::asio::awaitable<void> what);

boost::asio::awaitable<void> pause(Duration span);

}  // namespace hw::remote
