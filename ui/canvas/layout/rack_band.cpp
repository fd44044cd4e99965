#include "ui/canvas/layout/rack_band.h"

#include <algorithm>
#include <cmath>

#include "core/api/source.h"
#include "core/base/search.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {
namespace {

constexpr double kRackPadding = 7;
/// With more racks, only the links that have a fault are drawn. A rack's menu has all of its links.
constexpr std::size_t kRacksWithAllLinks = 4;
constexpr int kLinkLanesMax = 4;

double rackRowHeight(const Fonts& fonts) { return std::ceil(25 * fonts.scale()); }
double linkLaneHeight(const Fonts& fonts) { return std::ceil(fonts.height(FontRole::small) + 3); }

/// A link's lane, and the places of its racks from left to right.
struct LinkLane {
  std::size_t link = 0;
  std::size_t left = 0, right = 0;
  int lane = 0;
};

std::size_t racksWithoutBrokers(const explain::Racks& racks) {
  return static_cast<std::size_t>(count_if(racks.all, [](const explain::Rack& rack) { return rack.brokers.empty(); }));
}

/// The racks without brokers come last in the list, and first in the picture.
std::size_t placeOfRack(const explain::Racks& racks, std::size_t rack) {
  return (rack + racksWithoutBrokers(racks)) % racks.all.size();
}

std::vector<LinkLane> linkLanes(const api::Snapshot& snapshot, const explain::Racks& racks) {
  std::vector<LinkLane> lanes;
  if (!api::has(snapshot, api::Capability::processes)) return lanes;
  for (std::size_t i = 0; i < racks.links.size(); ++i) {
    const explain::RackLink& link = racks.links[i];
    const bool says_nothing = link.faults == api::LinkFaults{} || racks.all[link.first].isolated || racks.all[link.second].isolated;
    if (racks.all.size() > kRacksWithAllLinks && says_nothing) continue;
    const std::size_t first = placeOfRack(racks, link.first);
    const std::size_t second = placeOfRack(racks, link.second);
    lanes.push_back({i, std::min(first, second), std::max(first, second)});
  }
  std::ranges::stable_sort(lanes, {}, [](const LinkLane& one) { return one.right - one.left; });
  for (auto one = lanes.begin(); one != lanes.end(); ++one) {
    const auto is_in_the_way = [&](const LinkLane& other) {
      return other.lane == one->lane && other.left < one->right && one->left < other.right;
    };
    while (std::any_of(lanes.begin(), one, is_in_the_way)) ++one->lane;
  }
  std::erase_if(lanes, [](const LinkLane& one) { return one.lane >= kLinkLanesMax; });
  return lanes;
}

double lanesHeight(const std::vector<LinkLane>& lanes, const Fonts& fonts) {
  return lanes.empty() ? 0 : (std::ranges::max(lanes, {}, &LinkLane::lane).lane + 1) * linkLaneHeight(fonts) + 3;
}

QString rackLinkText(const api::LinkFaults& faults) {
  if (faults.cut) return CanvasText::tr("Cut");
  QString text = faults.delay.us > 0 ? durationText(faults.delay) : CanvasText::tr("no delay");
  if (faults.jitter.us > 0) text += QStringLiteral(" + ") + CanvasText::tr("jitter %1").arg(durationText(faults.jitter));
  if (faults.loss > 0) text += QStringLiteral(" · ") + CanvasText::tr("%1% loss").arg(faults.loss * 100);
  return text;
}

QRectF rectOfRack(const Layout& layout, std::size_t position, double top) {
  const explain::Racks& racks = *layout.racks;
  const explain::Rack& rack = racks.all[position];
  const double bottom = layout.rack_band.bottom();
  if (rack.brokers.empty()) {
    const double width = (layout.headers.left() - layout.rack_band.left()) / static_cast<double>(racksWithoutBrokers(racks));
    return {layout.rack_band.left() + width * static_cast<double>(placeOfRack(racks, position)), top, width - 4, bottom - top};
  }
  const double left = std::max(layout.columnX(layout.columnOf(rack.brokers.front()->id)), layout.headers.left());
  const double right =
      std::min(layout.columnX(layout.columnOf(rack.brokers.back()->id)) + layout.column_w, layout.rack_band.right());
  return right - left < 2 * kRackPadding ? QRectF() : QRectF(left, top, right - left, bottom - top);
}

/// Puts the button at the right end of `row`, and takes its room away. Returns false if less than `kept` would be left.
bool placeRackButton(RackBand& band, Control button, QRectF& row, double kept, const Fonts& fonts) {
  const double width = std::ceil(fonts.width(FontRole::control_bold, rackButtonWord(button))) + 14;
  if (row.width() - width < kept) return false;
  const double height = 21 * fonts.controlScale();
  button.rect = QRectF(row.right() - width, std::round(row.center().y() - height / 2), width, height);
  row.setRight(button.rect.left() - 4);
  band.controls.push_back(std::move(button));
  return true;
}

void addRackBox(RackBand& band, const api::Snapshot& snapshot, const Layout& layout, std::size_t position, double top,
                const Fonts& fonts) {
  const explain::Rack& rack = layout.racks->all[position];
  RackBox& box = band.boxes.emplace_back(
      RackBox{rectOfRack(layout, position, top), rack.isolated, rack.can_kill == api::WhyNot::rack_down, {}});
  if (box.rect.isEmpty()) return;
  const QString name = QString::fromStdString(rack.name);
  const QString id = QStringLiteral("rack/") + name;
  const int value = static_cast<int>(position);
  QRectF row(box.rect.left() + kRackPadding, top + 2, box.rect.width() - 2 * kRackPadding, rackRowHeight(fonts));
  if (racksHoldControllers(snapshot, *layout.racks)) box.controllers = row.translated(0, row.height() - 1);
  const std::size_t title = band.controls.size();
  band.controls.push_back({id, ControlKind::rack, row, {}, value});
  if (layout.view.buttons && api::has(snapshot, api::Capability::processes)) {
    const Control isolate{id + QStringLiteral("/isolate"), ControlKind::rack_isolate, {}, {}, value, rack.isolated};
    const Control kill{id + QStringLiteral("/kill"), ControlKind::rack_kill, {}, {}, value, box.down};
    const double name_width = fonts.width(FontRole::body_bold, name) + 4;
    const double isolate_width = fonts.width(FontRole::control_bold, rackButtonWord(isolate)) + 19;
    if (!placeRackButton(band, kill, row, name_width + isolate_width, fonts))
      placeRackButton(band, kill, box.controllers, 48, fonts);
    placeRackButton(band, isolate, row, name_width, fonts);
  }
  const QString shown = fonts.first(FontRole::body_bold, {CanvasText::tr("Rack %1").arg(name), name}, row.width());
  band.texts.push_back(textAt(fonts, FontRole::body_bold, box.down ? Tone::offline : Tone::text, shown, row.left(), row.top(),
                              row.width(), row.height()));
  band.controls[title].rect = band.texts.back().rect;
  row.setLeft(band.texts.back().rect.right() + 8);
  QStringList states{box.down ? CanvasText::tr("down") : CanvasText::tr("isolated")};
  if (rack.isolated_since && !box.down)
    states.prepend(CanvasText::tr("isolated for %1").arg(durationText(secs((snapshot.now - *rack.isolated_since).ms() / 1000))));
  const QString state = fonts.first(FontRole::small_bold, states, row.width());
  if ((rack.isolated || box.down) && fonts.width(FontRole::small_bold, state) <= row.width())
    band.texts.push_back(textAt(fonts, FontRole::small_bold, Tone::loss, state, row.left(), row.top(), row.width(), row.height()));
}

void addRackLine(RackBand& band, const Layout& layout, const LinkLane& lane, const Fonts& fonts) {
  const explain::Racks& racks = *layout.racks;
  const explain::RackLink& link = racks.links[lane.link];
  QRectF left = band.boxes[link.first].rect;
  QRectF right = band.boxes[link.second].rect;
  if (left.isEmpty() || right.isEmpty()) return;
  if (right.left() < left.left()) std::swap(left, right);
  // A longer link starts nearer to the middle of its rack, so that it passes above the shorter ones.
  const double inset = 0.26 + 0.08 * std::min(lane.lane, 2);
  const double from = std::round(left.right() - left.width() * inset);
  const double to = std::round(right.left() + right.width() * inset);
  const double height = linkLaneHeight(fonts);
  const double y = left.top() - 3 - (lane.lane + 0.5) * height;
  const QString text = rackLinkText(link.faults);
  const double width = fonts.width(FontRole::small_bold, text) + 18;
  const QRectF chip((from + to - width) / 2, y - height / 2 + 0.5, width, height - 1);
  const Tone tone = link.faults.cut ? Tone::loss : link.faults.is_only_distance() ? Tone::text_dim : Tone::trouble;
  band.lines.push_back({QPolygonF({{from, left.top()}, {from, y}, {to, y}, {to, right.top()}}), chip, tone, link.faults.cut});
  band.texts.push_back({chip, text, FontRole::small_bold, tone == Tone::text_dim ? Tone::text : tone, Qt::AlignCenter});
  const QString id = QString::fromStdString("rack-link/" + racks.all[link.first].name + '/' + racks.all[link.second].name);
  band.controls.push_back({id, ControlKind::rack_link, chip, {}, static_cast<int>(lane.link)});
}

}  // namespace

