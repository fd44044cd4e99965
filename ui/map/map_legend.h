// What the marks of the map mean, in one line. GUI thread.
#pragma once

#include <QWidget>

namespace hw::ui {

class MapLegend : public QWidget {
  Q_OBJECT
 public:
  explicit MapLegend(QWidget* parent = nullptr);
  /// Narrow tiles show a broker's id and its leader count without words.
  void setExplainsNumbers(bool on);
  QSize sizeHint() const override;
  QSize minimumSizeHint() const override { return {0, sizeHint().height()}; }

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  bool explains_numbers_ = false;
};

}  // namespace hw::ui
