#include "ui/docks/describe_panel.h"

#include <QClipboard>
#include <QComboBox>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QScrollBar>
#include <QTextBlock>
#include <QToolButton>
#include <QToolTip>

#include "ui/language/core_text.h"
#include "ui/shared/signs.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/widgets/builders.h"
#include "ui/widgets/controls.h"

namespace hw::ui {

/// A labelled line of text with a button that copies it.
class CopyLine : public QWidget {
  Q_DECLARE_TR_FUNCTIONS(hw::ui::CopyLine)
 public:
  CopyLine(const Words& label, const Words& name, QWidget* parent) : QWidget(parent) {
    auto* box = flushRow(this, scaled(6));
    auto* caption = roleLabel({}, "small", this);
    box->addWidget(caption);
    line_ = new QLineEdit(this);
    line_->setReadOnly(true);
    line_->setFont(Theme::instance().mono());
    line_->setProperty("mono", true);
    copy_ = signButton(Sign::copy, this, Tone::text_dim);
    inEveryLanguage(this, [this, caption, label, name] {
      caption->setText(label());
      line_->setAccessibleName(name());
      copy_->setToolTip(tr("Copy"));
      copy_->setAccessibleName(tr("Copy: %1").arg(name()));
    });
    connect(copy_, &QToolButton::clicked, this, [this] { QGuiApplication::clipboard()->setText(line_->text()); });
    box->addWidget(line_, 1);
    box->addWidget(copy_);
  }

  void setText(const QString& text) {
    if (line_->text() == text) return;
    line_->setText(text);
    line_->setToolTip(text);
    line_->setCursorPosition(0);
    copy_->setEnabled(!text.isEmpty());
  }

