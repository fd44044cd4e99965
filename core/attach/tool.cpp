#include "core/attach/tool.h"
#include "core/attach/event_line.h"

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <deque>
#include <iostream>
#include <mutex>
#include <thread>

#include <fmt/format.h>

#include "core/console/paste/command_input.h"
#include "core/console/paste/command_reader.h"
#include "core/base/printable.h"
#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/base/words.h"

namespace hw::attach {
namespace {

constexpr int kRefused = 2, kFaultOfProgram = 70;
constexpr std::chrono::milliseconds kLook{50};
constexpr std::chrono::seconds kSearchProgressInterval{2};

/// Where desktop programs keep a person's data.
std::string data_folder() {
  // APPDATA comes before HOME, which Git's shell also sets on Windows.
  for (const auto& [variable, below] : {std::pair("XDG_DATA_HOME", ""), {"APPDATA", ""}, {"HOME", "/.local/share"}})
    if (const char* base = std::getenv(variable); base != nullptr && *base != '\0')
      return fmt::format("{}{}/Highwater/Highwater/clusters", base, below);
  return {};
}

/// What the host has to say, as lines.
class Printer {
 public:
  Printer(AttachedHost& host, std::ostream& out, std::ostream& errors) : host_(host), out_(out), errors_(errors) {}

  /// All that is new; whether `id` was answered.
  bool print(api::CommandId id) {
    const auto s = host_.latest();
    if (!greeted_ && !s->brokers.empty()) {
      greeted_ = true;
      std::size_t partitions = 0;
      for (const auto& t : s->topics) partitions += t->partitions.size();
      out_ << fmt::format("{}: {}, {}, {}", s->source->name, counted(s->brokers.size(), "broker"), counted(s->topics.size(), "topic"), counted(partitions, "partition")) << std::endl;
    }
    for (const Event& e : host_.take_events(10000, nullptr)) {
      if (e.tone == EventTone::quiet) continue;
      out_ << event_line(e) << std::endl;
    }
    if (s->source) print_status(*s->source);
    bool answered = false;
    for (const api::CommandResult& r : host_.take_results()) {
      answered = answered || r.id == id;
      refused_ = refused_ || !r.ok;
      if (!r.output.empty()) out_ << printable_lines(r.output) << std::endl;
      if (!r.warning.empty()) errors_ << "warning: " << printable_lines(r.warning.english()) << std::endl;
      if (!r.ok) errors_ << printable_lines(r.error.english()) << std::endl;
    }
    return answered;
  }
  bool refused() const { return refused_; }

 private:
  /// Data that has become unavailable, and the progress of a search. Both go to the error stream, apart from the results.
  void print_status(const api::SourceView& source) {
    // While the whole cluster is unreachable, its event already names the cause.
    if (source.trouble.empty() && source.answered) {
      for (const Text& item : source.untold)
        if (!is_among(untold_, item)) errors_ << english("console.attach.unavailable"_msg, item) << std::endl;
      untold_ = source.untold;
    }
    const auto now = std::chrono::steady_clock::now();
    if (!source.search) progress_at_ = now;
    if (now - progress_at_ < kSearchProgressInterval) return;
    progress_at_ = now;
    const api::SearchProgress& p = *source.search;
    errors_ << english("console.attach.search_progress"_msg, p.records_searched, p.records, p.partitions_searched, p.partitions) << std::endl;
  }

  AttachedHost& host_;
  std::ostream &out_, &errors_;
  bool greeted_ = false, refused_ = false;
  Texts untold_;
  std::chrono::steady_clock::time_point progress_at_ = std::chrono::steady_clock::now();
};

/// Lines as they are typed, for a thread that has other things to do meanwhile.
struct Typed {
  std::mutex mutex;
  std::deque<std::string> lines;
};

bool is_cancel_line(const std::string& line) { return to_lower(line) == "cancel"; }
bool is_quit_line(const std::string& line) { return to_lower(line) == "quit"; }

/// Removes the `cancel` that is meant for the running search. It can overtake other lines, but not a later `find`.
bool take_cancel_line(std::deque<std::string>& lines) {
  const auto line = std::find_if(lines.begin(), lines.end(), [](const std::string& l) { return is_cancel_line(l) || to_lower(l).starts_with("find "); });
  if (line == lines.end() || !is_cancel_line(*line)) return false;
  lines.erase(line);
  return true;
}

}  // namespace

Result<HostOptions> host_options(const ToolOptions& options) {
  HostOptions out;
  std::string bootstrap = options.bootstrap;
  const Result<remote::ClientProperties> properties = remote::load_client_properties(options.config, options.token_command);
  if (!properties.ok()) return properties.error();
  out.watch.security = properties.value().security;
  if (bootstrap.empty()) bootstrap = properties.value().bootstrap;
  const Result<std::vector<remote::Address>> addresses = remote::read_addresses(bootstrap);
  if (!addresses.ok()) return addresses.error();
  const Result<remote::AddressMap> map = remote::AddressMap::read(options.map);
  if (!map.ok()) return Error{map.error().code, "--map: " + map.error().text};
  out.watch.bootstrap = addresses.value();
  out.watch.map = map.value();
  out.watch.pace_ms = options.pace_ms;
  out.name = options.name.empty() ? bootstrap : options.name;
  out.read_only = options.read_only;
  if (options.keep) out.folder = data_folder();
  return out;
}

int run_text(HostOptions options, std::istream& lines, std::ostream& out, std::ostream& errors, const std::atomic<bool>* over) {
  const auto typed = std::make_shared<Typed>();
  // What is typed comes after them.
  for (const std::string& line : options.first) typed->lines.push_back(clean_command(line));
  options.first.clear();
  AttachedHost host(std::move(options));
  Printer printer(host, out, errors);
  // Nobody can wake a thread that reads a terminal: it ends by itself, or with the program.
  std::thread([typed, &lines] {
    CommandReader commands(lines);
    while (const std::optional<std::string> line = commands.next()) {
      const std::lock_guard lock(typed->mutex);
      typed->lines.push_back(*line);
      if (is_quit_line(*line)) return;
    }
  }).detach();
  for (api::CommandId waits = 0; !host.failure(); std::this_thread::sleep_for(kLook)) {
    if (printer.print(waits)) waits = 0;
    if (over != nullptr && *over) return 0;
    const std::lock_guard lock(typed->mutex);
    const auto now = host.latest();
    if (waits != 0 && now->source && now->source->search && take_cancel_line(typed->lines)) host.cancel_search();
    if (waits != 0 || typed->lines.empty()) continue;
    const std::string line = typed->lines.front();
    // Lines of a pipe are here before the cluster's first answer is.
    // Brokers in the snapshot do not prove that it has come, because they can be from the stored history.
    if (!is_quit_line(line) && (!now->source || (!now->source->answered && now->source->trouble.empty()))) continue;
    typed->lines.pop_front();
    if (is_quit_line(line)) return printer.refused() ? kRefused : 0;
    if (line.empty() || line.front() == '#') continue;
    if (is_cancel_line(line)) {
      errors << english("console.attach.no_search"_msg) << std::endl;
      continue;
    }
    if (!now->source->trouble.empty()) errors << english("console.attach.outdated"_msg, now->source->trouble) << std::endl;
    waits = host.submit_line(line);
  }
  errors << host.failure()->what << std::endl;
  return kFaultOfProgram;
}

}  // namespace hw::attach
