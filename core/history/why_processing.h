// Why a simulated consumer makes no progress: it exceeds its poll interval, or a poison record blocks it. Core thread.
#pragma once

#include "core/history/why.h"

namespace hw::history {

/// The chain of causes, the rule and the fixes. Empty if neither applies.
WhySteps why_processing(const World& world, const Consumer& c);

}  // namespace hw::history
