// Tells the course of one incident in a few sentences. Each rests on the same steps and episodes as the sections after it.
#include <algorithm>
#include <set>

#include "core/base/search.h"
#include "core/base/sort.h"
#include "core/replay/statements.h"
#include "core/replay/wall_time.h"

namespace hw::replay {
namespace {

constexpr api::SummarySection kStory = api::SummarySection::story;
constexpr std::size_t kFailuresTold = 8;
constexpr std::size_t kGroupsTold = 3;
// Changes that are closer than this share a sentence and its time.
constexpr std::int64_t kOneMomentMs = 1000;

class Narrator {
 public:
  Narrator(Statements& out, Period period)
      : out_(out), timeline_(out.timeline), incident_(timeline_.incident()), coverage_(timeline_.coverage()), period_(period) {}

  void tell() {
    const auto first = std::ssize(out_.list);
    tell_failures();
    tell_symptoms();
    tell_reassignments();
    tell_unclean_elections();
    tell_shorter_leader();
    tell_recovery();
    // A broker's return comes before the election that it causes in the same millisecond.
    const auto order = [](const api::Statement& each) {
      return std::pair(each.at.value_or(kNever), each.tone != EventTone::good || !each.at);
    };
    std::stable_sort(out_.list.begin() + first, out_.list.end(),
                     [&order](const api::Statement& a, const api::Statement& b) { return order(a) < order(b); });
  }

 private:
  static Text sentence(const Text& text) { return Text::of("replay.summary.sentence"_msg, text); }

  Text names_of(const std::vector<const Step*>& steps) const {
    std::vector<TopicPartition> partitions(steps.size());
    std::ranges::transform(steps, partitions.begin(), &Step::tp);
    return out_.names_of(partitions);
  }

  bool restarts_uncleanly(const BrokerChange& change) const {
    const BrokerChange* next = timeline_.next_start(change);
    return next != nullptr && next->happening == BrokerHappening::unclean_restart;
  }

  /// The other brokers that were down throughout the period.
  BrokerList down_during(Period period, std::int32_t except) const {
    BrokerList down;
    for (const auto& [broker, rack] : incident_.brokers) {
      if (broker != except && coverage_.is_known_down_throughout(broker, period) &&
          coverage_.status_at(broker, period.to) != BrokerStatus::removed)
        down.emplace_back(broker);
    }
    return down;
  }

  Text while_others_down(const Text& text, Period period, std::int32_t broker) const {
    const BrokerList down = down_during(period, broker);
    return down.empty() || incident_.has_uncertain_times()
               ? text
               : Text::of("replay.story.while_down"_msg, text, list_text(down), down.size());
  }

  /// The sentence stands at the onset of the silence.
  Text fencing_text(const BrokerChange& change, const Silence* silence) const {
    if (silence == nullptr)
      return text_about(change, restarts_uncleanly(change) ? "replay.story.crashed"_msg : "replay.story.fenced"_msg);
    const Text failure = Text::of(silence->is_crash ? "replay.story.crashed"_msg : "replay.story.fell_silent"_msg, change.node);
    if (silence->onset == change.ms)
      return text_about(change, silence->is_crash ? "replay.story.crashed_and_fenced"_msg : "replay.story.fenced"_msg);
    if (silence->onset == silence->period.from && silence->latest_failure > silence->onset) {
      const Text text = Text::of("replay.story.between"_msg, failure, timeline_.clock_text(silence->latest_failure));
      return while_others_down(text, {silence->onset, silence->latest_failure}, change.node);
    }
    return Text::of(silence->lacks_controller ? "replay.story.fenced_late"_msg : "replay.story.fenced_after"_msg,
                    while_others_down(failure, {silence->onset, silence->latest_failure}, change.node),
                    span_text(change.ms - silence->onset), timeline_.clock_text(change.ms));
  }

  /// Whether the sentence about this change, which may be null, has told that the broker's process ended.
  static bool tells_of_end(const BrokerChange* change) {
    if (change == nullptr || change->status == BrokerStatus::running || change->happening == BrokerHappening::initial) return false;
    return change->happening != BrokerHappening::failed_start || change->status != BrokerStatus::unknown;
  }

