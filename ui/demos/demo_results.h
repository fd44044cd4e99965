// The results of a demo's two variants, side by side below the caption. GUI thread.
#pragma once

#include <QWidget>
#include <array>

class QLabel;

namespace hw::ui {

class Demos;

class DemoResults : public QWidget {
  Q_OBJECT

 public:
  /// It is hidden until both variants have run.
  DemoResults(const Demos& demos, QWidget* parent);

 private:
  void refresh();

  const Demos& demos_;
  std::array<QLabel*, 2> settings_{};
  std::array<QLabel*, 2> sentences_{};
};

}  // namespace hw::ui
