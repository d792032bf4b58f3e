#include "cluster/net/diagnose_clocks.h"

#include <gtest/gtest.h>

namespace tusk::cluster {
namespace {

std::vector<std::string> Accused(const std::vector<ClockReading>& readings) {
  std::vector<Finding> findings;
  DiagnoseClocks(readings, &findings);
  std::vector<std::string> accused;
  for (const Finding& finding : findings) accused.push_back(finding.subject + " " + finding.problem);
  return accused;
}

using Strings = std::vector<std::string>;

TEST(Clocks, OfDaemonsThatAgreeNothingIsSaid) {
  EXPECT_EQ(Accused({}), Strings{});
  EXPECT_EQ(Accused({{"a", 3, 1}, {"b", -20, 1}, {"c", 400, 1}}), Strings{});
}

TEST(Clocks, OneThatIsAMinuteAheadIsNamedOnce) {
  EXPECT_EQ(Accused({{"a", 0, 1}, {"b", 60'000, 1}, {"b", 60'001, 1}, {"c", 0, 1}, {"d", 0, 1}}),
            Strings{"b has a clock that is 1:00 ahead"});
}

TEST(Clocks, AWrongOneHereAccusesNobodyElse) {
  EXPECT_EQ(Accused({{"a", 60'000, 1}, {"b", 60'003, 1}, {"c", 60'002, 1}}),
            Strings{"this machine has a clock that is 1:00 behind"});
}

TEST(Clocks, ASlowAnswerProvesNothing) { EXPECT_EQ(Accused({{"a", 0, 1}, {"b", 1'500, 900}, {"c", 2, 1}}), Strings{}); }

}  // namespace
}  // namespace tusk::cluster
