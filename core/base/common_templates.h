// Uses the library templates that most units use, so that Clang instantiates them once, in the precompiled header.
// No source includes this file, and nothing calls its functions.
#pragma once

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/result.h"
#include "core/base/text.h"
#include "core/base/types.h"

namespace hw::common_templates {

template <class T>
void use_value(T& value) {
  T copy = value;
  copy = value;
  T moved = std::move(copy);
  value = std::move(moved);
}

template <class T>
bool use_vector(const T& item) {
  std::vector<T> items{item};
  const std::vector<T> others(1);
  use_value(items);
  items.reserve(others.size());
  items.push_back(item);
  items.push_back(T(item));
  items.insert(items.end(), others.begin(), others.end());
  items.erase(std::find(items.begin(), items.end(), item));
  std::erase(items, item);
  return items == others || std::find(others.begin(), others.end(), item) != others.end();
}

template <class T>
bool use_ordered(T item) {
  std::optional<T> maybe = item;
  use_value(maybe);
  std::set<T> set{item};
  use_value(set);
  set.insert(item);
  set.insert(T(item));
  set.erase(item);
  std::vector<T> items(set.begin(), set.end());
  std::sort(items.begin(), items.end());
  return set.contains(item) && use_vector(item);
}

template <class Key, class Value>
bool use_map() {
  std::map<Key, Value> map;
  const Key key{};
  use_value(map);
  map[key] = map[Key{}];
  map.erase(key);
  return map.find(key) != map.end() && map.contains(key);
}

template <class... T>
std::string use_formats(T... values) {
  return ((fmt::format("{}", values) + fmt::to_string(values)) + ...);
}

template <class Json>
bool use_json(const std::string& text) {
  Json json{{text, text}, {text, std::int32_t{}}, {text, std::int64_t{}}, {text, true}, {text, std::vector<std::string>{}}};
  use_value(json);
  json["key"] = text.c_str();
  json[text].push_back(Json::array());
  json.push_back(json.at(text));
  return json.contains(text) && json.template get<std::string>() == json.value(text, text) &&
         json.template get<std::int64_t>() == 0;
}

inline void use_all(std::string& text, Status& status, Result<std::string>& result) {
  use_value(status);
  use_value(result);
  use_ordered(text);
  use_ordered(std::int32_t{});
  use_ordered(std::int64_t{});
  use_ordered(BrokerId{});
  use_ordered(TopicPartition{});
  use_vector(Text{});
  use_vector(std::size_t{});
  use_vector(std::string_view{});
  use_vector(std::pair{text, text});
  use_map<std::string, std::string>();
  use_map<std::string, std::int64_t>();
  use_json<nlohmann::json>(text);
  use_json<nlohmann::ordered_json>(text);
  text = use_formats(text, text.c_str(), std::string_view{}, std::int32_t{}, std::int64_t{}, std::size_t{}, 0.0);
  const std::vector<std::string> words;
  text += fmt::format("{}{}", fmt::join(words, ""), Text{});
  text = "" + text + "" + ' ' + text + (text + "") + ("" + text.substr(0)) + (text + text.substr(0));
  text.replace(text.find(""), text.rfind(' '), text).insert(0, text).erase(0, 1).append(1, ' ').resize(text.find_first_not_of(""));
}

}  // namespace hw::common_templates
