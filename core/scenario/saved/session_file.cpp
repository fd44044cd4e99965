#include "core/scenario/saved/session_file.h"

#include <fstream>
#include <map>
#include <new>
#include <sstream>
#include <utility>

#include <fmt/format.h>

#include "core/console/lines/parse_line.h"
#include "core/scenario/play/link.h"
#include "core/base/decode.h"
#include "core/base/json.h"
#include "core/base/printable.h"
#include "core/base/words.h"
#include "core/cluster/apis/gate/frames.h"
#include "core/cluster/settings/former_rules.h"
#include "core/scenario/play/play.h"
#include "core/scenario/saved/session_outcome.h"
#include "core/scenario/saved/session_stream.h"
#include "core/language/with_preset.h"

namespace hw::scenario {
namespace {

using nlohmann::json;

Error bad_session(Text text) { return Error{ErrorCode::INVALID_REQUEST, std::move(text)}; }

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
constexpr std::int64_t kEventsBetweenLooks = 4096;
// Another version may come to the same moment after some more events.
constexpr std::int64_t kStepsOfOthers = 1000;

// Version 1 does not name the default preset. It was 4.4 in release 0.1.0, and 4.1 in commit fad878c, whose files have the key "state".
constexpr std::string_view kPresetOfRelease010 = "4.4", kPresetOfFad878c = "4.1";
struct SavedByFad878c {};

class Opening {
 public:
  Opening(std::string path, std::istream& in, std::string_view preset, const SessionMonitor& monitor, SessionRules rules)
      : path_(std::move(path)), source_(in), preset_(preset), monitor_(monitor), rules_(rules) {}

  Result<OpenedSession> run() {
    Status opened = Done{};
    try {
      opened = read_lines();
      if (opened) opened = finish();
    } catch (const Stopped&) {
      return here(Text::of("session.file.run_too_long"_msg, run_));
    } catch (const std::bad_alloc&) {
      if (saved_.branches.empty()) throw;
      opened = here(Text("memory.exhausted"_msg));
    } catch (const std::exception& fault) {
      if (saved_.branches.empty()) throw;
      opened = here(fault.what());
    }
    if (opened) return std::move(out_);
    if (saved_.branches.empty() && !damage_.empty()) return here(Text::of("session.file.nothing_readable"_msg, damage_));
    if (saved_.branches.empty()) return opened.error();
    // Whatever is wrong with the inputs, the user can still see the outcome.
    out_.timeline.reset();
    warn(Text::of("session.warning.cannot_replay"_msg, opened.error().text));
    return std::move(out_);
  }

 private:
  Status read_lines() {
    std::string line;
    while (source_.read_line(line)) {
      ++line_;
      look(0);
      if (line.find_first_not_of(" \t\r") == std::string_view::npos) continue;
      if (!is_flat(line)) return here(Text::of("session.file.line_too_complex"_msg, kValuesMax));
      const json value = parse_json(line);
      if (value.is_discarded() && source_.at_unterminated_line()) damage_ = "session.file.truncated"_msg;
      if (!damage_.empty()) break;
      if (value.is_discarded()) return here("session.file.invalid_json"_msg);
      Status taken = Done{};
      try {
        taken = line_ == 1 ? begin(value) : value.is_object() ? object(value) : input(value);
      } catch (const Unbelievable&) {
        return here(Text::of("session.file.position_out_of_range"_msg, kStepsMax));
      } catch (const OtherKind&) {
        return here("session.file.invalid_number"_msg);
      } catch (const json::exception&) {
        return here("session.file.invalid_value"_msg);
      }
      if (!taken && source_.fault() == SessionSource::Fault::none) return taken;
    }
    switch (source_.fault()) {
      case SessionSource::Fault::none: break;
      case SessionSource::Fault::truncated: damage_ = "session.file.truncated"_msg; break;
      case SessionSource::Fault::damaged: damage_ = "session.file.damaged"_msg; break;
      case SessionSource::Fault::too_large: return here(Text::of("session.file.too_large"_msg, kSessionBytesMax >> 30));
      case SessionSource::Fault::line_too_long: return here(Text::of("session.file.line_too_long"_msg, kSessionLineBytesMax >> 20));
    }
    if (!out_.timeline) return here(damage_.empty() ? Text("session.file.missing_header"_msg) : damage_);
    // Version 1 has no last line, but it says how many inputs a branch has and which branch is the current one.
    const bool whole = version_ == 1 ? !open_ || (inputs_missing_ <= 0 && ids_.rbegin()->first >= current_) : ended_;
    if (!whole && damage_.empty()) damage_ = "session.file.truncated"_msg;
    return Done{};
  }

