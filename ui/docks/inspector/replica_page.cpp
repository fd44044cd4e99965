#include "core/api/source.h"
#include "core/base/search.h"
#include "core/console/lines/host_words.h"
#include "ui/docks/inspector/page.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/shared/words.h"

namespace hw::ui {

namespace {

class ReplicaPage : public InspectorPage {
  Q_DECLARE_TR_FUNCTIONS(ReplicaPage)
 public:
  ReplicaPage(TopicPartition partition, BrokerId broker, HostBridge& b, QWidget* parent)
      : InspectorPage(b, parent), partition_(partition), broker_(broker) {
    form_ = form();
    why_ = why(tr("&Why does it not lead?"), [this] { return cmd::Why{.about = cmd::Why::About::leader, .partition = name(), .broker = broker_}; });
    section(tr("Fetcher faults"));
    freeze_ = action(tr("&Freeze"), [this] { return Command{cmd::ReplicaFreeze{name(), broker_, true}}; });
    thaw_ = action(tr("&Thaw"), [this] { return Command{cmd::ReplicaFreeze{name(), broker_, false}}; });
    slow_ = slider(tr("delay before each fetch"), secs(60), [this](Duration d) { return cmd::ReplicaSlow{name(), broker_, d}; });
    section(tr("Leader epochs"));
    epochs_ = form();
    button(tr("Open &log"), [this] { emit consoleRequested(QStringLiteral("log ") + text::qs(full_)); });
    button(tr("Go to the &partition"), [this] { emit selectRequested(Selection::ofPartition(partition_)); });
    button(tr("Go to the &broker"), [this] { emit selectRequested(Selection::ofBroker(broker_)); });
  }

  void refresh(const api::Snapshot& s) override {
    const auto p = findPartition(s, partition_);
    const auto t = findTopic(s, partition_.topic);
    const auto* r = p ? findReplica(*p, broker_) : nullptr;
    if (!present(r && t, tr("Broker %1 no longer has a replica of this partition.").arg(broker_.v))) return;
    topic_ = t->name;
    full_ = p->name;
    setTitle(tr("%1 on broker %2").arg(text::qs(p->name)).arg(broker_.v));
    form_->set(tr("status"), canvas::replicaStatusWord(r->status()), canvas::replicaStatusTone(*r));
    why_->setVisible(r->status() != api::ReplicaStatus::leader && api::has(s, api::Capability::internals));
    form_->setOrHide(tr("log directory"), r->dir_offline ? tr("offline") : QString(), Tone::loss);
    form_->setOrHide(tr("throttled"), r->throttled ? tr("yes") : QString(), Tone::notice);
    form_->set(tr("in Isr"), r->in_isr ? tr("yes") : tr("no"), r->in_isr ? Tone::text : Tone::out_of_sync);
    form_->setOrHide(tr("in Elr"), r->in_elr ? tr("yes") : QString());
    form_->setOrHide(tr("reassignment"), r->adding ? tr("being added") : r->removing ? tr("being removed") : QString(), Tone::adding);
    form_->set(tr("log start offset"), text::number(r->log_start.v));
    form_->set(tr("log end offset"), text::number(r->leo.v));
    form_->set(tr("log size"), tr("%1 bytes").arg(text::number(r->size_bytes)));
    form_->set(tr("high watermark"), text::number(r->hw.v), Tone::high_watermark);
    form_->set(tr("replica lag"), text::number(r->behind), r->behind > 0 ? Tone::notice : Tone::text_dim);
    form_->setOrHide(tr("diverges at"), r->divergent_from.v >= 0 ? text::number(r->divergent_from.v) : QString(), Tone::divergent);
    freeze_->setReason(r->leader       ? tr("A leader does not fetch.")
                       : r->frozen     ? tr("The replica is already frozen.")
                                       : QString());
    thaw_->setReason(r->frozen ? QString() : tr("The replica is not frozen."));
    slow_->setSpan(r->slow);
    if (epochs_shown_ != r->epochs.size() || (!r->epochs.empty() && newest_ != r->epochs.back().epoch)) epochs_->clear();
    epochs_shown_ = r->epochs.size();
    if (!r->epochs.empty()) newest_ = r->epochs.back().epoch;
    for (std::size_t i = r->epochs.size(); i-- > 0;) {
      const auto& e = r->epochs[i];
      const Offset end = i + 1 < r->epochs.size() ? r->epochs[i + 1].start : r->leo;
      epochs_->set(tr("epoch %1").arg(e.epoch.v),
                   end > e.start ? QStringLiteral("%1–%2").arg(e.start.v).arg(end.v - 1) : tr("from %1, empty").arg(e.start.v));
    }
  }

