#include "core/scenario/run/former_output.h"

#include <array>
#include <sstream>
#include <string_view>
#include <utility>

#include "core/base/catalog.h"
#include "core/base/text.h"
#include "core/scenario/run/expected_output.h"
#include "core/tool_text/produce_output.h"

namespace hw::scenario {
namespace {

/// Releases 0.2.0 to 0.4.0 explained some events inaccurately. A file that recorded this still tests the events themselves.
std::string with_former_explanations(std::string out) {
  constexpr auto kCorrected = std::to_array<std::pair<std::string_view, std::string_view>>({
      {"did not have the records when they were lost", "had not replicated the records"},
      {"a requested unclean election allows", "unclean.leader.election.enable allows"},
      {"a partition that it led is offline", "leadership moved to other brokers"},
      {"the controller allowed it to stop", "leadership moved to other brokers"},
      {"timed out before the controller allowed it", "timed out before leadership moved"},
      {"higher than the duration of the outage. It already covers", "higher than"},
  });
  for (const auto& [today, former] : kCorrected) {
    for (std::size_t at = out.find(today); at != std::string::npos; at = out.find(today, at)) out.replace(at, today.size(), former);
  }
  return out;
}

void erase_lines_with(const std::string& words, std::string& text) {
  for (std::size_t at = text.find(words); at != std::string::npos; at = text.find(words)) {
    const std::size_t before = text.rfind('\n', at);
    const std::size_t after = text.find('\n', at);
    if (before == std::string::npos) {
      text.erase(0, after == std::string::npos ? after : after + 1);
    } else {
      text.erase(before, after == std::string::npos ? after : after - before);
    }
  }
}

/// Removes what was added since 0.4.0: further causes and repairs, forecasts of recovery, and the remarks on acks=0.
std::string without_further_lines(std::string output, const std::string& expected) {
  if (output.starts_with(api::kNeverAcknowledged)) output.erase(0, api::kNeverAcknowledged.size());
  erase_lines_with(english("why.fix.further_repairs"_msg, ""), output);
  erase_lines_with("  not delivered (", output);
  erase_lines_with(wording_of("why.wait.outlook.ends"_msg), output);
  erase_lines_with(wording_of("why.wait.outlook.slow"_msg), output);
  erase_lines_with(english("console.whatif.operation_cancelled"_msg).substr(1), output);
  for (const TextId added : {"why.wait.backlog"_msg, "why.consumer.fix.lower_offsets_replication"_msg,
                             "why.leader.replica_order"_msg, "why.causes_omitted"_msg, "why.fix.run"_msg, "why.fix.then_run"_msg,
                             "why.fix.unclean_risk"_msg, "why.fix.untried"_msg, "why.producer.effective_min_isr"_msg}) {
    const std::string words = wording_of(added);
    erase_lines_with(words.substr(0, words.find('{')), output);
  }
  const std::string resumes = wording_of("forecast.producer_resumes"_msg);
  erase_lines_with(resumes.substr(resumes.find('}') + 1), output);
  const std::string caveat = std::string("; ") + wording_of("why.cost.longer_outage"_msg);
  if (const std::size_t at = output.find(caveat); at != std::string::npos) output.erase(at, caveat.size());
  const std::string label = "s  event ";
  std::string out;
  std::istringstream lines(output);
  for (std::string line; std::getline(lines, line);) {
    const std::size_t at = line.find(label);
    const std::string event = at == std::string::npos ? "" : line.substr(at + 1, line.find(' ', at + label.size()) - at);
    if (expected.find(event) != std::string::npos) out += (out.empty() ? "" : "\n") + line;
  }
  return out;
}

}  // namespace

bool FormerOutput::matches(std::size_t index, const std::string& output) {
  const std::string expected = scenario_.steps[index].expected.value_or("");
  if (expected.empty()) return output_matches(expected, output);
  const auto matches_former = [&expected](const std::string& text) {
    const std::string shorter = without_further_lines(text, expected);
    return output_matches(expected, without_later_additions(text)) || output_matches(expected, shorter) ||
           output_matches(expected, without_later_additions(shorter));
  };
  if (output_matches(expected, output) || matches_former(output) || matches_former(with_former_explanations(output))) return true;
  std::string current_output;
  std::string former_output;
  for (; next_ <= index; ++next_) {
    current_output = current_.execute(scenario_.steps[next_].commands).output;
    const FormerWording former;
    former_output = former_.execute(scenario_.steps[next_].commands).output;
  }
  // The output may be that of Apache Kafka or of real clients, and the simulation's wording says nothing about another result.
  return output_matches(current_output, output) && matches_former(former_output);
}

std::string without_later_additions(const std::string& output) {
  std::string out = output.substr(0, output.find(wording_of("console.whatif.at_risk"_msg)));
  for (const TextId cost :
       {"why.cost.acks_1"_msg, "why.cost.lower_min_isr"_msg, "why.cost.offset_reset"_msg, "why.cost.retries"_msg}) {
    const std::string added = std::string("; ") + wording_of(cost);
    for (std::size_t at = out.find(added); at != std::string::npos; at = out.find(added, at)) out.erase(at, added.size());
  }
  return out;
}

}  // namespace hw::scenario
