// The strip above the canvas: a headline, one line with a countdown, and the buttons that belong to them. GUI thread.
#pragma once

#include <QWidget>
#include <array>
#include <set>

#include "ui/caption/damage_line.h"
#include "ui/caption/narration.h"

class QHBoxLayout;
class QLabel;
class QPushButton;

namespace hw::ui {

class CaptionStrip : public QWidget {
  Q_OBJECT

 public:
  enum class Button : std::uint8_t {
    proceed,
    balance,
    throttle,
    cancel_operation,
    elect,
    // These two keep their places while one of the four above is shown, which thus never appears where they were.
    skip,
    why,
    forecast,
    // These three keep their places while a record is followed.
    previous_step,
    next_step,
    stop_following,
    replay,
    other_setting,
    back,
    exit_presentation
  };

  /// `outlook` holds the countdown. The strip becomes its parent.
  CaptionStrip(QWidget* outlook, QWidget* parent);

  /// A scripted caption has no outlook, and its explanation may take two lines.
  void present(const CaptionText& text, bool with_outlook, const std::set<Button>& buttons);
  /// Sets the text of the button that runs a demo with its other setting.
  void nameOtherSetting(const QString& label) const;
  /// Call it when the text size or the language changed.
  void restyle();

  const CaptionText& text() const { return text_; }
  QLabel* headline() const { return headline_; }
  QLabel* explanation() const { return explanation_; }
  DamageLine* damage() const { return damage_; }
  QPushButton* button(Button which) const { return buttons_.at(static_cast<std::size_t>(which)); }

 protected:
  bool eventFilter(QObject* watched, QEvent* event) override;

 private:
  void fitTexts();
  void placeContinue(bool in_demo);

  CaptionText text_;
  QLabel* headline_;
  QLabel* explanation_;
  DamageLine* damage_;
  QWidget* outlook_;
  QHBoxLayout* lower_;
  std::array<QPushButton*, 15> buttons_{};
};

}  // namespace hw::ui
