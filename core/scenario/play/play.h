// Scenario files: commands with the output they must have. Runs them without a window. Any one thread.
//
//   # a comment, on a line of its own
//   describe test_repli
//   ----
//   the expected output, up to a blank line
//
// Without ---- the output is just printed; with nothing under it, no output is expected. Output that holds blank lines stands
// between
// doubled lines, as in cockroachdb/datadriven:
//
//   groups g1
//   ----
//   ----
//   first
//
//   third
//   ----
//   ----
//
// A file may be a lesson as well: lines that begin with @, see lesson.h. `play` reads them, and runs the commands.
#pragma once

#include <cstdint>
#include <functional>
#include <iosfwd>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/scenario/play/junit.h"
#include "core/scenario/play/lesson.h"
#include "core/scenario/session/session.h"

namespace hw::scenario {

struct Scenario {
  bool continues_a_cluster = false;  // A lesson then need not begin with `cluster`.
  std::string name;                      // as given, for messages
  std::vector<std::string> lines;        // without line ends
  std::vector<ScenarioStep> steps;
  std::map<std::size_t, std::size_t> spans;  // The lines [begin, end), from 0, of each directive and command with its text or output.
  std::vector<std::size_t> commented_commands;  // The lines, from 1, whose # may be the prompt of a root shell.
  std::optional<Lesson> lesson;          // the file is a lesson: its words, and which commands belong to which step
};

/// Reads a file. Errors: no such file, a directory, not text, more than 64 MB. The text is one sentence that begins with the name.
Result<std::string> read_text_file(const std::string& path);
/// At most `most` bytes. Empty for a pipe, whose bytes can be read only once.
std::string first_bytes_of(const std::string& path, std::size_t most);
/// Reads all commands of a text. Errors: one sentence `name:line: ...` for each fault, under each other.
Result<Scenario> parse_scenario(std::string name, std::string_view text, bool continues_a_cluster = false);
/// The text of a file, or of a link (core/scenario/play/link.h).
Result<std::string> read_file_or_link(const std::string& path);
/// Reads a file or a link, and all its commands.
Result<Scenario> load_scenario(const std::string& path);

/// The commands of all steps, in order.
std::vector<Command> all_commands(const Scenario& scenario);
/// Changes each `cluster` command.
void for_each_cluster(Scenario& scenario, const std::function<void(cmd::CreateCluster&)>& change);

/// Runs a scenario up to a moment of virtual time (its last `advance` is cut short, or time runs on after its end), or to its end.
/// Errors: a line that is refused and has no expected output. With `refused`, a shell line's error goes there, and the run goes on.
Result<Session> run_scenario(const Scenario& scenario, std::optional<Time> until = std::nullopt, Texts* refused = nullptr);

/// Carries out the steps of one file.
class Executor {
 public:
  virtual ~Executor() = default;
  virtual Answer execute(const ScenarioStep& step) = 0;
  virtual bool has_cluster() const = 0;
  virtual Time now() const = 0;
  /// The file is over. What then turns out to be wrong with the cluster fails a check.
  virtual void finish() {}
};

struct PlayOptions {
  bool record = false;                   // write the output back instead of comparing
  bool json = false;                     // one JSON object a command on `out`
  std::optional<std::uint64_t> seed;     // instead of the seed of each `cluster`
  /// Makes the executor for files with a `listen`, which need sockets and a clock. Without it `listen` is an error there.
  std::function<std::unique_ptr<Executor>()> live;
  bool always_live = false;              // for all other files too
  /// Returns a `file:line: ...` sentence for each fault of a lesson's exercises. Judging them needs snapshots, so a higher layer does.
  std::function<std::vector<std::string>(const Scenario&)> check_exercises;
  void (*require_memory)() = nullptr;        // See Session::while_waiting.
  std::vector<Verdict>* verdicts = nullptr;  // gets one for each file
};

/// Plays files one after the other, each from nothing. Output goes to `out`, differences and faults to `err` as `file:line: ...`.
/// Gives the exit code: 0 as expected, 1 output differs, 2 a file is faulty or a line was refused that has no expected output; the worst of
/// all files.
int play(const std::vector<std::string>& paths, const PlayOptions& options, std::ostream& out, std::ostream& err);

/// The lines of both texts, each behind "  " (in both), "- " (expected only) or "+ " (given only).
std::string diff_lines(std::string_view expected, std::string_view given);

}  // namespace hw::scenario
