// `highwater serve` from the moment when its cluster is made: ports, what is told of them, who steers it, and how it ends.
#include <csignal>
#include <deque>
#include <filesystem>
#include <future>
#include <ostream>

#include <boost/asio/post.hpp>
#include <boost/asio/signal_set.hpp>
#include <fmt/format.h>

#include "core/base/json.h"
#include "core/cluster/settings/ignored_settings.h"
#include "core/console/lines/parse_line.h"
#include "core/engine/engine.h"
#include "core/remote/address.h"
#include "core/scenario/play/output_paths.h"
#include "core/server/address.h"
#include "core/server/control_port.h"
#include "core/server/core_thread.h"
#include "core/server/ctl.h"
#include "core/server/metrics.h"
#include "core/server/serve.h"
#include "core/system/file_calls.h"
#include "core/system/output_file.h"
#include "core/system/system.h"

namespace hw::server {
namespace {

constexpr int kFaulty = 2;
constexpr int kBySignal = 128;  // and its number, as shells tell it

class Serving {
 public:
  Serving(const ServeOptions& options, scenario::Session session, std::ostream& out, std::ostream& err)
      : options_(options), out_(out), err_(err), racks_(racks_of(session)),
        // Nobody looks at pictures here but whoever reads the metrics.
        core_(std::move(session), {.packets = false, .record = false, .frame = std::chrono::seconds(1)}) {}

  ~Serving() {
    if (child_) os::send(*child_, os::Signal::kill);
    if (child_waiter_.joinable()) child_waiter_.join();
    // Whoever finds the file may take the cluster for there.
    std::error_code ignored;
    if (has_ready_file_) std::filesystem::remove(options_.ready_file, ignored);
  }

  Result<int> run() {
    if (const std::optional<int> hangup = os::hangup_signal()) signals_.add(*hangup);
    for (const auto step : {&Serving::check_outputs, &Serving::open_brokers, &Serving::open_metrics, &Serving::open_control, &Serving::tell, &Serving::begin_child})
      if (const Status done = (this->*step)(); !done) return done.error();
    if (options_.begun) options_.begun(core_);
    std::optional<InputLines> input;
    if (!child_) input.emplace(loop_, [this](const std::optional<std::string>& line) { take(line); });
    wait_for_signal();
    loop_.run();
    if (const std::optional<api::Failure> failure = core_.failure()) {
      err_ << "highwater: " << sentence_of(*failure) << std::endl;
      return kFaultOfProgram;
    }
    return code_;
  }

 private:
  static std::vector<std::string> racks_of(const scenario::Session& session) {
    std::vector<std::string> out;
    for (const Broker& broker : session.cluster().world().brokers) out.push_back(broker.rack);
    return out;
  }

  Status check_outputs() {
    const SecureOptions& files = options_.secure;
    using enum scenario::OutputKind;
    const std::vector<scenario::OutputPath> outputs = {{"--tls-ca-out", files.ca_out, certificate},
                                                       {"--tls-client-out", files.client_out, key_and_certificate},
                                                       {"--client-properties", files.properties_out, client_properties},
                                                       {"--ready-file", options_.ready_file, ready_file}};
    if (Status allowed = scenario::check_outputs(outputs, {files.certificate, files.key, files.client_ca, "-"}); !allowed) return allowed;
    std::error_code ignored;
    // It is renamed into its place, and taken away at the end.
    if (const auto there = std::filesystem::symlink_status(options_.ready_file, ignored); exists(there) && !is_regular_file(there))
      return Error{ErrorCode::INVALID_REQUEST, english("console.serve.error.ready_file_exists"_msg, options_.ready_file)};
    return Done{};
  }

