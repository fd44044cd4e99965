#include "core/scenario/saved/session_writer.h"

#include <map>
#include <utility>

#include "core/base/duration_text.h"
#include "core/base/json.h"
#include "core/cluster/apis/gate/frames.h"
#include "core/language/with_preset.h"
#include "core/scenario/saved/session_outcome.h"
#include "core/scenario/saved/session_stream.h"

namespace hw::scenario {
namespace {

using nlohmann::json;

std::string session_line(const json& value) { return json_text(value) + "\n"; }

json position_json(const history::Place& place) { return json::array({place.at.us, place.inputs}); }

class SessionWriter {
 public:
  SessionWriter(const std::string& path, SessionContents contents, const SessionMonitor& monitor, os::OutputFile& file)
      : path_(path), contents_(std::move(contents)), monitor_(monitor), file_(file), body_([&file](std::string_view frame) {
          return file.write(frame);
        }) {}

  Status run() {
    const BranchId current = contents_.timeline.current();
    json header = {{"format", "hwsession"},
                   {"version", 2},
                   {"program", HIGHWATER_VERSION},
                   {"compression", "zstd"},
                   {"preset", contents_.made_by.preset},
                   {"seed", contents_.made_by.seed},
                   {"cluster", format_with_preset(contents_.made_by)},
                   {"current", current.v}};
    if (contents_.open_at) header["open_at"] = contents_.open_at->us;
    if (contents_.caption)
      header["caption"] = {{"headline", contents_.caption->headline}, {"explanation", contents_.caption->explanation}};
    if (Status written = file_.write(session_line(header)); !written) return written;
    // The outcomes come first and in frames of their own, so that a truncated file still has them.
    if (Status written = write_outcomes(); !written) return written;
    body_.end_frame();
    for (const auto& [id, branch] : contents_.timeline.branches()) inputs_ += branch.journal.size();
    for (const auto& [id, branch] : contents_.timeline.branches()) {
      if (Status written = write_branch(branch); !written) return written;
    }
    write_line({{"type", "end"}});
    body_.end_frame();
    if (Status fine = may_continue(); !fine) return fine;
    return file_.commit();
  }

  // The visitor of an input.
  void operator()(const external::Input& input) { visit(*this, input); }
  void operator()(const Command& command) { write_input(format_command(command)); }
  void operator()(const external::Ports& input) {
    json ports = json::array();
    for (const auto& [id, endpoint] : input.endpoints) ports.push_back({id.v, endpoint.host, endpoint.port});
    write_input({{"ports", ports}, {"epoch_ms", input.epoch_ms}});
  }
  void operator()(const external::Opened& input) {
    write_input({{"opened", input.connection}, {"broker", input.broker.v}, {"peer", input.peer}});
  }
  void operator()(const external::Closed& input) { write_input({{"closed", input.connection}, {"why", input.why.english()}}); }
  void operator()(const external::Warned& input) { write_input({{"warned", input.because.english()}}); }
  void operator()(const external::Received& input) {
    const Result<protocol::WireBytes> frame = wire::write_frame(*input.request);
    HW_CHECK(frame.ok(), "a request that was read can be written");
    const std::string with_size = frame.value().flat();
    const std::string_view bytes = std::string_view(with_size).substr(sizeof(std::int32_t));
    // A session can have millions of these lines, and they hold only numbers.
    body_.append(fmt::format("[{},{{\"sent\":{},\"bytes\":{}}}]\n", input_at_.us, input.request->connection, bytes.size()));
    body_.append(bytes);
  }

 private:
  void write_line(const json& line) { body_.append(session_line(line)); }
  void write_input(const json& input) { write_line(json::array({input_at_.us, input})); }

  Status may_continue() const {
    if (monitor_.stop && monitor_.stop())
      return Error{ErrorCode::INVALID_REQUEST, Text::of("session.file.saving_cancelled"_msg, path_)};
    if (body_.appended() > kSessionBytesMax)
      return Error{ErrorCode::INVALID_REQUEST,
                   Text::of("{0}: {1}"_msg, path_, Text::of("session.file.too_large"_msg, kSessionBytesMax >> 30))};
    return body_.status();
  }

