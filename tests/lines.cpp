#include "lines.h"

#include <stdexcept>

#include "core/console/lines/parse_line.h"

namespace hw::tests {
namespace {

[[noreturn]] void fail(const std::string& line, const std::string& why) { throw std::runtime_error("'" + line + "' of a test was refused: " + why); }

}  // namespace

std::vector<Command> commands(const std::string& line) {
  Result<std::vector<Command>> read = scenario::parse_line(line);
  if (!read) fail(line, read.error().text);
  return std::move(read.value());
}

Command command(const std::string& line) {
  Result<Command> read = scenario::parse_command(line);
  if (!read) fail(line, read.error().text);
  return std::move(read.value());
}

std::string run(scenario::Session& session, const std::string& line) {
  scenario::Answer answer = attempt(session, line);
  if (!answer.ok) fail(line, answer.error.text);
  return std::move(answer.output);
}

void run(Cluster& cluster, const std::string& line) {
  for (const Command& c : commands(line))
    if (const Result<Outcome> done = cluster.execute(c); !done) fail(line, done.error().text);
}

scenario::Answer attempt(scenario::Session& session, const std::string& line) { return session.execute(commands(line)); }

bool attempt(Cluster& cluster, const std::string& line) {
  for (const Command& c : commands(line))
    if (!cluster.execute(c).ok()) return false;
  return true;
}

scenario::Session session(const std::vector<std::string>& lines) {
  scenario::Session out;
  for (const std::string& line : lines) run(out, line);
  return out;
}

}  // namespace hw::tests
