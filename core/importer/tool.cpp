#include "core/importer/tool.h"

#include <algorithm>
#include <iostream>
#include <iterator>
#include <utility>

#include <fmt/format.h>

#include "core/base/printable.h"
#include "core/base/search.h"
#include "core/importer/join_parts.h"
#include "core/importer/plan.h"
#include "core/importer/read.h"
#include "core/importer/read_live.h"
#include "core/importer/reassign_tool.h"
#include "core/importer/same_form.h"
#include "core/importer/session.h"
#include "core/importer/told.h"
#include "core/scenario/play/output_paths.h"
#include "core/language/command_text.h"
#include "core/language/with_preset.h"
#include "core/system/output_file.h"

namespace hw::importer {
namespace {

constexpr int kNotGood = 1, kFaulty = 2;
constexpr std::size_t kWorstLossesListed = 20;
constexpr std::size_t kProgressFromCombinations = 100;

class Tool {
 public:
  Tool(const ToolOptions& options, std::istream& in, std::ostream& out, std::ostream& errors) : options_(options), in_(in), out_(out), errors_(errors) {}

  int run() {
    if (!read_input()) {
      print_json();
      return kFaulty;
    }
    layout_ = join(found_, {options_.take, options_.as_meant});
    if (!options_.lose.empty()) add_loss_assumptions();
    if (!options_.lose.empty() && !options_.as.empty()) errors_ << "highwater: --lose was not simulated, because --as prints only the cluster\n";
    warn_of_unused_options();
    remarks_ = remarks_of(found_, layout_);
    const std::size_t damage = report_input();
    const int code = analyse(damage == 0);
    print_json();
    if (damage == 0) return code;
    const Remark& first = *std::find_if(remarks_.begin(), remarks_.end(), [](const Remark& r) { return r.is_damage(); });
    const std::string cause = is_quiet() ? "" : fmt::format(" ({}: {}{})", shown(first.line), first.text, damage > 1 ? fmt::format(", and {} more", damage - 1) : "");
    errors_ << "highwater: the result is incomplete, because part of the input is damaged or was not read" << printable_lines(cause) << '\n';
    return kFaulty;
  }

 private:
  bool is_quiet() const { return options_.json || !options_.as.empty(); }

  void warn_of_unused_options() {
    const auto warn = [this](const char* option, const std::string& why) { errors_ << "highwater: warning: " << option << " has no effect" << why << '\n'; };
    if (options_.take > found_.accounts.size()) warn("--take", fmt::format(", because no input has the number {}", options_.take));
    if (options_.batch > 0 && options_.plan_out.empty()) warn("--batch", " without --plan-out");
    if (!options_.token_command.empty() && options_.from.empty()) warn("--token-command", " without --from");
    // The commands that --plan-out prints name that file.
    if (!options_.config.empty() && options_.from.empty() && options_.plan_out.empty()) warn("--config", " without --from");
  }

  void print_json() {
    if (options_.json && options_.as.empty()) out_ << as_json(layout_, remarks_, losses_, searches_) << '\n';
  }

  bool read_input() {
    if (options_.files.empty() && options_.from.empty()) return refuse("import needs a file, - for standard input, or --from HOST:PORT");
    // The names of batch files depend on the size of the plan, so write_plan() checks them.
    if (!may_write({options_.batch == 0 ? options_.plan_out : ""})) return false;
    read();
    if (options_.from.empty()) return true;
    const Status asked = read_cluster(options_.from, options_.config, found_, options_.token_command);
    return asked.ok() || refuse("--from " + asked.error().text);
  }

  int fail(const std::string& sentence) {
    errors_ << "highwater: " << printable_lines(sentence) << '\n';
    remarks_.push_back({Remark::Kind::error, {}, sentence});
    return kFaulty;
  }

  bool may_write(const std::vector<std::string>& plan_files) {
    std::vector<scenario::OutputPath> outputs = {{"--out", options_.out, scenario::OutputKind::scenario}};
    for (const std::string& path : plan_files) outputs.push_back({"--plan-out", path, scenario::OutputKind::reassignment_plan});
    std::vector<std::string> inputs = options_.files;
    inputs.insert(inputs.end(), {options_.plan, options_.config});
    return succeeded(scenario::check_outputs(outputs, inputs));
  }

  bool refuse(const std::string& sentence) {
    fail(sentence);
    return false;
  }

  bool succeeded(const Status& status) { return status.ok() || refuse(status.error().text); }

