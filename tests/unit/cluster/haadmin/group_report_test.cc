#include "cluster/haadmin/group_report.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tusk::cluster {
namespace {

using coordination::MasterRole;
using ::testing::ElementsAre;
using ::testing::HasSubstr;

// Three healthy NameNodes, of which the second is active.
GroupReport HealthyReport() {
  GroupReport report{.service = {"namenode", "NameNode", "dfs.namenode_address", "tusk haadmin", {{"a", 1}, {"b", 1}, {"b", 2}}}};
  for (const net::Endpoint& endpoint : report.service.addresses) {
    const std::string address = endpoint.ToString();
    const MasterRole role = address == "b:1" ? MasterRole::kActive : MasterRole::kStandby;
    report.answers.push_back(
        {address, {{.group = "namenode", .group_id = 7, .address = address, .role = role, .term = 5, .leader = "b:1"}}});
  }
  return report;
}

TEST(MasterService, FindsAMasterByNameOrByAHostThatHasOnlyOne) {
  const MasterService service = HealthyReport().service;
  EXPECT_EQ(service.Find("namenode3")->ToString(), "b:2");
  EXPECT_EQ(service.Find("a")->ToString(), "a:1");
  EXPECT_EQ(service.Find("c:9")->ToString(), "c:9");
  for (const char* name : {"b", "namenode", "namenode4", "jobtracker1", "-", ""}) {
    EXPECT_THAT(service.Find(name).status().message(), HasSubstr("namenode2 (b:1)")) << name;
  }
}

TEST(GroupReport, TheHigherTermDecidesBetweenTwoThatClaimToBeActive) {
  GroupReport report = HealthyReport();
  EXPECT_THAT(report.Problems(), ElementsAre());
  *report.answers[0].status = {
      .group = "namenode", .group_id = 7, .address = "a:1", .role = MasterRole::kActive, .term = 4, .leader = "a:1"};
  EXPECT_EQ(report.Active()->address, "b:1");
  EXPECT_THAT(report.Problems(), ElementsAre(HasSubstr("namenode1 (a:1) does not follow")));
}

TEST(GroupReport, TheMasterOfAnotherClusterIsNotTakenForTheActiveOneWhateverItsTerm) {
  GroupReport report = HealthyReport();
  *report.answers[0].status = {
      .group = "namenode", .group_id = 8, .address = "a:1", .role = MasterRole::kActive, .term = 9, .leader = "a:1"};
  EXPECT_EQ(report.Active()->address, "b:1");
  EXPECT_THAT(report.Problems(), ElementsAre(HasSubstr("namenode1 (a:1) belongs to another group")));
}

TEST(GroupReport, IsNotHealthyWhileAnyMasterCouldNotTakeOver) {
  for (const MasterRole role : {MasterRole::kWaiting, MasterRole::kLearner}) {
    GroupReport report = HealthyReport();
    report.answers[2].status->role = role;
    EXPECT_THAT(report.Problems(), ElementsAre(HasSubstr("namenode3 (b:2)")));
  }
  GroupReport report = HealthyReport();
  report.answers[1].status.reset();
  EXPECT_THAT(report.Problems(), ElementsAre(HasSubstr("no NameNode is active"), HasSubstr("namenode2 (b:1) does not answer")));
}

}  // namespace
}  // namespace tusk::cluster
