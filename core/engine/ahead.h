// Finds out what comes if nobody acts.
#pragma once

#include <functional>
#include <mutex>
#include <optional>

#include "core/engine/background.h"
#include "core/history/foresight.h"

namespace hw::engine {

class Ahead final : public Errand {
 public:
  /// `news`: any thread; there is another known().
  explicit Ahead(std::function<void()> news) : news_(std::move(news)) {}

  // Core thread; then Background::wake().
  /// Begins anew, at the end of this way. What was known is void.
  void begin(history::Way way);
  /// The same course again, from a fresh copy: one that ran on for long shares less and less with the cluster. What is known stays.
  void renew(history::Way way);
  /// Time has come there. True: it should be looked further.
  bool reached(Time now);
  /// Nobody can know, for this reason; or nobody looks any more (none).
  void forget(TextId why);
  /// Null: not found out yet.
  history::FutureRef known() const;

 private:
  static constexpr std::int64_t kSlice = 20000;  // events
  std::optional<Clock::time_point> work() override;
  void fail(const std::string& what) override;
  void take();
  bool is_current() const;

  std::function<void()> news_;
  mutable std::mutex mutex_;
  std::uint64_t asked_ = 0;            // grows with each that begins or is forgotten
  std::optional<history::Way> way_;
  Time now_, again_ = kNever;          // the moment shown; from when on it is to be looked further
  history::FutureRef known_;

  // Of the thread that works.
  std::uint64_t mine_ = 0;
  std::optional<history::Foresight> foresight_;
};

}  // namespace hw::engine
