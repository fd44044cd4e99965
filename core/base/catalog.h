// The wording of messages in one language, read from a file in resources/messages. The README there describes the format. Any
// thread.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/text.h"

namespace hw {

class Catalog {
 public:
  Catalog() = default;
  /// Skips comments and malformed lines. tests/lint/messages.py rejects the latter before they ship.
  explicit Catalog(std::string_view file);

  static const Catalog& english();

  /// Returns null if the catalog lacks the message.
  const std::string* find(TextId id) const;

 private:
  std::map<std::string, std::string, std::less<>> wordings_;
};

/// Replaces {0} to {9} and chooses plural forms. A placeholder without an argument stays as it is.
std::string fill_placeholders(std::string_view wording, const std::vector<std::string>& args);

}  // namespace hw