  Text text_about(const BrokerChange& change, TextId wording) const {
    return while_others_down(Text::of(wording, change.node), {change.ms - 1, change.ms}, change.node);
  }

  /// It is empty for a change that is no failure, or that another sentence tells.
  Text failure_text(const Step& step) const {
    const BrokerChange& change = timeline_.broker_change(step);
    const BrokerChange* before = coverage_.change_at(change.node, change.ms - 1);
    const BrokerChange* next = timeline_.next_change(change);
    switch (change.happening) {
      case BrokerHappening::log_dir_failure:
        return next != nullptr && next->happening == BrokerHappening::halted && next->ms - change.ms < kHaltMs
                   ? Text()
                   : text_about(change, "replay.story.log_dir_failed"_msg);
      case BrokerHappening::halted:
        return text_about(change,
                          change.cause == ExitCause::fatal_fault ? "replay.story.fatal_fault"_msg : "replay.story.halted"_msg);
      case BrokerHappening::failed_start:
        return change.cause == ExitCause::unknown
                   ? Text::of("replay.story.failed_start"_msg, change.node)
                   : Text::of("replay.story.failed_start_because"_msg, change.node, exit_cause_text(change.cause));
      case BrokerHappening::unclean_restart:
        return tells_of_end(before) ? Text() : Text::of("replay.story.unclean_start"_msg, change.node);
      case BrokerHappening::became_controller:
      case BrokerHappening::no_controller:
        return {};
      default:
        return status_text(change, before, next, timeline_.silence_of(step));
    }
  }

  Text status_text(const BrokerChange& change, const BrokerChange* before, const BrokerChange* next, const Silence* silence) const {
    const bool ended_earlier = before != nullptr && before->status == BrokerStatus::unknown && tells_of_end(before);
    if (change.status == BrokerStatus::fenced) return ended_earlier ? Text() : fencing_text(change, silence);
    if (change.status == BrokerStatus::starting && before != nullptr && before->status == BrokerStatus::running)
      return Text::of("replay.story.restarted"_msg, change.node);
    const bool began_earlier = before != nullptr && before->status == BrokerStatus::shutting_down;
    if (change.status == BrokerStatus::shutting_down && (next == nullptr || next->status != BrokerStatus::stopped))
      return text_about(change, "replay.story.began_shutdown"_msg);
    if (change.status == BrokerStatus::shutting_down || (change.status == BrokerStatus::stopped && !began_earlier))
      return text_about(change, "replay.story.shut_down"_msg);
    const BrokerChange* start = timeline_.next_start(change);
    if (change.status != BrokerStatus::unknown || start == nullptr) return {};
    return Text::of(restarts_uncleanly(change) ? "replay.story.crashed_between"_msg : "replay.story.log_ends"_msg, change.node,
                    timeline_.clock_text(start->ms));
  }

  void tell_failures() {
    std::size_t count = 0;
    std::vector<const Step*> shrinks;
    for (const Step& step : timeline_.steps_in(period_)) {
      if (step.kind == Step::Kind::isr && step.cause < 0 && !timeline_.state_of(step).unclean && timeline_.is_failure(step) &&
          !drops_silent_broker(step))
        shrinks.push_back(&step);
      const Text text = step.kind == Step::Kind::broker ? failure_text(step) : Text();
      if (text.empty()) continue;
      failed_.emplace(timeline_.broker_change(step).node, step.ms);
      const Text told = incident_.with_cause(sentence(text), timeline_.source_of(step));
      if (++count <= kFailuresTold) out_.set_time(out_.add_about(kStory, EventTone::trouble, told, step), timeline_.onset_of(step));
      if (count == kFailuresTold + 1) more_ = &step;
    }
    if (more_ != nullptr)
      out_.add_about(kStory, EventTone::trouble, Text::of("replay.story.more_failures"_msg, count - kFailuresTold), *more_);
    auto first = shrinks.begin();
    for (std::size_t told = 0; first != shrinks.end() && told < kGroupsTold; ++told) {
      const auto last =
          std::find_if(first, shrinks.end(), [&first](const Step* step) { return step->ms - (*first)->ms >= kOneMomentMs; });
      tell_shrinks({std::exchange(first, last), last});
    }
    if (failed_.size() > 1 && incident_.has_uncertain_times())
      out_.add_limited(kStory, {"replay.limit.clocks"_msg}, "replay.summary.because"_msg, "replay.summary.because_again"_msg,
                       "replay.summary.other_failure_first"_msg);
  }

