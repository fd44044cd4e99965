// What can be compared of the answers of a simulation and of real brokers, and whether they agree. Values.
#pragma once

#include <string>

#include "core/scenario/session/session.h"

namespace hw::lab {

/// The ids of topics are by chance, and milliseconds count real time: answers of real brokers stand without them.
std::string without_chance(std::string text);

class Comparison {
 public:
  /// Each command in its order, before its answers are compared.
  void follow(const Command& command);
  /// Whether real brokers are asked for it as well: how time passes, and what a simulation alone knows about itself, is not.
  static bool is_told(const Command& question);
  /// Up to what is by chance there: the order in which brokers that came back at once entered the ISR, and how much a producer sends that goes by the clock
  /// (there is something, or nothing). "-" in the answer of real brokers stands for what they do not tell.
  bool agree(const Command& command, const scenario::Answer& simulated, const scenario::Answer& real) const;

 private:
  bool by_clock_ = false;
};

}  // namespace hw::lab
