// Reads questions; and what may stand behind step, listen and events.
#include <limits>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/api/event.h"
#include "core/base/search.h"
#include "core/language/command_text.h"
#include "core/language/grammar.h"
#include "core/language/offset_target.h"
#include "core/language/plain.h"

namespace hw::scenario {

const std::vector<std::string_view>& filter_words() {
  static const std::vector<std::string_view> words{"", "under-replicated", "under-min-isr", "at-min-isr", "unavailable"};
  return words;
}

const std::vector<std::string>& event_kind_names() {
  static const std::vector<std::string> names = [] {
    std::vector<std::string> out;
    for (const EventKindRow& row : kEventKinds) out.emplace_back(row.name);
    return out;
  }();
  return names;
}

namespace {

void check_range(std::int64_t value, std::string_view what, std::int64_t least, std::int64_t most) {
  read_integer(std::to_string(value), what, least, most);
}

}  // namespace

void check(const cmd::Step& command) { check_range(command.count, "step", 1, 1000000); }
void check(const cmd::Listen& command) { check_range(command.port, "port", 0, 65535); }
void check(const cmd::DropBelowMinIsr& command) {
  if (command.how != "stop" && command.how != "kill") throw ParseFault{fmt::format("how: '{}' is neither stop nor kill", command.how)};
}
void check(const cmd::ControllerAdd& command) {
  if (command.as != "voter" && command.as != "observer") throw ParseFault{fmt::format("as: '{}' is neither voter nor observer", command.as)};
}
void check(const cmd::ResetOffsets& command) {
  if (const Result<OffsetTarget> target = parse_offset_target(command.to); !target.ok()) throw ParseFault{"to: " + target.error().text};
}
void check(const cmd::PreviewOffsets& command) { check(cmd::ResetOffsets{command.group, command.topic, command.to}); }
void check(const cmd::Events& command) {
  for (const std::string& kind : command.kinds) {
    if (is_among(event_kind_names(), kind)) continue;
    throw ParseFault{fmt::format("kind: '{}' is not an event kind", kind) +
                     suggestion(kind, event_kind_names(), fmt::format(" (expected: {})", fmt::join(event_kind_names(), ", ")))};
  }
}

namespace {

/// The field of cmd::ReassignList that its line holds.
struct ListedPlan {
  static constexpr const auto& rows = cmd::ReassignList::rows;
  std::string plan;
};

}  // namespace

void by_hand::read(Reader& reader, Commands& out, As<cmd::ReassignList>) {
  reader.keyword({"list"});
  ListedPlan listed;
  plain::read_options(reader, listed);
  out.emplace_back(cmd::ReassignList{listed.plan});
}

std::string by_hand::write(const cmd::ReassignList& command) { return plain::write(ListedPlan{command.plan}); }

void by_hand::read(Reader& reader, Commands& out, As<cmd::Describe>) {
  cmd::Describe describe;
  const std::vector<std::string_view>& words = filter_words();
  const auto filter = [&] {
    for (std::size_t i = 1; i < words.size(); ++i) {
      // The first word may be a topic, whose name keeps its case.
      if (describe.topic ? reader.take_in_any_case(words[i]) : reader.take(words[i])) {
        describe.filters.insert(static_cast<cmd::DescribeFilter>(i));
        return true;
      }
    }
    return false;
  };
  if (!filter() && !reader.at_end()) {
    describe.topic = reader.name("TOPIC, under-replicated, under-min-isr, at-min-isr, unavailable");
  }
  while (!reader.at_end())
    if (!filter())
      reader.unexpected(*reader.peek(), "under-replicated, under-min-isr, at-min-isr, unavailable", {words.begin() + 1, words.end()});
  out.emplace_back(std::move(describe));
}

void by_hand::read(Reader& reader, Commands& out, As<cmd::Groups>) {
  cmd::Groups groups;
  if (!reader.at_end()) {
    // `groups * members` is that view of all groups.
    if (!reader.take("*")) groups.group = reader.name("the group's name");
    if (!reader.at_end()) groups.view = reader.keyword({"members", "state"}) == 0 ? "members" : "state";
  }
  reader.finish();
  out.emplace_back(std::move(groups));
}

void by_hand::read(Reader& reader, Commands& out, As<cmd::Why>) {
  cmd::Why why;
  switch (reader.keyword({"event N", "lost TOPIC-N [OFFSET]", "error CLIENT", "leader TOPIC-N BROKER"})) {
    case 0:
      why.event = EventSeq{read_integer(reader.next("the event's number").text, "event", 1, kAnyMost)};
      break;
    case 1:
      why.about = cmd::Why::About::lost;
      why.partition = reader.partition();
      if (!reader.at_end()) why.offset = Offset{read_integer(reader.next("an offset").text, "offset", 0, kAnyMost)};
      break;
    case 3:
      why.about = cmd::Why::About::leader;
      why.partition = reader.partition();
      why.broker = read_broker(reader.next("a broker id").text);
      break;
    default:
      why.about = cmd::Why::About::error;
      why.client = reader.name("the name of a producer or consumer");
  }
  reader.finish();
  out.emplace_back(std::move(why));
}

void by_hand::read(Reader& reader, Commands& out, As<cmd::WhatIf>) {
  cmd::WhatIf what;
  if (!reader.at_end()) {
    switch (reader.keyword({"broker N", "rack NAME", "controller N"})) {
      case 0: what.broker = read_broker(reader.next("a broker id").text); break;
      case 1: what.rack = reader.name("the rack's name"); break;
      default: what.controller = static_cast<std::int32_t>(read_integer(reader.next("a controller id").text, "controller", 0, std::numeric_limits<std::int32_t>::max() - 1));
    }
  }
  reader.finish();
  out.emplace_back(std::move(what));
}

void by_hand::read(Reader& reader, Commands& out, As<cmd::Configs>) {
  cmd::Configs configs;
  configs.entity = reader.keyword({"topic NAME", "broker N", "broker default"}) == 0 ? "topic" : "broker";
  if (configs.entity == "topic") {
    if (!reader.at_end()) configs.name = reader.name("the topic's name");
  } else if (reader.take_in_any_case("default")) {
    configs.name = "default";
  } else if (!reader.at_end()) {
    configs.name = std::to_string(read_broker(reader.next("a broker id, or default").text).v);
  }
  reader.finish();
  out.emplace_back(std::move(configs));
}

}  // namespace hw::scenario
