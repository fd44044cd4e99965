#include "tests/sim/claim_checks.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>

#include "core/base/search.h"
#include "core/cluster/clients/consumer_parts.h"
#include "core/cluster/clients/consumer_progress.h"
#include "core/cluster/clients/producer_parts.h"
#include "core/cluster/world/topic_rules.h"
#include "tests/sim/random_actions.h"

namespace hw::tests::experiment {
namespace claim_checks {

using explain::Claim;
using explain::ClaimKind;
namespace facts = explain::claim;
constexpr Duration kStep = RawHistory::kStep;

class Judge {
 public:
  Judge(const Claim& claim, const RawEvidence& evidence)
      : claim_(claim), evidence_(evidence), world_(evidence.cluster.world()), now_(world_.now()) {}

  /// There is no default case, so a new kind does not compile without its check.
  bool holds() const {
    switch (claim_.kind) {
      using enum ClaimKind;
      case stalled:
        return are_stalled();
      case unowned:
        return has_share(claim_.as<facts::Share>()) && each_partition([this](const Partition& p) { return !is_owned(p.tp); });
      case lost:
        return is_lost();
      case truncated:
        return is_truncated();
      case failed:
        return have_failed();
      case old_leader:
        return each_partition([this](const Partition& p) { return is_sent_to_old_leader(p); });
      case error:
        return error_name(producer().last_error) == claim_.as<facts::Error>().name && now_ - producer().last_error_at <= secs(2);
      case slow_writes:
        return latency() >= secs(1) && has_latency() && !is_healthy_producer();
      case higher_latency:
        return latency() < secs(1) && has_latency();
      case late_reads:
        return has_latency();
      case growing_lag:
        return unread_after(secs(5)) > unread_after({});
      case new_action:
        return is_last_action() && now_ - world_.event(claim_.causes.back())->time < secs(5);
      case action:
        return is_last_action();
      case no_controller:
        return lacks_controller();
      case offline:
        return are_exactly([](const Partition& p) { return p.now().leader == kNoBroker; });
      case unreachable_leaders:
        return are_exactly([this](const Partition& p) { return p.now().leader != kNoBroker && !serves(p.now().leader, p); });
      case under_min_isr:
        return are_exactly([this](const Partition& p) { return serves(p.now().leader, p) && lacks_min_isr(p); });
      case unclean_check:
        return elects("elect unclean all");
      case awaited_brokers:
        return each_replica(
            [](const Partition& p, BrokerId id) { return p.now().leader == kNoBroker && is_eligible(p.now(), id); });
      case none_eligible:
        return each_partition([](const Partition& p) {
          return p.now().leader == kNoBroker && none_of(p.now().replicas, [&p](BrokerId id) { return is_eligible(p.now(), id); });
        });
      case rebalance_storm:
        return reports({EventKind::processing}) && claim_.as<facts::Rebalances>().count >= 3 &&
               claim_.as<facts::Rebalances>().count <= events_of(EventKind::group_rebalance);
      case incident:
        return reports(
            {EventKind::log_dir, EventKind::broker_state, EventKind::processing, EventKind::offsets_expired, EventKind::injected});
      case moved_partitions:
        return reports({EventKind::group_rebalance}) && have_moved();
      case moved_keys:
        return reports({EventKind::topic_changed}) &&
               any_of(world_.producers, [this](const Producer& p) { return has_keys_that_move(p); });
      case rolling_restart:
        return is_restarting();
      case balancing:
        return world_.operations.balance && progress().total == static_cast<std::int64_t>(world_.operations.balance->counted) &&
               progress().done <= progress().total;
      case last_known_leader:
        return each_election([](const Event& e) { return e.knows<fact::Election>()->last_known_leader; });
      case unclean_elections:
        return each_election([](const Event& e) { return e.kind == EventKind::leader_unclean; });
      case lost_without_acks_all:
        return lost_records(false) > 0 && lost_records(true) == 0;
      case flapping:
        return is_flapping();
      case commits_wait:
        return each_replica([this](const Partition& p, BrokerId id) { return holds_up_commit(p, id); });
      case sole_copies:
        return records() > 0 && records() == acked_sole_copies();
      case new_leaders:
        return each_election([this](const Event& e) { return e.seq >= claim_.causes.front(); });
      case left_isr:
        return has_changed_isr(false);
      case joined_isr:
        return has_changed_isr(true);
      case new_controller:
        return reports({EventKind::controller}) && (world_.quorum.active >= 0 || world_.zookeeper.controller.v >= 0);
      case stale_leaders:
        return each_replica([this](const Partition& p, BrokerId id) { return id != p.now().leader && acts_as_leader(p, id); });
      case quorum_side:
        return is_quorum_side();
      case log_cleanup:
        return reports({EventKind::topic_changed}) && world_.event(claim_.event)->count > 0;
      case registration:
        return all_of(claim_.brokers, [this](BrokerId id) { return waits_to_register(id); });
      case reassignment_waits:
        return each_replica([](const Partition& p, BrokerId id) {
          return p.now().is_reassigning() && contains(p.now().replicas, id) && !contains(p.now().isr, id);
        });
      case caught_up_despite_lag:
        return each_replica([this](const Partition& p, BrokerId id) { return is_idle_follower(p, id); });
      case writes_resumed:
        return has_resumed(true);
      case reads_resumed:
        return has_resumed(false);
      case uninterrupted:
        return longest_silence(true) <= (evidence_.has_delays ? secs(11) : secs(2));
      case totals:
        return are_totals();
      case preferred_check:
        return claim_.as<facts::PreferredElection>().awaits_check == world_.config.auto_rebalance && elects("elect preferred all");
      case under_replicated:
        return are_exactly([](const Partition& p) { return p.now().isr.size() < p.now().replicas.size() - p.now().adding.size(); });
      case unknown_state:
        // A simulation knows the state of every partition.
        return false;
      case in_sync:
        return claim_.as<facts::InSync>().partitions == std::ssize(user_partitions()) &&
               all_of(user_partitions(), [this](const Partition* p) { return is_in_sync(*p); });
    }
    return false;
  }

