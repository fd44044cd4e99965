#include <QCheckBox>
#include <QHBoxLayout>
#include <QLabel>
#include <QSpinBox>
#include <algorithm>
#include <initializer_list>
#include <map>
#include <utility>

#include "core/api/snapshot_lookup.h"
#include "core/base/search.h"
#include "core/explain/log_landmarks.h"
#include "core/api/settings.h"
#include "ui/docks/inspector/page.h"
#include "ui/models/event_model.h"
#include "ui/shared/broker_words.h"
#include "ui/shared/other_failures.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/shared/words.h"
#include "ui/widgets/builders.h"

namespace hw::ui {

namespace {

Command produceTen(const std::string& topic, std::optional<std::int32_t> partition) {
  return cmd::Produce{.topic = topic, .partition = partition, .count = 10, .settings = {{"acks", "all"}}};
}

/// A labelled number with a button that applies it; shows the cluster's value until a person changes it.
class NumberSetting : public QWidget {
 public:
  NumberSetting(const QString& name, int max, const QString& apply, std::function<void(int)> set, QWidget* parent)
      : QWidget(parent) {
    auto* outer = flushColumn(this, scaled(2));
    outer->addWidget(roleLabel(name, "dim", this));
    auto* row = new QHBoxLayout;
    spin_ = makeSpinBox(0, max, 0, this);
    spin_->setAccessibleName(name);
    button_ = new QPushButton(apply, this);
    button_->setFocusPolicy(Qt::TabFocus);
    button_->setAccessibleName(apply + QLatin1Char(' ') + name);
    button_->setEnabled(false);
    row->addWidget(spin_, 1);
    row->addWidget(button_);
    outer->addLayout(row);
    QObject::connect(spin_, &QSpinBox::valueChanged, this, [this] { button_->setEnabled(spin_->value() != shown_); });
    const auto go = [this, set = std::move(set)] {
      if (spin_->value() != shown_) set(spin_->value());
      shown_ = spin_->value();
      button_->setEnabled(false);
    };
    QObject::connect(button_, &QPushButton::clicked, this, go);
  }
  void display(int value) {
    if (value == shown_) return;
    shown_ = value;
    spin_->setValue(value);
    button_->setEnabled(false);
  }

 private:
  QSpinBox* spin_;
  QPushButton* button_;
  int shown_ = -1;
};

/// The settings of a topic that matter for replicas; shared by the topic's and the partition's page.
class TopicSettings : public QWidget {
  Q_DECLARE_TR_FUNCTIONS(TopicSettings)
 public:
  TopicSettings(TopicIndex topic, InspectorPage* page) : QWidget(page), topic_(topic) {
    auto* box = flushColumn(this, scaled(6));
    min_isr_ = new NumberSetting(QString::fromLatin1(setting::kMinIsr), 100, tr("Set"),
                                 [this, page](int n) {
                                   emit page->commandRequested(cmd::SetTopic{name_, setting::kMinIsr, std::to_string(n)});
                                 }, this);
    partitions_ = new NumberSetting(tr("partitions"), 100000, tr("Add"),
                                    [this, page](int n) { emit page->commandRequested(cmd::TopicAlter{name_, n}); }, this);
    unclean_ = new QCheckBox(QString::fromLatin1(setting::kUncleanElection), this);
    unclean_->setAccessibleName(QString::fromLatin1(setting::kUncleanElection));
    unclean_->setToolTip(tr("When enabled, any live replica can become leader if no in-sync replica is alive. Acknowledged records may be lost."));
    box->addWidget(min_isr_);
    box->addWidget(unclean_);
    box->addWidget(partitions_);
    QObject::connect(unclean_, &QCheckBox::clicked, page, [this, page](bool on) {
      emit page->commandRequested(cmd::SetTopic{name_, setting::kUncleanElection, on ? "true" : "false"});
    });
  }
  void refresh(const api::Snapshot& s) {
    const auto t = findTopic(s, topic_);
    if (!t) return;
    name_ = t->name;
    if (!t->partitions.empty()) min_isr_->display(t->partitions.front()->min_isr);
    partitions_->display(static_cast<int>(t->partitions.size()));
    unclean_->setChecked(t->unclean_enabled);
  }

