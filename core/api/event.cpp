#include "core/api/event.h"

#include "core/api/future.h"
#include "core/api/why_step.h"

namespace hw {

namespace history {

const char* role_name(WhyRole role) {
  static constexpr const char* kNames[] = {"event", "told", "rule", "copy", "remedy"};
  return kNames[static_cast<std::size_t>(role)];
}

std::string sentence_of(const Coming& coming) {
  std::string out;
  for (const Coming::Phrase& phrase : coming.phrases) out += (out.empty() ? "" : ", ") + render(phrase.text, phrase.args);
  return out;
}

}  // namespace history
}  // namespace hw
