// Ports with TLS and logins: who gets in, who does not, and what both sides are told. Real sockets on loopback; nothing depends on how long something
// takes.
#include <gmock/gmock.h>

#include <unistd.h>

#include <chrono>
#include <filesystem>
#include <random>
#include <thread>

#include <boost/asio/connect.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/ssl.hpp>
#include <boost/asio/write.hpp>
#include <openssl/evp.h>

#include "core/protocol/generated/access.h"
#include "core/protocol/generated/cluster.h"
#include "core/remote/client.h"
#include "core/server/core_thread.h"
#include "core/server/login.h"
#include "core/server/secure.h"
#include "core/server/tls.h"
#include "lines.h"

namespace hw::server {
namespace serve_logins_test {

using namespace std::string_literals;
using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using protocol::SaslAuthenticateRequest;
using protocol::SaslAuthenticateResponse;
using protocol::SaslHandshakeRequest;
using protocol::SaslHandshakeResponse;
using remote::Client;
using remote::Login;
using remote::Security;
using By = remote::Login::By;

LoginsRef logins(const std::vector<std::string>& users = {"alice:secret", "bob:a:b"}, const std::vector<std::string>& names = {}) {
  const Result<LoginsRef> out = make_logins(users, names);
  EXPECT_TRUE(out.ok()) << out.error().text;
  return out.value();
}

Security as(By by, const std::string& user, const std::string& password) {
  Security out;
  out.login = remote::Login{by, user, password};
  return out;
}

Security trusting(const std::string& ca) {
  Security out;
  out.tls.emplace().trusted = ca;
  return out;
}

class SecurePorts : public testing::Test {
 protected:
  SecurePorts() : core_(tests::session({"cluster ids=1 offsets.topic.replication.factor=1", "topic create orders partitions=300 replication=1"})) {}

  void open(std::shared_ptr<const PortTls> tls, LoginsRef who = nullptr) {
    ListenOptions how;
    how.port = 0;
    how.tls = std::move(tls);
    how.logins = std::move(who);
    const Result<std::string> opened = core_.listen(how);
    ASSERT_TRUE(opened.ok()) << opened.error().text;
    where_ = remote::read_addresses(opened.value()).value();
  }
  /// Ports with a certificate for these hosts.
  std::shared_ptr<PortTls> certified(const std::vector<std::string>& hosts = {"localhost", "127.0.0.1"}) const {
    auto out = std::make_shared<PortTls>();
    out->own = maker_.for_server(hosts).value();
    return out;
  }
  Result<Client> connect(Security security) const {
    Client::Options options;
    options.timeout_ms = 20000;
    options.security = std::make_shared<const Security>(std::move(security));
    return Client::connect(where_, options);
  }
  void expect_in(const Security& security) const {
    Result<Client> client = connect(security);
    ASSERT_TRUE(client.ok()) << client.error().text;
    protocol::MetadataRequest all;
    all.topics.reset();
    const auto answer = client.value().ask<protocol::MetadataResponse>(all);
    ASSERT_TRUE(answer.ok()) << answer.error().text;
    EXPECT_EQ(answer.value().topics.at(0).partitions.size(), 300u);
  }
  std::string why_not(const Security& security) const {
    const Result<Client> client = connect(security);
    EXPECT_FALSE(client.ok());
    return client.ok() ? std::string() : client.error().text.english();
  }
  std::string run(const std::string& line) {
    const api::CommandId id = core_.submit_line(line);
    for (int i = 0; i < 20000; ++i) {
      for (const api::CommandResult& r : core_.take_results())
        if (r.id == id) return r.ok ? r.output : r.error.english();
      std::this_thread::sleep_for(std::chrono::milliseconds(1));
    }
    ADD_FAILURE() << line << ": no answer";
    return {};
  }
  void expect_event(const std::string& words) {
    std::string all;
    for (int i = 0; i < 2000; ++i) {
      all = run("events kind=connection");
      if (all.find(words) != std::string::npos) return;
      std::this_thread::sleep_for(std::chrono::milliseconds(5));
    }
    ADD_FAILURE() << "no event says \"" << words << "\":\n" << all;
  }

