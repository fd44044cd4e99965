#include "core/importer/same_form.h"

#include <algorithm>
#include <cctype>
#include <iterator>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/base/printable.h"
#include "core/base/search.h"
#include "core/importer/pieces.h"
#include "core/importer/read.h"
#include "core/importer/rows_in_json.h"

namespace hw::importer {
namespace {

using Name = std::pair<std::string, std::int32_t>;
struct Change {
  const LayoutPartition *before, *after;
};

bool is_of(const Account& account, std::string_view form) {
  if (form == "original") return true;
  if (form == "kcat") return account.format == Format::kcat || account.format == Format::kcat_json;
  if (form == "describe") return account.format == Format::describe;
  return account.format == Format::assignment || account.format == Format::proposed_assignment;
}

bool tells(const PartitionAccount& row, const LayoutPartition& p) {
  return row.replicas == p.replicas && (!row.leader || !p.leader || *row.leader == *p.leader) && (!row.isr || !p.isr || *row.isr == *p.isr);
}

/// One text with its accounts.
class Rewriter {
 public:
  Rewriter(const std::string& text, const std::map<Name, Change>& changes) : text_(text), changes_(changes) {
    lines_.push_back(0);
    for (std::size_t at = text_.find('\n'); at != std::string::npos; at = text_.find('\n', at + 1)) lines_.push_back(at + 1);
  }

  void look_at(const Account& account) {
    if (account.is_plan) return;
    const bool json = account.format == Format::kcat_json || account.format == Format::assignment;
    if (json) return in_json(account);
    if (account.format != Format::describe && account.format != Format::kcat) return;
    for (const TopicAccount& topic : account.topics) {
      if (account.format == Format::describe) header(topic);
      for (const PartitionAccount& row : topic.partitions) {
        const Change* change = change_of(topic.name, row);
        if (change == nullptr) continue;
        if (account.format == Format::kcat) kcat(row.line, *change);
        else describe(topic.name, row, *change);
      }
    }
  }

  std::string done() const {
    std::string out;
    std::size_t at = 0;
    for (const auto& [from, edit] : edits_) {
      if (from < at) continue;
      out.append(text_, at, from - at).append(edit.second);
      at = edit.first.to;
    }
    return out.append(text_, at, std::string::npos);
  }

 private:
  std::string_view text_at(Span where) const { return std::string_view(text_).substr(where.from, where.size()); }

  void replace(Span where, std::string fresh) {
    if (text_at(where) != fresh) edits_[where.from] = {where, std::move(fresh)};
  }

  const Change* change_of(const std::string& topic, const PartitionAccount& row) {
    const auto it = changes_.find({topic, row.number});
    if (it == changes_.end() || !tells(row, *it->second.before)) return nullptr;
    return &it->second;
  }

  Span line_at(const Line& line) const {
    const auto i = static_cast<std::size_t>(line.number - 1);
    return {lines_[i], i + 1 < lines_.size() ? lines_[i + 1] - 1 : text_.size()};
  }

  bool is_at(std::string_view label, std::size_t at) const { return text_.compare(at, label.size(), label) == 0; }

  /// Where the label stands as a word of its own; the text's end: nowhere. "Elr:" is in "LastKnownElr:", "Replicas:" in "Adding Replicas:".
  std::size_t find(std::string_view label, Span in) const {
    const std::string_view upto = std::string_view(text_).substr(0, in.to);
    for (std::size_t at = upto.find(label, in.from); at != std::string_view::npos; at = upto.find(label, at + 1)) {
      const bool part = at > in.from && std::isalpha(static_cast<unsigned char>(text_[at - 1])) != 0;
      const bool other = label == "Replicas:" && at > in.from && text_[at - 1] == ' ' && at >= 2 && text_[at - 2] == 'g';
      if (!part && !other) return at;
    }
    return text_.size();
  }

