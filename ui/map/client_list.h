// The producers and consumers beside the map. GUI thread.
#pragma once

#include <QListWidget>
#include <memory>
#include <vector>

#include "core/api/snapshot.h"
#include "ui/shared/selection.h"
#include "ui/theme/theme.h"

namespace hw::ui {

class ClientList : public QListWidget {
  Q_OBJECT
 public:
  struct Row {
    Selection client;
    QString name;
    QString setting;  // acks, or the consumer's group
    QString detail;
    Tone tone = Tone::text_dim;         // of `detail`
    Tone color = Tone::packet_consume;  // of its sign and its links
    bool running = true;
    bool linked = false;  // It uses the broker that was given to apply().
    bool faded = false;   // A broker was given, and it does not use it.
    bool operator==(const Row&) const = default;
  };

  explicit ClientList(QWidget* parent = nullptr);
  /// With a broker, each row says how many of the client's partitions that broker serves. kNoBroker: its status.
  void apply(std::shared_ptr<const api::Snapshot> snapshot, BrokerId broker);
  void select(const Selection& selection);
  const std::vector<Row>& rows() const { return rows_; }
  /// The vertical centre of a row in this widget. A row that is scrolled out of view is at the nearest edge.
  int rowCenter(std::size_t row) const;
  QSize sizeHint() const override;
  QSize minimumSizeHint() const override;

 signals:
  void chosen(hw::ui::Selection client);
  /// A double click or Enter.
  void opened(hw::ui::Selection client);
  /// The client under the pointer, or none.
  void pointedAt(hw::ui::Selection client);
  void menuWanted(hw::ui::Selection client, QPoint global);

 protected:
  bool viewportEvent(QEvent* event) override;
  void contextMenuEvent(QContextMenuEvent* event) override;
  void keyPressEvent(QKeyEvent* event) override;

 private:
  Selection clientAt(int row) const;

  std::shared_ptr<const api::Snapshot> snapshot_;
  std::vector<Row> rows_;
  Selection selection_;
  bool following_ = false;  // The current row is being set by the program.
};

}  // namespace hw::ui
