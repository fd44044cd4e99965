// Streams groups (KIP-1071), as the members of a Kafka Streams application speak to them.
#include "core/base/random.h"
#include "core/cluster/model/group_record.h"
#include "core/cluster/model/streams_state.h"
#include "core/protocol/generated/groups.h"
#include "core/protocol/generated/offsets.h"
#include "core/protocol/generated/streams_groups.h"
#include "core/protocol/generated/streams_inspect.h"
#include "wire_group_run.h"

namespace hw {
namespace wire_group_streams_test {

using namespace protocol;
using test::WireLab;
using Beat = StreamsGroupHeartbeatRequest;
using Told = StreamsGroupHeartbeatResponse;
using Status = coordinator::StreamsStatus;

constexpr const char* kAtOnce = "cluster ids=0,1,2 seed=1 group.streams.initial.rebalance.delay.ms=0 group.streams.assignment.interval.ms=0";

std::int16_t code(ErrorCode e) { return static_cast<std::int16_t>(e); }

Beat::TopicInfo topic(const std::string& name, std::int32_t partitions = 0) {
  Beat::TopicInfo out;
  out.name = name;
  out.partitions = partitions;
  return out;
}

/// Counts words: part 0 reads `lines` and writes `again`, part 1 reads that and keeps its counts in `counted`.
Beat::Topology counting(const std::string& source = "lines") {
  Beat::Topology out;
  auto& first = out.subtopologies.emplace_back();
  first.subtopology_id = "0";
  first.source_topics = {source};
  first.repartition_sink_topics = {"again"};
  auto& second = out.subtopologies.emplace_back();
  second.subtopology_id = "1";
  second.repartition_source_topics = {topic("again")};
  second.state_changelog_topics = {topic("counted")};
  return out;
}

template <class Rows>
std::set<std::string> names(const Rows& rows) {
  std::set<std::string> out;
  for (const auto& row : rows)
    for (const std::int32_t p : row.partitions) out.insert(row.subtopology_id + "_" + std::to_string(p));
  return out;
}
std::string joined(const std::set<std::string>& names) {
  std::string out;
  for (const std::string& name : names) out += (out.empty() ? "" : " ") + name;
  return out;
}

/// A thread of the application: it does what it is told, one heartbeat at a time.
class Thread {
 public:
  Thread(WireLab& lab, const std::string& name, const std::string& process = "") : lab_(lab), name_(name), id_("id-" + name), process_(process.empty() ? name : process) {
    const std::int32_t any = lab.connect(BrokerId{0}, name);
    for (int i = 0; i < 50 && connection_ == 0; ++i) {
      FindCoordinatorRequest find;
      find.coordinator_keys = {"g"};
      const auto found = lab.call<FindCoordinatorResponse>(any, 4, find);
      if (found.coordinators.at(0).error_code == 0) connection_ = lab.connect(BrokerId{found.coordinators.at(0).node_id}, name);
      lab.wait(millis(100));
    }
  }

  Told join(Beat::Topology topology = counting()) {
    Beat b = beat();
    b.member_epoch = 0;
    b.rebalance_timeout_ms = 30000;
    b.topology = std::move(topology);
    b.process_id = process_;
    b.active_tasks.emplace();
    b.standby_tasks.emplace();
    b.warmup_tasks.emplace();
    return send(b);
  }
  /// Says what it has after having done as it was told.
  Told beat_now() {
    Beat b = beat();
    if (changed_) {
      b.active_tasks = active_;
      b.standby_tasks = standby_;
      b.warmup_tasks.emplace();
    }
    changed_ = false;
    return send(b);
  }
  Told leave(std::int32_t epoch = -1) {
    Beat b = beat();
    b.member_epoch = epoch;
    return send(b);
  }
  Told send(const Beat& b) {
    const Told told = lab_.call<Told>(connection_, 1, b);
    if (told.error_code != 0) return told;
    epoch_ = told.member_epoch;
    if (told.active_tasks) {
      changed_ = true;
      active_.clear(), standby_.clear();
      for (const auto& row : *told.active_tasks) active_.push_back({row.subtopology_id, row.partitions, {}});
      for (const auto& row : *told.standby_tasks) standby_.push_back({row.subtopology_id, row.partitions, {}});
    }
    return told;
  }
  Beat beat() const {
    Beat b;
    b.group_id = "g";
    b.member_id = id_;
    b.member_epoch = epoch_;
    b.instance_id = instance_;
    return b;
  }
  std::set<std::string> tasks() const { return names(active_); }
  std::set<std::string> copies() const { return names(standby_); }
  const std::string& process() const { return process_; }
  std::int32_t epoch() const { return epoch_; }
  std::int32_t connection() const { return connection_; }
  /// By another connection, to whoever coordinates the group now.
  void find_again() { connection_ = lab_.connect(lab_.coordinator_of("g"), name_); }
  void set_instance(const std::string& instance) { instance_ = instance; }
  void set_id(const std::string& id) { id_ = id; }
  /// It is no member any more, and has nothing.
  void forget() {
    epoch_ = 0;
    changed_ = false;
    active_.clear(), standby_.clear();
  }

