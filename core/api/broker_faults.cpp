#include "core/api/broker_faults.h"
#include "core/base/duration_text.h"
#include "core/base/search.h"

#include <fmt/format.h>

namespace hw {

std::string shown(Duration span) { return duration_text(span, Precision::exact); }

std::string shown(ByteCount bytes) {
  constexpr std::array<std::string_view, 6> kUnits = {"B", "KB", "MB", "GB", "TB", "PB"};
  auto amount = static_cast<double>(bytes.v);
  std::size_t unit = 0;
  for (; amount >= 1024 && unit + 1 < kUnits.size(); ++unit) amount /= 1024;
  return amount < 100 ? fmt::format("{:.3g} {}", amount, kUnits[unit]) : fmt::format("{:.0f} {}", amount, kUnits[unit]);
}

std::array<FaultState, kBrokerFaultCount> states_of(const BrokerFaults& faults) {
  std::array<FaultState, kBrokerFaultCount> states;
  std::size_t row = 0;
  cmd::for_each_broker_fault([&]<class C>(const C&) {
    const auto value = faults.*C::fault.field;
    FaultState& state = states.at(row++);
    state = {.holds = value != BrokerFaults{}.*C::fault.field, .slows = C::fault.slows, .repair = C::fault.repair};
    if constexpr (std::is_same_v<decltype(value), const Duration>) state.delay = value;
  });
  return states;
}

bool is_slowed(const BrokerFaults& faults, Slows roles) {
  return faults.any() &&
         any_of(states_of(faults), [roles](const FaultState& fault) { return fault.holds && fault.slows >= roles; });
}

Text slowdown_text(BrokerId broker, const BrokerFaults& faults) {
  Text text;
  cmd::for_each_broker_fault([&]<class C>(const C&) {
    const auto value = faults.*C::fault.field;
    if (text.empty() && C::fault.slows == Slows::leader_and_follower && value != BrokerFaults{}.*C::fault.field)
      text = Text::of(C::fault.set, broker.v, shown(value));
  });
  return text;
}

}  // namespace hw
