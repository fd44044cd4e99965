// The summary of a replayed incident. Each statement leads to its moment and shows the lines that it rests on. GUI thread.
#pragma once

#include <QWidget>
#include <memory>

#include "core/api/replay.h"

class QComboBox;
class QProgressBar;
class QPushButton;
class QTextBrowser;

namespace hw::ui {

class IncidentPanel : public QWidget {
  Q_OBJECT
 public:
  explicit IncidentPanel(QWidget* parent = nullptr);
  void apply(const std::shared_ptr<const api::ReplayView>& replay);

 signals:
  void statementPicked(const hw::api::Statement& statement);
  void cancelRequested();
  void saveRequested();
  void reportRequested();

 private:
  /// Those of the chosen incident, or of all.
  const std::vector<api::Statement>& statements() const;
  void listIncidents();
  void showChosenIncident();
  void showSummary();
  void scrollToPicked();
  void pick(int index);

  QProgressBar* progress_;
  QPushButton* cancel_;
  QPushButton* save_;
  QPushButton* report_;
  QComboBox* incidents_;
  QTextBrowser* summary_;
  std::shared_ptr<const api::ReplayView> replay_;
  /// The statement whose source lines are shown, or -1.
  int picked_ = -1;
};

}  // namespace hw::ui
