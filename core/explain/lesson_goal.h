// The conditions of an exercise. core/explain/goals.h decides whether a run meets them. Values.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

namespace hw::api {

enum class GoalKind : std::uint8_t {
  no_loss,
  no_rejection,
  no_offline,
  restarted,
  online,
  in_sync,
  writing,
  durable,
  spare_replica,
  replicas,
  retired,
  no_unclean,
  isr
};

/// Such a condition holds until one event breaks it. The others describe a state to reach.
constexpr bool forbids_an_event(GoalKind kind) {
  return kind == GoalKind::no_loss || kind == GoalKind::no_rejection || kind == GoalKind::no_offline ||
         kind == GoalKind::no_unclean || kind == GoalKind::isr;
}

struct GoalSyntax {
  enum class Argument : std::uint8_t { none, number, name };

  std::string_view word;
  Argument argument = Argument::none;
};

/// In the order of GoalKind.
inline constexpr auto kGoalSyntax = std::to_array<GoalSyntax>({{"no-loss"},
                                                               {"no-rejection"},
                                                               {"no-offline"},
                                                               {"restarted"},
                                                               {"online"},
                                                               {"in-sync"},
                                                               {"writing", GoalSyntax::Argument::name},
                                                               {"durable"},
                                                               {"spare-replica"},
                                                               {"replicas", GoalSyntax::Argument::number},
                                                               {"retired", GoalSyntax::Argument::number},
                                                               {"no-unclean"},
                                                               {"isr", GoalSyntax::Argument::number}});

struct GoalCondition {
  GoalKind kind = GoalKind::no_loss;
  /// A broker's id, or a number of replicas.
  std::int32_t number = 0;
  /// A producer's name.
  std::string name;
};

}  // namespace hw::api
