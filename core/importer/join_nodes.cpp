// Decides which nodes an imported cluster has, which of them are brokers and voters, and which are down.
#include <re2/re2.h>

#include <algorithm>

#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/cluster/world/world.h"
#include "core/importer/join_parts.h"
#include "core/importer/pieces.h"
#include "core/language/reader.h"

namespace hw::importer {
namespace {

struct ImportedNode {
  LayoutBroker broker;
  /// Both are absent unless process.roles or a node pool says what the node is.
  std::optional<bool> is_broker;
  std::optional<bool> is_controller;
  Line line;
};

/// Reads controller.quorum.voters: "1@host:9093,2@host:9093".
std::optional<std::set<BrokerId>> read_voters(const std::string& value) {
  std::set<BrokerId> out;
  for (const std::string& voter : scenario::split_list(value)) {
    BrokerId id;
    if (!RE2::FullMatch(voter, R"(\s*(\d+)@[^\s@]+:\d+\s*)", &id.v)) return std::nullopt;
    out.insert(id);
  }
  return out;
}

class NodeJoin {
 public:
  NodeJoin(const TopicEvidence& evidence, const JoinOptions& options, Layout& layout)
      : evidence_(evidence), options_(options), layout_(layout) {
    for (const BrokerId id : evidence.with_replicas) node(id);
  }

  void add(const Account& account) {
    for (const BrokerAccount& broker : account.brokers) add_broker(broker);
    add_static_voters(account.defaults, account.line);
    // A Compose file describes the cluster that Docker would start, unless another input shows one that has run.
    for (const BrokerAccount& broker : account.brokers) {
      if (account.format == Format::compose && evidence_.expected_in_isr.empty()) started_.insert(broker.id);
    }
    if (account.live_brokers_known) {
      // A later list of running brokers replaces an earlier one.
      running_.emplace();
      for (const BrokerAccount& broker : account.brokers) running_->insert(broker.id);
      running_omits_voters_ = account.format == Format::metadata_quorum;
    }
    if (account.lists_all_brokers) complete_lists_.push_back(&account);
    if (!account.voters.empty()) reported_voters_ = {account.voters.begin(), account.voters.end()};
    if (account.a_voter_lags) voter_lags_at_ = account.line;
    silent_.insert(account.silent.begin(), account.silent.end());
    for (const NodePool& pool : account.pools) pools_[pool.name] = pool;
  }

  void finish() {
    add_pools();
    choose_voters();
    std::vector<BrokerId> guessed;
    std::vector<BrokerId> known_down;
    for (auto& [id, one] : nodes_) {
      if (one.is_broker == false && !evidence_.with_replicas.contains(id)) {
        layout_.dedicated_controllers.push_back(id);
        continue;
      }
      if (one.is_broker == false) damage(one.line, hw::Text::of("import.controller_has_replicas"_msg, id.v), id);
      const std::optional<bool> down = is_known_down(id);
      // A healthy broker is in the ISR of the partitions that it hosts.
      one.broker.down = down.value_or(evidence_.expected_in_isr.contains(id));
      one.broker.state_known = down.has_value() || started_.contains(id);
      if (!down && one.broker.down) guessed.push_back(id);
      if (down == true) known_down.push_back(id);
      layout_.brokers.push_back(one.broker);
    }
    add_voters();
    if (!known_down.empty()) {
      const hw::Text text = hw::Text::of("import.problem.brokers_down"_msg, known_down.size(), hw::join(known_down));
      layout_.remarks.push_back({Remark::Kind::problem, {}, text, place_of(known_down.front())});
    }
    if (!guessed.empty()) {
      layout_.warn(hw::Text::of("import.brokers_assumed_down"_msg, hw::join(guessed)), place_of(guessed.front()));
    }
    const bool lag_explained = any_of(layout_.voters, [](const LayoutVoter& v) { return v.down; });
    if (voter_lags_at_ && !lag_explained) damage(*voter_lags_at_, "import.quorum.unnamed_voter_lags"_msg);
    check_voters();
    check_racks();
    check_rack_spellings();
  }

 private:
  ImportedNode& node(BrokerId id) {
    ImportedNode& out = nodes_[id];
    out.broker.id = id;
    return out;
  }

  void damage(const Line& line, hw::Text text, BrokerId about = kNoBroker) {
    layout_.remarks.push_back({Remark::Kind::missing, line, std::move(text), place_of(about)});
  }

