// The fields of one question in the lesson editor. GUI thread.
#pragma once

#include <QGroupBox>
#include <optional>
#include <vector>

#include "core/api/lesson.h"

class QLineEdit;
class QCheckBox;
class QVBoxLayout;

namespace hw::ui {

/// The text that the window's language shows. A lesson in one language therefore stays in one language.
std::string& editedText(api::LessonText& text);

class QuestionForm : public QGroupBox {
  Q_OBJECT

 public:
  explicit QuestionForm(QWidget* parent);

  void setQuestion(const std::optional<api::LessonQuestion>& question);
  /// Nothing if it is not checked. Empty answers are left out.
  std::optional<api::LessonQuestion> question() const;

 signals:
  void edited();

 private:
  struct Answer {
    QCheckBox* right = nullptr;
    QLineEdit* text = nullptr;
  };

  QLineEdit* addField();
  void addAnswer();
  void retranslate();

  /// It keeps the other languages of the texts.
  api::LessonQuestion original_;
  QWidget* fields_;
  QVBoxLayout* answer_rows_;
  QLineEdit* text_;
  QLineEdit* reveal_;
  std::vector<Answer> answers_;
};

}  // namespace hw::ui
