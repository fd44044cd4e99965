// The records of a real cluster, looked at and looked for. Reads as a consumer without a group does: nothing is committed, no group is joined. On the
// loop.
#pragma once

#include <memory>

#include <boost/asio/awaitable.hpp>

#include "core/api/records.h"
#include "core/attach/watcher.h"
#include "core/remote/reading.h"
#include "core/scenario/session/session.h"

namespace hw::attach {

/// One partition looked at record by record: what Snapshot::records shows.
class Records {
 public:
  /// True: follow() is to be begun for it.
  bool want(const api::RecordsWanted& wanted);
  /// Goes on until another partition is wanted, or none.
  boost::asio::awaitable<void> follow(Watcher& watcher, const Course& course);
  /// Null: none is looked at, or nothing was read yet.
  const std::shared_ptr<const api::RecordsView>& view() const { return view_; }

 private:
  api::RecordsWanted wanted_;
  std::uint64_t looks_ = 0;  // grows with each other partition
  std::shared_ptr<const api::RecordsView> view_;
};

struct FetchedPage {
  std::string bytes;  // Record batches. The first is complete whatever its size, and the last can be truncated.
  bool throttled = false;
};
/// Fetches as a consumer does, up to the high watermark.
boost::asio::awaitable<Result<FetchedPage>> fetch_records(remote::Connection& leader, remote::PartitionId name, std::int64_t from, std::int32_t max_bytes);

/// Errors: OFFSET_OUT_OF_RANGE where no record has that offset.
boost::asio::awaitable<Result<std::string>> show_record(Watcher& watcher, const Course& course, cmd::Record what);

/// Shared between a running `find` and the attachment that shows and cancels it.
struct SearchState {
  std::optional<api::SearchProgress> progress;  // Set while a search runs.
  bool cancelled = false;
  std::uint64_t searches = 0;  // How many have started. A new search ends the one before it.
};

/// Searches all partitions of non-internal topics, newest records first, until it has the newest history::kFoundMax matches. Answer::remark says what
/// was searched. It is an error if nothing was found and a partition could not be read. Defined in search.cpp.
boost::asio::awaitable<scenario::Answer> find_records(Watcher& watcher, const Course& course, cmd::Find what, SearchState& state);

}  // namespace hw::attach
