#include "core/scenario/play/play.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <ostream>

#include <fmt/format.h>

#include "core/base/search.h"
#include "core/tool_text/found_text.h"
#include "core/scenario/play/link.h"
#include "core/base/check.h"
#include "core/base/json.h"
#include "core/base/printable.h"
#include "core/base/secret_lines.h"
#include "core/scenario/play/expected_output.h"
#include "core/language/command_text.h"
#include "core/language/reader.h"

namespace hw::scenario {
namespace {

enum ExitCode { kAsExpected = 0, kDiffers = 1, kFaulty = 2 };

std::vector<std::string> split_lines(std::string_view text) { return text.empty() ? std::vector<std::string>() : split_list(text, '\n'); }

std::string without_blanks(std::string_view line) {
  std::string out;
  for (const char c : line)
    if (c != ' ' && c != '\t' && c != '\r') out += c;
  return out;
}

/// Blanks that an eye would miss become marks.
std::string with_marks(std::string_view line) {
  const std::size_t last = line.find_last_not_of(" \t\r");
  std::string out;
  for (std::size_t i = 0; i < line.size(); ++i) {
    if (line[i] == '\t') out += "\u2192";
    else if (line[i] == '\r') out += "\u240d";
    else if (line[i] == ' ' && (last == std::string_view::npos || i > last)) out += "\u00b7";
    else out += line[i];
  }
  return out;
}

/// Lengths of longest common subsequences of the lines' tails. Only for the part that differs, which is short.
std::vector<std::vector<std::uint32_t>> common_lengths(const std::vector<std::string>& a,
                                                       const std::vector<std::string>& b) {
  std::vector<std::vector<std::uint32_t>> n(a.size() + 1, std::vector<std::uint32_t>(b.size() + 1));
  for (std::size_t i = a.size(); i-- > 0;)
    for (std::size_t j = b.size(); j-- > 0;) n[i][j] = a[i] == b[j] ? n[i + 1][j + 1] + 1 : std::max(n[i + 1][j], n[i][j + 1]);
  return n;
}

nlohmann::json error_json(const Answer& answer) {
  if (answer.ok) return nullptr;
  return {{"code", static_cast<int>(answer.error.code)}, {"name", std::string(error_name(answer.error.code))},
          {"text", answer.error.text.english()}};
}

/// Without sockets: virtual time runs as fast as it can, and the invariants are checked after every event.
class SessionExecutor final : public Executor {
 public:
  explicit SessionExecutor(const PlayOptions& options) {
    session_.check_after_every_event(true);
    session_.while_waiting(options.require_memory);
  }
  Answer execute(const ScenarioStep& step) override {
    if (!step.commands.empty() && holds_alternative<cmd::CreateCluster>(step.commands.front())) finish();
    return session_.execute(step.commands);
  }
  bool has_cluster() const override { return session_.has_cluster(); }
  Time now() const override { return session_.has_cluster() ? session_.cluster().now() : Time{}; }
  void finish() override {
    const std::optional<std::string> found = session_.has_cluster() ? session_.cluster().find_violation() : std::nullopt;
    HW_CHECK(!found, *found);
  }

 private:
  Session session_;
};

std::unique_ptr<Executor> executor_for(const Scenario& scenario, const PlayOptions& options) {
  const bool listens = any_of(all_commands(scenario), [](const Command& command) { return holds_alternative<cmd::Listen>(command); });
  if ((options.always_live || listens) && options.live) return options.live();
  return std::make_unique<SessionExecutor>(options);
}

/// An error may quote a value of the line, and the output of `play` often ends up in a CI log.
void hide_secrets(Answer& answer, std::string_view secret) {
  if (secret.empty()) return;
  answer.output = redact_echoes(answer.output, secret);
  answer.error.text = redact_echoes(answer.error.text.english(), secret);
}

/// Plays one file.
class Player {
 public:
  Player(Scenario scenario, const PlayOptions& options, std::ostream& out, std::ostream& err)
      : scenario_(std::move(scenario)), options_(options), out_(out), err_(err), executor_(executor_for(scenario_, options)) {}

