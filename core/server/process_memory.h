// What the programs do about their memory limit. See core/system/memory_guard.h.
#pragma once

#include <exception>
#include <string>
#include <vector>

namespace hw::server {

/// Fits the heap to the limits, prepares the standard streams, and returns the arguments. Call it before any thread starts.
std::vector<std::string> prepare_process(int argc, char** argv);
/// Throws std::bad_alloc if memory is exhausted.
void require_memory();
/// What the program prints when this exception ends it.
std::string sentence_of(const std::exception& fault);

}  // namespace hw::server
