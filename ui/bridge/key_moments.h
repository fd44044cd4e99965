// The setting "Pause at key moments" of the user's cluster. Lessons, failure scenarios and presentation mode turn it on while they
// last. They can end in any order, and the user's choice returns when the last one has ended. GUI thread.
#pragma once

#include <QObject>
#include <QSet>

namespace hw::ui {

class HostBridge;

class KeyMoments : public QObject {
  Q_OBJECT
 public:
  /// The bridge owns the result, and creates it on first use.
  static KeyMoments& of(HostBridge& bridge);

  /// The user turns the setting on or off. While it is held, or in a demo, this is not remembered.
  void toggle();
  /// Turns the setting on until `holder` releases it. Holding twice is the same as holding once.
  void hold(const QObject& holder);
  void release(const QObject& holder);

 private:
  explicit KeyMoments(HostBridge& bridge);

  HostBridge& bridge_;
  QSet<const QObject*> holders_;
  /// The user's choice. A snapshot cannot tell it, because it may be older than the last release.
  bool chosen_;
};

}  // namespace hw::ui
