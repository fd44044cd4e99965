// One snapshot, laid out: its picture and its controls. It is made again whenever the snapshot or the view changes.
#pragma once

#include <QRectF>
#include <QString>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "ui/canvas/layout/control.h"
#include "ui/canvas/layout/layout.h"
#include "ui/canvas/layout/picture.h"

namespace hw::ui::canvas {

struct RecordsLayout;

struct Scene {
  std::shared_ptr<const api::Snapshot> snapshot;
  Layout layout;
  Picture picture;
  /// They are in the order of Tab, and later ones lie on top.
  std::vector<Control> controls;
  /// The producer whose queues are drawn. It is null if there is none.
  const api::ProducerView* producer = nullptr;
  /// The group whose members are beside the rows. Consumers without a group have the empty id.
  std::optional<std::string> group;
  /// The marks that the legend names.
  std::set<Term> terms;
  QRectF legend;
  /// It is set in the close-up, which has no rows and columns.
  std::shared_ptr<const RecordsLayout> records;

  const Fonts& fonts() const { return picture.fonts(); }
  /// The picture's clip cuts the control. The shapes from `first_shape` on are its own.
  void add(Control control, std::optional<std::size_t> first_shape = {});

  /// The place of a replica in either view. It is empty if the replica is out of sight.
  QRectF replicaRect(TopicPartition partition, BrokerId broker) const;
  /// The place of the first control with this target, or an empty rectangle.
  QRectF rectOf(const Selection& target) const;
  /// The replica at a point of the matrix, or else the partition of that row.
  Selection placeAt(QPointF point) const;
  /// The term that is shown there.
  Term termAt(QPointF point) const;
  const Control* find(const QString& id) const;
  /// The topmost control there, or null.
  const Control* at(QPointF point) const;
};

Scene makeScene(std::shared_ptr<const api::Snapshot> snapshot, const ViewState& view, const Fonts& fonts);

}  // namespace hw::ui::canvas
