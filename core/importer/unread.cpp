// Sorts the lines that no reader took into those that matter to a verdict and those that do not.
#include <re2/re2.h>
#include <unicode/utf8.h>

#include "core/base/search.h"
#include "core/base/secrets.h"
#include "core/importer/pieces.h"

namespace hw::importer {
namespace {

// Longer lists of skipped lines help nobody.
constexpr std::size_t kUnreadLinesShown = 50;
constexpr std::size_t kUnreadLineLength = 120;

bool is_decoration(std::string_view line) {
  return line.starts_with("```") || line.starts_with("$ ") || line.find_first_not_of("-=*_") == std::string_view::npos;
}

/// A tool that failed also says what is wrong with the cluster.
TextId tool_failure(std::string_view line) {
  if (line.contains("larger than available brokers: 0")) return "import.tool_failed.no_brokers"_msg;
  if (line.contains("larger than available brokers")) return "import.tool_failed.replication_factor"_msg;
  if (line.starts_with("Error while executing") || line.starts_with("% ERROR: Failed to acquire metadata"))
    return "import.tool_failed.other"_msg;
  return {};
}

/// Whether the line has the marks of a supported format. A command line that names a setting is no description of a cluster.
bool describes_cluster(const std::string& line) {
  static const RE2 kMarks(
      R"re(\b(?:Partition|PartitionCount|ReplicationFactor|Leader|Replicas|Isr|ISR|isrs|replicas):\s*(?:-?\d|none|$))re"
      R"re(|^\W*Topic:\s*[\w.-]*\s*(?:$|Topic|Part)|Elr:|Configs:|^partition \d+,|"(?:replicas|isrs|partitions?)"\s*:|CurrentVoters)re"
      R"re(|^\d.*\d(?: ms ago)?\s+(?:Follower|Observer)$)re"
      R"re(|(?i:^\W*(?:topic\W+)?partition\W+(?:leader|replicas)\W))re"
      R"re(|\(id:\s*\d+\s+rack:|sensitive=|synonyms=|kind:\s*Kafka|KAFKA_(?:CFG_)?(?:NODE_ID|BROKER_ID|BROKER_RACK|PROCESS_ROLES|MIN_INSYNC|UNCLEAN))re"
      R"re(|(?:min\.insync\.replicas|unclean\.leader\.election\.enable|broker\.rack|process\.roles|quorum\.voters)"?\s*[=:])re");
  static const RE2 kCommand(R"((?:^|\s)--[a-z]|^#)");
  return RE2::PartialMatch(line, kMarks) && !RE2::PartialMatch(line, kCommand) && !is_log_line(line);
}

/// Shows unread lines without their secrets. A secret may go on over several lines, of which only the first names it.
class SecretFilter {
 public:
  std::string shown_line(const std::string& line) {
    static const RE2 kNamesSecret(
        R"((?i)passw|secret|jaas|token|private key|keystore\.key|key\.pem|licen[sc]e(?:[._-]?key)?"?\s*(?:[=:]|$))");
    static const RE2 kNewEntry(R"(^\s*(?:- )?[A-Za-z][\w.-]*(?:\s*=|:\s|:$))");
    const std::string_view text = trimmed(line);
    const std::size_t indent = line.find_first_not_of(" \t");
    // A line of base64 that ends in padding looks like an entry too.
    const bool new_entry = RE2::PartialMatch(line, kNewEntry) && !text.starts_with("value:") && !text.ends_with('=');
    const bool inside = in_secret_ && !text.empty() && !is_log_line(line) && (continued_ || indent > indent_ || !new_entry);
    continued_ = text.ends_with('\\');
    if (inside) return std::string(kHiddenValue);
    in_secret_ = RE2::PartialMatch(line, kNamesSecret);
    indent_ = indent;
    std::string out = redact_secrets(text);
    std::size_t end = std::min(out.size(), kUnreadLineLength);
    while (end < out.size() && U8_IS_TRAIL(out[end])) --end;
    out.resize(end);
    return out;
  }

