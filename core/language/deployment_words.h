// The words of `cluster` that say how its nodes were deployed: names=, files=, services=, compose-topics= and tools=.
#pragma once

#include <string>

#include "core/api/command.h"
#include "core/language/lexer.h"

namespace hw::scenario {

/// Returns false for any other word. Errors are ParseFaults.
bool read_deployment(const Word& word, cmd::CreateCluster& cluster);
/// Each word has a blank in front of it.
std::string format_deployment(const cmd::CreateCluster& cluster);

}  // namespace hw::scenario
