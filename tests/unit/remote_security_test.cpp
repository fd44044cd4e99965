// client.properties, SCRAM, and addresses that lead elsewhere: what lets a client into a real cluster.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>

#include "core/remote/address.h"
#include "core/remote/properties.h"

namespace hw::remote {
namespace remote_security_test {

using testing::HasSubstr;

// RFC 7677 has this exchange.
TEST(RemoteSecurity, ScramIsAsItsRfcHasIt) {
  ScramClient client(ScramHash::sha256, "user", "pencil", "rOprNGfwEbeRWgbNEkqO");
  EXPECT_EQ(client.first(), "n,,n=user,r=rOprNGfwEbeRWgbNEkqO");
  const std::string server_first = "r=rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0,s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096";
  const Result<std::string> proof = client.final(server_first);
  ASSERT_TRUE(proof.ok()) << proof.error().text;
  EXPECT_EQ(proof.value(), "c=biws,r=rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0,p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=");
  EXPECT_TRUE(client.check("v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=").ok());
  EXPECT_FALSE(client.check("v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G8=").ok()) << "a server that does not know the password";
  EXPECT_FALSE(client.check("").ok());
}

TEST(RemoteSecurity, TheServersHalfFitsTheClients) {
  for (const ScramHash hash : {ScramHash::sha256, ScramHash::sha512}) {
    const ScramSecret secret = scram_secret(hash, "pencil", "salt", 4096);
    ScramClient client(hash, "a=b,c", "pencil", "abc");
    EXPECT_EQ(client.first(), "n,,n=a=3Db=2Cc,r=abc");
    const std::string first = "r=abcdef,s=" + to_base64("salt") + ",i=4096";
    const std::string final = client.final(first).value();
    const std::size_t at = final.find(",p=");
    const std::string signed_text = client.first().substr(3) + "," + first + "," + final.substr(0, at);
    EXPECT_TRUE(scram_proves(hash, secret, signed_text, from_base64(final.substr(at + 3)).value()));
    EXPECT_FALSE(scram_proves(hash, scram_secret(hash, "pen", "salt", 4096), signed_text, from_base64(final.substr(at + 3)).value()));
    EXPECT_FALSE(scram_proves(hash, secret, signed_text, ""));
    EXPECT_TRUE(client.check("v=" + to_base64(scram_signature(hash, secret.server_key, signed_text))).ok());
  }
}

TEST(RemoteSecurity, AServerThatMakesNoSenseIsRefused) {
  for (const char* odd : {"", "r=abc,s=c2FsdA==,i=4096", "r=xyz123,s=c2FsdA==,i=4096", "r=abcdef,s=!,i=4096", "r=abcdef,s=c2FsdA==,i=1", "r=abcdef,s=c2FsdA==,i=999999999999", "r=abcdef,i=4096"}) {
    ScramClient client(ScramHash::sha256, "u", "p", "abc");
    EXPECT_FALSE(client.final(odd).ok()) << odd;
  }
}

TEST(RemoteSecurity, PropertiesAreReadAsJavaReadsThem) {
  const auto values = read_properties("# comment \\\nkey=value\n  two : 2 \nthree   3\r\nlong = a,\\\n   b\\\n  # not a comment\nempty=\nback\\=slash=c\\\\d\\n\\u00e9\nkey=last\n!also a comment");
  EXPECT_EQ(values.at("key"), "last");
  EXPECT_EQ(values.at("two"), "2");
  EXPECT_EQ(values.at("three"), "3");
  EXPECT_EQ(values.at("long"), "a,b# not a comment");
  EXPECT_EQ(values.at("empty"), "");
  EXPECT_EQ(values.at("back=slash"), "c\\d\n\xC3\xA9");
  EXPECT_EQ(values.size(), 6u);
}

TEST(RemoteSecurity, LoginsAreThoseOfKafkasTools) {
  const auto read = [](const std::string& text) { return client_properties(read_properties(text)); };
  const std::string login = "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=SCRAM-SHA-512\n"
                            "sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username=\"al\\\\\\\"ice\" password=\"p;w d\";\n";
  const Result<ClientProperties> alice = read(login + "bootstrap.servers=a:1,b:2");
  ASSERT_TRUE(alice.ok()) << alice.error().text;
  EXPECT_EQ(alice.value().bootstrap, "a:1,b:2");
  EXPECT_EQ(alice.value().security->login->user, "al\"ice");
  EXPECT_EQ(alice.value().security->login->password, "p;w d");
  EXPECT_EQ(alice.value().security->shown().english(), "al\"ice with SCRAM-SHA-512") << "the password is in no text for people";
  EXPECT_FALSE(alice.value().security->tls);
  EXPECT_THAT(read("security.protocol=SASL_SSL\nsasl.mechanism=OAUTHBEARER").error().text.english(), HasSubstr("OAUTHBEARER"));
  EXPECT_THAT(read("security.protocol=SASL_SSL").error().text.english(), HasSubstr("GSSAPI")) << "Kafka's default";
  EXPECT_THAT(read("security.protocol=TLS").error().text.english(), HasSubstr("security.protocol=TLS"));
  EXPECT_THAT(read("security.protocol=SASL_SSL\nsasl.mechanism=PLAIN").error().text.english(), HasSubstr("sasl.jaas.config"));
  EXPECT_THAT(read("security.protocol=SSL\nssl.truststore.location=/no/such").error().text.english(), HasSubstr("ssl.truststore.location: cannot read /no/such"));
  EXPECT_FALSE(read("security.protocol=SSL\nssl.endpoint.identification.algorithm=").value().security->tls->check_host);
  const std::string path = std::filesystem::path(testing::TempDir() + "hw-store.jks").generic_string();
  std::ofstream(path) << "\xFE\xED\xFE\xED rest";
  EXPECT_THAT(read("security.protocol=SSL\nssl.truststore.location=" + path).error().text.english(), HasSubstr("keytool"));
  std::ofstream(path) << "no store at all";
  EXPECT_THAT(read("security.protocol=SSL\nssl.truststore.location=" + path).error().text.english(), HasSubstr("neither PEM nor PKCS12"));
}

TEST(RemoteSecurity, BrokersAreReachedWhereTheMapSays) {
  const AddressMap map = AddressMap::read("broker1:9092=localhost:19092,*=gate").value();
  EXPECT_EQ(shown(map({"broker1", 9092})), "localhost:19092");
  EXPECT_EQ(shown(map({"broker2", 9093})), "gate:9093");
  EXPECT_EQ(shown(AddressMap()({"broker2", 9093})), "broker2:9093");
  for (const char* odd : {"a", "a:1", "a:1=", "=b:1", "a:1=b", "a:1=b:1,"}) EXPECT_FALSE(AddressMap::read(odd).ok()) << odd;
}

}  // namespace remote_security_test
}  // namespace hw::remote
