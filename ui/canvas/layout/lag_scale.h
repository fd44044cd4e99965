// The scale of a broker's lag slider. It is not even: a tenth of a second needs as much room as ten seconds.
#pragma once

#include <QRectF>

#include "core/base/types.h"

namespace hw::ui::canvas {

/// The lag at a position from 0 to 1, and back.
Duration lagAt(double position);
double lagPosition(Duration lag);
/// The next larger (+1) or smaller (-1) stop of the slider, for keys.
Duration lagStep(Duration lag, int direction);
/// The x of a lag on the slider's track, and back.
double lagX(const QRectF& slider, Duration lag);
Duration lagFromX(const QRectF& slider, double x);

}  // namespace hw::ui::canvas
