#include "ui/models/compare_model.h"

#include <cmath>

#include "ui/language/core_text.h"
#include "ui/shared/text.h"

namespace hw::ui {

namespace {

QString shown(double value) { return QString::number(value, 'f', std::abs(value - std::round(value)) < 0.05 ? 0 : 1); }

std::size_t faredColumnOf(int column) { return static_cast<std::size_t>(column - CompareModel::kFirstSum); }

}  // namespace

CompareModel::CompareModel(QObject* parent) : KeyedModel(parent) {
  setColumns([]() -> std::vector<Column> {
    std::vector<Column> out{{tr("Settings"), tr("The settings that differ from the current run"), false, 120}};
    while (out.size() < kFirstSum + api::kFaredColumns.size()) {
      const api::FaredColumn& c = api::kFaredColumns[faredColumnOf(static_cast<int>(out.size()))];
      Column column{coreSaid(c.title), {}, true, 76};
      if (c.field == &api::Fared::lost) column = {tr("Acked but lost"), tr("Records that were acknowledged and then lost"), true, 76};
      if (c.field == &api::Fared::lost_unconfirmed) column = {tr("Lost (acks=0)"), tr("Records that were sent with acks=0 and lost"), true, 76};
      if (c.field == &api::Fared::no_writes_s) column = {tr("Outage (s)"), tr("Seconds in which a partition accepted no writes"), true, 76};
      // The core words its headings in lower case, for the command line.
      column.title = column.title.left(1).toUpper() + column.title.mid(1);
      out.push_back(column);
    }
    return out;
  });
}

QString CompareModel::settingsOf(const CompareRow& row) {
  QStringList out;
  for (std::size_t i = 0; i < row.values.size(); ++i) out << text::qs(row.names[i]) + QLatin1Char('=') + text::qs(row.values[i]);
  return out.join(QStringLiteral(", "));
}

void CompareModel::show(const api::CompareTable* table) {
  std::vector<CompareRow> next;
  if (table) {
    for (const api::Compared& r : table->rows) {
      CompareRow row;
      row.place = static_cast<int>(next.size());
      for (const api::Vary& v : table->settings) row.names.push_back(v.name);
      row.values = r.values;
      row.present = r.present;
      row.refused = r.refused;
      row.has_result = r.has_result();
      for (std::size_t i = 0; i < api::kFaredColumns.size(); ++i) {
        row.mean[i] = r.mean.*api::kFaredColumns[i].field;
        row.worst[i] = r.worst.*api::kFaredColumns[i].field;
      }
      next.push_back(std::move(row));
    }
  }
  setRows(std::move(next));
}

QVariant CompareModel::cell(int at, int column, int role) const {
  const CompareRow& r = row(at);
  if (role == SubjectRole) return r.place;
  if (column == kSettings) {
    if (role == Qt::DisplayRole && !r.refused.empty()) return settingsOf(r) + QStringLiteral(": ") + coreSaid(r.refused);
    if (role == Qt::DisplayRole) return r.present ? tr("%1 (current)").arg(settingsOf(r)) : settingsOf(r);
    if (role == SortRole) return r.place;
    if (role == Qt::ToolTipRole && r.refused.empty()) return settingsOf(r);
    if (role == BoldRole) return r.present;
    if (role == ToneRole && !r.refused.empty()) return static_cast<int>(Tone::trouble);
    if (role == Qt::ToolTipRole && !r.refused.empty()) return tr("A command was rejected with these settings: %1").arg(coreSaid(r.refused));
    return {};
  }
  const std::size_t i = faredColumnOf(column);
  const double mean = r.mean[i], worst = r.worst[i];
  if (role == Qt::DisplayRole && !(r.has_result && api::is_measured(api::kFaredColumns[i], mean))) return QStringLiteral("-");
  if (role == Qt::DisplayRole) return shown(mean) == shown(worst) ? shown(mean) : tr("%1 (worst %2)").arg(shown(mean), shown(worst));
  if (role == SortRole) return mean;
  if (role == DimRole) return worst == 0;
  const api::FaredColumn& c = api::kFaredColumns[i];
  const bool lost = c.field == &api::Fared::lost || c.field == &api::Fared::lost_unconfirmed || c.field == &api::Fared::skipped;
  if (role == ToneRole && lost && worst > 0) return static_cast<int>(Tone::loss);
  if (role == BoldRole) return lost && worst > 0;
  return {};
}

}  // namespace hw::ui
