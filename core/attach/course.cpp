#include "core/attach/course.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "core/attach/history_file.h"
#include "core/base/duration_text.h"
#include "core/base/printable.h"
#include "core/base/secrets.h"
#include "core/base/words.h"
#include "core/cluster/world/world.h"
#include "core/explain/transitions.h"

namespace hw::attach {
namespace {

constexpr std::size_t kEventsMost = 50000, kMarksMost = 5000, kEntriesMost = 200000, kBetweenKeys = 512;

explain::ObservedPartition observed(const remote::SeenPartition& p) {
  return {p.leader, p.epoch, p.replicas, p.isr, p.elr, p.adding, true, true, !p.adding.empty() || !p.removing.empty()};
}

/// Only a command brings a secret into the history. The answer to it may repeat the setting.
Change redacted_change(Change change) {
  auto* asked = get_if<Asked>(&change);
  if (asked == nullptr) return change;
  std::string command = redact_secrets(asked->command);
  if (command == asked->command) return change;
  asked->command = std::move(command);
  // An answer that stays the same keeps its message id, so that it can still be translated.
  if (std::string answer = redact_secrets(asked->answer.english()); answer != asked->answer.english()) asked->answer = std::move(answer);
  return change;
}

Event event_without_cause(Time at) {
  Event event;
  event.time = at;
  event.args = {"", "", ""};
  return event;
}

}  // namespace

Result<std::int64_t> Course::keep_in(const std::string& path) {
  Result<StoredHistory> stored = read_history(path);
  if (!stored) return not_saved(last(), stored.error());
  std::vector<Line>& lines = stored.value().lines;
  if (!lines.empty()) began_unix_ms_ = std::min(began_unix_ms_, lines.front().unix_ms);
  std::vector<Change> together;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    together.push_back(redacted_change(std::move(lines[i].change)));
    if (i + 1 < lines.size() && lines[i + 1].unix_ms == lines[i].unix_ms) continue;
    take(time_of(lines[i].unix_ms), millis(lines[i].between_ms), std::exchange(together, {}));
  }
  story_.interrupt(last());
  if (const Status opened = open_history(path, file_); !opened) return not_saved(last(), opened.error());
  return stored.value().unreadable_lines;
}

bool Course::look(Time at, Duration between, const remote::Seen& now) {
  std::vector<Change> changes = differences(seen_, now);
  seen_.cluster_id = now.cluster_id;
  seen_.changes_by = now.changes_by;
  seen_.silent_voters = now.silent_voters;
  const bool changed = !changes.empty();
  for (const Change& change : changes) write(at, between, change);
  if (changed) take(at, between, std::move(changes));
  story_.answered(at);
  return changed;
}

void Course::note(Time at, Change change) {
  change = redacted_change(std::move(change));
  write(at, {}, change);
  take(at, {}, {std::move(change)});
}

void Course::write(Time at, Duration between, const Change& change) {
  if (file_.is_open()) file_ << to_json({began_unix_ms_ + at.us / 1000, between.ms(), change}) << '\n';
}

void Course::take(Time at, Duration between, std::vector<Change> changes) {
  if (const Status flushed = flush_history(file_); !flushed) not_saved(at, flushed.error());
  fresh_topics_.clear();
  for (const Change& change : changes) tell(at, between, change);
  if (forgotten_ + past_.size() >= (keys_.empty() ? 0 : keys_.back().entry + kBetweenKeys)) keys_.push_back({forgotten_ + past_.size(), seen_});
  replay(changes, seen_);
  story_.take(at, between, changes, seen_, [this](const std::string& topic) { return index_of(topic); });
  for (Change& change : changes) past_.push_back({at, std::move(change)});
  while (past_.size() > kEntriesMost && keys_.size() > 1) {
    const std::size_t count = keys_[1].entry - forgotten_;
    past_.erase(past_.begin(), past_.begin() + static_cast<std::ptrdiff_t>(count));
    forgotten_ += count;
    keys_.pop_front();
  }
  if (fresh_marks_.empty()) return;
  auto marks = std::make_shared<std::vector<api::Mark>>(*marks_);
  marks->insert(marks->end(), fresh_marks_.begin(), fresh_marks_.end());
  fresh_marks_.clear();
  if (marks->size() > kMarksMost) marks->erase(marks->begin(), marks->end() - static_cast<std::ptrdiff_t>(kMarksMost));
  marks_ = std::move(marks);
}

remote::Seen Course::at(Time when) const {
  if (past_.empty()) return seen_;
  // All of one moment belong together, and of the first nothing came before.
  const auto end = std::upper_bound(past_.begin(), past_.end(), std::max(when, past_.front().at), [](Time t, const Entry& e) { return t < e.at; });
  const std::size_t count = forgotten_ + static_cast<std::size_t>(end - past_.begin());
  auto key = std::upper_bound(keys_.begin(), keys_.end(), count, [](std::size_t n, const Key& k) { return n < k.entry; });
  --key;
  remote::Seen out = key->seen;
  std::vector<Change> changes;
  for (std::size_t i = key->entry; i < count; ++i) changes.push_back(past_[i - forgotten_].change);
  replay(changes, out);
  out.cluster_id = seen_.cluster_id;
  out.silent_voters.clear();  // They are known only for the present and are not part of the history.
  return out;
}

const Event* Course::event(EventSeq seq) const {
  const std::int64_t place = seq.v - first_event();
  return place < 0 || static_cast<std::size_t>(place) >= events_.size() ? nullptr : events_[static_cast<std::size_t>(place)].get();
}

TopicIndex Course::index_of(const std::string& topic) const {
  const auto found = indices_.find(topic);
  return found == indices_.end() ? TopicIndex{-1} : found->second;
}

// --- events ---------------------------------------------------------------------------------------------------------------

