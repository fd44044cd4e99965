// Makes lessons from random runs, and checks each text on a replay of the saved file. The checks share no wording with the editor.
#include "tests/ui/lessons/lesson_window.h"
// The header above must come before Qt's, whose keywords are ordinary names in the core.
#include <random>

#include "core/explain/situation.h"
#include "tests/seeds.h"
#include "tests/ui/window_program.h"
#include "ui/lessons/lesson_editor.h"

namespace test_generated_lessons {

using namespace hw;
using namespace hw::ui;
using explain::ClaimKind;

QRegularExpressionMatch whole(const QString& pattern, const QString& text) {
  return QRegularExpression(QRegularExpression::anchoredPattern(pattern)).match(text);
}

QStringList sentencesOf(const api::LessonText& text) {
  return QString::fromStdString(text.of("en")).split(QRegularExpression("(?<=\\.)\\s+"), Qt::SkipEmptyParts);
}

/// The pattern of the sentence that tells this command.
QString sentenceFor(QString command) {
  static const std::vector<std::pair<const char*, const char*>> rows{
      {"cluster .*", "create the cluster"},
      {"topic create (\\S+) .*", "create topic \\1"},
      {"producer start (\\S+) .*(acks=\\w+).*", "start producer \\1 with `\\2`"},
      {"(producer|consumer) start (\\S+) .*", "start \\1 \\2"},
      {"producer set (\\S+) (\\S+)", "set `\\2` on producer \\1"},
      {"set topic (\\S+) (\\S+)", "set `\\2` on topic \\1"},
      {"(\\w+ broker \\d)", "\\1"},
      {"lag (broker \\d) 0s?", "remove the fetch delay of \\1"},
      {"lag (broker \\d) (\\d+)s", "delay the fetches of \\1 by \\2 s"},
      {"elect (\\w+) .*", "request an? \\1 election"}};
  for (const auto& [pattern, sentence] : rows)
    if (whole(pattern, command).hasMatch())
      return command.replace(QRegularExpression(QRegularExpression::anchoredPattern(pattern)), sentence);
  return "run `" + QRegularExpression::escape(command) + '`';
}

/// A step's text must tell its actions in order, and nothing else.
QStringList stepFaults(const api::LessonFile& file, const api::LessonStep& step) {
  QStringList expected;
  for (std::size_t i = step.begin; i < step.end; ++i)
    if (!file.commands[i].text.starts_with("advance"))
      expected << sentenceFor(QString::fromStdString(file.commands[i].text)) + "\\.";
  const QString text = QString::fromStdString(step.text.of("en"));
  return whole("(?i)" + expected.join(' '), text).hasMatch() ? QStringList() : QStringList{"other actions: " + text};
}

/// Runs a lesson's commands one by one on a core that has never seen the later ones.
class Replay {
 public:
  void run(const api::LessonCommand& command) {
    core_.run(command.commands, false);
    core_.pass_until([this] { return !core_.take_results().empty(); });
    std::int64_t dropped = 0;
    for (Event& event : core_.take_events(100'000, &dropped)) events_.push_back(std::move(event));
    commands_ << QString::fromStdString(command.text);
    now_ = core_.latest();
  }

  QStringList pauseFaults(const api::LessonPause& pause) const {
    const explain::EventLog log{events_.size(), [this](std::size_t i) -> const Event& { return events_[i]; }};
    const explain::Claims claims = explain::situation_of(*now_, explain::recent_events_of(log, *now_)).claims;
    QStringList faults;
    for (const QString& sentence : sentencesOf(pause.text)) {
      const QString bare = QString(sentence).remove(QRegularExpression("^Now |^At \\d\\d:\\d\\d: | \\(1 of \\d+ causes\\)|\\.$"));
      if (!isClaimed(bare, claims) && !isBrokerState(bare) && !hasBeenDone(bare)) faults << "not true at its pause: " + sentence;
    }
    const auto is_its_event = [&](const Event& event) { return event.kind == pause.event && now_->now - event.time <= secs(1); };
    if (std::ranges::none_of(events_, is_its_event)) faults << "before its event: " + sentencesOf(pause.text).join(' ');
    return faults;
  }

 private:
  static std::pair<std::int64_t, std::int64_t> numbersOf(const explain::Claim& claim) {
    using namespace explain::claim;
    if (const auto* stall = std::get_if<Stall>(&claim.facts); stall != nullptr && stall->share)
      return {stall->share->part, stall->share->whole};
    if (const auto* share = std::get_if<Share>(&claim.facts)) return {share->part, share->whole};
    if (const auto* records = std::get_if<Records>(&claim.facts)) return {records->records, records->in_run.value_or(0)};
    if (const auto* cut = std::get_if<Truncation>(&claim.facts)) return {cut->most_records, 0};
    return {std::holds_alternative<Replicas>(claim.facts) ? claim.as<Replicas>().count : 0, 0};
  }

  /// The groups of a pattern are the claim's numbers: p partitions, n count, t total, c clients and b brokers.
  static bool isClaimed(const QString& sentence, const explain::Claims& claims) {
    static const std::vector<std::pair<ClaimKind, const char*>> rows{
        {ClaimKind::stalled,
         R"((Producer|Consumer) .* stalled(: .*| on (?<n>\d+) of (?<t>\d+) partitions)?|(?<c>\d+) \w+s stalled)"},
        {ClaimKind::stalled, R"((?<c>\d+) clients stalled(, (none|\d+) completely| on (?<n>\d+) of (?<t>\d+) partitions))"},
        {ClaimKind::stalled, R"(\w+ stalled on (?<p>\d+) partitions?|Producer \w+ is stalled or delayed on .*)"},
        {ClaimKind::stalled, ".* stalled.*: the high watermark has stopped"},
        {ClaimKind::flapping, "ISRs flap.*"},
        {ClaimKind::unowned, R"(No consumer is reading (?<n>\d+) of (?<t>\d+) partitions?)"},
        {ClaimKind::lost, R"((?<n>\d+) records? lost( \((?<t>\d+) in total\)| without acks=all)?)"},
        {ClaimKind::truncated, R"(Brokers? (?<b>[\d, ]+) truncated (up to )?(?<n>\d+) records?( each)?)"},
        {ClaimKind::failed, R"((?<n>\d+) records? failed( \((?<t>\d+) in total\))?)"},
        {ClaimKind::old_leader, R"((It still uses|Requests still go to) brokers? (?<b>[\d, ]+))"},
        {ClaimKind::error, R"((Writes get|Producer \w+ gets|(Producer .*|\w+) stalled.*:) [A-Z_]+)"},
        {ClaimKind::slow_writes, R"(Producer \w+ waits .* s for acks.*|(Writes|Requests queue up, so writes) wait .* s)"},
        {ClaimKind::higher_latency, R"(Producer \w+ waits .* ms for acks|Writes wait .* ms)"},
        {ClaimKind::late_reads, R"(Consumer \w+ is up to .* behind the leader|Reads trail the leader by .*)"},
        {ClaimKind::offline, R"((?<p>\d+) partitions? offline|Their writes and reads would fail)"},
        {ClaimKind::unreachable_leaders, R"((?<p>\d+) leaders? unreachable)"},
        {ClaimKind::under_min_isr, R"((?<p>\d+) partitions? under min ISR|acks=all would be rejected)"},
        {ClaimKind::unclean_check, "Elections await the controller's check"},
        {ClaimKind::awaited_brokers, R"(Kafka waits for brokers? (?<b>[\d, ]+))"},
        {ClaimKind::none_eligible, "Only an unclean election helps"},
        {ClaimKind::last_known_leader, "With no ISR or ELR, the last known leader is elected"},
        {ClaimKind::unclean_elections, R"((?<p>\d+) unclean elections?)"},
        {ClaimKind::lost_without_acks_all, "The lost writes did not use acks=all"},
        {ClaimKind::commits_wait, R"(Commits wait (on (?<p>\d+) partitions?|for brokers? (?<b>[\d, ]+)))"},
        {ClaimKind::sole_copies, R"((?<n>\d+) acknowledged records? exists? (only on broker (?<b>\d)|on one broker only))"},
        {ClaimKind::new_leaders, R"((?<p>\d+) new leaders?)"},
        {ClaimKind::left_isr, R"((It|Broker (?<b>\d)) left (?<p>\d+) ISRs?|(?<n>\d+) replicas left the ISR)"},
        {ClaimKind::joined_isr, R"((It|Broker (?<b>\d)) joined (?<p>\d+) ISRs?|(?<n>\d+) replicas joined the ISR)"},
        {ClaimKind::stale_leaders, R"(Brokers? (?<b>[\d, ]+) still acts? as (a leader|leaders))"},
        {ClaimKind::registration, R"(The old session of brokers? (?<b>[\d, ]+) must end first)"},
        {ClaimKind::caught_up_despite_lag, R"(The ISR keeps brokers? (?<b>[\d, ]+) where no record is missing)"},
        {ClaimKind::writes_resumed, "Writes (resumed|stalled up to) .*"},
        {ClaimKind::reads_resumed, "Reads (resumed|stalled up to) .*"},
        {ClaimKind::uninterrupted, "Writes did not stop"},
        {ClaimKind::totals, "Records so far: .*|Nothing was lost.*"},
        {ClaimKind::preferred_check, "Preferred leaders await the controller's check"},
        {ClaimKind::under_replicated, R"((?<p>\d+) partitions? under-replicated)"},
        {ClaimKind::in_sync, "All replicas (of your topics )?are in sync"}};
    for (const explain::Claim& claim : claims) {
      QStringList patterns;
      for (const auto& [kind, pattern] : rows)
        if (kind == claim.kind) patterns << pattern;
      QRegularExpressionMatch match;
      for (const QString& pattern : patterns) match = match.hasMatch() ? match : whole(pattern, sentence);
      const auto agrees = [&match](const char* group, const QString& value) {
        return match.captured(group).isEmpty() || match.captured(group) == value;
      };
      QStringList brokers;
      for (const BrokerId broker : claim.brokers) brokers << QString::number(broker.v);
      if (match.hasMatch() && agrees("p", QString::number(claim.partitions.size())) &&
          agrees("n", QString::number(numbersOf(claim).first)) && agrees("t", QString::number(numbersOf(claim).second)) &&
          agrees("c", QString::number(claim.clients.size())) && agrees("b", brokers.join(", ")))
        return true;
    }
    return false;
  }

  bool isBrokerState(const QString& sentence) const {
    using enum api::BrokerState;
    static const std::map<QString, std::vector<api::BrokerState>> states{{"killed", {killed}},
                                                                         {"stopped", {stopped}},
                                                                         {"shutting down", {shutting_down}},
                                                                         {"paused", {paused}},
                                                                         {"starting", {starting}},
                                                                         {"started", {running}},
                                                                         {"resumed", {running}},
                                                                         {"restarted", {starting, running}}};
    const QRegularExpressionMatch match = whole(R"((?:Brokers? ([\d, ]+)|\d+ brokers) (\D.*))", sentence);
    const QString said = match.captured(2);
    const auto holds = [&](const QString& id) {
      const api::BrokerView& broker = *now_->brokers.at(id.toUInt());
      if (said == "lag") return broker.lag > Duration{};
      if (said.startsWith("lags by")) return said == QStringLiteral("lags by %1 s").arg(broker.lag.seconds());
      if (said == "killed and restarted") return broker.state != killed && commands_.contains("kill broker " + id);
      if (said == "asked to stop") return commands_.contains("stop broker " + id);
      if (said.endsWith(" earlier")) return commands_.join('\n').contains(QRegularExpression(said.left(5) + "e? broker " + id));
      return states.contains(said) && std::ranges::count(states.at(said), broker.state) == 1;
    };
    if (!match.hasMatch()) return false;
    if (match.captured(1).isEmpty())
      return std::ranges::count_if(QStringList{"0", "1", "2"}, holds) == sentence.section(' ', 0, 0).toInt();
    return std::ranges::all_of(match.captured(1).split(", "), holds);
  }

  /// Whether the sentence names a cause whose command has run.
  bool hasBeenDone(QString sentence) const {
    static const std::vector<std::pair<const char*, const char*>> rows{
        {"(Preferred|Unclean) election requested", "elect \\1"},
        {"Broker (\\d)'s lag set to (\\d+) s", "lag broker \\1 \\2s"},
        {"Min ISR set to (\\d)", "min.insync.replicas=\\1"}};
    for (const auto& [pattern, command] : rows)
      if (whole(pattern, sentence).hasMatch())
        return commands_.join('\n').contains(
            sentence.replace(QRegularExpression(QRegularExpression::anchoredPattern(pattern)), command), Qt::CaseInsensitive);
    // Any other cause is worded by the title of its event.
    return std::ranges::any_of(events_, [&sentence](const Event& event) {
      return event.kind != EventKind::broker_state &&
             sentence.endsWith(QString::fromStdString(Text(event.title, event.args).english()), Qt::CaseInsensitive);
    });
  }

  tests::CoreByHand core_{scenario::Session{}, {.paused = true}};
  std::vector<Event> events_;
  QStringList commands_;
  std::shared_ptr<const api::Snapshot> now_;
};

QStringList faultsOf(const api::LessonFile& file) {
  QStringList faults;
  Replay replay;
  for (const api::LessonStep& step : file.lesson.steps) {
    faults << stepFaults(file, step);
    for (std::size_t i = step.begin; i < step.end; ++i) {
      replay.run(file.commands[i]);
      for (const api::LessonPause& pause : step.pauses)
        if (pause.after == i + 1) faults << replay.pauseFaults(pause);
    }
  }
  return faults;
}

QStringList randomRun(unsigned seed) {
  std::mt19937 random(seed);
  const auto pick = [&random](const QStringList& choices) {
    return choices.at(static_cast<qsizetype>(random() % static_cast<unsigned>(choices.size())));
  };
  QStringList lines{"advance 2s"};
  for (int i = 0; i < 12; ++i) {
    const QString broker = " broker " + pick({"0", "1", "2"});
    lines << pick({"stop" + broker, "kill" + broker, "pause" + broker, "start" + broker, "start all", "resume all",
                   "lag" + broker + pick({" 4s", " 40s", " 0s"}), "producer set orders acks=" + pick({"0", "1", "all"}),
                   "set topic test_repli min.insync.replicas=" + pick({"1", "2", "3"}), "elect preferred test_repli",
                   "elect unclean test_repli"});
    // The others are actions made while paused.
    if (random() % 3 != 0) lines << "advance " + pick({"300ms", "2s", "6s", "11s"});
  }
  return lines << "advance 12s";
}

class TestGeneratedLessons : public lesson_test::LessonWindow {
  Q_OBJECT

  /// The cluster may reject some of the lines.
  std::optional<api::LessonFile> lessonOf(const QStringList& lines) {
    qputenv("XDG_DATA_HOME", QFile::encodeName(folder_.path()));
    with_panels_ = false;
    start(scenario::Session::article(), {.paused = true}, {1280, 720});
    for (const QString& line : lines) {
      core_->run(tests::commands(line.toStdString()), false);
      core_->pass_until([this] { return !core_->take_results().empty(); });
    }
    window_->panels().showLessons();
    settle();
    for (QPushButton* button : panel().findChildren<QPushButton*>())
      if (button->accessibleName() == "Make a lesson from this run") button->click();
    return until([this] { return panel().editor().isReady(); }) ? panel().editor().lesson() : std::nullopt;
  }

 private slots:
  void init() { Language::instance().choose(QStringLiteral("en")); }
  void cleanup() { closeAll(); }

  void eachTextHoldsAtItsOwnMoment() {
    std::size_t pauses = 0;
    const unsigned seeds = tests::seeds(3U, 100U);
    QStringList faults;
    for (unsigned seed = 1; seed <= seeds; ++seed) {
      const std::optional<api::LessonFile> file = lessonOf(randomRun(seed));
      QVERIFY2(file, qPrintable(QString::number(seed)));
      for (const QString& fault : faultsOf(*file)) faults << QStringLiteral("seed %1: %2").arg(seed).arg(fault);
      for (const api::LessonStep& step : file->lesson.steps) pauses += step.pauses.size();
    }
    QVERIFY2(faults.isEmpty(), qPrintable(faults.join('\n')));
    qInfo("%zu pauses in %u lessons", pauses, seeds);
    QVERIFY(pauses >= seeds);
  }

  void actionsMadeWhilePausedAreToldBeforeTheirResult() {
    const std::optional<api::LessonFile> made =
        lessonOf({"advance 4s", "stop broker 1", "advance 5s", "start broker 1", "advance 12s", "elect preferred test_repli",
                  "producer set orders acks=1", "lag broker 1 4s", "lag broker 2 4s", "advance 6s", "stop broker 0", "advance 4s"});
    QVERIFY(made);
    QCOMPARE(faultsOf(*made), QStringList());
    const api::LessonStep& step = made->lesson.steps.at(3);
    QCOMPARE(step.text.of("en"),
             "Request a preferred election. Set `acks=1` on producer orders. "
             "Delay the fetches of broker 1 by 4 s. Delay the fetches of broker 2 by 4 s.");
    QCOMPARE(step.pauses.at(0).after, step.begin + 4);

    // The check must notice each of these faults.
    const auto notices = [&made](const char* fault, const std::function<void(std::vector<api::LessonStep>&)>& spoil) {
      api::LessonFile file = *made;
      spoil(file.lesson.steps);
      return faultsOf(file).join('\n').contains(fault);
    };
    QVERIFY(notices("not true", [](auto& steps) { steps[2].pauses.emplace_back(steps[3].pauses[0]).after = steps[2].end; }));
    QVERIFY(notices("not true", [](auto& steps) { steps[1].pauses[0].text.in[0] += " All replicas are in sync."; }));
    QVERIFY(notices("not true", [](auto& steps) { steps[1].pauses[0].text.in[0] = "5 new leaders."; }));
    QVERIFY(notices("other actions", [](auto& steps) { steps[1].text.in[0] += " All replicas are in sync."; }));
    QVERIFY(notices("other actions", [](auto& steps) { steps[3].text.in[0] = "Request a preferred election."; }));
  }
};

HW_WINDOW_SUITE("ui.generated_lessons", TestGeneratedLessons)

}  // namespace test_generated_lessons

#include "test_generated_lessons.moc"
