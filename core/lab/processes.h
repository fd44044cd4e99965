// Programs that end with this one, whatever ends it. Any thread.
#pragma once

#include <map>
#include <mutex>
#include <string>
#include <vector>

#include <boost/asio/thread_pool.hpp>

#include "core/base/result.h"
#include "core/system/system.h"

namespace hw::lab {

/// The kernel kills each of them when the thread that began it is gone (os::start): one thread begins them all, and lives as long as this. So they end
/// also with a program that was killed.
class Processes {
 public:
  Processes() = default;
  /// Kills those that are left, and waits until they are gone.
  ~Processes();
  Processes(const Processes&) = delete;
  Processes& operator=(const Processes&) = delete;

  /// `line`: the program's path, then its arguments. What it prints is added to the file `log`. Gives its number. Errors: it cannot be run, as a sentence.
  Result<int> start(const std::vector<std::string>& line, const std::string& folder, const std::string& log);
  bool runs(int pid);
  /// Nothing where it has ended. False: this system has no such signal.
  bool signal(int pid, os::Signal signal);
  /// Waits until it has ended by itself. Gives its exit code, or the signal that ended it, below 0.
  int wait(int pid);

 private:
  std::optional<int> reap(int pid);

  std::mutex mutex_;
  std::map<int, std::optional<int>> ended_;  // nothing while it runs
  boost::asio::thread_pool starter_{1};
};

}  // namespace hw::lab
