#include "ui/canvas/layout/link_faults.h"

#include <algorithm>
#include <utility>

#include "ui/canvas/layout/buttons.h"
#include "ui/canvas/layout/routes.h"
#include "ui/canvas/layout/text_line.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {

namespace {

/// An isolated rack says so itself.
bool isDrawn(const explain::Racks& racks, const explain::RackLink& link) {
  return link.faults != api::LinkFaults{} && !racks.all[link.first].isolated && !racks.all[link.second].isolated;
}

QString linkEndName(NodeId end, const api::Snapshot& snapshot) {
  return end.kind == NodeKind::broker ? QString::number(end.id) : nodeWord(end, snapshot);
}

struct LinkChip {
  Control control;
  QString text;
  api::LinkFaults faults;
  QPolygonF route;
};

std::vector<LinkChip> linkChipsOf(const Scene& scene) {
  const explain::Racks& racks = *scene.layout.racks;
  std::vector<LinkChip> chips;
  for (const api::LinkView& link : racks.other_links) {
    const QString ends =
        linkEndName(link.from, *scene.snapshot) + QStringLiteral(" \u2192 ") + linkEndName(link.to, *scene.snapshot);
    chips.push_back({{QStringLiteral("link/") + ends, ControlKind::link, {}, Selection::ofLink(link.from, link.to)},
                     ends + QStringLiteral(": ") + linkFaultText(link.faults()),
                     link.faults(),
                     routeOf(scene, link.from, link.to, {})});
  }
  for (std::size_t i = 0; i < racks.links.size(); ++i) {
    const explain::RackLink& link = racks.links[i];
    if (!isDrawn(racks, link)) continue;
    const explain::Rack& first = racks.all[link.first];
    const explain::Rack& second = racks.all[link.second];
    const QPolygonF route = first.brokers.empty() || second.brokers.empty()
                                ? QPolygonF()
                                : routeOf(scene, node(first.brokers.back()->id), node(second.brokers.front()->id), {});
    chips.push_back({{QString::fromStdString("rack-link/" + first.name + '/' + second.name),
                      ControlKind::rack_link,
                      {},
                      {},
                      static_cast<int>(i)},
                     QString::fromStdString(first.name) + QStringLiteral(" \u2194 ") + QString::fromStdString(second.name) +
                         QStringLiteral(": ") + linkFaultText(link.faults),
                     link.faults,
                     route});
  }
  // Cuts have their room first.
  std::ranges::stable_partition(chips, [](const LinkChip& chip) { return chip.faults.cut; });
  return chips;
}

Tone linkTone(const api::LinkFaults& faults) {
  return faults.cut ? Tone::loss : faults.is_only_distance() ? Tone::text_dim : Tone::trouble;
}

}  // namespace

QString linkFaultText(const api::LinkFaults& faults) {
  if (faults.cut) return CanvasText::tr("Cut");
  QStringList parts;
  if (faults.delay.us > 0) parts << durationText(faults.delay);
  if (faults.jitter.us > 0) parts << CanvasText::tr("jitter %1").arg(durationText(faults.jitter));
  if (faults.loss > 0) parts << CanvasText::tr("%1% loss").arg(faults.loss * 100);
  return parts.isEmpty() ? CanvasText::tr("no delay") : parts.join(QStringLiteral(" \u00b7 "));
}

bool hasLinkFaults(const explain::Racks& racks) {
  return !racks.other_links.empty() ||
         std::ranges::any_of(racks.links, [&racks](const explain::RackLink& link) { return isDrawn(racks, link); });
}

void addLinkFaults(Scene& scene) {
  const QRectF bus = scene.layout.bus;
  Picture& picture = scene.picture;
  const Picture::Scope scope(picture);
  picture.clip = bus;
  std::vector<LinkChip> chips = linkChipsOf(scene);
  for (const LinkChip& chip : chips) {
    if (chip.route.isEmpty()) continue;
    picture.line({chip.route.front().x(), bus.center().y()}, {chip.route.back().x(), bus.center().y()},
                 chip.faults.is_only_distance() ? Tone::quiet : linkTone(chip.faults), 2,
                 chip.faults.cut ? Qt::DashLine : Qt::SolidLine);
  }
  std::vector<TextBox> placed;
  TextLine line(scene.fonts(), bus.adjusted(4, 1, -4, -1), placed);
  for (LinkChip& chip : chips) {
    const double middle = chip.route.isEmpty() ? bus.left() : chip.route.boundingRect().center().x();
    if (line.place({{QStringLiteral("  %1  ").arg(chip.text)}, FontRole::control_bold, linkTone(chip.faults), middle, 0.5}) < 0)
      continue;
    chip.control.rect = placed.back().rect;
    picture.pill(chip.control.rect, chip.faults.cut ? Tone::loss_fill : Tone::panel).edged(linkTone(chip.faults), 1);
    picture.text({chip.control.rect, chip.text, FontRole::control_bold, linkTone(chip.faults), Qt::AlignHCenter});
    scene.add(std::move(chip.control));
  }
}

}  // namespace hw::ui::canvas
