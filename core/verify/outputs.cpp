#include "core/verify/outputs.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <filesystem>

#include "core/base/html_writer.h"
#include "core/base/json.h"
#include "core/base/printable.h"
#include "core/base/search.h"
#include "core/base/sort.h"
#include "core/base/strings.h"
#include "core/scenario/play/junit.h"
#include "core/system/command_line.h"
#include "core/verify/fixes.h"

namespace hw::verify {
namespace {

using RunVerdict = RunResult::Verdict;
using OrderedJson = nlohmann::ordered_json;

std::string_view verdict_name(RunVerdict verdict) {
  constexpr auto kNames = std::to_array<std::string_view>({"passed", "failed", "not_exercised", "not_judged"});
  return kNames.at(static_cast<std::size_t>(verdict));
}

std::string_view label_of(const RunResult& run) {
  constexpr auto kLabels = std::to_array<std::string_view>({"PASS", "FAIL", "SKIP", "ERROR"});
  return run.verdict == RunVerdict::passed && !run.findings.empty() ? "WARN" : kLabels.at(static_cast<std::size_t>(run.verdict));
}

/// The findings that fail the run come first.
std::vector<Finding> by_severity(const RunResult& run, Guarantee guarantee) {
  std::vector<Finding> findings = run.findings;
  stable_sort(findings, [guarantee](const Finding& a, const Finding& b) {
    return violates(a.check, guarantee) && !violates(b.check, guarantee);
  });
  return findings;
}

std::string counts_text(const RunCounts& counts) {
  std::vector<std::string> parts;
  if (counts.fed) parts.push_back(fmt::format("{} fed", *counts.fed));
  if (counts.processed) parts.push_back(fmt::format("{} processed", *counts.processed));
  if (counts.sent > 0) parts.push_back(fmt::format("{} sent, {} acknowledged", counts.sent, counts.acknowledged));
  if (counts.confirmed) parts.push_back(fmt::format("{} confirmed", *counts.confirmed));
  if (counts.stored) parts.push_back(fmt::format("{} stored", *counts.stored));
  return fmt::format("{}", fmt::join(parts, ", "));
}

std::string evidence_text(const Finding& finding, Guarantee guarantee) {
  return violates(finding.check, guarantee) ? finding.evidence
                                            : fmt::format("{}; {} allows this", finding.evidence, name_of(guarantee));
}

std::string headline_of(const RunResult& run, Guarantee guarantee) {
  if (run.verdict == RunVerdict::not_exercised) return "not exercised: " + run.reason;
  if (run.verdict == RunVerdict::not_judged) return "not judged: " + run.reason;
  return run.findings.empty() ? counts_text(run.counts.value_or(RunCounts{}))
                              : evidence_text(by_severity(run, guarantee).front(), guarantee);
}

/// The lines under the headline.
std::vector<std::string> details_of(const RunResult& run, Guarantee guarantee) {
  std::vector<std::string> lines;
  for (const Finding& finding : by_severity(run, guarantee)) {
    if (!lines.empty() || !run.reason.empty()) lines.push_back(evidence_text(finding, guarantee));
    lines.push_back(finding.fix.empty() ? finding.explanation : finding.explanation + ' ' + finding.fix);
  }
  lines.insert(lines.end(), run.notes.begin(), run.notes.end());
  if (run.verdict == RunVerdict::failed) lines.push_back("Repeat: " + run.repeat_command);
  if (!run.session.empty()) lines.push_back("Watch:  highwater " + os::pasted_word(run.session));
  const bool has_output = run.verdict == RunVerdict::not_judged && !run.log_stem.empty();
  if (has_output) lines.push_back(fmt::format("Output: {0}.out and {0}.err", run.log_stem));
  return lines;
}

std::set<std::string> not_checked_in(const Report& report) {
  std::set<std::string> all;
  for (const RunResult& run : report.runs) all.insert(run.not_checked.begin(), run.not_checked.end());
  return all;
}

std::string totals_text(const Report& report) {
  const auto runs = [&](RunVerdict verdict) { return std::ranges::count(report.runs, verdict, &RunResult::verdict); };
  const char* why_unjudged =
      report.has_passed_a_fault() ? " A pass needs every run to be judged, or --allow-unjudged." : " No fault could be judged.";
  return fmt::format("{} passed, {} failed, {} not exercised, {} not judged, against {}, in {:.0f} s.{}", runs(RunVerdict::passed),
                     runs(RunVerdict::failed), runs(RunVerdict::not_exercised), runs(RunVerdict::not_judged),
                     name_of(report.guarantee), report.seconds, report.verdict() == RunVerdict::not_judged ? why_unjudged : "");
}

std::string outage_text(const Report& report) {
  const RunResult* run = report.longest_outage();
  if (run == nullptr) return "No outage was measured in a judged run, so the application's timeouts may be untested.";
  return fmt::format("The longest outage in a judged run lasted {:.1f} s ({}). Longer timeouts were not tested; see --outage.",
                     run->outage_seconds, printable(run->fault));
}

OrderedJson outage_json(const Report& report) {
  const RunResult* run = report.longest_outage();
  if (run == nullptr) return {};
  return {{"fault", run->fault}, {"seconds", std::round(run->outage_seconds * 100) / 100}};
}

OrderedJson json_or_null(const std::optional<std::int64_t>& count) { return count ? OrderedJson(*count) : OrderedJson(); }
OrderedJson json_or_null(const std::string& text) { return text.empty() ? OrderedJson() : OrderedJson(text); }

OrderedJson run_json(const RunResult& run, Guarantee guarantee) {
  OrderedJson findings = OrderedJson::array();
  for (const Finding& finding : by_severity(run, guarantee)) {
    findings.push_back({{"check", name_of(finding.check)},
                        {"severity", violates(finding.check, guarantee) ? "fail" : "warn"},
                        {"count", finding.check == Check::no_progress ? OrderedJson() : OrderedJson(finding.count)},
                        {"cause", name_of(finding.cause)},
                        {"evidence", finding.evidence},
                        {"explanation", finding.explanation},
                        {"fix", json_or_null(finding.fix)}});
  }
  OrderedJson counts;
  if (run.counts) {
    counts = {{"sent", run.counts->sent},
              {"acknowledged", run.counts->acknowledged},
              {"failed", run.counts->failed},
              {"stored", json_or_null(run.counts->stored)},
              {"confirmed", json_or_null(run.counts->confirmed)},
              {"fed", json_or_null(run.counts->fed)},
              {"processed", json_or_null(run.counts->processed)}};
  }
  return {{"fault", run.fault},
          {"result", verdict_name(run.verdict)},
          {"reason", json_or_null(run.reason)},
          {"findings", findings},
          {"counts", counts},
          {"notes", run.notes},
          {"not_checked", run.not_checked},
          {"repeat", run.repeat_command},
          {"session", json_or_null(run.session)},
          {"seconds", std::round(run.seconds * 100) / 100}};
}

template <class Sentences>
std::string sentences_html(std::string_view title, const Sentences& sentences) {
  std::string html;
  for (const std::string& sentence : sentences) html += fmt::format("<p>{}</p>\n", html_text(sentence));
  return html_section(title, html);
}

/// The logs are in the report's directory.
std::string log_links(const RunResult& run) {
  if (run.log_stem.empty()) return {};
  std::string name;
  for (const char c : std::filesystem::path(run.log_stem).filename().string()) {
    const bool is_plain = (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-';
    name += is_plain ? std::string(1, c) : fmt::format("%{:02X}", static_cast<unsigned char>(c));
  }
  return fmt::format("<br><a href=\"{0}.out\">Standard output</a>, <a href=\"{0}.err\">standard error</a>", name);
}

std::string_view color_class(std::string_view label) {
  return label == "PASS" ? "t-good" : label == "FAIL" ? "t-loss" : label == "WARN" ? "t-notice" : "t-dim";
}

std::string run_html(const RunResult& run, Guarantee guarantee) {
  std::string details;
  for (const std::string& line : details_of(run, guarantee)) {
    const bool is_command = line.starts_with("Repeat:") || line.starts_with("Watch:");
    details += fmt::format("<br><{0}>{1}</{0}>", is_command ? "code" : "span", html_text(line));
  }
  return fmt::format("<tr><td class={6}><b>{0}</b><td class=time>{1}<td><span class=dim>{2}</span><br><{3}>{4}</{3}>{5}\n",
                     label_of(run), html_text(run.fault), html_text(run.description), run.findings.empty() ? "span" : "b",
                     html_text(headline_of(run, guarantee)), details + log_links(run), color_class(label_of(run)));
}

/// In a terminal, the summary says it once for all runs.
std::string_view without_unknown_library(std::string_view line) {
  return line.ends_with(kUnknownLibrary) ? line.substr(0, line.size() - kUnknownLibrary.size()) : line;
}

bool has_unknown_library(const Report& report) {
  const auto says_so = [](const std::string& text) { return text.ends_with(kUnknownLibrary); };
  return any_of(report.warnings, says_so) || any_of(report.runs, [&says_so](const RunResult& run) {
           return std::ranges::any_of(run.findings, says_so, &Finding::fix);
         });
}

}  // namespace

std::string run_text(const RunResult& run, Guarantee guarantee) {
  std::string text = fmt::format("{:<5} {:<30} {}\n", label_of(run), run.fault, headline_of(run, guarantee));
  for (const std::string& line : details_of(run, guarantee)) text += fmt::format("      {}\n", without_unknown_library(line));
  return printable_lines(text);
}

api::OpeningCaption opening_caption(const RunResult& run, Guarantee guarantee) {
  const Finding finding = by_severity(run, guarantee).front();
  return {finding.evidence, finding.fix.empty() ? finding.explanation : finding.explanation + ' ' + finding.fix};
}

std::string summary_text(const Report& report) {
  std::string text = "\n";
  for (const std::string& warning : report.warnings) text += fmt::format("Warning: {}\n", without_unknown_library(warning));
  if (has_unknown_library(report)) text += "Limit: The client library was not recognized, so the settings have Kafka's names.\n";
  for (const std::string& sentence : not_checked_in(report)) text += fmt::format("Limit: {}\n", sentence);
  text += fmt::format("The brokers' timeouts were shortened: {}\n", fmt::join(report.shortened, ", "));
  return text + fmt::format("{}\nReport: {}\n{}\n", outage_text(report), report.page, totals_text(report));
}

std::string report_json(const Report& report) {
  OrderedJson runs = OrderedJson::array();
  for (const RunResult& run : report.runs) runs.push_back(run_json(run, report.guarantee));
  const OrderedJson all{{"result", verdict_name(report.verdict())},
                        {"command", report.command},
                        {"expect", name_of(report.guarantee)},
                        {"shortened", report.shortened},
                        {"longest_outage", outage_json(report)},
                        {"warnings", report.warnings},
                        {"runs", runs},
                        {"report", report.page},
                        {"seconds", std::round(report.seconds * 100) / 100}};
  return json_text(all, 2) + '\n';
}

std::string report_junit(const Report& report) {
  using Kind = scenario::Verdict::Kind;
  constexpr auto kKinds = std::to_array({Kind::passed, Kind::failed, Kind::skipped, Kind::faulty});
  std::vector<scenario::Verdict> verdicts;
  verdicts.reserve(report.runs.size());
  for (const RunResult& run : report.runs) {
    verdicts.push_back(
        {run.fault, kKinds.at(static_cast<std::size_t>(run.verdict)),
         fmt::format("{}\n{}", headline_of(run, report.guarantee), fmt::join(details_of(run, report.guarantee), "\n"))});
    verdicts.back().seconds = run.seconds;
    if (run.verdict == RunVerdict::passed && !run.findings.empty()) verdicts.back().output = verdicts.back().text;
  }
  return scenario::junit_xml("highwater.verify", verdicts);
}

std::string report_html(const Report& report) {
  const std::string_view label = label_of({.verdict = report.verdict()});
  const std::string_view verdict = report.verdict() == RunVerdict::not_judged ? "not judged" : verdict_name(report.verdict());
  std::string rows;
  for (const RunResult& run : report.runs) rows += run_html(run, report.guarantee);
  const std::string body =
      fmt::format("<main><h1 class={}>Highwater verify: {}</h1>\n<p><code>{}</code></p>\n<p>{}</p>\n<p>{}</p>\n{}{}{}{}</main>\n",
                  color_class(label), verdict, html_text(report.command), totals_text(report), html_text(outage_text(report)),
                  html_table({"Result", "Fault", "Details"}, rows), sentences_html("Warnings", report.warnings),
                  sentences_html("Limits of this run", not_checked_in(report)),
                  sentences_html("Shortened broker timeouts", std::array{fmt::format("{}", fmt::join(report.shortened, ", "))}));
  return printable_lines(html_page("Highwater verify", body));
}

}  // namespace hw::verify
