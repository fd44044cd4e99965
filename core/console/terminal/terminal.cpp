#include "core/console/terminal/terminal.h"

#include <re2/re2.h>

#include <algorithm>

#include "core/base/search.h"
#include "core/cluster/clients/tools.h"
#include "core/console/describe/describe.h"
#include "core/console/lines/parse_line.h"
#include "core/console/paste/command_input.h"
#include "core/console/shell/shell_limits.h"
#include "core/console/shell/shell_windows.h"

namespace hw::scenario::terminal {
namespace {

/// Bash runs no part of a line that has a syntax error inside $(...).
void check_substitutions(const shell::Script& script) {
  for (const shell::Pipeline& pipeline : script) {
    for (const shell::Stage& stage : pipeline.stages) {
      check_substitutions(stage.body);
      Arguments words = stage.words;
      for (const shell::Redirection& redirection : stage.redirections) words.push_back(redirection.word);
      for (const std::string& word : words)
        for (const std::string& each : shell::substitutions_in(word)) check_substitutions(shell::parse(shell::script_of(each)));
    }
  }
}

}  // namespace

Run::Run(const std::string& line, Output output) : mode_(output), streams_(1) {
  steps_.push_back({[this, line] { begin_line(line); }});
}

void Run::begin_line(std::string line) {
  state().next_text = std::min(state().next_text, world().tool_output.next_number());
  collect(-1);
  const bool interrupts = line == "^C" || line.starts_with("^C ");
  if (interrupts) ++state().interrupts;
  interrupts_ = state().interrupts;
  if (interrupts || tools::at_prompt(world()) != nullptr) {
    state().is_prompt_missing = false;
    state().unfinished_lines.clear();
  }
  if (!state().unfinished_lines.empty()) return run_without_prompt(line.substr(line.starts_with('>') ? 1 : 0));
  if (line.starts_with('>')) {
    if (state().is_prompt_missing) return run_without_prompt(line.substr(1));
    if (!run_suggested_command(line.substr(1))) type_record(*this, line.substr(1));
    return;
  }
  if (!interrupts && tools::at_prompt(world()) != nullptr) {
    // The joiner took this command for a line of a block, but the block's first lines were records.
    const Result<std::vector<Command>> commands = parse_line(line);
    if (commands && !holds_alternative<cmd::Terminal>(commands.value().front())) return run_commands(commands.value());
  }
  state().advice.clear();
  if (opens_producer_prompt(line)) state().is_prompt_missing = true;
  if (interrupts) {
    interrupt(*this);
    line.erase(0, 3);
  }
  const std::string assigned = shell::variable_set_by(line);
  if (shell::echoes_quotes_after_set(line, state().windows_variables))
    warn(english("console.shell.echo_as_cmd"_msg, *state().windows_variables.begin()));
  then_run(shell::parse(shell::as_bash_line(line, state().variables, state().windows_variables)));
  if (assigned.empty()) return;
  then([this, assigned] {
    state().windows_variables.insert(assigned);
    // Our own `set` has a similar form.
    if (assigned.front() >= 'a') say(english("console.shell.variable_set"_msg, assigned));
  });
}

/// The joiner took this line for a record, because it could not know that the producer would be refused.
void Run::run_without_prompt(const std::string& line) {
  const bool is_first = state().unfinished_lines.empty();
  const std::string text = std::exchange(state().unfinished_lines, {}) + line + '\n';
  CommandStream stream;
  const Arguments complete = stream.feed(text);
  if (complete.empty()) {
    const Arguments open = stream.finish();
    if (open.empty()) return;
    shell::check_bytes(text.size(), shell::kPipeBytesMax, "console.limit.pipe"_msg);
    state().unfinished_lines = text;
    if (is_first) warn(awaited_input(open.front()));
    return;
  }
  if (complete.front().starts_with('#')) return;
  const Result<std::vector<Command>> commands = parse_file_line(complete.front());
  // It was a record after all.
  if (!commands || complete.front().starts_with('>')) return type_record(*this, line);
  run_commands(commands.value());
}

void Run::run_commands(const std::vector<Command>& commands) {
  const Command& command = commands.front();
  if (const auto* terminal = get_if<cmd::Terminal>(&command)) {
    begin_line(terminal->line);
  } else if (const auto* advance = get_if<cmd::Advance>(&command)) {
    then_sleep(advance->span);
  } else if (is_question(command) || cmd::sort_of(command) == cmd::Sort::act) {
    print(execute(commands));
  } else {
    throw ParseFault{english("console.tool.not_at_prompt"_msg)};
  }
}

/// Whoever follows our advice at a producer's prompt does not mean to write it to the topic.
bool Run::run_suggested_command(const std::string& line) {
  const std::string first = line.substr(0, line.find_first_of(" ="));
  if (state().advice.empty() || first.empty()) return false;
  if (!RE2::PartialMatch(state().advice, "(?:`|: |, )" + RE2::QuoteMeta(first) + R"(\b)")) return false;
  const Result<std::vector<Command>> commands = parse_line(line);
  if (commands) run_commands(commands.value());
  return commands.ok();
}

std::optional<Wait> Run::resume(const Access& access) {
  access_ = &access;
  while (!steps_.empty() && !wait_) {
    const Step step = std::move(steps_.front());
    steps_.pop_front();
    run_step(step);
    added_.clear();
  }
  return std::exchange(wait_, std::nullopt);
}

void Run::run_step(const Step& step) {
  const auto end_line = [this] {
    steps_.clear();
    for (; streams_.size() > 1; streams_.pop_back()) discard_new_files();
  };
  try {
    step.run();
    steps_.insert(steps_.begin(), std::make_move_iterator(added_.begin()), std::make_move_iterator(added_.end()));
  } catch (const shell::Refusal& refusal) {
    report(refusal.text, Exit::error);
    end_line();
  } catch (const NotSimulated& absent) {
    const auto substitution = std::find_if(streams_.rbegin(), streams_.rend(), [](const Streams& s) { return s.is_substitution; });
    if (substitution == streams_.rend()) {
      report(absent.text, absent.is_harmless ? Exit::skipped : Exit::error);
    } else {
      substitution->is_unknown = true;
      status_ = Exit::skipped;
    }
    drop_program();
  } catch (const ParseFault& fault) {
    report(fault.text, Exit::error);
    step.is_of_program ? drop_program() : end_line();
  }
}

void Run::report(const std::string& sentence, Exit status) {
  constexpr std::size_t kAdviceBytesMax = 4096;
  say(shell::without_marks(sentence));
  state().advice = sentence.substr(0, kAdviceBytesMax);
  status_ = status;
  if (status != Exit::error) return;
  has_failed_ = true;
  state().exit_status = 1;
}

void Run::warn(const std::string& sentence) {
  // A loop would repeat it.
  if (!warning_.contains(sentence)) warning_ += (warning_.empty() ? "" : "; ") + sentence;
}

void Run::drop_program() {
  while (!steps_.empty() && steps_.front().is_of_program) steps_.pop_front();
}

Answer Run::answer() const {
  Answer out{.ok = !has_failed_, .output = output_, .warning = warning_};
  drop_last_newline(out.output);
  if (has_failed_) out.error = {ErrorCode::INVALID_REQUEST, out.output};
  return out;
}

std::string Run::execute(const std::vector<Command>& commands) {
  const Answer done = access_->execute(commands);
  if (!done.ok) throw ParseFault{done.output.empty() ? done.error.text.english() : done.output};
  if (!done.warning.empty()) warn(done.warning.english());
  return done.output.empty() ? "" : done.output + '\n';
}

void Run::then_wait(Duration limit, const std::function<bool(const World&)>& is_over) {
  then([this, limit, is_over] {
    if (!is_over(world()))
      wait_.emplace([is_over, until = world().now() + limit](const World& now) { return now.now() >= until || is_over(now); });
  });
}

void Run::then_sleep(Duration span) {
  then([this, span] { wait_.emplace(world().now() + span); });
}

void Run::then_run(const shell::Script& script) {
  check_substitutions(script);
  then_run_kept(scripts_.emplace_back(script));
}

void Run::then_run_kept(const shell::Script& script) {
  const shell::Pipeline* before = nullptr;
  for (const shell::Pipeline& pipeline : script) {
    added_.push_back({[this, &pipeline, before] {
      const std::string separator = before == nullptr ? ";" : before->separator;
      const bool has_succeeded = status_ == Exit::success || status_ == Exit::skipped;
      // In `docker logs kafka | grep -q started && ...`, nothing is known about the logs.
      if (status_ == Exit::skipped && separator.size() == 2 && before->stages.size() > 1 && !is_in_unknown_substitution())
        shell::refuse(english("console.shell.unknown_result"_msg, separator));
      if (interrupts_ != state().interrupts || separator == (has_succeeded ? "||" : "&&")) return;
      if (separator == "||") has_failed_ = false;
      run_stage(pipeline, 0, std::nullopt);
    }});
    before = &pipeline;
  }
}

bool Run::is_in_unknown_substitution() const {
  return any_of(streams_, [](const Streams& each) { return each.is_unknown; });
}

void Run::push_streams(Streams streams) {
  shell::check_count(++stages_, shell::kCommandsMax, "console.limit.commands"_msg);
  shell::check_count(streams_.size(), shell::kNestingMax, "console.limit.nesting"_msg);
  streams.is_in_background = streams.is_in_background || is_in_background();
  streams.former_status = std::to_string(state().exit_status);
  streams.context = context();
  streams_.push_back(std::move(streams));
}

void Run::run_stage(const shell::Pipeline& pipeline, std::size_t index, std::optional<std::string> input) {
  const shell::Stage& stage = pipeline.stages[index];
  const bool feeds_pipe = index + 1 < pipeline.stages.size();
  const bool is_detached = pipeline.separator == "&";
  push_streams({.input = std::move(input),
                .captures = feeds_pipe,
                .is_in_background = is_detached,
                .is_subshell = is_detached || pipeline.stages.size() > 1 || stage.kind == shell::Stage::Kind::subshell});
  status_ = Exit::success;
  then([this, &stage] { start_stage(stage); });
  added_.push_back({[this, &pipeline, index, feeds_pipe, is_detached, former_status = state().exit_status] {
    // A count or an empty file would hide that there was no output to count.
    const bool has_output = status_ == Exit::success || status_ == Exit::negative;
    if (!has_output) discard_new_files();
    std::string output = std::move(streams_.back().output);
    streams_.pop_back();
    if (is_detached && has_output) status_ = Exit::success;
    state().exit_status = feeds_pipe && has_output ? former_status : status_ == Exit::negative || status_ == Exit::error ? 1 : 0;
    if (feeds_pipe && has_output) run_stage(pipeline, index + 1, std::move(output));
  }});
}

void Run::collect(std::int64_t own) {
  const api::ToolOutput& printed = world().tool_output;
  // A window can run several lines at once, and each takes the texts of its own tool.
  const std::int64_t first = mode_ == Output::streamed ? 0 : std::exchange(state().next_text, printed.next_number());
  if (!printed.texts.empty() && printed.texts.front()->number > first && printed.texts.front()->is_captured &&
      (mode_ == Output::in_answer || printed.texts.front()->tool == own)) {
    // A count of what is left would be wrong.
    if (is_redirected()) throw ParseFault{english("console.shell.output_too_long"_msg)};
    say(english("console.shell.output_cut"_msg));
  }
  for (const auto& text : printed.texts) {
    if (text->number < first || !text->is_captured) continue;
    if (text->tool == own) {
      print(text->text, text->is_error);
    } else if (mode_ == Output::in_answer && (text->is_error || !state().redirected_tools.contains(text->tool))) {
      output_ += text->text;
    }
  }
}

}  // namespace hw::scenario::terminal
