// How often the picture moves: as often as a person wants it to, and hardly ever while nobody sees it. GUI thread.
#pragma once

#include <QObject>

class QSettings;
class QWidget;

namespace hw::ui {

class HostBridge;

class Frames : public QObject {
  Q_OBJECT
 public:
  /// `settings`: where the choice is kept; null keeps nothing.
  Frames(QWidget& window, HostBridge& bridge, QSettings* settings);

  static constexpr int kChoices[] = {60, 30, 15};
  /// One of kChoices.
  int perSecond() const { return per_second_; }
  void choose(int per_second);
  enum class Motion : std::uint8_t { as_desktop, reduced, full };
  Motion motion() const { return motion_; }
  void choose(Motion motion);

 protected:
  bool eventFilter(QObject* watched, QEvent* event) override;

 private:
  void follow();

  QWidget& window_;
  HostBridge& bridge_;
  QSettings* settings_;
  int per_second_ = kChoices[0];
  Motion motion_ = Motion::as_desktop;
};

}  // namespace hw::ui
