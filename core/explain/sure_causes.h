// Decides whether the recorded causes of a caption are all of them, and no more. tests/sim/caption_causes_test.cpp tries that.
#pragma once

#include <vector>

#include "core/explain/claim_causes.h"
#include "core/explain/situation.h"

namespace hw::explain {

/// Sets Situation::causes, or leaves them empty if they are not sure. It may drop a lesser claim that they would not explain.
void name_causes(Situation& now, const ClaimEvidence& evidence, std::vector<EventSeq> causes);

}  // namespace hw::explain
