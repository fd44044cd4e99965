#include "core/attach/omissions.h"

namespace hw::attach {
namespace {

constexpr std::size_t kNamesPerReason = 3;

}  // namespace

void Omissions::add(const std::string& name, const Text& reason) {
  Reason& entry = reasons_[reason.english()];
  entry.text = reason;
  if (++entry.count <= kNamesPerReason) entry.names += (entry.names.empty() ? "" : ", ") + name;
}

Text Omissions::text() const {
  Text out;
  for (const auto& [key, reason] : reasons_) {
    Text names = reason.names;
    if (reason.count > kNamesPerReason) names = Text::of("attach.omitted.and_more"_msg, names, reason.count - kNamesPerReason);
    const Text part = Text::of("{0}: {1}"_msg, names, reason.text);
    out = out.empty() ? part : Text::of("{0}; {1}"_msg, out, part);
  }
  return out;
}

Status Omissions::status() const {
  if (empty()) return Done{};
  return Error{ErrorCode::UNKNOWN_SERVER_ERROR, text()};
}

}  // namespace hw::attach
