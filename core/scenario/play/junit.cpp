#include "core/base/json.h"
#include "core/base/search.h"
#include "core/scenario/play/junit.h"

#include <fmt/format.h>

namespace hw::scenario {
namespace {

/// Outputs may hold any bytes, of a record or a file's name; XML takes neither what is no UTF-8 nor control characters.
std::string xml_text(const std::string& text) {
  const std::string valid = parse_json_or_throw(json_text(nlohmann::json(text)));
  std::string out;
  for (const char c : valid) {
    if (c == '&' || c == '<' || c == '>' || c == '"') out += fmt::format("&#{};", static_cast<int>(c));
    else if (static_cast<unsigned char>(c) < ' ' && c != '\n' && c != '\t') out += "\ufffd";
    else out += c;
  }
  // XML forbids U+FFFE and U+FFFF, although they are valid UTF-8.
  for (const char* forbidden : {"\xef\xbf\xbe", "\xef\xbf\xbf"})
    for (std::size_t at = out.find(forbidden); at != std::string::npos; at = out.find(forbidden, at)) out.replace(at, 3, "\ufffd");
  return out;
}

}  // namespace

std::string junit_xml(const std::string& suite, const std::vector<Verdict>& verdicts) {
  const auto count = [&](Verdict::Kind kind) { return count_if(verdicts, [&](const Verdict& v) { return v.kind == kind; }); };
  std::string out = fmt::format("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n  <testsuite name=\"{}\" tests=\"{}\" failures=\"{}\" errors=\"{}\">\n", suite,
                                verdicts.size(), count(Verdict::Kind::failed), count(Verdict::Kind::faulty));
  for (const Verdict& v : verdicts) {
    out += fmt::format("    <testcase classname=\"{}\" name=\"{}\"{}>", suite, xml_text(v.name), v.seconds ? fmt::format(" time=\"{:.3f}\"", *v.seconds) : "");
    if (v.kind == Verdict::Kind::skipped)
      out += fmt::format("<skipped message=\"{}\"/>", xml_text(v.text.substr(0, v.text.find('\n'))));
    else if (v.kind != Verdict::Kind::passed)
      out += fmt::format("<{0} message=\"{1}\">{2}</{0}>", v.kind == Verdict::Kind::failed ? "failure" : "error", xml_text(v.text.substr(0, v.text.find('\n'))), xml_text(v.text));
    if (!v.output.empty()) out += fmt::format("<system-out>{}</system-out>", xml_text(v.output));
    out += "</testcase>\n";
  }
  return out + "  </testsuite>\n</testsuites>\n";
}

}  // namespace hw::scenario