  /// The value behind a label: numbers with commas between them, or a word like "none". Empty where there is none: there one can be put.
  Span value_at(std::size_t from, std::size_t end) const {
    std::size_t at = from;
    while (at < end && text_[at] == ' ') ++at;
    Span out{std::min(at, from + 1), std::min(at, from + 1)};
    if (at < end && (is_at("none", at) || is_at("N/A", at) || is_at("-1", at))) return {at, at + (is_at("none", at) ? 4u : is_at("N/A", at) ? 3u : 2u)};
    const auto digit = [&](std::size_t i) { return i < end && std::isdigit(static_cast<unsigned char>(text_[i])) != 0; };
    while (digit(at)) {
      if (out.size() == 0) out.from = at;
      while (digit(at)) ++at;
      out.to = at;
      if (at >= end || text_[at] != ',') break;
      ++at;
      while (at < end && text_[at] == ' ') ++at;
    }
    return out;
  }

  std::string list_like(Span old, const std::vector<BrokerId>& ids) const {
    std::vector<std::int32_t> numbers;
    for (const BrokerId id : ids) numbers.push_back(id.v);
    return fmt::format("{}", fmt::join(numbers, text_at(old).find(", ") != std::string_view::npos ? ", " : ","));
  }

  void put(std::string_view label, Span in, const std::vector<BrokerId>& ids) {
    const std::size_t at = find(label, in);
    if (at == text_.size()) return;
    const Span old = value_at(at + label.size(), in.to);
    if (text_at(old) != "N/A") replace(old, list_like(old, ids));
  }

  void put_word(std::string_view label, Span in, std::string word) {
    if (const std::size_t at = find(label, in); at < text_.size()) replace(value_at(at + label.size(), in.to), std::move(word));
  }

  /// The part of a line that speaks of the topic, or of its partition: there are lines with several.
  Span part_of(Span line, const std::string& topic, std::optional<std::int32_t> partition) const {
    constexpr std::string_view kTopic = "Topic:", kPartition = "Partition:";
    for (std::size_t at = find(kTopic, line); at < line.to;) {
      const std::size_t next = std::min(line.to, find(kTopic, {at + 1, line.to}));
      std::size_t name = at + kTopic.size();
      while (name < next && text_[name] == ' ') ++name;
      const std::size_t behind = name + topic.size(), number = find(kPartition, {at, next});
      const bool named = behind <= next && is_at(topic, name) && (behind == next || std::isspace(static_cast<unsigned char>(text_[behind])) != 0 || text_[behind] == '&');
      const bool same = partition ? number < next && text_at(value_at(number + kPartition.size(), next)) == std::to_string(*partition) : number >= next;
      if (named && same) return {at, next};
      at = next;
    }
    return {line.to, line.to};
  }

  void describe(const std::string& topic, const PartitionAccount& row, const Change& change) {
    const Span part = part_of(line_at(row.line), topic, row.number);
    const LayoutPartition& p = *change.after;
    if (p.leader) put_word("Leader:", part, p.leader->v < 0 ? "none" : std::to_string(p.leader->v));
    put("Replicas:", part, p.replicas);
    if (p.isr) put(find("ISR:", part) < text_.size() ? "ISR:" : "Isr:", part, *p.isr);
    put("Elr:", part, p.elr);
    put("LastKnownElr:", part, p.last_known_elr);
    // What was under way is over.
    for (const std::string_view label : {"Adding Replicas:", "Removing Replicas:"})
      if (const std::size_t at = find(label, part); at < text_.size())
        replace({at > part.from && text_[at - 1] == '\t' ? at - 1 : at, value_at(at + label.size(), part.to).to}, "");
  }

  /// It tells how many replicas the first partition has.
  void header(const TopicAccount& topic) {
    const auto it = changes_.find({topic.name, 0});
    if (it == changes_.end() || topic.replication != static_cast<std::int64_t>(it->second.before->replicas.size())) return;
    const Span part = part_of(line_at(topic.line), topic.name, std::nullopt);
    put_word("ReplicationFactor:", part, std::to_string(it->second.after->replicas.size()));
  }

  void kcat(const Line& line, const Change& change) {
    const Span part = line_at(line);
    put_word("leader ", part, std::to_string(change.after->leader.value_or(kNoBroker).v));
    put("replicas:", part, change.after->replicas);
    put("isrs:", part, change.after->isr.value_or(change.after->replicas));
  }

