// Words for the causes in a caption: the brokers, and what was done to them. GUI thread.
#pragma once

#include <QCoreApplication>
#include <QStringList>
#include <vector>

#include "core/explain/claim_causes.h"

namespace hw::ui {

/// The translation context of the caption.
class CaptionWords {
  Q_DECLARE_TR_FUNCTIONS(Narrator)
};

/// "broker 2", "brokers 1, 3", or "12 brokers" if the list would be long.
QString brokersInCaption(const std::vector<BrokerId>& ids);
/// Makes a text of the core fit to start a line. The name of a partition or topic keeps its case and gets its noun.
QString startOfLine(const QString& phrase, const api::Snapshot& snapshot);
/// The event's title as a sentence.
QString titleSentence(const Event& event, const api::Snapshot& snapshot);
/// The event's title, except that a killed consumer is not called stopped, which is another action in the window.
QString actionTitle(const Event& action);

/// One sentence for each cause, or for several that are alike. The sentence of the newest cause is last.
QStringList causeSentences(const std::vector<explain::NamedCause>& causes, const explain::RecentEvents& recent,
                           const api::Snapshot& snapshot);

}  // namespace hw::ui
