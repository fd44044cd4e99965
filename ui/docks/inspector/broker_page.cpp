#include <QFrame>
#include <QLocale>

#include "core/api/source.h"
#include "core/base/search.h"
#include "ui/canvas/layout/controllers_layout.h"
#include "ui/docks/inspector/page.h"
#include "ui/docks/inspector/remedy_list.h"
#include "ui/docks/inspector/storage_section.h"
#include "ui/shared/other_failures.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/shared/words.h"
#include "ui/widgets/builders.h"

namespace hw::ui {

namespace {

/// Nothing is selected: the cluster as a whole.
class ClusterPage : public InspectorPage {
  Q_DECLARE_TR_FUNCTIONS(ClusterPage)
 public:
  ClusterPage(HostBridge& b, QWidget* parent) : InspectorPage(b, parent) {
    setTitle(tr("Cluster"));
    form_ = form();
    bring_ = action(tr("&Bring all back"), [] { return Command{cmd::BringBack{}}; });
    remedies_ = add(new RemedyList(this));
    QObject::connect(remedies_, &RemedyList::lineRequested, this, &ClusterPage::consoleRequested);
    add(wrappingLabel(tr("Click a broker, replica, record, client, link or packet to inspect it."), "small", this));
  }
  void refresh(const api::Snapshot& s) override {
    int up = 0, partitions = 0, under = 0, below = 0, offline = 0, no_answer = 0, unclean = 0;
    for (const auto& b : s.brokers) up += api::is_up(*b);
    for (const auto& t : s.topics) {
      if (t->internal) continue;
      unclean += t->unclean_enabled;
      for (const auto& p : t->partitions) {
        ++partitions;
        under += p->under_replicated;
        below += p->under_min_isr;
        offline += p->trouble == api::PartitionTrouble::offline;
        no_answer += explain::status_of(*p) == explain::PartitionStatus::unreachable_leader;
      }
    }
    const int all = static_cast<int>(s.brokers.size());
    form_->set(tr("brokers up"), tr("%1 of %2").arg(up).arg(all), up == all ? Tone::good : Tone::trouble);
    const auto voting = count_if(s.controllers, [](const api::ControllerView& c) { return c.voter && c.state == api::BrokerState::running; });
    const auto voters = count_if(s.controllers, [](const api::ControllerView& c) { return c.voter; });
    form_->setOrHide(tr("controllers up"), voters == 0 ? QString() : tr("%1 of %2").arg(voting).arg(voters),
                     voting == voters ? Tone::good : voting > voters / 2 ? Tone::trouble : Tone::loss);
    if (s.zookeeper) {
      form_->set(tr("ZooKeeper"), s.zookeeper->runs ? tr("%n session(s)", nullptr, s.zookeeper->sessions) : tr("stopped"), s.zookeeper->runs ? Tone::good : Tone::loss);
      form_->set(tr("controller"), s.controller < 0 ? tr("none") : tr("broker %1, epoch %2").arg(s.controller).arg(s.zookeeper->epoch), s.controller < 0 ? Tone::loss : Tone::text);
    }
    form_->set(tr("partitions"), text::number(partitions));
    const auto count = [this](const QString& key, int n, Tone loud) { form_->set(key, text::number(n), n > 0 ? loud : Tone::text_dim); };
    count(tr("under-replicated"), under, Tone::notice);
    count(tr("under min ISR"), below, Tone::trouble);
    // A quiet 0 would read as "all is well" where nobody is left to notice a dead leader.
    if (offline == 0 && no_answer > 0) form_->set(tr("offline"), tr("0 known"), Tone::trouble);
    else count(tr("offline"), offline, Tone::loss);
    form_->setOrHide(tr("leader unreachable"), no_answer > 0 ? text::number(no_answer) : QString(), Tone::loss);
    const auto simulated = [&](const QString& key, const QString& value) { form_->setOrHide(key, !api::has(s, api::Capability::internals) ? QString() : value); };
    simulated(tr("preset"), text::qs(s.preset));
    simulated(tr("seed"), QString::number(s.seed));
    simulated(tr("ELR"), s.elr ? tr("on") : tr("off"));
    if (s.source) {
      form_->set(tr("controller"), s.source->controller < 0 ? tr("unknown") : tr("node %1").arg(s.source->controller));
      form_->set(tr("cluster id"), text::qs(s.source->cluster_id));
      if (api::has(s, api::Capability::live)) form_->set(tr("polling"), tr("%1 requests/min").arg(s.source->requests_per_minute));
    }
    const bool unclean_known = all_of(s.topics, [](const auto& t) { return t->unclean_known; });
    form_->set(tr("unclean election"), unclean > 0 ? tr("on for %n topic(s)", nullptr, unclean) : unclean_known ? tr("off") : tr("unknown"),
               unclean > 0 ? Tone::notice : Tone::text);
    simulated(tr("replica.lag.time.max.ms"), QString::number(s.lag_time_max.ms()));
    form_->setOrHide(tr("replica.lag.max.messages"), s.lag_messages_max < 0 ? QString() : QString::number(s.lag_messages_max));
    form_->set(tr("events"), text::number(s.events));
    bring_->setWhy(s.can_bring_back);
    bring_->setVisible(api::has(s, api::Capability::processes));
    remedies_->apply(s);
    form_->hideStaleRows();
  }

