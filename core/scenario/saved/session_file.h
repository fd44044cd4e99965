// Opens session files (.hwsession) of every version by replaying their inputs, and exports a run as a scenario. docs/file-formats.md
// describes the formats. Any thread.
#pragma once

#include <iosfwd>
#include <memory>
#include <optional>
#include <string>

#include "core/api/saved_run.h"
#include "core/base/result.h"
#include "core/history/timeline.h"
#include "core/scenario/session/session.h"
#include "core/scenario/saved/session_writer.h"

namespace hw::scenario {

struct OpenedSession {
  Session session;                        // at the end of the branch that was current
  std::optional<history::Timeline> timeline;  // Empty if the inputs cannot be replayed. `warning` then has the saved run.
  std::shared_ptr<const api::SessionWarning> warning;  // Null if the replay is the saved run.
  std::optional<Time> open_at;  // The moment to show first, if it is not the end.
  std::optional<api::OpeningCaption> caption;
};
/// By default, a session replays under the rules of the release that saved it.
struct SessionRules {
  bool todays = false;
  std::vector<std::string> corrected;  // As in cmd::CreateCluster.
};
/// Runs through all of it, which may take long: a file may say any number of events. The monitor is asked every few thousand of them; once it
/// says to stop that is an error. A truncated file opens as far as it goes, with a warning. Errors: `path:line: ...`.
Result<OpenedSession> open_session(const std::string& path, const SessionMonitor& monitor = {}, SessionRules rules = {});
/// The same for a stream, which must be able to seek to its start.
Result<OpenedSession> replay_session(const std::string& path, std::istream& in, const SessionMonitor& monitor, SessionRules rules);

/// Looks only at the first bytes of a regular file.
bool is_session_file(const std::string& path);
/// The bytes of a session file. A plain one that an editor or a shell has saved in another encoding is decoded.
Result<std::shared_ptr<std::istream>> open_session_stream(const std::string& path);

/// The commands of a branch up to `upto`, with the time between them, as a scenario. Real clients are left out, with a comment.
std::string scenario_of(const history::Timeline& timeline, const cmd::CreateCluster& made_by, BranchId branch, history::Place upto);

}  // namespace hw::scenario
