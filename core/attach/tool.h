// `highwater attach`: options to a host, and what happens in a real cluster as lines, without a window.
#pragma once

#include <atomic>
#include <cstdint>
#include <iosfwd>
#include <string>

#include "core/attach/host.h"

namespace hw::attach {

struct ToolOptions {
  std::string bootstrap;     // "host:9092,..."; empty: as the properties say
  std::string config;        // path of a client.properties
  std::string token_command; // See remote::load_client_properties.
  std::string map;           // see remote::AddressMap
  std::string name;          // empty: the bootstrap addresses
  bool read_only = false;
  bool keep = true;          // its past, in the folder for a person's data
  std::int64_t pace_ms = 250;
};

/// Errors: a sentence that names the option or the file's setting.
Result<HostOptions> host_options(const ToolOptions& options);

/// Prints the cluster once it answers, then a line for each event, until a line says `quit`; the other lines are questions and commands, as of the console,
/// one after the other. `lines` must be there until the program ends. Exit codes: 0; 2 where a line was refused; 70 after a fault of the program.
/// A line `cancel` ends a running `find`. Its progress and warnings about unavailable data go to `errors`.
/// `over`: ends it too, from any thread.
int run_text(HostOptions options, std::istream& lines, std::ostream& out, std::ostream& errors, const std::atomic<bool>* over = nullptr);

}  // namespace hw::attach
