#include "core/console/lines/next_words.h"

#include <algorithm>

#include "core/base/search.h"
#include "core/cluster/settings/setting_views.h"
#include "core/console/tools/tool_options.h"
#include "core/language/command_text.h"
#include "core/language/reader.h"

namespace hw::scenario {
namespace {

using Strings = std::vector<std::string>;

Strings split_nonempty(std::string_view text, char separator) {
  Strings out = split_list(text, separator);
  std::erase(out, "");
  return out;
}

/// One place of a form: a word, several to choose from, a name that a person gives, or a setting.
struct Part {
  std::string text;
  bool optional = false;

  bool is_setting() const { return text.find('=') != std::string::npos; }
  std::string key() const { return text.substr(0, text.find('=') + 1); }
  Strings words() const {
    Strings out;
    for (const std::string& word : split_nonempty(text, '|'))
      if ((word.front() >= 'a' && word.front() <= 'z' && word.find("->") == std::string::npos) || word == "*") out.push_back(word);
    return out;
  }
  /// Whether this word may stand here; a name may be any.
  bool takes(const std::string& word) const {
    const Strings known = words();
    return known.size() < split_nonempty(text, '|').size() || is_among(known, word);
  }
};

/// "[members|state]" may be left out, "..." and a "|" between settings say nothing here.
std::vector<Part> parts_of(std::string_view form) {
  std::vector<Part> out;
  for (std::string text : split_nonempty(form, ' ')) {
    if (text == "|" || text.starts_with("...")) continue;
    Part part;
    part.optional = text.front() == '[';
    if (part.optional) text.erase(0, 1);
    if (text.ends_with(']') && part.optional) text.pop_back();
    part.text = std::move(text);
    out.push_back(std::move(part));
  }
  return out;
}

/// The settings that key=value stands for.
Strings settings_of(const Strings& line) {
  const std::string& word = line.front();
  using api::SettingOf;
  const SettingOf whose = word == "produce" || word == "producer"                             ? SettingOf::producer
                          : word == "consumer"                                                ? SettingOf::consumer
                          : word == "topic" || (line.size() > 1 && line[1] == "topic")        ? SettingOf::topic
                                                                                              : SettingOf::broker;
  Strings out;
  for (api::SettingView& setting : api::settings_of(whose, cmd::CreateCluster{}.preset)) out.push_back(std::move(setting.name));
  return out;
}

/// Adds what the form has behind the words that are there, if they fit it.
void add_next(const std::vector<Part>& form, const Strings& before, const std::string& last, Strings& out) {
  std::size_t at = 0;
  for (const std::string& word : before) {
    if (word.find('=') != std::string::npos) continue;
    while (at < form.size() && !form[at].is_setting() && form[at].optional && !form[at].takes(word)) ++at;
    while (at < form.size() && form[at].is_setting()) ++at;
    if (at == form.size() || !form[at].takes(word)) return;
    ++at;
  }
  // Settings stand in any order, so those before the last word count too.
  const bool named = std::none_of(form.begin() + static_cast<std::ptrdiff_t>(at), form.end(),
                                  [](const Part& part) { return !part.is_setting() && !part.optional; });
  for (const Part& part : form) {
    if (!part.is_setting() || !named) continue;
    if (part.key() == "key=") {
      for (const std::string& key : settings_of(before)) out.push_back(key + '=');
    } else if (const Strings values = split_nonempty(part.text.substr(part.key().size()), '|'); last.starts_with(part.key()) && values.size() > 1) {
      for (const std::string& value : values) out.push_back(part.key() + value);
    } else {
      out.push_back(part.key());
    }
  }
  for (; at < form.size(); ++at) {
    if (form[at].is_setting()) continue;
    for (std::string& word : form[at].words()) out.push_back(std::move(word));
    if (!form[at].optional) return;
  }
}

}  // namespace

Strings next_words(std::string_view line) {
  Strings out;
  const std::size_t cut = line.find_last_of(" \t") + 1;  // npos + 1 is 0
  const Strings before = split_nonempty(line.substr(0, cut), ' ');
  if (before.empty()) {
    out = command_words();
    for (const std::string& tool : tool_names()) out.push_back("kafka-" + tool + ".sh");
  } else {
    for (const std::string& form : split_nonempty(usage_of(before.front()), '\n'))
      add_next(parts_of(form), before, std::string(line.substr(cut)), out);
  }
  std::sort(out.begin(), out.end());
  out.erase(std::unique(out.begin(), out.end()), out.end());
  return out;
}

}  // namespace hw::scenario
