// Drawn icons: paths, not glyphs of a font, so that none is ever missing. They follow the theme by themselves. GUI thread.
#pragma once

#include <QIcon>
#include <functional>

#include "core/api/event.h"
#include "ui/theme/theme.h"

class QPainter;
class QRectF;
class QToolButton;

namespace hw::ui {

enum class Sign { app, play, pause, step, reverse, step_back, undo, redo, copy, search, close, detach, add, filter, untouched, half, done };

/// A vector icon of whatever is drawn into that square, in that colour. `tone` is its colour when enabled; disabled it is dim.
QIcon drawnIcon(std::function<void(QPainter&, const QRectF&, const QColor&)> draw, Tone tone);
QIcon signIcon(Sign which, Tone tone = Tone::text);
/// A button of a bar that shows it; reached by Tab.
QToolButton* signButton(Sign which, QWidget* parent, Tone tone = Tone::text);

/// The sign of an event: shape by tone (and a crown for elections), so that colour is never the only sign.
void paintEventGlyph(QPainter& painter, const QRectF& rect, EventKind kind, EventTone tone);

}  // namespace hw::ui
