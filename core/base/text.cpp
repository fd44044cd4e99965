#include "core/base/text.h"

#include <ostream>
#include <utility>

#include "core/base/catalog.h"
#include "core/base/printable.h"

namespace hw {
namespace {

/// A Text keeps its arguments byte for byte, because it can be an error message on the wire or a part of the cluster's state.
std::string fill_verbatim(TextId id, const Texts& args) {
  return fill_placeholders(wording_of(id), std::vector<std::string>(args.begin(), args.end()));
}

}  // namespace

struct Text::Message {
  TextId id;
  Texts args;
};

Text::Text() noexcept = default;
Text::Text(std::string verbatim) noexcept : english_(std::move(verbatim)) {}
Text::Text(const char* verbatim) : english_(verbatim) {}
Text::Text(TextId id) : Text(id, {}) {}
Text::Text(TextId id, Texts args)
    : english_(fill_verbatim(id, args)),
      message_(id.empty() ? nullptr : std::make_shared<const Message>(Message{id, std::move(args)})) {}
Text::Text(const Text& other) = default;
Text::Text(Text&& other) noexcept = default;
Text& Text::operator=(const Text& other) = default;
Text& Text::operator=(Text&& other) noexcept = default;
Text::~Text() = default;

Texts Text::args() const { return message_ ? message_->args : Texts(); }

TextId Text::id() const { return message_ ? message_->id : TextId(); }

std::string Text::in(const Catalog& catalog) const { return message_ ? render(message_->id, message_->args, catalog) : english_; }

std::ostream& operator<<(std::ostream& out, const Text& text) { return out << text.english(); }

const char* wording_of(TextId id) {
  const std::string* wording = Catalog::english().find(id);
  // An id without words, such as "{0}: {1}"_msg, is its own wording in every language.
  return wording != nullptr ? wording->c_str() : id.name().data();
}

// Events, causes and forecasts reach a terminal through this function, one line each, and their arguments hold clients' ids.
std::string render(TextId id, const Texts& args) {
  std::vector<std::string> escaped;
  escaped.reserve(args.size());
  for (const Text& arg : args) escaped.push_back(printable(arg.english()));
  return fill_placeholders(wording_of(id), escaped);
}

std::string render(TextId id, const Texts& args, const Catalog& catalog) {
  std::vector<std::string> rendered;
  rendered.reserve(args.size());
  for (const Text& arg : args) rendered.push_back(arg.in(catalog));
  const std::string* translation = catalog.find(id);
  return fill_placeholders(translation != nullptr ? translation->c_str() : wording_of(id), rendered);
}

}  // namespace hw
