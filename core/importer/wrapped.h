// Rejoins a record that a terminal or a mail program wrapped onto several lines. Only for core/importer.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

#include "core/importer/pieces.h"

namespace hw::importer {

/// How a format's records begin and end. The width of the wrapping is never guessed: the grammar decides what belongs together.
struct Wrapping {
  /// `shortest` suits records with an end mark. `longest` suits those that end in a list, which is well formed wherever it is
  /// broken.
  enum class Choose : std::uint8_t { longest, shortest };

  std::function<bool(std::string_view)> starts_record;
  std::function<bool(const std::string&)> is_whole;
  Choose choose = Choose::longest;
  std::size_t lines_max = 8;
};

struct Rejoined {
  std::string text;
  /// The number of lines that the record covers, or 0 if no run of lines makes a whole record.
  std::size_t lines = 0;
};

Rejoined rejoin(const Text& text, std::size_t first, const Wrapping& how);

}  // namespace hw::importer
