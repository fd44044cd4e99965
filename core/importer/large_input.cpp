#include "core/importer/large_input.h"

#include <re2/re2.h>

#include <algorithm>
#include <climits>
#include <utility>

#include "core/base/text_lines.h"

namespace hw::importer {
namespace {

constexpr std::size_t kKeptBytesMax = std::size_t{128} << 20;
// Of text that is neither a log message nor near a mark of a supported format. The rows of a table are such text.
constexpr std::size_t kUnmarkedBytesMax = std::size_t{32} << 20;
constexpr std::size_t kLongLineBytes = std::size_t{16} << 20;
constexpr std::size_t kLinesAfterMark = 100;
// What the readers need for a line beside its characters. Without it, empty lines could fill the memory.
constexpr std::size_t kBytesPerKeptLine = 32;

/// Includes everything for which a reader takes or reports a line that looks like a log message.
bool has_format_mark(std::string_view line) {
  static const RE2 kMarks(
      R"re(Topic:|Isr:|kafka-topics|/brokers/ids|partition re(?:assignment|plica assignment)|larger than available brokers|sensitive=)re"
      R"re(|[Cc]onfigs? for |Metadata for |partition \d+, leader|broker \d+ at |\(id: \d+ rack: .*\) -> [(E]|"(?:replicas|isrs|partitions?|brokers)"\s*:)re"
      R"re(|CurrentVoters|ClusterId:|NodeId\s|PARTITION\s|kind:\s*Kafka|^\s*(?:services|spec):|^\s*(?:broker|node)\.id\s*[=:])re");
  return RE2::PartialMatch(re2::StringPiece(line.data(), line.size()), kMarks);
}

bool is_stack_trace_line(std::string_view line) {
  static const RE2 kFrame(
      R"(^\s+at [\w$./<>]+\(|^\s+\.\.\. \d+ more$|^(?:Caused by: )?(?:[a-z]\w*\.)+[\w$]*(?:Exception|Error)(?:: |$))");
  return RE2::PartialMatch(re2::StringPiece(line.data(), line.size()), kFrame);
}

Error kept_too_much() { return {ErrorCode::INVALID_REQUEST, hw::Text::of("import.error.too_much_text"_msg, kKeptBytesMax >> 20)}; }

int clamped_line_number(std::int64_t number) { return static_cast<int>(std::min<std::int64_t>(number, INT_MAX)); }

}  // namespace

Status LargeInput::add(std::string_view bytes) {
  const std::size_t searched = pending_.size();
  if (searched + bytes.size() > kKeptBytesMax) return kept_too_much();
  decoder_.decode(bytes, false, pending_);
  const std::size_t end = end_of_last_line(searched);
  if (end == 0) {
    // Growing step by step would copy an endless line several times before it reaches the limit. Decoding needs spare room.
    if (pending_.size() > kLongLineBytes) pending_.reserve(kKeptBytesMax + kLongLineBytes);
    return Done{};
  }
  std::string block = std::exchange(pending_, pending_.substr(end));
  block.resize(end);
  return take_block(std::move(block));
}

Status LargeInput::finish() {
  decoder_.decode({}, true, pending_);
  return take_block(std::exchange(pending_, {}));
}

/// The position after the last line end at or after `from`, or 0. A CR counts only if what follows shows that no LF belongs to it.
std::size_t LargeInput::end_of_last_line(std::size_t from) const {
  const std::string_view fresh = std::string_view(pending_).substr(from);
  if (!fresh.contains('\n') && !fresh.contains('\r')) return 0;
  bool before_text = false;
  for (std::size_t end = pending_.size(); end > from; --end) {
    const char c = pending_[end - 1];
    if (c == '\n' || (c == '\r' && before_text)) return end;
    before_text = c != '\r';
  }
  return 0;
}

Status LargeInput::take_block(std::string decoded) {
  decoded = with_plain_lines(std::move(decoded));
  for (std::string_view block = decoded; !block.empty();) {
    const std::size_t end = std::min(block.find('\n'), block.size());
    const std::string_view line = block.substr(0, end + 1);
    block.remove_prefix(line.size());
    ++line_;
    const bool needed = is_needed(line.substr(0, end));
    // A jump at the start of a gap as well shows that the text is not the whole input, even if no line follows.
    if (needed == skipping_) {
      if (needed) jumps_.pop_back();
      jumps_.push_back({lines_kept_, line_});
    }
    skipping_ = !needed;
    if (!needed) continue;
    // Only a log message may lose characters. Elsewhere, two names could become one.
    if (!in_log_ && (line.contains('\0') || line.contains("\uFFFD"))) return invalid_text_at(line_);
    if (text_.size() + line.size() + ++lines_kept_ * kBytesPerKeptLine > kKeptBytesMax) return kept_too_much();
    text_ += line;
  }
  return Done{};
}

bool LargeInput::is_needed(std::string_view line) {
  const bool log = is_log_line(line) || (in_log_ && (line.empty() || is_stack_trace_line(line)));
  const bool marked = has_format_mark(line);
  // The first of a run of log messages stays, because it ends a table or a wrapped row as it does in a small input.
  const bool continues_log = log && in_log_;
  in_log_ = log;
  if (marked) {
    context_left_ = log ? context_left_ : kLinesAfterMark;
    return true;
  }
  if (continues_log) {
    ++log_lines_skipped_;
    return false;
  }
  if (context_left_ > 0) {
    --context_left_;
    return true;
  }
  other_bytes_ += line.size() + kBytesPerKeptLine;
  if (other_bytes_ <= kUnmarkedBytesMax) return true;
  if (other_lines_skipped_++ == 0) first_other_skipped_ = line_;
  return false;
}

void LargeInput::report_skipped(const std::string& file, Found& found) const {
  if (log_lines_skipped_ > 0) {
    found.remarks.push_back(
        {Remark::Kind::ignored, {file, 0}, hw::Text::of("import.large.log_lines_skipped"_msg, log_lines_skipped_)});
  }
  if (other_lines_skipped_ > 0) {
    add_damage(found, {file, clamped_line_number(first_other_skipped_)},
               hw::Text::of("import.large.other_lines_skipped"_msg, other_lines_skipped_, kUnmarkedBytesMax >> 20));
  }
}

}  // namespace hw::importer