 private:
  using PartitionTest = std::function<bool(const Partition&)>;

  Duration latency() const { return claim_.as<facts::Latency>().duration; }
  std::int64_t records() const { return claim_.as<facts::Records>().records; }
  std::int64_t records_in_run() const { return claim_.as<facts::Records>().in_run.value_or(records()); }
  const facts::Progress& progress() const { return claim_.as<facts::Progress>(); }
  const facts::Stall& stall() const { return claim_.as<facts::Stall>(); }
  const Producer& producer() const { return world_.producers.at(static_cast<std::size_t>(claim_.clients.front().producer.v)); }
  const Partition& partition(TopicPartition id) const { return world_.meta.partition(world_.meta.slot_of(id)); }
  const Replica* replica(const Partition& p, BrokerId id) const { return world_.replica(id, world_.meta.slot_of(p.tp)); }

  std::vector<const Partition*> user_partitions() const {
    std::vector<const Partition*> all;
    for (const Partition& p : world_.meta.partitions())
      if (!p.deleted && !world_.meta.topic(p.tp.topic).internal) all.push_back(&p);
    return all;
  }

  bool each_partition(const PartitionTest& test) const {
    return !claim_.partitions.empty() &&
           all_of(claim_.partitions, [&](TopicPartition id) { return world_.meta.slot_of(id).v >= 0 && test(partition(id)); });
  }

  bool are_exactly(const PartitionTest& test) const {
    const auto fitting = count_if(user_partitions(), [&test](const Partition* p) { return test(*p); });
    return each_partition(test) && fitting == std::ssize(claim_.partitions);
  }

  /// The test holds for some broker of the claim in each partition, and for each broker in some partition.
  bool each_replica(const std::function<bool(const Partition&, BrokerId)>& test) const {
    const auto in_some_partition = [&](BrokerId id) {
      return any_of(claim_.partitions, [&](TopicPartition tp) { return test(partition(tp), id); });
    };
    return each_partition([&](const Partition& p) { return any_of(claim_.brokers, [&](BrokerId id) { return test(p, id); }); }) &&
           all_of(claim_.brokers, in_some_partition);
  }

