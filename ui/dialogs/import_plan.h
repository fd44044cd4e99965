// What a reassignment is to reach, and what it takes: before a cluster is opened. GUI thread.
#pragma once

#include <QWidget>

#include "core/api/imported.h"

class QCheckBox;
class QComboBox;
class QLabel;
class QLineEdit;
class QPlainTextEdit;
class QPushButton;
class QSpinBox;
class QTreeWidget;

namespace hw::ui {

class ImportPlan : public QWidget {
  Q_OBJECT
 public:
  explicit ImportPlan(QWidget* parent = nullptr);
  /// Adds what is wanted of the reassignment.
  void ask(api::ImportWanted& wanted) const;
  void tell(const api::Imported& found);

 signals:
  /// Something else is wanted.
  void changed();
  /// The cluster with this reassignment under way.
  void runRequested();

 private:
  void buildGoals();
  void buildPlan();
  void tellSum(const api::Imported::Plan& plan);
  void tellBrokers(const api::Imported& found);
  void showPart();

  QLineEdit* drain_;
  QCheckBox* spread_;
  QCheckBox* balance_;
  QSpinBox *replicas_, *batch_, *throttle_;
  QLabel* sum_;
  QTreeWidget* brokers_;
  QPlainTextEdit* text_;
  QComboBox* part_;
  QPushButton *copy_json_, *copy_, *run_;
  std::vector<api::Imported::Part> parts_;
};

}  // namespace hw::ui
