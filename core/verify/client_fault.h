// Runs a fault of `verify` on a client that is connected to the window's cluster.
#pragma once

#include "core/server/core_thread.h"

namespace hw::verify {

class ClientFaults final : public api::ClientFaults {
 public:
  explicit ClientFaults(server::CoreThread& core) : core_(core) {}
  std::vector<std::string> names(bool for_producer) const override;
  Poll start(const std::string& fault, const std::string& client) override;

 private:
  server::CoreThread& core_;
};

}  // namespace hw::verify
