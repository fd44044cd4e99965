#include <QRegularExpression>

#include "core/api/client_views.h"
#include "core/api/source.h"
#include "core/base/search.h"
#include "ui/dialogs/transcript_dialog.h"
#include "ui/docks/inspector/page.h"
#include "ui/language/core_text.h"
#include "ui/shared/client_words.h"
#include "ui/shared/incident_words.h"
#include "ui/shared/lag_text.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/shared/words.h"
#include "ui/widgets/builders.h"
#include "ui/widgets/producer_form.h"

namespace hw::ui {

namespace {

/// What the pages of a producer and a consumer share.
class ClientPage : public InspectorPage {
 protected:
  using InspectorPage::InspectorPage;

  ReasonButton* whyErrorButton(const QString& text) {
    return why(text, [this] { return cmd::Why{.about = cmd::Why::About::error, .client = name_}; });
  }

  ReasonButton* transcriptButton() {
    return button(QCoreApplication::translate("ClientPages", "Request &transcript"), [this] { (new TranscriptDialog(name_, bridge(), window()))->open(); });
  }

  std::string name_;
};

class ProducerPage : public ClientPage {
  Q_DECLARE_TR_FUNCTIONS(ProducerPage)
 public:
  ProducerPage(ProducerIndex index, HostBridge& b, QWidget* parent) : ClientPage(b, parent), index_(index) {
    form_ = form();
    why_error_ = whyErrorButton(tr("&Explain last error"));
    why_lost_ = why(tr("Explain &lost records"), [this] { return lost_; });
    own_ = section(tr("Settings"));
    settings_ = add(new ProducerForm(this));
    apply_ = button(tr("&Apply"), [this] {
      emit commandRequested(cmd::ProducerSet{name_, settings_->changes()});
      settings_->accept();
      fitApply();
    });
    QObject::connect(settings_, &ProducerForm::changed, this, [this] { fitApply(); });
    stop_ = action(tr("&Stop"), [this] { return Command{cmd::ProducerStop{name_}}; }, true);
    transcript_ = transcriptButton();
  }
  void refresh(const api::Snapshot& s) override {
    const auto* p = findProducer(s, index_);
    if (!present(p != nullptr, tr("The producer no longer exists."))) return;
    name_ = p->name;
    running_ = p->running;
    setTitle(tr("Producer %1").arg(text::qs(p->name)));
    const auto& l = p->ledger;
    form_->set(tr("state"), p->running ? tr("running") : tr("stopped"), p->running ? Tone::good : Tone::text_dim);
    form_->set(tr("topic"), text::qs(p->topic) + (p->partition >= 0 ? QStringLiteral("-%1").arg(p->partition) : QString()));
    form_->set(tr("sent"), text::number(l.sent));
    form_->set(tr("in flight"), text::number(l.in_flight));
    form_->set(tr("acknowledged"), text::number(l.acked));
    const auto loud = [this](const QString& key, std::int64_t n, Tone tone) { form_->set(key, text::number(n), n > 0 ? tone : Tone::text_dim); };
    const api::PendingRecordsView pending = p->pending ? *p->pending : api::PendingRecordsView{};
    const auto ifAny = [this](const QString& key, std::int64_t n) { form_->setOrHide(key, n > 0 ? text::number(n) : QString(), Tone::notice); };
    ifAny(tr("acked, above the HW"), pending.acked_uncommitted);
    ifAny(tr("on one broker only"), pending.acked_on_one_broker);
    ifAny(tr("in the log, waiting"), pending.in_log);
    ifAny(tr("sent, not acked"), p->record ? p->record->real.unacknowledged : 0);
    form_->set(tr("failed"), p->real ? tr("unknown") : text::number(l.failed), l.failed > 0 ? Tone::trouble : Tone::text_dim);
    loud(tr("acked but lost"), l.acked_then_lost, Tone::loss);
    loud(p->real ? tr("written, not acked") : tr("failed but written"), l.kept_unacked, Tone::notice);
    form_->set(tr("duplicated"), lagText(text::number(l.duplicated), l.duplicated, p->duplicates_known), l.duplicated > 0 ? Tone::notice : Tone::text_dim);
    if (p->order_known())
      loud(tr("out of order"), l.out_of_order, Tone::notice);
    else
      form_->set(tr("out of order"), tr("unknown"), Tone::text_dim);
    form_->setOrHide(tr("never acknowledged"), l.unconfirmed > 0 ? text::number(l.unconfirmed) : QString(), Tone::text);
    form_->setOrHide(tr("unacked, lost"), l.unconfirmed_lost > 0 ? text::number(l.unconfirmed_lost) : QString(), Tone::loss);
    form_->setOrHide(tr("last error"), text::qs(p->last_error), Tone::trouble);
    why_error_->setVisible(!p->last_error.empty());
    why_lost_->setVisible(!p->lost.empty());
    if (!p->lost.empty()) {
      const auto topic = findTopic(s, p->lost.back().partition.topic);
      lost_.partition = {topic ? topic->name : std::string(), p->lost.back().partition.partition.v};
      lost_.offset = p->lost.back().first;
    }
    showSettings(*p);
    stop_->setReason(p->running ? QString() : tr("The producer is stopped. Its delivery report is kept."));
  }

