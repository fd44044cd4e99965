// Messages as values: rendering and translation.
#include "core/base/text.h"

#include <gtest/gtest.h>

#include "core/base/catalog.h"

namespace hw {
namespace {

TEST(MessageText, PluralFormsFollowTheirArguments) {
  EXPECT_EQ(fill_placeholders("{0} record(s) {0|is|are} lost", {"1"}), "1 record is lost");
  EXPECT_EQ(fill_placeholders("{0} record(s) {0|is|are} lost", {"12"}), "12 records are lost");
  EXPECT_EQ(fill_placeholders("{0} in broker(s) {1}", {"5", "2"}), "5 in broker 2");
  EXPECT_EQ(fill_placeholders("{0} in broker(s) {1}", {"1", "2,3"}), "1 in brokers 2,3");
}

TEST(MessageText, ArgumentsAndUnknownPlaceholdersStayAsTheyAre) {
  EXPECT_EQ(fill_placeholders("{0} {1} {2} {x} {0|", {"{1}", "a(s)"}), "{1} a(s) {2} {x} {0|");
}

TEST(MessageText, ACatalogReadsEscapesAndSkipsComments) {
  const Catalog catalog("# a = \"comment\"\nb = \"say \\\"x\\\"\\n\\t\\\\\"\r\nmalformed\nc = \"\"");
  EXPECT_EQ(catalog.find("# a"_msg), nullptr);
  ASSERT_NE(catalog.find("b"_msg), nullptr);
  EXPECT_EQ(*catalog.find("b"_msg), "say \"x\"\n\t\\");
  ASSERT_NE(catalog.find("c"_msg), nullptr);
  EXPECT_EQ(*catalog.find("c"_msg), "");
}

TEST(MessageText, NestedMessagesAreTranslatedAndVerbatimValuesAreNot) {
  const Catalog catalog("config.scope.all_brokers = \"Alle Broker\"\n");
  const Text text = Text::of("{0}: {1}"_msg, "config.scope.all_brokers"_msg, std::string("All brokers"));
  EXPECT_EQ(text.english(), "All brokers: All brokers");
  EXPECT_EQ(text.in(catalog), "Alle Broker: All brokers");
}

TEST(MessageText, AMissingTranslationFallsBackToEnglish) {
  const Catalog catalog("config.scope.all_brokers = \"Alle Broker\"\n");
  EXPECT_EQ(Text::of("sasl.over_tls"_msg, "config.scope.all_brokers"_msg).in(catalog), "Alle Broker over TLS");
}

}  // namespace
}  // namespace hw
