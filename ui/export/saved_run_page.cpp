#include "ui/export/saved_run_page.h"

#include "ui/dialogs/saved_run_dialog.h"
#include "ui/export/html.h"
#include "ui/language/core_text.h"
#include "ui/models/saved_run_model.h"
#include "ui/shared/text.h"

namespace hw::ui {

QString savedRunPage(const api::SessionWarning& warning, const QString& title) {
  const api::SavedRun& run = *warning.saved;
  const QString heading = title.isEmpty() ? SavedRunDialog::tr("Saved run") : title;
  const QString rules =
      SavedRunDialog::tr("The tables show the run as it was saved, under the rules of Kafka %1.").arg(text::qs(run.preset));
  Html body = element(
      "header", element("h1", heading) + element("div", coreSaid(warning.text), QStringLiteral("note")) + element("p", rules));
  for (std::size_t index = 0; index < run.branches.size(); ++index) {
    Html tables = element("h2", SavedRunModel::branchTitle(run.branches[index]));
    for (const SavedRunModel::Table table : SavedRunModel::kTables) {
      SavedRunModel model(run, table);
      model.showBranch(index);
      // No other report of this run can be made, so it leaves out nothing.
      if (model.rowCount() > 0) tables += element("h3", model.title()) + html::table(model, {.most = model.rowCount()});
    }
    body += element("section", tables);
  }
  return html::page(heading, element("main", body));
}

}  // namespace hw::ui
