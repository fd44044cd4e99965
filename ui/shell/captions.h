// Decides what the caption strip says, and marks the same changes on the canvas and the map. GUI thread.
#pragma once

#include <QObject>
#include <tuple>

#include "core/explain/recent_events.h"
#include "ui/caption/caption_strip.h"
#include "ui/models/event_model.h"

namespace hw::ui {

class Demos;
class HostBridge;

class Captions : public QObject {
  Q_OBJECT

 public:
  Captions(CaptionStrip& strip, HostBridge& bridge, const EventModel& events, Demos& demos, QObject* parent);

  /// Brings the strip up to date with the current snapshot.
  void refresh();
  void setPresenting(bool presenting);
  /// Until the first action, the caption of a healthy cluster suggests one.
  void setShowsHint(bool shown);
  /// While Compare settings is shown, its sentence replaces every other text.
  void setComparison(std::optional<CaptionText> text);
  bool showsHint() const { return shows_hint_; }
  /// A lesson has its own pace and actions, so the strip offers none.
  void setInLesson(bool in_lesson, bool hides_answer) {
    in_lesson_ = in_lesson;
    hides_answer_ = hides_answer;
  }

 signals:
  void recentChangesChanged(std::shared_ptr<const hw::explain::RecentChanges> changes);
  void countdownChanged(const std::optional<hw::explain::Countdown>& countdown);
  void predictionsHiddenChanged(bool hidden);
  /// It asks about the client if there is one.
  void whyRequested(hw::EventSeq event, const QString& client);

 private:
  void openThrottleMenu();
  std::set<CaptionStrip::Button> demoButtons(const api::Snapshot& snapshot) const;
  void narrateAgain();
  void presentStep(const api::Caption& step, const api::Snapshot& snapshot, std::set<CaptionStrip::Button> buttons);
  void presentNarration(const api::Snapshot& snapshot, std::set<CaptionStrip::Button> buttons);
  void updateNarration(const api::Snapshot& snapshot);

  CaptionStrip& strip_;
  HostBridge& bridge_;
  const EventModel& events_;
  Demos& demos_;
  bool presenting_ = false;
  bool hides_predictions_ = false;
  /// The presenter has asked for the forecast of this cluster, after this many actions.
  std::optional<std::pair<std::uint64_t, std::int64_t>> forecast_asked_;
  bool shows_hint_ = false;
  bool in_lesson_ = false;
  bool hides_answer_ = false;
  std::optional<explain::PendingElection> election_;
  /// The last action added a broker, which is still empty.
  bool offers_balance_ = false;
  CaptionText narration_;
  std::vector<explain::Damage> damage_;
  std::optional<CaptionText> comparison_;
  std::optional<explain::Countdown> countdown_;
  EventSeq why_event_{0};
  QString why_client_;
  std::shared_ptr<const explain::RecentChanges> changes_ = std::make_shared<explain::RecentChanges>();
  /// The cluster, branch and event count that `narration_` describes. It is empty when that is out of date.
  std::optional<std::tuple<std::uint64_t, BranchId, std::int64_t>> narrated_;
  Time narrated_at_;
  std::shared_ptr<const api::Future> narrated_future_;
};

}  // namespace hw::ui