  Status object(const json& line) {
    const std::string type = version_ == 1 ? "branch" : line.at("type").get<std::string>();
    if (type == "branch") return begin_branch(line);
    if (type == "end") ended_ = true;
    else if (!read_outcome_line(line, saved_)) return here("session.file.invalid_value"_msg);
    if (saved_.branches.size() > kSessionBranchesMax) return here(Text::of("session.file.too_many_branches"_msg, kSessionBranchesMax));
    return Done{};
  }

  void warn(Text text) {
    api::SessionWarning warning{std::move(text), !damage_.empty(), out_.timeline.has_value(), std::nullopt};
    if (!saved_.branches.empty()) warning.saved = std::move(saved_);
    out_.warning = std::make_shared<const api::SessionWarning>(std::move(warning));
  }

  Error here(const Text& text) const { return bad_session(Text::of("{0}:{1}: {2}"_msg, path_, std::max<std::size_t>(line_, 1), text)); }
  void may_differ(const std::string& text) {
    if (differs_++ == 0) first_difference_ = fmt::format("line {}: {}", line_, text);
  }

  Status begin(const json& head) {
    if (!head.is_object() || head.value("format", "") != "hwsession") return here("session.file.missing_header"_msg);
    if (head.at("version") != 1 && head.at("version") != 2)
      return here(Text::of("session.file.unsupported_version"_msg, json_text(head.at("version"))));
    version_ = number(head.at("version"));
    saved_.program = printable(head.value("program", "unknown"));
    saved_.preset = printable(head.value("preset", ""));
    saved_.has_details = head.value("details", true);
    if (head.contains("open_at")) out_.open_at = Time{whole(head.at("open_at"))};
    if (head.contains("caption"))
      out_.caption = {printable(head.at("caption").value("headline", "")), printable(head.at("caption").value("explanation", ""))};
    if (head.contains("compression")) source_.decompress_rest();
    const Result<cmd::CreateCluster> command = cluster_of(head);
    if (!command) return command.error();
    const Answer made = out_.session.execute(command.value());
    if (!made.ok) return here(made.error.text);
    out_.timeline.emplace(*out_.session.start());
    current_ = BranchId{number(head.at("current"))};
    saved_.current_branch = current_.v;
    cluster_ = *out_.session.start();
    return Done{};
  }

  Result<cmd::CreateCluster> cluster_of(const json& head) {
    std::string text = head.at("cluster").get<std::string>();
    if (text.find(" preset=") == std::string::npos) text += fmt::format(" preset={}", preset_);
    Result<Command> command = parse_command(text);
    if (!command) return here(command.error().text);
    auto* made_by = get_if<cmd::CreateCluster>(&command.value());
    if (made_by == nullptr) return here("session.file.invalid_cluster_command"_msg);
    // A run that was itself opened from an earlier release names its rules.
    const std::string release = saved_.program.substr(0, saved_.program.rfind('.'));
    if (made_by->rules.empty() && has_former_rules(release)) made_by->rules = release;
    if (rules_.todays && !made_by->rules.empty()) replaced_rules_ = std::exchange(made_by->rules, {});
    made_by->corrected = rules_.corrected;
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
    if (version_ == 1 && head.contains("state") && preset_ != kPresetOfFad878c) throw SavedByFad878c{};
    if (const Status ended = end_branch(); !ended) return ended;
    const BranchId id{number(head.at("branch"))}, parent{number(head.at("parent"))};
    if (ids_.contains(id)) return here(Text::of("session.file.duplicate_branch"_msg, id.v));
    if (ids_.size() >= kSessionBranchesMax) return here(Text::of("session.file.too_many_branches"_msg, kSessionBranchesMax));
    if (parent.v < 0) {
      if (!ids_.empty()) return here("session.file.branch_without_parent"_msg);
      ids_[id] = out_.timeline->current();
    } else {
      if (!ids_.contains(parent)) return here(Text::of("session.file.parent_not_defined"_msg, id.v));
      if (const Status begun = head.contains("cluster") ? begin_again(head, id) : leave(parent, head, id); !begun) return begun;
    }
    out_.timeline->rename(ids_[id], head.value("name", ""));
    end_ = place(head.at("end"));
    fork_ = place(head.at("fork"));
    inputs_missing_ = end_.inputs - fork_.inputs;
    branch_ = id;
    head_line_ = line_;
    open_ = true;
    return Done{};
  }

