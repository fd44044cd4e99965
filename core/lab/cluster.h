// Brokers and controllers of Apache Kafka that run here, on loopback. One thread at a time.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/api/command.h"
#include "core/api/snapshot.h"
#include "core/lab/held_port.h"
#include "core/lab/processes.h"
#include "core/lab/proxies.h"
#include "core/remote/address.h"
#include "core/system/work_folder.h"

namespace hw::lab {

struct ClusterOptions {
  std::string kafka;   // an unpacked release, or the folder of its jars
  std::vector<BrokerId> brokers{BrokerId{1}, BrokerId{2}, BrokerId{3}};
  std::vector<std::string> racks;  // of the brokers, in turn; none for none
  bool combined = false;           // each broker is a controller too; else controllers stand apart
  std::int32_t controllers = 1;    // so many, with the ids that a simulation gives them
  std::vector<BrokerId> controller_ids;  // The node ids of the dedicated controllers. If there are any, `controllers` is their number.
  std::vector<std::string> controller_racks;  // Of the dedicated controllers, in turn.
  std::string folder;              // for data and logs; empty: one that goes with the cluster
  std::uint16_t port = 9092;       // of the first broker for clients, then the next free ones; 0: any
  std::string login;               // USER:PASSWORD; each broker has one more port, with TLS, where this user logs in by SCRAM. Empty: no such port
  std::map<std::string, std::string> settings;  // of every broker, by Kafka's names. They are written unchecked: options_for() checks those of a command.
};

/// What was found in a folder.
struct Release {
  std::string jars;     // their folder
  std::string version;  // "4.1.2"
};
/// Errors: there is no Kafka, or none that runs without ZooKeeper.
Result<Release> find_release(const std::string& folder);

/// Where the brokers keep their data and logs: a temporary folder if `path` is empty. Errors: it cannot be made, or is not empty.
Result<os::WorkFolder> broker_folder(const std::string& path);

class LabCluster {
 public:
  /// Waits until all brokers answer, which takes seconds. Errors: what ended, with the end of its log, or what is wrong with the options.
  static Result<std::unique_ptr<LabCluster>> start(ClusterOptions options);
  /// Kills all that runs, at once: the data go with it, or are of a cluster that nobody starts again.
  ~LabCluster();
  LabCluster(const LabCluster&) = delete;
  LabCluster& operator=(const LabCluster&) = delete;

  const std::string& version() const { return release_.version; }
  const std::string& folder() const { return folder_.path(); }
  std::vector<BrokerId> brokers() const;
  /// Those that stand apart. Brokers and controllers share one range of node ids, and state(), can() and act() take either.
  std::vector<BrokerId> controllers() const;
  /// Empty if the node has none.
  std::string rack_of(BrokerId id) const;
  /// Where clients find the brokers.
  std::vector<remote::Address> addresses() const;
  remote::Address address(BrokerId id) const;
  /// client.properties for the ports with a login; empty: there are none.
  std::string login_file() const { return options_.login.empty() ? std::string() : folder_.path() + "/client.properties"; }
  bool combined() const { return options_.combined; }
  Proxies& links() { return links_; }

  /// As its process is, whatever the others think of it.
  api::BrokerState state(BrokerId id);
  /// Whether that can be done to it now.
  api::WhyNot can(cmd::BrokerVerb verb, BrokerId id);
  /// Sends the signal, or begins the process, and does not wait for what comes of it. Only what can() allows. Errors: the process cannot be begun.
  Status act(cmd::BrokerVerb verb, BrokerId id);
  /// The last lines that it has logged.
  std::string end_of_log(BrokerId id) const;

 private:
  struct Node {
    HeldPort client, internal, controller;  // of a controller that stands apart all three are its one port
    std::optional<HeldPort> login;
    int pid = 0;
    bool paused = false, stopping = false, up = false, killed = false;
  };
  LabCluster(ClusterOptions options, Release release, std::string java, os::WorkFolder folder);
  Node& node_of(BrokerId id) { return nodes_.contains(id) ? nodes_.at(id) : controllers_.at(id); }
  Status take_ports();
  Status write_login();
  Status write_files();
  Status format();
  Status run(BrokerId id);
  Status wait_until_up();
  std::string properties_of(BrokerId id, const Node& node, const std::string& voters) const;
  std::string listeners_of(const Node& node, std::uint16_t internal) const;
  Result<std::string> voters_for(BrokerId id);
  std::vector<std::string> java_line(const std::vector<std::string>& options) const;
  std::string path(BrokerId id, const std::string& file) const { return folder_.path() + "/" + std::to_string(id.v) + "/" + file; }

  ClusterOptions options_;
  Release release_;
  std::string java_;
  os::WorkFolder folder_;
  std::map<BrokerId, Node> nodes_, controllers_;
  Proxies links_;
  Processes processes_;  // last: what uses the folder and the ports ends first
};

}  // namespace hw::lab
