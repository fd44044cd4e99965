#include "ui/canvas/layout/client_menu.h"

#include <cmath>

#include "core/api/source.h"
#include "ui/canvas/layout/layout.h"
#include "ui/shared/incident_words.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {
namespace {

constexpr int kInjectedRequests = 3;
// A submenu lists at most this many brokers or partitions.
constexpr std::size_t kListedInSubmenu = 20;

/// The first command becomes the entry's own, and the others follow it.
void appendCommand(MenuEntry& entry, Command command) {
  if (entry.command) {
    entry.further.push_back(std::move(command));
  } else {
    entry.command = std::move(command);
  }
}

/// The cluster runs on while the menu is open, so the offset is one that the producers reach in about 5 s.
std::int64_t upcomingOffset(const api::Snapshot& snapshot, const api::AssignedPartition& assigned) {
  double per_second = 0;
  if (const api::TopicView* topic = findTopic(snapshot, assigned.partition.topic))
    for (const api::ProducerView& producer : snapshot.producers) {
      if (!producer.running || producer.topic != topic->name) continue;
      if (producer.partition < 0) per_second += producer.rate_per_s / static_cast<double>(topic->partitions.size());
      if (producer.partition == assigned.partition.partition.v) per_second += producer.rate_per_s;
    }
  const std::int64_t end = std::max<std::int64_t>(0, assigned.high_watermark.v);
  return snapshot.paused ? end : end + std::llround(5 * per_second);
}

MenuEntry poisonMenu(const api::Snapshot& snapshot, const api::ConsumerView& consumer) {
  MenuEntry menu{.text = CanvasText::tr("Poison record")};
  menu.children.push_back({.text = CanvasText::tr("None"), .command = cmd::ConsumerSet{consumer.name, {{"poison", "none"}}}});
  for (const api::AssignedPartition& assigned : consumer.assigned) {
    if (menu.children.size() > kListedInSubmenu) break;
    const std::int64_t offset = upcomingOffset(snapshot, assigned);
    const QString name = QString::fromStdString(assigned.name);
    const QString record = QStringLiteral("%1:%2").arg(name, QString::number(offset));
    menu.children.push_back({.text = CanvasText::tr("%1 at offset %2").arg(name, offsetText(offset)),
                             .command = cmd::ConsumerSet{consumer.name, {{"poison", record.toStdString()}}}});
  }
  return menu;
}

cmd::Inject injectionFor(const std::string& client, const char* api_name) {
  cmd::Inject rule;
  rule.api = api_name;
  rule.client = client;
  rule.count = kInjectedRequests;
  return rule;
}

/// The given errors, a delay and a disconnect for one API.
MenuEntry apiFaultsMenu(const std::string& client, const char* api_name, std::initializer_list<ErrorCode> errors) {
  MenuEntry menu{.text = QString::fromLatin1(api_name)};
  for (const ErrorCode error : errors) {
    cmd::Inject rule = injectionFor(client, api_name);
    rule.error = error;
    menu.children.push_back({.text = QString::fromStdString(std::string(error_name(error))), .command = rule});
  }
  menu.children.emplace_back();
  cmd::Inject delay = injectionFor(client, api_name);
  delay.effect = cmd::Inject::Effect::delay;
  delay.delay = secs(2);
  menu.children.push_back({.text = CanvasText::tr("Delay by %1").arg(durationText(delay.delay)), .command = delay});
  cmd::Inject disconnect = injectionFor(client, api_name);
  disconnect.effect = cmd::Inject::Effect::disconnect;
  menu.children.push_back({.text = CanvasText::tr("Disconnect"), .command = disconnect});
  return menu;
}

MenuEntry linkDelayMenu(const api::Snapshot& snapshot, const std::string& client) {
  const auto delays_to = [&client](const QString& title, const std::vector<BrokerId>& brokers) {
    MenuEntry menu{.text = title};
    for (const Duration delay : {Duration{}, millis(200), secs(1), secs(5)}) {
      MenuEntry choice{.text = faultValueText(delay)};
      for (const BrokerId broker : brokers)
        appendCommand(choice, cmd::ClientLink{.client = client, .broker = broker, .span = delay});
      menu.children.push_back(std::move(choice));
    }
    return menu;
  };
  std::vector<BrokerId> all;
  all.reserve(snapshot.brokers.size());
  for (const auto& broker : snapshot.brokers) all.push_back(broker->id);
  MenuEntry menu{.text = CanvasText::tr("Delay the link to"), .children = {delays_to(CanvasText::tr("All brokers"), all)}};
  for (const BrokerId broker : all)
    if (menu.children.size() <= kListedInSubmenu)
      menu.children.push_back(delays_to(CanvasText::tr("Broker %1").arg(broker.v), {broker}));
  return menu;
}

void addClientFaults(std::vector<MenuEntry>& entries, const api::Snapshot& snapshot, const std::string& client,
                     std::vector<MenuEntry> injections) {
  entries.push_back({.text = CanvasText::tr("Inject a fault into the next %n request(s)", nullptr, kInjectedRequests),
                     .children = std::move(injections)});
  MenuEntry remove{.text = CanvasText::tr("Remove an injected fault")};
  for (const api::InjectionView& rule : snapshot.injections)
    if (rule.client == client) remove.children.push_back({.text = injectionText(rule), .command = cmd::Uninject{rule.id}});
  if (!remove.children.empty()) entries.push_back(std::move(remove));
  entries.push_back(linkDelayMenu(snapshot, client));
  entries.emplace_back();
}

}  // namespace

