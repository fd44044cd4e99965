// The part of a snapshot that says which moment of which branch it shows. Values.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "core/api/event.h"

namespace hw::history {
struct Story;  // story.h
}  // namespace hw::history

namespace hw::api {

/// An event that the timeline marks.
struct Mark {
  Time at;
  EventSeq seq;
  EventKind kind = EventKind::command;
  EventTone tone = EventTone::quiet;
};

struct Sample;      // metrics.h
struct Experience;  // experience.h

/// One course of events. An action in the past of a branch starts another one.
struct BranchView {
  BranchId id{-1}, parent{-1};
  std::string name;                                    // Empty unless the user named it.
  std::string first_command;                           // text of the command that made it; empty for the first branch
  Time fork, begin, end;                               // When it leaves its parent, and the period that can be shown.
  std::shared_ptr<const std::vector<Mark>> marks;      // its own, rising; never null
  std::shared_ptr<const std::vector<Sample>> metrics;  // its own, rising; never null
  Text first_action;                                   // What `first_command` did, in words. It may be empty.
};

/// A moment of a branch. The number of inputs taken tells moments of one instant apart. The branch is -1 if nothing is recorded.
struct Moment {
  std::uint64_t cluster = 0;  // as in Snapshot
  BranchId branch{-1};
  Time at;
  std::int64_t inputs = 0;
  bool operator==(const Moment&) const = default;
};

/// What a session file says about its run, such as a finding of `verify`. It is in English.
struct OpeningCaption {
  std::string headline, explanation;
};

/// What TimeView::undo and TimeView::redo say for Branches::start_over.
inline constexpr const char* kStartOver = "start over";

/// Which moment of which branch the picture shows, and where one can go from there.
struct TimeView {
  bool recorded = false;             // false: nothing is recorded, and the rest says nothing
  bool live = true;                  // the newest state of the branch that goes on; false: the past is shown
  bool real_clients = false;         // are connected: they live on while the past is shown, and it cannot be acted on
  bool seeking = false;              // on the way to a moment that was asked for
  BranchId branch{0};                // shown
  Moment moment;                     // shown; see Host::seek_to
  BranchId beside{-1};               // compared with; see Snapshot::beside. -1: none
  Time begin, end;                   // of the branch shown
  std::vector<BranchView> branches;  // in the order in which they were made
  std::string undo, redo;            // the commands that undo() and redo() would remove and restore; empty: none
  bool actions_follow = false;       // The branch has an action after the moment shown.
  std::shared_ptr<const history::Story>
      story;              // The timeline's lanes for the branch shown, with its ancestors' part. It may be null.
  std::int64_t acts = 0;  // The actions since the run began or was opened, without the lines of scenarios.
  std::shared_ptr<const Experience> experience;  // At the end of the branch shown. Only a simulation has it.
  std::int64_t client_writes = 0;                // The Produce requests of real clients since the run began or was opened.
  std::int64_t client_bytes = 0;                 // The size of real clients' requests in all branches, which a save must write.
  bool holds_client_records = false;             // A real client has written to some branch, also before the run was opened.
};

}  // namespace hw::api