void Course::say(Event event, EventKind kind, EventTone tone, TextId title, Texts args, Facts facts) {
  event.kind = kind;
  event.tone = tone;
  event.title = title;
  event.args.insert(event.args.end(), args.begin(), args.end());
  // Names and error messages come from the cluster. A text that stays the same keeps its message id, so that it can still be translated.
  for (Text& arg : event.args)
    if (std::string escaped = printable(arg.english()); escaped != arg.english()) arg = std::move(escaped);
  event.facts = std::move(facts);
  event.seq = EventSeq{next_event_++};
  if (event.tone != EventTone::quiet) fresh_marks_.push_back({event.time, event.seq, event.kind, event.tone});
  story_.take(event);
  events_.push_back(std::make_shared<const Event>(std::move(event)));
  if (events_.size() > kEventsMost) events_.pop_front();
}

Error Course::not_saved(Time at, Error error) {
  say(event_without_cause(at), EventKind::warning, EventTone::trouble, "attach.history.not_saved"_msg, {error.text});
  return error;
}

void Course::tell(Time at, Duration between, const Change& change) {
  Event e = event_without_cause(at);
  if (between > Duration{}) {
    e.because = "attach.cause.between_polls"_msg;
    e.args[0] = duration_text(between, Precision::measured);
  }
  const bool first = seen_.brokers.empty();
  if (const auto* partition = get_if<PartitionIs>(&change)) {
    const remote::SeenPartition* old = partition_in(seen_, partition->topic, partition->number);
    // A new one's first state is no change.
    if (old != nullptr && !fresh_topics_.contains(partition->topic) && !old->replicas.empty()) tell_partition(std::move(e), *partition, *old);
  } else if (const auto* is = get_if<BrokerIs>(&change)) {
    e.broker = is->broker.id;
    const std::string id = std::to_string(e.broker.v);
    const bool was = is_alive(seen_, e.broker);
    if (first || was == is->broker.alive) return;
    if (was) say(e, EventKind::broker_fenced, EventTone::loss, "attach.broker.down"_msg, {id});
    else say(e, EventKind::broker_unfenced, EventTone::good, "attach.broker.up"_msg, {id});
    causes_.note(e.broker, !was, events_.back()->seq, at);
  } else if (const auto* topic = get_if<TopicIs>(&change)) {
    const auto old = seen_.topics.find(topic->name);
    const bool fresh = !indices_.contains(topic->name);
    if (fresh) {
      indices_[topic->name] = TopicIndex{next_index_++};
      fresh_topics_.insert(topic->name);
    }
    if (first || topic->internal) return;
    e.partition.topic = indices_[topic->name];
    if (fresh) return say(e, EventKind::topic_created, EventTone::notice, "attach.topic.created"_msg, {topic->name, std::to_string(topic->partitions)});
    // A file in which two windows wrote has the same line twice.
    if (old == seen_.topics.end()) return;
    if (static_cast<std::size_t>(topic->partitions) != old->second->partitions.size())
      say(e, EventKind::topic_changed, EventTone::notice, "attach.topic.partition_count_changed"_msg, {topic->name, std::to_string(topic->partitions)});
    // Settings that were only fetched late have not changed.
    if (!topic->settings_known || !old->second->settings_known) return;
    if (topic->settings != old->second->settings) say(e, EventKind::config_changed, EventTone::notice, "attach.topic.config_changed"_msg, {topic->name});
  } else if (const auto* gone = get_if<TopicGone>(&change)) {
    e.partition.topic = index_of(gone->name);
    say(e, EventKind::topic_deleted, EventTone::notice, "attach.topic.deleted"_msg, {gone->name});
    indices_.erase(gone->name);
  } else if (const auto* controller = get_if<ControllerIs>(&change)) {
    if (!first && controller->node != seen_.controller && controller->node >= 0)
      say(e, EventKind::coordinator_moved, EventTone::notice, "attach.controller.changed"_msg, {std::to_string(controller->node)});
  } else if (const auto* reach = get_if<Reach>(&change)) {
    if (reach->trouble.empty()) say(e, EventKind::connection, EventTone::good, "attach.cluster.reachable"_msg, {});
    else say(e, EventKind::connection, EventTone::trouble, "attach.cluster.unreachable"_msg, {reach->trouble});
  } else if (const auto* asked = get_if<Asked>(&change)) {
    e.outside = true;
    if (asked->answer.empty()) say(e, EventKind::command, EventTone::notice, "{3}"_msg, {asked->command});
    else say(e, EventKind::command, EventTone::trouble, "attach.command.rejected"_msg, {asked->command, asked->answer});
  }
}

void Course::tell_partition(Event base, const PartitionIs& now, const remote::SeenPartition& old) {
  const remote::SeenPartition& s = now.state;
  // Of what Kafka keeps for itself only an end of service is news.
  const auto own = seen_.topics.find(now.topic);
  const bool quiet = own != seen_.topics.end() && own->second->internal && s.leader.v >= 0;
  base.partition = {index_of(now.topic), PartitionIndex{now.number}};
  base.args.push_back(fmt::format("{}-{}", now.topic, now.number));
  const explain::Transition transition{.before = observed(old), .after = observed(s), .leader_was_running = is_alive(seen_, s.leader)};
  for (const explain::Aspect aspect : {explain::Aspect::leader, explain::Aspect::isr, explain::Aspect::reassignment}) {
    if (!explain::change_of(transition, aspect)) continue;
    Event e = base;
    e.cause = causes_.cause_of(transition, aspect, base.time, base.time);
    explain::describe_change(transition, aspect, e);
    say(e, e.kind, quiet ? EventTone::quiet : e.tone, e.title, {}, e.facts);
  }
}

}  // namespace hw::attach
