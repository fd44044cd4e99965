#include "core/server/desk.h"

#include <boost/asio/post.hpp>

#include "core/tool_text/found_text.h"
#include "core/console/paste/command_input.h"
#include "core/base/json.h"
#include "core/base/printable.h"
#include "core/base/secrets.h"
#include "core/base/strings.h"
#include "core/system/system.h"

namespace hw::server {

LineKind kind_of_line(std::string_view line) {
  const std::string command = to_lower(clean_command(line));
  if (command.empty() || command.front() == '#') return LineKind::nothing;
  return command == "quit" || command == "exit" ? LineKind::quit : LineKind::command;
}

std::string answer_json(const api::CommandResult& result) {
  nlohmann::ordered_json out{{"ok", result.ok}, {"output", result.output}, {"error", result.error}};
  if (!result.warning.empty()) out["warning"] = result.warning.english();
  api::add_found_records(out, result.found);
  return json_text(out);
}

Desk::Desk(boost::asio::io_context& loop, api::Host& core, std::function<void()> failed) : core_(core) {
  const auto look = [this, failed = std::move(failed)] {
    (void)core_.latest();
    for (const api::CommandResult& result : core_.take_results())
      if (const auto asked = waiting_.extract(result.id)) asked.mapped()(result);
    if (core_.failure()) failed();
  };
  core_.set_wakeup([&loop, look] { boost::asio::post(loop, look); });
}

Desk::~Desk() { core_.set_wakeup({}); }

void Desk::ask(std::string line, Answered answered) {
  line = clean_command(line);
  // An error may quote the line, and the output of `serve` and `ctl` often ends up in a CI log.
  const bool has_secret = redact_secrets(line) != line;
  waiting_.emplace(core_.submit_line(std::move(line)), [has_secret, then = std::move(answered)](api::CommandResult result) {
    // An error may also quote a client's id.
    result.output = printable_lines(result.output);
    result.error = printable_lines(result.error.english());
    if (has_secret && !result.ok) result.output = redact_secrets(result.output);
    if (has_secret) result.error = redact_secrets(result.error.english());
    then(result);
  });
}

InputLines::InputLines(boost::asio::io_context& loop, Take take) {
  thread_ = std::thread([this, &loop, take = std::move(take)] {
    constexpr int kLookMs = 50;  // whether it is over
    const auto hand = [&](std::optional<std::string> what) { boost::asio::post(loop, [take, what = std::move(what)] { take(what); }); };
    CommandStream commands;
    char bytes[4096];
    while (!over_) {
      const std::optional<std::size_t> count = os::read_input(bytes, kLookMs);
      if (count == 0u) break;
      for (std::string& command : commands.feed(std::string_view(bytes, count.value_or(0)))) hand(std::move(command));
    }
    for (std::string& command : commands.finish()) hand(std::move(command));
    hand(std::nullopt);
  });
}

InputLines::~InputLines() {
  over_ = true;
  thread_.join();
}

}  // namespace hw::server