  bool have_moved() const {
    const auto reads = [this](ConsumerIndex member, TopicPartition tp) {
      return consumer::partition_owners(world_, world_.consumers.at(static_cast<std::size_t>(member.v)).group)[tp] ==
             &world_.consumers.at(static_cast<std::size_t>(member.v));
    };
    const auto is_idle = [this](const Consumer& c) {
      return c.name == claim_.as<facts::Moves>().idle_member && c.running && c.assigned.empty();
    };
    if (claim_.as<facts::Moves>().changes.empty()) return any_of(world_.consumers, is_idle);
    return all_of(claim_.as<facts::Moves>().changes, [&](const explain::OwnerChange& move) {
      const auto had_it = [&](const auto& event) {
        return event->title == "consumer.assignment.received"_msg && event->client.consumer == move.from &&
               (event->args.at(1).english() + ",").contains(world_.meta.name_of(move.partition) + ",");
      };
      return move.from != move.to && reads(move.to, move.partition) && std::ranges::any_of(world_.events, had_it);
    });
  }

  bool has_keys_that_move(const Producer& p) const {
    const Topic& topic = world_.meta.topic(world_.event(claim_.event)->partition.topic);
    return p.running && p.topic == topic.name &&
           (producer::known_leader(p, static_cast<int>(topic.slots.size()) - 1).v >= 0) == claim_.as<facts::Keys>().have_moved;
  }

  bool is_flapping() const {
    const auto shrinks = [this](const Partition& p) {
      return std::ranges::count_if(
          world_.events, [&](const auto& event) { return event->kind == EventKind::isr_shrunk && event->partition == p.tp; });
    };
    std::int64_t all = 0;
    for (const TopicPartition id : claim_.partitions) all += shrinks(partition(id));
    const auto& flapping = claim_.as<facts::Flapping>();
    return reports({EventKind::isr_shrunk}) && flapping.shrinks <= all && each_partition([&](const Partition& p) {
             return shrinks(p) >= 2 && (claim_.brokers.empty() || contains(p.now().replicas, claim_.brokers.front()));
           });
  }

  bool has_share(const facts::Share& share) const {
    std::set<TopicIndex> topics;
    for (const TopicPartition id : claim_.partitions) topics.insert(id.topic);
    const auto in_topics = count_if(user_partitions(), [&topics](const Partition* p) { return topics.contains(p->tp.topic); });
    return share.part == std::ssize(claim_.partitions) && share.whole == in_topics;
  }

  // Clients

  bool is_stalled_on(ClientIndex client, TopicPartition id) const {
    const RawFlow& flow = evidence_.history.flow(client, id);
    if (flow.undelivered_since <= now_ - secs(1)) return true;
    if (now_ - flow.last_progress() < secs(1) - kStep) return false;
    if (client.producer.v < 0) return flow.position.v >= 0 || is_assigned(client.consumer, id);
    return flow.waiting_since < now_ || (!flow.failures.empty() && now_ - flow.failures.back().first <= secs(1));
  }

  bool is_stalled_as_a_whole(ClientIndex client) const {
    bool waits = client.consumer.v >= 0;
    for (const auto& [key, flow] : evidence_.history.flows()) {
      if (key.first != client) continue;
      if (now_ - flow.last_progress() < secs(1) - kStep) return false;
      waits = waits || flow.waiting_since < now_ || !flow.failures.empty();
    }
    return waits;
  }

  bool are_stalled() const {
    const auto client_is_stalled = [this](ClientIndex client) {
      return is_stalled_as_a_whole(client) ||
             any_of(claim_.partitions, [&](TopicPartition id) { return is_stalled_on(client, id); });
    };
    const auto has_stalled_client = [this](TopicPartition id) {
      return any_of(claim_.clients, [&](ClientIndex client) { return is_stalled_on(client, id); });
    };
    // Unless it is called partial, each client is said to be stalled on everything.
    const bool covers_all = stall().share || all_of(claim_.clients, [this](ClientIndex client) {
                              return is_among(stall().partial, client) || is_stalled_as_a_whole(client) || covers_a_topic(client);
                            });
    return !claim_.clients.empty() && all_of(claim_.clients, client_is_stalled) && all_of(claim_.partitions, has_stalled_client) &&
           (!stall().share || has_share(*stall().share)) && covers_all && stall().longest > secs(1) - kStep &&
           stall().longest <= now_ - earliest_start();
  }

