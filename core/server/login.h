// Logins of real clients: what a broker's port with SASL does before anything else (Kafka's SaslServerAuthenticator). Knows no socket.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/result.h"
#include "core/protocol/exchange.h"
#include "core/protocol/frame_splitter.h"
#include "core/remote/scram.h"

namespace hw::server {

struct Mechanism {
  std::string_view name;                   // as in sasl.mechanism
  std::optional<remote::ScramHash> scram;  // none: PLAIN
  std::string_view module;                 // what a client's sasl.jaas.config begins with
};

/// Who may log in, and how; all ports share one. Values that do not change.
struct Logins {
  std::map<std::string, std::string> passwords;  // by user
  std::vector<const Mechanism*> mechanisms;
  std::map<std::pair<std::string_view, std::string>, remote::ScramSecret> secrets;  // by mechanism and user
};
using LoginsRef = std::shared_ptr<const Logins>;

/// Whether `text` has the form USER:PASSWORD, with neither part empty.
bool is_user_and_password(std::string_view text);

/// `users`: "NAME:PASSWORD" each, the last of a name counts; `names`: mechanisms, none: all. Errors: a sentence without the password. Takes some
/// milliseconds for each user, as SCRAM is meant to.
Result<LoginsRef> make_logins(const std::vector<std::string>& users, const std::vector<std::string>& names);

/// One connection's login, frame by frame. One frame at a time: the next when this one's answer is sent.
class Login {
 public:
  explicit Login(LoginsRef logins) : logins_(std::move(logins)) {}

  struct Step {
    bool to_cluster = false;                  // the frame is a request like any other (ApiVersions)
    std::optional<protocol::WireBytes> answer;
    std::optional<Text> end;                  // the connection ends after the answer; a sentence for the event log
  };
  Step take(const protocol::Frame& frame);
  /// The cluster answered what went to it.
  void versions_told() { state_ = State::handshake; }
  /// From now on all is as without a login.
  bool done() const { return state_ == State::done; }
  /// Of the next frame.
  protocol::FrameLimits limits() const;

 private:
  enum class State : std::uint8_t { versions_or_handshake, handshake, tokens, bare_tokens, done };
  /// What the mechanism made of a token: the next one for the client, or an error with Kafka's text for it.
  using Told = Result<std::string>;

  Step handshake(const protocol::OpenedRequest& in);
  Step authenticate(const protocol::OpenedRequest& in);
  Step bare_token(std::string_view token);
  Step out_of_turn(const protocol::OpenedRequest& in);
  Told evaluate(std::string_view token);
  Told plain(std::string_view token);
  Told scram_first(std::string_view token);
  Told scram_final(std::string_view token);
  /// Kafka tells a client nothing about users of SCRAM; `why` is for the event log.
  Error scram_refused(Text why);
  Step ended(const Text& answer_text) const;

  LoginsRef logins_;
  State state_ = State::versions_or_handshake;
  const Mechanism* by_ = nullptr;
  const remote::ScramSecret* secret_ = nullptr;  // of who logs in by SCRAM, after the first token
  std::string first_bare_, server_first_, nonce_;
  Text why_;  // a login failed, as the event log says it; empty: as the client is told
};

}  // namespace hw::server
