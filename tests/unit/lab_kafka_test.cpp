// Real brokers of Apache Kafka, broken and brought back. HIGHWATER_KAFKA names the folder of a release or of its jars; without it these are skipped.
#include <gmock/gmock.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <thread>

#include "core/attach/tool.h"
#include "core/lab/host.h"

namespace hw::lab {
namespace lab_kafka_test {

using api::BrokerState;
using ::testing::HasSubstr;
using ::testing::UnorderedElementsAre;

constexpr BrokerId kOne{1}, kTwo{2}, kThree{3};

class LabKafka : public testing::Test {
 protected:
  static void SetUpTestSuite() {
    const char* kafka = std::getenv("HIGHWATER_KAFKA");
    if (kafka == nullptr) return;
    ClusterOptions options;
    options.kafka = kafka;
    options.port = 0;
    // Shorter than Kafka's own, for a test.
    options.settings = {{"replica.lag.time.max.ms", "4000"}, {"broker.session.timeout.ms", "4000"}, {"broker.heartbeat.interval.ms", "500"}, {"offsets.topic.num.partitions", "1"}};
    options.login = "alice:wonder=land";
    Result<std::unique_ptr<LabCluster>> cluster = LabCluster::start(std::move(options));
    ASSERT_TRUE(cluster.ok()) << cluster.error().text;
    login_file_ = cluster.value()->login_file();
    host_ = new attach::AttachedHost(host_options(std::move(cluster.value())));
    told("topic create orders partitions=3 replication=3 min.insync.replicas=2");
    told("producer start load topic=orders rate=60/s");
  }
  static void TearDownTestSuite() {
    delete host_;
    host_ = nullptr;
  }
  void SetUp() override {
    if (std::getenv("HIGHWATER_KAFKA") == nullptr) GTEST_SKIP() << "HIGHWATER_KAFKA names no folder with Apache Kafka";
    ASSERT_NE(host_, nullptr);
    told("bring-back");
    until([](const api::Snapshot& s) { return s.can_bring_back == api::WhyNot::nothing_to_do && in_sync(s, kOne) == 3 && in_sync(s, kTwo) == 3 && in_sync(s, kThree) == 3; });
    // Each leads one again.
    told("elect preferred orders");
    until([](const api::Snapshot& s) { return std::all_of(s.brokers.begin(), s.brokers.end(), [](const auto& b) { return b->leads >= 1; }); });
  }

  static api::CommandResult ask(const std::string& line) {
    const api::CommandId id = host_->submit_line(line);
    for (;; std::this_thread::sleep_for(std::chrono::milliseconds(5)))
      for (const api::CommandResult& r : host_->take_results())
        if (r.id == id) {
          last_ = r.moment.at;
          return r;
        }
  }
  static std::string told(const std::string& line) {
    const api::CommandResult r = ask(line);
    EXPECT_TRUE(r.ok) << line << ": " << r.error;
    return r.output;
  }
  template <class F>
  static void until(F condition) {
    const auto limit = std::chrono::steady_clock::now() + std::chrono::minutes(3);
    for (;; std::this_thread::sleep_for(std::chrono::milliseconds(20))) {
      const auto s = host_->latest();
      if (!s->brokers.empty() && s->now > last_ && condition(*s)) return;  // the first may be older than the command before
      if (std::chrono::steady_clock::now() < limit) continue;
      FAIL() << "it did not come to that:\n" << told("describe orders") << '\n' << told("brokers") << '\n' << told("events");
    }
  }
  static BrokerState state(const api::Snapshot& s, BrokerId id) {
    for (const auto& b : s.brokers)
      if (b->id == id) return b->state;
    return BrokerState::gone;
  }
  /// Partitions of the topic that have this broker in their ISR.
  static int in_sync(const api::Snapshot& s, BrokerId id) {
    int out = 0;
    for (const auto& t : s.topics)
      if (t->name == "orders")
        for (const auto& p : t->partitions) out += static_cast<int>(std::count(p->isr.begin(), p->isr.end(), id));
    return out;
  }

