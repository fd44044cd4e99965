// Opens the story of an incident with what it cost clients: a total outage, lost records, and then the times without writes.
#include <algorithm>
#include <cstdlib>
#include <map>
#include <set>
#include <utility>

#include "core/base/search.h"
#include "core/replay/statements.h"
#include "core/replay/wall_time.h"

namespace hw::replay {
namespace {

constexpr api::SummarySection kImpactSection = api::SummarySection::story;
constexpr std::size_t kImpactsTold = 3;
constexpr std::int64_t kFencingEffectsMs = 3000;
constexpr std::int64_t kLastLinesMs = 30000;

/// Truncations of one kind.
class Discarded {
 public:
  void add(const Truncation& truncation, std::int64_t end) {
    partitions.push_back({TopicIndex{truncation.topic}, PartitionIndex{truncation.partition}});
    ends_[truncation.first] = std::max(ends_[truncation.first], end);
    is_whole_ = is_whole_ && end == truncation.end;
    // Several replicas can discard the same records.
    std::int64_t& count = counts_[{partitions.back(), truncation.first}];
    count = std::max(count, end - truncation.first);
  }

  /// It is 0 if the end of a truncation is unknown.
  std::int64_t records() const {
    std::int64_t total = 0;
    for (const auto& [place, count] : counts_) {
      if (count == 0) return 0;
      total += count;
    }
    return total;
  }

  /// "clicks-1, at offsets 9 to 11", or only the names if there is more than one range.
  Text text(const Statements& out) const {
    const bool is_one_range = is_whole_ && ends_.size() == 1 && ends_.begin()->second > ends_.begin()->first &&
                              std::ranges::count(partitions, partitions.front()) == std::ssize(partitions);
    const Text offsets = offset_range_text(ends_.begin()->first, ends_.begin()->second);
    return is_one_range ? Text::of("replay.names.at_offsets"_msg, out.names_of(partitions), offsets) : out.names_of(partitions);
  }

  std::vector<TopicPartition> partitions;

 private:
  std::map<std::int64_t, std::int64_t> ends_;
  std::map<std::pair<TopicPartition, std::int64_t>, std::int64_t> counts_;
  bool is_whole_ = true;
};

class ImpactTeller {
 public:
  ImpactTeller(Statements& out, Period period)
      : out_(out), timeline_(out.timeline), incident_(timeline_.incident()), period_(period) {}

  void tell() {
    tell_total_outage();
    const bool has_loss = tell_losses();
    tell_controller_gaps();
    tell_blocked_writes();
    tell_episodes(Episode::Condition::offline);
    tell_episodes(Episode::Condition::under_min_isr);
    if (!has_loss) tell_no_loss();
  }

 private:
  void tell_total_outage() {
    const Coverage& coverage = timeline_.coverage();
    std::set<UnixMs> changes{period_.from, std::min(period_.to, coverage.end())};
    for (const BrokerChange& change : incident_.broker_changes)
      if (period_.has(change.ms)) changes.insert(change.ms);
    std::int64_t total = 0;
    bool is_open = false;
    for (auto from = changes.begin(); std::next(from) != changes.end(); ++from) {
      const Period part{*from, *std::next(from) - 1};
      const auto is_away = [&](const auto& broker) { return coverage.is_known_down_throughout(broker.first, part); };
      if (!all_of(incident_.brokers, is_away)) continue;
      total += *std::next(from) - *from;
      is_open = *std::next(from) == coverage.end();
    }
    // The logs of a cluster that was shut down end within moments.
    if (incident_.brokers.empty() || total < (is_open ? kLastLinesMs : kCoverageSlackMs)) return;
    const Text span = is_open ? Text::of("replay.summary.open_span"_msg, least_span_text(total)) : Text(span_text(total));
    out_.add(kImpactSection, EventTone::loss,
             incident_.brokers.size() == 1 ? Text::of("replay.story.only_broker_down"_msg, span)
                                           : Text::of("replay.story.all_brokers_down"_msg, span, incident_.brokers.size()));
  }

