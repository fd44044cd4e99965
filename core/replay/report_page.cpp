// The post-mortem page: the summary with its source lines, a chart of brokers and partitions over time, and the events.
#include <algorithm>

#include <fmt/format.h>

#include "core/base/html_writer.h"
#include "core/base/sort.h"
#include "core/cluster/model/internal_topics.h"
#include "core/replay/names.h"
#include "core/replay/outputs.h"
#include "core/replay/wall_time.h"

namespace hw::replay {
namespace {

constexpr std::size_t kLanesMax = 40;
constexpr std::size_t kInternalLanesMax = 3;
constexpr std::int64_t kChartMarginMs = 10000;
constexpr std::size_t kBarsPerLaneMax = 300;
constexpr std::size_t kEventRowsMax = 2000;
constexpr int kLabelWidth = 190;
constexpr int kPlotWidth = 760;
constexpr int kLaneHeight = 22;

std::string spaced(std::string_view name) {
  std::string words(name);
  std::replace(words.begin(), words.end(), '_', ' ');
  return words == "under min isr" ? "under min ISR" : words == "under replicated" ? "under-replicated" : words;
}

std::string summary_html(const Replay& replay) {
  std::string html;
  std::optional<api::SummarySection> section;
  for (const api::Statement& statement : replay.summary) {
    if (std::exchange(section, statement.section) != statement.section)
      html += fmt::format("<h2>{}</h2>\n", render(api::heading_of(statement.section)));
    html += fmt::format(
        "<p{}>{}{}</p>\n", statement.tone == EventTone::loss ? " class=t-loss" : "",
        statement.at ? fmt::format("<time>{}</time> ", replay.timeline.clock_text(replay.timeline.ms_of(*statement.at))) : "",
        html_text(statement.text.english()));
    // The sections below cite the same lines.
    if (section == api::SummarySection::story || section == api::SummarySection::incidents) continue;
    for (const api::Evidence& evidence : statement.evidence)
      html += fmt::format("<details class=source><summary>{}</summary><code>{}</code></details>\n", html_text(evidence.place),
                          evidence.quote.empty() ? "See that place in the input." : html_text(evidence.quote));
  }
  return html;
}

/// One lane for each broker that had trouble or, in a small cluster, each broker, and one for each of the worst partitions.
class LaneChart {
 public:
  explicit LaneChart(const Replay& replay)
      : replay_(replay), timeline_(replay.timeline), period_{timeline_.begin(), timeline_.end()} {
    // On an axis of weeks, an incident of minutes would be invisible.
    if (replay.incidents.empty()) return;
    const Period told = replay.told_period();
    const std::int64_t margin = std::max(told.length() / 10, kChartMarginMs);
    period_ = {std::max(period_.from, told.from - margin), std::min(period_.to, told.to + margin)};
  }

  std::string html() {
    add_brokers();
    add_partitions();
    const int bottom = kLaneHeight * lanes_ + 14;
    for (int tick = 0; tick <= 4; ++tick) {
      const UnixMs ms = period_.from + period_.length() * tick / 4;
      svg_ += fmt::format(R"(<text x="{:.0f}" y="{}" text-anchor="{}">{}</text>)", x_of(ms), bottom, tick == 4 ? "end" : "middle",
                          wall_time_text(ms).substr(5, 14));
    }
    int x = 0;
    for (const char* name :
         {"running", "starting", "stopped", "fenced", "under_replicated", "under_min_isr", "offline", "unknown"}) {
      svg_ += fmt::format(R"(<rect class="{}" x="{}" y="{}" width="12" height="12"/><text x="{}" y="{}">{}</text>)", name, x,
                          bottom + 14, x + 16, bottom + 24, spaced(name));
      x += 120;
    }
    const std::string chart = fmt::format(
        "<svg class=chart viewBox=\"0 0 {} {}\" role=\"img\" aria-label=\"Brokers and partitions over time\">{}</svg>\n{}",
        kLabelWidth + kPlotWidth, bottom + 32, svg_,
        is_cut_ ? "<p class=dim>The chart shows only the most affected brokers and partitions.</p>\n" : "");
    const bool has_several = replay_.incidents.size() > 1;
    return html_section(has_several ? fmt::format("Timeline of incident {}", replay_.told_incident(replay_.chosen)) : "Timeline",
                        chart);
  }

 private:
  double x_of(UnixMs ms) const {
    return kLabelWidth + kPlotWidth * static_cast<double>(std::clamp(ms, period_.from, period_.to) - period_.from) /
                             static_cast<double>(period_.length());
  }

  void begin_lane(const std::string& label) {
    const std::string shown = label.size() > 28 ? "..." + label.substr(label.size() - 25) : label;
    svg_ += fmt::format("\n<text x=\"0\" y=\"{}\">{}</text>", kLaneHeight * lanes_ + 13, html_text(shown));
    ++lanes_;
    bars_ = 0;
    add_bar("lane", period_.from, period_.to);
  }

  void add_bar(std::string_view name, UnixMs from, UnixMs to) {
    if (!period_.overlaps({from, to})) return;
    is_cut_ = is_cut_ || ++bars_ > kBarsPerLaneMax;
    if (bars_ > kBarsPerLaneMax) return;
    const std::string tip = name == "lane" ? ""
                                           : fmt::format("<title>{}: {} for {}</title>", timeline_.clock_text(from), spaced(name),
                                                         span_text(to - from));
    svg_ += fmt::format(R"(<rect class="{}" x="{:.1f}" y="{}" width="{:.1f}" height="16">{}</rect>)", name, x_of(from),
                        kLaneHeight * (lanes_ - 1), std::max(1.0, x_of(to) - x_of(from)), tip);
  }

