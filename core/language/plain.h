// Reads and writes the commands that are their words and their fields in order: the first form in their row (core/api/command.h) is all
// that is needed.
//   lag broker N 800ms                            words, and a field for each other part
//   delay 1->2 200ms                              a link: the two ends
//   step [N]                                      may be left out: the field keeps its default, and is written where it is another
//   consumer start C group=G topic=NAME[,NAME] [key=value ...]   options in any order, by the form's names; the rest are settings
// Only for core/language and core/console.
#pragma once

#include <array>
#include <limits>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "core/api/command.h"
#include "core/language/command_text.h"
#include "core/language/reader.h"
#include "core/language/spelling.h"

namespace hw::scenario {

/// What a field's type does not say of its values: these throw ParseFault. Found by the command's type.
void check(const cmd::Step& command);
void check(const cmd::Listen& command);
void check(const cmd::Events& command);
void check(const cmd::ConsumerStart& command);
void check(const cmd::DropBelowMinIsr& command);
void check(const cmd::ControllerAdd& command);
void check(const cmd::ResetOffsets& command);
void check(const cmd::PreviewOffsets& command);

namespace plain {

using Link = std::pair<NodeId, NodeId>;

/// Walks over the parts of a form.
class Form {
 public:
  constexpr explicit Form(std::string_view forms) : rest_(forms.substr(0, forms.find('\n'))) {}

  constexpr bool at_end() const { return rest_.empty(); }
  constexpr std::string_view peek() const {
    std::size_t end = 0;
    for (int depth = 0; end < rest_.size() && (depth > 0 || rest_[end] != ' '); ++end)
      depth += rest_[end] == '[' ? 1 : rest_[end] == ']' ? -1 : 0;
    if (rest_.substr(end).starts_with(" ...")) end += 4;
    return rest_.substr(0, end);
  }
  constexpr std::string_view next() {
    const std::string_view part = peek();
    rest_.remove_prefix(part.size() == rest_.size() ? part.size() : part.size() + 1);
    return part;
  }
  /// The next part stands in the line as it is.
  constexpr bool at_word() const {
    return !at_end() && rest_.front() >= 'a' && rest_.front() <= 'z' && peek().find('=') == std::string_view::npos;
  }

