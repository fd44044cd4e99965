// `highwater import`: what it is told, and what it answers. One thread.
#pragma once

#include <iosfwd>
#include <string>
#include <vector>

namespace hw::importer {

struct ToolOptions {
  std::vector<std::string> files;  // "-": standard input
  std::string from;                // a running cluster that is asked: "host:9092,..."
  std::string config;              // path of the client.properties for it; empty: no login, plain text
  std::string token_command;       // See api::ImportWanted.
  std::vector<std::string> lose;   // "broker=3", "rack=a,broker=4", "any=2"
  std::string plan;                // a reassignment that is carried out first
  std::vector<std::string> goals;  // or one that is made: "drain=3", "racks", "rf=3"
  std::string plan_out;            // where that goes, as JSON
  std::size_t batch = 0;           // partitions in each file of it; 0: one file
  std::string out;                 // the cluster as a scenario
  std::string as;                  // "original", "describe", "reassignment", "kcat": printed, and nothing else
  std::size_t take = 0;
  bool json = false, as_meant = false;
};

/// The exit code: 0, 1 where a loss is a failure (Loss::is_failure) or a goal cannot be reached, 2 where the input is damaged, unread or in conflict,
/// an option is faulty, or Kafka would refuse the plan.
int run_tool(const ToolOptions& options, std::istream& in, std::ostream& out, std::ostream& errors);

}  // namespace hw::importer
