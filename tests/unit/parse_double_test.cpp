#include "core/base/parse_double.h"

#include <gtest/gtest.h>

namespace hw::parse_double_test {

TEST(ParseDouble, ReadsDecimalAndExponentForms) {
  EXPECT_EQ(parse_double("0.5"), 0.5);
  EXPECT_EQ(parse_double("-.25"), -0.25);
  EXPECT_EQ(parse_double("1e3"), 1000.0);
}

TEST(ParseDouble, RejectsTextThatIsNotExactlyOneNumber) {
  for (const char* text : {"", " 1", "1 ", "+1", "1,5", "1e", "0x10", "1e999", "-1e999"}) EXPECT_FALSE(parse_double(text)) << text;
}

}  // namespace hw::parse_double_test
