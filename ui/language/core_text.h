// Renders the core's messages in the window's language. GUI thread.
#pragma once

#include <QString>

#include "core/base/text.h"

namespace hw::ui {

/// The message with its arguments. Arguments that are messages are translated too, and verbatim values stay as they are.
QString coreFilled(TextId id, const Texts& args);
QString coreSaid(const Text& text);

}  // namespace hw::ui
