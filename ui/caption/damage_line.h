// The figures of what is wrong, beside the caption. A click on one asks why. GUI thread.
#pragma once

#include <QLabel>
#include <vector>

#include "core/explain/damage.h"

namespace hw::ui {

class DamageLine : public QLabel {
  Q_OBJECT

 public:
  explicit DamageLine(QWidget* parent);
  void present(std::vector<explain::Damage> damage);
  /// The figures as they are shown.
  QStringList figures() const;
  /// Call it when the text size, the theme or the language changed.
  void restyle();

 signals:
  void asked(const hw::explain::Damage& damage);

 private:
  std::vector<explain::Damage> damage_;
};

}  // namespace hw::ui
