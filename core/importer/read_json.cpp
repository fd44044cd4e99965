// JSON documents anywhere in a text: kcat -L -J, reassignments and all that --generate prints, kafka-log-dirs, Strimzi's topics.
#include <algorithm>
#include <array>
#include <map>

#include "core/base/json.h"
#include "core/base/search.h"
#include "core/base/secrets.h"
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

/// -1 for anything else, which get<int>() would round or wrap.
std::int32_t int32_of(const Json& value) {
  return value.is_number_unsigned() && value.get<std::uint64_t>() <= INT32_MAX ? value.get<std::int32_t>() : -1;
}

std::vector<BrokerId> ids_of(const Json& list) {
  std::vector<BrokerId> out;
  for (const Json& item : list)
    out.push_back(BrokerId{int32_of(item.is_object() ? item.at("id") : item)});
  return out;
}

/// Adds the row, or says why it cannot be what Kafka printed or would accept.
void add_row(PartitionAccount row, TopicAccount& topic, Found& found) {
  const bool valid_ids = all_of(row.replicas, [](BrokerId id) { return id.v >= 0; });
  const TextId why = row.number < 0         ? "import.describe.no_partition_number"_msg
                     : row.replicas.empty() ? "import.describe.no_replicas"_msg
                     : !valid_ids           ? "import.describe.invalid_replicas"_msg
                     : !is_consistent(row)  ? "import.describe.inconsistent"_msg
                                            : TextId();
  if (why.empty()) topic.partitions.push_back(std::move(row));
  else add_damage(found, row.line, hw::Text::of("{0}: {1}"_msg, shown(place_of(topic.name, row.number)), hw::Text::of("import.describe.row_skipped"_msg, why)), place_of(topic.name));
}

TopicAccount& topic_of(Account& account, std::map<std::string, std::size_t>& places, const std::string& name, const Line& line) {
  const auto [it, fresh] = places.try_emplace(name, account.topics.size());
  return fresh ? add_topic(account, name, line) : account.topics[it->second];
}

Account metadata(const Json& doc, const Line& line, Found& found) {
  Account out;
  out.format = Format::kcat_json;
  out.line = line;
  out.live_brokers_known = true;
  for (const Json& b : doc.at("brokers")) {
    BrokerAccount broker;
    broker.id = BrokerId{b.at("id").get<std::int32_t>()};
    broker.host = b.value("name", "");
    out.brokers.push_back(std::move(broker));
  }
  for (const Json& t : doc.at("topics")) {
    TopicAccount& topic = add_topic(out, t.at("topic").get<std::string>(), line);
    for (const Json& p : t.at("partitions")) {
      PartitionAccount row;
      row.number = int32_of(p.at("partition"));
      row.leader = BrokerId{std::max(-1, p.value("leader", -1))};
      row.replicas = ids_of(p.at("replicas"));
      row.isr = ids_of(p.at("isrs"));
      row.line = line;
      add_row(std::move(row), topic, found);
    }
  }
  return out;
}

Account assignment(const Json& doc, const Line& line, bool is_plan, Found& found) {
  Account out;
  out.format = is_plan ? Format::proposed_assignment : Format::assignment;
  out.line = line;
  out.is_plan = is_plan;
  std::map<std::string, std::size_t> places;
  bool told = false;
  if (doc.value("version", Json(1)) != 1) out.refusals.push_back({Remark::Kind::error, line, "import.plan.unsupported_version"_msg});
  if (doc.at("partitions").empty()) out.refusals.push_back({Remark::Kind::error, line, "import.plan.empty"_msg});
  for (const Json& p : doc.at("partitions")) {
    TopicAccount& topic = topic_of(out, places, p.at("topic").get<std::string>(), line);
    PartitionAccount row;
    row.number = int32_of(p.at("partition"));
    row.replicas = ids_of(p.at("replicas"));
    row.line = line;
    if (!told && p.contains("log_dirs") && p.at("log_dirs").size() != row.replicas.size()) {
      told = true;
      found.remarks.push_back({Remark::Kind::warning, line, hw::Text::of("import.json.log_dirs_mismatch"_msg,
                                                                        topic.name, row.number, row.replicas.size(), p.at("log_dirs").size()),
                               place_of(topic.name, row.number)});
      out.refusals.push_back({Remark::Kind::error, line, "import.plan.log_dirs_mismatch"_msg, place_of(topic.name, row.number)});
    }
    add_row(std::move(row), topic, found);
  }
  return out;
}

