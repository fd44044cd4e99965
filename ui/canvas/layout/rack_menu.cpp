#include "ui/canvas/layout/rack_menu.h"

#include <set>

#include "core/api/source.h"
#include "ui/shared/why_not.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {
namespace {

MenuEntry rackEntry(const api::Snapshot& snapshot, const QString& text, Command command, api::WhyNot why = api::WhyNot::possible) {
  const api::WhyNot refusal = api::can_do(snapshot.source.get(), command);
  return {.text = text, .command = std::move(command), .why_not = whyNotText(refusal != api::WhyNot::possible ? refusal : why)};
}

}  // namespace

std::vector<MenuEntry> rackLinkMenu(const api::Snapshot& snapshot, const explain::Racks& racks, const explain::RackLink& link) {
  using Change = cmd::RackLink::Change;
  const cmd::LinkEnd first{.rack = racks.all[link.first].name};
  const cmd::LinkEnd second{.rack = racks.all[link.second].name};
  std::vector<MenuEntry> entries;
  // A link stays cut while one of its racks is isolated.
  for (const explain::Rack* rack : {&racks.all[link.first], &racks.all[link.second]}) {
    if (!rack->isolated_since) continue;
    const QString text = CanvasText::tr("Reconnect rack %1").arg(QString::fromStdString(rack->name));
    entries.push_back(rackEntry(snapshot, text, cmd::RackLink::reconnect({.rack = rack->name})));
  }
  const bool cut = link.faults.cut;
  if (entries.empty()) {
    entries.push_back(
        rackEntry(snapshot, cut ? CanvasText::tr("Restore the link") : CanvasText::tr("Cut the link"),
                  cmd::RackLink{.change = cut ? Change::heal : Change::cut, .from = first, .to = second, .only_cut = cut}));
  }
  entries.emplace_back();
  for (const Duration delay :
       std::set{Duration{}, millis(2), millis(10), millis(40), millis(100), millis(500), link.faults.delay}) {
    const QString text = delay.us == 0 ? CanvasText::tr("No delay") : CanvasText::tr("Delay of %1").arg(durationText(delay));
    entries.push_back(
        rackEntry(snapshot, text, cmd::RackLink{.change = Change::delay, .from = first, .to = second, .span = delay}));
    entries.back().checked = delay == link.faults.delay;
  }
  MenuEntry losses{.text = CanvasText::tr("Packet loss")};
  for (const double loss : std::set{0.0, 0.01, 0.05, 0.2, link.faults.loss}) {
    losses.children.push_back(rackEntry(snapshot, QStringLiteral("%1 %").arg(loss * 100),
                                        cmd::RackLink{.change = Change::loss, .from = first, .to = second, .fraction = loss}));
    losses.children.back().checked = loss == link.faults.loss;
  }
  entries.push_back(std::move(losses));
  return entries;
}

MenuEntry rackMenu(const api::Snapshot& snapshot, const std::string& name) {
  MenuEntry menu{.text = CanvasText::tr("Rack %1").arg(QString::fromStdString(name))};
  const explain::Racks racks = explain::racks_of(snapshot);
  const explain::Rack* rack = racks.find(name);
  if (rack == nullptr) return menu;
  using Verb = cmd::BrokerVerb;
  menu.children = {rackEntry(snapshot, CanvasText::tr("Stop the rack"), cmd::RackAction{Verb::stop, name}, rack->can_stop),
                   rackEntry(snapshot, CanvasText::tr("Kill the rack"), cmd::RackAction{Verb::kill, name}, rack->can_kill),
                   rackEntry(snapshot, CanvasText::tr("Start the rack"), cmd::RackAction{Verb::start, name}, rack->can_start),
                   rack->isolated
                       ? rackEntry(snapshot, CanvasText::tr("Reconnect the rack"), cmd::RackLink::reconnect({.rack = name}))
                       : rackEntry(snapshot, CanvasText::tr("Isolate the rack"), cmd::RackLink::isolate({.rack = name}))};
  if (!api::has(snapshot, api::Capability::processes)) return menu;
  for (const explain::RackLink& link : racks.links) {
    const std::string& first = racks.all[link.first].name;
    const std::string& second = racks.all[link.second].name;
    if (first != name && second != name) continue;
    menu.children.push_back({.text = CanvasText::tr("Link to rack %1").arg(QString::fromStdString(first == name ? second : first)),
                             .children = rackLinkMenu(snapshot, racks, link)});
  }
  return menu;
}

MenuEntry isolationEntry(const api::Snapshot& snapshot, BrokerId broker) {
  const cmd::LinkEnd end{.node = node(broker)};
  if (explain::racks_of(snapshot).isolated_brokers.contains(broker))
    return rackEntry(snapshot, CanvasText::tr("Reconnect"), cmd::RackLink::reconnect(end));
  return rackEntry(snapshot, CanvasText::tr("Isolate (cut all of its links)"), cmd::RackLink::isolate(end));
}

}  // namespace hw::ui::canvas