  int run() {
    for_each_cluster(scenario_, [&](cmd::CreateCluster& cluster) { cluster.seed = options_.seed.value_or(cluster.seed); });
    for (const std::size_t line : scenario_.commented_commands)
      err_ << fmt::format("{}:{}: warning: {}\n", printable(scenario_.name), line, english("console.shell.comment"_msg));
    for (ScenarioStep& step : scenario_.steps) {
      Answer answer = executor_->execute(step);
      outputs_.push_back(answer.output);
      const bool matches = !step.expected || options_.record || output_matches(*step.expected, answer.output);
      if (!answer.ok) hide_secrets(answer, secret_tail(step.text));
      // Without a cluster nothing after this means anything.
      if (!answer.ok && !step.expected &&
          (!executor_->has_cluster() || holds_alternative<cmd::CreateCluster>(step.commands.front()))) {
        complain(fmt::format("{}:{}: {}\n", scenario_.name, step.line, answer.error.text));
        return kFaulty;
      }
      if (options_.json) print_json(step, answer, matches);
      else if (!step.expected && !answer.output.empty()) out_ << printable_lines(answer.output) << '\n';
      if (!answer.warning.empty()) err_ << fmt::format("{}:{}: warning: {}\n", printable(scenario_.name), step.line, answer.warning.english());
      if (!answer.ok && !step.expected) refuse(step, answer);
      out_.flush();  // whoever waits for the ports of a `listen` reads them from a pipe
      if (!matches) {
        code_ = std::max<int>(code_, kDiffers);
        complain(fmt::format("{}:{}: the output of `{}` is not as expected (- expected, + actual):\n{}", scenario_.name, step.line,
                            redact_line(step.text),
                            diff_lines(comparable_output(*step.expected), comparable_output(printable_lines(answer.output)))));
      }
    }
    executor_->finish();
    if (options_.record) return record();
    if (code_ == kAsExpected && scenario_.lesson && options_.check_exercises && !options_.always_live) {
      for (const std::string& fault : options_.check_exercises(scenario_)) complain(fault + '\n');
      return complaints_.empty() ? kAsExpected : kDiffers;
    }
    return code_;
  }

  bool output_differs() const { return code_ == kDiffers; }
  /// All that was said on `err`.
  const std::string& complaints() const { return complaints_; }

 private:
  void complain(const std::string& text) {
    err_ << printable_lines(text);
    complaints_ += text;
  }

  /// The file goes on, as a person at the console would.
  void refuse(const ScenarioStep& step, const Answer& answer) {
    code_ = kFaulty;
    complain(fmt::format("{}:{}: `{}` was rejected{}\n", scenario_.name, step.line, redact_line(step.text),
                        answer.output.empty() || options_.json ? ": " + answer.error.text : ""));
  }

  void print_json(const ScenarioStep& step, const Answer& answer, bool matches) {
    nlohmann::ordered_json object;
    object["file"] = scenario_.name;
    object["line"] = step.line;
    object["command"] = redact_line(step.text);
    object["ok"] = answer.ok;
    object["output"] = answer.output;
    object["error"] = error_json(answer);
    object["time_us"] = executor_->now().us;
    api::add_found_records(object, answer.found);
    if (step.expected) object["as_expected"] = matches;
    out_ << json_text(object) << '\n';
  }

  int record() {
    // The output after a rejected command is not what the file's author meant.
    if (code_ == kFaulty) {
      complain(english("console.play.error.rejected"_msg, scenario_.name) + '\n');
      return kFaulty;
    }
    const Status written = record_outputs(scenario_, outputs_);
    if (!written) complain(written.error().text + "\n");
    return written ? kAsExpected : kFaulty;
  }