 private:
  cmd::PartitionName name() const { return {topic_, partition_.partition.v}; }
  TopicPartition partition_;
  BrokerId broker_;
  std::string topic_, full_;
  std::size_t epochs_shown_ = 0;
  LeaderEpoch newest_{-1};
  KeyValueForm *form_, *epochs_;
  ReasonButton *freeze_, *thaw_;
  ReasonButton* why_;
  SpanSlider* slow_;
};

class RecordPage : public InspectorPage {
  Q_DECLARE_TR_FUNCTIONS(RecordPage)
 public:
  RecordPage(TopicPartition partition, BrokerId broker, Offset offset, HostBridge& b, QWidget* parent)
      : InspectorPage(b, parent), partition_(partition), broker_(broker), offset_(offset) {
    form_ = form();
    section(tr("On each replica"));
    where_ = form();
    why_ = why(tr("&Why was it lost?"),
               [this] { return cmd::Why{.about = cmd::Why::About::lost, .partition = {topic_, partition_.partition.v}, .offset = offset_}; });
    button(tr("As text, JSON and &bytes"), [this] { emit consoleRequested(text::qs(scenario::command_text(bridge().host(), cmd::Record{{topic_, partition_.partition.v}, offset_.v}))); });
    button(tr("Go to the &replica"), [this] { emit selectRequested(Selection::ofReplica(partition_, broker_)); });
  }

  void refresh(const api::Snapshot& s) override {
    const auto p = findPartition(s, partition_);
    const auto* r = p ? findReplica(*p, broker_) : nullptr;
    if (!present(r != nullptr, tr("The replica no longer exists."))) return;
    setTitle(tr("%1, offset %2").arg(text::qs(p->name)).arg(offset_.v));
    if (const auto topic = findTopic(s, partition_.topic)) topic_ = topic->name;
    why_->setVisible(isLost(s));
    if (const auto* cell = find(*r)) {
      const auto* producer = findProducer(s, cell->producer);
      form_->set(tr("offset"), text::number(cell->offset.v));
      form_->set(tr("leader epoch"), text::number(cell->epoch.v));
      form_->set(tr("key"), cell->key.empty() ? tr("none") : text::qs(cell->key), cell->key.empty() ? Tone::text_dim : Tone::text);
      form_->set(tr("value"), text::qs(cell->value));
      form_->setOrHide(tr("producer"), producer ? text::qs(producer->name) : QString());
      form_->set(tr("acknowledged"), cell->acked ? tr("yes") : tr("no"), cell->acked ? Tone::good : Tone::text_dim);
      form_->setOrHide(tr("state"), {});
      epoch_ = cell->epoch;
      seen_ = true;
    } else if (r->leo <= offset_) {
      form_->set(tr("state"), tr("not in this log"), Tone::divergent);
    } else {
      form_->setOrHide(tr("state"), seen_ ? QString() : tr("zoom in to view"), Tone::text_dim);
    }
    for (const auto& other : p->replicas) {
      QString what;
      Tone tone = Tone::text;
      if (other.leo <= offset_) {
        what = tr("missing");
        tone = Tone::out_of_sync;
      } else if (const auto* cell = find(other); cell && seen_ && cell->epoch != epoch_) {
        what = tr("different record, epoch %1").arg(cell->epoch.v);
        tone = Tone::divergent;
      } else if (other.divergent_from.v >= 0 && other.divergent_from <= offset_) {
        what = tr("divergent");
        tone = Tone::divergent;
      } else {
        what = offset_ < other.hw ? tr("below the high watermark") : tr("above the high watermark");
        tone = offset_ < other.hw ? Tone::in_sync : Tone::notice;
      }
      if (canvas::replicaState(other) == canvas::ReplicaState::offline) {
        what = tr("offline, %1").arg(what);
        tone = Tone::offline;
      }
      where_->set(tr("broker %1").arg(other.broker.v), what, tone);
    }
    where_->hideStaleRows();
  }

 private:
  bool isLost(const api::Snapshot& s) const {
    for (const auto& producer : s.producers)
      for (const auto& run : producer.lost)
        if (run.partition == partition_ && run.first <= offset_ && offset_ < run.first + run.count) return true;
    return false;
  }
  const api::RecordCell* find(const api::ReplicaView& r) const {
    return first_where(r.tail, [this](const api::RecordCell& cell) { return cell.offset == offset_; });
  }
  TopicPartition partition_;
  BrokerId broker_;
  Offset offset_;
  LeaderEpoch epoch_{-1};
  bool seen_ = false;
  KeyValueForm *form_, *where_;
  ReasonButton* why_;
  std::string topic_;
};

}  // namespace

InspectorPage* makeReplicaPage(TopicPartition partition, BrokerId broker, HostBridge& bridge, QWidget* parent) {
  return new ReplicaPage(partition, broker, bridge, parent);
}
InspectorPage* makeRecordPage(TopicPartition partition, BrokerId broker, Offset offset, HostBridge& bridge, QWidget* parent) {
  return new RecordPage(partition, broker, offset, bridge, parent);
}

}  // namespace hw::ui
