#include "core/importer/tool.h"

#include <algorithm>
#include <fstream>
#include <iostream>
#include <iterator>

#include <fmt/format.h>

#include "core/importer/plan.h"
#include "core/importer/read.h"
#include "core/importer/read_live.h"
#include "core/importer/same_form.h"
#include "core/importer/session.h"
#include "core/importer/told.h"
#include "core/scenario/words/command_text.h"

namespace hw::importer {
namespace {

constexpr int kNotGood = 1, kFaulty = 2;
constexpr std::size_t kPairsTold = 20;

class Tool {
 public:
  Tool(const ToolOptions& options, std::istream& in, std::ostream& out, std::ostream& errors) : options_(options), in_(in), out_(out), errors_(errors) {}

  int run() {
    read();
    if (!options_.from.empty())
      if (const Status asked = read_cluster(options_.from, options_.config, found_); !asked) return fail("--from " + asked.error().text);
    const std::vector<Difference> differ = differences(found_);
    layout_ = join(found_, {options_.take, options_.as_meant});
    const bool quiet = options_.json || !options_.as.empty();
    if (quiet)
      for (const Remark& r : found_.remarks)
        if (r.kind == Remark::Kind::error) errors_ << fmt::format("highwater: {}: {}\n", shown(r.line), r.text);
    if (!options_.as.empty() && options_.out.empty() && !is_planned())
      if (const std::optional<std::string> same = in_same_form(found_, options_.as, layout_, layout_)) {
        // As it came: nothing has to be understood or chosen for that.
        out_ << *same;
        const auto unread = [](const Remark& r) { return r.kind == Remark::Kind::error && r.line.number == 0; };
        return std::any_of(found_.remarks.begin(), found_.remarks.end(), unread) ? kFaulty : 0;
      }
    if (!quiet) out_ << told(found_, layout_);
    if (!differ.empty() && options_.take == 0) {
      (quiet ? errors_ : out_) << '\n' << told(differ, found_);
      return kFaulty;
    }
    if (const int fault = make_plan(); fault != 0) return fault;
    if (!quiet) out_ << told_plan(layout_) << told(advice_on(layout_));
    Result<scenario::Session> session = session_of(layout_);
    if (!session.ok()) return fail(session.error().text);
    if (!options_.out.empty() && !keep()) return fail(options_.out + " cannot be written");
    int code = 0;
    if (!options_.as.empty()) code = print();
    else if (!options_.lose.empty() || options_.json) code = lose_all(session.value().cluster());
    return std::max(code, goal_missed_ ? kNotGood : 0);
  }

 private:
  int fail(const std::string& sentence) {
    errors_ << "highwater: " << sentence << '\n';
    return kFaulty;
  }

  void read() {
    for (const std::string& file : options_.files) {
      if (file == "-") read_text(std::string{std::istreambuf_iterator<char>(in_), {}}, "", found_);
      else read_file(file, found_);
    }
    const std::size_t before = found_.accounts.size();
    if (!options_.plan.empty()) read_file(options_.plan, found_);
    for (std::size_t i = before; i < found_.accounts.size(); ++i) found_.accounts[i].is_plan = true;
    if (!options_.plan.empty() && !found_.texts.empty() && found_.texts.back().file == options_.plan) found_.texts.pop_back();  // a plan is no text about the cluster
  }

  bool is_planned() const { return !options_.plan.empty() || !options_.goals.empty(); }