  void add_broker(const BrokerAccount& account) {
    ImportedNode& out = node(account.id);
    if (!account.host.empty()) out.broker.host = account.host;
    if (account.rack) {
      const std::string rack = options_.as_meant && !account.rack_meant.empty() ? account.rack_meant : *account.rack;
      if (!out.broker.rack.empty() && out.broker.rack != rack) {
        damage(account.line, hw::Text::of("import.racks_conflict"_msg, account.id.v, out.broker.rack, rack), account.id);
      }
      out.broker.rack = rack;
    }
    add_roles(account, out);
    add_static_voters(account.settings, account.line);
    if (const auto servers = account.settings.find("controller.quorum.bootstrap.servers"); servers != account.settings.end()) {
      bootstrap_servers_ = std::max(bootstrap_servers_, scenario::split_list(servers->second).size());
    }
  }

  void add_roles(const BrokerAccount& account, ImportedNode& out) {
    const auto roles = account.settings.find("process.roles");
    if (roles == account.settings.end() || roles->second.empty()) return;
    if (!RE2::FullMatch(roles->second, R"((broker|controller)(\s*,\s*(broker|controller))?)")) {
      return damage(account.line, hw::Text::of("import.invalid_value"_msg, roles->first, roles->second), account.id);
    }
    out.is_broker = roles->second.contains("broker");
    out.is_controller = roles->second.contains("controller");
    out.line = account.line;
  }

  void add_static_voters(const cmd::Settings& settings, const Line& line) {
    const auto value = settings.find("controller.quorum.voters");
    if (value == settings.end() || value->second.empty()) return;
    const std::optional<std::set<BrokerId>> voters = read_voters(value->second);
    if (!voters) return damage(line, hw::Text::of("import.invalid_value"_msg, value->first, value->second));
    if (!static_voters_.empty() && static_voters_ != *voters) damage(line, "import.voters_conflict"_msg);
    static_voters_ = *voters;
  }

  /// Strimzi numbers the nodes of all pools from 0. The brokers that other inputs name are the best evidence of how it did.
  void add_pools() {
    std::set<BrokerId> used;
    for (const auto& [name, pool] : pools_) used.insert(pool.ids.begin(), pool.ids.end());
    for (const bool brokers : {true, false}) {
      for (auto& [name, pool] : pools_) {
        if (pool.brokers != brokers) continue;
        if (pool.ids.empty()) guess_ids(pool, used);
        if (pool.is_ephemeral && !pool.ids.empty()) add_ephemeral(pool);
        for (const BrokerId id : pool.ids) {
          ImportedNode& out = node(id);
          out.is_broker = pool.brokers;
          out.is_controller = pool.controllers;
          out.line = pool.line;
          if (out.broker.rack.empty()) out.broker.rack = pool.rack;
        }
      }
    }
    const auto outside =
        std::find_if(evidence_.alive.begin(), evidence_.alive.end(), [&](BrokerId id) { return !used.contains(id); });
    if (!pools_.empty() && outside != evidence_.alive.end()) {
      damage(pools_.begin()->second.line, hw::Text::of("import.broker_not_listed"_msg, outside->v), *outside);
    }
  }

  void add_voters() {
    for (const BrokerId id : voters_) {
      const LayoutBroker* broker = layout_.broker(id);
      if (!nodes_.contains(id)) layout_.dedicated_controllers.push_back(id);
      const bool is_seen = silent_.contains(id) || started_.contains(id) || (reported_voters_.contains(id) && !voter_lags_at_);
      const bool is_known = broker == nullptr ? is_seen : broker->state_known || (is_seen && !broker->down);
      layout_.voters.push_back({id, node(id).broker.rack, broker != nullptr ? broker->down : silent_.contains(id), is_known});
    }
  }

  void add_ephemeral(const NodePool& pool) {
    const TextId text = pool.brokers ? "import.ephemeral.brokers"_msg : "import.ephemeral.controllers"_msg;
    layout_.remarks.push_back({Remark::Kind::warning, pool.line, hw::Text::of(text, pool.name, hw::join(pool.ids))});
    if (!pool.brokers) return;
    std::string& ids = layout_.settings["highwater.ephemeral.brokers"];
    ids += (ids.empty() ? "" : ",") + hw::join(pool.ids);
  }

  void guess_ids(NodePool& pool, std::set<BrokerId>& used) {
    const auto take = [&](BrokerId id) {
      if (std::ssize(pool.ids) < pool.replicas && used.insert(id).second) pool.ids.push_back(id);
    };
    for (const auto& [id, one] : nodes_) {
      if (pool.brokers) take(id);
    }
    for (const BrokerId id : reported_voters_) {
      if (pool.controllers) take(id);
    }
    for (BrokerId id{0}; std::ssize(pool.ids) < pool.replicas; ++id.v) {
      if (!nodes_.contains(id)) take(id);
    }
    if (pool.ids.empty()) return;
    layout_.assume(hw::Text::of("import.assumption.pool_ids"_msg, pool.name, hw::join(pool.ids)), pool.line);
  }

