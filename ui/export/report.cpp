#include "ui/export/report.h"

#include <QDateTime>
#include <QFile>
#include <QLocale>
#include <QRegularExpression>
#include <algorithm>
#include <map>
#include <tuple>

#include "core/api/client_views.h"
#include "core/api/experience.h"
#include "core/api/snapshot_lookup.h"
#include "core/base/html_writer.h"
#include "core/base/sort.h"
#include "core/explain/client_cost.h"
#include "ui/docks/why_panel.h"
#include "ui/export/film_page.h"
#include "ui/export/html.h"
#include "ui/export/picture_analyses.h"
#include "ui/export/without_window.h"
#include "ui/language/core_text.h"
#include "ui/language/language.h"
#include "ui/shared/cost_words.h"
#include "ui/shared/temporary_folder.h"
#include "ui/shared/text.h"
#include "ui/shared/words.h"
#include "ui/shared/write_output.h"

namespace hw::ui {

using text::qs;

namespace {

const QString kDim = QStringLiteral("dim");

Html section(const char* id, const QString& title, const Html& inner) {
  return Html::made(qs(html_section(title.toStdString(), inner.toString().toStdString(), id)));
}

Html paragraph(const QString& text, const QString& css_class = {}) { return element("p", text, css_class); }

}  // namespace

std::vector<ReportCommand> commandsWithTimes(const QString& scenario) {
  static const QRegularExpression advance(QStringLiteral("^advance (\\d+)(us|ms|s)$"));
  std::vector<ReportCommand> out;
  Time now;
  for (const QString& raw : scenario.split(QLatin1Char('\n'))) {
    const QString line = raw.trimmed();
    if (line.isEmpty() || line.startsWith(QLatin1Char('#'))) continue;
    if (const auto m = advance.match(line); m.hasMatch()) {
      const QString unit = m.captured(2);
      now = now + micros(m.captured(1).toLongLong() * (unit == QLatin1String("s") ? 1000000 : unit == QLatin1String("ms") ? 1000 : 1));
      continue;
    }
    out.push_back({now, line});
  }
  return out;
}

Report::Report(std::shared_ptr<const api::Snapshot> snapshot, const EventModel& events, QString scenario, ReportOptions options,
               std::vector<ReportWhy> details)
    : s_(std::move(snapshot)), events_(events), scenario_(std::move(scenario)), options_(std::move(options)), details_(std::move(details)),
      commands_(commandsWithTimes(scenario_)) {
  collect();
  first_ = s_->time.recorded ? s_->time.begin : Time{};
  last_ = s_->time.recorded ? s_->time.end : s_->now;
  for (const auto& b : s_->time.branches) {
    first_ = std::min(first_, b.begin);
    last_ = std::max(last_, b.end);
  }
  if (last_ <= first_) last_ = first_ + secs(1);
}

bool Report::fold(const Event& e) {
  const bool is_change = e.kind == EventKind::leader_changed || e.kind == EventKind::isr_shrunk || e.kind == EventKind::isr_expanded;
  const auto topic = is_change ? findTopic(*s_, e.partition.topic) : nullptr;
  if (!topic || !topic->internal) return false;
  // The replicas of a restarted broker join their ISRs within moments of each other.
  for (auto row = listed_.rbegin(); row != listed_.rend() && e.time - (*row)->time <= secs(1); ++row) {
    if (!folded_.contains((*row)->seq) || (*row)->partition.topic != e.partition.topic) continue;
    ++folded_[(*row)->seq];
    return true;
  }
  folded_[e.seq] = 1;
  return false;
}

QString Report::rowTitle(const Event& e) const {
  const auto folded = folded_.find(e.seq);
  if (folded == folded_.end() || folded->second == 1) return text::title(e);
  return tr("%1: %n change(s) of leader or ISR", nullptr, folded->second).arg(qs(findTopic(*s_, e.partition.topic)->name));
}

void Report::collect() {
  for (int row = 0; row < events_.rowCount(); ++row) {
    const Event& e = events_.event(row);
    if (e.seq.v > s_->events || e.time > s_->now) continue;
    if (options_.every_event || (e.tone != EventTone::quiet && !fold(e))) listed_.push_back(&e);
  }
  if (listed_.size() > kEventsMax) {
    left_out_ = static_cast<std::int64_t>(listed_.size()) - kEventsMax;
    listed_.erase(listed_.begin(), listed_.begin() + left_out_);
  }
}

QString Report::title() const {
  if (!options_.title.trimmed().isEmpty()) return options_.title.trimmed();
  return tr("Run with %n broker(s), up to %1", nullptr, static_cast<int>(s_->brokers.size())).arg(text::clock(s_->now));
}

Html Report::eventLink(EventSeq seq, const Html& inner) const {
  const auto it = std::lower_bound(listed_.begin(), listed_.end(), seq, [](const Event* e, EventSeq q) { return e->seq < q; });
  if (it == listed_.end() || (*it)->seq != seq) return inner;
  return tag("a", {{"href", QStringLiteral("#e%1").arg(seq.v)}}, inner);
}

Html Report::head() const {
  Html out = element("h1", title());
  QString branch;
  if (s_->time.branches.size() > 1)
    if (const api::BranchView* b = api::branch_in(s_->time, s_->time.branch))
      branch = qs(!b->name.empty() ? b->name : b->first_command);
  const QString moment = text::clock(s_->now);
  out += paragraph(branch.isEmpty() ? tr("The tables and the diagram show the state at virtual time %1.").arg(moment)
                                    : tr("The tables and the diagram show the state at virtual time %1 on branch “%2”.").arg(moment, branch),
                   kDim);
  if (!options_.note.trimmed().isEmpty()) out += element("div", options_.note.trimmed(), QStringLiteral("note"));
  return out;
}

Html Report::tiles() const {
  const api::LedgerView records = explain::records_of_all_producers(*s_);
  int offline = 0, no_answer = 0, under_min = 0, under = 0, all = 0, down = 0;
  api::for_each_user_partition(*s_, [&](const api::TopicView&, const api::PartitionView& p) {
    ++all;
    if (p.leader == kNoBroker) ++offline;
    if (explain::status_of(p) == explain::PartitionStatus::unreachable_leader) ++no_answer;
    if (p.under_min_isr) ++under_min;
    if (p.under_replicated) ++under;
  });
  for (const auto& b : s_->brokers)
    if (b->state != api::BrokerState::running) ++down;
  Html out;
  const auto tile = [&out](const QString& name, std::int64_t n, Tone loud) {
    out += element("li", element("b", text::number(n), n > 0 ? html::toneClass(loud) : QString()) + name);
  };
  tile(tr("acked but lost"), records.acked_then_lost, Tone::loss);
  // Nobody knows which records a real producer has given up.
  if (records.failed > 0 || !s_->experience || !s_->experience->real_producer_seen)
    tile(tr("failed"), records.failed, Tone::trouble);
  std::int64_t waiting = 0, at_risk = 0;
  for (const api::ProducerView& producer : s_->producers) {
    waiting += producer.unanswered;
    if (producer.pending) at_risk += producer.pending->acked_at_risk;
  }
  const explain::DeliveryTotals totals = explain::delivery_totals_of(*s_);
  const auto harm = [&tile](const QString& name, std::int64_t n, Tone loud) {
    if (n > 0) tile(name, n, loud);
  };
  harm(tr("sent but lost"), records.unconfirmed_lost, Tone::loss);
  harm(tr("sent but not delivered"), totals.undelivered, Tone::loss);
  harm(tr("at risk"), at_risk, Tone::loss);
  harm(tr("skipped"), totals.skipped, Tone::loss);
  harm(tr("duplicated"), totals.duplicated, Tone::trouble);
  harm(tr("reordered"), totals.reordered, Tone::trouble);
  harm(tr("processed twice"), totals.processed_twice, Tone::trouble);
  tile(tr("acknowledged"), records.acked, Tone::text);
  tile(tr("sent"), records.sent, Tone::text);
  harm(tr("waiting"), waiting, Tone::notice);
  tile(tr("partitions"), all, Tone::text);
  tile(tr("offline"), offline, Tone::loss);
  harm(tr("leader unreachable"), no_answer, Tone::loss);
  tile(tr("under min ISR"), under_min, Tone::trouble);
  tile(tr("under-replicated"), under, Tone::notice);
  tile(tr("brokers not running"), down, Tone::trouble);
  return element("ul", out, QStringLiteral("tiles"));
}

Html Report::howMade() const {
  Html rows;
  const auto row = [&rows](const QString& key, const QString& value) {
    rows += element("tr", tag("th", {{"scope", QStringLiteral("row")}}, key) + element("td", value));
  };
  if (const QString version = QCoreApplication::applicationVersion(); !version.isEmpty()) row(tr("Highwater"), version);
  row(tr("Kafka version"), qs(s_->preset));
  if (!s_->rules.empty()) row(tr("Rules"), tr("Highwater %1").arg(qs(s_->rules)));
  row(tr("Seed"), QString::number(s_->seed));
  QStringList ids;
  for (const auto& b : s_->brokers) ids << (b->rack.empty() ? QString::number(b->id.v) : QStringLiteral("%1 (%2)").arg(QString::number(b->id.v), qs(b->rack)));
  row(tr("Brokers"), ids.join(QStringLiteral(", ")));
  row(QStringLiteral("replica.lag.time.max.ms"), QString::number(s_->lag_time_max.ms()));
  if (s_->lag_messages_max >= 0) row(QStringLiteral("replica.lag.max.messages"), QString::number(s_->lag_messages_max));
  for (const auto& b : s_->brokers)
    for (const auto& [key, value] : b->settings) row(tr("broker %1: %2").arg(QString::number(b->id.v), qs(key)), qs(value));
  for (const auto& t : s_->topics)
    for (const auto& [key, value] : t->settings)
      if (!t->internal) row(tr("topic %1: %2").arg(qs(t->name), qs(key)), qs(value));
  const Html out = html::wideTable(element("tbody", rows));
  if (commands_.empty()) return out + paragraph(tr("The commands of this run are not available."), kDim);
  Html given;
  for (const auto& c : commands_)
    given += element("tr", element("td", text::clock(c.at), QStringLiteral("time")) + element("td", element("code", c.line)));
  return out + element("h3", tr("Commands")) + html::wideTable(element("tbody", given)) +
         element("details", element("summary", tr("Scenario file: save it as run.hw, and open it in Highwater to reproduce this run")) +
                                element("pre", scenario_));
}

// --- why --------------------------------------------------------------------------------------------------------------------

std::vector<Report::Story> Report::stories() const {
  std::vector<Story> out;
  std::map<std::tuple<EventKind, TopicPartition, ClientIndex, std::string>, std::size_t> seen;
  for (int row = 0; row < events_.rowCount(); ++row) {
    const Event& e = events_.event(row);
    if (e.seq.v > s_->events || e.time > s_->now || !row_of(e.kind).worst) continue;
    std::vector<Event> chain = events_.chain(e.seq);
    // The same error for the same reason is told once. A loss or an election is never the same as another.
    if (e.kind == EventKind::produce_error) {
      const auto [it, fresh] = seen.emplace(std::tuple{e.kind, e.partition, e.client, std::string(e.title.name()) + render(e.because, e.args)}, out.size());
      if (!fresh) {
        ++out[it->second].times;
        continue;
      }
    }
    out.push_back({std::move(chain), 1});
  }
  // The worst first, else in order of time.
  stable_sort(out, [](const Story& a, const Story& b) { return a.chain.front().tone > b.chain.front().tone; });
  return out;
}

Html Report::storyHtml(const Story& story) const {
  Html out;
  for (std::size_t i = 0; i < story.chain.size(); ++i) {
    const Event& e = story.chain[i];
    Html line = element("time", text::clock(e.time)) + html::glyph(e.kind, e.tone) + element(i == 0 ? "b" : "span", eventLink(e.seq, text::title(e)));
    if (i == 0 && story.times > 1) line += QStringLiteral(" ") + element("span", tr("first of %n occurrence(s)", nullptr, story.times), kDim);
    if (const QString why = text::because(e); !why.isEmpty()) line += element("div", why, QStringLiteral("why"));
    out += tag("li", {{"style", QStringLiteral("--d:%1").arg(std::min<std::size_t>(i, 8))}}, line);
  }
  const QString tone = html::toneClass(text::tone(story.chain.front().tone)).mid(2);
  return tag("ol", {{"class", QStringLiteral("chain")}, {"style", QStringLiteral("--c:var(--%1)").arg(tone)}}, out);
}

std::vector<std::pair<QString, cmd::Why>> Report::questions(const api::Snapshot& s) {
  std::vector<std::pair<QString, cmd::Why>> out;
  for (const auto& p : s.producers)
    for (const auto& l : p.lost) {
      const auto topic = findTopic(s, l.partition.topic);
      if (!topic || out.size() >= kDetailsMax) continue;
      const cmd::Why why{.about = cmd::Why::About::lost, .partition = {topic->name, l.partition.partition.v}, .offset = l.first};
      out.emplace_back(tr("%1: %n record(s) in %2, starting at offset %3", nullptr, text::plural(l.count)).arg(qs(p.name), qs(l.partition_name), text::number(l.first.v)), why);
    }
  const auto error = [&out](const auto& client) {
    if (client.last_error.empty() || out.size() >= 2 * kDetailsMax) return;
    // The client may have got over that error, and the answer is then about its present wait.
    out.emplace_back(tr("Latest problem of %1").arg(qs(client.name)),
                     cmd::Why{.about = cmd::Why::About::error, .client = client.name});
  };
  for (const auto& p : s.producers) error(p);
  for (const auto& c : s.consumers) error(c);
  return out;
}

Html Report::detailHtml(const ReportWhy& detail) const {
  Html out;
  for (const api::WhyStep& step : detail.steps) {
    const QString role = WhyPanel::roleOf(step);
    const bool remedy = step.role == api::WhyRole::remedy;
    Html line = remedy ? Html() : element("time", text::clock(step.at));
    line += html::glyph(step.kind, WhyPanel::toneOf(step));
    if (!role.isEmpty()) line += element("span", role, QStringLiteral("role"));
    line += eventLink(step.event, element("span", coreFilled(step.text, step.args), remedy ? QStringLiteral("t-good") : QString()));
    if (const QString why = coreFilled(step.because, step.args); !why.isEmpty()) line += element("div", why, QStringLiteral("why"));
    out += element("li", line);
  }
  return element("h3", detail.heading) + element("ol", out, QStringLiteral("steps"));
}

Html Report::stalls() const {
  Html rows;
  const auto add = [&rows](const QString& flow, const api::RecordFlow& records) {
    const auto row = [&flow](const QString& time, const QString& label) {
      return element("tr", element("td", time, QStringLiteral("time")) + element("td", flow) + element("td", label));
    };
    Duration unlisted = records.stalled_time;
    for (const api::StallPeriod& stall : records.stalls) unlisted = unlisted - (stall.end - stall.start);
    if (unlisted.us > 0) rows += row({}, tr("Earlier stalls of at least %1 in total").arg(CostWords::seconds(unlisted)));
    for (const api::StallPeriod& stall : records.stalls)
      rows += row(text::clock(stall.start), CostWords::stallLabels(stall).front());
  };
  if (s_->experience) {
    add(tr("Writes"), s_->experience->writes);
    add(tr("Reads"), s_->experience->reads);
  }
  return rows.isEmpty() ? Html() : element("h3", tr("Stalls")) + html::wideTable(element("tbody", rows));
}

Html Report::losses() const {
  const std::vector<Story> all = stories();
  if (all.empty())
    return stalls() + paragraph(tr("No acknowledged records were lost, no partitions went offline, and no writes were rejected."));
  Html out = paragraph(tr("Each entry starts with an incident, followed by its chain of causes."), kDim);
  for (std::size_t i = 0; i < std::min<std::size_t>(all.size(), kChainsMax); ++i) out += storyHtml(all[i]);
  for (const ReportWhy& detail : details_) out += detailHtml(detail);
  if (all.size() > kChainsMax) out += paragraph(tr("%n more incident(s) omitted.", nullptr, static_cast<int>(all.size()) - kChainsMax), kDim);
  return out + stalls();
}

Html Report::eventTable() const {
  Html out;
  if (const qint64 gone = events_.rowCount() > 0 ? events_.event(0).seq.v - 1 : 0; gone > 0)
    out += paragraph(tr("The history no longer includes the first %n event(s) of the run.", nullptr, text::plural(gone)), kDim);
  if (left_out_ > 0) out += paragraph(tr("Showing the latest %1 events (%2 omitted).").arg(text::number(kEventsMax), text::number(left_out_)), kDim);
  if (listed_.empty()) return out + paragraph(tr("No notable events."));
  Html rows;
  for (const Event* e : listed_) {
    const Html because = text::because(*e);
    rows += tag("tr", {{"id", QStringLiteral("e%1").arg(e->seq.v)}},
                element("td", text::clock(e->time), QStringLiteral("time")) + element("td", html::glyph(e->kind, e->tone) + rowTitle(*e)) +
                    element("td", e->cause.v > 0 ? eventLink(e->cause, because) : because, kDim));
  }
  return out + html::wideTable({{tr("Time")}, {tr("Event")}, {tr("Cause")}}, rows);
}

QString Report::html(const Html& player) const {
  const QString names[] = {tr("Playback"), tr("Setup"), tr("Timeline"), tr("Cluster"), tr("Incidents and causes"), tr("Tables"), tr("Events")};
  const char* const ids[] = {"playback", "made", "timeline", "picture", "why", "tables", "events"};
  const Html parts[] = {player, howMade(), timeline(), picture(), losses(), tables(), eventTable()};
  Html links, sections;
  for (std::size_t i = 0; i < std::size(parts); ++i) {
    if (parts[i].isEmpty()) continue;
    links += tag("a", {{"href", QLatin1Char('#') + QLatin1String(ids[i])}}, names[i]) + QStringLiteral(" ");
    sections += section(ids[i], names[i], parts[i]);
  }
  const Html page = element("main", element("header", head() + tiles() + element("nav", links)) + sections);
  return html::page(title(), page);
}

// --- the file -----------------------------------------------------------------------------------------------------------------

namespace {

/// The report is read rather than watched, so its player has few frames.
constexpr std::size_t kReportFramesMax = 24;

QString scenarioOf(HostBridge& bridge) {
  // The core writes scenarios into files alone.
  const TemporaryFolder folder;
  QFile file(folder.filePath(QStringLiteral("run.hw")));
  const auto saved = resultOf(bridge, bridge.host().save_scenario(file.fileName().toStdString()));
  return saved && saved->ok && file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

}  // namespace

QString writeReport(HostBridge& bridge, const EventModel& events, const ReportOptions& options, const QString& path, const FilmView& view,
                    const ExportProgress& progress) {
  if (QString failure = checkWritable(path); !failure.isEmpty()) return failure;
  const QString scenario = scenarioOf(bridge);
  const std::shared_ptr<const api::Snapshot> snapshot = bridge.current();
  if (!waitForCore(bridge, [&] { return events.log().has_events_of(*snapshot); })) return FilmRecorder::tr("The simulation did not respond in time.");
  std::vector<ReportWhy> details;
  for (const auto& [heading, question] : Report::questions(*snapshot)) {
    // What the core no longer knows is left out: the chain of events tells it all the same.
    const auto result = resultOf(bridge, bridge.host().submit(question));
    if (result && result->ok && !result->why.empty()) details.push_back({heading, result->why});
  }
  FilmPage page;
  // At the width of its layout, the map needs no scaling, which would blur it and enlarge its bitmaps.
  FilmScene scene({kSceneWidth, 660}, view);
  const auto add = [&](const FilmFrame& frame) { page.add(frame, scene); };
  FilmRecorder recorder(bridge, events, scene, add, progress);
  // Each frame of a dense cluster is a large bitmap, in which little changes between the key moments.
  const auto frames = isDense(*snapshot) ? FilmRecorder::Frames::key_moments : FilmRecorder::Frames::continuous;
  if (QString failure = recorder.recordRun({}, kReportFramesMax, frames); !failure.isEmpty()) return failure;
  return writeOutput(path, Report(recorder.shown(), events, scenario, options, details).html(page.player()).toUtf8());
}

}  // namespace hw::ui
