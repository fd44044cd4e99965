#include "core/cluster/apis/shared/features.h"

#include "core/api/settings.h"
#include "core/cluster/settings/rules.h"
#include "core/cluster/world/world.h"

namespace hw::wire {

namespace {

/// What a version of Kafka can, and a new cluster of it has in force; recorded-rules/features-by-version.txt.
struct FeatureAges {
  const char* name;
  Since<Feature> ages[3];
};
const FeatureAges kFeatures[] = {
    {"group.version", {{{"", 0, 1, 1}, {4, 0}}}},
    {"kraft.version", {{{"", 0, 1, 1}, {3, 9}}}},
    {"metadata.version", {{{"", 1, 21, 21}, {3, 9}}, {{"", 7, 27, 27}, {4, 1}}, {{"", 7, 33, 33}, {4, 4}}}},
    {"share.version", {{{"", 0, 1, 0}, {4, 1}}, {{"", 0, 1, 1}, {4, 2}}, {{"", 0, 2, 2}, {4, 4}}}},
    {"streams.version", {{{"", 0, 1, 1}, {4, 2}}}},
    {"transaction.version", {{{"", 0, 2, 2}, {4, 0}}}},
};

}  // namespace

std::vector<Feature> features(const World& world) {
  std::vector<Feature> out;
  if (world.preset.has(Rule::knows_elr)) out.push_back({setting::kElrVersion, 0, 1, static_cast<std::int16_t>(world.preset.has(Rule::elr) ? 1 : 0)});
  for (const FeatureAges& row : kFeatures)
    if (std::optional<Feature> now = at_age(row.ages, world.preset)) {
      now->name = row.name;
      if (now->name == setting::kKraftVersion && !world.preset.has(Rule::voters_change)) now->level = 0;
      out.push_back(std::move(*now));
    }
  return out;
}

}  // namespace hw::wire
