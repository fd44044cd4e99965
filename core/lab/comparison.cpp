#include "core/lab/comparison.h"

#include <algorithm>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <re2/re2.h>

#include "core/base/search.h"
#include "core/language/reader.h"

namespace hw::lab {
namespace {

/// Cuts out of each line what stands between `after` and the next of `until`, or the line's end.
void hide(std::string& text, std::string_view after, std::string_view until, std::string_view instead) {
  for (std::size_t at = text.find(after); at != std::string::npos; at = text.find(after, at + 1)) {
    const std::size_t from = at + after.size(), end = std::min(text.find_first_of(until, from), text.size());
    text.replace(from, end - from, instead);
  }
}

std::vector<std::string> parts(const std::string& text, char between) {
  std::vector<std::string> out = scenario::split_list(text, between);
  std::erase(out, std::string());
  return out;
}

void sort_isr(std::string& text) {
  constexpr std::string_view kIsr = "Isr: ";
  for (std::size_t at = text.find(kIsr); at != std::string::npos; at = text.find(kIsr, at + 1)) {
    const std::size_t from = at + kIsr.size(), end = std::min(text.find_first_of("\t\n", from), text.size());
    std::vector<std::string> ids = parts(text.substr(from, end - from), ',');
    std::sort(ids.begin(), ids.end());
    text.replace(from, end - from, fmt::format("{}", fmt::join(ids, ",")));
  }
}

/// A member's id ends by chance, and its length moves the columns; which broker coordinates goes by where Kafka put __consumer_offsets.
void even_out_groups(std::string& text) {
  static const RE2 ids(R"((\w+)-(?:\d+|[0-9a-f]{8}-[0-9a-f-]{27})( +/127))"), coordinators(R"(127\.0\.0\.1:\d+ +\(\d+\))"), columns(R"( +)"), ends(R"((?m) +$)");
  RE2::GlobalReplace(&text, ids, R"(\1-*\2)");
  RE2::GlobalReplace(&text, coordinators, "*");
  RE2::GlobalReplace(&text, columns, " ");
  RE2::GlobalReplace(&text, ends, "");
}

/// Numbers that grow by the clock: "0", or "n" for any other.
void forget_amounts(const Command& command, std::string& text) {
  static const RE2 amount(R"(\b[1-9]\d*\b)"), offset(R"((?m):[1-9]\d*$)"), ends(R"((leo|hw) +[1-9]\d*)"), epochs(R"(@[1-9]\d*)"), flying(R"(in flight \d+)"),
      read(R"( (\d+) (?:\d+|-) (?:\d+|-) (?:\d+|-) )"),
      unanswered(R"(\n  lost [^\n]*sent with acks=0[^\n]*)");  // which they were, only a simulation knows
  if (holds_alternative<cmd::Ledger>(command)) {
    RE2::GlobalReplace(&text, unanswered, "");
    RE2::GlobalReplace(&text, flying, "in flight n");
    RE2::GlobalReplace(&text, amount, "n");
  } else if (holds_alternative<cmd::Offsets>(command)) {
    RE2::GlobalReplace(&text, offset, ":n");
  } else if (holds_alternative<cmd::Log>(command)) {
    RE2::GlobalReplace(&text, ends, R"(\1 n)");
    RE2::GlobalReplace(&text, epochs, "@n");
  } else if (holds_alternative<cmd::Groups>(command)) {
    RE2::GlobalReplace(&text, read, R"( \1 n n n )");
  }
}

/// Who is offline was stopped, killed or paused, which the others do not know.
bool is_word(const std::string& told, const std::string& known) {
  return told == "-" || told == known || (told == "follower" && known == "frozen") || (told == "offline" && (known == "stopped" || known == "killed" || known == "paused"));
}

/// Word by word; the last word of a line stands for all that follow.
bool is_same_log(const std::string& simulated, const std::string& real) {
  const std::vector<std::string> one = parts(simulated, '\n'), other = parts(real, '\n');
  return std::equal(one.begin(), one.end(), other.begin(), other.end(), [](const std::string& a, const std::string& b) {
    const std::vector<std::string> known = parts(a, ' '), told = parts(b, ' ');
    if (is_among(known, "paused")) return true;  // it answers nobody
    for (std::size_t i = 0; i < told.size(); ++i)
      if (i >= known.size() || !is_word(told[i], known[i])) return false;
    return !told.empty() && (told.back() == "-" || told.size() == known.size());
  });
}

}  // namespace

std::string without_chance(std::string text) {
  hide(text, "TopicId: ", "\t\n", "*");
  hide(text, ", not in the log of ", "\n", "its leader");
  hide(text, " record(s) for ", " ", "*");
  return text;
}

void Comparison::follow(const Command& command) {
  if (holds_alternative<cmd::CreateCluster>(command)) by_clock_ = false;
  by_clock_ = by_clock_ || holds_alternative<cmd::ProducerStart>(command);
}

bool Comparison::is_told(const Command& question) {
  if (const auto* groups = get_if<cmd::Groups>(&question)) return groups->group || !groups->view.empty();  // the list of all is ours
  return holds_alternative<cmd::Describe>(question) || holds_alternative<cmd::Offsets>(question) || holds_alternative<cmd::Topics>(question) ||
         holds_alternative<cmd::Configs>(question) || holds_alternative<cmd::Log>(question) || holds_alternative<cmd::Ledger>(question) ||
         holds_alternative<cmd::Brokers>(question) || holds_alternative<cmd::ReassignList>(question);
}

bool Comparison::agree(const Command& command, const scenario::Answer& simulated, const scenario::Answer& real) const {
  if (sort_of(command) == cmd::Sort::time) return true;
  if (simulated.ok != real.ok) return false;
  std::string one = without_chance(simulated.output), other = without_chance(real.output);
  for (std::string* text : {&one, &other}) {
    sort_isr(*text);
    if (holds_alternative<cmd::Groups>(command)) even_out_groups(*text);
    if (by_clock_) forget_amounts(command, *text);
  }
  return holds_alternative<cmd::Log>(command) ? is_same_log(one, other) : one == other;
}

}  // namespace hw::lab
