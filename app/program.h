// The commands that need no window, for both programs: `highwater`, and `highwater-cli`, which is all there is without Qt. Main thread.
#pragma once

#include <string>

#include "core/api/host.h"
#include "core/scenario/compare/compare.h"

namespace CLI {
class App;
}

namespace hw::app {

/// What `highwater` has more. Those that run give the exit code.
class Window {
 public:
  virtual ~Window() = default;
  virtual void add_options(CLI::App& app) = 0;
  /// One of its own commands was given, or none at all.
  virtual int run() = 0;
  virtual bool has_display() const = 0;
  virtual int show(api::Host& host) = 0;
  virtual int write_page(const scenario::CompareTable& table, const std::string& path) = 0;
};

/// Says it on stderr, and gives the exit code of faulty options or files.
int fail(const std::string& sentence);
/// The same for each sentence. It gives 0 if there is none.
inline int fail_each(const Texts& sentences) {
  int status = 0;
  for (const Text& each : sentences) status = fail(each.english());
  return status;
}
/// `window` may be null.
int run(int argc, char** argv, Window* window);

}  // namespace hw::app
