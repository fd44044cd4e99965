#include "ui/canvas/layout/broker_menu.h"

#include <algorithm>
#include <map>

#include "ui/shared/words.h"

namespace hw::ui::canvas {

MenuEntry rackMenu(const api::Snapshot& snapshot, const std::string& rack) {
  const auto for_each_broker = [&](const QString& text, cmd::BrokerVerb verb, api::WhyNot api::BrokerView::*allowed) {
    MenuEntry entry{.text = text};
    for (const auto& broker : snapshot.brokers) {
      if (broker->rack != rack || (*broker).*allowed != api::WhyNot::possible) continue;
      const Command command = cmd::BrokerAction{verb, broker->id};
      if (entry.command) {
        entry.further.push_back(command);
      } else {
        entry.command = command;
      }
    }
    if (!entry.command) entry.why_not = CanvasText::tr("This does not apply to any broker in this rack.");
    return entry;
  };
  return {.text = CanvasText::tr("Rack %1").arg(QString::fromStdString(rack)),
          .children = {for_each_broker(CanvasText::tr("Stop the rack"), cmd::BrokerVerb::stop, &api::BrokerView::can_stop),
                       for_each_broker(CanvasText::tr("Kill the rack"), cmd::BrokerVerb::kill, &api::BrokerView::can_kill),
                       for_each_broker(CanvasText::tr("Start the rack"), cmd::BrokerVerb::start, &api::BrokerView::can_start)}};
}

Command newBroker(const api::Snapshot& snapshot) {
  std::int32_t id = 0;
  std::map<std::string, int> brokers_in_rack;
  for (const auto& broker : snapshot.brokers) {
    id = std::max(id, broker->id.v + 1);
    if (!broker->rack.empty()) ++brokers_in_rack[broker->rack];
  }
  // Brokers and controllers share one range of node ids.
  while (std::any_of(snapshot.controllers.begin(), snapshot.controllers.end(), [&id](const auto& other) { return other.id == id; }))
    ++id;
  const auto smallest = std::min_element(brokers_in_rack.begin(), brokers_in_rack.end(),
                                         [](const auto& a, const auto& b) { return a.second < b.second; });
  return cmd::BrokerAdd{BrokerId{id}, smallest == brokers_in_rack.end() ? std::string() : smallest->first};
}

}  // namespace hw::ui::canvas
