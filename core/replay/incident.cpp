#include "core/replay/incident.h"

#include <algorithm>
#include <iterator>

#include <fmt/format.h>

#include "core/base/printable.h"
#include "core/base/search.h"
#include "core/base/secrets.h"
#include "core/base/strings.h"
#include "core/cluster/settings/rules.h"
#include "core/cluster/world/world.h"
#include "core/replay/text_scan.h"

namespace hw::replay {
namespace {

constexpr std::size_t kQuoteLengthMax = 600;
constexpr std::size_t kCommonQuoteBytesMax = std::size_t{8} << 20;
constexpr std::size_t kRareQuoteBytesMax = std::size_t{32} << 20;

}  // namespace

std::int32_t latest_value(const std::vector<SettingChange>& changes, Setting setting, UnixMs ms) {
  const auto latest = std::find_if(changes.rbegin(), changes.rend(),
                                   [&](const SettingChange& change) { return change.setting == setting && change.ms <= ms; });
  return latest == changes.rend() ? -1 : latest->value;
}

ListId BrokerLists::add(const BrokerList& brokers) {
  const auto [place, is_new] =
      ids_.try_emplace(std::string(reinterpret_cast<const char*>(brokers.data()), brokers.size() * sizeof(BrokerId)),
                       static_cast<ListId>(lists_.size()));
  if (is_new) lists_.push_back(brokers);
  return place->second;
}

bool BrokerLists::has(ListId id, std::int32_t broker) const { return contains((*this)[id], BrokerId{broker}); }

bool BrokerLists::same_members(ListId a, ListId b) const {
  if (a == b || a == kUnknownList || b == kUnknownList) return a == b;
  return std::is_permutation((*this)[a].begin(), (*this)[a].end(), (*this)[b].begin(), (*this)[b].end());
}

std::optional<Setting> setting_named(std::string_view name) {
  const auto* found = std::find(kSettingNames.begin(), kSettingNames.end() - 1, name);
  return found == kSettingNames.end() - 1 ? std::nullopt : std::optional(static_cast<Setting>(found - kSettingNames.begin()));
}

std::int32_t setting_value(std::string_view text) {
  const std::string word = to_lower(trim(text));
  if (word == "true" || word == "false") return word == "true" ? 1 : 0;
  const std::int32_t number = leading_int(word).value_or(-1);
  return number > 0 ? number : -1;
}

bool Incident::has_findings() const {
  return !is_empty() || any_of(notes, [](const Note& note) { return note.is_failure; });
}

bool Incident::is_damaged() const {
  return any_of(notes, [](const Note& note) { return note.is_damage; });
}

bool Incident::is_kraft() const {
  const std::optional<Preset> rules = find_preset(preset);
  return !rules || rules->has(Rule::kraft);
}

bool Incident::has_utc_times() const { return std::ranges::count(coverage, LogKind::metadata_log, &CoveredPeriod::log) > 0; }

bool Incident::has_uncertain_times() const { return std::ranges::any_of(notes, &Note::is_about_clocks); }

std::int32_t Incident::setting_at(const TopicHistory& topic, Setting setting, UnixMs ms) const {
  if (const std::int32_t own = latest_value(topic.settings, setting, ms); own >= 0) return own;
  if (!topic.settings_known_from || ms < *topic.settings_known_from) return -1;
  if (const std::int32_t shared = latest_value(cluster_settings, setting, ms); shared >= 0) return shared;
  return static_setting_at(setting, ms);
}

std::int32_t Incident::static_setting_at(Setting setting, UnixMs ms) const { return latest_value(static_settings, setting, ms); }

bool Incident::is_logged_under_min_isr(const TopicHistory& topic, const PartitionState& state, UnixMs ms) const {
  return state.under_min_isr && state.leader >= 0 &&
         setting_at(topic, Setting::min_isr, ms) == setting_at(topic, Setting::min_isr, state.ms);
}

bool Incident::has_room_for_quote(bool rare) const { return quoted_bytes < (rare ? kRareQuoteBytesMax : kCommonQuoteBytesMax); }

std::int32_t Incident::add_quote(std::string_view text, bool rare) {
  if (!has_room_for_quote(rare)) return -1;
  quoted_bytes += quotes.emplace_back(text.substr(0, kQuoteLengthMax)).size() + sizeof(std::string);
  return static_cast<std::int32_t>(quotes.size()) - 1;
}

std::string Incident::quote_of(const Source& source) const {
  return source.quote < 0 ? std::string() : printable(redact_secrets(quotes[static_cast<std::size_t>(source.quote)]));
}

std::string Incident::cause_of(const Source& source) const {
  const auto found = causes.find(source.quote);
  return found == causes.end() ? std::string() : found->second;
}

Text Incident::with_cause(const Text& sentence, const Source& source) const {
  const std::string cause = cause_of(source);
  return cause.empty() ? sentence : Text::of("replay.summary.with_cause"_msg, sentence, cause);
}

void Incident::share_cause(const Source& from, const Source& to) {
  if (to.quote >= 0 && causes.contains(from.quote)) causes.try_emplace(to.quote, cause_of(from));
}

std::string Incident::place_of(const Source& source) const {
  if (source.file < 0) return {};
  const InputFile& file = files[static_cast<std::size_t>(source.file)];
  return fmt::format("{}{}{}", file.name, file.kind == InputKind::metadata_log ? ", offset " : ":", source.position);
}

const PartitionState* state_at(const std::vector<PartitionState>& states, UnixMs ms) {
  const auto after = std::partition_point(states.begin(), states.end(), [ms](const PartitionState& s) { return s.ms <= ms; });
  return after == states.begin() ? nullptr : &*std::prev(after);
}

void add_seen_replicas(PartitionState& state, BrokerLists& lists, std::int32_t broker) {
  BrokerList seen = lists[state.replicas];
  const std::size_t before = seen.size();
  const auto add = [&seen](BrokerId id) {
    if (id.v >= 0 && seen.size() < kReplicasMax && !contains(seen, id)) seen.push_back(id);
  };
  for (const BrokerId id : lists[state.isr]) add(id);
  add(BrokerId{state.leader});
  add(BrokerId{broker});
  state.partial_replicas = true;
  if (seen.size() == before) return;
  std::sort(seen.begin(), seen.end());
  state.replicas = lists.add(seen);
}

std::string partition_name(const TopicHistory& topic, std::int32_t partition) {
  return fmt::format("{}-{}", topic.name, partition);
}

std::string list_text(const BrokerList& brokers) { return join(brokers); }

}  // namespace hw::replay
