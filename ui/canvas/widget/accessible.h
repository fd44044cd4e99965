// Lets screen readers see the controls that the canvas paints. GUI thread.
#pragma once

#include <QString>

class QWidget;

namespace hw::ui {

struct CanvasImpl;

/// A widget with painted controls; ClusterCanvas is the one.
class ReadAloud {
 public:
  virtual CanvasImpl& insides() = 0;

 protected:
  ~ReadAloud() = default;
};

/// Call this at the end of the canvas's constructor.
void installCanvasAccessibility(QWidget* canvas);
void notifyCanvasFocus(QWidget* canvas, const QString& id);

}  // namespace hw::ui
