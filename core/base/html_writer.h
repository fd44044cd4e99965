// The page and the style sheet of every HTML file that Highwater writes. A page refers to nothing outside itself. Any thread.
#pragma once

#include <initializer_list>
#include <string>
#include <string_view>

namespace hw {

/// Escapes text for content and attributes.
std::string html_text(std::string_view text);

// In these functions, `title` and `heads` are text, and the other arguments are markup.

/// It is empty if `inner` is.
std::string html_section(std::string_view title, std::string_view inner, std::string_view id = {});
/// A table that scrolls sideways where the page is too narrow. Without `heads`, `rows` may have its own.
std::string html_table(std::initializer_list<std::string_view> heads, std::string_view rows);
/// The page follows the reader's light or dark theme, and is light on paper. `language` is such as "zh-TW".
std::string html_page(std::string_view title, std::string_view body, std::string_view language = "en");

}  // namespace hw
