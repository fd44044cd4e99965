// Reads server.log, state-change.log and controller.log. partition_lines.h and node_lines.h know the messages.
#include <re2/re2.h>

#include <algorithm>
#include <cstdlib>
#include <map>

#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/replay/exception_line.h"
#include "core/replay/line_tracker.h"
#include "core/replay/log_export.h"
#include "core/replay/node_lines.h"
#include "core/replay/partition_lines.h"
#include "core/replay/readers.h"
#include "core/replay/text_scan.h"
#include "core/replay/wall_time.h"

namespace hw::replay {
namespace {

constexpr std::int64_t kStartupMs = 10 * kMinuteMs;
// A fetcher gives up a partition right after its error.
constexpr std::int64_t kFetcherErrorMs = 2000;
constexpr std::size_t kHeldLinesMax = 64;
// Observation::topic_id has 24 bits.
constexpr std::int32_t kTopicIdsMax = 1 << 23;

/// The node id in a tag such as "Partition orders-0 broker=1" or "QuorumController id=100", or -1.
std::int32_t node_in_tag(std::string_view component, std::string_view tag) {
  if (component.ends_with("Log")) return -1;
  for (const std::string_view marker : {" id=", " broker=", " replicaId=", " nodeId=", " brokerId=", "Kafka Server "})
    if (const std::optional<std::int32_t> node = int_after(tag, marker)) return std::max(*node, -1);
  const bool has_bare_id = component == "Controller" || component == "GroupCoordinator";
  return has_bare_id ? std::max(int_after(tag, " ").value_or(-1), -1) : -1;
}

LogKind log_kind_of(const PlacedLine& line) {
  if (line.component == "Broker") return LogKind::state_change_log;
  // The controller's connections log to server.log.
  const bool of_controller = line.component == "Controller" && !line.tag.contains("targetBrokerId");
  if (of_controller || line.component == "QuorumController") return LogKind::active_controller;
  const bool is_other_log =
      line.logger.contains("controller.") || line.logger.starts_with("state.change") || line.logger.contains("LogCleaner");
  return is_other_log ? LogKind::any_level : LogKind::server_log;
}

class BrokerLogReader {
 public:
  BrokerLogReader(InputStream& in, std::int32_t file, Collected& collected)
      : in_(in), file_(file), collected_(collected), tracker_(file, collected) {}

  bool read() {
    LogExport lines(in_, [this](std::int64_t number, TextId problem) { report_bad_line(number, problem); });
    // In Kafka's default layout, each line ends with the logger's name in parentheses.
    bool lines_end_with_logger = false;
    bool is_cut = false;
    while (const std::optional<ExportedLine> text = lines.next()) {
      may_be_cut_ = in_.line_is_unterminated() && !text->was_wrapped;
      is_cut = may_be_cut_ && lines_end_with_logger && !trim(text->text).empty() && !trim(text->text).ends_with(')');
      if (const std::optional<LogLine> line = read_log_line(text->text)) {
        lines_end_with_logger = text->text.ends_with(')');
        read_timed(*line, *text);
        if (line->is_warning) count_jvm_error(text->text, text->number);
      } else {
        is_cut = is_cut && !text->text.contains("Exception") && !trim(text->text).starts_with("at ");
        read_untimed(*text);
        count_jvm_error(text->text, text->number);
      }
    }
    for (Log& log : logs_) release_held(log, log.previous);
    tracker_.finish();
    report_jvm_errors();
    if (is_cut && in_.failure().empty()) report_bad_line(in_.line_number());
    if (unread_lines_ > understood_lines_) collected_.add_problem(file_, "replay.input.unknown_layout"_msg, first_unread_line_);
    return collected_.file(file_).has_log_lines || collected_.file(file_).problems > 0;
  }

