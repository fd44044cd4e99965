#include "ui/canvas/layout/rack_band.h"

#include <algorithm>

#include "core/api/source.h"
#include "core/base/search.h"
#include "ui/canvas/layout/buttons.h"
#include "ui/canvas/layout/controllers_layout.h"
#include "ui/canvas/layout/link_faults.h"
#include "ui/canvas/layout/spotlight.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {

namespace {

QString rackButtonWord(const Control& button) {
  if (button.kind == ControlKind::rack_kill) return button.on ? CanvasText::tr("Start") : CanvasText::tr("Kill");
  return button.on ? CanvasText::tr("Reconnect") : CanvasText::tr("Isolate");
}

/// The racks without brokers come last in the list, and are above the consumers.
QRectF rectOfRack(const Layout& layout, std::size_t position) {
  const std::vector<explain::Rack>& racks = layout.racks->all;
  const explain::Rack& rack = racks[position];
  if (rack.brokers.empty()) {
    const auto count = static_cast<double>(count_if(racks, [](const explain::Rack& each) { return each.brokers.empty(); }));
    const double width = (layout.rack_band.right() - layout.headers.right()) / count;
    return {layout.rack_band.right() - width * static_cast<double>(racks.size() - position) + 6, layout.rack_band.top(), width - 6,
            layout.rack_band.height()};
  }
  const double left = std::max(layout.columnX(layout.columnOf(rack.brokers.front()->id)), layout.headers.left());
  const double right = std::min(layout.columnX(layout.columnOf(rack.brokers.back()->id)) + layout.column_w, layout.headers.right());
  return {left, layout.rack_band.top(), right - left, layout.rack_band.height()};
}

/// In a narrow rack, only the way back is always drawn. The other buttons appear under the pointer or the keyboard focus.
void addRackButtons(Scene& scene, const Control& title, const explain::Rack& rack, QRectF& line) {
  const Fonts& fonts = scene.fonts();
  const ViewState& view = scene.layout.view;
  const bool shows_all = line.width() >= 330 * fonts.controlScale() || view.hovered == title.id ||
                         view.hovered.startsWith(title.id + QLatin1Char('/'));
  QRectF rest = line;
  for (Control button :
       {Control{title.id + QStringLiteral("/kill"),
                ControlKind::rack_kill,
                {},
                {},
                title.value,
                rack.can_kill == api::WhyNot::rack_down},
        Control{title.id + QStringLiteral("/isolate"), ControlKind::rack_isolate, {}, {}, title.value, rack.isolated}}) {
    const double width = std::max(buttonWidth(rackButtonWord(button), fonts),
                                  button.kind == ControlKind::rack_kill ? buttonWidth(CanvasText::tr("Start"), fonts) : 0);
    if (width + 20 > rest.width()) return;
    button.rect = takeButton(rest, width, fonts).adjusted(0, 1, 0, -1);
    if (!shows_all && !button.on && !isAsked(scene, button)) {
      scene.add(button);
      continue;
    }
    addButton(scene, button, rackButtonWord(button));
    line = rest;
  }
}

/// The shortest chip of a controller has only its id, and a sign if it leads.
double leastChipsWidth(const explain::Rack& rack, const Fonts& fonts) {
  double width = 0;
  for (const api::ControllerView* controller : rack.controllers)
    width += fonts.width(FontRole::control, QString::number(controller->id)) +
             (controller->role == api::ControllerRole::leader ? 35 : 21);
  return width;
}

void addRack(Scene& scene, std::size_t position) {
  const api::Snapshot& snapshot = *scene.snapshot;
  const explain::Rack& rack = scene.layout.racks->all[position];
  Picture& picture = scene.picture;
  const QRectF rect = rectOfRack(scene.layout, position);
  if (rect.width() < 20) return;
  const QString name = QString::fromStdString(rack.name);
  const bool is_down = rack.can_kill == api::WhyNot::rack_down;
  const Tone tone = is_down || rack.isolated ? Tone::loss : Tone::text;
  const Control title{QStringLiteral("rack/") + name, ControlKind::rack, rect, {}, static_cast<int>(position)};
  scene.add(title);
  picture.box(QRectF(rect.left() + 3, rect.bottom() - 3, rect.width() - 6, 2), 0, tone == Tone::loss ? Tone::lost : Tone::quiet);
  QRectF line = rect.adjusted(4, 0, 0, -3);
  if (scene.layout.view.buttons && api::has(snapshot, api::Capability::processes)) addRackButtons(scene, title, rack, line);
  const bool has_controllers = racksHoldControllers(snapshot, *scene.layout.racks);
  // The controllers' ids and the rack's state have their room before the word "Rack".
  const Fonts& fonts = scene.fonts();
  const QString state = tone != Tone::loss ? QString() : is_down ? CanvasText::tr("down") : CanvasText::tr("isolated");
  const double spare = line.width() - fonts.width(FontRole::control_bold, name) - 8;
  const double chips = has_controllers ? leastChipsWidth(rack, fonts) : 0;
  const double kept = chips <= spare ? chips : 0;
  line.setRight(line.right() - kept);
  const double state_width = state.isEmpty() ? 0 : fonts.width(FontRole::control_bold, state) + 7;
  const QRectF named = picture.words({CanvasText::tr("Rack %1").arg(name)}, {FontRole::label_bold, FontRole::control_bold}, tone,
                                     line.adjusted(0, 0, -state_width - 7, 0));
  line.setLeft((named.isEmpty() ? picture.name(name, {FontRole::control_bold}, tone, line) : named).right() + 7);
  if (tone == Tone::loss) {
    QStringList states{state};
    if (rack.isolated_since && !is_down && line.width() > 260)
      states.prepend(CanvasText::tr("isolated for %1").arg(durationText(secs((snapshot.now - *rack.isolated_since).ms() / 1000))));
    if (const QRectF said = picture.words(states, {FontRole::control_bold}, tone, line); !said.isEmpty())
      line.setLeft(said.right() + 4);
  }
  line.setRight(line.right() + kept);
  if (has_controllers) addControllerChips(scene, rack.controllers, line);
}

}  // namespace

