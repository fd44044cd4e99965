#include "core/importer/layout.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "core/base/words.h"
#include "core/cluster/model/metadata.h"
#include "core/cluster/settings/config.h"
#include "core/cluster/world/world.h"
#include "core/importer/strategy.h"

namespace hw::importer {
namespace {

constexpr std::size_t kDifferencesShown = 20;

std::string list_of(const std::vector<BrokerId>& ids) { return ids.empty() ? "none" : hw::join(ids); }

std::string said(const PartitionAccount& p) {
  std::string out = "replicas " + list_of(p.replicas);
  if (p.leader) out += ", leader " + (p.leader->v < 0 ? std::string("none") : std::to_string(p.leader->v));
  if (p.isr) out += ", ISR " + list_of(*p.isr);
  return out;
}

std::vector<BrokerId> sorted(std::vector<BrokerId> ids) {
  std::sort(ids.begin(), ids.end());
  return ids;
}

bool differ(const PartitionAccount& a, const PartitionAccount& b) {
  return a.replicas != b.replicas || (a.leader && b.leader && *a.leader != *b.leader) || (a.isr && b.isr && sorted(*a.isr) != sorted(*b.isr));
}

class Joining {
 public:
  Joining(const Found& found, const JoinOptions& options) : found_(found), options_(options) {}

  Layout join() {
    // The one that counts comes last, over the others.
    for (std::size_t i = 0; i < found_.accounts.size(); ++i)
      if (options_.take != i + 1) add(found_.accounts[i]);
    if (options_.take > 0 && options_.take <= found_.accounts.size()) add(found_.accounts[options_.take - 1]);
    for (const auto& [name, topic] : topics_) finish(name, topic);
    add_brokers();
    return std::move(out_);
  }

 private:
  struct Topic {
    std::size_t order = 0;
    TopicAccount last;
    std::map<std::int32_t, PartitionAccount> rows;
  };

  void add(const Account& account) {
    for (const BrokerAccount& b : account.brokers) add_broker(b);
    if (account.live_brokers_known) {
      // A later look at who runs takes the place of the one before.
      live_.clear();
      lives_known_ = true;
      for (const BrokerAccount& b : account.brokers) live_.insert(b.id);
      live_.insert(account.also_alive.begin(), account.also_alive.end());
    }
    for (const auto& [name, bytes] : account.bytes) bytes_[name] = bytes;
    for (const GroupAccount& g : account.groups) {
      const auto same = std::find_if(out_.groups.begin(), out_.groups.end(), [&](const GroupAccount& old) { return old.name == g.name; });
      if (same != out_.groups.end()) *same = g;
      else out_.groups.push_back(g);
    }
    if (account.is_plan) return add_plan(account);
    // Only kafka-topics tells of settings.
    min_isr_unknown_ = min_isr_unknown_ && (account.topics.empty() || account.source.starts_with("kcat"));
    for (const TopicAccount& t : account.topics) add_topic(t);
  }

  void add_broker(const BrokerAccount& b) {
    LayoutBroker& out = brokers_[b.id];
    out.id = b.id;
    if (!b.host.empty()) out.host = b.host;
    if (b.rack) out.rack = options_.as_meant && !b.rack_meant.empty() ? b.rack_meant : *b.rack;
    for (const auto& [key, value] : b.settings) out.settings[key] = value;
  }

  void add_plan(const Account& account) {
    for (const TopicAccount& t : account.topics)
      for (const PartitionAccount& p : t.partitions) {
        cmd::Reassign one;
        one.partition = {t.name, p.number};
        one.replicas = p.replicas;
        out_.plan.push_back(std::move(one));
        for (const BrokerId id : p.replicas) brokers_[id].id = id;
      }
  }

  void add_topic(const TopicAccount& t) {
    const auto [it, fresh] = topics_.try_emplace(t.name);
    Topic& topic = it->second;
    if (fresh) topic.order = topics_.size();
    cmd::Settings settings = topic.last.settings;
    for (const auto& [key, value] : t.settings) settings[key] = value;
    const std::optional<std::int64_t> count = t.partition_count ? t.partition_count : topic.last.partition_count;
    for (const PartitionAccount& p : t.partitions) {
      PartitionAccount row = p;
      // What only the other account speaks of stays.
      if (const auto old = topic.rows.find(p.number); old != topic.rows.end() && old->second.replicas == p.replicas) {
        if (!row.leader) row.leader = old->second.leader;
        if (!row.isr) row.isr = old->second.isr;
      }
      topic.rows.insert_or_assign(p.number, std::move(row));
    }
    topic.last = t;
    topic.last.partitions.clear();
    topic.last.settings = std::move(settings);
    topic.last.partition_count = count;
  }

