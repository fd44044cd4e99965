// Reduces an input that is too large to hold, such as a log, to the lines that a reader may need. Only for core/importer.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/decode.h"
#include "core/base/result.h"
#include "core/importer/pieces.h"

namespace hw::importer {

/// Larger inputs go through LargeInput.
inline constexpr std::size_t kWholeInputBytesMax = std::size_t{32} << 20;

class LargeInput {
 public:
  /// Takes the next bytes, which may end anywhere. After an error the input is refused.
  Status add(std::string_view bytes);
  Status finish();

  /// The decoded lines that were kept, and where their numbering jumps.
  std::string& text() { return text_; }
  const std::vector<LineJump>& jumps() const { return jumps_; }
  /// Says what was skipped. It is damage unless all of it was log messages.
  void report_skipped(const std::string& file, Found& found) const;

 private:
  std::size_t end_of_last_line(std::size_t from) const;
  Status take_block(std::string decoded);
  bool is_needed(std::string_view line);

  TextDecoder decoder_{TextFormat::log};
  std::string pending_;  // The text after the last line end.
  std::string text_;
  std::vector<LineJump> jumps_;
  std::int64_t line_ = 0;
  std::size_t lines_kept_ = 0;
  bool skipping_ = false;
  bool in_log_ = false;
  std::size_t context_left_ = 0;
  std::size_t other_bytes_ = 0;
  std::int64_t log_lines_skipped_ = 0;
  std::int64_t other_lines_skipped_ = 0;
  std::int64_t first_other_skipped_ = 0;
};

}  // namespace hw::importer
