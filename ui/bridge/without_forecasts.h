// Removes from a snapshot everything that predicts an outcome, for the time in which a lesson asks the learner to predict it.
#pragma once

#include "core/api/snapshot.h"

namespace hw::ui {

void removeForecasts(api::Snapshot& snapshot);

}  // namespace hw::ui
