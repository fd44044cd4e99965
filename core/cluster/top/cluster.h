// A cluster that runs one event at a time on virtual time. The only class the levels above use to change a World.
// A value: copy it to keep a moment. One thread at a time.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "core/api/command.h"
#include "core/base/result.h"
#include "core/cluster/apis/gate/external_input.h"
#include "core/cluster/top/audit.h"
#include "core/cluster/top/invariants.h"
#include "core/cluster/world/world.h"

namespace hw {

/// What executing a command gave. `output` is empty where Kafka's tool prints nothing.
struct Outcome {
  std::string output;
  /// A `produce` that is not done yet: ask produce_output(client) after each step until it answers.
  std::optional<ProducerIndex> waiting_for;
};

class Cluster {
 public:
  // These are in cluster.cpp, or every unit that holds a cluster would compile them again.
  Cluster(const Cluster& other);
  Cluster(Cluster&& other) noexcept;
  Cluster& operator=(const Cluster& other);
  Cluster& operator=(Cluster&& other) noexcept;
  ~Cluster();

  /// Errors: unknown preset, no brokers, double ids, racks that do not match, a setting Kafka refuses.
  static Result<Cluster> create(const cmd::CreateCluster& how);

  Time now() const { return world_.now(); }
  /// Runs the next event. False when nothing is scheduled. Others may be due at the same moment: what comes from outside waits for them.
  bool step();
  /// Runs all events of the next moment at which there is one. False when nothing is scheduled.
  bool next_moment();
  /// Runs everything up to and including `when`; the clock stands at `when` after.
  void advance_to(Time when);

  /// Executes a command that changes the cluster, once all that is due at this moment has run; what is due at once because of it runs, too. So
  /// the time and the number of the command say where it came. Questions and time (Describe, Advance, ...) are the session's; given here they
  /// answer INVALID_REQUEST. An error changes nothing.
  Result<Outcome> execute(const Command& command);
  /// Takes what real clients do, or what becomes of their ports, in the same way.
  void take(const external::Input& input);
  /// The line a finished `produce` prints; nothing while it runs.
  std::optional<std::string> produce_output(ProducerIndex client) const;

  /// Keeps what arrives for somebody who draws it. Between few brokers each fetch is played then, also those that bring nothing.
  void draw_packets(bool on);

  /// Checks the invariants of invariants.h after every event from now on; a violation fails a check with its sentence.
  /// Also keeps the books that find_violation() compares the ledger with; they are whole if this is on from the beginning.
  void check_after_every_event(bool on);
  /// As above, but a violation is kept for violation() instead; the cluster goes on.
  void keep_violations(bool on) { keep_ = on; }
  const std::optional<std::string>& violation() const { return violation_; }
  /// Checks every partition and every producer's sums now. Nothing, or the first violation as a sentence.
  std::optional<std::string> find_violation() const;

  const World& world() const { return world_; }
  World& world() { return world_; }

 private:
  Cluster();
  void run(const Timer& timer);
  void deliver(MessagePlace place);
  void finish_moment() { advance_to(now()); }
  /// A fetch between brokers cannot change the quorum, whose check looks at every broker.
  void check_touched(bool after_fetch = false);

  World world_;
  bool checking_ = false;
  bool keep_ = false;
  std::optional<std::string> violation_;
  invariants::Memory memory_;
  std::optional<Audit> audit_;
};

}  // namespace hw