  Status input(const json& row) {
    if (!open_) return here("session.file.input_before_branch"_msg);
    const history::Place before = place(row, 0u);
    Result<history::Input> what = read(row.at(version_ == 1 ? 2 : 1));
    --inputs_missing_;
    if (!what) return what.error();
    go(before);
    const history::Place at = history::place_of(cluster_.world());
    if (!has_reached(before)) may_differ(wording_of("console.session.file.mismatch.position"_msg));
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
    out_.timeline->raise_journal_limit();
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
    std::optional<std::string> bytes = value.contains("bytes") ? std::string() : unhex(value.at("frame").get_ref<const std::string&>());
    if (value.contains("bytes") && !source_.read_bytes(static_cast<std::size_t>(whole(value.at("bytes"))), *bytes)) return here("session.file.truncated"_msg);
    if (!bytes) return here("session.file.frame_not_hexadecimal"_msg);
    Result<wire::ReadFrame> frame = wire::read_frame(std::make_shared<const std::string>(std::move(*bytes)), number(value.at("sent")));
    if (!frame) return here(frame.error().text);
    if (!frame.value().request) return here("session.file.frame_not_request"_msg);
    return history::Input{external::Input{external::Received{std::move(frame.value().request)}}};
  }

  /// Called after so many events.
  void look(std::int64_t events) {
    run_ += events;
    // Reading a kilobyte costs about as much as an event.
    const std::int64_t work = run_ + source_.bytes_read() / 1024;
    if (work - looked_ < kEventsBetweenLooks) return;
    looked_ = work;
    if (monitor_.stop && monitor_.stop()) throw Stopped{};
    if (!monitor_.progress || !open_ || end_.at <= fork_.at) return;
    const double of_branch = std::clamp((cluster_.now() - fork_.at).seconds() / (end_.at - fork_.at).seconds(), 0.0, 1.0);
    monitor_.progress((static_cast<double>(ids_.size() - 1) + of_branch) / static_cast<double>(std::max(ids_.size(), saved_.branches.size())));
  }

  // What these find is caught in run().
  struct Stopped {};
  struct Unbelievable {};
  struct OtherKind {};

