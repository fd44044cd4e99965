// A port of loopback that stays this program's, whoever listens there. Any thread.
#pragma once

#include <cstdint>
#include <memory>
#include <utility>

#include "core/base/result.h"

namespace hw::lab {

/// A broker that is stopped leaves its port, and the kernel would give it to the next connection of anybody. While one of these lives the port can be listened
/// on by a program that says SO_REUSEADDR, as Java does, and is given to nobody else.
class HeldPort {
 public:
  /// `port` 0: any. Errors: somebody has it.
  static Result<HeldPort> take(std::uint16_t port);
  /// The first from there on that is free.
  static Result<HeldPort> take_from(std::uint16_t port);

  std::uint16_t port() const { return port_; }
  /// Call it before that program starts. Only Linux can keep the port meanwhile, so other systems release it.
  void hand_over();

 private:
  struct Socket;
  HeldPort(std::shared_ptr<Socket> socket, std::uint16_t port) : socket_(std::move(socket)), port_(port) {}
  std::shared_ptr<Socket> socket_;
  std::uint16_t port_;
};

/// Whether a connection to this port on loopback is accepted.
bool is_open(std::uint16_t port);

}  // namespace hw::lab
