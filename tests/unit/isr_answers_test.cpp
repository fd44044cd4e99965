// What brokers do where the controller's answer is lost. Of a leader's ISR: recorded-rules/isr-answer-lost.txt.
#include <gtest/gtest.h>

#include "clients_run.h"
#include "core/cluster/replica/replica.h"

namespace hw {
namespace isr_answers_test {

// Broker 1 has asked for the ISR 1,2 and been granted it, but hears nothing of the controller; broker 2 does not fetch any more.
class Asked : public test::Lab {
 public:
  explicit Asked(const std::string& preset) : Lab("cluster ids=1,2 seed=1 replica.lag.time.max.ms=2000 preset=" + preset) {
    for (const char* line : {"topic create t assignment=1:2", "freeze replica t-0 2", "produce t-0 count=2 acks=1", "advance 8s",
                             preset == "4.1" ? "cut controller->1" : "cut zookeeper->1", "thaw replica t-0 2", "advance 1s", "freeze replica t-0 2", "advance 1s"})
      say(line);
    EXPECT_TRUE(leader().pending_isr.has_value());
    EXPECT_EQ(join(world().meta.partition(Slot{0}).now().isr), "1,2");
  }
  const Replica& leader() { return *world().broker(BrokerId{1})->replica(Slot{0}); }
  std::int64_t request() { return leader().pending_isr ? leader().pending_isr->corr : 0; }

  std::string after(ErrorCode error) {
    const std::int64_t first = request();
    msg::Message message;
    message.corr = first;
    msg::AlterPartitionAnswer answer;
    answer.tp = leader().tp;
    answer.error = error;
    replica::on_alter_answer(world(), *world().broker(BrokerId{1}), message, answer);
    if (!leader().pending_isr) return "forgotten";
    wait(secs(1));
    if (!leader().pending_isr) return "settled by something else";
    return request() > first ? "asked again" : "waits";
  }
};

TEST(IsrAnswers, EachErrorHasItsOwnEnd) {
  const auto after = [](ErrorCode error) { return Asked("4.1").after(error); };
  for (ErrorCode error : {ErrorCode::INELIGIBLE_REPLICA, ErrorCode::OPERATION_NOT_ATTEMPTED}) EXPECT_EQ(after(error), "forgotten") << error_name(error);
  for (ErrorCode error : {ErrorCode::UNKNOWN_TOPIC_OR_PARTITION, ErrorCode::UNKNOWN_TOPIC_ID, ErrorCode::FENCED_LEADER_EPOCH,
                          ErrorCode::INVALID_UPDATE_VERSION, ErrorCode::INVALID_REQUEST, ErrorCode::NEW_LEADER_ELECTED})
    EXPECT_EQ(after(error), "waits") << error_name(error);
  for (ErrorCode error : {ErrorCode::STALE_BROKER_EPOCH, ErrorCode::NOT_CONTROLLER, ErrorCode::UNKNOWN_SERVER_ERROR})
    EXPECT_EQ(after(error), "asked again") << error_name(error);
}

TEST(IsrAnswers, BeforeKRaftARefusedWriteIsForgotten) {
  EXPECT_EQ(Asked("0.11").after(ErrorCode::INVALID_UPDATE_VERSION), "forgotten");
}

TEST(IsrAnswers, MetadataSettlesWhatWasNotAnswered) {
  Asked lab("4.1");
  const std::int64_t first = lab.request();
  lab.say("produce t-0 count=1 acks=1");
  lab.wait(secs(60));
  EXPECT_GT(lab.request(), first) << "controller.socket.timeout.ms is over";
  EXPECT_EQ(lab.leader().log.high_watermark(), Offset{2});
  lab.say("thaw replica t-0 2");
  lab.say("heal");
  lab.wait(secs(1));
  EXPECT_FALSE(lab.leader().pending_isr.has_value());
  EXPECT_EQ(join(lab.leader().isr), "1,2");
  EXPECT_EQ(lab.leader().log.high_watermark(), Offset{3});
}

// Its request is refused for what it did not know of; what it then hears of has the ISR that it has.
TEST(IsrAnswers, AreAskedForAgainWhereThePartitionHasChanged) {
  test::Lab lab("cluster ids=1,2,3 seed=1 replica.lag.time.max.ms=2000");
  for (const char* line : {"topic create t assignment=1:2", "freeze replica t-0 2", "produce t-0 count=2 acks=1", "advance 5s", "cut 1->controller",
                           "thaw replica t-0 2", "advance 1s", "reassign t-0 replicas=1,2,3", "advance 1s", "heal", "advance 2s"})
    lab.say(line);
  EXPECT_EQ(lab.world().meta.partition(Slot{0}).now().isr.size(), 3u);
}

TEST(LostAnswers, WhoRegistersAgainHasBeenRegistered) {
  test::Lab lab("cluster ids=1,2 seed=1");
  lab.say("kill broker 2");
  lab.say("advance 10s");
  const int before = lab.events(EventKind::broker_registered);
  for (const char* line : {"cut controller->2", "start broker 2", "advance 30s"}) lab.say(line);
  const BrokerEpoch given = lab.world().meta.broker(BrokerId{2})->epoch;
  for (const char* line : {"heal", "advance 5s"}) lab.say(line);
  EXPECT_EQ(lab.events(EventKind::broker_registered), before + 1);
  EXPECT_EQ(lab.world().broker(BrokerId{2})->epoch, given);
  EXPECT_EQ(lab.world().broker(BrokerId{2})->state, ProcessState::running);
}

}  // namespace isr_answers_test
}  // namespace hw
