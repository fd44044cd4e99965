// What comes if nobody acts, in words, and when for whom. GUI thread.
#pragma once

#include <QString>
#include <optional>
#include <vector>

#include "core/api/snapshot.h"

namespace hw::ui::coming {

/// "broker 2 is fenced, 2 leaders move"
QString sentence(const api::Coming& coming);
/// With a capital, where it does not begin with a setting ("acks=all: ...").
QString begun(QString sentence);
/// "9.0 s": of a countdown, that stands still for a tenth of a second.
QString left(Duration span);
/// "in 9.0 s: broker 2 is fenced"
QString line(const api::Coming& coming, Time now);
/// All that is ahead, a line each below a heading; empty where there is nothing.
QString all(const api::Snapshot& snapshot);


}  // namespace hw::ui::coming