Account log_dirs(const Json& doc, const Line& line, Found& found) {
  Account out;
  out.format = Format::log_dirs;
  out.line = line;
  for (const Json& b : doc.at("brokers")) {
    out.brokers.emplace_back().id = BrokerId{b.at("broker").get<std::int32_t>()};
    for (const Json& dir : b.value("logDirs", Json::array())) {
      if (const Json error = dir.value("error", Json()); error.is_string())
        found.remarks.push_back({Remark::Kind::problem, line,
                                 hw::Text::of("import.problem.log_dir_failed"_msg, out.brokers.back().id.v, dir.value("logDir", ""), error.get<std::string>()),
                                 place_of(out.brokers.back().id)});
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
  }
  return out;
}

/// Kafka's tools print a document as one line, which a terminal wraps anywhere, also inside a string or a number.
Json parse_document(std::string text) {
  Json out = parse_json(text);
  if (!out.is_discarded()) return out;
  std::erase(text, '\n');
  return parse_json_or_throw(text);
}

/// A log line in JSON can have a `broker` too, but not as an object.
bool may_be_helm_values(const Json& doc) {
  const auto has_map = [&doc](const char* key) { return doc.contains(key) && doc.at(key).is_object(); };
  return any_of(std::array{"kafka", "controller", "broker", "kraft", "provisioning", "extraConfigYaml", "overrideConfiguration"}, has_map) ||
         doc.contains("extraConfig");
}

bool take(const Json& doc, const Line& line, bool is_plan, Found& found) {
  if (!doc.is_object()) return false;
  if (doc.contains("brokers") && doc.contains("topics")) found.accounts.push_back(metadata(doc, line, found));
  // A topic inside kcat's output has "partitions" too, and is no reassignment.
  else if (doc.contains("partitions") && doc.at("partitions").is_array() && !doc.contains("topic")) found.accounts.push_back(assignment(doc, line, is_plan, found));
  else if (doc.contains("brokers") && doc.contains("version")) found.accounts.push_back(log_dirs(doc, line, found));
  else return (doc.contains("kind") || may_be_helm_values(doc)) && read_resources(json_text(doc), line, found);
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
    const bool read_before = text.taken[i];
    if (line.find("roposed partition reassignment") != std::string_view::npos || line.find("urrent partition replica assignment") != std::string_view::npos) {
      is_plan = line.find("roposed") != std::string_view::npos;
      text.taken[i] = true;
    }
    // Two braces begin a template in Helm values, and never JSON.
    if (read_before || line.starts_with("{{") || (!line.starts_with('{') && !line.starts_with("[{"))) continue;
    std::size_t from = whole.find_first_of("{[", starts[i]), end = end_of(whole, from);
    if (end == kTooDeep) {
      found.remarks.push_back({Remark::Kind::error, text.at(i), hw::Text::of("import.json.too_deep"_msg, kDeepest)});
      return;
    }
    if (end == std::string_view::npos) {
      // Half a document is no document; what looks like one and is something else is left for the others.
      if (const std::size_t next = whole.find_first_not_of("{[ \t\n", from); next != std::string::npos && whole[next] != '"') {
        if (++lost > kLostStartsMax) return;
        continue;
      }
      found.remarks.push_back({Remark::Kind::error, text.at(i), hw::Text::of("import.json.incomplete"_msg, text.lines.size())});
      text.take(i, text.lines.size() - i);
      return;
    }
    // Several may stand in one line.
    for (;;) {
      const std::size_t last = static_cast<std::size_t>(std::upper_bound(starts.begin(), starts.end(), end - 1) - starts.begin()) - 1;
      const Line place = text.at(i);
      bool taken = true;
      try {
        taken = take(parse_document(whole.substr(from, end - from)), place, is_plan, found);
      } catch (const Json::exception& fault) {
        found.remarks.push_back({Remark::Kind::error, place, hw::Text::of("import.json.unexpected_format"_msg, redact_secrets(fault.what()))});
      }
      if (taken) text.take(i, last - i + 1);
      i = last;
      from = whole.find_first_not_of(" \t,", end);
      if (from == std::string::npos || whole[from] != '{') break;
      end = end_of(whole, from);
      if (end == std::string_view::npos || end == kTooDeep) {
        add_damage(found, text.at(i), hw::Text::of("import.json.incomplete"_msg, text.lines.size()));
        break;
      }
    }
  }
}

}  // namespace hw::importer
