// Streams that follow tables into whose row logs rows are written.
#include "tests/unit/sqlgateway/api/followed_table.h"
#include "tests/unit/sqlgateway/api/row_log_feed.h"

namespace tusk::sql {
namespace {

TEST_F(Following, CountsRowsThatWereAcknowledgedBeforeItBeganAsOldOnes) {
  RowLogFeed feed(tables_, "t");
  feed.Append({R"({"id": 1})"});
  const auto follower = Follow("", {.only_new = true});
  feed.Append({R"({"id": 2})"});
  EXPECT_EQ(Read(*follower), Lines{"2"});
}

TEST_F(Following, MovesIngestedRowsOnceASecond) {
  RowLogFeed feed(tables_, "t");
  const auto follower = Follow();
  Lines sent, got;
  for (int id = 0; id < 300; ++id) {
    feed.Append({R"({"id": )" + sent.emplace_back(std::to_string(id)) + "}"});
    std::ranges::move(Read(*follower, 1000, std::chrono::milliseconds(10)), std::back_inserter(got));
    EXPECT_LE(sent.size() - got.size(), 110u);
  }
  std::ranges::move(Read(*follower), std::back_inserter(got));
  EXPECT_EQ(got, sent);
  EXPECT_LE(tables_.Newest("t")->files.size(), 4u);
}

TEST_F(Following, LeavesIngestedRowsToOthersWhereItMayOnlyRead) {
  RowLogFeed feed(tables_, "t");
  const auto follower = Follow();
  feed.Append({R"({"id": 1})"});
  const std::string log = tables_.FolderOf("t") + "/_delta_log";
  ASSERT_TRUE(files_->SetPermission(log, 0555).ok());
  EXPECT_EQ(Read(*follower), Lines{});
  ASSERT_TRUE(files_->SetPermission(log, 0755).ok());
  ASSERT_TRUE(tables_.catalog().CaughtUp(tables_.FolderOf("t")).ok());
  EXPECT_EQ(Read(*follower), Lines{"1"});
}

}  // namespace
}  // namespace tusk::sql
