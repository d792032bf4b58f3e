// Jobs whose input and output are tables, on a JobTracker and TaskTrackers.
#include <gtest/gtest.h>

#include "tests/integration/sqljobs/tables_on_a_cluster.h"

namespace tusk::sql {
namespace {

class TableJobs : public TablesOnACluster {};

TEST_F(TableJobs, AddTheRowsOfAReducerToATable) {
  Do("CREATE TABLE sales (id bigint, day date, amount numeric(10,2)) PARTITION BY LIST (day)");
  Do("INSERT INTO sales VALUES (1, '2026-05-01', 1.5), (2, '2026-05-01', 2), (3, '2026-05-02', 9), (4, NULL, 0.25)");
  Do("DELETE FROM sales WHERE id = 2");
  Do("CREATE TABLE totals (day date, sales bigint, amount double precision, made text DEFAULT 'by a job')");
  const auto run = cluster_.RunBinary(TUSK_DAY_TOTALS, "sales public.totals");
  EXPECT_EQ(run.exit_code, 0) << run.text;
  EXPECT_EQ(Rows("SELECT * FROM totals ORDER BY day"),
            (Lines{"2026-05-01|1|1.5|by a job", "2026-05-02|1|9|by a job", "NULL|1|0.25|by a job"}));
  const auto earlier = cluster_.RunBinary(TUSK_DAY_TOTALS, "sales@1 totals");
  EXPECT_EQ(earlier.exit_code, 0) << earlier.text;
  EXPECT_EQ(Rows("SELECT sum(sales) FROM totals"), Lines{"7"});
  EXPECT_TRUE(cluster_.StagingIsEmpty());
}

TEST_F(TableJobs, AddEachRowOnceThoughTasksRunTwice) {
  Do("CREATE TABLE a (id bigint, note text, other date)");
  // Three row groups, so that one file is read by several maps.
  Do("INSERT INTO a SELECT i, CASE WHEN i % 2 = 0 THEN 'n' || i END FROM generate_series(1, 300000) AS s(i)");
  Do("CREATE TABLE b (id bigint, note text)");
  const auto run = cluster_.RunBinary(TUSK_COPY_ROWS, "--set mapreduce.split_bytes=600000 a b");
  EXPECT_EQ(run.exit_code, 0) << run.text;
  const mr::JobStatus job = cluster_.Newest();
  EXPECT_GT(job.maps, 1u);
  EXPECT_EQ(job.failed_attempts, job.maps);
  const std::string facts = "SELECT count(*), count(DISTINCT id), min(id), max(id), count(note), sum(length(note)) FROM ";
  EXPECT_EQ(Rows(facts + "b"), Rows(facts + "a"));
}

TEST_F(TableJobs, SayWhatDoesNotFitBeforeTheyStart) {
  Do("CREATE TABLE a (id integer, note text)");
  Do("CREATE TABLE b (id integer, note text)");
  const auto run = cluster_.RunBinary(TUSK_COPY_ROWS, "a b");
  EXPECT_NE(run.exit_code, 0);
  EXPECT_NE(run.text.find("column \"id\" of b is integer, but the job's field is int64_t; make it int32_t"), std::string::npos)
      << run.text;
  EXPECT_EQ(cluster_.Newest().id, "");
}

TEST_F(TableJobs, LeaveATableAsItWasWhenARowBreaksItsRules) {
  Do("CREATE TABLE a (id bigint, note text)");
  Do("INSERT INTO a VALUES (1, 'x'), (2, NULL)");
  Do("CREATE TABLE b (id bigint, note text NOT NULL)");
  const auto run = cluster_.RunBinary(TUSK_COPY_ROWS, "a b");
  EXPECT_NE(run.exit_code, 0);
  EXPECT_NE(run.text.find("null value in column \"note\" of relation \"b\" violates not-null constraint"), std::string::npos)
      << run.text;
  EXPECT_EQ(Rows("SELECT count(*) FROM b"), Lines{"0"});
}

}  // namespace
}  // namespace tusk::sql
