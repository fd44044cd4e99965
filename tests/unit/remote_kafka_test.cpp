// SASL and quotas against one node of Apache Kafka. These tests are skipped unless HIGHWATER_KAFKA names a release or its jars.
#include <gmock/gmock.h>

#include <cstdlib>

#include "core/remote/client.h"
#include "core/remote/client_config.h"
#include "remote_fixtures.h"

namespace hw::remote {
namespace remote_kafka_test {

using fixtures::error_of;
using fixtures::load;
using fixtures::unsigned_jwt;
using std::chrono::milliseconds;
using std::chrono::seconds;
using testing::HasSubstr;
using Clock = std::chrono::steady_clock;

const std::string kSasl = "security.protocol=SASL_PLAINTEXT\n";
const std::string kOauth = kSasl + "sasl.mechanism=OAUTHBEARER\nsasl.oauthbearer.token.endpoint.url=";

constexpr const char* kServerProperties = R"(
process.roles=broker,controller
node.id=1
log.dirs=data
controller.quorum.voters=1@127.0.0.1:{0}
controller.listener.names=CONTROLLER
inter.broker.listener.name=OPEN
listeners=CONTROLLER://127.0.0.1:{0},OPEN://127.0.0.1:{1},SASL://127.0.0.1:{2}
listener.security.protocol.map=CONTROLLER:PLAINTEXT,OPEN:PLAINTEXT,SASL:SASL_PLAINTEXT
sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256,OAUTHBEARER
connections.max.reauth.ms=3000
listener.name.sasl.plain.sasl.jaas.config={3}.plain.PlainLoginModule required user_alice="secret";
listener.name.sasl.scram-sha-256.sasl.jaas.config={3}.scram.ScramLoginModule required;
listener.name.sasl.oauthbearer.sasl.jaas.config={3}.oauthbearer.OAuthBearerLoginModule required unsecuredLoginStringClaim_sub="broker";
)";

class RemoteKafka : public testing::Test {
 protected:
  static void SetUpTestSuite() {
    if (std::getenv("HIGHWATER_KAFKA") == nullptr) return;
    folder_ = std::make_unique<fixtures::Folder>();
    {
      // The servers only reserve three different ports.
      const fixtures::Server controller({}), open({}), sasl({});
      open_ = open.address();
      sasl_ = sasl.address();
      folder_->write("server.properties", fmt::format(fmt::runtime(kServerProperties), controller.address().port, open_.port,
                                                      sasl_.port, "org.apache.kafka.common.security"));
    }
    ASSERT_NO_FATAL_FAILURE(run_java({"kafka.tools.StorageTool", "format", "-t", "4L6g3nShT-eMCtK--X86sw", "-c",
                                      "server.properties", "--add-scram", "SCRAM-SHA-256=[name=alice,password=secret]"}));
    kafka_ = start_java({"kafka.Kafka", "server.properties"});
    const Clock::time_point limit = Clock::now() + std::chrono::minutes(3);
    while (!connect(load(password("SCRAM-SHA-256"))).ok() && Clock::now() < limit) std::this_thread::sleep_for(milliseconds(200));
    ASSERT_LT(Clock::now(), limit) << java_output();
  }
  static void TearDownTestSuite() {
    if (kafka_ != 0) {
      os::send(kafka_, os::Signal::kill);
      os::wait_for(kafka_);
      os::reap(kafka_);
    }
    folder_.reset();
  }
  void SetUp() override {
    if (std::getenv("HIGHWATER_KAFKA") == nullptr) GTEST_SKIP() << "HIGHWATER_KAFKA names no folder with Apache Kafka";
  }

  static int start_java(const std::vector<std::string>& arguments) {
    std::filesystem::path jars = std::filesystem::absolute(std::getenv("HIGHWATER_KAFKA"));
    if (std::filesystem::is_directory(jars / "libs")) jars /= "libs";
    const char* home = std::getenv("JAVA_HOME");
    os::Program program;
    program.line = {os::find_program("java", home == nullptr ? "" : std::string(home) + "/bin").value_or("java"), "-Xmx400m",
                    "-XX:TieredStopAtLevel=1", "-cp", (jars / "*").string()};
    program.line.insert(program.line.end(), arguments.begin(), arguments.end());
    program.folder = folder_->path();
    program.log = folder_->path() + "/java.log";
    return os::start(program).value();
  }
  static void run_java(const std::vector<std::string>& arguments) {
    const int process = start_java(arguments);
    os::wait_for(process);
    ASSERT_EQ(os::reap(process), 0) << java_output();
  }
  static std::string java_output() { return read_setting_file({"log", folder_->path() + "/java.log"}).value(); }

