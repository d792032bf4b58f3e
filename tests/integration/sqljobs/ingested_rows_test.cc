// Jobs and streams on tables whose rows lie only in their row logs.
#include "tests/integration/sqljobs/tables_on_a_cluster.h"
#include "tests/unit/sqlgateway/api/row_log_feed.h"

namespace tusk::sql {
namespace {

class IngestedRows : public TablesOnACluster {
 protected:
  IngestedRows() {
    Do("CREATE TABLE t (id bigint, note text, day date); CREATE TABLE copied (id bigint, note text)");
    EXPECT_TRUE(cluster_.fs().Mkdirs("/user/bob").ok());
    EXPECT_TRUE(cluster_.fs().SetOwner("/user/bob", "bob", "bob").ok());
    EXPECT_TRUE(testing::Eventually([this] {
      const auto staging = cluster_.fs().Stat("/tmp/tusk/jobs");
      return staging.ok() && staging->mode == 01777;
    }));
    Do("GRANT SELECT ON t TO bob; ALTER TABLE copied OWNER TO bob");
    feed_.emplace(tables_, "t").Append({R"({"id": 1, "note": "a"})", R"({"id": 2})"});
  }
  // What the server does after a while.
  void Move() { EXPECT_TRUE(tables_.catalog().CaughtUp(tables_.FolderOf("t")).ok()); }

  std::optional<RowLogFeed> feed_;
};

TEST_F(IngestedRows, AreSeenByAJobOfTheOwner) {
  ASSERT_TRUE(tables_.Newest("t")->files.empty());
  const auto run = cluster_.RunBinary(TUSK_COPY_ROWS, "t copied");
  EXPECT_EQ(run.exit_code, 0) << run.text;
  EXPECT_EQ(Rows("SELECT * FROM copied ORDER BY id"), (Lines{"1|a", "2|NULL"}));
}

TEST_F(IngestedRows, AreWaitedForByAJobOfWhoMayOnlyRead) {
  auto job = cluster_.Begin(TUSK_COPY_ROWS, "--set dfs.user=bob t copied");
  // Nothing shows that it waits. On a slow machine it may come behind the move, and the test is only weaker.
  EXPECT_EQ(job.wait_for(std::chrono::seconds(2)), std::future_status::timeout);
  EXPECT_EQ(cluster_.Newest().id, "");
  EXPECT_TRUE(tables_.Newest("t")->files.empty());
  Move();
  const auto run = job.get();
  EXPECT_EQ(run.exit_code, 0) << run.text;
  EXPECT_EQ(Rows("SELECT * FROM copied ORDER BY id"), (Lines{"1|a", "2|NULL"}));
}

TEST_F(IngestedRows, ComeOnceToAStreamThatMovesThemAndIsKilled) {
  EXPECT_EQ(cluster_.RunBinary(TUSK_FOLLOW_ROWS, "t /out").exit_code, 0);
  ASSERT_TRUE(Gets("/out/counts", 2));
  feed_->Append({R"({"id": 3})", R"({"id": 4, "note": "kill"})"});
  ASSERT_TRUE(Gets("/out/counts", 4));
  feed_->Append({R"({"id": 5})"});
  ASSERT_TRUE(Gets("/out/counts", 5));
  EXPECT_EQ(LinesIn("/out/counts"), (Lines{"1\t1", "2\t1", "3\t1", "4\t1", "5\t1"}));
  EXPECT_EQ(cluster_.Newest().failed_attempts, 1u);
}

TEST_F(IngestedRows, ComeToAStreamOfWhoMayOnlyReadWhenTheyAreMoved) {
  Move();
  const auto run = cluster_.RunBinary(TUSK_FOLLOW_ROWS, "--set dfs.user=bob t /user/bob/out");
  ASSERT_EQ(run.exit_code, 0) << run.text;
  ASSERT_TRUE(Gets("/user/bob/out/counts", 2));
  feed_->Append({R"({"id": 3})"});
  Move();
  EXPECT_TRUE(Gets("/user/bob/out/counts", 3));
  EXPECT_EQ(cluster_.Newest().failed_attempts, 0u);
}

}  // namespace
}  // namespace tusk::sql