  static inline attach::AttachedHost* host_ = nullptr;
  static inline std::string login_file_;
  static inline Time last_;
};

TEST_F(LabKafka, StoppedKilledPaused) {
  EXPECT_EQ(host_->latest()->source->kind, api::EngineKind::lab);
  told("stop broker 1");
  until([](const api::Snapshot& s) { return state(s, kOne) == BrokerState::stopped && in_sync(s, kOne) == 0; });
  EXPECT_THAT(ask("pause broker 1").error.english(), HasSubstr("is not running"));
  told("start broker 1");
  until([](const api::Snapshot& s) { return state(s, kOne) == BrokerState::running && in_sync(s, kOne) == 3; });

  told("kill broker 2");
  until([](const api::Snapshot& s) { return state(s, kTwo) == BrokerState::killed && in_sync(s, kTwo) == 0; });
  told("pause broker 3");
  EXPECT_THAT(ask("stop broker 3").error.english(), HasSubstr("is paused and cannot handle SIGTERM"));
  until([](const api::Snapshot& s) { return state(s, kThree) == BrokerState::paused && in_sync(s, kThree) == 0; });
}

TEST_F(LabKafka, AFollowerWhoseFetchesAreLateLeavesTheIsr) {
  told("lag broker 2 20s");
  until([](const api::Snapshot& s) { return in_sync(s, kTwo) < 3; });  // it stays in those that it leads itself
  EXPECT_EQ(state(*host_->latest(), kTwo), BrokerState::running);
  told("lag broker 2 0");
  until([](const api::Snapshot& s) { return in_sync(s, kTwo) == 3; });
}

TEST_F(LabKafka, BrokersThatAreCutFromEachOtherOrFromTheirController) {
  told("cut 1<->2");
  until([](const api::Snapshot& s) { return in_sync(s, kOne) < 3 && in_sync(s, kTwo) < 3 && in_sync(s, kThree) == 3; });
  EXPECT_EQ(host_->latest()->links.size(), 2u);
  told("heal");
  until([](const api::Snapshot& s) { return in_sync(s, kOne) == 3 && in_sync(s, kTwo) == 3; });

  told("cut 3->controller");
  until([](const api::Snapshot& s) { return in_sync(s, kThree) == 0; });
  EXPECT_EQ(state(*host_->latest(), kThree), BrokerState::running);
  told("heal 3->controller");
  until([](const api::Snapshot& s) { return in_sync(s, kThree) == 3; });
}

TEST_F(LabKafka, ABrokerThatIsCutOffTellsOfALeaderThatIsNone) {
  const auto told_by_three = [](const api::Snapshot& s) {
    std::size_t out = 0;
    for (const auto& t : s.topics)
      for (const auto& p : t->partitions)
        out += static_cast<std::size_t>(std::count_if(p->told_otherwise.begin(), p->told_otherwise.end(), [](const auto& o) { return o.by == kThree && o.leader == kOne; }));
    return out;
  };
  told("cut 3->controller");
  told("kill broker 1");
  until([&](const api::Snapshot& s) { return state(s, kOne) == BrokerState::killed && told_by_three(s) > 0; });
  told("heal 3->controller");
  until([&](const api::Snapshot& s) { return told_by_three(s) == 0; });
}

TEST_F(LabKafka, SeenByALoginOverTls) {
  attach::ToolOptions tool;
  tool.config = login_file_;
  tool.keep = false;
  Result<attach::HostOptions> options = attach::host_options(tool);
  ASSERT_TRUE(options.ok()) << options.error().text;
  attach::AttachedHost other(std::move(options.value()));
  const auto becomes = [](attach::AttachedHost& host, const auto& so) {
    for (int i = 0; i < 12000; ++i, std::this_thread::sleep_for(std::chrono::milliseconds(5)))
      if (so(*host.latest())) return true;
    return false;
  };
  EXPECT_TRUE(becomes(other, [](const api::Snapshot& s) { return s.brokers.size() == 3 && !s.topics.empty() && s.topics[0]->partitions[0]->replicas[0].leo.v >= 0; }));
  EXPECT_EQ(other.latest()->source->trouble.english(), "");

  std::ifstream file(login_file_);
  std::string text{std::istreambuf_iterator<char>(file), {}};
  text.replace(text.find("wonder"), 6, "blunder");
  const std::string wrong = testing::TempDir() + "lab-wrong.properties";
  std::ofstream(wrong) << text;
  tool.config = wrong;
  attach::AttachedHost refused(attach::host_options(tool).value());
  EXPECT_TRUE(becomes(refused, [](const api::Snapshot& s) { return s.source && s.source->trouble.english().find("invalid credentials with SASL mechanism SCRAM-SHA-256") != std::string::npos; }))
      << refused.latest()->source->trouble;
  std::filesystem::remove(wrong);
}

TEST_F(LabKafka, TheLedgerSaysWhatALeaderTookWithIt) {
  told("topic create soon partitions=1 replication=3");
  told("producer start hasty topic=soon rate=50/s acks=1");
  told("producer start calm topic=soon rate=50/s acks=all");
  const auto ledger = [](const api::Snapshot& s, const std::string& name) {
    for (const auto& p : s.producers)
      if (p.name == name) return p.ledger;
    return api::LedgerView{};
  };
  until([&](const api::Snapshot& s) { return ledger(s, "hasty").acked > 50 && ledger(s, "calm").acked > 50; });
  told("lag broker 1 1m");
  told("lag broker 2 1m");
  told("lag broker 3 1m");
  const std::int64_t before = ledger(*host_->latest(), "hasty").acked;
  until([&](const api::Snapshot& s) { return ledger(s, "hasty").acked > before + 20; });
  told("kill leader soon-0");
  for (const char* line : {"lag broker 1 0", "lag broker 2 0", "lag broker 3 0"}) told(line);
  until([&](const api::Snapshot& s) { return ledger(s, "hasty").acked_then_lost > 0; });
  told("producer stop hasty");
  told("producer stop calm");
  EXPECT_THAT(told("ledger hasty"), HasSubstr("acknowledged by broker "));
  EXPECT_THAT(told("ledger calm"), HasSubstr("acknowledged and then lost 0"));
}

TEST_F(LabKafka, WhatIsAskedComesFromNowAndWhatCannotBeIsRefusedWithItsReason) {
  told("topic create few partitions=1 replication=3");
  EXPECT_EQ(told("produce few-0 count=7 acks=all"), "acknowledged 7, failed 0");
  EXPECT_EQ(told("offsets few"), "few:0:7");
  EXPECT_THAT(ask("produce few-0 max.request.size=10").error.english(), HasSubstr("does not support this setting"));
  EXPECT_THAT(ask("freeze replica few-0 1").error.english(), HasSubstr("all partitions between two real brokers share one connection"));
  EXPECT_THAT(ask("consumer start s group=g topic=few share=true").error.english(), HasSubstr("do not support share"));
  EXPECT_THAT(ask("step 3").error.english(), HasSubstr("real brokers run in real time"));
  EXPECT_THAT(ask("kill broker 9").error.english(), HasSubstr("there is no broker 9"));
}

}  // namespace lab_kafka_test
}  // namespace hw::lab
