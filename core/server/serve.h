// `highwater serve`: the cluster and its ports without a window, steered by lines on standard input or at a control port.
#pragma once

#include <cstdint>
#include <functional>
#include <iosfwd>
#include <string>
#include <vector>

#include "core/api/host.h"
#include "core/scenario/session/session.h"
#include "core/server/listeners.h"
#include "core/server/secure.h"

namespace hw::server {

class CoreThread;

struct ServeOptions {
  std::int32_t brokers = 3;
  std::string preset = cmd::kNewestPreset;
  std::uint64_t seed = 1;
  std::vector<std::string> topics;    // NAME:PARTITIONS:RF[:key=value,...]
  std::vector<std::string> settings;  // key=value of every broker
  std::vector<std::string> racks;
  std::int32_t controllers = 0;       // that vote, and may fail; 0: one that never does
  ListenOptions listen;
  SecureOptions secure;
  std::int32_t metrics_port = -1;     // 0: any; -1: none
  /// 0: any. Absent, and without TLS and logins: any where `exec` or `ready_file` tell of it, else kUsualControlPort if the first broker has 9092.
  std::optional<std::int32_t> control_port;
  std::string control_bind = "127.0.0.1";
  bool no_control = false;
  std::string ready_file;             // is there, whole, from when clients may connect until the end
  std::string exec;                   // a line for the shell; it gets standard input and output, and its end and exit code are the cluster's
  bool json = false;
  bool end_with_stdin = false;
  std::function<void(CoreThread&)> begun;  // called when clients may connect, if set
};

/// The exit code after a fault of the program itself (EX_SOFTWARE).
inline constexpr int kFaultOfProgram = 70;
/// "a fault of the program itself, at ...; the session is saved as ...": one sentence.
std::string sentence_of(const api::Failure& failure);

/// The command lines that such options stand for: the cluster's, then one for each topic. Errors are sentences that name the option.
Result<std::vector<std::string>> serve_lines(const ServeOptions& options);
/// The cluster that they make.
Result<scenario::Session> serve_session(const ServeOptions& options);

/// Prints "bootstrap.servers=..." to `out` when clients may connect, then carries out the lines of standard input (scenario commands; `quit`
/// ends it) and prints their output; errors go to `err`. Ends with SIGTERM, SIGINT or `quit`; when standard input ends it goes on serving, unless told otherwise.
/// Exit codes: 0; 2 where the options are faulty, no port is free, or a line of standard input was refused; 70 after a fault of the program.
int serve(const ServeOptions& options, std::ostream& out, std::ostream& err);

}  // namespace hw::server
