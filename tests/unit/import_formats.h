// A random cluster, and its description in each format that `import` reads.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "core/base/random.h"

namespace hw::importer::import_formats {

struct Model {
  struct Partition {
    std::vector<int> replicas;
    /// The first member is the leader.
    std::vector<int> isr;
  };
  struct Topic {
    std::string name;
    int min_isr = 1;
    bool unclean = false;
    std::vector<Partition> partitions;
  };
  std::vector<int> brokers;
  std::vector<std::string> racks;
  /// Either three of the brokers or three dedicated controllers.
  std::vector<int> voters;
  std::vector<Topic> topics;
};

struct Cuts {
  /// False for a file that people write, because its beginning is just as valid a file.
  bool tail = false;
  bool head = false;
  /// Ranges of positions between records that carry no count of what follows.
  std::vector<std::pair<std::size_t, std::size_t>> boundaries;
};

struct Printed {
  std::string format;
  std::string text;
  Cuts cuts;
  /// It describes only brokers, so a clean description of the topics goes with it.
  bool needs_describe = false;
  bool has_racks = false;
  /// Wrapping must give the clean verdict, not merely status 2.
  bool is_rejoined = false;

  bool leaves_complete_text(std::size_t cut, bool head) const;
  /// Marks the current end of the text as a boundary, which begins `before` characters earlier.
  void mark_boundary(std::size_t before = 1) { cuts.boundaries.emplace_back(text.size() - before, text.size()); }
};

Model random_model(Random& random);
Printed describe(const Model& model, bool with_elr);
Printed quorum_status(const Model& model);
std::vector<Printed> in_every_format(const Model& model, Random& random);

class TemporaryFile {
 public:
  explicit TemporaryFile(const std::string& text);
  TemporaryFile(const TemporaryFile&) = delete;
  TemporaryFile& operator=(const TemporaryFile&) = delete;
  ~TemporaryFile();
  const std::string& path() const { return path_; }

 private:
  std::string path_;
};

}  // namespace hw::importer::import_formats
