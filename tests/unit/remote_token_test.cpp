// OAUTHBEARER tokens from a file, a command and a token endpoint, and their cache.
#include <gmock/gmock.h>

#include "core/remote/token_command.h"
#include "core/remote/token_source.h"
#include "remote_fixtures.h"

namespace hw::remote {
namespace remote_token_test {

using fixtures::error_of;
using fixtures::http_response;
using fixtures::Server;
using fixtures::token_endpoint;
using std::chrono::milliseconds;
using std::chrono::seconds;
using testing::AllOf;
using testing::EndsWith;
using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;
using Clock = TokenSource::Clock;

/// Returns the token, or the error.
std::string token_at(TokenSource& source, Clock::time_point now = Clock::now()) {
  for (;; std::this_thread::sleep_for(milliseconds(1))) {
    if (const auto result = source.poll(now)) return result->ok() ? result->value().value : error_of(*result);
  }
}

std::string token_of(const std::string& settings) {
  const Result<ClientProperties> properties = fixtures::load("security.protocol=SASL_SSL\nsasl.mechanism=OAUTHBEARER\n" + settings);
  return properties.ok() ? token_at(*properties.value().security->login->tokens) : error_of(properties);
}

std::string url_of(const Server& server, const std::string& scheme = "http") {
  return "sasl.oauthbearer.token.endpoint.url=" + scheme + "://" + shown(server.address()) + "/oauth/token?tenant=1\n";
}

const std::string kCredentials = "sasl.oauthbearer.client.id=app\nsasl.oauthbearer.client.secret=MARKER\n";
const std::string kModule = "sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required ";

std::string success() { return http_response(200, R"({"access_token":"abc","expires_in":300})"); }

TEST(RemoteTokenSource, ATokenIsReusedUntilShortlyBeforeItExpires) {
  std::atomic<int> calls = 0;
  TokenSource source([&](const auto&) -> Result<BearerToken> { return BearerToken{std::to_string(++calls), seconds(1000)}; });
  const Clock::time_point start = Clock::now();
  EXPECT_EQ(token_at(source, start), "1");
  EXPECT_EQ(token_at(source, start + seconds(790)), "1");
  EXPECT_EQ(token_at(source, start + seconds(900)), "2");
  source.reject("1");
  EXPECT_EQ(token_at(source, start + seconds(960)), "2");
  source.reject("2");
  EXPECT_EQ(token_at(source, start + seconds(904)), "2");
  EXPECT_EQ(token_at(source, start + seconds(960)), "3");
}

TEST(RemoteTokenSource, FailuresBackOffAndAValidTokenOutlastsThem) {
  std::atomic<int> calls = 0;
  TokenSource source([&](const auto&) -> Result<BearerToken> {
    if (++calls > 1) return token_error("down");
    return BearerToken{"first", seconds(1000)};
  });
  const Clock::time_point start = Clock::now();
  EXPECT_EQ(token_at(source, start), "first");
  for (int second = 900; second < 1000; ++second) EXPECT_EQ(token_at(source, start + seconds(second)), "first");
  EXPECT_THAT(calls.load(), AllOf(testing::Ge(5), testing::Le(9))) << "the delays are 1, 2, 4, 8, 16, 30 and 30 s";
  EXPECT_EQ(token_at(source, start + seconds(1100)), "down");
}

TEST(RemoteTokenSource, PollingDoesNotWaitAndDestructionCancels) {
  std::atomic<int> calls = 0;
  {
    TokenSource source([&](const std::atomic<bool>& cancelled) {
      ++calls;
      return run_token_command("sleep 3600", seconds(3600), cancelled);
    });
    for (int i = 0; i < 10; ++i) EXPECT_FALSE(source.poll());
  }
  EXPECT_EQ(calls, 1);
}

TEST(RemoteToken, AFileMustHoldAJwt) {
  const fixtures::Folder folder;
  const std::string jwt = fixtures::unsigned_jwt(600);
  const std::string url = "sasl.oauthbearer.token.endpoint.url=file:";
  folder.write("my token", jwt + "\r\n");
  EXPECT_EQ(token_of(url + folder.path() + "/my token"), jwt);
  EXPECT_EQ(token_of(url + (folder.path().starts_with('/') ? "//" : "///") + folder.path() + "/my%20token"), jwt);
  EXPECT_THAT(token_of(url + folder.write("password", "MARKER")), AllOf(HasSubstr("one JWT"), Not(HasSubstr("MARKER"))));
  EXPECT_THAT(token_of(url + folder.path() + "/missing"), HasSubstr("No such file"));
  EXPECT_GT(*parse_bearer_token(jwt)->lifetime, seconds(500));
  EXPECT_LE(*parse_bearer_token(jwt)->lifetime, seconds(600));
}

#if defined(_WIN32)
TEST(RemoteToken, ACommandOfCmdPrintsATokenOrIsExplained) {
  const std::atomic<bool> never = false;
  EXPECT_EQ(run_token_command("echo warning>&2& echo abc", seconds(60), never).value().value, "abc");
  EXPECT_EQ(error_of(run_token_command("echo MARKER& echo no profile for MARKER>&2& exit 3", seconds(60), never)),
            "the token command exited with status 3: no profile for [hidden]");
}
#else
TEST(RemoteToken, ACommandPrintsATokenOrJson) {
  const std::atomic<bool> never = false;
  EXPECT_EQ(run_token_command("echo warning >&2; echo abc # comment", seconds(60), never).value().value, "abc");
  const Result<BearerToken> json = run_token_command(R"(echo '{"access_token":"abc","expires_in":"90"}')", seconds(60), never);
  EXPECT_EQ(*json.value().lifetime, seconds(90));
}

TEST(RemoteToken, AFailingCommandIsExplainedWithoutItsOutput) {
  const std::atomic<bool> never = false;
  const auto failure = [&](const std::string& command) { return error_of(run_token_command(command, seconds(60), never)); };
  EXPECT_EQ(failure("echo MARKER; echo first >&2; echo no profile for MARKER >&2; exit 3"),
            "the token command exited with status 3: no profile for [hidden]");
  EXPECT_THAT(failure("echo bad " + fixtures::unsigned_jwt(60) + " >&2; false"), EndsWith("bad [hidden]"));
  EXPECT_THAT(failure("highwater-no-such-signer"), HasSubstr("status 127"));
  EXPECT_THAT(failure("echo Token: MARKER"), AllOf(HasSubstr("did not print a token"), Not(HasSubstr("MARKER"))));
  EXPECT_THAT(failure("true"), HasSubstr("did not print a token"));
  EXPECT_THAT(failure("head -c 2000000 /dev/zero; sleep 3600"), HasSubstr("more than 1 MiB"));
  EXPECT_THAT(error_of(run_token_command("sleep 3600", milliseconds(20), never)), HasSubstr("within 20 ms"));
}
#endif

TEST(RemoteToken, EveryFormOfClientCredentialsSendsTheSameRequest) {
  Server server(token_endpoint(success));
  const std::vector<std::string> forms = {
      kModule +
          "clientId='app' clientSecret='MARKER' scope='a b&c';\n"
          "sasl.login.callback.handler.class=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler",
      kModule +
          "clientId=old;\nsasl.oauthbearer.client.credentials.client.id=app\n"
          "sasl.oauthbearer.client.credentials.client.secret=MARKER\nsasl.oauthbearer.scope=a b&c",
      kCredentials + "sasl.oauthbearer.method=OIDC\nsasl.oauthbearer.scope=a%20b%26c"};
  for (const std::string& form : forms) EXPECT_EQ(token_of(url_of(server) + form), "abc") << form;
  ASSERT_EQ(server.log().size(), forms.size());
  EXPECT_THAT(server.log(), testing::Each(AllOf(StartsWith("POST /oauth/token?tenant=1 HTTP/1.1\r\n"),
                                                HasSubstr("Authorization: Basic " + to_base64("app:MARKER") + "\r\n"),
                                                HasSubstr("Host: 127.0.0.1:"), HasSubstr("Connection: close\r\n"),
                                                EndsWith("\r\n\r\ngrant_type=client_credentials&scope=a%20b%26c"))));
}

TEST(RemoteToken, ASecretThatIsTooLongForAHeaderIsAnError) {
  Server server(token_endpoint(success));
  const std::string secret = "sasl.oauthbearer.client.secret=" + std::string(70000, 'x');
  EXPECT_THAT(token_of(url_of(server) + kCredentials + secret), HasSubstr("too large"));
}

TEST(RemoteToken, AnHttpsEndpointMustBeTrusted) {
  const server::CertificateMaker maker = server::CertificateMaker::make().value();
  Server server(token_endpoint(success), server::PortTls{maker.for_server({"127.0.0.1"}).value(), {}});
  const fixtures::Folder folder;
  const std::string ca = folder.write("ca.pem", maker.ca());
  const std::string settings = url_of(server, "https") + kCredentials;
  EXPECT_THAT(token_of(settings + "enable.ssl.certificate.verification=false"), HasSubstr("certificate is not trusted"));
  EXPECT_TRUE(server.log().empty());
  EXPECT_EQ(token_of(settings + "https.ca.location=" + ca), "abc");
  EXPECT_EQ(token_of(settings + kModule + "ssl.truststore.location='" + ca + "' ssl.truststore.type=PEM;"), "abc");
}

TEST(RemoteToken, ResponsesOfAnEndpointAreReadOrExplained) {
  const std::vector<std::pair<std::string, std::string>> cases = {
      {"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n10\r\n{\"access_token\":\r\n8\r\n\"chunk\"}\r\n0\r\n\r\n", "chunk"},
      {"HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 103 Early Hints\r\nLink: </a>\r\n\r\n" +
           http_response(200, R"({"access_token":"final"})"),
       "final"},
      {"HTTP/1.1 100 Continue\r\n\r\n" + http_response(401, "{}"), "HTTP status 401"},
      {"HTTP/1.1 100 Continue\r\n\r\n", "closed without a response"},
      {"HTTP/1.1 101 Switching Protocols\r\n\r\n", "HTTP status 101"},
      {"HTTP/1.0 200 OK\r\n\r\n{\"access_token\":\"until-close\"}", "until-close"},
      {http_response(200, R"({"access_token":"large","id_token":")" + std::string(20000, 'x') + "\"}"), "large"},
      {http_response(401, R"({"error":"invalid_client","error_description":"MARKER is wrong"})"),
       "HTTP status 401: invalid_client ([hidden] is wrong)"},
      {http_response(500, "<html>MARKER</html>"), "HTTP status 500"},
      {"HTTP/1.1 307 Moved\r\nLocation: /other\r\nContent-Length: 0\r\n\r\n", "HTTP status 307"},
      {http_response(200, R"({"token":"MARKER"})"), "no valid access_token"},
      {http_response(200, R"({"access_token":"MARKER\u0001a=b"})"), "no valid access_token"},
      {"HTTP/1.1 200 OK\r\nContent-Length: 99\r\n\r\n{", "not valid HTTP"},
      {"SSH-2.0-MARKER\r\n\r\n", "not valid HTTP"},
      {"", "closed without a response"}};
  for (const auto& [response, expected] : cases) {
    const Server server(token_endpoint([text = response] { return text; }));
    EXPECT_THAT(token_of(url_of(server) + kCredentials), AllOf(HasSubstr(expected), Not(HasSubstr("MARKER"))));
  }
}

TEST(RemoteToken, ASilentEndpointTimesOut) {
  const Server server([](Server&, fixtures::Peer& peer) { peer.read(1U << 16U); });
  EXPECT_THAT(token_of(url_of(server) + kCredentials + "sasl.login.connect.timeout.ms=20\nsasl.login.read.timeout.ms=30"),
              HasSubstr("no response within 50 ms"));
}

}  // namespace remote_token_test
}  // namespace hw::remote
