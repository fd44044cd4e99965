// Expands the words of a stage and starts its program. A substitution may wait for the cluster, so each is a step.
#include <re2/re2.h>

#include <deque>
#include <memory>
#include <utility>

#include "core/base/search.h"
#include "core/console/shell/shell_expansion.h"
#include "core/console/shell/shell_limits.h"
#include "core/console/shell/shell_windows.h"
#include "core/console/terminal/terminal.h"

namespace hw::scenario::terminal {
namespace {

/// A shell keeps a pattern that matches no file. We know only our own files, so a * in plain text is refused too.
void refuse_file_pattern(const TerminalState& state, const std::string& word, bool is_text) {
  static const RE2 kBrackets(R"(\\\[.*\\\])");
  std::string pattern = RE2::QuoteMeta(word.substr(word.rfind('/') + 1));
  RE2::Replace(&pattern, kBrackets, ".*");
  RE2::GlobalReplace(&pattern, R"(\\\*)", ".*");
  RE2::GlobalReplace(&pattern, R"(\\\?)", ".");
  const RE2 names(pattern, RE2::Quiet);
  const auto matches = [&names](const auto& file) { return RE2::FullMatch(file.first.substr(file.first.rfind('/') + 1), names); };
  if ((is_text && word.contains('*')) || any_of(state.files, matches))
    shell::refuse(english("console.shell.file_pattern"_msg, word));
}

std::size_t count_assignments(const shell::Stage& stage) {
  std::size_t count = 0;
  while (count < stage.words.size() && shell::is_assignment(stage.words[count])) ++count;
  return count;
}

}  // namespace

std::optional<std::string> Run::parameter(const std::string& name) {
  if (name == "?") return streams_.back().former_status;
  if (name != "RANDOM") return variable(name);
  // Any fixed sequence will do, and this is the one of C's rand().
  state().random = state().random * 1103515245U + 12345U;
  return std::to_string((state().random >> 16U) & 0x7FFFU);
}

void Run::then_substitute(const std::string& substitution, const std::function<void(std::string)>& take) {
  then([this, substitution, take] {
    const shell::Script script = shell::parse(shell::script_of(substitution));
    streams_.back().former_status.reset();
    push_streams({.captures = true, .is_subshell = true, .is_substitution = true});
    status_ = Exit::success;
    then_run(script);
    added_.push_back({[this, substitution, take] {
      Streams inner = std::move(streams_.back());
      streams_.pop_back();
      if (inner.is_unknown) {
        status_ = Exit::success;
        return take(shell::marked_unknown(substitution));
      }
      // An empty value would hide the error.
      if (status_ == Exit::error) return drop_program();
      if (substitution.starts_with('<')) return take(write_file("/dev/fd/" + std::to_string(next_descriptor_--), inner.output));
      inner.output.erase(inner.output.find_last_not_of('\n') + 1);
      take(std::move(inner.output));
    }});
  });
}

void Run::then_expand(const std::string& word, bool splits, const std::function<void(shell::Field)>& take) {
  const auto outputs = std::make_shared<std::deque<std::string>>();
  for (const std::string& substitution : shell::substitutions_in(word))
    then_substitute(substitution, [outputs](std::string output) { outputs->push_back(std::move(output)); });
  then([this, word, splits, take, outputs] {
    std::size_t next = 0;
    const shell::Scope scope{[this](const std::string& name) { return parameter(name); },
                             [&](const std::string&) { return outputs->at(next++); }};
    for (shell::Field& field : shell::expand(word, scope, splits)) {
      count_text(field.text.size() + sizeof(field));
      take(std::move(field));
    }
  });
}

std::shared_ptr<Arguments> Run::then_expand_arguments(const shell::Stage& stage, std::size_t first) {
  static const RE2 kTextProgram("echo|printf");
  auto arguments = std::make_shared<Arguments>();
  const std::string program = first < stage.words.size() ? stage.words[first] : "";
  const bool is_text = stage.kind == shell::Stage::Kind::loop || RE2::FullMatch(program, kTextProgram);
  const auto take = [this, arguments, is_text](shell::Field field) {
    if (field.is_pattern) refuse_file_pattern(state(), field.text, is_text);
    arguments->push_back(std::move(field.text));
    shell::check_count(arguments->size() - 1, shell::kWordsMax, "console.limit.words"_msg);
  };
  for (std::size_t i = first; i < stage.words.size(); ++i) {
    then([this, &word = stage.words[i], is_text, take, exports = program == "export"] {
      for (const std::string& each : shell::expand_braces(is_text ? word : shell::with_literal_backslashes(word)))
        then_expand(each, !exports || !shell::is_assignment(word), take);
    });
  }
  return arguments;
}

void Run::then_redirect(const shell::Redirection& redirection) {
  const bool names_file = !redirection.sign.starts_with("<<");
  const std::string word = names_file ? shell::with_literal_backslashes(redirection.word) : redirection.word;
  const auto fields = std::make_shared<std::vector<shell::Field>>();
  then_expand(word, names_file, [fields](shell::Field field) { fields->push_back(std::move(field)); });
  then([this, &redirection, fields, names_file] {
    if (names_file && (fields->size() != 1 || fields->front().is_pattern || shell::expand_braces(redirection.word).size() > 1))
      shell::refuse_argument(redirection.sign, redirection.word);
    redirect(redirection.sign, fields->front().text);
  });
}

void Run::start_loop(const shell::Stage& loop, const Arguments& values) {
  for (const std::string& value : values) {
    shell::require_known(value);
    then([this, &loop, value] {
      if (status_ == Exit::error) return;
      set_variable(loop.words.front(), value);
      then_run_kept(loop.body);
    });
  }
}

void Run::start_stage(const shell::Stage& stage) {
  using Kind = shell::Stage::Kind;
  const std::size_t assignments = stage.kind == Kind::program ? count_assignments(stage) : 0;
  // Bash redirects a loop before it expands its values, and a program after.
  const auto redirect_all = [this, &stage] {
    for (const shell::Redirection& redirection : stage.redirections) then_redirect(redirection);
  };
  if (stage.kind != Kind::program) redirect_all();
  const auto arguments = then_expand_arguments(stage, stage.kind == Kind::loop ? 1 : assignments);
  for (std::size_t i = 0; i < assignments; ++i) {
    then_expand(stage.words[i], false, [this, arguments](const shell::Field& field) {
      static const RE2 kOfEnvironment(R"(|~|\$\w+)");
      const std::size_t equals = field.text.find('=');
      if (const std::string unknown = shell::first_unknown(field.text); !RE2::FullMatch(unknown, kOfEnvironment))
        warn(english("console.shell.unknown_value"_msg, field.text.substr(0, equals), unknown));
      if (arguments->empty()) return set_variable(field.text.substr(0, equals), field.text.substr(equals + 1));
      set_for_program(field.text.substr(0, equals), field.text.substr(equals + 1));
    });
  }
  if (stage.kind == Kind::program) redirect_all();
  then([this, &stage, arguments] {
    // A line of assignments has the status of its last substitution.
    if (stage.kind == Kind::program && arguments->empty()) return;
    status_ = Exit::success;
    if (stage.kind == Kind::program) return run_program(*this, std::move(*arguments));
    if (stage.kind == Kind::loop) return start_loop(stage, *arguments);
    then_run_kept(stage.body);
  });
}

}  // namespace hw::scenario::terminal
