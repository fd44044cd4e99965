// The cluster as an export shows it: the matrix, one partition's records or the map, without buttons. GUI thread.
#pragma once

#include <QImage>
#include <QTransform>
#include <memory>
#include <optional>
#include <vector>

#include "ui/canvas/layout/picture.h"
#include "ui/canvas/widget/cluster_canvas.h"
#include "ui/lessons/lesson_targets.h"

namespace hw::ui {

inline constexpr int kFilmFramesPerSecond = 4;
/// A scene is laid out at least this wide.
inline constexpr int kSceneWidth = 1280;

class ClusterMap;

struct FilmView {
  /// Without a choice, the size of the cluster decides, as in the window.
  std::optional<bool> map;
  /// The window's canvas, whose options, zoom and partition the scene takes over. It may be null.
  const ClusterCanvas* like = nullptr;
};

class FilmScene {
 public:
  /// The scene is laid out at a readable width, and scaled to `size` when it is painted.
  FilmScene(QSize size, FilmView view);
  ~FilmScene();

  void show(const std::shared_ptr<const api::Snapshot>& snapshot, std::shared_ptr<const explain::RecentChanges> changes,
            const ShownTargets& targets);
  /// The `taker` is that of ClusterCanvas::paintScene. The map has no picture for it.
  void paint(QPainter& painter, const QRectF& target, const canvas::PictureTaker& taker = {});
  /// The same as pixels. Only what has changed since the last call is painted.
  const QImage& bitmap();
  QSize size() const { return size_; }
  bool isDense() const { return is_dense_; }
  ClusterCanvas& canvas() { return canvas_; }
  /// Lays the canvas out at another width.
  void setLayoutWidth(int width);
  /// From now on, a second scene shows the same without its clients, at the width of a phone.
  void addPhoneScene();
  /// It is null without one.
  FilmScene* phoneScene() { return phone_.get(); }
  /// The cards of the producers or consumers if the step is about one, in the coordinates of size(). It is empty for any other
  /// subject.
  QRectF clientCards() const;

 private:
  void showMap(const std::shared_ptr<const api::Snapshot>& snapshot);

  QSize size_;
  FilmView view_;
  bool is_dense_ = false;
  /// The moment that was shown last, and how many moments have been shown.
  Time shown_at_ = kNever;
  int frames_ = 0;
  ClusterCanvas canvas_;
  /// It exists while the map is shown.
  std::unique_ptr<ClusterMap> map_;
  std::unique_ptr<FilmScene> phone_;
  bool is_phone_ = false;
  QStringList client_ids_;
  QImage bitmap_;
  /// What `bitmap_` shows, and where. There are no shapes if it must be painted whole.
  std::vector<canvas::Shape> painted_;
  QTransform painted_transform_;
};

}  // namespace hw::ui