  /// A leader can drop a dead follower for its lag before the controller has fenced it.
  bool drops_silent_broker(const Step& shrink) const {
    return any_of(timeline_.silences(), [&](const Silence& silence) {
      return silence.period.has(shrink.ms) && incident_.lists.has(timeline_.state_before(shrink).isr, silence.broker) &&
             !incident_.lists.has(timeline_.state_of(shrink).isr, silence.broker);
    });
  }

  /// Names the reassignments that were running when a broker failed.
  void tell_reassignments() {
    std::vector<TopicPartition> moving;
    std::vector<TopicPartition> stalled;
    std::set<BrokerId> awaited;
    for (std::int32_t topic = 0; topic < std::ssize(incident_.topics); ++topic) {
      for (std::int32_t number = 0; const std::vector<PartitionState>& states : timeline_.topic(topic).partitions) {
        const TopicPartition partition{TopicIndex{topic}, PartitionIndex{number++}};
        if (const PartitionState* state = state_at(states, period_.from); state != nullptr && state->adding != kEmptyList)
          moving.push_back(partition);
        for (const auto& [failed, since] : failed_) {
          const PartitionState* state = state_at(states, since);
          if (state == nullptr || !incident_.lists.has(state->adding, failed)) continue;
          stalled.push_back(partition);
          awaited.emplace(failed);
        }
      }
    }
    if (!stalled.empty()) {
      out_.add(
          kStory, EventTone::notice,
          Text::of("replay.story.reassignment_stalled"_msg, out_.names_of(stalled), list_text({awaited.begin(), awaited.end()})));
    } else if (!moving.empty()) {
      out_.add(kStory, EventTone::notice, Text::of("replay.story.reassignment"_msg, out_.names_of(moving)));
    }
  }

  /// Those that no broker's failure explains.
  void tell_shrinks(const std::vector<const Step*>& shrinks) {
    std::vector<TopicPartition> partitions;
    std::set<BrokerId> brokers;
    std::set<std::pair<TopicPartition, BrokerId>> exits;
    for (const Step* step : shrinks) {
      partitions.push_back(step->tp());
      for (const BrokerId broker : incident_.lists[timeline_.state_before(*step).isr]) {
        if (incident_.lists.has(timeline_.state_of(*step).isr, broker.v)) continue;
        brokers.insert(broker);
        exits.emplace(partitions.back(), broker);
      }
    }
    const bool all_left_all = exits.size() == brokers.size() * std::set(partitions.begin(), partitions.end()).size();
    const Text names = out_.names_of(partitions);
    const bool lagged = all_of(shrinks, [this](const Step* step) { return timeline_.state_of(*step).lagging; });
    out_.add_about(
        kStory, EventTone::trouble,
        Text::of(lagged ? "replay.story.fell_behind"_msg : "replay.story.left_isr"_msg, list_text({brokers.begin(), brokers.end()}),
                 all_left_all ? names : Text::of("replay.names.some_of"_msg, names)),
        *shrinks.front());
  }

  void tell_symptoms() {
    std::map<std::pair<Symptom::Kind, std::int32_t>, std::vector<const Step*>> groups;
    for (const Step& step : timeline_.steps_in(period_))
      if (step.kind == Step::Kind::symptom) groups[{timeline_.symptom(step).kind, timeline_.symptom(step).broker}].push_back(&step);
    // In the order of Symptom::Kind.
    constexpr std::array kWordings{"replay.story.rejected_write"_msg, "replay.story.replica_offline"_msg,
                                   "replay.story.fetcher_failed"_msg, "replay.story.high_watermark_drop"_msg,
                                   "replay.story.isr_shrink"_msg};
    std::size_t told = 0;
    for (const auto& [key, steps] : groups) {
      // Fetchers, high watermarks and ISRs do this whenever a broker fails.
      if ((key.first > Symptom::Kind::replica_offline && !failed_.empty()) || ++told > kFailuresTold) continue;
      const Symptom& first = timeline_.symptom(*steps.front());
      const Text broker = key.second < 0 ? Text("replay.story.some_broker"_msg) : Text::of("replay.story.broker"_msg, key.second);
      const std::string name = timeline_.name_of(first.topic, first.partition);
      const bool is_drop = key.first == Symptom::Kind::high_watermark_drop;
      const PartitionState* state =
          state_at(timeline_.topic(first.topic).partitions[static_cast<std::size_t>(first.partition)], first.ms);
      const bool has_too_few_replicas = key.first == Symptom::Kind::rejected_write && steps.size() == 1 && state != nullptr &&
                                        !state->partial_replicas && std::ssize(incident_.lists[state->replicas]) < first.value;
      const Text text =
          Text::of(has_too_few_replicas ? "replay.story.too_few_replicas"_msg : kWordings.at(static_cast<std::size_t>(key.first)),
                   broker, is_drop ? Text(name) : names_of(steps), first.value, first.earlier_value);
      out_.add_about(kStory, steps.front()->tone, incident_.with_cause(text, first.source), *steps.front());
    }
  }

