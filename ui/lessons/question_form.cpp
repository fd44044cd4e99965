#include "ui/lessons/question_form.h"

#include <QCheckBox>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QVBoxLayout>
#include <algorithm>

#include "ui/language/language.h"
#include "ui/widgets/builders.h"

namespace hw::ui {
namespace {

constexpr std::size_t kAnswersOffered = 4;

}  // namespace

std::size_t editedLanguage(const api::LessonText& text) {
  const std::string language = Language::instance().name().toStdString();
  if (const std::string& shown = text.of(language); !shown.empty()) return static_cast<std::size_t>(&shown - text.in.data());
  const auto place = static_cast<std::size_t>(std::ranges::find(api::kLessonLanguages, language) - api::kLessonLanguages.begin());
  return place < text.in.size() ? place : 0;
}

QuestionForm::QuestionForm(QWidget* parent)
    : QGroupBox(parent), fields_(new QWidget(this)), answer_rows_(new QVBoxLayout), text_(addField()), reveal_(addField()) {
  setCheckable(true);
  setFlat(true);
  setStyleSheet(QStringLiteral("QGroupBox { border: none; margin-top: 1.4em; } QGroupBox::title { subcontrol-origin: margin; }"));
  auto* column = flushColumn(fields_);
  column->addWidget(text_);
  column->addLayout(answer_rows_);
  column->addWidget(reveal_);
  auto* outer = flushColumn(this);
  outer->addWidget(fields_);
  connect(this, &QGroupBox::toggled, fields_, &QWidget::setVisible);
  connect(this, &QGroupBox::clicked, this, [this] { emit edited(nullptr); });
  setQuestion(std::nullopt);
  inEveryLanguage(this, [this] { retranslate(); });
}

QLineEdit* QuestionForm::addField() {
  auto* field = new QLineEdit(fields_);
  connect(field, &QLineEdit::textEdited, this, [this, field] { emit edited(field); });
  return field;
}

void QuestionForm::addAnswer() {
  const Answer answer{new QCheckBox(fields_), addField()};
  answer.right->setAutoExclusive(true);
  connect(answer.right, &QCheckBox::clicked, this, [this] { emit edited(nullptr); });
  auto* row = new QHBoxLayout;
  row->addWidget(answer.text, 1);
  row->addWidget(answer.right);
  answer_rows_->addLayout(row);
  setTabOrder(answers_.empty() ? text_ : answers_.back().text, answer.text);
  setTabOrder(answer.text, reveal_);
  answers_.push_back(answer);
}

void QuestionForm::retranslate() {
  const auto name = [](QLineEdit* field, const QString& words) {
    field->setPlaceholderText(words);
    field->setAccessibleName(words);
  };
  setTitle(tr("Ask a question"));
  setAccessibleName(title());
  name(text_, tr("Question"));
  name(reveal_, tr("Explanation of the right answer"));
  for (std::size_t i = 0; i < answers_.size(); ++i) {
    name(answers_[i].text, tr("Answer %1").arg(i + 1));
    answers_[i].right->setText(tr("Correct"));
    answers_[i].right->setToolTip(tr("Answer %1 is right").arg(i + 1));
    answers_[i].right->setAccessibleName(answers_[i].right->toolTip());
  }
}

void QuestionForm::setQuestion(const std::optional<api::LessonQuestion>& question) {
  original_ = question.value_or(api::LessonQuestion{.choices = {{.right = true}}});
  while (answers_.size() < std::max(kAnswersOffered, original_.choices.size())) addAnswer();
  original_.choices.resize(answers_.size());
  setChecked(question.has_value());
  text_->setText(QString::fromStdString(editedText(original_.text)));
  reveal_->setText(QString::fromStdString(editedText(original_.reveal)));
  for (std::size_t i = 0; i < answers_.size(); ++i) {
    answers_[i].text->setText(QString::fromStdString(editedText(original_.choices[i].text)));
    if (original_.choices[i].right) answers_[i].right->setChecked(true);
  }
  retranslate();
}

std::optional<api::LessonQuestion> QuestionForm::question() const {
  if (!isChecked()) return std::nullopt;
  api::LessonQuestion question = original_;
  editedText(question.text) = text_->text().trimmed().toStdString();
  editedText(question.reveal) = reveal_->text().trimmed().toStdString();
  question.choices.clear();
  for (std::size_t i = 0; i < answers_.size(); ++i) {
    const std::string words = answers_[i].text->text().trimmed().toStdString();
    if (words.empty()) continue;
    api::LessonChoice& choice = question.choices.emplace_back(original_.choices[i]);
    editedText(choice.text) = words;
    choice.right = answers_[i].right->isChecked();
  }
  return question;
}

}  // namespace hw::ui
