// Where things are: regions, broker columns and partition rows. Pure geometry from a snapshot and a view.
#pragma once

#include <QRectF>
#include <QString>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <unordered_map>

#include "core/api/snapshot.h"
#include "core/api/snapshot_lookup.h"
#include "core/explain/racks.h"
#include "core/explain/recent_events.h"
#include "ui/canvas/layout/differences.h"
#include "ui/canvas/layout/fonts.h"

namespace hw::ui::canvas {

class OffsetMotion;
struct Spotlight;

/// A lag that the hand holds, and the cluster does not know yet.
struct Held {
  BrokerId broker{-1};
  Duration lag;
};

/// What of the picture is looked at. Sizes in logical pixels.
struct ViewState {
  QSizeF size{1200, 700};
  double zoom = 1;
  double scroll_x = 0, scroll_y = 0;
  bool show_control = false, show_internal = false, fold = false, sides = true;
  bool details = false;  // Adds the figures, timers and labels that the picture leaves out.
  bool presenting = false;
  bool hides_predictions = false;  // Such as the next leader. An audience may want to guess them.
  bool buttons = true;         // An exported picture has none.
  ConsumerIndex consumer{-1};  // The selected one, whose lag the close-up draws large.
  ProducerIndex producer{-1};  // The producer and the group that the user chose to see.
  std::optional<std::string> group;
  BrokerId pointed{-1};      // The broker under the pointer or the keyboard focus.
  QString hovered, pressed;  // The ids of controls.
  Held held;
  Compared compared;
  std::shared_ptr<const explain::RecentChanges> changes;  // May be null.
  bool offers_comparison = false;                         // The run can be repeated with other settings.
  std::shared_ptr<const Spotlight> spotlight;  // Set while a lesson or a demo plays. Its text replaces the canvas's explanations.
  TopicPartition records;                      // The partition of the close-up. It is not set in the matrix.
  std::int64_t records_from = -1;              // first offset in sight; -1: the newest records, and on with them
  double records_zoom = 1;
  OffsetMotion* motion = nullptr;  // Lets the close-up's axis glide. Without it, the axis is at rest.
};

/// One line of the table of partitions. y counts from the top of the rows' content, before scrolling.
struct Row {
  int topic = -1;      // position in Snapshot::topics
  int partition = -1;  // position in TopicView::partitions; -1: the topic's heading
  int count = 1;       // partitions folded into it
  double y = 0, h = 0;
};

/// The widths of the parts of a row's label, from left to right.
struct LabelColumns {
  double name = 0, replicas = 0, isr = 0;
  double width() const { return name + replicas + isr; }
};

struct Layout {
  ViewState view;
  QRectF producer, group;  // The corners above the rows. They are empty without clients.
  QRectF heading;          // Above the brokers, where a topic's settings cannot be mistaken for those of a broker.
  int top_topic = -1;      // Its topic, which is that of the first row in sight, as a position in Snapshot::topics.
  QRectF strip;            // The quorum or ZooKeeper. It is empty if there is neither, or if the racks hold the controllers.
  QRectF rack_band;        // It is empty unless there are several racks.
  std::shared_ptr<const explain::Racks> racks;  // Never null. It points into the snapshot.
  std::vector<const api::BrokerView*> brokers;  // By column. Those of a rack are together.
  QRectF headers;                               // the band of broker headers
  QRectF bus;                // the gap below them, for the faults of links and for messages that belong to no partition
  QRectF gutter;             // The labels and the gates, left of the cells.
  QRectF rows_area;          // The cells.
  QRectF unread, consumers;  // Right of the cells.
  LabelColumns label_columns;
  QRectF foot;          // The line of the legend. A low canvas has none.
  QRectF scroll_bar;    // vertical, with marks of trouble; empty when all rows fit
  QRectF scroll_bar_x;  // horizontal; empty when all columns fit
  double notes_h = 0;   // The part of `headers` that holds fault notes and log directory gauges.
  double column_w = 0, column_gap = 0, column_x0 = 0;
  double row_h = 0, row_gap = 0, content_h = 0, content_w = 0;
  double max_scroll_x = 0, max_scroll_y = 0;
  std::vector<Row> rows;
  std::vector<std::vector<int>> row_of;              // [topic position][partition] -> row, -1 when hidden
  std::unordered_map<int, int> column_of, topic_of;  // broker id -> column, topic index -> position

  int columns() const { return static_cast<int>(column_of.size()); }
  const api::BrokerView& brokerAt(int column) const { return *brokers[static_cast<std::size_t>(column)]; }
  double columnX(int column) const { return column_x0 + column * (column_w + column_gap); }
  QRectF headerRect(int column) const { return {columnX(column), headers.top(), column_w, headers.height()}; }
  /// A broker's header and cells.
  QRectF columnRect(int column) const;
  double rowY(int row) const { return rows_area.top() - view.scroll_y + rows[static_cast<std::size_t>(row)].y; }
  QRectF rowRect(int row) const;
  /// The place of a replica in this row and column; also where the broker has none.
  QRectF cellRect(int row, int column) const;
  /// First visible row and one past the last.
  std::pair<int, int> visibleRows() const;
  std::pair<int, int> visibleColumns() const;
  int rowAt(double y) const;     // -1: none
  int columnAt(double x) const;  // -1: none; gaps belong to none
  int columnOf(BrokerId broker) const;
  int rowOf(TopicPartition tp) const;
};

inline constexpr double kCanvasMargin = 12;

/// In the close-up, only the racks, the producer's width and the foot are set.
Layout makeLayout(const api::Snapshot& snapshot, const ViewState& view, const Fonts& fonts);

/// "P2".
inline QString partitionLabel(PartitionIndex partition) { return QLatin1Char('P') + QString::number(partition.v); }

const api::PartitionView* partitionOf(const api::Snapshot& s, const Row& row);
inline const api::PartitionView* findPartition(const api::Snapshot& s, TopicPartition tp) { return api::partition_in(s, tp); }
inline const api::TopicView* findTopic(const api::Snapshot& s, TopicIndex index) { return api::topic_in(s, index); }
inline const api::BrokerView* findBroker(const api::Snapshot& s, BrokerId id) { return api::broker_in(s, id); }
inline const api::ReplicaView* findReplica(const api::PartitionView& p, BrokerId id) { return api::replica_in(p, id); }
inline const api::ProducerView* findProducer(const api::Snapshot& s, ProducerIndex c) { return api::producer_in(s, c); }
inline const api::ConsumerView* findConsumer(const api::Snapshot& s, ConsumerIndex c) { return api::consumer_in(s, c); }
const api::PacketView* findPacket(const api::Snapshot& s, MessageId id);

/// Two partitions with the same value look the same but for their offsets.
std::uint64_t foldKey(const api::PartitionView& p);

}  // namespace hw::ui::canvas
