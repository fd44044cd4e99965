#include "ui/canvas/layout/header_layout.h"

#include <algorithm>
#include <array>

#include "core/api/source.h"
#include "core/explain/heartbeats.h"
#include "core/explain/partition_flow.h"
#include "ui/canvas/layout/broker_buttons.h"
#include "ui/canvas/layout/broker_notes.h"
#include "ui/canvas/layout/buttons.h"
#include "ui/canvas/layout/controllers_layout.h"
#include "ui/canvas/layout/legend.h"
#include "ui/canvas/layout/spotlight.h"
#include "ui/shared/coming.h"
#include "ui/shared/incident_words.h"
#include "ui/shared/words.h"

namespace hw::ui::canvas {

namespace {

Icon stateIconOf(const api::BrokerView& broker) {
  switch (broker.state) {
    case api::BrokerState::running:
    case api::BrokerState::fenced:
      return Icon::broken;
    case api::BrokerState::starting:
    case api::BrokerState::shutting_down:
      return Icon::hourglass;
    case api::BrokerState::stopped:
      return Icon::power;
    case api::BrokerState::unknown:
      return Icon::question;
    case api::BrokerState::paused:
      return Icon::pause;
    default:
      return Icon::cross;
  }
}

/// A tutorial's lines name the service, and everything else names the id.
QStringList brokerTitles(const api::BrokerView& broker) {
  const QString plain = CanvasText::tr("Broker %1").arg(broker.id.v);
  const QString id = QString::number(broker.id.v);
  if (broker.service.empty()) return {plain, id};
  const QString service = QStringLiteral(" \u00b7 ") + QString::fromStdString(broker.service);
  return {plain + service, id + service, plain, id};
}

class BrokerHeader {
 public:
  BrokerHeader(Scene& scene, const api::BrokerView& broker, const QRectF& rect)
      : scene_(scene),
        picture_(scene.picture),
        fonts_(scene.fonts()),
        view_(scene.layout.view),
        broker_(broker),
        scope_(picture_, {.term = Term::broker, .broker = broker.id}),
        id_(QStringLiteral("broker/%1").arg(broker.id.v)),
        room_(rect.adjusted(rect.width() < 110 ? 5 : 12, 4, rect.width() < 110 ? -5 : -8, 0)),
        lag_(view_.held.broker == broker.id ? view_.held.lag : broker.lag),
        heartbeat_(explain::heartbeat_of(*scene.snapshot, broker)),
        // The brokers of a real cluster stop and fail where they run.
        has_controls_(view_.buttons && broker.can_kill != api::WhyNot::simulation_only) {
    picture_.ground = groundOf(broker, *scene.layout.racks);
    scene.add({id_, ControlKind::broker, rect, Selection::ofBroker(broker.id)});
  }

  /// Stop is always in the first line and Kill in the second, so no change of the columns puts one in the place of the other.
  void addAsColumn() {
    const bool is_narrow = room_.width() < 195 * fonts_.controlScale();
    shows_controls_ = !is_narrow || view_.pointed == broker_.id || hasAskedControl() ||
                      (scene_.layout.columns() <= 5 && room_.width() >= 100 * fonts_.controlScale());
    QRectF first = takeTop(room_, controlLine(fonts_));
    QRectF second = takeTop(room_, controlLine(fonts_));
    const double notes = scene_.layout.notes_h + (view_.details ? fonts_.height(FontRole::body) : 0);
    QRectF third =
        takeTop(room_, view_.details ? controlLine(fonts_) - 4
                                     : std::clamp(room_.height() - notes - 6, controlLine(fonts_) - 4, 44 * fonts_.controlScale()));
    double width = powerButtonWidth(fonts_, broker_.state == api::BrokerState::paused);
    if (!brokerIsDown(broker_)) width = std::max(width, buttonWidth(CanvasText::tr("Kill"), fonts_));
    if (width + fonts_.width(FontRole::control_bold, QString::number(broker_.id.v)) + 4 > first.width())
      width = buttonHeight(fonts_);
    addControl(powerKind(), first, width, shows_controls_ || picture_.ground == Ground::slab);
    if (!brokerIsDown(broker_)) addControl(ControlKind::kill, second, width, shows_controls_);
    addName(is_narrow ? centered(first.center(), first.width(), fonts_.height(FontRole::label_bold) * 0.72) : first);
    if (brokerIsDown(broker_) && !is_narrow) addLargeCountdown(second, third);
    const bool slides_below = is_narrow && brokerIsUp(broker_);
    if (!brokerIsUp(broker_)) addState(second);
    if (brokerIsUp(broker_) && lag_.us == 0 && !hasSlider() && hidesControls(view_) && !isSilent()) return addLoad(second, third);
    if (brokerIsUp(broker_)) addLag(slides_below ? second : third, slides_below ? third : second, is_narrow);
    if (slides_below && lag_.us == 0 && !isSilent())
      addNote(second);
    else if (!slides_below || !has_controls_ || !shows_controls_)
      addNote(third);
    if (view_.details) addLeaders(takeTop(room_, fonts_.height(FontRole::body)));
  }

