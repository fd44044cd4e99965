// Broker columns and their headers.
#include <cmath>

#include "core/explain/replica_status.h"
#include "ui/canvas/paint/icons.h"
#include "ui/canvas/paint/paint.h"

namespace hw::ui::canvas {

namespace {

// The state's sign has its own shape for each state: a disc, a ring, bars, a cross.
void paintStateGlyph(QPainter& p, const api::BrokerView& b, const QRectF& r) {
  const QColor c = toneColor(brokerStateTone(b));
  Icon icon = Icon::circle;
  switch (b.state) {
    case api::BrokerState::running: icon = b.registration == api::Registration::fenced ? Icon::broken : Icon::circle; break;
    case api::BrokerState::starting:
    case api::BrokerState::shutting_down: icon = Icon::hourglass; break;
    case api::BrokerState::stopped: icon = Icon::ring; break;
    case api::BrokerState::fenced: icon = Icon::broken; break;
    case api::BrokerState::unknown: icon = Icon::question; break;
    case api::BrokerState::killed:
    case api::BrokerState::gone: icon = Icon::cross; break;
    case api::BrokerState::paused: icon = Icon::pause; break;
  }
  drawIcon(p, icon, r, c);
}

void paintTiny(QPainter& p, const api::BrokerView& b, const HeaderLayout& h) {
  const QRectF r = h.state_glyph.adjusted(0, 0, h.rect.width() > 6 ? -1 : 0, 0);
  p.setRenderHint(QPainter::Antialiasing, false);
  if (brokerIsUp(b)) {
    p.fillRect(r, toneColor(Tone::good));
    if (b.any()) p.fillRect(QRectF(r.left(), r.top(), r.width(), 3), toneColor(Tone::trouble));
    return;
  }
  p.setPen(QPen(toneColor(brokerStateTone(b)), 1));
  p.setBrush(toneColor(Tone::offline_fill));
  p.drawRect(r.adjusted(0.5, 0.5, -0.5, -0.5));
  p.setRenderHint(QPainter::Antialiasing);
  p.drawLine(QLineF(r.topLeft(), r.bottomRight()));
  p.drawLine(QLineF(r.topRight(), r.bottomLeft()));
}

}  // namespace

void paintLagSlider(QPainter& p, const QRectF& s, Duration lag, Duration lag_time_max, bool hot, bool with_scale) {
  const double y = std::round(s.center().y()), x0 = lagX(s, {}), x1 = lagX(s, secs(60)), x = lagX(s, lag);
  const bool over = lag > lag_time_max && lag_time_max.us > 0;
  const QColor ink = toneColor(over ? Tone::loss : lag.us > 0 ? Tone::trouble : hot ? Tone::accent : Tone::quiet);
  p.setRenderHint(QPainter::Antialiasing);
  p.setPen(QPen(toneColor(Tone::panel_border), 3, Qt::SolidLine, Qt::RoundCap));
  p.drawLine(QLineF(x0, y, x1, y));
  for (const Duration tick : kLagTicks)
    if (with_scale) p.fillRect(QRectF(std::round(lagX(s, tick)) - 0.5, y - 4, 1, 8), toneColor(Tone::quiet));
  if (lag_time_max.us > 0 && lag_time_max < secs(60) && (with_scale || hot || lag.us > 0)) {
    // Beyond this mark a follower leaves the ISR. It can from half of that, because catching up takes two fetches.
    const double m = lagX(s, lag_time_max);
    p.setPen(QPen(withAlpha(toneColor(Tone::loss), 110), 3, Qt::SolidLine, Qt::RoundCap));
    p.drawLine(QLineF(lagX(s, explain::least_delay_to_leave_isr(lag_time_max)), y, x1, y));
    p.setPen(QPen(toneColor(Tone::loss), 1.6));
    p.drawLine(QLineF(m, y - 5, m, y + 5));
  }
  if (lag.us > 0) {
    p.setPen(QPen(ink, 3, Qt::SolidLine, Qt::RoundCap));
    p.drawLine(QLineF(x0, y, x, y));
  }
  p.setPen(QPen(ink, 1.8));
  p.setBrush(toneColor(Tone::panel));
  p.drawEllipse(QPointF(x, y), hot ? 6.5 : 5.5, hot ? 6.5 : 5.5);
}

void paintColumnPanel(QPainter& p, const api::BrokerView& b, const QRectF& rect, HeaderMode mode, bool selected) {
  if (mode == HeaderMode::tiny) {
    p.setRenderHint(QPainter::Antialiasing, false);
    p.fillRect(rect, selected ? toneColor(Tone::accent_soft) : toneColor(brokerIsUp(b) ? Tone::panel : Tone::offline_fill));
    return;
  }
  QPen pen(toneColor(Tone::panel_border), 1.2);
  QColor fill = mix(toneColor(Tone::window), toneColor(Tone::panel), 0.6);
  if (b.state == api::BrokerState::unknown) {
    pen = dashedPen(toneColor(Tone::quiet), 1.2, {1, 3});
  } else if (!brokerIsUp(b)) {
    pen = dashedPen(toneColor(brokerIsDown(b) ? Tone::quiet : Tone::trouble), 1.2, {5, 4});
    fill = mix(toneColor(Tone::window), toneColor(Tone::offline_fill), 0.8);
  } else if (b.any()) {
    pen = QPen(toneColor(Tone::trouble), 1.8);
    fill = mix(fill, toneColor(Tone::trouble), 0.07);
  }
  paintBox(p, shrunk(rect, 0.6), 12, selected ? QPen(toneColor(Tone::selection), 2) : pen, fill);
}

void paintBrokerButton(QPainter& p, const Fonts& f, const Control& c, const Control* hovered, const Control* pressed) {
  const bool hot = hovered && hovered->id == c.id && c.enabled(), down = pressed && pressed->id == c.id && c.enabled();
  // Start and Resume are filled: they are the way back.
  const bool filled = c.enabled() && (c.kind == ControlKind::pause || (c.kind == ControlKind::power && !c.on) || (isRackControl(c) && c.on));
  Tone tone = !c.enabled() ? Tone::quiet : filled ? Tone::accent : c.kind == ControlKind::kill || c.kind == ControlKind::rack_kill ? Tone::loss : Tone::text;
  const QColor ink = toneColor(tone);
  p.setRenderHint(QPainter::Antialiasing);
  if (!c.enabled()) {
    p.setPen(QPen(toneColor(Tone::panel_border), 1, Qt::DashLine));
    p.setBrush(Qt::NoBrush);
  } else if (filled) {
    p.setPen(Qt::NoPen);
    p.setBrush(mix(ink, toneColor(Tone::text), down ? 0.3 : hot ? 0.15 : 0));
    tone = Tone::text_on_accent;
  } else {
    p.setPen(QPen(hot ? ink : toneColor(Tone::quiet), 1));
    p.setBrush(mix(toneColor(Tone::panel), ink, down ? 0.25 : hot ? 0.12 : 0));
  }
  const QRectF shape = c.rect.adjusted(0.5, 0.5, -0.5, -0.5);
  if (c.rect.width() > c.rect.height() + 1) {
    p.drawRoundedRect(shape, 6, 6);
    return paintText(p, f, {c.rect, brokerButtonWord(c), FontRole::control_bold, tone, Qt::AlignCenter});
  }
  p.drawEllipse(shape);
  const double in = c.rect.width() * 0.27;
  drawIcon(p, c.kind == ControlKind::kill ? Icon::kill : c.kind == ControlKind::pause ? Icon::play : Icon::power, c.rect.adjusted(in, in, -in, -in), toneColor(tone));
}

void paintHeader(QPainter& p, const Fonts& f, const api::BrokerView& b, const HeaderLayout& h, HeaderMode mode, Duration lag,
                 Duration lag_time_max, const Control* hovered, const Control* pressed) {
  if (mode == HeaderMode::tiny) {
    paintTiny(p, b, h);
    paintTexts(p, f, h.texts);
    return;
  }
  if (!h.state_glyph.isEmpty()) paintStateGlyph(p, b, h.state_glyph);
  paintIndicators(p, h.indicators);
  if (!h.crown.isEmpty()) drawIcon(p, Icon::crown, h.crown, toneColor(h.crown_tone));
  if (!h.leaders_glyph.isEmpty()) drawIcon(p, Icon::crown, h.leaders_glyph, toneColor(Tone::text_dim));
  if (h.buttons.power.isEmpty()) return paintTexts(p, f, h.texts);
  const QString base = QStringLiteral("broker/%1").arg(b.id.v);
  for (const Control& button : brokerButtonControls(b, h.buttons)) paintBrokerButton(p, f, button, hovered, pressed);
  const bool is_hot = (hovered && hovered->id == base + "/lag") || (pressed && pressed->id == base + "/lag");
  if (!h.lag.isEmpty()) paintLagSlider(p, h.lag, lag, lag_time_max, is_hot, h.has_scale);
  paintTexts(p, f, h.texts);
}

}  // namespace hw::ui::canvas
