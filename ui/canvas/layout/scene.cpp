#include "ui/canvas/layout/scene.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "core/api/source.h"
#include "core/base/search.h"
#include "core/explain/partition_flow.h"
#include "ui/canvas/layout/buttons.h"
#include "ui/canvas/layout/consumer_cards.h"
#include "ui/canvas/layout/controllers_layout.h"
#include "ui/canvas/layout/died_card.h"
#include "ui/canvas/layout/header_layout.h"
#include "ui/canvas/layout/legend.h"
#include "ui/canvas/layout/link_faults.h"
#include "ui/canvas/layout/matrix_row.h"
#include "ui/canvas/layout/producer_card.h"
#include "ui/canvas/layout/records_layout.h"
#include "ui/canvas/layout/topic_heading.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {

namespace {

/// The client that the user chose, or else a real one, or else the first that runs.
template <class Client, class IsChosen>
const Client* shownClient(const std::vector<Client>& clients, const IsChosen& is_chosen) {
  const auto rank = [&](const Client& client) { return is_chosen(client) ? 3 : !client.running ? 0 : client.real ? 2 : 1; };
  return clients.empty() ? nullptr : &*std::ranges::max_element(clients, {}, rank);
}

void chooseClients(Scene& scene) {
  const api::Snapshot& snapshot = *scene.snapshot;
  const ViewState& view = scene.layout.view;
  if (!view.sides) return;
  const api::Caption* followed = explain::followed_record(snapshot);
  const ProducerIndex producer = followed != nullptr ? followed->what.client.producer : view.producer;
  scene.producer = shownClient(snapshot.producers, [producer](const api::ProducerView& each) { return each.index == producer; });
  const api::ConsumerView* consumer =
      shownClient(snapshot.consumers, [&view](const api::ConsumerView& each) { return each.group == view.group; });
  if (!snapshot.groups.empty()) scene.group = snapshot.groups.front().id;
  if (consumer != nullptr) scene.group = consumer->group;
  if (any_of(snapshot.groups, [&view](const api::GroupView& each) { return each.id == view.group; })) scene.group = view.group;
}

/// The buttons that add to the cluster, and the mark of a controller that has no strip.
void addFoot(Scene& scene) {
  const Layout& layout = scene.layout;
  if (layout.foot.isEmpty()) return;
  QRectF line = layout.foot;
  if (layout.view.buttons && api::has(*scene.snapshot, api::Capability::simulation_commands)) {
    addLinkButton(scene, {QStringLiteral("add/topic"), ControlKind::add_topic}, Icon::plus, CanvasText::tr("Topic"), line);
    addLinkButton(scene, {QStringLiteral("add/broker"), ControlKind::add_broker}, Icon::plus, CanvasText::tr("Broker"), line);
  }
  addControllerMark(scene, line);
  line.setLeft(std::max(line.left(), std::min(layout.rows_area.left(), line.right() - 700)));
  addLegend(scene, line);
}

void addMatrix(Scene& scene) {
  const Layout& layout = scene.layout;
  scene.terms.insert(Term::isr);
  addColumns(scene);
  addControllers(scene);
  if (layout.top_topic >= 0) addTopicHeading(scene, layout.top_topic, layout.heading);
  addRows(scene);
  addLinkFaults(scene);
  if (!layout.producer.isEmpty()) addProducerCard(scene, layout.producer);
  if (!layout.group.isEmpty()) addConsumers(scene);
  addFoot(scene);
  addDiedCard(scene);
}

}  // namespace

Scene makeScene(std::shared_ptr<const api::Snapshot> snapshot, const ViewState& view, const Fonts& fonts) {
  Scene scene;
  scene.snapshot = std::move(snapshot);
  scene.picture = Picture(fonts);
  scene.picture.shapes.reserve(512);
  scene.layout = makeLayout(*scene.snapshot, view, fonts);
  chooseClients(scene);
  if (explain::followed_record(*scene.snapshot) != nullptr && view.records.topic.v >= 0) scene.terms.insert(Term::followed);
  if (const api::PartitionView* close = findPartition(*scene.snapshot, view.records))
    addCloseUp(scene, *close);
  else
    addMatrix(scene);
  return scene;
}

void Scene::add(Control control, std::optional<std::size_t> first_shape) {
  control.seen = picture.clip.isNull() ? control.rect : control.rect & picture.clip;
  control.shapes = {first_shape.value_or(picture.shapes.size()), picture.shapes.size()};
  controls.push_back(std::move(control));
}

QRectF Scene::replicaRect(TopicPartition partition, BrokerId broker) const {
  if (records) {
    const RecordsRow* row = records->wanted.partition == partition ? records->row(broker) : nullptr;
    return row != nullptr ? row->rect : QRectF();
  }
  const int row = layout.rowOf(partition);
  const int column = layout.columnOf(broker);
  return row >= 0 && column >= 0 && layout.cellRect(row, column).intersects(layout.rows_area) ? layout.cellRect(row, column)
                                                                                              : QRectF();
}

QRectF Scene::rectOf(const Selection& target) const {
  const Control* control =
      first_where(controls, [&target](const Control& each) { return each.target == target && !each.isButton(); });
  return control != nullptr ? control->seen : QRectF();
}

Selection Scene::placeAt(QPointF point) const {
  const int row = layout.rowAt(point.y());
  const int column = layout.columnAt(point.x());
  const api::PartitionView* partition = row >= 0 ? partitionOf(*snapshot, layout.rows[static_cast<std::size_t>(row)]) : nullptr;
  if (partition == nullptr) return {};
  const api::ReplicaView* replica = column >= 0 ? findReplica(*partition, layout.brokerAt(column).id) : nullptr;
  return replica != nullptr ? Selection::ofReplica(partition->id, replica->broker) : Selection::ofPartition(partition->id);
}

Term Scene::termAt(QPointF point) const {
  const Control* control = at(point);
  const bool is_setting = control != nullptr && (control->isSegment() || control->kind == ControlKind::unclean);
  if (control != nullptr && control->isButton() && !is_setting) return Term::none;
  for (auto shape = picture.shapes.rbegin(); shape != picture.shapes.rend(); ++shape)
    if (shape->subject.term != Term::none && shape->bounds().contains(point)) return shape->subject.term;
  return Term::none;
}

const Control* Scene::find(const QString& id) const {
  return first_where(controls, [&id](const Control& control) { return control.id == id; });
}

const Control* Scene::at(QPointF point) const {
  for (auto control = controls.rbegin(); control != controls.rend(); ++control)
    if (control->seen.contains(point)) return &*control;
  return nullptr;
}

}  // namespace hw::ui::canvas
