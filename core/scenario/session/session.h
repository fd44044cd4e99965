// A cluster and the one language it is spoken to in: executes every Command, also time and questions. Core thread.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/cluster/top/cluster.h"
#include "core/console/lines/answer.h"
#include "core/console/terminal/terminal_state.h"
#include "core/history/timeline.h"

namespace hw::scenario {

class Session {
 public:
  /// Has no cluster until CreateCluster; every other command but Help then answers "there is no cluster yet".
  Session();
  // These are in session.cpp, or every unit that uses one would compile it again.
  Session(const Session& other);
  Session(Session&& other) noexcept;
  Session& operator=(const Session& other);
  Session& operator=(Session&& other) noexcept;
  ~Session();

  /// The article's cluster, as the window opens with: brokers 0,1,2; test_repli, 6 partitions, RF 3, two leaders each; producer
  /// `orders` and consumer `c1` of group `g1`.
  static Session article(std::uint64_t seed = 1);

  /// Executes and waits in virtual time: Advance, Settle, Step and Produce run the cluster. For `play`.
  Answer execute(const Command& command);
  /// Executes the commands of one line. When one fails, those before it are undone and its answer is the answer; else their outputs
  /// stand under each other.
  Answer execute(const std::vector<Command>& commands);
  /// Executes without moving time, for the window: Advance, Settle and Step are refused (the host does them); a Produce that is
  /// not done returns its client in `waiting`, for a Wait.
  Answer begin(const Command& command, std::optional<ProducerIndex>* waiting);

  /// The command that made the cluster, and the cluster as it was before its first input; null without one.
  const cmd::CreateCluster& made_by() const { return made_by_; }
  const std::shared_ptr<const Cluster>& start() const { return start_; }
  /// What was carried out since this was last asked, each with where the cluster stood before. Begins anew with a new cluster.
  std::vector<history::Entry> take_journal() { return std::exchange(journal_, {}); }
  /// Goes on from another moment or branch of the same run.
  void go_on_from(Cluster cluster);
  /// Answers a question about any state of the run.
  Answer ask(const Cluster& cluster, const Command& command) const;

  TerminalState& terminal() { return terminal_; }
  bool has_cluster() const { return cluster_.has_value(); }
  Cluster& cluster() { return *cluster_; }
  const Cluster& cluster() const { return *cluster_; }

  /// `describe` prints topic ids instead of `*`: for the window.
  void show_topic_ids(bool on) { show_topic_ids_ = on; }
  /// The invariants are checked after every event, also of clusters that are made later.
  void check_after_every_event(bool on);
  /// `check` is called often while execute() lets time pass. It may throw, to end a run that has no memory left.
  void while_waiting(void (*check)()) { while_waiting_ = check; }

 private:
  Command resolve(const Command& command) const;
  Answer run_terminal(const cmd::Terminal& command, bool may_wait);

  std::optional<Cluster> cluster_;
  cmd::CreateCluster made_by_;
  std::shared_ptr<const Cluster> start_;
  std::vector<history::Entry> journal_;
  TerminalState terminal_;
  bool show_topic_ids_ = false;
  bool checking_ = false;
  void (*while_waiting_)() = nullptr;
};

}  // namespace hw::scenario
