// Accounts of a cluster joined to one layout, and that layout as commands. Values; any thread.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/api/command.h"
#include "core/importer/account.h"

namespace hw::importer {

struct LayoutPartition {
  std::vector<BrokerId> replicas;
  std::optional<BrokerId> leader;            // absent: no account says it, a new one's
  std::optional<std::vector<BrokerId>> isr;  // so too
  std::vector<BrokerId> elr, last_known_elr, adding, removing;
  std::optional<std::int64_t> bytes;         // where an account says it
  bool order_known = true;                   // If not, the leader is first, and the other replicas are sorted.
  bool operator==(const LayoutPartition&) const = default;

  /// The replicas once a reassignment in progress is complete.
  std::vector<BrokerId> target() const;
};

struct LayoutTopic {
  std::string name;
  cmd::Settings settings;
  std::vector<LayoutPartition> partitions;       // by number, without gaps
  std::optional<std::int64_t> wanted, wanted_rf; // of a topic that is only wanted: it is placed as Kafka would
  /// The number of each partition, if the input leaves some out. It is empty for every topic in Layout::topics after join().
  std::vector<std::int32_t> numbers{};
  /// No input gives these two settings, so Kafka's defaults stand in for them.
  bool min_isr_assumed = false, unclean_assumed = false;
};

struct LayoutBroker {
  BrokerId id;
  std::string rack, host;
  bool down = false;
  cmd::Settings settings;
  /// All of its log directories are cordoned, so Kafka rejects a reassignment that names it.
  bool cordoned = false;
  /// False if no input shows whether it runs.
  bool state_known = true;
};

/// A voter of the controller quorum. It is combined if a broker has the same id.
struct LayoutVoter {
  BrokerId id;
  std::string rack;
  bool down = false;
  /// False if no input shows whether it runs.
  bool state_known = true;
};

struct Layout {
  std::vector<LayoutBroker> brokers;  // rising
  std::vector<LayoutVoter> voters;    // By id. Empty if the input does not name them.
  std::vector<BrokerId> dedicated_controllers;  // Nodes that can hold no replicas, whether or not they vote.
  std::vector<LayoutTopic> topics;    // as they came
  std::vector<GroupAccount> groups;
  std::vector<cmd::Reassign> plan;
  bool plan_begins = false;           // its commands are among those of the layout
  cmd::Settings settings;             // of all brokers
  std::vector<Remark> remarks;        // about joining
  std::string preset = cmd::kNewestPreset;
  Deployment deployment;
  /// The partitions that follow a missing one. A cluster cannot hold them under their own numbers.
  std::vector<LayoutTopic> after_gaps;
  /// What the input lists, including `after_gaps`.
  std::size_t listed_topics = 0, listed_partitions = 0;
  /// The input has a filtered listing, and no other input supplies what it leaves out.
  bool is_filtered = false;
  /// False if no input says which topics there are.
  bool topics_known = true;

  void warn(hw::Text text, Place about = {}) { remarks.push_back({Remark::Kind::warning, {}, std::move(text), std::move(about)}); }
  void assume(hw::Text text, Line line = {}) { remarks.push_back({Remark::Kind::assumption, std::move(line), std::move(text)}); }
  bool has_racks() const;
  std::size_t partition_count() const;
  const LayoutBroker* broker(BrokerId id) const;
  /// The topic's own min.insync.replicas, or the one that it inherits.
  std::int64_t min_isr(const LayoutTopic& topic) const;
  /// Whether half of the voters or more are down already.
  bool is_without_quorum() const;
};

/// Appends the partitions of `after_gaps` to their topics, so that a loss can be simulated.
/// Returns their real names by their new ones.
std::map<std::string, std::string> close_gaps(Layout& layout);

/// Partitions by name, while the layout stays as it is.
class Partitions {
 public:
  explicit Partitions(const Layout& layout);
  /// Null: there is none.
  const LayoutPartition* find(const cmd::PartitionName& name) const;

 private:
  std::map<std::string_view, const LayoutTopic*> topics_;
};

/// Two accounts of one partition that cannot both be true now.
struct Difference {
  Place partition;
  std::string first, second;       // "leader 4, ISR 4", "leader 4, ISR 4,2,3"
  std::size_t accounts[2] = {0, 0};  // in Found::accounts
};
/// Which accounts differ, each pair by its first twenty partitions.
std::vector<Difference> differences(const Found& found);

struct JoinOptions {
  std::size_t take = 0;   // of accounts that differ: this one of Found::accounts, from 1, before the others; 0: the last
  bool as_meant = false;  // racks without what is probably a slip
};
/// Accounts that say the same of something, or of which only one speaks of it, are one. Of those that differ the one to take counts, else the last.
Layout join(const Found& found, const JoinOptions& options = {});

/// Every remark about the input and the cluster: problems first, then damage, and ignored lines last.
std::vector<Remark> remarks_of(const Found& found, const Layout& layout);

/// The layout as the language has it: cluster, topics as they stand, replicas that are held back though their broker runs, consumers.
std::vector<Command> commands_of(const Layout& layout);

}  // namespace hw::importer
