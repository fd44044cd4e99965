// A run with its timeline, as the window records it, but without an engine or sockets.
#pragma once

#include <array>
#include <map>
#include <string>

#include "core/cluster/apis/gate/frames.h"
#include "core/protocol/batch_build.h"
#include "core/scenario/saved/session_writer.h"
#include "lines.h"

namespace hw::tests {

class RecordedRun {
 public:
  explicit RecordedRun(const std::string& cluster, history::Timeline::Limits limits = {})
      : session_(session({cluster})), timeline_(*session_.start(), limits) {}

  Time now() const { return session_.cluster().now(); }
  scenario::SessionContents contents() const { return {timeline_, session_.made_by(), session_.cluster()}; }

  void command(const std::string& line) {
    run(session_, line);
    record();
  }
  /// The cluster may reject the line.
  void attempt(const std::string& line) {
    tests::attempt(session_, line);
    record();
  }

  /// Continues from an earlier time, on a new branch.
  void fork(Time at) {
    history::Replay replay = timeline_.replay(timeline_.current(), at);
    replay.run_to(at, INT64_MAX);
    const BranchId id = timeline_.fork(timeline_.current(), replay.cluster(), session_.cluster());
    timeline_.rename(id, "branch \"" + std::to_string(id.v) + "\"");
    session_.go_on_from(replay.cluster());
  }

  void open_ports() { take(external::Ports{}); }

  /// A real client sends one record to partition 0 of topic `t`, with acks=1.
  void produce(std::int32_t broker, std::string_view value) {
    std::int32_t& connection = connections_[broker];
    if (!session_.cluster().world().external.connections.contains(connection)) {
      connection = ++last_connection_;
      take(external::Opened{connection, BrokerId{broker}, "127.0.0.1:50000"});
    }
    take(produce_request(connection, value));
  }

  static external::Received produce_request(std::int32_t connection, std::string_view value) {
    const std::array records{protocol::NewRecord{.timestamp_ms = 1, .value = value}};
    const std::string batch = protocol::build_batch({}, records);
    // Produce version 3: the header with client id "c", no transactional id, acks, the timeout, one topic and one partition.
    const std::string frame = number(0, 2) + number(3, 2) + number(1, 4) + number(1, 2) + "c" + number(0xFFFF, 2) + number(1, 2) +
                              number(1000, 4) + number(1, 4) + number(1, 2) + "t" + number(1, 4) + number(0, 4) +
                              number(batch.size(), 4) + batch;
    return {wire::read_frame(std::make_shared<const std::string>(frame), connection).value().request};
  }

 private:
  static std::string number(std::size_t value, int bytes) {
    std::string out;
    while (bytes-- > 0) out += static_cast<char>(value >> (8 * bytes));
    return out;
  }

  void take(external::Input input) {
    session_.cluster().advance_to(now());
    const history::Place before = history::place_of(session_.cluster().world());
    session_.cluster().take(input);
    timeline_.record(before, std::move(input));
    record();
  }

  void record() {
    for (history::Entry& entry : session_.take_journal()) timeline_.record(entry.before, std::move(entry.input));
    session_.cluster().world().external.outbox.clear();
    timeline_.moved(session_.cluster());
  }

  scenario::Session session_;
  history::Timeline timeline_;
  std::map<std::int32_t, std::int32_t> connections_;  // By broker.
  std::int32_t last_connection_ = 0;
};

}  // namespace hw::tests
