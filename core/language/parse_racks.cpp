// Reads and writes the commands of core/api/command_racks.h.
#include <fmt/format.h>

#include "core/base/strings.h"
#include "core/language/grammar.h"
#include "core/language/plain.h"

namespace hw::scenario {
namespace {

using RackChange = cmd::RackLink::Change;

constexpr std::string_view kRackPrefix = "rack:";

cmd::LinkEnd read_link_end(const std::string& text) {
  if (!is_rack_end(text)) return {.node = read_node(text)};
  if (text.size() == kRackPrefix.size()) throw ParseFault{"the rack's name is missing (for example, rack:east)"};
  return {.rack = text.substr(kRackPrefix.size())};
}

std::string link_end_text(const cmd::LinkEnd& end) {
  return end.node ? format_node(*end.node) : std::string(kRackPrefix) + end.rack;
}

std::string read_rack_name(Reader& reader) {
  std::string rack = reader.name("the rack's name");
  if (rack.empty()) throw ParseFault{"the rack's name is empty"};
  return rack;
}

}  // namespace

bool is_rack_end(std::string_view text) { return to_lower(text.substr(0, kRackPrefix.size())) == kRackPrefix; }

void read_rack_link(Reader& reader, Commands& out, cmd::RackLink::Change change) {
  const std::string text = reader.name("a link");
  const bool both = text.contains("<->");
  const std::string_view arrow = both ? "<->" : "->";
  const std::size_t at = text.find(arrow);
  if (at == std::string::npos)
    throw ParseFault{fmt::format("'{}' is not a link (for example, rack:east<->rack:west, without spaces)", text)};
  cmd::RackLink link{change, read_link_end(text.substr(0, at)), read_link_end(text.substr(at + arrow.size())), both};
  if (link.from == link.to) throw ParseFault{fmt::format("'{}' links a rack to itself", text)};
  if (change == RackChange::delay || change == RackChange::jitter)
    link.span = reader.duration("a duration, such as 40ms", to_lower(reader.first().text));
  if (change == RackChange::loss) link.fraction = read_percent(reader.next("a percentage, such as 10%").text);
  if (change == RackChange::heal)
    reader.options("only=cut", [&link](const std::string& key, const Word& word) {
      if (key == "only" && to_lower(word.value()) != "cut") throw ParseFault{"only= takes one value: only=cut"};
      link.only_cut = true;
      return key == "only";
    });
  reader.finish();
  out.emplace_back(std::move(link));
}

// The forms that have a link go to the reader of ClientLink, which sends them to read_rack_link().
void by_hand::read(Reader& reader, Commands& out, As<cmd::RackLink> /*type*/) {
  const bool isolates = reader.first().is_in_any_case("isolate");
  if (!isolates && reader.peek() != nullptr && is_rack_end(reader.peek()->text)) return read(reader, out, As<cmd::ClientLink>{});
  cmd::LinkEnd end;
  if (reader.peek() != nullptr && is_rack_end(reader.peek()->text)) {
    end = read_link_end(reader.name("a rack"));
  } else if (reader.keyword({"rack NAME", "broker N"}) == 0) {
    end.rack = read_rack_name(reader);
  } else {
    end.node = node(read_broker(reader.next("a broker id").text));
  }
  reader.finish();
  out.emplace_back(isolates ? cmd::RackLink::isolate(end) : cmd::RackLink::reconnect(end));
}

std::string by_hand::write(const cmd::RackLink& command) {
  if (command.to.is_outside()) {
    const std::string end =
        command.from.node ? "broker " + format_node(*command.from.node) : "rack " + in_quotes(command.from.rack);
    return (command.change == RackChange::cut ? "isolate " : "heal ") + end;
  }
  std::string out = std::string(verb_word(command.change)) + ' ';
  out += in_quotes(link_end_text(command.from) + (command.both ? "<->" : "->") + link_end_text(command.to));
  if (command.change == RackChange::delay || command.change == RackChange::jitter) out += ' ' + format_duration(command.span);
  if (command.change == RackChange::loss) out += ' ' + plain::field_text(command.fraction);
  return command.only_cut ? out + " only=cut" : out;
}

void by_hand::read(Reader& reader, Commands& out, As<cmd::RackAction> /*type*/) {
  cmd::RackAction action{.verb = read_verb<cmd::BrokerVerb>(reader)};
  reader.keyword({"rack NAME"});
  action.rack = read_rack_name(reader);
  reader.finish();
  out.emplace_back(std::move(action));
}

std::string by_hand::write(const cmd::RackAction& command) {
  return fmt::format("{} rack {}", verb_word(command.verb), in_quotes(command.rack));
}

void by_hand::read(Reader& reader, Commands& out, As<cmd::RollingRestart> /*type*/) {
  cmd::RollingRestart restart{.cancel = reader.take_in_any_case("cancel")};
  if (restart.cancel) reader.finish();
  reader.options("wait=isr, wait=none, cancel", [&restart](const std::string& key, const Word& word) {
    const std::string value = to_lower(word.value());
    if (key == "wait" && value != "isr" && value != "none") throw ParseFault{"wait= must be isr or none"};
    restart.waits_for_isr = value == "isr";
    return key == "wait";
  });
  out.emplace_back(restart);
}

std::string by_hand::write(const cmd::RollingRestart& command) {
  return command.cancel ? "rolling-restart cancel" : command.waits_for_isr ? "rolling-restart" : "rolling-restart wait=none";
}

void by_hand::read(Reader& reader, Commands& out, As<cmd::Balance> /*type*/) {
  cmd::Balance balance{.cancel = reader.take_in_any_case("cancel")};
  if (balance.cancel) reader.finish();
  reader.options("throttle=BYTES, cancel", [&balance](const std::string& key, const Word& word) {
    if (key == "throttle") balance.throttle_bytes_per_s = read_integer(word.value(), key, 1, kAnyMost);
    return key == "throttle";
  });
  out.emplace_back(balance);
}

std::string by_hand::write(const cmd::Balance& command) {
  if (command.cancel) return "balance cancel";
  return command.throttle_bytes_per_s ? fmt::format("balance throttle={}", *command.throttle_bytes_per_s) : "balance";
}

void by_hand::read(Reader& reader, Commands& out, As<cmd::ReassignPlan> /*type*/) {
  cmd::ReassignPlan plan;
  reader.keyword({"plan"});
  reader.options("brokers=1,2,3, topics=NAME[,NAME]", [&plan](const std::string& key, const Word& word) {
    if (key == "brokers") plan.brokers = read_brokers(word.value());
    if (key == "topics") plan.topics = word.list();
    return key == "brokers" || key == "topics";
  });
  out.emplace_back(std::move(plan));
}

std::string by_hand::write(const cmd::ReassignPlan& command) {
  std::string out = "reassign plan";
  if (!command.brokers.empty()) out += " brokers=" + format_brokers(command.brokers);
  return command.topics.empty() ? out : out + ' ' + quoted_list("topics", command.topics);
}

}  // namespace hw::scenario
