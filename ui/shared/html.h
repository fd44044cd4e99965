// HTML and SVG made of pieces that cannot break: whatever is text goes in escaped, and markup comes from the functions here alone. All of it
// is well-formed XML too. GUI thread.
#pragma once

#include <QString>
#include <utility>
#include <vector>

namespace hw::ui {

/// A piece of a page. Made from a text it is that text, with what would be markup escaped and what XML cannot hold as U+FFFD.
class Html {
 public:
  Html() = default;
  Html(const QString& text);
  /// What another writer made as HTML: a drawing, a style sheet.
  static Html made(const QString& markup);

  bool isEmpty() const { return html_.isEmpty(); }
  const QString& toString() const { return html_; }
  /// The words without their markup, lines as sentences: to be read aloud.
  QString words() const;

  Html& operator+=(const Html& more);
  friend Html operator+(Html first, const Html& second) { return std::move(first += second); }

 private:
  friend Html tag(const char*, const std::vector<std::pair<const char*, QString>>&, const Html&);
  friend Html tag(const char*, const std::vector<std::pair<const char*, QString>>&);

  QString html_;
};

/// Those without a value are left out.
using Attributes = std::vector<std::pair<const char*, QString>>;

/// <name ...>inner</name>; a line of its own for what is a block.
Html tag(const char* name, const Attributes& attributes, const Html& inner);
/// <name ... />
Html tag(const char* name, const Attributes& attributes);
/// <name class="...">inner</name>
Html element(const char* name, const Html& inner, const QString& css_class = {});
/// A new line of a label or tool tip.
Html lineBreak();

}  // namespace hw::ui
