// Reads cleaned commands from an input stream, such as standard input. Any one thread.
#pragma once

#include <deque>
#include <istream>
#include <optional>
#include <string>
#include <utility>

#include "core/console/paste/command_input.h"

namespace hw {

class CommandReader {
 public:
  explicit CommandReader(std::istream& in) : in_(in) {}

  /// Blocks until a command is complete, and reads no further. Returns nothing at the end of the stream.
  std::optional<std::string> next() {
    while (ready_.empty() && !ended_) {
      char byte = '\0';
      ended_ = !in_.get(byte);
      for (std::string& command : ended_ ? stream_.finish() : stream_.feed({&byte, 1})) ready_.push_back(std::move(command));
    }
    if (ready_.empty()) return std::nullopt;
    std::optional<std::string> command = std::move(ready_.front());
    ready_.pop_front();
    return command;
  }

 private:
  std::istream& in_;
  CommandStream stream_;
  std::deque<std::string> ready_;
  bool ended_ = false;
};

}  // namespace hw