  void remark(Remark::Kind kind, const Line& line, hw::Text text, Place about = {}) { out_.remarks.push_back({kind, line, std::move(text), std::move(about)}); }

  void finish(const std::string& name, const Topic& topic) {
    LayoutTopic out;
    out.name = name;
    take_settings(topic.last, out);
    if (topic.rows.empty()) {
      if (topic.last.placement.empty())
        return remark(Remark::Kind::missing, topic.last.line, hw::Text::of("import.topic_header_only"_msg, name));
      out.wanted = topic.last.partition_count;
      out.wanted_rf = topic.last.replication;
      for (const auto& list : topic.last.replicas_wanted) for (const BrokerId id : list) brokers_[id].id = id;
    }
    std::int32_t next = 0;
    for (const auto& [number, row] : topic.rows) {
      if (number != next++) {
        remark(Remark::Kind::missing, row.line, hw::Text::of("import.partition_missing"_msg, name, next - 1), place_of(name));
        break;
      }
      for (const auto* list : {&row.replicas, &row.elr, &row.last_known_elr}) for (const BrokerId id : *list) brokers_[id].id = id;
      if (row.leader && row.leader->v >= 0) seen_alive_.insert(*row.leader);
      if (row.isr && row.leader && row.leader->v >= 0) seen_alive_.insert(row.isr->begin(), row.isr->end());
      state_known_ = state_known_ || row.isr.has_value();
      out.partitions.push_back({row.replicas, row.leader, row.isr, row.elr, row.last_known_elr, row.adding, row.removing, bytes_of(name, number)});
    }
    if (out.partitions.empty() && !out.wanted) return;
    ordered_[topic.order] = std::move(out);
  }

  std::optional<std::int64_t> bytes_of(const std::string& topic, std::int32_t partition) const {
    const auto it = bytes_.find({topic, partition});
    return it == bytes_.end() ? std::nullopt : std::optional(it->second);
  }

  void take_settings(const TopicAccount& t, LayoutTopic& out) {
    for (const auto& [key, value] : t.settings) {
      const Result<TopicConfig> fine = read_topic_config({{key, value}}, {});
      if (fine.ok()) out.settings[key] = value;
      else if (unknown_.insert(key).second) remark(Remark::Kind::warning, t.line, hw::Text::of("import.setting_skipped"_msg, t.name, key, value, fine.error().text), place_of(t.name));
    }
  }

  void add_brokers() {
    for (auto& [order, topic] : ordered_) out_.topics.push_back(std::move(topic));
    std::vector<BrokerId> guessed;
    for (auto& [id, broker] : brokers_) {
      // Who leads or is in sync with a leader runs; who is nowhere, though others are, does not.
      broker.down = lives_known_ ? !live_.contains(id) && !seen_alive_.contains(id) : state_known_ && !seen_alive_.contains(id) && has_replica(id);
      if (broker.down && !lives_known_) guessed.push_back(id);
      out_.brokers.push_back(std::move(broker));
    }
    if (!guessed.empty())
      remark(Remark::Kind::warning, {}, hw::Text::of("import.brokers_assumed_down"_msg, list_of(guessed)), place_of(guessed.front()));
    const auto without = std::count_if(out_.brokers.begin(), out_.brokers.end(), [](const LayoutBroker& b) { return b.rack.empty(); });
    if (without > 0 && without < static_cast<std::ptrdiff_t>(out_.brokers.size()))
      remark(Remark::Kind::warning, {}, hw::Text::of("import.brokers_without_rack"_msg, without, out_.brokers.size()));
    if (min_isr_unknown_ && state_known_)
      remark(Remark::Kind::missing, {}, "import.min_isr_defaulted"_msg);
    take_common_settings();
    place_wanted();
  }

