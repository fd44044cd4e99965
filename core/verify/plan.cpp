#include "core/verify/plan.h"

#include <fmt/format.h>
#include <re2/re2.h>

#include <algorithm>

#include "core/base/search.h"
#include "core/base/secrets.h"
#include "core/base/strings.h"
#include "core/base/text_lines.h"
#include "core/scenario/play/play.h"
#include "core/system/command_line.h"
#include "core/verify/application.h"

namespace hw::verify {
namespace {

/// The word can be a shell script. Each quoted part is redacted by itself, so that its quotes and the rest of its line stay.
std::string redact_script(std::string_view word) {
  static const RE2 quoted_pair(R"re((?:^|\s)(["'])([\w.-]+=(?:[^"'\\]*))(["'])(?:\s|$))re");
  re2::StringPiece open;
  re2::StringPiece pair;
  re2::StringPiece close;
  if (!RE2::PartialMatch({word.data(), word.size()}, quoted_pair, &open, &pair, &close) || open != close)
    return redact_secrets(word);
  const auto begin = static_cast<std::size_t>(pair.data() - word.data());
  const std::string before = redact_secrets(word.substr(0, begin));
  // The quotes are part of an earlier secret.
  if (!before.ends_with(open[0])) return redact_secrets(word);
  return before + redact_secrets(word.substr(begin, pair.size())) + close[0] + redact_script(word.substr(begin + pair.size() + 1));
}

constexpr std::size_t kFeedLinesMax = 100'000;
/// A batch with such a line still fits the default max.message.bytes.
constexpr std::size_t kFeedLineBytesMax = 1'000'000;

Error invalid_option(std::string text) { return {ErrorCode::INVALID_REQUEST, std::move(text)}; }

Result<std::vector<StoredRecord>> records_of_file(const std::string& path) {
  const Result<std::string> bytes = scenario::read_text_file(path);
  if (!bytes) return bytes.error();
  const Result<TextLines> file = read_text_lines(path, bytes.value(), kFeedLinesMax);
  if (!file) return file.error();
  std::vector<StoredRecord> records;
  for (const TextLine& line : file.value().lines) {
    if (line.text.size() > kFeedLineBytesMax)
      return invalid_option(fmt::format("{}: a line has more than {} bytes", path, kFeedLineBytesMax));
    if (!trim(line.text).empty()) records.push_back({.value = line.text});
  }
  if (records.empty()) return invalid_option(fmt::format("{}: the file has no lines", path));
  return records;
}

Status add_feed(const ToolOptions& options, RunPlan& plan) {
  const std::size_t equals = options.feed.find('=');
  plan.feed_topic = options.feed.substr(0, equals);
  if (plan.feed_topic.empty() || plan.feed_topic.find_first_of(": ") != std::string::npos)
    return invalid_option("--feed: expected TOPIC or TOPIC=FILE. Use --topic to set its partitions");
  if (equals == std::string::npos) {
    for (std::int32_t id = 1; id <= options.records; ++id)
      plan.feed.push_back({.key = std::to_string(id), .value = fmt::format("{{\"id\":{}}}", id)});
  } else {
    Result<std::vector<StoredRecord>> records = records_of_file(options.feed.substr(equals + 1));
    if (!records) return invalid_option("--feed " + records.error().text);
    plan.feed = std::move(records.value());
  }
  std::vector<std::string>& topics = plan.cluster.topics;
  if (none_of(topics, [&](const std::string& topic) { return topic.starts_with(plan.feed_topic + ':'); }))
    topics.push_back(plan.feed_topic + ":3:3");
  return Done{};
}

Result<std::optional<Pattern>> report_pattern(std::string_view option, const std::string& expression) {
  if (expression.empty()) return std::optional<Pattern>();
  const Result<Pattern> pattern = Pattern::parse(expression);
  if (!pattern) return invalid_option(fmt::format("{}: {}", option, pattern.error().text));
  if (pattern.value().groups() != 1)
    return invalid_option(
        fmt::format("{}: the expression needs exactly one group, around the id, as in 'saved order (\\S+)'", option));
  return std::optional(pattern.value());
}

std::vector<std::string> unless_overridden(std::vector<std::string> settings, const ToolOptions& options) {
  for (const std::string& given : options.settings) {
    const std::string key = given.substr(0, given.find('=')) + '=';
    std::erase_if(settings, [&key](const std::string& setting) { return setting.starts_with(key); });
  }
  return settings;
}

}  // namespace

std::vector<std::string> shortened_settings(const ToolOptions& options) {
  std::vector<std::string> settings{
      "broker.session.timeout.ms=1000",    "broker.heartbeat.interval.ms=200",
      "replica.fetch.backoff.ms=100",      "group.initial.rebalance.delay.ms=0",
      "group.min.session.timeout.ms=1000", "transaction.abort.timed.out.transaction.cleanup.interval.ms=1000",
      "highwater.startup.ms=200"};
  return unless_overridden(std::move(settings), options);
}

