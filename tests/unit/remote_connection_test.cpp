// A Connection against a scripted broker: certificates, quotas, SASL sessions and OAUTHBEARER.
#include <gmock/gmock.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <fstream>
#include <iterator>

#include "core/protocol/generated/access.h"
#include "core/remote/client.h"
#include "remote_fixtures.h"

namespace hw::remote {
namespace remote_connection_test {

using fixtures::error_of;
using fixtures::Peer;
using fixtures::Server;
using protocol::ApiKey;
using std::chrono::milliseconds;
using testing::AllOf;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;
using Clock = std::chrono::steady_clock;

struct Script {
  std::int32_t throttle_time_ms = 0;
  std::int16_t newest_api_versions = 3;
  /// It applies to the first session. Later sessions do not expire.
  std::int64_t session_lifetime_ms = 0;
  /// The challenge that rejects a token.
  std::string challenge;
  /// The broker closes the connection after this many Metadata responses.
  int metadata_responses = 1000;
};

std::string respond(Script& script, const protocol::OpenedRequest& request, Server& server) {
  const auto frame = [&](const auto& response) {
    return protocol::response_frame(response, request.version, request.header.correlation_id).value().flat();
  };
  if (request.api->key == ApiKey::api_versions) {
    protocol::ApiVersionsResponse response;
    for (const ApiKey key : {ApiKey::metadata, ApiKey::sasl_handshake, ApiKey::sasl_authenticate, ApiKey::api_versions}) {
      auto& api = response.api_keys.emplace_back();
      api.api_key = static_cast<std::int16_t>(key);
      api.max_version = key == ApiKey::api_versions ? script.newest_api_versions : std::int16_t{9};
    }
    return frame(response);
  }
  if (request.api->key == ApiKey::sasl_handshake) return frame(protocol::SaslHandshakeResponse{});
  if (request.api->key == ApiKey::sasl_authenticate) {
    const std::string message = protocol::decode_body<protocol::SaslAuthenticateRequest>(request).value().auth_bytes.data;
    server.record(message);
    protocol::SaslAuthenticateResponse response;
    response.session_lifetime_ms = std::exchange(script.session_lifetime_ms, 0);
    response.auth_bytes.data = script.challenge;
    if (message == "\001") response.error_code = static_cast<std::int16_t>(ErrorCode::SASL_AUTHENTICATION_FAILED);
    return frame(response);
  }
  if (script.metadata_responses-- <= 0) return {};
  server.record("Metadata");
  protocol::MetadataResponse response;
  response.throttle_time_ms = script.throttle_time_ms;
  return frame(response);
}

Server::Handler broker(Script script = {}) {
  return [script = std::move(script)](Server& server, Peer& peer) mutable {
    for (std::string prefix = peer.read(4); prefix.size() == 4; prefix = peer.read(4)) {
      std::size_t size = 0;
      for (const char c : prefix) size = size * 256 + static_cast<unsigned char>(c);
      const std::string response = respond(script, protocol::open_request(protocol::Slice::copy(peer.read(size))).value(), server);
      if (response.empty()) return;
      peer.write(response);
    }
  };
}

Result<Client> connect(const Server& server, const Result<ClientProperties>& properties = ClientProperties{},
                       const std::string& server_name = {}) {
  if (!properties.ok()) return properties.error();
  return Client::connect({server.address()}, {60000, "test", properties.value().security, server_name});
}

Result<protocol::MetadataResponse> metadata(Result<Client>& client) {
  if (!client.ok()) return client.error();
  return client.value().ask<protocol::MetadataResponse>(protocol::MetadataRequest{});
}

Result<ClientProperties> trusting(const std::string& pem, const std::string& more = {}) {
  const fixtures::Folder folder;
  return fixtures::load("security.protocol=SSL\nssl.truststore.location=" + folder.write("ca.pem", pem) + "\n" + more);
}

/// server::CertificateMaker cannot make an intermediate CA.
struct Issued {
  Issued(const char* name, const Issued* issuer, bool is_ca) {
    X509* x509 = certificate.get();
    X509_set_version(x509, X509_VERSION_3);
    X509_gmtime_adj(X509_getm_notBefore(x509), -3600);
    X509_gmtime_adj(X509_getm_notAfter(x509), 3600);
    X509_set_pubkey(x509, key.get());
    X509_NAME_add_entry_by_txt(X509_get_subject_name(x509), "CN", MBSTRING_ASC, reinterpret_cast<const unsigned char*>(name), -1,
                               -1, 0);
    const Issued& signer = issuer != nullptr ? *issuer : *this;
    X509_set_issuer_name(x509, X509_get_subject_name(signer.certificate.get()));
    X509_EXTENSION* extension = X509V3_EXT_conf_nid(nullptr, nullptr, NID_basic_constraints, is_ca ? "CA:TRUE" : "CA:FALSE");
    X509_add_ext(x509, extension, -1);
    X509_EXTENSION_free(extension);
    X509_sign(x509, signer.key.get(), EVP_sha256());
    const std::unique_ptr<BIO, decltype(&BIO_free)> bio(BIO_new(BIO_s_mem()), BIO_free);
    const auto drain = [&bio] {
      std::string text(BIO_ctrl_pending(bio.get()), '\0');
      BIO_read(bio.get(), text.data(), static_cast<int>(text.size()));
      return text;
    };
    PEM_write_bio_X509(bio.get(), x509);
    pem = drain();
    PEM_write_bio_PrivateKey(bio.get(), key.get(), nullptr, nullptr, 0, nullptr, nullptr);
    key_pem = drain();
  }

