// Writes and reads per second on the timeline's axis, with each stall and loss. GUI thread.
#pragma once

#include <QWidget>
#include <memory>
#include <optional>
#include <vector>

#include "core/api/command.h"
#include "core/api/experience.h"
#include "core/api/snapshot.h"

namespace hw::ui {

class TimeTrack;

class ClientChart : public QWidget {
  Q_OBJECT
 public:
  /// A stall or a loss.
  struct Mark {
    QRectF rect;
    bool is_loss = false;
    /// The longest form is first.
    QStringList labels;
    QString tip;
    /// The label of a stall when it stands apart from its gap.
    QString distant_label;
    /// A click asks this question at that moment. Without a moment, it asks at the present.
    std::optional<Time> moment;
    std::optional<cmd::Why> question;
  };

  /// It belongs directly above the track, with the same width.
  ClientChart(TimeTrack& track, QWidget* parent);
  void apply(const std::shared_ptr<const api::Snapshot>& snapshot);
  /// The height that the timeline shares with the canvas. The chart is hidden if the partitions need it all.
  void setRoom(int height);
  /// The details add the reads, the rates and the reasons of stalls.
  void setShowsDetails(bool on);
  std::vector<Mark> marks() const;
  QSize sizeHint() const override { return {0, maximumHeight()}; }

 signals:
  void seekRequested(hw::Time when);
  void whyRequested(const hw::cmd::Why& question);
  void messageRequested(const QString& text);

 protected:
  void paintEvent(QPaintEvent* event) override;
  void mousePressEvent(QMouseEvent* event) override;
  bool event(QEvent* event) override;
  bool eventFilter(QObject* watched, QEvent* event) override;

 private:
  void refresh();
  const api::RecordFlow& flowOf(int row) const;
  QRectF rowRect(int row) const;
  void addStalls(int row, std::vector<Mark>& marks) const;
  void addLosses(std::vector<Mark>& marks) const;
  std::optional<Mark> markAt(QPointF at) const;
  void paintFlow(QPainter& painter, int row) const;
  void paintLabels(QPainter& painter, const std::vector<Mark>& marks) const;

  TimeTrack& track_;
  std::shared_ptr<const api::Snapshot> snapshot_;
  int room_ = 0;
  int rows_ = 0;
  bool details_ = true;
  /// A hash of what is painted. In a healthy run it changes once per second.
  std::size_t look_ = 0;
  /// It is asked when its moment is shown.
  std::optional<Mark> clicked_;
};

}  // namespace hw::ui