  void read() {
    read_files(options_.files, &in_, found_);
    if (options_.plan.empty()) return;
    Found plan;
    read_file(options_.plan, plan);
    // `--generate` prints the current assignment before the proposed one.
    if (any_of(plan.accounts, [](const Account& a) { return a.is_plan; }))
      std::erase_if(plan.accounts, [](const Account& a) { return !a.is_plan; });
    has_plan_ = any_of(plan.accounts, [](const Account& a) { return !a.topics.empty() || !a.refusals.empty(); });
    if (has_plan_) std::erase_if(found_.accounts, [](const Account& a) { return a.is_plan; });
    for (Account& account : plan.accounts) found_.accounts.emplace_back(std::move(account)).is_plan = true;
    found_.remarks.insert(found_.remarks.end(), plan.remarks.begin(), plan.remarks.end());
  }

  void add_loss_assumptions() {
    const bool of_rack = any_of(options_.lose, [](const std::string& what) { return what.find("rack=") != std::string::npos; });
    add_quorum_assumption(layout_, of_rack);
    if (of_rack) add_rack_assumption(layout_);
    check_differing_min_isr(layout_);
  }

  /// Returns the number of things that are damaged or unread. Where the output is for programs, remarks go to the error stream.
  std::size_t report_input() {
    if (!is_quiet()) out_ << told(found_, layout_);
    for (const Remark& r : remarks_) {
      const bool matters = r.is_damage() || (!options_.as.empty() && (r.kind == Remark::Kind::warning || r.kind == Remark::Kind::problem));
      if (is_quiet() && matters) errors_ << "highwater: " << told(r);
    }
    return static_cast<std::size_t>(count_if(remarks_, [](const Remark& r) { return r.is_damage(); }));
  }

  int analyse(bool complete) {
    if (!options_.as.empty() && options_.out.empty() && !is_planned() && !(options_.as == "reassignment" && is_reassigning(layout_)))
      if (const std::optional<std::string> same = in_same_form(found_, options_.as, layout_, layout_)) {
        // As it came: nothing has to be chosen for that.
        out_ << *same;
        return 0;
      }
    const bool has_chosen = options_.take > 0 && options_.take <= found_.accounts.size();
    if (const std::vector<Difference> differ = differences(found_); !differ.empty() && !has_chosen) {
      (is_quiet() ? errors_ : out_) << '\n' << told(differ, found_);
      remarks_.push_back({Remark::Kind::error, {}, told(differ, found_)});
      return kFaulty;
    }
    if (const int fault = make_plan(); fault != 0) return fault;
    if (!is_quiet()) print_plan();
    if (!options_.plan_out.empty() && !write_plan(complete)) return kFaulty;
    Layout then = is_planned() ? after(layout_, layout_.plan) : layout_;
    if (options_.as.empty()) real_names_ = close_gaps(then);
    Result<scenario::Session> session = session_of(then);
    if (!session.ok()) return fail(session.error().text);
    if (!options_.out.empty() && !keep(complete)) return kFaulty;
    const int code =
        options_.as.empty() ? lose_all(then, session.value().cluster(), complete) : print(then, session.value(), complete);
    return std::max(code, goal_missed_ ? kNotGood : 0);
  }

  bool is_planned() const { return !options_.plan.empty() || !options_.goals.empty(); }

  void print_plan() {
    const std::string advice = told(advice_on(layout_));
    const bool has_no_moves = !options_.goals.empty() && layout_.plan.empty() && !goal_missed_ && options_.plan_out.empty();
    if (has_no_moves) out_ << "No replica needs to move.\n";
    out_ << told_plan(layout_) << (layout_.plan.empty() || advice.empty() ? "" : "With this plan:\n") << advice;
  }

  int make_plan() {
    // Losses without it would be the answer to another question.
    if (!options_.plan.empty() && !has_plan_) return fail("--plan " + options_.plan + ": the file contains no readable reassignment");
    const std::vector<Remark> refusals = plan_refusals(found_, layout_);
    for (const Remark& r : refusals) fail(fmt::format("the plan cannot be applied: {}{}{}", shown(r.about), r.about.is_any() ? ": " : "", r.text));
    if (!refusals.empty()) return kFaulty;
    const Result<std::vector<Plan::Stuck>> stuck = add_goals(layout_, options_.goals);
    if (!stuck.ok()) return fail("--goal " + stuck.error().text);
    for (const Plan::Stuck& one : stuck.value()) {
      errors_ << printable_lines(fmt::format("highwater: {}: {}\n", shown(one.partition), one.why));
      remarks_.push_back({Remark::Kind::warning, {}, fmt::format("{}: {}", shown(one.partition), one.why)});
    }
    goal_missed_ = !stuck.value().empty();
    if (is_among(options_.goals, "racks")) warn_of_too_few_racks();
    return 0;
  }

