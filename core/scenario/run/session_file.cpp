#include "core/scenario/run/session_file.h"

#include <map>
#include <utility>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "core/base/words.h"
#include "core/cluster/apis/gate/frames.h"
#include "core/history/state_hash.h"
#include "core/scenario/run/play.h"
#include "core/scenario/words/command_text.h"

#ifndef HIGHWATER_VERSION
#define HIGHWATER_VERSION "unknown"
#endif

namespace hw::scenario {
namespace {

using nlohmann::json;

Error bad_session(Text text) { return Error{ErrorCode::INVALID_REQUEST, std::move(text)}; }

json place_json(const history::Place& p) { return json::array({p.at.us, p.steps, p.inputs}); }

std::string hex(std::string_view bytes) {
  constexpr char kDigits[] = "0123456789abcdef";
  std::string out;
  out.reserve(bytes.size() * 2);
  for (const char c : bytes) {
    out += kDigits[static_cast<std::uint8_t>(c) >> 4];
    out += kDigits[static_cast<std::uint8_t>(c) & 15];
  }
  return out;
}

std::optional<std::string> unhex(std::string_view text) {
  const auto digit = [](char c) { return c >= '0' && c <= '9' ? c - '0' : c >= 'a' && c <= 'f' ? c - 'a' + 10 : -1; };
  if (text.size() % 2 != 0) return std::nullopt;
  std::string out;
  out.reserve(text.size() / 2);
  for (std::size_t i = 0; i < text.size(); i += 2) {
    const int high = digit(text[i]), low = digit(text[i + 1]);
    if (high < 0 || low < 0) return std::nullopt;
    out += static_cast<char>(high << 4 | low);
  }
  return out;
}

// --- writing --------------------------------------------------------------------------------------------------------------

struct InputJson {
  json operator()(const Command& command) const { return format_command(command); }
  json operator()(const external::Input& input) const { return visit(*this, input); }
  json operator()(const external::Ports& in) const {
    json ports = json::array();
    for (const auto& [id, e] : in.endpoints) ports.push_back({id.v, e.host, e.port});
    return {{"ports", ports}, {"epoch_ms", in.epoch_ms}};
  }
  json operator()(const external::Opened& in) const { return {{"opened", in.connection}, {"broker", in.broker.v}, {"peer", in.peer}}; }
  json operator()(const external::Received& in) const {
    const Result<protocol::WireBytes> frame = wire::write_frame(*in.request);
    HW_CHECK(frame.ok(), "a request that was read can be written");
    // Without the size in front of it.
    return {{"sent", in.request->connection}, {"frame", hex(frame.value().flat().substr(4))}};
  }
  json operator()(const external::Closed& in) const { return {{"closed", in.connection}, {"why", in.why.english()}}; }
  json operator()(const external::Warned& in) const { return {{"warned", in.because.english()}}; }
};

std::string line_of(const json& value) { return value.dump(-1, ' ', false, json::error_handler_t::replace) + "\n"; }

}  // namespace

std::optional<std::string> session_text(const history::Timeline& timeline, const cmd::CreateCluster& made_by, const Cluster& tip) {
  std::string out = line_of({{"format", "hwsession"},
                             {"version", 1},
                             {"program", HIGHWATER_VERSION},
                             {"cluster", format_command(made_by)},
                             {"current", timeline.current().v}});
  for (const auto& [id, b] : timeline.branches()) {
    if (b.forgotten > 0) return std::nullopt;
    json head = {{"branch", id.v}, {"name", b.name}, {"parent", b.parent.v}, {"fork", place_json(b.fork)}, {"end", place_json(b.end)}};
    if (b.made_by) head["cluster"] = format_command(*b.made_by);
    const Cluster* newest = id == timeline.current() ? &tip : b.tip.get();
    // Not in the middle of a moment: who comes there again comes to its end.
    if (newest != nullptr && history::place_of(newest->world()) == b.end && newest->world().timers.next_time() > newest->now())
      head["end_state"] = fmt::format("{:016x}", history::state_hash_without_texts(newest->world()));
    out += line_of(head);
    for (const history::Entry& e : b.journal) out += line_of(json::array({e.before.at.us, e.before.steps, visit(InputJson{}, e.input)}));
  }
  return out;
}

Status save_session(const std::string& path, const history::Timeline& timeline, const cmd::CreateCluster& made_by, const Cluster& tip) {
  if (const std::optional<std::string> text = session_text(timeline, made_by, tip)) return write_text_file(path, *text);
  return bad_session(Text::of("session.file.history_discarded"_msg, path));
}

// --- reading --------------------------------------------------------------------------------------------------------------

namespace {

// A line has a handful of values, one with the brokers' ports some for each of them. As JSON each takes many times its length.
constexpr std::size_t kValuesMax = 10000, kDepthMax = 8;

bool is_flat(std::string_view line) {
  std::size_t values = 0, depth = 0;
  bool quoted = false;
  for (std::size_t i = 0; i < line.size(); ++i) {
    const char c = line[i];
    if (quoted) {
      if (c == '\\') ++i;
      else if (c == '"') quoted = false;
    } else if (c == '"') {
      quoted = true;
    } else if (c == ',' || c == '[' || c == '{') {
      if (++values > kValuesMax || (c != ',' && ++depth > kDepthMax)) return false;
    } else if ((c == ']' || c == '}') && depth > 0) {
      --depth;
    }
  }
  return true;
}

// Far beyond what anybody has run: years of the cluster's time, and events that take an hour to run through. A file may say any number;
// long before that whoever opens it has said to stop.
constexpr std::int64_t kStepsMax = 4'000'000'000;
constexpr Duration kTimeMax = secs(std::int64_t{100} * 365 * 24 * 3600);
// Each keeps states of its own.
constexpr std::size_t kBranchesMax = 2000;
constexpr std::int64_t kEventsBetweenLooks = 4096;
// Another version may come to the same moment after some more events.
constexpr std::int64_t kStepsOfOthers = 1000;

class Opening {
 public:
  Opening(std::string path, std::function<bool()> stop) : path_(std::move(path)), stop_(std::move(stop)) {}