 private:
  static QString transactionText(const api::ProducerView& p) {
    if (p.transactional_id.empty()) return {};
    const QString ended = tr("%1 committed, %2 aborted").arg(p.committed).arg(p.aborted);
    return text::qs(p.transactional_id) + QStringLiteral(": ") + (p.transaction_since ? tr("open since %1").arg(canvas::clockText(*p.transaction_since)) + QStringLiteral("; ") : QString()) + ended;
  }
  /// A real client's are its own: what it told or what was seen of it, and nothing that can be changed here.
  void showSettings(const api::ProducerView& p) {
    for (QWidget* w : std::initializer_list<QWidget*>{own_, settings_, apply_, stop_}) w->setVisible(!p.real);
    transcript_->setVisible(p.real);
    form_->setOrHide(tr("software"), text::qs(p.software), Tone::text);
    form_->setOrHide(tr("request acks"), p.real ? text::acks(p.acks) : QString(), Tone::text);
    form_->setOrHide(tr("idempotent"), !p.real ? QString() : p.idempotent ? tr("yes (observed)") : tr("no"), Tone::text);
    form_->setOrHide(tr("delivery.timeout.ms"), p.real ? QString() : text::number(p.delivery_timeout_ms), Tone::text);
    form_->setOrHide(tr("record size"), p.real ? QString() : tr("%1 byte(s)", nullptr, text::plural(p.record_size)).arg(text::number(p.record_size)), Tone::text);
    form_->setOrHide(tr("transaction"), transactionText(p), p.transaction_since ? Tone::notice : Tone::text);
    if (p.real) return;
    settings_->display(p);
    settings_->setEnabled(p.running);
    fitApply();
  }
  void fitApply() {
    apply_->setReason(!running_                       ? tr("The producer is stopped. Its delivery report is kept.")
                      : settings_->changes().empty() ? tr("No changes to apply.")
                                                      : QString());
  }
  ProducerIndex index_;
  bool running_ = true;
  KeyValueForm* form_;
  ProducerForm* settings_;
  QLabel* own_;
  ReasonButton *apply_, *stop_, *why_error_, *why_lost_, *transcript_;
  cmd::Why lost_{.about = cmd::Why::About::lost};  // about the newest lost records
};

class ConsumerPage : public ClientPage {
  Q_DECLARE_TR_FUNCTIONS(ConsumerPage)
 public:
  ConsumerPage(ConsumerIndex index, HostBridge& b, QWidget* parent) : ClientPage(b, parent), index_(index) {
    form_ = form();
    work_ = slider(tr("processing time per record"), secs(10),
                   [this](Duration work) { return cmd::ConsumerSet{name_, {{"work.ms", std::to_string(work.ms())}}}; });
    about_assigned_ = section({});
    assigned_ = form();
    none_ = add(wrappingLabel({}, "small", this));
    why_error_ = whyErrorButton(tr("&Explain last error"));
    stop_ = action(tr("&Stop (leaves group)"), [this] { return Command{cmd::ConsumerStop{name_, false}}; });
    kill_ = action(tr("&Kill (crash)"), [this] { return Command{cmd::ConsumerStop{name_, true}}; }, true);
    transcript_ = transcriptButton();
    button(tr("Go to the &group"), [this] { emit selectRequested(Selection::ofGroup(text::qs(group_))); });
  }
  void refresh(const api::Snapshot& s) override {
    const auto* c = findConsumer(s, index_);
    if (!present(c != nullptr, tr("The consumer no longer exists."))) return;
    name_ = c->name;
    group_ = c->group;
    setTitle(tr("Consumer %1").arg(text::qs(c->name)));
    form_->set(tr("group"), text::qs(c->group));
    form_->set(tr("state"), canvas::isConnecting(s, *c) ? canvas::CanvasText::tr("connecting") : coreSaid(c->state), c->standing == api::ConsumerState::stable ? Tone::good : Tone::notice);
    form_->setOrHide(tr("session"), canvas::sessionEndText(*c, s.now), Tone::trouble);
    form_->setOrHide(tr("stalled"), canvas::stalledText(*c), Tone::notice);
    form_->set(tr("records read"), c->record && c->record->real.shares_client_id ? tr("unknown") : text::number(c->records_read));
    form_->setOrHide(tr("member id"), c->record ? text::qs(c->record->real.member) : QString());
    const canvas::Lag lag = canvas::consumerLag(s, *c);
    form_->setOrHide(tr("lag"), c->share || (!c->running && !c->lingering) ? QString() : lagText(text::number(lag.records), lag.records, lag.known), lag.records > 0 ? Tone::text : Tone::text_dim);
    showShare(*c);
    showPollLoop(*c);
    form_->setOrHide(tr("last error"), text::qs(c->last_error), Tone::trouble);
    why_error_->setVisible(!c->last_error.empty());
    QStringList names;
    for (const auto& a : c->assigned) names << text::qs(a.name);
    if (names != shown_) assigned_->clear();
    shown_ = names;
    for (const auto& a : c->assigned) {
      const bool lag_known = c->lag_known || ((c->real && c->record ? a.committed : a.position).v >= 0 && a.high_watermark.v >= 0);
      QString where = tr("%1 of %2, %3")
                          .arg(a.position.v < 0 ? QStringLiteral("?") : QString::number(a.position.v),
                               a.high_watermark.v < 0 ? QStringLiteral("?") : QString::number(a.high_watermark.v), lagText(QString::number(a.lag), a.lag, lag_known));
      if (c->share) where = tr("shared with the group's other members");
      if (a.committed.v >= 0 && !c->share) where += tr("; group offset %1").arg(a.committed.v);
      if (a.last_stable.v >= 0) where += tr("; open transaction from offset %1").arg(a.last_stable.v);
      if (const QString outlook = lagOutlookOf(s, *c, a.partition); !outlook.isEmpty()) where = tr("%1; %2").arg(where, outlook);
      assigned_->set(text::qs(a.name), where, a.lag > 0 && !c->share ? Tone::notice : Tone::text);
    }
    none_->setVisible(c->assigned.empty());
    none_->setText(c->lingering                                        ? canvas::lingeringText(*c)
                   : canvas::isConnecting(s, *c)                       ? tr("None yet: the consumer is finding its coordinator.")
                   : !c->running                                       ? tr("None: the consumer is not running. See its group for the lag.")
                   : c->standing == api::ConsumerState::no_coordinator ? tr("None: the group has no coordinator.")
                   : c->standing == api::ConsumerState::idle           ? tr("None: the group has more consumers than partitions.")
                                                                       : tr("None: the group is rebalancing."));
    form_->setOrHide(tr("software"), text::qs(c->software), Tone::text);
    for (ReasonButton* w : {stop_, kill_}) w->setVisible(!c->real);
    transcript_->setVisible(c->real);
    const QString gone = c->running ? QString() : tr("The consumer is stopped.");
    stop_->setReason(gone);
    kill_->setReason(gone);
  }

