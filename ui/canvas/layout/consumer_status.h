// What the cards of a consumer and of a group say.
#pragma once

#include <string>
#include <vector>

#include "ui/canvas/layout/buttons.h"
#include "ui/canvas/layout/scene.h"

namespace hw::ui::canvas {

/// The most important line is first.
std::vector<StatusLine> consumerStatus(const api::Snapshot& snapshot, const api::ConsumerView& consumer, bool details);
std::vector<StatusLine> groupStatus(const api::Snapshot& snapshot, const api::GroupView& group, bool details);

/// Each tone that is not a warning counts as Tone::text_dim.
Tone worse(Tone one, Tone other);
/// The worst that a member's card says.
Tone memberTone(const api::Snapshot& snapshot, const api::ConsumerView& member);
/// The worst that the canvas would say if it showed this group.
Tone groupTone(const api::Snapshot& snapshot, const std::string& id);

}  // namespace hw::ui::canvas
