// The text forms of commands, which are the same for every Host.
#include "core/api/host.h"
#include "core/scenario/run/next_words.h"
#include "core/scenario/words/command_text.h"
#include "core/scenario/words/tool_call.h"

namespace hw::api {

std::string Host::text_of(const Command& command) const { return scenario::format_command(redacted(command)); }

std::string Host::tool_lines(const std::vector<Command>& line, const std::string& bootstrap) const {
  std::vector<Command> shown;
  shown.reserve(line.size());
  for (const Command& command : line) shown.push_back(redacted(command));
  return scenario::tool_lines(shown, bootstrap);
}

std::vector<std::string> Host::next_words(const std::string& line) { return scenario::next_words(line); }

}  // namespace hw::api