bool racksHoldControllers(const api::Snapshot& snapshot, const explain::Racks& racks) {
  const auto has_rack = [](const api::ControllerView& controller) { return !controller.rack.empty(); };
  return all_of(snapshot.controllers, has_rack) &&
         any_of(racks.all, [](const explain::Rack& rack) { return !rack.controllers.empty(); });
}

double rackBandHeight(const api::Snapshot& snapshot, const explain::Racks& racks, const Fonts& fonts) {
  if (racks.all.empty()) return 0;
  return lanesHeight(linkLanes(snapshot, racks), fonts) + rackRowHeight(fonts) * (racksHoldControllers(snapshot, racks) ? 2 : 1) +
         4;
}

double rackGutterWidth(const explain::Racks& racks, const Fonts& fonts) {
  return std::ceil(static_cast<double>(racksWithoutBrokers(racks)) * 170 * fonts.scale());
}

RackBand layoutRackBand(const api::Snapshot& snapshot, const Layout& layout, const Fonts& fonts) {
  RackBand band;
  const std::vector<LinkLane> lanes = linkLanes(snapshot, *layout.racks);
  const double top = layout.rack_band.top() + lanesHeight(lanes, fonts);
  for (std::size_t rack = 0; rack < layout.racks->all.size(); ++rack) addRackBox(band, snapshot, layout, rack, top, fonts);
  for (const LinkLane& lane : lanes) addRackLine(band, layout, lane, fonts);
  return band;
}

bool isRackControl(const Control& control) { return control.kind >= ControlKind::rack && control.kind <= ControlKind::rack_link; }

QString rackButtonWord(const Control& button) {
  if (button.kind == ControlKind::rack_kill) return button.on ? CanvasText::tr("Start") : CanvasText::tr("Kill");
  return button.on ? CanvasText::tr("Reconnect") : CanvasText::tr("Isolate");
}

QString rackControlName(const api::Snapshot& snapshot, const Control& control) {
  const explain::Racks racks = explain::racks_of(snapshot);
  const auto position = static_cast<std::size_t>(control.value);
  const auto name = [&racks](std::size_t rack) { return QString::fromStdString(racks.all[rack].name); };
  if (position >= (control.kind == ControlKind::rack_link ? racks.links.size() : racks.all.size())) return {};
  if (control.kind == ControlKind::rack_link) {
    const explain::RackLink& link = racks.links[position];
    return CanvasText::tr("Link between racks %1 and %2: %3").arg(name(link.first), name(link.second), rackLinkText(link.faults));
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
