// Injected errors reach every API, and no error code breaks a simulated client. tests/scenarios/inject-*.hw cover the rules.
#include <gmock/gmock.h>

#include "core/base/checks_throw.h"
#include "core/console/lines/parse_line.h"
#include "core/language/command_text.h"
#include "core/protocol/error_response.h"
#include "core/protocol/generated/offsets.h"
#include "core/scenario/session/session.h"
#include "lines.h"

namespace hw {
namespace injection_test {

using ::testing::HasSubstr;

TEST(Injection, CommandsReadBackAsTheyAreWritten) {
  for (const std::string line :
       {"inject Produce error=NOT_LEADER_OR_FOLLOWER topic=t partition=1 client=app broker=2 count=3 when=after",
        "inject Heartbeat delay=500ms group=g rate=10%", "inject Fetch disconnect", "uninject 3", "uninject all",
        "delay app->1 500ms", "loss 2->a->b 10%", "cut app->1", "heal 1->app", "wait injection 1 hits=3",
        "wait group g members=2 timeout=5s", "wait leader t-0 not=1", "wait offset t-0 7 group=g", "disk-size broker 1 10MB",
        "bandwidth broker 1 100000"}) {
    EXPECT_EQ(scenario::format_command(tests::command(line)), line);
  }
}

TEST(Injection, ARuleThatIsUnclearIsRejected) {
  for (const auto& [line, reason] : std::map<std::string, std::string>{{"inject Prodcue disconnect", "did you mean 'Produce'"},
                                                                       {"inject Produce", "exactly one of"},
                                                                       {"inject Produce disconnect delay=1s", "exactly one of"},
                                                                       {"inject Produce error=NOT_LEADER", "unknown error"},
                                                                       {"inject Produce error=NONE", "not an error"},
                                                                       {"inject Produce disconnect count=1 rate=5%", "not both"},
                                                                       {"inject Produce disconnect partition=1", "needs topic="},
                                                                       {"cut controler->1", "not a link endpoint"},
                                                                       {"cut app->other", "must be a broker id"},
                                                                       {"wait group g hits=2", "unknown option"}}) {
    const auto parsed = scenario::parse_line(line);
    ASSERT_FALSE(parsed.ok()) << line;
    EXPECT_THAT(parsed.error().text.english(), HasSubstr(reason));
  }
}

TEST(Injection, AResponseNamesEachPartitionOfItsRequest) {
  using protocol::ApiKey;
  protocol::OffsetCommitRequest request;
  for (const char* name : {"a", "b"}) {
    auto& topic = request.topics.emplace_back();
    topic.name = name;
    topic.partitions.emplace_back().partition_index = 4;
  }
  const auto empty = protocol::empty_response(ApiKey::offset_commit, 8, &request);
  const auto failed = protocol::with_error(ApiKey::offset_commit, 8, empty.get(), {ErrorCode::NOT_COORDINATOR, "", {{"b", {}, 4}}});
  const auto& topics = static_cast<const protocol::OffsetCommitResponse*>(failed.get())->topics;
  ASSERT_EQ(topics.size(), 2U);
  EXPECT_EQ(topics[0].partitions.at(0).error_code, 0);
  EXPECT_EQ(topics[1].name, "b");
  EXPECT_EQ(topics[1].partitions.at(0).partition_index, 4);
  EXPECT_EQ(topics[1].partitions.at(0).error_code, static_cast<std::int16_t>(ErrorCode::NOT_COORDINATOR));
}

/// The clients of a new cluster get `error` twice from each of their APIs.
void run_with_error(std::string_view error, const char* when) {
  scenario::Session session;
  session.check_after_every_event(true);
  const auto run = [&](const std::string& line) { ASSERT_TRUE(session.execute(tests::command(line)).ok) << line; };
  run("cluster brokers=1 offsets.topic.num.partitions=1 offsets.topic.replication.factor=1 group.initial.rebalance.delay.ms=0");
  run("topic create t");
  int client = 0;
  for (const char* api : {"Produce", "InitProducerId", "Metadata"}) {
    run(fmt::format("inject {} error={} client=p{} count=2 when={}", api, error, ++client, when));
    run(fmt::format("producer start p{} topic=t rate=2/s", client));
  }
  for (const char* api : {"Fetch", "Metadata", "ListOffsets", "FindCoordinator", "JoinGroup", "SyncGroup", "Heartbeat",
                          "OffsetFetch", "OffsetCommit"}) {
    run(fmt::format("inject {} error={} client=c{} count=2 when={}", api, error, ++client, when));
    run(fmt::format("consumer start c{0} group=g{0} topic=t heartbeat.interval.ms=500 auto.commit.interval.ms=500", client));
  }
  run("advance 3s");
  for (const InjectionRule& rule : session.cluster().world().injections.rules) EXPECT_GT(rule.hits, 0) << rule.command.api;
}

TEST(Injection, NoErrorCodeBreaksASimulatedClient) {
  const ChecksThrow throwing;
  for (std::int16_t code = -1; code < 140; ++code) {
    const std::string_view name = error_name(static_cast<ErrorCode>(code));
    if (code == 0 || !error_by_name(name)) continue;
    SCOPED_TRACE(name);
    EXPECT_NO_THROW(run_with_error(name, "before"));
    EXPECT_NO_THROW(run_with_error(name, "after"));
  }
}

}  // namespace injection_test
}  // namespace hw
