// Reads: produce, consumer stop and kill.
#include <tuple>

#include "core/language/grammar.h"
#include "core/language/plain.h"

namespace hw::scenario {
namespace {

constexpr std::int64_t kMostRecords = 10000000;

}  // namespace

void check(const cmd::ConsumerStart& command) {
  for (const std::string& topic : command.topics)
    if (topic.empty()) throw ParseFault{"topic=: a name in the list is empty"};
}

void by_hand::read(Reader& reader, Commands& out, As<cmd::Produce>) {
  cmd::Produce produce;
  // `topic a-0` is the topic of that name; `a-0` alone is partition 0 of a.
  const bool is_topic = reader.peek() != nullptr && reader.peek()->is_in_any_case("topic");
  std::string name = reader.name("TOPIC-N or TOPIC");
  if (is_topic && reader.peek() != nullptr && !reader.peek()->is_setting()) {
    produce.topic = reader.name("the topic's name");
  } else {
    std::tie(produce.topic, produce.partition) = split_partition(name);
  }
  produce.settings = reader.settings([&](const Word& word) {
    if (word.key() != "count") return false;
    produce.count = read_integer(word.value(), "count", 1, kMostRecords);
    return true;
  }, "count=N, acks=all, key=value");
  out.emplace_back(std::move(produce));
}

void by_hand::read(Reader& reader, Commands& out, As<cmd::ConsumerStop>) {
  const bool kill = reader.keyword({"stop C", "kill C"}) == 1;
  out.emplace_back(cmd::ConsumerStop{reader.name("the consumer's name"), kill});
  reader.finish();
}

}  // namespace hw::scenario
