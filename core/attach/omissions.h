// What a poll or a search had to leave out, grouped by reason. A value.
#pragma once

#include <cstddef>
#include <map>
#include <string>

#include "core/base/result.h"

namespace hw::attach {

class Omissions {
 public:
  /// `name` is a partition, a group or a log directory. Only the first few names of each reason are kept.
  void add(const std::string& name, const Text& reason);
  bool empty() const { return reasons_.empty(); }
  /// For example "a-0, a-1, a-2 and 5 more: no leader; b-0: Topic authorization failed."
  Text text() const;
  /// An error with text(), or success if nothing was left out.
  Status status() const;

 private:
  struct Reason {
    Text text;
    std::string names;
    std::size_t count = 0;
  };
  std::map<std::string, Reason> reasons_;  // The key is the English text.
};

}  // namespace hw::attach
