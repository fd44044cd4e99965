// A marker password must appear in no output of `highwater serve` except the client.properties that the user asks for.
#include <gmock/gmock.h>

#include <boost/asio/ip/tcp.hpp>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <thread>

#include "core/protocol/generated/configs.h"
#include "core/remote/client.h"
#include "core/remote/properties.h"
#include "core/scenario/play/play.h"
#include "core/server/ctl.h"
#include "core/server/serve.h"
#include "core/system/system.h"

namespace hw::server {
namespace serve_secrets_test {

namespace fs = std::filesystem;
using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

auto has_no_marker_but(const char* text) { return AllOf(HasSubstr(text), Not(HasSubstr("MARKER"))); }

TEST(ServeSecrets, AnInvalidOptionIsReportedWithoutItsPassword) {
  const auto error_of = [](const ServeOptions& given) {
    ServeOptions options = given;
    options.listen.port = 0;
    std::ostringstream out;
    EXPECT_EQ(serve(options, out, out), 2);
    return out.str();
  };
  EXPECT_THAT(error_of({.settings = {"ssl.key.password=MARKER MARKER"}}), has_no_marker_but("config name: ssl.key.password"));
  EXPECT_THAT(error_of({.topics = {"t:1:1:a.password=MARKER,MARKER"}}), has_no_marker_but("config name: a.password"));
  EXPECT_THAT(error_of({.topics = {"t:a.password=MARKER"}}), has_no_marker_but("--topic"));
  EXPECT_THAT(error_of({.secure = {.users = {"alice=MARKER"}}}), has_no_marker_but("expected USER:PASSWORD"));
}

class ServeWithLogin : public testing::Test {
 protected:
  ServeWithLogin() : top_(os::make_folder(testing::TempDir() + "hw-serve-secrets-").value()) {
    options_.brokers = 1;
    options_.listen.port = options_.metrics_port = 0;
    options_.control_port = 0;
    options_.ready_file = top_ + "/ready";
    options_.secure.tls = true;
    options_.secure.users = {"alice:MARKER"};
    options_.secure.properties_out = top_ + "/client.properties";
    std::ofstream(options_.secure.properties_out) << "bootstrap.servers=old:9092\nsecurity.protocol=SSL\n";
    fs::permissions(options_.secure.properties_out, fs::perms::group_read | fs::perms::others_read, fs::perm_options::add);
    thread_ = std::thread([this] { serve(options_, printed_, printed_); });
    EXPECT_THAT(control("brokers"), HasSubstr("running"));
  }
  ~ServeWithLogin() override {
    control("quit");
    thread_.join();
    EXPECT_THAT(printed_.str(), has_no_marker_but("bootstrap.servers="));
    fs::remove_all(top_);
  }

  /// The control port's whole response to a line.
  std::string control(const std::string& line) const {
    std::istringstream in;
    std::ostringstream out;
    ctl({.lines = {line}, .ready_file = options_.ready_file, .json = true, .wait_s = 60}, in, out, out);
    return out.str();
  }
  Result<remote::Client> connect(const std::string& password) const {
    const remote::ClientProperties properties = remote::load_client_properties(options_.secure.properties_out).value();
    auto security = std::make_shared<remote::Security>(*properties.security);
    security->login->password = password;
    return remote::Client::connect(remote::read_addresses(properties.bootstrap).value(),
                                   {.timeout_ms = 60000, .security = security});
  }

  std::string top_;
  ServeOptions options_;
  std::ostringstream printed_;
  std::thread thread_;
};

TEST_F(ServeWithLogin, OnlyThePrivateClientPropertiesHoldThePassword) {
  EXPECT_THAT(scenario::read_text_file(options_.secure.properties_out).value(), HasSubstr("MARKER"));
#if !defined(_WIN32)
  EXPECT_EQ(fs::status(options_.secure.properties_out).permissions(), fs::perms::owner_read | fs::perms::owner_write);
#endif
  EXPECT_TRUE(connect("MARKER").ok());
  EXPECT_FALSE(connect("MARKER-wrong").ok());
  for (const char* line : {"set broker 1 ssl.key.password=MARKER", "set broker 9 ssl.key.password='MARKER MARKER'",
                           "kafka-configs --alter --broker 1 --add-config ssl.key.password=[MARKER,MARKER]",
                           "kill broker 1 ssl.key.password=MARKER", "ssl.key.password=MARKER"}) {
    EXPECT_THAT(control(line), has_no_marker_but("ssl.key.password=[hidden]")) << line;
  }
  EXPECT_THAT(control("events"), has_no_marker_but("\"ok\":true"));

  const std::string ready = scenario::read_text_file(options_.ready_file).value();
  EXPECT_THAT(ready, has_no_marker_but("metrics=http://127.0.0.1:"));
  const std::size_t port = ready.rfind(':', ready.find("/metrics")) + 1;
  boost::asio::ip::tcp::iostream metrics("127.0.0.1", std::to_string(std::stoi(ready.substr(port))));
  metrics << "GET /metrics HTTP/1.0\r\n\r\n" << std::flush;
  EXPECT_THAT(std::string(std::istreambuf_iterator<char>(metrics), {}), has_no_marker_but("kafka_"));
}

TEST_F(ServeWithLogin, APasswordThatAClientSetsIsNotShown) {
  protocol::IncrementalAlterConfigsRequest request;
  auto& resource = request.resources.emplace_back();
  resource.resource_type = 4;  // BROKER
  resource.resource_name = "1";
  auto& config = resource.configs.emplace_back();
  config.name = "listener.name.a.ssl.key.password";
  config.value = "MARKER";
  ASSERT_EQ(connect("MARKER").value().ask<protocol::IncrementalAlterConfigsResponse>(request).value().responses.at(0).error_code,
            0);
  EXPECT_THAT(control("events"), has_no_marker_but("ssl.key.password"));
  EXPECT_THAT(control("configs broker 1"), has_no_marker_but("ssl.key.password"));
}

}  // namespace serve_secrets_test
}  // namespace hw::server