  Status open_brokers() {
    ListenOptions listen = options_.listen;
    const Result<std::string> for_clients = secure(options_.secure, listen, client_files_);
    if (!for_clients) return for_clients.error();
    const Result<std::string> bootstrap = core_.listen(listen);
    if (!bootstrap) return bootstrap.error();
    bootstrap_ = bootstrap.value();
    const Result<std::vector<remote::Address>> addresses = remote::read_addresses(bootstrap_);
    if (!addresses) return addresses.error();
    brokers_ = addresses.value();
    if (options_.secure.properties_out.empty()) return Done{};
    client_files_.push_back({"--client-properties", options_.secure.properties_out, fmt::format("bootstrap.servers={}\n{}", bootstrap_, for_clients.value()), true});
    return Done{};
  }

  Status open_metrics() {
    if (options_.metrics_port < 0) return Done{};
    Result<std::unique_ptr<MetricsPort>> port = MetricsPort::open(options_.listen.bind, options_.metrics_port, [this, counts = std::make_shared<Counts>()] {
      // A test scrapes right after its command. A core that has failed or is very busy leaves the last snapshot.
      const auto published = std::make_shared<std::promise<void>>();
      const std::future<void> done = published->get_future();
      core_.post([published](engine::Engine& engine) {
        engine.publish_now();
        published->set_value();
      });
      done.wait_for(std::chrono::seconds(5));
      std::int64_t dropped = 0;
      for (std::vector<Event> some; !(some = core_.take_events(4096, &dropped)).empty(); counts->add(some)) counts->miss(dropped);
      return metrics_text(*core_.latest(), *counts);
    });
    if (!port) return port.error();
    metrics_ = std::move(port.value());
    metrics_at_ = fmt::format("http://{}/metrics", host_and_port(host_told(options_.listen), metrics_->port()));
    return Done{};
  }

  Status open_control() {
    // It asks for no login, so a cluster that does has it only on request.
    const bool unasked = !options_.no_control && !options_.secure.tls && options_.secure.users.empty();
    const bool is_told = !options_.exec.empty() || !options_.ready_file.empty();
    if (!options_.control_port && !(unasked && (is_told || brokers_.front().port == ListenOptions{}.port))) return Done{};
    const Result<std::int32_t> port = control_.open(options_.control_bind, options_.control_port.value_or(is_told ? 0 : kUsualControlPort));
    if (port) control_at_ = host_and_port(host_told({.bind = options_.control_bind}), port.value());
    return port || !options_.control_port ? Status(Done{}) : port.error();
  }

  std::string ready_text(bool with_control) const {
    const auto line = [](const char* name, const std::string& value) { return value.empty() ? value : fmt::format("{}={}\n", name, value); };
    if (!options_.json) return line("bootstrap.servers", bootstrap_) + line("metrics", metrics_at_) + line("control", with_control ? control_at_ : "");
    using Json = nlohmann::ordered_json;
    const auto or_null = [](const std::string& text) { return text.empty() ? Json() : Json(text); };
    Json brokers = Json::array();
    for (std::size_t i = 0; i < brokers_.size(); ++i)
      brokers.push_back({{"id", i + 1}, {"host", brokers_[i].host}, {"port", brokers_[i].port}, {"rack", or_null(racks_.at(i))}});
    const Json all{{"bootstrap_servers", bootstrap_}, {"brokers", brokers},        {"control", or_null(control_at_)}, {"metrics", or_null(metrics_at_)},
                   {"pid", os::own_process()},        {"preset", options_.preset}, {"seed", options_.seed}};
    return json_text(all) + '\n';
  }

  Status tell() {
    if (Status written = write_client_files(client_files_); !written) return written;
    if (!options_.ready_file.empty()) {
      const Status written = os::replace_file(options_.ready_file, ready_text(true));
      if (!written) return Error{written.error().code, "--ready-file " + written.error().text};
      has_ready_file_ = true;
    }
    // What a command prints is its own.
    (options_.exec.empty() ? out_ : err_) << ready_text(options_.control_port.has_value()) << std::flush;
    return Done{};
  }

