#include "core/server/metrics.h"

#include <functional>
#include <thread>
#include <utility>

#include <boost/asio.hpp>
#include <fmt/format.h>

#include "core/api/snapshot_lookup.h"
#include "core/base/printable.h"
#include "core/base/search.h"
#include "core/server/address.h"

namespace hw::server {

void Counts::add(const std::vector<Event>& events) {
  for (const Event& e : events) {
    if (e.seq.v == 1) all_.clear(), missed_ = 0;  // another cluster
    ++all_[{e.kind, -1}];
    if (const auto* isr = e.knows<fact::Isr>()) {
      for (const BrokerId id : isr->from) all_[{EventKind::isr_shrunk, id.v}] += !is_among(isr->to, id) ? 1 : 0;
      for (const BrokerId id : isr->to) all_[{EventKind::isr_expanded, id.v}] += !is_among(isr->from, id) ? 1 : 0;
    } else if (e.broker.v >= 0) {
      ++all_[{e.kind, e.broker.v}];
    }
  }
}

std::int64_t Counts::of(EventKind kind, BrokerId broker) const {
  const auto found = all_.find({kind, broker.v});
  return found == all_.end() ? 0 : found->second;
}

namespace {

/// Whether `text` starts with what printable() writes for one byte.
bool starts_with_byte_escape(std::string_view text) {
  return text.size() >= 4 && text.starts_with("\\x") && text.substr(2, 2).find_first_not_of("0123456789abcdef") == std::string_view::npos;
}

/// Valid UTF-8 that differs for different names. Prometheus drops a series whose labels repeat those of another.
std::string distinct_printable(std::string_view name) {
  std::string out;
  for (std::size_t i = 0; i < name.size(); ++i) out += starts_with_byte_escape(name.substr(i)) ? "\\x5c" : name.substr(i, 1);
  return printable_lines(out);
}

/// A label's value as the format has it.
std::string quoted(const std::string& value) {
  std::string out;
  for (const char c : distinct_printable(value)) out += c == '\\' ? "\\\\" : c == '"' ? "\\\"" : c == '\n' ? "\\n" : std::string(1, c);
  return out;
}

class Page {
 public:
  /// The lines that follow are of this metric.
  void begin(const char* name, const char* type, const char* help) {
    name_ = name;
    text_ += fmt::format("# HELP {} {}\n# TYPE {} {}\n", name, help, name, type);
  }
  void line(std::int64_t value, const std::string& labels = {}) {
    text_ += labels.empty() ? fmt::format("{} {}\n", name_, value) : fmt::format("{}{{{}}} {}\n", name_, labels, value);
  }
  std::string take() { return std::move(text_); }

