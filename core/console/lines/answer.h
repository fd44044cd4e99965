// What a command returns to the console. A value.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "core/api/command.h"
#include "core/api/found.h"
#include "core/api/imported.h"
#include "core/api/why_step.h"
#include "core/base/result.h"

namespace hw::scenario {

inline bool is_question(const Command& command) { return cmd::sort_of(command) == cmd::Sort::question; }
inline bool is_time(const Command& command) { return cmd::sort_of(command) == cmd::Sort::time; }

/// The answer to a command: what the tool would print, or an error with Kafka's words.
struct Answer {
  bool ok = true;
  std::string output;  // no trailing newline; of a failed command, the line that the tool would begin its error with
  Error error;
  std::vector<history::WhyStep> why;              // of a `why`: the same as values
  std::vector<api::FoundRecord> found;            // and of a `find`
  std::shared_ptr<const api::Imported> imported;  // and of texts about a real cluster
  Text remark{};                                  // `output` as a message, where it is one
  Text warning{};                                 // For standard error: the command succeeded, but a part of it has no effect.
};

/// The answer to a command that was refused.
Answer refusal(const Command& command, Error error);

}  // namespace hw::scenario
