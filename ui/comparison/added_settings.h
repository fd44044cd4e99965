// The button that adds a setting to the rows of the grid, and a button for each added one that removes it. GUI thread.
#pragma once

#include <QWidget>
#include <memory>

#include "core/api/compare_grid.h"

class QHBoxLayout;
class QMenu;

namespace hw::ui {

class AddedSettings : public QWidget {
  Q_OBJECT

 public:
  explicit AddedSettings(QWidget* parent);
  /// The grid gives the cluster's size and version for the menu. It may be null.
  void present(std::shared_ptr<const api::CompareGrid> grid, const std::vector<std::string>& vary);
  QMenu* menu() const { return menu_; }

 signals:
  /// Each is a setting and its values, as CompareWanted has them.
  void changed(const std::vector<std::string>& vary);

 private:
  void fillMenu();
  void askForSetting();
  void add(const QString& setting);

  std::shared_ptr<const api::CompareGrid> grid_;
  std::vector<std::string> vary_;
  QMenu* menu_;
  QHBoxLayout* added_;
};

}  // namespace hw::ui
