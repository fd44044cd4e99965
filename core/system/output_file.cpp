#include "core/system/output_file.h"

#include <fmt/format.h>
#include <chrono>

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <charconv>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <iterator>
#include <set>
#include <system_error>
#include <thread>
#include <utility>

#include "core/system/file_calls.h"
#include "core/system/paths.h"
#include "core/system/private_files.h"
#include "core/system/system.h"

namespace hw::os {
namespace {

namespace fs = std::filesystem;

/// A file without a name must stay open. This many are well below the usual limit on descriptors.
constexpr std::size_t kUnnamedFilesMax = 128;

/// Whether the error means that the folder's entries cannot change, although a file in it may be writable. A bind-mounted file is
/// busy.
bool forbids_replacement(const std::error_code& error) {
  return error == std::errc::permission_denied || error == std::errc::operation_not_permitted ||
         error == std::errc::read_only_file_system || error == std::errc::device_or_resource_busy;
}

/// Opening /dev/stdout again would start at another position than the program's other output, and fails for a socket.
std::FILE* open_directly(const fs::path& path) {
  const std::string name = path.filename().string();
  int descriptor = -1;
  if (path.parent_path() == "/dev/fd" || path.parent_path() == "/proc/self/fd")
    std::from_chars(name.data(), name.data() + name.size(), descriptor);
  // Text that was printed earlier comes first.
  std::cout.flush();
  return descriptor >= 0 ? open_descriptor(descriptor) : std::fopen(path.string().c_str(), "wb");
}

}  // namespace

struct OutputFile::State {
  enum class Method : std::uint8_t {
    replace,   // `file` is a temporary file.
    direct,    // `file` is a device, a pipe or a descriptor.
    in_place,  // The content waits in `pending`.
  };

  std::string path;  // As the user gave it.
  bool owner_only = false;
  fs::path destination;
  bool existed = false;
  Method method = Method::replace;
  std::FILE* file = nullptr;
  fs::path temporary;  // Empty while the temporary file has no name, and after the rename.
  std::string pending;
  bool committed = false;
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
    if (!succeeded && !failure) failure = std::error_code(errno != 0 ? errno : EIO, std::generic_category());
  }

  Status status() const {
    if (!failure) return Done{};
    return Error{ErrorCode::INVALID_REQUEST, Text::of("file.error.cannot_write_reason"_msg, path, failure.message())};
  }

  std::string folder() const { return destination.has_parent_path() ? destination.parent_path().string() : "."; }

  void open() {
    destination = follow_symbolic_links(path);
    std::error_code ignored;
    const fs::file_status old = fs::symlink_status(destination, ignored);
    existed = fs::exists(old);
    if (path.empty() || names_descriptor(destination) || (existed && !fs::is_regular_file(old))) {
      // This also finds the cause for a directory, a loop of links and an empty path.
      method = Method::direct;
      file = open_directly(destination);
      check(file != nullptr);
      protect_destination();
      return;
    }
    if (existed) {
      // A rename would also replace a file that the user has made read-only.
      file = std::fopen(path.c_str(), "ab");
      check(file != nullptr);
      close();
    }
    if (!failure) open_temporary();
  }

  void open_temporary() {
    const bool hidden = owner_only || existed;
    file = create_unnamed_file(folder(), hidden);
    if (file == nullptr) name_temporary([&](const std::string& name) { return (file = create_new_file(name, hidden)) != nullptr; });
    if (existed && file != nullptr) copy_attributes(path, file, !owner_only);
    if (existed && forbids_replacement(failure)) {
      failure.clear();
      method = Method::in_place;
    }
  }

  template <class Create>
  void name_temporary(Create create) {
    static std::atomic<int> counter{0};
    while (!failure && temporary.empty()) {
      const fs::path name = destination.parent_path() / fmt::format(".highwater-{}-{}.tmp", own_process(), ++counter);
      if (create(name.string()))
        temporary = name;
      else
        check(errno == EEXIST);
    }
  }

  /// For a destination that is not replaced, and so keeps its mode.
  void protect_destination() {
    if (owner_only && !failure && !make_file_private(path)) failure = std::make_error_code(std::errc::operation_not_permitted);
  }

  void put(std::string_view bytes) {
    if (!failure && !bytes.empty()) check(std::fwrite(bytes.data(), 1, bytes.size(), file) == bytes.size());
  }

  void flush() {
    if (failure || file == nullptr) return;
    check(std::fflush(file) == 0);
    if (!failure && method != Method::direct) check(sync_file(file));
  }