void addPollLoopEntries(std::vector<MenuEntry>& entries, const api::Snapshot& snapshot, const api::ConsumerView& consumer) {
  if (!consumer.poll_loop || !consumer.running) return;
  const api::PollLoopView& loop = *consumer.poll_loop;
  const auto choice = [&consumer](const QString& text, const char* key, const std::string& value, bool checked) {
    return MenuEntry{.text = text, .command = cmd::ConsumerSet{consumer.name, {{key, value}}}, .checked = checked};
  };
  MenuEntry work{.text = CanvasText::tr("Processing time per record")};
  for (const Duration time : {Duration{}, millis(10), millis(50), millis(200), secs(1), secs(5)})
    work.children.push_back(choice(faultValueText(time), "work.ms", std::to_string(time.ms()), loop.work == time));
  MenuEntry records{.text = QStringLiteral("max.poll.records")};
  for (const int count : {1, 10, 100, 500})
    records.children.push_back(choice(countText(count), "max.poll.records", std::to_string(count), loop.max_poll_records == count));
  MenuEntry interval{.text = QStringLiteral("max.poll.interval.ms")};
  for (const Duration time : {secs(5), secs(10), secs(30), secs(300)})
    interval.children.push_back(
        choice(durationText(time), "max.poll.interval.ms", std::to_string(time.ms()), loop.max_poll_interval == time));
  const MenuEntry commit{
      .text = CanvasText::tr("Commit offsets"),
      .children = {choice(CanvasText::tr("Before processing (at most once)"), "commit", "before", loop.commit == "before"),
                   choice(CanvasText::tr("After processing (at least once)"), "commit", "after", loop.commit == "after")}};
  entries.insert(entries.end(), {work, records, interval, commit, poisonMenu(snapshot, consumer), MenuEntry{}});
}

