// `highwater lab`: options to real brokers that run here.
#pragma once

#include <functional>
#include <iosfwd>
#include <memory>
#include <string>

#include "core/lab/host.h"
#include "core/scenario/play/play.h"

namespace hw::lab {

struct ToolOptions {
  std::string kafka;   // an unpacked release, or the folder of its jars
  int brokers = 3;     // from 1 on
  bool combined = false;
  int port = 9092;
  std::string folder;  // empty: one that goes with the program
  std::string login;   // as ClusterOptions::login
  std::string file;    // a scenario: its cluster instead of `brokers`, then its commands; empty: none
};

/// What a `cluster` asks of real brokers. Errors: what they cannot be.
Result<ClusterOptions> options_for(const cmd::CreateCluster& command);

/// Starts the brokers, and tells on `errors` where they are. Errors: a sentence.
Result<attach::HostOptions> start(const ToolOptions& options, std::ostream& errors);

/// As attach::run_text. SIGTERM and SIGINT end it, too.
int run_text(attach::HostOptions options, std::istream& lines, std::ostream& out, std::ostream& errors);

}  // namespace hw::lab
