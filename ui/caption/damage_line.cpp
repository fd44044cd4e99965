#include "ui/caption/damage_line.h"

#include <algorithm>
#include <utility>

#include "ui/shared/html.h"

#include "ui/shared/words.h"
#include "ui/theme/theme.h"
#include "ui/widgets/controls.h"

namespace hw::ui {
namespace {

using DamageKind = explain::Damage::Kind;

QString figureOf(const explain::Damage& damage) {
  const QString count = canvas::countText(damage.count);
  switch (damage.kind) {
    case DamageKind::brokers_down:
      return DamageLine::tr("%n broker(s) down", nullptr, canvas::pluralOf(damage.count));
    case DamageKind::offline:
      return DamageLine::tr("%1 offline").arg(count);
    case DamageKind::unreachable:
      return DamageLine::tr("%n leader(s) unreachable", nullptr, canvas::pluralOf(damage.count));
    case DamageKind::under_min_isr:
      return DamageLine::tr("%1 under min ISR").arg(count);
    case DamageKind::under_replicated:
      return DamageLine::tr("%1 under-replicated").arg(count);
    case DamageKind::lost:
      return DamageLine::tr("%1 lost").arg(count);
    case DamageKind::failed:
      return DamageLine::tr("%1 failed").arg(count);
    case DamageKind::duplicated:
      return DamageLine::tr("%1 duplicated").arg(count);
    case DamageKind::reordered:
      return DamageLine::tr("%1 reordered").arg(count);
    case DamageKind::skipped:
      return DamageLine::tr("%1 skipped").arg(count);
    case DamageKind::processed_twice:
      return DamageLine::tr("%1 processed twice").arg(count);
    case DamageKind::unread:
      return DamageLine::tr("%1 unread").arg(count);
  }
  return {};
}

}  // namespace

DamageLine::DamageLine(QWidget* parent) : QLabel(parent) {
  setRole(this, "dim");
  setTextFormat(Qt::RichText);
  setAlignment(Qt::AlignRight | Qt::AlignVCenter);
  setTextInteractionFlags(Qt::LinksAccessibleByMouse | Qt::LinksAccessibleByKeyboard);
  setFocusPolicy(Qt::TabFocus);
  setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Ignored);
  connect(this, &QLabel::linkActivated, this, [this](const QString& place) { emit asked(damage_.at(place.toULong())); });
  hide();
}

void DamageLine::present(std::vector<explain::Damage> damage) {
  if (std::exchange(damage_, std::move(damage)) != damage_) restyle();
}

QStringList DamageLine::figures() const {
  QStringList all;
  for (const explain::Damage& each : damage_) all << figureOf(each);
  return all;
}

void DamageLine::restyle() {
  // More figures than these take two lines, which leaves the headline its room.
  constexpr qsizetype kFiguresInOneLine = 3;
  const QStringList all = figures();
  const qsizetype second_line = all.size() > kFiguresInOneLine ? all.size() / 2 : -1;
  Html links;
  for (qsizetype i = 0; i < all.size(); ++i) {
    const DamageKind kind = damage_[static_cast<std::size_t>(i)].kind;
    const bool is_loss =
        kind == DamageKind::lost || kind == DamageKind::skipped || kind == DamageKind::offline || kind == DamageKind::unreachable;
    const QColor color = Theme::instance().color(is_loss ? Tone::loss : Tone::text);
    if (i > 0) links += i == second_line ? lineBreak() : Html(QStringLiteral(" \u00b7 "));
    links += tag("a", {{"href", QString::number(i)}, {"style", "text-decoration:none;color:" + color.name()}}, all[i]);
  }
  setText(links.toString());
  setAccessibleName(tr("Damage: %1").arg(all.join(QStringLiteral(", "))));
  setToolTip(tr("Brokers, partitions and records that are in trouble. Click a figure to see why."));
  setVisible(!all.isEmpty());
}

}  // namespace hw::ui
