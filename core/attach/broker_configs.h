// `configs broker` on a real cluster. Polling does not cover brokers' settings, so they are read when asked for. On the loop.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <string>

#include "core/base/result.h"
#include "core/remote/seen.h"

namespace hw::attach {

class Watcher;

/// The dynamic settings in the words of kafka-configs. `name` is a broker's id, "default", or empty for all running brokers.
boost::asio::awaitable<Result<std::string>> describe_broker_configs(Watcher& watcher, const remote::Seen& seen, std::string name);

}  // namespace hw::attach