Result<std::vector<FaultScript>> chosen_faults(const ToolOptions& options) {
  std::vector<FaultScript> faults = built_in_faults();
  for (const std::string& path : options.fault_files) {
    Result<FaultScript> fault = load_fault(path);
    if (!fault) return invalid_option("--fault " + fault.error().text);
    // The baseline is the run without a fault, so nothing may take its place.
    std::erase_if(faults, [&name = fault.value().name](const FaultScript& other) {
      return other.path.empty() && other.name == name && name != kBaseline;
    });
    if (std::ranges::count(faults, fault.value().name, &FaultScript::name) > 0)
      return invalid_option(
          fmt::format("--fault {}: there is already a fault named {}. Rename the file", path, fault.value().name));
    faults.push_back(std::move(fault.value()));
  }
  for (const auto* names : {&options.only, &options.skip}) {
    for (const std::string& name : *names) {
      if (std::ranges::count(faults, name, &FaultScript::name) == 0)
        return invalid_option(fmt::format("there is no fault named '{}'. `verify --list` shows the names", name));
    }
  }
  if (is_among(options.skip, kBaseline)) return invalid_option("--skip: every fault needs the baseline");
  std::erase_if(faults, [&](const FaultScript& fault) {
    const bool wanted = options.only.empty() || is_among(options.only, fault.name);
    return fault.name != kBaseline && (!wanted || is_among(options.skip, fault.name));
  });
  return faults;
}

Result<RunPlan> plan_of(const ToolOptions& options) {
  Result<std::vector<std::string>> command = resolve_command(options.command);
  if (!command) return command.error();
  const Result<std::optional<Pattern>> confirmed = report_pattern(kConfirmedOption, options.confirmed);
  const Result<std::optional<Pattern>> processed = report_pattern(kProcessedOption, options.processed);
  if (!confirmed || !processed) return confirmed ? processed.error() : confirmed.error();
  if (processed.value() && options.feed.empty()) return invalid_option("--processed needs --feed, which supplies the records");
  if (options.feed_first && options.feed.empty()) return invalid_option("--feed-first needs --feed, which supplies the records");
  RunPlan plan{.command = std::move(command.value()),
               .patterns = {confirmed.value(), processed.value()},
               .before = options.before,
               .drive = options.drive,
               .feed_first = options.feed_first,
               .timeout = secs(options.timeout_s),
               .outage = secs(options.outage_s),
               .folder = options.folder};
  for (const Guarantee guarantee : {Guarantee::at_most_once, Guarantee::exactly_once}) {
    if (options.expect == name_of(guarantee)) plan.guarantee = guarantee;
  }
  plan.cluster.listen.port = 0;
  if (!options.preset.empty()) plan.cluster.preset = options.preset;
  std::vector<std::string>& settings = plan.cluster.settings;
  settings = shortened_settings(options);
  settings.insert(settings.end(), {"num.partitions=3", "default.replication.factor=3", "min.insync.replicas=2",
                                   "offsets.topic.num.partitions=3", "transaction.state.log.num.partitions=3"});
  settings = unless_overridden(settings, options);
  settings.insert(settings.end(), options.settings.begin(), options.settings.end());
  for (std::string topic : options.topics) {
    // The number of partitions and the replication factor are both 3 by default.
    while (std::ranges::count(topic, ':') < 2) topic += ":3";
    plan.cluster.topics.push_back(std::move(topic));
  }
  if (const Status fed = options.feed.empty() ? Status(Done{}) : add_feed(options, plan); !fed) return fed.error();
  if (const Result<scenario::Session> cluster = server::serve_session(plan.cluster); !cluster) return cluster.error();
  return plan;
}

std::string shell_line_of(const std::vector<std::string>& words) {
  std::string line;
  for (std::size_t i = 0; i < words.size(); ++i) {
    const std::string option = i > 0 && words[i - 1].starts_with('-') && !words[i - 1].contains('=') ? words[i - 1] : "";
    // A word is whole here, so all of it is hidden even if it has blanks.
    const bool is_secret = (is_secret_key(option) && !words[i].starts_with("--")) ||
                           ((option == "-u" || option == "--user") && words[i].contains(':'));
    line += (i == 0 ? "" : " ") + os::pasted_word(is_secret ? std::string(kHiddenValue) : redact_script(words[i]));
  }
  return line;
}

std::string repeat_command(const ToolOptions& options, const FaultScript& fault) {
  const ToolOptions defaults;
  std::vector<std::string> words{options.program, "verify", "--only", fault.name};
  const auto add = [&words](const char* option, const std::string& value, const std::string& standard) {
    if (value != standard) words.insert(words.end(), {option, value});
  };
  add("--fault", fault.path, "");
  add("--expect", options.expect, defaults.expect);
  for (const std::string& topic : options.topics) add("--topic", topic, "");
  add("--feed", options.feed, "");
  if (options.feed_first) words.emplace_back("--feed-first");
  add(kConfirmedOption, options.confirmed, "");
  add(kProcessedOption, options.processed, "");
  add("--before", options.before, "");
  add("--drive", options.drive, "");
  add("--preset", options.preset, "");
  for (const std::string& setting : options.settings) add("--set", setting, "");
  add("--records", std::to_string(options.records), std::to_string(defaults.records));
  add("--timeout", std::to_string(options.timeout_s), std::to_string(defaults.timeout_s));
  add("--outage", std::to_string(options.outage_s), std::to_string(defaults.outage_s));
  return shell_line_of(words) + " -- " + shell_line_of(options.command);
}

}  // namespace hw::verify