  /// Whether the value that the controller used is known, and is off.
  bool forbids_unclean_election(const TopicHistory& topic, UnixMs ms) const {
    if (incident_.setting_at(topic, Setting::unclean_election, ms) != 0) return false;
    const bool is_dynamic = latest_value(topic.settings, Setting::unclean_election, ms) == 0 ||
                            latest_value(incident_.cluster_settings, Setting::unclean_election, ms) == 0;
    return is_dynamic || any_of(incident_.coverage, [&](const CoveredPeriod& covered) {
             return covered.log == LogKind::active_controller && covered.period.from <= ms &&
                    !coverage_.periods(LogKind::server_log, covered.node).empty();
           });
  }

  Text why_unclean(const Step& step) const {
    const TopicHistory& topic = timeline_.topic(step.topic);
    const std::int32_t leader = timeline_.state_of(step).leader;
    if (incident_.setting_at(topic, Setting::unclean_election, step.ms) == 1) return "replay.story.unclean.enabled"_msg;
    const std::vector<PartitionState>& states = topic.partitions[static_cast<std::size_t>(step.partition)];
    const auto led =
        std::find_if(states.rend() - step.index, states.rend(), [](const PartitionState& state) { return state.leader >= 0; });
    if (timeline_.elects_last_known_leader(step)) return "replay.story.unclean.last_known"_msg;
    if (led == states.rend() || led->leader == leader) return "replay.story.unclean.unknown"_msg;
    // The last leader may be among the states that are missing.
    const bool is_whole =
        std::none_of(states.rend() - step.index - 1, led, [](const PartitionState& state) { return state.after_gap; });
    return is_whole && forbids_unclean_election(topic, step.ms) ? "replay.story.unclean.requested"_msg
                                                                : "replay.story.unclean.unknown"_msg;
  }

  void tell_unclean_elections() {
    std::vector<std::pair<std::pair<std::int32_t, Text>, std::vector<const Step*>>> groups;
    for (const Step& step : timeline_.steps_in(period_)) {
      if (step.kind != Step::Kind::leader || !timeline_.state_of(step).unclean) continue;
      const std::pair key(timeline_.state_of(step).leader, why_unclean(step));
      auto group = std::ranges::find_if(groups, [&key](const auto& each) { return each.first == key; });
      if (group == groups.end() && groups.size() >= kGroupsTold) continue;
      (group == groups.end() ? groups.emplace_back(key, std::vector<const Step*>()) : *group).second.push_back(&step);
    }
    for (const auto& [key, steps] : groups) {
      out_.add_about(kStory, EventTone::loss, Text::of("replay.story.unclean"_msg, key.first, names_of(steps), key.second),
                     *steps.front());
    }
  }

