// Turns a session file into a link. A link holds the session as plain text, because the link compresses it again.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/base/json.h"
#include "core/scenario/play/link.h"
#include "core/scenario/saved/session_file.h"
#include "core/scenario/saved/session_outcome.h"
#include "core/scenario/saved/session_stream.h"

namespace hw::scenario {
namespace {

/// Stops soon after the text has become too long for a link. Throws nlohmann::json::exception if the file is not a session.
Result<std::string> plain_session(const std::string& path, bool with_details) {
  using nlohmann::json;
  const Result<std::shared_ptr<std::istream>> in = open_session_stream(path);
  if (!in) return in.error();
  SessionSource source(*in.value());
  std::string out;
  std::string line;
  std::string bytes;
  while (out.size() <= api::kLinkedBytesMax && source.read_line(line)) {
    if (line.find_first_not_of(" \t\r") == std::string::npos) continue;
    if (line.size() > api::kLinkedBytesMax) return line;
    json value = parse_json_or_throw(line);
    if (out.empty() && value.contains("compression")) {
      source.decompress_rest();
      value.erase("compression");
      if (!with_details) value["details"] = false;
    } else if (value.is_object()) {
      if (!with_details && is_outcome_detail(value.value("type", ""))) continue;
    } else if (json& input = value.at(1);
               input.contains("bytes") && source.read_bytes(input.at("bytes").get<std::size_t>(), bytes)) {
      if (bytes.size() > api::kLinkedBytesMax) return bytes;
      const auto* first = reinterpret_cast<const unsigned char*>(bytes.data());
      input.erase("bytes");
      input["frame"] = fmt::format("{:02x}", fmt::join(first, first + bytes.size(), ""));
    }
    out += json_text(value) + '\n';
  }
  if (source.fault() != SessionSource::Fault::none)
    return Error{ErrorCode::INVALID_REQUEST, Text::of("{0}: {1}"_msg, path, "session.file.damaged"_msg)};
  return out;
}

}  // namespace
}  // namespace hw::scenario

namespace hw::api {

Result<std::string> make_session_link(const std::string& path) {
  const auto link = [&path](bool with_details) {
    const Result<std::string> text = scenario::plain_session(path, with_details);
    return text ? make_link(text.value()) : text;
  };
  try {
    Result<std::string> whole = link(true);
    return whole ? whole : link(false);
  } catch (const nlohmann::json::exception&) {
    return Error{ErrorCode::INVALID_REQUEST, Text::of("{0}: {1}"_msg, path, "session.file.damaged"_msg)};
  }
}

}  // namespace hw::api
