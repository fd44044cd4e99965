// What stands where in a broker's header. Pure geometry.
#pragma once

#include <optional>
#include <vector>

#include "ui/canvas/layout/broker_buttons.h"
#include "ui/canvas/layout/indicators.h"
#include "ui/canvas/layout/layout.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {

struct HeaderLayout {
  QRectF rect;
  std::vector<TextBox> texts;
  QRectF state_glyph;
  QRectF crown;               // it is the controller, or (crown_tone: trouble) believes so; empty: neither
  Tone crown_tone = Tone::leader;
  QRectF leaders_glyph;       // A crown before the number of leaders, where there is no room for the word.
  BrokerButtons buttons;      // empty: not drawn (tiny header)
  QRectF lag;                 // the slider's place to grab; the track runs in its middle
  bool has_scale = false;     // The slider has ticks, for the labels of addLagScale().
  Indicators indicators;
};

/// `session_left`: how long its session lasts, if it is about to be fenced or waits to register. `crown`: see above.
HeaderLayout layoutHeader(const api::BrokerView& b, const QRectF& rect, HeaderMode mode, const Fonts& fonts, Duration shown_lag,
                          int column, double column_step, std::optional<Duration> session_left = {}, std::optional<Tone> crown = {},
                          bool buttons = true, bool details = true);

/// Takes the place of the slider where there are no controls.
void addLagText(std::vector<TextBox>& texts, Duration lag, const QRectF& line, const Fonts& fonts);
inline constexpr Duration kLagTicks[] = {secs(0), secs(1), secs(10)};
/// Labels the ticks and the mark at `limit` below the slider, or says why lag does nothing to this broker. Labels end at `right`.
void addLagScale(std::vector<TextBox>& texts, const QRectF& slider, double right, const api::BrokerView& b, Duration limit, const Fonts& fonts, bool with_name = false);

/// The slider is not even: a tenth of a second needs as much room as ten seconds. t in 0..1 and back.
Duration lagAt(double t);
double lagPosition(Duration lag);
/// The next larger (+1) or smaller (-1) stop of the slider, for keys.
Duration lagStep(Duration lag, int direction);
/// x of a lag on the slider's track.
double lagX(const QRectF& slider, Duration lag);
Duration lagFromX(const QRectF& slider, double x);

}  // namespace hw::ui::canvas
