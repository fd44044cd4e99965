// `kafka-broker-api-versions`: the running brokers and their racks. On a managed cluster, it may be the only source of racks.
#include <re2/re2.h>

#include "core/importer/pieces.h"
#include "core/importer/wrapped.h"

namespace hw::importer {
namespace {

class ApiVersionsReader {
 public:
  ApiVersionsReader(Text& text, Found& found) : text_(text), found_(found) {}

  void read() {
    for (std::size_t i = 0; i < text_.lines.size(); ++i) {
      if (!text_.taken[i]) text_.take(i, take(i));
    }
    if (is_in_cut_block()) report_cut(last_line_);
  }

 private:
  /// The blocks need no end if none has a content, because people pass the output through grep.
  bool is_in_cut_block() const { return in_block_ && lists_apis_; }

  /// Returns the number of lines that it read.
  std::size_t take(std::size_t i) {
    static const RE2 kApi(R"(^\s*[A-Z]\w*\(\d+\):\s+(?:\d|UNSUPPORTED))");
    const std::string& line = text_.lines[i];
    if (in_block_ && trimmed(line) == ")") {
      in_block_ = false;
      return 1;
    }
    if (!RE2::PartialMatch(line, kApi)) return starts_broker(line) ? take_broker(i) : 0;
    if (!in_block_) report_cut(i);
    in_block_ = true;
    lists_apis_ = true;
    last_line_ = i;
    return 1;
  }

  static bool starts_broker(std::string_view line) {
    static const RE2 kStart(R"(^\s*\S+:\d+\s+\(id:\s*\d)");
    return RE2::PartialMatch(re2::StringPiece(line.data(), line.size()), kStart);
  }

  std::size_t take_broker(std::size_t i) {
    static const RE2 kBroker(R"(\s*(\S+:\d+)\s+\(id:\s*(\d+)\s+rack:\s*(.*?)(?:\s*isFenced:\s*(true|false))?\)\s*(?:->\s*(.*))?)");
    BrokerAccount broker;
    std::string rack;
    std::string fenced;
    std::string result;
    const auto is_broker = [&](const std::string& joined) {
      return RE2::FullMatch(joined, kBroker, &broker.host, &broker.id.v, &rack, &fenced, &result);
    };
    const Rejoined whole = rejoin(text_, i, {starts_broker, is_broker, Wrapping::Choose::shortest, 2});
    if (is_in_cut_block()) report_cut(last_line_);
    in_block_ = true;
    last_line_ = i;
    if (whole.lines == 0 || !is_broker(whole.text)) {
      report_cut(i);
      return 1;
    }
    rack = std::string(trimmed(rack));
    if (!rack.empty() && rack != "null") broker.rack = rack;
    broker.line = text_.at(i);
    if (result.starts_with("ERROR")) {
      in_block_ = false;
      found_.remarks.push_back({Remark::Kind::warning, broker.line,
                                hw::Text::of("import.api_versions.unreachable"_msg, broker.id.v), place_of(broker.id)});
    }
    Account& account = account_for(found_, Format::api_versions, broker.line);
    account.lists_all_brokers = true;
    account.live_brokers_known = true;
    if (fenced == "true") account.silent.push_back(broker.id);
    account.brokers.push_back(std::move(broker));
    return whole.lines;
  }

  void report_cut(std::size_t i) { add_damage(found_, text_.at(i), "import.api_versions.unreadable"_msg); }

  Text& text_;
  Found& found_;
  bool in_block_ = false;
  bool lists_apis_ = false;
  std::size_t last_line_ = 0;
};

}  // namespace

void read_api_versions(Text& text, Found& found) { ApiVersionsReader(text, found).read(); }

}  // namespace hw::importer