 private:
  KeyValueForm* form_;
  ReasonButton* bring_;
  RemedyList* remedies_;
};

class BrokerPage : public InspectorPage {
  Q_DECLARE_TR_FUNCTIONS(BrokerPage)
 public:
  BrokerPage(BrokerId id, HostBridge& b, QWidget* parent) : InspectorPage(b, parent), id_(id) {
    setTitle(tr("Broker %1").arg(id.v));
    form_ = form();
    buildAlarm();
    const auto verb = [this](cmd::BrokerVerb v) { return [this, v] { return Command{cmd::BrokerAction{v, id_, 0}}; }; };
    stop_ = action(tr("&Stop (controlled shutdown)"), verb(cmd::BrokerVerb::stop));
    kill_ = action(tr("&Kill (kill -9)"), verb(cmd::BrokerVerb::kill), true);
    power_loss_ = action(
        tr("Power loss (last 3 records)"), [this] { return Command{cmd::BrokerAction{cmd::BrokerVerb::kill, id_, 3}}; }, true);
    power_loss_->button()->setToolTip(tr("Kills the broker. Each of its logs loses its last 3 unflushed records."));
    pause_ = action(tr("&Pause (SIGSTOP)"), verb(cmd::BrokerVerb::pause));
    resume_ = action(tr("&Resume"), verb(cmd::BrokerVerb::resume));
    start_ = action(tr("S&tart"), verb(cmd::BrokerVerb::start));
    section(tr("Faults"));
    lag_ = slider(tr("fetch delay"), secs(60), [this](Duration d) { return cmd::LagBroker{id_, d}; });
    disk_ = slider(tr("disk delay"), secs(10), [this](Duration d) { return cmd::SlowDisk{id_, d}; });
    storage_ = add(new StorageSection(id, [this](const Command& command) { emit commandRequested(command); }, this));
    section(tr("Session"));
    session_ = form();
    button(tr("Show all settings"), [this] { emit consoleRequested(QStringLiteral("configs broker %1").arg(id_.v)); });
  }

