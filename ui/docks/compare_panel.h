// Runs an accident again under each combination of some settings, and shows what each costs and saves. GUI thread.
#pragma once

#include <QComboBox>
#include <QLineEdit>
#include <QPushButton>
#include <QSpinBox>
#include <QTableView>

#include "ui/bridge/host_bridge.h"
#include "ui/docks/compare_chart.h"
#include "ui/docks/live_panel.h"

class QLabel;
class QSplitter;

namespace hw::ui {

class ComparePanel : public LivePanel {
  Q_OBJECT
 public:
  explicit ComparePanel(HostBridge& bridge, QWidget* parent = nullptr);
  QWidget* focusTarget() override { return run_; }
  QComboBox* accident() const { return accident_; }
  /// "acks=0,1,all min.insync.replicas=1,2,3"
  QLineEdit* vary() const { return vary_; }
  QPushButton* button() const { return run_; }
  QTableView* table() const { return table_; }
  CompareModel* model() const { return model_; }
  CompareChart* chart() const { return chart_; }
  QLabel* said() const { return said_; }
  /// Offers the whole scenario of a simulated incident, and chooses it. The current run has only the part that has played.
  void setIncident(const QByteArray& scenario);

 public slots:
  void run();

 signals:
  /// The newest table is wanted as a page.
  void pageRequested();
  void messageRequested(const QString& text);

 protected:
  void refresh(const api::Snapshot& snapshot) override;
  void resizeEvent(QResizeEvent* event) override;

 private:
  void fillAccidents();
  void say(const QString& sentence);
  void fitColumns();
  void fitRows();
  void choose(int place);
  /// The run of that row, as a branch beside this one.
  void open(int place);

  HostBridge& bridge_;
  QByteArray incident_;
  QComboBox* accident_;
  QLineEdit* vary_;
  QSpinBox* seeds_;
  QPushButton *run_, *save_;
  CompareModel* model_;
  QTableView* table_;
  CompareChart* chart_;
  QSplitter* split_;
  QSize fitted_;  // The widths that the table needed and the splitter had when it was last moved.
  QLabel* said_;
  bool own_ = true;  // the commands of the run shown,
  std::uint64_t cluster_ = 0;  // in that cluster
};

}  // namespace hw::ui
