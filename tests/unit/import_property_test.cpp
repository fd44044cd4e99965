// Random clusters, printed in every supported format and then damaged, give either the verdict of the clean text or status 2.
// HIGHWATER_IMPORT_SEEDS sets the number of clusters.
#include <gmock/gmock.h>

#include <cstdlib>
#include <fstream>
#include <nlohmann/json.hpp>

#include "core/base/random.h"
#include "core/importer/read.h"
#include "core/importer/session.h"
#include "core/importer/worst_losses.h"
#include "import_formats.h"
#include "import_run.h"
#include "tests/seeds.h"

namespace hw::importer::import_property_test {

using import_formats::Model;
using import_formats::Printed;
using nlohmann::json;

std::size_t below(Random& random, std::size_t limit) { return static_cast<std::size_t>(random.below(limit)); }

std::uint64_t seed_count() {
  const char* wanted = std::getenv("HIGHWATER_IMPORT_SEEDS");
  return wanted == nullptr ? tests::seeds(5, 25) : std::strtoull(wanted, nullptr, 10);
}

std::vector<std::string> lines_of(const std::string& text) {
  std::vector<std::string> out;
  std::istringstream in(text);
  for (std::string line; std::getline(in, line);) out.push_back(line);
  return out;
}

/// As a terminal wraps, or with `at_blanks` as a mail program does.
std::string wrapped(const std::string& text, std::size_t width, bool at_blanks, bool strip_ends) {
  std::string out;
  for (const std::string& line : lines_of(text)) {
    std::string rest;
    for (const char c : line) rest += c == '\t' ? std::string(8 - rest.size() % 8, ' ') : std::string(1, c);
    do {
      const std::size_t blank = at_blanks && rest.size() > width ? rest.rfind(' ', width - 1) : std::string::npos;
      std::string part = rest.substr(0, blank == std::string::npos ? width : blank + 1);
      rest.erase(0, part.size());
      if (strip_ends) part.erase(part.find_last_not_of(' ') + 1);
      out += part + '\n';
    } while (!rest.empty());
  }
  return out;
}

/// As `grep --color` and `kubectl logs --timestamps` leave it.
std::string coloured(const std::string& text, Random& random) {
  const std::string time = random.chance(0.5) ? "2026-01-02T03:04:05.678Z " : "";
  std::string out;
  for (const std::string& line : lines_of(text)) {
    out += time;
    for (const char c : line)
      out += c >= '0' && c <= '9' && random.chance(0.3) ? fmt::format("\x1B[01;31m\x1B[K{}\x1B[m\x1B[K", c) : std::string(1, c);
    out += '\n';
  }
  return out;
}

/// As a client's warnings land between the lines of a tool's output.
std::string with_log_lines(const std::string& text, Random& random) {
  std::string out;
  for (const std::string& line : lines_of(text))
    out +=
        (random.chance(0.3) ? "[2026-01-02 03:04:05,678] WARN Connection to node 1 could not be established.\n" : "") + line + '\n';
  return out;
}

std::string encoded(const std::string& text, Random& random) {
  const std::string line_end = std::array{"\n", "\r\n", "\r"}[below(random, 3)];
  const std::size_t encoding = below(random, 3);
  std::string out = random.chance(0.3) && encoding == 0 ? "" : std::array{"\xEF\xBB\xBF", "\xFF\xFE", "\xFE\xFF"}[encoding];
  for (const std::string& line : lines_of(text)) {
    for (const char c : line + line_end)
      out += encoding == 0 ? std::string{c} : encoding == 1 ? std::string{c, '\0'} : std::string{'\0', c};
  }
  return out;
}

/// Cuts off the end, or the beginning as a short scrollback does. A cut that leaves a complete text is not damage that anyone could
/// see, so it is not made.
std::string truncated(const Printed& printed, Random& random) {
  const bool head = printed.cuts.head && random.chance(0.3);
  for (int attempt = 0; attempt < 20; ++attempt) {
    const std::size_t at = 1 + below(random, printed.text.size() - 1);
    if (!printed.leaves_complete_text(at, head)) return head ? printed.text.substr(at) : printed.text.substr(0, at);
  }
  return printed.text;
}

/// The exit status and the losses. Status 2 has no verdict.
json verdict_of(const Model& model, const Printed& printed, const std::string& text, std::string* report) {
  const std::string companion = printed.needs_describe ? import_formats::describe(model, false).text : "";
  const import_formats::TemporaryFile file(companion);
  ToolOptions options{
      .lose = {printed.has_racks ? "rack=" + model.racks.front() : fmt::format("{},{}", model.brokers[0], model.brokers[1]),
               "any=1"},
      .json = true};
  if (printed.needs_describe) options.files = {file.path()};
  const import_run::Outcome outcome = import_run::run(options, text);
  *report = outcome.errors;
  if (outcome.status == 2) return {{"status", 2}};
  return {{"status", outcome.status}, {"losses", json::parse(outcome.out)["losses"]}};
}

TEST(ImportProperty, DamageGivesTheCleanVerdictOrStatusTwo) {
  std::map<std::string, int> outcomes;
  for (std::uint64_t seed = 1; seed <= seed_count(); ++seed) {
    Random random{seed};
    const Model model = import_formats::random_model(random);
    for (const Printed& printed : import_formats::in_every_format(model, random)) {
      std::string report;
      const json clean = verdict_of(model, printed, printed.text, &report);
      ASSERT_NE(clean["status"], 2) << "seed " << seed << ", " << printed.format << '\n' << printed.text << report;
      ++outcomes[fmt::format("clean status {}", clean["status"].get<int>())];
      const std::size_t width = 60 + below(random, random.chance(0.7) ? 30 : 141);
      const bool at_blanks = random.chance(0.3);
      const std::map<std::string, std::string> damaged = {{"wrapping", wrapped(printed.text, width, at_blanks, random.chance(0.5))},
                                                          {"colour", coloured(printed.text, random)},
                                                          {"encoding", encoded(printed.text, random)},
                                                          {"truncation", truncated(printed, random)},
                                                          {"log lines", with_log_lines(printed.text, random)}};
      for (const auto& [damage, text] : damaged) {
        if (text == printed.text) continue;
        const json verdict = verdict_of(model, printed, text, &report);
        const bool may_refuse = damage == "truncation" || damage == "log lines" || (damage == "wrapping" && !printed.is_rejoined);
        ++outcomes[damage + (verdict["status"] == 2 ? " refused" : " read")];
        ASSERT_TRUE(verdict == clean || (may_refuse && verdict["status"] == 2))
            << "seed " << seed << ", " << printed.format << ", " << damage << '\n'
            << text << "\n----\n"
            << report << verdict << '\n'
            << clean;
      }
    }
  }
  for (const char* outcome : {"clean status 0", "clean status 1", "wrapping read", "log lines read", "truncation refused"})
    EXPECT_GT(outcomes[outcome], 0) << outcome;
  for (const auto& [outcome, count] : outcomes) RecordProperty(outcome, count);
}

TEST(ImportProperty, EveryTerminalWidthGivesTheCleanLayout) {
  std::stringstream file;
  file << std::ifstream(import_run::path_of("damaged/describe.clean.txt")).rdbuf();
  const std::string clean = import_run::run({.lose = {"broker=103"}, .json = true}, file.str()).out;
  for (std::size_t width = 60; width <= 200; ++width) {
    for (const bool strip_ends : {false, true}) {
      ASSERT_EQ(import_run::run({.lose = {"broker=103"}, .json = true}, wrapped(file.str(), width, false, strip_ends)).out, clean)
          << width;
    }
  }
}

TEST(ImportProperty, TheRankingAgreesWithSimulatingEveryPair) {
  for (std::uint64_t seed = 1; seed <= seed_count(); ++seed) {
    Random random{seed};
    const Model model = import_formats::random_model(random);
    Found found;
    read_text(import_formats::describe(model, true).text + (seed % 2 == 0 ? import_formats::quorum_status(model).text : ""), "",
              found);
    Result<scenario::Session> session = session_of(join(found));
    ASSERT_TRUE(session.ok()) << session.error().text;
    Cluster& cluster = session.value().cluster();
    cluster.advance_to(cluster.now() + secs(2));
    std::vector<Loss> losses;
    const LossSearch search = find_worst_losses(cluster, 2, SIZE_MAX, losses);
    EXPECT_EQ(std::count_if(losses.begin(), losses.end(), [](const Loss& loss) { return loss.is_failure(); }), search.failing)
        << "seed " << seed;
    // Without a quorum the effects are of another kind, and all such losses come first.
    const auto harm = [](const Loss& l) {
      return l.quorum_lost ? std::array<std::size_t, 3>{SIZE_MAX}
                           : std::array{l.offline.size() + l.unclean.size(), l.refuse.size(), l.at_floor.size()};
    };
    EXPECT_TRUE(std::is_sorted(losses.begin(), losses.end(), [&](const Loss& a, const Loss& b) { return harm(a) > harm(b); }))
        << "seed " << seed;
  }
}

}  // namespace hw::importer::import_property_test
