// ClusterCanvas: tooltips and context menus.
#include <QClipboard>
#include <QContextMenuEvent>
#include <QGuiApplication>
#include <QHelpEvent>
#include <QMenu>
#include <functional>

#include "core/api/host_parts.h"
#include "core/api/source.h"
#include "ui/canvas/layout/client_menu.h"
#include "ui/canvas/layout/legend.h"
#include "ui/canvas/layout/menu.h"
#include "ui/canvas/layout/rack_menu.h"
#include "ui/canvas/layout/records_words.h"
#include "ui/canvas/widget/canvas_impl.h"
#include "ui/canvas/widget/cluster_canvas.h"
#include "ui/canvas/widget/entry_menu.h"
#include "ui/shared/plain_text.h"

namespace hw::ui {

using namespace canvas;

Html CanvasImpl::tipAt(QPointF at) {
  ensure();
  const Selection thing = hitThing(at);
  if (thing.kind == Selection::Kind::packet) {
    for (const Track& t : traffic.tracks()) {
      const api::PacketView& p = t.packet;
      if (p.id != thing.packet) continue;
      Html out = packetWord(p.kind) + QStringLiteral(": ") + nodeWord(p.from, *snapshot) + QStringLiteral(" → ")
          + nodeWord(p.to, *snapshot);
      if (const auto* part = findPartition(*snapshot, p.partition)) out += lineBreak()
        + QString::fromStdString(part->name);
      if (p.records > 0) out += lineBreak() + CanvasText::tr("%n record(s)", nullptr, pluralOf(p.records));
      if (p.error != 0) out += lineBreak() + CanvasText::tr("error %1").arg(p.error);
      if (p.held) out += lineBreak() + CanvasText::tr("Blocked by a cut link.");
      if (p.kind == api::PacketKind::disconnect) return out + lineBreak() + afterDisconnect(p, *snapshot);
      return out + lineBreak() + CanvasText::tr("Double-click to show the packet's fields. Right-click to delay or drop it.");
    }
  }
  if (const Html record = scene.records ? recordTipAt(at) : Html(); !record.toString().isEmpty()) return record;
  const Term term = scene.termAt(at);
  const Html definition = term == Term::none ? Html() : element("b", termText(term)) + QStringLiteral(": ") + termMeaning(term);
  const Control* c = scene.at(at);
  return c ? (term == Term::none ? Html() : definition + lineBreak()) + tipOf(*c) : definition;
}

namespace {

// What the entries would do on a real cluster, each a line to copy; also of those that would do nothing now.
void fillCopies(QMenu* menu, const std::vector<MenuEntry>& entries, const QString& before,
                const std::function<QString(const Command&)>& line_of, const std::function<void(const QString&)>& copy) {
  for (const MenuEntry& e : entries) {
    const QString text = before + e.text;
    if (!e.children.empty()) fillCopies(menu, e.children, text + QStringLiteral(": "), line_of, copy);
    const QString line = e.command && e.further.empty() ? line_of(*e.command) : QString();
    if (line.isEmpty()) continue;
    QAction* a = menu->addAction(escapeMnemonics(text));
    a->setToolTip(line);
    QObject::connect(a, &QAction::triggered, menu, [copy, line] { copy(line); });
  }
}

/// Offers the faults of `verify` if the selection is a real client of a simulated cluster.
void addVerifyMenu(QMenu* menu, const api::Snapshot& snapshot, const Selection& of, const api::ClientFaults* offered, ClusterCanvas* canvas) {
  const api::ProducerView* producer = findProducer(snapshot, of.client.producer);
  const api::ConsumerView* consumer = findConsumer(snapshot, of.client.consumer);
  const bool is_connected = producer ? producer->real && producer->running : consumer && consumer->real && consumer->running;
  if (!api::has(snapshot, api::Capability::simulation_commands) || !is_connected || offered == nullptr) return;
  const std::string client = producer ? producer->name : consumer->name;
  QMenu* faults = menu->addMenu(CanvasText::tr("Verify against a fault"));
  for (const std::string& name : offered->names(producer != nullptr)) {
    const QString fault = QString::fromStdString(name);
    QObject::connect(faults->addAction(fault), &QAction::triggered, canvas, [canvas, fault, client] { emit canvas->faultRequested(fault, client); });
  }
}

}  // namespace

void ClusterCanvas::setToolLine(std::function<QString(const Command&)> line) { d_->tool_line = std::move(line); }

void ClusterCanvas::setClientFaults(const api::ClientFaults* faults) { d_->client_faults = faults; }

QMenu* ClusterCanvas::makeMenu(const Selection& of) {
  auto* menu = new QMenu(this);
  menu->setToolTipsVisible(true);
  const QString title = selectionTitle(*d_->snapshot, of);
  if (!title.isEmpty()) {
    QAction* head = menu->addSection(escapeMnemonics(title));
    head->setEnabled(false);
  }
  if (takesTypedRecord(*d_->snapshot, of)) {
    connect(menu->addAction(CanvasText::tr("Send a record…")), &QAction::triggered, this, [this, of] {
      d_->choose(of);
      emit sendRecordRequested();
    });
  }
  addVerifyMenu(menu, *d_->snapshot, of, d_->client_faults, this);
  const std::vector<MenuEntry> entries = menuFor(*d_->snapshot, of);
  fillMenu(menu, entries, [this](const std::vector<Command>& commands) {
    if (commands.size() == 1) return d_->send(commands.front());
    emit commandsRequested(commands);
  });
  if (d_->tool_line) {
    auto* copies = new QMenu(CanvasText::tr("Copy the equivalent Kafka command"), menu);
    copies->setToolTipsVisible(true);
    fillCopies(copies, entries, {}, d_->tool_line, [this](const QString& line) {
      QGuiApplication::clipboard()->setText(line);
      emit messageRequested(CanvasText::tr("Copied: %1").arg(line));
    });
    if (!copies->isEmpty()) {
      menu->addSeparator();
      menu->addMenu(copies);
    }
  }
  return menu;
}

void CanvasImpl::openRackMenu(const Control& control, QPoint global) {
  const explain::Racks& racks = *scene.layout.racks;
  const auto position = static_cast<std::size_t>(control.value);
  auto* menu = new QMenu(q);
  menu->setAttribute(Qt::WA_DeleteOnClose);
  fillMenu(menu, control.kind == ControlKind::rack_link ? rackLinkMenu(*scene.snapshot, racks, racks.links[position]) : rackMenu(*scene.snapshot, racks.all[position].name).children,
           [this](const std::vector<Command>& commands) { send(commands.front()); });
  menu->popup(global);
}

void ClusterCanvas::openMenu(const Selection& of, QPoint global) {
  QMenu* menu = makeMenu(of);
  menu->setAttribute(Qt::WA_DeleteOnClose);
  menu->popup(global);
}

bool ClusterCanvas::event(QEvent* e) {
  if (e->type() == QEvent::ToolTip) {
    auto* help = static_cast<QHelpEvent*>(e);
    showRichToolTip(help->globalPos(), d_->tipAt(help->pos()), this);
    return true;
  }
  return QWidget::event(e);
}

void ClusterCanvas::contextMenuEvent(QContextMenuEvent* e) {
  d_->ensure();
  Selection s;
  QPoint global = e->globalPos();
  if (e->reason() == QContextMenuEvent::Keyboard) {
    const Control* c = d_->scene.find(d_->focused);
    if (c) {
      s = c->target;
      global = mapToGlobal(c->seen.center().toPoint());
      if (isRackControl(*c)) return d_->openRackMenu(*c, global);
    } else {
      s = d_->selection;
    }
  } else {
    s = d_->hitThing(e->pos());
    const Control* c = d_->scene.at(e->pos());
    if (c && isRackControl(*c)) return d_->openRackMenu(*c, global);
    if (!c && d_->scene.termAt(e->pos()) == Term::controller && d_->snapshot->controllers.empty() && !d_->snapshot->zookeeper) {
      auto* menu = new QMenu(this);
      menu->setAttribute(Qt::WA_DeleteOnClose);
      menu->addSection(CanvasText::tr("This controller never fails"));
      connect(menu->addAction(CanvasText::tr("Start over with 3 controllers that can fail")), &QAction::triggered, this, &ClusterCanvas::quorumRequested);
      return menu->popup(global);
    }
    if (s.kind == Selection::Kind::none && c) s = c->target;
    if (s.kind == Selection::Kind::none) s = d_->scene.placeAt(e->pos());
  }
  if (s.kind != Selection::Kind::none) d_->choose(s);
  openMenu(s, global);
}

}  // namespace hw::ui