 private:
  /// What is left of a line with a time, for the lines without one that belong to it.
  struct Header {
    enum class Kind : std::uint8_t { other, settings, append_error, fatal_error, fetcher_error, other_failure };
    UnixMs ms = -1;
    Writer writer = -1;
    Kind kind = Kind::other;
    /// The quotes of the line's failures, as indexes into Incident::quotes. The end is exclusive.
    std::int32_t first_quote = 0;
    std::int32_t quotes_end = 0;

    bool is_failure() const { return kind >= Kind::fatal_error; }
  };
  struct HeldLine {
    std::string text;
    std::int64_t number = 0;
    /// That of an ExceptionLine, or -1 for other lines.
    int rank = -1;
  };
  struct FetcherError {
    UnixMs ms = -1;
    std::string message;
    std::string cause;
  };
  struct JvmError {
    std::int64_t first_line = 0;
    std::int64_t lines = 0;
  };
  struct Log {
    Header previous;
    UnixMs start_ms = -1;
    bool is_newest_first = false;
    FetcherError fetcher_error;
    /// Settings and exceptions wait for the next line with a time, which is theirs if the log is in reverse.
    std::vector<HeldLine> held;
  };

  void report_bad_line(std::int64_t number, TextId problem = "replay.input.bad_line"_msg) {
    if (std::exchange(bad_line_, number) != number) collected_.add_problem(file_, problem, number);
  }

  void count_unread(std::int64_t number) {
    if (unread_lines_++ == 0) first_unread_line_ = number;
  }

  /// A JVM can survive such an error or die without another line, so it says nothing about the broker's state.
  void count_jvm_error(std::string_view text, std::int64_t number) {
    static const RE2 kError(R"(java\.lang\.(?:OutOfMemory|StackOverflow|Internal)Error\b)", RE2::Latin1);
    re2::StringPiece name;
    if (!text.contains("java.lang.") || !kError.Match({text.data(), text.size()}, 0, text.size(), RE2::UNANCHORED, &name, 1))
      return;
    JvmError& error = jvm_errors_.try_emplace(std::string(name), JvmError{number}).first->second;
    ++error.lines;
  }

  void report_jvm_errors() {
    if (!collected_.file(file_).has_log_lines) return;
    for (const auto& [name, error] : jvm_errors_) {
      ++collected_.file(file_).facts;
      const Text text = Text::of("replay.input.jvm_error"_msg, collected_.file_name(file_), error.first_line, name, error.lines);
      collected_.incident.notes.push_back({.text = text, .is_failure = true});
    }
  }

  Log& select(std::string_view stream, std::string_view container) {
    const std::size_t number = tracker_.select(stream.empty() ? container : stream);
    if (number >= logs_.size()) logs_.resize(number + 1);
    return logs_[number];
  }

  void read_timed(const LogLine& read, const ExportedLine& text) {
    collected_.file(file_).has_log_lines = true;
    // In the quick start, ZooKeeper writes into the broker's server.log.
    if (read.logger.starts_with("org.apache.zookeeper.") && !read.logger.contains("Client")) return;
    if (read.text.starts_with("preRegister called.")) return;
    PlacedLine line{read, leading_name(read.tag), file_, text.number};
    if (line.tag.empty() && has_kafka_tag(line.text)) return count_unread(text.number);
    Log& log = select(text.stream, line.container);
    const std::optional<LogMark::Kind> start = start_in(line);
    const std::int32_t node = line.tag.empty() ? -1 : node_in_tag(line.component, line.tag);
    understood_lines_ += node >= 0 ? 1 : 0;
    if (line.component == "Controller" && line.tag.contains(" epoch=")) collected_.file(file_).has_zookeeper = true;
    const bool is_starting = std::abs(line.ms - log.start_ms) < kStartupMs;
    const bool starts_process = start && (node >= 0 || *start == LogMark::Kind::process_start || !is_starting);
    line.writer = tracker_.take({line.ms, line.number, node, log_kind_of(line), line.is_warning, starts_process});
    if (starts_process && (!is_starting || *start == LogMark::Kind::process_start)) log.start_ms = line.ms;
    line.start_ms = is_starting ? std::min(log.start_ms, line.ms) : line.ms;

    read_message(line, log);
  }

