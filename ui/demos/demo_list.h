// The six demos and the three failure scenarios: their names and their lesson files. GUI thread.
#pragma once

#include <QString>
#include <array>
#include <cstdint>

namespace hw::ui {

enum class Demo : std::uint8_t { leader_failover, follower_lag, acks, min_isr, unclean_election, rebalance };
inline constexpr std::array kDemos{Demo::leader_failover, Demo::follower_lag,     Demo::acks,
                                   Demo::min_isr,         Demo::unclean_election, Demo::rebalance};

/// The action id, such as "demo.min_isr".
const char* demoId(Demo demo);
QString demoTitle(Demo demo);
QString demoShortTitle(Demo demo);
QString demoSummary(Demo demo);
/// Each demo has two variants that differ in one setting. This is the text of the button that runs one of them.
QString demoVariantLabel(Demo demo, bool variant);
QString demoPath(Demo demo, bool variant);

struct FailureScenario {
  const char* id = "";
  QString title;
  QString path;
};

std::array<FailureScenario, 3> failureScenarios();

}  // namespace hw::ui
