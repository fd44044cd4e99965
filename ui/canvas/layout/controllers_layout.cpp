#include "ui/canvas/layout/controllers_layout.h"

#include <algorithm>

#include "core/api/source.h"
#include "ui/canvas/layout/buttons.h"
#include "ui/canvas/layout/rack_band.h"
#include "ui/canvas/layout/spotlight.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {
namespace {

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

QString zookeeperSentence(const api::ZookeeperView& z) {
  return z.runs ? CanvasText::tr("ZooKeeper: %n session(s)", nullptr, z.sessions) : CanvasText::tr("ZooKeeper is stopped");
}

std::optional<Tone> crownOf(const api::Snapshot& s, const api::BrokerView& b) {
  if (!s.zookeeper || b.controls < 0) return std::nullopt;
  return s.controller == b.id.v ? Tone::leader : Tone::trouble;
}

QString controlsWord(const api::Snapshot& s, const api::BrokerView& b) {
  if (!s.zookeeper || b.controls < 0) return {};
  return s.controller == b.id.v ? CanvasText::tr("controller, epoch %1").arg(b.controls) : CanvasText::tr("stale controller, epoch %1").arg(b.controls);
}

namespace {

LaneVerdict zookeeperVerdict(const api::Snapshot& s) {
  const api::ZookeeperView& z = *s.zookeeper;
  if (!z.runs) return {{CanvasText::tr("No leader elections, ISR changes or session expiry"), CanvasText::tr("Metadata is frozen")}, Tone::loss};
  if (z.controller < 0) return {{CanvasText::tr("No controller: leader elections wait until a broker takes over"), CanvasText::tr("No controller")}, Tone::loss};
  if (z.ready) return {{CanvasText::tr("New controller (broker %1) is loading partition state").arg(z.controller), CanvasText::tr("Broker %1 loading").arg(z.controller)}, Tone::trouble};
  return {{CanvasText::tr("Broker %1 is the controller, epoch %2").arg(z.controller).arg(z.epoch), CanvasText::tr("Controller: %1").arg(z.controller)}, Tone::text_dim};
}

/// The forms of a chip's text, from the longest to the shortest. Of a real cluster, only the process is known.
QStringList chipTexts(const Scene& scene, const api::ControllerView& c) {
  const QString id = QString::number(c.id);
  const bool is_known = api::has(*scene.snapshot, api::Capability::internals) || !isAlive(c);
  const QString head = !is_known ? id : isAlive(c) && !c.reaches_majority ? CanvasText::tr("%1 has no majority").arg(c.id) : headText(c);
  const QString named = CanvasText::tr("Controller %1").arg(head);
  const bool has_log = scene.layout.view.details || c.behind > 2 || c.loading;
  return {is_known && has_log ? head + QStringLiteral(" \u00b7 ") + logText(c) : named, named, head, CanvasText::tr("Controller %1").arg(id), id};
}

void addChip(Scene& scene, Control control, const QString& text, Tone tone, bool is_alive, bool leads, QRectF& line) {
  Picture& picture = scene.picture;
  const Picture::Scope scope(picture, {Term::controller});
  const double width = scene.fonts().width(FontRole::control, text) + (leads ? 31 : 17);
  if (width > line.width()) return;
  control.rect = centered(takeLeft(line, width).center(), width, buttonHeight(scene.fonts()) - 3);
  takeLeft(line, 4);
  picture.ground = is_alive ? Ground::plain : Ground::slab;
  picture.pill(control.rect, !is_alive ? Tone::slab : tone == Tone::trouble ? Tone::waiting_fill : Tone::panel)
      .edged(!is_alive ? Tone::slab_edge : leads ? Tone::leader : Tone::panel_border, 1);
  QRectF room = control.rect.adjusted(8, 0, 0, 0);
  if (leads) picture.icon(Icon::diamond, takeLeft(room, 14).adjusted(0, 0, -4, 0), Tone::leader);
  picture.text({room, text, FontRole::control, is_alive && tone == Tone::text && !leads ? Tone::text_dim : tone});
  if (scene.snapshot->controller_processes.empty()) scene.add(std::move(control));
}

}  // namespace

void addControllerChips(Scene& scene, const std::vector<const api::ControllerView*>& controllers, QRectF& line) {
  const auto widthOf = [&](qsizetype form) {
    double width = 14;
    for (const api::ControllerView* c : controllers) width += scene.fonts().width(FontRole::control, chipTexts(scene, *c)[form]) + 21;
    return width;
  };
  qsizetype form = 0;
  while (form < 4 && widthOf(form) > line.width()) ++form;
  for (const api::ControllerView* c : controllers) {
    const Control control{QStringLiteral("controller/%1").arg(c->id), ControlKind::controller, {}, Selection::ofController(c->id)};
    const Tone tone = isAlive(*c) && !c->reaches_majority ? Tone::trouble : toneOf(*c);
    addChip(scene, control, chipTexts(scene, *c)[form], tone, isAlive(*c), isAlive(*c) && c->role == api::ControllerRole::leader, line);
  }
}

void addControllers(Scene& scene) {
  const api::Snapshot& s = *scene.snapshot;
  addRacks(scene);
  QRectF line = scene.layout.strip;
  if (line.isEmpty()) return;
  LaneVerdict verdict = s.zookeeper ? zookeeperVerdict(s) : laneVerdict(s);
  if (s.zookeeper && verdict.tone == Tone::text_dim && !isIntroduced(scene.layout.view, "epoch"))
    verdict.words = {CanvasText::tr("Broker %1 is the controller").arg(s.zookeeper->controller)};
  if (s.zookeeper) {
    const QString text = zookeeperSentence(*s.zookeeper);
    const Control control{QStringLiteral("controller/-1"), ControlKind::controller, {}, Selection::ofZookeeper()};
    addChip(scene, control, text, s.zookeeper->runs ? Tone::text : Tone::loss, s.zookeeper->runs, false, line);
  } else {
    std::vector<const api::ControllerView*> all;
    for (const api::ControllerView& c : s.controllers) all.push_back(&c);
    // Trouble keeps room for its shortest form.
    const double kept = std::min(line.width() / 3, scene.fonts().width(FontRole::control_bold, verdict.words.back()) + 8);
    takeRight(line, kept);
    addControllerChips(scene, all, line);
    line.setWidth(line.width() + kept);
  }
  const Picture::Scope scope(scene.picture, {Term::controller});
  scene.picture.words(verdict.words, {verdict.tone == Tone::text_dim ? FontRole::control : FontRole::control_bold}, verdict.tone,
                      line.adjusted(4, 0, 0, 0));
}

void addControllerMark(Scene& scene, QRectF& line) {
  const api::Snapshot& s = *scene.snapshot;
  if (!scene.layout.strip.isEmpty() || !api::has(s, api::Capability::internals)) return;
  const LaneVerdict verdict = s.controllers.empty() ? LaneVerdict{{CanvasText::tr("Controller")}} : laneVerdict(s);
  const Picture::Scope scope(scene.picture, {Term::controller});
  const QRectF words = scene.picture.words(verdict.words, {verdict.tone == Tone::text_dim ? FontRole::control : FontRole::control_bold},
                                           verdict.tone, line.adjusted(line.width() * 0.7, 0, 0, 0), Qt::AlignRight);
  if (words.isEmpty()) return;
  line.setRight(words.left() - 4);
  scene.picture.icon(Icon::diamond, takeRight(line, 10), verdict.tone == Tone::text_dim ? Tone::healthy_mark : verdict.tone);
  takeRight(line, 8);
}

}  // namespace hw::ui::canvas
