// What a real client asked and was told can be read afterwards; what stands in records can be looked for; and whom one click stops is told first.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/explain/below_min_isr.h"
#include "core/analysis/find.h"
#include "core/protocol/generated/cluster.h"
#include "core/protocol/generated/data.h"
#include "core/console/describe/describe.h"
#include "lines.h"
#include "tests/unit/wire_run.h"

namespace hw::test {
namespace transcript_test {

using namespace protocol;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

MetadataRequest metadata_of(const std::string& topic) {
  MetadataRequest out;
  out.topics.emplace().push_back({{}, topic, {}});
  out.allow_auto_topic_creation = false;
  return out;
}

TEST(Transcript, EachRequestWithItsAnswer) {
  WireRun run;
  run.run("topic create t assignment=1:2:3");
  run.advance(secs(1));
  const std::int32_t c = run.connect(1);
  run.ask<ApiVersionsResponse>(c, ApiVersionsRequest{}, 0);
  run.ask<MetadataResponse>(c, metadata_of("t"), 5);
  run.ask<MetadataResponse>(c, metadata_of("nobody"), 5);
  ASSERT_EQ(run.world().transcripts.size(), 1u);
  const auto& [name, transcript] = *run.world().transcripts.begin();
  std::vector<std::int16_t> errors;
  for (const Exchange& e : transcript->last) {
    EXPECT_EQ(e.end, Exchange::End::answered);
    EXPECT_EQ(e.broker, BrokerId{1});
    EXPECT_GE(e.told, e.asked);
    errors.push_back(e.error);
  }
  EXPECT_THAT(errors, ElementsAre(0, 0, static_cast<std::int16_t>(ErrorCode::UNKNOWN_TOPIC_OR_PARTITION)));
  const auto told = scenario::show_transcript(run.world(), name);
  ASSERT_TRUE(told.ok());
  EXPECT_THAT(told.value(), HasSubstr("Metadata v5"));
  EXPECT_THAT(told.value(), HasSubstr("UNKNOWN_TOPIC_OR_PARTITION"));
  EXPECT_FALSE(scenario::show_transcript(run.world(), "somebody else").ok());
}

TEST(Transcript, OnlyTheLastAreKept) {
  WireRun run;
  const std::int32_t c = run.connect(1);
  for (std::size_t i = 0; i < Transcript::kExchangesMax + 5; ++i) run.ask<ApiVersionsResponse>(c, ApiVersionsRequest{}, 0);
  const Transcript& transcript = *run.world().transcripts.begin()->second;
  EXPECT_EQ(transcript.last.size(), Transcript::kExchangesMax);
  EXPECT_EQ(transcript.forgotten, 5);
}

TEST(FindRecords, ByKeyAndValueNewestFirst) {
  const scenario::Session session = tests::session({"cluster brokers=3", "topic create t partitions=2", "produce t-0 count=2 key=fixed:Alice",
                                                    "produce t-1 count=1 key=fixed:bob", "produce t-1 count=1 key=fixed:alice"});
  std::vector<std::string> found;
  for (const api::FoundRecord& r : history::find_records(session.cluster().world(), "alice")) found.push_back(r.name + ' ' + std::to_string(r.offset.v));
  EXPECT_THAT(found, ElementsAre("t-1 1", "t-0 1", "t-0 0"));
  EXPECT_THAT(history::find_records(session.cluster().world(), "carol"), IsEmpty());
  EXPECT_EQ(history::find_records(session.cluster().world(), "2026-01-01 00:00").size(), 4u) << "by their time";
  EXPECT_THAT(history::find_records(session.cluster().world(), "14:05"), IsEmpty());
  EXPECT_THAT(history::find_records(session.cluster().world(), ""), IsEmpty());
}

TEST(BelowMinIsr, CountsWhoLivesAndNeverTakesTheLast) {
  const auto stopped = [](std::vector<std::int32_t> isr, std::int32_t leader, std::int32_t min_isr, std::vector<std::int32_t> dead) {
    std::vector<BrokerId> members;
    for (const std::int32_t id : isr) members.emplace_back(id);
    std::vector<std::int32_t> out;
    for (const BrokerId id : api::stopped_for_min_isr(members, BrokerId{leader}, min_isr, [&](BrokerId b) { return std::find(dead.begin(), dead.end(), b.v) == dead.end(); }))
      out.push_back(id.v);
    return out;
  };
  EXPECT_THAT(stopped({0, 1, 2}, 0, 2, {}), ElementsAre(2, 1));
  EXPECT_THAT(stopped({0, 1, 2}, 0, 3, {}), ElementsAre(2));
  EXPECT_THAT(stopped({0, 1, 2}, 2, 2, {}), ElementsAre(1, 0));
  // One is dead, and the controller has not noticed.
  EXPECT_THAT(stopped({0, 1, 2}, 0, 2, {2}), ElementsAre(1));
  EXPECT_THAT(stopped({0, 1, 2}, 0, 2, {0}), ElementsAre(2)) << "the last that lives stays, also where the leader is dead";
  EXPECT_THAT(stopped({0, 1, 2}, 0, 2, {1, 2}), IsEmpty());
}

}  // namespace transcript_test
}  // namespace hw::test