 private:
  TopicIndex topic_;
  std::string name_;
  NumberSetting *min_isr_, *partitions_;
  QCheckBox* unclean_;
};

class TopicPage : public InspectorPage {
  Q_DECLARE_TR_FUNCTIONS(TopicPage)
 public:
  TopicPage(TopicIndex topic, HostBridge& b, QWidget* parent) : InspectorPage(b, parent), topic_(topic) {
    form_ = form();
    section(tr("Settings"));
    settings_ = add(new TopicSettings(topic, this));
    section(tr("Actions"));
    action(tr("&Elect preferred leaders"), [this] { return Command{cmd::Elect{cmd::ElectionKind::preferred, name_, {}}}; });
    action(tr("&Produce 10 (acks=all)"), [this] { return produceTen(name_, std::nullopt); });
    button(tr("Show all settings"), [this] { emit consoleRequested(QStringLiteral("configs topic ") + text::qs(name_)); });
    action(tr("&Delete topic"), [this] { return Command{cmd::TopicDelete{name_}}; }, true);
  }
  void refresh(const api::Snapshot& s) override {
    const auto t = findTopic(s, topic_);
    if (!present(t != nullptr, tr("The topic was deleted."))) return;
    name_ = t->name;
    setTitle(text::qs(t->name));
    form_->set(tr("partitions"), text::number(static_cast<std::int64_t>(t->partitions.size())));
    form_->set(tr("replication factor"), text::number(t->replication_factor));
    form_->set(tr("topic id"), text::qs(t->topic_id));
    for (const auto& [key, value] : t->settings) form_->set(text::qs(key), text::qs(value));
    form_->hideStaleRows();
    settings_->refresh(s);
  }

 private:
  TopicIndex topic_;
  std::string name_;
  KeyValueForm* form_;
  TopicSettings* settings_;
};

class PartitionPage : public InspectorPage {
  Q_DECLARE_TR_FUNCTIONS(PartitionPage)
 public:
  PartitionPage(TopicPartition id, HostBridge& b, QWidget* parent) : InspectorPage(b, parent), id_(id) {
    form_ = form();
    const auto elect = [this](cmd::ElectionKind kind) {
      return [this, kind] { return Command{cmd::Elect{kind, name().topic, name().partition}}; };
    };
    preferred_ = action(tr("&Elect preferred leader"), elect(cmd::ElectionKind::preferred));
    unclean_ = action(tr("&Unclean election"), elect(cmd::ElectionKind::unclean), true);
    button(tr("&Reassign…"), [this] { emit reassignRequested(id_); });
    kill_ = action(tr("&Kill the leader now"), [this] { return Command{cmd::KillLeader{name()}}; }, true);
    drop_ = action(tr("&Drop below min ISR"), [this] { return Command{cmd::DropBelowMinIsr{name()}}; }, true);
    action(tr("&Produce 10 (acks=all)"), [this] { return produceTen(topic_, id_.partition.v); });
    button(tr("Open &log"), [this] { emit consoleRequested(QStringLiteral("log ") + text::qs(full_)); });
    history_section_ = section(tr("History"));
    history_ = add(wrappingLabel({}, this));
    history_->setTextFormat(Qt::PlainText);
    letCopy(history_);
    why_ = why(tr("E&xplain this state"), [this] { return cmd::Why{.event = newest_}; });
    topic_section_ = section({});
    settings_ = add(new TopicSettings(id.topic, this));
  }

