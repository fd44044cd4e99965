// The topics as kafka-topics describes them, and the command that does so on a real cluster. GUI thread.
#pragma once

#include "ui/bridge/host_bridge.h"
#include "ui/docks/live_panel.h"
#include "ui/docks/topic_description.h"

class QComboBox;
class QPlainTextEdit;
class QToolButton;

namespace hw::ui {

class CopyLine;

class DescribePanel : public LivePanel {
  Q_OBJECT
 public:
  explicit DescribePanel(HostBridge& bridge, QWidget* parent = nullptr);
  QWidget* focusTarget() override;
  /// The height at which this many lines of output need no scrolling. It depends on the system's monospace font.
  int heightForLines(int lines) const;
  /// Sets the columns again after the text size changed.
  void realign();
  /// The command of the last click, for people to learn from.
  void setLastCommand(const QString& line, const QString& tool);

 protected:
  void refresh(const api::Snapshot& snapshot) override;
  /// Shows the topic of a selection, if it has one.
  void follow(const Selection& selection) override;

 private:
  void fillTopics(const api::Snapshot& snapshot);
  cmd::Describe command(const api::Snapshot& snapshot) const;
  void copyToolOutput();
  void colour();

  HostBridge& bridge_;
  QComboBox* topics_;
  QPlainTextEdit* view_;
  QToolButton* copy_;
  CopyLine* tool_;
  CopyLine* last_;
  TopicIndex topic_{-1};
  bool chosen_ = false;  // a person chose it
  std::vector<DescriptionLine> lines_;
};

}  // namespace hw::ui