  static Header::Kind kind_of(const PlacedLine& line) {
    if (line.message.starts_with("KafkaConfig values:")) return Header::Kind::settings;
    if (line.message.starts_with("Error processing append operation")) return Header::Kind::append_error;
    if (line.is_warning && fatal_error_in(line)) return Header::Kind::fatal_error;
    const bool is_error = line.message.starts_with("Unexpected error ") || line.message.starts_with("Error while processing data ");
    if (is_error && line.component == "ReplicaFetcher") return Header::Kind::fetcher_error;
    const bool is_halt = line.is_warning && line.message.starts_with("Shutdown broker because ");
    return is_halt || is_log_dir_error(line) ? Header::Kind::other_failure : Header::Kind::other;
  }

  std::int32_t quote_count() const { return static_cast<std::int32_t>(collected_.incident.quotes.size()); }

  void read_message(const PlacedLine& line, Log& log) {
    Header header{line.ms, line.writer, kind_of(line)};
    if (log.previous.ms >= 0 && log.previous.ms != line.ms) log.is_newest_first = line.ms < log.previous.ms;
    // If each line is reversed, a stack trace ends just before its message, whose quote does not exist yet.
    std::vector<HeldLine> own_exceptions;
    if (header.is_failure() && !log.held.empty() && log.is_newest_first && !log.previous.is_failure() &&
        log.held.back().number + 1 == line.number && log.held.back().rank >= 0)
      own_exceptions = std::exchange(log.held, {});
    if (!log.held.empty()) release_held(log, header);
    // Some patterns put the exception on the line of its message.
    if (header.kind == Header::Kind::append_error) add_rejection(line.message, line.number, header);

    header.first_quote = quote_count();
    std::vector<PartitionLine>& found = scratch_;
    found.clear();
    read_partition_lines(line.component, line, collected_.incident.lists, found);
    for (PartitionLine& each : found) add(each, line);
    if (found.empty() || line.component == "ReplicaManager") read_node_line(line, collected_);
    header.quotes_end = quote_count();

    if (!found.empty() && found.front().observation.kind == Observation::Kind::replica_offline)
      header.kind = Header::Kind::other_failure;
    if (!found.empty() && found.front().observation.kind == Observation::Kind::fetcher_failed)
      add_fetcher_cause(log.fetcher_error, found.front().partition, header);
    if (header.is_failure()) add_own_cause(line, log, header);
    add_exceptions(own_exceptions, log, header);
    log.previous = header;
  }

  void set_cause(const std::string& cause, const Header& header) {
    for (std::int32_t quote = header.first_quote; quote < header.quotes_end; ++quote) {
      collected_.incident.causes[quote] = cause;
      collected_.incident.quoted_bytes += cause.size();
    }
  }

  void add_fetcher_cause(const FetcherError& error, std::string_view partition, const Header& header) {
    if (std::abs(header.ms - error.ms) < kFetcherErrorMs && error.message.contains(" " + std::string(partition) + " "))
      set_cause(error.cause, header);
  }

  /// The message of a failure stands for its cause until an exception follows.
  void add_own_cause(const PlacedLine& line, Log& log, const Header& header) {
    const std::optional<ExceptionLine> exception = find_exception(line.message);
    const bool is_cause = is_log_dir_error(line) || header.kind == Header::Kind::fetcher_error;
    const std::string_view text = exception  ? exception->text
                                  : is_cause ? line.message
                                             : text_after(line.message, "Encountered fatal fault: ");
    if (header.kind == Header::Kind::fatal_error) add_exit_cause(line.message, line.number, header);
    if (header.kind == Header::Kind::fetcher_error)
      log.fetcher_error = {line.ms, std::string(line.message) + " ", quotable_cause(text)};
    if (!text.empty()) set_cause(quotable_cause(text), header);
  }

