// A run as one line, and what becomes of lines on their way.
#include <gmock/gmock.h>

#include "core/scenario/play/link.h"
#include "core/base/random.h"
#include "core/protocol/compression.h"
#include "core/remote/scram.h"

namespace hw::api {
namespace link_test {

using ::testing::HasSubstr;

const std::string kRun = "cluster brokers=3\nkill broker 2\n";

TEST(Link, OneThatWasSentStaysReadable) { EXPECT_EQ(read_link("highwater:1/H4sIAAAAAAACA0vOKS0uSS1SSCrKz04tKrY15srOzMmBchWMuABcexOtIAAAAA").value(), kRun); }

TEST(Link, AMailMayBreakAndQuoteIt) {
  const std::string link = make_link(kRun).value();
  EXPECT_THAT(link, testing::MatchesRegex("highwater:1/[A-Za-z0-9_-]+"));
  EXPECT_EQ(read_link(" <" + link.substr(0, 30) + "\r\n> " + link.substr(30) + ">.\n").value(), kRun);
}

TEST(Link, CutOrChangedItIsNeverAnotherRun) {
  const std::string link = make_link(kRun).value();
  for (std::size_t at = 0; at < link.size(); ++at) {
    EXPECT_FALSE(read_link(link.substr(0, at)).ok()) << at;
    std::string changed = link;
    changed[at] = link[at] == 'A' ? 'z' : 'A';
    const Result<std::string> read = read_link(changed);
    EXPECT_TRUE(!read || read.value() == kRun) << at;
  }
  EXPECT_THAT(read_link("highwater:12/abc").error().text.english(), HasSubstr("version 12"));
}

TEST(Link, WhatDoesNotFitIsRefusedAtBothEnds) {
  Random random(1);
  std::string noise;
  while (noise.size() < kLinkLengthMax) noise += static_cast<char>(random.below(256));
  EXPECT_THAT(make_link(noise).error().text.english(), HasSubstr("does not fit"));
  EXPECT_EQ(read_link(make_link(noise.substr(0, 5000)).value()).value(), noise.substr(0, 5000));
  const std::string bomb(kLinkedBytesMax + 1, '\n');
  EXPECT_FALSE(make_link(bomb).ok());
  EXPECT_FALSE(read_link("highwater:1/" + remote::to_base64(protocol::compress(protocol::Codec::gzip, bomb))).ok());
}

}  // namespace link_test
}  // namespace hw::api