  /// A stall of some partitions cannot have begun while the consumer had nothing to read from them.
  Time earliest_start() const {
    Time earliest = stall().share && claim_.clients.size() == 1 ? now_ : Time{};
    for (const TopicPartition id : claim_.partitions)
      earliest = std::min(earliest, evidence_.history.flow(claim_.clients.front(), id).idle_at - secs(1));
    return earliest;
  }

  bool covers_a_topic(ClientIndex client) const {
    return any_of(claim_.partitions, [&](TopicPartition one) {
      const auto is_stalled = [&](TopicPartition id) { return id.topic == one.topic && is_stalled_on(client, id); };
      return count_if(claim_.partitions, is_stalled) == std::ssize(world_.meta.topic(one.topic).slots);
    });
  }

  bool is_assigned(ConsumerIndex index, TopicPartition id) const {
    const Consumer& consumer = world_.consumers.at(static_cast<std::size_t>(index.v));
    return consumer.running && std::ranges::count(consumer.assigned, id, &ConsumedPartition::tp) > 0;
  }

  bool is_owned(TopicPartition id) const {
    return any_of(world_.consumers, [&](const Consumer& consumer) { return is_assigned(consumer.index, id); });
  }

  bool have_failed() const {
    std::int64_t least = 0;
    std::int64_t most = 0;
    for (const auto& [key, flow] : evidence_.history.flows()) {
      if (!is_among(claim_.clients, key.first) || (key.second.partition.v >= 0 && !is_among(claim_.partitions, key.second)))
        continue;
      for (const auto& [seen, failed] : flow.failures) {
        most += seen >= flow.last_progress() ? failed : 0;
        least += seen - kStep >= flow.last_progress() && key.second.partition.v >= 0 ? failed : 0;
      }
    }
    std::int64_t all = 0;
    for (const ClientIndex client : claim_.clients) all += world_.ledger.sums(client.producer).failed;
    return records() > 0 && records() <= most && records_in_run() == all && (claim_.clients.size() > 1 || records() >= least);
  }

  bool uses(ClientIndex client, const Partition& p, BrokerId broker) const {
    if (client.producer.v < 0) {
      const Consumer& consumer = world_.consumers.at(static_cast<std::size_t>(client.consumer.v));
      return any_of(consumer.assigned, [&](const ConsumedPartition& own) {
        return own.tp == p.tp && consumer::read_from(world_, consumer, own) == broker;
      });
    }
    const Producer& writer = world_.producers.at(static_cast<std::size_t>(client.producer.v));
    const auto queue = writer.partitions.find(p.tp.partition.v);
    return queue != writer.partitions.end() && (producer::known_leader(writer, queue->first) == broker ||
                                                std::ranges::count(queue->second.flying, broker, &ProducerBatch::tried) > 0 ||
                                                evidence_.history.flow(client, p.tp).undelivered_since < now_);
  }

  bool is_sent_to_old_leader(const Partition& p) const {
    return any_of(claim_.brokers, [&](BrokerId broker) {
      return broker != p.now().leader && any_of(claim_.clients, [&](ClientIndex client) { return uses(client, p, broker); });
    });
  }

