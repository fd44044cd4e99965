#include "core/remote/sasl_config.h"

#include <initializer_list>
#include <string_view>
#include <utility>

#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/remote/jaas.h"
#include "core/remote/oauth_config.h"

namespace hw::remote {
namespace {

/// Compares without the package, because shaded jars rename it.
bool is_java_class(std::string_view name, std::initializer_list<std::string_view> simple_names) {
  return is_among(simple_names, name.substr(name.rfind('.') + 1));
}

Result<Login::By> read_sasl_mechanism(const ClientSetting& mechanism, bool has_token_command) {
  const std::string name = to_lower(mechanism.value);
  if (has_token_command) {
    // MSK accepts OAUTHBEARER on the port of its own mechanism.
    if (!mechanism || name == "oauthbearer" || name == "aws_msk_iam") return Login::By::oauthbearer;
    return invalid_config(Text::of("attach.config.token_command_conflict"_msg, mechanism.shown()));
  }
  if (!mechanism) return invalid_config("attach.config.no_mechanism"_msg);
  if (name == "plain") return Login::By::plain;
  if (name == "scram-sha-256") return Login::By::scram_sha256;
  if (name == "scram-sha-512") return Login::By::scram_sha512;
  if (name == "oauthbearer") return Login::By::oauthbearer;
  if (name == "aws_msk_iam") return invalid_config(Text::of("attach.config.msk_iam"_msg, mechanism.key));
  return unexpected_value(mechanism, "PLAIN, SCRAM-SHA-256, SCRAM-SHA-512, OAUTHBEARER");
}

/// Java plug-ins cannot run here. Only Kafka's own classes, whose behaviour is built in, are accepted.
Status check_sasl_plugins(ClientConfig& config, Login::By mechanism, bool has_token_command) {
  for (const char* key : {"sasl.login.callback.handler.class", "sasl.client.callback.handler.class", "sasl.login.class",
                          "sasl.oauthbearer.jwt.retriever.class"}) {
    const ClientSetting plugin = config.take({key});
    if (!plugin || has_token_command) continue;
    if (plugin.value.contains(".msk.auth.iam.")) return invalid_config(Text::of("attach.config.msk_iam"_msg, key));
    if (is_java_class(plugin.value, {"OAuthBearerLoginCallbackHandler", "OAuthBearerSaslClientCallbackHandler",
                                     "SaslClientCallbackHandler", "DefaultLogin", "OAuthBearerRefreshingLogin",
                                     "DefaultJwtRetriever", "ClientCredentialsJwtRetriever", "FileJwtRetriever"}))
      continue;
    const bool uses_tokens = mechanism == Login::By::oauthbearer;
    return invalid_config(Text::of(
        uses_tokens ? "attach.config.token_plugin_unsupported"_msg : "attach.config.plugin_unsupported"_msg, plugin.shown()));
  }
  return Done{};
}

Status check_login_module(const std::string& module, Login::By mechanism, bool has_token_command) {
  if (has_token_command) return Done{};
  if (is_java_class(module, {"IAMLoginModule"})) return invalid_config(Text::of("attach.config.msk_iam"_msg, "sasl.jaas.config"));
  const bool uses_tokens = mechanism == Login::By::oauthbearer;
  if (uses_tokens ? is_java_class(module, {"OAuthBearerLoginModule"})
                  : is_java_class(module, {"PlainLoginModule", "ScramLoginModule"}))
    return Done{};
  return invalid_config(Text::of("attach.config.wrong_login_module"_msg,
                                 uses_tokens ? "OAuthBearerLoginModule" : "PlainLoginModule, ScramLoginModule"));
}

Status read_password_settings(ClientConfig& config, JaasEntry& jaas, Login& login) {
  if (to_lower(jaas.options["tokenauth"]) == "true") return invalid_config("attach.config.delegation_token_unsupported"_msg);
  const ClientSetting user = config.take({"sasl.username"});
  const ClientSetting password = config.take({"sasl.password"});
  login.user = jaas.options["username"];
  login.password = jaas.options["password"];
  for (const auto& [setting, value] : {std::pair(&user, &login.user), std::pair(&password, &login.password)}) {
    if (value->empty()) *value = setting->value;
    if (*setting && setting->value != *value)
      return invalid_config(Text::of("attach.config.conflict"_msg, "sasl.jaas.config", setting->key));
  }
  if (login.user.empty() || login.password.empty())
    return invalid_config(Text::of("attach.config.no_credentials"_msg, login.user.empty() ? "username" : "password"));
  config.ignore({"sasl.oauthbearer.", "enable.sasl.oauthbearer."});
  return Done{};
}

}  // namespace

Result<Login> read_sasl_config(ClientConfig& config, const std::string& token_command) {
  const bool has_token_command = !token_command.empty();
  const Result<Login::By> mechanism = read_sasl_mechanism(config.take({"sasl.mechanism", "sasl.mechanisms"}), has_token_command);
  if (!mechanism.ok()) return mechanism.error();
  Login login;
  login.by = mechanism.value();
  JaasEntry jaas;
  if (const ClientSetting setting = config.take({"sasl.jaas.config"})) {
    const Result<JaasEntry> parsed = parse_jaas_config(setting.value);
    if (!parsed.ok()) return parsed.error();
    jaas = parsed.value();
    const Status known = check_login_module(jaas.module, login.by, has_token_command);
    if (!known.ok()) return known.error();
  }
  Status status = check_sasl_plugins(config, login.by, has_token_command);
  if (!status.ok()) return status.error();
  status = login.by == Login::By::oauthbearer ? read_oauth_config(config, jaas, token_command, login)
                                              : read_password_settings(config, jaas, login);
  if (!status.ok()) return status.error();
  // These tune timing, or apply only to Kerberos or to brokers.
  config.ignore({"sasl.login.refresh.", "sasl.login.retry.", "sasl.login.connect.timeout.ms", "sasl.login.read.timeout.ms",
                 "sasl.kerberos.", "sasl.enabled.mechanisms", "sasl.mechanism.", "sasl.server."});
  // A setting of OAUTHBEARER that is not understood can change the token that is requested.
  if (login.by == Login::By::oauthbearer) status = config.reject_unread({"sasl."});
  if (!status.ok()) return status.error();
  config.warn_of_unread({"sasl.", "enable.sasl."});
  return login;
}

}  // namespace hw::remote
