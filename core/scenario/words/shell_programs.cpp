#include "core/scenario/words/shell_programs.h"

#include <re2/re2.h>

#include <array>

#include "core/base/command_input.h"
#include "core/base/search.h"
#include "core/scenario/words/tool_options.h"

namespace hw::scenario {
namespace {

struct EquivalentRow {
  std::string_view programs;
  TextId sentence;
  bool is_unneeded = false;
};

constexpr auto kEquivalents = std::to_array<EquivalentRow>({
    {"cd pwd mkdir chmod tar wget git java brew apt apt-get yum clear exit pip pip3 ulimit docker-config docker-system docker-pull "
     "docker-build docker-cp",
     "console.shell.unneeded"_msg, true},
    {"undo redo", "console.shell.undo"_msg},
    {"storage", "console.shell.storage"_msg, true},
    {"cp mv sed vi vim nano code source", "console.shell.editor"_msg},
    {"rm docker-rm docker-volume", "console.shell.remove"_msg},
    {"ls tree du df log-dirs", "console.shell.log_dirs"_msg},
    {"ps jps pgrep lsof netstat ss nc wmic taskkill systemctl kubectl docker-inspect docker-stats docker-top",
     "console.shell.processes"_msg},
    {"less journalctl docker-logs", "console.shell.logs"_msg},
    {"awk cut jq tee tr uniq xargs if then else fi", "console.shell.filters"_msg},
    {"iptables tc docker-network", "console.shell.network"_msg},
    {"while until verifiable-producer", "console.shell.steady_writes"_msg},
    {"consumer-perf-test verifiable-consumer e2e-latency", "console.shell.consumer_test"_msg},
    {"console-share-consumer share-groups streams-groups", "console.shell.share"_msg},
    {"broker-api-versions cluster features", "console.shell.cluster"_msg},
    {"zookeeper-shell zkcli metadata-shell", "console.shell.metadata"_msg},
    {"replica-verification", "console.shell.replicas"_msg},
    {"delete-records", "console.shell.delete_records"_msg},
    {"transactions", "console.shell.transactions"_msg},
    {"acls delegation-tokens", "console.shell.acls"_msg},
    {"kcat kafkacat python python3 go node mvn curl connect-standalone connect-distributed connect-mirror-maker mirror-maker",
     "console.shell.real_client"_msg},
});

}  // namespace

bool is_shell_line(const std::string& line) {
  static const RE2 kProgram(
      "bash|cat|docker|docker-compose|echo|export|for|grep|head|nohup|pkill|podman|podman-compose|printf|run-class|seq|"
      "(zookeeper-)?server-(start|stop)|sh|sleep|sudo|tail|time|timeout|watch");
  static const RE2 kSyntax(
      R"(^(?:[>$]\S|\^C$|[A-Z_][A-Z_0-9]*=|kill (?:[-$<`%]|\d{3}))|\| *(?:grep|head|tail|wc|sort)\b|^\S*kafka-.*(?:[|;&>]|<[^(]| \$))");
  if (is_continued(line) || line.size() > (1U << 20U)) return false;
  const std::string first = line.substr(0, line.find_first_of(" \t"));
  const std::string name = tool_name(first);
  // Some tools have the name of one of our commands.
  const bool is_ours = RE2::FullMatch(first, "(?i)cluster|cut|log-dirs|delete-records|transactions");
  const bool is_own_script = first.ends_with(".sh") && find_tool(name) == nullptr && !first.starts_with("kafka-");
  return is_own_script || RE2::FullMatch(name, kProgram) || (!is_ours && !equivalent_of(name).sentence.empty()) ||
         RE2::PartialMatch(std::string(without_comment(line)), kSyntax);
}

Equivalent equivalent_of(std::string_view program) {
  for (const EquivalentRow& row : kEquivalents)
    if (is_among(split_list(row.programs, ' '), program)) return {render(row.sentence), row.is_unneeded};
  return {};
}

}  // namespace hw::scenario
