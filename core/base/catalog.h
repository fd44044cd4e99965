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
  /// The wording of release 0.1.0, for each message that was reworded since.
  static const Catalog& former();

  /// Returns null if the catalog lacks the message.
  const std::string* find(TextId id) const;

 private:
  std::map<std::string, std::string, std::less<>> wordings_;
};

/// While this object lives, its thread renders English in the wording of release 0.1.0. Scenario files of that release expect it.
class FormerWording {
 public:
  FormerWording();
  ~FormerWording();
  FormerWording(const FormerWording&) = delete;
  FormerWording& operator=(const FormerWording&) = delete;

  /// Returns null if no such object lives on this thread, or if the message was not reworded.
  static const std::string* find(TextId id);
};

/// The wording of a message in release 0.1.0, with its placeholders unfilled.
const char* former_wording_of(TextId id);

/// Replaces {0} to {9} and chooses plural forms. A placeholder without an argument stays as it is.
std::string fill_placeholders(std::string_view wording, const std::vector<std::string>& args);

// The build generates these from resources/messages.
}  // namespace hw