 private:
  std::string name_, text_;
};

struct OfBroker {
  std::int64_t leads = 0, replicas = 0, under_replicated = 0, under_min_isr = 0, at_min_isr = 0;
};

std::map<std::int32_t, OfBroker> by_broker(const api::Snapshot& s) {
  std::map<std::int32_t, OfBroker> out;
  for (const auto& b : s.brokers) out[b->id.v];
  for (const auto& t : s.topics)
    for (const auto& p : t->partitions) {
      for (const api::ReplicaView& r : p->replicas) ++out[r.broker.v].replicas;
      if (p->leader.v < 0) continue;
      OfBroker& b = out[p->leader.v];
      ++b.leads;
      b.under_replicated += p->under_replicated;
      b.under_min_isr += p->under_min_isr;
      b.at_min_isr += p->at_min_isr && !p->under_min_isr;
    }
  return out;
}

void add_brokers(Page& page, const api::Snapshot& s, const Counts& counts) {
  const auto all = by_broker(s);
  const auto each = [&](const char* name, const char* help, std::int64_t OfBroker::*value) {
    page.begin(name, "gauge", help);
    for (const auto& [id, b] : all) page.line(b.*value, fmt::format("broker=\"{}\"", id));
  };
  each("kafka_server_replicamanager_leadercount", "Partitions that the broker leads.", &OfBroker::leads);
  each("kafka_server_replicamanager_partitioncount", "Partitions with a replica on the broker.", &OfBroker::replicas);
  each("kafka_server_replicamanager_underreplicatedpartitions", "Under-replicated partitions that the broker leads.", &OfBroker::under_replicated);
  each("kafka_server_replicamanager_underminisrpartitioncount", "Partitions that the broker leads and that are under min ISR, so they reject "
                                                                "acks=all writes.", &OfBroker::under_min_isr);
  each("kafka_server_replicamanager_atminisrpartitioncount", "Partitions that the broker leads and that are at min ISR.", &OfBroker::at_min_isr);
  const auto grown = [&](const char* name, const char* help, EventKind kind) {
    page.begin(name, "counter", help);
    for (const auto& [id, b] : all) page.line(counts.of(kind, BrokerId{id}), fmt::format("broker=\"{}\"", id));
  };
  grown("kafka_server_replicamanager_isrshrinks_total", "ISR shrinks, by the broker that left the ISR.", EventKind::isr_shrunk);
  grown("kafka_server_replicamanager_isrexpands_total", "ISR expansions, by the broker that joined the ISR.", EventKind::isr_expanded);
  page.begin("kafka_server_brokertopicmetrics_failedproducerequests_total", "counter", "Failed produce requests.");
  for (const auto& b : s.brokers) page.line(b->failed_produce, fmt::format("broker=\"{}\"", b->id.v));
}

void add_controller(Page& page, const api::Snapshot& s, const Counts& counts) {
  std::int64_t partitions = 0, offline = 0, not_preferred = 0, active = 0, fenced = 0;
  for (const auto& b : s.brokers) {
    active += b->registration == api::Registration::unfenced || b->registration == api::Registration::in_controlled_shutdown;
    fenced += b->registration == api::Registration::fenced;
  }
  for (const auto& t : s.topics)
    for (const auto& p : t->partitions) {
      ++partitions;
      offline += p->leader.v < 0;
      not_preferred += p->leader != p->preferred;
    }
  const auto one = [&](const char* name, const char* help, std::int64_t value, const char* type = "gauge") {
    page.begin(name, type, help);
    page.line(value);
  };
  const bool has_one_controller = s.controllers.empty() && !s.zookeeper;
  one("kafka_controller_kafkacontroller_activecontrollercount", "Active controllers.", has_one_controller || s.controller >= 0 ? 1 : 0);
  one("kafka_controller_kafkacontroller_activebrokercount", "Active (unfenced) brokers.", active);
  one("kafka_controller_kafkacontroller_fencedbrokercount", "Fenced brokers.", fenced);
  one("kafka_controller_kafkacontroller_globaltopiccount", "Topics.", static_cast<std::int64_t>(s.topics.size()));
  one("kafka_controller_kafkacontroller_globalpartitioncount", "Partitions.", partitions);
  one("kafka_controller_kafkacontroller_offlinepartitionscount", "Partitions without a leader.", offline);
  one("kafka_controller_kafkacontroller_preferredreplicaimbalancecount", "Partitions that are not led by their preferred leader.", not_preferred);
  one("kafka_controller_controllerstats_leaderelectionrateandtimems_count", "Elections.",
      counts.of(EventKind::leader_changed) + counts.of(EventKind::leader_unclean), "counter");
  one("kafka_controller_controllerstats_uncleanleaderelections_total", "Unclean elections.", counts.of(EventKind::leader_unclean), "counter");
  one("highwater_missed_events_total", "Events missing from the counters because more occurred between two scrapes than are "
                                       "retained.", counts.missed(), "counter");
}

void add_logs(Page& page, const api::Snapshot& s) {
  page.begin("kafka_log_log_logendoffset", "gauge", "Log end offset of the partition's leader.");
  for (const auto& t : s.topics)
    for (const auto& p : t->partitions)
      for (const api::ReplicaView& r : p->replicas)
        if (r.leader) page.line(r.leo.v, fmt::format("topic=\"{}\",partition=\"{}\"", quoted(t->name), p->id.partition.v));
  page.begin("kafka_consumergroup_lag", "gauge", "Records that a group has not read yet.");
  for (const api::GroupView& g : s.groups) {
    // A test that waits for a lag of 0 must not pass because the lag is unknown.
    const bool hides_lag = !g.lag_known && !g.offsets_missing && g.lag == 0;
    if (!hides_lag) page.line(g.lag, fmt::format("consumergroup=\"{}\"", quoted(g.id)));
  }
  // These series have a name of their own, because sum(kafka_consumergroup_lag) would otherwise count each record twice.
  page.begin("kafka_consumergroup_group_lag", "gauge", "The high watermark minus the group's committed offset.");
  for (const api::GroupView& g : s.groups)
    for (const auto& lag : g.committed_lags) {
      const api::TopicView* topic = api::topic_in(s, lag.first.topic);
      if (topic == nullptr) continue;
      page.line(lag.second, fmt::format("group=\"{}\",topic=\"{}\",partition=\"{}\"", quoted(g.id), quoted(topic->name), lag.first.partition.v));
    }
}

}  // namespace

std::string metrics_text(const api::Snapshot& s, const Counts& counts) {
  Page page;
  add_brokers(page, s, counts);
  add_controller(page, s, counts);
  add_logs(page, s);
  return page.take();
}

// --- the port -------------------------------------------------------------------------------------------------------------

namespace {

using boost::asio::ip::tcp;
constexpr std::size_t kRequestMax = 8192;
constexpr auto kPatience = std::chrono::seconds(5);

/// One question and its answer. Lives as long as something of it is under way.
class Visit : public std::enable_shared_from_this<Visit> {
 public:
  Visit(tcp::socket socket, const MetricsPort::Text& text) : socket_(std::move(socket)), deadline_(socket_.get_executor()), text_(text) {}

