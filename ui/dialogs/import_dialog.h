// Texts about a real cluster, and what was found in them, before it is opened. GUI thread.
#pragma once

#include <QDialog>
#include <QTimer>
#include <functional>
#include <memory>

#include "ui/bridge/host_bridge.h"

class QCheckBox;
class QComboBox;
class QLabel;
class QLineEdit;
class QPlainTextEdit;
class QPushButton;
class QTreeWidget;

namespace hw::ui {

class ImportPlan;

class ImportDialog : public QDialog {
  Q_OBJECT
 public:
  ImportDialog(HostBridge& bridge, QWidget* parent);
  void addFiles(const QStringList& paths);
  /// Reads all again, at once.
  void look();
  /// Asked before the cluster takes the place of the one there is; it calls what it is given when it may.
  void setGate(std::function<void(std::function<void()>)> gate) { gate_ = std::move(gate); }

 signals:
  /// It is there; `text` says what.
  void opened(const QString& text);
  /// So too, and a person wants to see this of it; `cluster`: its number in snapshots.
  void placeWanted(const hw::api::Imported::Place& place, std::uint64_t cluster);

 protected:
  void dragEnterEvent(QDragEnterEvent* event) override;
  void dropEvent(QDropEvent* event) override;

 private:
  void buildInput();
  void buildFound();
  void askForFiles();
  api::ImportWanted wanted() const;
  /// After a person has stopped typing for a moment.
  void lookSoon() { soon_.start(); }
  void tell(const api::Imported& found);
  void tellRemarks(const api::Imported& found);
  /// With the reassignment under way or not, and with its place selected if there is one.
  void openIt(bool under_way = false, const api::Imported::Place& place = {});

  HostBridge& bridge_;
  std::function<void(std::function<void()>)> gate_;
  QTimer soon_;
  quint64 asked_ = 0;  // only the newest answer is shown
  QStringList files_, sources_;
  QPlainTextEdit* text_;
  QLabel *names_, *sum_;
  QLineEdit* address_;
  QString from_;  // of the cluster that was asked
  QTreeWidget* remarks_;
  std::vector<api::Imported::Place> places_;  // of the remarks
  ImportPlan* plan_;
  QLabel* which_;
  QComboBox* choice_;
  QCheckBox* meant_;
  QPushButton* open_;
};

}  // namespace hw::ui
