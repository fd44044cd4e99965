// The button on a producer's card that reruns the user's actions with other settings, and the table of the results.
#pragma once

#include "core/explain/reruns.h"
#include "ui/canvas/layout/side_layout.h"

namespace hw::ui::canvas {

inline constexpr double kRerunTableWidth = 304;

struct RerunTable {
  /// Control::value of the buttons. That of a row is its position.
  static constexpr int kToggle = -1;
  static constexpr int kUpdate = -2;
  static constexpr int kFailure = -3;

  bool is_open = false;
  /// The moment at which the runs end.
  Time until;
  std::vector<explain::RerunRow> rows;
  /// It replaces the title while there is no complete result.
  QString progress;
  /// The row that plays in place of the user's run, or -1.
  int playing = -1;
  bool has_consumers = false;
  bool has_several_producers = false;
  bool has_several_stalls = false;
  bool was_lucky = false;
  bool offers_failure = false;
};

/// Adds them to the card, from the button's place on. Returns where they end.
double layoutRerunTable(const RerunTable& table, ProducerIndex producer, const QRectF& button, const Fonts& fonts,
                        ProducerCard& card);

}  // namespace hw::ui::canvas
