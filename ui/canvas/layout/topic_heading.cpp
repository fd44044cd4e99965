#include "ui/canvas/layout/topic_heading.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <utility>

#include "core/api/settings.h"
#include "core/api/source.h"
#include "core/explain/replication_factor.h"
#include "ui/canvas/layout/buttons.h"
#include "ui/canvas/layout/spotlight.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {

namespace {

constexpr int kMostSegments = 5;

/// The labels of the controls, and the room that they must leave for the topic's state.
struct TopicLabels {
  QString replication;
  QString min_isr;
  QString unclean;
  double spare = 0;
};

/// The worst is first.
QStringList troubleSummary(const api::TopicView& topic, Tone& tone) {
  using Status = explain::PartitionStatus;
  std::map<Status, int> count;
  for (const auto& partition : topic.partitions) {
    const Status status = explain::status_of(*partition);
    ++count[status == Status::unclean && partition->under_replicated ? Status::under_replicated : status];
  }
  QStringList parts;
  const auto add = [&](Status status, const QString& form) {
    if (count[status] > 0) parts << form.arg(count[status]);
  };
  add(Status::offline, CanvasText::tr("%1 offline"));
  if (const int leaders = count[Status::unreachable_leader]; leaders > 0)
    parts << CanvasText::tr("%n leader(s) unreachable", nullptr, leaders);
  tone = parts.isEmpty() ? Tone::trouble : Tone::loss;
  add(Status::under_min_isr, CanvasText::tr("%1 under min ISR"));
  add(Status::under_replicated,
      parts.isEmpty() ? CanvasText::tr("%1 under-replicated") : CanvasText::tr("%1 more under-replicated"));
  add(Status::at_min_isr,
      count[Status::under_replicated] > 0 ? CanvasText::tr("%1 more at min ISR") : CanvasText::tr("%1 at min ISR"));
  add(Status::unknown, CanvasText::tr("%1 unknown"));
  return parts;
}

/// A lesson leaves out a default that it has not mentioned.
QStringList lossSettings(const ViewState& view, const api::TopicView& topic) {
  QStringList facts;
  const int min_isr = topic.partitions.empty() ? 1 : topic.partitions.front()->min_isr;
  if (min_isr != 1 || isIntroduced(view, "min ISR") || isIntroduced(view, "min.insync"))
    facts << (min_isr < 0 ? CanvasText::tr("min ISR unknown") : CanvasText::tr("min ISR %1").arg(min_isr));
  if (topic.unclean_known && (topic.unclean_enabled || isIntroduced(view, "unclean")))
    facts << (topic.unclean_enabled ? CanvasText::tr("unclean election on") : CanvasText::tr("unclean election off"));
  return facts;
}

/// The settings that decide about a loss are last, because the first facts give way.
QStringList topicFacts(const Scene& scene, const api::TopicView& topic, bool has_controls) {
  const Layout& layout = scene.layout;
  QStringList facts;
  if (layout.view.details || layout.max_scroll_y > 0 || layout.view.fold)
    facts << CanvasText::tr("%n partition(s)", nullptr, static_cast<int>(topic.partitions.size()));
  const explain::ReplicationFactors factors = explain::replication_factors_of(topic);
  if (factors.lowest != factors.highest)
    facts << CanvasText::tr("replication factor %1 to %2").arg(factors.lowest).arg(factors.highest);
  else if (factors.lowest >= 0 &&
           scene.find(QStringLiteral("topic/%1/replication/1").arg(QString::fromStdString(topic.name))) == nullptr)
    facts << CanvasText::tr("replication factor %1").arg(factors.lowest);
  if (factors.reassigning > 0) facts << CanvasText::tr("%1 being reassigned").arg(factors.reassigning);
  if (has_controls) return facts;
  facts << lossSettings(layout.view, topic);
  return facts;
}

}  // namespace

QStringList lossSettingForms(const ViewState& view, const api::TopicView& topic) {
  const QStringList facts = lossSettings(view, topic);
  return {facts.join(QStringLiteral(" \u00b7 ")), facts.value(0)};
}

