// Keeps chosen requests of real clients out of the cluster for a while. A held request is not yet an input, so a session records it
// at the time of its release. Core thread.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "core/cluster/apis/gate/external_input.h"

namespace hw::engine {

using RequestFilter = std::function<bool(const World&, const wire::Request&)>;

class RequestHold {
 public:
  /// The hold ends with the filter, so a client never waits for an owner that has gone.
  void begin(std::weak_ptr<const RequestFilter> filter) { filter_ = std::move(filter); }
  /// Returns whether it keeps the input. It also keeps all that follows a held request on its connection.
  bool keeps(const World& world, const external::Input& input);
  /// The oldest held request, or null.
  std::shared_ptr<const wire::Request> first() const;
  bool is_abandoned() const { return !held_.empty() && filter_.expired(); }
  /// Ends the hold, and returns its inputs in order. With `drop`, each request finds its connection closed.
  std::vector<external::Input> end(bool drop);

 private:
  std::weak_ptr<const RequestFilter> filter_;
  std::vector<external::Input> held_;
};

}  // namespace hw::engine