  history::Place place(const json& value) const { return place(value, value.at(version_ == 1 ? 2 : 1)); }
  history::Place place(const json& value, const json& inputs) const {
    const history::Place out{Time{whole(value.at(0))}, version_ == 1 ? whole(value.at(1)) : 0, whole(inputs)};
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
  /// further. Version 2 does not count events, because a change of rules changes their number.
  void go(const history::Place& to) {
    World& world = cluster_.world();
    const std::int64_t most = version_ == 1 ? to.steps + to.steps / 4 + kStepsOfOthers : kStepsMax;
    while (world.timers.next_time() <= to.at && world.steps < most) {
      const std::int64_t before = world.steps;
      cluster_.next_moment();
      out_.timeline->moved(cluster_);
      look(std::max<std::int64_t>(world.steps - before, 1));
    }
    if (to.at > world.now() && to.at <= world.timers.next_time()) world.timers.advance_to(to.at);
    out_.timeline->moved(cluster_);
  }

  /// Version 1 also says how many events had run. Commit fad878c counted them in another way.
  bool has_reached(const history::Place& saved) const {
    const bool counts_events = version_ == 1 && preset_ != kPresetOfFad878c;
    return cluster_.now() == saved.at && (!counts_events || cluster_.world().steps == saved.steps);
  }

  Status end_branch() {
    if (!open_) return Done{};
    if (end_.at < cluster_.now()) return here("session.file.branch_ends_early"_msg);
    // How far it goes was said where it began.
    const std::size_t now = std::exchange(line_, head_line_);
    go(end_);
    line_ = now;
    // The hash in "end_state" is not compared: it covers wording and causes, which are not history.
    if (!has_reached(end_)) may_differ(wording_of("console.session.file.mismatch.end_state"_msg));
    const auto saved = std::find_if(saved_.branches.begin(), saved_.branches.end(), [&](const api::SavedBranch& b) { return b.id == branch_.v; });
    if (!departure_ && saved != saved_.branches.end()) {
      api::SavedBranch corrected = *saved;
      correct_deliveries(corrected, cluster_.world());
      departure_ = first_difference(corrected, outcome_of(out_.timeline->branch(ids_[branch_]), cluster_), saved_.has_details);
    }
    open_ = false;
    return Done{};
  }

  Status finish() {
    if (!damage_.empty() && ids_.empty()) return here(damage_);
    // The time after the last input that was read would be a run that never happened.
    if (!damage_.empty() && inputs_missing_ > 0) open_ = false;
    if (const Status ended = end_branch(); !ended) return ended;
    if (ids_.empty()) return here("session.file.no_branches"_msg);
    if (!damage_.empty() && !ids_.contains(current_)) current_ = branch_;
    if (!ids_.contains(current_)) return here(Text::of("session.file.current_branch_missing"_msg, current_.v));
    out_.session.go_on_from(out_.timeline->switch_to(ids_[current_], cluster_));
    if (!damage_.empty()) warn(Text::of("session.warning.partly_read"_msg, here(damage_).text));
    else if (!replaced_rules_.empty() && (departure_ || differs_ > 0))
      warn(Text::of("session.warning.rerun_differs"_msg, replaced_rules_, departure_.value_or(Text())));
    else if (departure_) warn(Text::of("session.warning.replay_differs"_msg, saved_.program, *departure_));
    else if (differs_ > 0) warn(english("console.session.file.warning.replay_differs"_msg, saved_.program, differs_, first_difference_));
    return Done{};
  }

  std::string path_, first_difference_, replaced_rules_;
  SessionSource source_;
  std::string_view preset_;  // of a `cluster` command that names none
  const SessionMonitor& monitor_;
  SessionRules rules_;
  std::int32_t version_ = 1;
  api::SavedRun saved_;
  std::optional<Text> departure_;
  Text damage_;
  bool ended_ = false;
  std::int64_t inputs_missing_ = 0;  // of the open branch
  std::int64_t run_ = 0, looked_ = 0;  // events
  std::size_t line_ = 0, head_line_ = 0, differs_ = 0;
  OpenedSession out_;
  std::map<BranchId, BranchId> ids_;  // of the file -> of the timeline
  BranchId current_, branch_;
  Cluster cluster_ = empty();
  history::Place fork_, end_;
  bool open_ = false;

  static Cluster empty() {
    cmd::CreateCluster how;
    how.ids = {BrokerId{0}};
    return std::move(Cluster::create(how).value());
  }
};

}  // namespace

Result<OpenedSession> replay_session(const std::string& path, std::istream& in, const SessionMonitor& monitor, SessionRules rules) {
  try {
    return Opening(path, in, kPresetOfRelease010, monitor, rules).run();
  } catch (const SavedByFad878c&) {
    in.clear();
    in.seekg(0);
    return Opening(path, in, kPresetOfFad878c, monitor, rules).run();
  }
}

bool is_session_file(const std::string& path) { return api::holds_session(first_bytes_of(path, api::kSessionPeekBytes)); }

Result<std::shared_ptr<std::istream>> open_session_stream(const std::string& path) {
  using Stream = std::shared_ptr<std::istream>;
  if (first_bytes_of(path, api::kSessionPeekBytes).starts_with("{\"")) return Stream(std::make_shared<std::ifstream>(path, std::ios::binary));
  Result<std::string> text = read_text_file(path);
  if (!text) return text.error();
  if (!text.value().starts_with("{\"")) text = decode_text(text.value());
  if (!text) return bad_session(Text::of("{0}: {1}"_msg, path, text.error().text));
  return Stream(std::make_shared<std::istringstream>(std::move(text.value())));
}

Result<OpenedSession> open_session(const std::string& path, const SessionMonitor& monitor, SessionRules rules) {
  const Result<std::shared_ptr<std::istream>> in = open_session_stream(path);
  if (!in) return in.error();
  return replay_session(path, *in.value(), monitor, rules);
}

}  // namespace hw::scenario
