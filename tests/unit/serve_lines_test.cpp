// The options of `highwater serve` as the commands they stand for.
#include <gmock/gmock.h>

#include <fcntl.h>
#include <unistd.h>

#include <map>
#include <sstream>

#include "core/server/core_thread.h"
#include "core/server/serve.h"

namespace hw::server {
namespace serve_lines_test {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

TEST(ServeLines, OptionsAreCommands) {
  ServeOptions options;
  options.racks = {"a", "b", "c"};
  options.settings = {"default.replication.factor=3"};
  options.topics = {"orders:6:3:min.insync.replicas=2,retention.ms=60000", "small:1:1"};
  const auto lines = serve_lines(options);
  ASSERT_TRUE(lines.ok()) << lines.error().text;
  EXPECT_THAT(lines.value(),
              ElementsAre("cluster ids=1,2,3 preset=4.4 seed=1 racks=a,b,c highwater.link.delay.us=200 default.replication.factor=3",
                          "topic create orders partitions=6 replication=3 min.insync.replicas=2 retention.ms=60000",
                          "topic create small partitions=1 replication=1"));
}

TEST(ServeLines, RacksAreValues) {
  ServeOptions options;
  options.settings = {"num.partitions=7"};
  options.racks = {"a", " b", " c"};
  EXPECT_THAT(serve_lines(options).value(), ElementsAre(HasSubstr(" racks=a,b,c highwater.link.delay.us=200 num.partitions=7")));
  options.racks = {"a", "it's", "c #x"};
  const Result<scenario::Session> session = serve_session(options);
  ASSERT_TRUE(session.ok()) << session.error().text;
  const World& world = session.value().cluster().world();
  EXPECT_EQ(world.brokers[1].rack, "it's");
  EXPECT_EQ(world.brokers[2].rack, "c #x");
  EXPECT_EQ(world.static_settings.at("num.partitions"), "7");
}

TEST(ServeLines, NoOptionHidesTheOnesAfterIt) {
  for (const char* topic : {"t #x:1:1", "t:1 #x:1", "t:1:1 #x", "t:1:1:retention.ms=5 #x,segment.ms=9", "t:1:1:#x"}) {
    ServeOptions options;
    options.topics = {topic};
    EXPECT_FALSE(serve_session(options).ok()) << topic;
  }
  for (const char* setting : {"num.partitions=7 #x", "#x", "num.partitions='7"}) {
    ServeOptions options;
    options.settings = {setting, "broker.rack=a'"};
    EXPECT_FALSE(serve_session(options).ok()) << setting;
  }
}

TEST(ServeLines, SettingsKeepTheirUnitsAndLists) {
  ServeOptions options;
  options.settings = {"log.segment.bytes=2 MB", "log.cleanup.policy=compact, delete"};
  options.topics = {"t:1:1:cleanup.policy=compact,delete, retention.bytes=1MB"};
  const Result<scenario::Session> session = serve_session(options);
  ASSERT_TRUE(session.ok()) << session.error().text;
  const World& world = session.value().cluster().world();
  EXPECT_EQ(world.static_settings.at("log.segment.bytes"), "2097152");
  EXPECT_EQ(world.static_settings.at("log.cleanup.policy"), "compact, delete");
  EXPECT_EQ(world.meta.find("t")->config.overrides, (cmd::Settings{{"cleanup.policy", "compact,delete"}, {"retention.bytes", "1048576"}}));
}

TEST(ServeLines, TheDelayBetweenBrokersIsTheOneGiven) {
  ServeOptions options;
  options.settings = {"highwater.link.delay.us=1500"};
  const auto lines = serve_lines(options);
  ASSERT_TRUE(lines.ok()) << lines.error().text;
  EXPECT_THAT(lines.value(), ElementsAre("cluster ids=1,2,3 preset=4.4 seed=1 highwater.link.delay.us=1500"));
}

TEST(ServeLines, ClientsAreToldAHostThatTheyCanConnectTo) {
  ServeOptions options;
  for (const char* host : {"0.0.0.0", "::", "[::]", "0"}) {
    options.listen.advertise = host;
    const auto lines = serve_lines(options);
    ASSERT_FALSE(lines.ok()) << host;
    EXPECT_THAT(lines.error().text.english(), HasSubstr("--advertise " + std::string(host) + ": clients cannot connect to a wildcard address")) << host;
  }
  for (const char* host : {"kafka:9092", "PLAINTEXT://kafka", "a,b", "a b"}) {
    options.listen.advertise = host;
    const auto lines = serve_lines(options);
    ASSERT_FALSE(lines.ok()) << host;
    EXPECT_THAT(lines.error().text.english(), HasSubstr("a host name or address without a port")) << host;
  }
  for (const char* host : {"", "kafka", "192.168.0.10", "10.0.0.0", "::1", "[fe80::1]"}) {
    options.listen.advertise = host;
    EXPECT_TRUE(serve_lines(options).ok()) << host;
  }
}

TEST(ServeLines, FewBrokersHaveInternalTopicsThatFit) {
  ServeOptions options;
  options.brokers = 1;
  options.settings = {"transaction.state.log.min.isr=1"};
  const auto lines = serve_lines(options);
  ASSERT_TRUE(lines.ok()) << lines.error().text;
  EXPECT_THAT(lines.value(), ElementsAre("cluster ids=1 preset=4.4 seed=1 highwater.link.delay.us=200 offsets.topic.replication.factor=1 "
                                         "share.coordinator.state.topic.min.isr=1 share.coordinator.state.topic.replication.factor=1 "
                                         "transaction.state.log.replication.factor=1 transaction.state.log.min.isr=1"));
}

TEST(ServeLines, AFaultNamesItsOption) {
  ServeOptions options;
  options.topics = {"orders:6"};
  const auto no_replication = serve_lines(options);
  ASSERT_FALSE(no_replication.ok());
  EXPECT_THAT(no_replication.error().text.english(), HasSubstr("--topic orders:6"));
  options.topics.clear();
  options.settings = {"no value"};
  const auto no_setting = serve_lines(options);
  ASSERT_FALSE(no_setting.ok());
  EXPECT_THAT(no_setting.error().text.english(), HasSubstr("no value"));
}

/// Serves, does `what` when clients may connect, and is given these lines.
struct Served {
  explicit Served(std::function<void(CoreThread&)> what, const std::string& lines = "") {
    ServeOptions options;
    options.listen.port = 0;
    options.begun = std::move(what);
    std::ostringstream out, err;
    int pipe[2];
#if defined(_WIN32)
    EXPECT_EQ(::_pipe(pipe, 1 << 16, _O_BINARY), 0);
#else
    EXPECT_EQ(::pipe(pipe), 0);
#endif
    EXPECT_EQ(::write(pipe[1], lines.data(), lines.size()), static_cast<ssize_t>(lines.size()));
    ::close(pipe[1]);
    const int before = ::dup(STDIN_FILENO);
    ::dup2(pipe[0], STDIN_FILENO);
    code = serve(options, out, err);
    ::dup2(before, STDIN_FILENO);
    ::close(before);
    ::close(pipe[0]);
    printed = out.str();
    said = err.str();
  }
  int code = 0;
  std::string printed, said;
};

TEST(Serve, ARefusedLineIsSaidAndCountsAtTheEnd) {
  const Served refused({}, "stop broker 9\nbrokers\nquit\n");
  EXPECT_EQ(refused.code, 2);
  EXPECT_EQ(refused.said, "there is no broker 9 (valid ids: 1,2,3)\n");
  EXPECT_THAT(refused.printed, HasSubstr("BROKER")) << "it goes on serving";
  EXPECT_EQ(Served({}, "brokers\nquit\n").code, 0);
}

TEST(Serve, AFaultOfTheProgramIsOneSentenceAndSeventy) {
  const Served served([](CoreThread& core) { core.run_there([] { (void)std::map<int, int>().at(1); }); });
  EXPECT_EQ(served.code, 70);
  EXPECT_THAT(served.said, HasSubstr("an internal error stopped the cluster: map::at"));
  EXPECT_EQ(std::count(served.said.begin(), served.said.end(), '\n'), 1);
}

}  // namespace serve_lines_test
}  // namespace hw::server
