#include "core/importer/wrapped.h"

namespace hw::importer {

Rejoined rejoin(const Text& text, std::size_t first, const Wrapping& how) {
  // A terminal breaks a line at any character. Word wrapping breaks it at a blank, and drops that blank.
  std::string at_character;
  std::string at_blank;
  Rejoined out;
  for (std::size_t i = first; i < text.lines.size() && i - first < how.lines_max; ++i) {
    const std::string& line = text.lines[i];
    if (i > first && (text.taken[i] || trimmed(line).empty() || how.starts_record(line) || is_log_line(line))) break;
    at_character += line;
    at_blank += ' ' + line;
    if (how.is_whole(at_character)) {
      out = {at_character, i - first + 1};
    } else if (i > first && how.is_whole(at_blank)) {
      out = {at_blank, i - first + 1};
    }
    if (out.lines > 0 && how.choose == Wrapping::Choose::shortest) break;
  }
  return out;
}

}  // namespace hw::importer
