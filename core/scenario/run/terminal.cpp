#include "core/scenario/run/terminal.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <re2/re2.h>

#include <algorithm>

#include "core/base/command_input.h"
#include "core/scenario/describe/describe.h"

namespace hw::scenario::terminal {
namespace {

constexpr std::int64_t kStagesMax = 30'000;
constexpr std::size_t kNestingMax = 16;
constexpr std::size_t kTextMax = 32U << 20U;

/// Tutorials change folders and copy files into containers, so only the name counts.
std::string file_name(const std::string& path) { return path.substr(path.find_last_of("/\\") + 1); }

}  // namespace

Run::Run(const std::string& line, Output output) : mode_(output), streams_(1) {
  steps_.push_back({[this, line] {
    state().next_text = std::min(state().next_text, world().tool_output.next_number());
    collect(-1);
    if (line == "^C") ++state().interrupts;
    interrupts_ = state().interrupts;
    if (line == "^C") return interrupt(*this);
    if (line.starts_with('>')) return type_record(*this, line.substr(1));
    then_run(shell::parse(line));
  }});
}

std::optional<Wait> Run::resume(const Access& access) {
  access_ = &access;
  while (!steps_.empty() && !wait_) {
    const Step step = std::move(steps_.front());
    steps_.pop_front();
    try {
      step.run();
      steps_.insert(steps_.begin(), added_.begin(), added_.end());
    } catch (const ParseFault& fault) {
      say(fault.text);
      status_ = Exit::error;
      has_failed_ = true;
      while (!steps_.empty() && (steps_.front().is_of_program || !step.is_of_program)) steps_.pop_front();
    }
    added_.clear();
  }
  return std::exchange(wait_, std::nullopt);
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
  std::string before;
  for (const shell::Pipeline& pipeline : scripts_.emplace_back(script)) {
    added_.push_back({[this, &pipeline, before] {
      if (interrupts_ != state().interrupts || before == (status_ == Exit::success ? "||" : "&&")) return;
      if (before == "||") has_failed_ = false;
      run_stage(pipeline, 0, std::nullopt);
    }});
    before = pipeline.separator;
  }
}

void Run::run_stage(const shell::Pipeline& pipeline, std::size_t index, std::optional<std::string> input) {
  if (++stages_ > kStagesMax || streams_.size() > kNestingMax || output_.size() > kTextMax)
    throw ParseFault{english("console.shell.too_much"_msg)};
  const shell::Stage& stage = pipeline.stages[index];
  const auto has = [&stage](const char* sign) { return stage.redirections.contains(sign); };
  const bool is_piped = index + 1 < pipeline.stages.size();
  streams_.push_back({std::move(input),
                      {},
                      is_piped || has(">") || has(">>"),
                      has("2>"),
                      has("2>&"),
                      is_in_background() || pipeline.separator == "&",
                      context()});
  status_ = Exit::success;
  then([this, &stage] { start_program(stage); });
  added_.push_back({[this, &pipeline, &stage, index, is_piped, has] {
    std::string output = std::move(streams_.back().output);
    streams_.pop_back();
    // A count or an empty file would hide the error.
    if (status_ == Exit::error) return;
    for (const std::string sign : {">", ">>"}) {
      if (!has(sign.c_str())) continue;
      std::string& content = state().files[file_name(expanded(stage.redirections.at(sign)))];
      if (sign == ">") content.clear();
      if (content.size() > kTextMax) throw ParseFault{english("console.shell.too_much"_msg)};
      content += std::exchange(output, {});
    }
    if (is_piped) run_stage(pipeline, index + 1, std::move(output));
  }});
}

std::string Run::expanded(const std::string& word) const {
  std::string unknown;
  return fmt::format("{}", fmt::join(shell::expand(word, state().variables, unknown), " "));
}

void Run::start_program(const shell::Stage& stage) {
  if (stage.redirections.contains("<")) streams_.back().input = file(expanded(stage.redirections.at("<")));
  if (stage.redirections.contains("<<<")) streams_.back().input = expanded(stage.redirections.at("<<<")) + '\n';
  Arguments words;
  std::string unknown;
  for (const std::string& word : stage.words) {
    static const RE2 kPlaceholder(R"(<[\w-]+>)");
    if (stage.words.front() != "kill" && RE2::FullMatch(word, kPlaceholder))
      throw ParseFault{english("console.shell.placeholder"_msg, word)};
    for (std::string& each : shell::expand(word, state().variables, unknown)) words.push_back(std::move(each));
    if (std::ssize(words) > kStagesMax) throw ParseFault{english("console.shell.too_much"_msg)};
  }
  // A tool ignores its address, and any other value that has a "$" gets its own error.
  const std::string& first = stage.words.front();
  if (!unknown.empty() && warning_.empty() &&
      (first == "echo" || first == "printf" || first == "for" || has_substring(unknown, "`") || has_substring(unknown, "$(")))
    warn(english("console.shell.not_expanded"_msg, unknown));
  if (first != "for") return run_program(*this, std::move(words));
  for (std::size_t i = 3; i < words.size(); ++i) {
    then([this, &stage, value = words[i]] {
      if (status_ == Exit::error) return;
      state().variables[stage.words[1]] = value;
      then_run(stage.loop_body);
    });
  }
}

std::optional<std::string> Run::take_input() {
  for (std::size_t i = streams_.size(); i-- > 0;)
    if (streams_[i].input) return std::exchange(streams_[i].input, "");
  return std::nullopt;
}

const std::string& Run::file(const std::string& path) const {
  const auto found = state().files.find(file_name(path));
  if (found == state().files.end()) throw ParseFault{english("console.shell.no_file"_msg, path)};
  return found->second;
}

void Run::print(const std::string& text, bool is_error) {
  for (std::size_t i = streams_.size(); i-- > 0;) {
    Streams& streams = streams_[i];
    if (is_error && streams.hides_errors) return;
    is_error = is_error && !streams.merges_errors;
    if (is_error || !streams.captures) continue;
    streams.output += text;
    if (streams.output.size() > kTextMax) throw ParseFault{english("console.shell.too_much"_msg)};
    return;
  }
  output_ += text;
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
    } else if (mode_ == Output::in_answer) {
      output_ += text->text;
    }
  }
}

bool Run::is_redirected() const { return std::ranges::any_of(streams_, &Streams::captures); }
bool Run::hides_errors() const { return std::ranges::any_of(streams_, &Streams::hides_errors); }

}  // namespace hw::scenario::terminal
