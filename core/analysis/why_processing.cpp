// Why a simulated consumer makes no progress: it exceeds its poll interval, or a poison record blocks it.
#include <utility>

#include "core/analysis/why.h"

namespace hw::history {
namespace {

void add_processing_step(WhySteps& out, const Consumer& c, WhyRole role, TextId text, Texts args) {
  const WhyStep& last = out.back();
  out.push_back(
      {.role = role, .at = last.at, .partition = last.partition, .client = c.index, .text = text, .args = std::move(args)});
}

WhySteps explain_overrun(const World& world, const Consumer& c) {
  const Event* overrun = world.event(c.loop.overrun_event);
  if (overrun == nullptr) return {};
  WhySteps out = chain_of(world, overrun->seq);
  const ConsumerSettings& s = c.settings;
  const std::int64_t fitting = s.work.us == 0 ? s.max_poll_records : (s.max_poll_interval.us - 1) / s.work.us;
  const Texts args{c.name, shown(s.max_poll_interval), std::to_string(fitting), shown(s.work), std::to_string(s.max_poll_records)};
  add_processing_step(out, c, WhyRole::rule,
                      s.commit == CommitMode::before ? "why.consumer.overran_after_commit"_msg : "why.consumer.overran"_msg, args);
  out.back().finding = Finding::overrun;
  if (fitting >= s.max_poll_records) {
    add_processing_step(out, c, WhyRole::remedy, "why.consumer.fix.batches_fit"_msg, args);
    return out;
  }
  if (fitting > 0) add_processing_step(out, c, WhyRole::remedy, "why.consumer.fix.lower_max_poll_records"_msg, args);
  add_processing_step(out, c, WhyRole::remedy, "why.consumer.fix.raise_poll_interval_or_speed_up"_msg, args);
  return out;
}

WhySteps explain_poison(const World& world, const Consumer& c, const ConsumedPartition& p) {
  WhySteps out = chain_of(world, p.blocked_by);
  if (out.empty()) return out;
  const Texts args{c.name, world.meta.name_of(p.tp), std::to_string(p.position.v)};
  add_processing_step(out, c, WhyRole::rule, "why.consumer.poison"_msg, args);
  add_processing_step(out, c, WhyRole::remedy, "why.consumer.fix.skip_poison"_msg, args);
  add_processing_step(out, c, WhyRole::remedy, "why.consumer.fix.clear_poison"_msg, args);
  return out;
}

}  // namespace

WhySteps why_processing(const World& world, const Consumer& c) {
  for (const ConsumedPartition& p : c.assigned)
    if (p.blocked_by.v > 0) return explain_poison(world, c, p);
  return c.loop.overrun_event.v > 0 ? explain_overrun(world, c) : WhySteps{};
}

}  // namespace hw::history
