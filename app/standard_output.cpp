#include "app/standard_output.h"

#include <atomic>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <iostream>
#include <streambuf>

namespace hw::app {
namespace {

constexpr int kOutputFailed = 2;
/// What a shell reports for a program that a closed pipe has ended. It is needed only if the parent process ignores that signal.
constexpr int kEndedByClosedPipe = 141;

std::atomic<int> first_output_error{0};
bool closed_output_allowed = false;

/// Writes to the C library's stdout, as std::cout does by default. A stream keeps only the fact of a failure, and not its cause.
class WatchedOutput final : public std::streambuf {
 protected:
  std::streamsize xsputn(const char* text, std::streamsize count) override {
    const auto size = static_cast<std::size_t>(count);
    return check(std::fwrite(text, 1, size, stdout) == size) ? count : 0;
  }
  int_type overflow(int_type c) override {
    if (c == traits_type::eof()) return traits_type::not_eof(c);
    return check(std::fputc(c, stdout) != EOF) ? c : traits_type::eof();
  }
  int sync() override { return check(std::fflush(stdout) == 0) ? 0 : -1; }

 private:
  static bool check(bool succeeded) {
    // A line-buffered stream can report success for text that it then fails to flush.
    if (succeeded && std::ferror(stdout) == 0) return true;
    const int cause = errno != 0 ? errno : EIO;
    int none = 0;
    // std::cerr would flush std::cout first.
    if (first_output_error.compare_exchange_strong(none, cause) && cause != EPIPE)
      (void)std::fprintf(stderr, "highwater: cannot write to standard output: %s\n", std::strerror(cause));
    return false;
  }
};

}  // namespace

void watch_standard_output() {
  // It is never destroyed, because std::cout is used until the process ends.
  static auto* const buffer = new WatchedOutput;
  std::cout.rdbuf(buffer);
}

void allow_closed_standard_output() { closed_output_allowed = true; }

int finish_standard_output(int status) {
  std::cout.flush();
  const int cause = first_output_error;
  if (cause == 0 || status >= kOutputFailed) return status;
  if (cause != EPIPE) return kOutputFailed;
  return closed_output_allowed ? status : kEndedByClosedPipe;
}

}  // namespace hw::app
