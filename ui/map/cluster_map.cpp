#include "ui/map/cluster_map.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QScrollArea>
#include <QVBoxLayout>
#include <algorithm>
#include <utility>

#include "core/api/snapshot_lookup.h"
#include "core/api/source.h"
#include "core/base/search.h"
#include "ui/canvas/paint/icons.h"
#include "ui/canvas/paint/paint.h"
#include "ui/language/language.h"
#include "ui/language/sentences.h"
#include "ui/map/causes_panel.h"
#include "ui/map/client_list.h"
#include "ui/map/map_legend.h"
#include "ui/shared/selected.h"
#include "ui/shared/signs.h"
#include "ui/shared/style.h"
#include "ui/widgets/builders.h"
#include "ui/widgets/controls.h"

namespace hw::ui {

using canvas::Icon;

namespace {

constexpr int kAnewMs = 200;

/// Of each count, in their order: its sign, and what a click does.
struct Kind {
  Icon sign = Icon::circle;
  Tone tone = Tone::text;
  MapPicture::Only only = MapPicture::Only::all;         // these partitions stand out
  map::BrokerTrouble broker = map::BrokerTrouble::none;  // the first such broker is picked
};
using Only = MapPicture::Only;
using map::BrokerTrouble;
constexpr std::array<Kind, ClusterMap::kCounts> kKinds{{{Icon::warning, Tone::loss, Only::offline},
                                                        {Icon::bang, Tone::loss, Only::refusing},
                                                        {Icon::hourglass, Tone::notice, Only::under_replicated},
                                                        {Icon::diamond, Tone::notice, Only::at_floor},
                                                        {Icon::broken, Tone::loss, Only::unclean},
                                                        {Icon::crown, Tone::text_dim, Only::not_preferred},
                                                        {Icon::cross, Tone::trouble, Only::all, BrokerTrouble::killed},
                                                        {Icon::power, Tone::trouble, Only::all, BrokerTrouble::stopped},
                                                        {Icon::pause, Tone::trouble, Only::all, BrokerTrouble::paused},
                                                        {Icon::scissors, Tone::trouble, Only::all, BrokerTrouble::fenced},
                                                        {Icon::arrow_left, Tone::trouble, Only::all, BrokerTrouble::leaving},
                                                        {Icon::hourglass, Tone::trouble}}};

/// Where the map has a mark for it, that one.
void paintSign(QPainter& p, const QRectF& rect, const Kind& kind, const QColor& colour) {
  const auto trouble = kind.only == Only::refusing ? explain::PartitionStatus::under_min_isr : kind.only == Only::under_replicated ? explain::PartitionStatus::under_replicated : explain::PartitionStatus::none;
  if (trouble == explain::PartitionStatus::none) canvas::drawIcon(p, kind.sign, rect.adjusted(0.5, 0.5, -0.5, -0.5), colour);
  else map::paintSquare(p, rect.adjusted(1, 1, -1, -1), trouble,
                        kind.only == Only::under_replicated ? canvas::toneColor(Tone::slow) : colour,
                        canvas::toneColor(Tone::window));
}

}  // namespace

ClusterMap::ClusterMap(QWidget* parent) : QWidget(parent), picture_(new MapPicture(this)), causes_(new CausesPanel) {
  setAttribute(Qt::WA_StyledBackground);
  setProperty("role", "ground");
  auto* column = new QVBoxLayout(this);
  column->setContentsMargins(scaled(12), scaled(8), scaled(12), scaled(4));
  column->setSpacing(scaled(6));
  auto* strip = new QHBoxLayout;
  strip->setSpacing(scaled(6));
  rows_ = new QBoxLayout(QBoxLayout::LeftToRight);
  rows_->setSpacing(scaled(6));
  for (int i = 0; i < 2; ++i) {
    auto* row = new QHBoxLayout;
    row->setSpacing(scaled(6));
    rows_->addLayout(row);
    rows_->setAlignment(row, Qt::AlignLeft);
  }
  strip->addLayout(rows_);
  partitions_ = roleLabel({}, "dim", this);
  rows_->itemAt(0)->layout()->addWidget(partitions_);
  for (QPushButton*& button : counts_) {
    const Kind& kind = kKinds[static_cast<std::size_t>(&button - counts_.data())];
    button = new QPushButton(this);
    button->setIcon(drawnIcon([&kind](QPainter& p, const QRectF& rect, const QColor& colour) {
      // The right part stays empty, so that the sign does not touch the number.
      paintSign(p, rect.adjusted(0, rect.height() / 8, -rect.width() / 4, -rect.height() / 8), kind, colour);
    }, kind.tone));
    button->setCheckable(true);
    button->setAutoDefault(false);
    setRole(button, "count");
    button->hide();
    rows_->itemAt(&button < &counts_[killed] ? 0 : 1)->layout()->addWidget(button);
  }
  well_ = roleLabel({}, "dim", this);
  strip->addWidget(well_);
  strip->addStretch(1);
  matrix_ = new QPushButton(this);
  matrix_->setAutoDefault(false);
  strip->addWidget(matrix_);
  column->addLayout(strip);
  auto* row = new QHBoxLayout;
  row->setSpacing(scaled(10));
  QScrollArea* scroll = makeScrollArea(this);
  scroll->setWidget(causes_);
  scroll->setFixedWidth(scaled(226));
  // What lies under all shows between the cards.
  scroll->viewport()->setAutoFillBackground(false);
  causes_->setAutoFillBackground(false);
  scroll->setProperty("role", "ground");
  auto* side = new QVBoxLayout;
  side->setSpacing(scaled(6));
  partition_card_ = wrappingLabel({}, "card", this);
  partition_card_->setObjectName(QStringLiteral("SelectedPartition"));
  partition_card_->setMargin(scaled(8));
  partition_card_->setFixedWidth(scaled(218));
  partition_card_->hide();
  side->addWidget(partition_card_);
  side->addWidget(scroll, 1);
  side->addWidget(makeClientCard());
  row->addLayout(side);
  row->addWidget(picture_, 1);
  auto* below = new QVBoxLayout;
  below->setSpacing(scaled(2));
  below->addLayout(row, 1);
  legend_ = new MapLegend(this);
  below->addWidget(legend_);
  column->addLayout(below, 1);
  connectFocus();
  connect(picture_, &MapPicture::placesChanged, this, [this] { legend_->setExplainsNumbers(picture_->hasBareNumbers()); });
  later_.setSingleShot(true);
  later_.setInterval(kAnewMs);
  connect(&later_, &QTimer::timeout, this, &ClusterMap::refreshNow);
  for (int i = 0; i < kCounts; ++i) connect(counts_[static_cast<std::size_t>(i)], &QPushButton::clicked, this, [this, i] { only(static_cast<Count>(i)); });
  connect(matrix_, &QPushButton::clicked, this, &ClusterMap::matrixWanted);
  connect(picture_, &MapPicture::selectionChanged, this, &ClusterMap::selectionChanged);
  connect(picture_, &MapPicture::activated, this, &ClusterMap::activated);
  connect(picture_, &MapPicture::menuWanted, this, &ClusterMap::menuWanted);
  connect(picture_, &MapPicture::moveWanted, this, &ClusterMap::moveWanted);
  connect(causes_, &CausesPanel::commandsRequested, this, &ClusterMap::commandsRequested);
  connect(causes_, &CausesPanel::selectRequested, this, &ClusterMap::selectionChanged);
  inEveryLanguage(this, [this] {
    picture_->setAccessibleName(tr("Broker map"));
    causes_->setAccessibleName(tr("Causes of unhealthy partitions"));
    clients_->setAccessibleName(tr("Clients"));
    well_->setText(tr("Healthy"));
    matrix_->setText(tr("Matrix"));
    matrix_->setToolTip(tr("Partitions as rows, brokers as columns (M)"));
    matrix_->setAccessibleName(tr("Show the matrix of partitions and brokers"));
    showCounts({});
    if (snapshot_) refreshNow();
  });
}

void ClusterMap::setShowInternal(bool on) {
  internal_ = on;
  refreshNow();
}

void ClusterMap::apply(std::shared_ptr<const api::Snapshot> snapshot) {
  const bool other = !snapshot_ || snapshot_->cluster != snapshot->cluster || snapshot->paused;
  snapshot_ = std::move(snapshot);
  if (!isVisible()) return;
  if (other) return refreshNow();
  if (!later_.isActive()) later_.start();
}

void ClusterMap::showEvent(QShowEvent* event) {
  QWidget::showEvent(event);
  refreshNow();
}

void ClusterMap::refreshNow() {
  later_.stop();
  if (!snapshot_) return;
  map::Census census = map::census(*snapshot_, internal_);
  showCounts(census);
  causes_->apply(*snapshot_, internal_);
  picture_->show(snapshot_, std::move(census));
  placeRackTitles();
  showFocus();
}

void ClusterMap::setCount(Count which, int n, const QString& words, const QString& tip) {
  QPushButton* button = counts_[which];
  if (n == 0 && only_ == which) only(which);
  button->setVisible(n > 0);
  button->setIconSize(QSize(scaled(17), scaled(17)));
  if (button->text() == words) return;
  button->setText(words);
  button->setAccessibleName(which < killed ? joinedSentences({tr("Partitions:"), words}) : words);
  button->setToolTip(tip);
}

void ClusterMap::share(Selected& selected) {
  connect(this, &ClusterMap::selectionChanged, &selected, &Selected::choose);
  connect(&selected, &Selected::changed, this, &ClusterMap::select);
}

void ClusterMap::showCounts(const map::Census& c) {
  const int out = c.of(explain::PartitionStatus::offline) + c.of(explain::PartitionStatus::unreachable_leader), refuse = c.of(explain::PartitionStatus::under_min_isr), missing = c.of(explain::PartitionStatus::under_replicated);
  const QString once = tr("Each partition is counted once, in its worst state. Kafka's metrics count it in every state that applies.");
  const QString also = tr("This count also includes partitions in other states.");
  const QString pick = tr("Click to select the first one.");
  const int unreachable = c.of(explain::PartitionStatus::unreachable_leader);
  setCount(offline, out,
           unreachable == 0     ? tr("%1 offline").arg(out)
           : unreachable == out ? tr("%1 unreachable").arg(out)
                                : tr("%1 offline, %2 unreachable").arg(out - unreachable).arg(unreachable),
           joinedSentences({tr("Clients cannot reach a leader for these partitions."), once}));
  setCount(refusing, refuse, (out > 0 ? tr("%1 more under min ISR") : tr("%1 under min ISR")).arg(refuse),
           joinedSentences({tr("The ISR is smaller than min.insync.replicas."), once}));
  setCount(under_replicated, missing, (out + refuse > 0 ? tr("%1 more under-replicated") : tr("%1 under-replicated")).arg(missing),
           joinedSentences({tr("These partitions are under-replicated but still accept writes."), once}));
  setCount(at_floor, c.at_floor, tr("%1 at min ISR").arg(c.at_floor),
           joinedSentences({tr("If one more replica leaves the ISR, these partitions reject acks=all writes."), also}));
  setCount(unclean, c.of(explain::PartitionStatus::unclean), tr("%1 unclean").arg(c.of(explain::PartitionStatus::unclean)), tr("The leader was chosen by an unclean election and may be missing committed records."));
  setCount(not_preferred, c.not_preferred, tr("%1 not preferred").arg(c.not_preferred),
           joinedSentences({tr("The leader is not the preferred leader (the first broker in Replicas)."), also}));
  // Of a real cluster nobody here knows how a broker ended.
  const bool real = snapshot_ && !api::has(*snapshot_, api::Capability::processes);
  setCount(killed, c.of(BrokerTrouble::killed),
           real ? tr("%n broker(s) offline", nullptr, c.of(BrokerTrouble::killed))
                : tr("%n broker(s) killed", nullptr, c.of(BrokerTrouble::killed)),
           joinedSentences(
               {(real ? tr("Brokers that are missing from the cluster metadata.") : tr("Brokers that were killed.")), pick}));
  setCount(stopped, c.of(BrokerTrouble::stopped), tr("%n broker(s) stopped", nullptr, c.of(BrokerTrouble::stopped)),
           joinedSentences({tr("Brokers that were shut down."), pick}));
  setCount(paused, c.of(BrokerTrouble::paused), tr("%n broker(s) paused", nullptr, c.of(BrokerTrouble::paused)),
           joinedSentences({tr("Brokers whose process is paused (SIGSTOP)."), pick}));
  setCount(fenced, c.of(BrokerTrouble::fenced), tr("%n broker(s) fenced", nullptr, c.of(BrokerTrouble::fenced)),
           joinedSentences({tr("Running brokers whose heartbeats do not reach the controller."), pick}));
  setCount(leaving, c.of(BrokerTrouble::leaving), tr("%n broker(s) shutting down", nullptr, c.of(BrokerTrouble::leaving)),
           joinedSentences({tr("Brokers that are transferring leadership before they stop."), pick}));
  setCount(groups, c.stuck_groups, tr("%n group(s) stuck", nullptr, c.stuck_groups),
           joinedSentences({tr("The coordinator of these groups is unavailable."), pick}));
  bool any = false;
  for (const QPushButton* button : counts_) any = any || !button->isHidden();
  const bool none_offline = out == 0 && c.of(explain::PartitionStatus::unknown) == 0;
  partitions_->setText(none_offline ? tr("Partitions: none offline") : tr("Partitions:"));
  partitions_->setVisible(none_offline || std::any_of(counts_.begin(), counts_.begin() + killed, [](const QPushButton* b) { return !b->isHidden(); }));
  // A follower that lags inside the ISR has no count, but it holds up commits.
  if (!any && snapshot_)
    api::for_each_user_partition(*snapshot_, [&any](const api::TopicView&, const api::PartitionView& p) {
      any = any || any_of(p.replicas, explain::is_awaited);
    });
  well_->setVisible(!any && c.of(explain::PartitionStatus::unknown) == 0);
  arrangeCounts();
}

/// Partitions and brokers beside each other, or below where that is too narrow.
void ClusterMap::arrangeCounts() {
  const int both = rows_->itemAt(0)->sizeHint().width() + rows_->itemAt(1)->sizeHint().width() + matrix_->sizeHint().width() + 3 * scaled(6);
  rows_->setDirection(both <= contentsRect().width() - 2 * scaled(12) ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
}

void ClusterMap::resizeEvent(QResizeEvent* event) {
  QWidget::resizeEvent(event);
  client_card_->setMaximumHeight(height() / 2);
  arrangeCounts();
}

/// Partitions of one kind, or with another click all again; for brokers and groups the first of them is picked.
void ClusterMap::only(Count which) {
  only_ = only_ == which ? std::nullopt : std::optional(which);
  for (int i = 0; i < kCounts; ++i) counts_[static_cast<std::size_t>(i)]->setChecked(only_ == static_cast<Count>(i));
  const Kind kind = only_ ? kKinds[which] : Kind{};
  picture_->setOnly(kind.only);
  if (kind.broker != BrokerTrouble::none)
    for (const auto& b : snapshot_->brokers)
      if (map::brokerTrouble(*b) == kind.broker) return emit selectionChanged(Selection::ofBroker(b->id));
  if (only_ == groups)
    for (const api::GroupView& g : snapshot_->groups)
      if (!g.stuck.empty()) return emit selectionChanged(Selection::ofGroup(QString::fromStdString(g.id)));
}

}  // namespace hw::ui
