#include "ui/timebar/numbers_beside.h"

#include <QCoreApplication>
#include <algorithm>
#include <string>
#include <vector>

#include "ui/shared/text.h"

namespace hw::ui {

namespace {

class NumbersBeside {
  Q_DECLARE_TR_FUNCTIONS(NumbersBeside)
};

constexpr std::size_t kMostRows = 4;

/// "103 | 0", or one number where both have it.
Html pair(const QString& here, const QString& beside) {
  return here == beside ? Html(here) : element("b", Html(here + QStringLiteral(" | ") + beside));
}
Html pair(std::int64_t here, std::int64_t beside) { return pair(text::number(here), text::number(beside)); }

Html row(const std::vector<Html>& cells, const char* kind) {
  Html out;
  for (std::size_t i = 0; i < cells.size(); ++i)
    out += tag(kind, {{"align", i == 0 ? QStringLiteral("left") : QStringLiteral("right")}, {"style", QStringLiteral("padding-right: 18px")}}, cells[i]);
  return element("tr", out);
}

/// Those of either side, by name.
template <class Client>
std::vector<std::pair<const Client*, const Client*>> both(const std::vector<Client>& here, const std::vector<Client>& beside) {
  std::vector<std::pair<const Client*, const Client*>> out;
  const auto named = [](const std::vector<Client>& all, const std::string& name) {
    const auto found = std::find_if(all.begin(), all.end(), [&](const Client& c) { return c.name == name; });
    return found == all.end() ? nullptr : &*found;
  };
  for (const Client& c : here) out.emplace_back(&c, named(beside, c.name));
  for (const Client& c : beside)
    if (!named(here, c.name)) out.emplace_back(nullptr, &c);
  if (out.size() > kMostRows) out.resize(kMostRows);
  return out;
}

}  // namespace

Html numbersBeside(const api::Snapshot& here, const api::Snapshot& beside) {
  Html rows;
  const auto producers = both(here.producers, beside.producers);
  static const api::ProducerView no_producer;
  static const api::ConsumerView no_consumer;
  if (!producers.empty())
    rows += row({NumbersBeside::tr("Producer"), QStringLiteral("acks"), NumbersBeside::tr("acknowledged"), NumbersBeside::tr("acked but lost"), NumbersBeside::tr("failed"),
                 NumbersBeside::tr("duplicated")}, "th");
  for (const auto& [a, b] : producers) {
    const api::ProducerView &x = a ? *a : no_producer, &y = b ? *b : no_producer;
    rows += row({text::qs(a ? a->name : b->name), pair(a ? text::acks(x.acks) : QStringLiteral("–"), b ? text::acks(y.acks) : QStringLiteral("–")),
                 pair(x.ledger.acked, y.ledger.acked), pair(x.ledger.acked_then_lost, y.ledger.acked_then_lost), pair(x.ledger.failed, y.ledger.failed),
                 pair(x.ledger.duplicated, y.ledger.duplicated)}, "td");
  }
  const auto consumers = both(here.consumers, beside.consumers);
  if (!consumers.empty()) rows += row({NumbersBeside::tr("Consumer"), NumbersBeside::tr("records read"), NumbersBeside::tr("lag")}, "th");
  for (const auto& [a, b] : consumers) {
    const api::ConsumerView &x = a ? *a : no_consumer, &y = b ? *b : no_consumer;
    rows += row({text::qs(a ? a->name : b->name), pair(x.records_read, y.records_read), pair(x.lag, y.lag)}, "td");
  }
  return rows.isEmpty() ? Html() : element("table", rows);
}

}  // namespace hw::ui