bool addTopicControls(Scene& scene, const api::TopicView& topic, QRectF& line) {
  const api::Snapshot& snapshot = *scene.snapshot;
  const Fonts& fonts = scene.fonts();
  const int min_isr = topic.partitions.empty() ? 1 : topic.partitions.front()->min_isr;
  const explain::ReplicationFactors factors = explain::replication_factors_of(topic);
  const int brokers = static_cast<int>(snapshot.brokers.size());
  const int min_isrs = std::max({std::min(factors.highest, kMostSegments), std::min(brokers, 3), min_isr});
  if (!scene.layout.view.buttons || min_isrs > kMostSegments || !api::has(snapshot, api::Capability::live)) return false;
  const Selection target = Selection::ofTopic(topic.index);
  const auto is_hidden = [&](ControlKind kind) { return isHidden(scene, {{}, kind, {}, target}); };
  if (std::ranges::all_of(std::array{ControlKind::replication, ControlKind::min_isr, ControlKind::unclean}, is_hidden))
    return false;
  const bool is_resizable = api::has(snapshot, api::Capability::simulation_commands) && factors.highest <= kMostSegments;
  const int replications = is_resizable && !is_hidden(ControlKind::replication) ? std::min(brokers, kMostSegments) : 0;
  const double side = buttonHeight(fonts);
  const auto width = [&](const QString& label, double sides) {
    return label.isEmpty() || sides == 0 ? 0 : std::ceil(fonts.width(FontRole::control, label)) + 20 + sides * side;
  };
  const auto total = [&](const TopicLabels& each) {
    return width(each.replication, replications) + width(each.min_isr, min_isrs) + width(each.unclean, 1.6);
  };
  const Layout& layout = scene.layout;
  const double summary = layout.view.details || layout.max_scroll_y > 0 || layout.view.fold ? 140 * fonts.controlScale() : 30;
  const std::array<TopicLabels, 4> choices{
      {{CanvasText::tr("Replication factor"), QLatin1String(setting::kMinIsr), CanvasText::tr("Unclean election"), summary},
       {CanvasText::tr("Replication factor"), CanvasText::tr("min ISR"), CanvasText::tr("Unclean"), 30},
       {CanvasText::tr("RF"), CanvasText::tr("min ISR"), CanvasText::tr("Unclean"), 0},
       {{}, CanvasText::tr("min ISR"), CanvasText::tr("Unclean"), -14}}};
  const auto* labels =
      std::ranges::find_if(choices, [&](const TopicLabels& each) { return total(each) + each.spare <= line.width(); });
  if (labels == choices.end()) return false;

  const Picture::Scope scope(scene.picture);
  QRectF room = takeRight(line, total(*labels));
  const auto place = [&](Term term, const QString& label, double sides) {
    scene.picture.subject = {term};
    QRectF part = takeLeft(room, width(label, sides));
    const QRectF rect = takeButton(part, sides * side, fonts);
    scene.picture.words({label}, {FontRole::control}, Tone::text_dim, part.adjusted(0, 0, -2, 0), Qt::AlignRight);
    return rect;
  };
  const QString id = QStringLiteral("topic/") + QString::fromStdString(topic.name);
  const api::WhyNot why = api::can_do(snapshot.source.get(), Command{cmd::SetTopic{}});
  const auto addSetting = [&](Term term, const QString& label, const QString& name, ControlKind kind, int count, int chosen) {
    std::vector<std::pair<Control, QString>> segments;
    for (int value = 1; value <= count; ++value)
      segments.emplace_back(Control{id + name + QString::number(value), kind, {}, target, value, value == chosen, why},
                            QString::number(value));
    if (!label.isEmpty() && count > 0) addSegments(scene, segments, place(term, label, count));
  };
  const bool is_settled = factors.lowest == factors.highest && factors.reassigning == 0;
  addSetting(Term::replication_factor, labels->replication, QStringLiteral("/replication/"), ControlKind::replication, replications,
             is_settled ? factors.lowest : 0);
  if (min_isr != 1 || !is_hidden(ControlKind::min_isr))
    addSetting(Term::min_isr, labels->min_isr, QStringLiteral("/min_isr/"), ControlKind::min_isr, min_isrs, min_isr);
  if (is_hidden(ControlKind::unclean)) return true;
  addSwitch(scene, {id + QStringLiteral("/unclean"), ControlKind::unclean, place(Term::unclean_election, labels->unclean, 1.6),
                    target, 0, topic.unclean_enabled, why});
  return true;
}

void addTopicHeading(Scene& scene, int topic, QRectF line) {
  const api::TopicView& view = *scene.snapshot->topics[static_cast<std::size_t>(topic)];
  const Layout& layout = scene.layout;
  Picture& picture = scene.picture;
  const Picture::Scope scope(picture, {Term::topic});
  scene.add(
      {QStringLiteral("topic/") + QString::fromStdString(view.name), ControlKind::topic, line, Selection::ofTopic(view.index)});
  if (line.width() > 560 * scene.fonts().controlScale())
    line.setLeft(picture.words({CanvasText::tr("Topic")}, {FontRole::label, FontRole::control}, Tone::text_dim, line).right() + 6);
  line.setLeft(picture
                   .name(QString::fromStdString(view.name), {FontRole::title, FontRole::control_bold}, Tone::text,
                         line.adjusted(0, 0, -line.width() * 0.55, 0))
                   .right() +
               12);
  const bool has_controls = addTopicControls(scene, view, line);

  Tone tone{};
  // The rows show the troubles of a topic that can be seen whole.
  QStringList troubles =
      layout.view.details || layout.max_scroll_y > 0 || layout.view.fold ? troubleSummary(view, tone) : QStringList();
  if (const std::optional<int> capped = explain::capped_min_isr(*scene.snapshot, view)) {
    if (troubles.isEmpty()) tone = Tone::trouble;
    troubles << CanvasText::tr("min ISR capped at %1").arg(*capped);
  }
  QStringList forms;
  for (; !troubles.isEmpty(); troubles.removeLast()) forms << troubles.join(QStringLiteral(" \u00b7 "));
  if (const QRectF said = picture.words(forms, {FontRole::control_bold}, tone, line); !said.isEmpty())
    line.setLeft(said.right() + 12);
  forms.clear();
  for (QStringList facts = topicFacts(scene, view, has_controls); !facts.isEmpty(); facts.removeFirst())
    forms << facts.join(QStringLiteral(" \u00b7 "));
  picture.words(forms, {FontRole::control}, Tone::text_dim, line);
}

}  // namespace hw::ui::canvas
