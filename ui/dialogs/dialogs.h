// The dialogs: each builds commands, submits them, shows an error from the answer inside itself and closes when it is well. GUI thread.
#pragma once

#include <QDialog>
#include <QPixmap>
#include <functional>
#include <utility>

#include "ui/bridge/host_bridge.h"

class QCheckBox;
class QComboBox;
class QDialogButtonBox;
class QFormLayout;
class QHBoxLayout;
class QLabel;
class QLineEdit;
class QPlainTextEdit;
class QSpinBox;
class QVBoxLayout;

namespace hw::ui {

class LayoutForm;
class LayoutPreview;
class ProducerForm;

/// A dialog with a form, the command it would send, and room for the error of the answer.
class CommandDialog : public QDialog {
  Q_OBJECT
 public:
  CommandDialog(const QString& title, const QString& okText, HostBridge& bridge, QWidget* parent);
  /// The commands that OK sends, in order; each after the one before it went well.
  virtual std::vector<Command> commands() const = 0;
  QString error() const;
  /// Asked before the commands are sent; it calls what it is given when they may be.
  void setGate(std::function<void(std::function<void()>)> gate) { gate_ = std::move(gate); }

 public slots:
  void send();

 protected:
  /// A sentence when the fields cannot make a command.
  virtual QString problem() const { return {}; }
  /// A plain sentence that is shown above Kafka's own text when a command is rejected.
  virtual QString whyRejected() const { return {}; }
  /// If it is false, the dialog closes when its commands are submitted, and the status bar shows their results.
  virtual bool waitsForResult() const { return true; }
  /// Adds it to `form`, or else to the dialog's own form.
  void addField(const QString& label, QWidget* field, const QString& tip = {}, QFormLayout* form = nullptr);
  void addWide(QWidget* widget);
  /// Puts it right of the form.
  void addBeside(QWidget* widget);
  /// Shows or hides the row of a field.
  void showField(QWidget* field, bool shown);
  /// Shows the command line again; call when a field changed.
  void preview();
  /// The equivalent command is shown by default.
  void showCommand(bool shown);
  /// Keeps room for this many lines of the command, so that the buttons stay in place while the user types.
  void reservePreview(int lines);
  HostBridge& bridge() const { return bridge_; }

 private:
  void sendFrom(std::size_t index, const std::vector<Command>& all);
  HostBridge& bridge_;
  QFormLayout* form_;
  QHBoxLayout* columns_;
  QLabel* error_;
  QLabel* line_;
  bool shows_command_ = true;
  QDialogButtonBox* buttons_;
  std::function<void(std::function<void()>)> gate_;
};

class NewClusterDialog : public CommandDialog {
  Q_OBJECT
 public:
  NewClusterDialog(HostBridge& bridge, QWidget* parent);
  std::vector<Command> commands() const override;

 protected:
  QString problem() const override;

 private:
  std::vector<Command> commands(bool with_topic) const;
  QWidget* makeMoreOptions();
  /// Shows the layout's brokers, and lowers the replication factor to them. The chosen factor returns with enough brokers.
  void followLayout();
  void showLayout();
  LayoutForm* racks_;
  LayoutPreview* picture_;
  QComboBox *preset_, *key_;
  QSpinBox *brokers_, *zones_, *partitions_, *replication_, *rate_, *first_id_, *seed_;
  QPlainTextEdit* settings_;
  QCheckBox *article_, *combined_;
};

class CreateTopicDialog : public CommandDialog {
  Q_OBJECT
 public:
  CreateTopicDialog(HostBridge& bridge, QWidget* parent);
  std::vector<Command> commands() const override;
  QLineEdit* nameEdit() const { return name_; }
  QSpinBox* replicationSpin() const { return replication_; }

 protected:
  QString problem() const override;
  QString whyRejected() const override;

 private:
  void showDownBrokers();
  QLabel* down_brokers_;
  QLineEdit *name_, *assignment_;
  QSpinBox *partitions_, *replication_, *min_isr_;
  QPlainTextEdit* settings_;
};

class StartProducerDialog : public CommandDialog {
  Q_OBJECT
 public:
  StartProducerDialog(HostBridge& bridge, QWidget* parent);
  std::vector<Command> commands() const override;

 private:
  QLineEdit* name_;
  QComboBox* topic_;
  ProducerForm* form_;
};

class StartConsumerDialog : public CommandDialog {
  Q_OBJECT
 public:
  StartConsumerDialog(HostBridge& bridge, QWidget* parent);
  std::vector<Command> commands() const override;

 private:
  QLineEdit *name_, *group_;
  QComboBox *topic_, *protocol_, *assignor_, *reset_;
  QCheckBox* static_member_;
};

/// Shows what a reassignment would add and remove before it is sent.
class ReassignDialog : public CommandDialog {
  Q_OBJECT
 public:
  ReassignDialog(TopicPartition partition, HostBridge& bridge, QWidget* parent);
  /// Proposes that the one broker's replica goes to the other.
  void propose(BrokerId from, BrokerId to);
  std::vector<Command> commands() const override;
  QString previewText() const;

 protected:
  QString problem() const override;

 private:
  std::vector<BrokerId> wanted() const;
  void showPreview();
  TopicPartition partition_;
  cmd::PartitionName name_;
  std::vector<BrokerId> now_;
  QLineEdit* replicas_;
  QSpinBox* throttle_;
  QLabel* preview_label_;
};

/// Reads "key=value" lines. Returns an error that names the first malformed line, or an empty string.
QString parseSettings(const QString& text, cmd::Settings* out);
/// "1,2,3"; false when a word is not a number.
bool parseIds(const QString& text, std::vector<BrokerId>* out);

/// What a key does.
struct KeyLine {
  QString keys, meaning;
};
/// `lines` says them, again in another language.
void showKeys(QWidget* parent, const std::function<std::vector<KeyLine>()>& lines);
/// A word of the picture, with its mark if it has one.
struct WordLine {
  QPixmap mark;
  QString word, meaning;
};
void showWords(QWidget* parent, const std::function<std::vector<WordLine>()>& lines);
void showAbout(QWidget* parent);

/// Asks first if the change would reject writes, or if a reassignment is in its way. Returns the commands that the user chose.
std::vector<Command> confirmReplicationFactor(QWidget& parent, const api::Snapshot& snapshot, const cmd::TopicReplication& change);

}  // namespace hw::ui
