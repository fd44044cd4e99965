#include "ui/docks/inspector/storage_section.h"

#include <QMenu>
#include <type_traits>

#include "core/api/source.h"
#include "ui/language/core_text.h"
#include "ui/shared/incident_words.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/widgets/builders.h"

namespace hw::ui {

StorageSection::StorageSection(BrokerId broker, const std::function<void(const Command&)>& send, QWidget* parent)
    : QWidget(parent), heading_(roleLabel(tr("Log directories"), "section", this)), dirs_(new KeyValueForm(this)) {
  auto* box = flushColumn(this, scaled(7));
  cmd::for_each_broker_fault([&]<class C>(const C& command) {
    if constexpr (std::is_same_v<decltype(C::fault.max), ByteCount>) {
      auto* button = new ReasonButton(coreSaid(C::fault.label), this);
      auto* menu = new QMenu(button);
      const auto offer = [&](ByteCount value) {
        const Command chosen = C{broker, value};
        connect(menu->addAction(canvas::faultValueText(value)), &QAction::triggered, this, [send, chosen] { send(chosen); });
      };
      offer({});
      for (const ByteCount value : C::fault.choices) offer(value);
      button->button()->setMenu(menu);
      box->addWidget(button);
      limits_.push_back({&C::fault, button, command});
    }
  });
  box->addWidget(heading_);
  box->addWidget(dirs_);
}

void StorageSection::apply(const api::Snapshot& snapshot, const api::BrokerView& broker) {
  for (const Limit& limit : limits_) {
    const ByteCount value = broker.*limit.fault->field;
    const QString label =
        value.v == 0 ? coreSaid(limit.fault->label) : canvas::faultText(limit.fault->label, canvas::faultValueText(value));
    if (QPushButton* button = limit.button->button(); button->text() != label) {
      setButtonText(button, label);
    }
    limit.button->setWhy(api::can_do(snapshot.source.get(), limit.command));
  }
  heading_->setVisible(!broker.log_dirs.empty());
  dirs_->setVisible(!broker.log_dirs.empty());
  for (const api::LogDirView& dir : broker.log_dirs) {
    const Tone tone = canvas::logDirTone(dir);
    dirs_->set(text::qs(dir.path), tr("%1, %n replica(s)", nullptr, dir.replicas).arg(canvas::logDirTexts(dir).front()),
               tone == Tone::text_dim ? Tone::text : tone);
  }
}

}  // namespace hw::ui
