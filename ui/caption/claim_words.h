// Words one claim. GUI thread.
#pragma once

#include <QStringList>

#include "core/explain/claim.h"
#include "core/explain/countdown.h"
#include "core/explain/recent_events.h"

namespace hw::ui {

class ClaimWords {
 public:
  ClaimWords(const api::Snapshot& snapshot, const explain::RecentEvents& recent) : snapshot_(snapshot), recent_(recent) {}

  /// The same sentence in shorter and shorter forms. `before` is the claim before it in the line, whose clients it does not name
  /// again. It may be null.
  QStringList forms(const explain::Claim& claim, const explain::Claim* before = nullptr) const;
  /// The claim in a headline, after a sentence about `subject`, which may be kNoBroker.
  QString headline(const explain::Claim& claim, BrokerId subject) const;
  /// More about the claim of a headline, for a line that has nothing else. It may be empty.
  QString detail(const explain::Claim& claim) const;
  /// "3 brokers · 6 partitions"
  QString clusterSize() const;
  /// It is empty if there is no such client.
  QString nameOf(ClientIndex client) const;

 private:
  QStringList ofClients(const explain::Claim& claim, const explain::Claim* before) const;
  QStringList ofStall(const explain::Claim& claim) const;
  QStringList ofSeveralStalls(const explain::Claim& claim) const;
  QStringList ofLatency(const explain::Claim& claim) const;
  QStringList ofAftermath(const explain::Claim& claim) const;
  QString ofOutage(const explain::Claim& claim) const;
  QString ofChange(const explain::Claim& claim) const;
  QString ofState(const explain::Claim& claim) const;
  QString ofOperation(const explain::Claim& claim) const;
  QString inSync(const explain::Claim& claim) const;
  const Event* eventOf(const explain::Claim& claim) const;

  const api::Snapshot& snapshot_;
  const explain::RecentEvents& recent_;
};

/// "Election in 6.5 s". It has at most kCountdownWordsMax words.
QString countdownWords(explain::Countdown::Until until, Duration left);

}  // namespace hw::ui