void addProtocolEntries(std::vector<MenuEntry>& entries, const QString& title, const cmd::ConsumerStart& start) {
  if (start.settings.contains("share")) return;
  MenuEntry menu{.text = title};
  for (const bool is_static : {false, true}) {
    const auto add = [&](const QString& text, const char* key, const char* value) {
      cmd::ConsumerStart command = start;
      command.settings[key] = value;
      if (is_static) command.settings["group.instance.id"] = start.name;
      menu.children.push_back({.text = is_static ? CanvasText::tr("%1, static member").arg(text) : text, .command = command});
    };
    if (is_static) menu.children.emplace_back();
    add(CanvasText::tr("Eager rebalancing"), "partition.assignment.strategy", "range");
    add(CanvasText::tr("Cooperative rebalancing"), "partition.assignment.strategy", "cooperative-sticky");
    add(CanvasText::tr("Consumer protocol (KIP-848)"), "group.protocol", "consumer");
  }
  entries.push_back(std::move(menu));
}

bool takesTypedRecord(const api::Snapshot& snapshot, const Selection& of) {
  if (!api::has(snapshot, api::Capability::simulation_commands)) return false;
  if (const api::ProducerView* producer = findProducer(snapshot, of.client.producer)) return !producer->real;
  const api::TopicView* topic = findTopic(snapshot, of.partition.topic);
  return topic && !topic->internal && (of.kind == Selection::Kind::topic || of.kind == Selection::Kind::partition);
}

cmd::Settings pollLoopSettings(const api::ConsumerView& consumer) {
  if (!consumer.poll_loop || consumer.poll_loop->work.us == 0) return {};
  return {{"work.ms", std::to_string(consumer.poll_loop->work.ms())},
          {"max.poll.records", std::to_string(consumer.poll_loop->max_poll_records)},
          {"max.poll.interval.ms", std::to_string(consumer.poll_loop->max_poll_interval.ms())}};
}

void addRequestFaultEntries(std::vector<MenuEntry>& entries, const api::Snapshot& snapshot, const api::ProducerView& producer) {
  using E = ErrorCode;
  MenuEntry produce =
      apiFaultsMenu(producer.name, "Produce", {E::NOT_LEADER_OR_FOLLOWER, E::NOT_ENOUGH_REPLICAS, E::MESSAGE_TOO_LARGE});
  cmd::Inject after = injectionFor(producer.name, "Produce");
  after.error = E::REQUEST_TIMED_OUT;
  after.after = true;
  produce.children.push_back({.text = CanvasText::tr("Fail after writing (REQUEST_TIMED_OUT)"), .command = after});
  addClientFaults(entries, snapshot, producer.name, std::move(produce.children));
}

void addRequestFaultEntries(std::vector<MenuEntry>& entries, const api::Snapshot& snapshot, const api::ConsumerView& consumer) {
  using E = ErrorCode;
  const std::string& name = consumer.name;
  if (consumer.share) {
    return addClientFaults(entries, snapshot, name,
                           {apiFaultsMenu(name, "ShareFetch", {E::NOT_LEADER_OR_FOLLOWER}),
                            apiFaultsMenu(name, "ShareGroupHeartbeat", {E::NOT_COORDINATOR, E::UNKNOWN_MEMBER_ID})});
  }
  const api::GroupView* group = findGroup(snapshot, consumer.group);
  const MenuEntry heartbeat =
      group && group->type == "consumer"
          ? apiFaultsMenu(name, "ConsumerGroupHeartbeat", {E::NOT_COORDINATOR, E::FENCED_MEMBER_EPOCH, E::UNKNOWN_MEMBER_ID})
          : apiFaultsMenu(name, "Heartbeat", {E::NOT_COORDINATOR, E::REBALANCE_IN_PROGRESS, E::UNKNOWN_MEMBER_ID});
  addClientFaults(entries, snapshot, name,
                  {apiFaultsMenu(name, "Fetch", {E::NOT_LEADER_OR_FOLLOWER, E::OFFSET_OUT_OF_RANGE}),
                   apiFaultsMenu(name, "OffsetCommit", {E::NOT_COORDINATOR, E::COORDINATOR_LOAD_IN_PROGRESS}), heartbeat});
}

}  // namespace hw::ui::canvas
