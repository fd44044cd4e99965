// The look of the canvas's controls. Each function adds the control to the scene, and draws it.
#pragma once

#include <QRectF>
#include <QString>
#include <QStringList>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "ui/canvas/layout/control.h"
#include "ui/canvas/layout/picture.h"

namespace hw::ui::canvas {

struct Scene;

/// Whether the pointer is on a control, or presses it.
enum class Touch : std::uint8_t { none, hovered, pressed };

double buttonWidth(const QString& word, const Fonts& fonts);
/// The height of a button, and of the line that it is in. They do not depend on the size of the canvas, so that no button moves to
/// the line of another one.
double buttonHeight(const Fonts& fonts);
double controlLine(const Fonts& fonts);
/// A button of this width at the right end of `line`, whose room it takes.
QRectF takeButton(QRectF& line, double width, const Fonts& fonts);

/// A button that is as wide as it is high shows an icon. The map shares these two.
void drawButton(Picture& picture, const Control& button, const QString& word, Touch touch);
void drawLagSlider(Picture& picture, const QRectF& rect, Duration lag, Duration lag_time_max, bool is_hot);

void addButton(Scene& scene, Control button, const QString& word);
/// A word after an icon, without a frame, from the left end of `line`, whose room it takes.
void addLinkButton(Scene& scene, Control button, Icon icon, const QString& word, QRectF& line);
/// The values of one setting, side by side in `rect`. Where a lesson hides them, the chosen one stays as a word.
void addSegments(Scene& scene, const std::vector<std::pair<Control, QString>>& segments, const QRectF& rect);
void addSwitch(Scene& scene, Control toggle);
void addLagSlider(Scene& scene, Control slider, Duration lag);

/// One of several producers or groups, of which the canvas shows one.
struct Tab {
  Control control;
  QString name;
  /// The worst that holds for it, so that a hidden one cannot go unnoticed.
  Tone tone = Tone::text_dim;
};

/// Tabs that have no room are reached through a last one with their number.
void addTabs(Scene& scene, const std::vector<Tab>& tabs, std::size_t shown, QRectF room);

/// A statement on a client's card.
struct StatusLine {
  /// The longest form is first.
  QStringList forms;
  Tone tone = Tone::text_dim;
  std::optional<Icon> icon;
};

/// Writes as many of the lines as fit, from the top of `room`, and takes their room.
void addStatusLines(Picture& picture, const std::vector<StatusLine>& lines, QRectF& room);

}  // namespace hw::ui::canvas