  Scenario scenario_;
  const PlayOptions& options_;
  std::ostream& out_;
  std::ostream& err_;
  std::unique_ptr<Executor> executor_;
  std::vector<std::string> outputs_;
  std::string complaints_;
  int code_ = kAsExpected;
};

}  // namespace

std::string diff_lines(std::string_view expected, std::string_view given) {
  std::vector<std::string> a = split_lines(expected), b = split_lines(given);
  std::size_t head = 0;
  while (head < a.size() && head < b.size() && a[head] == b[head]) ++head;
  std::size_t tail = 0;
  while (tail < a.size() - head && tail < b.size() - head && a[a.size() - 1 - tail] == b[b.size() - 1 - tail]) ++tail;
  std::string out;
  for (std::size_t i = 0; i < head; ++i) out += fmt::format("  {}\n", a[i]);
  const std::vector<std::string> end(a.end() - static_cast<std::ptrdiff_t>(tail), a.end());
  a = {a.begin() + static_cast<std::ptrdiff_t>(head), a.end() - static_cast<std::ptrdiff_t>(tail)};
  b = {b.begin() + static_cast<std::ptrdiff_t>(head), b.end() - static_cast<std::ptrdiff_t>(tail)};
  const bool blanks_only = without_blanks(expected) == without_blanks(given);
  const auto shown = [&](std::string_view line) { return blanks_only ? with_marks(line) : std::string(line); };
  // Two long texts that have little in common are shown one after the other.
  const bool long_texts = a.size() * b.size() > 4000000;
  const auto lengths = long_texts ? std::vector<std::vector<std::uint32_t>>() : common_lengths(a, b);
  std::size_t i = 0, j = 0;
  while (i < a.size() || j < b.size()) {
    if (!long_texts && i < a.size() && j < b.size() && a[i] == b[j]) {
      out += fmt::format("  {}\n", a[i]);
      ++i, ++j;
    } else if (i < a.size() && (j >= b.size() || long_texts || lengths[i + 1][j] >= lengths[i][j + 1])) {
      out += fmt::format("- {}\n", shown(a[i++]));
    } else {
      out += fmt::format("+ {}\n", shown(b[j++]));
    }
  }
  for (const std::string_view line : end) out += fmt::format("  {}\n", line);
  return out;
}

int play(const std::vector<std::string>& paths, const PlayOptions& options, std::ostream& out, std::ostream& err) {
  int worst = kAsExpected;
  for (const std::string& path : paths) {
    Result<Scenario> scenario = load_scenario(path);
    if (options.record && api::is_link(path)) scenario = Error{ErrorCode::INVALID_REQUEST, "--record needs a file and cannot write to a link"};
    if (scenario.ok() && scenario.value().steps.empty())
      scenario = Error{ErrorCode::INVALID_REQUEST, english("console.play.error.no_commands"_msg, scenario.value().name)};
    int code = kFaulty;
    std::string why;
    if (scenario.ok()) {
      Player player(std::move(scenario.value()), options, out, err);
      code = player.run();
      why = player.complaints();
      if (player.output_differs() && !api::is_link(path)) err << printable_lines(english("console.play.differs"_msg, path)) << '\n';
    } else {
      why = scenario.error().text;
      err << printable_lines(why) << '\n';
    }
    if (options.verdicts != nullptr) options.verdicts->push_back({path, static_cast<Verdict::Kind>(code), why});
    worst = std::max(worst, code);
  }
  return worst;
}

std::vector<Command> all_commands(const Scenario& scenario) {
  std::vector<Command> out;
  for (const ScenarioStep& step : scenario.steps) out.insert(out.end(), step.commands.begin(), step.commands.end());
  return out;
}

void for_each_cluster(Scenario& scenario, const std::function<void(cmd::CreateCluster&)>& change) {
  for (ScenarioStep& step : scenario.steps)
    for (Command& command : step.commands)
      if (auto* cluster = get_if<cmd::CreateCluster>(&command)) change(*cluster);
}

/// How long a command waits is known only afterwards. If it ends after `until`, this repeats what it did up to then.
static Answer execute_until(Session& session, const Command& command, Time until) {
  if (!is_time(command) && !holds_alternative<cmd::Produce>(command) && !holds_alternative<cmd::Terminal>(command)) return session.execute(command);
  Session before = session;
  Answer answer = session.execute(command);
  if (session.cluster().now() <= until) return answer;
  const std::vector<history::Entry> journal = session.take_journal();
  session = std::move(before);
  for (std::size_t i = Session(session).take_journal().size(); i < journal.size() && journal[i].before.at < until; ++i) {
    session.cluster().advance_to(journal[i].before.at);
    session.begin(get<Command>(journal[i].input), nullptr);
  }
  session.cluster().advance_to(until);
  return {};
}

Result<Session> run_scenario(const Scenario& scenario, std::optional<Time> until, Texts* refused) {
  Session session;
  for (const ScenarioStep& step : scenario.steps) {
    for (const Command& given : step.commands) {
      Command command = given;
      if (until && session.has_cluster()) {
        const Time now = session.cluster().now();
        if (now >= *until) return session;
        if (auto* advance = get_if<cmd::Advance>(&command)) advance->span = std::min(advance->span, *until - now);
      }
      Answer answer = until && session.has_cluster() ? execute_until(session, command, *until) : session.execute(command);
      if (!answer.ok) hide_secrets(answer, secret_tail(step.text));
      if (answer.ok || (step.expected && session.has_cluster())) continue;
      Error error{answer.error.code, fmt::format("{}:{}: {}", scenario.name, step.line, answer.error.text)};
      if (refused == nullptr || !session.has_cluster() || !holds_alternative<cmd::Terminal>(command)) return error;
      refused->push_back(std::move(error.text));
    }
  }
  if (!session.has_cluster())
    return Error{ErrorCode::INVALID_REQUEST, fmt::format("{}: the scenario does not create a cluster", scenario.name)};
  if (until && session.cluster().now() < *until) session.cluster().advance_to(*until);
  return session;
}

}  // namespace hw::scenario
