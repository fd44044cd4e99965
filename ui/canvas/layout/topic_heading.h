// A topic's heading: its name, its troubles, and the controls for its replication factor, min ISR and unclean election.
#pragma once

#include "ui/canvas/layout/scene.h"

namespace hw::ui::canvas {

/// Aligns the controls with the right end of `line`, and takes their room. Returns false if there are none.
bool addTopicControls(Scene& scene, const api::TopicView& topic, QRectF& line);

/// `topic` is a position in Snapshot::topics.
void addTopicHeading(Scene& scene, int topic, QRectF line);

/// Min ISR and unclean election as words, for a line without their controls. The longest form is first.
QStringList lossSettingForms(const ViewState& view, const api::TopicView& topic);

}  // namespace hw::ui::canvas
