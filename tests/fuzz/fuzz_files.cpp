// Files and lines that people hand over: a text that begins with { is opened as a session, any other is read as a lesson and as a scenario,
// and its lines are carried out one by one, as far as they do not ask for much: what takes long because somebody asked for it is no finding.
#include <algorithm>
#include <cctype>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "core/console/lines/parse_line.h"
#include "core/scenario/play/lesson_file.h"
#include "core/console/paste/command_input.h"
#include "core/base/decode.h"
#include "core/base/printable.h"
#include "core/base/text_lines.h"
#include "core/scenario/play/play.h"
#include "core/language/command_text.h"
#include "tests/read_session.h"

namespace hw::fuzz {
namespace {

constexpr std::int64_t kStepsMax = 8000;

/// Whether a number with so many digits stands in it: run through, it would take a while.
bool has_long_number(std::string_view text, std::size_t digits) {
  std::size_t run = 0;
  for (const char c : text)
    if ((run = std::isdigit(static_cast<unsigned char>(c)) != 0 ? run + 1 : 0) >= digits) return true;
  return false;
}

bool is_valid_utf8(std::string_view text) {
  while (!text.empty() && utf8_length(text) > 0) text.remove_prefix(utf8_length(text));
  return text.empty();
}

void check_decoders(std::string_view bytes) {
  const Result<std::string> decoded = decode_text(bytes);
  HW_CHECK(!decoded.ok() || is_valid_utf8(decoded.value()), "decoded text is valid UTF-8");
  CommandStream stream;
  (void)stream.feed(bytes);
  (void)stream.finish();
  const Result<TextLines> file = read_text_lines("f", bytes, SIZE_MAX);
  if (!file.ok()) return;
  HW_CHECK(encode_text_lines(file.value()) == bytes, "a file is written back as it was");
  const std::vector<TextLine>& lines = file.value().lines;
  for (const TextLine& line : lines) HW_CHECK(is_valid_utf8(clean_command(line.text)), "a cleaned command is valid UTF-8");
  const auto ends = std::count_if(lines.begin(), lines.end(), [](const TextLine& line) { return !line.end.empty(); });
  HW_CHECK(decoded.ok() && std::count(decoded.value().begin(), decoded.value().end(), '\n') == ends, "both decoders count the same lines");
}

bool asks_for_much(const Command& command) {
  if (const auto* c = get_if<cmd::CreateCluster>(&command)) return c->ids.size() > 9;
  if (const auto* c = get_if<cmd::TopicCreate>(&command)) return c->partitions.value_or(1) > 20;
  if (const auto* c = get_if<cmd::TopicAlter>(&command)) return c->partitions > 20;
  if (const auto* c = get_if<cmd::Produce>(&command)) return c->count > 1000;
  return false;
}

void run_on(Cluster& cluster, Duration span) {
  const Time until = cluster.now() + std::clamp(span, millis(0), secs(60));
  while (cluster.world().timers.next_time() <= until && cluster.world().steps < kStepsMax) cluster.step();
}

void carry_out(scenario::Session& session, const Command& command) {
  // What is written again is the same command.
  const std::string line = scenario::format_command(command);
  const Result<Command> again = scenario::parse_command(line);
  HW_CHECK(again.ok() && scenario::format_command(again.value()) == line, line);
  if (asks_for_much(command)) return;
  if (!session.has_cluster() || !scenario::is_time(command)) {
    (void)session.begin(command, nullptr);
    return;
  }
  const auto* advance = get_if<cmd::Advance>(&command);
  run_on(session.cluster(), advance != nullptr ? advance->span : secs(1));
}

}  // namespace
}  // namespace hw::fuzz

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace hw;
  std::string_view text(reinterpret_cast<const char*>(data), size);
  fuzz::check_decoders(text);
  if (text.starts_with('{')) {
    if (!fuzz::has_long_number(text, 10)) (void)scenario::read_session("f", text);
    return 0;
  }
  (void)api::read_lesson("f", text);
  (void)scenario::parse_scenario("f", text);
  scenario::Session session;
  session.check_after_every_event(true);
  // By lines, not as a scenario: that is refused for one faulty line, and nearly every change makes one.
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    const Result<std::vector<Command>> commands = scenario::parse_line(line);
    if (!commands) continue;
    for (const Command& command : commands.value()) fuzz::carry_out(session, command);
    if (session.has_cluster() && session.cluster().world().steps >= fuzz::kStepsMax) return 0;
  }
  return 0;
}
