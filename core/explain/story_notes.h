// Which notes of a story matter most, and which of them share a label.
#pragma once

#include <vector>

#include "core/api/story.h"

namespace hw::history {

/// A higher number is more important. Damage comes first, then failures and elections, and routine actions last.
int importance_of(const Note& note);
/// Whether it is a loss, an outage, an election, a fault, or a change of a broker's state or of an ISR that a lag causes.
bool is_decisive(const Note& note);

/// Removes the first note, and those of the same moment that say the same of other subjects. Returns one note for all of them,
/// such as "Brokers 1, 2 killed".
Note take_shared_note(std::vector<const Note*>& notes);

}  // namespace hw::history
