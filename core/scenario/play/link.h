// A run as one line that people paste: "highwater:1/", then the text of a scenario or a session file, packed by gzip, in the base64 of URLs (RFC 4648).
// Values; any thread.
#pragma once

#include <string>
#include <string_view>

#include "core/base/result.h"

namespace hw::api {

/// What mail, chats and the command lines of all systems pass on whole.
inline constexpr std::size_t kLinkLengthMax = 8000;
/// What a link may unpack to.
inline constexpr std::size_t kLinkedBytesMax = 1 << 20;

/// It begins as a link does, behind blanks and a quote or bracket.
bool is_link(std::string_view text);
/// Errors: it does not fit, as a sentence that says what to do instead.
Result<std::string> make_link(std::string_view file_text);
/// The same for a session file of any version. If its events do not fit, the link keeps only their checksum and the delivery totals.
Result<std::string> make_session_link(const std::string& path);
/// The file's text. Line breaks that a mail has added do no harm. Errors: another version, or it is not whole.
Result<std::string> read_link(std::string_view link);
/// The text is that of a session file, and not of a scenario.
bool holds_session(std::string_view text);
/// holds_session needs only this many bytes of a file.
inline constexpr std::size_t kSessionPeekBytes = 8;

}  // namespace hw::api
