// The steps of join() that follow the merging of topics, and the assumptions that a what-if result rests on.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "core/importer/layout.h"

namespace hw::importer {

/// What the partition rows show, including rows that the layout cannot hold because earlier partitions are missing.
struct TopicEvidence {
  std::set<BrokerId> with_replicas;
  /// Brokers that lead a partition or are in the ISR of one that has a leader.
  std::set<BrokerId> alive;
  /// Brokers that host an established replica of a partition whose ISR is known, and so would be seen if they were healthy.
  std::set<BrokerId> expected_in_isr;
  std::vector<Place> offline;
  std::vector<Place> reassigning;
  std::vector<Place> without_isr;
  std::vector<Place> without_order;
  std::vector<Place> marked_for_deletion;
  /// Topics that only a definition describes.
  std::vector<Place> not_running;
  /// Topics whose listed settings include those that they inherit from the brokers.
  std::set<std::string> with_inherited_settings;
  /// The values of min.insync.replicas that the cluster reported for its topics.
  std::set<std::string> reported_min_isr;

  void add_topic(const TopicAccount& topic, const std::map<std::int32_t, PartitionAccount>& rows);
};

/// The input that tells most about the Kafka version, or null.
const Account* account_with_version(const std::vector<const Account*>& accounts);
/// Fills in the layout's brokers, controllers and voters, and decides which of them are down. Later accounts count before earlier
/// ones.
void join_nodes(const std::vector<const Account*>& accounts, const TopicEvidence& evidence, const JoinOptions& options,
                Layout& layout);
/// Fills in the names, files and services of the nodes and the version of the tools, and says which preset stands for that version.
void join_deployment(const std::vector<const Account*>& accounts, Layout& layout);
/// Fills in the settings that the layout's topics inherit.
void join_broker_settings(const std::vector<const Account*>& accounts, const TopicEvidence& evidence, Layout& layout);
/// Adds a remark for everything that is wrong already, and for the facts about topics that are assumed. With `has_all_settings`, a
/// broker setting that is absent is known to have its default.
void report_problems(const TopicEvidence& evidence, bool has_all_settings, Layout& layout);

/// States what is assumed of controllers that the input does not describe. `of_rack` says that a rack's loss is simulated.
void add_quorum_assumption(Layout& layout, bool of_rack);
void add_rack_assumption(Layout& layout);
/// The highest of several min ISR values hides a loss where it blocks a partition already, and a lower one does not.
void check_differing_min_isr(Layout& layout);

}  // namespace hw::importer
