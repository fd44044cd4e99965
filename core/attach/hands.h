// What an attached cluster is, and what whoever runs its brokers lends to the window. Values, and a door.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include <boost/asio/awaitable.hpp>

#include "core/api/snapshot.h"
#include "core/attach/watcher.h"

namespace hw::attach {

/// What can be done to a cluster besides its own administration, by whoever started its brokers (api::is_by_hand). On the host's thread, which must not wait.
class Hands {
 public:
  virtual ~Hands() = default;
  /// Adds processes and links to the picture of now.
  virtual void add_to(api::Snapshot& picture) = 0;
  /// Gives what there is to say. `seen`: the newest state, also later. Errors: a sentence.
  virtual boost::asio::awaitable<Result<std::string>> carry_out(Command command, const remote::Seen& seen) = 0;
  /// What comes nearest to an act that only a simulation can do; empty: nothing does. `seen`: as things are.
  virtual std::vector<Command> instead_of(const Command& command, const remote::Seen& seen) const = 0;
  /// Why real brokers cannot be asked for what can_do() refuses.
  virtual Text refusal(const Command& command) const = 0;
  /// Whether the command may reach these brokers. It is asked for every command of a line before any of them is sent.
  virtual Status allows(const Command& /*command*/) const { return Done{}; }
};

struct HostOptions;
/// Makes a cluster, which may take long. Errors: a sentence.
using ClusterMaker = std::function<Result<HostOptions>()>;

struct HostOptions {
  WatchOptions watch;
  std::string name;        // what it is called in the window, and what unlocking asks for
  bool read_only = false;  // nobody can unlock it
  std::shared_ptr<Hands> hands;  // null: others run it. With them it needs no unlocking
  std::vector<std::string> first;  // lines that can be read, carried out one after the other once the cluster answers
  std::string software;    // "Apache Kafka 4.1.2"; empty: not known
  std::string folder;      // where its past is kept, in a file for each cluster; empty: nowhere
  /// What a `cluster` asks for, to take the place of this one, which is gone when it is made. Errors: what it cannot be. Null: it stays this one.
  std::function<Result<ClusterMaker>(const cmd::CreateCluster&)> another;
};

}  // namespace hw::attach
