#include "core/importer/rows_in_json.h"

#include <algorithm>
#include <istream>

#include <nlohmann/json.hpp>

namespace hw::importer {
namespace {

/// Lets the parser read a text in place, and tells how far it has read. Nothing is written.
struct Reading : std::streambuf {
  Reading(std::string_view text, std::size_t from) {
    char* const first = const_cast<char*>(text.data());
    setg(first, first + from, first + text.size());
  }
  std::size_t reached() const { return static_cast<std::size_t>(gptr() - eback()); }
};

/// Takes the parser's events; where a value stands it knows from how far was read by then.
class Rows : public nlohmann::json_sax<nlohmann::json> {
 public:
  Rows(std::string_view text, const Reading& reading, std::vector<RowInJson>& out) : text_(text), reading_(reading), out_(out) {}

  bool null() override { return true; }
  bool boolean(bool) override { return true; }
  bool number_integer(std::int64_t value) override { return number(value); }
  bool number_unsigned(std::uint64_t value) override { return number(static_cast<std::int64_t>(std::min<std::uint64_t>(value, INT64_MAX))); }
  bool number_float(double, const std::string&) override { return true; }
  bool string(std::string& value) override {
    if (!open_.empty() && open_.back().key == "topic") open_.back().topic = value;
    return true;
  }
  bool binary(nlohmann::json::binary_t&) override { return true; }
  bool key(std::string& name) override {
    open_.back().key = name;
    return true;
  }
  bool start_object(std::size_t) override { return start(); }
  bool start_array(std::size_t) override { return start(); }

  bool end_object() override {
    Open closed = std::move(open_.back());
    open_.pop_back();
    if (closed.row.partition >= 0 && closed.row.replicas.size() > 0) {
      closed.row.topic = closed.topic;
      out_.push_back(std::move(closed.row));
    } else if (!closed.topic.empty()) {
      // A topic that holds its partitions.
      for (std::size_t i = closed.first; i < out_.size(); ++i)
        if (out_[i].topic.empty()) out_[i].topic = closed.topic;
    }
    return true;
  }

  bool end_array() override {
    const Span where{open_.back().from, reached()};
    const std::vector<BrokerId> ids = std::move(open_.back().ids);
    open_.pop_back();
    if (open_.empty()) return true;
    Open& holder = open_.back();
    if (holder.key == "replicas") holder.row.replicas = where, holder.row.replica_ids = ids;
    if (holder.key == "isrs") holder.row.isrs = where;
    if (holder.key == "log_dirs") holder.row.log_dirs = where;
    return true;
  }

  bool parse_error(std::size_t, const std::string&, const nlohmann::detail::exception&) override { return false; }

 private:
  struct Open {
    std::size_t from = 0, first = 0;
    std::string key, topic;
    std::vector<BrokerId> ids;  // of a list
    RowInJson row;
  };

  std::size_t reached() const { return reading_.reached(); }

  bool start() {
    Open fresh;
    fresh.from = reached() - 1;
    fresh.first = out_.size();
    open_.push_back(std::move(fresh));
    return true;
  }

  bool number(std::int64_t value) {
    if (open_.empty()) return true;
    Open& now = open_.back();
    const bool fits = value >= 0 && value <= INT32_MAX;
    if (now.key == "partition" && fits) now.row.partition = static_cast<std::int32_t>(value);
    // The sign behind a number ends it, and was read.
    if (now.key == "leader") now.row.leader = {text_.find_last_not_of("-0123456789", reached() - 2) + 1, reached() - 1};
    if (!fits) return true;
    if (now.key.empty()) now.ids.push_back(BrokerId{static_cast<std::int32_t>(value)});
    if (now.key == "id" && open_.size() > 1 && open_[open_.size() - 2].key.empty()) open_[open_.size() - 2].ids.push_back(BrokerId{static_cast<std::int32_t>(value)});
    return true;
  }

  std::string_view text_;
  const Reading& reading_;
  std::vector<RowInJson>& out_;
  std::vector<Open> open_;
};

/// The blanks and the elements of a list that has none with a comma in it.
struct Shape {
  std::string before, between = ",", after, element;
};
Shape shape_of(std::string_view list) {
  Shape out;
  const std::string_view inner = list.substr(1, list.size() - 2);
  const std::size_t first = inner.find_first_not_of(" \t\r\n"), comma = inner.find(',');
  if (first == std::string_view::npos) return out;
  out.before = inner.substr(0, first);
  out.after = inner.substr(inner.find_last_not_of(" \t\r\n") + 1);
  const std::string_view element = inner.substr(first, std::min(comma, inner.size()) - first);
  out.element = element.substr(0, element.find_last_not_of(" \t\r\n") + 1);
  if (comma != std::string_view::npos) out.between = inner.substr(comma, inner.find_first_not_of(" \t\r\n", comma + 1) - comma);
  return out;
}

}  // namespace

std::vector<RowInJson> rows_in_json(std::string_view text, std::size_t from) {
  std::vector<RowInJson> out;
  for (from = text.find_first_of("{[", from); from != std::string_view::npos && (text[from] == '{' || text[from] == '[');) {
    Reading reading(text, from);
    std::istream in(&reading);
    Rows rows(text, reading, out);
    if (!nlohmann::json::sax_parse(in, &rows, nlohmann::json::input_format_t::json, false)) return {};
    from = text.find_first_not_of(" \t,", reading.reached());
  }
  return out;
}

std::string json_list(std::string_view old, std::string_view example, const std::vector<BrokerId>& ids) {
  Shape shape = shape_of(old);
  const std::string element = shape_of(example).element;
  const std::size_t digits = std::min(element.find_first_of("0123456789"), element.size()), behind = std::min(element.find_first_not_of("0123456789", digits), element.size());
  std::string out = "[" + shape.before;
  for (std::size_t i = 0; i < ids.size(); ++i) out += (i == 0 ? "" : shape.between) + element.substr(0, digits) + std::to_string(ids[i].v) + element.substr(behind);
  return out + shape.after + "]";
}

std::string any_dirs(std::string_view old, std::size_t count) {
  const Shape shape = shape_of(old);
  std::string out = "[" + shape.before;
  for (std::size_t i = 0; i < count; ++i) out += (i == 0 ? "" : shape.between) + "\"any\"";
  return out + shape.after + "]";
}

}  // namespace hw::importer
