#include "core/system/system.h"

#include "core/system/file_calls.h"
#include "core/system/proc_files.h"

#include <fcntl.h>
#if !defined(_WIN32)
#include <poll.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>
#endif
#if defined(__linux__)
#include <malloc.h>
#include <sys/prctl.h>
#endif
#if defined(__APPLE__)
#include <mach/mach.h>
#endif

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <thread>

#if !defined(_WIN32)
extern char** environ;
#endif

namespace hw::os {
namespace {

std::atomic<bool> interrupted = false;

}  // namespace

void catch_interrupts() {
  const auto note = [](int) { interrupted = true; };
  for (const int number : {SIGINT, SIGTERM}) std::signal(number, note);
#if !defined(_WIN32)
  std::signal(SIGPIPE, note);
#endif
  if (const std::optional<int> hangup = hangup_signal()) std::signal(*hangup, note);
}

std::optional<int> hangup_signal() {
#if !defined(_WIN32)
  struct sigaction action {};
  if (::sigaction(SIGHUP, nullptr, &action) == 0 && action.sa_handler != SIG_IGN) return SIGHUP;
#endif
  return std::nullopt;
}

bool was_interrupted() { return interrupted; }

bool group_is_running([[maybe_unused]] int process) {
#if defined(__linux__)
  // kill() would also count the members that have ended and are not reaped yet.
  std::error_code error;
  for (std::filesystem::directory_iterator it("/proc", error), end; !error && it != end; it.increment(error)) {
    const int member = std::atoi(it->path().filename().c_str());
    if (member <= 0 || ::getpgid(member) != process) continue;
    const std::string stat = read_proc_file(it->path() / "stat");
    const std::size_t name_end = stat.rfind(") ");
    if (name_end != std::string::npos && stat[name_end + 2] != 'Z') return true;
  }
#endif
  return false;
}

void kill_processes_with([[maybe_unused]] const std::string& variable, [[maybe_unused]] const std::string& value) {
#if defined(__linux__)
  const std::string wanted = variable + '=' + value;
  // A process may start another one while the list is being read.
  constexpr int kPassesMax = 20;
  bool found = true;
  for (int pass = 0; found && pass < kPassesMax; ++pass) {
    found = false;
    std::error_code error;
    for (std::filesystem::directory_iterator it("/proc", error), end; !error && it != end; it.increment(error)) {
      const int process = std::atoi(it->path().filename().c_str());
      if (process <= 0) continue;
      std::istringstream environment(environment_of_process(it->path()));
      for (std::string entry; std::getline(environment, entry, '\0');)
        if (entry == wanted && ::kill(process, SIGKILL) == 0) found = true;
    }
  }
#endif
}

#if !defined(_WIN32)

namespace {

Error failed(int why = errno) { return {ErrorCode::INVALID_REQUEST, std::strerror(why)}; }

std::vector<std::string> folders_of_programs(const std::string& first, char between) {
  std::vector<std::string> out;
  if (!first.empty()) out.push_back(first);
  const char* path = std::getenv("PATH");
  std::istringstream all(path == nullptr ? "" : path);
  for (std::string folder; std::getline(all, folder, between);) out.push_back(folder);
  return out;
}

std::vector<std::string> environment_of(const Program& program) {
  std::vector<std::string> out;
  for (char** one = environ; *one != nullptr; ++one)
    if (!program.environment.contains(std::string(*one, std::strcspn(*one, "=")))) out.emplace_back(*one);
  for (const auto& [name, value] : program.environment) out.push_back(name + '=' + value);
  return out;
}

std::vector<char*> pointers_to(const std::vector<std::string>& words) {
  std::vector<char*> out;
  for (const std::string& word : words) out.push_back(const_cast<char*>(word.c_str()));
  out.push_back(nullptr);
  return out;
}

/// Sockets of the program: a copy in a child would keep a connection open that was closed here.
void close_all_at_exec() {
#if defined(CLOSE_RANGE_CLOEXEC)
  if (::close_range(3, ~0U, CLOSE_RANGE_CLOEXEC) == 0) return;
#endif
  for (int fd = 3, end = std::min(::getdtablesize(), 1 << 16); fd < end; ++fd) ::fcntl(fd, F_SETFD, FD_CLOEXEC);
}

/// In the child: nothing but system calls, since other threads may have held any lock when it was made.
[[noreturn]] void become(const Program& program, char* const* line, char* const* environment, pid_t parent, int report) {
#if defined(__linux__)
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
#endif
  if (::getppid() != parent) ::_exit(127);  // it ended before that was said
  // Ctrl+C in a terminal is for the program, which ends its children in its own way; but only the terminal's own group may read from it.
  if (!program.log.empty() || ::isatty(STDIN_FILENO) == 0) ::setpgid(0, 0);
  sigset_t none;
  sigemptyset(&none);
  ::sigprocmask(SIG_SETMASK, &none, nullptr);
  ::signal(SIGPIPE, SIG_DFL);
  bool fine = true;
  if (!program.log.empty()) {
    const int in = ::open("/dev/null", O_RDONLY), out = ::open(program.log.c_str(), O_WRONLY | O_CREAT | O_APPEND, 0600);
    const int err = program.error_log.empty() ? out : ::open(program.error_log.c_str(), O_WRONLY | O_CREAT | O_APPEND, 0600);
    fine = in >= 0 && out >= 0 && err >= 0 && ::dup2(in, 0) >= 0 && ::dup2(out, 1) >= 0 && ::dup2(err, 2) >= 0;
  }
  if (fine && ::chdir(program.folder.c_str()) == 0) {
    close_all_at_exec();
    ::execve(line[0], line, environment);
  }
  const int why = errno;
  (void)!::write(report, &why, sizeof why);
  ::_exit(127);
}

}  // namespace

int own_process() { return ::getpid(); }

void prepare_standard_streams() {}
std::vector<std::string> arguments(int count, char** words) { return {words, words + count}; }
void leave_console() {}
bool are_animations_off() { return false; }
void set_fine_timers(bool) {}

void keep_descriptors_from_children() { close_all_at_exec(); }

std::int64_t memory_bytes() { return std::max<std::int64_t>(0, ::sysconf(_SC_PHYS_PAGES)) * ::sysconf(_SC_PAGESIZE); }

std::optional<MemoryUse> memory_use_without_proc() {
#if defined(__APPLE__)
  // macOS compresses and swaps as needed, so only a process that outgrows the machine is in trouble. It counts in bytes.
  // The footprint falls when memory is freed, unlike the peak that getrusage gives.
  task_vm_info_data_t info{};
  mach_msg_type_number_t count = TASK_VM_INFO_COUNT;
  if (::task_info(mach_task_self(), TASK_VM_INFO, reinterpret_cast<task_info_t>(&info), &count) == KERN_SUCCESS) {
    const auto used = static_cast<std::int64_t>(info.phys_footprint);
    return MemoryUse{used, memory_bytes() - used};
  }
#endif
  return std::nullopt;
}

std::int64_t release_free_heap() {
#if defined(__GLIBC__) && __GLIBC__ * 100 + __GLIBC_MINOR__ >= 233
  ::malloc_trim(0);
  const auto heap = ::mallinfo2();
  // Some free space is in gaps that are too small to be of use.
  return std::max<std::int64_t>(static_cast<std::int64_t>(heap.fordblks) - static_cast<std::int64_t>(heap.arena / 8), 0);
#else
  return 0;
#endif
}

void fit_heap_to_limits() {
#if defined(__GLIBC__)
  for (const auto resource : {RLIMIT_AS, RLIMIT_DATA})
    if (rlimit limit{}; ::getrlimit(resource, &limit) == 0 && limit.rlim_cur != RLIM_INFINITY) ::mallopt(M_ARENA_MAX, 1);
#endif
}

void let_others_go_first() {
#if defined(__linux__)
  (void)!::nice(10);  // elsewhere that is of the whole process
#endif
}

void allow_descriptors(std::int32_t count) {
  rlimit limit{};
  if (::getrlimit(RLIMIT_NOFILE, &limit) != 0 || limit.rlim_cur >= static_cast<rlim_t>(count)) return;
  limit.rlim_cur = std::min(limit.rlim_max, static_cast<rlim_t>(count));
  (void)::setrlimit(RLIMIT_NOFILE, &limit);
}

void back_memory([[maybe_unused]] char* at, [[maybe_unused]] std::size_t bytes) {
#if defined(MADV_POPULATE_WRITE)
  static const auto page = static_cast<std::uintptr_t>(::sysconf(_SC_PAGESIZE));
  const auto begin = reinterpret_cast<std::uintptr_t>(at), from = (begin + page - 1) / page * page, to = (begin + bytes) / page * page;
  if (from < to) (void)::madvise(reinterpret_cast<void*>(from), to - from, MADV_POPULATE_WRITE);  // older systems refuse, and lose nothing
#endif
}

std::optional<std::size_t> read_input(std::span<char> room, int wait_ms) {
  // `highwater serve &`: what is typed is the shell's, and who reads it from behind is stopped.
  const pid_t front = ::tcgetpgrp(STDIN_FILENO);
  pollfd input{front > 0 && front != ::getpgrp() ? -1 : STDIN_FILENO, POLLIN, 0};
  if (::poll(&input, 1, wait_ms) <= 0) return std::nullopt;
  const ssize_t count = ::read(STDIN_FILENO, room.data(), room.size());
  if (count < 0 && (errno == EINTR || errno == EAGAIN)) return std::nullopt;
  return static_cast<std::size_t>(std::max<ssize_t>(count, 0));
}

namespace {

/// Takes over the descriptor, which may be -1.
std::FILE* stream_of(int descriptor) {
  if (descriptor < 0) return nullptr;
  if (std::FILE* file = ::fdopen(descriptor, "wb")) return file;
  const int why = errno;
  ::close(descriptor);
  errno = why;
  return nullptr;
}

}  // namespace

std::FILE* create_new_file(const std::string& path, bool owner_only) {
  return stream_of(::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, owner_only ? 0600 : 0666));
}