  /// The goal uses every rack that there is, which need not give each replica its own.
  void warn_of_too_few_racks() {
    const Layout then = after(layout_, layout_.plan);
    std::size_t crowded = 0;
    for (const LayoutTopic& topic : then.topics)
      for (const LayoutPartition& partition : topic.partitions) {
        std::set<std::string> racks;
        for (const BrokerId id : partition.target()) racks.insert(then.broker(id) != nullptr ? then.broker(id)->rack : "");
        crowded += racks.size() < partition.target().size();
      }
    if (crowded == 0 || goal_missed_) return;
    remarks_.push_back({Remark::Kind::warning, {}, english("console.import.too_few_racks"_msg, crowded)});
    errors_ << "highwater: warning: " << remarks_.back().text << '\n';
  }

  bool write_plan(bool complete) {
    // A drain that misses partitions would leave them on a broker that is about to be removed.
    if (!complete) return refuse(options_.plan_out + " was not written, because the plan would miss what was not read");
    const ReassignTool tool{options_.from, options_.config, 0, is_reassigning(layout_)};
    const std::size_t batch = options_.batch == 0 ? std::max<std::size_t>(1, layout_.plan.size()) : options_.batch;
    std::string commands;
    std::vector<std::string> paths;
    std::vector<os::FileContent> files;
    for (std::size_t from = 0, n = 1; from == 0 || from < layout_.plan.size(); from += batch, ++n) {
      const std::string path = options_.batch == 0 ? options_.plan_out : numbered(options_.plan_out, n);
      files.push_back({path, reassignment_json(layout_.plan, from, batch) + '\n'});
      commands += tool.execute(path, paths.empty() ? "" : paths.back()) + '\n';
      paths.push_back(path);
    }
    if (options_.batch != 0 && !may_write(paths)) return false;
    if (goal_missed_ && layout_.plan.empty() && scenario::has_content(paths.front())) {
      errors_ << "highwater: " << english("console.import.plan_not_replaced"_msg, paths.front()) << '\n';
      return true;
    }
    if (!succeeded(os::replace_files(files))) return false;
    const char* no_moves = goal_missed_ ? "The goal is not reached: no replica can move, so the plan is empty.\n" : "No replica needs to move, so there is nothing to apply.\n";
    if (!is_quiet()) out_ << (layout_.plan.empty() ? no_moves : "The cluster has not been changed. To apply the plan, run:\n" + commands);
    return true;
  }

  bool keep(bool complete) {
    if (!layout_.after_gaps.empty()) return refuse(english("console.import.scenario_has_gap"_msg, options_.out));
    if (!complete && scenario::has_content(options_.out)) return refuse(english("console.import.scenario_not_replaced"_msg, options_.out));
    std::string text = complete ? "" : "# Incomplete: part of the imported input was damaged or was not read.\n";
    for (const Command& command : commands_of(layout_)) text += scenario::format_with_preset(command) + '\n';
    if (!layout_.plan.empty()) text += "# The plan starts here.\n";
    for (const cmd::Reassign& move : layout_.plan) text += scenario::format_command(move) + '\n';
    return succeeded(os::replace_file(options_.out, text));
  }

  /// What there is, or would be after the plan: in the form it came in where that can be.
  int print(const Layout& then, scenario::Session& session, bool complete) {
    const bool only_targets = options_.as == "reassignment" && is_reassigning(then);
    if (const std::optional<std::string> same = only_targets ? std::nullopt : in_same_form(found_, options_.as, layout_, then)) {
      out_ << *same;
    } else if (options_.as == "original") {
      return fail("--as original: the input format cannot express every change. Use --as describe, kcat or reassignment");
    } else if (!complete) {
      // The new text would have counts of its own, and no sign of what is missing.
      return fail(english("console.import.not_converted"_msg, options_.as));
    } else if (options_.as == "kcat") {
      out_ << metadata_json(then) << '\n';
    } else if (options_.as == "reassignment") {
      std::vector<cmd::Reassign> all;
      for (const LayoutTopic& t : then.topics)
        for (std::size_t i = 0; i < t.partitions.size(); ++i) all.push_back({{t.name, static_cast<std::int32_t>(i)}, t.partitions[i].target()});
      out_ << reassignment_json(all) << '\n';
    } else {
      out_ << printable_lines(session.execute(Command{cmd::Describe{}}).output) << '\n';
    }
    return 0;
  }