 private:
  static QString lagOutlookOf(const api::Snapshot& s, const api::ConsumerView& c, TopicPartition id) {
    const api::GroupView* group = canvas::findGroup(s, c.group);
    if (!group) return {};
    for (const api::GroupPartitionView& p : group->partitions)
      if (p.partition == id) return canvas::lagOutlookTexts(p, s.now).value(0);
    return {};
  }
  void showPollLoop(const api::ConsumerView& c) {
    const auto& loop = c.poll_loop;
    work_->setVisible(loop && c.running);
    if (loop) work_->setSpan(loop->work);
    form_->setOrHide(QStringLiteral("max.poll.records"), loop ? QString::number(loop->max_poll_records) : QString());
    form_->setOrHide(QStringLiteral("max.poll.interval.ms"), loop ? QString::number(loop->max_poll_interval.ms()) : QString());
    form_->setOrHide(tr("poll interval"), loop && loop->overran ? tr("exceeded") : QString(), Tone::loss);
  }
  /// A member of a share group has records, and no place in a partition.
  void showShare(const api::ConsumerView& c) {
    about_assigned_->setText(c.share ? tr("Assignment") : tr("Assignment: position of high watermark, lag"));
    form_->setOrHide(tr("acquired"), c.share ? tr("%1 record(s)", nullptr, text::plural(c.held)).arg(text::number(c.held)) : QString(), Tone::text);
    const bool counted = c.share && !c.real;
    form_->setOrHide(tr("accepted"), counted ? text::number(c.accepted) : QString(), Tone::text);
    form_->setOrHide(tr("released"), counted ? text::number(c.released) : QString(), Tone::text);
    form_->setOrHide(tr("rejected"), counted ? text::number(c.rejected) : QString(), Tone::text);
  }
  ConsumerIndex index_;
  std::string group_;
  QStringList shown_;
  KeyValueForm *form_, *assigned_;
  QLabel *none_, *about_assigned_;
  SpanSlider* work_;
  ReasonButton *stop_, *kill_, *why_error_, *transcript_;
};

class GroupPage : public InspectorPage {
  Q_DECLARE_TR_FUNCTIONS(GroupPage)
 public:
  GroupPage(const QString& id, HostBridge& b, QWidget* parent) : InspectorPage(b, parent), id_(id) {
    setTitle(tr("Group %1").arg(id));
    form_ = form();
    section(tr("Members and assignments"));
    members_ = form();
    button(tr("Describe &offsets"), [this] { emit consoleRequested(QStringLiteral("groups ") + id_); });
    go_ = button(tr("Go to the &coordinator"), [this] { emit selectRequested(Selection::ofBroker(coordinator_)); });
  }
  void refresh(const api::Snapshot& s) override {
    const api::GroupView* g = first_where(s.groups, [this](const api::GroupView& each) { return text::qs(each.id) == id_; });
    if (!present(g != nullptr, tr("The group does not exist."))) return;
    coordinator_ = g->coordinator;
    form_->set(tr("state"), g->starting ? tr("Finding its coordinator") : g->state.empty() ? tr("No coordinator") : text::qs(g->state), g->standing == api::GroupState::stable ? Tone::good : Tone::notice);
    form_->setOrHide(tr("stuck"), coreSaid(g->stuck), Tone::trouble);
    form_->setOrHide(tr("type"), g->share ? tr("share group: members consume from the same partitions") : text::qs(g->type));
    form_->set(tr("assignor"), text::qs(g->assignor));
    form_->set(tr("generation"), text::number(g->generation));
    form_->set(tr("coordinator"), g->starting ? tr("none yet") : g->coordinator == kNoBroker ? tr("none available") : tr("broker %1").arg(g->coordinator.v),
               g->coordinator == kNoBroker && !g->starting ? Tone::trouble : Tone::text);
    form_->setOrHide(tr("offsets partition"), g->offsets_partition < 0 ? QString() : QStringLiteral("__consumer_offsets-%1").arg(g->offsets_partition));
    const canvas::Lag lag = canvas::groupLag(s, *g);
    form_->set(tr("lag"), g->coordinator == kNoBroker ? tr("unknown") : lagText(text::number(lag.records), lag.records, lag.known));
    // An attached cluster's lag is measured from the group offsets already.
    const bool differs = g->coordinator != kNoBroker && !g->share && api::has(s, api::Capability::internals);
    form_->setOrHide(tr("lag from group offsets"), differs ? lagText(text::number(g->lag), g->lag, g->lag_known && !g->offsets_missing) : QString(), Tone::text_dim);
    form_->setOrHide(tr("acquired"), g->share ? tr("%1 record(s)", nullptr, text::plural(g->held)).arg(text::number(g->held)) : QString(), Tone::text);
    const api::ProcessingView counts = g->processing.value_or(api::ProcessingView{});
    const auto processed = [&](const QString& key, std::int64_t n, Tone tone) {
      form_->setOrHide(key, g->processing ? text::number(n) : g->traffic ? tr("unknown") : QString(), n > 0 ? tone : Tone::text_dim);
    };
    processed(tr("processed once"), counts.processed_once, Tone::text);
    processed(tr("processed twice"), counts.processed_twice, Tone::notice);
    processed(tr("skipped"), counts.skipped, Tone::loss);
    showTraffic(g->traffic);
    QStringList names;
    for (const auto& [name, owned] : g->members) names << text::qs(name);
    if (names != shown_) members_->clear();
    shown_ = names;
    for (const api::StreamsMemberView& m : g->streams)
      members_->set(text::qs(m.client), tasksOf(m), m.awaited.empty() && !(m.active.empty() && m.standby.empty()) ? Tone::text : Tone::notice);
    for (const auto& [name, owned] : g->streams.empty() ? g->members : decltype(g->members)()) {
      const QStringList parts = text::qsList(owned);
      members_->set(text::qs(name), parts.isEmpty() ? tr("none: idle") : parts.join(QStringLiteral(", ")),
                    parts.isEmpty() ? Tone::notice : Tone::text);
    }
    go_->setReason(g->coordinator == kNoBroker ? tr("No coordinator is available.") : QString());
  }

