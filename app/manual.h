// The manual page and the shells' completion, made of the options as the program has them, so that they cannot grow old. Values.
#pragma once

#include <string>
#include <vector>

namespace hw::app {

/// The program, or one of its commands.
struct Manual {
  struct Option {
    std::string name;  // "--seed", or "FILE" for one that stands by itself
    std::string about;
    bool has_value = false;
    std::string choices;   // with blanks between them; empty: any
    std::string standard;  // empty: none is told
  };
  std::string name, about, more;
  std::vector<Option> options;
  std::vector<Manual> commands;
};

/// `form`: man, bash, zsh or fish.
std::string manual_as(const std::string& form, const Manual& program);

}  // namespace hw::app
