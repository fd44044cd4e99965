// Reads texts about real clusters. Any thread; no text ends the program or is taken for more than it says.
#pragma once

#include <iosfwd>
#include <string>
#include <string_view>

#include "core/importer/account.h"

namespace hw::importer {

/// Finds what is in the text, whatever stands around it. `file`: its name, for remarks; empty for text that was pasted. Adds to `found`.
void read_text(std::string_view text, const std::string& file, Found& found);
/// As read_text. Of a large input, such as a log, only the lines that a reader may need are held in memory.
void read_stream(std::istream& in, const std::string& file, Found& found);
/// As read_stream; a file that cannot be read is an error among the remarks.
void read_file(const std::string& path, Found& found);
/// Reads the files of one cluster in their order. One may refer to another. "-" stands for `in`, if that is not null.
void read_files(const std::vector<std::string>& paths, std::istream* in, Found& found);

}  // namespace hw::importer
