// Saves and opens sessions on a thread of its own, so that the cluster and its clients keep running. Any thread.
#pragma once

#include <atomic>
#include <boost/asio/thread_pool.hpp>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "core/api/host.h"
#include "core/scenario/saved/session_file.h"

namespace hw::server {

/// Works in the order of the calls, so a file that is opened after it was saved is complete. `done` runs on that thread.
class SessionFiles {
 public:
  /// Finishes the saves that are pending, and cancels the rest.
  ~SessionFiles();

  /// Announces a command, so that it can be cancelled even before its work starts.
  void expect(api::CommandId id);
  /// For a command that was announced, but is refused.
  void forget(api::CommandId id);
  void start_saving(api::CommandId id, std::string path, scenario::SessionContents contents, std::function<void(Status)> done);
  void start_opening(api::CommandId id, std::string path, scenario::SessionRules rules,
                     std::function<void(Result<scenario::OpenedSession>)> done);

  /// From 0 to 1, or nothing if the command is not pending.
  std::optional<double> progress(api::CommandId id);
  void cancel(api::CommandId id);

 private:
  struct Pending {
    std::atomic<double> progress{0};
    std::atomic<bool> cancelled{false};
  };
  std::shared_ptr<Pending> find(api::CommandId id);
  template <class Value>
  void run(api::CommandId id, std::string path, std::function<Result<Value>(Pending&)> work,
           std::function<void(Result<Value>)> done);

  std::mutex mutex_;
  std::map<api::CommandId, std::shared_ptr<Pending>> pending_;
  std::atomic<bool> closing_{false};
  boost::asio::thread_pool thread_{1};
};

}  // namespace hw::server