  /// Brokers that come back together, with nothing told between them, share a sentence.
  void tell_returns() {
    std::set<Time> told;
    for (const api::Statement& statement : out_.list)
      if (statement.section == kStory && statement.at) told.insert(*statement.at);
    std::vector<const BrokerChange*> returns;
    for (const auto& [broker, since] : failed_) {
      const std::span<const BrokerChange> changes = coverage_.changes(broker, {since - 1, period_.to});
      for (const BrokerChange& change : changes) {
        const bool is_among_untold = more_ != nullptr && change.ms > more_->ms && &change != &changes.back();
        if (change.status == BrokerStatus::running && !is_among_untold && change.happening != BrokerHappening::initial)
          returns.push_back(&change);
      }
    }
    stable_sort(returns, [](const BrokerChange* a, const BrokerChange* b) { return a->ms < b->ms; });
    const auto next_told = [&](const BrokerChange* change) { return told.lower_bound(timeline_.time_of(change->ms)); };
    std::size_t count = 0;
    for (auto first = returns.begin(); first != returns.end() && count < kFailuresTold; ++count) {
      std::set<BrokerId> back;
      auto last = first;
      for (; last != returns.end() && (*last)->ms - (*first)->ms < kOneMomentMs && next_told(*last) == next_told(*first); ++last)
        back.emplace((*last)->node);
      out_.add_at(kStory, EventTone::good, Text::of("replay.story.back"_msg, list_text({back.begin(), back.end()}), back.size()),
                  (*(last - 1))->ms, (*(last - 1))->source);
      first = last;
    }
  }

  void tell_recovery() {
    tell_returns();
    BrokerList away;
    for (const auto& [broker, since] : failed_) {
      // A broker whose log directory failed may have run all along.
      const BrokerChange* change = coverage_.change_at(broker, period_.to);
      if (change != nullptr && change->ms >= period_.from && change->status != BrokerStatus::running) away.emplace_back(broker);
    }
    if (!tell_replicas_in_sync() && !away.empty())
      out_.add(kStory, EventTone::notice, Text::of("replay.story.not_back"_msg, list_text(away)));
  }

  /// A leader that has lost the end of its log in a crash makes its followers truncate, although its election was clean.
  void tell_shorter_leader() {
    for (const Truncation& truncation : incident_.truncations) {
      const TopicHistory& topic = timeline_.topic(truncation.topic);
      const std::vector<PartitionState>& states = topic.partitions[static_cast<std::size_t>(truncation.partition)];
      const bool matters = truncation.committed_end > truncation.first || truncation.evidence == CommitEvidence::leader_restarted;
      if (!matters || !period_.has(truncation.ms)) continue;
      const auto elected = std::ranges::find_if(states, [&](const PartitionState& state) {
        return state.start_offset == truncation.first && Period{period_.from, truncation.ms}.has(state.ms);
      });
      const auto is_unclean = [](const BrokerChange& change) { return change.happening == BrokerHappening::unclean_restart; };
      if (elected == states.end() || elected == states.begin() || elected->unclean || elected->after_gap ||
          (elected - 1)->leader != kNoLeader || !incident_.lists.has((elected - 1)->isr, elected->leader) ||
          none_of(coverage_.changes(elected->leader, {period_.from - 1, elected->ms}), is_unclean))
        continue;
      const Text text = Text::of("replay.story.shorter_leader"_msg, elected->leader, partition_name(topic, truncation.partition),
                                 truncation.first);
      out_.add_at(kStory, EventTone::loss, text, elected->ms, elected->source);
      return;
    }
  }

  bool tell_replicas_in_sync() {
    const Episode* latest = nullptr;
    for (const Episode& episode : out_.replay.episodes)
      if (period_.overlaps(episode.period()) &&
          (latest == nullptr || std::pair(episode.to, episode.is_open) > std::pair(latest->to, latest->is_open)))
        latest = &episode;
    const bool ends_in_sync = latest != nullptr && latest->condition == Episode::Condition::under_replicated && !latest->is_open &&
                              latest->to <= period_.to;
    if (!ends_in_sync || latest->end.file < 0 || !out_.limits.of(Knowledge::states, {latest->to, latest->to}).empty()) return false;
    out_.add_at(kStory, EventTone::good, "replay.story.in_sync"_msg, latest->to, latest->end);
    return true;
  }

  Statements& out_;
  const Timeline& timeline_;
  const Incident& incident_;
  const Coverage& coverage_;
  Period period_;
  /// The time of each broker's first failure.
  std::map<std::int32_t, UnixMs> failed_;
  const Step* more_ = nullptr;
};

}  // namespace

void add_narrative(Statements& out, Period period) { Narrator(out, period).tell(); }

}  // namespace hw::replay