 private:
  void showTraffic(const std::optional<api::GroupTrafficView>& seen) {
    const api::GroupTrafficView traffic = seen.value_or(api::GroupTrafficView{});
    const auto row = [&](const QString& key, std::int64_t n, Tone tone, bool known) {
      form_->setOrHide(key, !seen ? QString() : known ? text::number(n) : tr("unknown"), known && n > 0 ? tone : Tone::text_dim);
    };
    row(tr("fetched"), traffic.fetched, Tone::text, traffic.fetches_known);
    row(tr("fetched again"), traffic.fetched_again, Tone::notice, traffic.fetches_known);
    row(tr("skipped without a fetch"), traffic.skipped_unfetched, Tone::loss, traffic.fetches_known);
    row(tr("commits"), traffic.commits, Tone::text, true);
    row(tr("rejected commits"), traffic.rejected_commits, Tone::trouble, true);
    row(tr("rebalances without progress"), traffic.rebalances_without_progress, Tone::trouble, traffic.fetches_known);
    form_->setOrHide(tr("last departure"), coreSaid(traffic.last_departure), Tone::text);
  }
  /// "tasks 0_0, 1_0; copies of 1_1; waits for 0_1", of a member of a streams group.
  static QString tasksOf(const api::StreamsMemberView& m) {
    const auto named = [](const std::vector<std::string>& tasks) { return text::qsList(tasks).join(QStringLiteral(", ")); };
    QStringList out;
    if (!m.active.empty()) out << tr("active %1").arg(named(m.active));
    if (!m.standby.empty()) out << tr("standby %1").arg(named(m.standby));
    if (!m.warmup.empty()) out << tr("warm-up %1").arg(named(m.warmup));
    if (!m.awaited.empty()) out << tr("waiting for %1").arg(named(m.awaited));
    return out.isEmpty() ? tr("none: idle") : out.join(QStringLiteral("; "));
  }

  QString id_;
  BrokerId coordinator_{-1};
  QStringList shown_;
  KeyValueForm *form_, *members_;
  ReasonButton* go_;
};

}  // namespace

InspectorPage* makeProducerPage(ProducerIndex client, HostBridge& bridge, QWidget* parent) { return new ProducerPage(client, bridge, parent); }
InspectorPage* makeConsumerPage(ConsumerIndex client, HostBridge& bridge, QWidget* parent) { return new ConsumerPage(client, bridge, parent); }
InspectorPage* makeGroupPage(const QString& group, HostBridge& bridge, QWidget* parent) { return new GroupPage(group, bridge, parent); }

}  // namespace hw::ui
