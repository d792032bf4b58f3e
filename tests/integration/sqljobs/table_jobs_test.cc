// Jobs whose input and output are tables, on a JobTracker and TaskTrackers.
#include <gtest/gtest.h>

#include "sqlgateway/dialect/parse.h"
#include "sqlgateway/protocol/settings.h"
#include "sqlgateway/worker/operations/operations.h"
#include "sqlgateway/worker/table_session.h"
#include "tests/integration/mapreduce/job_cluster.h"

namespace tusk::sql {
namespace {

class TableJobs : public ::testing::Test {
 protected:
  TableJobs() {
    const std::string warehouse(kWarehouse.default_text);
    auto opened = TableSession::Open({std::shared_ptr<void>(), &cluster_.fs()}, warehouse, "");
    EXPECT_TRUE(opened.ok()) << opened.status();
    session_ = std::move(*opened);
    EXPECT_TRUE(session_->catalog().MakeWarehouse(cluster_.fs()).ok());
  }

  // A statement in PostgreSQL's words, committed.
  void Do(const std::string& sql) {
    auto parsed = dialect::Parse(sql, [](const std::string&) { return true; });
    ASSERT_TRUE(std::holds_alternative<std::vector<dialect::Statement>>(parsed)) << std::get<SqlError>(parsed).message;
    for (const dialect::Statement& statement : std::get<std::vector<dialect::Statement>>(parsed)) {
      worker::Work work = session_->NewWork("test-" + std::to_string(++statements_), nullptr);
      const auto done = std::visit(
          [&work](const auto& body) -> Result<worker::Outcome> {
            if constexpr (requires { worker::Run(work, body); }) return worker::Run(work, body);
            return Internal("not for this test");
          },
          statement.body);
      ASSERT_TRUE(done.ok()) << FromStatus(done.status()).message;
      const Status committed = worker::Commit(work);
      ASSERT_TRUE(committed.ok()) << FromStatus(committed).message;
    }
  }
  // Rows with | between the values.
  std::vector<std::string> Rows(const std::string& sql) {
    auto rows = session_->engine().Run(sql);
    if (const auto* error = std::get_if<SqlError>(&rows)) return {error->message};
    std::vector<std::string> lines;
    engine::Rows& all = *std::get<std::unique_ptr<engine::Rows>>(rows);
    for (size_t count; (count = std::get<size_t>(all.Next())) > 0;) {
      for (size_t row = 0; row < count; ++row) {
        std::string& line = lines.emplace_back();
        for (size_t i = 0; i < all.columns().size(); ++i) line += (i == 0 ? "" : "|") + all.Text(row, i).value_or("NULL");
      }
    }
    return lines;
  }

  mr::JobCluster cluster_;
  std::unique_ptr<TableSession> session_;
  int statements_ = 0;
};

using Lines = std::vector<std::string>;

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
