// The part of awk that makes records and picks columns: one print or printf, a condition before it, and sums.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

namespace hw::scenario::shell {

struct AwkCall {
  std::string program;
  /// The value of -F. A blank stands for any run of blanks.
  std::string separator = " ";
  /// Those of -v.
  std::map<std::string, std::string> variables;
  /// It is not called for a program that has only BEGIN.
  std::function<std::vector<std::string>()> input;
  std::function<void(const std::string&)> print;
};

/// Any other program is a Refusal.
void run_awk(const AwkCall& call);

}  // namespace hw::scenario::shell
