// What the program asks of the operating system itself. Any thread.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/base/result.h"

namespace hw::os {

int own_process();
/// Call it first. On Windows, the standard streams then carry the same bytes as elsewhere, and a console shows them as UTF-8.
void prepare_standard_streams();
/// The words of the command line. cmd.exe leaves wildcards to the program, so on Windows this expands them.
std::vector<std::string> arguments(int count, char** words);
/// On Windows, Ctrl+C in the caller's console, or closing it, no longer ends this program. Nothing more is printed there.
void leave_console();
/// Windows' setting "Animation effects" is off. It is false elsewhere.
bool are_animations_off();
/// Windows' timers tick every 15.6 ms, or every millisecond between `true` and `false`. The calls must alternate.
void set_fine_timers(bool on);
/// Programs that start afterwards inherit none of the files and sockets that are open now, except the three standard streams.
void keep_descriptors_from_children();
/// Of the machine; 0: not known.
std::int64_t memory_bytes();
struct MemoryUse {
  /// The bytes of this process that are in memory.
  std::int64_t resident = 0;
  /// The bytes that it can still allocate under the tightest limit.
  std::int64_t left = 0;
};
/// For memory_use() on Windows and macOS. It is empty elsewhere.
std::optional<MemoryUse> memory_use_without_proc();
/// Returns the heap's free pages to the system, and gives the bytes that stay mapped for new allocations. It is slow.
std::int64_t release_free_heap();
/// Call it before any thread starts. glibc reserves 64 MiB of address space for each thread's heap, and the threads cannot use each
/// other's free memory. Under an address-space or data limit, this makes them share one heap.
void fit_heap_to_limits();
/// The calling thread runs when no other wants to. This and the next two are wishes: a system that cannot does nothing.
void let_others_go_first();
/// So many files and sockets may be open at once.
void allow_descriptors(std::int32_t count);
/// This memory is about to be filled: one call, where each of its pages would interrupt the thread.
void back_memory(char* at, std::size_t bytes);

/// Waits for standard input, at most so long. Gives how many bytes came, 0 at its end, nothing if none came in time.
std::optional<std::size_t> read_input(std::span<char> room, int wait_ms);

/// A new folder of this user's alone, whose path begins so. Errors: the system's words.
Result<std::string> make_folder(const std::string& begin);
/// A handle that holds the file until unlock(), or until the process ends however it does; -1: somebody has it, or it is not there.
int lock(const std::string& path, bool create);
void unlock(int handle);

/// The path of a program in that folder, if any is given, or else in one of PATH.
std::optional<std::string> find_program(const std::string& name, const std::string& first);
/// What runs a command line as a person types it.
std::vector<std::string> shell_line(const std::string& command);

struct Program {
  std::vector<std::string> line;  // its path, then its arguments
  std::string folder = ".";
  std::string log;                // the file to which its output is added; empty: it has this program's input and output
  std::map<std::string, std::string> environment;  // beside this program's
  std::string error_log;          // With `log`, a separate file for standard error.
};
/// Gives its number. It is killed when the calling thread ends (Linux) or this program does (Windows), however that comes; macOS has no such thing.
/// Errors: the system's words.
Result<int> start(const Program& program);

enum class Signal : std::uint8_t { end, kill, pause, resume };
/// Without signals, a process can only be killed.
bool has_signals();
/// To a process that was not reaped yet, and to those that it began, unless they share a terminal with this one. False: this system has no such signal.
bool send(int process, Signal signal);
/// Until it has ended. Its number is its own until it is reaped.
void wait_for(int process);
/// Unlike reap(), this keeps the process's number and group, so that send() still reaches its children.
bool has_ended(int process);
/// Whether a process of the group that this one leads has not ended. Only Linux can tell; elsewhere it is false.
bool group_is_running(int process);
/// Kills this user's processes that were started with that environment variable. Only Linux can find them.
void kill_processes_with(const std::string& variable, const std::string& value);
/// From now on, Ctrl-C, SIGTERM, a hangup and a closed pipe do not end this program. They make was_interrupted() true.
void catch_interrupts();
bool was_interrupted();
/// The signal of a closed terminal. There is none under nohup, which ignores it, or on Windows.
std::optional<int> hangup_signal();
/// Its exit code, or the signal that ended it, below 0; nothing while it runs.
std::optional<int> reap(int process);

}  // namespace hw::os