  void addAsCard() {
    const int lines = std::clamp(static_cast<int>((room_.height() + 4) / (controlLine(fonts_) - 2)), 1, 3);
    const double line = std::min(std::max(controlLine(fonts_), fonts_.height(FontRole::caption) - 2), room_.height() / lines);
    takeTop(room_, std::max(0.0, (room_.height() - 4 - lines * line) / 2));
    QRectF first = takeTop(room_, line);
    if (has_controls_) {
      const BrokerButtons buttons = placeBrokerButtons(broker_, first.adjusted(64 * fonts_.controlScale(), 0, 0, 0), fonts_);
      const Control power = brokerButton(broker_, powerKind(), buttons.power);
      addButton(scene_, power, brokerButtonWord(power));
      const Control kill = brokerButton(broker_, ControlKind::kill, buttons.kill);
      if (!brokerIsDown(broker_)) addButton(scene_, kill, CanvasText::tr("Kill"));
      if (!isHidden(scene_, kill)) first.setRight(buttons.kill.left() - 4);
      if (!isHidden(scene_, power)) first.setRight(buttons.power.left() - 4);
    }
    addName(lines < 2 ? first : stackedLine(first));
    if (lines < 2) return;
    QRectF second = takeTop(room_, line);
    QRectF third = takeTop(room_, lines > 2 ? line : 0);
    if (brokerIsDown(broker_) && lines > 2) addLargeCountdown(second, third);
    if (brokerIsUp(broker_))
      addLag(third, second, false);
    else
      addState(second);
    addNote(third);
  }

 private:
  ControlKind powerKind() const { return broker_.state == api::BrokerState::paused ? ControlKind::pause : ControlKind::power; }

  bool hasSlider() const { return has_controls_ && !isHidden(scene_, {{}, ControlKind::lag, {}, Selection::ofBroker(broker_.id)}); }

  /// In a lesson, the broker's part of the work takes the place of its controls.
  void addLoad(const QRectF& upper, QRectF lower) {
    const api::Snapshot& snapshot = *scene_.snapshot;
    const api::GroupView* group = scene_.group ? findGroup(snapshot, *scene_.group) : nullptr;
    const bool coordinates = group != nullptr && group->coordinator == broker_.id && explain::needs_coordinator(snapshot, *group);
    if (!isIntroduced(view_, "leader") || scene_.layout.rows.size() < 3) return addNote(lower);
    picture_.words({CanvasText::tr("%n leader(s)", nullptr, broker_.leads)}, {FontRole::title, FontRole::control_bold}, Tone::leader, stackedLine(upper));
    const std::optional<double> share = explain::share_of_writes(snapshot, broker_.id);
    if (!share || coordinates || scene_.layout.racks->isolated_brokers.contains(broker_.id)) return addNote(lower);
    const QString percent = QString::number(std::lround(*share * 100));
    const QRectF words = takeTop(lower, std::min(lower.height(), fonts_.height(FontRole::body)));
    picture_.words({CanvasText::tr("%1 % of the writes").arg(percent), QStringLiteral("%1 %").arg(percent)}, {FontRole::body, FontRole::control}, Tone::text, words);
    if (lower.height() >= 5) picture_.gauge(takeTop(lower, std::min(lower.height(), 10.0)).adjusted(0, 1, -4, 0), *share, Tone::healthy);
  }

