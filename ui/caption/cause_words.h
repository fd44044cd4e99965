// Words for the causes in a caption: the brokers, what was done to them, and why a leader was chosen. GUI thread.
#pragma once

#include <QCoreApplication>
#include <QStringList>
#include <set>

#include "core/explain/causal_chain.h"

namespace hw::ui {

/// The translation context of the caption.
class CaptionWords {
  Q_DECLARE_TR_FUNCTIONS(Narrator)
};

/// "broker 2", "brokers 1, 3", or "12 brokers" if the list would be long.
QString brokersInCaption(const std::set<BrokerId>& ids);
/// Makes a text of the core fit to start a line. The name of a partition or topic keeps its case and gets its noun.
QString startOfLine(const QString& phrase, const api::Snapshot& snapshot);
/// The event's title as a sentence.
QString titleSentence(const Event& event, const api::Snapshot& snapshot);

/// Names the chain's first causes, except `omitted`. A cause that is older than the last action gets its time.
QString rootSentences(const explain::CausalChain& chain, const explain::RecentEvents& recent, const api::Snapshot& snapshot,
                      const Event* omitted);
/// "Broker 0 killed at 00:30." It is empty if the broker runs, or if it is not known how it went down.
QString downSentence(BrokerId id, const api::Snapshot& snapshot);
/// Names the brokers whose sessions timed out in the chain.
QString sessionSentence(const explain::CausalChain& chain, const api::Snapshot& snapshot);
/// Names the starting brokers that wait for their previous sessions to end.
QString registrationSentence(const api::Snapshot& snapshot);
/// Explains the choice of the new leader by the replica list. It is empty if what is known does not explain it.
QString electionSentence(const Event& event, const api::Snapshot& snapshot);
/// The event's title, except that a killed consumer is not called stopped, which is another action in the window.
QString actionTitle(const Event& action);

}  // namespace hw::ui
