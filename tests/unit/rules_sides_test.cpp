// Each row of the table of ages on both sides: the same steps without the rule and with it, all else as in Kafka 4.1. A row without steps
// here is a failure. What real brokers of those versions did stands with the tests of rules_ages_test.cpp.
#include <functional>

#include "core/cluster/quorum/quorum.h"
#include "core/cluster/replica/replica.h"
#include "core/cluster/settings/client_settings.h"
#include "core/protocol/generated/cluster.h"
#include "core/protocol/generated/consumer_groups.h"
#include "core/protocol/generated/logs.h"
#include "epoch_group.h"

namespace hw {
namespace rules_sides_test {

using test::Lab;
using test::WireLab;

struct Sides {
  std::function<std::string(const Preset&)> steps;
  std::string without, with;
};

/// A cluster that goes by these rules from its first event on.
template <class Kind = Lab>
std::unique_ptr<Kind> lab_of(const Preset& preset, const std::string& cluster = "cluster ids=0,1 seed=1") {
  auto lab = std::make_unique<Kind>(cluster);
  lab->world().preset = preset;
  return lab;
}

const PartitionState& state(Lab& lab) { return lab.world().meta.partition(Slot{0}).now(); }
std::string settings(const Preset& preset, const cmd::Settings& given, std::string (*shows)(const ProducerSettings&)) {
  const Result<ProducerSettings> read = read_producer_settings(preset, given);
  return read ? shows(read.value()) : read.error().text.english();
}

std::string slow_follower(const Preset& p) {
  auto lab = lab_of(p);
  for (Broker& b : lab->world().brokers) b.config.lag_messages_max = 5;
  lab->say("topic create t assignment=0:1");
  lab->wait(secs(1));
  lab->say("freeze replica t-0 1");
  lab->say("produce t-0 count=20 acks=1 batch.size=1");
  lab->wait(secs(20));  // replica.lag.time.max.ms is 30 s
  return "Isr " + join(state(*lab).isr);
}

std::string isr_after_a_return(const Preset& p) {
  auto lab = lab_of(p, "cluster ids=1,2,17");
  for (const char* line : {"topic create t assignment=2:17:1", "stop broker 17", "advance 12s", "start broker 17", "advance 12s"}) lab->say(line);
  return join(state(*lab).isr);
}

std::string partition_of_first_member(const Preset& p) {
  auto lab = lab_of(p, "cluster ids=1,2,3 racks=a,b,c");
  for (const char* line : {"topic create t assignment=2,1", "consumer start a group=g topic=t client.rack=a", "consumer start b group=g topic=t client.rack=b", "advance 10s"}) lab->say(line);
  return std::to_string(lab->world().consumers.at(0).assigned.at(0).tp.partition.v);
}

std::string longest_backoff(const Preset& p) {
  return settings(p, {}, [](const ProducerSettings& s) { return shown(s.retry_backoff_max); });
}

std::string acknowledged_after_leader_moved(const Preset& p) {
  auto lab = lab_of(p);
  for (const char* line : {"topic create t assignment=0:1", "producer start p topic=t rate=1/s", "advance 1500ms", "stop broker 0", "advance 550ms"}) lab->say(line);
  return std::to_string(lab->world().producers.at(0).told_acked);
}

std::string acknowledged_of_large_batch(const Preset& p) {
  auto lab = lab_of(p);
  for (const char* line : {"topic create t assignment=0 max.message.bytes=500", "produce t-0 count=9", "advance 1s"}) lab->say(line);
  return std::to_string(lab->world().producers.at(0).told_acked);
}

std::string isr_interval(const Preset& p) {
  auto lab = lab_of(p);
  return shown(replica::isr_check_interval(lab->world(), lab->world().brokers[0]));
}

std::string elected_again(const Preset& p) {
  auto lab = lab_of(p, "cluster ids=1,2,3 seed=1 replica.lag.time.max.ms=3000 request.timeout.ms=86400000");
  lab->say("topic create t assignment=3:2:1");
  lab->say("settle");
  lab->say("cut 3->2");  // what 2 asks is heard, and not answered
  lab->wait(secs(7));
  lab->say("reassign t-0 replicas=3,2");
  lab->wait(secs(7));
  return "Isr " + join(state(*lab).isr);
}

std::string returning_follower(const Preset& p) {
  auto lab = lab_of(p);
  lab->say("topic create t assignment=0:1");
  lab->say("produce t-0 count=4 acks=all");
  lab->say("kill broker 1");  // its checkpoint of the high watermark is older than the records
  lab->say("start broker 1");
  lab->wait(secs(15));  // it is let in again when its old session has ended
  return std::to_string(lab->events(EventKind::truncated)) + " cut";
}

std::string offsets_topic(const Preset& p) {
  auto lab = lab_of(p, "cluster ids=0 seed=1");
  lab->say("topic create t partitions=1 replication=1");
  lab->say("consumer start c group=g topic=t");
  lab->wait(secs(20));
  return lab->world().meta.find(coordinator::kOffsetsTopic) == nullptr ? "not made" : "made";
}

std::string partitions_in_one_rack(const Preset& p) {
  Preset with_zookeeper = find_preset("2.8").value();
  with_zookeeper.set(Rule::places_by_rack, p.has(Rule::places_by_rack));
  auto lab = lab_of(with_zookeeper, "cluster ids=0,1,2 racks=a,a,b preset=2.8 seed=1");
  lab->say("topic create t partitions=6 replication=2");
  const auto lacks_rack_b = [](const Partition& partition) { return !contains(partition.now().replicas, BrokerId{2}); };
  return std::ranges::any_of(lab->world().meta.partitions(), lacks_rack_b) ? "some" : "none";
}

std::string restart_after_a_clean_stop(const Preset& p) {
  auto lab = lab_of(p);
  lab->say("stop broker 1");
  lab->wait(secs(1));
  lab->say("start broker 1");
  lab->wait(secs(3));
  return state_word(lab->world().brokers[1].state);
}

std::string partitions_of_few_records(const Preset& p) {
  auto lab = lab_of(p, "cluster ids=0 seed=1");
  lab->say("topic create t partitions=6 replication=1");
  lab->say("producer start p topic=t rate=10/s linger.ms=0");
  lab->wait(secs(3));
  std::size_t written = 0;
  for (const Replica& r : lab->world().brokers[0].replicas) written += r.log.end().v > 0;
  return written == 1 ? "one" : written == 6 ? "all" : std::to_string(written);
}

std::string forgotten_producer(const Preset& p) {
  auto lab = lab_of(p, "cluster ids=0 seed=1");
  lab->say("topic create t assignment=0");
  lab->say("producer start p topic=t rate=10/s acks=all");
  lab->wait(secs(2));
  lab->world().broker(BrokerId{0})->replica(Slot{0})->log.forget_producers(lab->world().now() + secs(1), 0);
  lab->wait(secs(2));
  if (lab->events(EventKind::produce_error) == 0) return "taken";
  return lab->events(EventKind::produce_error, "UNKNOWN_PRODUCER_ID") > 0 ? "unknown" : "out of order";
}

/// What an epoch that the leader never had ends with: the answer of OffsetForLeaderEpoch.
std::string end_of_unknown_epoch(const Preset& p) {
  auto lab = lab_of<WireLab>(p);
  lab->say("topic create t assignment=0:1");
  lab->say("produce t-0 count=3 acks=all batch.size=1");
  for (const char* line : {"kill broker 0", "advance 12s", "start broker 0", "advance 5s", "elect preferred t-0", "kill broker 0", "advance 12s"}) lab->say(line);
  lab->say("produce t-0 count=1 acks=all");
  const PartitionState& now = state(*lab);
  protocol::OffsetForLeaderEpochRequest ask;
  ask.replica_id = -1;
  ask.topics.push_back({"t", {{0, -1, now.leader_epoch.v - 1, {}}}, {}});
  const auto answer = lab->call<protocol::OffsetForLeaderEpochResponse>(lab->connect(now.leader, "c"), 4, ask).topics.at(0).partitions.at(0);
  return answer.leader_epoch == now.leader_epoch.v - 1 ? "that epoch" : "the one before";
}

std::string fetch_under_another_epoch(const Preset& p) {
  auto lab = lab_of<WireLab>(p);
  lab->say("topic create t assignment=0:1");
  lab->wait(secs(1));
  protocol::OffsetForLeaderEpochRequest ask;
  ask.replica_id = -1;
  ask.topics.push_back({"t", {{0, 7, 0, {}}}, {}});
  const auto answer = lab->call<protocol::OffsetForLeaderEpochResponse>(lab->connect(BrokerId{0}, "c"), 4, ask);
  return std::string(error_name(static_cast<ErrorCode>(answer.topics.at(0).partitions.at(0).error_code)));
}

protocol::JoinGroupResponse join(const Preset& p, std::optional<std::string> instance) {
  auto lab = lab_of<WireLab>(p, "cluster ids=0,1,2 seed=1");
  lab->say("topic create t partitions=2 replication=3");
  const std::int32_t connection = test::connect_to_coordinator(*lab, "g", "app");
  protocol::JoinGroupRequest request = test::join_request("g");
  request.group_instance_id = std::move(instance);
  return lab->call<protocol::JoinGroupResponse>(connection, 9, request);
}

std::string consumer_over_a_truncation(const Preset& p) {
  auto lab = lab_of(p, "cluster brokers=3 seed=1");
  for (const char* line : {"topic create t assignment=0:1 unclean.leader.election.enable=true", "settle", "consumer start c group=g topic=t auto.offset.reset=earliest",
                           "advance 5s", "produce t-0 count=5 acks=all batch.size=1", "freeze replica t-0 1", "produce t-0 count=4 acks=1 batch.size=1",
                           "advance 60s", "consumer stop c", "advance 1s", "kill broker 0", "advance 11s", "produce t-0 count=6 acks=1 batch.size=1",
                           "consumer start c2 group=g topic=t auto.offset.reset=earliest", "advance 10s"})
    lab->say(line);
  return std::to_string(lab->consumer("c2").records_read) + " read";
}

std::string before_the_first_fetch(const Preset& p) {
  auto lab = lab_of(p);
  lab->say("topic create t assignment=0:1");
  lab->say("produce t-0 count=4 acks=all");
  lab->say("kill broker 1");
  lab->world().trace_packets = true;
  lab->say("start broker 1");
  lab->wait(secs(15));
  for (const PacketTrace& packet : lab->world().trace)
    if (holds_alternative<msg::EpochQuery>(packet.message->body)) return "asks where its epoch ends";
  return "fetches";
}

/// Today's first question to a broker that serves the APIs of 0.11.
std::string newer_api_versions(const Preset& p) {
  Preset old = p;
  old.version = {0, 11};
  auto lab = lab_of<WireLab>(old);
  const auto answer = lab->call<protocol::ApiVersionsResponse>(lab->connect(BrokerId{0}, "c"), 3, protocol::ApiVersionsRequest{});
  return std::to_string(answer.api_keys.size()) + " named";
}

/// As a tool prints a topic, first with its leader and then without.
std::string described(const Preset& p) {
  auto lab = lab_of(p, "cluster ids=0,1 seed=1");
  lab->say("topic create t assignment=1");
  return lab->say("describe t");
}

std::string described_offline(const Preset& p) {
  auto lab = lab_of(p, "cluster ids=0,1 seed=1");
  for (const char* line : {"topic create t assignment=1", "kill broker 1", "advance 12s"}) lab->say(line);
  const std::string after = lab->say("describe t");
  return after.substr(after.find("Leader:"), 13);
}

std::string reassigned(const Preset& p, const std::string& to) {
  auto lab = lab_of(p, "cluster ids=0,1,2,3 seed=1");
  lab->say("topic create b assignment=0:1:2 min.insync.replicas=2");
  lab->say("stop broker 1");
  lab->say("settle");
  lab->say("reassign b-0 replicas=" + to);
  lab->wait(secs(10));
  return state(*lab).removing.empty() ? "over" : "pending";
}

std::string min_isr_above_the_replicas(const Preset& p) {
  auto lab = lab_of(p);
  lab->say("topic create one assignment=1 min.insync.replicas=2");
  return lab->say("produce one-0 count=2 acks=all retries=0").substr(0, 14);
}

std::string high_watermark_below_min_isr(const Preset& p) {
  auto lab = lab_of(p);
  lab->say("topic create t assignment=0:1 min.insync.replicas=2");
  lab->say("produce t-0 count=2 acks=all");
  lab->say("kill broker 1");
  lab->wait(secs(15));
  lab->say("produce t-0 count=3 acks=1");
  return std::to_string(lab->leader_log("t", 0).high_watermark().v);
}

std::string who_left_below_min_isr(const Preset& p) {
  auto lab = lab_of(p);
  lab->say("topic create t assignment=0:1 min.insync.replicas=2");
  lab->say("kill broker 1");
  lab->wait(secs(15));
  return "Elr " + join(state(*lab).elr);
}

/// With ZooKeeper, and as its age is but for this rule.
std::unique_ptr<Lab> old_lab(const Preset& p, Rule rule, const std::string& cluster) {
  auto lab = std::make_unique<Lab>(cluster);
  lab->world().preset.set(rule, p.has(rule));
  return lab;
}

std::string who_hears_of_an_isr(const Preset& p) {
  auto lab = old_lab(p, Rule::isr_writes_are_heard, "cluster ids=1,2,3 seed=1 preset=0.11 replica.lag.time.max.ms=2000");
  lab->say("topic create t assignment=2:3");
  lab->wait(secs(1));
  lab->say("freeze replica t-0 3");
  lab->say("produce t-0 count=1 acks=1");
  lab->wait(secs(10));
  return "Isr " + join(state(*lab).isr) + ", for broker 1 " + join(lab->world().meta.state_seen(Slot{0}, lab->world().broker(BrokerId{1})->applied)->isr);
}

std::string how_long_a_controller_reads(const Preset& p) {
  auto lab = old_lab(p, Rule::reads_state_in_parallel, "cluster ids=1,2,3 seed=1 preset=2.8");
  lab->say("topic create t partitions=5000 replication=1");
  lab->say("kill controller");
  const auto reads = [&]() -> const HostedController* {
    for (const ZookeeperSession& s : lab->world().zookeeper.sessions)
      if (s.hosted.ready != kNever) return &s.hosted;
    return nullptr;
  };
  while (reads() == nullptr && lab->world().now() < Time{} + secs(60)) lab->cluster().next_moment();
  return reads() == nullptr ? "never" : shown(reads()->ready - lab->world().now());
}

std::string what_an_old_controller_writes(const Preset& p) {
  auto lab = old_lab(p, Rule::old_controllers_are_fenced, "cluster ids=1,2,3 seed=1 preset=0.11 leader.imbalance.check.interval.seconds=10");
  lab->say("topic create t assignment=2:3");
  lab->say("kill broker 2");
  lab->wait(secs(8));
  lab->say("pause broker 1");  // the controller; it would have looked for preferred leaders at 10 s
  lab->say("start broker 2");
  lab->wait(secs(7));  // another is the controller, and looks for preferred leaders 5 s after it was ready
  lab->say("resume broker 1");
  lab->wait(millis(100));
  return std::to_string(state(*lab).leader.v) + " leads, broker 3 knows " + std::to_string(lab->world().broker(BrokerId{3})->replica(Slot{0})->leader.v);
}

std::string isr_without_a_controller(const Preset& p) {
  auto lab = old_lab(p, Rule::isr_through_controller, "cluster ids=1,2,3 seed=1 preset=2.8 replica.lag.time.max.ms=2000");
  lab->say("topic create t assignment=2:3");
  lab->wait(secs(1));
  lab->say("kill controller");
  lab->say("freeze replica t-0 3");
  lab->say("produce t-0 count=1 acks=1");
  lab->wait(secs(8));  // its session lasts for 18 s
  return "Isr " + join(state(*lab).isr);
}

std::string removed_voter(const Preset& p) {
  auto lab = lab_of(p, "cluster ids=0,1 seed=1 controllers=3");
  lab->wait(secs(1));
  return quorum::remove(lab->world(), 103) ? "removed" : "fixed";
}

std::string lonely_controller(const Preset& p) {
  auto lab = lab_of(p, "cluster ids=0,1 seed=1 controllers=3");
  lab->say("kill controller 102");
  lab->say("kill controller 103");
  lab->wait(secs(30));
  return lab->world().quorum.controllers[0].epoch > 5 ? "begins epochs" : "asks";
}

std::string observer_that_joins(const Preset& p) {
  auto lab = lab_of(p, "cluster ids=0,1 seed=1 controllers=1 controller.quorum.auto.join.enable=true");
  lab->say("controller add 102 as=observer");
  lab->wait(secs(10));
  return fmt::format("{} of 2 vote", lab->world().quorum.controllers[0].log.voters.size());
}

std::string joiner_that_lost_its_log(const Preset& p) {
  auto lab = lab_of(p, "cluster brokers=3 broker.heartbeat.interval.ms=500 replica.lag.time.max.ms=2000 highwater.startup.ms=200");
  for (const char* line : {"topic create t assignment=0:1:2 min.insync.replicas=2", "freeze replica t-0 1", "produce t-0 count=3 acks=all", "delay 0->controller 4s",
                           "advance 5s", "delay 0->controller 8s", "advance 5s", "delay 0->controller 12s",
                           "thaw replica t-0 1", "advance 100ms", "freeze replica t-0 1", "kill broker 1 lose=3",
                           "start broker 1", "advance 13s", "kill broker 0", "advance 25s"})
    lab->say(line);
  return std::to_string(state(*lab).leader.v) + " leads";
}

std::string epochs_after_a_visit(const Preset& p) {
  test::EpochGroup g(p);
  g.beat("m", 0, {"t"});
  g.beat("m", -1, {"t"});
  return g.epochs();
}

std::string epochs_when_two_come(const Preset& p) {
  test::EpochGroup g(p);
  for (const char* member : {"a", "b"}) g.beat(member, 0, {"t"});
  return g.epochs();
}

std::string commit_of_the_epoch_before(const Preset& p) {
  test::EpochGroup g(p);
  const std::int32_t first = g.beat("m", 0, {"t"});
  g.beat("m", first, {"t", "u"});
  return std::string(error_name(g.commit("m", first, "t")));
}

std::string described_while_revoking(const Preset& p) {
  test::EpochGroup g(p);
  g.beat("m", g.beat("m", 0, {"t"}), {"u"});
  return fmt::format("{} topics", g.described().members.at(0).assignment.topic_partitions.size());
}

/// What the refusal of a line says behind these words.
auto refusal_behind(std::string line, std::string words) {
  return [=](const Preset& p) {
    scenario::Session session;
    (void)tests::attempt(session, "cluster ids=0");
    session.cluster().world().preset = p;
    const std::string text = tests::attempt(session, line).error.text;
    return text.substr(text.find(words) + words.size());
  };
}

const std::map<Rule, Sides>& sides() {
  static const std::map<Rule, Sides> all{
      {Rule::lag_by_messages, {slow_follower, "Isr 0,1", "Isr 0"}},
      {Rule::isr_checked_twice, {isr_interval, "30 s", "15 s"}},
      {Rule::isr_writes_are_heard, {who_hears_of_an_isr, "Isr 2, for broker 1 2,3", "Isr 2, for broker 1 2"}},
      {Rule::reads_state_in_parallel, {how_long_a_controller_reads, "1600 ms", "900 ms"}},
      {Rule::old_controllers_are_fenced, {what_an_old_controller_writes, "2 leads, broker 3 knows 3", "3 leads, broker 3 knows 3"}},
      {Rule::isr_through_controller, {isr_without_a_controller, "Isr 2", "Isr 2,3"}},
      {Rule::reelected_knows_followers, {elected_again, "Isr 3", "Isr 3,2"}},
      {Rule::truncates_by_epoch, {returning_follower, "1 cut", "0 cut"}},
      {Rule::places_by_rack, {partitions_in_one_rack, "some", "none"}},
      {Rule::session_outlasts_shutdown, {restart_after_a_clean_stop, "running", "starting"}},
      {Rule::strict_offsets_replication, {offsets_topic, "made", "not made"}},
      {Rule::idempotent_producer,
       {[](const Preset& p) { return settings(p, {{"enable.idempotence", "true"}}, [](const ProducerSettings&) { return std::string("known"); }); },
        "Unknown producer config name: enable.idempotence", "known"}},
      {Rule::unknown_producer_starts_at_zero, {forgotten_producer, "taken", "unknown"}},
      {Rule::unknown_producer_is_told, {forgotten_producer, "out of order", "unknown"}},
      {Rule::epoch_end_names_epoch, {end_of_unknown_epoch, "that epoch", "the one before"}},
      {Rule::delivery_timeout,
       {[](const Preset& p) { return settings(p, {{"request.timeout.ms", "7000"}, {"linger.ms", "0"}}, [](const ProducerSettings& s) { return shown(s.delivery_timeout); }); },
        "7 s", "120 s"}},
      {Rule::fetches_by_epoch, {fetch_under_another_epoch, "NONE", "UNKNOWN_LEADER_EPOCH"}},
      {Rule::member_id_required,
       {[](const Preset& p) { return std::string(error_name(static_cast<ErrorCode>(join(p, std::nullopt).error_code))); }, "NONE", "MEMBER_ID_REQUIRED"}},
      {Rule::static_members, {[](const Preset& p) { return join(p, "box").member_id.substr(0, 3); }, "app", "box"}},
      {Rule::consumers_check_truncation, {consumer_over_a_truncation, "2 read", "6 read"}},
      {Rule::truncates_on_fetch, {before_the_first_fetch, "asks where its epoch ends", "fetches"}},
      {Rule::sticky_partitioner,
       {[](const Preset& p) { return settings(p, {}, [](const ProducerSettings& s) { return std::string(s.round_robin ? "in turn" : "a batch each"); }); },
        "in turn", "a batch each"}},
      {Rule::names_api_versions, {newer_api_versions, "0 named", "1 named"}},
      {Rule::kraft,
       {described,
        "Topic:t\tPartitionCount:1\tReplicationFactor:1\tConfigs:\n\tTopic: t\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1",
        "Topic: t\tTopicId: *\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: min.insync.replicas=1\n\tTopic: t\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\tElr: "
        "\tLastKnownElr: "}},
      {Rule::describes_no_leader, {described_offline, "Leader: -1\tRe", "Leader: none\t"}},
      {Rule::sticks_by_bytes, {partitions_of_few_records, "all", "one"}},
      {Rule::reassigned_with_added, {[](const Preset& p) { return reassigned(p, "0,1"); }, "pending", "over"}},
      {Rule::joins_under_its_epoch, {joiner_that_lost_its_log, "1 leads", "2 leads"}},
      {Rule::min_isr_within_replicas, {min_isr_above_the_replicas, "acknowledged 0", "acknowledged 2"}},
      {Rule::holds_hw_below_min_isr, {high_watermark_below_min_isr, "5", "2"}},
      {Rule::voters_change, {removed_voter, "fixed", "removed"}},
      {Rule::asks_before_it_stands, {lonely_controller, "begins epochs", "asks"}},
      {Rule::knows_elr,
       {[](const Preset& p) {
          scenario::Session session;
          const std::string age = p.has(Rule::knows_elr) ? "4.1" : "0.11";
          return tests::attempt(session, "cluster ids=0 preset=" + age + " eligible.leader.replicas.version=1").error.text.english();
        },
        "eligible leader replicas require Kafka 4.0 or later, but the preset is 0.11", ""}},
      {Rule::transactions_by_writing,
       {[](const Preset& p) {
          return std::string(read_producer_settings(p, {{"transactional.id", "t"}}).ok() ? "taken" : "refused");
        },
        "refused", "taken"}},
      {Rule::elr, {who_left_below_min_isr, "Elr ", "Elr 1"}},
      {Rule::controllers_join, {observer_that_joins, "1 of 2 vote", "2 of 2 vote"}},
      {Rule::share_groups,
       {[](const Preset& p) { return std::string(read_consumer_settings(p, {{"share", "true"}}).ok() ? "taken" : "refused"); }, "refused", "taken"}},
      {Rule::assigns_by_rack, {partition_of_first_member, "0", "1"}},
      {Rule::backoff_grows, {longest_backoff, "100 ms", "1 s"}},
      {Rule::errors_name_leader, {acknowledged_after_leader_moved, "2", "3"}},
      {Rule::splits_batches, {acknowledged_of_large_batch, "0", "9"}},
      {Rule::isr_in_hash_order, {isr_after_a_return, "2,1,17", "1,17,2"}},
      {Rule::reassigned_unless_fewer, {[](const Preset& p) { return reassigned(p, "0,1,3"); }, "pending", "over"}},
      {Rule::groups_begin_at_one, {epochs_after_a_visit, "group 2, assignment 1", "group 3, assignment 2"}},
      {Rule::speaks_of_cordons, {refusal_behind("topic create t replication=2", "are registered"), ".", " or some brokers have all their log directories cordoned."}},
      {Rule::lists_in_brackets, {refusal_behind("set broker 0 num.partitions=2", "dynamically: "), "Set(num.partitions)", "[num.partitions]"}},
      {Rule::assignments_wait, {epochs_when_two_come, "group 2, assignment 2", "group 2, assignment 1"}},
      {Rule::late_commits_count, {commit_of_the_epoch_before, "STALE_MEMBER_EPOCH", "NONE"}},
      {Rule::revoking_is_described, {described_while_revoking, "0 topics", "1 topics"}},
      {Rule::empty_groups_are_assigned, {epochs_after_a_visit, "group 2, assignment 1", "group 2, assignment 2"}},
      {Rule::names_both_bounds,
       {refusal_behind("set group g consumer.session.timeout.ms=5", "must be "), "greater than or equal to group.consumer.min.session.timeout.ms", "in the range 45000 to 60000 inclusive."}},
  };
  return all;
}

TEST(Ages, EachRuleShowsOnBothSides) {
  for (const RuleRow& row : kRules) {
    const auto found = sides().find(row.rule);
    ASSERT_NE(found, sides().end()) << row.name << ": write steps that show it";
    ASSERT_NE(found->second.without, found->second.with) << row.name;
    for (const bool on : {false, true}) {
      Preset preset = find_preset("4.1").value();
      preset.set(row.rule, on);
      if (row.rule == Rule::unknown_producer_is_told) preset.set(Rule::unknown_producer_starts_at_zero, true);
      // These hide others: a newer way to do the same.
      if (row.rule == Rule::truncates_by_epoch || row.rule == Rule::epoch_end_names_epoch) preset.set(Rule::truncates_on_fetch, false);
      EXPECT_EQ(found->second.steps(preset), on ? found->second.with : found->second.without) << row.name << (on ? " with" : " without") << " the rule";
    }
  }
}

}  // namespace rules_sides_test
}  // namespace hw
