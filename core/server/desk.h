// Where the lines that steer `highwater serve` meet its cluster: those of standard input and those of the control port. The thread of one Asio loop.
#pragma once

#include <atomic>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <thread>

#include <boost/asio/io_context.hpp>

#include "core/api/host.h"

namespace hw::server {

/// A line may be so long; an imported topic of thousands of partitions is one.
inline constexpr std::size_t kLineBytesMax = 16 << 20;

enum class LineKind : std::uint8_t { nothing, quit, command };
/// Blank lines and comments are nothing, and have no answer.
LineKind kind_of_line(std::string_view line);
/// {"ok":true,"output":"...","error":""}, on one line. `find` adds "records".
std::string answer_json(const api::CommandResult& result);

class Desk {
 public:
  using Answered = std::function<void(const api::CommandResult&)>;
  /// `failed` is called once the core has.
  Desk(boost::asio::io_context& loop, api::Host& core, std::function<void()> failed);
  ~Desk();
  void ask(std::string line, Answered answered);

 private:
  api::Host& core_;
  std::map<api::CommandId, Answered> waiting_;
};

/// Reads standard input on a thread of its own, since no loop can wait for a file, or on Windows for a pipe.
class InputLines {
 public:
  /// Called on the loop with each line, and with nothing at the end.
  using Take = std::function<void(const std::optional<std::string>&)>;
  InputLines(boost::asio::io_context& loop, Take take);
  ~InputLines();

 private:
  std::atomic<bool> over_ = false;
  std::thread thread_;
};

}  // namespace hw::server