bool racksHoldControllers(const api::Snapshot& snapshot, const explain::Racks& racks) {
  const auto has_rack = [](const api::ControllerView& controller) { return !controller.rack.empty(); };
  return all_of(snapshot.controllers, has_rack) &&
         any_of(racks.all, [](const explain::Rack& rack) { return !rack.controllers.empty(); });
}

void addRacks(Scene& scene) {
  for (std::size_t rack = 0; rack < scene.layout.racks->all.size(); ++rack) addRack(scene, rack);
}

QString rackControlName(const api::Snapshot& snapshot, const Control& control) {
  const explain::Racks racks = explain::racks_of(snapshot);
  const auto position = static_cast<std::size_t>(control.value);
  const auto name = [&racks](std::size_t rack) { return QString::fromStdString(racks.all[rack].name); };
  if (position >= (control.kind == ControlKind::rack_link ? racks.links.size() : racks.all.size())) return {};
  if (control.kind == ControlKind::rack_link) {
    const explain::RackLink& link = racks.links[position];
    return CanvasText::tr("Link between racks %1 and %2: %3").arg(name(link.first), name(link.second), linkFaultText(link.faults));
  }
  if (control.kind == ControlKind::rack) return CanvasText::tr("Rack %1").arg(name(position));
  if (control.kind == ControlKind::rack_kill)
    return (control.on ? CanvasText::tr("Start rack %1") : CanvasText::tr("Kill rack %1")).arg(name(position));
  return (control.on ? CanvasText::tr("Reconnect rack %1") : CanvasText::tr("Isolate rack %1")).arg(name(position));
}

QString rackControlHelp(const Control& control) {
  switch (control.kind) {
    case ControlKind::rack_link:
      return CanvasText::tr("The delay is one way. Click to change it, or to cut the link.");
    case ControlKind::rack_isolate:
      return control.on ? CanvasText::tr("Removes the cuts, and keeps the delays.")
                        : CanvasText::tr("Cuts every link to the outside. The rack's processes keep running.");
    case ControlKind::rack_kill:
      return CanvasText::tr("This applies to the rack's brokers and controllers.");
    default:
      return CanvasText::tr("Click for the rack's actions and links.");
  }
}

}  // namespace hw::ui::canvas
