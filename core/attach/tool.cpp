#include "core/attach/tool.h"

#include <chrono>
#include <cstdlib>
#include <deque>
#include <iostream>
#include <mutex>
#include <thread>

#include <fmt/format.h>

#include "core/base/words.h"

namespace hw::attach {
namespace {

constexpr int kRefused = 2, kFaultOfProgram = 70;
constexpr std::chrono::milliseconds kLook{50};

/// Where desktop programs keep a person's data.
std::string data_folder() {
  const char* data = std::getenv("XDG_DATA_HOME");
  const char* home = std::getenv("HOME");
  const std::string base = data != nullptr && *data != '\0' ? data : home != nullptr ? std::string(home) + "/.local/share" : std::string();
  return base.empty() ? base : base + "/Highwater/Highwater/clusters";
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
      const std::string because = render(e.because, e.args);
      out_ << fmt::format("{:10.3f} {:16} {}{}", e.time.seconds(), row_of(e.kind).name, render(e.title, e.args), because.empty() ? "" : " (" + because + ")") << std::endl;
    }
    bool answered = false;
    for (const api::CommandResult& r : host_.take_results()) {
      answered = answered || r.id == id;
      refused_ = refused_ || !r.ok;
      if (!r.output.empty()) out_ << r.output << std::endl;
      if (!r.ok) errors_ << r.error << std::endl;
    }
    return answered;
  }
  bool refused() const { return refused_; }

 private:
  AttachedHost& host_;
  std::ostream &out_, &errors_;
  bool greeted_ = false, refused_ = false;
};

/// Lines as they are typed, for a thread that has other things to do meanwhile.
struct Typed {
  std::mutex mutex;
  std::deque<std::string> lines;
};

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
  typed->lines.assign(options.first.begin(), options.first.end());
  options.first.clear();
  AttachedHost host(std::move(options));
  Printer printer(host, out, errors);
  // Nobody can wake a thread that reads a terminal: it ends by itself, or with the program.
  std::thread([typed, &lines] {
    for (std::string line; std::getline(lines, line);) {
      const std::lock_guard lock(typed->mutex);
      typed->lines.push_back(line);
      if (line == "quit") return;
    }
  }).detach();
  for (api::CommandId waits = 0; !host.failure(); std::this_thread::sleep_for(kLook)) {
    if (printer.print(waits)) waits = 0;
    if (over != nullptr && *over) return 0;
    const std::lock_guard lock(typed->mutex);
    if (waits != 0 || typed->lines.empty()) continue;
    const std::string line = typed->lines.front();
    // Lines of a pipe are here before the cluster's first answer is.
    if (const auto now = host.latest(); line != "quit" && now->brokers.empty() && (!now->source || now->source->trouble.empty())) continue;
    typed->lines.pop_front();
    if (line == "quit") return printer.refused() ? kRefused : 0;
    if (!line.empty()) waits = host.submit_line(line);
  }
  errors << host.failure()->what << std::endl;
  return kFaultOfProgram;
}

}  // namespace hw::attach
