// `highwater compare`. Main thread.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "app/program.h"

namespace hw::app {

struct CompareArguments {
  std::string file;
  std::vector<std::string> vary;
  std::int64_t seeds = 1;
  bool json = false;
  std::string html;
  bool grid = false;
  std::string budget = "1s";
  std::string topic;
};

/// `window` may be null.
void add_compare_options(CLI::App& compare, CompareArguments& arguments, const Window* window);
int run_compare(const CompareArguments& arguments, Window* window);

}  // namespace hw::app