std::FILE* create_unnamed_file([[maybe_unused]] const std::string& folder, [[maybe_unused]] bool owner_only) {
#if defined(O_TMPFILE)
  // name_file() needs /proc.
  if (::access("/proc/self/fd", X_OK) == 0) return stream_of(::open(folder.c_str(), O_WRONLY | O_TMPFILE | O_CLOEXEC, owner_only ? 0600 : 0666));
#endif
  return nullptr;
}

bool name_file(std::FILE* unnamed, const std::string& path) {
  return ::linkat(AT_FDCWD, ("/proc/self/fd/" + std::to_string(::fileno(unnamed))).c_str(), AT_FDCWD, path.c_str(), AT_SYMLINK_FOLLOW) == 0;
}

std::FILE* open_descriptor(int descriptor) { return stream_of(::fcntl(descriptor, F_DUPFD_CLOEXEC, 3)); }

void copy_attributes(const std::string& original, std::FILE* file, bool with_mode) {
  struct stat old {};
  if (::stat(original.c_str(), &old) != 0) return;
  // Only root can give a file away, but each member of a group can choose that group.
  (void)!::fchown(::fileno(file), static_cast<uid_t>(-1), old.st_gid);
  if (with_mode) ::fchmod(::fileno(file), old.st_mode & 0777);
  (void)!::fchown(::fileno(file), old.st_uid, static_cast<gid_t>(-1));
}