  bool hasAskedControl() const {
    return std::ranges::any_of(std::array{powerKind(), ControlKind::kill, ControlKind::lag}, [this](ControlKind kind) {
      Control control = brokerButton(broker_, kind, {});
      control.kind = kind;
      return isAsked(scene_, control);
    });
  }

  /// A control that is not drawn can still be reached by keyboard, which then shows it.
  void addControl(ControlKind kind, QRectF& line, double width, bool is_drawn) {
    if (!has_controls_) return;
    QRectF rest = line;
    const Control button = brokerButton(broker_, kind, takeButton(rest, width, fonts_));
    if (isHidden(scene_, button)) return;
    if (!is_drawn) return scene_.add(button);
    addButton(scene_, button, brokerButtonWord(button));
    line = rest;
  }

  void addName(QRectF line) {
    const std::optional<Tone> crown = crownOf(*scene_.snapshot, broker_);
    const double sign = crown ? 16 * fonts_.controlScale() : 0;
    // All columns have the same form of the name.
    const bool has_noun =
        fonts_.width(FontRole::control_bold, CanvasText::tr("Broker %1").arg(scene_.snapshot->brokers.back()->id.v)) <=
        line.width() - sign;
    const QRectF name = picture_.words(has_noun ? brokerTitles(broker_) : QStringList{QString::number(broker_.id.v)},
                                       {FontRole::caption, FontRole::title, FontRole::label_bold, FontRole::control_bold},
                                       Tone::text, line.adjusted(0, 0, -sign, 0));
    line.setLeft(name.right() + 4);
    if (crown) picture_.icon(Icon::diamond, takeLeft(line, sign - 4), *crown).subject.term = Term::controller;
    // With several racks, the band above names them.
    if (!broker_.rack.empty() && scene_.layout.racks->all.empty())
      picture_.words({CanvasText::tr("rack %1").arg(QString::fromStdString(broker_.rack))}, {FontRole::control}, Tone::text_dim,
                     line.adjusted(4, 0, 0, 0));
  }

  void addState(QRectF line) {
    const bool is_fenced = broker_.state == api::BrokerState::running && broker_.registration == api::Registration::fenced;
    const QString word = brokerStateWord(broker_);
    const Tone tone = picture_.ground == Ground::slab ? Tone::loss : Tone::text;
    const double side = 20 * fonts_.controlScale();
    if (fonts_.width(FontRole::label_bold, word) + side <= line.width() ||
        fonts_.width(FontRole::control_bold, word) > line.width())
      picture_.icon(stateIconOf(broker_), takeLeft(line, side).adjusted(0, 0, -5, 0), tone);
    picture_.words({is_fenced ? CanvasText::tr("Running, but fenced") : word, word},
                   {FontRole::caption, FontRole::title, FontRole::label_bold, FontRole::control_bold}, tone, stackedLine(line));
  }

