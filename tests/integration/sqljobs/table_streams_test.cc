// Streams whose source is a table, on a JobTracker and TaskTrackers.
#include "tests/integration/sqljobs/tables_on_a_cluster.h"

namespace tusk::sql {
namespace {

class TableStreams : public TablesOnACluster {
 protected:
  static Lines Once(int ids) {
    Lines lines;
    for (int id = 1; id <= ids; ++id) lines.push_back(std::to_string(id) + "\t1");
    std::ranges::sort(lines);
    return lines;
  }
};

TEST_F(TableStreams, GiveEachRowOnceThroughAKillAStopAndAReplay) {
  Do("CREATE TABLE t (id bigint, note text, day date)");
  // Behind more rows than a first batch takes, so that the stream goes on in the middle of the file.
  Do("INSERT INTO t SELECT i, CASE WHEN i = 110000 THEN 'kill' END FROM generate_series(1, 120000) AS s(i)");
  auto stream = cluster_.Begin(TUSK_FOLLOW_ROWS, "t /out --parallelism 2 --wait");
  EXPECT_TRUE(Gets("/out/counts", 120'000));
  EXPECT_GE(cluster_.Newest().failed_attempts, 1u);
  Do("INSERT INTO t VALUES (120001); INSERT INTO t VALUES (120002); VACUUM t; INSERT INTO t VALUES (120003)");
  Do("UPDATE t SET note = 'changed' WHERE id = 120001; INSERT INTO t VALUES (120004)");
  EXPECT_THAT(EndOf(std::move(stream)).text, ::testing::HasSubstr("of t has changed or deleted rows (UPDATE)"));
  EXPECT_TRUE(LinesIn("/out/counts") == Once(120'003));

  for (const std::string batch : {"1", "2", "3"}) {
    const auto replay = cluster_.RunBinary(TUSK_FOLLOW_ROWS, "t /out --replay " + batch);
    EXPECT_THAT(replay.text, ::testing::HasSubstr("output and state are the same"));
  }

  stream = cluster_.Begin(TUSK_FOLLOW_ROWS, "t /out --skip --wait");
  EXPECT_TRUE(Gets("/out/counts", 120'004));
  Do("DROP TABLE t");
  EXPECT_THAT(EndOf(std::move(stream)).text, ::testing::HasSubstr("t has been dropped or renamed"));
  EXPECT_TRUE(LinesIn("/out/counts") == Once(120'004));
}

TEST_F(TableStreams, GiveEachRowOfAnExternalTableOnceThroughAKill) {
  Do("CREATE TABLE t (id bigint, note text, day date) WITH (format = csv, location = 'dfs:///in', partition_columns = '')");
  const auto write = [this](int file) {
    std::string text = "note;id;day\n";
    for (int id = file * 20'000 + 1; id <= (file + 1) * 20'000; ++id)
      text += (id == 110'000 ? "kill;" : ";") + std::to_string(id) + ";31.12.2026\n";
    ASSERT_TRUE(dfs::WriteWholeFile(cluster_.fs(), "/in/" + std::to_string(file), text, {.create_parents = true}).ok());
  };
  for (int file = 0; file < 6; ++file) write(file);
  auto stream = cluster_.Begin(TUSK_FOLLOW_ROWS, "t /out --external --wait");
  EXPECT_TRUE(Gets("/out/counts", 120'000));
  write(6);
  EXPECT_TRUE(Gets("/out/counts", 140'000));
  EXPECT_GE(cluster_.Newest().failed_attempts, 1u);
  const auto appended = cluster_.fs().Append("/in/0").value();
  ASSERT_TRUE(appended->Write(std::string_view(";140001;31.12.2026\n")).ok());
  ASSERT_TRUE(appended->Close().ok());
  EXPECT_TRUE(Gets("/out/counts", 140'001));
  ASSERT_TRUE(dfs::WriteWholeFile(cluster_.fs(), "/in/bad", "id;note\n1,5;x\n", {}).ok());
  EXPECT_THAT(EndOf(std::move(stream)).text, ::testing::HasSubstr("/in/bad, line 2"));
  EXPECT_TRUE(LinesIn("/out/counts") == Once(140'001));
}

TEST_F(TableStreams, FindTheWarehouseOfTheirSettingsAndWriteRowsAsJson) {
  TestTables elsewhere(cluster_.fs(), "/elsewhere");
  elsewhere.Do(
      "CREATE TABLE t (id bigint, note text, day date); INSERT INTO t VALUES (1, 'a\"b', '2026-05-01'), (2, NULL, NULL)");
  EXPECT_THAT(cluster_.RunBinary(TUSK_FOLLOW_ROWS, "t /out").text, ::testing::HasSubstr("\"t\" does not exist"));
  EXPECT_EQ(cluster_.Newest().id, "");
  EXPECT_EQ(cluster_.RunBinary(TUSK_FOLLOW_ROWS, "t /out --set sql.warehouse=/elsewhere").exit_code, 0);
  EXPECT_TRUE(Gets("/out/rows", 2));
  EXPECT_EQ(LinesIn("/out/rows"), (Lines{R"({"id":1,"note":"a\"b","day":"2026-05-01"})", R"({"id":2,"note":null,"day":null})"}));
}

TEST_F(TableStreams, CanLearnTheirColumnsAtRunTime) {
  EXPECT_THAT(cluster_.RunBinary(TUSK_FOLLOW_ROWS, "t /out --fields").text, ::testing::HasSubstr("\"t\" does not exist"));
  Do("CREATE TABLE t (id bigint, note text, day date, ok boolean, n integer, price numeric(20, 2), x float8, seen timestamp)");
  EXPECT_THAT(
      cluster_.RunBinary(TUSK_FOLLOW_ROWS, "t /out --fields").text,
      ::testing::HasSubstr(
          "the fields are [id: int64][note: text][day: date][ok: bool][n: int32][price: text][x: double][seen: timestamp]"));
}

}  // namespace
}  // namespace tusk::sql