  void add_brokers() {
    std::map<std::int32_t, std::vector<const BrokerChange*>> by_broker;
    for (const BrokerChange& change : timeline_.incident().broker_changes)
      if (change.sets_status()) by_broker[change.node].push_back(&change);
    std::vector<std::pair<std::int32_t, std::vector<const BrokerChange*>>> lanes(by_broker.begin(), by_broker.end());
    keep_first(lanes, [](const auto& a, const auto& b) { return a.second.size() > b.second.size(); });
    for (const auto& [broker, changes] : lanes) {
      begin_lane(fmt::format("Broker {}", broker));
      for (std::size_t i = 0; i < changes.size(); ++i)
        add_bar(name_in(kStatusNames, changes[i]->status), changes[i]->ms,
                i + 1 < changes.size() ? changes[i + 1]->ms : timeline_.covered().to);
    }
  }

  void add_partitions() {
    struct Lane {
      /// The time offline, and the time under min ISR.
      std::pair<std::int64_t, std::int64_t> harm;
      std::vector<const Episode*> episodes;
    };
    std::vector<Lane> lanes;
    for (const Episode& episode : replay_.episodes) {
      if (!period_.overlaps(episode.period())) continue;
      const Episode* last = lanes.empty() ? nullptr : lanes.back().episodes.back();
      if (last == nullptr || last->topic != episode.topic || last->partition != episode.partition) lanes.emplace_back();
      lanes.back().episodes.push_back(&episode);
      if (episode.condition == Episode::Condition::offline) lanes.back().harm.first += episode.to - episode.from;
      if (episode.condition == Episode::Condition::under_min_isr) lanes.back().harm.second += episode.to - episode.from;
    }
    const auto is_internal = [this](const Lane& lane) {
      return is_internal_topic(timeline_.topic(lane.episodes.front()->topic).name);
    };
    stable_sort(lanes, [&](const Lane& a, const Lane& b) { return !is_internal(a) && is_internal(b); });
    // A few lanes stand for the 50 partitions of __consumer_offsets.
    const auto shown = static_cast<std::size_t>(std::ranges::find_if(lanes, is_internal) - lanes.begin()) + kInternalLanesMax;
    if (lanes.size() > shown) {
      lanes.resize(shown);
      is_cut_ = true;
    }
    keep_first(lanes, [&](const Lane& a, const Lane& b) {
      return std::pair(!is_internal(a), a.harm) > std::pair(!is_internal(b), b.harm);
    });
    for (const Lane& lane : lanes) {
      begin_lane(timeline_.name_of(lane.episodes.front()->topic, lane.episodes.front()->partition));
      for (const Episode* episode : lane.episodes)
        add_bar(name_in(kConditionNames, episode->condition), episode->from, episode->to);
    }
  }

  template <class Lanes, class Worse>
  void keep_first(Lanes& lanes, const Worse& worse) {
    if (lanes.size() <= kLanesMax) return;
    stable_sort(lanes, worse);
    lanes.resize(kLanesMax);
    is_cut_ = true;
  }

  const Replay& replay_;
  const Timeline& timeline_;
  Period period_;
  std::string svg_;
  int lanes_ = 0;
  std::size_t bars_ = 0;
  bool is_cut_ = false;
};

std::string events_html(const Replay& replay) {
  const Timeline& timeline = replay.timeline;
  std::span<const Step> steps = timeline.steps_in(replay.period_of(replay.chosen));
  const std::size_t count = steps.size();
  if (count > kEventRowsMax) {
    const std::size_t earlier = timeline.steps_until(replay.told_period().from - 1) - timeline.index_of(steps.front());
    steps = steps.subspan(std::min(earlier, count - kEventRowsMax), kEventRowsMax);
  }
  std::string html;
  if (count > kEventRowsMax)
    html += fmt::format(
        "<p class=dim>{} of {} events, from the start of the incident on. <code>highwater replay --text</code> prints all.</p>\n",
        kEventRowsMax, count);
  std::string rows;
  for (const Step& step : steps) {
    const Event event = timeline.event(timeline.index_of(step));
    rows += fmt::format("<tr{}><td class=time>{}<td>{}<td>{}<td class=dim>{}\n",
                        event.tone == EventTone::loss ? " class=t-loss" : "", timeline.clock_text(step.ms),
                        html_text(render(event.title, event.args)), html_text(render(event.because, event.args)),
                        html_text(timeline.incident().place_of(timeline.source_of(step))));
  }
  return html_section("Events", html + html_table({"Time", "Event", "Cause", "Source"}, rows));
}

}  // namespace

std::string report_page(const Replay& replay, const std::string& title) {
  const std::string day = wall_time_text(replay.told_period().from).substr(0, 10);
  const bool has_history = !replay.timeline.incident().is_empty();
  const std::string heading = !title.empty() ? title : has_history ? "Kafka incident of " + day : "Kafka incident";
  const std::string history = has_history ? LaneChart(replay).html() + events_html(replay) : "";
  return html_page(
      heading, fmt::format("<main><h1>{}</h1>\n<p class=dim>Read from the cluster's logs by Highwater. Nothing here is simulated. "
                           "Times are in UTC, or as the logs have them if there is no metadata log.</p>\n{}{}</main>\n",
                           html_text(heading), summary_html(replay), history));
}

}  // namespace hw::replay
