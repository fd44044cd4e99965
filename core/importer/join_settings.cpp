// Decides which broker settings an imported cluster runs with. The simulation has one set for all brokers.
#include <re2/re2.h>

#include <algorithm>
#include <optional>

#include "core/api/settings.h"
#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/cluster/settings/config.h"
#include "core/cluster/settings/config_catalog.h"
#include "core/cluster/settings/tool_versions.h"
#include "core/cluster/world/world.h"
#include "core/importer/compose_table.h"
#include "core/importer/join_parts.h"
#include "core/importer/pieces.h"

namespace hw::importer {
namespace {

using NodeSettings = std::map<BrokerId, cmd::Settings>;

bool is_simulated_setting(const std::string& key, const std::string& value) {
  BrokerConfig scratch;
  // Cordoned brokers could not be given the replicas that they have.
  return key != setting::kCordoned && is_known_broker_config(key) && set_broker_config(scratch, Preset{}, key, value).ok();
}

/// Copies settings over `to`, and reports an unreadable value of the two that decide a failover.
void merge_settings(const cmd::Settings& from, const Line& line, cmd::Settings& to, Layout& layout) {
  for (const auto& [key, value] : from) {
    const bool decisive = key == setting::kMinIsr || key == setting::kUncleanElection;
    if (decisive && !is_simulated_setting(key, to_lower(value))) {
      layout.remarks.push_back({Remark::Kind::missing, line, hw::Text::of("import.invalid_value"_msg, key, value)});
    } else {
      to[key] = decisive ? to_lower(value) : value;
    }
  }
}

/// Takes the settings on which all brokers agree.
void take_common_settings(Layout& layout) {
  if (layout.brokers.empty()) return;
  for (const auto& setting : layout.brokers.front().settings) {
    const bool common = all_of(layout.brokers, [&](const LayoutBroker& broker) {
      const auto own = broker.settings.find(setting.first);
      return own != broker.settings.end() && own->second == setting.second;
    });
    if (common && is_simulated_setting(setting.first, setting.second)) layout.settings[setting.first] = setting.second;
  }
}

/// Any node may become the leader or the active controller, so the value that risks most is the one to simulate.
void take_riskiest(const char* key, const NodeSettings& nodes, Layout& layout) {
  // The values are either booleans or whole numbers, of which the longer is the greater.
  const auto is_safer = [](const std::string& a, const std::string& b) {
    return a == "false" || b == "false" ? a == "false" && b != "false" : std::pair(a.size(), a) < std::pair(b.size(), b);
  };
  std::set<std::string, decltype(is_safer)> values(is_safer);
  for (const auto& [id, settings] : nodes) {
    if (const auto own = settings.find(key); own != settings.end()) values.insert(own->second);
  }
  if (values.empty()) return;
  layout.settings[key] = *values.rbegin();
  if (values.size() > 1) layout.warn(hw::Text::of("import.brokers_disagree"_msg, key, *values.rbegin()));
}

/// It is empty if the setting is absent or repeats its default.
std::string value_unless_default(const std::string& key, const cmd::Settings& settings, const Layout& layout) {
  const auto own = settings.find(key);
  if (own == settings.end()) return {};
  const ConfigDef* def = find_config(broker_configs(), key);
  const char* standard = def == nullptr ? nullptr : default_of(*def, find_preset(layout.preset).value_or(Preset{}));
  return standard != nullptr && to_lower(own->second) == to_lower(standard) ? std::string() : own->second;
}

hw::Text shown_value(const std::string& value) { return value.empty() ? hw::Text("import.default_value"_msg) : hw::Text(value); }

void warn_of_difference(const std::string& key, const std::map<BrokerId, const cmd::Settings*>& files, Layout& layout) {
  std::map<std::string, std::vector<BrokerId>> by_value;
  std::set<std::string> written;
  for (const auto& [id, settings] : files) {
    if (settings->contains(key)) written.insert(settings->at(key));
    if (settings->contains(key) || layout.broker(id) != nullptr)
      by_value[value_unless_default(key, *settings, layout)].push_back(id);
  }
  // take_riskiest() has reported two values that are both set.
  if (by_value.size() < 2 || (decides_verdict(key) && written.size() > 1)) return;
  // If every node sets a value, the default is one that no node has.
  if (!by_value.contains("") && !decides_verdict(key)) {
    const std::string& commonest =
        std::ranges::max_element(by_value, {}, [](const auto& each) { return each.second.size(); })->first;
    if (is_simulated_setting(key, commonest)) layout.settings[key] = commonest;
  }
  const auto& [first_value, first_ids] = *by_value.rbegin();
  const auto& [other_value, other_ids] = *by_value.begin();
  layout.warn(hw::Text::of("import.nodes_differ"_msg, key, shown_value(first_value), hw::join(first_ids), shown_value(other_value),
                           hw::join(other_ids), shown_value(layout.settings.contains(key) ? layout.settings.at(key) : "")));
}

/// Only a file shows that a broker leaves a setting at its default. A controller matters only for what it sets itself.
void warn_of_differences(const std::vector<const Account*>& accounts, const NodeSettings& nodes, Layout& layout) {
  static const RE2 kOfOneNode(
      R"((broker|node)\.id|broker\.rack|process\.roles|(metadata\.|cordoned\.)?log\.dirs?|zookeeper\.connect|)"
      R"(controller\.quorum\.(voters|bootstrap\.servers))");
  std::map<BrokerId, const cmd::Settings*> files;
  std::set<std::string> keys;
  for (const Account* account : accounts) {
    if (account->format != Format::compose && account->format != Format::server_properties) continue;
    for (const BrokerAccount& node : account->brokers) {
      if (!nodes.contains(node.id)) continue;
      files[node.id] = &nodes.at(node.id);
      for (const auto& setting : nodes.at(node.id))
        if (node.settings.contains(setting.first)) keys.insert(setting.first);
    }
  }
  for (const std::string& key : keys) {
    if (RE2::FullMatch(key, kOfOneNode) || compose::use_of_setting(key).kind != compose::Use::Kind::applied) continue;
    warn_of_difference(key, files, layout);
  }
}

/// Properties files without an id may belong to different brokers, so their order must not decide.
void take_riskiest_of_files(const std::vector<const Account*>& accounts, cmd::Settings& shared, Layout& layout) {
  NodeSettings files;
  for (const Account* account : accounts) {
    if (account->format != Format::server_properties) continue;
    cmd::Settings& file = files[BrokerId{static_cast<std::int32_t>(files.size())}];
    for (const auto& [key, value] : account->defaults) {
      if (is_simulated_setting(key, to_lower(value))) file[key] = to_lower(value);
    }
  }
  for (const char* key : {setting::kMinIsr, setting::kUncleanElection}) {
    if (count_if(files, [key](const auto& file) { return file.second.contains(key); }) < 2) continue;
    take_riskiest(key, files, layout);
    shared[key] = layout.settings.at(key);
  }
  for (const auto& [id, file] : files) {
    for (const auto& [key, value] : file) {
      std::int64_t own = 0;
      std::int64_t chosen = 0;
      if (!read_number(value, own) || !read_number(shared[key], chosen)) continue;
      if ((key.ends_with(".replication.factor") && own < chosen) || (key.ends_with(".min.isr") && own > chosen))
        shared[key] = value;
    }
  }
}

/// Whether a new cluster of the input's version has ELR. It is empty if no image or resource tells the version.
std::optional<bool> starts_with_elr(const std::vector<const Account*>& accounts, const Layout& layout) {
  const Account* account = account_with_version(accounts);
  const std::optional<Preset> preset = find_preset(layout.preset);
  if (!preset || account == nullptr || (account->release.empty() && account->format != Format::compose)) return std::nullopt;
  // Kafka 4.0 has ELR turned off, unlike its preset.
  const auto is_elr = [](const std::string& difference) { return difference.starts_with("elr "); };
  return preset->has(Rule::elr) &&
         (account->release.empty() || none_of(differences_from_release(*preset, account->release), is_elr));
}

/// The running voters, if a file gives the settings of each. The reader of Helm values keeps only the decisive ones by node.
std::vector<BrokerId> voters_with_files(const std::vector<const Account*>& accounts, bool is_decisive, const Layout& layout) {
  std::set<BrokerId> described;
  for (const Account* account : accounts) {
    const bool is_file = account->format == Format::compose || account->format == Format::server_properties;
    if (!is_file && (account->format != Format::helm_values || !is_decisive)) continue;
    for (const BrokerAccount& node : account->brokers) described.insert(node.id);
  }
  std::vector<BrokerId> voters;
  for (const LayoutVoter& voter : layout.voters) {
    if (!described.contains(voter.id) && !voter.down) return {};
    if (described.contains(voter.id)) voters.push_back(voter.id);
  }
  return voters;
}

/// A broker names the counts of a topic that it creates automatically. From Kafka 4.3, it leaves a count that its file does not set
/// to the controller (KAFKA-19655).
void keep_for_automatic_topics(const std::string& key, const std::string& on_controllers, NodeSettings& nodes, Layout& layout) {
  const auto first_with = [&](const std::string& name) {
    return first_where(layout.brokers, [&](const LayoutBroker& broker) { return nodes[broker.id].contains(name); });
  };
  const LayoutBroker* broker = first_with(key);
  // The same release brought cordoned log directories.
  const bool is_before_4_3 = !find_preset(layout.preset).value_or(Preset{}).has(Rule::speaks_of_cordons);
  const bool sends_default = is_before_4_3 && first_with("process.roles") != nullptr;
  if (broker == nullptr && !sends_default) return;
  const std::string value = broker == nullptr ? "1" : nodes[broker->id].at(key);
  if (value == (on_controllers.empty() ? "1" : on_controllers) || !is_simulated_setting(key, value)) return;
  layout.settings[key == "num.partitions" ? "highwater.auto.create.partitions" : "highwater.auto.create.replicas"] = value;
}

/// Gives every node the controllers' value of a setting that only the active controller reads. If the controllers differ, any of
/// their values may apply, so nothing is changed.
void apply_controller_setting(const std::string& key, const std::vector<BrokerId>& voters, NodeSettings& nodes, Layout& layout) {
  const auto is_voter = [&voters](const LayoutBroker& broker) { return contains(voters, broker.id); };
  if (voters.empty() || (voters.size() == layout.brokers.size() && all_of(layout.brokers, is_voter))) return;
  const std::string value = value_unless_default(key, nodes[voters.front()], layout);
  if (any_of(voters, [&](BrokerId id) { return value_unless_default(key, nodes[id], layout) != value; })) return;
  std::vector<BrokerId> overruled;
  for (const LayoutBroker& broker : layout.brokers) {
    if (nodes[broker.id].contains(key) && value_unless_default(key, nodes[broker.id], layout) != value)
      overruled.push_back(broker.id);
  }
  if (value.empty() && overruled.empty()) return;
  const bool is_topic_default = key == "num.partitions" || key == "default.replication.factor";
  if (is_topic_default) keep_for_automatic_topics(key, value, nodes, layout);
  layout.settings.erase(key);
  for (auto& [id, settings] : nodes) {
    settings.erase(key);
    if (!value.empty()) settings[key] = value;
  }
  if (overruled.empty()) return;
  const TextId text = is_topic_default ? "import.controller_decides.topic_default"_msg : "import.controller_decides"_msg;
  layout.warn(hw::Text::of(text, key, hw::join(overruled), hw::join(voters), shown_value(value)));
}

void apply_controller_settings(const std::vector<const Account*>& accounts, const cmd::Settings& dynamic_defaults,
                               bool min_isr_in_force, NodeSettings& nodes, Layout& layout) {
  const std::vector<BrokerId> voters = voters_with_files(accounts, false, layout);
  for (const char* key :
       {"num.partitions", "default.replication.factor", "broker.session.timeout.ms", "delete.topic.enable",
        "auto.leader.rebalance.enable", "leader.imbalance.check.interval.seconds", "unclean.leader.election.interval.ms",
        "controller.quorum.election.timeout.ms", "controller.quorum.election.backoff.max.ms", "controller.quorum.fetch.timeout.ms",
        "controller.quorum.auto.join.enable", "metadata.max.idle.interval.ms"})
    apply_controller_setting(key, voters, nodes, layout);
  const std::vector<BrokerId> deciding = voters_with_files(accounts, true, layout);
  if (!dynamic_defaults.contains(setting::kUncleanElection))
    apply_controller_setting(setting::kUncleanElection, deciding, nodes, layout);
  const std::optional<bool> has_elr = starts_with_elr(accounts, layout);
  if (has_elr == true && !min_isr_in_force) apply_controller_setting(setting::kMinIsr, deciding, nodes, layout);
  // Without ELR, only the leader of a partition reads min.insync.replicas.
  for (const BrokerId id : layout.dedicated_controllers) {
    if (has_elr == false && nodes.contains(id)) nodes.at(id).erase(setting::kMinIsr);
  }
}

/// With ELR, Kafka 4 stores the active controller's min.insync.replicas as the cluster default, which outranks the brokers' files.
void check_min_isr_in_force(const NodeSettings& files, const TopicEvidence& evidence, bool has_version, Layout& layout) {
  const auto in_files = layout.settings.find(setting::kMinIsr);
  if (in_files == layout.settings.end() || in_files->second == "1") return;
  if (evidence.reported_min_isr == std::set<std::string>{"1"}) {
    layout.warn(hw::Text::of("import.min_isr_not_in_force"_msg, in_files->second));
  }
  if (const auto preset = find_preset(layout.preset); has_version || !preset || !preset->has(Rule::elr)) return;
  for (const BrokerId id : layout.dedicated_controllers) {
    if (!files.contains(id) || files.at(id).contains(setting::kMinIsr)) continue;
    layout.warn(hw::Text::of("import.min_isr_not_on_controller"_msg, in_files->second, id.v));
    return;
  }
}

/// A tutorial describes only its own topic, so the setting is all the evidence. `has_files` means that an absent one is the
/// default.
void check_offsets_replication(bool has_files, Layout& layout) {
  constexpr const char* kKey = "offsets.topic.replication.factor";
  const bool is_set = layout.settings.contains(kKey);
  const bool differs = !is_set && any_of(layout.brokers, [](const LayoutBroker& each) { return each.settings.contains(kKey); });
  if (differs || std::ranges::count(layout.topics, "__consumer_offsets", &LayoutTopic::name) > 0) return;
  const std::int64_t factor = is_set ? std::stoll(layout.settings.at(kKey)) : 3;
  if (has_files && factor > std::ssize(layout.brokers)) {
    layout.warn(hw::Text::of("import.offsets_topic_impossible"_msg, factor, layout.brokers.size()));
  } else if (factor == 1 && layout.brokers.size() > 1) {
    layout.warn("import.offsets_topic_single_replica"_msg);
  }
}

/// Merges what one account says of single brokers. Returns whether that includes min.insync.replicas.
bool merge_broker_settings(const Account& account, NodeSettings& nodes, Layout& layout) {
  bool has_min_isr = false;
  for (const BrokerAccount& broker : account.brokers) {
    if (!broker.settings.empty()) merge_settings(broker.settings, broker.line, nodes[broker.id], layout);
    has_min_isr = has_min_isr || broker.settings.contains(setting::kMinIsr);
  }
  return has_min_isr;
}

/// Kafka's precedence is a broker's dynamic setting, then the dynamic cluster default, then the broker's file.
void apply_cluster_defaults(const cmd::Settings& defaults, const std::vector<const Account*>& accounts, NodeSettings& nodes,
                            const Layout& layout) {
  std::set<std::pair<BrokerId, std::string>> overridden;
  for (const Account* account : accounts) {
    for (const BrokerAccount& broker : account->brokers) {
      for (const std::string& key : broker.dynamic_keys) overridden.emplace(broker.id, key);
    }
  }
  for (const auto& [key, value] : defaults) {
    for (const LayoutBroker& broker : layout.brokers) nodes[broker.id];
    for (auto& [id, settings] : nodes) {
      if (!overridden.contains({id, key})) settings[key] = value;
    }
  }
  // The active controller decides on unclean elections, and no broker's own setting applies to a dedicated one.
  const auto unclean = defaults.find(setting::kUncleanElection);
  if (unclean != defaults.end() && (layout.voters.empty() || !layout.dedicated_controllers.empty()))
    nodes[kNoBroker].insert(*unclean);
}

void read_cordon(LayoutBroker& broker, Layout& layout) {
  const auto list = [&broker](const char* key) {
    const auto value = broker.settings.find(key);
    return split_config_list(value == broker.settings.end() || value->second == "null" ? "" : value->second);
  };
  const std::vector<std::string> cordoned = list(setting::kCordoned);
  if (cordoned.empty()) return;
  const std::vector<std::string> dirs = list(list("log.dirs").empty() ? "log.dir" : "log.dirs");
  // Without the list of directories, only a plan that avoids the broker is known to work.
  broker.cordoned = is_among(cordoned, "*") || all_of(dirs, [&](const std::string& dir) { return is_among(cordoned, dir); });
  if (broker.cordoned) layout.warn(hw::Text::of("import.cordon_ignored"_msg, broker.id.v));
}

}  // namespace

void join_broker_settings(const std::vector<const Account*>& accounts, const TopicEvidence& evidence, Layout& layout) {
  NodeSettings nodes;
  cmd::Settings shared;
  for (const Account* account : accounts) {
    if (account->format == Format::kafka_configs) continue;
    merge_settings(account->defaults, account->line, shared, layout);
    merge_broker_settings(*account, nodes, layout);
  }
  take_riskiest_of_files(accounts, shared, layout);
  // kafka-configs shows what is in force, so it comes after the files.
  cmd::Settings dynamic_defaults;
  bool min_isr_reported = false;
  for (const Account* account : accounts) {
    if (account->format != Format::kafka_configs) continue;
    merge_settings(account->defaults, account->line, dynamic_defaults, layout);
    min_isr_reported = merge_broker_settings(*account, nodes, layout) || min_isr_reported;
  }
  apply_cluster_defaults(dynamic_defaults, accounts, nodes, layout);
  for (const LayoutBroker& broker : layout.brokers) {
    for (const char* key : {setting::kMinIsr, setting::kUncleanElection}) {
      if (shared.contains(key)) nodes[broker.id].emplace(key, shared.at(key));
    }
  }
  const bool min_isr_in_force = min_isr_reported || dynamic_defaults.contains(setting::kMinIsr);
  for (const auto& [key, value] : shared) {
    if (is_simulated_setting(key, value)) layout.settings[key] = value;
  }
  apply_controller_settings(accounts, dynamic_defaults, min_isr_in_force, nodes, layout);
  for (LayoutBroker& broker : layout.brokers) {
    if (nodes.contains(broker.id)) broker.settings = nodes.at(broker.id);
    read_cordon(broker, layout);
  }
  take_common_settings(layout);
  take_riskiest(setting::kMinIsr, nodes, layout);
  take_riskiest(setting::kUncleanElection, nodes, layout);
  warn_of_differences(accounts, nodes, layout);
  check_offsets_replication(std::ranges::any_of(accounts, &Account::has_all_settings), layout);
  if (!min_isr_in_force) check_min_isr_in_force(nodes, evidence, starts_with_elr(accounts, layout).has_value(), layout);
}

}  // namespace hw::importer