 private:
  WireLab& lab_;
  std::string name_, id_, process_;
  std::optional<std::string> instance_;
  std::int32_t connection_ = 0, epoch_ = 0;
  bool changed_ = false;
  std::vector<Beat::TaskIds> active_, standby_;
};

void beat_all(WireLab& lab, std::initializer_list<Thread*> threads, int rounds = 6) {
  for (int i = 0; i < rounds; ++i)
    for (Thread* t : threads) t->beat_now(), lab.wait(millis(300));
}

StreamsGroupDescribeResponse::Group describe(WireLab& lab, const Thread& t) {
  StreamsGroupDescribeRequest r;
  r.group_ids = {"g"};
  return lab.call<StreamsGroupDescribeResponse>(t.connection(), 1, r).groups.at(0);
}

std::string statuses(const Told& told) {
  std::string out;
  for (const auto& s : *told.status) out += (out.empty() ? "" : " | ") + std::to_string(s.status_code) + " " + s.status_detail;
  return out;
}

// Epochs and statuses are those that Apache Kafka 4.4.0 gave an application of one thread.
TEST(WireStreamsGroup, ItsTopicsAreMadeAndItWaitsForMoreMembers) {
  WireLab lab;
  lab.say("topic create lines partitions=2 replication=3");
  Thread a(lab, "a");
  const Told told = a.join();
  EXPECT_EQ(told.error_code, 0) << told.error_message.value_or("");
  EXPECT_EQ(told.member_epoch, 1);
  EXPECT_EQ(told.heartbeat_interval_ms, 5000);
  EXPECT_EQ(statuses(told), "5 Assignment delayed due to the configured initial rebalance delay. | 3 Internal topics are missing: again, counted");
  EXPECT_EQ(describe(lab, a).group_state, "NotReady");
  lab.wait(secs(1));
  a.beat_now();
  lab.wait(secs(3));
  a.beat_now();
  EXPECT_EQ(a.epoch(), 3);
  EXPECT_EQ(joined(a.tasks()), "0_0 0_1 1_0 1_1");
  const auto d = describe(lab, a);
  EXPECT_EQ(d.group_state, "Stable");
  EXPECT_EQ(d.assignor_name, "sticky");
  EXPECT_EQ(d.topology->subtopologies->at(1).repartition_source_topics.at(0).partitions, 2) << "as many as who writes into it reads";
  EXPECT_EQ(lab.world().meta.find("counted")->slots.size(), 2u);
}

TEST(WireStreamsGroup, TasksAreGivenBackBeforeOthersGetThem) {
  WireLab lab(kAtOnce);
  lab.say("topic create lines partitions=2 replication=3");
  Thread a(lab, "a"), b(lab, "b");
  a.join();
  lab.wait(secs(1));
  beat_all(lab, {&a});
  ASSERT_EQ(a.tasks().size(), 4u);
  b.join();
  EXPECT_EQ(joined(b.tasks()), "") << "they are still a's";
  a.beat_now();
  EXPECT_EQ(a.tasks().size(), 2u);
  b.beat_now();
  EXPECT_EQ(joined(b.tasks()), "") << "a has not said yet that it gave them back";
  EXPECT_EQ(describe(lab, a).group_state, "Reconciling");
  a.beat_now();
  b.beat_now();
  EXPECT_EQ(b.tasks().size(), 2u);
  beat_all(lab, {&a, &b}, 2);
  EXPECT_EQ(describe(lab, a).group_state, "Stable");
  EXPECT_THAT(lab.say("groups g members"), testing::HasSubstr("ACTIVE: "));
}

TEST(WireStreamsGroup, CopiesAreInOtherProcesses) {
  WireLab lab(std::string(kAtOnce) + " group.streams.num.standby.replicas=1");
  lab.say("topic create lines partitions=4 replication=3");
  Thread a(lab, "a", "one"), b(lab, "b", "one"), c(lab, "c", "two");
  for (Thread* t : {&a, &b, &c}) t->join(), lab.wait(secs(1));
  beat_all(lab, {&a, &b, &c}, 10);
  std::size_t copies = 0;
  for (const Thread* copy : {&a, &b, &c})
    for (const std::string& task : copy->copies()) {
      ++copies;
      EXPECT_EQ(task.front(), '1') << "only what has a state is copied";
      for (const Thread* worker : {&a, &b, &c})
        EXPECT_FALSE(worker->process() == copy->process() && worker->tasks().contains(task)) << task << " and its copy are in one process";
    }
  EXPECT_EQ(copies, 4u);
  EXPECT_EQ(a.tasks().size() + b.tasks().size() + c.tasks().size(), 8u);
}

TEST(WireStreamsGroup, MembersHearWhatIsWrongWithTheTopics) {
  WireLab lab(kAtOnce);
  Thread a(lab, "a");
  EXPECT_EQ(statuses(a.join()), "1 Source topics lines are missing.");
  EXPECT_EQ(a.beat_now().member_epoch, 2);
  lab.say("topic create counted partitions=5 replication=3");
  lab.say("topic create lines partitions=2 replication=3");
  lab.wait(secs(1));
  EXPECT_EQ(statuses(a.beat_now()), "2 Existing topic counted has different number of partitions: expected 2, found 5");
  lab.say("topic delete counted");
  lab.wait(secs(1));
  EXPECT_EQ(statuses(a.beat_now()), "3 Internal topics are missing: again, counted");
  lab.wait(secs(1));
  EXPECT_EQ(statuses(a.beat_now()), "");
  beat_all(lab, {&a}, 2);
  EXPECT_EQ(a.tasks().size(), 4u);
  Thread b(lab, "b");
  EXPECT_EQ(b.join(counting("others")).error_message, "Topology updates are not supported yet.");
}

TEST(WireStreamsGroup, CopartitionedTopicsMustFit) {
  WireLab lab(kAtOnce);
  lab.say("topic create l partitions=2 replication=3");
  lab.say("topic create r partitions=3 replication=3");
  Beat::Topology both;
  auto& part = both.subtopologies.emplace_back();
  part.subtopology_id = "0";
  part.source_topics = {"l", "r"};
  part.copartition_groups.push_back({{0, 1}, {}, {}, {}});
  Thread a(lab, "a");
  EXPECT_EQ(statuses(a.join(both)), "2 Following topics do not have the same number of partitions: [{l=2, r=3}]");
  lab.say("topic alter l partitions=3");
  lab.wait(secs(1));
  EXPECT_EQ(statuses(a.beat_now()), "");
  EXPECT_EQ(joined(a.tasks()), "0_0 0_1 0_2");
}

TEST(WireStreamsGroup, OneAsksAllToEnd) {
  WireLab lab(kAtOnce);
  lab.say("topic create lines partitions=1 replication=3");
  Thread a(lab, "a"), b(lab, "b");
  a.join(), b.join();
  Beat last = a.beat();
  last.member_epoch = -1;
  last.shutdown_application = true;
  a.send(last);
  EXPECT_THAT(statuses(b.beat_now()), testing::HasSubstr("4 Streams group member id-a encountered a fatal error and requested a shutdown"));
}

TEST(WireStreamsGroup, StaticMemberKeepsItsTasks) {
  WireLab lab(kAtOnce);
  lab.say("topic create lines partitions=2 replication=3");
  Thread a(lab, "a"), b(lab, "b");
  a.set_instance("one");
  b.set_instance("two");
  a.join(), b.join();
  lab.wait(secs(1));
  beat_all(lab, {&a, &b});
  const std::set<std::string> had = a.tasks();
  ASSERT_EQ(had.size(), 2u);
  const std::int32_t epoch = b.epoch();
  EXPECT_EQ(a.join().error_code, code(ErrorCode::UNRELEASED_INSTANCE_ID));
  a.leave(-2);
  a.forget();
  a.set_id("id-new");
  a.join();
  EXPECT_EQ(a.tasks(), had);
  b.beat_now();
  EXPECT_EQ(b.epoch(), epoch) << "nothing is shared out anew";
}

TEST(WireStreamsGroup, OffsetsGoByTheEpochOfTheTask) {
  WireLab lab(kAtOnce);
  lab.say("topic create lines partitions=2 replication=3");
  Thread a(lab, "a");
  a.join();
  lab.wait(secs(1));
  beat_all(lab, {&a}, 3);
  const auto commit = [&](std::int32_t epoch, std::int32_t partition, std::int16_t version = 9) {
    OffsetCommitRequest r;
    r.group_id = "g";
    r.member_id = "id-a";
    r.generation_id_or_member_epoch = epoch;
    r.topics = {{"lines", {}, {{partition, 7, -1, std::nullopt, {}}}, {}}};
    return static_cast<ErrorCode>(lab.call<OffsetCommitResponse>(a.connection(), version, r).topics.at(0).partitions.at(0).error_code);
  };
  const std::int32_t first = a.epoch();
  EXPECT_EQ(commit(first, 0), ErrorCode::NONE);
  EXPECT_EQ(commit(first, 0, 8), ErrorCode::UNSUPPORTED_VERSION);
  EXPECT_EQ(commit(first + 1, 0), ErrorCode::STALE_MEMBER_EPOCH);
  Thread b(lab, "b");
  b.join();
  a.beat_now(), a.beat_now(), b.beat_now(), a.beat_now();
  ASSERT_GT(a.epoch(), first);
  const bool kept = a.tasks().contains("0_0");
  EXPECT_EQ(commit(first, 0), kept ? ErrorCode::NONE : ErrorCode::STALE_MEMBER_EPOCH) << "what it had then, and has";
  EXPECT_EQ(commit(first, 1), kept ? ErrorCode::STALE_MEMBER_EPOCH : ErrorCode::NONE);
}

TEST(WireStreamsGroup, SurvivesItsCoordinator) {
  WireLab lab(kAtOnce);
  lab.say("topic create lines partitions=2 replication=3");
  Thread a(lab, "a"), b(lab, "b");
  a.join(), b.join();
  lab.wait(secs(1));
  beat_all(lab, {&a, &b});
  const std::set<std::string> had = a.tasks();
  const std::int32_t epoch = a.epoch();
  for (const char* end : {"stop", "kill"}) {
    const BrokerId before = lab.coordinator_of("g");
    lab.say(std::string(end) + " broker " + std::to_string(before.v));
    lab.wait(secs(14));
    ASSERT_NE(lab.coordinator_of("g"), before);
    for (Thread* t : {&a, &b}) {
      t->find_again();
      const Told told = t->beat_now();
      EXPECT_EQ(told.error_code, 0) << end << ": " << told.error_message.value_or("");
    }
    lab.say("start broker " + std::to_string(before.v));
    lab.wait(secs(10));
  }
  beat_all(lab, {&a, &b});
  EXPECT_EQ(describe(lab, a).group_state, "Stable");
  EXPECT_EQ(a.tasks(), had);
  EXPECT_EQ(a.epoch(), epoch) << "nothing is shared out anew";
}

TEST(WireStreamsGroup, ChangesItsKindOnlyWhileItIsEmpty) {
  WireLab lab(kAtOnce);
  lab.say("topic create lines partitions=2 replication=3");
  Thread a(lab, "a");
  a.join();
  JoinGroupRequest join;
  join.group_id = "g";
  join.session_timeout_ms = join.rebalance_timeout_ms = 30000;
  join.protocol_type = "consumer";
  join.protocols.push_back({"range", {}, {}});
  EXPECT_EQ(lab.call<JoinGroupResponse>(a.connection(), 5, join).error_code, code(ErrorCode::INCONSISTENT_GROUP_PROTOCOL));
  DeleteGroupsRequest remove;
  remove.groups_names = {"g"};
  EXPECT_EQ(lab.call<DeleteGroupsResponse>(a.connection(), 2, remove).results.at(0).error_code, code(ErrorCode::NON_EMPTY_GROUP));
  a.leave();
  EXPECT_EQ(lab.call<JoinGroupResponse>(a.connection(), 5, join).error_code, code(ErrorCode::MEMBER_ID_REQUIRED));
  EXPECT_EQ(lab.group("g")->type, coordinator::GroupType::classic);
  lab.say("kill broker " + std::to_string(lab.coordinator_of("g").v));
  lab.wait(secs(14));
  EXPECT_EQ(lab.group("g"), nullptr) << "nothing was kept but tombstones";
}

TEST(WireStreamsGroup, DeletedItLeavesATombstoneForEachOfItsRecords) {
  WireLab lab(kAtOnce);
  lab.say("topic create lines partitions=2 replication=3");
  Thread a(lab, "a");
  a.join();
  a.leave();
  const std::int32_t partition = lab.group("g")->partition;
  DeleteGroupsRequest remove;
  remove.groups_names = {"g"};
  ASSERT_EQ(lab.call<DeleteGroupsResponse>(a.connection(), 2, remove).results.at(0).error_code, 0);
  std::map<GroupRecord::Kind, bool> gone;
  const Slot slot = lab.world().meta.find("__consumer_offsets")->slots.at(static_cast<std::size_t>(partition));
  lab.world().broker(lab.coordinator_of("g"))->replica(slot)->log.for_each_from(Offset{0}, [&](const LogEntry& entry) {
    for (const GroupRecord& r : group_records(*entry.batch)) gone[r.kind] = r.tombstone;
  });
  ASSERT_TRUE(gone.contains(GroupRecord::Kind::streams_topology));
  for (const auto& [kind, is] : gone) EXPECT_TRUE(is) << "compaction would keep a record of kind " << static_cast<int>(kind) << " for ever";
}

// Threads come and go, partitions are added, coordinators stop and die: no task is ever with two threads that go by what they were told, and
// when all is calm every task has one.
TEST(WireStreamsGroup, NoTaskHasTwoOwnersInAnyRun) {
  for (std::uint64_t seed = 1; seed <= 6; ++seed) {
    WireLab lab("cluster ids=0,1,2 seed=" + std::to_string(seed) +
                " group.streams.initial.rebalance.delay.ms=1000 group.streams.assignment.interval.ms=100 group.streams.num.standby.replicas=1");
    lab.say("topic create lines partitions=4 replication=3");
    Random random(seed);
    std::vector<Thread> threads;
    for (int i = 0; i < 5; ++i) threads.emplace_back(lab, std::string(1, static_cast<char>('a' + i)), i < 2 ? "one" : "");
    std::vector<bool> in(threads.size(), false);
    std::string down;  // "broker 2", or nothing
    const auto step = [&](std::size_t i) {
      Thread& t = threads[i];
      t.find_again();
      const Told told = in[i] ? t.beat_now() : t.join();
      const auto error = static_cast<ErrorCode>(told.error_code);
      in[i] = error == ErrorCode::NONE || is_retriable(error);
      if (!in[i]) t.forget();
    };
    const auto check = [&] {
      std::set<std::string> owned;
      for (const Thread& t : threads)
        for (const std::string& task : t.tasks()) ASSERT_TRUE(owned.insert(task).second) << "task " << task << ", seed " << seed;
    };
    for (int round = 0; round < 150; ++round) {
      const std::size_t i = random.below(threads.size());
      if (in[i] && random.chance(0.1)) {
        threads[i].find_again();
        threads[i].leave();
        threads[i].forget();
        in[i] = false;
      } else {
        step(i);
      }
      if (down.empty() && random.chance(0.05)) {
        down = "broker " + std::to_string(lab.coordinator_of("g").v);
        lab.say((random.chance(0.5) ? "stop " : "kill ") + down);
        lab.wait(secs(12));
      } else if (!down.empty() && random.chance(0.3)) {
        lab.say("start " + down);
        down.clear();
        lab.wait(secs(5));
      }
      lab.wait(millis(static_cast<std::int64_t>(random.below(2000))));
      check();
    }
    if (!down.empty()) lab.say("start " + down);
    lab.wait(secs(100));
    for (std::size_t i = 0; i < threads.size(); ++i) in[i] = false, threads[i].forget();
    for (int round = 0; round < 12; ++round)
      for (std::size_t i = 0; i < threads.size(); ++i) step(i), lab.wait(millis(500)), check();
    std::size_t shared_out = 0, copies = 0;
    for (const Thread& t : threads) shared_out += t.tasks().size(), copies += t.copies().size();
    EXPECT_EQ(shared_out, 8u) << "seed " << seed;
    EXPECT_EQ(copies, 4u) << "seed " << seed;
    EXPECT_EQ(describe(lab, threads[0]).group_state, "Stable");
  }
}

}  // namespace wire_group_streams_test
}  // namespace hw
