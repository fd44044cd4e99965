#include "core/importer/layout.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "core/api/settings.h"
#include "core/base/search.h"
#include "core/base/secrets.h"
#include "core/cluster/model/metadata.h"
#include "core/cluster/model/partition_change.h"
#include "core/cluster/settings/config.h"
#include "core/cluster/world/world.h"
#include "core/importer/join_parts.h"
#include "core/importer/pieces.h"
#include "core/importer/plan.h"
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

bool have_same_replicas(const PartitionAccount& a, const PartitionAccount& b) {
  return a.order_known && b.order_known ? a.replicas == b.replicas : sorted(a.replicas) == sorted(b.replicas);
}

bool differ(const PartitionAccount& a, const PartitionAccount& b) {
  return !have_same_replicas(a, b) || (a.leader && b.leader && *a.leader != *b.leader) || (a.isr && b.isr && sorted(*a.isr) != sorted(*b.isr));
}

class Joining {
 public:
  Joining(const Found& found, const JoinOptions& options) : found_(found), options_(options) {}

  Layout join() {
    // The one that counts comes last, over the others.
    std::vector<const Account*> accounts;
    for (std::size_t i = 0; i < found_.accounts.size(); ++i)
      if (options_.take != i + 1) accounts.push_back(&found_.accounts[i]);
    if (options_.take > 0 && options_.take <= found_.accounts.size()) accounts.push_back(&found_.accounts[options_.take - 1]);
    for (const Account* account : accounts) add(*account);
    for (const auto& [name, topic] : topics_) finish(name, topic);
    for (auto& [order, topic] : ordered_) out_.topics.push_back(std::move(topic));
    if (any_of(found_.remarks, [](const Remark& r) { return r.text.id() == "import.piped"_msg; })) out_.is_filtered = true;
    std::erase_if(accounts, [](const Account* account) { return account->is_plan; });
    join_nodes(accounts, evidence_, options_, out_);
    join_deployment(accounts, out_);
    join_broker_settings(accounts, evidence_, out_);
    const bool has_unread_part = std::ranges::any_of(found_.remarks, &Remark::hides_settings);
    const bool has_all_settings = !has_unread_part && std::ranges::any_of(accounts, &Account::has_all_settings);
    report_problems(evidence_, has_all_settings, out_);
    place_wanted();
    out_.listed_topics = out_.topics.size();
    out_.listed_partitions = out_.partition_count();
    // Only these inputs can show that a cluster has no topics.
    out_.topics_known = !out_.topics.empty() || has_all_settings || any_of(accounts, [](const Account* a) {
      return is_among(std::array{Format::running_cluster, Format::kcat, Format::kcat_json}, a->format);
    });
    split_at_gaps();
    return std::move(out_);
  }

 private:
  struct Topic {
    std::size_t order = 0;
    TopicAccount last;
    std::map<std::int32_t, PartitionAccount> rows;
    std::int64_t announced = 0;       // partitions, by a header without rows
    bool has_header = false;
    bool beside_headers = false;      // its rows stand among topics that have one
    bool is_filtered = false;         // a command line shows that only some of its rows are listed
  };

  void add(const Account& account) {
    for (const auto& [name, bytes] : account.bytes) bytes_[name] = bytes;
    for (const GroupAccount& g : account.groups) {
      const auto same = std::find_if(out_.groups.begin(), out_.groups.end(), [&](const GroupAccount& old) { return old.name == g.name; });
      if (same != out_.groups.end()) *same = g;
      else out_.groups.push_back(g);
    }
    if (account.is_plan) return add_plan(account);
    const bool headers = any_of(account.topics, [](const TopicAccount& t) { return t.partition_count && !t.partitions.empty(); });
    for (const TopicAccount& t : account.topics) add_topic(t, account.format == Format::describe, headers);
    for (const TopicAccount& t : account.topics) topics_.at(t.name).is_filtered |= account.filtered;
  }

  void add_plan(const Account& account) {
    for (const TopicAccount& t : account.topics)
      for (const PartitionAccount& p : t.partitions) out_.plan.push_back({{t.name, p.number}, p.replicas});
  }