 private:
  std::string_view rest_;
};

// --- one part -----------------------------------------------------------------------------------------------------------------------
constexpr bool may_be_left_out(std::string_view part) { return part.starts_with('['); }
constexpr bool is_option(std::string_view part) { return part.find('=') != std::string_view::npos; }
/// "topic" of "topic=NAME", "count" of "[count=10]"
constexpr std::string_view option_name(std::string_view part) {
  const std::size_t from = may_be_left_out(part) ? 1 : 0;
  return part.substr(from, part.find('=') - from);
}
/// What people call the value: "offset" where the form says [OFFSET]; N, NAME and the like are the command's own word.
inline std::string name_of(std::string_view part, std::string_view word) {
  std::string out;
  for (const char c : part)
    if (c >= 'A' && c <= 'Z') out += static_cast<char>(c - 'A' + 'a');
  return out.size() < 2 || out == "name" ? std::string(word) : out;
}

// --- the fields of a command, and the part of the form that each stands for ----------------------------------------------------------
/// Stands for any value, to count the fields of a struct.
struct Anything {
  template <class T>
  operator T() const;
};
template <class T, class... Fields>
constexpr std::size_t field_count() {
  if constexpr (requires { T{Fields{}..., Anything{}}; }) return field_count<T, Fields..., Anything>();
  else return sizeof...(Fields);
}

template <class T>
auto fields_of(T& command) {
  constexpr std::size_t count = field_count<std::remove_const_t<T>>();
  static_assert(count <= 4, "a command of more fields is read and written by hand");
  // A last field `as_tool` says how the line was written, and is no part of the form.
  constexpr bool may_be_tool = requires { command.as_tool; };
  if constexpr (count == (may_be_tool ? 1 : 0)) {
    return std::tuple<>();
  } else if constexpr (count == 2 && may_be_tool) {
    auto& [a, as_tool] = command;
    return std::tie(a);
  } else if constexpr (count == 1) {
    auto& [a] = command;
    return std::tie(a);
  } else if constexpr (count == 2) {
    auto& [a, b] = command;
    return std::tie(a, b);
  } else if constexpr (count == 3) {
    auto& [a, b, c] = command;
    return std::tie(a, b, c);
  } else {
    auto& [a, b, c, d] = command;
    return std::tie(a, b, c, d);
  }
}

template <class T>
struct Parts {
  using Fields = decltype(fields_of(std::declval<T&>()));
  std::array<std::string_view, std::tuple_size_v<Fields>> of{};  // empty: the second end of a link
  bool fit = false;                                              // the form has a part for each field, and no other
};
template <class T>
constexpr Parts<T> parts_of() {
  Parts<T> out;
  Form form(T::rows[0].forms);
  form.next();
  [[maybe_unused]] std::size_t place = 0;
  bool from = false, missing = false;
  const auto one = [&]<class Field>(const Field*) {
    std::string_view& part = out.of[place++];
    from = std::is_same_v<Field, NodeId> && !from;
    if (std::is_same_v<Field, NodeId> && !from) return;
    while (form.at_word()) form.next();
    part = form.next();
    missing = missing || part.empty();
    // What the form tells of settings before "key=value ..." are only the usual ones.
    while (std::is_same_v<Field, cmd::Settings> && !form.at_end()) part = form.next();
  };
  [&]<class... Field>(const std::tuple<Field&...>*) { (one(static_cast<const Field*>(nullptr)), ...); }(
      static_cast<const typename Parts<T>::Fields*>(nullptr));
  while (form.at_word()) form.next();
  out.fit = form.at_end() && !missing;
  return out;
}

/// f(field, part) for each field of the command.
template <class T, class F>
void each(T& command, F f) {
  static constexpr auto parts = parts_of<std::remove_const_t<T>>();
  static_assert(parts.fit, "the first form names the fields of its command in their order");
  [[maybe_unused]] std::size_t place = 0;
  std::apply([&](auto&... field) { (f(field, parts.of[place++]), ...); }, fields_of(command));
}

// --- reading ------------------------------------------------------------------------------------------------------------------------
/// "1->2", "1<->2", "controller->2"; true where it is both directions.
bool read_link(Reader& reader, Link& out);

// A field by its place in the line. `what` is for the sentence where it is wrong.
inline void read_field(Reader& reader, std::string_view, const std::string&, BrokerId& out) {
  out = read_broker(reader.next("a broker id").text);
}
inline void read_field(Reader& reader, std::string_view, const std::string&, cmd::PartitionName& out) { out = reader.partition(); }
inline void read_field(Reader& reader, std::string_view, const std::string&, MessageId& out) {
  out = MessageId{read_integer(reader.next("the packet's number").text, "packet", 1, std::numeric_limits<std::int64_t>::max())};
}
inline void read_field(Reader& reader, std::string_view part, const std::string& what, Duration& out) {
  out = reader.duration(fmt::format("a duration, such as {}", part), what);
}
inline void read_field(Reader& reader, std::string_view part, const std::string&, ByteCount& out) {
  std::string text = reader.next(fmt::format("a size, such as {}", part)).text;
  if (!reader.at_end()) text += ' ' + reader.next("a unit").text;
  out = read_size(text, reader.first().text);
}
inline void read_field(Reader& reader, std::string_view, const std::string&, double& out) {
  out = read_percent(reader.next("a percentage, such as 10%").text);
}
inline void read_field(Reader& reader, std::string_view, const std::string& what, std::string& out) {
  out = reader.name(fmt::format("the {}'s name", what));
}
template <class T>
  requires std::is_integral_v<T>
void read_field(Reader& reader, std::string_view, const std::string& what, T& out) {
  out = static_cast<T>(read_integer(reader.next("a number").text, what, std::numeric_limits<T>::min(), std::numeric_limits<T>::max()));
}
template <class T>
  requires requires(Reader& reader, T& out) { read_field(reader, std::string_view(), std::string(), out); }
void read_field(Reader& reader, std::string_view part, const std::string& what, std::optional<T>& out) {
  read_field(reader, part, what, out.emplace());
}

// An option's value.
inline void read_value(const Word& word, std::string& out) { out = word.value(); }
inline void read_value(const Word& word, std::vector<std::string>& out) { out = word.list(); }
inline void read_value(const Word& word, std::int64_t& out) { out = read_integer(word.value(), word.key(), kAnyLeast, kAnyMost); }
inline void read_value(const Word& word, std::optional<std::int64_t>& out) { read_value(word, out.emplace()); }
inline void read_value(const Word& word, Duration& out) { out = read_duration(word.value(), word.key()); }
inline void read_value(const Word& word, std::optional<Time>& out) {
  Result<Duration> since = parse_duration(word.value());
  if (!since.ok()) throw ParseFault{fmt::format("{}: {}", word.key(), since.error().text)};
  out = Time{since.value().us};
}

/// The words of the form up to its next field.
inline void read_words(Reader& reader, Form& form) {
  while (form.at_word()) {
    std::string expected(form.next());
    if (!form.at_end() && !form.at_word()) expected += ' ' + std::string(form.peek());
    reader.keyword({expected});
  }
}

/// "topic=NAME, rate=50/s, key=value"
inline std::string options_in_words(Form form) {
  std::string out;
  while (!form.at_end()) {
    std::string_view part = form.next();
    if (!is_option(part)) continue;
    if (may_be_left_out(part)) part = part.substr(1, part.size() - 2);
    out += (out.empty() ? "" : ", ") + std::string(part.substr(0, part.find(" ...")));
  }
  return out;
}

/// The rest of the line, in any order.
template <class T>
void read_options(Reader& reader, T& command) {
  const std::string known = options_in_words(Form(T::rows[0].forms));
  if (known.empty()) return reader.finish();
  std::set<std::string_view> given;
  cmd::Settings others = reader.settings(
      [&](const Word& word) {
        bool taken = false;
        each(command, [&](auto& field, std::string_view part) {
          if constexpr (requires { read_value(word, field); }) {
            if (!is_option(part) || word.key() != option_name(part)) return;
            read_value(word, field);
            if (!word.value().empty()) given.insert(part);
            taken = true;
          }
        });
        return taken;
      },
      known);
  bool keeps_others = false;
  each(command, [&](auto& field, std::string_view part) {
    if constexpr (std::is_same_v<std::remove_reference_t<decltype(field)>, cmd::Settings>) {
      keeps_others = true;
      if (others.empty() && !may_be_left_out(part)) reader.next("key=value");
      field = std::move(others);
    } else if (is_option(part) && !may_be_left_out(part) && !given.contains(part)) {
      throw ParseFault{fmt::format("{}= is missing (for example, {})", option_name(part), part.substr(0, part.find('[')))};
    }
  });
  if (!keeps_others && !others.empty())
    throw ParseFault{fmt::format("unknown setting '{}' (expected: {})", others.begin()->first, known)};
}

template <class T>
void read(Reader& reader, std::vector<Command>& out) {
  T command;
  Form form(T::rows[0].forms);
  const std::string_view word = form.next();
  Link link;
  bool both = false;
  each(command, [&](auto& field, std::string_view part) {
    using Field = std::remove_reference_t<decltype(field)>;
    if (is_option(part)) return;
    if (!part.empty()) {
      read_words(reader, form);
      form.next();
      if (may_be_left_out(part) && reader.at_end()) return;
    }
    if constexpr (std::is_same_v<Field, NodeId>) {
      if (!part.empty()) both = read_link(reader, link);
      field = part.empty() ? link.second : link.first;
    } else if constexpr (requires { read_field(reader, part, std::string(), field); }) {
      read_field(reader, part, name_of(part, word), field);
    }
  });
  read_words(reader, form);
  read_options(reader, command);
  if constexpr (requires { check(command); }) check(command);
  out.emplace_back(command);
  if (!both) return;
  if constexpr (requires { command.from; }) std::swap(command.from, command.to);
  out.emplace_back(std::move(command));
}

// --- writing ------------------------------------------------------------------------------------------------------------------------
inline std::string field_text(BrokerId id) { return std::to_string(id.v); }
inline std::string field_text(ByteCount bytes) { return format_amount(bytes); }
inline std::string field_text(MessageId id) { return std::to_string(id.v); }
inline std::string field_text(std::int64_t number) { return std::to_string(number); }
inline std::string field_text(std::int32_t number) { return std::to_string(number); }
inline std::string field_text(double fraction) { return fmt::format("{:.15g}%", fraction * 100); }
inline std::string field_text(Duration span) { return format_duration(span); }
inline std::string field_text(const cmd::PartitionName& partition) { return format_partition(partition); }
inline std::string field_text(Time time) { return format_duration(time - Time{}); }
inline std::string field_text(const std::string& name) { return in_quotes(name); }
template <class T>
std::string field_text(const std::optional<T>& field) {
  return field ? field_text(*field) : std::string();
}

inline std::string value_text(const std::string& text) { return text; }
inline std::string value_text(const auto& field) { return field_text(field); }

template <class T>
std::string write(const T& command) {
  Form form(T::rows[0].forms);
  std::string out(form.next());
  const auto words = [&] {
    while (form.at_word()) (out += ' ') += form.next();
  };
  const T untold{};
  const auto usual = fields_of(untold);
  const auto given = fields_of(command);
  static constexpr auto parts = parts_of<T>();
  const auto one = [&](const auto& field, const auto& otherwise, std::string_view part) {
    using Field = std::remove_cvref_t<decltype(field)>;
    if (!part.empty()) words(), form.next();
    if constexpr (std::is_same_v<Field, cmd::Settings>) {
      out += quoted_settings(field);
    } else if constexpr (std::is_same_v<Field, NodeId>) {
      out += (part.empty() ? "->" : " ") + format_node(field);
    } else {
      if (may_be_left_out(part) && field == otherwise) return;
      if constexpr (std::is_same_v<Field, std::vector<std::string>>) out += ' ' + quoted_list(option_name(part), field);
      else out += ' ' + (is_option(part) ? quoted_setting(option_name(part), value_text(field)) : field_text(field));
    }
  };
  [&]<std::size_t... i>(std::index_sequence<i...>) { (one(std::get<i>(given), std::get<i>(usual), parts.of[i]), ...); }(
      std::make_index_sequence<parts.of.size()>());
  words();
  return out;
}

}  // namespace plain
}  // namespace hw::scenario