  bool tell_losses() {
    Discarded committed;
    Discarded accepted;
    std::vector<TopicPartition> at_risk;
    for (const Step& step : timeline_.steps_in(period_)) {
      if (step.kind == Step::Kind::leader && timeline_.state_of(step).unclean) at_risk.push_back(step.tp());
      if (step.kind != Step::Kind::truncation) continue;
      const Truncation& truncation = timeline_.truncation(step);
      if (truncation.committed_end > truncation.first) {
        committed.add(truncation, truncation.committed_end);
      } else if (truncation.evidence != CommitEvidence::clean_elections) {
        at_risk.push_back(step.tp());
      } else if (!out_.is_internal(step.topic)) {
        // Kafka writes its own topics with acks=all.
        accepted.add(truncation, truncation.end);
      }
    }
    const std::set known(committed.partitions.begin(), committed.partitions.end());
    std::erase_if(at_risk, [&known](const TopicPartition& partition) { return known.contains(partition); });
    if (!known.empty()) out_.add(kImpactSection, EventTone::loss, Text::of("replay.story.lost"_msg, committed.text(out_)));
    if (!at_risk.empty())
      out_.add(kImpactSection, EventTone::trouble, Text::of("replay.story.may_be_lost"_msg, out_.names_of(at_risk)));
    if (!accepted.partitions.empty())
      out_.add(kImpactSection, EventTone::trouble,
               Text::of(accepted.records() > 0 ? "replay.story.discarded_records"_msg : "replay.story.discarded"_msg,
                        accepted.text(out_), accepted.records()));
    return !known.empty() || !at_risk.empty() || !accepted.partitions.empty();
  }

  void tell_no_loss() {
    const Texts limits = out_.limits.of(Knowledge::truncations, period_);
    if (!limits.empty())
      return out_.add_limited(kImpactSection, limits, "replay.story.loss_unknown"_msg, "replay.story.loss_unknown_again"_msg);
    const bool has_crash = any_of(incident_.broker_changes, [this](const BrokerChange& change) {
      return period_.has(change.ms) && change.happening == BrokerHappening::unclean_restart;
    });
    out_.add(kImpactSection, has_crash ? EventTone::notice : EventTone::good,
             has_crash ? "replay.story.unflushed"_msg : "replay.story.nothing_truncated"_msg);
  }

  void tell_controller_gaps() {
    std::int64_t total = 0;
    bool is_open = false;
    for (const Period& gap : timeline_.coverage().controller_gaps()) {
      total += gap.overlaps(period_) ? gap.length() : 0;
      is_open = is_open || (gap.overlaps(period_) && gap.to == timeline_.coverage().end());
    }
    // The only broker takes its controller with it.
    if (total == 0 || incident_.brokers.size() < 2) return;
    const Text span = is_open ? Text::of("replay.summary.open_span"_msg, least_span_text(total)) : Text(span_text(total));
    out_.add(kImpactSection, EventTone::loss, Text::of("replay.story.no_controller"_msg, span));
  }

  /// A silent broker stays in its ISRs until the controller removes it.
  void tell_blocked_writes() {
    std::vector<const Silence*> silences;
    for (const Silence& silence : timeline_.silences())
      if (silence.period.overlaps(period_) && (silence.is_timeout_known || silence.lacks_controller)) silences.push_back(&silence);
    std::ranges::stable_sort(silences, std::greater(), [](const Silence* silence) { return silence->period.length(); });
    silences.resize(std::min(silences.size(), kImpactsTold));
    for (const Silence* silence : silences) {
      auto [led, followed] = partitions_in_sync_on(silence->broker, silence->period.from);
      if (silence->may_be_frozen && !led.empty()) tell_frozen_leader(*silence, std::exchange(led, {}));
      // The bound ends at the fencing, and the outage that begins there has its own sentence.
      const bool goes_on = any_of(out_.replay.episodes, [silence](const Episode& episode) {
        return (episode.condition == Episode::Condition::offline || episode.condition == Episode::Condition::under_min_isr) &&
               std::abs(episode.from - silence->period.to) < kFencingEffectsMs;
      });
      const Text length = span_text(silence->period.length());
      const bool is_fenced = incident_.broker_changes[static_cast<std::size_t>(silence->change)].status == BrokerStatus::fenced;
      const Text span = goes_on && is_fenced ? Text::of("replay.story.before_detection"_msg, length, silence->broker) : length;
      const Text verb = silence->is_crash ? "replay.story.blocked"_msg : "replay.story.maybe_blocked"_msg;
      if (led.empty() && followed.empty()) continue;
      const TextId wording = led.empty()        ? "replay.story.blocked_acks_all"_msg
                             : followed.empty() ? "replay.story.blocked_writes"_msg
                                                : "replay.story.blocked_both"_msg;
      out_.add(kImpactSection, EventTone::trouble,
               Text::of(wording, out_.names_of(led, true), out_.names_of(followed, true), verb, span));
    }
  }

