#include "ui/canvas/layout/died_card.h"

#include "core/api/source.h"
#include "core/base/search.h"
#include "core/explain/outlook.h"
#include "core/explain/recovery.h"
#include "ui/shared/other_failures.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {
namespace {

constexpr double kDiedPadding = 11;

struct DiedLine {
  QString text;
  bool bad = false;
};

/// `more` says that other partitions are unavailable already, or will be.
void addPartitionLines(std::vector<DiedLine>& lines, const api::IfDiedNow& died, bool more, double room, const Fonts& fonts) {
  const int offline = died.partitions_offline;
  const int under = died.partitions_under_min_isr;
  const QStringList offline_forms = more ? QStringList{CanvasText::tr("%n more partition(s) offline", nullptr, offline),
                                                       CanvasText::tr("%1 more offline").arg(offline)}
                                         : QStringList{CanvasText::tr("%n partition(s) offline", nullptr, offline)};
  lines.push_back({fonts.first(FontRole::control_bold, offline_forms, room), offline > 0});
  if (const int blocked = static_cast<int>(died.blocked.size()); blocked > 0)
    lines.push_back({CanvasText::tr("acks=all stalls on %n partition(s)", nullptr, blocked), true});
  if ((offline > 0 || !died.blocked.empty()) && under == 0) return;
  const QStringList under_forms = more ? QStringList{CanvasText::tr("%1 more under min ISR").arg(under)}
                                       : QStringList{CanvasText::tr("%n partition(s) under min ISR", nullptr, under),
                                                     CanvasText::tr("%1 under min ISR").arg(under)};
  lines.push_back({fonts.first(FontRole::control_bold, under_forms, room), under > 0});
}

void addRecordLines(std::vector<DiedLine>& lines, const api::IfDiedNow& died, BrokerId broker, const api::Snapshot& snapshot,
                    double room, const Fonts& fonts) {
  // Other records are lost already, or will be.
  const bool more = explain::outlook_of(snapshot).loss != nullptr || !snapshot.lost.empty();
  // The counts include records that were sent with acks=0.
  const bool all_acked = all_of(snapshot.producers, [](const auto& producer) { return producer.ledger.unconfirmed == 0; });
  // A zero would reassure, although the records of an offline partition are lost as soon as a replica without them is elected.
  if (died.acked_records_lost > 0 || died.acked_at_risk == 0) {
    const QString count = countText(died.acked_records_lost);
    const QStringList forms{
        more ? CanvasText::tr("%1 more acked but lost").arg(count)
             : CanvasText::tr("%1 acknowledged record(s) lost", nullptr, pluralOf(died.acked_records_lost)).arg(count),
        CanvasText::tr("%1 acked but lost").arg(count), CanvasText::tr("%1 lost").arg(count)};
    const QString plain =
        (more ? CanvasText::tr("%1 more lost") : CanvasText::tr("%1 record(s) lost", nullptr, pluralOf(died.acked_records_lost)))
            .arg(count);
    lines.push_back({all_acked ? fonts.first(FontRole::control_bold, forms, room) : plain, died.acked_records_lost > 0});
  }
  if (died.acked_only_there > 0) {
    lines.push_back(
        {(all_acked ? CanvasText::tr("%1 acked record(s) exist only on broker %2", nullptr, pluralOf(died.acked_only_there))
                    : CanvasText::tr("%1 only on broker %2"))
             .arg(countText(died.acked_only_there))
             .arg(broker.v),
         true});
  }
  if (died.acked_at_risk > died.acked_only_there) {
    lines.push_back({CanvasText::tr("Up to %1 record(s) lost if another replica is elected", nullptr, pluralOf(died.acked_at_risk))
                         .arg(countText(died.acked_at_risk)),
                     died.acked_only_there == 0});
  } else if (died.acked_at_risk > 0) {
    lines.push_back({CanvasText::tr("Lost with its disk, or with a new leader")});
  }
}

void placeLines(Scene& scene, BrokerId broker, const std::vector<DiedLine>& lines, double width, std::optional<Icon> icon,
                Tone tone) {
  const Fonts& fonts = scene.fonts();
  Picture& picture = scene.picture;
  const double line = std::ceil(fonts.height(FontRole::control)) + 1;
  std::vector<TextBox> texts;
  for (const DiedLine& each : lines) {
    const FontRole role = each.bad ? FontRole::control_bold : FontRole::control;
    for (const QString& part : fonts.wrap(role, each.text, width - 2 * kDiedPadding, 3))
      texts.push_back({{}, part, role, each.bad ? Tone::loss : Tone::text_dim});
  }
  const double height = static_cast<double>(texts.size() + 1) * line + 18;
  const QRectF card(scene.layout.view.size.width() - kCanvasMargin - width, scene.layout.rows_area.bottom() - height, width,
                    height);
  picture.hideTextsUnder(card);
  picture.box(card, 10, Tone::panel).edged(Tone::quiet, 1);
  scene.add({QStringLiteral("died"), ControlKind::died, card, Selection::ofBroker(broker)});
  QRectF room = card.adjusted(kDiedPadding, 8, -kDiedPadding, 0);
  QRectF title = takeTop(room, line + 2);
  if (icon) picture.icon(*icon, takeLeft(title, line).adjusted(0, 0, -5, 0), tone);
  picture.words({CanvasText::tr("If broker %1 died now").arg(broker.v), CanvasText::tr("If broker %1 died").arg(broker.v)},
                {FontRole::control_bold}, tone == Tone::loss ? tone : Tone::text, title);
  for (TextBox& text : texts) text.rect = takeTop(room, line);
  picture.texts(texts);
}

}  // namespace

void addDiedCard(Scene& scene) {
  const api::Snapshot& snapshot = *scene.snapshot;
  const api::BrokerView* broker = findBroker(snapshot, scene.layout.view.pointed);
  // The card would give away what a lesson asks.
  if (broker == nullptr || brokerIsDown(*broker) || scene.layout.view.spotlight || scene.layout.view.hides_predictions) return;
  // The counts are relative to the cluster after this broker has stopped or started, which is not the one on the screen.
  if (broker->state == api::BrokerState::shutting_down || broker->state == api::BrokerState::starting) return;
  const api::IfDiedNow& died = broker->if_died;
  const bool is_bad = explain::rank_of(died) != explain::FailureRank{};
  const double width = 216 * scene.fonts().controlScale();
  if (!died.settled && !is_bad) {
    if (snapshot.what_if) placeLines(scene, broker->id, {{CanvasText::tr("calculating…")}}, width, std::nullopt, Tone::text);
    return;
  }
  // While partitions are unavailable, the card must not look reassuring.
  const bool is_bad_already = explain::has_or_expects_outage(snapshot);
  std::vector<DiedLine> lines;
  for (const QString& failure : clusterFailures(died)) lines.push_back({failure, true});
  const double room = width - 2 * kDiedPadding;
  addPartitionLines(lines, died, is_bad_already, room, scene.fonts());
  // A real cluster does not report which records were acknowledged.
  if (api::has(snapshot, api::Capability::internals)) addRecordLines(lines, died, broker->id, snapshot, room, scene.fonts());
  if (snapshot.rolling_restart || snapshot.balancing) lines.push_back({CanvasText::tr("If the operation stops")});
  const Tone tone = is_bad ? Tone::loss : is_bad_already ? Tone::text_dim : Tone::good;
  placeLines(scene, broker->id, lines, width, is_bad || is_bad_already ? Icon::warning : Icon::tick, tone);
}

}  // namespace hw::ui::canvas