  void in_json(const Account& account) {
    if (!documents_.insert(account.line.number).second) return;  // several in one line were read together
    for (const RowInJson& row : rows_in_json(text_, line_at(account.line).from)) {
      PartitionAccount same;
      same.number = row.partition;
      same.replicas = row.replica_ids;
      const Change* change = change_of(row.topic, same);
      if (change == nullptr) continue;
      const LayoutPartition& p = *change->after;
      replace(row.replicas, json_list(text_at(row.replicas), text_at(row.replicas), p.replicas));
      if (row.isrs.size() > 0) replace(row.isrs, json_list(text_at(row.isrs), text_at(row.replicas), p.isr.value_or(p.replicas)));
      if (row.leader.size() > 0) replace(row.leader, std::to_string(p.leader.value_or(p.replicas.front()).v));
      if (row.log_dirs.size() > 0) replace(row.log_dirs, any_dirs(text_at(row.log_dirs), p.replicas.size()));
    }
  }

  const std::string& text_;
  const std::map<Name, Change>& changes_;
  std::map<std::size_t, std::pair<Span, std::string>> edits_;  // new text for places of the old one
  std::vector<std::size_t> lines_;
  std::set<int> documents_;
};

std::map<Name, Change> changes_of(const Layout& before, const Layout& after) {
  std::map<Name, Change> out;
  const Partitions then(after);
  for (const LayoutTopic& t : before.topics)
    for (std::size_t i = 0; i < t.partitions.size(); ++i) {
      const auto number = static_cast<std::int32_t>(i);
      const LayoutPartition* p = then.find({t.name, number});
      if (p != nullptr && !(*p == t.partitions[i])) out[{t.name, number}] = {&t.partitions[i], p};
    }
  return out;
}

std::string printable_with_crlf(std::string_view text) {
  std::string out;
  for (std::size_t end = text.find("\r\n"); end != std::string_view::npos; end = text.find("\r\n")) {
    out += printable_lines(text.substr(0, end)) + "\r\n";
    text.remove_prefix(end + 2);
  }
  return out + printable_lines(text);
}

/// Reads the edited text again, because an edit misses a row that is wrapped or otherwise unusual.
void collect_changed(const std::string& edited, const std::map<Name, Change>& changes, std::set<Name>& told) {
  Found again;
  read_text(edited, "", again);
  for (const Account& account : again.accounts)
    for (const TopicAccount& topic : account.topics)
      for (const PartitionAccount& row : topic.partitions)
        if (const auto it = changes.find({topic.name, row.number}); !account.is_plan && it != changes.end() && tells(row, *it->second.after)) told.insert(it->first);
}

}  // namespace

std::optional<std::string> in_same_form(const Found& found, std::string_view form, const Layout& before, const Layout& after) {
  std::set<std::string> files, topics;
  for (const Account& account : found.accounts) {
    if (!is_of(account, form)) continue;
    files.insert(account.line.file);
    for (const TopicAccount& t : account.topics) topics.insert(t.name);
  }
  const bool all = all_of(before.topics, [&](const LayoutTopic& t) { return topics.contains(t.name); });
  if (!all || found.texts.empty()) return std::nullopt;
  const std::map<Name, Change> changes = changes_of(before, after);
  std::set<Name> told;
  std::string out;
  for (const Source& source : found.texts) {
    if (form != "original" && !files.contains(source.file)) continue;
    if (source.text.empty()) return std::nullopt;  // It was too large to keep.
    const std::string& text = source.decoded && (form != "original" || !changes.empty()) ? *source.decoded : source.text;
    if (changes.empty()) {
      out += text;
      continue;
    }
    Rewriter rewriter(text, changes);
    for (const Account& account : found.accounts)
      if (account.line.file == source.file) rewriter.look_at(account);
    const std::string edited = rewriter.done();
    collect_changed(edited, changes, told);
    out += edited;
  }
  if (out.empty() || told.size() != changes.size()) return std::nullopt;
  return form == "original" ? out : printable_with_crlf(out);
}

}  // namespace hw::importer
