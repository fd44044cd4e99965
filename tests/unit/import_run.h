// Runs `highwater import` in this process.
#pragma once

#include <filesystem>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include "core/importer/tool.h"
#include "where.h"

namespace hw::importer::import_run {

struct Outcome {
  int status = 0;
  std::string out;
  std::string errors;
};

inline std::ostream& operator<<(std::ostream& to, const Outcome& outcome) {
  return to << "status " << outcome.status << '\n' << outcome.out << outcome.errors;
}

inline std::string path_of(const std::string& name) { return tests::folder() + "/data/imports/" + name; }

/// `options.files` names files in tests/data/imports. `text` is read as standard input after them.
inline Outcome run(ToolOptions options, const std::string& text = {}) {
  for (std::string& file : options.files) file = std::filesystem::path(file).has_root_directory() ? file : path_of(file);
  if (!text.empty()) options.files.emplace_back("-");
  std::istringstream in(text);
  std::ostringstream out;
  std::ostringstream errors;
  const int status = run_tool(options, in, out, errors);
  return {status, out.str(), errors.str()};
}

inline Outcome losing(const std::string& what, std::vector<std::string> files, const std::string& text = {}) {
  return run({.files = std::move(files), .lose = {what}}, text);
}

}  // namespace hw::importer::import_run
