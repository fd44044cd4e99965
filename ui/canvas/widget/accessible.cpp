// Lets screen readers see the controls that the canvas paints. GUI thread.

#include <QAccessible>
#include <QAccessibleWidget>
#include <QWidget>
#include <algorithm>
#include <map>

#include "ui/canvas/widget/canvas_impl.h"
#include "ui/canvas/widget/cluster_canvas.h"

namespace hw::ui {

using canvas::Control;
using canvas::ControlKind;

/// The canvas as a list of children, one for each control in sight; and as a table: partitions are its rows, brokers its columns, all of them, in
/// sight or not.
class CanvasAccessible : public QAccessibleWidget, public QAccessibleTableInterface {
 public:
  explicit CanvasAccessible(ClusterCanvas* widget) : QAccessibleWidget(widget, QAccessible::Pane), widget_(widget), canvas_(*widget->d_) {}
  void* interface_cast(QAccessible::InterfaceType t) override {
    if (t == QAccessible::TableInterface && rowCount() > 0) return static_cast<QAccessibleTableInterface*>(this);
    return QAccessibleWidget::interface_cast(t);
  }
  ~CanvasAccessible() override;
  int childCount() const override { return static_cast<int>(widget_->controlIds().size()); }
  QAccessibleInterface* child(int index) const override {
    const QStringList ids = widget_->controlIds();
    return index >= 0 && index < ids.size() ? childFor(ids[index]) : nullptr;
  }
  int indexOfChild(const QAccessibleInterface* child) const override;
  QAccessibleInterface* childAt(int x, int y) const override {
    canvas_.ensure();
    const Control* c = canvas_.scene.at(widget_->mapFromGlobal(QPoint(x, y)));
    return c ? childFor(c->id) : nullptr;
  }
  QAccessibleInterface* focusChild() const override {
    return canvas_.focused.isEmpty() ? nullptr : childFor(canvas_.focused);
  }
  QAccessibleInterface* childFor(const QString& id, const Control& unseen = {}) const;

  QAccessibleInterface* caption() const override { return nullptr; }
  QAccessibleInterface* summary() const override { return nullptr; }
  QAccessibleInterface* cellAt(int row, int column) const override;
  int selectedCellCount() const override { return 0; }
  QList<QAccessibleInterface*> selectedCells() const override { return {}; }
  QString columnDescription(int column) const override { return inColumns(column) ? canvas::CanvasText::tr("Broker %1").arg(brokers()[at(column)]->id.v) : QString(); }
  QString rowDescription(int row) const override {
    const auto all = partitions();
    return row >= 0 && row < static_cast<int>(all.size()) ? QString::fromStdString(all[at(row)]->name) : QString();
  }
  int selectedColumnCount() const override { return 0; }
  int selectedRowCount() const override { return 0; }
  int columnCount() const override { return canvas_.snapshot ? static_cast<int>(brokers().size()) : 0; }
  int rowCount() const override { return static_cast<int>(partitions().size()); }
  QList<int> selectedColumns() const override { return {}; }
  QList<int> selectedRows() const override { return {}; }
  bool isColumnSelected(int) const override { return false; }
  bool isRowSelected(int) const override { return false; }
  bool selectRow(int) override { return false; }
  bool selectColumn(int) override { return false; }
  bool unselectRow(int) override { return false; }
  bool unselectColumn(int) override { return false; }
  void modelChange(QAccessibleTableModelChangeEvent*) override {}

  /// As the rows of the table stand. None while one partition is shown record by record.
  std::vector<const api::PartitionView*> partitions() const {
    canvas_.ensure();
    std::vector<const api::PartitionView*> out;
    if (!canvas_.snapshot || canvas_.scene.records) return out;
    for (const canvas::Row& row : canvas_.scene.layout.rows)
      if (row.partition >= 0) out.push_back(canvas::partitionOf(*canvas_.snapshot, row));
    return out;
  }
  ClusterCanvas* shown() const { return widget_; }
  CanvasImpl& canvas() const { return canvas_; }
  void setFocus(const QString& id) {
    widget_->setFocus(Qt::OtherFocusReason);
    widget_->focusControl(id);
  }

