#include "core/lab/processes.h"

#include <future>

#include <boost/asio/post.hpp>
#include <fmt/format.h>

#include "core/base/words.h"

namespace hw::lab {

Processes::~Processes() {
  for (const auto& [pid, code] : ended_) {
    // Also one that was paused.
    signal(pid, os::Signal::kill);
    wait(pid);
  }
  starter_.join();
}

Result<int> Processes::start(const std::vector<std::string>& line, const std::string& folder, const std::string& log) {
  std::promise<Result<int>> begun;
  boost::asio::post(starter_, [&] { begun.set_value(os::start({line, folder, log})); });
  Result<int> pid = begun.get_future().get();
  if (!pid.ok()) return Error{pid.error().code, Text::of("lab.error.cannot_run"_msg, line.at(0), pid.error().text)};
  const std::lock_guard lock(mutex_);
  ended_[pid.value()].reset();
  return pid;
}

bool Processes::runs(int pid) {
  const std::lock_guard lock(mutex_);
  return !reap(pid);
}

bool Processes::signal(int pid, os::Signal signal) {
  const std::lock_guard lock(mutex_);
  return reap(pid) || os::send(pid, signal);
}

int Processes::wait(int pid) {
  // Not under the lock: others may want to end it meanwhile.
  if (runs(pid)) os::wait_for(pid);
  const std::lock_guard lock(mutex_);
  return reap(pid).value_or(-1);
}

std::optional<int> Processes::reap(int pid) {
  const auto known = ended_.find(pid);
  if (known == ended_.end()) return -1;
  if (!known->second) known->second = os::reap(pid);
  return known->second;
}

}  // namespace hw::lab