  void add_exceptions(const std::vector<HeldLine>& lines, Log& log, const Header& header) {
    if (!header.is_failure()) return;
    const HeldLine* best = nullptr;
    for (const HeldLine& line : lines) {
      if (line.rank < 0) continue;
      if (header.kind == Header::Kind::fatal_error) add_exit_cause(line.text, line.number, header);
      if (best == nullptr || line.rank >= best->rank) best = &line;
    }
    if (best == nullptr) return;
    const std::string cause = quotable_cause(best->text);
    if (header.kind == Header::Kind::fetcher_error) log.fetcher_error.cause = cause;
    set_cause(cause, header);
  }

  void read_untimed(const ExportedLine& line) {
    const std::string_view text = line.text;
    if (has_kafka_tag(text)) return count_unread(line.number);
    std::size_t begin = std::min(text.find("The size of the current ISR "), text.find("Number of insync replicas for partition "));
    if (const std::optional<ExceptionLine> exception = begin == std::string_view::npos ? find_exception(text) : std::nullopt)
      return hold(line, exception->prefix.size(), {std::string(exception->text), line.number, exception->rank});
    std::size_t prefix_end = std::min(begin, text.find("org.apache.kafka."));
    if (const std::size_t equals = text.find(" = "); begin == std::string_view::npos && equals != std::string_view::npos) {
      prefix_end = begin = text.substr(0, equals).find_last_of(" \t") + 1;
      const std::string_view name = text.substr(begin, equals - begin);
      if (!setting_named(name) && name != "broker.id" && name != "node.id" && !name.starts_with("zookeeper.")) return;
      if (name.starts_with("zookeeper.") && name != "zookeeper.connect" && name != "zookeeper.session.timeout.ms") return;
    }
    if (begin != std::string_view::npos) hold(line, prefix_end, {std::string(text.substr(begin)), line.number});
  }

  void hold(const ExportedLine& line, std::size_t prefix_end, HeldLine held) {
    Log& log = select(line.stream, container_of(line.text.substr(0, prefix_end)));
    if (log.held.size() < kHeldLinesMax) log.held.push_back(std::move(held));
  }

  void add_exit_cause(std::string_view text, std::int64_t number, const Header& header) {
    if (const ExitCause cause = exit_cause_in(text); cause != ExitCause::unknown)
      collected_.marks.push_back({.ms = header.ms,
                                  .source = {file_, -1, number},
                                  .writer = header.writer,
                                  .kind = LogMark::Kind::exception,
                                  .cause = cause});
  }

  void release_held(Log& log, const Header& next) {
    const auto header_of = [&](Header::Kind kind) { return log.previous.kind == kind || next.kind != kind ? log.previous : next; };
    add_exceptions(log.held, log, log.previous);
    std::vector<HeldLine> settings;
    for (HeldLine& line : log.held) {
      if (line.rank >= 0) continue;
      const Header header = header_of(Header::Kind::append_error);
      if (line.text.contains(" = "))
        settings.push_back(std::move(line));
      else if (header.ms >= 0)
        add_rejection(line.text, line.number, header);
      else
        collected_.add_problem(file_, "replay.input.exception_without_time"_msg, line.number);
    }
    log.held.clear();
    if (const Header header = header_of(Header::Kind::settings); header.ms >= 0) add_settings(settings, header);
  }

  void add_settings(const std::vector<HeldLine>& lines, Header header) {
    bool uses_zookeeper = false;
    for (const HeldLine& line : lines) {
      // The list names its node, which helps where several nodes share a log.
      const std::int32_t node = std::max(int_after(line.text, "broker.id = "), int_after(line.text, "node.id = ")).value_or(-1);
      if (node >= 0) header.writer = node;
      uses_zookeeper = uses_zookeeper || (line.text.starts_with("zookeeper.connect") && !trim(line.text).ends_with("null"));
    }
    for (const HeldLine& line : lines) {
      std::optional<Setting> setting = setting_named(leading_name(line.text));
      if (uses_zookeeper && setting == Setting::session_timeout_ms) continue;
      if (uses_zookeeper && line.text.starts_with("zookeeper.session")) setting = Setting::session_timeout_ms;
      if (!setting) continue;
      const SettingChange change{header.ms, *setting, setting_value(text_after(line.text, " = "))};
      collected_.setting_observations.push_back({change, {file_, -1, line.number}, header.writer, SettingObservation::Scope::node});
    }
  }

