#include "ui/shared/html.h"

#include <QTextDocumentFragment>
#include <algorithm>
#include <string_view>

namespace hw::ui {
namespace {

QString clean(QString text) {
  for (qsizetype i = 0; i < text.size(); ++i) {
    const QChar c = text.at(i);
    if (c.isHighSurrogate() && i + 1 < text.size() && text.at(i + 1).isLowSurrogate()) {
      ++i;
      continue;
    }
    const ushort u = c.unicode();
    if ((u < 0x20 && u != '\t' && u != '\n') || c.isSurrogate() || u == 0xfffe || u == 0xffff) text[i] = QChar::ReplacementCharacter;
  }
  return text;
}

QString escaped(const QString& text) { return clean(text).toHtmlEscaped().replace(QLatin1Char('\''), QLatin1String("&#39;")); }

QString opening(const char* name, const Attributes& attributes) {
  QString out = QLatin1Char('<') + QLatin1String(name);
  for (const auto& [key, value] : attributes)
    if (!value.isEmpty()) out += QLatin1Char(' ') + QLatin1String(key) + QLatin1String("=\"") + escaped(value) + QLatin1Char('"');
  return out;
}

bool isBlock(std::string_view name) {
  constexpr std::string_view kBlocks[] = {"body", "details", "figure", "h1", "h2", "h3", "head", "header", "html", "li", "main", "meta", "nav",
                                          "ol", "p", "section", "style", "table", "tbody", "thead", "title", "tr", "ul"};
  return std::find(std::begin(kBlocks), std::end(kBlocks), name) != std::end(kBlocks);
}

}  // namespace

Html::Html(const QString& text) : html_(escaped(text)) {}

Html Html::made(const QString& markup) {
  Html out;
  out.html_ = clean(markup);
  return out;
}

QString Html::words() const {
  return QTextDocumentFragment::fromHtml(html_).toPlainText().replace(QLatin1Char('\n'), QLatin1String(". "));
}

Html& Html::operator+=(const Html& more) {
  html_ += more.html_;
  return *this;
}

Html tag(const char* name, const Attributes& attributes, const Html& inner) {
  Html out;
  out.html_ = opening(name, attributes) + QLatin1Char('>') + inner.html_ + QLatin1String("</") + QLatin1String(name) +
              QLatin1String(isBlock(name) ? ">\n" : ">");
  return out;
}

Html tag(const char* name, const Attributes& attributes) {
  Html out;
  out.html_ = opening(name, attributes) + QLatin1String(isBlock(name) ? "/>\n" : "/>");
  return out;
}

Html element(const char* name, const Html& inner, const QString& css_class) { return tag(name, {{"class", css_class}}, inner); }

Html lineBreak() { return tag("br", {}); }

}  // namespace hw::ui
