#include "core/base/exception_class.h"

#include <gtest/gtest.h>

#include <fstream>
#include <string>

#include "core/base/error_code.h"
#include "where.h"

namespace hw::exception_class_test {

TEST(ExceptionClass, IsThatOfTheJavaClient) {
  std::ifstream file(tests::folder() + "/data/recorded-rules/exception-classes.txt");
  std::string heading;
  std::getline(file, heading);
  int compared = 0;
  int code = 0;
  for (std::string name, recorded; file >> code >> name >> recorded;) {
    const auto error = static_cast<ErrorCode>(code);
    EXPECT_EQ(error_name(error), name);
    EXPECT_EQ(exception_class(error), recorded);
    ++compared;
  }
  EXPECT_EQ(compared, 137);
}

TEST(ExceptionClass, OfAnUnknownCodeIsUnknownServerException) {
  EXPECT_EQ(exception_class(static_cast<ErrorCode>(9999)), "org.apache.kafka.common.errors.UnknownServerException");
}

}  // namespace hw::exception_class_test
