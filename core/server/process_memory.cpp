#include "core/server/process_memory.h"

#include "core/system/memory_guard.h"
#include "core/system/system.h"

namespace hw::server {

std::vector<std::string> prepare_process(int argc, char** argv) {
  os::fit_heap_to_limits();
  os::prepare_standard_streams();
  return os::arguments(argc, argv);
}

void require_memory() { os::require_memory(); }

std::string sentence_of(const std::exception& fault) {
  return (os::is_out_of_memory(fault) ? "" : "internal error: ") + os::fault_text(fault).english();
}

}  // namespace hw::server
