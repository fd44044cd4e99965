// Exports a branch of a run as a scenario.
#include <fmt/format.h>

#include "core/language/with_preset.h"
#include "core/scenario/saved/session_file.h"

namespace hw::scenario {

std::string scenario_of(const history::Timeline& timeline, const cmd::CreateCluster& made_by, BranchId branch,
                        history::Place upto) {
  const cmd::CreateCluster* own = timeline.made_by(branch);
  std::string out = format_with_rules(own != nullptr ? *own : made_by) + "\n";
  Time clock;
  bool clients = timeline.at_limit() != nullptr;
  const auto advance_to = [&](Time when) {
    if (when > clock) out += fmt::format("advance {}\n", format_duration(when - clock));
    clock = when;
  };
  timeline.for_each_input(branch, [&](const history::Entry& e) {
    if (e.before >= upto) return;
    const auto* command = get_if<Command>(&e.input);
    if (command == nullptr) {
      // The ports are an input too, and stay open for a new cluster.
      const auto& outside = get<external::Input>(e.input);
      clients = clients || holds_alternative<external::Opened>(outside) || holds_alternative<external::Received>(outside);
      return;
    }
    advance_to(e.before.at);
    // A scenario waits until the records of a produce are answered; here it went on meanwhile.
    out += format_command(*command) + "\n";
  });
  advance_to(upto.at);
  if (clients) out = wording_of("console.session.file.export.real_clients_omitted"_msg) + out;
  return out;
}

}  // namespace hw::scenario