  void refresh(const api::Snapshot& s) override {
    const auto b = findBroker(s, id_);
    if (!present(b != nullptr, tr("Broker %1 is not in the cluster.").arg(id_.v))) return;
    form_->set(tr("process"), canvas::brokerStateWord(*b), canvas::brokerStateTone(*b));
    form_->set(tr("since"), text::clock(b->state_since));
    form_->setOrHide(tr("rack"), text::qs(b->rack));
    form_->set(tr("leader of"), tr("%n partition(s)", nullptr, b->leads));
    form_->set(tr("preferred leader of"), tr("%n partition(s)", nullptr, b->preferred));
    form_->set(tr("replica of"), tr("%n partition(s)", nullptr, b->replicas));
    form_->set(tr("out of sync"), tr("%n partition(s)", nullptr, b->out_of_sync), b->out_of_sync > 0 ? Tone::notice : Tone::text_dim);
    const auto& d = b->if_died;
    const QString others = otherFailures(d).join(QStringLiteral(", "));
    alarm_->setVisible(d.partitions_offline > 0 || d.partitions_under_min_isr > 0 || d.acked_records_lost > 0 || !others.isEmpty());
    died_->setOrHide(tr("risk"), others, Tone::loss);
    died_->setOrHide(tr("offline"), d.partitions_offline > 0 ? tr("%n partition(s)", nullptr, d.partitions_offline) : QString(), Tone::loss);
    died_->setOrHide(tr("under min ISR"), d.partitions_under_min_isr > 0 ? tr("%n partition(s)", nullptr, d.partitions_under_min_isr) : QString(),
                     Tone::trouble);
    died_->setOrHide(tr("acknowledged records lost"), d.acked_records_lost > 0 ? text::number(d.acked_records_lost) : QString(), Tone::loss);
    stop_->setWhy(b->can_stop);
    kill_->setWhy(b->can_kill);
    power_loss_->setWhy(b->can_kill);
    pause_->setWhy(b->can_pause);
    resume_->setWhy(b->can_resume);
    start_->setWhy(b->can_start);
    ReasonButton::foldReasons({stop_, kill_, power_loss_, pause_, resume_, start_});
    lag_->setSpan(b->lag);
    disk_->setSpan(b->disk_delay);
    storage_->apply(s, *b);
    session_->set(tr("registration"), text::registration(b->registration),
                  b->registration == api::Registration::unfenced ? Tone::good : Tone::notice);
    const Duration ago = s.now - b->last_heartbeat;
    session_->set(tr("last heartbeat"), tr("%1 s ago").arg(QLocale().toString(ago.seconds(), 'f', 1)),
                  ago > b->session_timeout / 2 ? Tone::trouble : Tone::text);
    session_->set(tr("session timeout"), canvas::durationText(b->session_timeout));
    session_->setOrHide(tr("controller"), canvas::controlsWord(s, *b), s.controller == b->id.v ? Tone::leader : Tone::trouble);
    session_->setOrHide(tr("metadata offset"), !api::has(s, api::Capability::internals) ? QString() : b->metadata_behind > 0 ? tr("%1 (%n record(s) behind)", nullptr, text::plural(b->metadata_behind)).arg(b->metadata_offset)
                                                                                           : QString::number(b->metadata_offset),
                        b->metadata_behind > 0 ? Tone::trouble : Tone::text);
    for (const auto& [key, value] : b->settings) session_->set(text::qs(key), text::qs(value));
    session_->hideStaleRows();
  }

 private:
  void buildAlarm() {
    alarm_ = add(new QFrame(this));
    alarm_->setProperty("role", "alarm");
    auto* inner = paddedColumn(alarm_, {10, 8, 10, 8});
    auto* head = new QLabel(tr("If it fails now"), alarm_);
    setTone(head, Tone::loss);
    head->setFont(boldFont(head->font()));
    inner->addWidget(head);
    died_ = new KeyValueForm(alarm_);
    inner->addWidget(died_);
  }

  BrokerId id_;
  KeyValueForm *form_, *died_, *session_;
  QFrame* alarm_;
  ReasonButton *stop_, *kill_, *power_loss_, *pause_, *resume_, *start_;
  SpanSlider *lag_, *disk_;
  StorageSection* storage_;
};

}  // namespace

InspectorPage* makeClusterPage(HostBridge& bridge, QWidget* parent) { return new ClusterPage(bridge, parent); }
InspectorPage* makeBrokerPage(BrokerId broker, HostBridge& bridge, QWidget* parent) { return new BrokerPage(broker, bridge, parent); }

}  // namespace hw::ui
