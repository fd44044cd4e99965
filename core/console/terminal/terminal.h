// Runs a cmd::Terminal as commands and waits of a session. No shell or other program is ever started.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/console/lines/wait.h"
#include "core/console/shell/shell_expansion.h"
#include "core/console/shell/shell_syntax.h"
#include "core/console/terminal/terminal_state.h"
#include "core/console/tools/tool_options.h"

namespace hw::scenario::terminal {

/// A window shows what the tools print as it happens, so they can outlive their line.
enum class Output : std::uint8_t { in_answer, streamed };

struct Access {
  TerminalState& state;
  std::function<const World&()> world;
  std::function<Answer(const std::vector<Command>&)> execute;
};

using Arguments = std::vector<std::string>;

/// The current folder is a variable, so that a subshell restores it. No line can name this variable.
inline constexpr const char* kFolderVariable = "current folder";

/// The program or file exists only on the tutorial's own computer. In $(...), the value is then unknown.
struct NotSimulated : ParseFault {
  /// The lab can go on without it.
  bool is_harmless = false;
};

class Run {
 public:
  Run(const std::string& line, Output output);

  /// Goes on until the line must wait for the cluster. Returns nothing when the line has ended.
  std::optional<Wait> resume(const Access& access);
  Answer answer() const;

  // The rest is for the programs below. A program fails by throwing a ParseFault, which drops its remaining steps.
  const World& world() const { return access_->world(); }
  TerminalState& state() const { return access_->state; }
  /// Returns the commands' output.
  std::string execute(const std::vector<Command>& commands);
  /// Adds a step after those that the current step has added.
  void then(std::function<void()> step) { added_.push_back({std::move(step), true}); }
  void then_wait(Duration limit, const std::function<bool(const World&)>& is_over);
  void then_sleep(Duration span);
  void then_run(const shell::Script& script);

  /// Standard input, if a pipe or a redirection gives one.
  std::optional<std::string> take_input();
  bool has_input() const;
  const std::string& file(const std::string& path) const;
  /// The path from the folder in which the console began, or from its own root. It has no . or .. that can be resolved.
  std::string full_path(std::string path) const;
  /// The keys in TerminalState::files of the files that fit a full path, or the end of one, best.
  Arguments files_at(const std::string& path) const;
  /// Returns the file's key in TerminalState::files.
  std::string write_file(const std::string& path, const std::string& text) const;
  void remove_file(const std::string& path) const;
  /// Removes the files that the current program's redirections have created, because their content would be incomplete.
  void discard_new_files();

  std::optional<std::string> variable(const std::string& name) const;
  /// Without a value, the variable is removed.
  void set_variable(const std::string& name, const std::optional<std::string>& value);
  /// As NAME=VALUE before a program does.
  void set_for_program(const std::string& name, const std::string& value);
  void export_variable(const std::string& name);
  /// What the current program runs sees only the exported variables, and changes none.
  void begin_shell();

  void print(const std::string& text, bool is_error = false);
  /// A sentence of our own, which no redirection hides.
  void say(const std::string& sentence) { output_ += sentence + '\n'; }
  void warn(const std::string& sentence);
  /// Prints what the tools have printed since the last call, unless a window does. `own` is the current program's tool.
  void collect(std::int64_t own);
  bool is_redirected() const;
  /// Whether another program waits for the output.
  bool is_piped() const;
  bool is_captured() const { return mode_ == Output::in_answer || is_redirected(); }
  bool hides_errors() const;
  bool is_in_background() const { return streams_.back().is_in_background; }
  /// Sets an exit status other than 0, without an error.
  void return_false() { status_ = Exit::negative; }

  /// What the programs around the current one have given it.
  struct Context {
    std::string container;
    std::optional<Duration> time_limit;
  };
  Context& context() { return streams_.back().context; }

 private:
  enum class Exit : std::uint8_t { success, negative, skipped, error };
  struct Step {
    std::function<void()> run;
    bool is_of_program = false;
  };
  /// `output` and `errors` are those of the enclosing stage, or the stage's own pipe.
  struct Sink {
    enum class Kind : std::uint8_t { output, errors, file, nowhere };
    Kind kind;
    std::string file{};
  };
  struct Streams {
    std::optional<std::string> input{};
    bool was_read = false;
    /// Its output is collected for a pipe or a substitution.
    bool captures = false;
    std::string output{};
    Sink out{Sink::Kind::output};
    Sink errors{Sink::Kind::errors};
    Arguments new_files{};
    bool is_in_background = false;
    /// The variables that it sets end with it.
    bool is_subshell = false;
    bool is_new_shell = false;
    bool is_substitution = false;
    bool is_unknown = false;
    std::map<std::string, std::optional<std::string>> variables{};
    std::set<std::string> exported{};
    /// The value of $?.
    std::optional<std::string> former_status{};
    Context context{};
  };