  /// The duration lies between the least and the greatest latency of the client's recent records.
  bool has_latency() const {
    Duration least = secs(100'000);
    Duration most;
    for (const auto& [key, flow] : evidence_.history.flows()) {
      if (key.first != claim_.clients.front()) continue;
      if (flow.waiting_since < now_) {
        least = {};
        most = std::max(most, now_ - flow.waiting_since + kStep * 2);
      }
      for (auto each = flow.progress.rbegin(); each != flow.progress.rend() && now_ - each->at <= secs(14) + latency(); ++each) {
        least = std::min(least, each->least);
        most = std::max(most, each->most);
      }
    }
    return least <= latency() && latency() <= most;
  }

  /// Late retries do not make a producer slow if it has nothing to wait for, and its next records are acknowledged at once.
  bool is_healthy_producer() const {
    if (!world_.links.faults().empty() || evidence_.has_delays || !producer().running) return false;
    return all_of(evidence_.history.flows(), [this](const auto& entry) {
      const auto& [key, flow] = entry;
      if (key.first != claim_.clients.front()) return true;
      const bool is_fast = flow.progress.empty() || flow.progress.back().most < kStep;
      return is_fast && flow.waiting_since > now_ - kStep && flow.undelivered_since == kNever;
    });
  }

  std::int64_t unread_after(Duration span) const {
    Cluster copy = evidence_.cluster;
    copy.advance_to(now_ + span);
    std::int64_t unread = 0;
    for (const Producer& each : copy.world().producers) unread += copy.world().ledger.sums(each.index).acked;
    for (const Consumer& each : copy.world().consumers)
      unread -= each.group == claim_.as<facts::Group>().id ? each.records_read : 0;
    return unread;
  }

  /// The longest time since the claim's first cause in which a producer or a consumer waited without progress.
  Duration longest_silence(bool of_producers) const {
    const Time since = world_.event(claim_.causes.front())->time;
    Duration longest;
    for (const auto& [key, flow] : evidence_.history.flows()) {
      for (const auto& [end, length] : flow.silences)
        if ((key.first.producer.v >= 0) == of_producers && end >= since) longest = std::max(longest, length);
    }
    return longest;
  }

  /// A stall can also consist of failures, of records in a socket, or of fetches for which there is nothing to read.
  bool has_resumed(bool of_producers) const {
    const Time since = world_.event(claim_.causes.front())->time;
    Duration longest;
    for (const auto& [key, flow] : evidence_.history.flows()) {
      if ((key.first.producer.v >= 0) != of_producers) continue;
      Time previous;
      for (const RawFlow::Progress& each : flow.progress) {
        if (each.at >= since) longest = std::max(longest, each.at - previous);
        previous = each.at;
      }
      longest = std::max({longest, now_ - previous, flow.longest_undelivered});
    }
    return stall().longest > secs(1) && stall().longest <= longest + secs(3) &&
           (!stall().share || stall().share->part <= stall().share->whole) && silent_clients(evidence_, secs(12)).empty();
  }

  bool are_totals() const {
    std::int64_t lost = 0;
    std::int64_t failed = 0;
    std::int64_t duplicated = 0;
    world_.ledger.fates().for_each([&](std::int64_t, const BatchFate& fate) {
      lost += fate.lost() ? fate.count : 0;
      failed += fate.told == BatchFate::Told::failed ? fate.count : 0;
      duplicated += std::int64_t{std::max(0, fate.copies - 1)} * fate.count;
    });
    const auto& totals = claim_.as<explain::DeliveryTotals>();
    return totals.lost == lost && totals.failed == failed && totals.duplicated == duplicated;
  }

  // Logs

  bool has_batch(const Partition& p, BrokerId id, std::int64_t batch, const BatchFate& fate, bool same_epoch) const {
    const Replica* copy = replica(p, id);
    const std::optional<LogEntry> entry = copy == nullptr || !copy->hosted ? std::nullopt : copy->log.find(fate.base);
    return entry && entry->batch->id == batch && (!same_epoch || entry->epoch == fate.epoch);
  }

  /// The records of the claim's partitions that a producer took as written, and that the last leader's log lacks.
  std::int64_t lost_records(bool only_acks_all) const {
    std::int64_t records = 0;
    world_.ledger.fates().for_each([&](std::int64_t batch, const BatchFate& fate) {
      if (!fate.lost() || !is_among(claim_.partitions, fate.tp) || (only_acks_all && fate.acks != -1)) return;
      const Partition& p = partition(fate.tp);
      if (!has_batch(p, p.last_leader, batch, fate, false)) records += fate.count;
    });
    return records;
  }

  bool is_lost() const {
    // An earlier loss of the same partitions does not count.
    const bool is_first_loss = none_of(world_.events, [this](const auto& event) {
      return event->kind == EventKind::records_lost && is_among(claim_.partitions, event->partition) &&
             event->seq < claim_.causes.back();
    });
    std::int64_t by_elections = 0;
    std::int64_t all = 0;
    world_.ledger.fates().for_each([&](std::int64_t, const BatchFate& fate) {
      all += fate.lost() ? fate.count : 0;
      if (fate.lost() && fate.election >= claim_.causes.back() && is_among(claim_.partitions, fate.tp)) by_elections += fate.count;
    });
    return records() > 0 && records_in_run() == all && records() <= lost_records(false) &&
           (!is_first_loss || records() >= by_elections);
  }

  std::int64_t acked_sole_copies() const {
    std::int64_t records = 0;
    world_.ledger.fates().for_each([&](std::int64_t batch, const BatchFate& fate) {
      if (fate.told != BatchFate::Told::acked || fate.lost() || fate.tp.topic.v < 0) return;
      const Partition& p = partition(fate.tp);
      // A deposed leader truncates its own copy of a batch that was sent again.
      const auto has_it = [&](BrokerId id) { return has_batch(p, id, batch, fate, true); };
      const bool is_replicated = p.now().replicas.size() - p.now().adding.size() > 1;
      if (is_replicated && count_if(p.now().replicas, has_it) == 1 && any_of(claim_.brokers, has_it)) records += fate.count;
    });
    return records;
  }

  bool holds_up_commit(const Partition& p, BrokerId id) const {
    const Replica* leader = replica(p, p.now().leader);
    if (leader == nullptr || leader->log.high_watermark() >= leader->log.end() || id == p.now().leader) return false;
    const auto remote = std::ranges::find(leader->remotes, id, &RemoteReplica::broker);
    return contains(p.now().replicas, id) && (remote == leader->remotes.end() || remote->end < leader->log.end());
  }

  bool is_idle_follower(const Partition& p, BrokerId id) const {
    const Replica* leader = replica(p, p.now().leader);
    const Replica* follower = replica(p, id);
    return leader != nullptr && follower != nullptr && id != p.now().leader && contains(p.now().isr, id) &&
           follower->log.end() >= leader->log.end();
  }

  bool is_in_sync(const Partition& p) const {
    const Replica* leader = replica(p, p.now().leader);
    return all_of(p.now().replicas, [&](BrokerId id) {
      const Replica* copy = replica(p, id);
      const std::optional<LogEntry> lacked =
          leader == nullptr || copy == nullptr ? std::nullopt : leader->log.find(copy->log.end());
      return contains(p.now().isr, id) && serves(id, p) && (!lacked || now_ - lacked->appended <= secs(1));
    });
  }

  // Metadata and controllers

  static bool is_eligible(const PartitionState& state, BrokerId id) {
    return contains(state.isr, id) || contains(state.elr, id) || contains(state.last_known_elr, id);
  }

  bool serves(BrokerId id, const Partition& p) const {
    const Broker* broker = world_.broker(id);
    if (broker == nullptr || !broker->working() || world_.meta.broker(id)->fenced) return false;
    return replica(p, id) == nullptr || !broker->is_offline(*replica(p, id));
  }

  bool lacks_min_isr(const Partition& p) const {
    return std::ssize(p.now().isr) < effective_min_isr(world_, world_.meta.topic(p.tp.topic), p.now().replicas.size());
  }

  bool acts_as_leader(const Partition& p, BrokerId id) const {
    return replica(p, id) != nullptr && replica(p, id)->role == Replica::Role::leader && world_.broker(id)->working();
  }

  bool waits_to_register(BrokerId id) const {
    return world_.broker(id) != nullptr && world_.broker(id)->state == ProcessState::starting && world_.meta.broker(id)->registered;
  }

  bool lacks_controller() const {
    Cluster copy = evidence_.cluster;
    if (world_.zookeeper.exists) return !world_.zookeeper.runs;
    return (!world_.quorum.controllers.empty() && world_.quorum.active < 0) || !execute(copy, "topic create probe replication=1");
  }

  bool is_quorum_side() const {
    Cluster copy = evidence_.cluster;
    copy.advance_to(now_ + secs(30));
    return all_of(copy.world().quorum.controllers, [&](const ControllerNode& each) {
      const std::string& rack = each.combined ? world_.broker(BrokerId{each.id})->rack : each.rack;
      return each.id != copy.world().quorum.active || is_among(claim_.as<facts::Racks>().names, rack);
    });
  }

  bool elects(const std::string& command) const {
    Cluster copy = evidence_.cluster;
    execute(copy, command);
    copy.advance_to(now_ + secs(3));
    return any_of(user_partitions(),
                  [&copy](const Partition* p) { return copy.world().meta.state(p->tp).leader != p->now().leader; });
  }

  bool is_restarting() const {
    const std::optional<RestartProgress>& restart = world_.operations.restart;
    if (!restart || progress().total != std::ssize(restart->order) || progress().done >= progress().total) return false;
    return claim_.brokers.empty() ? restart->begun == 0
                                  : restart->order[static_cast<std::size_t>(progress().done)] == claim_.brokers.front();
  }

  // Events

  const Event* latest(const std::function<bool(const Event&)>& fits) const {
    const auto found =
        std::find_if(world_.events.rbegin(), world_.events.rend(), [&fits](const auto& event) { return fits(*event); });
    return found == world_.events.rend() ? nullptr : found->get();
  }

  std::int64_t events_of(EventKind kind) const {
    return count_if(world_.events, [kind](const auto& event) { return event->kind == kind; });
  }

  bool reports(std::initializer_list<EventKind> kinds) const {
    return world_.event(claim_.event) != nullptr && is_among(kinds, world_.event(claim_.event)->kind);
  }

  bool is_last_action() const {
    const Event* last = latest([this](const Event& event) {
      return event.outside && (event.partition.topic.v < 0 || !world_.meta.topic(event.partition.topic).internal) &&
             event.kind != EventKind::group_member && event.kind != EventKind::group_rebalance &&
             event.kind != EventKind::produce_error && event.kind != EventKind::warning;
    });
    return last != nullptr &&
           all_of(claim_.causes, [&](EventSeq cause) { return last->time - world_.event(cause)->time <= kStep; });
  }

  bool each_election(const std::function<bool(const Event&)>& test) const {
    return each_partition([&](const Partition& p) {
      const Event* election =
          latest([&p](const Event& event) { return event.partition == p.tp && event.knows<fact::Election>() != nullptr; });
      return election != nullptr && p.now().leader != kNoBroker && election->knows<fact::Election>()->to == p.now().leader &&
             test(*election);
    });
  }

  bool has_changed_isr(bool joined) const {
    const auto has_changed = [&](const Partition& p, BrokerId id) {
      const Event* change = latest([&](const Event& event) {
        const auto* isr = event.knows<fact::Isr>();
        return event.partition == p.tp && isr != nullptr && contains(isr->from, id) != joined && contains(isr->to, id) == joined;
      });
      return change != nullptr && change->seq >= claim_.causes.front() && contains(p.now().isr, id) == joined;
    };
    if (!each_replica(has_changed)) return false;
    std::int64_t replicas = 0;
    for (const TopicPartition id : claim_.partitions)
      replicas += count_if(claim_.brokers, [&](BrokerId broker) { return has_changed(partition(id), broker); });
    const std::int64_t count = claim_.as<facts::Replicas>().count;
    return count <= replicas && count >= std::ssize(claim_.partitions);
  }

  /// The newest truncations add up to the claim.
  bool is_truncated() const {
    std::map<BrokerId, std::int64_t> records;
    const auto completes = [&](const Event& event) {
      const auto* cut = event.knows<fact::Cut>();
      if (cut == nullptr || !is_among(claim_.partitions, event.partition) || cut->from == cut->to) return false;
      records[event.broker] += cut->from - cut->to;
      const auto most = std::ranges::max_element(records, {}, [](const auto& each) { return each.second; });
      return most->second == claim_.as<facts::Truncation>().most_records && records.size() == claim_.brokers.size() &&
             all_of(claim_.brokers, [&records](BrokerId id) { return records.contains(id); });
    };
    return latest(completes) != nullptr;
  }

  const Claim& claim_;
  const RawEvidence& evidence_;
  const World& world_;
  Time now_;
};

}  // namespace claim_checks

bool is_true(const explain::Claim& claim, const RawEvidence& evidence) { return claim_checks::Judge(claim, evidence).holds(); }

std::vector<ClientIndex> silent_clients(const RawEvidence& evidence, Duration limit) {
  std::vector<ClientIndex> clients;
  for (const auto& [key, flow] : evidence.history.flows())
    if (flow.silence(evidence.cluster.now()) >= limit && !is_among(clients, key.first)) clients.push_back(key.first);
  return clients;
}

}  // namespace hw::tests::experiment
