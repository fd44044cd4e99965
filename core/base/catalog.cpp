#include "core/base/catalog.h"
#include "core/base/embedded.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>

namespace hw {
namespace {

constexpr std::size_t kCurrentRelease = SIZE_MAX;
// The position in former_catalogs() of the release whose wording applies.
thread_local std::size_t imitated_release = kCurrentRelease;

const std::vector<Catalog>& former_catalogs() {
  static const std::vector<Catalog> catalogs = [] {
    std::vector<Catalog> all;
    for (const auto& [release, file] : embedded_former_messages()) all.emplace_back(file);
    return all;
  }();
  return catalogs;
}

std::size_t position_of_release(std::string_view release) {
  static const std::vector<std::string_view> releases = FormerWording::releases();
  return static_cast<std::size_t>(std::ranges::find(releases, release) - releases.begin());
}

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
  if (list != nullptr) return list->find(',') != std::string::npos ? "s" : "";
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

FormerWording::FormerWording(std::string_view release) : outer_(std::exchange(imitated_release, position_of_release(release))) {}

FormerWording::~FormerWording() { imitated_release = outer_; }

const std::string* FormerWording::find(TextId id) {
  if (!is_active()) return nullptr;
  // A catalog has only what the next release changed, so a message keeps its wording until the first catalog that has it.
  for (std::size_t i = imitated_release; i < former_catalogs().size(); ++i)
    if (const std::string* wording = former_catalogs()[i].find(id)) return wording;
  return nullptr;
}

bool FormerWording::is_active() { return imitated_release != kCurrentRelease; }

std::vector<std::string_view> FormerWording::releases() {
  std::vector<std::string_view> releases;
  for (const auto& [release, file] : embedded_former_messages()) releases.push_back(release);
  return releases;
}

bool has_message(TextId id) {
  const std::string* former = FormerWording::find(id);
  return former == nullptr || !former->empty();
}

const char* former_wording_of(TextId id) {
  const FormerWording former;
  return wording_of(id);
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
