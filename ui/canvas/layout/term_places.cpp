// Which term a point of the matrix names or shows.
#include <array>
#include <utility>

#include "ui/canvas/layout/legend.h"
#include "ui/canvas/layout/scene.h"

namespace hw::ui::canvas {
namespace {

/// A setting's label is left of its control, within the same card or header.
bool isOnLabel(QPointF at, const QRectF& owner, const QRectF& control) {
  return QRectF(QPointF(owner.left(), control.top()), control.bottomRight()).contains(at) && !control.isEmpty();
}

std::optional<Term> termOfSetting(const Scene& scene, QPointF at) {
  // The labels are in this order, from right to left.
  constexpr std::array kSettings{Term::unclean_election, Term::min_isr, Term::replication_factor};
  for (const TopicHeading& topic : scene.topics)
    for (std::size_t i = 0; i < topic.settings.labels.size(); ++i)
      if (topic.settings.labels[i].rect.contains(at)) return kSettings.at(i);
  for (const HeaderLayout& header : scene.headers)
    if (isOnLabel(at, header.rect, header.lag)) return Term::lag;
  for (const ProducerCard& card : scene.sides.producers)
    if (isOnLabel(at, card.rect, card.acks.back())) return Term::acks;
  return std::nullopt;
}

std::optional<Term> termOfColumn(const Layout& layout, QPointF at) {
  const double x = at.x() - layout.gutter.left();
  if (at.y() < layout.gutter.top() - 20 || at.y() > layout.gutter.bottom() || x < -layout.left_lane || x > layout.gutter.width())
    return std::nullopt;
  const LabelColumns& columns = layout.label_columns;
  if (x < 0) return Term::waiting;
  if (x < columns.replicasLeft() || columns.isr == 0) return Term::partition;
  return x < columns.replicasLeft() + columns.replicas ? Term::replicas : Term::isr;
}

std::optional<Term> termOfControl(const Scene& scene, const Control& control) {
  constexpr std::array kTerms{std::pair(ControlKind::broker, Term::broker),
                              std::pair(ControlKind::heartbeat, Term::controller),
                              std::pair(ControlKind::topic, Term::topic),
                              std::pair(ControlKind::add_topic, Term::topic),
                              std::pair(ControlKind::replication, Term::replication_factor),
                              std::pair(ControlKind::producer, Term::producer),
                              std::pair(ControlKind::consumer, Term::consumer),
                              std::pair(ControlKind::group, Term::group)};
  for (const auto& [kind, term] : kTerms)
    if (kind == control.kind) return term;
  const api::PartitionView* partition = findPartition(*scene.snapshot, control.target.partition);
  if (control.kind != ControlKind::cell || partition == nullptr || partition->leader == api::kUnknownBroker) return std::nullopt;
  return partition->leader == control.target.broker ? Term::leader : Term::follower;
}

}  // namespace

std::optional<Term> termAt(const Scene& scene, QPointF at) {
  if (const std::optional<Term> setting = termOfSetting(scene, at)) return setting;
  const Control* control = scene.at(at);
  if (control != nullptr && control->kind != ControlKind::partition) return termOfControl(scene, *control);
  const Layout& layout = scene.layout;
  if (layout.heartbeats.contains(at)) return Term::controller;
  for (const TextBox& title : scene.sides.titles)
    if (title.rect.contains(at) && at.y() < layout.left.top() + 30)
      return at.x() < layout.left.right() ? Term::producer : Term::consumer;
  return termOfColumn(layout, at);
}

}  // namespace hw::ui::canvas
