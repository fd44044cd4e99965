// Any bytes in a name survive the way through a command's text form, a session and a scenario file.
#include <gtest/gtest.h>

#include <array>
#include <tuple>

#include "core/base/printable.h"
#include "core/base/random.h"
#include "core/base/text_lines.h"
#include "core/console/lines/parse_line.h"
#include "core/console/paste/command_input.h"
#include "core/language/command_text.h"
#include "core/scenario/play/play.h"

namespace hw::scenario {
namespace name_round_trip_test {

std::string random_name(Random& random) {
  static constexpr std::array kPieces = {",",  "\"",     "'",      "\\",     " ",      "=",      "#",      "^",       "`",
                                         "--", "\u00a0", "\uff0c", "\u201c", "\u2019", "\u2013", "\ufeff", "\x1b[0m", "\\x2c",
                                         "\r", "ALL",    "Topic",  "1MB",    "$ ",     "\uff11", "中"};
  std::string name;
  for (std::uint64_t n = 1 + random.below(4); n > 0; --n) {
    name += random.chance(0.5) ? std::string(kPieces.at(random.below(kPieces.size())))
                               : std::string(1, static_cast<char>(random.below(256)));
  }
  return name;
}

/// The command as both readers return it.
template <class T>
std::vector<T> read_back(const T& command) {
  const std::string line = format_command(command);
  EXPECT_EQ(printable(line), line);
  const Result<Command> from_session = parse_command(line);
  const Result<Scenario> from_file = parse_scenario("a.hw", line + "\nbrokers\n");
  if (!from_session.ok() || !from_file.ok() || from_file.value().steps.size() != 2) {
    ADD_FAILURE() << "does not read back: " << line;
    return {};
  }
  return {get<T>(from_session.value()), get<T>(from_file.value().steps.front().commands.front())};
}

TEST(NameRoundTrip, RandomBytesSurvive) {
  Random random(40);
  for (int round = 0; round < 400 && !HasFailure(); ++round) {
    const std::string a = random_name(random);
    const std::string b = random_name(random);
    cmd::CreateCluster cluster;
    cluster.racks = {a, "", b};
    cluster.controller_racks = {b};
    for (const auto& read : read_back(cluster)) {
      EXPECT_EQ(read.racks, cluster.racks);
      EXPECT_EQ(read.controller_racks, cluster.controller_racks);
    }
    cmd::ConsumerStart consumer;
    consumer.name = a;
    consumer.group = b;
    consumer.topics = {a, b};
    consumer.settings = {{a, b}, {"acks", a}, {"Acks", b}, {"fetch.min.bytes", b}};
    for (const auto& read : read_back(consumer)) {
      EXPECT_EQ(std::tie(read.name, read.group, read.topics), std::tie(a, b, consumer.topics));
      EXPECT_EQ(read.settings, consumer.settings);
    }
    for (const auto& read : read_back(cmd::TopicDelete{a})) EXPECT_EQ(read.name, a);
    for (const auto& read : read_back(cmd::Produce{a, std::nullopt, 1, {}})) EXPECT_EQ(read.topic, a);
    for (const auto& read : read_back(cmd::KillLeader{{a, 7}})) EXPECT_EQ(read.partition.topic, a);
  }
}

TEST(NameRoundTrip, SessionsOfTheFirstReleaseKeepNamesWithoutQuotes) {
  const Command command = parse_command("cluster brokers=3 racks=a\uff0cb").value();
  EXPECT_EQ(get<cmd::CreateCluster>(command).racks, std::vector<std::string>{"a\uff0cb"});
}

TEST(CommandStream, TheResultDoesNotDependOnHowTheBytesArrive) {
  // The code units of U+0A0D and U+0D0A contain the bytes of CR and LF.
  const TextLines file{{"UTF-16LE", "\xFF\xFE"}, {{"$ groups \\", "\r\n"}, {" \u0a0d\u0d0a", "\r\n"}, {"topics", ""}}};
  const std::string bytes = encode_text_lines(file);
  for (std::size_t cut = 0; cut <= bytes.size(); ++cut) {
    CommandStream stream;
    std::vector<std::string> commands = stream.feed(bytes.substr(0, cut));
    for (const std::string& command : stream.feed(bytes.substr(cut))) commands.push_back(command);
    for (const std::string& command : stream.finish()) commands.push_back(command);
    EXPECT_EQ(commands, (std::vector<std::string>{"groups  \u0a0d\u0d0a", "topics"})) << cut;
  }
}

}  // namespace name_round_trip_test
}  // namespace hw::scenario
