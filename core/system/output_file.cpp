#include "core/system/output_file.h"

#include <fmt/format.h>

#include <atomic>
#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <system_error>
#include <utility>

#include "core/system/file_calls.h"
#include "core/system/system.h"

namespace hw::os {
namespace {

namespace fs = std::filesystem;

/// Linux's own limit.
constexpr int kSymbolicLinksMax = 40;

/// Whether the path names an open descriptor. Its target is a regular file if the shell redirected it, but must not be replaced.
bool names_descriptor(const fs::path& path) { return path.string().starts_with("/dev/fd/") || path.string().starts_with("/proc/"); }

/// Unlike fs::canonical, this also follows a link whose target does not exist yet.
fs::path follow_symbolic_links(fs::path path) {
  std::error_code error;
  for (int i = 0; i < kSymbolicLinksMax && !names_descriptor(path) && fs::is_symlink(path, error); ++i)
    path = path.parent_path() / fs::read_symlink(path, error);
  return path;
}

}  // namespace

struct OutputFile::State {
  std::string path;  // As the user gave it.
  fs::path destination;
  fs::path temporary;  // Empty if the destination is written directly, and after the rename.
  std::FILE* file = nullptr;
  std::error_code failure;

  State() = default;
  State(const State&) = delete;
  State& operator=(const State&) = delete;
  ~State() {
    if (file != nullptr) (void)std::fclose(file);
    std::error_code ignored;
    if (!temporary.empty()) fs::remove(temporary, ignored);
  }

  /// Keeps the first failure of a C library call.
  void check(bool succeeded) {
    if (!succeeded && !failure) failure = std::error_code(errno, std::generic_category());
  }

  Status status() const {
    if (!failure) return Done{};
    return Error{ErrorCode::INVALID_REQUEST, Text::of("file.error.cannot_write_reason"_msg, path, failure.message())};
  }

  void open_temporary(bool owner_only) {
    static std::atomic<int> counter{0};
    fs::path name;
    do {
      name = destination.parent_path() / fmt::format(".highwater-{}-{}.tmp", own_process(), ++counter);
      file = create_new_file(name.string(), owner_only);
    } while (file == nullptr && errno == EEXIST);
    check(file != nullptr);
    if (file != nullptr) temporary = name;
  }
};

OutputFile::OutputFile(std::unique_ptr<State> state) : state_(std::move(state)) {}
OutputFile::OutputFile(OutputFile&& other) noexcept = default;
OutputFile& OutputFile::operator=(OutputFile&& other) noexcept = default;
OutputFile::~OutputFile() = default;

Result<OutputFile> OutputFile::create(const std::string& path, FileAccess access) {
  auto state = std::make_unique<State>();
  state->path = path;
  state->destination = follow_symbolic_links(path);
  std::error_code ignored;
  const fs::file_status old = fs::symlink_status(state->destination, ignored);
  const bool direct = names_descriptor(state->destination) || (fs::exists(old) && !fs::is_regular_file(old));
  if (direct || fs::exists(old)) {
    // A rename would also replace a file that the user has made read-only.
    state->file = std::fopen(path.c_str(), "ab");
    state->check(state->file != nullptr);
  }
  if (!direct && !state->failure) {
    if (state->file != nullptr) (void)std::fclose(state->file);
    state->open_temporary(access == FileAccess::owner_only || fs::exists(old));
    if (!state->failure && fs::exists(old) && access == FileAccess::usual)
      fs::permissions(state->temporary, old.permissions(), ignored);
  }
  if (const Status opened = state->status(); !opened) return opened.error();
  return OutputFile(std::move(state));
}

Status OutputFile::write(std::string_view bytes) {
  if (!state_->failure && !bytes.empty()) state_->check(std::fwrite(bytes.data(), 1, bytes.size(), state_->file) == bytes.size());
  return state_->status();
}

Status OutputFile::commit() {
  State& state = *state_;
  if (state.file == nullptr) return state.status();
  state.check(std::fflush(state.file) == 0);
  if (!state.failure && !state.temporary.empty()) state.check(sync_file(state.file));
  state.check(std::fclose(std::exchange(state.file, nullptr)) == 0);
  if (state.failure || state.temporary.empty()) return state.status();
  fs::rename(state.temporary, state.destination, state.failure);
  if (state.failure) return state.status();
  state.temporary.clear();
  sync_folder(state.destination.has_parent_path() ? state.destination.parent_path().string() : ".");
  return Done{};
}

Status replace_file(const std::string& path, std::string_view bytes, FileAccess access) {
  Result<OutputFile> file = OutputFile::create(path, access);
  if (!file) return file.error();
  if (Status written = file.value().write(bytes); !written) return written;
  return file.value().commit();
}

}  // namespace hw::os
