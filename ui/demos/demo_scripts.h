// The five demos, as scripts in virtual time. GUI thread.
#pragma once

#include <QString>
#include <array>
#include <functional>
#include <vector>

#include "ui/caption/narration.h"

namespace hw::ui {

enum class Demo : std::uint8_t { leader_failover, follower_lag, acks, min_isr, unclean_election };
inline constexpr std::array kDemos{Demo::leader_failover, Demo::follower_lag, Demo::acks, Demo::min_isr, Demo::unclean_election};

/// What the captions of a demo can read.
struct DemoRun {
  const api::Snapshot& now;
  /// The snapshot at the pause. Before the pause it is the same as `now`.
  const api::Snapshot& at_pause;
};

struct DemoStep {
  enum class Then : std::uint8_t {
    /// Runs `span` of virtual time.
    play,
    /// Runs until just before the next election, ISR change, rejection or loss.
    play_to_decisive_event,
    /// Waits for the user.
    pause,
    /// The demo is over, and the caption is its result.
    finish
  };

  /// Scenario lines that run when the step begins. They take no virtual time.
  const char* commands = "";
  Then then = Then::play;
  Duration span;
  /// How long the step is on the screen. It is long enough to read the caption.
  double seconds = 0;
  std::function<CaptionText(const DemoRun&)> caption;
};

struct DemoScript {
  /// Scenario lines that create the cluster. They run at once.
  QString setup;
  /// Whether the demo shows the first partition record by record.
  bool shows_records = false;
  std::vector<DemoStep> steps;
};

/// The action id, such as "demo.min_isr".
const char* demoId(Demo demo);
QString demoTitle(Demo demo);
QString demoShortTitle(Demo demo);
QString demoSummary(Demo demo);
/// Each demo has two variants that differ in one setting. This is the text of the button that runs one of them.
QString demoVariantLabel(Demo demo, bool variant);
DemoScript demoScript(Demo demo, bool variant);

}  // namespace hw::ui
