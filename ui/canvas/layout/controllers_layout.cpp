#include "ui/canvas/layout/controllers_layout.h"

#include <algorithm>
#include <cmath>

#include "core/api/source.h"
#include "core/base/search.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {
namespace {

constexpr double kBetween = 8, kInside = 10, kCrown = 18;

bool isAlive(const api::ControllerView& c) { return c.state == api::BrokerState::running || c.state == api::BrokerState::shutting_down; }

QString stateWord(const api::ControllerView& c) {
  using S = api::BrokerState;
  switch (c.state) {
    case S::starting: return CanvasText::tr("starting");
    case S::stopped: return CanvasText::tr("stopped");
    case S::killed: return CanvasText::tr("killed");
    case S::paused: return CanvasText::tr("paused");
    default: break;
  }
  if (c.role == api::ControllerRole::leader) return CanvasText::tr("leader, epoch %1").arg(c.epoch);
  if (c.loading) return CanvasText::tr("loading snapshot");
  if (!c.voter) return c.joins ? CanvasText::tr("joining as voter") : CanvasText::tr("observer");
  if (c.role == api::ControllerRole::undecided) return CanvasText::tr("voting, epoch %1").arg(c.epoch);
  return CanvasText::tr("follower");
}

/// How far its copy of the metadata log goes: "log 118, 5 behind", "log 40 to 118, in force to 117".
QString logText(const api::ControllerView& c) {
  QString out = c.log_start > 0 ? CanvasText::tr("log %1 to %2").arg(c.log_start).arg(c.log_end) : CanvasText::tr("log to %1").arg(c.log_end);
  if (c.behind > 2) out += QStringLiteral(", ") + CanvasText::tr("%1 behind").arg(c.behind);
  else if (isAlive(c)) out += QStringLiteral(", ") + CanvasText::tr("committed %1").arg(c.high_watermark);
  return out;
}

/// "102 follows, slow disk"
QString headText(const api::ControllerView& c) {
  const QString out = QStringLiteral("%1 %2").arg(c.id).arg(stateWord(c));
  return c.disk_delay.us > 0 && isAlive(c) ? out + QStringLiteral(", ") + CanvasText::tr("slow disk") : out;
}

Tone toneOf(const api::ControllerView& c) {
  if (c.state == api::BrokerState::paused || c.disk_delay.us > 0) return Tone::trouble;
  return isAlive(c) ? Tone::text : c.state == api::BrokerState::killed ? Tone::loss : Tone::text_dim;
}

/// A sentence for a room, and a short one for where there is little place.
struct LaneVerdict {
  QStringList words;
  Tone tone = Tone::text_dim;
};

LaneVerdict laneVerdict(const api::Snapshot& s) {
  if (s.failures_tolerated < 0)
    return {{CanvasText::tr("No controller quorum: no new leaders, ISR changes or new topics"), CanvasText::tr("No quorum: metadata is frozen")}, Tone::loss};
  if (s.controller < 0) return {{CanvasText::tr("Electing a controller: no metadata changes"), CanvasText::tr("Electing")}, Tone::trouble};
  if (s.failures_tolerated > 0) return {{CanvasText::tr("Tolerates %n failure(s)", nullptr, s.failures_tolerated), QString()}, Tone::text_dim};
  return {{CanvasText::tr("One more failure stops all metadata changes"), CanvasText::tr("One more failure loses the quorum"), CanvasText::tr("Quorum at risk")}, Tone::trouble};
}

}  // namespace

QString controllerSentence(const api::ControllerView& c) {
  QString out = CanvasText::tr("Controller %1: %2").arg(c.id).arg(stateWord(c));
  if (c.disk_delay.us > 0) out += QStringLiteral(", ") + CanvasText::tr("slow disk: %1").arg(durationText(c.disk_delay));
  if (c.inside.v >= 0) out += QStringLiteral(" (") + CanvasText::tr("combined with broker %1").arg(c.inside.v) + QLatin1Char(')');
  return out;
}

const ControllerBox* ControllersLayout::find(NodeId node, const api::Snapshot& s) const {
  if (s.zookeeper) return boxes.empty() ? nullptr : &boxes.front();
  const std::int32_t id = node == kControllerNode ? s.controller : controller_id_of(node);
  return first_where(boxes, [id](const ControllerBox& b) { return b.id == id; });
}

