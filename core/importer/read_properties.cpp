// server.properties, one file or several in one text, as Kafka reads them: `key=value` and `key: value`, comments only at the start of a line, the
// last of two counts (core/base/java_properties.h).
#include <set>
#include <utility>

#include <re2/re2.h>

#include "core/base/java_properties.h"
#include "core/base/search.h"
#include "core/base/secrets.h"
#include "core/cluster/settings/tool_versions.h"
#include "core/importer/pieces.h"

namespace hw::importer {
namespace {

/// Java takes any sentence for an entry. The text may hold other things, so only what looks like a broker setting counts.
std::vector<JavaProperty> settings_in(const Text& text) {
  std::string rest;
  for (std::size_t i = 0; i < text.lines.size(); ++i) (rest += text.taken[i] ? "" : text.lines[i]) += '\n';
  std::vector<JavaProperty> out = parse_java_properties(rest);
  std::erase_if(out, [](const JavaProperty& p) {
    const bool is_key = !p.key.empty() && p.key.front() >= 'a' && p.key.front() <= 'z' &&
                        p.key.find_first_not_of("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-") == std::string::npos;
    const bool from_kafka_configs = p.value.find("sensitive=") != std::string::npos;
    return !is_key || from_kafka_configs || (!p.has_separator && (!decides_verdict(p.key) || p.value.find(' ') != std::string::npos));
  });
  return out;
}

bool is_comment(std::string_view line) {
  line = trimmed(line);
  return line.starts_with('#') || line.starts_with('!');
}

/// -1 is the default of both keys, and names nobody.
bool names_a_broker(const JavaProperty& p) { return (p.key == "broker.id" || p.key == "node.id") && p.value != "-1"; }

/// What was meant where a comment became a part of the value.
std::string meant(const std::string& value) {
  const std::size_t comment = value.find(" #");
  return std::string(trimmed(std::string_view(value).substr(0, comment)));
}

void add_setting(const Line& line, const JavaProperty& pair, BrokerAccount& broker, Found& found) {
  const std::string clean = meant(pair.value);
  if (clean != pair.value && !is_secret_key(pair.key)) {
    found.remarks.push_back({Remark::Kind::warning, line, hw::Text::of("import.properties.trailing_text"_msg, broker.id.v, pair.key, pair.value, clean), place_of(broker.id)});
  }
  if (pair.key == "broker.rack") broker.rack_meant = clean != pair.value ? clean : std::string();
  if (broker.settings.contains(pair.key))
    found.remarks.push_back({Remark::Kind::warning, line, hw::Text::of("import.properties.duplicate_key"_msg, broker.id.v, pair.key), place_of(broker.id)});
  set_broker_setting(broker, pair.key, pair.value);
}

/// Where files begin behind the first, of several in one text: between the numbers of two brokers, at the first key that was there already, else at the
/// number itself.
std::set<std::size_t> files_in(const std::vector<JavaProperty>& pairs) {
  std::set<std::size_t> out;
  std::set<std::string> keys;
  std::string id;
  constexpr std::size_t kNever = SIZE_MAX;
  std::size_t again = kNever;
  for (std::size_t i = 0; i < pairs.size(); ++i) {
    if (names_a_broker(pairs[i])) {
      const std::string own = meant(pairs[i].value);
      if (!id.empty() && own != id) {
        const std::size_t begin = again == kNever ? i : again;
        out.insert(begin);
        keys.clear();
        for (std::size_t n = begin; n < i; ++n) keys.insert(pairs[n].key);
      }
      id = own;
      again = kNever;
      continue;
    }
    if (!keys.insert(pairs[i].key).second && again == kNever && !id.empty()) again = i;
  }
  return out;
}

void add_brokers(const Text& text, const std::vector<JavaProperty>& pairs, Account& account, Found& found) {
  BrokerAccount* broker = nullptr;
  const std::set<std::size_t> begins = files_in(pairs);  // each has one broker
  std::vector<const JavaProperty*> before;               // settings that stand above the number of their broker
  for (std::size_t i = 0; i < pairs.size(); ++i) {
    const JavaProperty& pair = pairs[i];
    if (begins.contains(i)) broker = nullptr;
    if (!names_a_broker(pair)) {
      if (broker == nullptr) before.push_back(&pair);
      else add_setting(text.at(pair.first_line), pair, *broker, found);
    } else if (BrokerId id; !read_id(meant(pair.value), id)) {
      add_damage(found, text.at(pair.first_line), hw::Text::of("import.properties.invalid_broker_id"_msg, pair.key, pair.value));
    } else if (broker == nullptr || broker->id != id) {
      // The next file begins.
      broker = &account.brokers.emplace_back();
      broker->id = id;
      broker->line = text.at(pair.first_line);
      for (const JavaProperty* one : std::exchange(before, {})) add_setting(text.at(one->first_line), *one, *broker, found);
    }
  }
}

bool is_of_internal_topic(const std::string& key) {
  return RE2::FullMatch(key, R"((?:offsets\.topic|transaction\.state\.log|share\.coordinator\.state\.topic)\.)"
                             R"((?:replication\.factor|min\.isr))");
}

/// A file without an id is a template that all brokers share. It cannot say whose rack or role it sets.
void add_defaults(const Text& text, const std::vector<JavaProperty>& pairs, Account& account, Found& found) {
  for (const JavaProperty& pair : pairs) {
    if (pair.key == "broker.rack" || pair.key == "process.roles") add_damage(found, text.at(pair.first_line), hw::Text::of("import.properties.no_broker_id"_msg, pair.key));
    else if (decides_verdict(pair.key) || is_of_internal_topic(pair.key)) account.defaults[pair.key] = pair.value;
  }
}

}  // namespace

void read_properties(Text& text, Found& found) {
  const std::vector<JavaProperty> pairs = settings_in(text);
  if (none_of(pairs, [](const JavaProperty& p) { return decides_verdict(p.key); })) return;
  for (const JavaProperty& pair : pairs) text.take(pair.first_line, pair.last_line - pair.first_line + 1);
  for (std::size_t i = 0; i < text.lines.size(); ++i) text.taken[i] = text.taken[i] || is_comment(text.lines[i]);
  for (const JavaProperty& pair : pairs) {
    // A terminal breaks a long value without a backslash, and the rest then looks like a word on its own line.
    const std::size_t next = pair.last_line + 1;
    if (!decides_verdict(pair.key) || next == text.lines.size() || text.taken[next] || !RE2::FullMatch(text.lines[next], R"([\w,@:.-]+)")) continue;
    add_damage(found, text.at(next), hw::Text::of("import.properties.value_wrapped"_msg, pair.key));
    text.taken[next] = true;
  }
  Account& account = add_account(found, Format::server_properties, {text.file, 1});
  if (any_of(pairs, names_a_broker)) add_brokers(text, pairs, account, found);
  else add_defaults(text, pairs, account, found);
  const auto has = [&pairs](const char* key) {
    return any_of(pairs, [key](const JavaProperty& p) { return p.key == key && !p.value.empty(); });
  };
  if (has("zookeeper.connect") && !has("process.roles")) account.preset = preset_of_release({}, true);
  if (account.brokers.size() == 1) account.brokers.front().has_own_file = text.file.ends_with(".properties");
}

}  // namespace hw::importer
