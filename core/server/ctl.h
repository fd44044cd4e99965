// `highwater ctl`: lines to the control port of a `highwater serve`, and its answers. Any one thread.
#pragma once

#include <cstdint>
#include <iosfwd>
#include <string>
#include <vector>

namespace hw::server {

/// Where the cluster that has Kafka's usual port takes commands without being told to.
inline constexpr std::int32_t kUsualControlPort = 9089;
/// The variable of the environment that names a control port.
inline constexpr const char* kControlVariable = "HIGHWATER_CONTROL";
/// Its value under a cluster without one: left empty, commands would go to whichever cluster has the usual port.
inline constexpr const char* kNoControl = "none";

struct CtlOptions {
  std::vector<std::string> lines;  // none: those of `in`
  std::string control = "127.0.0.1:" + std::to_string(kUsualControlPort);
  std::string ready_file;          // names the port instead
  bool json = false;
  double wait_s = 1;               // for the file and the port to be there
  double timeout_s = 120;          // for each answer
};

/// Exit codes: 0; 1 where a line was refused, after which none is sent; 2 where no cluster answers.
int ctl(const CtlOptions& options, std::istream& in, std::ostream& out, std::ostream& err);

}  // namespace hw::server
