#include "core/remote/properties.h"

#include <algorithm>

#include <re2/re2.h>

#include "core/base/decode.h"
#include "core/base/java_properties.h"
#include "core/base/strings.h"
#include "core/remote/client_config.h"
#include "core/remote/sasl_config.h"
#include "core/remote/tls_config.h"

namespace hw::remote {
namespace {

/// Kafka defaults to PLAINTEXT. The user is told if the file shows that its author expects a secure connection.
Status check_plaintext_default(ClientConfig& config, const std::string& bootstrap) {
  if (to_lower(bootstrap).contains("ssl://") || to_lower(bootstrap).contains("sasl_plaintext://"))
    return invalid_config(Text::of("attach.config.no_security_protocol"_msg, "bootstrap.servers"));
  for (const std::string& key : config.unread()) {
    // Frameworks and containers write the setting as spring.kafka.security.protocol or KAFKA_SECURITY_PROTOCOL.
    std::string dotted = key;
    std::replace_if(dotted.begin(), dotted.end(), [](char c) { return c == '_' || c == '-'; }, '.');
    const bool holds_credentials = dotted.ends_with(".location") || dotted.ends_with(".pem") || dotted.ends_with(".certificates") ||
                                   dotted.ends_with(".key") || dotted.ends_with(".jaas.config") || dotted.ends_with(".password") ||
                                   dotted.ends_with(".url");
    if (dotted.ends_with("security.protocol") || (holds_credentials && (dotted.starts_with("ssl.") || dotted.starts_with("sasl.")))) {
      config.warnings.push_back(Text::of("attach.config.no_security_protocol"_msg, key));
      break;
    }
  }
  return Done{};
}

/// Returns the protocol in lowercase.
Result<std::string> read_security_protocol(ClientConfig& config, const std::string& bootstrap, bool has_token_command) {
  const ClientSetting setting = config.take({"security.protocol"});
  config.take({"security.providers", "security.inter.broker.protocol"});
  config.warn_of_unread({"security."});
  // A bearer token travels in plaintext only if the file asks for that.
  if (!setting && has_token_command) return std::string("sasl_ssl");
  if (!setting) {
    const Status intended = check_plaintext_default(config, bootstrap);
    return intended.ok() ? Result<std::string>("plaintext") : Result<std::string>(intended.error());
  }
  const std::string protocol = to_lower(setting.value);
  if (protocol != "plaintext" && protocol != "ssl" && protocol != "sasl_plaintext" && protocol != "sasl_ssl")
    return unexpected_value(setting, "PLAINTEXT, SSL, SASL_PLAINTEXT, SASL_SSL");
  if (has_token_command && !protocol.starts_with("sasl")) return invalid_config(Text::of("attach.config.token_command_conflict"_msg, setting.shown()));
  return protocol;
}

bool has_librdkafka_setting(const std::string& text) {
  static const RE2 kLibrdkafkaOnly(
      R"((?im)^[ \t]*(?:sasl\.(?:username|password|mechanisms|oauthbearer\.(?:client\.id|client\.secret|method|config))|)"
      R"((?:ssl|https)\.ca\.location|ssl\.(?:key|certificate)\.location|metadata\.broker\.list|enable\.ssl\.[a-z.]+)[ \t]*=)");
  return RE2::PartialMatch(text, kLibrdkafkaOnly);
}

bool is_for_librdkafka(const std::string& text) {
  static const RE2 kJavaOnly(R"((?im)^[ \t]*(?:sasl\.jaas\.config|ssl\.truststore\.|ssl\.keystore\.(?:type|key|certificate)))");
  return has_librdkafka_setting(text) && !RE2::PartialMatch(text, kJavaOnly);
}

/// librdkafka's tools know no escapes, so a backslash in one of their settings is doubled before Java's rules apply. PEM values
/// keep Java's rules, because they need its line breaks.
std::string with_literal_backslashes(const std::string& text) {
  static const RE2 kInBoth(R"((?i)^[ \t]*ssl\.(?:key\.password|keystore\.password|keystore\.location)[ \t]*=)");
  const bool is_librdkafka_file = is_for_librdkafka(text);
  std::string out;
  for (std::size_t at = 0; at < text.size();) {
    std::string line = text.substr(at, std::min(text.find('\n', at), text.size() - 1) + 1 - at);
    at += line.size();
    if (has_librdkafka_setting(line) || (is_librdkafka_file && RE2::PartialMatch(line, kInBoth)))
      RE2::GlobalReplace(&line, R"(\\)", R"(\\\\)");
    out += line;
  }
  return out;
}

}  // namespace

std::map<std::string, std::string> read_properties(const std::string& text) {
  std::map<std::string, std::string> out;
  for (JavaProperty& property : parse_java_properties(with_literal_backslashes(text))) out[property.key] = std::move(property.value);
  return out;
}

Text Security::shown() const {
  Text out;
  if (login && login->by == Login::By::oauthbearer) {
    out = "OAUTHBEARER";
  } else if (login) {
    const std::string_view by = login->by == Login::By::plain ? "PLAIN" : name_of(login->by == Login::By::scram_sha256 ? ScramHash::sha256 : ScramHash::sha512);
    out = Text::of("sasl.user_and_mechanism"_msg, login->user, by);
  }
  if (!tls) return out;
  out = out.empty() ? Text("TLS") : Text::of("sasl.over_tls"_msg, out);
  return tls->check_certificate ? out : Text::of("tls.certificate_not_verified"_msg, out);
}

Result<ClientProperties> client_properties(const std::map<std::string, std::string>& values, const std::string& token_command) {
  Result<ClientConfig> config = ClientConfig::from(values);
  if (!config.ok()) return config.error();
  const std::string bootstrap = config.value().take({"bootstrap.servers", "metadata.broker.list"}).value;
  const Result<std::string> protocol = read_security_protocol(config.value(), bootstrap, !token_command.empty());
  if (!protocol.ok()) return protocol.error();
  auto security = std::make_shared<Security>();
  if (protocol.value().ends_with("ssl")) {
    Result<Tls> tls = read_tls_config(config.value());
    if (!tls.ok()) return tls.error();
    security->tls = std::move(tls.value());
  }
  if (protocol.value().starts_with("sasl")) {
    Result<Login> login = read_sasl_config(config.value(), token_command);
    if (!login.ok()) return login.error();
    security->login = std::move(login.value());
  }
  security->warnings = std::move(config.value().warnings);
  return ClientProperties{bootstrap, std::move(security)};
}

Result<ClientProperties> load_client_properties(const std::string& path, const std::string& token_command) {
  if (path.empty()) return token_command.empty() ? ClientProperties{} : client_properties({}, token_command);
  const Result<std::string> bytes = read_setting_file({"--config", path});
  if (!bytes.ok()) return bytes.error();
  Result<std::string> text = decode_text(bytes.value(), TextFormat::java_properties);
  // The files of librdkafka's tools only look like Java properties. They are ordinary text.
  if (text.ok() && is_for_librdkafka(text.value())) text = decode_text(bytes.value());
  if (!text.ok()) return invalid_config(Text::of("attach.config.file_unreadable"_msg, "--config", path, text.error().text));
  return client_properties(read_properties(text.value()), token_command);
}

}  // namespace hw::remote