  CoreThread core_;
  const CertificateMaker maker_ = CertificateMaker::make().value();
  std::vector<remote::Address> where_;
};

// --- TLS

TEST_F(SecurePorts, PortsThatOpenAgainTakeTheirNewSecurity) {
  open(certified());
  core_.rest_ports(true);
  open(nullptr);
  expect_in({});
}

TEST_F(SecurePorts, TheListenCommandKeepsTheLogins) {
  open(nullptr, logins());
  core_.rest_ports(true);
  const std::string said = run("listen 0");
  ASSERT_THAT(said, HasSubstr("127.0.0.1:"));
  where_ = remote::read_addresses("127.0.0.1:" + std::to_string(std::stoi(said.substr(said.rfind(':') + 1)))).value();
  expect_in(as(By::plain, "alice", "secret"));
}

TEST_F(SecurePorts, WhoTrustsTheirCaGetsIn) {
  open(certified());
  expect_in(trusting(maker_.ca()));
  EXPECT_THAT(why_not(trusting(CertificateMaker::make().value().ca())), HasSubstr("the server's certificate is not trusted"));
  expect_event("the client does not trust this port's certificate");
  expect_in(trusting(maker_.ca()));
}

TEST_F(SecurePorts, ACertificateForAnotherHostIsNone) {
  open(certified({"kafka.test", "::1"}));
  EXPECT_THAT(why_not(trusting(maker_.ca())), HasSubstr("the server's certificate is not trusted"));
  Security careless = trusting(maker_.ca());
  careless.tls->check_host = false;
  expect_in(careless);
}

TEST_F(SecurePorts, ClientsShowACertificateWhereOneIsWanted) {
  const std::shared_ptr<PortTls> tls = certified();
  tls->client_ca = maker_.ca();
  open(tls);
  EXPECT_NE(why_not(trusting(maker_.ca())), "");
  expect_event("the client presented no certificate (ssl.keystore), but this port requires one");
  const auto showing = [&](const CertificateMaker& by) {
    const Certificate own = by.for_client("client").value();
    Security out = trusting(maker_.ca());
    out.tls->certificate = own.chain;
    out.tls->key = own.key;
    return out;
  };
  EXPECT_NE(why_not(showing(CertificateMaker::make().value())), "");
  expect_event("the client's certificate is not trusted: ");
  expect_in(showing(maker_));
}

TEST_F(SecurePorts, PlainTextAndTlsAreToldApart) {
  open(certified(), logins());
  EXPECT_THAT(why_not(Security{}), HasSubstr("the port may require TLS"));
  expect_event("this port requires TLS, but the client uses plaintext");
  boost::asio::io_context io;
  boost::asio::ip::tcp::socket browser(io);
  browser.connect({boost::asio::ip::address_v4::loopback(), where_[0].port});
  boost::asio::write(browser, boost::asio::buffer("GET / HTTP/1.1\r\n\r\n"s));
  expect_event("this port requires TLS, but the data looks like an HTTP request (GET)");
}

TEST_F(SecurePorts, TlsAtAPortForLoginsAloneIsNamed) {
  open(nullptr, logins());
  EXPECT_NE(why_not(trusting(maker_.ca())), "");
  expect_event("looks like a TLS handshake");
}

TEST_F(SecurePorts, TheirEndIsSaidInTlsToo) {
  namespace ssl = boost::asio::ssl;
  open(certified());
  boost::asio::io_context io;
  ssl::context trust(ssl::context::tls_client);
  ssl::stream<boost::asio::ip::tcp::socket> client(io, trust);
  client.next_layer().connect({boost::asio::ip::address_v4::loopback(), where_[0].port});
  client.handshake(ssl::stream_base::client);
  // Half a request; then the broker stops.
  boost::asio::write(client, boost::asio::buffer("\0\0\0\x20\0\x12"s));
  run("stop broker 1");
  char byte = 0;
  boost::system::error_code end;
  client.read_some(boost::asio::buffer(&byte, 1), end);
  EXPECT_EQ(end, boost::asio::error::eof) << "an attacker could have cut it off: " << end.message();
}

// --- Logins

TEST_F(SecurePorts, EachMechanismTakesThePasswordAndNoOther) {
  open(certified(), logins());
  for (const By by : {By::plain, By::scram_sha256, By::scram_sha512}) {
    const auto with = [&](const std::string& user, const std::string& password) {
      Security out = as(by, user, password);
      out.tls = trusting(maker_.ca()).tls;
      return out;
    };
    expect_in(with("alice", "secret"));
    expect_in(with("bob", "a:b"));
    const std::string wrong = by == By::plain ? "SASL authentication failed: Authentication failed: Invalid username or password"
                                              : "SASL authentication failed: Authentication failed during authentication due to invalid credentials with SASL mechanism SCRAM-SHA-";
    EXPECT_THAT(why_not(with("alice", "Secret")), HasSubstr(wrong));
    EXPECT_THAT(why_not(with("carol", "secret")), HasSubstr(wrong));
  }
  expect_event("SASL authentication with PLAIN failed: wrong password for user \"alice\"");
  expect_event("SASL authentication with PLAIN failed: unknown user \"carol\"");
  expect_event("SASL authentication with SCRAM-SHA-256 failed: the client used the wrong password");
  expect_event("SASL authentication with SCRAM-SHA-512 failed: unknown user \"carol\"");
}

TEST_F(SecurePorts, AMechanismThatIsNotThereIsAnsweredWithThoseThatAre) {
  open(nullptr, logins({"alice:secret"}, {"SCRAM-SHA-256", "SCRAM-SHA-512"}));
  EXPECT_THAT(why_not(as(By::plain, "alice", "secret")), HasSubstr("the broker does not accept PLAIN (enabled mechanisms: SCRAM-SHA-512, SCRAM-SHA-256)"));
  expect_event("the client requested SASL mechanism \"PLAIN\", but this port accepts SCRAM-SHA-512, SCRAM-SHA-256");
  expect_in(as(By::scram_sha256, "alice", "secret"));
}

TEST_F(SecurePorts, NothingElseIsAnsweredBeforeALogin) {
  open(nullptr, logins());
  Result<Client> client = connect({});
  ASSERT_TRUE(client.ok()) << "ApiVersions is answered: " << client.error().text;
  EXPECT_FALSE(client.value().ask<protocol::MetadataResponse>(protocol::MetadataRequest{}).ok());
  expect_event("received Metadata before SASL authentication, which this port requires");
}

TEST_F(SecurePorts, AfterALoginASecondOneIsRefusedAndAllGoesOn) {
  open(nullptr, logins());
  Result<Client> client = connect(as(By::plain, "alice", "secret"));
  ASSERT_TRUE(client.ok()) << client.error().text;
  SaslHandshakeRequest again;
  again.mechanism = "PLAIN";
  const auto answer = client.value().ask<SaslHandshakeResponse>(again);
  ASSERT_TRUE(answer.ok()) << answer.error().text;
  EXPECT_EQ(answer.value().error_code, static_cast<std::int16_t>(ErrorCode::ILLEGAL_SASL_STATE));
  EXPECT_TRUE(client.value().ask<protocol::MetadataResponse>(protocol::MetadataRequest{}).ok());
}

/// A login without a socket: what a client sends, and what it gets.
struct Desk {
  explicit Desk(LoginsRef who = logins()) : login(std::move(who)) {}
  template <class Request>
  server::Login::Step send(const Request& request, std::int16_t version) {
    return login.take(protocol::Slice::copy(protocol::request_frame(request, version, 7, "test").value().flat().substr(4)));
  }
  server::Login::Step shake(const std::string& mechanism, std::int16_t version = 1) {
    SaslHandshakeRequest request;
    request.mechanism = mechanism;
    return send(request, version);
  }
  server::Login::Step token(const std::string& bytes) {
    SaslAuthenticateRequest request;
    request.auth_bytes.data = bytes;
    return send(request, 2);
  }
  server::Login login;
};

template <class Response>
Response read(const server::Login::Step& step, std::int16_t version) {
  const protocol::ApiInfo* api = protocol::find_api(Response::kMessage.api_key);
  const auto opened = protocol::open_response(protocol::Slice::copy(step.answer.value().flat().substr(4)), *api, version);
  return protocol::decode<Response>(opened.value().body, version, opened.value().frame.owner).value();
}

TEST(LoginOfAClient, PlainIsReadAsKafkaReadsIt) {
  const std::vector<std::pair<std::string, std::string>> refused = {
      {"", "Invalid SASL/PLAIN response: expected 3 tokens, got 1"},
      {"alice\0secret"s, "Invalid SASL/PLAIN response: expected 3 tokens, got 2"},
      {"a\0b\0c\0d\0e"s, "Invalid SASL/PLAIN response: expected 3 tokens, got 4"},
      {"\0\0secret"s, "Authentication failed: username not specified"},
      {"\0alice\0"s, "Authentication failed: password not specified"},
      {"bob\0alice\0secret"s, "Authentication failed: Client requested an authorization id that is different from username"},
      {"\0\xff\xfe\0x"s, "Authentication failed: Invalid username or password"},
      {"\0"s + std::string(40000, 'u') + "\0x"s, "Authentication failed: Invalid username or password"}};
  for (const auto& [token, text] : refused) {
    Desk desk;
    desk.shake("PLAIN");
    const auto step = desk.token(token);
    ASSERT_TRUE(step.answer.has_value());
    const auto answer = read<SaslAuthenticateResponse>(step, 2);
    EXPECT_EQ(answer.error_code, static_cast<std::int16_t>(ErrorCode::SASL_AUTHENTICATION_FAILED));
    EXPECT_EQ(answer.error_message, text);
    EXPECT_TRUE(step.end.has_value());
    EXPECT_FALSE(desk.login.done());
  }
  Desk desk;
  desk.shake("PLAIN");
  EXPECT_FALSE(desk.token("alice\0alice\0secret"s).end.has_value());
  EXPECT_TRUE(desk.login.done());
}

TEST(LoginOfAClient, WhatIsOutOfTurnGetsIllegalSaslState) {
  Desk twice;
  EXPECT_THAT(read<SaslHandshakeResponse>(twice.shake("PLAIN"), 1).mechanisms, ElementsAre("PLAIN", "SCRAM-SHA-512", "SCRAM-SHA-256"));
  const auto step = twice.shake("PLAIN");
  EXPECT_EQ(read<SaslHandshakeResponse>(step, 1).error_code, static_cast<std::int16_t>(ErrorCode::ILLEGAL_SASL_STATE));
  EXPECT_EQ(step.end, "received SaslHandshake during SASL authentication");
  Desk other;
  other.shake("PLAIN");
  EXPECT_EQ(read<protocol::MetadataResponse>(other.send(protocol::MetadataRequest{}, 13), 13).error_code, static_cast<std::int16_t>(ErrorCode::ILLEGAL_SASL_STATE));
  Desk early;
  const auto closed = early.token("\0alice\0secret"s);
  EXPECT_FALSE(closed.answer.has_value());
  EXPECT_TRUE(closed.end.has_value());
  Desk versions;
  EXPECT_TRUE(versions.send(protocol::ApiVersionsRequest{}, 0).to_cluster);
  versions.login.versions_told();
  EXPECT_TRUE(versions.send(protocol::ApiVersionsRequest{}, 0).end.has_value()) << "once is enough for Kafka";
}

TEST(LoginOfAClient, BeforeKafka1TokensCameBare) {
  Desk desk;
  desk.shake("PLAIN", 0);
  const auto step = desk.login.take(protocol::Slice::copy("\0alice\0secret"s));
  EXPECT_EQ(step.answer.value().flat(), "\0\0\0\0"s);
  EXPECT_TRUE(desk.login.done());
  Desk wrong;
  wrong.shake("PLAIN", 0);
  const auto refused = wrong.login.take(protocol::Slice::copy("\0alice\0no"s));
  EXPECT_FALSE(refused.answer.has_value()) << "there is no word for it";
  EXPECT_TRUE(refused.end.has_value());
}

TEST(LoginOfAClient, ScramTakesNamesWithCommasAndNothingThatIsNoScram) {
  Desk desk(logins({"a,b=c:secret"}));
  desk.shake("SCRAM-SHA-256");
  remote::ScramClient client(remote::ScramHash::sha256, "a,b=c", "secret", "nonce");
  const auto first = read<SaslAuthenticateResponse>(desk.token(client.first()), 2);
  EXPECT_EQ(first.error_code, 0);
  const auto last = read<SaslAuthenticateResponse>(desk.token(client.final(first.auth_bytes.data).value()), 2);
  EXPECT_TRUE(client.check(last.auth_bytes.data).ok()) << last.error_message.value_or("");
  EXPECT_TRUE(desk.login.done());
  for (const char* token : {"", "n", "n,,", "n,,n=alice", "n,,n=alice,r=", "y,,n=alice,r=x", "n,,r=x,n=alice", "n,,n=al=ice,r=x", "n,,n=alice,r=x,more", "p=tls-unique,,n=alice,r=x", "n,,n=\xc3\xa9,r=x"}) {
    Desk odd;
    odd.shake("SCRAM-SHA-512");
    EXPECT_EQ(odd.token(token).end, "SASL authentication with SCRAM-SHA-512 failed: the client's first message is not a valid SCRAM message") << token;
  }
  for (const char* token : {"", ",p=", "c=biws,p=AAAA", "c=biws,r=x,p=AAAA", "c=biws,r=x,p=A", "p=AAAA,r=x,c=biws"}) {
    Desk odd;
    odd.shake("SCRAM-SHA-512");
    EXPECT_FALSE(odd.token("n,,n=alice,r=x").end.has_value());
    EXPECT_TRUE(odd.token(token).end.has_value()) << token;
    EXPECT_FALSE(odd.login.done());
  }
}

// librdkafka 2.0.2 puts its own nonce before the server's, which begins with it already. Kafka lets it in.
TEST(LoginOfAClient, ScramTakesANonceThatOnlyEndsAsItShould) {
  constexpr auto kHash = remote::ScramHash::sha256;
  Desk desk;
  desk.shake("SCRAM-SHA-256");
  const std::string first = read<SaslAuthenticateResponse>(desk.token("n,,n=alice,r=mine"), 2).auth_bytes.data;
  const std::size_t salt_at = first.find(",s=") + 3;
  const std::string nonce = first.substr(2, salt_at - 5), salt = remote::from_base64(first.substr(salt_at, first.find(",i=") - salt_at)).value();
  std::string salted(32, '\0');
  PKCS5_PBKDF2_HMAC("secret", 6, reinterpret_cast<const unsigned char*>(salt.data()), static_cast<int>(salt.size()), 4096, EVP_sha256(), 32,
                    reinterpret_cast<unsigned char*>(salted.data()));
  const std::string last = "c=biws,r=mine" + nonce;
  std::string proof = remote::scram_signature(kHash, salted, "Client Key");
  const std::string mask = remote::scram_signature(kHash, remote::scram_secret(kHash, "secret", salt, 4096).stored_key, "n=alice,r=mine," + first + "," + last);
  for (std::size_t i = 0; i < proof.size(); ++i) proof[i] = static_cast<char>(proof[i] ^ mask[i]);
  EXPECT_EQ(desk.token(last + ",p=" + remote::to_base64(proof)).end, std::nullopt);
  EXPECT_TRUE(desk.login.done());
}

TEST(LoginOfAClient, RandomBytesNeverGetInAndEndNothing) {
  std::mt19937 chance(1);  // NOLINT: the same each time
  const LoginsRef who = logins();
  const std::vector<std::string> seeds = {"\0alice\0secret"s, "n,,n=alice,r=x", "n,a=alice,m=x,n=alice,r=x,e=f", "c=biws,r=x,p=AAAA"};
  for (int i = 0; i < 20000; ++i) {
    Desk desk(who);
    const std::int16_t version = i % 2;
    desk.shake(std::string(who->mechanisms[static_cast<std::size_t>(i) % 3]->name), version);
    for (int n = 0; n < 2; ++n) {
      std::string bytes = chance() % 3 == 0 ? std::string(chance() % 64, ' ') : seeds[chance() % seeds.size()];
      for (std::size_t changed = bytes.empty() ? 0 : 1 + chance() % bytes.size(); changed > 0; --changed) bytes[chance() % bytes.size()] = static_cast<char>(chance());
      const auto step = chance() % 2 == 0 || version == 0 ? desk.login.take(protocol::Slice::copy(bytes)) : desk.token(bytes);
      if (step.end) break;
    }
    EXPECT_FALSE(desk.login.done());
  }
}

TEST_F(SecurePorts, HugeAndEmptyTokensEndTheirConnectionAlone) {
  open(nullptr, logins());
  const auto begin = [&] {
    Result<Client> client = connect({});
    SaslHandshakeRequest request;
    request.mechanism = "PLAIN";
    EXPECT_TRUE(client.value().ask<SaslHandshakeResponse>(request).ok());
    return client;
  };
  Result<Client> huge = begin(), empty = begin();
  SaslAuthenticateRequest request;
  EXPECT_EQ(empty.value().ask<SaslAuthenticateResponse>(request).value().error_code, static_cast<std::int16_t>(ErrorCode::SASL_AUTHENTICATION_FAILED));
  request.auth_bytes.data.assign(10 << 20, 'x');
  EXPECT_FALSE(huge.value().ask<SaslAuthenticateResponse>(request).ok());
  expect_event("the maximum is 524288");
  expect_in(as(By::plain, "alice", "secret"));
}

// --- Options of `highwater serve`

class Secured : public SecurePorts {
 protected:
  Secured() : folder_(std::filesystem::temp_directory_path() / ("hw-secure-" + std::to_string(getpid()))) { std::filesystem::create_directories(folder_); }
  ~Secured() override { std::filesystem::remove_all(folder_); }
  std::string path(const char* name) const { return (folder_ / name).string(); }
  /// As `highwater serve` and then a client with the file.
  void expect_in_with(const SecureOptions& options) {
    ListenOptions listen;
    const Result<std::string> text = secure(options, listen);
    ASSERT_TRUE(text.ok()) << text.error().text;
    open(listen.tls, listen.logins);
    const auto read = remote::client_properties(remote::read_properties(text.value()));
    ASSERT_TRUE(read.ok()) << read.error().text << "\n" << text.value();
    expect_in(*read.value().security);
  }
  std::filesystem::path folder_;
};

TEST_F(Secured, ClientPropertiesLeadIn) {
  SecureOptions options;
  options.tls = true;
  options.users = {"al\"ice:s e\\cr=\"et;\xc3\xa9", "bob:b"};
  options.mechanisms = {"SCRAM-SHA-512", "PLAIN"};
  expect_in_with(options);
}

TEST_F(Secured, FilesAreWrittenForThoseWhoTakeFiles) {
  SecureOptions options;
  options.tls = true;
  options.ca_out = path("ca.pem");
  options.client_out = path("client.pem");
  expect_in_with(options);
#if !defined(_WIN32)
  EXPECT_EQ(std::filesystem::status(options.client_out).permissions(), std::filesystem::perms::owner_read | std::filesystem::perms::owner_write);
#endif
}

TEST_F(Secured, OwnCertificatesAreTaken) {
  const Certificate own = maker_.for_server({"127.0.0.1"}).value();
  SecureOptions options;
  options.tls = true;
  options.certificate = path("cert.pem");
  options.key = path("key.pem");
  ASSERT_TRUE(write_file("", options.certificate, own.chain, false) && write_file("", options.key, own.key, true));
  ListenOptions listen;
  ASSERT_TRUE(secure(options, listen).ok());
  open(listen.tls);
  expect_in(trusting(maker_.ca()));
}

TEST_F(Secured, AFaultNamesItsOption) {
  const auto why = [](const SecureOptions& options) {
    ListenOptions listen;
    const Result<std::string> out = secure(options, listen);
    return out.ok() ? "nothing" : out.error().text.english();
  };
  SecureOptions options;
  options.users = {"alice"};
  EXPECT_EQ(why(options), "--sasl: expected USER:PASSWORD");
  options.users = {"alice:secret"};
  options.mechanisms = {"GSSAPI"};
  EXPECT_THAT(why(options), HasSubstr("--sasl-mechanism: GSSAPI: unknown mechanism"));
  options = {};
  options.tls = true;
  options.certificate = path("none.pem");
  EXPECT_THAT(why(options), HasSubstr("--tls-key"));
  options.key = options.certificate;
  EXPECT_THAT(why(options), AllOf(HasSubstr("--tls-cert: "), HasSubstr("No such file")));
  ASSERT_TRUE(write_file("", options.certificate, "no certificate", false));
  EXPECT_THAT(why(options), HasSubstr("cannot read the server certificate"));
  ASSERT_TRUE(write_file("", options.certificate, maker_.for_client("x").value().chain, false));
  options.key = path("key.pem");
  ASSERT_TRUE(write_file("", options.key, maker_.for_client("x").value().key, false));
  EXPECT_THAT(why(options), HasSubstr("the key does not match the server certificate"));
  options = {};
  options.tls = true;
  options.ca_out = path("no/such/folder");
  EXPECT_THAT(why(options), HasSubstr("--tls-ca-out: "));
}

}  // namespace serve_logins_test
}  // namespace hw::server
