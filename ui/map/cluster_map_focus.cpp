// ClusterMap: the controls and the clients of the broker or client that is hovered or selected, and the racks' menus.
#include <QLabel>
#include <QMenu>
#include <QScrollBar>
#include <QSlider>
#include <QVBoxLayout>
#include <utility>

#include "core/base/search.h"
#include "core/explain/client_targets.h"
#include "ui/canvas/layout/broker_menu.h"
#include "ui/canvas/layout/header_layout.h"
#include "ui/canvas/layout/layout.h"
#include "ui/canvas/layout/rack_menu.h"
#include "ui/canvas/layout/replica_list.h"
#include "ui/canvas/widget/entry_menu.h"
#include "ui/map/broker_bar.h"
#include "ui/map/client_list.h"
#include "ui/map/cluster_map.h"
#include "ui/map/link_overlay.h"
#include "ui/map/rack_title.h"
#include "ui/shared/style.h"
#include "ui/widgets/controls.h"

namespace hw::ui {

QWidget* ClusterMap::makeClientCard() {
  client_card_ = new QWidget(this);
  client_card_->setProperty("role", "card");
  client_card_->setAttribute(Qt::WA_StyledBackground);
  client_card_->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Maximum);
  client_card_->setFixedWidth(scaled(218));
  client_card_->hide();
  client_title_ = roleLabel({}, "dim", client_card_);
  client_title_->setIndent(scaled(6));
  clients_ = new ClientList(client_card_);
  auto* column = new QVBoxLayout(client_card_);
  column->setContentsMargins(scaled(2), scaled(4), scaled(2), scaled(3));
  column->setSpacing(scaled(2));
  column->addWidget(client_title_);
  column->addWidget(clients_);
  return client_card_;
}

void ClusterMap::connectFocus() {
  bar_ = new BrokerBar(picture_);
  links_ = new LinkOverlay(this);
  const auto point = [this](const Selection& thing) {
    if (std::exchange(pointed_, thing) != thing) showFocus();
  };
  connect(picture_, &MapPicture::pointedAt, this, point);
  connect(clients_, &ClientList::pointedAt, this, point);
  connect(picture_, &MapPicture::placesChanged, this, [this] {
    placeRackTitles();
    showFocus();
  });
  connect(clients_->verticalScrollBar(), &QScrollBar::valueChanged, this, [this] { showLinks(); });
  clients_->installEventFilter(this);
  client_card_->installEventFilter(this);
  connect(clients_, &ClientList::chosen, this, &ClusterMap::selectionChanged);
  connect(clients_, &ClientList::opened, this, &ClusterMap::activated);
  connect(clients_, &ClientList::menuWanted, this, &ClusterMap::menuWanted);
  connect(bar_, &BrokerBar::selectRequested, this, &ClusterMap::selectionChanged);
  connect(bar_, &BrokerBar::commandRequested, this, [this](const Command& command) { emit commandsRequested({command}); });
}

bool ClusterMap::eventFilter(QObject* watched, QEvent* event) {
  if (event->type() == QEvent::Move || event->type() == QEvent::Resize) showLinks();
  return QWidget::eventFilter(watched, event);
}

void ClusterMap::select(const Selection& selection) {
  // A selection by keyboard takes over from a pointer that rests on something else.
  if (pointed_.kind != Selection::Kind::broker || pointed_.broker != selection.broker) pointed_ = {};
  picture_->select(selection);
  clients_->select(selection);
  if (isVisible()) showFocus();
}

Selection ClusterMap::focused() const { return pointed_.kind != Selection::Kind::none ? pointed_ : picture_->selection(); }

