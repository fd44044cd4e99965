// Reads links, heal, freeze and thaw.
#include <fmt/format.h>

#include "core/language/grammar.h"
#include "core/language/plain.h"

namespace hw::scenario {

bool plain::read_link(Reader& reader, Link& out) {
  const std::string text = reader.name("a link, FROM->TO or A<->B");
  std::size_t arrow = text.find("<->");
  const bool both = arrow != std::string::npos;
  if (!both) arrow = text.find("->");
  if (arrow == std::string::npos) throw ParseFault{fmt::format("'{}' is not a link (expected: FROM->TO or A<->B, such as 1->2)", text)};
  out.first = read_node(std::string_view(text).substr(0, arrow));
  out.second = read_node(std::string_view(text).substr(arrow + (both ? 3 : 2)));
  if (out.first == out.second) throw ParseFault{fmt::format("'{}' links a node to itself", text)};
  return both;
}

void by_hand::read(Reader& reader, Commands& out, As<cmd::Heal>) {
  cmd::Heal heal;
  const bool both = !reader.take_in_any_case("all") && !reader.at_end() && plain::read_link(reader, heal.link.emplace());
  reader.finish();
  out.emplace_back(heal);
  if (both) out.emplace_back(cmd::Heal{std::pair{heal.link->second, heal.link->first}});
}

void by_hand::read(Reader& reader, Commands& out, As<cmd::ReplicaFreeze>) {
  reader.keyword({"replica TOPIC-N BROKER"});
  cmd::ReplicaFreeze freeze;
  freeze.partition = reader.partition();
  freeze.broker = read_broker(reader.next("the id of the replica's broker").text);
  freeze.frozen = reader.first().is_in_any_case("freeze");
  reader.finish();
  out.emplace_back(std::move(freeze));
}

}  // namespace hw::scenario
