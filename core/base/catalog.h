// The wording of messages in one language, read from a file in resources/messages. The README there describes the format. Any
// thread.
#pragma once

#include <cstddef>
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

/// While this object lives, its thread renders English in the wording of an earlier release. Scenario files of that release expect
/// it. A message that was added later is empty.
class FormerWording {
 public:
  /// `release` is one of releases().
  explicit FormerWording(std::string_view release = "0.1.0");
  ~FormerWording();
  FormerWording(const FormerWording&) = delete;
  FormerWording& operator=(const FormerWording&) = delete;

  /// Returns null if no such object lives on this thread, or if the message was not reworded.
  static const std::string* find(TextId id);
  static bool is_active();
  /// The releases that have a catalog in resources/messages, oldest first.
  static std::vector<std::string_view> releases();

 private:
  std::size_t outer_;
};

/// False only under the FormerWording of a release that did not have the message yet. Code asks this where a new message comes with
/// further changes to an answer.
bool has_message(TextId id);

/// The wording of a message in release 0.1.0, with its placeholders unfilled.
const char* former_wording_of(TextId id);

/// Replaces {0} to {9} and chooses plural forms. A placeholder without an argument stays as it is.
std::string fill_placeholders(std::string_view wording, const std::vector<std::string>& args);

}  // namespace hw
