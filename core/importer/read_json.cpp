// JSON documents anywhere in a text: kcat -L -J, reassignments and all that --generate prints, kafka-log-dirs, Strimzi's topics.
#include <algorithm>
#include <map>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "core/base/words.h"
#include "core/importer/pieces.h"

namespace hw::importer {
namespace {

using Json = nlohmann::json;

constexpr std::size_t kTooDeep = std::string_view::npos - 1;
constexpr int kDeepest = 60;           // what Kafka's tools write has seven
constexpr std::size_t kLostStartsMax = 50;  // braces that open nothing; each is looked at up to the text's end

/// Where a document that begins at `from` ends; npos: nowhere. Strings may hold braces.
std::size_t end_of(std::string_view text, std::size_t from) {
  int depth = 0;
  bool quoted = false;
  for (std::size_t i = from; i < text.size(); ++i) {
    const char c = text[i];
    if (quoted) {
      if (c == '\\') ++i;
      else if (c == '"') quoted = false;
    } else if (c == '"') {
      quoted = true;
    } else if (c == '{' || c == '[') {
      if (++depth > kDeepest) return kTooDeep;
    } else if ((c == '}' || c == ']') && --depth == 0) {
      return i + 1;
    }
  }
  return std::string_view::npos;
}

std::vector<BrokerId> ids_of(const Json& list) {
  std::vector<BrokerId> out;
  for (const Json& item : list)
    if (const auto id = (item.is_object() ? item.at("id") : item).get<std::int32_t>(); id >= 0) out.push_back(BrokerId{id});
  return out;
}

TopicAccount& topic_of(Account& account, std::map<std::string, std::size_t>& places, const std::string& name, const Line& line) {
  const auto [it, fresh] = places.try_emplace(name, account.topics.size());
  if (fresh) {
    account.topics.emplace_back().name = name;
    account.topics.back().line = line;
  }
  return account.topics[it->second];
}

Account metadata(const Json& doc, const Line& line) {
  Account out;
  out.source = "kcat -L -J";
  out.line = line;
  out.live_brokers_known = true;
  for (const Json& b : doc.at("brokers")) {
    BrokerAccount broker;
    broker.id = BrokerId{b.at("id").get<std::int32_t>()};
    broker.host = b.value("name", "");
    out.brokers.push_back(std::move(broker));
  }
  for (const Json& t : doc.at("topics")) {
    TopicAccount topic;
    topic.name = t.at("topic").get<std::string>();
    topic.line = line;
    for (const Json& p : t.at("partitions")) {
      PartitionAccount row;
      row.number = p.at("partition").get<std::int32_t>();
      row.leader = BrokerId{std::max(-1, p.value("leader", -1))};
      row.replicas = ids_of(p.at("replicas"));
      row.isr = ids_of(p.at("isrs"));
      row.line = line;
      if (row.number >= 0 && !row.replicas.empty()) topic.partitions.push_back(std::move(row));
    }
    out.topics.push_back(std::move(topic));
  }
  return out;
}

Account assignment(const Json& doc, const Line& line, bool is_plan, Found& found) {
  Account out;
  out.source = is_plan ? "proposed reassignment" : "partition assignment";
  out.line = line;
  out.is_plan = is_plan;
  std::map<std::string, std::size_t> places;
  bool told = false;
  for (const Json& p : doc.at("partitions")) {
    TopicAccount& topic = topic_of(out, places, p.at("topic").get<std::string>(), line);
    PartitionAccount row;
    row.number = p.at("partition").get<std::int32_t>();
    row.replicas = ids_of(p.at("replicas"));
    row.line = line;
    if (row.number < 0 || row.replicas.empty()) continue;
    if (!told && p.contains("log_dirs") && p.at("log_dirs").size() != row.replicas.size()) {
      told = true;
      found.remarks.push_back({Remark::Kind::warning, line, hw::Text::of("import.json.log_dirs_mismatch"_msg,
                                                                        topic.name, row.number, row.replicas.size(), p.at("log_dirs").size()),
                               place_of(topic.name, row.number)});
    }
    topic.partitions.push_back(std::move(row));
  }
  return out;
}

Account log_dirs(const Json& doc, const Line& line) {
  Account out;
  out.source = "kafka-log-dirs";
  out.line = line;
  for (const Json& b : doc.at("brokers")) {
    out.brokers.emplace_back().id = BrokerId{b.at("broker").get<std::int32_t>()};
    for (const Json& dir : b.value("logDirs", Json::array()))
      for (const Json& p : dir.value("partitions", Json::array())) {
        // "t-1"; one that is on its way to another directory is there twice.
        const std::string name = p.at("partition").get<std::string>();
        const std::size_t dash = name.rfind('-');
        std::int64_t number = 0;
        if (dash == std::string::npos || !read_number(std::string_view(name).substr(dash + 1), number) || number < 0 || number > INT32_MAX) continue;
        std::int64_t& bytes = out.bytes[{name.substr(0, dash), static_cast<std::int32_t>(number)}];
        bytes = std::max(bytes, p.value("size", std::int64_t{0}));
      }
  }
  return out;
}

std::string setting_text(const Json& value) { return value.is_string() ? value.get<std::string>() : value.dump(); }

void strimzi(const Json& doc, const Line& line, Account& out, bool inner = false) {
  if (!inner && doc.contains("items")) {
    for (const Json& item : doc.at("items")) strimzi(item, line, out, true);
    return;
  }
  const Json spec = doc.value("spec", Json::object());
  TopicAccount topic;
  topic.name = spec.value("topicName", doc.at("metadata").at("name").get<std::string>());
  topic.line = line;
  topic.placement = "any";
  if (spec.contains("partitions")) topic.partition_count = spec.at("partitions").get<std::int64_t>();
  if (spec.contains("replicas")) topic.replication = spec.at("replicas").get<std::int64_t>();
  const Json config = spec.value("config", Json::object());
  for (const auto& [key, value] : config.items()) topic.settings[key] = setting_text(value);
  out.topics.push_back(std::move(topic));
}

bool take(const Json& doc, const Line& line, bool is_plan, Found& found) {
  if (!doc.is_object()) return false;
  if (doc.contains("brokers") && doc.contains("topics")) found.accounts.push_back(metadata(doc, line));
  else if (doc.contains("partitions") && doc.contains("version")) found.accounts.push_back(assignment(doc, line, is_plan, found));
  else if (doc.contains("brokers") && doc.contains("version")) found.accounts.push_back(log_dirs(doc, line));
  else if (const std::string kind = doc.value("kind", ""); kind == "KafkaTopic" || kind == "KafkaTopicList" || (kind == "List" && doc.contains("items"))) {
    Account out;
    out.source = "KafkaTopic";
    out.line = line;
    strimzi(doc, line, out);
    found.accounts.push_back(std::move(out));
  } else {
    return false;
  }
  return true;
}

}  // namespace

void read_json_documents(Text& text, Found& found) {
  std::string whole;
  bool is_plan = false;
  std::vector<std::size_t> starts;
  std::size_t lost = 0;
  for (const std::string& line : text.lines) {
    starts.push_back(whole.size());
    (whole += line) += '\n';
  }
  for (std::size_t i = 0; i < text.lines.size(); ++i) {
    const std::string_view line = trimmed(text.lines[i]);
    if (line.find("roposed partition reassignment") != std::string_view::npos || line.find("urrent partition replica assignment") != std::string_view::npos) {
      is_plan = line.find("roposed") != std::string_view::npos;
      text.taken[i] = true;
    }
    if (!line.starts_with('{') && !line.starts_with("[{")) continue;
    std::size_t from = whole.find_first_of("{[", starts[i]), end = end_of(whole, from);
    if (end == kTooDeep) {
      found.remarks.push_back({Remark::Kind::error, text.at(i), hw::Text::of("import.json.unexpected_format"_msg, "nested too deeply")});
      return;
    }
    if (end == std::string_view::npos) {
      // Half a document is no document; what looks like one and is something else is left for the others.
      if (line.find('"') == std::string_view::npos) {
        if (++lost > kLostStartsMax) return;
        continue;
      }
      found.remarks.push_back({Remark::Kind::error, text.at(i), hw::Text::of("import.json.incomplete"_msg, text.lines.size())});
      for (std::size_t n = i; n < text.lines.size(); ++n) text.taken[n] = true;
      return;
    }
    // Several may stand in one line.
    for (;;) {
      const std::size_t last = static_cast<std::size_t>(std::upper_bound(starts.begin(), starts.end(), end - 1) - starts.begin()) - 1;
      const Line place = text.at(i);
      bool taken = true;
      try {
        taken = take(Json::parse(whole.substr(from, end - from)), place, is_plan, found);
      } catch (const Json::exception& fault) {
        found.remarks.push_back({Remark::Kind::error, place, hw::Text::of("import.json.unexpected_format"_msg, fault.what())});
      }
      for (std::size_t n = i; taken && n <= last; ++n) text.taken[n] = true;
      i = last;
      from = whole.find_first_not_of(" \t,", end);
      if (from == std::string::npos || whole[from] != '{') break;
      end = end_of(whole, from);
      if (end == std::string_view::npos || end == kTooDeep) break;
    }
  }
}

}  // namespace hw::importer