  Result<OpenedSession> run(std::string_view text) {
    try {
      return run_all(text);
    } catch (const Stopped&) {
      return here(Text::of("session.file.run_too_long"_msg, run_));
    }
  }

 private:
  Result<OpenedSession> run_all(std::string_view text) {
    while (!text.empty()) {
      const std::size_t end = text.find('\n');
      const std::string_view line = text.substr(0, end);
      text.remove_prefix(end == std::string_view::npos ? text.size() : end + 1);
      ++line_;
      if (line.find_first_not_of(" \t\r") == std::string_view::npos) continue;
      if (!is_flat(line)) return here(Text::of("session.file.line_too_complex"_msg, kValuesMax));
      const json value = json::parse(line, nullptr, false);
      if (value.is_discarded()) return here("session.file.invalid_json"_msg);
      Status taken = Done{};
      try {
        taken = line_ == 1 ? begin(value) : value.is_object() ? begin_branch(value) : input(value);
      } catch (const Unbelievable&) {
        return here(Text::of("session.file.position_out_of_range"_msg, kStepsMax));
      } catch (const OtherKind&) {
        return here("session.file.invalid_number"_msg);
      } catch (const json::exception&) {
        return here("session.file.invalid_value"_msg);
      }
      if (!taken) return taken.error();
    }
    if (!out_.timeline) return here("session.file.missing_header"_msg);
    return finish();
  }

  Error here(const Text& text) const { return bad_session(Text::of("{0}:{1}: {2}"_msg, path_, std::max<std::size_t>(line_, 1), text)); }
  void may_differ(const std::string& text) {
    if (differs_++ == 0) first_difference_ = fmt::format("line {}: {}", line_, text);
  }

  Status begin(const json& head) {
    if (!head.is_object() || head.value("format", "") != "hwsession") return here("session.file.missing_header"_msg);
    if (head.at("version") != 1)
      return here(Text::of("session.file.unsupported_version"_msg, head.at("version").dump()));
    program_ = head.value("program", "unknown");
    const Result<cmd::CreateCluster> command = cluster_of(head);
    if (!command) return command.error();
    const Answer made = out_.session.execute(command.value());
    if (!made.ok) return here(made.error.text);
    out_.timeline.emplace(*out_.session.start());
    current_ = BranchId{number(head.at("current"))};
    cluster_ = *out_.session.start();
    return Done{};
  }

  Result<cmd::CreateCluster> cluster_of(const json& head) const {
    Result<Command> command = parse_command(head.at("cluster").get<std::string>());
    if (!command) return here(command.error().text);
    const auto* made_by = get_if<cmd::CreateCluster>(&command.value());
    if (made_by == nullptr) return here("session.file.invalid_cluster_command"_msg);
    return *made_by;
  }

  Status leave(BranchId parent, const json& head, BranchId id) {
    const history::Place fork = place(head.at("fork"));
    history::Replay replay = out_.timeline->replay(ids_[parent], fork);
    while (!replay.run_to(fork, kEventsBetweenLooks)) look(kEventsBetweenLooks);
    if (replay.place() != fork) may_differ(wording_of("console.session.file.mismatch.fork_point"_msg));
    ids_[id] = out_.timeline->fork(ids_[parent], replay.cluster(), cluster_);
    cluster_ = replay.cluster();
    return Done{};
  }

