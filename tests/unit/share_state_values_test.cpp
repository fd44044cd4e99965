// A client's WriteShareGroupState can carry values that no leader would write. Kafka's responses to them are recorded in
// tests/data/recorded-rules/answers-4.4. Here the invariants are checked after every event as well.
#include <gmock/gmock.h>

#include <algorithm>
#include <cstdint>

#include "core/cluster/shares/shares.h"
#include "core/console/describe/describe.h"
#include "core/protocol/generated/share_state.h"
#include "tests/unit/wire_run.h"

namespace hw::test::share_state_values_test {

using protocol::WriteShareGroupStateRequest;
using protocol::WriteShareGroupStateResponse;

/// One broker with four records, and a share group that has an initialized share partition but no member.
class IdleShareGroup : public WireRun {
 public:
  IdleShareGroup()
      : WireRun(
            "cluster ids=1 offsets.topic.replication.factor=1 share.coordinator.state.topic.replication.factor=1 "
            "share.coordinator.state.topic.min.isr=1") {
    run("topic create jobs assignment=1");
    run("consumer start first group=work topic=jobs share=true");
    advance(secs(10));
    run("consumer stop first");
    advance(secs(2));
    run("produce jobs-0 count=4 acks=all");
    advance(secs(1));
  }

  ErrorCode write(std::int64_t first, std::int64_t last, int state) {
    WriteShareGroupStateRequest request;
    request.group_id = "work";
    auto& topic = request.topics.emplace_back();
    topic.topic_id = protocol::Uuid::parse(world().meta.find("jobs")->id).value();
    auto& partition = topic.partitions.emplace_back();
    partition.state_epoch = 100;
    partition.state_batches.push_back({first, last, static_cast<std::int8_t>(state), 1, {}});
    return static_cast<ErrorCode>(ask<WriteShareGroupStateResponse>(connect(1), request).results.at(0).partitions.at(0).error_code);
  }

  std::int64_t accepted_by_a_new_member() {
    run("consumer start second group=work topic=jobs share=true");
    advance(secs(40));
    return world().consumers.back().reading.accepted;
  }
};

TEST(ShareStateValues, OnlyAvailableRecordsAreDelivered) {
  for (const int state : {0, 1, 2, 3, 4}) {
    IdleShareGroup group;
    ASSERT_EQ(group.write(1, 2, state), ErrorCode::NONE);
    EXPECT_EQ(group.accepted_by_a_new_member(), state == 0 ? 4 : 2) << "delivery state " << state;
  }
}

TEST(ShareStateValues, AnUndefinedStateIsStoredAndStopsDelivery) {
  for (const int state : {5, 127, -1}) {
    IdleShareGroup group;
    ASSERT_EQ(group.write(1, 2, state), ErrorCode::NONE);
    EXPECT_EQ(group.accepted_by_a_new_member(), 0) << "delivery state " << state;
  }
}

TEST(ShareStateValues, AnInvalidOffsetRangeChangesNothing) {
  IdleShareGroup group;
  ASSERT_EQ(group.write(1, 2, 2), ErrorCode::NONE);
  EXPECT_EQ(group.write(3, 0, 0), ErrorCode::UNKNOWN_SERVER_ERROR);
  EXPECT_EQ(group.write(0, INT64_MAX, 0), ErrorCode::UNKNOWN_SERVER_ERROR);
  EXPECT_EQ(group.accepted_by_a_new_member(), 2);
}

TEST(ShareStateValues, APacketShowsAnUndefinedStateAsAQuestionMark) {
  WireRun run;
  share::Told response;
  for (const int state : {4, 5, 127, -128}) {
    response.kept.batches.push_back({Offset{state}, Offset{state}, static_cast<share::RecordState>(state), 1});
  }
  const MessageId id = send(run.world(), node(BrokerId{1}), node(BrokerId{2}), 1, true, response);
  const std::string text = scenario::show_packet(run.world(), id).value();
  for (const char* line : {"4-4: archived,", "5-5: ?,", "127-127: ?,", "-128--128: ?,"})
    EXPECT_THAT(text, testing::HasSubstr(line));
}

}  // namespace hw::test::share_state_values_test
