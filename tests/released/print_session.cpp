// print_session FILE QUESTION...: opens a session file as the window does, and prints the answers at the end of each branch.
// No command of the program can ask a saved session a question yet.
#include <iostream>
#include <string>
#include <vector>

#include "core/scenario/saved/session_file.h"
#include "core/system/system.h"
#include "lines.h"

int main(int argc, char** argv) {
  hw::os::prepare_standard_streams();
  const std::vector<std::string> arguments(argv + 1, argv + argc);
  auto opened = hw::scenario::open_session(arguments.at(0));
  if (!opened) {
    std::cerr << opened.error().text << '\n';
    return 2;
  }
  auto& [session, timeline, warning, open_at, caption] = opened.value();
  if (warning) std::cerr << warning->text;
  if (!timeline) return 2;
  std::cout << "current branch " << timeline->current().v << '\n';
  for (const auto& [id, branch] : timeline->branches()) {
    session.go_on_from(timeline->switch_to(id, session.cluster()));
    std::cout << "branch " << id.v << " \"" << branch.name << "\", parent " << branch.parent.v << ", ends at "
              << session.cluster().now().us << " us\n";
    for (std::size_t i = 1; i < arguments.size(); ++i) std::cout << hw::tests::run(session, arguments[i]) << '\n';
  }
  return 0;
}