  void choose_voters() {
    voters_ = reported_voters_.empty() ? static_voters_ : reported_voters_;
    std::set<BrokerId> controllers;
    for (const auto& [id, one] : nodes_) {
      if (one.is_controller != true) continue;
      controllers.insert(id);
      // In a static quorum every controller votes, so the list of voters is cut off. In a dynamic one it may be an observer.
      if (reported_voters_.empty() && !voters_.empty() && !voters_.contains(id))
        damage(one.line, hw::Text::of("import.controller_not_a_voter"_msg, id.v), id);
    }
    if (!voters_.empty() || controllers.empty() || controllers.size() < bootstrap_servers_) return;
    voters_ = controllers;
    if (!pools_.empty()) return;
    const std::vector<BrokerId> ids(voters_.begin(), voters_.end());
    layout_.assume(hw::Text::of("import.assumption.voters"_msg, hw::join(ids)));
  }

  /// Being a voter proves nothing: the quorum lists its voters whether or not they run.
  std::optional<bool> is_known_down(BrokerId id) {
    if (evidence_.alive.contains(id)) {
      if (silent_.contains(id)) damage({}, hw::Text::of("import.silent_but_in_sync"_msg, id.v), id);
      return false;
    }
    if (silent_.contains(id)) return true;
    if (!running_ || (running_omits_voters_ && voters_.contains(id))) return std::nullopt;
    return !running_->contains(id);
  }

  void check_voters() {
    if (voters_.size() == 2) layout_.warn("import.two_voters"_msg);
    // During a migration, the brokers still name ZooKeeper.
    if (const auto preset = find_preset(layout_.preset); !voters_.empty() && preset && !preset->has(Rule::kraft))
      layout_.preset = "3.9";
  }

  void check_racks() {
    std::ptrdiff_t without_rack = 0;
    for (const LayoutBroker& broker : layout_.brokers) {
      if (!broker.rack.empty()) continue;
      ++without_rack;
      const auto lists_it = [&](const Account* list) {
        return any_of(list->brokers, [&](const BrokerAccount& b) { return b.id == broker.id; });
      };
      if (!broker.down && !complete_lists_.empty() && none_of(complete_lists_, lists_it)) {
        damage(complete_lists_.front()->line, hw::Text::of("import.broker_not_listed"_msg, broker.id.v), broker.id);
      }
    }
    if (without_rack == 0 || without_rack == std::ssize(layout_.brokers)) return;
    layout_.warn(hw::Text::of("import.brokers_without_rack"_msg, without_rack, layout_.brokers.size()));
  }

  /// Kafka compares racks exactly, so a slip in a name makes one zone look like two.
  void check_rack_spellings() {
    std::map<std::string, std::string> first_spelling;
    std::set<std::string> seen;
    for (const auto& [id, one] : nodes_) {
      const std::string& rack = one.broker.rack;
      if (rack.empty() || !seen.insert(rack).second) continue;
      std::string plain = to_lower(rack);
      std::erase_if(plain, [](char c) { return std::string_view(" \t-_.'\"").contains({&c, 1}); });
      const auto [first, is_new] = first_spelling.try_emplace(plain, rack);
      if (is_new) continue;
      layout_.warn(hw::Text::of("import.racks_look_alike"_msg, first->second, rack), place_of(id));
    }
  }

  const TopicEvidence& evidence_;
  const JoinOptions& options_;
  Layout& layout_;
  std::map<BrokerId, ImportedNode> nodes_;
  std::map<std::string, NodePool> pools_;
  std::vector<const Account*> complete_lists_;
  /// Absent unless an input lists the running brokers.
  std::optional<std::set<BrokerId>> running_;
  bool running_omits_voters_ = false;
  std::set<BrokerId> started_;
  std::set<BrokerId> silent_;
  std::optional<Line> voter_lags_at_;
  std::set<BrokerId> reported_voters_;
  std::set<BrokerId> static_voters_;
  std::set<BrokerId> voters_;
  std::size_t bootstrap_servers_ = 0;
};

}  // namespace

void join_nodes(const std::vector<const Account*>& accounts, const TopicEvidence& evidence, const JoinOptions& options,
                Layout& layout) {
  if (const Account* account = account_with_version(accounts)) layout.preset = account->preset;
  NodeJoin nodes(evidence, options, layout);
  for (const Account* account : accounts) nodes.add(*account);
  nodes.finish();
}

}  // namespace hw::importer
