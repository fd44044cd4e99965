// A folder for a program's temporary files. Any thread.
#pragma once

#include <string>
#include <utility>

#include "core/base/result.h"

namespace hw::os {

class WorkFolder {
 public:
  /// Creates a private folder in the temporary directory, which is deleted with this object. It first deletes the folders that
  /// killed programs left there.
  static Result<WorkFolder> make_temporary();
  /// A folder that the user names is kept.
  static WorkFolder kept(std::string path) { return {std::move(path), -1}; }
  ~WorkFolder();
  WorkFolder(WorkFolder&& other) noexcept;
  WorkFolder(const WorkFolder&) = delete;
  WorkFolder& operator=(const WorkFolder&) = delete;

  const std::string& path() const { return path_; }

 private:
  WorkFolder(std::string path, int lock) : path_(std::move(path)), lock_(lock) {}
  std::string path_;
  int lock_;  // It is -1 if the folder is kept.
};

}  // namespace hw::os
