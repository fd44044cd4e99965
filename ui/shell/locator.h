// A line to type in, and under it what fits: everything that can be done, or everything there is. GUI thread.
#pragma once

#include <QFrame>
#include <QPointer>
#include <QString>
#include <QTimer>
#include <functional>
#include <vector>

#include "core/api/source.h"

class QLineEdit;
class QTreeWidget;

namespace hw::ui {

class SearchStatus;

class Locator : public QFrame {
  Q_OBJECT
 public:
  struct Entry {
    QString text;
    QString detail;               // looked at too, after the text
    QString keys;
    QString why_not;              // greyed, with the reason; empty: it can be chosen
    std::function<void()> does;
    std::function<void(Locator&)> search{};  // Replaces `does` for a slow search. The entry comes last, and the box stays open.
  };
  /// What fits those words, from where it costs something to look; `give` may be called later, as long as nothing else was typed.
  using Look = std::function<void(const QString& typed, const std::function<void(std::vector<Entry>)>& give)>;

  explicit Locator(QWidget* window);

  /// `name`: what is looked for, in the line while nothing is typed. `look`: asked when the person pauses.
  void open(const QString& name, std::vector<Entry> entries, Look look = {});
  QLineEdit* edit() const { return edit_; }
  /// What is in sight, in order.
  QStringList shown() const;
  void choose();

  /// Shows the matches of a search and its summary, unless the text has changed or the box has closed since.
  using Finish = std::function<void(std::vector<Entry> matches, const QString& summary)>;
  /// Replaces the list with the progress of a search. `cancel` is called by the Cancel button, when the text changes and when the box closes.
  Finish beginSearch(std::function<void()> cancel);
  void showProgress(const api::SearchProgress& progress);

  static constexpr int kMost = 60;

 protected:
  bool eventFilter(QObject* watched, QEvent* event) override;

 private:
  void fill();
  void askFurther();
  void sayCurrent();
  void leave();
  void endSearch();

  QWidget* window_;
  QLineEdit* edit_;
  QTreeWidget* list_;
  SearchStatus* status_;
  std::function<void()> cancel_;  // Set while a search runs.
  std::vector<Entry> entries_, further_;
  Look look_;
  QTimer pause_;
  int asked_ = 0;
  QPointer<QWidget> before_;      // had the keyboard
};

}  // namespace hw::ui
