// `highwater serve`: the cluster and its ports without a window, steered by lines on standard input.
#pragma once

#include <cstdint>
#include <functional>
#include <iosfwd>
#include <string>
#include <vector>

#include "core/api/host.h"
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
  std::function<void(CoreThread&)> begun;  // called when clients may connect, if set
};

/// The exit code after a fault of the program itself (EX_SOFTWARE).
inline constexpr int kFaultOfProgram = 70;
/// "a fault of the program itself, at ...; the session is saved as ...": one sentence.
std::string sentence_of(const api::Failure& failure);

/// The command lines that such options stand for: the cluster's, then one for each topic. Errors are sentences that name the option.
Result<std::vector<std::string>> serve_lines(const ServeOptions& options);

/// Prints "bootstrap.servers=..." to `out` when clients may connect, then carries out the lines of standard input (scenario commands; `quit`
/// ends it) and prints their output; errors go to `err`. Ends with SIGTERM, SIGINT or `quit`; when standard input ends it goes on serving.
/// Exit codes: 0; 2 where the options are faulty, no port is free, or a line was refused; 70 after a fault of the program.
int serve(const ServeOptions& options, std::ostream& out, std::ostream& err);

}  // namespace hw::server
