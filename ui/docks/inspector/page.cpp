#include "ui/docks/inspector/page.h"

#include "ui/shared/style.h"
#include "ui/widgets/builders.h"

namespace hw::ui {

InspectorPage::InspectorPage(HostBridge& bridge, QWidget* parent) : QWidget(parent), bridge_(bridge) {
  auto* outer = paddedColumn(this, {12, 2, 12, 12}, 6);
  gone_ = wrappingLabel({}, "dim", this);
  gone_->hide();
  outer->addWidget(gone_);
  body_ = new QWidget(this);
  box_ = flushColumn(body_, scaled(7));
  outer->addWidget(body_);
  outer->addStretch(1);
}

void InspectorPage::setTitle(const QString& title) {
  if (title_ == title) return;
  title_ = title;
  emit titleChanged();
}

bool InspectorPage::present(bool there, const QString& goneText) {
  if (gone_->text() != goneText) gone_->setText(goneText);
  gone_->setVisible(!there);
  body_->setVisible(there);
  return there;
}

QLabel* InspectorPage::section(const QString& text) { return add(wrappingLabel(text, "section", this)); }

KeyValueForm* InspectorPage::form() { return add(new KeyValueForm(this)); }

SpanSlider* InspectorPage::slider(const QString& label, Duration max, std::function<Command(Duration)> make) {
  auto* made = add(new SpanSlider(label, max, this));
  connect(made, &SpanSlider::chosen, this, [this, make = std::move(make)](Duration span) { emit commandRequested(make(span)); });
  return made;
}

ReasonButton* InspectorPage::button(const QString& text, std::function<void()> clicked, bool danger) {
  auto* made = add(new ReasonButton(text, this));
  if (danger) made->button()->setProperty("role", "danger");
  connect(made, &ReasonButton::clicked, this, std::move(clicked));
  return made;
}

ReasonButton* InspectorPage::why(const QString& text, std::function<cmd::Why()> make) {
  return button(text, [this, make = std::move(make)] { emit whyRequested(make()); });
}

ReasonButton* InspectorPage::action(const QString& text, std::function<Command()> make, bool danger) {
  auto* made = button(text, [this, make] { emit commandRequested(make()); }, danger);
  made->setCopy([this, make] { return bridge_.toolLine(make()); });
  return made;
}

InspectorPage* makePage(const Selection& s, HostBridge& bridge, QWidget* parent) {
  using K = Selection::Kind;
  switch (s.kind) {
    case K::none: return makeClusterPage(bridge, parent);
    case K::broker: return makeBrokerPage(s.broker, bridge, parent);
    case K::topic: return makeTopicPage(s.partition.topic, bridge, parent);
    case K::partition: return makePartitionPage(s.partition, bridge, parent);
    case K::replica: return makeReplicaPage(s.partition, s.broker, bridge, parent);
    case K::record: return makeRecordPage(s.partition, s.broker, s.offset, bridge, parent);
    case K::producer: return makeProducerPage(s.client.producer, bridge, parent);
    case K::consumer: return makeConsumerPage(s.client.consumer, bridge, parent);
    case K::group: return makeGroupPage(s.group, bridge, parent);
    case K::link: return makeLinkPage(s.from, s.to, bridge, parent);
    case K::packet: return makePacketPage(s.packet, bridge, parent);
    case K::controller: return makeControllerPage(controller_id_of(s.from), bridge, parent);
  }
  return makeClusterPage(bridge, parent);
}

}  // namespace hw::ui
