// A running cluster behind the window's door: Highwater's own brokers, over real sockets.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <thread>

#include "core/api/records.h"
#include "core/attach/host.h"
#include "core/attach/tool.h"
#include "core/protocol/generated/groups.h"
#include "core/protocol/generated/transactions.h"
#include "core/importer/tool.h"
#include "core/remote/client.h"
#include "core/server/core_thread.h"
#include "core/server/secure.h"
#include "lines.h"

namespace hw::attach {
namespace attach_live_test {

using testing::HasSubstr;

/// Asks until it is so; a test that waits 60 s for something that never comes fails.
template <class F>
bool eventually(F so) {
  for (int i = 0; i < 12000; ++i) {
    if (so()) return true;
    std::this_thread::sleep_for(std::chrono::milliseconds(5));
  }
  return false;
}

class AttachLive : public testing::Test {
 protected:
  explicit AttachLive(const char* cluster = "cluster ids=1,2,3 racks=a,b,c")
      : core_(tests::session({cluster, "topic create orders assignment=1:2:3,2:3:1 min.insync.replicas=2", "producer start p topic=orders rate=100/s key=sequence", "advance 2s"}),
              server::CoreThread::Options{}) {
    server::ListenOptions how;
    how.port = 0;
    bootstrap_ = core_.listen(how).value();
    bootstrap_ = bootstrap_.substr(bootstrap_.find('=') + 1);
  }
  HostOptions options() {
    ToolOptions tool;
    tool.bootstrap = bootstrap_;
    tool.name = "test";
    tool.keep = false;
    return host_options(tool).value();
  }
  /// The answer to a line of the console.
  api::CommandResult ask(AttachedHost& host, const std::string& line) {
    const api::CommandId id = host.submit_line(line);
    std::optional<api::CommandResult> out;
    EXPECT_TRUE(eventually([&] {
      for (const api::CommandResult& r : host.take_results())
        if (r.id == id) out = r;
      return out.has_value();
    })) << "no answer to " << line;
    return out.value_or(api::CommandResult{});
  }
  static bool becomes(AttachedHost& host, const std::function<bool(const api::Snapshot&)>& holds) {
    return eventually([&] { return holds(*host.latest()); });
  }
  static bool tells(AttachedHost& host, const std::string& text) {
    return eventually([&] {
      const std::vector<Event> events = host.take_events(1000, nullptr);
      return std::any_of(events.begin(), events.end(), [&](const Event& e) { return render(e.title, e.args).find(text) != std::string::npos; });
    });
  }
  server::CoreThread core_;
  std::string bootstrap_;
};

TEST_F(AttachLive, OfALargeClusterWhatIsAskedForIsKnownToo) {
  AttachedHost host(options());
  ASSERT_TRUE(becomes(host, [](const api::Snapshot& s) { return !s.brokers.empty(); }));
  ASSERT_TRUE(ask(host, "unlock " + options().name).ok);
  ASSERT_TRUE(ask(host, "topic create many partitions=1100 replication=1").ok);
  ASSERT_TRUE(becomes(host, [](const api::Snapshot& s) { return s.topics.size() == 2; }));
  const std::string told = ask(host, "offsets many").output;
  EXPECT_NE(told.find("many:0:0\n"), std::string::npos) << told.substr(0, 200);
  EXPECT_NE(told.find("many:1099:0"), std::string::npos);
}

TEST_F(AttachLive, TheSamePictureAsOfTheClusterItself) {
  AttachedHost host(options());
  ASSERT_TRUE(becomes(host, [](const api::Snapshot& s) {
    if (s.topics.empty() || s.brokers.size() != 3) return false;
    const api::PartitionView& p = *s.topics[0]->partitions[0];
    return p.replicas[0].leo.v > 0 && p.replicas[0].hw.v > 0 && p.replicas[1].leo.v > 0;
  })) << "followers are asked for their own log ends";
  const auto s = host.latest();
  EXPECT_EQ(s->topics.size(), 1u) << "looking makes no topic";
  EXPECT_EQ(s->topics[0]->partitions[1]->leader, BrokerId{2});
  EXPECT_EQ(s->topics[0]->partitions[1]->min_isr, 2);
  EXPECT_EQ(s->brokers[2]->rack, "c");
  ASSERT_TRUE(s->source);
  EXPECT_TRUE(s->source->trouble.empty()) << s->source->trouble;
  EXPECT_TRUE(s->source->untold.empty()) << s->source->untold.front();
  EXPECT_GE(s->source->controller, 0);
  EXPECT_TRUE(becomes(host, [](const api::Snapshot& now) { return now.what_if && now.brokers[0]->if_died.settled; })) << "what if, found out on a copy";
}

TEST_F(AttachLive, ABrokersDeathIsSeenAndTheMomentBeforeIsKept) {
  AttachedHost host(options());
  ASSERT_TRUE(becomes(host, [](const api::Snapshot& s) { return s.brokers.size() == 3; }));
  const Time before = host.latest()->now;
  core_.submit_line("stop broker 1");
  ASSERT_TRUE(tells(host, "orders-0: leader 1 → 2"));
  ASSERT_TRUE(becomes(host, [](const api::Snapshot& s) { return s.brokers[0]->state == api::BrokerState::gone && s.topics[0]->partitions[0]->leader == BrokerId{2}; }));
  host.seek(before);
  ASSERT_TRUE(becomes(host, [](const api::Snapshot& s) { return !s.time.live && s.topics[0]->partitions[0]->leader == BrokerId{1}; }));
  host.go_live();
  ASSERT_TRUE(becomes(host, [](const api::Snapshot& s) { return s.time.live && s.topics[0]->partitions[0]->leader == BrokerId{2}; }));
}

/// While ports are open, virtual time passes no faster than real time.
class AttachLiveShortTimeouts : public AttachLive {
 protected:
  AttachLiveShortTimeouts()
      : AttachLive("cluster ids=1,2,3 replica.lag.time.max.ms=2000 broker.session.timeout.ms=2000 broker.heartbeat.interval.ms=500") {}
};

TEST_F(AttachLiveShortTimeouts, AnUncleanElectionIsNeverShownAsClean) {
  AttachedHost host(options());
  ASSERT_TRUE(becomes(host, [](const api::Snapshot& s) { return s.brokers.size() == 3; }));
  for (const char* line : {"topic create t assignment=1:2 unclean.leader.election.enable=true", "freeze replica t-0 2", "produce t-0 count=5 acks=1"})
    core_.submit_line(line);
  ASSERT_TRUE(becomes(host, [](const api::Snapshot& s) { return s.topics.size() == 2 && s.topics[1]->partitions[0]->isr.size() == 1; }));
  core_.submit_line("kill broker 1");
  EXPECT_TRUE(tells(host, "t-0: leader 1 → 2, epoch 1, possibly an unclean election"));
}

TEST_F(AttachLive, ABrokerThatHasNotHeardTheNewestIsMarked) {
  AttachedHost host(options());
  ASSERT_TRUE(becomes(host, [](const api::Snapshot& s) { return s.brokers.size() == 3; }));
  const auto differs = [](const api::Snapshot& s) {
    const auto& all = s.topics[0]->partitions;
    return std::any_of(all.begin(), all.end(), [](const auto& p) { return !p->told_otherwise.empty() && p->told_otherwise[0].by == BrokerId{3}; });
  };
  core_.submit_line("delay controller->3 7s");
  // Something new again and again, of which it has not heard: on a busy machine one look may come too late.
  int looks = 0;
  ASSERT_TRUE(becomes(host, [&](const api::Snapshot& s) {
    if (looks++ % 2000 == 0) core_.submit_line(looks / 2000 % 2 == 0 ? "stop broker 1" : "start broker 1");
    return differs(s);
  }));
  core_.submit_line("delay controller->3 0");
  ASSERT_TRUE(becomes(host, [&](const api::Snapshot& s) { return !differs(s); })) << "and no longer once it has heard";
}

TEST_F(AttachLive, NothingChangesUntilItIsUnlockedByName) {
  AttachedHost host(options());
  ASSERT_TRUE(becomes(host, [](const api::Snapshot& s) { return !s.topics.empty(); }));
  EXPECT_THAT(ask(host, "topic create more partitions=2 replication=3").error.english(), HasSubstr("unlock test"));
  EXPECT_THAT(ask(host, "kill broker 1").error.english(), HasSubstr("only in a simulation"));
  EXPECT_THAT(ask(host, "unlock another").error.english(), HasSubstr("named test"));
  EXPECT_TRUE(ask(host, "unlock test").ok);
  EXPECT_EQ(ask(host, "topic create more partitions=2 replication=3 retention.ms=1000").output, "Created topic more.");
  EXPECT_THAT(ask(host, "topic create more").error.english(), HasSubstr("already exists"));
  EXPECT_EQ(ask(host, "topic create more if-not-exists").output, "");
  EXPECT_TRUE(ask(host, "set topic more min.insync.replicas=2").ok);
  EXPECT_TRUE(ask(host, "topic alter more partitions=3").ok);
  EXPECT_TRUE(ask(host, "reassign more-0 replicas=2,3").ok);
  ASSERT_TRUE(becomes(host, [](const api::Snapshot& s) { return s.topics.size() == 2 && s.topics[1]->partitions.size() == 3 && s.topics[1]->partitions[0]->replicas.size() == 2; }));
  EXPECT_THAT(ask(host, "events kind=command").output, HasSubstr("topic create more")) << "what was asked is in the journal";
  EXPECT_TRUE(ask(host, "delete-records orders-0 before=3").ok);
  ASSERT_TRUE(becomes(host, [](const api::Snapshot& s) { return s.topics[0]->partitions[0]->replicas[0].log_start.v == 3; }));
  EXPECT_FALSE(ask(host, "delete-records orders-0 before=999999999").ok);
  EXPECT_FALSE(ask(host, "delete-records orders-9").ok);
  EXPECT_THAT(ask(host, "reset-offsets nobody topic=orders").error.english(), HasSubstr("does not exist"));
  EXPECT_TRUE(ask(host, "topic delete more").ok);
  EXPECT_FALSE(ask(host, "topic delete more").ok);
  EXPECT_TRUE(ask(host, "lock").ok);
  EXPECT_THAT(ask(host, "topic delete orders").error.english(), HasSubstr("unlock test"));
  HostOptions looked_at = options();
  looked_at.read_only = true;
  AttachedHost only(looked_at);
  EXPECT_THAT(ask(only, "unlock test").error.english(), HasSubstr("--read-only"));
}

TEST_F(AttachLive, RecordsAreReadWithoutAGroup) {
  AttachedHost host(options());
  ASSERT_TRUE(becomes(host, [](const api::Snapshot& s) { return !s.topics.empty() && s.topics[0]->partitions[0]->replicas[0].hw.v > 5; }));
  api::RecordsWanted wanted;
  wanted.partition = host.latest()->topics[0]->partitions[0]->id;
  wanted.from = Offset{0};
  wanted.places = 5;
  host.look_at_records(wanted);
  ASSERT_TRUE(becomes(host, [](const api::Snapshot& s) { return s.records && s.records->records.size() == 5; }));
  const auto s = host.latest();
  EXPECT_EQ(s->records->records[0].cell.offset.v, 0);
  EXPECT_FALSE(s->records->records[0].cell.value.empty());
  const std::string value = s->records->records[3].cell.value;
  EXPECT_THAT(ask(host, "find " + value).output, HasSubstr(value));
  EXPECT_TRUE(s->groups.empty()) << "no group was joined";
  EXPECT_EQ(s->topics.size(), 1u) << "and no topic of groups made";
}

TEST_F(AttachLive, TheStateOpensAsASimulation) {
  AttachedHost host(options());
  ASSERT_TRUE(becomes(host, [](const api::Snapshot& s) { return !s.topics.empty() && s.topics[0]->partitions[0]->min_isr == 2; }));
  const std::string path = testing::TempDir() + "hw-copy.hw";
  const api::CommandId id = host.save_scenario(path);
  ASSERT_TRUE(eventually([&] {
    const auto results = host.take_results();
    return std::any_of(results.begin(), results.end(), [&](const api::CommandResult& r) { return r.id == id && r.ok; });
  }));
  std::ifstream file(path);
  std::vector<std::string> lines;
  for (std::string line; std::getline(file, line);) lines.push_back(line);
  scenario::Session copy = tests::session(lines);
  EXPECT_THAT(tests::run(copy, "describe orders"), HasSubstr("Leader: 2\tReplicas: 2,3,1\tIsr: 2,3,1"));
}

TEST(AttachSecure, ALoginOverTlsAsKafkasToolsTakeItAndItsPasswordIsWrittenNowhere) {
  server::CoreThread core(tests::session({"cluster ids=1,2 racks=a,b", "topic create orders assignment=1:2", "advance 1s"}), server::CoreThread::Options{});
  server::ListenOptions how;
  how.port = 0;
  server::SecureOptions wanted;
  wanted.tls = true;
  wanted.users = {"alice:sekret-word"};
  wanted.mechanisms = {"SCRAM-SHA-512"};
  Result<std::string> properties = server::secure(wanted, how);
  ASSERT_TRUE(properties.ok()) << properties.error().text;
  const std::string opened = core.listen(how).value(), folder = testing::TempDir() + "hw-attach-secure";
  std::filesystem::remove_all(folder);
  const std::string path = testing::TempDir() + "hw-client.properties";
  std::ofstream(path) << properties.value();
  ToolOptions tool;
  tool.bootstrap = opened.substr(opened.find('=') + 1);
  tool.config = path;
  tool.name = "secure";
  HostOptions options = host_options(tool).value();
  options.folder = folder;
  {
    AttachedHost host(options);
    // Each broker is logged in to by itself.
    ASSERT_TRUE(eventually([&] { return host.latest()->brokers.size() == 2 && host.latest()->topics[0]->partitions[0]->replicas[1].leo.v >= 0; })) << host.latest()->source->trouble;
    EXPECT_EQ(host.latest()->source->login, "alice with SCRAM-SHA-512 over TLS");
    EXPECT_TRUE(host.latest()->source->untold.empty()) << host.latest()->source->untold.front();
    const std::string copy = folder + "/copy.hw";
    host.save_scenario(copy);
    ASSERT_TRUE(eventually([&] { return std::filesystem::exists(copy) && std::filesystem::file_size(copy) > 0; }));
  }
  int files = 0;
  for (const auto& entry : std::filesystem::directory_iterator(folder)) {
    std::ifstream file(entry.path());
    const std::string text{std::istreambuf_iterator<char>(file), {}};
    EXPECT_EQ(text.find("sekret"), std::string::npos) << entry.path();
    ++files;
  }
  EXPECT_EQ(files, 2) << "the past, and the copy";
  std::ofstream(path) << properties.value().replace(properties.value().find("sekret"), 6, "wrong-");
  HostOptions wrong = host_options(tool).value();
  wrong.folder.clear();
  AttachedHost refused(wrong);
  ASSERT_TRUE(eventually([&] { return refused.latest()->source && !refused.latest()->source->trouble.empty(); }));
  EXPECT_THAT(refused.latest()->source->trouble.english(), HasSubstr("SASL authentication failed")) << "and the server does not say what was wrong with it";
}

TEST(Attach, WhoDoesNotAnswerIsAskedAgainAndSaysWhy) {
  ToolOptions tool;
  tool.bootstrap = "127.0.0.1:1";
  tool.keep = false;
  AttachedHost host(host_options(tool).value());
  ASSERT_TRUE(eventually([&] { return host.latest()->source && !host.latest()->source->trouble.empty(); }));
  EXPECT_THAT(host.latest()->source->trouble.english(), HasSubstr("127.0.0.1:1: "));
  EXPECT_TRUE(host.latest()->source->next_try.has_value());
  for (const char* odd : {"", "host", "a:1,,b:2"}) {
    tool.bootstrap = odd;
    EXPECT_FALSE(host_options(tool).ok()) << odd;
  }
  tool.bootstrap = "a:1";
  tool.map = "a:1";
  EXPECT_THAT(host_options(tool).error().text.english(), HasSubstr("--map"));
  tool.map.clear();
  tool.config = "/no/such/file";
  EXPECT_THAT(host_options(tool).error().text.english(), HasSubstr("/no/such/file"));
}

TEST_F(AttachLive, ARecordIsToldWhole) {
  AttachedHost host(options());
  ASSERT_TRUE(becomes(host, [](const api::Snapshot& s) { return !s.topics.empty() && s.topics[0]->partitions[0]->replicas[0].hw.v > 3; }));
  const api::CommandResult one = ask(host, "record orders-0 3");
  EXPECT_TRUE(one.ok) << one.error;
  EXPECT_THAT(one.output, testing::AllOf(HasSubstr("offset 3, leader epoch 0, timestamp 20"), HasSubstr("\nkey ("), HasSubstr("\n  0000  ")));
  EXPECT_EQ(ask(host, "record orders-0 99999999").error, "The requested offset is not within the range of offsets maintained by the server.");
  EXPECT_EQ(ask(host, "record nobody-0 1").error, "there is no partition nobody-0");
}

TEST_F(AttachLive, WhatIsOpenInTransactionsIsTold) {
  AttachedHost host(options());
  ASSERT_TRUE(becomes(host, [](const api::Snapshot& s) { return s.brokers.size() == 3; }));
  EXPECT_EQ(ask(host, "transactions").output, "");
  Result<remote::Client> any = remote::Client::connect(remote::read_addresses(bootstrap_).value());
  ASSERT_TRUE(any.ok());
  protocol::FindCoordinatorRequest whom;
  whom.key_type = 1;
  whom.coordinator_keys = {"payer"};
  remote::Address address;
  ASSERT_TRUE(eventually([&] {
    const auto found = any.value().ask<protocol::FindCoordinatorResponse>(whom).value();
    address = {found.coordinators.at(0).host, static_cast<std::uint16_t>(found.coordinators.at(0).port)};
    return found.coordinators.at(0).error_code == 0;
  }));
  Result<remote::Client> coordinator = remote::Client::connect({address});
  ASSERT_TRUE(coordinator.ok());
  protocol::InitProducerIdRequest init;
  init.transactional_id = "payer";
  init.transaction_timeout_ms = 60000;
  protocol::InitProducerIdResponse producer;
  ASSERT_TRUE(eventually([&] {
    producer = coordinator.value().ask<protocol::InitProducerIdResponse>(init).value();
    return producer.error_code == 0;
  }));
  EXPECT_THAT(ask(host, "transactions").output, testing::AllOf(HasSubstr("\npayer "), HasSubstr(" Empty ")));
  protocol::AddPartitionsToTxnRequest add;
  auto& one = add.transactions.emplace_back();
  one.transactional_id = "payer";
  one.producer_id = producer.producer_id;
  one.producer_epoch = producer.producer_epoch;
  auto& topic = one.topics.emplace_back();
  topic.name = "orders";
  topic.partitions = {1};
  ASSERT_TRUE(coordinator.value().ask<protocol::AddPartitionsToTxnResponse>(add).ok());
  ASSERT_TRUE(eventually([&] { return ask(host, "transactions").output.find(" Ongoing ") != std::string::npos; }));
  EXPECT_THAT(ask(host, "transactions").output, HasSubstr(" s     orders-1"));
}

TEST_F(AttachLive, WhereAnOpenTransactionBeginsIsSeen) {
  AttachedHost host(options());
  core_.submit_line("topic create paid partitions=1 replication=3");
  core_.submit_line("producer start shop topic=paid rate=50/s transactional.id=shop commit.every.ms=0");
  const auto paid = [](const api::Snapshot& s) -> const api::PartitionView* {
    for (const auto& t : s.topics)
      if (t->name == "paid") return t->partitions[0].get();
    return nullptr;
  };
  ASSERT_TRUE(becomes(host, [&](const api::Snapshot& s) { return paid(s) != nullptr && paid(s)->last_stable.v == 0 && paid(s)->replicas[0].leo.v > 0; }));
  core_.submit_line("producer stop shop");
  ASSERT_TRUE(becomes(host, [&](const api::Snapshot& s) { return paid(s)->last_stable.v == -1; })) << "it was given up, and nothing is open";
}

TEST_F(AttachLive, BrokerConfigsComeFromTheCluster) {
  AttachedHost host(options());
  ASSERT_TRUE(eventually([&] { return !host.latest()->brokers.empty(); }));
  ASSERT_TRUE(ask(host, "unlock test").ok);
  ASSERT_TRUE(ask(host, "set broker 2 log.retention.ms=5000").ok);
  EXPECT_THAT(ask(host, "configs broker 2").output, HasSubstr("broker 2 are:\n  log.retention.ms=5000 "));
  EXPECT_THAT(ask(host, "configs broker").output, HasSubstr("broker 1 are:\nDynamic configs for broker 2"));
  EXPECT_FALSE(ask(host, "configs broker 9").ok);
}

TEST_F(AttachLive, WhatIfKnowsTheQuorumAndTheBrokersUncleanDefault) {
  server::CoreThread cluster(tests::session({"cluster ids=1,2,3 racks=a,a,b combined=3 unclean.leader.election.enable=true", "topic create u assignment=3:2 state=3/3",
                                             "freeze replica u-0 2", "advance 2s"}),
                             server::CoreThread::Options{});
  bootstrap_ = cluster.listen({.port = 0}).value();
  std::istringstream in;
  std::ostringstream report;
  EXPECT_EQ(importer::run_tool({.from = bootstrap_, .lose = {"rack=b", "rack=a"}}, in, report, report), 1);
  EXPECT_THAT(report.str(), testing::ContainsRegex("possible data loss. +1 +u-0.*Controller quorum lost"));

  AttachedHost host(options());
  ASSERT_TRUE(eventually([&] { return host.latest()->what_if != nullptr; }));
  EXPECT_THAT(ask(host, "what-if rack a").output, HasSubstr("the controller quorum would be lost"));
  EXPECT_THAT(ask(host, "what-if broker 3").output, HasSubstr("possible data loss in u-0"));
  cluster.submit_line("kill broker 2,3");
  ASSERT_TRUE(eventually([&] { return host.latest()->what_if == nullptr; }));
  EXPECT_THAT(ask(host, "what-if broker 1").error.english(), HasSubstr("controllers are unreachable"));
}

}  // namespace attach_live_test
}  // namespace hw::attach
