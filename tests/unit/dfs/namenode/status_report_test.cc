#include "dfs/namenode/status_report.h"

#include <gmock/gmock.h>

#include "tests/unit/dfs/namenode/core_fixture.h"

namespace tusk::dfs::namenode {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsSupersetOf;

class StatusReportTest : public CoreFixture {
 protected:
  // What is new since the last look, oldest first.
  std::vector<std::string> News() {
    const size_t before = events.newest_first().size();
    events.Look(*core);
    std::vector<std::string> texts;
    for (size_t i = events.newest_first().size() - before; i > 0; --i) texts.push_back(events.newest_first()[i - 1].text);
    return texts;
  }
  RecentEvents events;
};

TEST_F(StatusReportTest, TellsWhoCameWhoDiedAndWhoIsBack) {
  EXPECT_THAT(News(), Contains("The NameNode has started."));
  AddNodes(2);
  EXPECT_THAT(News(), IsSupersetOf({"node1 has joined.", "node2 has joined."}));
  EXPECT_THAT(News(), ElementsAre());
  beating = {1};
  Advance(options.blocks.dead_after + std::chrono::seconds(1));
  EXPECT_THAT(News(), ElementsAre("node2 is dead: nothing was heard of it."));
  JoinNode(NodeInfo(2, "/rack2"), 2);
  EXPECT_THAT(News(), ElementsAre("node2 is back."));
}

TEST_F(StatusReportTest, TellsOfMissingBlocksAndSafeModeWhenTheyChange) {
  AddNodes(1);
  WriteFile("/f", {10}, 1);
  News();
  beating.clear();
  Advance(options.blocks.dead_after + std::chrono::seconds(1));
  EXPECT_THAT(News(),
              ElementsAre("node1 is dead: nothing was heard of it.", "Blocks are missing: no live node has a replica of them."));
  core->safe_mode.Enter();
  EXPECT_THAT(News(), ElementsAre("Safe mode is on."));
}

TEST_F(StatusReportTest, ForgetsTheOldest) {
  for (size_t i = 0; i < RecentEvents::kMax; ++i) {
    core->safe_mode.Enter();
    events.Look(*core);
    core->safe_mode.Leave();
    events.Look(*core);
  }
  EXPECT_EQ(events.newest_first().size(), RecentEvents::kMax);
  EXPECT_EQ(events.newest_first().front().text, "Safe mode is off.");
}

TEST_F(StatusReportTest, StatusJsonHasWhatThePagesShow) {
  AddNodes(1);
  clock.Advance(std::chrono::milliseconds(1500));
  events.Look(*core);
  const std::string json = StatusJson(*core, events, 77);
  for (const char* part : {R"("startedMs":77)", R"("liveNodes":1)", R"("lastContactMs":1500)", R"("awaited":false)",
                           R"("failedFolders":[])", R"("text":"node1 has joined.")", R"("safeMode":false)"}) {
    EXPECT_THAT(json, HasSubstr(part));
  }
}

}  // namespace
}  // namespace tusk::dfs::namenode
