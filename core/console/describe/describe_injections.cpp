// The output of `injections`.
#include "core/base/printable.h"
#include "core/console/describe/describe.h"
#include "core/language/command_text.h"

namespace hw::scenario {

std::string show_injections(const World& world) {
  if (world.injections.rules.empty()) return english("console.injection.none"_msg);
  std::vector<std::vector<std::string>> rows{{"RULE", "HITS", "STATE", "COMMAND"}};
  for (const InjectionRule& rule : world.injections.rules) {
    rows.push_back({std::to_string(rule.id), std::to_string(rule.hits), rule.active() ? "active" : "done",
                    printable(format_command(rule.command))});
  }
  return table(rows);
}

}  // namespace hw::scenario
