#include "core/scenario/fixes/fix_trials.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "core/base/search.h"
#include "core/cluster/top/client_waits.h"
#include "core/console/lines/parse_line.h"
#include "core/history/course.h"

namespace hw::scenario {

std::vector<std::string> lines_in(const std::string& commands) {
  std::vector<std::string> lines;
  for (std::size_t start = 0; start < commands.size(); start += lines.back().size() + 2)
    lines.push_back(commands.substr(start, commands.find("; ", start) - start));
  return lines;
}

std::string commands_except(const std::string& commands, const std::string& known) {
  std::vector<std::string> lines = lines_in(commands);
  std::erase_if(lines, [known_lines = lines_in(known)](const std::string& line) { return is_among(known_lines, line); });
  return fmt::format("{}", fmt::join(lines, "; "));
}

std::string both_commands(const std::string& first, const std::string& second) {
  const std::string more = commands_except(second, first);
  return first + (first.empty() || more.empty() ? "" : "; ") + more;
}

bool execute_line(Cluster& cluster, const std::string& command) {
  const auto parsed = parse_line(command);
  return parsed.ok() && all_of(parsed.value(), [&cluster](const Command& one) { return cluster.execute(one).ok(); });
}

void add_commands(history::WhyStep step, const std::string& commands, history::WhySteps& steps) {
  step.text = "why.fix.run"_msg;
  step.commands = commands;
  for (const std::string& line : lines_in(commands)) {
    step.args = {line};
    steps.push_back(step);
    step.text = "why.fix.then_run"_msg;
    step.commands.clear();
  }
  if (commands.find("elect unclean") == std::string::npos) return;
  step.text = "why.fix.unclean_risk"_msg;
  step.args.clear();
  steps.push_back(step);
}

bool FixTrials::run(const std::string& commands, const std::function<bool(Cluster&)>& is_done) {
  if (gave_up()) return false;
  Cluster copy = history::unwatched(start_);
  std::vector<std::string> lines = lines_in(commands);
  // An event of a large cluster can name thousands of partitions.
  const std::int64_t cost = 1 + copy.world().meta.replicas() / 3000;
  while (!gave_up() && copy.now() - start_.now() < kTrialTime) {
    // Kafka rejects a setting or an election until the controllers and brokers are back.
    std::erase_if(lines, [&copy](const std::string& line) { return execute_line(copy, line); });
    const std::int64_t steps = copy.world().steps;
    copy.advance_to(copy.now() + client_waits::kCheckInterval);
    events_ -= (copy.world().steps - steps) * cost;
    if (is_done(copy)) return true;
  }
  return false;
}

}  // namespace hw::scenario
