#include "core/server/login.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <openssl/rand.h>

#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/base/words.h"
#include "core/protocol/generated/access.h"

namespace hw::server {
namespace {

using protocol::OpenedRequest;
using remote::ScramHash;

constexpr std::int32_t kTokenBytesMax = 524288;  // sasl.server.max.receive.size
constexpr std::int32_t kIterations = 4096;

/// In the order in which Kafka lists them.
constexpr std::array kMechanisms = {
    Mechanism{"PLAIN", std::nullopt, "org.apache.kafka.common.security.plain.PlainLoginModule"},
    Mechanism{"SCRAM-SHA-512", ScramHash::sha512, "org.apache.kafka.common.security.scram.ScramLoginModule"},
    Mechanism{"SCRAM-SHA-256", ScramHash::sha256, "org.apache.kafka.common.security.scram.ScramLoginModule"},
};

std::string random_text(std::size_t size) {
  constexpr std::string_view kSigns = "abcdefghijklmnopqrstuvwxyz012345";  // 32 of them: each as likely as the others
  std::string out(size, '\0');
  HW_CHECK(RAND_bytes(reinterpret_cast<unsigned char*>(out.data()), static_cast<int>(size)) == 1, "no randomness");
  for (char& c : out) c = kSigns[static_cast<unsigned char>(c) % kSigns.size()];
  return out;
}

/// "name=value" with a value of ASCII that is not empty.
bool is_attribute(std::string_view part) {
  const std::size_t equals = part.find('=');
  return equals != std::string_view::npos && equals > 0 && equals + 1 < part.size() &&
         all_of(part, [](char c) { return c > 0 && c != ','; });
}

/// A name as SCRAM writes it: =2C is a comma, =3D an equals sign. Nothing where it is none.
std::optional<std::string> scram_name(std::string_view text) {
  std::string out;
  for (; !text.empty(); text.remove_prefix(1)) {
    if (text[0] != '=') {
      out += text[0];
      continue;
    }
    if (!text.starts_with("=2C") && !text.starts_with("=3D")) return std::nullopt;
    out += text[1] == '2' ? ',' : '=';
    text.remove_prefix(2);
  }
  return out;
}

Login::Step answered(Result<protocol::WireBytes> bytes, std::optional<Text> end) {
  if (!bytes.ok()) return {false, std::nullopt, bytes.error().text};
  return {false, std::move(bytes.value()), std::move(end)};
}

template <class Response>
Login::Step answered(const Response& response, const OpenedRequest& in, std::optional<Text> end = {}) {
  return answered(protocol::response_frame(response, in.version, in.header.correlation_id), std::move(end));
}

Error refused(Text text) { return {ErrorCode::SASL_AUTHENTICATION_FAILED, std::move(text)}; }

}  // namespace

bool is_user_and_password(std::string_view text) {
  const std::size_t colon = text.find(':');
  return colon != 0 && colon != std::string_view::npos && colon + 1 != text.size();
}

Result<LoginsRef> make_logins(const std::vector<std::string>& users, const std::vector<std::string>& names) {
  auto out = std::make_shared<Logins>();
  for (const std::string& name : names)
    if (none_of(kMechanisms, [&](const Mechanism& m) { return m.name == name; }))
      return Error{ErrorCode::UNSUPPORTED_SASL_MECHANISM, english("console.sasl.error.unknown_mechanism"_msg, name)};
  for (const Mechanism& m : kMechanisms)
    if (names.empty() || is_among(names, m.name)) out->mechanisms.push_back(&m);
  for (const std::string& user : users) {
    const std::size_t colon = user.find(':');
    // The error does not repeat the argument, because any part of a malformed one may be the password.
    if (!is_user_and_password(user)) return Error{ErrorCode::INVALID_CONFIG, "console.sasl.error.expected_user_and_password"_msg};
    out->passwords[user.substr(0, colon)] = user.substr(colon + 1);
  }
  for (const Mechanism* m : out->mechanisms)
    for (const auto& [user, password] : out->passwords)
      if (m->scram) out->secrets[{m->name, user}] = remote::scram_secret(*m->scram, password, random_text(24), kIterations);
  return LoginsRef(std::move(out));
}

protocol::FrameLimits Login::limits() const {
  if (state_ == State::done) return {};
  // Before Kafka 1.0 a token was all that a frame had.
  return {.most_bytes = kTokenBytesMax, .least_bytes = state_ == State::bare_tokens ? 1 : protocol::FrameLimits{}.least_bytes};
}

Login::Step Login::take(const protocol::Frame& frame) {
  if (state_ == State::bare_tokens) return bare_token(frame.view);
  const Result<OpenedRequest> opened = protocol::open_request(frame);
  if (!opened.ok()) return {false, std::nullopt, opened.error().text};
  const OpenedRequest& in = opened.value();
  if (state_ == State::tokens) return in.api->key == protocol::ApiKey::sasl_authenticate ? authenticate(in) : out_of_turn(in);
  if (in.api->key == protocol::ApiKey::sasl_handshake) return handshake(in);
  if (in.api->key == protocol::ApiKey::api_versions && state_ == State::versions_or_handshake) return {.to_cluster = true, .answer = {}, .end = {}};
  if (in.api->key == protocol::ApiKey::api_versions) return {false, std::nullopt, Text("sasl.server.repeated_api_versions"_msg)};
  return {false, std::nullopt, Text::of("sasl.server.request_before_authentication"_msg, in.api->name)};
}

Login::Step Login::handshake(const OpenedRequest& in) {
  const Result<protocol::SaslHandshakeRequest> body = protocol::decode_body<protocol::SaslHandshakeRequest>(in);
  if (!body.ok()) return {false, std::nullopt, body.error().text};
  protocol::SaslHandshakeResponse out;
  for (const Mechanism* m : logins_->mechanisms) {
    out.mechanisms.emplace_back(m->name);
    if (m->name == body.value().mechanism) by_ = m;
  }
  if (by_ == nullptr) {
    out.error_code = static_cast<std::int16_t>(ErrorCode::UNSUPPORTED_SASL_MECHANISM);
    return answered(out, in, Text::of("sasl.server.mechanism_not_enabled"_msg, protocol::quoted(body.value().mechanism), fmt::join(out.mechanisms, ", ")));
  }
  state_ = in.version == 0 ? State::bare_tokens : State::tokens;
  return answered(out, in);
}

Login::Step Login::authenticate(const OpenedRequest& in) {
  const Result<protocol::SaslAuthenticateRequest> body = protocol::decode_body<protocol::SaslAuthenticateRequest>(in);
  if (!body.ok()) return {false, std::nullopt, body.error().text};
  const Told told = evaluate(body.value().auth_bytes.data);
  protocol::SaslAuthenticateResponse out;
  if (told.ok()) {
    out.auth_bytes.data = told.value();
    return answered(out, in);
  }
  out.error_code = static_cast<std::int16_t>(told.error().code);
  out.error_message = told.error().text;
  return answered(out, in, ended(told.error().text).end);
}

Login::Step Login::bare_token(std::string_view token) {
  const Told told = evaluate(token);
  if (!told.ok()) return ended(told.error().text);
  protocol::Writer out;
  out.int32(static_cast<std::int32_t>(told.value().size()));
  out.raw(told.value());
  return {false, out.finish(), std::nullopt};
}

Login::Step Login::out_of_turn(const OpenedRequest& in) {
  const protocol::MessageType& message = protocol::find_api_messages(static_cast<std::int16_t>(in.api->key))->response;
  const std::shared_ptr<void> answer = message.make();
  // Only the answer as a whole gets an error code; it has no rows here.
  for (const protocol::FieldInfo& field : message.type->fields)
    if (std::string_view(field.spec.name) == "ErrorCode" && field.type->kind == protocol::TypeKind::int16)
      protocol::value_as<std::int16_t>(field.in(answer.get())) = static_cast<std::int16_t>(ErrorCode::ILLEGAL_SASL_STATE);
  return answered(protocol::response_frame(*message.info, *message.type, answer.get(), in.version, in.header.correlation_id),
                  Text::of("sasl.server.request_during_authentication"_msg, in.api->name));
}

Login::Step Login::ended(const Text& answer_text) const {
  return {false, std::nullopt, Text::of("sasl.server.authentication_failed"_msg, by_->name, why_.empty() ? answer_text : why_)};
}

Login::Told Login::evaluate(std::string_view token) {
  if (!by_->scram) return plain(token);
  return secret_ == nullptr ? scram_first(token) : scram_final(token);
}

// RFC 4616: whom to act for, who it is, the password; a zero byte between each.
Login::Told Login::plain(std::string_view token) {
  const std::vector<std::string_view> parts = split_at(token, '\0');
  if (parts.size() != 3) return refused(fmt::format("Invalid SASL/PLAIN response: expected 3 tokens, got {}", std::min<std::size_t>(parts.size(), 4)));
  if (parts[1].empty()) return refused("Authentication failed: username not specified");
  if (parts[2].empty()) return refused("Authentication failed: password not specified");
  const auto known = logins_->passwords.find(std::string(parts[1]));
  if (known == logins_->passwords.end() || known->second != parts[2]) {
    const std::string user = protocol::quoted(parts[1].substr(0, 100));
    why_ = known == logins_->passwords.end() ? Text::of("sasl.server.unknown_user"_msg, user) : Text::of("sasl.server.wrong_password"_msg, user);
    return refused("Authentication failed: Invalid username or password");
  }
  if (!parts[0].empty() && parts[0] != parts[1]) return refused("Authentication failed: Client requested an authorization id that is different from username");
  state_ = State::done;
  return std::string();
}

Error Login::scram_refused(Text why) {
  why_ = std::move(why);
  return refused(fmt::format("Authentication failed during authentication due to invalid credentials with SASL mechanism {}", by_->name));
}

// RFC 5802: "n,[a=whom to act for],[m=...,]n=who,r=nonce[,more]"; channels are not bound.
Login::Told Login::scram_first(std::string_view token) {
  const std::vector<std::string_view> parts = split_at(token, ',');
  std::size_t at = 2;
  if (parts.size() > at && parts[at].starts_with("m=")) ++at;
  const bool whole = parts.size() >= at + 2 && parts[0] == "n" && (parts[1].empty() || parts[1].starts_with("a=")) && parts[at].starts_with("n=") &&
                     parts[at + 1].starts_with("r=") && std::all_of(parts.begin() + 2, parts.end(), is_attribute);
  const std::optional<std::string> user = whole ? scram_name(parts[at].substr(2)) : std::nullopt;
  const std::optional<std::string> acts_for = whole && !parts[1].empty() ? scram_name(parts[1].substr(2)) : std::nullopt;
  if (!user) return scram_refused("sasl.server.invalid_first_message"_msg);
  const auto known = logins_->secrets.find({by_->name, *user});
  if (known == logins_->secrets.end()) return scram_refused(Text::of("sasl.server.unknown_user"_msg, protocol::quoted(user->substr(0, 100))));
  if (acts_for && *acts_for != *user) return refused("Authentication failed: Client requested an authorization id that is different from username");
  secret_ = &known->second;
  first_bare_ = token.substr(static_cast<std::size_t>(parts[2].data() - token.data()));
  nonce_ = std::string(parts[at + 1].substr(2)) + random_text(26);
  server_first_ = fmt::format("r={},s={},i={}", nonce_, remote::to_base64(secret_->salt), secret_->iterations);
  return server_first_;
}

// "c=channel,r=nonce[,more],p=proof"
Login::Told Login::scram_final(std::string_view token) {
  const std::size_t proof_at = token.rfind(",p=");
  if (proof_at == std::string_view::npos) return scram_refused("sasl.server.invalid_final_message"_msg);
  const std::string_view without_proof = token.substr(0, proof_at);
  const std::vector<std::string_view> parts = split_at(without_proof, ',');
  const Result<std::string> proof = remote::from_base64(token.substr(proof_at + 3));
  if (parts.size() < 2 || !parts[0].starts_with("c=") || !parts[1].starts_with("r=") || !proof.ok())
    return scram_refused("sasl.server.invalid_final_message"_msg);
  // Its end is enough, as for Kafka: librdkafka 2.0.2 says its own nonce twice.
  if (!parts[1].ends_with(nonce_)) return scram_refused("sasl.server.nonce_mismatch"_msg);
  const std::string signed_text = fmt::format("{},{},{}", first_bare_, server_first_, without_proof);
  if (!remote::scram_proves(*by_->scram, *secret_, signed_text, proof.value())) return scram_refused("sasl.server.invalid_proof"_msg);
  state_ = State::done;
  return "v=" + remote::to_base64(remote::scram_signature(*by_->scram, secret_->server_key, signed_text));
}

}  // namespace hw::server