  void add_rejection(std::string_view text, std::int64_t number, const Header& header) {
    std::optional<PartitionLine> found = read_rejection(text, collected_.incident.lists);
    if (!found) return;
    PlacedLine line{{.ms = header.ms, .text = text}, {}, file_, number, header.writer};
    may_be_cut_ = false;
    add(*found, line);
  }

  /// A producer that retries causes a rejection every few milliseconds. Only the first and the last of a series are kept.
  static bool extends_series(std::deque<Observation>& lines, const Observation& seen) {
    if (seen.kind != Observation::Kind::rejected_write || lines.size() < 2) return false;
    const auto is_like = [&seen](const Observation& line) {
      return line.kind == seen.kind && line.writer == seen.writer && line.state.isr == seen.state.isr &&
             std::abs(seen.state.ms - line.state.ms) < kMinuteMs / 2;
    };
    if (!is_like(lines.back()) || !is_like(lines[lines.size() - 2])) return false;
    lines.back().state.ms = seen.state.ms;
    return true;
  }

  void add(PartitionLine& found, const PlacedLine& line) {
    if (found.partition.starts_with("__cluster_metadata")) return;
    const std::size_t dash = found.partition.rfind('-');
    const std::string_view number = dash == std::string_view::npos ? "" : found.partition.substr(dash + 1);
    const bool is_named = dash != 0 && !number.empty() && all_of(number, is_digit) && leading_int(number);
    // An incomplete last line can end in the middle of a number.
    const bool is_cut = may_be_cut_ && is_digit(line.text.back());
    if (!found.is_whole || !is_named || is_cut || collected_.partition_names.size() >= kPartitionsMax)
      return report_bad_line(line.number);

    Observation& seen = found.observation;
    seen.state.ms = line.ms;
    seen.writer = line.writer;
    const auto key = static_cast<std::size_t>(collected_.partition_names.add(found.partition));
    if (key == collected_.observations.size()) collected_.observations.emplace_back();
    if (extends_series(collected_.observations[key], seen)) return;
    const bool is_rare = seen.kind >= Observation::Kind::recovering && seen.kind != Observation::Kind::fetcher_truncation;
    seen.state.source = line.quote(collected_, seen.state.unclean || seen.state.leader == kNoLeader || is_rare);
    if (!found.topic_id.empty()) {
      const std::int32_t id = collected_.names.add(found.topic_id);
      collected_.file(file_).topic_ids.emplace(collected_.names.add(found.partition.substr(0, dash)), id);
      if (id < kTopicIdsMax) seen.topic_id = id & (kTopicIdsMax - 1);
    }
    collected_.observations[key].push_back(seen);
  }

  InputStream& in_;
  std::int32_t file_;
  Collected& collected_;
  LineTracker tracker_;
  /// In the order of the tracker's logs.
  std::vector<Log> logs_;
  std::vector<PartitionLine> scratch_;
  std::int64_t bad_line_ = 0;
  /// By the name of their class.
  std::map<std::string, JvmError> jvm_errors_;

  bool may_be_cut_ = false;
  /// Lines with one of Kafka's tags, by whether their layout was read.
  std::int64_t understood_lines_ = 0;
  std::int64_t unread_lines_ = 0;
  std::int64_t first_unread_line_ = 0;
};

}  // namespace

bool read_broker_log(InputStream& in, std::int32_t file, Collected& collected) {
  return BrokerLogReader(in, file, collected).read();
}

}  // namespace hw::replay
