// Large queries on a JobTracker and TaskTrackers, whose tasks are processes.
#include <gtest/gtest.h>

#include "sqlgateway/execution/jobs/batch.h"
#include "tests/integration/mapreduce/job_cluster.h"
#include "tests/unit/sqlgateway/execution/jobs/query_tables.h"

namespace tusk::sql::jobs {
namespace {

class QueriesOnACluster : public ::testing::Test {
 protected:
  QueriesOnACluster() {
    tables_.Make("sales", {"SELECT i AS id, i % 7 AS customer, 'item ' || i % 5 AS item FROM range(3000) t(i)",
                           "SELECT i AS id, i % 7 AS customer, NULL::VARCHAR AS item FROM range(3000, 4000) t(i)"});
    auto client = mr::JobClient::Connect(cluster_.config(), fs_);
    if (!client.ok()) ADD_FAILURE() << client.status();
    client_ = std::move(*client);
  }
  Lines Batch(const std::string& sql) {
    auto rows =
        RunBatch(fs_, sql, tables_.find(), {.partitions = 2, .small_bytes = 0, .split_bytes = 1, .folder = "/staging/query"},
                 OnCluster(*client_, TUSK_SQL_BATCH, "a query"));
    return rows.ok() ? QueryTables::TextOf(**rows, true) : Lines{"error: " + FromStatus(rows.status()).message};
  }

  mr::JobCluster cluster_;
  const std::shared_ptr<dfs::FileSystem> fs_{std::shared_ptr<void>(), &cluster_.fs()};
  QueryTables tables_{fs_};
  std::unique_ptr<mr::JobClient> client_;
};

TEST_F(QueriesOnACluster, AnswerAsOneEngineDoes) {
  const std::string sql =
      "SELECT a.item, count(*), sum(b.id) FROM sales a JOIN sales b ON a.id = b.id + 1 GROUP BY a.item ORDER BY a.item";
  EXPECT_EQ(Batch(sql), tables_.Plain(sql, true));
  EXPECT_EQ(cluster_.Newest().failed_attempts, 0u);
  EXPECT_EQ(cluster_.Newest().name, "a query");
}

TEST_F(QueriesOnACluster, TryOnceWhatWouldFailAgain) {
  const std::string sql = "SELECT CAST(item AS INTEGER) FROM sales";
  EXPECT_EQ(Batch(sql), tables_.Plain(sql, true));
  EXPECT_EQ(cluster_.Newest().failed_attempts, 0u);
}

}  // namespace
}  // namespace tusk::sql::jobs
