// What a long run keeps of real clients' records: as much as they may take.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/cluster/world/views.h"
#include "core/protocol/batch_build.h"
#include "core/protocol/generated/data.h"
#include "tests/unit/wire_run.h"

namespace hw::test {
namespace client_room_test {

using namespace protocol;

TEST(ClientRoom, TheOldestRecordsOfRealClientsGoWhereTheyTakeTooMuch) {
  WireRun run("cluster ids=1,2,3 highwater.log.max.bytes=3000000");
  for (const char* topic : {"a", "b"}) run.run(std::string("topic create ") + topic + " assignment=1:2:3");
  run.advance(secs(1));
  const std::int32_t client = run.connect(1);
  const std::string value(100000, 'x');
  for (int i = 0; i < 60; ++i) {
    NewRecord record;
    record.timestamp_ms = wall_ms(run.world());
    record.value = value;
    ProduceRequest request;
    request.acks = -1;
    request.timeout_ms = 10000;
    request.topic_data.push_back({i % 2 == 0 ? "a" : "b", {}, {{0, Records{Slice::copy(build_batch({}, {&record, 1}))}, {}}}, {}});
    ASSERT_EQ(run.ask<ProduceResponse>(client, request, 9).responses.at(0).partition_responses.at(0).error_code, 0) << i;
    run.advance(secs(1));
  }
  std::int64_t bytes = 0;
  for (const Slot slot : {Slot{0}, Slot{1}})
    for (const Broker& b : run.world().brokers) {
      const PartitionLog& log = b.replica(slot)->log;
      EXPECT_EQ(log.end(), Offset{30});
      EXPECT_GT(log.start(), Offset{10}) << "of both topics the oldest, on every broker";
      if (b.id == BrokerId{1}) log.for_each_from(log.start(), [&](const LogEntry& e) { bytes += e.batch->size_bytes; });
    }
  EXPECT_LE(bytes, 3000000);
  EXPECT_GT(bytes, 2000000);
  std::vector<std::string> said;
  for (const auto& e : run.world().events)
    if (e->kind == EventKind::topic_changed) said.push_back(render(e->because, e->args));
  EXPECT_THAT(said, testing::Contains(testing::HasSubstr("and the limit is 2 MiB (highwater.log.max.bytes)")));
  const LedgerSums sums = run.world().ledger.sums(run.world().producers.back().index);
  EXPECT_EQ(sums.acked, 60);
  EXPECT_EQ(sums.acked_then_lost, 0) << "deleted in good order";
}

}  // namespace client_room_test
}  // namespace hw::test
