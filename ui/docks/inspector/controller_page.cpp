#include "core/base/search.h"
#include "ui/docks/inspector/page.h"
#include "ui/shared/style.h"
#include "ui/shared/text.h"
#include "ui/shared/words.h"

namespace hw::ui {

namespace {

/// One of several controllers.
class ControllerPage : public InspectorPage {
  Q_DECLARE_TR_FUNCTIONS(ControllerPage)
 public:
  ControllerPage(std::int32_t id, HostBridge& b, QWidget* parent) : InspectorPage(b, parent), id_(id) {
    setTitle(tr("Controller %1").arg(id));
    form_ = form();
    const auto verb = [this](cmd::BrokerVerb v) { return [this, v] { return Command{cmd::ControllerAction{v, id_}}; }; };
    stop_ = action(tr("&Stop (hands over leadership)"), verb(cmd::BrokerVerb::stop));
    kill_ = action(tr("&Kill (kill -9)"), verb(cmd::BrokerVerb::kill), true);
    pause_ = action(tr("&Pause (SIGSTOP)"), verb(cmd::BrokerVerb::pause));
    resume_ = action(tr("&Resume"), verb(cmd::BrokerVerb::resume));
    start_ = action(tr("S&tart"), verb(cmd::BrokerVerb::start));
    section(tr("Voters"));
    join_ = action(tr("Add as &voter"), [this] { return Command{cmd::ControllerAdd{id_, "voter"}}; });
    remove_ = action(tr("Rem&ove"), [this] { return Command{cmd::ControllerRemove{id_}}; }, true);
    section(tr("Faults"));
    disk_ = slider(tr("disk delay"), secs(10), [this](Duration d) { return cmd::SlowController{id_, d}; });
  }

  void refresh(const api::Snapshot& s) override {
    const api::ControllerView* c = first_where(s.controllers, [this](const api::ControllerView& one) { return one.id == id_; });
    if (!present(c != nullptr, tr("Controller %1 is not in the cluster.").arg(id_))) return;
    form_->set(tr("role"), !c->voter ? tr("observer") : c->role == api::ControllerRole::leader ? tr("voter, leader") : tr("voter"));
    form_->set(tr("epoch"), QString::number(c->epoch));
    form_->set(tr("log end"), text::number(c->log_end));
    form_->set(tr("high watermark"), text::number(c->high_watermark));
    form_->set(tr("lag"), text::number(c->behind), c->behind > 2 ? Tone::trouble : Tone::text_dim);
    form_->setOrHide(tr("log start"), c->log_start > 0 ? text::number(c->log_start) : QString());
    form_->setOrHide(tr("snapshot offset"), c->snapshot > 0 ? text::number(c->snapshot) : QString());
    form_->setOrHide(tr("directory id"), text::qs(c->directory));
    form_->setOrHide(tr("if it fails now"), c->needed ? tr("quorum lost: metadata cannot change") : QString(), Tone::loss);
    stop_->setWhy(c->can_stop);
    kill_->setWhy(c->can_kill);
    pause_->setWhy(c->can_pause);
    resume_->setWhy(c->can_resume);
    start_->setWhy(c->can_start);
    ReasonButton::foldReasons({stop_, kill_, pause_, resume_, start_});
    join_->setWhy(c->can_join);
    remove_->setWhy(c->can_remove);
    ReasonButton::foldReasons({join_, remove_});
    disk_->setSpan(c->disk_delay);
  }

 private:
  std::int32_t id_;
  KeyValueForm* form_;
  ReasonButton *stop_, *kill_, *pause_, *resume_, *start_, *join_, *remove_;
  SpanSlider* disk_;
};

}  // namespace

InspectorPage* makeControllerPage(std::int32_t controller, HostBridge& bridge, QWidget* parent) { return new ControllerPage(controller, bridge, parent); }

}  // namespace hw::ui
