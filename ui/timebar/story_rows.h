// The rows that the timeline shows of a story: which lanes, under which names. It is rebuilt only when the story or the subject
// changes. GUI thread.
#pragma once

#include <QString>
#include <memory>
#include <string>
#include <vector>

#include "core/explain/story_lanes.h"

namespace hw::ui {

/// What the lanes are about.
struct StorySubject {
  /// `actions` has no lanes, and marks only what the user did.
  enum class Kind : std::uint8_t { brokers, partition, group, actions };
  Kind kind = Kind::brokers;
  TopicPartition partition{};
  std::string group{};
  /// A selected broker keeps its lane in a large cluster.
  BrokerId broker{-1};
  bool operator==(const StorySubject&) const = default;
};

struct StoryRow {
  QString name;
  history::StoryLane lane;
  /// If the row is a summary: the lanes that it stands for, and their names.
  std::vector<history::StoryLane> members{};
  std::vector<QString> member_names{};
};

class StoryRows {
 public:
  /// `rows_max` 1 asks for the collapsed form, and 0 for no rows. The forecast is cut at `last`.
  /// It returns whether anything has changed.
  bool update(const api::Snapshot& snapshot, const StorySubject& subject, int rows_max, Time last);
  /// The next update rebuilds the rows, for example in another language.
  void forget() { key_ = {}, broker_height_ = 1; }

  const std::vector<StoryRow>& rows() const { return rows_; }
  /// The rows to leave room for. Selecting a partition does not change it, so that the canvas stays in place under the pointer.
  int height() const { return height_; }
  /// It is the brokers if nothing is known of the subject that was asked for.
  const StorySubject& subject() const { return subject_; }
  const QString& title() const { return title_; }
  /// Only a simulation knows that a member of the ISR is not lagging.
  bool knowsLag() const { return knows_lag_; }
  /// The notes about the subject, oldest first. They live until the next update.
  const std::vector<const history::Note*>& notes() const { return notes_; }
  /// Notes after this time are forecasts.
  Time recordedUntil() const { return recorded_until_; }
  /// The end of the forecast, or Time{0} if there is none.
  Time forecastUntil() const { return key_.forecast_until; }
  /// A number for the colour of a group member. Members are numbered in the order of their lanes.
  int ownerNumber(const std::string& owner) const;

 private:
  struct Key {
    std::shared_ptr<const history::Story> story;
    std::shared_ptr<const history::Story> forecast;
    Time forecast_until;
    StorySubject subject;
    int rows_max = 0;
    bool operator==(const Key&) const = default;
  };

  std::vector<history::StoryLane> readLanes();
  void arrange(const api::Snapshot& snapshot, std::vector<history::StoryLane> lanes);
  void chooseNotes();

  Key key_;
  history::Story story_;
  StorySubject subject_;
  QString title_;
  std::vector<StoryRow> rows_;
  std::vector<const history::Note*> notes_;
  std::vector<std::string> owners_;
  Time recorded_until_;
  int height_ = 1;
  int broker_height_ = 1;
  bool knows_lag_ = true;
};

}  // namespace hw::ui
