// client.properties as Kafka, librdkafka and cloud providers write it.
#include <gmock/gmock.h>

#include <string>
#include <utility>
#include <vector>

#include "core/remote/jaas.h"
#include "remote_fixtures.h"

namespace hw::remote {
namespace remote_config_test {

using fixtures::error_of;
using fixtures::load;
using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;
using testing::Pair;

const std::string kPlain = "security.protocol=SASL_SSL\nsasl.mechanism=PLAIN\n";
const std::string kJaas = "sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required ";
const std::string kOauth = "security.protocol=SASL_SSL\nsasl.mechanism=OAUTHBEARER\n";
const std::string kMsk =
    "security.protocol=SASL_SSL\nsasl.mechanism=AWS_MSK_IAM\nsasl.jaas.config=software.amazon.msk.auth.iam.IAMLoginModule "
    "required;\n"
    "sasl.client.callback.handler.class=software.amazon.msk.auth.iam.IAMClientCallbackHandler\n";

Security security_of(const std::string& text, const std::string& token_command = {}) {
  const Result<ClientProperties> properties = load(text, token_command);
  EXPECT_TRUE(properties.ok()) << error_of(properties) << "\n" << text;
  return properties.ok() ? *properties.value().security : Security{Tls{}, Login{}};
}

std::string replace_newlines(const std::string& text, const std::string& with) {
  std::string out;
  for (const char c : text.substr(0, text.size() - 1)) out += c == '\n' ? with : std::string(1, c);
  return out + "\n";
}

TEST(RemoteConfig, EveryFormOfOneLoginGivesTheSameCredentials) {
  std::string utf16 = "\xFF\xFE";
  for (const char c : kPlain + kJaas + "username=\"alice\" password=\"se/cret\";\r\n") utf16 += {c, '\0'};
  const std::vector<std::string> forms = {
      kPlain + kJaas + "username='alice' password='se/cret';\nclient.dns.lookup=use_all_dns_ips\nbasic.auth.user.info=a:b\n",
      kPlain + kJaas + "\\\n  username = \"alice\" \\\n  password = se/cret ;",
      kPlain + kJaas + "username=alice password='se/cret'",
      "\xEF\xBB\xBF Security.Protocol : sasl_ssl \r\nSASL.mechanism\tplain\t\r\n" + kJaas + "username=alice password='se/cret';",
      "security.protocol=sasl_ssl\nsasl.mechanisms=PLAIN\nsasl.username=alice\nsasl.password=se/cret\nssl.ca.location=probe\n",
      utf16};
  for (const std::string& text : forms) {
    const Security security = security_of(text);
    EXPECT_EQ(security.shown().english(), "alice with PLAIN over TLS") << text;
    EXPECT_EQ(security.login->password, "se/cret") << text;
  }
  EXPECT_EQ(load("metadata.broker.list=a:1,b:2").value().bootstrap, "a:1,b:2");
}

TEST(RemoteConfig, AFileOfJavaIsLatin1AndOneOfLibrdkafkaIsUtf8) {
  const auto password = [](const std::string& text) { return security_of(text).login->password; };
  EXPECT_EQ(password(kPlain + kJaas + "username=a password='\xFC';"), "\u00FC");
  EXPECT_EQ(password(kPlain + kJaas + "username=a password='\u00FC';"), "\u00C3\u00BC");
  EXPECT_EQ(password("\uFEFF" + kPlain + kJaas + "username=a password='\u00FC';"), "\u00FC");
  EXPECT_EQ(password(kPlain + "sasl.username=a\nsasl.password=\u00FC"), "\u00FC");
  EXPECT_THAT(error_of(load(kPlain + "sasl.username=a\nsasl.password=\xFC")), HasSubstr("line 4: the file is not UTF-8"));
}

TEST(RemoteConfig, ABackslashIsLiteralInTheSettingsOfLibrdkafka) {
  for (const char* password : {R"(ab\cd)", R"(a\\b\n\u0041)", R"(ends\)"}) {
    const Security security = security_of(kPlain + "sasl.password=" + password + "\nsasl.username=CORP\\tom\n");
    EXPECT_EQ(security.login->password, password);
    EXPECT_EQ(security.login->user, R"(CORP\tom)");
  }
  const std::string shared = "ssl.key.password=a\\\\b\n";
  EXPECT_EQ(read_properties(shared + "ssl.key.location=k.pem").at("ssl.key.password"), R"(a\\b)");
  EXPECT_EQ(read_properties(shared + "ssl.keystore.location=k.p12").at("ssl.key.password"), R"(a\b)");
  EXPECT_EQ(read_properties("sasl.mechanisms=PLAIN\nssl.ca.pem=a\\nb").at("ssl.ca.pem"), "a\nb");
}

TEST(RemoteConfig, JaasHasBothQuotesEscapesAndComments) {
  const Result<JaasEntry> entry =
      parse_jaas_config(R"(a.Module /* note="x" */ REQUIRED a='it\'s "x";' b="\t\101\\\q" c="password='no'" d="" ; // end)");
  ASSERT_TRUE(entry.ok()) << error_of(entry);
  EXPECT_EQ(entry.value().module, "a.Module");
  EXPECT_THAT(entry.value().options,
              ElementsAre(Pair("a", "it's \"x\";"), Pair("b", "\tA\\q"), Pair("c", "password='no'"), Pair("d", "")));
}

TEST(RemoteConfig, AddressesMayHaveSpacesAndAListenerName) {
  EXPECT_THAT(read_addresses(" a:1, SASL_SSL://b:2 ,my-listener://[::1]:3,").value(),
              ElementsAre(Address{"a", 1}, Address{"b", 2}, Address{"::1", 3}));
  for (const char* text : {"a:1 b:2", "SSL://a", "SSL://:1", ","}) EXPECT_FALSE(read_addresses(text).ok()) << text;
  EXPECT_EQ(shown(AddressMap::read("a:1 = b:2, * = c").value()({"x", 3})), "c:3");
}

TEST(RemoteConfig, ASettingWithoutEffectIsAWarningAsInKafka) {
  const std::string login = kPlain + "sasl.username=alice\nsasl.password=MARKER\n";
  const std::vector<std::pair<std::string, std::string>> cases = {
      {login + "ssl.truststore.locaton=/x", "ssl.truststore.locaton is ignored"},
      {login + "ssl.crl.location=/x", "ssl.crl.location"},
      {login + "sasl.pasword=MARKER", "sasl.pasword"},
      {"security.protocl=SSL", "security.protocl"},
      {"sasl.mechanism=PLAIN\nsasl.username=a\nsasl.password=MARKER", "security.protocol is not set"},
      {"KAFKA_SECURITY_PROTOCOL=SSL", "security.protocol is not set"}};
  for (const auto& [text, cause] : cases) {
    const Texts warnings = security_of(text).warnings;
    ASSERT_EQ(warnings.size(), 1U) << text;
    EXPECT_THAT(warnings[0].english(), AllOf(HasSubstr(cause), Not(HasSubstr("MARKER"))));
  }
  EXPECT_TRUE(security_of(login).warnings.empty());
}

TEST(RemoteConfig, AnErrorNamesItsCauseAndNoSecret) {
  const std::string login = kPlain + "sasl.username=alice\nsasl.password=MARKER\n";
  const std::string endpoint = kOauth + "sasl.oauthbearer.client.secret=MARKER\nsasl.oauthbearer.token.endpoint.url=";
  const std::vector<std::pair<std::string, std::string>> cases = {
      {kPlain + kJaas + "username='alice' password='MARKER;", "the closing quote is missing"},
      {kPlain + kJaas + "username=alice password=a MARKER;", "expected name=\"value\""},
      {kPlain + kJaas + "username=alice password=\xE2\x80\x9CMARKER\xE2\x80\x9D;", "curly quotes"},
      {kPlain + kJaas + "username=alice password=\x93MARKER\x94;", "curly quotes"},
      {"\uFEFF" + kPlain + kJaas + "username=alice password=\u201CMARKER\u201D;", "curly quotes"},
      {kPlain + kJaas + "\nusername=alice\npassword=MARKER;", "backslash"},
      {kPlain + kJaas + "username=alice; password=MARKER;", "after the semicolon"},
      {kPlain + kJaas + "username=alice pasword=MARKER;", "password is missing"},
      {kPlain + kJaas + "username=a password=MARKER tokenauth=true;", "delegation tokens"},
      {kPlain + "sasl.jaas.config=MARKER MARKER;", "expected \"required\""},
      {kPlain + "sasl.jaas.config=MARKER required;", "login module is not supported"},
      {login + kJaas + "username=alice password=other;", "sasl.jaas.config and sasl.password"},
      {login + "sasl.mechanisms=SCRAM-SHA-512", "sasl.mechanism and sasl.mechanisms"},
      {login + "Security.Protocol=PLAINTEXT", "security.protocol is set twice"},
      {login + "ssl.keystore.type=PKCS11", "ssl.keystore.type=PKCS11"},
      {login + "ssl.enabled.protocols=TLSv1.1", "ssl.enabled.protocols"},
      {login + "ssl.cipher.suites=TLS_NONSENSE", "ssl.cipher.suites"},
      {login + "ssl.cipher.suites=NONSENSE", "ssl.cipher.suites"},
      {login + "ssl.endpoint.identification.algorithm=htps", "ssl.endpoint.identification.algorithm"},
      {login + "enable.ssl.certificate.verification=no", "enable.ssl.certificate.verification"},
      {login + "sasl.login.callback.handler.class=com.example.Vault", "Java plug-ins"},
      {login + "config.providers=env\nssl.key.password=${env:MARKER}", "config.providers"},
      {login + "ssl.keystore.key=-----BEGIN PRIVATE KEY-----\nMARKER\n-----END PRIVATE KEY-----", "backslash"},
      {login + "ssl.key.location=-----BEGIN PRIVATE KEY----- MARKER -----END PRIVATE KEY-----", "ssl.key.location: cannot read"},
      {login + "ssl.keystore.location=/no/such\\\nssl.keystore.password=MARKER", "ssl.keystore.location: cannot read"},
      {"security.protocol=SASL_SSL\\\nsasl.password=MARKER", "security.protocol=SASL_SSL"},
      {"bootstrap.servers=SASL_SSL://a:1", "security.protocol is not set"},
      {std::string("\x01\x02\0\0\0\x03MARKER", 12), "--config: cannot read"},
      {kMsk, "--token-command"},
      {kOauth + "sasl.login.callback.handler.class=software.amazon.msk.auth.iam.IAMOAuthBearerLoginCallbackHandler", "MSK"},
      {kOauth + "sasl.login.callback.handler.class=io.strimzi.Handler", "--token-command"},
      {kOauth + "token.command=echo MARKER\ntoken-command=echo MARKER", "OAUTHBEARER requires a token"},
      {kOauth + "sasl.oauthbearer.assertion.file=/x", "client credentials grant"},
      {kOauth + "sasl.oauthbearer.extensions=auth=MARKER", "invalid SASL extension"},
      {endpoint + "https://127.0.0.1/token", "client id and secret"},
      {endpoint + "https://id:MARKER@127.0.0.1/token", "without a username or password"},
      {endpoint + "ftp://127.0.0.1/token", "expected https://"}};
  for (const auto& [text, cause] : cases)
    EXPECT_THAT(error_of(load(text)), AllOf(HasSubstr(cause), Not(HasSubstr("MARKER")))) << text;
}

TEST(RemoteConfig, VerificationIsOffOnlyWhenTheFileSaysSo) {
  const Tls strict = *security_of("security.protocol=SSL\nssl.protocol=TLSv1.3\nssl.truststore.type=JKS").tls;
  EXPECT_TRUE(strict.check_host && strict.check_certificate);
  EXPECT_FALSE(security_of("security.protocol=SSL\nssl.endpoint.identification.algorithm=none").tls->check_host);
  EXPECT_EQ(security_of("security.protocol=SSL\nenable.ssl.certificate.verification=false").shown().english(),
            "TLS (certificate not verified)");
  EXPECT_FALSE(security_of("security.protocol=SSL\nssl.enabled.protocols=TLSv1.3").tls->allow_tls12);
  const Tls suites = *security_of("security.protocol=SSL\nssl.cipher.suites=TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384").tls;
  EXPECT_EQ(suites.tls12_ciphers, "ECDHE-RSA-AES256-GCM-SHA384");
  EXPECT_FALSE(suites.allow_tls13);
}

TEST(RemoteConfig, ATokenCommandImpliesOauthbearerOverTls) {
  EXPECT_EQ(load_client_properties("", "signer").value().security->shown().english(), "OAUTHBEARER over TLS");
  EXPECT_EQ(security_of(kMsk, "signer").shown().english(), "OAUTHBEARER over TLS");
  EXPECT_EQ(security_of("security.protocol=SASL_PLAINTEXT", "signer").shown().english(), "OAUTHBEARER");
  EXPECT_THAT(error_of(load(kPlain, "signer")), HasSubstr("sasl.mechanism=PLAIN"));
  EXPECT_THAT(error_of(load("security.protocol=SSL", "signer")), HasSubstr("security.protocol=SSL"));
}

class RemoteStores : public testing::Test {
 protected:
  const server::CertificateMaker maker_ = server::CertificateMaker::make().value();
  const server::Certificate client_ = maker_.for_client("client").value();
  const fixtures::Folder folder_;
  const std::string ssl_ = "security.protocol=SSL\n";
};

TEST_F(RemoteStores, InlinePemMayBeContinuedOrEscaped) {
  for (const char* separator : {" \\\n    ", "\\\n", "\\n", "\\n\\\r\n"}) {
    const Tls tls = *security_of(ssl_ + "ssl.truststore.certificates=" + replace_newlines(maker_.ca(), separator) +
                                 "ssl.keystore.certificate.chain=" + replace_newlines(client_.chain, separator) +
                                 "ssl.keystore.key=" + replace_newlines(client_.key, separator))
                         .tls;
    EXPECT_EQ(tls.trusted, maker_.ca());
    EXPECT_EQ(tls.certificate, client_.chain);
    EXPECT_EQ(tls.key, client_.key);
  }
}

TEST_F(RemoteStores, LibrdkafkaNamesFilesDirectoriesAndPem) {
  const std::string ca = "ssl.ca.location=" + folder_.write("ca.pem", maker_.ca()) + "\n";
  EXPECT_EQ(security_of(ssl_ + "ssl.ca.location=" + folder_.path()).tls->trusted, maker_.ca());
  const std::string certificate = "ssl.certificate.location=" + folder_.write("client.pem", client_.chain) + "\n";
  const Tls tls = *security_of(ssl_ + ca + certificate + "ssl.key.pem=" + replace_newlines(client_.key, "\\n")).tls;
  EXPECT_EQ(tls.trusted, maker_.ca());
  EXPECT_EQ(tls.certificate, client_.chain);
  EXPECT_EQ(tls.key, client_.key);
  EXPECT_THAT(error_of(load(ssl_ + certificate)), HasSubstr("has no private key"));
  const std::string other_key = "ssl.key.location=" + folder_.write("other.key", maker_.for_client("other").value().key);
  EXPECT_THAT(error_of(load(ssl_ + other_key)), HasSubstr("has no certificate"));
  EXPECT_THAT(error_of(load(ssl_ + certificate + other_key)), HasSubstr("does not match"));
}

TEST_F(RemoteStores, LegacyPkcs12IsRead) {
  // `openssl pkcs12 -export -legacy -nokeys` made this store. It holds one certificate, encrypted with 40-bit RC2.
  const std::string store = from_base64(
                                "MIICTAIBAzCCAhIGCSqGSIb3DQEHAaCCAgMEggH/MIIB+zCCAfcGCSqGSIb3DQEHBqCCAegwggHkAgEAMIIB3QYJKoZIhvcN"
                                "AQcBMBwGCiqGSIb3DQEMAQYwDgQIqL9jlKu0xrUCAggAgIIBsFxNy6ptlzQ1pg3iSti9k9MflyZc3CEX5Mn7DKqIWcqLsplY"
                                "H5eaKSZa6h3Bd6B2ehOimrqUvWNIBNOiKkttyyFaq4VdngSCt8Jplk7vX1HLQwYqplCR7BftoMO+p6hBVOqw91n7gR4EFWMM"
                                "pXHEFyemP3M9JqtipuMk0KqOWQPXWQDm+ducKaspAt34SKXvteWr1CmthNhU+fEEGV025xlhDDSEOa+F7oeeyX3H5RGcqzH2"
                                "+ZqhoTsI3GJZS7VAWW6u1jTItjFulHhGgaoWTgm2jXBfKX5QYsaYoYb8CufF7JhZBcsWMGAGhiPWUf8RyIZKBhHA+l0Irx+N"
                                "mB/IXW1APLrspkkoxXvFuNyYuOARsAmbW89Vw5vGdoynGkDv0qUKmMLt7vMtFfs4e4QovHwihqzxkZGpS+Z2bvO527HQhD8e"
                                "lzXQVezQtjv0GMVtxWUo9tPuoFTbh2llN7gD21mR/kwFUB9/ojwiEW3pD+NRNX3rXEblsrJ6GLBOsv6M2k1d3XLrzvMmSpqv"
                                "dyzPuCBH3n+KgdrQUYH5QJNtGXscFiG2O3X5Naoa4JAsYHbPDTAxMCEwCQYFKw4DAhoFAAQUbgkO34NQU9PvPqQml+5MFM2Y"
                                "HSwECGohmQ8DY5rtAgIIAA==")
                                .value();
  const std::string text = ssl_ + "ssl.truststore.location=" + folder_.write("legacy.p12", store) + "\nssl.truststore.password=";
  EXPECT_THAT(security_of(text + "changeit").tls->trusted, HasSubstr("BEGIN CERTIFICATE"));
  EXPECT_THAT(error_of(load(text + "MARKER")), AllOf(HasSubstr("with this password"), Not(HasSubstr("MARKER"))));
}

}  // namespace remote_config_test
}  // namespace hw::remote
