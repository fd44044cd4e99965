#include "ui/canvas/layout/spotlight.h"

#include "core/api/settings.h"
#include "core/base/overloaded.h"
#include "core/base/search.h"
#include "ui/canvas/layout/broker_buttons.h"

namespace hw::ui::canvas {
namespace {

/// Whether the control gives this command. Of a setting's segments, each does, whatever its value.
bool gives(const Scene& scene, const Control& control, const Command& command) {
  const api::Snapshot& snapshot = *scene.snapshot;
  const auto of_producer = [&](ControlKind kind, const std::string& name) {
    return control.kind == kind && findProducer(snapshot, control.target.client.producer)->name == name;
  };
  const auto of_topic = [&](ControlKind kind, const std::string& name) {
    return control.kind == kind && findTopic(snapshot, control.target.partition.topic)->name == name;
  };
  const auto of_rack = [&](ControlKind kind, const std::string& name) {
    return control.kind == kind && scene.layout.racks->all[static_cast<std::size_t>(control.value)].name == name;
  };
  const bool is_brokers = control.kind >= ControlKind::power && control.kind <= ControlKind::pause;
  const Overloaded matches{
      [&](const cmd::BrokerAction& c) {
        return is_brokers && c.broker == control.target.broker && c.verb == brokerAction(control).verb;
      },
      [&](const cmd::KillLeader& c) {
        const api::PartitionView* partition =
            api::partition_named(snapshot, c.partition.topic + "-" + std::to_string(c.partition.partition));
        return control.kind == ControlKind::kill && partition != nullptr && partition->leader == control.target.broker;
      },
      [&](const cmd::LagBroker& c) { return control.kind == ControlKind::lag && c.broker == control.target.broker; },
      [&](const cmd::ProducerSet& c) { return c.settings.contains("acks") && of_producer(ControlKind::acks, c.name); },
      [&](const cmd::ProducerQueue& c) { return of_producer(ControlKind::send_record, c.name); },
      [&](const cmd::ProducerSend& c) { return of_producer(ControlKind::send_record, c.name); },
      [&](const cmd::SetTopic& c) {
        return (c.key == setting::kMinIsr && of_topic(ControlKind::min_isr, c.name)) ||
               (c.key == setting::kUncleanElection && of_topic(ControlKind::unclean, c.name));
      },
      [&](const cmd::TopicReplication& c) { return of_topic(ControlKind::replication, c.name); },
      [&](const cmd::RackAction& c) { return of_rack(ControlKind::rack_kill, c.rack); },
      [&](const cmd::RackLink& c) { return c.to.is_outside() && of_rack(ControlKind::rack_isolate, c.from.rack); },
      [&](const cmd::TopicCreate&) { return control.kind == ControlKind::add_topic; },
      [&](const cmd::ProducerStart&) { return control.kind == ControlKind::add_producer; },
      [&](const cmd::ConsumerStart& c) {
        const api::ConsumerView* stopped =
            first_where(snapshot.consumers, [&c](const api::ConsumerView& each) { return each.name == c.name && !each.running; });
        if (stopped == nullptr) return control.kind == ControlKind::add_consumer;
        return control.kind == ControlKind::consumer_power && control.target.client.consumer == stopped->index;
      },
      [&](const cmd::ConsumerStop& c) {
        const bool is_its_button = control.kind == (c.kill ? ControlKind::consumer_kill : ControlKind::consumer_power);
        const api::ConsumerView* consumer = is_its_button ? findConsumer(snapshot, control.target.client.consumer) : nullptr;
        return consumer != nullptr && consumer->running && consumer->name == c.name;
      },
      [&](const cmd::ConsumerSet& c) {
        return control.kind == ControlKind::consumer_speed && c.settings.contains("work.ms") &&
               findConsumer(snapshot, control.target.client.consumer)->name == c.name;
      },
      [&](const cmd::BrokerAdd&) { return control.kind == ControlKind::add_broker; },
      [](const auto&) { return false; }};
  return visit(matches, command);
}

bool isSetting(const Control& control) {
  return control.isSegment() || control.kind == ControlKind::unclean || control.kind == ControlKind::lag;
}

/// Whether a segment has the value that the command sets.
bool hasValueOf(const Control& segment, const Command& command) {
  const std::string value = std::to_string(segment.value);
  if (const auto* set = get_if<cmd::SetTopic>(&command)) return set->value == value;
  if (const auto* change = get_if<cmd::TopicReplication>(&command)) return change->replication == segment.value;
  if (const auto* set = get_if<cmd::ConsumerSet>(&command)) return set->settings.at("work.ms") == value;
  const std::string& acks = get<cmd::ProducerSet>(command).settings.find("acks")->second;
  return (acks == "all" ? "-1" : acks) == value;
}

/// A chosen segment, a switch that is on and a slider that was moved are also the state of the cluster, which stays readable.
bool showsState(const Scene& scene, const Control& control) {
  if (control.kind == ControlKind::lag) return findBroker(*scene.snapshot, control.target.broker)->lag.us > 0;
  return control.on && (control.isSegment() || control.kind == ControlKind::unclean);
}

}  // namespace

bool isAsked(const Scene& scene, const Control& control) {
  const Spotlight* spotlight = scene.layout.view.spotlight.get();
  return spotlight != nullptr && any_of(spotlight->asked, [&](const Command& command) {
           return gives(scene, control, command) && (!control.isSegment() || hasValueOf(control, command));
         });
}

bool hidesControls(const ViewState& view) { return view.spotlight && view.spotlight->hides_others; }

bool isHidden(const Scene& scene, const Control& control) {
  const ViewState& view = scene.layout.view;
  if (!hidesControls(view)) return false;
  // The learner may have opened the close-up of one of several rows.
  if (control.kind == ControlKind::records_back || control.kind == ControlKind::open_records)
    return findTopic(*scene.snapshot, control.target.partition.topic)->partitions.size() == 1;
  const auto is_given = [&](const Command& command) { return gives(scene, control, command); };
  return none_of(view.spotlight->asked, is_given) && (!isSetting(control) || none_of(view.spotlight->scripted, is_given));
}

bool isIntroduced(const ViewState& view, const char* term) {
  return !view.spotlight || view.details || view.spotlight->told.contains(QLatin1String(term), Qt::CaseInsensitive);
}

Emphasis emphasisOf(const Scene& scene) {
  Emphasis out;
  const Spotlight* spotlight = scene.layout.view.spotlight.get();
  if (spotlight == nullptr) return out;
  const Control* last_setting = nullptr;
  for (const Control& control : scene.controls) {
    if ((!control.isButton() && control.kind != ControlKind::lag) || control.seen.isEmpty()) continue;
    // These only change the view.
    if (control.kind == ControlKind::open_records || control.kind == ControlKind::records_back) continue;
    const auto is_given = [&](const Command& command) { return gives(scene, control, command); };
    if (isAsked(scene, control)) {
      out.asked.push_back(&control);
    } else if (isSetting(control) && any_of(spotlight->scripted, is_given)) {
      if (last_setting == nullptr || last_setting->kind != control.kind || !(last_setting->target == control.target))
        out.settings.emplace_back();
      out.settings.back() |= control.seen;
      last_setting = &control;
    } else if (!showsState(scene, control) && !spotlight->hides_others) {
      out.dimmed.push_back(&control);
    }
  }
  return out;
}

}  // namespace hw::ui::canvas