  /// A branch whose brokers were set otherwise from the start.
  Status begin_again(const json& head, BranchId id) {
    const Result<cmd::CreateCluster> command = cluster_of(head);
    if (!command) return command.error();
    Result<Cluster> start = Cluster::create(command.value());
    if (!start) return here(start.error().text);
    ids_[id] = out_.timeline->begin_again(command.value(), start.value(), cluster_);
    cluster_ = std::move(start.value());
    return Done{};
  }

  Status begin_branch(const json& head) {
    if (const Status ended = end_branch(); !ended) return ended;
    const BranchId id{number(head.at("branch"))}, parent{number(head.at("parent"))};
    if (ids_.contains(id)) return here(Text::of("session.file.duplicate_branch"_msg, id.v));
    if (ids_.size() >= kBranchesMax) return here(Text::of("session.file.too_many_branches"_msg, kBranchesMax));
    if (parent.v < 0) {
      if (!ids_.empty()) return here("session.file.branch_without_parent"_msg);
      ids_[id] = out_.timeline->current();
    } else {
      if (!ids_.contains(parent)) return here(Text::of("session.file.parent_not_defined"_msg, id.v));
      if (const Status begun = head.contains("cluster") ? begin_again(head, id) : leave(parent, head, id); !begun) return begun;
    }
    out_.timeline->rename(ids_[id], head.value("name", ""));
    end_ = place(head.at("end"));
    head_line_ = line_;
    state_ = head.value("end_state", "");
    counted_ = head.contains("state");
    open_ = true;
    return Done{};
  }

  Status input(const json& row) {
    if (!open_) return here("session.file.input_before_branch"_msg);
    const history::Place before = place(row, 0u);
    Result<history::Input> what = read(row.at(2));
    if (!what) return what.error();
    go(before);
    const history::Place at = history::place_of(cluster_.world());
    if (at.steps != before.steps || at.at != before.at) may_differ(wording_of("console.session.file.mismatch.position"_msg));
    if (const auto* command = get_if<Command>(&what.value())) {
      const Result<Outcome> outcome = cluster_.execute(*command);
      if (!outcome.ok()) {
        may_differ(outcome.error().text);
        return Done{};
      }
    } else {
      history::apply(cluster_, what.value());
    }
    out_.timeline->record(at, std::move(what.value()));
    return Done{};
  }

  Result<history::Input> read(const json& value) {
    if (value.is_string()) {
      Result<Command> command = parse_command(value.get<std::string>());
      if (!command) return here(command.error().text);
      return history::Input{std::move(command.value())};
    }
    if (value.contains("ports")) {
      external::Ports ports;
      for (const json& p : value.at("ports"))
        ports.endpoints[BrokerId{number(p.at(0))}] = Endpoint{p.at(1).get<std::string>(), number(p.at(2))};
      ports.epoch_ms = whole(value.at("epoch_ms"));
      return history::Input{external::Input{std::move(ports)}};
    }
    if (value.contains("opened")) {
      external::Opened in{number(value.at("opened")), BrokerId{number(value.at("broker"))}, value.at("peer").get<std::string>()};
      if (cluster_.world().broker(in.broker) == nullptr) return here("session.file.unknown_broker"_msg);
      return history::Input{external::Input{std::move(in)}};
    }
    if (value.contains("closed"))
      return history::Input{external::Input{external::Closed{number(value.at("closed")), value.value("why", "")}}};
    if (value.contains("warned")) return history::Input{external::Input{external::Warned{value.at("warned").get<std::string>()}}};
    if (!value.contains("sent")) return here("session.file.unknown_input_type"_msg);
    const std::optional<std::string> bytes = unhex(value.at("frame").get<std::string>());
    if (!bytes) return here("session.file.frame_not_hexadecimal"_msg);
    Result<wire::ReadFrame> frame = wire::read_frame(std::make_shared<const std::string>(*bytes), number(value.at("sent")));
    if (!frame) return here(frame.error().text);
    if (!frame.value().request) return here("session.file.frame_not_request"_msg);
    return history::Input{external::Input{external::Received{std::move(frame.value().request)}}};
  }

  /// Called after so many events.
  void look(std::int64_t events) {
    run_ += events;
    if (stop_ && run_ - looked_ >= kEventsBetweenLooks && stop_()) throw Stopped{};
    if (run_ - looked_ >= kEventsBetweenLooks) looked_ = run_;
  }

  // What these find is caught in run().
  struct Stopped {};
  struct Unbelievable {};
  struct OtherKind {};

  history::Place place(const json& value) const { return place(value, value.at(2)); }
  history::Place place(const json& value, const json& inputs) const {
    const history::Place out{Time{whole(value.at(0))}, whole(value.at(1)), whole(inputs)};
    if (out.at > Time{} + kTimeMax || out.steps > kStepsMax) throw Unbelievable{};
    return out;
  }
  static std::int64_t whole(const json& value) {
    if (!value.is_number_unsigned() || value.get<std::uint64_t>() > static_cast<std::uint64_t>(INT64_MAX)) throw Unbelievable{};
    return value.get<std::int64_t>();
  }
  /// json would cut a number that is too large down to what fits.
  static std::int32_t number(const json& value) {
    const bool fits = value.is_number_integer() && value == value.get<std::int32_t>();
    if (!fits) throw OtherKind{};
    return value.get<std::int32_t>();
  }

