#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/importer/plan.h"

namespace hw {
namespace plan_json_test {

TEST(PlanJson, InvalidUtf8BecomesTheReplacementCharacter) {
  importer::Layout layout;
  layout.brokers.emplace_back().host = "host\xff";
  EXPECT_THAT(importer::metadata_json(layout), testing::HasSubstr("\"host\xef\xbf\xbd\""));
  cmd::Reassign move;
  move.partition = {"topic\xff", 0};
  EXPECT_THAT(importer::reassignment_json({move}), testing::HasSubstr("\"topic\xef\xbf\xbd\""));
}

}  // namespace plan_json_test
}  // namespace hw
