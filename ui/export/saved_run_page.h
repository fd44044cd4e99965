// The report of a session as it was saved, for when its replay would be a different run. GUI thread.
#pragma once

#include <QString>

#include "core/api/saved_run.h"

namespace hw::ui {

/// A self-contained HTML page. `warning` must have a saved run. An empty title gives a default one.
QString savedRunPage(const api::SessionWarning& warning, const QString& title);

}  // namespace hw::ui
