// The fields of one question in the lesson editor. GUI thread.
#pragma once

#include <QGroupBox>
#include <optional>
#include <vector>

#include "core/scenario/play/lesson_file.h"

class QLineEdit;
class QCheckBox;
class QVBoxLayout;

namespace hw::ui {

/// The language of the text that the window shows. A lesson in one language therefore stays in one language.
std::size_t editedLanguage(const api::LessonText& text);
inline std::string& editedText(api::LessonText& text) { return text.in.at(editedLanguage(text)); }

class QuestionForm : public QGroupBox {
  Q_OBJECT

 public:
  explicit QuestionForm(QWidget* parent);

  void setQuestion(const std::optional<api::LessonQuestion>& question);
  /// Nothing if it is not checked. Empty answers are left out.
  std::optional<api::LessonQuestion> question() const;

 signals:
  /// `field` is null for a click.
  void edited(const QObject* field);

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