  void add_topic(const TopicAccount& t, bool needs_header, bool beside_headers) {
    const auto [it, fresh] = topics_.try_emplace(t.name);
    Topic& topic = it->second;
    if (fresh) topic.order = topics_.size();
    cmd::Settings settings = topic.last.settings;
    // What the cluster reported counts before what a definition of the topic asks for.
    if (t.placement.empty() || !topic.last.settings_known)
      for (const auto& [key, value] : t.settings) settings[key] = value;
    const TopicAccount before = std::move(topic.last);
    if (t.placement.empty() && t.partitions.empty()) topic.announced = std::max(topic.announced, t.partition_count.value_or(0));
    // A definition says how many partitions are wanted, and not that the rows are all there are.
    topic.has_header = topic.has_header || (t.partition_count && t.placement.empty()) || (!needs_header && !t.partitions.empty());
    topic.beside_headers = topic.beside_headers || beside_headers;
    for (const PartitionAccount& p : t.partitions) {
      PartitionAccount row = p;
      // What only the other account speaks of stays.
      if (const auto old = topic.rows.find(p.number); old != topic.rows.end() && have_same_replicas(old->second, p)) {
        if (!row.order_known && old->second.order_known) row.replicas = old->second.replicas, row.order_known = true;
        if (!row.leader) row.leader = old->second.leader;
        if (!row.isr) row.isr = old->second.isr;
        // Only kafka-topics shows the ELR and a reassignment in progress.
        if (row.adding.empty() && row.removing.empty()) row.adding = old->second.adding, row.removing = old->second.removing;
        if (row.elr.empty() && !differ(row, old->second)) row.elr = old->second.elr, row.last_known_elr = old->second.last_known_elr;
      }
      if (row.is_unavailable) row.leader = kNoBroker;
      topic.rows.insert_or_assign(p.number, std::move(row));
    }
    topic.last = t.placement.empty() && !before.placement.empty() ? before : t;
    topic.last.partitions.clear();
    topic.last.settings = std::move(settings);
    if (!topic.last.partition_count) topic.last.partition_count = before.partition_count;
    topic.last.settings_known = before.settings_known || t.settings_known;
    topic.last.shows_inherited = before.shows_inherited || t.shows_inherited;
    topic.last.marked_for_deletion = before.marked_for_deletion || t.marked_for_deletion;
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
      for (const auto& list : topic.last.replicas_wanted) evidence_.with_replicas.insert(list.begin(), list.end());
    }
    evidence_.add_topic(topic.last, topic.rows);
    for (const auto& [number, row] : topic.rows) {
      out.numbers.push_back(number);
      out.partitions.push_back({row.replicas, row.leader, row.isr, row.elr, row.last_known_elr, row.adding, row.removing, bytes_of(name, number), row.order_known});
    }
    const std::size_t gap = first_gap(out);
    // kafka-topics leaves out the headers exactly if it filters the rows.
    const bool lacks_header = !topic.has_header && !topic.rows.empty();
    const bool is_filtered = lacks_header && (topic.is_filtered || !topic.beside_headers || gap < out.numbers.size());
    out_.is_filtered = out_.is_filtered || is_filtered;
    if (is_filtered)
      remark(Remark::Kind::missing, topic.last.line, hw::Text::of("import.describe.filtered"_msg, name, topic.rows.size()),
             place_of(name));
    if (gap < out.numbers.size())
      remark(Remark::Kind::missing, topic.rows.at(out.numbers[gap]).line, hw::Text::of("import.partition_missing"_msg, name, gap),
             place_of(name));
    if (std::ssize(topic.rows) < topic.announced)
      remark(Remark::Kind::missing, topic.last.line, hw::Text::of("import.describe.partition_count_mismatch"_msg, name, topic.rows.size(), topic.announced), place_of(name));
    if (lacks_header && !is_filtered)
      remark(Remark::Kind::missing, topic.last.line, hw::Text::of("import.describe.no_header"_msg, name), place_of(name));
    if (topic.rows.empty() && !out.wanted) out.wanted = 1;  // Kafka's default for num.partitions
    if (out.partitions.empty() && !out.wanted) return;
    ordered_[topic.order] = std::move(out);
  }

  /// The lowest partition number that the input lacks.
  static std::size_t first_gap(const LayoutTopic& topic) {
    std::size_t gap = 0;
    while (gap < topic.numbers.size() && std::cmp_equal(topic.numbers[gap], gap)) ++gap;
    return gap;
  }

  void split_at_gaps() {
    std::set<std::string> without_start;
    for (LayoutTopic& topic : out_.topics) {
      const auto gap = static_cast<std::ptrdiff_t>(first_gap(topic));
      if (gap < std::ssize(topic.numbers)) {
        LayoutTopic& rest = out_.after_gaps.emplace_back(topic);
        rest.partitions.erase(rest.partitions.begin(), rest.partitions.begin() + gap);
        rest.numbers.erase(rest.numbers.begin(), rest.numbers.begin() + gap);
        topic.partitions.erase(topic.partitions.begin() + gap, topic.partitions.end());
        if (gap == 0) without_start.insert(topic.name);
      }
      topic.numbers = {};
    }
    std::erase_if(out_.topics, [&](const LayoutTopic& topic) { return without_start.contains(topic.name); });
  }

  std::optional<std::int64_t> bytes_of(const std::string& topic, std::int32_t partition) const {
    const auto it = bytes_.find({topic, partition});
    return it == bytes_.end() ? std::nullopt : std::optional(it->second);
  }

  void take_settings(const TopicAccount& t, LayoutTopic& out) {
    for (const auto& [key, value] : t.settings) {
      const Result<TopicConfig> fine = read_topic_config({{key, value}}, {});
      if (fine.ok()) out.settings[key] = value;
      else if (decides_verdict(key) || unknown_.insert(key).second)
        remark(decides_verdict(key) ? Remark::Kind::missing : Remark::Kind::warning, t.line,
               hw::Text::of("import.setting_skipped"_msg, t.name, key, is_secret_key(key) ? std::string(kHiddenValue) : value, fine.error().text), place_of(t.name));
    }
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

  const Found& found_;
  const JoinOptions& options_;
  Layout out_;
  TopicEvidence evidence_;
  std::map<std::string, Topic> topics_;
  std::map<std::size_t, LayoutTopic> ordered_;
  std::map<std::pair<std::string, std::int32_t>, std::int64_t> bytes_;
  std::set<std::string> unknown_;
};

}  // namespace

