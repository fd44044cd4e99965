// Redaction of passwords, keys and tokens.
#include "core/base/secrets.h"

#include <gmock/gmock.h>

#include "core/base/secret_lines.h"

namespace hw {
namespace secrets_test {

using testing::HasSubstr;
using testing::Not;

TEST(Secrets, KeysAreRecognizedInEverySpelling) {
  for (const char* key : {"ssl.keystore.password", "listener.name.internal.ssl.key.password", "KAFKA_SSL_KEY_PASSWORD",
                          "listener.name.a.plain.sasl.jaas.config", "ssl.keystore.key", "password.encoder.old.secret",
                          "delegation.token.master.key", "delegation.token.secret.key", "basic.auth.user.info",
                          "KAFKA_CONFLUENT_LICENSE", "confluent.license", "licenseKey", "LICENCE_KEY", "azblob.account.key"}) {
    EXPECT_TRUE(is_secret_key(key)) << key;
  }
  for (const char* key :
       {"", "key", "retention.ms", "ssl.keystore.location", "sasl.oauthbearer.token.endpoint.url", "confluent.license.topic"}) {
    EXPECT_FALSE(is_secret_key(key)) << key;
  }
}

TEST(Secrets, CredentialsWithoutAKeyAreHidden) {
  for (const char* text : {"url=https://svc:MARKER@host/", "Authorization: Bearer MARKER", R"({"authorization": "Basic MARKER"})",
                           "app --db-password 'two MARKER'", "curl -u svc:MARKER host"})
    EXPECT_THAT(redact_secrets(text), testing::AllOf(Not(HasSubstr("MARKER")), HasSubstr("[hidden]")));
  for (const char* text : {"PLAINTEXT://host:9092,SSL://host:9093", "app --password --verbose", "kcat -u -q"})
    EXPECT_EQ(redact_secrets(text), text);
}

TEST(Secrets, ValuesAreHiddenInEveryFormat) {
  for (const char* text : {"ssl.key.password=two MARKER", "ssl.key.password = one\\\n  MARKER\na=1",
                           "  KAFKA_SSL_KEY_PASSWORD: MARKER", R"({"ssl.key.password": "MARKER"})",
                           "set broker 1 ssl.key.password=\"two MARKER\"", "x --add-config a=1,ssl.key.password=a,MARKER",
                           "x --add-config ssl.key.password=[a]MARKER", "x sasl.jaas.config=Module required user_bob=\"MARKER\";",
                           "-----BEGIN PRIVATE KEY-----\nMARKER\n-----END PRIVATE KEY-----"}) {
    const std::string once = redact_secrets(text);
    EXPECT_THAT(once, Not(HasSubstr("MARKER")));
    EXPECT_THAT(once, HasSubstr("[hidden]"));
  }
  EXPECT_EQ(redact_secrets("set broker 1 ssl.key.password=x a=1"), "set broker 1 ssl.key.password=[hidden] a=1");
  EXPECT_EQ(redact_secrets("a=1\nssl.key.password=x\nb=2"), "a=1\nssl.key.password=[hidden]\nb=2");
}

TEST(Secrets, ACommandLineIsHiddenFromItsFirstSecretOn) {
  EXPECT_EQ(redact_line("set broker 1 a=1 ssl.key.password=two words"), "set broker 1 a=1 ssl.key.password=[hidden]");
  EXPECT_EQ(redact_line("set broker 1 ssl.key.password MARKER"), "set broker 1 ssl.key.password [hidden]");
  for (const char* line : {"", "topic create auth.token partitions=3",
                           "set broker 1 ssl.key.password=", "configs --delete-config ssl.key.password --broker 1"}) {
    EXPECT_EQ(redact_line(line), line);
  }
}

TEST(Secrets, EchoesOfAValueAndOfItsWordsAreHidden) {
  EXPECT_EQ(redact_echoes("Invalid value a b for configuration x", "a b"), "Invalid value [hidden] for configuration x");
  EXPECT_EQ(redact_echoes("no value for key 'MARKER' after password", "Module password=one MARKER;"),
            "no value for key '[hidden]' after password");
  EXPECT_EQ(redact_echoes("xLONGMARKERx", "LONGMARKER"), "x[hidden]x");
  EXPECT_EQ(redact_echoes("unchanged", ""), "unchanged");
}

}  // namespace secrets_test
}  // namespace hw