  static std::string password(const std::string& mechanism, const std::string& value = "secret") {
    return kSasl + "sasl.mechanisms=" + mechanism + "\nsasl.username=alice\nsasl.password=" + value;
  }
  static Result<Client> connect(const Result<ClientProperties>& properties) {
    if (!properties.ok()) return properties.error();
    return Client::connect({sasl_}, {30000, "test", properties.value().security, {}});
  }
  static Result<protocol::MetadataResponse> metadata(Result<Client>& client) {
    if (!client.ok()) return client.error();
    return client.value().ask<protocol::MetadataResponse>(protocol::MetadataRequest{});
  }

  static inline std::unique_ptr<fixtures::Folder> folder_;
  static inline int kafka_ = 0;
  static inline Address open_;
  static inline Address sasl_;
};

TEST_F(RemoteKafka, MissingAndWrongCredentialsAreToldApart) {
  Result<Client> anonymous = connect(ClientProperties{});
  ASSERT_TRUE(anonymous.ok()) << error_of(anonymous);
  const Result<protocol::MetadataResponse> closed = metadata(anonymous);
  EXPECT_THAT(error_of(closed), HasSubstr("may require SASL authentication"));
  EXPECT_EQ(closed.error().code, ErrorCode::NETWORK_EXCEPTION);
  const Result<Client> wrong = connect(load(password("PLAIN", "wrong")));
  EXPECT_THAT(error_of(wrong), HasSubstr("Invalid username or password"));
  EXPECT_EQ(wrong.error().code, ErrorCode::SASL_AUTHENTICATION_FAILED);
}

TEST_F(RemoteKafka, AnExpiredTokenIsRejected) {
  const Result<Client> client = connect(load(kOauth + "file:" + folder_->write("expired", unsigned_jwt(-60))));
  EXPECT_THAT(error_of(client), testing::AllOf(HasSubstr("which has expired"), HasSubstr("invalid_token")));
  EXPECT_EQ(client.error().code, ErrorCode::SASL_AUTHENTICATION_FAILED);
}

TEST_F(RemoteKafka, EveryLoginOutlivesItsSession) {
  fixtures::Server endpoint(
      fixtures::token_endpoint([] { return fixtures::http_response(200, R"({"access_token":")" + unsigned_jwt(6) + "\"}"); }));
  const std::string file = folder_->write("token", unsigned_jwt(3600));
  std::vector<Result<Client>> clients;
  clients.push_back(
      connect(load(kSasl + "sasl.mechanism=PLAIN\nsasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule "
                           "required username='alice' password='secret';")));
  clients.push_back(connect(load(password("SCRAM-SHA-256"))));
  clients.push_back(connect(load(kOauth + "file:" + file)));
  clients.push_back(connect(load(kSasl, "cat " + file)));
  clients.push_back(
      connect(load(kOauth + "http://" + shown(endpoint.address()) +
                   "/token\nsasl.jaas.config=OAuthBearerLoginModule required clientId=a clientSecret=b extension_pool=p;")));
  // The last pause is longer than a session. A reconnect would show as additional requests.
  for (const int pause_ms : {0, 900, 900, 900, 900, 900, 900, 900, 900, 3500}) {
    std::this_thread::sleep_for(milliseconds(pause_ms));
    for (Result<Client>& client : clients) {
      ASSERT_TRUE(client.ok()) << error_of(client);
      const std::int64_t asked = client.value().connection().asked();
      ASSERT_EQ(error_of(metadata(client)), "no error") << "client " << &client - clients.data();
      EXPECT_EQ(client.value().connection().asked(), asked + 1);
    }
  }
  EXPECT_GE(endpoint.log().size(), 2U) << "the first token expired";
}

TEST_F(RemoteKafka, AThrottledClientWaitsBeforeItSends) {
  ASSERT_NO_FATAL_FAILURE(run_java({"kafka.admin.ConfigCommand", "--bootstrap-server", shown(open_), "--alter", "--entity-type",
                                    "clients", "--entity-name", "limited", "--add-config", "request_percentage=0.001"}));
  Result<Client> client = Client::connect({open_}, {30000, "limited", nullptr, {}});
  ASSERT_TRUE(client.ok()) << error_of(client);
  for (const Clock::time_point limit = Clock::now() + seconds(60); Clock::now() < limit;) {
    ASSERT_TRUE(client.value().wait(client.value().connection().open()).ok());
    const Clock::time_point start = Clock::now();
    const Result<protocol::MetadataResponse> response = metadata(client);
    ASSERT_TRUE(response.ok()) << error_of(response);
    if (response.value().throttle_time_ms < 500) continue;
    // open() sends nothing here, so the wait is the client's own.
    ASSERT_TRUE(client.value().wait(client.value().connection().open()).ok());
    EXPECT_GE(Clock::now() - start, milliseconds(response.value().throttle_time_ms));
    return;
  }
  FAIL() << "the broker never throttled the client";
}

}  // namespace remote_kafka_test
}  // namespace hw::remote
