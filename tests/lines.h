// The command language in tests. A line that is refused ends the test with its sentence, unless the test says that it may be refused;
// one that cannot be read always does, or a test could go on with a step less and still pass.
#pragma once

#include <string>
#include <vector>

#include "core/scenario/session/session.h"

namespace hw::tests {

/// What a line says. Throws std::runtime_error if it cannot be read.
std::vector<Command> commands(const std::string& line);
/// The same for a line of one command.
Command command(const std::string& line);

/// Executes a line and gives its output. Throws if it is refused.
std::string run(scenario::Session& session, const std::string& line);
void run(Cluster& cluster, const std::string& line);
/// Executes a line that may be refused as things stand: the answer says so.
scenario::Answer attempt(scenario::Session& session, const std::string& line);
/// The same; false: it was refused.
bool attempt(Cluster& cluster, const std::string& line);

/// A session in which these lines were executed.
scenario::Session session(const std::vector<std::string>& lines);

}  // namespace hw::tests