  void begin() {
    auto self = shared_from_this();
    deadline_.expires_after(kPatience);
    deadline_.async_wait([self](const boost::system::error_code& error) {
      if (!error) self->end();
    });
    boost::asio::async_read_until(socket_, boost::asio::dynamic_buffer(request_, kRequestMax), "\r\n\r\n",
                                  [self](const boost::system::error_code& error, std::size_t) { error ? self->end() : self->answer(); });
  }

 private:
  void answer() {
    const bool asked = request_.starts_with("GET /metrics ") || request_.starts_with("GET /metrics?") || request_.starts_with("GET / ");
    const std::string body = asked ? text_() : "Not found. Metrics are at /metrics.\n";
    answer_ = fmt::format("HTTP/1.1 {}\r\nContent-Type: text/plain; version=0.0.4; charset=utf-8\r\nContent-Length: {}\r\nConnection: close\r\n\r\n{}",
                          asked ? "200 OK" : "404 Not Found", body.size(), body);
    auto self = shared_from_this();
    boost::asio::async_write(socket_, boost::asio::buffer(answer_), [self](const boost::system::error_code&, std::size_t) { self->end(); });
  }
  void end() {
    boost::system::error_code ignored;
    deadline_.cancel();
    socket_.shutdown(tcp::socket::shutdown_both, ignored);
    socket_.close(ignored);
  }

  tcp::socket socket_;
  boost::asio::steady_timer deadline_;
  const MetricsPort::Text& text_;
  std::string request_, answer_;
};

}  // namespace

MetricsPort::~MetricsPort() {
  loop_.stop();
  if (thread_.joinable()) thread_.join();
}

Result<std::unique_ptr<MetricsPort>> MetricsPort::open(const std::string& bind, std::int32_t port, Text text) {
  std::unique_ptr<MetricsPort> out(new MetricsPort(std::move(text)));
  const Result<std::int32_t> opened = open_port(out->acceptor_, "--metrics", bind, port);
  if (!opened) return opened.error();
  out->port_ = opened.value();
  accept_all(out->acceptor_, out->again_, [&page = out->text_](tcp::socket socket) { std::make_shared<Visit>(std::move(socket), page)->begin(); });
  out->thread_ = std::thread([&loop = out->loop_] { loop.run(); });
  return out;
}

}  // namespace hw::server