void ClusterMap::showFocus() {
  if (!snapshot_) return;
  const Selection thing = focused();
  const BrokerId broker =
      thing.kind == Selection::Kind::broker && canvas::findBroker(*snapshot_, thing.broker) != nullptr ? thing.broker : kNoBroker;
  bar_->display(snapshot_, broker, picture_->tileOf(broker));
  picture_->outline(broker);
  clients_->apply(snapshot_, broker);
  const std::vector<ClientList::Row>& rows = clients_->rows();
  const auto linked = static_cast<int>(count_if(rows, [](const ClientList::Row& row) { return row.linked; }));
  client_title_->setText(broker == kNoBroker ? tr("Clients")
                         : linked == 0       ? tr("No client uses broker %1").arg(broker.v)
                                             : tr("%n client(s) use broker %1", nullptr, linked).arg(broker.v));
  client_card_->setVisible(!rows.empty());
  const api::PartitionView* partition = canvas::findPartition(*snapshot_, picture_->selection().partition);
  partition_card_->setVisible(partition != nullptr);
  if (partition != nullptr)
    partition_card_->setText(QString::fromStdString(partition->name) + QLatin1Char('\n') +
                             canvas::replicaListSentence(*partition).replace(QLatin1String(". "), QLatin1String(".\n")));
  showLinks();
}

void ClusterMap::showLinks() {
  if (!snapshot_) return;
  const Selection thing = focused();
  const QPointF origin = picture_->pos();
  LinkOverlay::Picture shown{.map = picture_->geometry()};
  if (!bar_->isHidden()) shown.covered = bar_->geometry().translated(picture_->pos());
  const std::vector<ClientList::Row>& rows = clients_->rows();
  const auto link = [&](std::size_t row, BrokerId broker) {
    const QPointF client(client_card_->geometry().right() + 1, clients_->mapTo(this, QPoint(0, clients_->rowCenter(row))).y());
    shown.links.push_back({broker, rows[row].client.kind == Selection::Kind::producer, client,
                           picture_->tileOf(broker).translated(origin), rows[row].color});
  };
  for (std::size_t row = 0; row < rows.size(); ++row) {
    if (rows[row].linked) link(row, thing.broker);
    if (rows[row].client != thing) continue;
    const auto targets = explain::targets_of(*snapshot_, thing.client);
    const explain::Racks racks = explain::racks_of(*snapshot_);
    for (const auto& broker : snapshot_->brokers) {
      const auto target = targets.find(broker->id);
      if (target == targets.end()) {
        // A broker with a fault stays the strongest mark.
        if (canvas::groundOf(*broker, racks) == canvas::Ground::plain)
          shown.faded.push_back(picture_->tileOf(broker->id).translated(origin));
        continue;
      }
      link(row, broker->id);
      for (const QRectF& mark : picture_->otherNamedMarks(broker->id, target->second))
        shown.faded.push_back(mark.translated(origin));
    }
  }
  links_->display(std::move(shown));
}

void ClusterMap::placeRackTitles() {
  std::size_t used = 0;
  for (const map::RackBox& box : picture_->places().racks) {
    const std::string& rack = picture_->census().racks[box.rack].name;
    if (rack.empty() || box.head.isEmpty() || box.head.top() < 0 || box.head.bottom() > picture_->height()) continue;
    if (used == rack_titles_.size()) {
      auto* title = new RackTitle(picture_->fonts(), picture_);
      setTabOrder(rack_titles_.empty() ? static_cast<QWidget*>(bar_->lagSlider()) : rack_titles_.back(), title);
      connect(title, &RackTitle::clicked, this, [this, title] { openRackMenu(*title); });
      rack_titles_.push_back(title);
    }
    rack_titles_[used++]->display(rack, box.head);
  }
  for (std::size_t i = 0; i < rack_titles_.size(); ++i) rack_titles_[i]->setVisible(i < used);
}

void ClusterMap::openRackMenu(const RackTitle& title) {
  auto* menu = new QMenu(this);
  menu->setAttribute(Qt::WA_DeleteOnClose);
  canvas::fillMenu(menu, canvas::rackMenu(*snapshot_, title.rack()).children,
                   [this](const std::vector<Command>& commands) { emit commandsRequested(commands); });
  menu->popup(title.mapToGlobal(title.rect().bottomLeft()));
}

}  // namespace hw::ui