  void close() {
    if (file != nullptr) check(std::fclose(std::exchange(file, nullptr)) == 0);
  }

  /// Afterwards only the rename is left.
  void finish_writing() {
    flush();
    if (file != nullptr && method == Method::replace)
      name_temporary([&](const std::string& name) { return name_file(file, name); });
    close();
  }

  void rename() {
    fs::rename(temporary, destination, failure);
    for (int tries = kRenameRetries; failure && tries > 0; --tries) {
      std::this_thread::sleep_for(std::chrono::milliseconds(50));
      fs::rename(temporary, destination, failure);
    }
    if (!failure) temporary.clear();
    if (!existed || !forbids_replacement(failure)) return;
    std::ifstream written(temporary, std::ios::binary);
    if (!written) return;
    failure.clear();
    pending.assign(std::istreambuf_iterator<char>(written), {});
    written.close();
    // The destination may need its space.
    fs::remove(std::exchange(temporary, {}), failure);
    method = Method::in_place;
  }

  /// The end is written first, so that a full disk is noticed while the old content is still whole.
  void overwrite() {
    protect_destination();
    if (failure) return;
    const std::uintmax_t old_size = fs::file_size(destination, failure);
    if (failure) return;
    file = std::fopen(path.c_str(), "r+b");
    check(file != nullptr);
    if (failure) return;
    const std::string_view content = pending;
    const std::size_t tail = std::min<std::uintmax_t>(old_size, content.empty() ? 0 : content.size() - 1);
    check(std::fseek(file, static_cast<long>(tail), SEEK_SET) == 0);
    put(content.substr(tail));
    flush();
    if (failure) {
      close();
      std::error_code ignored;
      fs::resize_file(destination, old_size, ignored);
      return;
    }
    check(std::fseek(file, 0, SEEK_SET) == 0);
    put(content.substr(0, tail));
    if (!failure) fs::resize_file(destination, content.size(), failure);
    flush();
    close();
  }

  void commit() {
    if (std::exchange(committed, true)) return;
    finish_writing();
    if (!failure && method == Method::replace) rename();
    if (!failure && method == Method::in_place) overwrite();
  }
};

OutputFile::OutputFile(std::unique_ptr<State> state) : state_(std::move(state)) {}
OutputFile::OutputFile(OutputFile&& other) noexcept = default;
OutputFile& OutputFile::operator=(OutputFile&& other) noexcept = default;
OutputFile::~OutputFile() = default;

Result<OutputFile> OutputFile::create(const std::string& path, FileAccess access) {
  auto state = std::make_unique<State>();
  state->path = path;
  state->owner_only = access == FileAccess::owner_only;
  state->open();
  if (const Status opened = state->status(); !opened) return opened.error();
  if (access == FileAccess::owner_writes && !state->existed) restrict_writing_to_owner(state->file);
  return OutputFile(std::move(state));
}

Status OutputFile::write(std::string_view bytes) {
  State& state = *state_;
  if (state.committed && !state.failure) state.failure = std::make_error_code(std::errc::bad_file_descriptor);
  if (state.method == State::Method::in_place)
    state.pending += bytes;
  else
    state.put(bytes);
  return state.status();
}

Status OutputFile::commit() {
  state_->commit();
  if (!state_->failure && state_->method == State::Method::replace) sync_folder(state_->folder());
  return state_->status();
}

Status replace_file(const std::string& path, std::string_view bytes, FileAccess access) {
  Result<OutputFile> file = OutputFile::create(path, access);
  if (!file) return file.error();
  if (Status written = file.value().write(bytes); !written) return written;
  return file.value().commit();
}

Status check_writable(const std::string& path) {
  const Result<OutputFile> file = OutputFile::create(path);
  return file ? Status(Done{}) : file.error();
}

Status replace_files(const std::vector<FileContent>& contents) {
  std::vector<OutputFile> files;
  for (const FileContent& content : contents) {
    Result<OutputFile> file = OutputFile::create(content.path, content.access);
    if (!file) return file.error();
    if (Status written = file.value().write(content.bytes); !written) return written;
    OutputFile::State& state = *files.emplace_back(std::move(file.value())).state_;
    if (files.size() <= kUnnamedFilesMax)
      state.flush();
    else
      state.finish_writing();
    if (state.failure) return state.status();
  }
  std::set<std::string> folders;
  for (const OutputFile& file : files) {
    file.state_->commit();
    if (file.state_->failure) return file.state_->status();
    folders.insert(file.state_->folder());
  }
  for (const std::string& folder : folders) sync_folder(folder);
  return Done{};
}

}  // namespace hw::os