  /// A narrow column has the value in another line than the slider.
  void addLag(const QRectF& other_line, QRectF line, bool is_narrow) {
    const Picture::Scope scope(picture_, {.term = Term::lag, .broker = broker_.id});
    const QString value = lag_.us > 0 ? QLatin1Char('+') + durationText(lag_) : QString();
    const FontRoles roles{FontRole::title, FontRole::label_bold, FontRole::control_bold};
    const double figure = fonts_.width(FontRole::control_bold, QStringLiteral("+000 ms")) + 4;
    if (is_narrow || !hasSlider()) {
      if (lag_.us > 0)
        picture_.words({CanvasText::tr("Lag") + QLatin1Char(' ') + value, value}, roles, Tone::text, is_narrow ? other_line : line);
    } else if (const double label = fonts_.width(FontRole::control, CanvasText::tr("Lag")); label + figure + 40 > line.width()) {
      // The value takes the place of the label, so that the slider keeps a usable length.
      const QRectF place = takeLeft(line, std::max(label + 2, figure));
      if (value.isEmpty()) picture_.words({CanvasText::tr("Lag")}, {FontRole::control}, Tone::text_dim, place);
      picture_.words({value}, roles, Tone::text, place);
    } else {
      line.setLeft(picture_.words({CanvasText::tr("Lag")}, {FontRole::control}, Tone::text_dim, line).right() + 6);
      picture_.words({value}, roles, Tone::text, takeRight(line, figure).adjusted(0, 0, -2, 0), Qt::AlignRight);
    }
    if (!hasSlider()) return;
    const Control slider{id_ + QStringLiteral("/lag"), ControlKind::lag, line.adjusted(0, 2, 0, -2),
                         Selection::ofBroker(broker_.id)};
    if (shows_controls_)
      addLagSlider(scene_, slider, lag_);
    else
      scene_.add(slider);
  }

  bool isSilent() const { return heartbeat_.state == explain::Heartbeat::State::missing; }

  void addRing(const QRectF& rect) {
    picture_.ring(rect, 1 - heartbeat_.silence.seconds() / broker_.session_timeout.seconds(), Tone::trouble);
    scene_.add({QStringLiteral("heartbeat/%1").arg(broker_.id.v), ControlKind::heartbeat, rect, Selection::ofBroker(broker_.id)});
  }

  /// It is empty while the forecast is hidden, or has no end of the session.
  QString secondsUntilFenced() const {
    const std::optional<Duration> left = explain::time_until_fenced(*scene_.snapshot, broker_.id);
    return left ? durationText(secs(std::max<std::int64_t>(1, (left->ms() + 500) / 1000))) : QString();
  }

  void addLargeCountdown(QRectF& second, QRectF& third) {
    if (!isSilent()) return;
    const Picture::Scope scope(picture_, {.term = Term::controller, .broker = broker_.id});
    const double side = third.bottom() - second.top() - 3;
    const QRectF ring(second.right() - side, second.top() + 2, side, side);
    addRing(ring);
    const QString left = secondsUntilFenced();
    picture_.words({left}, {FontRole::caption, FontRole::label_bold, FontRole::control_bold}, Tone::text, shrunk(ring, 8),
                   Qt::AlignHCenter);
    second.setRight(ring.left() - 6);
    third.setRight(ring.left() - 10);
    picture_.words(
        {left.isEmpty() ? CanvasText::tr("No heartbeat") : CanvasText::tr("Controller notices in"), CanvasText::tr("No heartbeat")},
        {FontRole::label_bold, FontRole::body, FontRole::control}, Tone::text, third, Qt::AlignRight);
    third.setHeight(0);
  }

  void addNote(QRectF line) {
    if (line.height() <= 0) return;
    const Picture::Scope scope(picture_);
    const api::Snapshot& snapshot = *scene_.snapshot;
    const api::GroupView* group = scene_.group ? findGroup(snapshot, *scene_.group) : nullptr;
    QStringList forms;
    if (isSilent()) {
      picture_.subject.term = Term::controller;
      addRing(centered(takeLeft(line, line.height()).center() - QPointF(3, 0), line.height() - 6, line.height() - 6));
      const QString left = secondsUntilFenced();
      forms = left.isEmpty() ? QStringList{CanvasText::tr("No heartbeat")}
                             : QStringList{CanvasText::tr("Controller notices in %1").arg(left), left};
    } else if (broker_.previous_session_ends) {
      const QString left = coming::left(std::max(*broker_.previous_session_ends - snapshot.now, Duration{}));
      forms = {coming::begun(CanvasText::tr("old session ends in %1").arg(left)), CanvasText::tr("waits %1").arg(left), left};
    } else if (scene_.layout.racks->isolated_brokers.contains(broker_.id)) {
      forms = {coming::begun(CanvasText::tr("isolated"))};
    } else if (group != nullptr && group->coordinator == broker_.id && explain::needs_coordinator(snapshot, *group)) {
      picture_.subject.term = Term::coordinator;
      forms = {CanvasText::tr("Coordinator of group %1").arg(QString::fromStdString(group->id)), CanvasText::tr("Coordinator")};
    } else if (lag_.us > 0 && brokerIsUp(broker_)) {
      picture_.subject.term = Term::lag;
      const FontRoles large{FontRole::caption, FontRole::label_bold, FontRole::control_bold};
      picture_.words({CanvasText::tr("Fetches slowly")}, large, Tone::text,
                     centered(line.center(), line.width(), line.height() - (line.height() < 32 ? 10 : 0)));
    } else if (!shows_controls_ && brokerIsUp(broker_) && !view_.details && !hidesControls(view_)) {
      return addLeaders(line);
    }
    picture_.words(forms, {FontRole::body, FontRole::control}, Tone::text_dim, line);
  }