  Status begin_child() {
    if (options_.exec.empty()) return Done{};
    const Result<int> child = os::start({.line = os::shell_line(options_.exec), .environment = {{"KAFKA_BROKERS", bootstrap_}, {kControlVariable, control_at_.empty() ? kNoControl : control_at_}}});
    if (!child) return Error{child.error().code, wording_of("console.serve.error.cannot_start_shell"_msg) + child.error().text};
    child_ = child.value();
    child_waiter_ = std::thread([this, process = *child_] {
      os::wait_for(process);
      boost::asio::post(loop_, [this, process] {
        const int code = os::reap(process).value_or(kFaulty);
        code_ = code < 0 ? kBySignal - code : code;
        child_.reset();
        loop_.stop();
      });
    });
    return Done{};
  }

  void wait_for_signal() {
    signals_.async_wait([this](const boost::system::error_code& error, int) {
      if (error) return;
      end();
      wait_for_signal();
    });
  }

  /// A command keeps its cluster while it cleans up, unless it has to be told twice.
  void end() {
    if (!child_) return loop_.stop();
    if (std::exchange(ending_, true) || !os::send(*child_, os::Signal::end)) os::send(*child_, os::Signal::kill);
  }

  /// Lines of standard input do not wait for each other; their answers come out in their order.
  void take(const std::optional<std::string>& line) {
    if (!line) return options_.end_with_stdin && !ending_ ? end() : void();
    const LineKind kind = kind_of_line(*line);
    ending_ = ending_ || kind == LineKind::quit;
    if (kind == LineKind::command && !ending_)
      desk_.ask(*line, [this, &place = answers_.emplace_back()](const api::CommandResult& result) {
        place = result;
        print();
      });
    print();
  }

  void print() {
    for (; !answers_.empty() && answers_.front(); answers_.pop_front()) {
      const api::CommandResult& result = *answers_.front();
      const std::string output = options_.json ? answer_json(result) : result.output;
      if (!output.empty()) out_ << output << std::endl;
      if (!result.ok && !options_.json) err_ << result.error << std::endl;
      if (!result.warning.empty()) err_ << "warning: " << result.warning << std::endl;
      if (!result.ok) code_ = kFaulty;  // whoever runs a file of lines learns it at the end
    }
    if (ending_ && answers_.empty()) end();
  }

  const ServeOptions& options_;
  std::ostream& out_;
  std::ostream& err_;
  boost::asio::io_context loop_{1};
  boost::asio::signal_set signals_{loop_, SIGINT, SIGTERM};
  std::vector<std::string> racks_;
  CoreThread core_;
  Desk desk_{loop_, core_, [this] { loop_.stop(); }};
  ControlPort control_{loop_, desk_, [this] { end(); }};
  std::unique_ptr<MetricsPort> metrics_;
  std::vector<remote::Address> brokers_;
  std::vector<ClientFile> client_files_;
  std::string bootstrap_, metrics_at_, control_at_;
  std::deque<std::optional<api::CommandResult>> answers_;
  std::optional<int> child_;
  std::thread child_waiter_;
  bool has_ready_file_ = false, ending_ = false;
  int code_ = 0;
};

}  // namespace

int serve(const ServeOptions& options, std::ostream& out, std::ostream& err) {
  // Clients keep their cluster when the reader of its output has gone.
  os::survive_closed_pipes();
  Result<scenario::Session> session = serve_session(options);
  for (const std::string& line : session ? serve_lines(options).value() : std::vector<std::string>()) {
    const Text warning = ignored_settings_warning(scenario::parse_command(line).value(), session.value().cluster().world().preset);
    if (!warning.empty()) err << "warning: " << warning << '\n';
  }
  const Result<int> code = session ? Serving(options, std::move(session.value()), out, err).run() : session.error();
  if (code) return code.value();
  err << "highwater: " << code.error().text << '\n';
  return kFaulty;
}

}  // namespace hw::server