  /// As far as it was when it was saved. A file may say any time: what takes many more events than it says is another run, and is followed no
  /// further.
  void go(const history::Place& to) {
    World& world = cluster_.world();
    const std::int64_t most = to.steps + to.steps / 4 + kStepsOfOthers;
    while (world.timers.next_time() <= to.at && world.steps < most) {
      const std::int64_t before = world.steps;
      cluster_.next_moment();
      out_.timeline->moved(cluster_);
      look(world.steps - before);
    }
    if (to.at > world.now() && to.at <= world.timers.next_time()) world.timers.advance_to(to.at);
    out_.timeline->moved(cluster_);
  }

  Status end_branch() {
    if (!open_) return Done{};
    if (end_.at < cluster_.now()) return here("session.file.branch_ends_early"_msg);
    // How far it goes was said where it began.
    const std::size_t now = std::exchange(line_, head_line_);
    go(end_);
    line_ = now;
    const auto is_saved = [&](std::uint64_t hash) { return state_ == fmt::format("{:016x}", hash); };
    // Release 0.1.0 saved the hash with texts.
    if (!state_.empty() && !is_saved(history::state_hash_without_texts(cluster_.world())) && !is_saved(history::state_hash(cluster_.world())))
      may_differ(wording_of("console.session.file.mismatch.end_state"_msg));
    if (counted_ && cluster_.world().steps != end_.steps) may_differ(wording_of("console.session.file.mismatch.event_count"_msg));
    open_ = false;
    return Done{};
  }

  Result<OpenedSession> finish() {
    if (const Status ended = end_branch(); !ended) return ended.error();
    if (ids_.empty()) return here("session.file.no_branches"_msg);
    if (!ids_.contains(current_)) return here(Text::of("session.file.current_branch_missing"_msg, current_.v));
    out_.session.go_on_from(out_.timeline->switch_to(ids_[current_], cluster_));
    if (differs_ > 0)
      out_.warning = english("console.session.file.warning.replay_differs"_msg, program_,
                                 differs_, first_difference_);
    return std::move(out_);
  }

  std::string path_, program_, first_difference_, state_;
  std::function<bool()> stop_;
  std::int64_t run_ = 0, looked_ = 0;  // events
  std::size_t line_ = 0, head_line_ = 0, differs_ = 0;
  OpenedSession out_;
  std::map<BranchId, BranchId> ids_;  // of the file -> of the timeline
  BranchId current_;
  Cluster cluster_ = empty();
  history::Place end_;
  bool open_ = false;
  bool counted_ = false;  // by a version that told states by other numbers: its events must do

  static Cluster empty() {
    cmd::CreateCluster how;
    how.ids = {BrokerId{0}};
    return std::move(Cluster::create(how).value());
  }
};

}  // namespace

Result<OpenedSession> open_session(const std::string& path, std::function<bool()> stop) {
  Result<std::string> text = read_text_file(path);
  if (!text.ok()) return text.error();
  return read_session(path, text.value(), std::move(stop));
}

Result<OpenedSession> read_session(const std::string& path, std::string_view text, std::function<bool()> stop) {
  return Opening(path, std::move(stop)).run(text);
}

std::string scenario_of(const history::Timeline& timeline, const cmd::CreateCluster& made_by, BranchId branch, history::Place upto) {
  const cmd::CreateCluster* own = timeline.made_by(branch);
  std::string out = format_command(own != nullptr ? *own : made_by) + "\n";
  Time clock;
  bool clients = false;
  const auto advance_to = [&](Time when) {
    if (when > clock) out += fmt::format("advance {}\n", format_duration(when - clock));
    clock = when;
  };
  timeline.for_each_input(branch, [&](const history::Entry& e) {
    if (e.before >= upto) return;
    const auto* command = get_if<Command>(&e.input);
    if (command == nullptr) {
      clients = true;
      return;
    }
    advance_to(e.before.at);
    // A scenario waits until the records of a produce are answered; here it went on meanwhile.
    out += format_command(*command) + "\n";
  });
  advance_to(upto.at);
  if (clients) out = wording_of("console.session.file.export.real_clients_omitted"_msg) + out;
  return out;
}

Status save_scenario(const std::string& path, const history::Timeline& timeline, const cmd::CreateCluster& made_by, BranchId branch,
                     history::Place upto) {
  return write_text_file(path, scenario_of(timeline, made_by, branch, upto));
}

}  // namespace hw::scenario
