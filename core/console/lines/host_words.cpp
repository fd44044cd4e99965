#include "core/console/lines/host_words.h"

#include "core/console/tools/tool_call.h"
#include "core/language/command_text.h"

namespace hw::scenario {

std::string command_text(const api::Host& host, const Command& command) { return format_command(host.redacted(command)); }

std::string tool_lines(const api::Host& host, const std::vector<Command>& line, const std::string& bootstrap) {
  std::vector<Command> shown;
  shown.reserve(line.size());
  for (const Command& command : line) shown.push_back(host.redacted(command));
  return tool_lines(shown, bootstrap);
}

}  // namespace hw::scenario
