// Collects what the console needs to know of an imported cluster: how its nodes are named, and which Kafka version its tools have.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/search.h"
#include "core/cluster/settings/tool_versions.h"
#include "core/importer/join_parts.h"

namespace hw::importer {
namespace {

using NodeFiles = std::vector<std::pair<std::string, BrokerId>>;

/// The user's folders stay out of the scenario, except for as many as tell the files apart. Each path begins with a slash.
std::string shortest_end(const std::string& path, BrokerId id, const NodeFiles& files) {
  std::size_t slash = path.rfind('/');
  const auto is_shared = [&](const auto& other) { return other.second != id && other.first.ends_with(path.substr(slash)); };
  while (slash > 0 && any_of(files, is_shared)) slash = path.rfind('/', slash - 1);
  return path.substr(slash + 1);
}

void name_preset(const Account* source, Layout& layout) {
  const std::optional<Preset> preset = find_preset(layout.preset);
  if (!preset || layout.brokers.empty()) return;
  if (source == nullptr) return layout.assume(hw::Text::of("import.preset.not_in_input"_msg, preset->name));
  const Account& account = *source;
  if (account.release.empty() && account.format != Format::compose) {
    const TextId zookeeper =
        account.format == Format::server_properties ? "import.preset.zookeeper_connect"_msg : "import.preset.zookeeper"_msg;
    const TextId text = preset->has(Rule::kraft) ? "import.preset.not_in_input"_msg : zookeeper;
    return layout.assume(hw::Text::of(text, preset->name), account.line);
  }
  if (account.release.empty()) {
    // The guess decides whether a write below min ISR succeeds.
    if (!preset->has(Rule::kraft)) {
      layout.remarks.push_back(
          {Remark::Kind::warning, account.line, hw::Text::of("import.preset.unknown_zookeeper"_msg, preset->name)});
    } else {
      layout.assume(hw::Text::of("import.preset.unknown"_msg, preset->name), account.line);
    }
    return;
  }
  if (!(account.release + '.').starts_with(preset->name + '.')) layout.deployment.tools = account.release;
  const std::vector<std::string> differences = differences_from_release(*preset, account.release);
  const TextId text = differences.empty() ? "import.preset.same"_msg : "import.preset.differs"_msg;
  layout.assume(hw::Text::of(text, account.release, preset->name, fmt::format("{}", fmt::join(differences, ", "))), account.line);
}

}  // namespace

const Account* account_with_version(const std::vector<const Account*>& accounts) {
  // A version tells more than an image without one, and that tells more than the use of ZooKeeper.
  const auto rank = [](const Account* account) { return std::pair(!account->release.empty(), account->format == Format::compose); };
  const Account* best = nullptr;
  for (const Account* account : accounts) {
    if (!account->preset.empty() && (best == nullptr || rank(account) >= rank(best))) best = account;
  }
  return best;
}

void join_deployment(const std::vector<const Account*>& accounts, Layout& layout) {
  Deployment& all = layout.deployment;
  NodeFiles files;
  const auto add_once = [](auto& items, const auto& item) {
    if (!is_among(items, item)) items.push_back(item);
  };
  for (const Account* account : accounts) {
    for (const BrokerAccount& node : account->brokers) {
      for (const std::string& name : node.names) add_once(all.names, std::pair(name, node.id));
      if (!node.has_own_file) continue;
      std::string path = '/' + node.line.file;
      std::ranges::replace(path, '\\', '/');
      files.emplace_back(std::move(path), node.id);
    }
    for (const auto& name : account->deployment.names) add_once(all.names, name);
    for (const cmd::Service& service : account->deployment.services) add_once(all.services, service);
    for (const std::string& topic : account->deployment.topics) add_once(all.topics, topic);
  }
  for (const auto& [path, id] : files) add_once(all.files, std::pair(shortest_end(path, id, files), id));
  name_preset(account_with_version(accounts), layout);
}

}  // namespace hw::importer
