// Which controls a lesson or a demo is about while it plays. A demo dims the others, and a lesson hides them. Pure geometry.
#pragma once

#include <QRectF>
#include <vector>

#include "core/api/command.h"
#include "ui/canvas/layout/scene.h"

namespace hw::ui::canvas {

struct Spotlight {
  /// The commands of the step. The viewer must see the settings move that they change.
  std::vector<Command> scripted;
  /// What the learner is asked to do now.
  std::vector<Command> asked;
  /// A demo leaves its controls in sight, so that the user can take over.
  bool hides_others = false;
  /// The texts up to this step.
  QString told;
};

struct Emphasis {
  std::vector<const Control*> dimmed;
  /// The controls that do what the learner is asked to do.
  std::vector<const Control*> asked;
  /// One rectangle around each setting that the step changes.
  std::vector<QRectF> settings;
};

/// Whether the control does what the learner is asked to do. Such a control must be drawn, however narrow its place is.
bool isAsked(const Scene& scene, const Control& control);

/// Whether a lesson hides the controls that its step does not need.
bool hidesControls(const ViewState& view);
bool isHidden(const Scene& scene, const Control& control);
/// False while a lesson or a demo has not used this term yet. Details shows every term.
bool isIntroduced(const ViewState& view, const char* term);
/// It is empty unless the scene's view has a spotlight. It points into the scene.
Emphasis emphasisOf(const Scene& scene);

}  // namespace hw::ui::canvas