  // --- terminal.cpp ---
  void begin_line(std::string line);
  void run_without_prompt(const std::string& line);
  void run_commands(const std::vector<Command>& commands);
  bool run_suggested_command(const std::string& line);
  void run_step(const Step& step);
  void report(const std::string& sentence, Exit status);
  void drop_program();
  /// The script must outlive its steps.
  void then_run_kept(const shell::Script& script);
  bool is_in_unknown_substitution() const;
  void push_streams(Streams streams);
  void run_stage(const shell::Pipeline& pipeline, std::size_t index, std::optional<std::string> input);

  // --- terminal_words.cpp ---
  void start_stage(const shell::Stage& stage);
  void start_loop(const shell::Stage& loop, const Arguments& values);
  std::optional<std::string> parameter(const std::string& name);
  void then_substitute(const std::string& substitution, const std::function<void(std::string)>& take);
  void then_expand(const std::string& word, bool splits, const std::function<void(shell::Field)>& take);
  std::shared_ptr<Arguments> then_expand_arguments(const shell::Stage& stage, std::size_t first);
  void then_redirect(const shell::Redirection& redirection);

  // --- terminal_streams.cpp ---
  void redirect(const std::string& sign, const std::string& word);
  /// The sink that takes the text, with its index in `streams_`. It is null for the console.
  std::pair<const Sink*, std::size_t> destination(bool is_error) const;
  Streams* innermost_subshell();
  void count_text(std::size_t bytes);

  Output mode_;
  const Access* access_ = nullptr;
  std::deque<Step> steps_;
  std::vector<Step> added_;
  std::optional<Wait> wait_;
  /// Those of each stage that has begun, the innermost last.
  std::vector<Streams> streams_;
  /// The steps point into these.
  std::deque<shell::Script> scripts_;
  std::string output_;
  std::string warning_;
  Exit status_ = Exit::success;
  bool has_failed_ = false;
  std::size_t stages_ = 0;
  std::size_t text_bytes_ = 0;
  /// Bash numbers the files of <(...) down from here.
  int next_descriptor_ = 63;
  std::optional<std::int64_t> interrupts_;
};

// --- terminal_programs.cpp ---
/// Throws a ParseFault if there is no argument.
std::string take_first(Arguments& arguments);
void run_program(Run& run, Arguments arguments);

// --- terminal_text.cpp ---
/// Whether the program is echo, grep or the like.
bool is_text_program(const std::string& name);
void run_text_program(Run& run, const std::string& name, Arguments arguments);
Arguments lines_of(const std::string& text);

// --- terminal_tools.cpp ---
void run_kafka_tool(Run& run, const ToolSyntax& tool, const Arguments& arguments);

// --- terminal_reassign.cpp ---
void run_reassignment(Run& run, const ToolOptions& options);

// --- terminal_groups.cpp ---
void run_offsets_reset(Run& run, const ToolOptions& options);
void run_groups_deletion(Run& run, const ToolOptions& options);

// --- terminal_clients.cpp ---
void run_console_producer(Run& run, const ToolOptions& options);
void run_console_consumer(Run& run, const ToolOptions& options);
void run_perf_test(Run& run, const ToolOptions& options);
void type_record(Run& run, const std::string& text);
/// Ctrl+C ends the console producer at its prompt, or else the newest tool.
void interrupt(Run& run);

// --- terminal_docker.cpp, terminal_processes.cpp and terminal_node_names.cpp ---
void run_docker(Run& run, Arguments arguments);
/// Runs the scripts that start and stop a server, and kill. Returns false for another program.
bool run_process_program(Run& run, const std::string& name, Arguments arguments);
/// The id of the node that a container, a file or a folder is named after, or kNoBroker.
BrokerId node_named(const Run& run, const std::string& name);

}  // namespace hw::scenario::terminal
