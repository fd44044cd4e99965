#include "core/lab/cluster.h"

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <random>
#include <sstream>
#include <thread>

#include <fmt/format.h>

#include "core/base/java_properties.h"
#include "core/api/settings.h"
#include "core/base/secrets.h"
#include "core/lab/shared.h"
#include "core/protocol/wire_types.h"
#include "core/remote/client.h"
#include "core/remote/survey.h"
#include "core/server/login.h"
#include "core/server/secure.h"
#include "core/server/tls.h"
#include "core/system/output_file.h"
#include "core/system/private_files.h"

namespace hw::lab {
namespace {

namespace fs = std::filesystem;
using api::BrokerState;
using api::WhyNot;
using cmd::BrokerVerb;

constexpr std::chrono::milliseconds kBetweenLooks{100};
constexpr std::chrono::minutes kPatience{5};  // of a slow machine; what ends is told at once
constexpr int kLogLines = 6;
constexpr const char* kLoginBy = "SCRAM-SHA-256";
constexpr const char* kCertificate = "login.pem";

/// Kafka's tools take none that begins with "-".
std::string new_id() {
  std::random_device chance;
  protocol::Uuid out;
  do
    for (std::uint8_t& byte : out.bytes) byte = static_cast<std::uint8_t>(chance());
  while (out.text().starts_with("-"));
  return out.text();
}

Result<std::string> find_java() {
  const char* home = std::getenv("JAVA_HOME");
  if (const auto java = os::find_program("java", home != nullptr && *home != '\0' ? std::string(home) + "/bin" : std::string())) return *java;
  return refuse("Apache Kafka needs Java, which was not found: install a JRE (17 or newer for Kafka 4), or set JAVA_HOME");
}

Status write_file(const std::string& path, const std::string& text) { return os::replace_file(path, text, os::FileAccess::owner_only); }

std::string read_file(const std::string& path) {
  std::ifstream file(path);
  return {std::istreambuf_iterator<char>(file), {}};
}

/// Another node's meta.properties. Kafka's tool would take a second for each to write the same.
std::string meta_of(const std::string& formatted, std::int32_t id) {
  std::string out;
  std::istringstream lines(formatted);
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with("node.id=")) line = fmt::format("node.id={}", id);
    if (line.starts_with("directory.id=")) line = "directory.id=" + new_id();
    out += line + '\n';
  }
  return out;
}

constexpr const char* kLog4j2 = R"(status = error
appender.f.type = Console
appender.f.name = F
appender.f.layout.type = PatternLayout
appender.f.layout.pattern = %d{HH:mm:ss.SSS} %p %m (%c{1})%n
rootLogger.level = WARN
rootLogger.appenderRef.f.ref = F
)";
/// Kafka 3 has the older one.
constexpr const char* kLog4j1 = R"(log4j.rootLogger=WARN, F
log4j.appender.F=org.apache.log4j.ConsoleAppender
log4j.appender.F.layout=org.apache.log4j.PatternLayout
log4j.appender.F.layout.ConversionPattern=%d{HH:mm:ss.SSS} %p %m (%c{1})%n
)";

}  // namespace

Result<Release> find_release(const std::string& folder) {
  std::error_code error;
  for (const std::string& jars : {folder + "/libs", folder}) {
    for (const fs::directory_entry& entry : fs::directory_iterator(jars, error)) {
      const std::string name = entry.path().filename().string();
      // kafka_2.13-4.1.2.jar: the version of Scala, then Kafka's. Beside it may lie kafka_2.13-4.1.2-sources.jar.
      const std::size_t dash = name.find('-');
      if (!name.starts_with("kafka_") || !name.ends_with(".jar") || name.find('-', dash + 1) != std::string::npos) continue;
      const std::string version = name.substr(dash + 1, name.size() - dash - 5);
      if (version[0] < '3' && version[1] == '.') return refuse(fmt::format("{}: Apache Kafka {} needs ZooKeeper. Use version 3.3 or newer", folder, version));
      return Release{fs::absolute(jars).string(), version};
    }
  }
  return refuse(fmt::format("{}: Apache Kafka not found: expected an unpacked release, or the directory of its jar files", folder));
}

