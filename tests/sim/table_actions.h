// Random sequences whose actions come from the tables of commands and faults, so that a new row is tried without further work.
#pragma once

#include "tests/sim/random_actions.h"

namespace hw::tests::experiment {

/// The cluster has one to four brokers, any preset and any kind of controller. Consumer "c" reads beside the two producers. One of
/// the actions is harmless.
Sequence table_sequence_of(std::uint64_t seed);
/// Such an action changes nothing, so no answer may name it.
bool is_harmless(const Action& action);
Verdicts try_table_seeds(std::uint64_t seeds, const std::function<void(const Sequence&, Verdicts&)>& experiment);

}  // namespace hw::tests::experiment
