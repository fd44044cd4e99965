#include <gtest/gtest.h>

#include <csignal>
#include <string>

#include "core/system/system.h"

#ifdef __linux__
namespace hw::processes_test {

TEST(Processes, OneThatIsLoadingAProgramIsFoundByItsVariable) {
  const std::string forever = R"(exec /bin/sh -c "$0" "$0")";
  const std::string value = std::to_string(os::own_process());
  const os::Program program{.line = {"/bin/sh", "-c", forever, forever}, .environment = {{"HIGHWATER_TEST_RUN", value}}};
  for (int attempt = 0; attempt < 50; ++attempt) {
    const int process = os::start(program).value();
    os::kill_processes_with("HIGHWATER_TEST_RUN", value);
    // A process that was missed ends with this other signal.
    os::send(process, os::Signal::end);
    os::wait_for(process);
    ASSERT_EQ(os::reap(process), -SIGKILL) << attempt;
  }
}

}  // namespace hw::processes_test
#endif
