#include "core/server/ctl.h"

#include <chrono>
#include <sstream>
#include <thread>

#include <boost/asio/ip/tcp.hpp>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/console/paste/command_reader.h"
#include "core/base/decode.h"
#include "core/base/json.h"
#include "core/base/printable.h"
#include "core/base/secrets.h"
#include "core/remote/address.h"
#include "core/scenario/play/play.h"
#include "core/server/desk.h"

namespace hw::server {
namespace {

std::chrono::milliseconds span_of(double seconds) { return std::chrono::milliseconds(static_cast<std::int64_t>(seconds * 1000)); }

Result<remote::Address> control_address(const CtlOptions& options) {
  if (options.ready_file.empty() && options.control == kNoControl) return Error{ErrorCode::INVALID_REQUEST, wording_of("console.ctl.error.no_control_port"_msg)};
  if (options.ready_file.empty())
    return remote::read_address(options.control.find_first_not_of("0123456789") == std::string::npos ? "127.0.0.1:" + options.control : options.control);
  Result<std::string> text = scenario::read_text_file(options.ready_file);
  if (!text) return text.error();
  text = decode_text(text.value());
  if (!text) return Error{ErrorCode::INVALID_REQUEST, Text::of("{0}: {1}"_msg, options.ready_file, text.error().text)};
  auto ready = parse_ordered_json(text.value());
  if (ready.is_object() && ready["control"].is_string()) return remote::read_address(ready["control"].get<std::string>());
  constexpr std::string_view kName = "control=";
  std::istringstream lines(text.value());
  for (std::string line; std::getline(lines, line);)
    if (line.starts_with(kName)) return remote::read_address(line.substr(kName.size()));
  return Error{ErrorCode::INVALID_REQUEST, english("console.ctl.error.ready_file_without_control_port"_msg, options.ready_file)};
}

Status reach(boost::asio::ip::tcp::iostream& stream, const CtlOptions& options) {
  const Result<remote::Address> address = control_address(options);
  if (!address) return address.error();
  stream.clear();
  stream.expires_after(span_of(options.timeout_s));
  stream.connect(address.value().host, std::to_string(address.value().port));
  if (stream) return Done{};
  return Error{ErrorCode::NETWORK_EXCEPTION, english("console.ctl.error.cannot_connect"_msg,
                                                         remote::shown(address.value()), stream.error().message())};
}

/// The exit code so far.
int send_line(boost::asio::ip::tcp::iostream& stream, const std::string& line, const CtlOptions& options, std::ostream& out, std::ostream& err) {
  stream.expires_after(span_of(options.timeout_s));
  stream << line + '\n' << std::flush;
  std::string text;
  if (!std::getline(stream, text)) {
    err << english("console.ctl.error.no_response"_msg, redact_secrets(line), stream.error().message());
    return 2;
  }
  auto answer = parse_ordered_json(text);
  if (!answer.is_object() || !answer["ok"].is_boolean() || !answer["output"].is_string() || !answer["error"].is_string()) {
    err << wording_of("console.ctl.error.not_a_control_port"_msg);
    return 2;
  }
  const bool ok = answer["ok"].get<bool>();
  const std::string output = options.json ? text : answer["output"].get<std::string>();
  if (!output.empty() && (ok || options.json)) out << (options.json ? output : printable_lines(output)) << std::endl;
  if (!ok && !options.json) err << printable_lines(answer["error"].get<std::string>()) << std::endl;
  if (answer["warning"].is_string()) err << "warning: " << printable_lines(answer["warning"].get<std::string>()) << std::endl;
  if (!ok && options.lines.size() > 1 && line.find(' ') == std::string::npos && line != "health" && line != "settle")
    err << wording_of("console.ctl.hint.quote_commands"_msg);
  return ok ? 0 : 1;
}

}  // namespace

int ctl(const CtlOptions& options, std::istream& in, std::ostream& out, std::ostream& err) {
  boost::asio::ip::tcp::iostream stream;
  const auto until = std::chrono::steady_clock::now() + span_of(options.wait_s);
  for (Status reached = reach(stream, options); !reached; reached = reach(stream, options)) {
    if (std::chrono::steady_clock::now() >= until) {
      err << "highwater: " << reached.error().text << '\n';
      return 2;
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
  }
  std::istringstream given(fmt::format("{}", fmt::join(options.lines, "\n")));
  CommandReader commands(options.lines.empty() ? in : given);
  while (const std::optional<std::string> line = commands.next()) {
    const LineKind kind = kind_of_line(*line);
    if (kind == LineKind::nothing) continue;
    if (const int code = send_line(stream, *line, options, out, err); code != 0 || kind == LineKind::quit) return code;
  }
  return 0;
}

}  // namespace hw::server