Result<os::WorkFolder> broker_folder(const std::string& path) {
  if (path.empty()) return os::WorkFolder::make_temporary();
  std::error_code error;
  std::filesystem::create_directories(path, error);
  if (!error && std::filesystem::is_empty(path, error)) return os::WorkFolder::kept(std::filesystem::absolute(path).string());
  const std::string why = error ? error.message() : "the directory must be empty, because the brokers write their data there";
  return Error{ErrorCode::INVALID_REQUEST, fmt::format("{}: {}", path, why)};
}

LabCluster::LabCluster(ClusterOptions options, Release release, std::string java, os::WorkFolder folder)
    : options_(std::move(options)), release_(std::move(release)), java_(std::move(java)), folder_(std::move(folder)) {}
LabCluster::~LabCluster() = default;

Result<std::unique_ptr<LabCluster>> LabCluster::start(ClusterOptions options) {
  Result<Release> release = find_release(options.kafka);
  if (!release.ok()) return release.error();
  Result<std::string> java = find_java();
  if (!java.ok()) return java.error();
  if (options.brokers.empty()) return refuse("a cluster needs at least one broker");
  Result<os::WorkFolder> folder = broker_folder(options.folder);
  if (!folder.ok()) return folder.error();
  std::unique_ptr<LabCluster> out(new LabCluster(std::move(options), release.value(), java.value(), std::move(folder.value())));
  for (const auto step : {&LabCluster::take_ports, &LabCluster::write_login, &LabCluster::write_files, &LabCluster::format}) {
    const Status done = (out.get()->*step)();
    if (!done.ok()) return done.error();
  }
  for (auto* all : {&out->controllers_, &out->nodes_})
    for (const auto& [id, node] : *all)
      if (const Status begun = out->run(id); !begun.ok()) return begun.error();
  const Status up = out->wait_until_up();
  if (!up.ok()) return up.error();
  return out;
}

Status LabCluster::take_ports() {
  std::uint16_t next = options_.port;
  for (const BrokerId id : options_.brokers) {
    Result<HeldPort> client = HeldPort::take_from(next), internal = HeldPort::take(0), controller = HeldPort::take(0);
    for (const auto* held : {&client, &internal, &controller})
      if (!held->ok()) return held->error();
    if (next != 0) next = static_cast<std::uint16_t>(client.value().port() + 1);
    const auto [place, is_new] = nodes_.emplace(id, Node{std::move(client.value()), std::move(internal.value()), std::move(controller.value()), {}});
    if (!is_new) return refuse(fmt::format("broker {} is listed twice", id.v));
    if (!options_.login.empty()) {
      Result<HeldPort> login = HeldPort::take(0);
      if (!login.ok()) return login.error();
      place->second.login.emplace(std::move(login.value()));
    }
  }
  std::vector<BrokerId> dedicated = options_.controller_ids;
  for (BrokerId id{kFirstControllerId}; std::ssize(dedicated) < options_.controllers; ++id.v)
    if (!nodes_.contains(id)) dedicated.push_back(id);
  if (options_.combined) dedicated.clear();
  options_.controller_ids = dedicated;
  for (const BrokerId id : dedicated) {
    const Result<HeldPort> port = HeldPort::take(0);
    if (!port.ok()) return port.error();
    controllers_.emplace(id, Node{port.value(), port.value(), port.value(), {}});
  }
  return Done{};
}

/// The certificate that all brokers show, and what a client needs to be let in.
Status LabCluster::write_login() {
  if (options_.login.empty()) return Done{};
  server::SecureOptions wanted;
  wanted.tls = true;
  wanted.users = {options_.login};
  wanted.mechanisms = {kLoginBy};
  // Kafka's own tool is told them in a list of its own making.
  if (options_.login.find_first_of(",]\"\\") != std::string::npos) return refuse("--login: the user name and password must not contain , ] \" or \\");
  if (!server::is_user_and_password(options_.login)) return refuse("--login: " + english("console.sasl.error.expected_user_and_password"_msg));
  server::ListenOptions port;
  const Result<std::string> client = server::secure(wanted, port);
  if (!client.ok()) return client.error();
  std::string bootstrap;
  for (const auto& [id, its] : nodes_) bootstrap += fmt::format("{}127.0.0.1:{}", bootstrap.empty() ? "" : ",", its.login->port());
  Status done = server::write_file("--login", login_file(), fmt::format("bootstrap.servers={}\n{}", bootstrap, client.value()), true);
  if (done.ok()) done = server::write_file("--login", folder_.path() + "/" + kCertificate, port.tls->own.key + port.tls->own.chain, true);
  return done;
}

