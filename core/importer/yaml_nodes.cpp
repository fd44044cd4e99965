#include "core/importer/yaml_nodes.h"

#include <re2/re2.h>

#include <algorithm>
#include <vector>

#include "core/base/search.h"
#include "core/importer/pieces.h"

namespace hw::importer {
namespace {

/// Its value is the maps that a map merges. Earlier ones take precedence.
constexpr const char* kMergeKey = "<<";

YAML::Node entry_of(const YAML::Node& map, const char* key) {
  if (!map || !map.IsMap()) return {};
  // Helm takes the last of two equal keys, and yaml-cpp's operator[] the first.
  std::optional<YAML::Node> last;
  for (const auto& entry : map)
    if (entry.first.IsScalar() && entry.first.Scalar() == key) last.emplace(entry.second);
  if (last) return *last;
  for (const YAML::Node& merged : items_of(map[kMergeKey])) {
    if (YAML::Node inherited = entry_of(merged, key); !inherited.IsNull()) return inherited;
  }
  return {};
}

constexpr int kDepthMax = 64;

/// Takes the nodes that a reader would visit from `budget`. An alias may refer to a node that contains it.
bool fits_budget(const YAML::Node& node, int depth, std::int64_t& budget) {
  // Readers copy scalars, so a long one counts as several nodes.
  constexpr std::int64_t kBytesPerNode = 64;
  if (node.IsScalar()) budget -= std::ssize(node.Scalar()) / kBytesPerNode;
  if (--budget < 0 || depth > kDepthMax) return false;
  if (!node.IsMap() && !node.IsSequence()) return true;
  for (const auto& item : node) {
    if (node.IsMap() && item.first.IsScalar()) budget -= std::ssize(item.first.Scalar()) / kBytesPerNode;
    if (!fits_budget(node.IsMap() ? item.second : static_cast<const YAML::Node&>(item), depth + 1, budget)) return false;
  }
  return true;
}

bool has_colon_after(const YAML::Node& key, std::string_view text) {
  const std::size_t end = text.find_first_of(":\n", static_cast<std::size_t>(key.Mark().pos));
  return end != std::string_view::npos && text[end] == ':' && (end + 1 == text.size() || text[end + 1] <= ' ' || text[0] == '{');
}

}  // namespace

std::string text_of(const YAML::Node& node) {
  return node && node.IsScalar() ? std::string(trimmed(node.Scalar())) : std::string();
}

std::optional<std::int64_t> number_of(const YAML::Node& node) {
  std::int64_t out = 0;
  return read_number(text_of(node), out) ? std::optional(out) : std::nullopt;
}

YAML::Node child_of(const YAML::Node& node, std::initializer_list<const char*> keys) {
  YAML::Node out = node;
  // Assigning to a node would overwrite what it refers to.
  for (const char* key : keys) out.reset(entry_of(out, key));
  return out;
}

std::vector<YAML::Node> items_of(const YAML::Node& node) {
  if (!node || node.IsNull()) return {};
  if (!node.IsSequence()) return std::vector<YAML::Node>(1, node);
  std::vector<YAML::Node> items;
  for (const YAML::Node& item : node) items.push_back(item);
  return items;
}

cmd::Settings entries_of(const YAML::Node& node) {
  cmd::Settings out;
  if (!node || !node.IsMap()) return out;
  for (const auto& entry : node) {
    if (text_of(entry.first) != kMergeKey) out[text_of(entry.first)] = text_of(entry.second);
  }
  for (const YAML::Node& merged : items_of(node[kMergeKey])) out.merge(entries_of(merged));
  return out;
}

bool names_decisive_setting(const YAML::Node& node) {
  static const RE2 kName(R"((?i)min.?insync.?replicas|unclean.?leader.?election|broker[._]rack|process[._]roles|quorum[._]voters)");
  if (node.IsScalar()) return RE2::PartialMatch(node.Scalar(), kName);
  return any_of(node, [&](const auto& item) {
    return node.IsMap() ? names_decisive_setting(item.first) || names_decisive_setting(item.second) : names_decisive_setting(item);
  });
}

Status check_document(const YAML::Node& document, std::string_view text, std::int64_t& allowance) {
  // A document without aliases has fewer nodes than bytes.
  std::int64_t budget = std::ssize(text) + allowance;
  const bool fits = fits_budget(document, 0, budget);
  allowance = std::clamp<std::int64_t>(budget, 0, allowance);
  if (!fits && budget >= 0) return Error{ErrorCode::INVALID_REQUEST, hw::Text::of("import.yaml.too_deep"_msg, kDepthMax)};
  if (!fits) return Error{ErrorCode::INVALID_REQUEST, hw::Text::of("import.yaml.too_many_aliases"_msg, kAliasedNodesMax)};
  if (!document.IsMap()) return Done{};
  for (const auto& entry : document) {
    // yaml-cpp reads a last line without a colon as a key that has no value.
    if (entry.second.IsNull() && !has_colon_after(entry.first, text))
      return Error{ErrorCode::INVALID_REQUEST, "import.yaml.stray_line"_msg};
  }
  return Done{};
}

}  // namespace hw::importer