 private:
  bool in_secret_ = false;
  bool continued_ = false;
  std::size_t indent_ = 0;
};

/// The first program in the pipeline that can drop lines, or nothing. `command` starts after the name of the tool.
std::string filter_in(const std::string& command) {
  static const RE2 kStage(R"((?:^|[^|])\|&?\s*(?:[\w./]*/)?([A-Za-z?][\w-]*))");
  static const RE2 kKeepsLines("(?i)cat|tee|sort|column|expand|less|more|pbcopy|xclip|clip|Out-File|Set-Content|Tee-Object");
  re2::StringPiece rest(command);
  for (std::string program; RE2::FindAndConsume(&rest, kStage, &program);)
    if (!RE2::FullMatch(program, kKeepsLines)) return program;
  return {};
}

/// Whether a listing that does not count its entries has one between the two lines.
bool has_listing_between(const Found& found, const Line& first, const Line& last) {
  const auto is_between = [&](const auto& each) { return each.line.number > first.number && each.line.number <= last.number; };
  return any_of(found.accounts, [&](const Account& account) {
    const bool is_listing =
        account.format == Format::describe || account.format == Format::rpk || account.format == Format::metadata_quorum;
    return is_listing && account.line.file == first.file && (is_between(account) || any_of(account.topics, is_between));
  });
}

/// A pasted command line shows that its output went through a filter. What is left of a listing can look whole.
void report_pipes(const Text& text, Found& found) {
  static const RE2 kListing(R"((?:kafka-topics|kafka-metadata-quorum|\brpk )(.*))");
  static const RE2 kWhole(R"(--describe|--replication\b|topic describe|cluster (?:info|metadata))");
  const auto names_tool = [](const std::string& line) {
    return (line.contains("kafka-") || line.contains("rpk ")) && RE2::PartialMatch(line, kListing);
  };
  for (std::size_t i = 0; i < text.lines.size(); ++i) {
    // A row of a Markdown table has bars too.
    if (!names_tool(text.lines[i]) || text.lines[i].starts_with('|')) continue;
    const Line first = text.at(i);
    std::string command;
    RE2::PartialMatch(text.lines[i], kListing, &command);
    while (i + 1 < text.lines.size() && RE2::PartialMatch(text.lines[i], R"((?:[\\|]|\s[`^])\s*$)"))
      command += ' ' + text.lines[++i];
    RE2::GlobalReplace(&command, R"([\\`^]\s+>?)", " ");
    while (i + 1 < text.lines.size() && !names_tool(text.lines[i + 1])) ++i;
    const std::string filter = filter_in(command);
    if (!filter.empty() && RE2::PartialMatch(command, kWhole) && has_listing_between(found, first, text.at(i)))
      add_damage(found, first, hw::Text::of("import.piped"_msg, filter));
  }
}

}  // namespace

void report_unread(const Text& text, bool recognized, Found& found) {
  report_pipes(text, found);
  // A Compose file that uses this file takes the remark back.
  if (!recognized && RE2::PartialMatch(text.file, R"(\.env(?:\.(?:local|dev|prod|test|example|sample))?$)"))
    return add_damage(found, {text.file, 0}, "import.env_file_unused"_msg);
  SecretFilter filter;
  std::size_t ignored = 0;
  std::size_t damaged = 0;
  bool has_log_lines = false;
  for (std::size_t i = 0; i < text.lines.size(); ++i) {
    if (text.taken[i]) continue;
    const std::string line(trimmed(text.lines[i]));
    const bool may_be_shown = ignored < kUnreadLinesShown;
    // The line that names a secret may be one that a reader took.
    if (may_be_shown && i > 0 && text.taken[i - 1]) filter.shown_line(text.lines[i - 1]);
    const std::string visible = may_be_shown ? filter.shown_line(text.lines[i]) : "...";
    if (is_decoration(line)) continue;
    has_log_lines = has_log_lines || is_log_line(line);
    if (const TextId failure = tool_failure(line); !failure.empty()) {
      found.remarks.push_back({Remark::Kind::error, text.at(i), failure});
      found.remarks.push_back({Remark::Kind::ignored, text.at(i), visible});
      recognized = true;
    } else if (describes_cluster(line)) {
      if (++damaged <= kUnreadLinesShown) add_damage(found, text.at(i), hw::Text::of("import.line_not_read"_msg, visible));
    } else if (++ignored <= kUnreadLinesShown) {
      found.remarks.push_back({Remark::Kind::ignored, text.at(i), visible});
    }
  }
  const Line whole{text.file, 0};
  if (damaged > kUnreadLinesShown)
    add_damage(found, whole, hw::Text::of("import.more_lines_not_read"_msg, damaged - kUnreadLinesShown));
  if (ignored > kUnreadLinesShown) {
    found.remarks.push_back(
        {Remark::Kind::ignored, whole, hw::Text::of("import.more_lines_ignored"_msg, ignored - kUnreadLinesShown)});
  }
  if (!recognized && damaged == 0 && !has_log_lines) add_damage(found, whole, "import.format_unknown"_msg);
}

}  // namespace hw::importer