  /// An election does not free a client whose request waits at a frozen leader.
  void tell_frozen_leader(const Silence& silence, const std::vector<TopicPartition>& led) {
    const bool has_returned = silence.returned >= 0;
    out_.add(
        kImpactSection, EventTone::trouble,
        Text::of(has_returned ? "replay.story.frozen_leader"_msg : "replay.story.frozen_leader_open"_msg, out_.names_of(led, true),
                 span_text((has_returned ? silence.returned : silence.period.to) - silence.period.from)));
  }

  /// The partitions that the broker led, and those in whose ISR it followed.
  std::pair<std::vector<TopicPartition>, std::vector<TopicPartition>> partitions_in_sync_on(std::int32_t broker, UnixMs ms) const {
    std::vector<TopicPartition> led;
    std::vector<TopicPartition> followed;
    for (std::int32_t topic = 0; topic < std::ssize(incident_.topics); ++topic) {
      if (timeline_.topic(topic).deleted.value_or(kLatestTime) < ms) continue;
      for (std::int32_t number = 0; const std::vector<PartitionState>& states : timeline_.topic(topic).partitions) {
        const PartitionState* state = state_at(states, ms);
        const TopicPartition partition{TopicIndex{topic}, PartitionIndex{number++}};
        if (state != nullptr && state->leader >= 0 && incident_.lists.has(state->isr, broker))
          (state->leader == broker ? led : followed).push_back(partition);
      }
    }
    return {led, followed};
  }

  /// The sections below list each period. Here those of a like length share a sentence, so that it is not repeated for each
  /// partition.
  static void merge_alike(std::vector<EpisodeGroup>& groups) {
    const auto is_alike = [](const Episode& first, const Episode& other) {
      const auto [shorter, longer] = std::minmax({first.period().length(), other.period().length()});
      return (first.is_open || first.begins_earlier) == (other.is_open || other.begins_earlier) &&
             longer <= std::max(kFencingEffectsMs, shorter * 10);
    };
    std::vector<EpisodeGroup> merged;
    for (EpisodeGroup& group : groups) {
      if (merged.empty() || !is_alike(*merged.back().episodes.front(), *group.episodes.front())) {
        merged.push_back(std::move(group));
        continue;
      }
      merged.back().episodes.insert(merged.back().episodes.end(), group.episodes.begin(), group.episodes.end());
      merged.back().from = std::min(merged.back().from, group.from);
    }
    groups = std::move(merged);
  }

  void tell_episodes(Episode::Condition condition) {
    std::vector<EpisodeGroup> groups = out_.groups_of(condition, period_, true);
    out_.sort_by_harm(groups);
    merge_alike(groups);
    for (std::size_t i = 0; i < std::min(groups.size(), kImpactsTold); ++i) {
      const Text text = out_.add_group(kImpactSection, groups[i]).text;
      // Without their times, two periods of unknown length read the same.
      if (i > 0 && out_.list[out_.list.size() - 2].text == text) out_.list.pop_back();
    }
    std::vector<TopicPartition> others;
    for (std::size_t i = kImpactsTold; i < groups.size(); ++i)
      for (const Episode* episode : groups[i].episodes) others.push_back(episode->tp());
    const bool is_offline = condition == Episode::Condition::offline;
    if (!others.empty())
      out_.add(
          kImpactSection, EventTone::notice,
          Text::of(is_offline ? "replay.story.more_offline"_msg : "replay.story.more_under_min_isr"_msg, out_.names_of(others)));
  }

  Statements& out_;
  const Timeline& timeline_;
  const Incident& incident_;
  Period period_;
};

}  // namespace

void add_impact(Statements& out, Period period) { ImpactTeller(out, period).tell(); }

}  // namespace hw::replay
