// `kafka-configs --describe [--all]`: a heading for each topic or broker, and below it one line for each setting.
#include <re2/re2.h>

#include "core/importer/pieces.h"
#include "core/importer/wrapped.h"

namespace hw::importer {
namespace {

bool starts_configs_heading(std::string_view line) {
  line = trimmed(line);
  return line.starts_with("Dynamic configs for") || line.starts_with("All configs for") || line.starts_with("Default configs for");
}

class ConfigsReader {
 public:
  ConfigsReader(Text& text, Found& found) : text_(text), found_(found) {}

  void read() {
    for (std::size_t i = 0; i < text_.lines.size(); ++i) {
      if (text_.taken[i]) continue;
      if (starts_configs_heading(text_.lines[i])) {
        text_.take(i, take_heading(i));
      } else if (entity_ != Entity::none) {
        text_.take(i, take_setting(i));
      }
    }
  }

 private:
  enum class Entity : std::uint8_t { none, topic, broker, cluster, other };

  /// This and take_setting() return the number of lines that they read.
  std::size_t take_heading(std::size_t i) {
    static const RE2 kHeading(R"(\s*(Dynamic|All|Default) configs for (\S+)\s(.*?)\s*are:\s*)");
    std::string scope;
    std::string type;
    std::string name;
    const auto is_heading = [&](const std::string& text) { return RE2::FullMatch(text, kHeading, &scope, &type, &name); };
    const Rejoined whole = rejoin(text_, i, {starts_configs_heading, is_heading, Wrapping::Choose::shortest});
    if (whole.lines == 0) return damaged(i);
    Account& account = account_for(found_, Format::kafka_configs, text_.at(i));
    BrokerId id;
    entity_ = Entity::other;
    lists_dynamic_ = scope == "Dynamic";
    if (type == "topic") {
      entity_ = Entity::topic;
      add_topic(account, name, text_.at(i)).settings_known = scope == "All";
    } else if (type == "broker" && read_id(name, id)) {
      entity_ = Entity::broker;
      account.brokers.emplace_back().id = id;
      account.brokers.back().line = text_.at(i);
    } else if (type == "brokers") {
      entity_ = Entity::cluster;
    }
    return whole.lines;
  }

  std::size_t take_setting(std::size_t i) {
    static const RE2 kStart(R"(^\s*[a-z][\w.-]*=)");
    static const RE2 kSetting(R"(\s*([\w.-]+)=(.*?)\s*sensitive=(?:true|false)\s*synonyms=\{(.*)\}\s*)");
    constexpr std::size_t kLinesMax = 200;
    const std::string& line = text_.lines[i];
    if (trimmed(line).empty() || is_log_line(line)) return 0;
    std::string key;
    std::string value;
    std::string synonyms;
    const auto is_setting = [&](const std::string& text) { return RE2::FullMatch(text, kSetting, &key, &value, &synonyms); };
    const Rejoined whole = rejoin(text_, i, {starts_configs_heading, is_setting, Wrapping::Choose::shortest, kLinesMax});
    if (whole.lines == 0) {
      // The tool indents its settings. Anything else begins another input.
      const bool is_cut = text_.may_be_cut_at(i) || (line.starts_with(' ') && RE2::PartialMatch(line, kStart));
      entity_ = Entity::none;
      return is_cut ? damaged(i) : 0;
    }
    // A line that lost its end would otherwise borrow the end of the next one.
    if (value.contains("sensitive=") || synonyms.contains("sensitive=")) return damaged(i);
    if (value != "null") store(key, value, synonyms);
    return whole.lines;
  }

  void store(const std::string& key, const std::string& value, const std::string& synonyms) {
    Account& account = found_.accounts.back();
    // With --all the tool lists hundreds of defaults, most of which the simulation does not know.
    if (!decides_verdict(key) && !synonyms.starts_with("DYNAMIC") && !synonyms.starts_with("STATIC")) return;
    if (entity_ == Entity::topic) account.topics.back().settings[key] = value;
    if (entity_ == Entity::broker) store_for_broker(key, value, synonyms, account);
    if (entity_ == Entity::cluster && decides_verdict(key)) account.defaults[key] = value;
  }

  /// The synonyms list every source of the setting, starting with the one that is in force.
  void store_for_broker(const std::string& key, const std::string& value, const std::string& synonyms, Account& account) const {
    static const RE2 kClusterDefault(R"(DYNAMIC_DEFAULT_BROKER_CONFIG:[\w.]+=([^,]*))");
    set_broker_setting(account.brokers.back(), key, value);
    if (synonyms.empty() ? lists_dynamic_ : synonyms.starts_with("DYNAMIC_BROKER_CONFIG"))
      account.brokers.back().dynamic_keys.push_back(key);
    std::string cluster_default;
    if (decides_verdict(key) && RE2::PartialMatch(synonyms, kClusterDefault, &cluster_default))
      account.defaults[key] = cluster_default;
  }

  std::size_t damaged(std::size_t i) {
    add_damage(found_, text_.at(i), "import.configs.unreadable"_msg);
    return 1;
  }

  Text& text_;
  Found& found_;
  Entity entity_ = Entity::none;
  bool lists_dynamic_ = false;
};

}  // namespace

void read_kafka_configs(Text& text, Found& found) { ConfigsReader(text, found).read(); }

}  // namespace hw::importer
