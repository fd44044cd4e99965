#include "ui/theme/theme.h"

#include <QEvent>
#include <QFontDatabase>
#include <QGuiApplication>
#include <array>
#include <cmath>

namespace hw::ui {

namespace {

struct Pair {
  const char *light, *dark;
};

// Text tones keep at least 4.5:1 on window, panel and raised (tests/ui/canvas/test_theme.cpp measures it).
Pair pairOf(Tone tone) {
  switch (tone) {
    case Tone::window: return {"#f5f7fa", "#0e131a"};
    case Tone::panel: return {"#ffffff", "#161c25"};
    case Tone::panel_border: return {"#d3dae4", "#303b4a"};
    case Tone::raised: return {"#edf1f6", "#1f2733"};
    case Tone::text: return {"#141b28", "#e8edf4"};
    case Tone::text_dim: return {"#545f70", "#a2aebf"};
    case Tone::text_on_accent: return {"#ffffff", "#0e131a"};
    case Tone::accent: return {"#4840d6", "#9aa0ff"};
    case Tone::accent_soft: return {"#e4e4fd", "#2a2d55"};
    case Tone::selection: return {"#4840d6", "#9aa0ff"};
    case Tone::focus: return {"#1d4ed8", "#7db4ff"};
    case Tone::leader: return {"#0b6b63", "#35d0bd"};
    // It differs from the warning tones in lightness and on the blue-yellow axis (tests/ui/map/test_map_colors.cpp measures it).
    case Tone::new_leader: return {"#0090ff", "#1f7dff"};
    case Tone::in_sync: return {"#1b756c", "#74b8ae"};
    case Tone::out_of_sync: return {"#a34a05", "#f7ab5e"};
    case Tone::offline: return {"#545b67", "#9aa6b6"};
    case Tone::offline_fill: return {"#e9ecf1", "#1b212a"};
    case Tone::divergent: return {"#b3191f", "#ff8c86"};
    case Tone::adding: return {"#07688a", "#62cdee"};
    case Tone::good: return {"#08713f", "#4fcf90"};
    case Tone::notice: return {"#7d5a00", "#e6c45c"};
    case Tone::trouble: return {"#a34a05", "#f7ab5e"};
    case Tone::loss: return {"#b3191f", "#ff8c86"};
    case Tone::loss_fill: return {"#fdeceb", "#3a181c"};
    case Tone::quiet: return {"#8793a4", "#64717f"};
    case Tone::link: return {"#9aa8ba", "#4b5a6d"};
    case Tone::committed: return {"#9dbcf2", "#39598f"};
    case Tone::acks_none: return {"#7a5230", "#d3ac85"};
    case Tone::acks_leader: return {"#b81d82", "#ff8fcf"};
    case Tone::acks_all: return {"#2457d6", "#79a7ff"};
    case Tone::packet_fetch: return {"#0b6b63", "#35d0bd"};
    case Tone::packet_consume: return {"#8a2fb8", "#d698f5"};
    case Tone::packet_control: return {"#5b6676", "#a2aebf"};
    case Tone::packet_error: return {"#c01f26", "#ff7c76"};
    case Tone::high_watermark: return {"#0a4d8c", "#8cc8ff"};
    case Tone::differs: return {"#a1126b", "#ff9bd6"};
    case Tone::healthy: return {"#0d7268", "#17786e"};
    case Tone::canvas: return {"#eef1f6", "#0e131a"};
    case Tone::healthy_mark: return {"#7dbfb1", "#4a9c8f"};
    case Tone::healthy_fill: return {"#dff1ec", "#15302e"};
    case Tone::waiting: return {"#f0a01a", "#f0a01a"};
    case Tone::waiting_fill: return {"#fff3d9", "#30260f"};
    case Tone::slow: return {"#fbcb66", "#6b4a08"};
    case Tone::lost: return {"#cf2a2a", "#cf2a2a"};
    case Tone::slab: return {"#232936", "#000000"};
    case Tone::slab_mark: return {"#596275", "#495162"};
    case Tone::slab_edge: return {"#232936", "#cf2a2a"};
    case Tone::on_solid: return {"#ffffff", "#ffffff"};
    case Tone::on_waiting: return {"#141b28", "#141b28"};
    case Tone::on_fill: return {"#141b28", "#e8edf4"};
    case Tone::on_slab_dim: return {"#b9c2d0", "#b9c2d0"};
    case Tone::on_slab_loss: return {"#ff8c86", "#ff8c86"};
    case Tone::grid: return {"#e6ebf1", "#222b37"};
  }
  return {"#ff00ff", "#ff00ff"};
}

// Odd epochs are darker (light theme) or lighter (dark theme) than even ones, so neighbours differ without hue.
constexpr std::array<Pair, 8> kEpochs{{{"#cfe1ff", "#233a5e"},
                                       {"#9dbcf2", "#3f5f99"},
                                       {"#d3f1f7", "#1d3c45"},
                                       {"#86cbdc", "#356878"},
                                       {"#fbe8d0", "#46372a"},
                                       {"#ecc488", "#735936"},
                                       {"#dcf1df", "#24412f"},
                                       {"#9ed0ad", "#416b53"}}};

constexpr std::array<Pair, 8> kClients{{{"#2457d6", "#79a7ff"},
                                        {"#9d2fc4", "#d698f5"},
                                        {"#c2540a", "#ffae6b"},
                                        {"#b81d6b", "#ff8fc4"},
                                        {"#08779a", "#62cdee"},
                                        {"#4d7010", "#b4d86a"},
                                        {"#7a5230", "#d3ac85"},
                                        {"#48506b", "#b7c0da"}}};

// Names are read once; reading "#rrggbb" for each stroke would be felt.
std::array<std::array<QColor, 2>, 8> tableOf(const std::array<Pair, 8>& pairs) {
  std::array<std::array<QColor, 2>, 8> out;
  for (std::size_t i = 0; i < pairs.size(); ++i) out[i] = {QColor(pairs[i].light), QColor(pairs[i].dark)};
  return out;
}

double luminance(const QColor& c) {
  const auto part = [](double v) { return v <= 0.03928 ? v / 12.92 : std::pow((v + 0.055) / 1.055, 2.4); };
  return 0.2126 * part(c.redF()) + 0.7152 * part(c.greenF()) + 0.0722 * part(c.blueF());
}

double contrast(const QColor& a, const QColor& b) {
  const double x = luminance(a), y = luminance(b);
  return (std::max(x, y) + 0.05) / (std::min(x, y) + 0.05);
}

/// What lies under words, and words on a coloured ground, stay as they are.
bool isGround(Tone t) {
  return t == Tone::window || t == Tone::panel || t == Tone::raised || t == Tone::accent_soft || t == Tone::offline_fill || t == Tone::loss_fill ||
         t == Tone::text_on_accent || t == Tone::committed;
}

/// As much nearer to black, or on a dark ground to white, as 7:1 asks for; lines and frames 4.5:1.
QColor clearer(Tone tone, QColor color, bool dark) {
  if (isGround(tone) || tone >= Tone::healthy) return color;
  const QColor ground(dark ? pairOf(Tone::raised).dark : pairOf(Tone::raised).light);
  const bool line = tone == Tone::panel_border || tone == Tone::quiet || tone == Tone::link || tone == Tone::grid || tone == Tone::new_leader;
  for (int step = 0; step < 60 && contrast(color, ground) < (line ? 4.5 : 7.0); ++step) {
    const double pole = dark ? 1.0 : 0.0;
    const auto nearer = [&](double v) { return static_cast<float>(v + (pole - v) * 0.06); };
    color = QColor::fromRgbF(nearer(color.redF()), nearer(color.greenF()), nearer(color.blueF()));
  }
  return color;
}

/// Desktops for who sees little have pure black and white.
bool isStarkPalette(const QPalette& p) { return contrast(p.color(QPalette::Window), p.color(QPalette::WindowText)) > 20; }

bool isDarkPalette(const QPalette& p) {
  return p.color(QPalette::Window).lightness() < p.color(QPalette::WindowText).lightness();
}

bool isOurPalette(const QPalette& p) {
  const QColor w = p.color(QPalette::Window);
  return w == QColor(pairOf(Tone::window).light) || w == QColor(pairOf(Tone::window).dark);
}

}  // namespace

void Theme::settle() {
  const bool now = mode_ == ThemeMode::dark || (mode_ == ThemeMode::follow_desktop && (desktop_dark_ || desktop_prefers_dark_));
  const bool clear = stark_chosen_.value_or(desktop_stark_);
  if (now == dark_ && clear == stark_) return;
  dark_ = now;
  stark_ = clear;
  emit changed();
}

void Theme::take(const QPalette& desktop) {
  desktop_dark_ = isDarkPalette(desktop);
  desktop_stark_ = isStarkPalette(desktop);
}

// Our own palette hides the desktop's; taking it away for a moment shows the desktop's again.
void Theme::readDesktop() {
  reading_ = true;
  const QPalette mine = QGuiApplication::palette();
  const bool ours = isOurPalette(mine);
  if (ours) QGuiApplication::setPalette(QPalette());
  const QPalette desktop = QGuiApplication::palette();
  if (!isOurPalette(desktop)) take(desktop);
  if (ours) QGuiApplication::setPalette(mine);
  reading_ = false;
  settle();
}

bool Theme::eventFilter(QObject* watched, QEvent* event) {
  if (reading_) return false;
  if (event->type() == QEvent::ThemeChange) {
    readDesktop();
  } else if (event->type() == QEvent::ApplicationPaletteChange && watched == qApp && !isOurPalette(QGuiApplication::palette())) {
    take(QGuiApplication::palette());
    settle();
  }
  return false;
}

Theme::Theme() {
  if (!qGuiApp) return;
  take(QGuiApplication::palette());
  settle();
  qGuiApp->installEventFilter(this);
}

Theme& Theme::instance() {
  static Theme* theme = new Theme();  // lives as long as the program; QGuiApplication must exist before the first call
  return *theme;
}

void Theme::setMode(ThemeMode mode) {
  mode_ = mode;
  settle();
}

void Theme::setDesktopPrefersDark(bool on) {
  desktop_prefers_dark_ = on;
  settle();
}

void Theme::setHighContrast(bool on) {
  stark_chosen_ = on;
  settle();
}

QColor Theme::color(Tone tone) const {
  static const auto table = [] {
    std::array<std::array<QColor, 4>, 64> t;
    for (int i = 0; i <= static_cast<int>(Tone::on_slab_loss); ++i) {
      const Tone each = static_cast<Tone>(i);
      const QColor light(pairOf(each).light), dark(pairOf(each).dark);
      t[static_cast<std::size_t>(i)] = {light, dark, clearer(each, light, false), clearer(each, dark, true)};
    }
    return t;
  }();
  return table[static_cast<std::size_t>(tone)][(dark_ ? 1u : 0u) + (stark_ ? 2u : 0u)];
}

QColor Theme::epochColor(int epoch) const {
  static const auto table = tableOf(kEpochs);
  return table[static_cast<std::size_t>(((epoch % 8) + 8) % 8)][dark_ ? 1 : 0];
}

QColor Theme::clientColor(int index) const {
  if (index < 0) return color(Tone::quiet);
  static const auto table = tableOf(kClients);
  return table[static_cast<std::size_t>(index % 8)][dark_ ? 1 : 0];
}

QPalette Theme::palette() const {
  QPalette p;
  p.setColor(QPalette::Window, color(Tone::window));
  p.setColor(QPalette::WindowText, color(Tone::text));
  p.setColor(QPalette::Base, color(Tone::panel));
  p.setColor(QPalette::AlternateBase, color(Tone::raised));
  p.setColor(QPalette::Text, color(Tone::text));
  p.setColor(QPalette::PlaceholderText, color(Tone::text_dim));
  p.setColor(QPalette::Button, color(Tone::raised));
  p.setColor(QPalette::ButtonText, color(Tone::text));
  p.setColor(QPalette::BrightText, color(Tone::loss));
  p.setColor(QPalette::ToolTipBase, color(Tone::raised));
  p.setColor(QPalette::ToolTipText, color(Tone::text));
  p.setColor(QPalette::Highlight, color(Tone::accent));
  p.setColor(QPalette::HighlightedText, color(Tone::text_on_accent));
  p.setColor(QPalette::Link, color(Tone::accent));
  p.setColor(QPalette::LinkVisited, color(Tone::adding));
  p.setColor(QPalette::Light, dark_ ? color(Tone::raised).lighter(120) : QColor(Qt::white));
  p.setColor(QPalette::Midlight, color(Tone::raised));
  p.setColor(QPalette::Mid, color(Tone::panel_border));
  p.setColor(QPalette::Dark, color(Tone::panel_border).darker(130));
  p.setColor(QPalette::Shadow, QColor(0, 0, 0));
  for (auto role : {QPalette::WindowText, QPalette::Text, QPalette::ButtonText})
    p.setColor(QPalette::Disabled, role, color(Tone::quiet));
  p.setColor(QPalette::Disabled, QPalette::Highlight, color(Tone::panel_border));
  return p;
}

QFont Theme::mono() const {
  QFont f = QFontDatabase::systemFont(QFontDatabase::FixedFont);
  f.setStyleHint(QFont::Monospace);
  f.setFixedPitch(true);
  return f;
}

}  // namespace hw::ui
