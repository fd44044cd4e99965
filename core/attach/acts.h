// What a person changes of a real cluster from here, as Kafka's own administration does it. On the loop.
#pragma once

#include <string>

#include <boost/asio/awaitable.hpp>

#include "core/attach/safeguards.h"
#include "core/base/result.h"

namespace hw::attach {

/// Sends `change` as one request, and returns the output of Kafka's tool. An error has Kafka's code and text. The code is
/// REQUEST_TIMED_OUT whenever the outcome is unknown: the change may have taken effect, and must not be sent again.
boost::asio::awaitable<Result<std::string>> send_change(const AdminChange& change);

}  // namespace hw::attach
