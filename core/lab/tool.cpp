#include "core/lab/tool.h"

#include <algorithm>
#include <atomic>
#include <csignal>
#include <ostream>
#include <thread>

#include <boost/asio/io_context.hpp>
#include <boost/asio/signal_set.hpp>
#include <fmt/format.h>

#include "core/attach/tool.h"
#include "core/base/search.h"
#include "core/base/words.h"
#include "core/cluster/model/metadata.h"
#include "core/cluster/settings/rules.h"
#include "core/lab/allowed_settings.h"
#include "core/lab/shared.h"
#include "core/language/command_text.h"
#include "core/system/system.h"

namespace hw::lab {
namespace {

/// The lab runs either dedicated controllers or one controller in every broker.
Status assign_voters(const cmd::CreateCluster& command, ClusterOptions& cluster) {
  const std::vector<BrokerId>& voters = command.voters;
  if (voters.empty()) return Done{};
  for (const BrokerId id : voters)
    if (std::count(voters.begin(), voters.end(), id) > 1) return refuse(Text::of("cluster.error.duplicate_voter_id"_msg, id.v));
  cluster.combined = any_of(voters, [&](BrokerId id) { return contains(command.ids, id); });
  if (cluster.combined && !std::is_permutation(voters.begin(), voters.end(), command.ids.begin(), command.ids.end())) return refuse("lab.error.voters_mixed"_msg);
  cluster.controllers = static_cast<std::int32_t>(voters.size());
  if (!cluster.combined) cluster.controller_ids = voters;
  return Done{};
}

/// Finds a refused setting before any broker starts. A step that expects this very error stays, and is refused when it runs.
Status check_scenario_settings(const scenario::Scenario& scenario) {
  for (const scenario::ScenarioStep& step : scenario.steps)
    for (const Command& command : step.commands) {
      const Status allowed = check_allowed_settings(command);
      if (allowed || (step.expected && step.expected->contains(allowed.error().text.english()))) continue;
      return Error{allowed.error().code, fmt::format("{}:{}: {}", scenario.name, step.line, allowed.error().text)};
    }
  return Done{};
}

}  // namespace

Result<ClusterOptions> options_for(const cmd::CreateCluster& command) {
  if (const Status allowed = check_allowed_settings(command); !allowed) return allowed.error();
  if (const std::optional<Preset> age = find_preset(command.preset); !age || !age->has(Rule::kraft))
    return refuse(fmt::format("preset={}: real brokers run the installed Kafka version and cannot use this preset", command.preset));
  if (!command.down.empty()) return refuse("down=: real brokers must start once to register. Create the cluster, then stop them");
  if (command.combined && command.controllers != std::ssize(command.ids)) return refuse("combined=: with real brokers, either all brokers or none must be controllers");
  ClusterOptions out;
  out.combined = command.combined;
  out.controllers = std::max(1, command.controllers);
  if (const Status assigned = assign_voters(command, out); !assigned) return assigned.error();
  out.brokers = command.ids;
  out.racks = command.racks;
  if (command.controllers > 0 || !command.voters.empty()) out.controller_racks = command.controller_racks;
  for (const auto& [name, value] : command.settings)
    if (!name.starts_with("highwater.")) out.settings[name] = value;  // those are of the simulation
  return out;
}

namespace {

void take_over(ClusterOptions& cluster, const ToolOptions& options) {
  cluster.kafka = options.kafka;
  cluster.combined = cluster.combined || (options.combined && cluster.controllers == 1);
  cluster.folder = options.folder;
  cluster.login = options.login;
  cluster.port = static_cast<std::uint16_t>(options.port);
}

/// As the first one, but for what the command says. A folder that was named has the first one's data: the next ones stand beside it.
Result<attach::ClusterMaker> next_cluster(const ToolOptions& options, int number, const cmd::CreateCluster& command) {
  Result<ClusterOptions> wanted = options_for(command);
  if (!wanted.ok()) return wanted.error();
  take_over(wanted.value(), options);
  if (!options.folder.empty()) wanted.value().folder += fmt::format("-{}", number);
  return attach::ClusterMaker([wanted = std::move(wanted.value())]() -> Result<attach::HostOptions> {
    Result<std::unique_ptr<LabCluster>> started = LabCluster::start(wanted);
    if (!started.ok()) return started.error();
    return host_options(std::move(started.value()));
  });
}

}  // namespace

Result<attach::HostOptions> start(const ToolOptions& options, std::ostream& errors) {
  ClusterOptions cluster;
  std::vector<std::string> first;
  if (!options.file.empty()) {
    const Result<scenario::Scenario> scenario = scenario::load_scenario(options.file);
    if (!scenario.ok()) return scenario.error();
    if (const Status allowed = check_scenario_settings(scenario.value()); !allowed) return allowed.error();
    for (const scenario::ScenarioStep& step : scenario.value().steps) {
      const auto* made = get_if<cmd::CreateCluster>(&step.commands.front());
      if (made == nullptr || !first.empty()) {
        first.push_back(step.text);
        continue;
      }
      Result<ClusterOptions> wanted = options_for(*made);
      if (!wanted.ok()) return Error{wanted.error().code, fmt::format("{}:{}: {}", options.file, step.line, wanted.error().text)};
      cluster = std::move(wanted.value());
    }
  } else {
    cluster.brokers.clear();
    for (int id = 1; id <= options.brokers; ++id) cluster.brokers.emplace_back(id);
  }
  take_over(cluster, options);
  errors << fmt::format("Starting {} of Apache Kafka. This takes several seconds", counted(cluster.brokers.size(), "broker")) << std::endl;
  Result<std::unique_ptr<LabCluster>> started = LabCluster::start(std::move(cluster));
  if (!started.ok()) return started.error();
  std::string bootstrap;
  for (const remote::Address& a : started.value()->addresses()) bootstrap += (bootstrap.empty() ? "" : ",") + remote::shown(a);
  errors << fmt::format("bootstrap.servers={}\nData and logs are in {}", bootstrap, started.value()->folder()) << std::endl;
  if (const std::string login = started.value()->login_file(); !login.empty())
    errors << fmt::format("Client settings for TLS and SASL are in {}", login) << std::endl;
  attach::HostOptions out = host_options(std::move(started.value()));
  out.first = std::move(first);
  out.another = [options, number = 1](const cmd::CreateCluster& command) mutable { return next_cluster(options, ++number, command); };
  return out;
}

int run_text(attach::HostOptions options, std::istream& lines, std::ostream& out, std::ostream& errors) {
  // Killed by a signal, the program would leave its folder behind until the next lab.
  std::atomic<bool> over = false;
  boost::asio::io_context loop{1};
  boost::asio::signal_set signals(loop, SIGINT, SIGTERM);
  if (const std::optional<int> hangup = os::hangup_signal()) signals.add(*hangup);
  signals.async_wait([&](const boost::system::error_code& error, int) { over = !error; });
  std::thread waiting([&] { loop.run(); });
  const int code = attach::run_text(std::move(options), lines, out, errors, &over);
  loop.stop();
  waiting.join();
  return code;
}

}  // namespace hw::lab