  void refresh(const api::Snapshot& s) override {
    const auto p = findPartition(s, id_);
    const auto t = findTopic(s, id_.topic);
    if (!present(p && t, tr("The partition no longer exists."))) return;
    topic_ = t->name;
    full_ = p->name;
    setTitle(text::qs(p->name));
    const std::vector<BrokerId> replicas = replicaBrokers(*p);
    // A dead broker stays the leader, and in the ISR, until its session times out.
    std::vector<BrokerId> down;
    for (const api::ReplicaView& r : p->replicas)
      if (canvas::replicaState(r) == canvas::ReplicaState::offline) down.push_back(r.broker);
    form_->set(tr("state"), text::trouble(*p), text::troubleTone(*p));
    form_->set(tr("leader"), text::broker(p->leader), p->leader == kNoBroker || is_among(down, p->leader) ? Tone::loss : Tone::leader);
    form_->set(tr("preferred"), text::broker(p->preferred), p->leader == p->preferred ? Tone::text : Tone::notice);
    form_->set(tr("leader epoch"), text::knownNumber(p->leader_epoch.v));
    form_->set(tr("partition epoch"), text::knownNumber(p->partition_epoch.v));
    form_->set(tr("Replicas"), brokersPhrase(replicas));
    form_->set(tr("Isr"), !p->isr_known ? tr("unknown") : p->isr.empty() ? tr("empty") : brokersPhrase(p->isr), p->under_replicated || !down.empty() ? Tone::notice : Tone::in_sync);
    form_->setOrHide(tr("offline replicas"), brokersPhrase(down), Tone::loss);
    form_->setOrHide(tr("Elr"), brokersPhrase(p->elr));
    form_->setOrHide(tr("LastKnownElr"), brokersPhrase(p->last_known_elr));
    form_->setOrHide(tr("adding"), brokersPhrase(p->adding), Tone::adding);
    form_->setOrHide(tr("removing"), brokersPhrase(p->removing), Tone::adding);
    form_->setOrHide(tr("racks"), doubledRack(s, replicas), Tone::notice);
    form_->set(tr("min ISR"), text::knownNumber(p->min_isr), p->under_min_isr ? Tone::trouble : Tone::text);
    if (const auto* lead = findReplica(*p, p->leader)) {
      form_->set(tr("log end offset"), text::knownNumber(lead->leo.v));
      const std::int64_t high_watermark = api::landmarks_of(*p).high_watermark;
      form_->set(tr("high watermark"), text::knownNumber(high_watermark), high_watermark < lead->leo.v ? Tone::high_watermark : Tone::text);
      form_->setOrHide(tr("compacted records"), p->compacted == 0 ? QString() : text::number(p->compacted));
      form_->setOrHide(tr("last stable offset"), p->last_stable.v < 0 ? QString() : tr("%1: a transaction is open").arg(p->last_stable.v), Tone::notice);
    }
    QStringList otherwise;
    for (const api::ToldOtherwise& o : p->told_otherwise)
      otherwise << tr("broker %1 reports: led by %2, ISR: %3").arg(o.by.v).arg(text::broker(o.leader), o.isr.empty() ? tr("empty") : brokersPhrase(o.isr));
    form_->setOrHide(tr("other views"), otherwise.join(QLatin1Char('\n')), Tone::notice);
    form_->setOrHide(tr("recovery"), p->recovering ? tr("unclean election") : QString(), Tone::loss);
    const history::Heir* heir = api::heir_in(s.what_if.get(), *p);
    const std::int64_t lost = heir == nullptr ? 0 : heir->lost;
    form_->setOrHide(tr("lost if the leader fails now"),
                     lost > 0 ? tr("%1 record(s)", nullptr, text::plural(lost)).arg(text::number(lost)) : QString(), Tone::loss);
    form_->setOrHide(tr("if the leader fails now"), recordsAtRiskText(s, *p), Tone::loss);
    preferred_->setWhy(p->can_elect_preferred);
    unclean_->setWhy(p->can_elect_unclean);
    kill_->setWhy(p->can_kill_leader);
    drop_->setWhy(p->can_drop_below_min_isr);
    topic_section_->setText(tr("Topic %1").arg(text::qs(t->name)));
    form_->hideStaleRows();
    settings_->refresh(s);
    // The events of a picture come behind it.
    const int kept = events() ? events()->rowCount() : 0;
    const std::int64_t known = kept > 0 ? std::min<std::int64_t>(s.events, events()->event(kept - 1).seq.v) : 0;
    if (std::exchange(events_seen_, known) != known) tellHistory(known);
  }

 private:
  static constexpr int kTold = 6;
  /// Its newest events up to that number, the oldest of them first.
  void tellHistory(std::int64_t upto) {
    QStringList lines;
    newest_ = EventSeq{0};
    for (int row = events() ? events()->rowCount() - 1 : -1; row >= 0 && lines.size() < kTold; --row) {
      const Event& e = events()->event(row);
      if (e.partition != id_ || e.seq.v > upto || e.kind == EventKind::produce_error) continue;
      if (newest_.v == 0) newest_ = e.seq;
      // Whose page it is need not be said in each line.
      QString what = text::title(e);
      if (const QString name = text::qs(full_); what.startsWith(name)) {
        what.remove(0, name.size());
        while (!what.isEmpty() && !what[0].isLetterOrNumber()) what.remove(0, 1);
      }
      lines.prepend(text::clock(e.time) + QStringLiteral("  ") + what);
    }
    for (QWidget* w : std::initializer_list<QWidget*>{history_section_, history_, why_}) w->setVisible(!lines.isEmpty());
    history_->setText(lines.join(QLatin1Char('\n')));
  }
  /// A rack whose loss takes more than one copy; empty: there is none.
  static QString doubledRack(const api::Snapshot& s, const std::vector<BrokerId>& replicas) {
    std::map<std::string, int> copies;
    for (const BrokerId id : replicas)
      if (const auto broker = findBroker(s, id); broker && !broker->rack.empty()) ++copies[broker->rack];
    for (const auto& [rack, count] : copies)
      if (count > 1) return tr("%n replica(s) in rack %1", nullptr, count).arg(text::qs(rack));
    return {};
  }
  cmd::PartitionName name() const { return {topic_, id_.partition.v}; }
  TopicPartition id_;
  std::string topic_, full_;
  KeyValueForm* form_;
  ReasonButton *preferred_, *unclean_, *kill_, *drop_;
  QLabel *topic_section_, *history_section_, *history_;
  ReasonButton* why_;
  EventSeq newest_{0};
  std::int64_t events_seen_ = -1;
  TopicSettings* settings_;
};

}  // namespace

InspectorPage* makeTopicPage(TopicIndex topic, HostBridge& bridge, QWidget* parent) { return new TopicPage(topic, bridge, parent); }
InspectorPage* makePartitionPage(TopicPartition partition, HostBridge& bridge, QWidget* parent) {
  return new PartitionPage(partition, bridge, parent);
}

}  // namespace hw::ui
