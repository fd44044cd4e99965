#include "core/remote/oauth_config.h"

#include <charconv>
#include <chrono>
#include <map>
#include <memory>
#include <string_view>
#include <utility>

#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/remote/tls_config.h"
#include "core/remote/token_command.h"
#include "core/remote/token_endpoint.h"
#include "core/remote/token_source.h"

namespace hw::remote {
namespace {

/// RFC 7628, section 3.1, limits the characters. Others could end the field early.
bool is_valid_extension(const std::string& name, const std::string& value) {
  const auto is_printable = [](char c) { return c >= ' ' && c <= '~'; };
  return !name.empty() && name != "auth" && to_lower(name).find_first_not_of("abcdefghijklmnopqrstuvwxyz") == std::string::npos &&
         !value.empty() && all_of(value, is_printable);
}

Status read_sasl_extensions(ClientConfig& config, const JaasEntry& jaas, Login& login) {
  constexpr std::string_view kPrefix = "extension_";
  for (const auto& [option, value] : jaas.options) {
    if (option.starts_with(kPrefix)) login.extensions[option.substr(kPrefix.size())] = value;
  }
  for (const std::string& pair : split_setting_list(config.take({"sasl.oauthbearer.extensions"}).value)) {
    const std::size_t sign = pair.find('=');
    login.extensions[std::string(trim(pair.substr(0, sign)))] =
        sign == std::string::npos ? "" : std::string(trim(pair.substr(sign + 1)));
  }
  for (const auto& [name, value] : login.extensions) {
    if (!is_valid_extension(name, value)) return invalid_config("attach.config.invalid_extension"_msg);
  }
  return Done{};
}

/// Accepts file:/path, file:///path and file://localhost/path, with percent escapes.
Result<std::string> path_of_file_url(const ClientSetting& url) {
  std::string_view rest = std::string_view(url.value).substr(std::string_view("file:").size());
  if (rest.starts_with("//localhost/")) rest.remove_prefix(std::string_view("//localhost").size());
  if (rest.starts_with("///")) rest.remove_prefix(2);
  if (rest.empty() || rest.starts_with("//")) return invalid_config("attach.config.invalid_token_url"_msg);
  // A Windows path is written as file:/C:/path.
  if (rest.size() > 2 && rest[0] == '/' && rest[2] == ':') rest.remove_prefix(1);
  std::string path;
  while (!rest.empty()) {
    unsigned char code = 0;
    const bool escaped =
        rest.size() >= 3 && rest[0] == '%' && std::from_chars(rest.data() + 1, rest.data() + 3, code, 16).ptr == rest.data() + 3;
    path += escaped ? static_cast<char>(code) : rest[0];
    rest.remove_prefix(escaped ? 3 : 1);
  }
  return path;
}

/// The broker's ssl.* settings do not apply to the endpoint. Java takes its own from JAAS options, and librdkafka from https.ca.*.
Result<Tls> read_endpoint_tls(ClientConfig& config, const JaasEntry& jaas) {
  std::map<std::string, std::string> values = jaas.options;
  const ClientSetting ca = config.take({"https.ca.pem", "https.ca.location"});
  if (ca) values["ssl" + ca.key.substr(ca.key.find('.'))] = ca.value;
  const Status understood = config.reject_unread({"https."});
  if (!understood.ok()) return understood.error();
  Result<ClientConfig> options = ClientConfig::from(values);
  Result<Tls> tls = options.ok() ? read_tls_config(options.value()) : Result<Tls>(options.error());
  if (!tls.ok()) return invalid_config(Text::of("{0}: {1}"_msg, ca ? ca.key : "sasl.jaas.config", tls.error().text));
  return tls;
}

/// One deadline covers connecting and reading. Each has half of the default unless the settings say otherwise.
Status read_endpoint_timeout(ClientConfig& config, TokenEndpoint& endpoint) {
  const auto half = static_cast<std::int32_t>(endpoint.timeout.count() / 2);
  endpoint.timeout = {};
  for (const char* key : {"sasl.login.connect.timeout.ms", "sasl.login.read.timeout.ms"}) {
    const ClientSetting setting = config.take({key});
    std::int32_t ms = half;
    const char* end = setting.value.data() + setting.value.size();
    if (setting && (std::from_chars(setting.value.data(), end, ms).ptr != end || ms < 0))
      return unexpected_value(setting, "0, 1, 2, ...");
    endpoint.timeout += std::chrono::milliseconds(ms == 0 ? half : ms);
  }
  return Done{};
}

Result<TokenEndpoint> read_token_endpoint(ClientConfig& config, const JaasEntry& jaas, const std::string& url) {
  Result<TokenEndpoint> parsed = parse_token_endpoint_url(url);
  if (!parsed.ok()) return parsed;
  TokenEndpoint& endpoint = parsed.value();
  const auto or_option = [&jaas](const ClientSetting& setting, const char* option) {
    const auto found = jaas.options.find(option);
    return setting || found == jaas.options.end() ? setting.value : std::string(trim(found->second));
  };
  endpoint.client_id =
      or_option(config.take({"sasl.oauthbearer.client.credentials.client.id", "sasl.oauthbearer.client.id"}), "clientId");
  endpoint.client_secret = or_option(
      config.take({"sasl.oauthbearer.client.credentials.client.secret", "sasl.oauthbearer.client.secret"}), "clientSecret");
  endpoint.scope = or_option(config.take({"sasl.oauthbearer.scope"}), "scope");
  if (endpoint.client_id.empty() || endpoint.client_secret.empty())
    return invalid_config("attach.config.no_client_credentials"_msg);
  const Result<bool> urlencode = config.take_boolean("sasl.oauthbearer.header.urlencode", false);
  if (!urlencode.ok()) return urlencode.error();
  endpoint.urlencode = urlencode.value();
  const Status timeout = read_endpoint_timeout(config, endpoint);
  if (!timeout.ok()) return timeout.error();
  if (endpoint.tls) {
    const Result<Tls> tls = read_endpoint_tls(config, jaas);
    if (!tls.ok()) return tls.error();
    endpoint.tls = tls.value();
  }
  return parsed;
}

Status check_oauth_grant(ClientConfig& config) {
  const ClientSetting method = config.take({"sasl.oauthbearer.method"});
  if (method && to_lower(method.value) != "oidc" && to_lower(method.value) != "default") return unexpected_value(method, "oidc");
  const ClientSetting grant = config.take({"sasl.oauthbearer.grant.type"});
  if (grant && to_lower(grant.value) != "client_credentials")
    return invalid_config(Text::of("attach.config.grant_unsupported"_msg, grant.key));
  for (const std::string& key : config.unread()) {
    if (key.starts_with("sasl.oauthbearer.assertion.") || key.starts_with("sasl.oauthbearer.metadata."))
      return invalid_config(Text::of("attach.config.grant_unsupported"_msg, key));
  }
  return Done{};
}

Result<TokenRetriever> read_token_retriever(ClientConfig& config, const JaasEntry& jaas) {
  const Status grant = check_oauth_grant(config);
  if (!grant.ok()) return grant.error();
  const ClientSetting url = config.take({"sasl.oauthbearer.token.endpoint.url"});
  if (!url) return invalid_config("attach.config.no_token_source"_msg);
  // These describe how a token is validated, which is the broker's job.
  config.ignore({"sasl.oauthbearer.jwks.", "sasl.oauthbearer.expected.", "sasl.oauthbearer.clock.skew.seconds",
                 "sasl.oauthbearer.scope.claim.name", "sasl.oauthbearer.sub.claim.name", "sasl.oauthbearer.jwt.validator.class",
                 "enable.sasl.oauthbearer.unsecure.jwt"});
  if (to_lower(url.value).starts_with("file:")) {
    const Result<std::string> path = path_of_file_url(url);
    if (!path.ok()) return path.error();
    config.ignore({"sasl.oauthbearer.client.", "sasl.oauthbearer.scope", "sasl.oauthbearer.header.urlencode"});
    return TokenRetriever([location = ClientSetting{url.key, path.value()}](const auto&) { return read_token_file(location); });
  }
  Result<TokenEndpoint> read = read_token_endpoint(config, jaas, url.value);
  if (!read.ok()) return read.error();
  return TokenRetriever([endpoint = std::move(read.value())](const auto& cancelled) { return request_token(endpoint, cancelled); });
}

}  // namespace

Status read_oauth_config(ClientConfig& config, const JaasEntry& jaas, const std::string& token_command, Login& login) {
  Status extensions = read_sasl_extensions(config, jaas, login);
  if (!extensions.ok()) return extensions;
  config.take({"sasl.username", "sasl.password"});
  if (!token_command.empty()) {
    config.ignore({"sasl.oauthbearer.", "enable.sasl.oauthbearer."});
    login.tokens = std::make_shared<TokenSource>(
        [token_command](const auto& cancelled) { return run_token_command(token_command, kTokenCommandTimeout, cancelled); });
    return Done{};
  }
  Result<TokenRetriever> retriever = read_token_retriever(config, jaas);
  if (!retriever.ok()) return retriever.error();
  login.tokens = std::make_shared<TokenSource>(std::move(retriever.value()));
  return Done{};
}

}  // namespace hw::remote
