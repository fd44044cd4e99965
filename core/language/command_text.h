// The one text form of commands: what a person types, a scenario file holds and a journal keeps.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/api/command.h"
#include "core/base/result.h"

namespace hw::scenario {

/// The text form; parse_command(format_command(c)) is c.
std::string format_command(const Command& command);
/// The first words of all commands, in the order of help; the forms of one, one a line; and the text of `help [word]`.
std::vector<std::string> command_words();
std::string_view usage_of(std::string_view word);
std::string help_text(std::string_view word);
/// The names of all kinds of events, in the order of EventKind.
const std::vector<std::string>& event_kind_names();

/// "10s", "800ms", "1.5s", "2m", "250us", "1h"; "0" needs no unit. Errors name the text.
Result<Duration> parse_duration(std::string_view text);
std::string format_duration(Duration span);
/// The value of a fault as a command has it: "800ms", "10MB".
inline std::string format_amount(Duration span) { return format_duration(span); }
std::string format_amount(ByteCount bytes);

}  // namespace hw::scenario
