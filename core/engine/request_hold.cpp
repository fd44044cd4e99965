#include "core/engine/request_hold.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace hw::engine {
namespace {

std::optional<std::int32_t> connection_of_input(const external::Input& input) {
  if (const auto* received = get_if<external::Received>(&input)) return received->request->connection;
  if (const auto* closed = get_if<external::Closed>(&input)) return closed->connection;
  return std::nullopt;
}

}  // namespace

bool RequestHold::keeps(const World& world, const external::Input& input) {
  const std::shared_ptr<const RequestFilter> filter = filter_.lock();
  const auto* received = get_if<external::Received>(&input);
  const bool follows = std::ranges::count(held_, connection_of_input(input), connection_of_input) > 0;
  if (!follows && (!filter || received == nullptr || !(*filter)(world, *received->request))) return false;
  held_.push_back(input);
  return true;
}

std::shared_ptr<const wire::Request> RequestHold::first() const {
  const auto* received = held_.empty() ? nullptr : get_if<external::Received>(&held_.front());
  return received == nullptr ? nullptr : received->request;
}

std::vector<external::Input> RequestHold::end(bool drop) {
  filter_.reset();
  std::vector<external::Input> inputs;
  for (external::Input& input : std::exchange(held_, {})) {
    if (const auto* received = get_if<external::Received>(&input); received != nullptr && drop)
      inputs.emplace_back(external::Closed{received->request->connection, {}});
    inputs.push_back(std::move(input));
  }
  return inputs;
}

}  // namespace hw::engine
