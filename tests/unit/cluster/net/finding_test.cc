#include "cluster/net/finding.h"

#include <gtest/gtest.h>

namespace tusk::cluster {
namespace {

using Severity = Finding::Severity;

TEST(Findings, StandWorstFirst) {
  std::vector<Finding> findings{{Severity::kAdvice, "a", "one", "", "", ""},
                                {Severity::kWarning, "z", "two", "", "", ""},
                                {Severity::kCritical, "b", "three", "", "", ""},
                                {Severity::kWarning, "c", "four", "", "", ""}};
  SortFindings(&findings);
  std::string order;
  for (const Finding& finding : findings) order += finding.subject + " ";
  EXPECT_EQ(order, "three four two one ");
}

TEST(Findings, AdviceIsNothingWrong) {
  EXPECT_FALSE(AnyWrong({}));
  EXPECT_FALSE(AnyWrong({{Severity::kAdvice, "a", "b", "", "", ""}}));
  EXPECT_TRUE(AnyWrong({{Severity::kWarning, "a", "b", "", "", ""}}));
}

TEST(Findings, ReadAsAPage) {
  EXPECT_EQ(FindingsText({}, "All is well."), "All is well.\n");
  EXPECT_EQ(FindingsText(
                {{Severity::kCritical, "node-down", "node2", "does not answer", "it was killed", "tusk cluster restart node2"}},
                "All is well."),
            "1 thing is wrong, worst first\n\n"
            "critical  node2 does not answer\n"
            "  cause:  it was killed\n"
            "  run:    tusk cluster restart node2\n");
}

TEST(Findings, WhatOthersWroteDoesNotSteerTheTerminal) {
  const std::string text = FindingsText({{Severity::kWarning, "job", "a job\x1b[2J", "failed\nhere", "", ""}}, "");
  EXPECT_EQ(text.find('\x1b'), std::string::npos);
  EXPECT_NE(text.find("failed here"), std::string::npos);
}

}  // namespace
}  // namespace tusk::cluster
