// Every colour, font size and glyph of the window. Nothing else in ui/ names a colour. GUI thread only.
#pragma once

#include <QColor>
#include <QFont>
#include <QObject>
#include <QPalette>
#include <optional>

namespace hw::ui {

/// What a colour means. Roles, not hues: light and dark give each its own.
enum class Tone {
  window, panel, panel_border, raised, text, text_dim, text_on_accent, accent, accent_soft, selection, focus,
  leader, new_leader, in_sync, out_of_sync, offline, offline_fill, divergent, adding,
  good, notice, trouble, loss, loss_fill, quiet,
  committed, acks_none, acks_leader, acks_all, link, packet_fetch, packet_consume, packet_control, packet_error,
  high_watermark, grid, differs,
  // The canvas's grounds and fills, and the texts on them. They keep their colour on every ground and at high contrast.
  healthy, canvas, healthy_mark, healthy_fill, waiting, waiting_fill, slow, lost, slab, slab_mark, slab_edge,
  on_solid, on_waiting, on_fill, on_slab_dim, on_slab_loss
};

enum class ThemeMode { follow_desktop, light, dark };

/// The one theme of the program. Emits changed() when light turns to dark or back.
class Theme : public QObject {
  Q_OBJECT
 public:
  static Theme& instance();
  void setMode(ThemeMode mode);
  ThemeMode mode() const { return mode_; }
  /// For a desktop whose palette does not show its dark style.
  void setDesktopPrefersDark(bool on);
  bool isDark() const { return dark_; }
  /// Words and lines stand out more, for who sees little. Follows the desktop until somebody chooses.
  void setHighContrast(bool on);
  bool highContrast() const { return stark_; }
  QColor color(Tone tone) const;
  /// Colour of a leader epoch: neighbours differ clearly; it repeats after 8. Distinguishable by lightness too.
  QColor epochColor(int epoch) const;
  /// Tells the members of a group apart in the timeline.
  QColor clientColor(int index) const;
  /// The palette for QApplication::setPalette.
  QPalette palette() const;
  /// Fixed-width font for offsets and describe text.
  QFont mono() const;

 signals:
  void changed();

 private:
  Theme();
  bool eventFilter(QObject* watched, QEvent* event) override;
  void settle();
  void take(const QPalette& desktop);
  void readDesktop();

  ThemeMode mode_ = ThemeMode::follow_desktop;
  bool desktop_dark_ = false, desktop_prefers_dark_ = false, dark_ = false;
  bool desktop_stark_ = false, stark_ = false;
  std::optional<bool> stark_chosen_;
  bool reading_ = false;
};

}  // namespace hw::ui
