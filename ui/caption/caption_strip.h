// The strip above the canvas: a headline, an explanation, what comes next, and the buttons that belong to them. GUI thread.
#pragma once

#include <QWidget>
#include <array>
#include <set>

#include "ui/caption/narration.h"

class QLabel;
class QPushButton;

namespace hw::ui {

class CaptionStrip : public QWidget {
  Q_OBJECT

 public:
  enum class Button : std::uint8_t {
    proceed,
    // These three come and go, and must not move the buttons to their right.
    skip,
    elect,
    why,
    balance,
    throttle,
    cancel_operation,
    replay,
    other_setting,
    back,
    exit_presentation
  };

  /// `outlook` is the line that says what comes next. The strip becomes its parent.
  CaptionStrip(QWidget* outlook, QWidget* parent);

  /// Without the outlook, the explanation may take two lines.
  void present(const CaptionText& text, bool with_outlook, const std::set<Button>& buttons);
  /// Sets the text of the button that runs a demo with its other setting.
  void nameOtherSetting(const QString& label) const;
  /// Call it when the text size or the language changed.
  void restyle();
  /// The words of the next event, which count towards the limit of the caption.
  void setOutlookWords(int words);

  const CaptionText& text() const { return text_; }
  QLabel* headline() const { return headline_; }
  QLabel* explanation() const { return explanation_; }
  QPushButton* button(Button which) const { return buttons_.at(static_cast<std::size_t>(which)); }

 protected:
  bool eventFilter(QObject* watched, QEvent* event) override;

 private:
  void fitTexts();

  CaptionText text_;
  int outlook_words_ = 0;
  QLabel* headline_;
  QLabel* explanation_;
  QWidget* outlook_;
  std::array<QPushButton*, 11> buttons_{};
};

}  // namespace hw::ui