  /// A broker that the logs say nothing about may lead partitions that they do not mention.
  void addLeaders(const QRectF& line) {
    if (broker_.state == api::BrokerState::unknown && broker_.leads == 0) return;
    picture_.words({CanvasText::tr("%n leader(s)", nullptr, broker_.leads)}, {FontRole::body, FontRole::control}, Tone::text_dim,
                   line);
  }

  Scene& scene_;
  Picture& picture_;
  const Fonts& fonts_;
  const ViewState& view_;
  const api::BrokerView& broker_;
  const Picture::Scope scope_;
  const QString id_;
  QRectF room_;
  const Duration lag_;
  const explain::Heartbeat heartbeat_;
  const bool has_controls_;
  bool shows_controls_ = true;
};

}  // namespace

Ground groundOf(const api::BrokerView& broker, const explain::Racks& racks) {
  if (brokerIsDown(broker) || broker.state == api::BrokerState::paused) return Ground::slab;
  if (broker.state == api::BrokerState::unknown) return Ground::plain;
  const auto isolates = [&broker](const explain::Rack& rack) { return rack.isolated && rack.name == broker.rack; };
  const bool is_slow = !brokerIsUp(broker) || is_slowed(broker, Slows::follower) || racks.isolated_brokers.contains(broker.id) ||
                       std::ranges::any_of(racks.all, isolates);
  return is_slow ? Ground::slow : Ground::plain;
}

void addBrokerGround(Picture& picture, const QRectF& rect, Ground ground) {
  Shape& shape = picture.box(rect, 12, ground == Ground::slab ? Tone::slab : ground == Ground::slow ? Tone::slow : Tone::panel);
  if (ground == Ground::slab) shape.edged(Tone::slab_edge, 2);
}

double headerHeight(const Fonts& fonts) { return 3 * controlLine(fonts) + 2; }

void addColumns(Scene& scene) {
  const Layout& layout = scene.layout;
  Picture& picture = scene.picture;
  const Picture::Scope scope(picture);
  picture.clip = layout.headers.united(layout.rows_area);
  const auto [first, end] = layout.visibleColumns();
  for (int column = first; column < end; ++column) {
    const api::BrokerView& broker = layout.brokerAt(column);
    const QRectF header = layout.headerRect(column);
    picture.subject = {.term = Term::broker, .broker = broker.id};
    picture.ground = groundOf(broker, *layout.racks);
    addBrokerGround(picture, layout.columnRect(column), picture.ground);
    // Below its header, a slow broker is pale, so that the records which wait stand out.
    if (picture.ground == Ground::slow)
      picture.box(layout.columnRect(column).adjusted(3, header.height() - 2, -3, -3), 10, Tone::waiting_fill);
    BrokerHeader(scene, broker, header).addAsColumn();
    addBrokerNotes(picture, broker, header.adjusted(10, header.height() - layout.notes_h - 2, -10, -2));
    if (layout.view.compared.all && layout.view.compared.all->of(broker.id) != nullptr)
      addDifferenceMark(picture, shrunk(header, 1), true);
  }
}

void addBrokerCard(Scene& scene, const api::BrokerView& broker, const QRectF& rect) {
  BrokerHeader(scene, broker, rect).addAsCard();
}

}  // namespace hw::ui::canvas