std::optional<Tone> crownOf(const api::Snapshot& s, const api::BrokerView& b) {
  if (!s.zookeeper || b.controls < 0) return std::nullopt;
  return s.controller == b.id.v ? Tone::leader : Tone::trouble;
}

QString controlsWord(const api::Snapshot& s, const api::BrokerView& b) {
  if (!s.zookeeper || b.controls < 0) return {};
  return s.controller == b.id.v ? CanvasText::tr("controller, epoch %1").arg(b.controls) : CanvasText::tr("stale controller, epoch %1").arg(b.controls);
}

QString zookeeperSentence(const api::ZookeeperView& z) {
  return z.runs ? CanvasText::tr("ZooKeeper: %n session(s)", nullptr, z.sessions) : CanvasText::tr("ZooKeeper is stopped");
}

namespace {

LaneVerdict zookeeperVerdict(const api::Snapshot& s) {
  const api::ZookeeperView& z = *s.zookeeper;
  if (!z.runs) return {{CanvasText::tr("No leader elections, ISR changes or session expiry"), CanvasText::tr("Metadata is frozen")}, Tone::loss};
  if (z.controller < 0) return {{CanvasText::tr("No controller: leader elections wait until a broker takes over"), CanvasText::tr("No controller")}, Tone::loss};
  if (z.ready) return {{CanvasText::tr("New controller (broker %1) is loading partition state").arg(z.controller), CanvasText::tr("Broker %1 loading").arg(z.controller)}, Tone::trouble};
  return {{CanvasText::tr("Broker %1 is the controller, epoch %2").arg(z.controller).arg(z.epoch), CanvasText::tr("Controller: %1").arg(z.controller)}, Tone::text_dim};
}

/// What the cluster's life depends on, behind the boxes.
void addVerdict(ControllersLayout& out, const LaneVerdict& verdict, const QRectF& lane, double x, const Fonts& f) {
  const double room = lane.right() - x - kBetween;
  if (room <= 40) return;
  const QString text = f.first(FontRole::body_bold, verdict.words, room);
  if (!text.isEmpty()) out.texts.push_back(textAt(f, FontRole::body_bold, verdict.tone, text, x + kBetween, lane.top() + 2, room, lane.height() - 4));
}

ControllersLayout layoutZookeeper(const api::Snapshot& s, const QRectF& lane, const Fonts& f) {
  ControllersLayout out;
  ControllerBox box;
  box.alive = s.zookeeper->runs;
  const QString text = f.width(FontRole::body_bold, zookeeperSentence(*s.zookeeper)) < lane.width() / 2 ? zookeeperSentence(*s.zookeeper) : QStringLiteral("ZooKeeper");
  const double w = f.width(FontRole::body_bold, text) + 2 * kInside, h = lane.height() - 4;
  box.rect = QRectF(lane.left(), lane.top() + 2, w, h);
  box.text = textAt(f, FontRole::body_bold, box.alive ? Tone::text : Tone::loss, text, box.rect.left() + kInside, box.rect.top(), w, h);
  out.boxes.push_back(std::move(box));
  addVerdict(out, zookeeperVerdict(s), lane, lane.left() + w + kBetween, f);
  return out;
}

ControllersLayout layoutQuorum(const api::Snapshot& s, const QRectF& lane, const Fonts& f) {
  ControllersLayout out;
  if (s.controllers.empty()) return out;
  const QString title = CanvasText::tr("Controllers");
  double wanted = f.width(FontRole::body_bold, title) + kBetween;
  for (const api::ControllerView& c : s.controllers)
    wanted += std::max(f.width(FontRole::body_bold, headText(c)) + kCrown, f.width(FontRole::small, logText(c))) + 2 * kInside + kBetween;
  const bool in_full = wanted < lane.width() * 0.75;
  double x = lane.left();
  const double h = lane.height() - 4;
  x = out.texts.emplace_back(textAt(f, FontRole::body_bold, Tone::text, title, x, lane.top() + 2, lane.width(), h)).rect.right() + kBetween;
  for (const api::ControllerView& c : s.controllers) {
    ControllerBox box;
    box.id = c.id;
    box.alive = isAlive(c);
    box.voter = c.voter;
    const bool leads = box.alive && c.role == api::ControllerRole::leader;
    const QString text = in_full ? headText(c) : QString::number(c.id);
    const FontRole font = leads ? FontRole::body_bold : FontRole::body;
    const QString log = in_full ? logText(c) : !box.alive ? stateWord(c) : c.disk_delay.us > 0 ? CanvasText::tr("slow disk") : CanvasText::tr("log %1").arg(c.log_end);
    const double crown = leads ? kCrown : 0, w = std::max(f.width(font, text) + crown, f.width(FontRole::small, log)) + 2 * kInside;
    const double first = f.height(font), second = f.height(FontRole::small), top = lane.top() + 2 + (h - first - second) / 2;
    box.rect = QRectF(x, lane.top() + 2, w, h);
    if (leads) box.crown = QRectF(x + kInside - 2, top + first / 2 - 7, 14, 14);
    box.text = textAt(f, font, toneOf(c), text, x + kInside + crown, top, w, first);
    box.log = textAt(f, FontRole::small, c.behind > 2 ? Tone::trouble : Tone::text_dim, log, x + kInside, top + first, w, second);
    x += w + kBetween;
    out.boxes.push_back(std::move(box));
  }
  addVerdict(out, laneVerdict(s), lane, x, f);
  return out;
}

/// Of a real cluster, only the process is known.
QString textInRack(const api::Snapshot& s, const api::ControllerView& c) {
  if (!api::has(s, api::Capability::internals) && isAlive(c)) return QString::number(c.id);
  return isAlive(c) && !c.reaches_majority ? CanvasText::tr("%1 has no majority").arg(c.id) : headText(c);
}

/// Returns the room that is left.
QRectF addControllersOfRack(ControllersLayout& out, const api::Snapshot& s, const explain::Rack& rack, QRectF room, const Fonts& f) {
  constexpr double kPadding = 6;
  const auto crown_of = [](const api::ControllerView& c) { return isAlive(c) && c.role == api::ControllerRole::leader ? kCrown - 2 : 0; };
  const auto text_of = [&s](const api::ControllerView& c, int form) {
    return form == 0 ? CanvasText::tr("Controller %1").arg(textInRack(s, c)) : form == 1 ? textInRack(s, c) : QString::number(c.id);
  };
  const auto width_of = [&](const api::ControllerView& c, int form) { return f.width(FontRole::small_bold, text_of(c, form)) + crown_of(c) + 2 * kPadding; };
  int form = 0;
  for (; form < 2; ++form) {
    double wanted = 0;
    for (const api::ControllerView* c : rack.controllers) wanted += width_of(*c, form) + 4;
    if (wanted <= room.width()) break;
  }
  for (const api::ControllerView* c : rack.controllers) {
    const QRectF rect(room.left(), room.top() + 2, width_of(*c, form), room.height() - 4);
    if (rect.right() > room.right()) break;
    ControllerBox& box = out.boxes.emplace_back(ControllerBox{.id = c->id, .rect = rect, .alive = isAlive(*c), .voter = c->voter});
    if (crown_of(*c) > 0) box.crown = QRectF(rect.left() + kPadding - 1, rect.center().y() - 7, 14, 14);
    const Tone tone = box.alive && !c->reaches_majority ? Tone::trouble : toneOf(*c);
    box.text = textAt(f, FontRole::small_bold, tone, text_of(*c, form), rect.left() + kPadding + crown_of(*c), rect.top(), rect.width(), rect.height());
    room.setLeft(rect.right() + 4);
  }
  return room;
}

void addControllersOfRacks(ControllersLayout& out, const api::Snapshot& s, const explain::Racks& racks, const Fonts& f) {
  QRectF widest;
  for (std::size_t i = 0; i < racks.all.size(); ++i) {
    const QRectF left = addControllersOfRack(out, s, racks.all[i], out.racks.boxes[i].controllers, f);
    // Beside a controller that is cut off, it would read as that controller's view.
    const bool has_quorum = std::ranges::any_of(racks.all[i].controllers, &api::ControllerView::reaches_majority);
    if (left.width() > widest.width() && (has_quorum || s.failures_tolerated < 0)) widest = left;
  }
  if (s.controllers.empty()) return;
  const LaneVerdict verdict = laneVerdict(s);
  if (const QString text = f.fitting(FontRole::small_bold, verdict.words, widest.width()); !text.isEmpty())
    out.texts.push_back(textEndingAt(f, FontRole::small_bold, verdict.tone, text, widest.right(), widest.top(), widest.width(), widest.height()));
}

QStringList heartbeatTexts(const api::Snapshot& s, const api::BrokerView& b, const explain::Heartbeat& heartbeat, bool details) {
  using State = explain::Heartbeat::State;
  if (heartbeat.state == State::arriving) return {details ? CanvasText::tr("heartbeat") : QString()};
  if (heartbeat.state == State::fenced) return {s.zookeeper ? CanvasText::tr("no session") : CanvasText::tr("fenced")};
  if (heartbeat.state != State::missing) return {CanvasText::tr("not checked")};
  if (!details) return {CanvasText::tr("No heartbeat")};
  const QString part = CanvasText::tr("%1 of %2").arg(std::lround(heartbeat.silence.seconds())).arg(durationText(b.session_timeout));
  return {CanvasText::tr("%1 since the last heartbeat").arg(part), CanvasText::tr("No heartbeat for %1").arg(part), CanvasText::tr("Silent %1").arg(part), part};
}

void addHeartbeat(ControllersLayout& out, const api::Snapshot& s, const Layout& l, int column, const Fonts& f) {
  const api::BrokerView& b = l.brokerAt(column);
  const explain::Heartbeat heartbeat = explain::heartbeat_of(s, b);
  const QRectF room(l.columnX(column), l.heartbeats.top(), l.column_w, l.heartbeats.height());
  if (room.left() < l.headers.left() || room.right() > l.headers.right()) return;
  const bool missing = heartbeat.state == explain::Heartbeat::State::missing;
  const FontRole font = missing ? FontRole::small_bold : FontRole::small;
  const double side = std::min(room.width(), missing ? room.height() - 6 : f.height(font) - 4), gap = 5;
  const QString text = f.first(font, heartbeatTexts(s, b, heartbeat, l.view.details), room.width() - side - gap);
  const double text_width = !text.isEmpty() && f.width(font, text) + side + gap <= room.width() ? f.width(font, text) + gap : 0;
  const QRectF glyph(room.center().x() - (side + text_width) / 2, room.center().y() - side / 2, side, side);
  if (text_width > 0) out.texts.push_back(textAt(f, font, missing ? Tone::trouble : Tone::text_dim, text, glyph.right() + gap, room.top(), room.width(), room.height()));
  const double x = std::round(room.center().x()), silence = heartbeat.silence.seconds() / b.session_timeout.seconds();
  const bool beats = heartbeat.state == explain::Heartbeat::State::arriving && l.view.motion != nullptr && s.now - b.last_heartbeat < millis(400);
  out.heartbeats.push_back({b.id, heartbeat.state, room, glyph, QLineF(x, l.strip.bottom(), x, l.headers.top()), std::round(silence * 90) / 90, beats});
}

}  // namespace

ControllersLayout layoutControllers(const api::Snapshot& s, const Layout& l, const Fonts& f) {
  const QRectF lane(QPointF(l.strip.left() + kBetween, l.strip.top() + 2), l.rack_band.topRight());
  const bool in_racks = racksHoldControllers(s, *l.racks);
  ControllersLayout out = s.zookeeper ? layoutZookeeper(s, lane, f) : in_racks ? ControllersLayout() : layoutQuorum(s, lane, f);
  out.racks = layoutRackBand(s, l, f);
  if (in_racks) addControllersOfRacks(out, s, *l.racks, f);
  if (l.heartbeats.isEmpty()) return out;
  const bool alone = out.boxes.empty();
  out.texts.push_back(textAt(f, FontRole::small, Tone::text_dim,
                             alone ? CanvasText::tr("Controller") : CanvasText::tr("Broker sessions"), lane.left(),
                             l.heartbeats.top(), l.headers.left() - lane.left() + 4, l.heartbeats.height()));
  for (int column = 0; column < l.columns(); ++column) addHeartbeat(out, s, l, column, f);
  return out;
}

}  // namespace hw::ui::canvas
