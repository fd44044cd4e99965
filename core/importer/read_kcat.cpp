// kcat -L: what one broker has in its memory, brokers and partitions in no order.
#include <re2/re2.h>

#include "core/importer/pieces.h"
#include "core/importer/wrapped.h"

namespace hw::importer {
namespace {

bool starts_kcat_record(std::string_view line) {
  static const RE2 kStart(R"(^\s*(Metadata for |\d+ (brokers|topics):|broker \d+ at|topic "|partition \d))");
  return RE2::PartialMatch(std::string(line), kStart);
}

std::optional<PartitionAccount> read_kcat_row(const std::string& line) {
  // A broker's error stands behind the list.
  static const RE2 kRow(R"(\s*partition\s*(\d+),\s*leader\s*(-?\d+),\s*replicas:\s*([\d,]*\d),\s*isrs:\s*([\d,]*\d)?(?:,\s*(?:Broker|Local):[a-zA-Z .]*)?\s*)");
  PartitionAccount row;
  std::int32_t leader = -1;
  std::string replicas, isr;
  if (!RE2::FullMatch(line, kRow, &row.number, &leader, &replicas, &isr)) return std::nullopt;
  row.leader = BrokerId{std::max(-1, leader)};
  row.replicas = read_ids(replicas).value_or(std::vector<BrokerId>());
  row.isr = read_ids(isr);
  return !row.replicas.empty() && row.isr && is_consistent(row) ? std::optional(row) : std::nullopt;
}

class Kcat {
 public:
  Kcat(Text& text, Found& found) : text_(text), found_(found) {}

  void read() {
    for (std::size_t i = 0; i < text_.lines.size(); ++i)
      if (!text_.taken[i]) text_.take(i, take(trimmed(text_.lines[i]), i));
    check_counts();
  }

 private:
  /// Each of these returns the number of lines that it read.
  std::size_t take(std::string_view line, std::size_t i) {
    if (line.starts_with("Metadata for ")) {
      const Rejoined whole = rejoin(text_, i, {starts_kcat_record, [](const std::string& text) { return RE2::FullMatch(text, R"(.*\(from\s*broker.*\):\s*)"); }});
      if (whole.lines == 0 && line.find("(from broker ") == std::string_view::npos) return 0;
      check_counts();
      add_account(found_, Format::kcat, text_.at(i)).live_brokers_known = true;
      open_ = true;
      brokers_ = topics_ = -1;
      return std::max<std::size_t>(whole.lines, 1);
    }
    if (!open_) return 0;
    if (line.ends_with(" brokers:") || line.ends_with(" topics:")) return read_number(line.substr(0, line.find(' ')), line.ends_with(" topics:") ? topics_ : brokers_) ? 1 : 0;
    if (line.starts_with("broker ")) return take_broker(line);
    if (line.starts_with("topic \"")) return take_topic(i);
    if (line.starts_with("partition ")) return take_partition(i);
    return 0;
  }

  std::size_t take_broker(std::string_view line) {
    static const RE2 kBroker(R"(^broker (\d+) at\s*(\S*))");
    BrokerAccount b;
    if (!RE2::PartialMatch(std::string(line), kBroker, &b.id.v, &b.host)) return 0;
    found_.accounts.back().brokers.push_back(std::move(b));
    return 1;
  }

  std::size_t take_topic(std::size_t i) {
    static const RE2 kTopic(R"re(^\s*topic\s*"([^"\s]+)"\s*with\s*(\d+)\s*partitions:)re");
    std::string name;
    std::int64_t count = 0;
    const Rejoined whole = rejoin(text_, i, {starts_kcat_record, [&](const std::string& text) { return RE2::PartialMatch(text, kTopic, &name, &count); }, Wrapping::Choose::shortest});
    if (whole.lines == 0) return 0;
    add_topic(found_.accounts.back(), name, text_.at(i)).partition_count = count;
    return whole.lines;
  }

  std::size_t take_partition(std::size_t i) {
    const Rejoined whole = rejoin(text_, i, {starts_kcat_record, [](const std::string& text) { return read_kcat_row(text).has_value(); }});
    if (whole.lines == 0 || found_.accounts.back().topics.empty()) return 0;
    PartitionAccount row = *read_kcat_row(whole.text);
    row.line = text_.at(i);
    const std::size_t next = i + whole.lines;
    const bool list_goes_on = next < text_.lines.size() && RE2::FullMatch(text_.lines[next], R"(\s*[\d,]+\s*)");
    if (row.isr->size() < row.replicas.size() && (list_goes_on || text_.may_be_cut_at(next - 1))) add_damage(found_, row.line, "import.row_may_be_cut"_msg);
    found_.accounts.back().topics.back().partitions.push_back(std::move(row));
    return whole.lines;
  }

  /// kcat announces how many brokers, topics and partitions follow.
  void check_counts() {
    if (!open_) return;
    const Account& account = found_.accounts.back();
    if (brokers_ != std::ssize(account.brokers) || topics_ != std::ssize(account.topics)) add_damage(found_, account.line, "import.kcat.incomplete"_msg);
    for (const TopicAccount& t : account.topics) check_row_count(t, found_);
  }

  Text& text_;
  Found& found_;
  bool open_ = false;
  std::int64_t brokers_ = -1, topics_ = -1;  // as announced
};

}  // namespace

void read_kcat(Text& text, Found& found) { Kcat(text, found).read(); }

}  // namespace hw::importer