 private:
  QLineEdit* line_;
  QToolButton* copy_;
};

DescribePanel::DescribePanel(HostBridge& bridge, QWidget* parent) : LivePanel(250, parent), bridge_(bridge) {
  auto* box = paddedColumn(this, {10, 6, 8, 8}, 4);
  topics_ = new QComboBox(this);
  topics_->setSizeAdjustPolicy(QComboBox::AdjustToContents);
  topics_->setMaximumWidth(scaled(280));
  copy_ = signButton(Sign::copy, this, Tone::text_dim);
  view_ = makeOutputView(QPlainTextEdit::NoWrap, this);
  view_->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
  view_->setTabChangesFocus(true);
  view_->setTabStopDistance(QFontMetricsF(view_->font()).horizontalAdvance(QLatin1Char(' ')) * 4);
  tool_ = new CopyLine([] { return tr("Kafka CLI:"); }, [] { return tr("Command on a real cluster"); }, this);
  last_ = new CopyLine([] { return tr("Your last action:"); }, [] { return tr("Last command on a real cluster"); }, this);
  last_->hide();
  inEveryLanguage(this, [this] {
    topics_->setAccessibleName(tr("Topic to describe"));
    view_->setAccessibleName(tr("Output of kafka-topics.sh --describe"));
    setNameAndTip(copy_, tr("Copy output"), tr("Copy the tool's exact output"));
  });
  auto* head = new QHBoxLayout;
  head->addWidget(topics_);
  head->addWidget(copy_);
  head->addStretch(1);
  box->addLayout(head);
  connect(copy_, &QToolButton::clicked, this, &DescribePanel::copyToolOutput);
  box->addWidget(view_, 1);
  box->addWidget(tool_);
  box->addWidget(last_);
  connect(topics_, &QComboBox::activated, this, [this](int index) {
    topic_ = TopicIndex{topics_->itemData(index).toInt()};
    chosen_ = true;
    refreshNow();
  });
  connect(&Theme::instance(), &Theme::changed, this, &DescribePanel::colour);
}

QWidget* DescribePanel::focusTarget() { return view_; }

int DescribePanel::heightForLines(int lines) const {
  const int text = lines * (view_->fontMetrics().lineSpacing() + 1) + 2 * static_cast<int>(view_->document()->documentMargin());
  const int frame = view_->contentsMargins().top() + view_->contentsMargins().bottom() + view_->horizontalScrollBar()->sizeHint().height();
  return layout()->sizeHint().height() - view_->sizeHint().height() + frame + text;
}

void DescribePanel::setLastCommand(const QString& line, const QString& tool) {
  last_->setVisible(!tool.isEmpty());
  last_->setText(tool);
  last_->setToolTip(line);
}

void DescribePanel::follow(const Selection& selection) {
  const auto kind = selection.kind;
  using K = Selection::Kind;
  if (kind != K::topic && kind != K::partition && kind != K::replica && kind != K::record) return;
  if (topic_ == selection.partition.topic) return;
  topic_ = selection.partition.topic;
  chosen_ = true;
  if (isVisible()) refreshNow();
}

void DescribePanel::fillTopics(const api::Snapshot& snapshot) {
  QStringList names{tr("All topics")};
  QList<int> ids{-1};
  for (const auto& t : snapshot.topics) {
    names << text::qs(t->name);
    ids << t->index.v;
  }
  bool same = topics_->count() == names.size();
  for (int i = 0; same && i < topics_->count(); ++i) same = topics_->itemText(i) == names[i] && topics_->itemData(i) == ids[i];
  if (!same) {
    topics_->clear();
    for (int i = 0; i < names.size(); ++i) topics_->addItem(names[i], ids[i]);
  }
  if (topic_.v >= 0 && !findTopic(snapshot, topic_)) chosen_ = false;
  if (!chosen_) {
    const auto first = firstUserTopic(snapshot);
    topic_ = first ? first->index : TopicIndex{-1};
  }
  topics_->setCurrentIndex(std::max(0, static_cast<int>(ids.indexOf(topic_.v))));
}

cmd::Describe DescribePanel::command(const api::Snapshot& snapshot) const {
  cmd::Describe describe;
  if (const auto topic = findTopic(snapshot, topic_)) describe.topic = topic->name;
  return describe;
}

void DescribePanel::copyToolOutput() {
  if (!snapshot()) return;
  bridge_.ask(command(*snapshot()), this, [this](const api::CommandResult& result) {
    if (result.ok) QGuiApplication::clipboard()->setText(text::qs(result.output));
    else QToolTip::showText(copy_->mapToGlobal(copy_->rect().bottomLeft()), coreSaid(result.error), copy_);
  });
}

void DescribePanel::refresh(const api::Snapshot& snapshot) {
  fillTopics(snapshot);
  tool_->setText(bridge_.toolLine(command(snapshot)));  // ports open and close
  std::vector<DescriptionLine> lines;
  for (const auto& topic : snapshot.topics)
    if (topic_.v < 0 || topic->index == topic_) appendDescription(*topic, lines);
  if (lines == lines_) return;
  lines_ = std::move(lines);
  QStringList texts;
  for (const DescriptionLine& line : lines_) texts << text::qsList(line.cells).join(QLatin1Char('\t'));
  const int down = view_->verticalScrollBar()->value(), right = view_->horizontalScrollBar()->value();
  realign();
  view_->setPlainText(texts.join(QLatin1Char('\n')));
  view_->verticalScrollBar()->setValue(down);
  view_->horizontalScrollBar()->setValue(right);
  colour();
}

void DescribePanel::realign() {
  std::vector<std::size_t> widths;
  for (const DescriptionLine& line : lines_) {
    if (line.is_heading) continue;
    widths.resize(std::max(widths.size(), line.cells.size()));
    for (std::size_t i = 0; i < line.cells.size(); ++i) widths[i] = std::max(widths[i], line.cells[i].size());
  }
  const double character = QFontMetricsF(view_->font()).horizontalAdvance(QLatin1Char('0'));
  QList<QTextOption::Tab> tabs;
  double at = 0;
  for (const std::size_t width : widths) tabs << QTextOption::Tab(at += static_cast<double>(width + 2) * character, QTextOption::LeftTab);
  QTextOption option = view_->document()->defaultTextOption();
  option.setTabs(tabs);
  view_->document()->setDefaultTextOption(option);
}

void DescribePanel::colour() {
  QList<QTextEdit::ExtraSelection> marks;
  // A huge listing is not worth colouring to its end.
  for (int row = 0; row < std::ssize(lines_) && marks.size() <= 500; ++row) {
    const std::optional<Tone> tone = lines_[static_cast<std::size_t>(row)].trouble;
    if (!tone) continue;
    QTextEdit::ExtraSelection mark;
    mark.cursor = QTextCursor(view_->document()->findBlockByNumber(row));
    mark.cursor.select(QTextCursor::LineUnderCursor);
    mark.format.setForeground(Theme::instance().color(*tone));
    marks << mark;
  }
  view_->setExtraSelections(marks);
}

}  // namespace hw::ui