/// Who votes, as one node is told: each way to a controller has a port of its own, so that it can be cut. Brokers keep to these addresses, which they would
/// not with controller.quorum.bootstrap.servers.
Result<std::string> LabCluster::voters_for(BrokerId id) {
  std::string out;
  for (const auto& [other, its] : options_.combined ? nodes_ : controllers_) {
    Result<std::uint16_t> way = its.controller.port();
    const auto end_of = [this](BrokerId one) { return nodes_.contains(one) ? node(one) : controller_node(one.v); };
    if (other != id) way = links_.open(end_of(id), end_of(other), its.controller.port());
    if (!way.ok()) return way.error();
    out += fmt::format("{}{}@127.0.0.1:{}", out.empty() ? "" : ",", other.v, way.value());
  }
  return out;
}

std::string LabCluster::properties_of(BrokerId id, const Node& node, const std::string& voters) const {
  const std::size_t copies = std::min<std::size_t>(3, nodes_.size()), in_sync = std::min<std::size_t>(2, nodes_.size());
  std::map<std::string, std::string> lines{
      {"node.id", std::to_string(id.v)},
      {"process.roles", options_.combined ? "broker,controller" : "broker"},
      {"controller.quorum.voters", voters},
      {"controller.listener.names", "CONTROLLER"},
      {"inter.broker.listener.name", "INTERNAL"},
      {"listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT,LOGIN:SASL_SSL"},
      {"log.dirs", path(id, "data")},
      {"offsets.topic.replication.factor", std::to_string(copies)},
      {"transaction.state.log.replication.factor", std::to_string(copies)},
      {"transaction.state.log.min.isr", std::to_string(in_sync)},
      {"share.coordinator.state.topic.replication.factor", std::to_string(copies)},
      {"share.coordinator.state.topic.min.isr", std::to_string(in_sync)},
      // 128 MB, which is half of the heap, and nothing that a lab compacts needs it.
      {"log.cleaner.dedupe.buffer.size", "16777216"},
  };
  lines["listeners"] = listeners_of(node, node.internal.port());
  if (options_.combined) lines["listeners"] += fmt::format(",CONTROLLER://127.0.0.1:{}", node.controller.port());
  if (!rack_of(id).empty()) lines["broker.rack"] = rack_of(id);
  if (node.login)
    lines.merge(std::map<std::string, std::string>{
        {"listener.name.login.ssl.keystore.type", "PEM"},
        {"listener.name.login.ssl.keystore.location", folder_.path() + "/" + kCertificate},
        {"listener.name.login.sasl.enabled.mechanisms", kLoginBy},
        {"listener.name.login.scram-sha-256.sasl.jaas.config", "org.apache.kafka.common.security.scram.ScramLoginModule required;"},
    });
  for (const auto& [key, value] : options_.settings) lines[key] = value;
  std::string out;
  for (const auto& [key, value] : lines) out += java_property_line(key, value);
  return out;
}

std::string LabCluster::listeners_of(const Node& node, std::uint16_t internal) const {
  std::string out = fmt::format("PLAINTEXT://127.0.0.1:{},INTERNAL://127.0.0.1:{}", node.client.port(), internal);
  if (node.login) out += fmt::format(",LOGIN://127.0.0.1:{}", node.login->port());
  return out;
}

Status LabCluster::write_files() {
  std::error_code error;
  const auto put = [&](BrokerId id, const std::string& text) -> Status {
    // Kafka writes the SCRAM credentials of --login into its metadata log with the default file mode.
    if (const Status made = os::make_folder_private(path(id, "")); !made) return refuse(fmt::format("{}: {}", path(id, ""), made.error().text));
    fs::create_directories(path(id, "data"), error);
    return write_file(path(id, "server.properties"), text);
  };
  Status done = write_file(folder_.path() + "/log4j2.properties", kLog4j2);
  if (done.ok()) done = write_file(folder_.path() + "/log4j.properties", kLog4j1);
  for (const auto& [id, its] : nodes_) {
    if (!done.ok()) return done;
    const Result<std::string> voters = voters_for(id);
    // The others come in by a port of ours.
    const Result<std::uint16_t> way = links_.open(std::nullopt, node(id), its.internal.port());
    if (!voters.ok()) return voters.error();
    if (!way.ok()) return way.error();
    done = put(id, properties_of(id, its, voters.value()) + fmt::format("advertised.listeners={}\n", listeners_of(its, way.value())));
  }
  // Some settings that people take for a broker's are the controller's: broker.session.timeout.ms.
  std::string text;
  for (const auto& [key, value] : options_.settings) text += java_property_line(key, value);
  for (const auto& [id, its] : controllers_) {
    if (!done.ok()) return done;
    const Result<std::string> voters = voters_for(id);
    if (!voters.ok()) return voters.error();
    done = put(id, text + fmt::format("process.roles=controller\nnode.id={}\ncontroller.quorum.voters={}\nlisteners=CONTROLLER://127.0.0.1:{}\n"
                                        "controller.listener.names=CONTROLLER\n", id.v, voters.value(), its.controller.port()) +
                       java_property_line("log.dirs", path(id, "data")));
  }
  return done;
}