void restrict_writing_to_owner(std::FILE* file) {
  struct stat now {};
  if (::fstat(::fileno(file), &now) == 0) ::fchmod(::fileno(file), now.st_mode & 0755);
}

void survive_closed_pipes() { ::signal(SIGPIPE, SIG_IGN); }

// EINVAL means that the file system has nothing to synchronize.
bool sync_file(std::FILE* file) { return ::fsync(::fileno(file)) == 0 || errno == EINVAL; }

void sync_folder(const std::string& path) {
  const int folder = ::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (folder < 0) return;
  ::fsync(folder);
  ::close(folder);
}

Result<std::string> make_folder(const std::string& begin) {
  std::string made = begin + "XXXXXX";
  if (::mkdtemp(made.data()) == nullptr) return failed();
  return made;
}

int lock(const std::string& path, bool create) {
  const int fd = ::open(path.c_str(), (create ? O_CREAT : 0) | O_RDWR | O_CLOEXEC, 0600);
  if (fd >= 0 && ::flock(fd, LOCK_EX | LOCK_NB) == 0) return fd;
  if (fd >= 0) ::close(fd);
  return -1;
}

void unlock(int handle) { ::close(handle); }

std::optional<std::string> find_program(const std::string& name, const std::string& first) {
  for (const std::string& folder : folders_of_programs(first, ':'))
    if (std::string path = folder + '/' + name; ::access(path.c_str(), X_OK) == 0) return path;
  return std::nullopt;
}

std::vector<std::string> shell_line(const std::string& command) { return {"/bin/sh", "-c", command}; }

Result<int> start(const Program& program) {
  const std::vector<std::string> variables = environment_of(program);
  const std::vector<char*> line = pointers_to(program.line), environment = pointers_to(variables);
  int report[2];
  if (::pipe(report) != 0) return failed();
  for (const int end : report) ::fcntl(end, F_SETFD, FD_CLOEXEC);
  const pid_t self = ::getpid(), pid = ::fork();
  if (pid == 0) become(program, line.data(), environment.data(), self, report[1]);
  int why = errno;
  ::close(report[1]);
  const bool runs = pid > 0 && ::read(report[0], &why, sizeof why) != sizeof why;
  ::close(report[0]);
  if (runs) return static_cast<int>(pid);
  if (pid > 0) ::waitpid(pid, nullptr, 0);
  return failed(why);
}

bool has_signals() { return true; }

bool send(int process, Signal signal) {
  constexpr int kNumbers[] = {SIGTERM, SIGKILL, SIGSTOP, SIGCONT};
  ::kill(::getpgid(process) == process ? -process : process, kNumbers[static_cast<std::size_t>(signal)]);
  return true;
}

void wait_for(int process) {
  siginfo_t ignored;
  while (::waitid(P_PID, static_cast<id_t>(process), &ignored, WEXITED | WNOWAIT) != 0 && errno == EINTR) {
  }
}

bool has_ended(int process) {
  siginfo_t info{};
  return ::waitid(P_PID, static_cast<id_t>(process), &info, WEXITED | WNOWAIT | WNOHANG) == 0 && info.si_pid != 0;
}

std::optional<int> reap(int process) {
  int status = 0;
  if (::waitpid(process, &status, WNOHANG) != process) return std::nullopt;
  return WIFEXITED(status) ? WEXITSTATUS(status) : -WTERMSIG(status);
}

#endif

}  // namespace hw::os
