#include "core/api/event.h"

#include "core/api/future.h"

namespace hw {

namespace history {

std::string sentence_of(const Coming& coming) {
  std::string out;
  for (const Coming::Phrase& phrase : coming.phrases) out += (out.empty() ? "" : ", ") + render(phrase.text, phrase.args);
  return out;
}

}  // namespace history
}  // namespace hw
