#include "core/base/catalog.h"
#include "core/base/embedded.h"

#include <algorithm>
#include <cstddef>

namespace hw {
namespace {

std::string unescape_wording(std::string_view quoted) {
  std::string out;
  for (std::size_t i = 0; i < quoted.size(); ++i) {
    if (quoted[i] != '\\' || i + 1 == quoted.size()) {
      out += quoted[i];
      continue;
    }
    const char escaped = quoted[++i];
    if (escaped == 'n') {
      out += '\n';
    } else {
      out += escaped == 't' ? '\t' : escaped;
    }
  }
  return out;
}

/// The argument whose placeholder starts `text`, or null.
const std::string* placeholder_argument(std::string_view text, const std::vector<std::string>& args) {
  if (text.size() < 3 || text[0] != '{' || text[1] < '0' || text[1] > '9' || (text[2] != '}' && text[2] != '|')) return nullptr;
  const auto index = static_cast<std::size_t>(text[1] - '0');
  return index < args.size() ? &args[index] : nullptr;
}

bool is_count(std::string_view text) { return !text.empty() && text.find_first_not_of("0123456789") == std::string_view::npos; }

/// What "(s)" becomes. A list that follows it decides, and otherwise the last count before it.
std::string_view plural_ending(const std::string* count, const std::string* list) {
  if (list != nullptr) return list->contains(',') ? "s" : "";
  if (count == nullptr) return "(s)";
  return *count == "1" ? "" : "s";
}

}  // namespace

Catalog::Catalog(std::string_view file) {
  constexpr std::string_view kSeparator = " = \"";
  while (!file.empty()) {
    const std::string_view line = file.substr(0, file.find('\n'));
    file.remove_prefix(std::min(file.size(), line.size() + 1));
    const std::size_t separator = line.find(kSeparator);
    if (line.starts_with('#') || separator == std::string_view::npos) continue;
    const std::string_view rest = line.substr(separator + kSeparator.size());
    const std::size_t end = rest.rfind('"');
    if (end != std::string_view::npos) wordings_.emplace(line.substr(0, separator), unescape_wording(rest.substr(0, end)));
  }
}

const Catalog& Catalog::english() {
  static const Catalog catalog(embedded_english_messages());
  return catalog;
}

const std::string* Catalog::find(TextId id) const {
  const auto found = wordings_.find(id.name());
  return found == wordings_.end() ? nullptr : &found->second;
}

std::string fill_placeholders(std::string_view wording, const std::vector<std::string>& args) {
  constexpr std::string_view kPlural = "(s)";
  std::string out;
  const std::string* count = nullptr;
  while (!wording.empty()) {
    const std::string* arg = placeholder_argument(wording, args);
    const std::size_t end = arg != nullptr ? wording.find('}') : std::string_view::npos;
    if (end == 2) {
      out += *arg;
      if (is_count(*arg)) count = arg;
      wording.remove_prefix(end + 1);
    } else if (end != std::string_view::npos) {
      const std::string_view forms = wording.substr(3, end - 3);
      const std::size_t bar = forms.find('|');
      out += *arg == "1" ? forms.substr(0, bar) : forms.substr(bar + 1);
      wording.remove_prefix(end + 1);
    } else if (wording.starts_with(kPlural)) {
      wording.remove_prefix(kPlural.size());
      const bool list_follows = wording.size() > 3 && wording[0] == ' ' && wording[3] == '}';
      out += plural_ending(count, list_follows ? placeholder_argument(wording.substr(1), args) : nullptr);
    } else {
      out += wording.front();
      wording.remove_prefix(1);
    }
  }
  return out;
}

}  // namespace hw