  std::shared_ptr<EVP_PKEY> key{EVP_EC_gen("P-256"), EVP_PKEY_free};
  std::shared_ptr<X509> certificate{X509_new(), X509_free};
  std::string pem;
  std::string key_pem;
};

TEST(RemoteConnection, ATrustStoreMayHoldTheRootTheIntermediateOrTheLeaf) {
  const Issued root("root", nullptr, true);
  const Issued intermediate("intermediate", &root, true);
  const Issued leaf("broker.test", &intermediate, false);
  const Server server(broker(), server::PortTls{{leaf.pem + intermediate.pem, leaf.key_pem}, {}});
  for (const Issued* trusted : {&root, &intermediate, &leaf}) {
    EXPECT_EQ(error_of(connect(server, trusting(trusted->pem), "broker.test")), "no error");
    EXPECT_THAT(error_of(connect(server, trusting(trusted->pem), "other.test")), HasSubstr("not valid for the name other.test"));
  }
  const Issued sibling("broker.test", &intermediate, false);
  EXPECT_THAT(error_of(connect(server, trusting(sibling.pem), "broker.test")), HasSubstr("not trusted"));
  EXPECT_EQ(error_of(connect(server, trusting(sibling.pem, "enable.ssl.certificate.verification=false"))), "no error");
}

TEST(RemoteConnection, TheServerNameIsVerifiedAndSentAsSni) {
  const server::CertificateMaker maker = server::CertificateMaker::make().value();
  Server server(broker(), server::PortTls{maker.for_server({"broker.test"}).value(), {}});
  EXPECT_THAT(error_of(connect(server, trusting(maker.ca()))), HasSubstr("not valid for the name 127.0.0.1"));
  EXPECT_EQ(error_of(connect(server, trusting(maker.ca()), "broker.test")), "no error");
  EXPECT_THAT(server.log(), ElementsAre("SNI broker.test"));
}

TEST(RemoteConnection, AMissingClientCertificateIsNamed) {
  const server::CertificateMaker maker = server::CertificateMaker::make().value();
  const Server server(broker(), server::PortTls{maker.for_server({"127.0.0.1"}).value(), maker.ca()});
  EXPECT_THAT(error_of(connect(server, trusting(maker.ca()))), HasSubstr("requires a client certificate that it trusts"));
}

TEST(RemoteConnection, OnlyADisconnectAtTheFirstRequestSuggestsSasl) {
  const Server server(broker({.metadata_responses = 1}));
  Result<Client> client = connect(server);
  ASSERT_EQ(error_of(metadata(client)), "no error");
  EXPECT_EQ(error_of(metadata(client)), "the broker closed the connection");
  const Result<protocol::MetadataResponse> first = metadata(client);
  EXPECT_THAT(error_of(first), HasSubstr("may require SASL authentication (use --config with security.protocol=SASL_PLAINTEXT"));
  EXPECT_EQ(first.error().code, ErrorCode::NETWORK_EXCEPTION);
}

TEST(RemoteConnection, TheNextRequestWaitsForTheThrottleTime) {
  const Server server(broker({.throttle_time_ms = 150}));
  Result<Client> client = connect(server);
  const Clock::time_point start = Clock::now();
  EXPECT_EQ(error_of(metadata(client)), "no error");
  client.value().connection().close();
  EXPECT_EQ(error_of(metadata(client)), "no error");
  EXPECT_EQ(error_of(metadata(client)), "no error");
  EXPECT_GE(Clock::now() - start, milliseconds(300));
}

TEST(RemoteConnection, ALongThrottleIsReportedAndNothingIsSent) {
  const Server server(broker({.throttle_time_ms = 3600000}));
  Result<Client> client = connect(server);
  ASSERT_EQ(error_of(metadata(client)), "no error");
  const std::int64_t asked = client.value().connection().asked();
  EXPECT_THAT(error_of(metadata(client)), HasSubstr("exceeded a quota"));
  EXPECT_EQ(client.value().connection().asked(), asked);
}

TEST(RemoteConnection, ABrokerBeforeKip219HasWaitedAlready) {
  const Server server(broker({.throttle_time_ms = 3600000, .newest_api_versions = 1}));
  Result<Client> client = connect(server);
  EXPECT_EQ(error_of(metadata(client)), "no error");
  EXPECT_EQ(error_of(metadata(client)), "no error");
}

TEST(RemoteConnection, ASessionIsRenewedBeforeTheNextRequestAndIsNotCounted) {
  // Its renewal is due from the moment that it begins.
  Server server(broker({.session_lifetime_ms = 1}));
  Result<Client> client =
      connect(server, fixtures::load("security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.username=a\nsasl.password=b"));
  ASSERT_TRUE(client.ok()) << error_of(client);
  const std::int64_t asked = client.value().connection().asked();
  EXPECT_EQ(error_of(metadata(client)), "no error");
  EXPECT_EQ(error_of(metadata(client)), "no error");
  const std::string plain("\0a\0b", 4);
  EXPECT_THAT(server.log(), ElementsAre(plain, plain, "Metadata", "Metadata"));
  EXPECT_EQ(client.value().connection().asked(), asked + 2);
}

TEST(RemoteConnection, ConnectionsShareATokenAndSendTheExtensions) {
  Server server(broker());
  const fixtures::Folder folder;
  const std::string runs = folder.path() + "/runs";
  const Result<ClientProperties> properties = fixtures::load(
      "security.protocol=SASL_PLAINTEXT\nsasl.oauthbearer.extensions=identityPoolId=pool-1\n"
      "sasl.jaas.config=OAuthBearerLoginModule required extension_logicalCluster='lkc-1';",
      "echo run >> " + runs + " && echo abc");
  for (int i = 0; i < 3; ++i) EXPECT_EQ(error_of(connect(server, properties)), "no error");
  EXPECT_EQ(server.log(),
            std::vector<std::string>(3, "n,,\001auth=Bearer abc\001identityPoolId=pool-1\001logicalCluster=lkc-1\001\001"));
  std::ifstream words(runs);
  EXPECT_EQ(std::distance(std::istream_iterator<std::string>(words), {}), 1);
}

TEST(RemoteConnection, OnlyARejectedTokenIsAFailedAuthentication) {
  Server server(broker({.challenge = R"({"status":"invalid_token","was":"MARKER"})"}));
  const std::string sasl = "security.protocol=SASL_PLAINTEXT";
  const Result<Client> rejected = connect(server, fixtures::load(sasl, "echo MARKER"));
  EXPECT_THAT(error_of(rejected), AllOf(HasSubstr("invalid_token"), Not(HasSubstr("MARKER"))));
  EXPECT_EQ(rejected.error().code, ErrorCode::SASL_AUTHENTICATION_FAILED);
  EXPECT_THAT(server.log(), Contains("\001"));
  const Result<Client> no_token = connect(server, fixtures::load(sasl, "exit 4"));
  EXPECT_THAT(error_of(no_token), HasSubstr("the token command exited with status 4"));
  EXPECT_EQ(no_token.error().code, ErrorCode::NETWORK_EXCEPTION);
}

}  // namespace remote_connection_test
}  // namespace hw::remote
