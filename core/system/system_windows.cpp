// The functions of system.h and file_calls.h on Windows. The program's manifest makes UTF-8 the encoding of all their texts.
#if defined(_WIN32)

#include <fcntl.h>
#include <io.h>
#include <share.h>
#include <sys/stat.h>
#include <windows.h>
// It needs windows.h first.
#include <timeapi.h>

#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <future>
#include <mutex>
#include <system_error>
#include <thread>

#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/system/command_line.h"
#include "core/system/file_calls.h"
#include "core/system/system.h"

// The C library would also expand quoted wildcards, so arguments() does that instead.
extern "C" {
int _dowildcard = 0;  // NOLINT
}

namespace hw::os {
namespace {

/// A job of its own for each child: all that is in it ends when its handle is closed, also by the end of this program.
struct Child {
  HANDLE process = nullptr, job = nullptr;
};
std::mutex children_mutex;
std::map<int, Child> children;

Child child_of(int process) {
  const std::lock_guard guard(children_mutex);
  const auto found = children.find(process);
  return found == children.end() ? Child{} : found->second;
}

std::string command_line_of(const std::vector<std::string>& words) {
  // With /s, cmd.exe removes the outer quotes and knows no escapes.
  if (words == shell_line(words.back())) return "cmd.exe /s /c \"" + words.back() + '"';
  std::string line;
  for (const std::string& word : words) line += (line.empty() ? "" : " ") + windows_word(word);
  return line;
}

std::string environment_block_of(const Program& program) {
  std::string block;
  for (char** one = _environ; *one != nullptr; ++one)
    if (!program.environment.contains(std::string(*one, std::strcspn(*one, "=")))) block.append(*one) += '\0';
  for (const auto& [name, value] : program.environment) block += name + '=' + value + '\0';
  return block;
}

HANDLE open_for_child(const std::string& path, DWORD access) {
  SECURITY_ATTRIBUTES inherited{sizeof inherited, nullptr, TRUE};
  return ::CreateFileA(path.c_str(), access, FILE_SHARE_READ | FILE_SHARE_WRITE, &inherited, OPEN_ALWAYS, 0, nullptr);
}

/// The child inherits only its three streams. A copy of a socket would keep a connection open that was closed here.
bool create_process(std::string& line, std::string& environment, const std::string& folder, const STARTUPINFOA& how,
                    PROCESS_INFORMATION& made) {
  std::vector<HANDLE> streams;
  for (const HANDLE each : {how.hStdInput, how.hStdOutput, how.hStdError})
    if (!is_among(streams, each) && ::SetHandleInformation(each, HANDLE_FLAG_INHERIT, HANDLE_FLAG_INHERIT)) streams.push_back(each);
  SIZE_T size = 0;
  ::InitializeProcThreadAttributeList(nullptr, 1, 0, &size);
  std::vector<char> list(size);
  STARTUPINFOEXA extended{how, reinterpret_cast<LPPROC_THREAD_ATTRIBUTE_LIST>(list.data())};
  extended.StartupInfo.cb = sizeof extended;
  ::InitializeProcThreadAttributeList(extended.lpAttributeList, 1, 0, &size);
  const bool inherits =
      !streams.empty() && ::UpdateProcThreadAttribute(extended.lpAttributeList, 0, PROC_THREAD_ATTRIBUTE_HANDLE_LIST,
                                                      streams.data(), streams.size() * sizeof(HANDLE), nullptr, nullptr);
  // A console program opens a console of its own, unless it can share this one.
  const DWORD hidden = ::GetConsoleCP() == 0 ? CREATE_NO_WINDOW : 0;
  return ::CreateProcessA(nullptr, line.data(), nullptr, nullptr, inherits,
                          CREATE_SUSPENDED | EXTENDED_STARTUPINFO_PRESENT | hidden, environment.data(), folder.c_str(),
                          &extended.StartupInfo, &made);
}

bool is_open(DWORD stream) { return ::GetFileType(::GetStdHandle(stream)) != FILE_TYPE_UNKNOWN; }

void open_output(std::FILE* stream, const char* device) {
  if (std::freopen(device, "w", stream) != nullptr) return;
#ifndef _UCRT
  // Wine's freopen refuses a stream that has no descriptor yet.
  stream->_file = ::_open(device, _O_RDWR);
#endif
}

UINT callers_output_page = 0;
UINT callers_input_page = 0;

/// The console outlives the program, and cmd.exe reads batch files in its code page.
void restore_console() {
  std::fflush(nullptr);
  ::SetConsoleOutputCP(callers_output_page);
  ::SetConsoleCP(callers_input_page);
}

/// A pattern that matches nothing stays as it is.
std::vector<std::string> files_matching(const std::string& pattern) {
  WIN32_FIND_DATAW found{};
  const HANDLE search = ::FindFirstFileW(std::filesystem::path(pattern).c_str(), &found);
  if (search == INVALID_HANDLE_VALUE) return {pattern};
  const std::string folder = pattern.substr(0, pattern.find_last_of("/\\:") + 1);
  std::vector<std::string> files;
  do {
    const std::string name = std::filesystem::path(found.cFileName).string();
    if (name != "." && name != "..") files.push_back(folder + name);
  } while (::FindNextFileW(search, &found));
  ::FindClose(search);
  return files.empty() ? std::vector{pattern} : files;
}

std::string read_some(HANDLE input, std::size_t most) {
  std::string bytes(most, '\0');
  DWORD count = 0;
  bytes.resize(::ReadFile(input, bytes.data(), static_cast<DWORD>(most), &count, nullptr) ? count : 0);
  return bytes;
}

/// A console signals every key and every change of focus, but a read returns only after Enter. So it runs on a thread that nobody
/// joins.
std::optional<std::string> read_console(HANDLE input, std::size_t most, int wait_ms) {
  static std::future<std::string> pending;
  if (!pending.valid()) {
    std::packaged_task<std::string()> read([=] { return read_some(input, most); });
    pending = read.get_future();
    std::thread(std::move(read)).detach();
  }
  if (pending.wait_for(std::chrono::milliseconds(wait_ms)) != std::future_status::ready) return std::nullopt;
  return pending.get();
}

}  // namespace

int own_process() { return static_cast<int>(::GetCurrentProcessId()); }

void prepare_standard_streams() {
  // The window's program has no console of its own. It prints to that of its caller, unless its output is redirected.
  const bool has_output = is_open(STD_OUTPUT_HANDLE);
  const bool has_errors = is_open(STD_ERROR_HANDLE);
  const bool has_console = ::AttachConsole(ATTACH_PARENT_PROCESS);
  if (!has_output) open_output(stdout, has_console ? "CONOUT$" : "NUL");
  if (!has_errors) open_output(stderr, has_console ? "CONOUT$" : "NUL");
  for (std::FILE* stream : {stdin, stdout, stderr}) ::_setmode(::_fileno(stream), _O_BINARY);
  callers_output_page = ::GetConsoleOutputCP();
  callers_input_page = ::GetConsoleCP();
  if (!::SetConsoleOutputCP(CP_UTF8)) return;
  ::SetConsoleCP(CP_UTF8);
  std::atexit(restore_console);
}

std::vector<std::string> arguments(int count, char** words) {
  const std::vector<bool> patterns = wildcard_words(::GetCommandLineA());
  std::vector<std::string> expanded;
  for (std::size_t i = 0; i < static_cast<std::size_t>(count); ++i) {
    const bool is_pattern = i < patterns.size() && patterns[i];
    for (std::string& word : is_pattern ? files_matching(words[i]) : std::vector<std::string>{words[i]})
      expanded.push_back(std::move(word));
  }
  return expanded;
}

void leave_console() {
  restore_console();
  ::FreeConsole();
}

bool are_animations_off() {
  BOOL on = TRUE;
  return ::SystemParametersInfoW(SPI_GETCLIENTAREAANIMATION, 0, &on, 0) && !on;
}

void set_fine_timers(bool on) {
  // Windows 11 ignores the request while the window is hidden, unless this throttling is off. MinGW's headers lack its name.
  constexpr ULONG kIgnoreTimerResolution = 4;
  PROCESS_POWER_THROTTLING_STATE throttling{PROCESS_POWER_THROTTLING_CURRENT_VERSION, kIgnoreTimerResolution, 0};
  ::SetProcessInformation(::GetCurrentProcess(), ProcessPowerThrottling, &throttling, sizeof throttling);
  (on ? ::timeBeginPeriod : ::timeEndPeriod)(1);
}

// A child inherits handles only if its parent asks for that.
void keep_descriptors_from_children() {}

std::int64_t memory_bytes() {
  MEMORYSTATUSEX status{sizeof status};
  return ::GlobalMemoryStatusEx(&status) ? static_cast<std::int64_t>(status.ullTotalPhys) : 0;
}

std::optional<MemoryUse> memory_use_without_proc() {
  MEMORYSTATUSEX status{sizeof status};
  if (!::GlobalMemoryStatusEx(&status)) return std::nullopt;
  const auto used = static_cast<std::int64_t>(status.ullTotalVirtual - status.ullAvailVirtual);
  return MemoryUse{used, static_cast<std::int64_t>(status.ullAvailPageFile)};
}
std::int64_t release_free_heap() { return 0; }
void fit_heap_to_limits() {}

void let_others_go_first() { ::SetThreadPriority(::GetCurrentThread(), THREAD_PRIORITY_LOWEST); }
void allow_descriptors(std::int32_t) {}
void back_memory(char*, std::size_t) {}

std::optional<std::size_t> read_input(std::span<char> room, int wait_ms) {
  const HANDLE input = ::GetStdHandle(STD_INPUT_HANDLE);
  DWORD count = 0;
  if (::PeekNamedPipe(input, nullptr, 0, nullptr, &count, nullptr) && count == 0) {
    ::Sleep(static_cast<DWORD>(wait_ms));
    return std::nullopt;
  }
  const std::optional<std::string> bytes =
      ::GetFileType(input) == FILE_TYPE_CHAR ? read_console(input, room.size(), wait_ms) : read_some(input, room.size());
  return bytes ? std::optional(bytes->copy(room.data(), room.size())) : std::nullopt;
}

// Who may read a file is a matter of its folder here.
std::FILE* create_new_file(const std::string& path, bool) {
  // The system's C library does not know the "x" of fopen.
  const int descriptor = ::_open(path.c_str(), _O_WRONLY | _O_CREAT | _O_EXCL | _O_BINARY | _O_NOINHERIT, _S_IREAD | _S_IWRITE);
  return descriptor < 0 ? nullptr : ::_fdopen(descriptor, "wb");
}

std::FILE* create_unnamed_file(const std::string&, bool) { return nullptr; }
bool name_file(std::FILE*, const std::string&) { return false; }
std::FILE* open_descriptor(int descriptor) { return ::_fdopen(::_dup(descriptor), "wb"); }
void copy_attributes(const std::string&, std::FILE*, bool) {}
void restrict_writing_to_owner(std::FILE*) {}
void survive_closed_pipes() {}

bool sync_file(std::FILE* file) { return ::_commit(::_fileno(file)) == 0; }

void sync_folder(const std::string&) {}

Result<std::string> make_folder(const std::string& begin) {
  std::error_code error;
  for (int number = own_process(); !error; ++number)
    if (std::string made = begin + std::to_string(number); std::filesystem::create_directory(made, error)) return made;
  return Error{ErrorCode::INVALID_REQUEST, error.message()};
}

int lock(const std::string& path, bool create) {
  return ::_sopen(path.c_str(), (create ? _O_CREAT : 0) | _O_RDWR | _O_NOINHERIT, _SH_DENYRW, _S_IREAD | _S_IWRITE);
}

void unlock(int handle) { ::_close(handle); }

std::optional<std::string> find_program(const std::string& name, const std::string& first) {
  const char* variable = std::getenv("PATH");
  const std::string folders = first + ';' + (variable == nullptr ? "" : variable);
  for (const std::string_view folder : split_at(folders, ';'))
    if (auto path = folder.empty() ? std::nullopt : program_at(std::string(folder) + '\\' + name)) return path;
  return std::nullopt;
}

std::vector<std::string> shell_line(const std::string& command) { return {"cmd.exe", "/s", "/c", command}; }

Result<int> start(const Program& program) {
  std::string line = command_line_of(program.line);
  std::string environment = environment_block_of(program);
  STARTUPINFOA how{.cb = sizeof how, .dwFlags = STARTF_USESTDHANDLES};
  const bool has_log = !program.log.empty();
  how.hStdInput = has_log ? open_for_child("NUL", GENERIC_READ) : ::GetStdHandle(STD_INPUT_HANDLE);
  how.hStdOutput = has_log ? open_for_child(program.log, FILE_APPEND_DATA) : ::GetStdHandle(STD_OUTPUT_HANDLE);
  how.hStdError = has_log ? open_for_child(program.error_log.empty() ? program.log : program.error_log, FILE_APPEND_DATA)
                          : ::GetStdHandle(STD_ERROR_HANDLE);
  PROCESS_INFORMATION made{};
  const bool runs = create_process(line, environment, program.folder, how, made);
  const DWORD why = ::GetLastError();
  if (has_log)
    for (const HANDLE each : {how.hStdInput, how.hStdOutput, how.hStdError}) ::CloseHandle(each);
  if (!runs) return Error{ErrorCode::INVALID_REQUEST, std::system_category().message(static_cast<int>(why))};
  const HANDLE job = ::CreateJobObjectA(nullptr, nullptr);
  JOBOBJECT_EXTENDED_LIMIT_INFORMATION limits{};
  limits.BasicLimitInformation.LimitFlags = JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE;
  ::SetInformationJobObject(job, JobObjectExtendedLimitInformation, &limits, sizeof limits);
  ::AssignProcessToJobObject(job, made.hProcess);
  ::ResumeThread(made.hThread);
  ::CloseHandle(made.hThread);
  const std::lock_guard guard(children_mutex);
  children[static_cast<int>(made.dwProcessId)] = {made.hProcess, job};
  return static_cast<int>(made.dwProcessId);
}

bool has_signals() { return false; }

bool send(int process, Signal signal) {
  if (signal == Signal::kill) ::TerminateJobObject(child_of(process).job, 1);
  return signal == Signal::kill;
}

void wait_for(int process) { ::WaitForSingleObject(child_of(process).process, INFINITE); }

bool has_ended(int process) { return ::WaitForSingleObject(child_of(process).process, 0) == WAIT_OBJECT_0; }

std::optional<int> reap(int process) {
  const Child child = child_of(process);
  DWORD code = 0;
  if (::WaitForSingleObject(child.process, 0) != WAIT_OBJECT_0 || !::GetExitCodeProcess(child.process, &code)) return std::nullopt;
  ::CloseHandle(child.process);
  ::CloseHandle(child.job);
  const std::lock_guard guard(children_mutex);
  children.erase(process);
  return static_cast<int>(code);
}

}  // namespace hw::os

#endif
