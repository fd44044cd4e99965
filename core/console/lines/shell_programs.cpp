#include "core/console/lines/shell_programs.h"

#include <re2/re2.h>

#include <array>
#include <cstdint>

#include "core/base/search.h"
#include "core/base/strings.h"
#include "core/console/paste/command_input.h"
#include "core/console/shell/quote_scanner.h"
#include "core/console/shell/shell_windows.h"
#include "core/console/tools/tool_options.h"

namespace hw::scenario {
namespace {

/// A longer line is left to the parser of commands, which names the limit.
constexpr std::size_t kLineBytesMax = 1U << 20U;

enum class Skip : std::uint8_t { never, as_unneeded, with_equivalent };

struct EquivalentRow {
  std::string_view programs;
  TextId sentence;
  Skip skip = Skip::never;
};

constexpr auto kEquivalents = std::to_array<EquivalentRow>({
    {"pwd mkdir md touch chmod chown ln tar unzip wget git java brew apt apt-get yum clear exit pip pip3 ulimit which whoami "
     "hostname docker-config docker-system docker-pull docker-build docker-cp docker-version docker-images "
     "test-path new-item quit",
     "console.shell.unneeded"_msg, Skip::as_unneeded},
    {"cls clear-host title color chcp setlocal endlocal", "console.shell.terminal"_msg, Skip::as_unneeded},
    {"pause", "console.shell.pause"_msg, Skip::as_unneeded},
    {"set", "console.shell.set"_msg, Skip::as_unneeded},
    {"undo redo", "console.shell.undo"_msg},
    {"storage", "console.shell.storage"_msg, Skip::as_unneeded},
    {"cp copy xcopy copy-item mv scp sed vi vim nano notepad code source", "console.shell.editor"_msg},
    {"rm del rmdir rd remove-item docker-rm docker-volume", "console.shell.remove"_msg},
    {"ls ll dir get-childitem tree du df log-dirs", "console.shell.log_dirs"_msg, Skip::with_equivalent},
    {"ps jps pgrep lsof netstat ss tasklist get-process docker-inspect docker-stats docker-top", "console.shell.processes"_msg,
     Skip::with_equivalent},
    {"nc wmic taskkill stop-process systemctl kubectl", "console.shell.processes"_msg},
    {"less more journalctl docker-logs", "console.shell.logs"_msg, Skip::with_equivalent},
    {"cut jq tee tr xargs", "console.shell.filters"_msg},
    {"alias", "console.shell.alias"_msg},
    {"iptables tc docker-network", "console.shell.network"_msg},
    {"yes verifiable-producer", "console.shell.steady_writes"_msg},
    {"consumer-perf-test verifiable-consumer e2e-latency", "console.shell.consumer_test"_msg},
    {"console-share-consumer share-groups streams-groups", "console.shell.share"_msg},
    {"broker-api-versions cluster", "console.shell.cluster"_msg, Skip::with_equivalent},
    {"features", "console.shell.cluster"_msg},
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
      "awk|bash|call|case|cat|cmd|date|docker|docker-compose|echo|egrep|env|export|false|findstr|for|function|get-content|grep|"
      "head|cd|set-location|pushd|popd|"
      "if|nohup|pkill|podman|podman-compose|printf|rem|run-class|seq|(zookeeper-)?server-(start|stop)|sh|sleep|sort|start-sleep|"
      "sudo|tail|time|timeout|true|type|uniq|unset|until|watch|wc|while|write-host|write-output");
  static const RE2 kSyntax(
      R"(^(?:[>$(]\S|[({] |\^C|[A-Za-z_]\w*(?:=|\(\))|set [-+][a-z]+\b|kill (?:[-$<`%]|\d{3})))"
      R"(|(?i:\| *(?:e?grep|head|tail|wc|sort|awk|findstr|select-string)\b)|^\S*kafka-.*(?:[|;&>]|<[^(]| \$))");
  if (is_continued(line) || line.size() > kLineBytesMax) return false;
  const std::string first = line.substr(0, line.find_first_of(" \t;|&<>\n"));
  const std::string name = tool_name(first);
  // Some programs have the name of one of our commands.
  const bool is_ours = RE2::FullMatch(first, "(?i)cluster|cut|log-dirs|delete-records|transactions|pause|set");
  const bool is_own_script = first.ends_with(".sh") && find_tool(name) == nullptr && !first.starts_with("kafka-");
  const bool waits_for_jobs = RE2::FullMatch(line, R"((?s)wait *(?:[-$%;&|#\d].*)?)");
  const bool is_script = RE2::FullMatch(first, R"(python[\d.]*|perl|ruby|ssh)");
  return is_script || is_own_script || waits_for_jobs || RE2::FullMatch(name, kProgram) ||
         (!is_ours && !equivalent_of(name).sentence.empty()) || shell::is_windows_line(line) || has_here_document(line) ||
         RE2::PartialMatch(std::string(without_comment(line)), kSyntax);
}

bool tool_line_needs_shell(const std::string& line) {
  static const RE2 kPlaceholder("<[^<>]*>");
  static const RE2 kSyntax(R"re([|;&>]|%[A-Za-z_]\w*%)re");
  static const RE2 kQuotedVariable(R"re("%[A-Za-z_]\w*%")re");
  const std::string command(without_comment(line));
  if (!command.substr(0, command.find(' ')).contains("kafka-") || is_continued(line) || line.size() > kLineBytesMax) return false;
  if (RE2::PartialMatch(command, kQuotedVariable)) return true;
  std::string bare;
  for (std::size_t at = 0, end = 0; at < command.size(); at = end) {
    end = shell::end_of_quotes(command, at);
    if (end == at + 1) bare += command[at];
  }
  RE2::GlobalReplace(&bare, kPlaceholder, "");
  return RE2::PartialMatch(bare, kSyntax);
}

Equivalent equivalent_of(std::string_view program) {
  for (const EquivalentRow& row : kEquivalents) {
    if (!is_among(split_at(row.programs, ' '), program)) continue;
    const std::string sentence = render(row.sentence);
    return {row.skip == Skip::with_equivalent ? english("console.shell.skipped"_msg, sentence) : sentence, row.skip != Skip::never};
  }
  return {};
}

}  // namespace hw::scenario