 private:
  static std::size_t at(int i) { return static_cast<std::size_t>(i); }
  /// In the order of the columns on the screen, which groups them by rack.
  const std::vector<const api::BrokerView*>& brokers() const {
    canvas_.ensure();
    return canvas_.scene.layout.brokers;
  }
  bool inColumns(int column) const { return column >= 0 && column < columnCount(); }
  ClusterCanvas* widget_;
  CanvasImpl& canvas_;
  mutable std::map<QString, QAccessible::Id> children_;
};

namespace {

class ControlAccessible : public QAccessibleInterface,
                          public QAccessibleActionInterface,
                          public QAccessibleValueInterface,
                          public QAccessibleTableCellInterface {
 public:
  /// `unseen`: stands for it where it is out of sight; without an id nothing does.
  ControlAccessible(CanvasAccessible* parent, QString id, Control unseen) : parent_(parent), id_(std::move(id)), unseen_(std::move(unseen)) {}
  const QString& id() const { return id_; }
  /// A topic of the same name may be another one.
  void setUnseen(Control unseen) { unseen_ = std::move(unseen); }

  bool isValid() const override { return control() != nullptr; }
  QObject* object() const override { return nullptr; }
  QAccessibleInterface* parent() const override { return parent_; }
  QAccessibleInterface* child(int) const override { return nullptr; }
  QAccessibleInterface* childAt(int, int) const override { return nullptr; }
  int childCount() const override { return 0; }
  int indexOfChild(const QAccessibleInterface*) const override { return -1; }
  QRect rect() const override {
    const QRect r = parent_->shown()->controlRect(id_).toRect();
    return r.translated(parent_->shown()->mapToGlobal(QPoint(0, 0)));
  }
  QString text(QAccessible::Text t) const override {
    switch (t) {
      case QAccessible::Name: return control() ? parent_->canvas().nameOf(*control()) : QString();
      case QAccessible::Description: return control() ? parent_->canvas().tipOf(*control()).words() : QString();
      case QAccessible::Value: {
        const Control* c = control();
        if (c && c->kind == ControlKind::lag) return canvas::durationText(Duration{currentValue().toLongLong() * 1000});
        return {};
      }
      default: return {};
    }
  }
  void setText(QAccessible::Text, const QString&) override {}
  QAccessible::Role role() const override {
    const Control* c = control();
    if (!c) return QAccessible::NoRole;
    if (c->isSegment()) return QAccessible::RadioButton;
    if (c->isButton()) return c->kind == ControlKind::unclean ? QAccessible::CheckBox : QAccessible::Button;
    switch (c->kind) {
      case ControlKind::broker: return QAccessible::ColumnHeader;
      case ControlKind::lag: return QAccessible::Slider;
      case ControlKind::partition: return QAccessible::RowHeader;
      case ControlKind::cell: return QAccessible::Cell;
      case ControlKind::topic:
      case ControlKind::records_head:
      case ControlKind::group: return QAccessible::Heading;
      default: return QAccessible::Grouping;
    }
  }
  QAccessible::State state() const override {
    QAccessible::State s;
    const Control* c = control();
    if (!c) {
      s.invalid = true;
      return s;
    }
    s.focusable = true;
    s.focused = parent_->shown()->hasFocus() && parent_->canvas().focused == id_;
    s.disabled = !c->enabled();
    s.selectable = !c->isButton();
    s.selected = s.selectable && parent_->canvas().isChosen(c->target);
    s.checkable = c->isSegment() || c->kind == ControlKind::unclean;
    s.checked = s.checkable && c->on;
    return s;
  }
  void* interface_cast(QAccessible::InterfaceType t) override {
    if (t == QAccessible::ActionInterface) return static_cast<QAccessibleActionInterface*>(this);
    const Control* c = control();
    if (t == QAccessible::ValueInterface && c && c->kind == ControlKind::lag) return static_cast<QAccessibleValueInterface*>(this);
    if (t == QAccessible::TableCellInterface && c && c->kind == ControlKind::cell) return static_cast<QAccessibleTableCellInterface*>(this);
    return nullptr;
  }
  QStringList actionNames() const override { return {pressAction(), setFocusAction()}; }
  void doAction(const QString& name) override {
    if (name == pressAction()) parent_->shown()->activate(id_);
    if (name == setFocusAction()) parent_->setFocus(id_);
  }
  QStringList keyBindingsForAction(const QString&) const override { return {}; }
  QVariant currentValue() const override {
    const Control* c = control();
    const api::BrokerView* b = c ? canvas::findBroker(*parent_->canvas().snapshot, c->target.broker) : nullptr;
    return b ? QVariant(static_cast<qlonglong>(b->lag.ms())) : QVariant();
  }
  void setCurrentValue(const QVariant& v) override {
    if (const Control* c = control()) parent_->canvas().sendLag(c->target.broker, millis(std::clamp<qlonglong>(v.toLongLong(), 0, 60000)), true);
  }
  QVariant maximumValue() const override { return 60000; }
  QVariant minimumValue() const override { return 0; }
  QVariant minimumStepSize() const override { return 50; }

  // Of a replica.
  bool isSelected() const override { return state().selected; }
  QList<QAccessibleInterface*> columnHeaderCells() const override { return {parent_->childFor(QStringLiteral("broker/%1").arg(id_.section(QLatin1Char('/'), -1)))}; }
  QList<QAccessibleInterface*> rowHeaderCells() const override { return {parent_->childFor(QStringLiteral("partition/") + id_.section(QLatin1Char('/'), 1, -2))}; }
  int columnIndex() const override { return control() ? parent_->canvas().scene.layout.columnOf(control()->target.broker) : -1; }
  int rowIndex() const override {
    const auto all = parent_->partitions();
    const auto found = std::find_if(all.begin(), all.end(), [&](const api::PartitionView* p) { return control() && p->id == control()->target.partition; });
    return found == all.end() ? -1 : static_cast<int>(found - all.begin());
  }
  int columnExtent() const override { return 1; }
  int rowExtent() const override { return 1; }
  QAccessibleInterface* table() const override { return parent_; }

 private:
  const Control* control() const {
    const Control* seen = parent_->canvas().control(id_);
    return seen || unseen_.id.isEmpty() ? seen : &unseen_;
  }
  CanvasAccessible* parent_;
  QString id_;
  Control unseen_;
};

QAccessibleInterface* make(const QString& key, QObject* object) {
  if (key == QLatin1String("hw::ui::ClusterCanvas"))
    if (auto* canvas = dynamic_cast<ClusterCanvas*>(object)) return new CanvasAccessible(canvas);
  return nullptr;
}

}  // namespace

// Qt deletes the interface of a QObject, and with it its children, when the object dies.
CanvasAccessible::~CanvasAccessible() {
  for (const auto& [name, id] : children_) QAccessible::deleteAccessibleInterface(id);
}

/// Null where the broker has no replica.
QAccessibleInterface* CanvasAccessible::cellAt(int row, int column) const {
  const auto all = partitions();
  if (row < 0 || row >= static_cast<int>(all.size()) || !inColumns(column)) return nullptr;
  const api::PartitionView& p = *all[at(row)];
  const BrokerId broker = brokers()[at(column)]->id;
  if (!canvas::findReplica(p, broker)) return nullptr;
  Control cell;
  cell.id = QStringLiteral("cell/%1/%2").arg(QString::fromStdString(p.name)).arg(broker.v);
  cell.kind = ControlKind::cell;
  cell.target = Selection::ofReplica(p.id, broker);
  return childFor(cell.id, cell);
}

QAccessibleInterface* CanvasAccessible::childFor(const QString& id, const Control& unseen) const {
  const auto it = children_.find(id);
  if (it != children_.end()) {
    QAccessibleInterface* known = QAccessible::accessibleInterface(it->second);
    if (auto* control = dynamic_cast<ControlAccessible*>(known); control && !unseen.id.isEmpty()) control->setUnseen(unseen);
    return known;
  }
  auto* made = new ControlAccessible(const_cast<CanvasAccessible*>(this), id, unseen);
  children_.emplace(id, QAccessible::registerAccessibleInterface(made));
  return made;
}

int CanvasAccessible::indexOfChild(const QAccessibleInterface* child) const {
  const auto* c = dynamic_cast<const ControlAccessible*>(child);
  return c ? static_cast<int>(widget_->controlIds().indexOf(c->id())) : -1;
}

void installCanvasAccessibility(QWidget* canvas) {
  QAccessible::installFactory(make);  // Qt ignores a factory that it already has.
  // With a screen reader running, Qt has already cached the interface of a plain widget, which hides every painted control.
  if (QAccessibleInterface* cached = QAccessible::queryAccessibleInterface(canvas); cached && !dynamic_cast<CanvasAccessible*>(cached))
    QAccessible::deleteAccessibleInterface(QAccessible::uniqueId(cached));
}

void notifyCanvasFocus(QWidget* canvas, const QString& id) {
  if (!QAccessible::isActive()) return;
  auto* root = dynamic_cast<CanvasAccessible*>(QAccessible::queryAccessibleInterface(canvas));
  if (!root) return;
  if (QAccessibleInterface* child = root->childFor(id)) {
    QAccessibleEvent event(child, QAccessible::Focus);
    QAccessible::updateAccessibility(&event);
  }
}

}  // namespace hw::ui
