#include "core/remote/token_command.h"

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string_view>
#include <system_error>
#include <thread>
#include <utility>

#include "core/base/decode.h"
#include "core/base/strings.h"
#include "core/system/paths.h"
#include "core/system/system.h"
#include "core/system/work_folder.h"

namespace hw::remote {
namespace {

constexpr std::uintmax_t kMaxCommandOutputBytes = 1U << 20U;

bool exceeds_output_limit(const std::string& path) { return std::cmp_greater(os::size_of_open_file(path), kMaxCommandOutputBytes); }

std::string read_command_output(const std::string& path) {
  const Result<std::string> bytes = read_setting_file({"--token-command", path});
  if (!bytes.ok()) return {};
  return std::string(trim(decode_text(bytes.value(), TextFormat::log).value()));
}

/// Programs usually print the cause of a failure last.
Error token_command_failure(int status, const std::string& output, const std::string& errors) {
  const Text failure =
      status < 0 ? Text::of("sasl.token.command_killed"_msg, -status) : Text::of("sasl.token.command_failed"_msg, status);
  const std::string cause = sanitize_diagnostic(hide_secret(errors.substr(errors.rfind('\n') + 1), output));
  return token_error(cause.empty() ? failure : Text::of("{0}: {1}"_msg, failure, cause));
}

Result<BearerToken> run_token_command_in(const std::string& folder, const std::string& command, std::chrono::milliseconds timeout,
                                         const std::atomic<bool>& cancelled) {
  const std::string output_path = folder + "/output";
  const std::string errors_path = folder + "/errors";
  const Result<int> process = os::start({.line = os::shell_line(command), .log = output_path, .error_log = errors_path});
  if (!process.ok()) return token_error(Text::of("sasl.token.command_not_started"_msg, process.error().text));
  const auto deadline = std::chrono::steady_clock::now() + timeout;
  std::optional<int> status = os::reap(process.value());
  for (; !status; status = os::reap(process.value())) {
    const bool too_much = exceeds_output_limit(output_path) || exceeds_output_limit(errors_path);
    if (too_much || cancelled || std::chrono::steady_clock::now() >= deadline) {
      os::send(process.value(), os::Signal::kill);
      os::wait_for(process.value());
      os::reap(process.value());
      return token_error(too_much ? Text("sasl.token.command_output_too_large"_msg)
                                  : Text::of("sasl.token.command_timeout"_msg, timeout.count()));
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(5));
  }
  const std::string output = read_command_output(output_path);
  if (*status != 0) return token_command_failure(*status, output, read_command_output(errors_path));
  const std::optional<BearerToken> token = output.starts_with('{') ? parse_token_response(output) : parse_bearer_token(output);
  if (!token) return token_error("sasl.token.command_printed_no_token"_msg);
  return *token;
}

}  // namespace

Result<BearerToken> run_token_command(const std::string& command, std::chrono::milliseconds timeout,
                                      const std::atomic<bool>& cancelled) {
  const Result<os::WorkFolder> folder = os::WorkFolder::make_temporary();
  if (!folder.ok()) return token_error(Text::of("sasl.token.command_not_started"_msg, folder.error().text));
  return run_token_command_in(folder.value().path(), command, timeout, cancelled);
}

}  // namespace hw::remote
