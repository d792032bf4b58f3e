// Streams that follow tables: which rows they get, where they go on, and what stops them.
#include "sqlgateway/api/table_follower.h"

#include "sqlgateway/api/new_rows.h"
#include "sqlgateway/storage/tables/log_names.h"
#include "tests/unit/sqlgateway/api/followed_table.h"

namespace tusk::sql {
namespace {

TEST_F(Following, GivesTheRowsThatAreThereAndThenThoseThatAreAdded) {
  tables_.Do("INSERT INTO t VALUES (1), (2), (3); DELETE FROM t WHERE id = 2");
  const auto follower = Follow();
  tables_.Do("INSERT INTO t VALUES (4); INSERT INTO t VALUES (5)");
  EXPECT_EQ(Read(*follower), (Lines{"1", "3", "4", "5"}));
  EXPECT_EQ(Read(*follower), Lines{});
  tables_.Do("INSERT INTO t VALUES (6)");
  EXPECT_EQ(Read(*follower), Lines{"6"});
}

TEST_F(Following, BeginsWithNewRowsOrAtAVersionIfToldSo) {
  tables_.Do("INSERT INTO t VALUES (1); DELETE FROM t; INSERT INTO t VALUES (2); INSERT INTO t VALUES (3)");
  const std::string begin = Follow("", {.only_new = true})->position();
  tables_.Do("INSERT INTO t VALUES (4)");
  EXPECT_EQ(Read(*Follow(begin, {.only_new = true})), Lines{"4"});
  EXPECT_EQ(Read(*Follow("", {}, "t@3")), (Lines{"2", "3", "4"}));
  EXPECT_EQ(Read(*Follow("", {.only_new = true}, "public.t@3")), (Lines{"3", "4"}));
}

TEST_F(Following, GoesOnBehindAnyRowWithTheSameRowsAndPositions) {
  tables_.Do("CREATE TABLE p (id bigint, part int) PARTITION BY LIST (part)");
  const std::string insert = "INSERT INTO p SELECT i, i % 2 FROM generate_series";
  tables_.Do(insert + "(1, 4) AS s(i)");
  const auto first = Follow("", {}, "p");
  tables_.Do(insert + "(5, 8) AS s(i); COMMENT ON TABLE p IS 'no rows'; " + insert + "(9, 9) AS s(i)");
  Lines positions{first->position()}, rows;
  for (Lines one; !(one = Read(*first, 1)).empty(); positions.push_back(first->position())) rows.push_back(one.front());
  ASSERT_THAT(rows, ::testing::UnorderedElementsAre("1", "2", "3", "4", "5", "6", "7", "8", "9"));
  // What has happened since must not show in a position.
  tables_.Do("VACUUM p");
  EXPECT_EQ(Read(*first), Lines{});
  EXPECT_EQ(first->position(), positions.back());
  for (size_t i = 0; i < positions.size(); ++i) {
    const auto again = Follow(positions[i], {}, "p");
    EXPECT_EQ(Read(*again), Lines(rows.begin() + static_cast<ptrdiff_t>(i), rows.end()));
    EXPECT_EQ(again->position(), positions.back());
  }
}

TEST_F(Following, GetsNothingAgainFromCompactionAndNeedsNoFileThatItHasRead) {
  const auto follower = Follow();
  for (const char* id : {"1", "2", "3", "4"}) tables_.Do(std::string("INSERT INTO t VALUES (") + id + ")");
  const std::string begin = follower->position();
  EXPECT_EQ(Read(*follower, 4).size(), 4u);
  const tables::SnapshotPtr small = tables_.Newest("t");
  tables_.Do("VACUUM t");
  ASSERT_EQ(tables_.Newest("t")->files.size(), 1u);
  for (const tables::DataFile& file : small->files)
    ASSERT_TRUE(files_->Delete(tables_.FolderOf("t") + "/" + file.path, false, dfs::Trash::kSkip).ok());
  tables_.Do("INSERT INTO t VALUES (5)");
  EXPECT_EQ(Read(*Follow(follower->position())), Lines{"5"});
  EXPECT_THAT(Read(*Follow(begin)), Stops("has been vacuumed or deleted"));
}

TEST_F(Following, StopsWhereTheLogHasBeenCleanedUp) {
  const std::string begin = Follow()->position();
  tables_.Do("INSERT INTO t VALUES (1); INSERT INTO t VALUES (2)");
  const auto follower = Follow(begin);
  ASSERT_TRUE(
      files_->Delete(tables::LogFolder(tables_.FolderOf("t")) + "/" + tables::CommitName(1), false, dfs::Trash::kSkip).ok());
  EXPECT_THAT(Read(*follower), Stops("its log no longer has version 1"));
}

TEST_F(Following, StopsBehindTheRowsBeforeAChangeUnlessToldToPassOverIt) {
  for (const std::string change : {"UPDATE t SET id = 9 WHERE id = 1", "DELETE FROM t WHERE id = 2", "TRUNCATE t"}) {
    const auto follower = Follow("", {.only_new = true});
    tables_.Do("INSERT INTO t VALUES (1), (2); " + change + "; INSERT INTO t VALUES (3)");
    EXPECT_EQ(Read(*follower), (Lines{"1", "2"}));
    EXPECT_THAT(Read(*follower), Stops("of t has changed or deleted rows (" + change.substr(0, change.find(' ')) + ")"));
    EXPECT_EQ(Read(*Follow(follower->position(), {.skip_changes = true})), Lines{"3"});
  }
}

TEST_F(Following, StopsAtANullThatItsFieldCannotHold) {
  tables_.Do("INSERT INTO t VALUES (1), (NULL)");
  const auto follower = Follow();
  EXPECT_EQ(Read(*follower), Lines{"1"});
  EXPECT_THAT(Read(*follower), Stops("column \"id\" of t has a NULL"));
}

struct WithNote {
  int64_t id = 0;
  std::optional<std::string_view> note;
  template <class Self>
  static auto Parts(Self& self) {
    return Columns("id", self.id, "note", self.note);
  }
};

TEST_F(Following, HasNullsForAColumnBeforeItWasAddedButNotBeforeItWasRenamed) {
  const std::string begin = Follow()->position();
  tables_.Do("INSERT INTO t VALUES (1); ALTER TABLE t ADD COLUMN note text; INSERT INTO t VALUES (2, 'x')");
  EXPECT_EQ(Read<WithNote>(*TableFollower::Open(Described<WithNote>(), begin, clock_).value()), (Lines{"1,", "2,\"x\""}));
  tables_.Do("CREATE TABLE u (id bigint, remark text); INSERT INTO u VALUES (1, 'x'); ALTER TABLE u RENAME remark TO note");
  EXPECT_THAT(Read<WithNote>(*TableFollower::Open(Described<WithNote>("u@1"), "", clock_).value()),
              Stops("u@1 has no column \"note\""));
}

TEST_F(Following, KnowsItsTableUnderAnotherNameAndNoOtherUnderItsName) {
  tables_.Do("INSERT INTO t VALUES (1), (2)");
  const auto follower = Follow();
  EXPECT_EQ(Read(*follower, 1), Lines{"1"});
  const std::string position = follower->position();
  EXPECT_EQ(Read(*follower), Lines{"2"});
  tables_.Do("ALTER TABLE t RENAME TO u");
  EXPECT_THAT(Read(*follower), Stops("t has been dropped or renamed"));
  EXPECT_EQ(Read(*Follow(position, {}, "u")), Lines{"2"});
  tables_.Do("CREATE TABLE t (id bigint); INSERT INTO t VALUES (7); INSERT INTO t VALUES (8)");
  EXPECT_THAT(Read(*follower), Stops("t is not the table that the stream has read"));
  EXPECT_EQ(TableFollower::Open(Described(), position, clock_).status().code(), Code::kInvalidArgument);
}

TEST_F(Following, IsNotStoppedForGoodByAFileSystemThatIsAway) {
  tables_.Do("INSERT INTO t VALUES (1)");
  for (const std::string part : {".parquet", "_delta_log"}) {
    const auto follower = Follow();
    files_->SetFault([&](std::string_view, const std::string& path) {
      return path.find(part) != path.npos ? Unavailable("away") : OkStatus();
    });
    EXPECT_THAT(Read(*follower), ::testing::ElementsAre(::testing::StartsWith("fails: cannot read t: ")));
    files_->SetFault(nullptr);
    EXPECT_EQ(Read(*Follow(follower->position())), Lines{"1"});
  }
}

TEST_F(Following, AsksLittleWhileNothingComes) {
  const auto follower = Follow();
  int requests = 0;
  files_->SetFault([&requests](std::string_view, const std::string&) { return ++requests, OkStatus(); });
  for (int batch = 0; batch < 1000; ++batch) EXPECT_EQ(Read(*follower, 1, std::chrono::milliseconds(1)), Lines{});
  files_->SetFault(nullptr);
  EXPECT_LE(requests, 12);
}

TEST_F(Following, IsRefusedBeforehandWhereTheTableDoesNotFit) {
  tables_.Do("CREATE VIEW v AS SELECT * FROM t");
  const auto refusal = [](const FollowedTable& table) {
    const Status status = CheckFollowed(table);
    return status.code() == Code::kInvalidArgument ? status.message() : "";
  };
  EXPECT_TRUE(CheckFollowed(Described()).ok());
  EXPECT_THAT(refusal(Described("nothing")), ::testing::HasSubstr("\"nothing\" does not exist"));
  EXPECT_THAT(refusal(Described("v")), ::testing::HasSubstr("\"v\" is not a table"));
  EXPECT_THAT(refusal(Described("t@5")), ::testing::HasSubstr("the newest version is 0"));
  EXPECT_THAT(refusal(Described<WithNote>()), ::testing::HasSubstr("t has no column \"note\""));
}

TEST(NewRows, OfATableThatIsThereComeFromItsOldestFileFirst) {
  const auto file = [](std::string path, int64_t ms) {
    return tables::DataFile{.path = std::move(path), .partition = {}, .modified_ms = ms};
  };
  EXPECT_EQ(OldestFirst({file("a", 2), file("c", 1), file("b", 1)}), (std::vector{file("b", 1), file("c", 1), file("a", 2)}));
}

}  // namespace
}  // namespace tusk::sql