std::vector<std::string> LabCluster::java_line(const std::vector<std::string>& options) const {
  // What begins soonest, and takes least of a machine that has all of them.
  std::vector<std::string> out{java_, "-Xshare:auto", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx256m", "-Djava.awt.headless=true",
                               fmt::format("-Dlog4j2.configurationFile={}/log4j2.properties", folder_.path()),
                               fmt::format("-Dlog4j.configuration=file:{}/log4j.properties", folder_.path()), "-cp", release_.jars + "/*"};
  out.insert(out.end(), options.begin(), options.end());
  return out;
}

Status LabCluster::format() {
  const BrokerId first = (options_.combined ? nodes_ : controllers_).begin()->first;
  std::vector<std::string> words{"kafka.tools.StorageTool", "format", "-t", new_id(), "-c", path(first, "server.properties")};
  if (const std::size_t colon = options_.login.find(':'); colon != std::string::npos)
    words.insert(words.end(), {"--add-scram", fmt::format("{}=[name={},password={}]", kLoginBy, options_.login.substr(0, colon), options_.login.substr(colon + 1))});
  // A feature level has no effect in server.properties. Kafka 3 has no eligible leader replicas to turn off.
  if (const auto elr = options_.settings.find(setting::kElrVersion); elr != options_.settings.end() && !(elr->second == "0" && release_.version.starts_with("3.")))
    words.insert(words.end(), {"--feature", fmt::format("{}={}", elr->first, elr->second)});
  const Result<int> tool = processes_.start(java_line(words), folder_.path(), path(first, "log.txt"));
  if (!tool.ok()) return tool.error();
  if (processes_.wait(tool.value()) != 0) return refuse(fmt::format("Apache Kafka could not format its storage: {}", end_of_log(first)));
  const std::string meta = read_file(path(first, "data/meta.properties"));
  for (const auto* all : {&controllers_, &nodes_})
    for (const auto& [id, its] : *all) {
      if (id == first) continue;
      // Controllers begin with the same records, which each version of Kafka keeps in another file.
      std::error_code error;
      if (options_.combined || all == &controllers_) fs::copy(path(first, "data"), path(id, "data"), fs::copy_options::recursive, error);
      if (error) return refuse(fmt::format("{}: {}", path(id, "data"), error.message()));
      if (const Status done = write_file(path(id, "data/meta.properties"), meta_of(meta, id.v)); !done.ok()) return done;
    }
  return Done{};
}

Status LabCluster::run(BrokerId id) {
  Node& node = node_of(id);
  for (HeldPort* port : {&node.client, &node.internal, &node.controller}) port->hand_over();
  if (node.login) node.login->hand_over();
  const Result<int> pid = processes_.start(java_line({"kafka.Kafka", path(id, "server.properties")}), folder_.path(), path(id, "log.txt"));
  if (!pid.ok()) return pid.error();
  node.pid = pid.value();
  node.paused = node.stopping = node.killed = node.up = false;
  return Done{};
}

Status LabCluster::wait_until_up() {
  const auto until = std::chrono::steady_clock::now() + kPatience;
  for (;; std::this_thread::sleep_for(kBetweenLooks)) {
    for (const auto& [id, its] : controllers_)
      if (!processes_.runs(its.pid)) return refuse(fmt::format("controller {} exited: {}", id.v, end_of_log(id)));
    bool up = true;
    for (auto& [id, node] : nodes_) {
      if (!processes_.runs(node.pid)) return refuse(fmt::format("broker {} exited: {}", id.v, end_of_log(id)));
      up = up && state(id) == BrokerState::running;
    }
    if (up) {
      Result<remote::Client> client = remote::Client::connect(addresses());
      remote::Seen seen;
      const bool answered = client.ok() && client.value().wait(remote::see_cluster(client.value().connection(), std::vector<std::string>{}, seen)).ok();
      if (answered && live_brokers(seen).size() == nodes_.size()) return Done{};
    }
    if (std::chrono::steady_clock::now() > until) return refuse(fmt::format("the brokers started but did not form a cluster: {}", end_of_log(nodes_.begin()->first)));
  }
}