  int make_plan() {
    // Losses without it would be the answer to another question.
    if (!options_.plan.empty() && std::none_of(found_.accounts.begin(), found_.accounts.end(), [](const auto& a) { return a.is_plan; }))
      return fail("--plan " + options_.plan + ": the file contains no readable reassignment");
    const Result<std::vector<Plan::Stuck>> stuck = add_goals(layout_, options_.goals);
    if (!stuck.ok()) return fail("--goal " + stuck.error().text);
    for (const Plan::Stuck& one : stuck.value()) errors_ << fmt::format("highwater: {}: {}\n", shown(one.partition), one.why);
    goal_missed_ = !stuck.value().empty();
    if (options_.plan_out.empty()) return 0;
    const std::size_t batch = options_.batch == 0 ? std::max<std::size_t>(1, layout_.plan.size()) : options_.batch;
    for (std::size_t from = 0, n = 1; from == 0 || from < layout_.plan.size(); from += batch, ++n) {
      const std::string path = options_.batch == 0 ? options_.plan_out : numbered(options_.plan_out, n);
      if (!(std::ofstream(path) << reassignment_json(layout_.plan, from, batch) << '\n')) return fail(path + " cannot be written");
      if (!options_.json && options_.as.empty()) out_ << reassign_command(path, options_.from, options_.config, "execute") << '\n';
    }
    return 0;
  }

  bool keep() const {
    std::ofstream file(options_.out);
    for (const Command& command : commands_of(layout_)) file << scenario::format_command(command) << '\n';
    return static_cast<bool>(file);
  }

  /// What there is, or would be after the plan: in the form it came in where that can be.
  int print() {
    const Layout then = is_planned() ? after(layout_, layout_.plan) : layout_;
    if (const std::optional<std::string> same = in_same_form(found_, options_.as, layout_, then)) {
      out_ << *same;
    } else if (options_.as == "original") {
      return fail("--as original: the input format cannot express every change. Use --as describe, kcat or reassignment");
    } else if (options_.as == "kcat") {
      out_ << metadata_json(then) << '\n';
    } else if (options_.as == "reassignment") {
      std::vector<cmd::Reassign> all;
      for (const LayoutTopic& t : then.topics)
        for (std::size_t i = 0; i < t.partitions.size(); ++i) {
          cmd::Reassign one;
          one.partition = {t.name, static_cast<std::int32_t>(i)};
          one.replicas = t.partitions[i].replicas;
          all.push_back(std::move(one));
        }
      out_ << reassignment_json(all) << '\n';
    } else {
      Result<scenario::Session> session = session_of(then);
      if (!session.ok()) return fail(session.error().text);
      out_ << session.value().execute(Command{cmd::Describe{}}).output << '\n';
    }
    return 0;
  }

  /// The plan in the cluster, until it is done or nothing moves any more.
  void carry_out(Cluster& cluster) {
    for (const cmd::Reassign& one : layout_.plan)
      if (const auto done = cluster.execute(one); !done.ok())
        errors_ << fmt::format("highwater: {}-{}: {}\n", one.partition.topic, one.partition.partition, done.error().text);
    const Time end = cluster.now() + secs(60);
    while (!cluster.settled() && cluster.now() < end) cluster.advance_to(cluster.now() + millis(500));
  }

  int lose_all(Cluster cluster) {
    cluster.advance_to(cluster.now() + secs(2));  // every broker has its replicas
    if (!options_.plan.empty() || !options_.goals.empty()) carry_out(cluster);
    std::vector<Loss> losses;
    for (const std::string& what : options_.lose) {
      if (what == "any=1" || what == "any=2") {
        for (Loss& loss : what == "any=1" ? lose_each(cluster, kPairsTold) : lose_pairs(cluster, kPairsTold)) losses.push_back(std::move(loss));
        continue;
      }
      const Result<std::vector<BrokerId>> victims = read_victims(cluster.world(), what);
      if (!victims.ok()) return fail("--lose " + what + ": " + victims.error().text);
      losses.push_back(lose(cluster, victims.value(), what));
    }
    if (options_.json) out_ << as_json(layout_, advice_on(layout_), losses) << '\n';
    else
      for (const Loss& loss : losses) out_ << '\n' << told(loss);
    return std::any_of(losses.begin(), losses.end(), [](const Loss& l) { return !l.offline.empty(); }) ? kNotGood : 0;
  }

  const ToolOptions& options_;
  std::istream& in_;
  std::ostream &out_, &errors_;
  Found found_;
  Layout layout_;
  bool goal_missed_ = false;
};

}  // namespace

int run_tool(const ToolOptions& options, std::istream& in, std::ostream& out, std::ostream& errors) { return Tool(options, in, out, errors).run(); }

}  // namespace hw::importer