std::vector<BrokerId> LayoutPartition::target() const { return all_except(replicas, removing); }

std::int64_t Layout::min_isr(const LayoutTopic& topic) const {
  for (const cmd::Settings* from : {&topic.settings, &settings})
    if (const auto it = from->find(setting::kMinIsr); it != from->end()) return std::atoll(it->second.c_str());
  return 1;
}

bool Layout::has_racks() const { return any_of(brokers, [](const LayoutBroker& b) { return !b.rack.empty(); }); }

bool Layout::is_without_quorum() const {
  return !voters.empty() && 2 * count_if(voters, [](const LayoutVoter& v) { return v.down; }) >= std::ssize(voters);
}

std::size_t Layout::partition_count() const {
  std::size_t out = 0;
  for (const LayoutTopic& t : topics) out += t.partitions.empty() ? static_cast<std::size_t>(std::max<std::int64_t>(0, t.wanted.value_or(0))) : t.partitions.size();
  return out;
}

const LayoutBroker* Layout::broker(BrokerId id) const {
  const auto it = std::lower_bound(brokers.begin(), brokers.end(), id, [](const LayoutBroker& b, BrokerId wanted) { return b.id < wanted; });
  return it != brokers.end() && it->id == id ? &*it : nullptr;
}

std::map<std::string, std::string> close_gaps(Layout& layout) {
  std::map<std::string, std::string> real_names;
  std::map<std::string, std::size_t> places;
  for (std::size_t i = 0; i < layout.topics.size(); ++i) places[layout.topics[i].name] = i;
  for (const LayoutTopic& rest : std::exchange(layout.after_gaps, {})) {
    const auto [place, is_new] = places.try_emplace(rest.name, layout.topics.size());
    if (is_new) {
      layout.topics.push_back(rest);
      layout.topics.back().partitions.clear();
      layout.topics.back().numbers.clear();
    }
    std::vector<LayoutPartition>& partitions = layout.topics[place->second].partitions;
    for (std::size_t i = 0; i < rest.partitions.size(); ++i) {
      real_names[rest.name + '-' + std::to_string(partitions.size())] = shown(place_of(rest.name, rest.numbers[i]));
      partitions.push_back(rest.partitions[i]);
    }
  }
  return real_names;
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
  // A row without an order must not hide a conflict between two rows that have one, so the newest of each kind is kept.
  std::map<std::pair<std::string, std::int32_t>, std::array<std::pair<std::size_t, const PartitionAccount*>, 2>> newest;
  std::map<std::pair<std::size_t, std::size_t>, std::size_t> told;
  for (std::size_t i = 0; i < found.accounts.size(); ++i) {
    if (found.accounts[i].is_plan) continue;
    for (const TopicAccount& t : found.accounts[i].topics)
      for (const PartitionAccount& p : t.partitions) {
        auto& earlier = newest[{t.name, p.number}];
        for (const auto& [account, other] : earlier)
          if (other != nullptr && account != i && differ(*other, p) && told[{account, i}]++ < kDifferencesShown)
            out.push_back({place_of(t.name, p.number), said(*other), said(p), {account, i}});
        earlier[p.order_known ? 1 : 0] = {i, &p};
      }
  }
  return out;
}

std::vector<Remark> remarks_of(const Found& found, const Layout& layout) {
  using Kind = Remark::Kind;
  std::vector<Remark> out;
  for (const Kind kind : {Kind::problem, Kind::error, Kind::missing, Kind::warning, Kind::assumption, Kind::ignored})
    for (const auto* remarks : {&found.remarks, &layout.remarks})
      std::copy_if(remarks->begin(), remarks->end(), std::back_inserter(out), [&](const Remark& r) { return r.kind == kind; });
  return out;
}

Layout join(const Found& found, const JoinOptions& options) { return Joining(found, options).join(); }

}  // namespace hw::importer