std::vector<BrokerId> LabCluster::brokers() const {
  std::vector<BrokerId> out;
  for (const auto& [id, node] : nodes_) out.push_back(id);
  return out;
}

std::vector<BrokerId> LabCluster::controllers() const {
  std::vector<BrokerId> out;
  for (const auto& [id, node] : controllers_) out.push_back(id);
  return out;
}

std::string LabCluster::rack_of(BrokerId id) const {
  const std::vector<BrokerId>& ids = nodes_.contains(id) ? options_.brokers : options_.controller_ids;
  const std::vector<std::string>& racks = nodes_.contains(id) ? options_.racks : options_.controller_racks;
  return racks.empty() ? std::string() : racks[static_cast<std::size_t>(std::find(ids.begin(), ids.end(), id) - ids.begin()) % racks.size()];
}

std::vector<remote::Address> LabCluster::addresses() const {
  std::vector<remote::Address> out;
  for (const auto& [id, node] : nodes_) out.push_back(address(id));
  return out;
}

remote::Address LabCluster::address(BrokerId id) const { return {"127.0.0.1", nodes_.at(id).client.port()}; }

BrokerState LabCluster::state(BrokerId id) {
  Node& node = node_of(id);
  if (!processes_.runs(node.pid)) return node.killed || !node.stopping ? BrokerState::killed : BrokerState::stopped;
  if (node.paused) return BrokerState::paused;
  if (node.stopping) return BrokerState::shutting_down;
  // Its port opens once the controller lets it serve.
  node.up = node.up || is_open(node.client.port());
  return node.up ? BrokerState::running : BrokerState::starting;
}

WhyNot LabCluster::can(BrokerVerb verb, BrokerId id) {
  const BrokerState now = state(id);
  const bool gone = now == BrokerState::stopped || now == BrokerState::killed;
  switch (verb) {
    case BrokerVerb::start: return gone ? WhyNot::possible : WhyNot::already_running;
    case BrokerVerb::resume: return now == BrokerState::paused ? WhyNot::possible : WhyNot::not_paused;
    case BrokerVerb::kill: return gone ? WhyNot::already_stopped : WhyNot::possible;
    case BrokerVerb::pause: return gone ? WhyNot::already_stopped : now == BrokerState::paused ? WhyNot::already_paused : WhyNot::possible;
    case BrokerVerb::stop: break;
  }
  if (gone) return WhyNot::already_stopped;
  return now == BrokerState::paused ? WhyNot::paused_process : now == BrokerState::shutting_down ? WhyNot::shutting_down : WhyNot::possible;
}

Status LabCluster::act(BrokerVerb verb, BrokerId id) {
  Node& node = node_of(id);
  const auto signal = [&](os::Signal which, bool& state, bool then) -> Status {
    if (!processes_.signal(node.pid, which)) return refuse("this operating system can kill a process, but cannot pause it or stop it gracefully");
    state = then;
    return Done{};
  };
  switch (verb) {
    case BrokerVerb::stop: return signal(os::Signal::end, node.stopping, true);
    case BrokerVerb::kill: return signal(os::Signal::kill, node.killed, true);
    case BrokerVerb::pause: return signal(os::Signal::pause, node.paused, true);
    case BrokerVerb::resume: return signal(os::Signal::resume, node.paused, false);
    case BrokerVerb::start: break;
  }
  return run(id);
}

std::string LabCluster::end_of_log(BrokerId id) const {
  std::string all = read_file(path(id, "log.txt"));
  // The password of --login may contain blanks, where redact_secrets() would take it to end.
  const std::string password = "password=" + options_.login.substr(options_.login.find(':') + 1) + "]";
  for (std::size_t at = all.find(password); at != std::string::npos; at = all.find(password, at + 1))
    all.replace(at, password.size(), fmt::format("password={}]", kHiddenValue));
  std::size_t from = all.size();
  for (int lines = 0; from > 0 && lines <= kLogLines; --from) lines += all[from - 1] == '\n';
  return redact_secrets(from == 0 ? all : all.substr(from + 1));
}

}  // namespace hw::lab
