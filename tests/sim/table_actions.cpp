#include "tests/sim/table_actions.h"

#include <algorithm>
#include <random>
#include <regex>
#include <sstream>

#include <fmt/format.h>

namespace hw::tests::experiment {
namespace table_actions {

using Lines = std::vector<std::string>;

/// These need a name or number that only the run knows, or replace the topic and the clients that the experiments ask about.
/// A removed container changes nothing without the option that the patterns omit.
bool is_left_out(const std::string& form) {
  static const std::regex kLeftOut(
      "^(topic (create|delete)|set group|reset-offsets|(drop|hold) packet|(un)?inject|produce|tool|consumer (start|set)|"
      "broker remove-container)");
  return std::regex_search(form, kLeftOut);
}

/// {0} and {1} are two brokers, {2} is a number from 1 to 3, and {3} is a controller.
std::string pattern_of(std::string form) {
  for (const auto& [placeholder, value] :
       std::initializer_list<std::pair<const char*, const char*>>{{R"( ?\[[^\]]*\]| \.\.\.)", ""},
                                                                  {"(controller( remove)?) N", "$1 {3}"},
                                                                  {"add N", "add 7"},
                                                                  {"TOPIC-N", "t-0"},
                                                                  {"rack NAME", "rack a"},
                                                                  {"rack:A", "rack:a"},
                                                                  {"rack:B", "rack:b"},
                                                                  {"NAME|TOPIC", "t"},
                                                                  {"CLIENT", "p"},
                                                                  {R"(\bC\b)", "c"},
                                                                  {R"(\b(N|BROKER)\b| ?1(?=<?->))", " {0}"},
                                                                  {"->[12]", "->{1}"},
                                                                  {"=2,3", "={0},{1}"},
                                                                  {"replication=3", "replication={2}"},
                                                                  {"key=value", "min.insync.replicas={2}"},
                                                                  {"  ", " "}})
    form = std::regex_replace(form, std::regex(placeholder), value);
  return form;
}

std::string value_text(Duration value) { return fmt::format("{}ms", value.ms()); }
std::string value_text(ByteCount value) { return std::to_string(value.v); }

template <class C>
void add_patterns(Lines& patterns) {
  if constexpr (requires { C::fault; }) {
    const std::string repair = fmt::format(fmt::runtime(C::fault.repair), "{0}");
    patterns.push_back(repair);
    for (const auto value : C::fault.choices) patterns.push_back(repair.substr(0, repair.rfind(' ') + 1) + value_text(value));
  } else if constexpr (C::sort == cmd::Sort::act) {
    for (const cmd::Row& row : C::rows) {
      std::istringstream forms{std::string(row.forms)};
      for (std::string form; std::getline(forms, form);)
        if (!is_left_out(form)) patterns.push_back(pattern_of(form));
    }
  }
}

template <class... C>
Lines patterns_of(const Types<C...>& /*commands*/) {
  Lines patterns{"producer set p acks=1", "set topic t unclean.leader.election.enable=true"};
  // Most stalls need a broker that is down.
  for (int i = 0; i < 5; ++i) patterns.insert(patterns.end(), {"kill broker {0}", "pause broker {0}", "start broker {0}"});
  (add_patterns<C>(patterns), ...);
  return patterns;
}

}  // namespace table_actions

bool is_harmless(const Action& action) {
  return action.command.ends_with(" 1TB") || action.command.ends_with("retention.ms=86400000");
}

Sequence table_sequence_of(std::uint64_t seed) {
  using table_actions::Lines;
  static const Lines kPatterns = table_actions::patterns_of(cmd::Commands{});
  std::mt19937_64 random(seed);
  const auto pick = [&]<class T>(const std::vector<T>& from) { return from[random() % from.size()]; };
  const std::string preset = pick(Lines{"4.4", "4.4", "4.4", "4.1", "3.9", "2.8", "0.11", "0.8"});
  const std::uint64_t brokers = pick(std::vector<std::uint64_t>{1, 2, 3, 3, 3, 4});
  const std::uint64_t replicas = std::min<std::uint64_t>(brokers, 3);
  const std::string controllers = preset < "3" ? "" : pick(Lines{"", " controllers=3", fmt::format(" combined={}", replicas)});
  const std::uint64_t offsets_replicas = random() % 4 == 0 ? 1 : replicas;
  const std::string load = pick(Lines{"rate=2/s key=sequence", "rate=4/s key=sequence record.size=3000"});
  Sequence out{seed};
  out.setup = {
      fmt::format("cluster brokers={} racks={} preset={} seed={}{} replica.lag.time.max.ms=10000 offsets.topic.num.partitions=1 "
                  "offsets.topic.replication.factor={}",
                  brokers, brokers > 2 ? "a,a,b" : "a", preset, seed, controllers, offsets_replicas),
      fmt::format("topic create t partitions=2 replication={} min.insync.replicas={}", replicas,
                  std::min(replicas, 1 + random() % 2)),
      "producer start p topic=t acks=all " + load,
      "producer start q topic=t acks=1 " + load,
      "consumer start c group=g topic=t auto.offset.reset=earliest",
      "advance 8s"};
  bool limits_disk = false;
  for (std::uint64_t left = 2 + random() % 4; left > 0; --left) {
    const std::uint64_t first = random() % brokers;
    const std::uint64_t second =
        (first + 1 + random() % std::max<std::uint64_t>(1, brokers - 1)) % std::max<std::uint64_t>(2, brokers);
    Action action{pick(kPatterns), pick(std::vector{1, 3, 12, 25})};
    action.command = fmt::format(fmt::runtime(action.command), first, second, 1 + random() % 3, 101 + first % 3);
    limits_disk = limits_disk || action.command.starts_with("disk-size");
    out.actions.push_back(std::move(action));
  }
  const std::string harmless = limits_disk || seed % 2 == 0 ? "set topic t retention.ms=86400000"
                                                            : fmt::format("disk-size broker {} 1TB", random() % brokers);
  out.actions.insert(out.actions.begin() + 1 + static_cast<std::ptrdiff_t>(random() % out.actions.size()), {harmless, 1});
  return out;
}

Verdicts try_table_seeds(std::uint64_t seeds, const std::function<void(const Sequence&, Verdicts&)>& experiment) {
  return try_seeds(seeds, experiment, table_sequence_of);
}

}  // namespace hw::tests::experiment
