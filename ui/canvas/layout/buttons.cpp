#include "ui/canvas/layout/buttons.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/explain/replica_status.h"
#include "ui/canvas/layout/lag_scale.h"
#include "ui/canvas/layout/scene.h"
#include "ui/canvas/layout/spotlight.h"

namespace hw::ui::canvas {

namespace {

Touch touchOf(const Scene& scene, const Control& control) {
  const ViewState& view = scene.layout.view;
  if (!control.enabled()) return Touch::none;
  return view.pressed == control.id ? Touch::pressed : view.hovered == control.id ? Touch::hovered : Touch::none;
}

/// Start and Resume are filled, because they are the way back.
bool isFilled(const Control& button) {
  const bool is_power = button.kind == ControlKind::power || button.kind == ControlKind::consumer_power;
  return button.enabled() &&
         (button.kind == ControlKind::pause || (is_power && !button.on) || (isRackControl(button) && button.on));
}

bool isQuiet(const StatusLine& line) { return line.tone == Tone::text_dim || line.tone == Tone::text; }

double tabWidth(const Tab& tab, const Fonts& fonts) {
  return std::min(buttonWidth(tab.name, fonts), 130 * fonts.controlScale()) +
         (tab.tone == Tone::text_dim ? 0 : 14 * fonts.controlScale());
}

void addTab(Scene& scene, Tab tab, bool is_shown, const QRectF& rect) {
  Picture& picture = scene.picture;
  const bool is_lost = tab.tone == Tone::loss;
  const bool is_calm = tab.tone == Tone::text_dim;
  tab.control.rect = rect;
  const bool is_hot = touchOf(scene, tab.control) != Touch::none;
  picture.pill(rect, is_calm   ? Tone::panel
                     : is_lost ? Tone::loss_fill
                               : Tone::waiting_fill)
      .edged(is_shown || is_hot ? Tone::accent : Tone::panel_border, is_shown ? 2 : 1);
  QRectF room = rect.adjusted(7, 0, -6, 0);
  if (!is_calm)
    picture.icon(is_lost ? Icon::cross : Icon::hourglass, takeLeft(room, 14 * picture.fonts().controlScale()).adjusted(0, 0, -3, 0),
                 tab.tone);
  picture.name(tab.name, {FontRole::control_bold}, is_calm ? Tone::text : tab.tone, room);
  if (!is_shown) scene.add(std::move(tab.control));
}

}  // namespace

double buttonWidth(const QString& word, const Fonts& fonts) { return std::ceil(fonts.width(FontRole::control_bold, word)) + 16; }

double buttonHeight(const Fonts& fonts) { return std::round(24 * fonts.controlScale()); }

double controlLine(const Fonts& fonts) { return std::round(28 * fonts.controlScale()); }

QRectF takeButton(QRectF& line, double width, const Fonts& fonts) {
  const QRectF place = takeRight(line, width);
  takeRight(line, 4);
  return centered(place.center(), width, std::min(buttonHeight(fonts), place.height()));
}

void drawButton(Picture& picture, const Control& button, const QString& word, Touch touch) {
  const Picture::Scope scope(picture);
  picture.ground = Ground::plain;
  const bool is_filled = isFilled(button) || touch == Touch::pressed;
  const bool is_icon = button.rect.width() <= button.rect.height() + 1;
  const Tone ink = !button.enabled() ? Tone::quiet : is_filled ? Tone::text_on_accent : Tone::accent;
  picture.box(button.rect, 6,
              is_filled                 ? Tone::accent
              : touch == Touch::hovered ? Tone::accent_soft
                                        : Tone::panel)
      .edged(is_filled || touch == Touch::hovered ? Tone::accent : Tone::panel_border, 1);
  if (!is_icon) {
    picture.text({button.rect, word, FontRole::control_bold, ink, Qt::AlignHCenter});
    return;
  }
  const bool kills = button.kind == ControlKind::kill || button.kind == ControlKind::consumer_kill;
  picture.icon(kills                               ? Icon::kill
               : button.kind == ControlKind::pause ? Icon::play
                                                   : Icon::power,
               shrunk(button.rect, button.rect.width() * 0.25), ink);
}

void drawLagSlider(Picture& picture, const QRectF& rect, Duration lag, Duration lag_time_max, bool is_hot) {
  const double y = std::round(rect.center().y());
  const auto track = [&](Duration until, Tone tone) {
    picture.pill(QRectF(QPointF(lagX(rect, {}), y - 2), QPointF(lagX(rect, until), y + 2)), tone);
  };
  track(lagAt(1), picture.ground == Ground::slow ? Tone::panel : Tone::panel_border);
  if (lag.us > 0) track(lag, Tone::text);
  // Beyond this mark a follower leaves the ISR.
  if (lag_time_max.us > 0 && lag_time_max < lagAt(1) && (is_hot || lag.us > 0))
    picture.box(centered({lagX(rect, lag_time_max), y}, 2, 14), 0, Tone::text_dim);
  const double knob = is_hot ? 16 : 14;
  picture.pill(centered({lagX(rect, lag), y}, knob, knob), Tone::panel).edged(Tone::accent, 2);
}

void addButton(Scene& scene, Control button, const QString& word) {
  if (isHidden(scene, button)) return;
  const std::size_t first = scene.picture.shapes.size();
  drawButton(scene.picture, button, word, touchOf(scene, button));
  scene.add(std::move(button), first);
}

void addLinkButton(Scene& scene, Control button, Icon icon, const QString& word, QRectF& line) {
  Picture& picture = scene.picture;
  const double side = std::min(buttonHeight(scene.fonts()), line.height());
  const double width = side + (word.isEmpty() ? 0 : std::ceil(scene.fonts().width(FontRole::control, word)) + 6);
  if (width > line.width() || isHidden(scene, button)) return;
  const std::size_t first = picture.shapes.size();
  button.rect = centered(takeLeft(line, width).center(), width, side);
  takeLeft(line, 6);
  if (touchOf(scene, button) != Touch::none) picture.box(button.rect, 6, Tone::accent_soft);
  QRectF room = button.rect;
  picture.icon(icon, shrunk(takeLeft(room, side), side * 0.2), Tone::accent);
  picture.words({word}, {FontRole::control}, Tone::accent, room);
  scene.add(std::move(button), first);
}

void addSegments(Scene& scene, const std::vector<std::pair<Control, QString>>& segments, const QRectF& rect) {
  Picture& picture = scene.picture;
  if (isHidden(scene, segments.front().first)) {
    for (const auto& [segment, word] : segments)
      if (segment.on) picture.words({word}, {FontRole::label_bold, FontRole::control_bold}, Tone::text, rect.adjusted(2, 0, 0, 0));
    return;
  }
  picture.pill(rect, Tone::panel).edged(Tone::panel_border, 1);
  QRectF rest = rect;
  for (auto [segment, word] : segments) {
    const std::size_t first = picture.shapes.size();
    segment.rect = takeLeft(rest, rect.width() / static_cast<double>(segments.size()));
    if (segment.on) picture.pill(shrunk(segment.rect, 1), segment.enabled() ? Tone::accent : Tone::text_dim);
    if (!segment.on && touchOf(scene, segment) != Touch::none) picture.pill(shrunk(segment.rect, 1), Tone::accent_soft);
    picture.text({segment.rect, word, segment.on ? FontRole::control_bold : FontRole::control,
                  segment.on ? Tone::text_on_accent : Tone::text_dim, Qt::AlignHCenter});
    scene.add(std::move(segment), first);
  }
}

void addSwitch(Scene& scene, Control toggle) {
  Picture& picture = scene.picture;
  const std::size_t first = picture.shapes.size();
  const QRectF track = toggle.rect.adjusted(0, 2, 0, -2);
  const Tone chosen = toggle.enabled() ? Tone::accent : Tone::text_dim;
  picture.pill(track, toggle.on ? chosen : Tone::panel)
      .edged(toggle.on || touchOf(scene, toggle) != Touch::none ? chosen : Tone::panel_border, 1);
  const QRectF knob(toggle.on ? track.right() - track.height() : track.left(), track.top(), track.height(), track.height());
  picture.pill(shrunk(knob, 3), toggle.on ? Tone::text_on_accent : Tone::quiet);
  scene.add(std::move(toggle), first);
}

void addLagSlider(Scene& scene, Control slider, Duration lag) {
  const std::size_t first = scene.picture.shapes.size();
  drawLagSlider(scene.picture, slider.rect, lag, scene.snapshot->lag_time_max, touchOf(scene, slider) != Touch::none);
  scene.add(std::move(slider), first);
}

void addTabs(Scene& scene, const std::vector<Tab>& tabs, std::size_t shown, QRectF room) {
  const Fonts& fonts = scene.fonts();
  const auto place = [&](double width) {
    const QRectF rect = centered(takeLeft(room, width).center(), width, buttonHeight(fonts) - 2);
    takeLeft(room, 3);
    return rect;
  };
  const auto widthOf = [&](std::size_t first, std::size_t end) {
    double width = 0;
    for (std::size_t i = first; i < end; ++i) width += tabWidth(tabs[i], fonts) + 3;
    return width;
  };
  const double usable = room.width() - (widthOf(0, tabs.size()) <= room.width() ? 0 : 54 * fonts.controlScale());
  // The tabs form pages, so that a click does not move the others of its page.
  std::size_t first = 0;
  std::size_t end = 0;
  while (end <= shown) {
    first = end++;
    while (end < tabs.size() && widthOf(first, end + 1) <= usable) ++end;
  }
  for (std::size_t i = first; i < end; ++i) addTab(scene, tabs[i], i == shown, place(std::min(tabWidth(tabs[i], fonts), usable)));
  if (end - first == tabs.size()) return;
  Tab more = tabs[end % tabs.size()];
  more.name = QStringLiteral("+%1").arg(tabs.size() - (end - first));
  for (std::size_t i = 0; i < tabs.size(); ++i)
    if ((i < first || i >= end) && more.tone != Tone::loss && tabs[i].tone != Tone::text_dim) more.tone = tabs[i].tone;
  addTab(scene, more, false, place(tabWidth(more, fonts)));
}

void addStatusLines(Picture& picture, const std::vector<StatusLine>& lines, QRectF& room) {
  const Fonts& fonts = picture.fonts();
  // A card with room to spare has larger words.
  const bool is_roomy = room.height() >= 3.5 * fonts.height(FontRole::label) * static_cast<double>(lines.size());
  const FontRole plain = is_roomy ? FontRole::label : FontRole::body;
  const FontRole bold = is_roomy ? FontRole::label_bold : FontRole::body_bold;
  const double height = std::ceil(fonts.height(plain));
  if (is_roomy) takeTop(room, 6);
  for (const StatusLine& line : lines) {
    const int left = static_cast<int>((room.height() + 3) / height);
    if (left < 1 || line.forms.isEmpty() || line.forms.front().isEmpty()) continue;
    const FontRole role = isQuiet(line) ? plain : bold;
    const double indent = line.icon ? height : 0;
    const double width = room.width() - indent;
    QStringList parts{fonts.fitting(role, line.forms, width)};
    const bool is_whole = !parts.front().isEmpty();
    if (!is_whole) parts = fonts.wrap(role, line.forms.back(), width, left);
    if (std::ranges::any_of(parts, [&](const QString& part) { return fonts.width(role, part) > width; })) continue;
    if (line.icon) picture.icon(*line.icon, shrunk(QRectF(room.left() - 2, room.top(), height, height), 2.5), line.tone);
    const bool is_large = is_whole && role == FontRole::body_bold && &line == lines.data() &&
                          fonts.width(FontRole::label_bold, parts.front()) <= width;
    for (const QString& part : parts)
      picture.text({takeTop(room, height).adjusted(indent, 0, 0, 0), part, is_large ? FontRole::label_bold : role, line.tone});
    takeTop(room, is_roomy ? 5 : 2);
  }
}

}  // namespace hw::ui::canvas
