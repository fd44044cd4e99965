// An attached cluster asks its Hands before it sends a change, and its history keeps which topic settings are still unknown.
#include <gmock/gmock.h>

#include <chrono>
#include <filesystem>
#include <thread>

#include "core/attach/course.h"
#include "core/attach/host.h"
#include "core/lab/allowed_settings.h"
#include "core/server/core_thread.h"
#include "core/system/system.h"
#include "lines.h"

namespace hw::attach {
namespace attach_hands_test {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

/// Applies the lab's rules to a simulated cluster.
class LabRules final : public Hands {
 public:
  void add_to(api::Snapshot& /*picture*/) override {}
  boost::asio::awaitable<Result<std::string>> carry_out(Command /*command*/, const remote::Seen& /*seen*/) override {
    co_return std::string();
  }
  std::vector<Command> instead_of(const Command& /*command*/, const remote::Seen& /*seen*/) const override { return {}; }
  Text refusal(const Command& /*command*/) const override { return {}; }
  Status allows(const Command& command) const override { return lab::check_allowed_settings(command); }
};

/// The output of a line, followed by its error.
std::string ask(api::Host& host, const std::string& line) {
  const api::CommandId id = host.submit_line(line);
  for (; !host.failure(); std::this_thread::sleep_for(std::chrono::milliseconds(2))) {
    for (const api::CommandResult& result : host.take_results()) {
      if (result.id == id) return result.output + result.error;
    }
  }
  return host.failure()->what;
}

TEST(AttachHands, NoPartOfALineIsSentIfOneSettingIsRefused) {
  server::CoreThread cluster(tests::session({"cluster ids=1"}), server::CoreThread::Options{});
  HostOptions options;
  options.watch.bootstrap = remote::read_addresses(cluster.listen({.port = 0}).value()).value();
  options.hands = std::make_shared<LabRules>();
  AttachedHost host(std::move(options));
  while (host.latest()->brokers.empty() && !host.failure()) std::this_thread::sleep_for(std::chrono::milliseconds(2));
  for (const char* line : {"set broker 1 log.retention.ms=5000 ssl.key.password=MARKER",
                           "kafka-configs.sh --alter --broker 1 --add-config log.retention.ms=5000,ssl.key.password=MARKER"}) {
    EXPECT_THAT(ask(host, line), AllOf(HasSubstr("the lab does not accept ssl.key.password"), Not(HasSubstr("MARKER"))));
  }
  EXPECT_EQ(ask(cluster, "configs broker 1"), "Dynamic configs for broker 1 are:");
  EXPECT_THAT(ask(host, "set broker 1 log.retention.ms=5000"), HasSubstr("Completed"));
  EXPECT_THAT(ask(cluster, "configs broker 1"), HasSubstr("log.retention.ms=5000"));
}

TEST(AttachHistory, UnknownTopicSettingsAreStoredAndAreNoChangeOnceKnown) {
  const std::string folder = os::make_folder(testing::TempDir() + "hw-history-").value();
  remote::Seen seen;
  seen.brokers[BrokerId{1}] = {BrokerId{1}, {"b1", 9092}, "", true};
  {
    Course course(0);
    ASSERT_TRUE(course.keep_in(folder + "/a.jsonl").ok());
    remote::SeenTopic topic{.name = "t", .settings_known = false};
    seen.topics["t"] = std::make_shared<const remote::SeenTopic>(topic);
    course.look(Time{0}, {}, seen);
    topic.settings_known = true;
    topic.settings["retention.ms"] = "5";
    seen.topics["t"] = std::make_shared<const remote::SeenTopic>(topic);
    course.look(Time{5000}, {}, seen);
  }
  {
    Course course(0);
    ASSERT_TRUE(course.keep_in(folder + "/a.jsonl").ok());
    EXPECT_FALSE(course.at(Time{0}).topics.at("t")->settings_known);
    EXPECT_TRUE(course.seen().topics.at("t")->settings_known) << "the line has no such field, like those of earlier versions";
    EXPECT_TRUE(course.events().empty());
  }
  std::filesystem::remove_all(folder);
}

}  // namespace attach_hands_test
}  // namespace hw::attach
