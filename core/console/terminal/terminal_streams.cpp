// The input, output, files and variables of a terminal's programs.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <re2/re2.h>

#include <algorithm>
#include <utility>

#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/console/shell/shell_expansion.h"
#include "core/console/shell/shell_limits.h"
#include "core/console/terminal/terminal.h"

namespace hw::scenario::terminal {
namespace {

/// What an entry costs besides its name and text. It bounds the number of empty ones.
constexpr std::size_t kEntryBytes = 128;

using Entries = std::map<std::string, std::string>;

void erase_entry(TerminalState& state, Entries& entries, const std::string& name) {
  if (const auto entry = entries.extract(name)) state.stored_bytes -= kEntryBytes + name.size() + entry.mapped().size();
}

void append_to_entry(TerminalState& state, Entries& entries, const std::string& name, const std::string& text) {
  const std::size_t bytes = state.stored_bytes + text.size() + (entries.contains(name) ? 0 : kEntryBytes + name.size());
  shell::check_bytes(bytes, shell::kStoredBytesMax, "console.limit.stored"_msg);
  entries[name] += text;
  state.stored_bytes = bytes;
}

std::string base_name(const std::string& path) { return path.substr(path.find_last_of("/\\") + 1); }

/// It does not start from the current folder. A variable in it has no value here.
bool is_rooted(const std::string& path) {
  static const RE2 kRoot("^(?:[/~$%]|[A-Za-z]:)");
  return RE2::PartialMatch(path, kRoot);
}

/// The names in a path, the last one first.
Arguments names_backwards(std::string path) {
  std::ranges::replace(path, '\\', '/');
  Arguments names = split_list(path, '/');
  std::erase_if(names, [](const std::string& name) { return name.empty() || name == "." || name == ".." || name == "~"; });
  std::ranges::reverse(names);
  return names;
}

/// It is 0 unless one path is the end of the other. Otherwise it grows with their common part, and is highest for equal paths.
std::size_t likeness(const Arguments& first, const Arguments& second) {
  const auto [one, other] = std::ranges::mismatch(first, second);
  if (one == first.begin() || (one != first.end() && other != second.end())) return 0;
  return 2 * static_cast<std::size_t>(one - first.begin()) + (first.size() == second.size() ? 1 : 0);
}

bool is_null_device(const std::string& path) { return path == "/dev/null" || to_lower(path) == "nul"; }

}  // namespace

std::optional<std::string> Run::variable(const std::string& name) const {
  const auto exports = [&name](const Streams& streams) { return streams.exported.contains(name); };
  bool is_hidden = false;
  for (std::size_t i = streams_.size(); i-- > 0;) {
    if (const auto found = streams_[i].variables.find(name); found != streams_[i].variables.end())
      return is_hidden ? std::nullopt : found->second;
    is_hidden = is_hidden || (streams_[i].is_new_shell && !state().exported.contains(name) && none_of(streams_, exports));
  }
  const auto found = state().variables.find(name);
  return is_hidden || found == state().variables.end() ? std::nullopt : std::optional(found->second);
}

Run::Streams* Run::innermost_subshell() {
  const auto found = std::find_if(streams_.rbegin(), streams_.rend(), [](const Streams& each) { return each.is_subshell; });
  return found == streams_.rend() ? nullptr : &*found;
}

void Run::set_variable(const std::string& name, const std::optional<std::string>& value) {
  // These change how bash reads a line, or have values of their own.
  if (name == "IFS" || name == "RANDOM" || name == "SECONDS" || name == "_") shell::refuse_argument("variable", name);
  count_text(value ? value->size() : 0);
  if (Streams* subshell = innermost_subshell()) {
    subshell->variables[name] = value;
    return;
  }
  const std::size_t growth = value ? kEntryBytes + name.size() + value->size() : 0;
  shell::check_bytes(state().stored_bytes + growth, shell::kStoredBytesMax, "console.limit.stored"_msg);
  erase_entry(state(), state().variables, name);
  if (value) return append_to_entry(state(), state().variables, name, *value);
  state().exported.erase(name);
}

void Run::set_for_program(const std::string& name, const std::string& value) {
  if (name == "IFS") shell::refuse_argument("variable", name);
  streams_.back().variables[name] = value;
  streams_.back().exported.insert(name);
}

void Run::export_variable(const std::string& name) {
  Streams* subshell = innermost_subshell();
  (subshell != nullptr ? subshell->exported : state().exported).insert(name);
}

void Run::begin_shell() { streams_.back().is_subshell = streams_.back().is_new_shell = true; }

std::string Run::full_path(std::string path) const {
  std::ranges::replace(path, '\\', '/');
  if (!is_rooted(path)) path.insert(0, variable(kFolderVariable).value_or(".") + '/');
  Arguments names;
  for (const std::string& name : split_list(path, '/')) {
    if (name == ".." && !names.empty() && names.back() != ".." && !is_rooted(names.back())) {
      names.pop_back();
    } else if (!name.empty() && name != ".") {
      names.push_back(name);
    }
  }
  const std::string full = fmt::format("{}{}", path.starts_with('/') ? "/" : "", fmt::join(names, "/"));
  return full.empty() ? "." : full;
}

Arguments Run::files_at(const std::string& path) const {
  if (state().files.contains(path)) return {path};
  const Arguments wanted = names_backwards(path);
  Arguments keys;
  std::size_t best = 1;
  for (const auto& [key, text] : state().files) {
    if (wanted.empty() || !key.ends_with(wanted.front())) continue;
    const Arguments names = names_backwards(key);
    // Only the place of the first folder is unknown, so a/x is not x, and /a/x is not /x.
    if (names.size() < wanted.size() && (key.starts_with('/') || !(is_rooted(path) || path.starts_with("..")))) continue;
    const std::size_t fit = likeness(wanted, names);
    if (fit > best) keys.clear();
    if (fit >= best) keys.push_back(key);
    best = std::max(best, fit);
  }
  return keys;
}

const std::string& Run::file(const std::string& path) const {
  static const std::string kEmpty;
  if (is_null_device(path)) return kEmpty;
  // Such a path names a folder, although the search below would find a file of that name.
  if (path.ends_with('/') || path.ends_with('\\')) throw NotSimulated{{english("console.shell.no_file"_msg, path)}};
  Arguments keys = files_at(full_path(path));
  if (keys.empty()) {
    // Tutorials mount their folders into containers, so a name is enough unless different files have it.
    for (const auto& [key, text] : state().files)
      if (base_name(key) == base_name(path)) keys.push_back(key);
  }
  if (keys.empty()) throw NotSimulated{{english("console.shell.no_file"_msg, path)}};
  const std::string& text = state().files.at(keys.front());
  for (const std::string& key : keys) {
    const auto writes = [&key](const Streams& each) { return each.out.file == key || each.errors.file == key; };
    if (any_of(streams_, writes)) shell::refuse(english("console.shell.same_file"_msg, path));
    if (state().files.at(key) != text) throw ParseFault{english("console.shell.several_files"_msg, path)};
  }
  return text;
}

void Run::remove_file(const std::string& path) const { erase_entry(state(), state().files, full_path(path)); }

std::string Run::write_file(const std::string& path, const std::string& text) const {
  std::string key = full_path(path);
  erase_entry(state(), state().files, key);
  append_to_entry(state(), state().files, key, text);
  return key;
}

void Run::redirect(const std::string& sign, const std::string& word) {
  Streams& streams = streams_.back();
  if (sign.starts_with('<')) {
    shell::require_known(sign == "<" ? base_name(word) : word);
    streams.input = sign == "<" ? file(shell::without_marks(word)) : word + (sign == "<<<" ? "\n" : "");
    return;
  }
  shell::require_known(base_name(word));
  const std::string path = shell::without_marks(word);
  Sink& sink = sign.starts_with('2') ? streams.errors : streams.out;
  if (sign.ends_with('&') || path == "/dev/stdout" || path == "/dev/stderr") {
    sink = Sink(path == "1" || path == "/dev/stdout" ? streams.out : streams.errors);
  } else if (is_null_device(path) || sign == "2>") {
    // A tool's real errors are mostly log lines that we do not print, so a file of them would mislead.
    remove_file(path);
    sink = {Sink::Kind::nowhere};
  } else if (base_name(path).empty() || path.starts_with("/dev/")) {
    shell::refuse_argument(sign, path);
  } else if (sign == ">>" && state().files.contains(full_path(path))) {
    sink = {Sink::Kind::file, full_path(path)};
  } else {
    sink = {Sink::Kind::file, streams.new_files.emplace_back(write_file(path, ""))};
  }
}

void Run::discard_new_files() {
  for (const std::string& key : std::exchange(streams_.back().new_files, {})) erase_entry(state(), state().files, key);
}

bool Run::has_input() const {
  return any_of(streams_, [](const Streams& each) { return each.input.has_value(); });
}

std::optional<std::string> Run::take_input() {
  for (std::size_t i = streams_.size(); i-- > 0;) {
    if (!streams_[i].input) continue;
    // What the first reader leaves depends on its buffer.
    if (std::exchange(streams_[i].was_read, true)) shell::refuse(english("console.shell.input_twice"_msg));
    return std::exchange(streams_[i].input, "");
  }
  return std::nullopt;
}

void Run::count_text(std::size_t bytes) {
  shell::check_bytes(text_bytes_ += bytes, shell::kLineTextBytesMax, "console.limit.line_text"_msg);
}

std::pair<const Run::Sink*, std::size_t> Run::destination(bool is_error) const {
  for (std::size_t i = streams_.size(); i-- > 0;) {
    const Sink& sink = is_error ? streams_[i].errors : streams_[i].out;
    is_error = sink.kind == Sink::Kind::errors;
    if (!is_error && (sink.kind != Sink::Kind::output || streams_[i].captures)) return {&sink, i};
  }
  return {nullptr, 0};
}

void Run::print(const std::string& text, bool is_error) {
  count_text(text.size());
  const auto [sink, level] = destination(is_error);
  if (sink != nullptr && sink->kind == Sink::Kind::nowhere) return;
  if (sink != nullptr && sink->kind == Sink::Kind::file) return append_to_entry(state(), state().files, sink->file, text);
  std::string& output = sink != nullptr ? streams_[level].output : output_;
  shell::check_bytes(output.size() + text.size(), shell::kPipeBytesMax, "console.limit.pipe"_msg);
  output += text;
}

bool Run::is_redirected() const { return destination(false).first != nullptr; }

bool Run::is_piped() const {
  return any_of(streams_, [](const Streams& each) { return each.captures; });
}

bool Run::hides_errors() const {
  const Sink* sink = destination(true).first;
  return sink != nullptr && sink->kind == Sink::Kind::nowhere;
}

}  // namespace hw::scenario::terminal
