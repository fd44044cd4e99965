// What differs between two looks at a real cluster, and what becomes of it: events, the past, the file that keeps both.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

#include "core/attach/acts.h"
#include "core/attach/course.h"
#include "core/attach/pictures.h"
#include "core/attach/questions.h"

namespace hw::attach {
namespace attach_test {

using remote::Seen;
using remote::SeenPartition;
using remote::SeenTopic;
using testing::HasSubstr;

std::vector<BrokerId> ids(const std::vector<int>& numbers) {
  std::vector<BrokerId> out;
  for (const int n : numbers) out.emplace_back(n);
  return out;
}

SeenPartition partition(int leader, int epoch, const std::vector<int>& replicas, const std::vector<int>& isr) { return {BrokerId{leader}, LeaderEpoch{epoch}, ids(replicas), ids(isr), {}, {}, {}, {}}; }

void put(Seen& seen, const std::string& name, std::vector<SeenPartition> partitions, const std::string& id = "a") {
  seen.topics[name] = std::make_shared<const SeenTopic>(SeenTopic{name, id, false, {{"min.insync.replicas", "2"}}, std::move(partitions)});
}

Seen cluster() {
  Seen out;
  for (int id : {1, 2, 3}) out.brokers[BrokerId{id}] = {BrokerId{id}, {"b" + std::to_string(id), 9092}, id == 3 ? "" : "a", true};
  put(out, "orders", {partition(1, 4, {1, 2, 3}, {1, 2, 3}), partition(2, 0, {2, 3, 1}, {2, 3, 1})});
  out.controller = 100;
  out.voters = {100, 101, 102};
  return out;
}

/// Broker 1 is gone: one leader moved, both ISRs shrank.
Seen without_1() {
  Seen out = cluster();
  out.brokers[BrokerId{1}].alive = false;
  put(out, "orders", {partition(2, 5, {1, 2, 3}, {2, 3}), partition(2, 0, {2, 3, 1}, {2, 3})});
  return out;
}

bool same(const Seen& a, const Seen& b) { return differences(a, b).empty() && differences(b, a).empty(); }

std::vector<std::string> told(const Course& course) {
  std::vector<std::string> out;
  for (const auto& e : course.events()) out.push_back(render(e->title, e->args));
  return out;
}

TEST(Attach, ChangesLeadFromOneStateToTheOtherAlsoThroughTheirFile) {
  Seen moved = without_1();
  moved.controller = 101;
  moved.topics.erase("orders");
  put(moved, "new", {partition(-1, 7, {3}, {3})});
  for (const auto& [from, to] : std::vector<std::pair<Seen, Seen>>{{Seen{}, cluster()}, {cluster(), without_1()}, {without_1(), moved}, {moved, cluster()}, {cluster(), Seen{}}}) {
    std::vector<Change> changes;
    for (Change& change : differences(from, to)) {
      const Result<Line> read = from_json(to_json({1700000000000, 250, change}));
      ASSERT_TRUE(read.ok()) << read.error().text;
      EXPECT_EQ(read.value().unix_ms, 1700000000000);
      EXPECT_EQ(read.value().between_ms, 250);
      changes.push_back(read.value().change);
    }
    Seen now = from;
    replay(changes, now);
    EXPECT_TRUE(same(now, to));
  }
}

TEST(Attach, ALeaderFromOutsideTheLastSeenIsrIsNotCalledClean) {
  Seen before = cluster(), after = cluster();
  put(before, "orders", {partition(1, 4, {1, 2, 3}, {1})});
  put(after, "orders", {partition(2, 5, {1, 2, 3}, {2})});
  Course course(0);
  course.look(Time{0}, {}, before);
  course.look(Time{secs(1).us}, millis(250), after);
  EXPECT_THAT(told(course).at(0), HasSubstr("leader 1 → 2, epoch 5, possibly an unclean election"));
  EXPECT_EQ(course.events()[0]->tone, EventTone::trouble);
}

TEST(Attach, ABrokersEndExplainsWhatItsPartitionsDo) {
  Course course(0);
  course.look(Time{0}, {}, cluster());
  EXPECT_TRUE(course.events().empty()) << "what is there at first is no news: " << told(course).front();
  course.look(Time{secs(9).us}, millis(250), without_1());
  EXPECT_EQ(told(course), (std::vector<std::string>{"Broker 1 is down: it is no longer in the cluster metadata", "orders-0: leader 1 → 2, epoch 5", "orders-0: ISR 1,2,3 → 2,3",
                                                    "orders-1: ISR 2,3,1 → 2,3"}));
  EXPECT_EQ(course.events()[1]->cause.v, 1);
  EXPECT_EQ(course.events()[2]->cause.v, 1) << "all that one broker did is told together";
  EXPECT_EQ(course.events()[3]->cause.v, 1);
  EXPECT_EQ(render(course.events()[1]->because, course.events()[1]->args), "detected between two polls 250 ms apart");
  const scenario::Answer why = answer(cmd::Why{cmd::Why::About::event, EventSeq{3}, {}, {}, {}}, course.seen(), course, {});
  ASSERT_EQ(why.why.size(), 2u);
  EXPECT_EQ(why.why.front().event.v, 1);
}

TEST(Attach, ABrokersReturnDoesNotExplainThatItLeavesAnIsr) {
  Course course(0);
  course.look(Time{0}, {}, without_1());
  course.look(Time{secs(5).us}, millis(250), cluster());
  EXPECT_EQ(course.events().back()->cause.v, 1) << "it explains that the broker joins";
  remote::Seen lagging = without_1();
  lagging.brokers = cluster().brokers;
  course.look(Time{secs(15).us}, millis(250), lagging);
  EXPECT_EQ(course.events().back()->kind, EventKind::isr_shrunk);
  EXPECT_EQ(course.events().back()->cause.v, 0);
}

TEST(Attach, ANewControllerIsNotedWithoutAnyOtherChange) {
  Course course(0);
  remote::Seen seen = cluster();
  seen.changes_by = BrokerId{2};
  course.look(Time{0}, {}, seen);
  seen.changes_by = BrokerId{3};  // nothing else has changed
  course.look(Time{1}, {}, seen);
  EXPECT_EQ(course.seen().changes_by, BrokerId{3});
}

TEST(Attach, ATopicMadeAnewUnderItsNameIsAnother) {
  Course course(0);
  course.look(Time{0}, {}, cluster());
  const TopicIndex before = course.index_of("orders");
  Seen anew = cluster();
  put(anew, "orders", {partition(3, 0, {3}, {3})}, "b");
  course.look(Time{1}, {}, anew);
  EXPECT_EQ(told(course), (std::vector<std::string>{"Topic orders deleted", "Topic orders created: 1 partition"}));
  EXPECT_NE(course.index_of("orders"), before);
  EXPECT_TRUE(same(course.seen(), anew));
}

TEST(Attach, EachMomentOfThePastIsThere) {
  Course course(0);
  course.look(Time{0}, {}, cluster());
  // More than lie between two whole states.
  for (int i = 1; i <= 2000; ++i) course.look(Time{i * 1000}, {}, i % 2 == 1 ? without_1() : cluster());
  for (const int i : {1, 2, 511, 512, 513, 1024, 1999, 2000}) {
    EXPECT_TRUE(same(course.at(Time{i * 1000}), i % 2 == 1 ? without_1() : cluster())) << i;
    EXPECT_TRUE(same(course.at(Time{i * 1000 - 1}), i % 2 == 1 ? cluster() : without_1())) << "just before " << i;
  }
  EXPECT_TRUE(same(course.at(Time{-5}), cluster())) << "before anything is known: the oldest state";
}

TEST(Attach, YesterdayIsKeptAndWhatChangedMeanwhileIsTold) {
  const std::string path = testing::TempDir() + "hw-attach/kept.jsonl";
  std::filesystem::remove(path);
  {
    Course course(1000);
    ASSERT_TRUE(course.keep_in(path).ok());
    course.look(Time{0}, {}, cluster());
    course.note(Time{secs(5).us}, Asked{"topic delete x", "no such topic"});
  }
  std::ofstream(path, std::ios::app) << "{\"ms\": 12, \"of\"\nnot json\n{}\n";  // half a line, as a crash leaves it
  Course course(100000);
  const Result<std::int64_t> unread = course.keep_in(path);
  ASSERT_TRUE(unread.ok());
  EXPECT_EQ(unread.value(), 3);
  EXPECT_EQ(course.began_unix_ms(), 1000) << "time goes on from where it began";
  EXPECT_TRUE(same(course.seen(), cluster()));
  course.look(course.time_of(100000), secs(94), without_1());
  EXPECT_THAT(told(course).front(), HasSubstr("topic delete x: rejected by the cluster: no such topic"));
  EXPECT_EQ(render(course.events()[1]->because, course.events()[1]->args), "detected between two polls 94.0 s apart");
  EXPECT_TRUE(same(course.at(course.time_of(50000)), cluster()));
}

TEST(Attach, AFileInWhichTwoWindowsWroteIsRead) {
  const std::string path = testing::TempDir() + "hw-attach/doubled.jsonl";
  std::filesystem::remove(path);
  {
    Course course(1000);
    ASSERT_TRUE(course.keep_in(path).ok());
    course.look(Time{0}, {}, cluster());
    Seen more = cluster();
    put(more, "new", {partition(1, 0, {1}, {1})});
    course.look(Time{secs(1).us}, {}, more);
  }
  std::ifstream once(path);
  std::string doubled;
  for (std::string line; std::getline(once, line);) doubled += line + '\n' + line + '\n';
  std::ofstream(path) << doubled;
  Course course(100000);
  const Result<std::int64_t> unread = course.keep_in(path);
  ASSERT_TRUE(unread.ok());
  EXPECT_EQ(unread.value(), 0);
  EXPECT_EQ(course.seen().topics.size(), 2u);
  EXPECT_EQ(told(course), (std::vector<std::string>{"Topic new created: 1 partition"}));
}

TEST(Attach, WhatIsNotKnownIsLeftOpen) {
  Course course(0);
  Seen seen = without_1();
  put(seen, "lone", {partition(-1, 2, {1}, {1})});  // its only replica is on the dead broker, which stays in the ISR
  course.look(Time{0}, {}, seen);
  Numbers numbers;
  numbers.topics["orders"] = std::make_shared<const TopicNumbers>(TopicNumbers{{0, PartitionNumbers{Offset{0}, Offset{90}, {{BrokerId{2}, Offset{100}}, {BrokerId{3}, Offset{95}}}, {}, {}}}});
  Pictures pictures;
  const auto s = pictures.paint(course.seen(), course, &numbers, false, nullptr);
  ASSERT_EQ(s->topics.size(), 2u);
  const api::PartitionView& lone = *s->topics[0]->partitions[0];
  EXPECT_EQ(lone.leader.v, -1) << "a preferred leader is no leader";
  EXPECT_EQ(lone.trouble, api::PartitionTrouble::offline);
  EXPECT_FALSE(lone.replicas[0].online) << "and a dead broker not in sync";
  const api::PartitionView& orders = *s->topics[1]->partitions[0];
  EXPECT_EQ(orders.replicas[0].leo.v, -1) << "nobody told";
  EXPECT_EQ(orders.replicas[0].behind, -1);
  EXPECT_EQ(orders.replicas[2].behind, 5);
  EXPECT_EQ(orders.replicas[1].hw.v, 90);
  EXPECT_EQ(s->brokers[0]->state, api::BrokerState::gone);
  EXPECT_EQ(s->brokers[0]->can_start, api::WhyNot::simulation_only);
  EXPECT_FALSE(s->brokers[1]->if_died.settled) << "nobody has found it out";
}

TEST(Attach, QuestionsAreAnsweredInTheWordsOfKafkasTools) {
  Course course(0);
  course.look(Time{0}, {}, without_1());
  const auto ask = [&](const Command& question) { return answer(question, course.seen(), course, {}); };
  const scenario::Answer described = ask(cmd::Describe{"orders"});
  ASSERT_TRUE(described.ok) << described.error.text;
  EXPECT_THAT(described.output, HasSubstr("Topic: orders\tTopicId: a\tPartitionCount: 2\tReplicationFactor: 3\tConfigs: min.insync.replicas=2"));
  EXPECT_THAT(described.output, HasSubstr("Leader: 2\tReplicas: 1,2,3\tIsr: 2,3"));
  EXPECT_FALSE(ask(cmd::Describe{"nobody"}).ok);
  EXPECT_FALSE(ask(cmd::Ledger{}).ok) << "a real cluster has no ledger";
  const scenario::Answer lost = ask(cmd::WhatIf{BrokerId{2}, std::nullopt});
  ASSERT_TRUE(lost.ok) << lost.error.text;
  EXPECT_THAT(lost.output, HasSubstr("orders-0 (under min ISR), orders-1 (under min ISR)"));
}

}  // namespace attach_test
}  // namespace hw::attach