  Status write_outcomes() {
    const history::Timeline& timeline = contents_.timeline;
    if (contents_.tip) {
      contents_.outcome = complete(timeline.branch(timeline.current()), std::move(*contents_.tip));
      contents_.tip.reset();
    }
    if (!contents_.outcome && timeline.branch(timeline.current()).tip == nullptr) return Done{};
    for (const auto& [id, branch] : timeline.branches()) {
      const auto write = [this](const json& line) { write_line(line); };
      if (id == timeline.current() && contents_.outcome)
        write_outcome(*contents_.outcome, write);
      else
        write_outcome(outcome_of_parked(branch), write);
      if (Status fine = may_continue(); !fine) return fine;
    }
    return Done{};
  }

  /// A single step can stop between two events of the same moment, but a replay completes the moment.
  api::SavedBranch complete(const history::Timeline::Branch& branch, Cluster end) {
    end.advance_to(end.now());
    ends_[branch.id] = history::place_of(end.world());
    return outcome_of(branch, end);
  }

  /// Memory may be short, so this copies a cluster only if it must run on.
  api::SavedBranch outcome_of_parked(const history::Timeline::Branch& branch) {
    const World& world = branch.tip->world();
    // It may have run on since it was parked, beside another branch.
    if (history::place_of(world) != branch.end) return complete(branch, contents_.timeline.cluster_at(branch.id, branch.end));
    const bool is_complete = world.timers.next_time() > world.now() && world.next_stall_check >= world.now();
    return is_complete ? outcome_of(branch, *branch.tip) : complete(branch, *branch.tip);
  }

  Status write_branch(const history::Timeline::Branch& branch) {
    json line = {{"type", "branch"},
                 {"branch", branch.id.v},
                 {"name", branch.name},
                 {"parent", branch.parent.v},
                 {"fork", position_json(branch.fork)},
                 {"end", position_json(ends_.contains(branch.id) ? ends_.at(branch.id) : branch.end)}};
    if (branch.made_by) line["cluster"] = format_with_preset(*branch.made_by);
    write_line(line);
    for (const history::Entry& entry : branch.journal) {
      input_at_ = entry.before.at;
      visit(*this, entry.input);
      if (monitor_.progress) monitor_.progress(static_cast<double>(++inputs_written_) / static_cast<double>(inputs_));
      if (Status fine = may_continue(); !fine) return fine;
    }
    return Done{};
  }

  const std::string& path_;
  SessionContents contents_;
  const SessionMonitor& monitor_;
  os::OutputFile& file_;
  SessionCompressor body_;
  std::map<BranchId, history::Place> ends_;
  Time input_at_;
  std::size_t inputs_ = 0;
  std::size_t inputs_written_ = 0;
};

}  // namespace

Text cut_at_history_limit(SessionContents& contents) {
  if (contents.timeline.at_limit() == nullptr) return {};
  history::Timeline whole = *contents.timeline.at_limit();
  contents.timeline = std::move(whole);
  // The writer takes the outcome from the branch's own tip.
  contents.tip.reset();
  contents.outcome.reset();
  const Time end = contents.timeline.branch(contents.timeline.current()).end.at;
  const Text length = duration_text(end - Time{}, Precision::measured);
  const std::int64_t mebibytes = contents.timeline.journal_bytes() >> 20;
  contents.open_at = end;
  contents.caption = {Text("session.file.cut.headline"_msg).english(),
                      Text::of("session.file.cut.explanation"_msg, length, mebibytes).english()};
  return Text::of("session.file.cut.warning"_msg, length, mebibytes);
}

Status save_session(const std::string& path, SessionContents contents, const SessionMonitor& monitor) {
  for (const auto& [id, branch] : contents.timeline.branches()) {
    if (branch.forgotten > 0) return Error{ErrorCode::INVALID_REQUEST, Text::of("session.file.history_discarded"_msg, path)};
  }
  if (contents.timeline.branches().size() > kSessionBranchesMax)
    return Error{ErrorCode::INVALID_REQUEST,
                 Text::of("{0}: {1}"_msg, path, Text::of("session.file.too_many_branches"_msg, kSessionBranchesMax))};
  Result<os::OutputFile> file = os::OutputFile::create(path, contents.access);
  if (!file) return file.error();
  return SessionWriter(path, std::move(contents), monitor, file.value()).run();
}

}  // namespace hw::scenario
