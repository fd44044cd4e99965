#include "ui/canvas/layout/broker_menu.h"

#include <algorithm>
#include <limits>
#include <map>

#include "core/base/search.h"
#include "ui/language/core_text.h"
#include "ui/shared/incident_words.h"
#include "ui/shared/why_not.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {

std::vector<MenuEntry> brokerFaultMenus(const api::BrokerView& broker) {
  std::vector<MenuEntry> menus;
  cmd::for_each_broker_fault([&]<class C>(const C&) {
    const auto current = broker.*C::fault.field;
    std::vector values(C::fault.choices.begin(), C::fault.choices.end());
    // The slider and the console can set a value that is not among the choices.
    values.insert(values.end(), {decltype(current){}, current});
    std::sort(values.begin(), values.end());
    values.erase(std::unique(values.begin(), values.end()), values.end());
    MenuEntry menu{.text = coreSaid(C::fault.label)};
    for (const auto value : values)
      menu.children.push_back({.text = faultValueText(value), .command = C{broker.id, value}, .checked = value == current});
    menus.push_back(std::move(menu));
  });
  return menus;
}

MenuEntry failDiskMenu(const api::BrokerView& broker) {
  MenuEntry menu{.text = CanvasText::tr("Fail a disk"), .why_not = whyNotText(broker.can_kill)};
  if (broker.log_dirs.size() <= 1) {
    menu.command = cmd::FailDisk{broker.id, {}};
    return menu;
  }
  for (const api::LogDirView& dir : broker.log_dirs)
    menu.children.push_back({.text = QString::fromStdString(dir.path),
                             .command = cmd::FailDisk{broker.id, dir.path},
                             .why_not = dir.offline ? CanvasText::tr("The log directory is already offline.") : QString()});
  return menu;
}

Command newBroker(const api::Snapshot& snapshot) {
  std::int32_t id = 0;
  std::map<std::string, int> brokers_in_rack;
  for (const auto& broker : snapshot.brokers) {
    if (broker->id.v < std::numeric_limits<std::int32_t>::max()) id = std::max(id, broker->id.v + 1);
    if (!broker->rack.empty()) ++brokers_in_rack[broker->rack];
  }
  // Brokers and controllers share one range of node ids.
  while (any_of(snapshot.controllers, [&id](const auto& other) { return other.id == id; })) ++id;
  const auto smallest = std::min_element(brokers_in_rack.begin(), brokers_in_rack.end(),
                                         [](const auto& a, const auto& b) { return a.second < b.second; });
  return cmd::BrokerAdd{BrokerId{id}, smallest == brokers_in_rack.end() ? std::string() : smallest->first};
}

}  // namespace hw::ui::canvas
