#include "ui/shell/things.h"

#include <QCoreApplication>
#include <algorithm>

#include "core/base/search.h"
#include "ui/bridge/host_bridge.h"
#include "ui/canvas/widget/cluster_canvas.h"
#include "ui/docks/console_panel.h"
#include "ui/docks/inspector/inspector_panel.h"
#include "ui/language/core_text.h"
#include "ui/models/event_model.h"
#include "ui/shared/text.h"
#include "ui/shared/words.h"
#include "ui/shell/focus.h"
#include "ui/shell/panels.h"

namespace hw::ui {

namespace {

class Things {
  Q_DECLARE_TR_FUNCTIONS(Things)
};

constexpr int kMostEvents = 20;

void goTo(const Shows& by, const Selection& thing) {
  if (by.canvas.recordsShown().topic.v >= 0 && thing.kind != Selection::Kind::record) by.canvas.showRecords({});
  by.selected.choose(thing);
  by.canvas.reveal(thing);
  by.panels.raise(by.panels.inspector());
}

std::vector<Locator::Entry> eventsWith(const Shows& by, const QString& typed) {
  std::vector<Locator::Entry> out;
  const EventModel& model = by.panels.eventModel();
  for (int row = model.rowCount() - 1; row >= 0 && out.size() < kMostEvents; --row) {
    const Event& e = model.event(row);
    const QString title = text::title(e);
    if (!title.contains(typed, Qt::CaseInsensitive)) continue;
    out.push_back({title, Things::tr("Event, %1").arg(text::clock(e.time)), {}, {}, [by, seq = e.seq] { by.focus.pickEvent(seq); }});
  }
  return out;
}

/// The place of a record, with a warning if a read_committed consumer does not receive it.
QString placeOfRecord(const api::FoundRecord& r) {
  const QString place = Things::tr("Record %1 of %2").arg(r.offset.v).arg(text::qs(r.name));
  const auto marked = [&](TextId mark) { return coreFilled(mark, {place.toStdString()}); };
  if (r.transaction == api::TransactionOutcome::aborted) return marked("find.transaction.aborted"_msg);
  if (r.transaction == api::TransactionOutcome::open) return marked("find.transaction.open"_msg);
  if (r.transaction == api::TransactionOutcome::unknown) return marked("find.transaction.unknown"_msg);
  return place;
}

std::vector<Locator::Entry> recordEntries(const Shows& by, const api::CommandResult& answer) {
  std::vector<Locator::Entry> out;
  for (const api::FoundRecord& r : answer.found) {
    const QString what = r.key.empty() ? text::qs(r.value) : text::qs(r.key) + QStringLiteral(" = ") + text::qs(r.value);
    const QString where = placeOfRecord(r);
    out.push_back({what, where, {}, {}, [by, r] {
                     by.canvas.showRecord(r.partition, r.offset);
                     goTo(by, Selection::ofRecord(r.partition, r.broker, r.offset));
                   }});
  }
  return out;
}

void searchRealCluster(const Shows& by, const QString& typed, Locator& box) {
  // The box can close while the window is being destroyed.
  const Locator::Finish finish = box.beginSearch([bridge = QPointer(&by.bridge)] {
    if (bridge) bridge->ownHost().tell(&api::Searches::cancel_search);
  });
  const auto progress = QObject::connect(&by.bridge, &HostBridge::snapshot, &box, [&box](const std::shared_ptr<const api::Snapshot>& s) {
    if (s->source && s->source->search) box.showProgress(*s->source->search);
  });
  by.bridge.ask(cmd::Find{typed.toStdString()}, &box, [by, finish, progress](const api::CommandResult& answer) {
    QObject::disconnect(progress);
    finish(recordEntries(by, answer), coreSaid(answer.ok ? answer.remark : answer.error));
  });
}

}  // namespace

std::vector<Locator::Entry> thingsOf(const Shows& by) {
  const auto s = by.bridge.current();
  std::vector<Locator::Entry> out;
  const auto add = [&](const QString& name, const QString& detail, Selection thing) {
    out.push_back({name, detail, {}, {}, [by, thing = std::move(thing)] { goTo(by, thing); }});
  };
  for (const auto& b : s->brokers) {
    const QString rack = b->rack.empty() ? QString() : QStringLiteral(" · ") + text::qs(b->rack);
    add(Things::tr("Broker %1").arg(b->id.v), canvas::brokerStateWord(*b) + rack, Selection::ofBroker(b->id));
  }
  for (const auto& p : s->producers) add(text::qs(p.name), Things::tr("Producer, writes to %1").arg(text::qs(p.topic)), Selection::ofProducer(p.index));
  for (const auto& c : s->consumers) add(text::qs(c.name), Things::tr("Consumer in group %1").arg(text::qs(c.group)), Selection::ofConsumer(c.index));
  for (const auto& g : s->groups) add(text::qs(g.id), Things::tr("Group"), Selection::ofGroup(text::qs(g.id)));
  for (const auto& t : s->topics) {
    if (t->internal && !by.canvas.showInternal()) continue;
    add(text::qs(t->name), Things::tr("Topic, %n partition(s)", nullptr, static_cast<int>(t->partitions.size())), Selection::ofTopic(t->index));
    for (const auto& p : t->partitions) add(text::qs(p->name), Things::tr("Partition"), Selection::ofPartition(p->id));
  }
  return out;
}

namespace {

/// "kill broker" of "kill broker N [lose=N]"
QString wordsOf(const QString& form) {
  QString out;
  for (const QString& part : form.split(QLatin1Char(' '))) {
    const bool word = all_of(part, [](QChar c) { return c.isLower() || c == QLatin1Char('-'); });
    if (!word) break;
    out += part + QLatin1Char(' ');
  }
  return out;
}

template <class... T, class F>
void eachRow(const Types<T...>&, F f) {
  (std::for_each(std::begin(T::rows), std::end(T::rows), f), ...);
}

}  // namespace

std::vector<Locator::Entry> commandsOf(const Shows& by) {
  std::vector<Locator::Entry> out;
  eachRow(cmd::Commands{}, [&](const cmd::Row& row) {
    const QString meaning = QString::fromStdString(render(row.meaning));
    for (const QString& form : QString::fromUtf8(row.forms.data(), static_cast<qsizetype>(row.forms.size())).split(QLatin1Char('\n')))
      out.push_back({form, meaning, {}, {}, [by, words = wordsOf(form)] {
                       by.panels.goTo(by.panels.console());
                       by.panels.console().begin(words);
                     }});
  });
  return out;
}

Locator::Look recordsAndEvents(const Shows& by) {
  return [by](const QString& typed, const std::function<void(std::vector<Locator::Entry>)>& give) {
    give(eventsWith(by, typed));
    // A search can read a whole real cluster, so typing alone never starts one.
    if (by.bridge.host().parts().searches != nullptr) {
      Locator::Entry offer{Things::tr("Search records for \"%1\"").arg(typed), Things::tr("Reads all topics, newest records first"), {}, {}, {}};
      offer.search = [by, typed](Locator& box) { searchRealCluster(by, typed, box); };
      return give({offer});
    }
    by.bridge.ask(cmd::Find{typed.toStdString()}, &by.canvas, [by, give](const api::CommandResult& answer) { give(recordEntries(by, answer)); });
  };
}

}  // namespace hw::ui