  int lose_all(const Layout& then, Cluster& cluster, bool complete) {
    if (options_.lose.empty()) return 0;
    if (then.topics.empty()) return fail("--lose: the input describes no topics. Add the output of kafka-topics --describe");
    if (any_of(remarks_, [](const Remark& r) { return r.hides_settings && r.is_damage(); }))
      return fail("--lose: no loss was simulated, because settings that decide the result are unknown");
    cluster.advance_to(cluster.now() + secs(2));  // every broker has its replicas
    const bool is_whole = complete && !has_unread_script(then);
    std::string report;
    for (const std::string& what : options_.lose) {
      const std::size_t first = losses_.size();
      if (what == "any=1" || what == "any=2") {
        const auto progress = [this](const LossSearch& s, std::size_t done) { show_progress(s, done); };
        searches_.push_back(find_worst_losses(cluster, what == "any=1" ? 1 : 2, kWorstLossesListed, losses_, progress,
                                              unplaced_topics(cluster.world(), then)));
        if (searches_.back().checked == 0) return fail("--lose " + what + ": too few brokers are running");
        if (!is_whole) searches_.back().unknown = searches_.back().checked - searches_.back().failing;
        report += '\n' + told(searches_.back());
      } else {
        const Result<std::vector<BrokerId>> victims = read_victims(cluster.world(), what);
        if (!victims.ok()) return fail("--lose " + what + ": " + victims.error().text);
        losses_.push_back(lose(cluster, victims.value(), what));
        const std::string nodes = names_of_nodes(cluster.world(), victims.value());
        losses_.back().heading = what.starts_with("rack=") && what.find(',') == std::string::npos ? fmt::format("rack {} ({})", what.substr(5), nodes) : nodes;
      }
      for (std::size_t i = first; i < losses_.size(); ++i) {
        relate_to_input(losses_[i], cluster.world(), then, real_names_);
        losses_[i].input_whole = is_whole;
        report += '\n' + told(losses_[i], is_whole);
      }
    }
    if (!options_.json) out_ << report;
    if (any_of(losses_, [](const Loss& l) { return !l.settled; })) return fail("the simulation did not settle, so the result is not reliable");
    if (any_of(losses_, [](const Loss& l) { return l.is_failure(); })) return kNotGood;
    return check_pass(then);
  }

  /// No simulated loss has failed. That is a pass only if nothing that the input lacks could fail one.
  int check_pass(const Layout& then) {
    if (const Loss* loss = first_where(losses_, [](const Loss& l) { return !l.unplaced.empty(); }))
      return fail(english("console.import.placement_unknown"_msg, loss->unplaced.front()));
    if (!std::ranges::all_of(losses_, &Loss::racks_known)) return fail(english("console.import.racks_unknown"_msg));
    return has_unread_script(then) ? fail(english("console.import.script_unknown"_msg)) : 0;
  }

  /// What a script has done shows in a listing of the running cluster.
  bool has_unread_script(const Layout& then) const {
    const auto has_run = [](const LayoutTopic& topic) { return !topic.partitions.empty() && topic.partitions.front().leader; };
    return std::ranges::any_of(remarks_, &Remark::hides_settings) && none_of(then.topics, has_run);
  }

  void show_progress(const LossSearch& search, std::size_t done) {
    if (search.checked < kProgressFromCombinations) return;
    out_.flush();
    errors_ << fmt::format("\rRanked {} losses. Simulating the worst: {} of {}", search.checked, done, search.simulated) << (done == search.simulated ? "\n" : "") << std::flush;
  }

  const ToolOptions& options_;
  std::istream& in_;
  std::ostream &out_, &errors_;
  Found found_;
  Layout layout_;
  std::vector<Remark> remarks_;
  std::map<std::string, std::string> real_names_;
  std::vector<Loss> losses_;
  std::vector<LossSearch> searches_;
  bool has_plan_ = false, goal_missed_ = false;
};

}  // namespace

int run_tool(const ToolOptions& options, std::istream& in, std::ostream& out, std::ostream& errors) { return Tool(options, in, out, errors).run(); }

}  // namespace hw::importer