  /// What topicctl would do with a topic once it is there.
  void place_wanted() {
    for (LayoutTopic& t : out_.topics) {
      if (!t.partitions.empty()) continue;
      const TopicAccount& account = topics_.at(t.name).last;
      Result<std::vector<std::vector<BrokerId>>> placed = place_by_strategy(account, out_);
      if (!placed.ok()) {
        remark(Remark::Kind::warning, account.line, hw::Text::of("import.default_placement_used"_msg, t.name, placed.error().text), place_of(t.name));
        continue;
      }
      for (std::vector<BrokerId>& replicas : placed.value()) t.partitions.emplace_back().replicas = std::move(replicas);
    }
  }

  bool has_replica(BrokerId id) const {
    return std::any_of(out_.topics.begin(), out_.topics.end(), [&](const LayoutTopic& t) {
      return std::any_of(t.partitions.begin(), t.partitions.end(), [&](const LayoutPartition& p) { return contains(p.replicas, id); });
    });
  }

  /// What all files of brokers say alike, and the simulation knows.
  void take_common_settings() {
    if (out_.brokers.empty()) return;
    for (const auto& setting : out_.brokers.front().settings) {
      const auto &key = setting.first, &value = setting.second;  // older compilers keep the names of a binding out of a lambda
      const bool all = std::all_of(out_.brokers.begin(), out_.brokers.end(), [&](const LayoutBroker& b) {
        const auto own = b.settings.find(key);
        return own != b.settings.end() && own->second == value;
      });
      BrokerConfig scratch;
      // Cordoned brokers could not be given the replicas that they have.
      if (all && key != setting::kCordoned && is_known_broker_config(key) && set_broker_config(scratch, Preset{}, key, value).ok()) out_.settings[key] = value;
    }
  }

  const Found& found_;
  const JoinOptions& options_;
  Layout out_;
  std::map<BrokerId, LayoutBroker> brokers_;
  std::map<std::string, Topic> topics_;
  std::map<std::size_t, LayoutTopic> ordered_;
  std::map<std::pair<std::string, std::int32_t>, std::int64_t> bytes_;
  std::set<BrokerId> live_, seen_alive_;
  std::set<std::string> unknown_;
  bool lives_known_ = false, state_known_ = false, min_isr_unknown_ = true;
};

}  // namespace

std::size_t Layout::partition_count() const {
  std::size_t out = 0;
  for (const LayoutTopic& t : topics) out += t.partitions.empty() ? static_cast<std::size_t>(std::max<std::int64_t>(0, t.wanted.value_or(0))) : t.partitions.size();
  return out;
}

const LayoutBroker* Layout::broker(BrokerId id) const {
  const auto it = std::lower_bound(brokers.begin(), brokers.end(), id, [](const LayoutBroker& b, BrokerId wanted) { return b.id < wanted; });
  return it != brokers.end() && it->id == id ? &*it : nullptr;
}

Partitions::Partitions(const Layout& layout) {
  for (const LayoutTopic& t : layout.topics) topics_[t.name] = &t;
}

const LayoutPartition* Partitions::find(const cmd::PartitionName& name) const {
  const auto it = topics_.find(name.topic);
  if (it == topics_.end() || name.partition < 0 || name.partition >= static_cast<std::int32_t>(it->second->partitions.size())) return nullptr;
  return &it->second->partitions[static_cast<std::size_t>(name.partition)];
}

std::vector<Difference> differences(const Found& found) {
  std::vector<Difference> out;
  std::map<std::pair<std::string, std::int32_t>, std::pair<std::size_t, const PartitionAccount*>> newest;
  std::map<std::pair<std::size_t, std::size_t>, std::size_t> told;
  for (std::size_t i = 0; i < found.accounts.size(); ++i) {
    if (found.accounts[i].is_plan) continue;
    for (const TopicAccount& t : found.accounts[i].topics)
      for (const PartitionAccount& p : t.partitions) {
        const auto [it, fresh] = newest.try_emplace({t.name, p.number}, i, &p);
        if (fresh) continue;
        const auto [account, other] = std::exchange(it->second, std::pair(i, &p));
        if (account != i && differ(*other, p) && told[{account, i}]++ < kDifferencesShown)
          out.push_back({place_of(t.name, p.number), said(*other), said(p), {account, i}});
      }
  }
  return out;
}

Layout join(const Found& found, const JoinOptions& options) { return Joining(found, options).join(); }

}  // namespace hw::importer
