#include "ui/map/causes_panel.h"

#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>
#include <algorithm>

#include "core/base/search.h"
#include "core/explain/elections.h"
#include "ui/language/sentences.h"
#include "ui/shared/broker_words.h"
#include "ui/shared/other_failures.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/shared/words.h"
#include "ui/widgets/controls.h"

namespace hw::ui {

using Cause = explain::Recovery;

namespace {

/// What brings the broker back, whatever took it away; nothing where no click does.
std::optional<Command> bringBack(const api::Snapshot& s, BrokerId id) {
  const auto b = findBroker(s, id);
  if (!b) return std::nullopt;
  if (b->can_resume == api::WhyNot::possible) return Command{cmd::BrokerAction{cmd::BrokerVerb::resume, id, 0}};
  if (b->can_start == api::WhyNot::possible) return Command{cmd::BrokerAction{cmd::BrokerVerb::start, id, 0}};
  return std::nullopt;
}

/// Of a single partition that is offline: each of its brokers, and whether its return brings it back.
QStringList wordsOfOne(const api::Snapshot& s, const api::PartitionView& part, const Cause& cause) {
  QStringList words;
  std::vector<BrokerId> away;
  for (const api::ReplicaView& r : part.replicas)
    if (!r.online) away.push_back(r.broker);
    else words << CausesPanel::tr("Broker %1 is up, but out of sync.").arg(r.broker.v);
  for (const BrokerId id : cause.awaited) {
    const bool whole = explain::awaited_brokers(part, s).clean.contains(id);
    words << (whole ? CausesPanel::tr("Broker %1 recovers it without loss.") : CausesPanel::tr("Broker %1 recovers it, but records may be lost.")).arg(id.v);
  }
  for (const BrokerId id : away)
    if (!is_among(cause.awaited, id))
      words << CausesPanel::tr("Broker %1 cannot lead: it was not in the ISR.").arg(id.v);
  return words;
}

QStringList wordsOfHelp(const Cause& cause) {
  if (cause.awaited.empty()) return {CausesPanel::tr("Their brokers are up. A replica lags, or cannot reach its leader.")};
  const auto sentence = [](const std::vector<BrokerId>& ids, const QString& one, const QString& many) {
    return (ids.size() == 1 ? one : many).arg(canvas::spacedBrokerList(ids));
  };
  QStringList words{sentence(cause.awaited, CausesPanel::tr("Broker %1 is down."), CausesPanel::tr("Brokers %1 are down."))};
  if (!cause.enough.empty() && cause.enough != cause.awaited)
    words << sentence(cause.enough, CausesPanel::tr("Restart broker %1 to recover all."), CausesPanel::tr("Restart brokers %1 to recover all."));
  return words;
}

}  // namespace

CausesPanel::CausesPanel(QWidget* parent) : QWidget(parent), box_(new QVBoxLayout(this)) {
  box_->setContentsMargins(0, 0, scaled(8), 0);
  box_->setSpacing(scaled(8));
  box_->addStretch(1);
}

CausesPanel::Card CausesPanel::makeCard() {
  Card c;
  c.frame = new QWidget(this);
  c.frame->setProperty("role", "card");
  c.frame->setAttribute(Qt::WA_StyledBackground);
  auto* column = new QVBoxLayout(c.frame);
  column->setContentsMargins(scaled(8), scaled(6), scaled(8), scaled(8));
  column->setSpacing(scaled(4));
  c.title = new QPushButton(c.frame);
  setRole(c.title, "link");
  c.title->setAutoDefault(false);
  c.words = new QLabel(c.frame);
  c.words->setWordWrap(true);
  c.act = new QPushButton(c.frame);
  c.act->setAutoDefault(false);
  column->addWidget(c.title);
  column->addWidget(c.words);
  column->addWidget(c.act, 0, Qt::AlignLeft);
  return c;
}

CausesPanel::Card& CausesPanel::card(std::size_t index) {
  while (cards_.size() <= index) {
    cards_.push_back(makeCard());
    const std::size_t own = cards_.size() - 1;
    box_->insertWidget(static_cast<int>(own), cards_[own].frame);
    connect(cards_[own].title, &QPushButton::clicked, this, [this, own] { emit selectRequested(cards_[own].first); });
    connect(cards_[own].act, &QPushButton::clicked, this, [this, own] { emit commandsRequested(std::vector<Command>(cards_[own].does)); });
  }
  return cards_[index];
}

void CausesPanel::fill(Card& c, const api::Snapshot& s, const Cause& cause) {
  const auto part = findPartition(s, cause.first);
  const int n = cause.partitions;
  QString title;
  QStringList words;
  switch (cause.status) {
    case explain::PartitionStatus::offline:
      title = n == 1 && part ? tr("%1 is offline").arg(text::qs(part->name)) : tr("%n partition(s) offline", nullptr, n);
      words << tr("No in-sync replica is up.");
      break;
    case explain::PartitionStatus::under_min_isr:
      title = tr("%n partition(s) under min ISR", nullptr, n);
      break;
    default:
      title = tr("%n partition(s) under-replicated", nullptr, n);
  }
  if (cause.status == explain::PartitionStatus::offline && n == 1 && part && (cause.awaited.size() == 1 || cause.enough.size() == 1)) words = wordsOfOne(s, *part, cause);
  else words << wordsOfHelp(cause);
  if (cause.status == explain::PartitionStatus::offline && part)
    words << tr("The replicas of %1 are on %2.").arg(text::qs(part->name), brokersPhrase(replicaBrokers(*part)));
  // A button does not wrap its text.
  if (const auto space = title.lastIndexOf(QLatin1Char(' '), title.size() * 2 / 3); space > 0 && fontMetrics().horizontalAdvance(title) > scaled(190))
    title[space] = QLatin1Char('\n');
  c.title->setText(title);
  c.words->setText(joinedSentences(words));
  c.first = Selection::ofPartition(cause.first);
  c.does.clear();
  const std::vector<BrokerId>& ids = cause.enough.empty() ? cause.awaited : cause.enough;
  for (const BrokerId id : ids)
    if (const auto command = bringBack(s, id)) c.does.push_back(*command);
  c.act->setText(ids.size() == 1   ? tr("Bring back broker %1").arg(ids.front().v)
                 : ids.size() == 2 ? tr("Bring back brokers %1").arg(canvas::spacedBrokerList(ids))
                                   : tr("Bring back %n broker(s)", nullptr, static_cast<int>(ids.size())));
  c.act->setVisible(!c.does.empty());
}

/// The worst broker and the worst rack to lose, of those that are known. False: none is.
bool CausesPanel::fillNext(Card& c, const api::Snapshot& s) {
  if (!s.what_if) return false;
  const api::IfDiedRow *broker = nullptr, *rack = nullptr;
  int waiting = 0;
  for (const api::IfDiedRow& row : s.what_if->rows) {
    if (!row.alive) continue;
    const bool is_due = !row.known || explain::is_outdated(row, s);
    waiting += is_due;
    if (!row.known || (is_due && explain::rank_of(row.as_set) == explain::FailureRank{})) continue;
    const api::IfDiedRow*& worst = row.broker.v >= 0 ? broker : rack;
    if (!worst || explain::rank_of(worst->as_set) < explain::rank_of(row.as_set)) worst = &row;
  }
  if (!broker && none_of(s.what_if->rows, [](const api::IfDiedRow& row) { return row.known && row.alive && row.broker.v >= 0; }))
    return false;
  const auto cost = [](const api::IfDiedRow& r) {
    QStringList out;
    if (r.as_set.partitions_offline > 0) out << tr("%n more partition(s) offline", nullptr, r.as_set.partitions_offline);
    if (r.as_set.partitions_under_min_isr > 0) out << tr("%n more partition(s) under min ISR", nullptr, r.as_set.partitions_under_min_isr);
    if (r.as_set.acked_records_lost > 0)
      out << tr("%1 record(s) lost", nullptr, canvas::pluralOf(r.as_set.acked_records_lost)).arg(canvas::countText(r.as_set.acked_records_lost));
    out += otherFailures(r.as_set);
    return out.isEmpty() ? tr("no more partitions offline or under min ISR") : out.join(QStringLiteral(", "));
  };
  QStringList words;
  if (broker) words << tr("If broker %1 fails: %2.").arg(broker->broker.v).arg(cost(*broker));
  if (waiting == 0 && explain::rank_of(broker->as_set) == explain::FailureRank{}) words = QStringList{tr("No single broker takes more partitions offline or under min ISR.")};
  if (rack) words << tr("If rack %1 fails: %2.").arg(text::qs(rack->rack), cost(*rack));
  if (waiting > 0) words << tr("%n failure(s) not simulated yet.", nullptr, waiting);
  c.title->setText(tr("Worst next failure"));
  c.words->setText(joinedSentences(words));
  c.first = broker ? Selection::ofBroker(broker->broker) : Selection{};
  c.does.clear();
  c.act->hide();
  return true;
}

void CausesPanel::apply(const api::Snapshot& s, bool internal) {
  std::size_t used = 0;
  for (const Cause& cause : explain::recoveries_of(s, internal)) fill(card(used++), s, cause);
  if (fillNext(card(used), s)) ++used;
  for (std::size_t i = 0; i < cards_.size(); ++i) cards_[i].frame->setVisible(i < used);
}

}  // namespace hw::ui
