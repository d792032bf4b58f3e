// Queries as jobs, against the same queries in one engine. The tasks are those of a cluster, one after the other in this process.
#include "sqlgateway/execution/jobs/batch.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "common/text/sql_template.h"
#include "sqlgateway/execution/jobs/sorted_output.h"
#include "tests/harness/fake_file_system.h"
#include "tests/unit/sqlgateway/execution/jobs/local_job.h"
#include "tests/unit/sqlgateway/execution/jobs/query_tables.h"

namespace tusk::sql::jobs {
namespace {

class Batches : public ::testing::Test {
 protected:
  Batches() {
    tables_.Make("sales",
                 {"SELECT i AS id, i % 7 AS customer, CAST(i * 1.25 AS DECIMAL(10,2)) AS price, 'item ' || i % 5 AS item FROM "
                  "range(3000) t(i)",
                  "SELECT i AS id, i % 7 AS customer, CAST(i * 1.25 AS DECIMAL(10,2)) AS price, NULL::VARCHAR AS item FROM "
                  "range(3000, 4000) t(i)"});
    tables_.Make("customers", {"SELECT i AS id, 'name ' || i AS name FROM range(4) t(i)",
                               "SELECT i AS id, NULL::VARCHAR AS name FROM range(4, 9) t(i)"});
  }

  BatchOptions OptionsFor(uint32_t partitions) {
    BatchOptions options;
    options.partitions = partitions;
    options.small_bytes = 0;
    options.broadcast_bytes = copied_bytes_;
    options.max_read_amplification = max_reads_;
    options.split_bytes = 1;
    options.folder = "/staging/" + std::to_string(++queries_);
    options.parameters = parameters_;
    options.large_bytes = large_bytes_;
    options.planner = &planner_;
    return options;
  }
  Lines Batch(const std::string& sql, uint32_t partitions, bool in_order) {
    const BatchOptions options = OptionsFor(partitions);
    auto rows = RunBatch(fs_, sql, tables_.find(), options, std::ref(job_));
    if (!rows.ok()) return {"error: " + FromStatus(rows.status()).message};
    Lines lines = QueryTables::TextOf(**rows, in_order);
    rows->reset();
    EXPECT_FALSE(*fs_->Exists(options.folder)) << "it goes with the rows";
    return lines;
  }
  std::string Explain(const std::string& sql, uint32_t partitions) {
    const auto plan = PlanBatch(fs_, sql, tables_.find(), OptionsFor(partitions));
    return plan.ok() ? PlanText(*plan) : FromStatus(plan.status()).message;
  }
  // Compares the rows, and returns the reasons for the restarts.
  std::string RestartsOf(const std::string& sql, BatchOptions options) {
    std::string reasons;
    options.min_gain_bytes = 0;
    options.on_restart = [&](const std::string& reason) { reasons += reason + ";"; };
    auto rows = RunBatch(fs_, sql, tables_.find(), options, std::ref(job_));
    if (!rows.ok()) return reasons + FromStatus(rows.status()).code;
    EXPECT_EQ(QueryTables::TextOf(**rows, false), tables_.Plain(sql, false)) << sql;
    return reasons;
  }
  void ExpectSame(const std::string& sql, bool in_order = false) {
    const Lines expected = tables_.Plain(sql, in_order, parameters_);
    constexpr uint32_t kCopied = 1 << 20;
    struct Way {
      uint32_t broadcast_bytes, partitions;
      double max_read_amplification;
    };
    for (const Way& way : {Way{0, 1, 0}, Way{0, 3, 0}, Way{kCopied, 3, 0}, Way{0, 3, kAnyOrder}, Way{kCopied, 3, kAnyOrder}}) {
      copied_bytes_ = way.broadcast_bytes;
      max_reads_ = way.max_read_amplification;
      EXPECT_EQ(Batch(sql, way.partitions, in_order), expected) << sql << "\n" << Explain(sql, way.partitions);
    }
  }

  const std::shared_ptr<testing::FakeFileSystem> fs_ = std::make_shared<testing::FakeFileSystem>();
  LocalJob job_{fs_};
  QueryTables tables_{fs_};
  int queries_ = 0;
  uint64_t copied_bytes_ = 0, large_bytes_ = UINT64_MAX;
  std::shared_ptr<Database> planner_;
  static constexpr double kAnyOrder = 1e9;  // of files: tables are shared out by keys wherever that is possible
  double max_reads_ = 0;
  std::vector<engine::Parameter> parameters_;
};

TEST_F(Batches, NameTheirStagesByTablesAndOperators) {
  const auto names_of = [this](const std::string& sql, uint64_t small_bytes) {
    const auto plan = PlanBatch(fs_, sql, tables_.find(),
                                {.partitions = 3, .small_bytes = small_bytes, .broadcast_bytes = 0, .split_bytes = 1});
    std::vector<std::string> names;
    for (const Fragment& fragment : plan.value().fragments) names.push_back(fragment.name);
    return names;
  };
  const std::string join =
      "SELECT name, sum(price) FROM sales s JOIN customers c ON s.customer = c.id GROUP BY name ORDER BY name";
  EXPECT_THAT(names_of(join, 0),
              ::testing::UnorderedElementsAre("scan sales", "scan customers", "join, aggregate", "aggregate", "sort"));
  EXPECT_THAT(names_of("SELECT sum(price) FROM sales", 0), ::testing::ElementsAre("scan sales, aggregate", "aggregate"));
  EXPECT_THAT(names_of("SELECT id FROM sales ORDER BY price LIMIT 3", 0).back(), ::testing::HasSubstr("top-N"));
  EXPECT_THAT(names_of("SELECT sum(price) FROM sales", 1 << 30), ::testing::ElementsAre("scan sales, aggregate", "gather"));
}

TEST_F(Batches, ReadEachLargeTableOnceInManyTasks) {
  const auto plan =
      PlanBatch(fs_, "SELECT name, sum(price) FROM sales s JOIN customers c ON s.customer = c.id GROUP BY name ORDER BY name",
                tables_.find(), {.partitions = 3, .small_bytes = 0, .broadcast_bytes = copied_bytes_, .split_bytes = 1});
  ASSERT_TRUE(plan.ok()) << plan.status();
  std::vector<std::string> shape;
  for (const Fragment& fragment : plan->fragments) {
    shape.push_back("level " + std::to_string(fragment.level) + ", " + std::to_string(fragment.tasks) + " tasks" +
                    (fragment.sql.find("tusk_scan") != std::string::npos ? " read a table" : ""));
  }
  EXPECT_EQ(shape, (std::vector<std::string>{"level 0, 2 tasks read a table", "level 0, 2 tasks read a table", "level 1, 3 tasks",
                                             "level 2, 3 tasks", "level 3, 1 tasks"}));
}

TEST_F(Batches, ShareOutTheRowsOfALargeFile) {
  tables_.Make("large", {"SELECT i AS id, i % 10 AS digit FROM range(300000) t(i)"});
  const std::string sql = "SELECT digit, count(*), sum(id), min(id) FROM large WHERE id > 1000 GROUP BY digit";
  EXPECT_NE(Explain(sql, 3).find("level 0, 3 tasks"), std::string::npos) << Explain(sql, 3);
  ExpectSame(sql);
}

TEST_F(Batches, JoinByKeys) {
  ExpectSame("SELECT s.id, c.name FROM sales s JOIN customers c ON s.customer = c.id WHERE s.id % 100 = 3");
  ExpectSame("SELECT c.id, s.id FROM customers c LEFT JOIN sales s ON s.customer = c.id AND s.id < 20");
  ExpectSame("SELECT c.id, s.id FROM customers c FULL JOIN sales s ON s.customer = c.id AND s.id = c.id + 7");
  ExpectSame("SELECT name FROM customers WHERE id IN (SELECT customer FROM sales WHERE price > 4000)");
  ExpectSame("SELECT id FROM customers WHERE id NOT IN (SELECT customer FROM sales)");
  ExpectSame("SELECT name FROM customers c WHERE NOT EXISTS (SELECT 1 FROM sales s WHERE s.customer = c.id)");
  ExpectSame("SELECT c.id, s.id FROM customers c JOIN sales s ON c.name IS NOT DISTINCT FROM s.item AND s.id % 500 = c.id");
}

TEST_F(Batches, AggregateInTwoSteps) {
  ExpectSame("SELECT customer, count(*), sum(price), avg(price), min(item), max(id), stddev(id) FROM sales GROUP BY customer");
  ExpectSame("SELECT count(*), count(item), sum(price), avg(id) FROM sales");
  ExpectSame("SELECT count(*), sum(price) FROM sales WHERE id < 0");
  ExpectSame("SELECT count(*) FROM sales s JOIN customers c ON s.customer = c.id");
  ExpectSame("SELECT customer, sum(price) FILTER (WHERE id > 100), mode(customer) FROM sales GROUP BY customer");
  ExpectSame("SELECT customer, count(DISTINCT item), sum(id) FROM sales GROUP BY customer");
  ExpectSame("SELECT count(DISTINCT item), count(*), sum(price), count(DISTINCT item) FILTER (WHERE id > 3998) FROM sales");
  ExpectSame("SELECT count(DISTINCT item), count(DISTINCT customer), sum(DISTINCT customer) FROM sales");
  ExpectSame("SELECT customer, item, count(*) FROM sales GROUP BY ROLLUP (customer, item)");
  ExpectSame("SELECT customer, 2 * avg(id), 2 * avg(price) FROM sales GROUP BY ROLLUP (customer)");
}

TEST_F(Batches, KeepTheStateOfAnAggregateThatWasPushedBelowAJoin) {
  tables_.Make("stock", {"SELECT i % 9 AS customer, i AS amount FROM range(300000) t(i)"});
  ExpectSame("SELECT name, sum(amount), count(*) FROM stock JOIN customers c ON customer = c.id GROUP BY name");
  ExpectSame("SELECT name, sum(amount) FROM stock JOIN customers c ON customer = c.id GROUP BY ROLLUP (name)");
}

TEST_F(Batches, ShuffleByComputedKeys) {
  const std::string sql = "SELECT count(*) FROM sales a JOIN sales b ON lower(a.item) || a.id = lower(b.item) || b.id";
  EXPECT_NE(Explain(sql, 3).find("level 1, 3 tasks"), std::string::npos) << Explain(sql, 3);
  ExpectSame(sql);
}

TEST_F(Batches, SortAndLimit) {
  ExpectSame("SELECT id, price FROM sales ORDER BY price DESC", true);
  ExpectSame("SELECT id, item FROM sales ORDER BY item NULLS FIRST, id DESC LIMIT 10", true);
  ExpectSame("SELECT id FROM sales ORDER BY id LIMIT 5 OFFSET 1500", true);
  ExpectSame("SELECT count(*) FROM (SELECT * FROM sales LIMIT 1234)");
}

TEST_F(Batches, KeepRowsOfAKeyTogether) {
  ExpectSame("SELECT DISTINCT customer, item FROM sales");
  ExpectSame("SELECT DISTINCT ON (customer) customer, id FROM sales ORDER BY customer, id DESC");
  ExpectSame(
      "SELECT id, row_number() OVER (PARTITION BY customer ORDER BY id), sum(price) OVER (PARTITION BY customer, item) FROM "
      "sales");
  ExpectSame("SELECT id, row_number() OVER (ORDER BY id) FROM sales");
  ExpectSame("SELECT customer FROM sales UNION SELECT id FROM customers");
  ExpectSame("SELECT customer FROM sales WHERE id < 50 UNION ALL SELECT id FROM customers");
  ExpectSame("SELECT id FROM customers EXCEPT SELECT customer FROM sales");
  ExpectSame("SELECT id FROM customers INTERSECT ALL SELECT customer FROM sales");
}

TEST_F(Batches, ShareOutTablesThatAreInTheOrderOfAKey) {
  tables_.Make("orders", {"SELECT i AS id, i % 10 AS day FROM range(400000) t(i)"});
  tables_.Make("items",
               {"SELECT i // 2 AS order_id, i % 7 AS amount, i * 7919 % 400000 AS other_id FROM range(500000) t(i)",
                "SELECT i // 2 AS order_id, i % 7 AS amount, i * 7919 % 400000 AS other_id FROM range(500000, 800000) t(i)"});
  max_reads_ = 2;  // groups of rows are few here
  const std::string sums = "SELECT order_id, sum(amount) AS total FROM items GROUP BY order_id";
  const std::string joined = "SELECT day, max(total) FROM orders JOIN (" + sums + ") s ON id = order_id GROUP BY day";
  const std::string plan = Explain(joined, 3);
  EXPECT_NE(plan.find("): level 0, 3 tasks by ranges of id, order_id"), std::string::npos) << plan;
  EXPECT_EQ(plan.find("% 3 AS UINTEGER"), plan.rfind("% 3 AS UINTEGER")) << "only the sums of each day are sent\n" << plan;
  EXPECT_EQ(Batch(joined, 3, false), tables_.Plain(joined, false));

  const std::string other = "SELECT day, count(*) FROM orders JOIN items ON id = other_id GROUP BY day";
  EXPECT_NE(Explain(other, 3).find("CASE WHEN c"), std::string::npos) << "rows go to where the keys of orders are\n"
                                                                      << Explain(other, 3);
  EXPECT_EQ(Batch(other, 3, false), tables_.Plain(other, false));
}

TEST_F(Batches, FindTheOrderOfManyFilesWhoseLogHasNoBounds) {
  Lines files;
  for (int i = 0; i < 20; ++i) files.push_back(FormatSql("SELECT i // 3 AS id FROM range({}, {}) t(i)", i * 100, i * 100 + 100));
  tables_.Make("converted", files);
  max_reads_ = 1.5;
  const std::string sql = "SELECT id, count(*) FROM converted GROUP BY id";
  EXPECT_NE(Explain(sql, 3).find("by ranges of id"), std::string::npos) << Explain(sql, 3);
  EXPECT_EQ(Batch(sql, 3, false), tables_.Plain(sql, false));
}

TEST_F(Batches, SendNoRowsThatWillFindNoPartner) {
  const std::string sql = "SELECT a.id, b.item, b.price FROM sales a JOIN sales b ON a.id = b.id WHERE a.price < 50";
  const Lines expected = tables_.Plain(sql, false);
  EXPECT_EQ(Batch(sql, 3, false), expected);
  const int64_t unfiltered = job_.sent_bytes;
  large_bytes_ = 0;
  EXPECT_EQ(Batch(sql, 3, false), expected);
  EXPECT_LT(job_.sent_bytes * 5, unfiltered) << Explain(sql, 3);
}

TEST_F(Batches, FilterByTheKeysOfASmallJoin) {
  large_bytes_ = 0;
  const std::string sql =
      "SELECT s.* FROM (SELECT a.id + b.id AS k FROM customers a JOIN customers b ON a.name = b.name WHERE a.id > 1) JOIN sales "
      "s ON s.id = k";
  EXPECT_EQ(Batch(sql, 3, false), tables_.Plain(sql, false));
  EXPECT_LT(job_.sent_bytes, 20'000) << Explain(sql, 3);
}

TEST_F(Batches, KeepRowsWithoutAPartnerThatTheJoinAnswersWith) {
  large_bytes_ = 0;
  const std::string few = "(SELECT * FROM sales WHERE price < 50)";
  for (const char* kind : {"LEFT", "RIGHT", "FULL", "SEMI", "ANTI"}) {
    for (const std::string& from : {few + " a " + kind + " JOIN sales b", "sales a " + (kind + (" JOIN " + few + " b"))}) {
      const std::string sql = "SELECT count(*), sum(a.price) FROM " + from + " ON a.id = b.id";
      EXPECT_EQ(Batch(sql, 3, false), tables_.Plain(sql, false)) << Explain(sql, 3);
    }
  }
}

TEST_F(Batches, DivideTheRowsOfAHotKeyAmongAllTasks) {
  tables_.Make("clicks", {"SELECT i AS id, CASE WHEN i % 10 < 6 THEN 2 WHEN i % 10 < 9 THEN NULL ELSE i % 13 END AS customer "
                          "FROM range(9000) t(i)"});
  large_bytes_ = 0;
  BatchOptions options = OptionsFor(3);
  options.files = " TO 'dfs:///joined/{attempt}.parquet' (FORMAT parquet, RETURN_STATS true)";
  const std::string sql = "SELECT k.id, c.name FROM clicks k LEFT JOIN customers c ON k.customer = c.id";
  auto told = RunBatch(fs_, sql, tables_.find(), options, std::ref(job_));
  ASSERT_TRUE(told.ok()) << told.status();
  EXPECT_EQ(tables_
                .Plain("SELECT count(*), max(n) < 3500 FROM (SELECT count(*) AS n FROM read_parquet('dfs:///joined/*', filename "
                       "= true) GROUP BY filename)",
                       false)
                .back(),
            "3|t|")
      << "each task has written about a third\n"
      << Explain(sql, 3);
  tables_.Register("joined");
  EXPECT_EQ(tables_.Plain("SELECT * FROM joined", false), tables_.Plain(sql, false));

  for (const char* join :
       {"clicks k FULL JOIN customers c", "clicks k RIGHT JOIN customers c", "customers c SEMI JOIN clicks k"}) {
    const std::string kept = std::string("SELECT c.id, count(*) FROM ") + join + " ON k.customer = c.id GROUP BY 1";
    EXPECT_EQ(Batch(kept, 3, false), tables_.Plain(kept, false)) << "partners that count by themselves are not copied\n" << kept;
  }
}

TEST_F(Batches, FindAHotKeyOfAnExpression) {
  tables_.Make("clicks",
               {"SELECT i AS id, CASE WHEN i % 2 = 0 THEN 'Name 2' ELSE 'Name ' || i END AS name FROM range(9000) t(i)"});
  large_bytes_ = 0;
  const std::string sql =
      "SELECT k.id, c.id FROM (SELECT id, trim(name) AS name FROM clicks) k LEFT JOIN customers c ON lower(k.name) = c.name";
  std::string hash = tables_.Plain("SELECT hash('name 2')::VARCHAR", false).back();
  hash.pop_back();
  EXPECT_NE(Explain(sql, 3).find(hash), std::string::npos) << Explain(sql, 3);
  EXPECT_EQ(Batch(sql, 3, false), tables_.Plain(sql, false));
}

TEST_F(Batches, FindAHotKeyOfTheSmallerInput) {
  large_bytes_ = 0;
  const std::string sql = "SELECT a.customer, b.* FROM sales a LEFT JOIN sales b ON a.customer // 6 = b.id";
  EXPECT_NE(Explain(sql, 3).find(std::to_string(kEveryTask)), std::string::npos) << Explain(sql, 3);
  EXPECT_TRUE(Batch(sql, 3, false) == tables_.Plain(sql, false));
}

TEST_F(Batches, ChooseAJoinByMeasuredSizes) {
  copied_bytes_ = 2000;
  const std::string few =
      "SELECT a.id, b.price FROM sales a LEFT JOIN (FROM sales WHERE id * id % 4001 = 9) b ON a.id = b.id + 1";
  EXPECT_THAT(RestartsOf(few, OptionsFor(3)), ::testing::MatchesRegex("[^;]* little enough to broadcast;"));
  tables_.Make("notes", {"SELECT i AS id, repeat(md5(i::VARCHAR), 100) AS body FROM range(7) t(i)"});
  const std::string wide = "SELECT max(body || s.id) FROM sales s JOIN notes n ON s.customer = n.id";
  EXPECT_THAT(RestartsOf(wide, OptionsFor(3)), ::testing::MatchesRegex("[^;]* too much to broadcast;"));
}

TEST_F(Batches, SplitAPartitionThatIsMeasuredAsHot) {
  const std::string hot = "(SELECT id, CASE WHEN id % 10 = 0 THEN id WHEN id % 10 > 1 THEN 2 END AS k FROM sales) s";
  for (const std::string kind : {"INNER", "LEFT", "SEMI", "ANTI", "RIGHT", "FULL"}) {
    BatchOptions options = OptionsFor(5);
    options.slots = 5;
    const std::string reasons = RestartsOf("FROM " + hot + " " + kind + " JOIN sales b ON s.k = b.id", options);
    EXPECT_THAT(reasons, ::testing::MatchesRegex(kind == "RIGHT" || kind == "FULL" ? "" : "[^;]* all tasks will share;")) << kind;
  }
}

TEST_F(Batches, SizeShufflesByMeasuredBytes) {
  const std::string sql = "SELECT id // 2, max(item) FROM sales GROUP BY 1";
  EXPECT_EQ(RestartsOf(sql, OptionsFor(12)), "its shuffles need only 3 tasks instead of 12;");
  BatchOptions options = OptionsFor(2);
  options.partition_bytes = 2000;
  EXPECT_THAT(RestartsOf(sql, options), ::testing::MatchesRegex("[^;]* which need [0-9]+ tasks;"));
}

TEST_F(Batches, StartAgainWithMoreTasksIfTheirJobFailsForLackOfMemory) {
  const std::string sql = "SELECT customer, sum(price) FROM sales GROUP BY 1";
  auto rows =
      RunBatch(fs_, sql, tables_.find(), OptionsFor(2), [&](const mr::JobDescription& job, const KeepRunning& keep_running) {
        return job.reducers < 8 ? Refuse(sqlstate::kOutOfMemory, "a task was killed") : job_(job, keep_running);
      });
  ASSERT_TRUE(rows.ok()) << rows.status();
  EXPECT_EQ(QueryTables::TextOf(**rows, false), tables_.Plain(sql, false));
}

TEST_F(Batches, ShuffleToMoreTasksThanFullChunksWouldFit) {
  const std::string sql = "SELECT *, count(*) OVER (PARTITION BY customer // 6) FROM sales";
  EXPECT_TRUE(Batch(sql, 400, false) == tables_.Plain(sql, false));
}

TEST_F(Batches, DrawEachRandomValueOnce) {
  large_bytes_ = 0;
  const std::string half = "(SELECT id, random() AS r FROM sales WHERE random() < 0.5)";
  for (const std::string& sql :
       {"SELECT count(*) BETWEEN 1700 AND 2300 AND count(DISTINCT r) = count(*) FROM " + half,
        "SELECT count(*) BETWEEN 1700 AND 2300 FROM " + half + " JOIN sales USING (id)",
        "SELECT min(n) = 4 AND max(d) = 1 FROM (SELECT count(*) AS n, count(DISTINCT r) AS d FROM " + half +
            " h JOIN sales s ON h.id = s.id // 4 GROUP BY h.id)",
        "SELECT count(*) = 10 FROM (SELECT DISTINCT k FROM (SELECT floor(r * 10) AS k FROM " + half + "))",
        "SELECT max(n) = count(*) AND arg_max(r, n) = max(r) FROM (SELECT r, rank() OVER (ORDER BY r) AS n FROM " + half + ")",
        "WITH w AS " + half + " SELECT count(*) = 0 FROM (FROM w EXCEPT FROM w)"}) {
    EXPECT_EQ(Batch(sql, 3, false).back(), "t|") << sql << "\n" << Explain(sql, 3);
    EXPECT_EQ(Explain(sql, 3).find("not distributed"), std::string::npos) << Explain(sql, 3);
  }
  for (const char* sql : {"SELECT uuid() FROM sales", "SELECT count(*) FROM sales GROUP BY floor(random() * 9)"})
    EXPECT_EQ(PlanBatch(fs_, sql, tables_.find(), OptionsFor(3)).status().code(), Code::kUnimplemented) << sql;
}

TEST_F(Batches, AddFloatsToTheLastBitAsOneEngineDoes) {
  ExpectSame("SELECT customer, sum(sin(id) * 10e0 ** (id % 12)), avg(1e0 / (id + 1)) FROM sales GROUP BY customer");
}

TEST_F(Batches, PlanWithTheEngineOfTheQueryBeforeUnlessItsRowsAreStillRead) {
  const std::string sql = "SELECT count(*) FROM sales";
  Batch(sql, 1, false);
  const std::weak_ptr<Database> first = planner_;
  auto open = RunBatch(fs_, sql, tables_.find(), OptionsFor(1), std::ref(job_));
  EXPECT_EQ(planner_, first.lock());
  Batch(sql, 1, false);
  EXPECT_NE(planner_, first.lock());
  EXPECT_EQ(QueryTables::TextOf(**open, false).back(), "4000|");
}

TEST_F(Batches, EndTheirRowsWhenTheyAreStopped) {
  BatchOptions options = OptionsFor(1);
  bool is_stopped = false;
  options.is_stopped = [&] { return is_stopped; };
  auto rows = RunBatch(fs_, "SELECT id FROM sales", tables_.find(), options, std::ref(job_));
  ASSERT_TRUE(rows.ok()) << rows.status();
  EXPECT_GT((*rows)->Next().value(), 0u);
  is_stopped = true;
  EXPECT_EQ(FromStatus((*rows)->Next().status()).code, sqlstate::kCancelled);
}

TEST_F(Batches, AskCorrelatedSubqueriesInManyTasks) {
  const std::string sql =
      "SELECT id FROM sales s WHERE id % 3 = 0 AND price > (SELECT 1.5 * avg(price) FROM sales t WHERE t.customer = s.customer)";
  copied_bytes_ = 1 << 20;
  const std::string plan = Explain(sql, 3);
  EXPECT_EQ(plan.find("MATERIALIZED"), std::string::npos) << "the rows outside are made where they are needed\n" << plan;
  ExpectSame(sql);
  ExpectSame(
      "WITH best AS MATERIALIZED (SELECT customer, max(id) AS id FROM sales GROUP BY customer) SELECT count(*), min(s.price) "
      "FROM sales s JOIN best a USING (id) JOIN best b ON b.customer = s.customer");
  ExpectSame(
      "SELECT id FROM sales s WHERE EXISTS (SELECT 1 FROM sales t WHERE t.item = s.item AND t.id > s.id + 3990 - s.id % 7)");
  ExpectSame(
      "SELECT id, (SELECT max(id) FROM sales t WHERE t.customer = s.customer AND t.id < s.id) FROM sales s WHERE price < 30");
}

TEST_F(Batches, AnswerWhatStandsInOneTask) {
  ExpectSame(
      "WITH best AS MATERIALIZED (SELECT customer, sum(price) AS total FROM sales GROUP BY customer) "
      "SELECT customer FROM best WHERE total = (SELECT max(total) FROM best)");
  ExpectSame("SELECT id FROM sales s WHERE price > (SELECT 1.5 * avg(price) FROM sales t WHERE t.customer = s.customer)");
  ExpectSame("SELECT id, price / (SELECT sum(price) FROM sales) FROM sales WHERE id < 10");
  ExpectSame("SELECT 7 / 2, 7 / 2.0, 1 AS one");
}

TEST_F(Batches, WriteFilesWhereTheirRowsAre) {
  BatchOptions options{
      .partitions = 3, .small_bytes = 0, .broadcast_bytes = copied_bytes_, .split_bytes = 1, .folder = "/staging/files"};
  options.files = " TO 'dfs:///made/{attempt}.parquet' (FORMAT parquet, RETURN_STATS true)";
  auto told = RunBatch(fs_, "SELECT id, upper(item) AS \"An item\" FROM sales", tables_.find(), options, std::ref(job_));
  ASSERT_TRUE(told.ok()) << told.status();
  EXPECT_EQ(QueryTables::TextOf(**told, false).size(), 1 + 2u) << "a line for each file, and sales has two";
  tables_.Register("made");
  EXPECT_EQ(tables_.Plain("SELECT * FROM made", false), tables_.Plain("SELECT id, upper(item) AS \"An item\" FROM sales", false));
}

TEST_F(Batches, KeepAQueryWhoseErrorsAreRaisedByItself) {
  ExpectSame("SELECT coalesce(item, error('no item')) FROM sales WHERE id < 3000");
  ExpectSame("SELECT coalesce(item, error('no item')) FROM sales");
}

TEST_F(Batches, KnowTheMacrosOfASession) {
  const std::string macros = "CREATE SCHEMA pgc; CREATE MACRO pgc.twice(number) AS 2 * number;";
  const auto plan = PlanBatch(fs_, "SELECT pgc.twice(id) FROM sales", tables_.find(), {.macros = macros});
  ASSERT_TRUE(plan.ok()) << plan.status();
  EXPECT_EQ(plan->fragments[0].sql.find("twice"), std::string::npos) << plan->fragments[0].sql;
}

TEST_F(Batches, TakeParameters) {
  constexpr uint32_t kInt8 = 20;
  parameters_ = {{"1000", kInt8, false}, {"item 3", 0, false}, {std::nullopt, kInt8, false}};
  ExpectSame("SELECT count(*), $3::BIGINT FROM sales WHERE id < $1 AND item = $2");
  ExpectSame("SELECT count(*) FROM sales WHERE item = $2");
}

TEST_F(Batches, TellErrorsAsAnEngineDoes) {
  ExpectSame("SELECT CAST(item AS INTEGER) FROM sales");
  ExpectSame("SELECT nothing FROM sales");
  ExpectSame("SELECT 1 FROM nowhere");
}

TEST_F(Batches, LeaveNothingInTheEngineForTheNextTask) {
  const std::string good = "SELECT customer, count(*) FROM sales GROUP BY 1";
  const Lines expected = tables_.Plain(good, false);
  EXPECT_EQ(Batch(good, 3, false), expected);
  EXPECT_EQ(Batch("SELECT 1 // (count(*) - count(id)) FROM sales GROUP BY customer", 3, false), Lines{"error: division by zero"});
  EXPECT_EQ(Batch(good, 3, false), expected);
}

TEST_F(Batches, ShowAllTasksTheSameRandomRows) {
  tables_.Make("people", {"SELECT i AS id FROM range(200) t(i)"});
  tables_.Make("visits", Lines(3, "SELECT i % 200 AS id, md5(i::VARCHAR) AS token FROM range(2000) t(i)"));
  large_bytes_ = 0;
  for (const uint64_t small_bytes : {0u, 10'000u}) {
    for (const std::string drawn : {"(FROM people TABLESAMPLE bernoulli(50%))", "(FROM people TABLESAMPLE reservoir(50 ROWS))"}) {
      for (const std::string& sql :
           {"SELECT min(n) = 30 FROM (SELECT count(*) AS n FROM " + drawn + " JOIN visits USING (id) GROUP BY id)",
            "WITH w AS MATERIALIZED " + drawn +
                " SELECT count(*) = 30 * (SELECT count(*) FROM w) FROM w JOIN visits USING (id)"}) {
        BatchOptions options = OptionsFor(3);
        options.small_bytes = small_bytes;
        auto rows = RunBatch(fs_, sql, tables_.find(), options, std::ref(job_));
        ASSERT_TRUE(rows.ok()) << rows.status();
        EXPECT_EQ(QueryTables::TextOf(**rows, false).back(), "t|") << sql;
      }
    }
  }
}

TEST_F(Batches, DrawTheSampleOfAWithQueryOnce) {
  const std::string sql =
      "WITH s AS (SELECT id FROM sales TABLESAMPLE bernoulli(50%)) SELECT count(*) FROM (FROM s EXCEPT FROM s) LIMIT 1";
  EXPECT_EQ(Batch(sql, 3, false).back(), "0|");
}

TEST_F(Batches, DoNotTakeTheCopyOfAScanForTheScanThatIsDivided) {
  ExpectSame(
      "WITH w AS NOT MATERIALIZED (SELECT id, customer FROM sales) "
      "SELECT b.id, count(*) FROM w a JOIN (FROM w WHERE id < 8) b ON a.customer = b.customer GROUP BY b.id");
  ExpectSame(
      "WITH w AS NOT MATERIALIZED (SELECT id, id * 7 % 4000 AS k FROM sales) "
      "SELECT count(*) FROM (SELECT b.id // 4 FROM w a JOIN w b ON a.id = b.k GROUP BY b.id)");
}

TEST_F(Batches, PickAPercentileByItsSortKey) {
  large_bytes_ = 0;
  // This is how percentile_disc of an enum is translated.
  const std::string sql =
      "SELECT customer, list_extract(list_filter(list(item ORDER BY 9 - CAST(right(item, 1) AS INTEGER)), lambda k_value: "
      "k_value "
      "IS NOT NULL), tusk_percentile_subscript(0.3, count(item))) FROM sales GROUP BY customer";
  EXPECT_NE(Explain(sql, 3).find("tusk_range"), std::string::npos) << Explain(sql, 3);
  ExpectSame(sql);
}

TEST_F(Batches, SampleEachSplitIndependently) {
  // Each of the file's two row groups has each id once. The bounds are more than ten standard deviations from the means.
  tables_.Make("twice", {"SELECT i % 122880 AS id FROM range(245760) t(i)"});
  EXPECT_EQ(Batch("SELECT count(*) BETWEEN 23000 AND 26200, count(*) - count(DISTINCT id) BETWEEN 850 AND 1600 "
                  "FROM twice TABLESAMPLE bernoulli(10%)",
                  3, false)
                .back(),
            "t|t|");
  const std::string repeatable = "SELECT sum(id) FROM twice TABLESAMPLE bernoulli(10%) REPEATABLE (7)";
  EXPECT_EQ(Batch(repeatable, 3, false), tables_.Plain(repeatable, false));
}

TEST_F(Batches, DrawTheSameSampleInEachAttemptButNotInEachQuery) {
  const std::string sql = "SELECT id FROM sales TABLESAMPLE bernoulli(50%)";
  const RunJob run_twice = [&](mr::JobDescription job, const KeepRunning& keep_running) {
    EXPECT_TRUE(job_(job, keep_running).ok());
    const auto first = dfs::ReadWholeFile(*fs_, fs_->List(job.output).value().back().path, 1 << 20).value();
    job.output += "-again";
    Status done = job_(job, keep_running);
    EXPECT_GT(first.size(), 1000u);
    EXPECT_TRUE(first == dfs::ReadWholeFile(*fs_, fs_->List(job.output).value().back().path, 1 << 20).value());
    return done;
  };
  auto rows = RunBatch(fs_, sql, tables_.find(), OptionsFor(1), run_twice);
  ASSERT_TRUE(rows.ok()) << rows.status();
  EXPECT_NE(QueryTables::TextOf(**rows, false), Batch(sql, 1, false));
}

TEST_F(Batches, SortIntoOneFileIfTheDestinationAsksForIt) {
  large_bytes_ = 0;
  BatchOptions options = OptionsFor(3);
  options.files = std::string(kSortIntoOneFile) + " TO 'dfs:///sorted/{attempt}.parquet' (FORMAT parquet, RETURN_STATS true)";
  const std::string sql = "SELECT id FROM sales ORDER BY id DESC";
  ASSERT_TRUE(RunBatch(fs_, sql, tables_.find(), options, std::ref(job_)).ok());
  EXPECT_EQ(fs_->List("/sorted").value().size(), 1u);
  EXPECT_EQ(tables_.Plain("SELECT id FROM read_parquet('dfs:///sorted/*')", true), tables_.Plain(sql, true));
}

TEST_F(Batches, WriteAboutOneFileForEachPartition) {
  std::vector<std::string> files;
  for (int i = 0; i < 12; ++i)
    files.push_back(FormatSql("SELECT i AS id, i % 20 AS \"a country\" FROM range({}, {}) t(i)", i * 100, i * 100 + 100));
  tables_.Make("raw", files);
  const auto write = [&](const std::string& directory, const std::string& sql) {
    BatchOptions options = OptionsFor(4);
    options.files = FormatSql(
        " TO {} (FORMAT parquet, PARTITION_BY (\"a country\"), OVERWRITE_OR_IGNORE true, FILENAME_PATTERN '{attempt}-{uuid}', "
        "RETURN_STATS true)",
        SqlString(directory));
    const auto plan = PlanBatch(fs_, sql, tables_.find(), options);
    EXPECT_TRUE(RunBatch(fs_, sql, tables_.find(), options, std::ref(job_)).ok());
    const std::string written =
        FormatSql("read_parquet({}, hive_partitioning = true, filename = true)", SqlString(directory + "/*/*"));
    EXPECT_EQ(tables_.Plain("SELECT count(*), count(DISTINCT id) FROM " + written, false).back(), "1200|1200|");
    const int count = std::stoi(tables_.Plain("SELECT count(DISTINCT filename) FROM " + written, false).back());
    return std::pair(count, PlanText(plan.value()).find("tusk_range") != std::string::npos);
  };
  // Each of the three bounds may divide a partition.
  EXPECT_LE(write("dfs:///even", "SELECT * FROM raw").first, 20 + 3);
  EXPECT_EQ(write("dfs:///hot", "SELECT id, id // 5000 AS \"a country\" FROM raw"), std::pair(4, true)) << "all tasks share it";
  EXPECT_EQ(write("dfs:///static", "SELECT id, 7 AS \"a country\" FROM raw"), std::pair(12, false)) << "it needs no shuffle";
}

TEST_F(Batches, SortIntoRangesOfSimilarSize) {
  large_bytes_ = 0;
  BatchOptions options = OptionsFor(3);
  options.files = " TO 'dfs:///sorted/{attempt}.parquet' (FORMAT parquet, RETURN_STATS true)";
  ASSERT_TRUE(RunBatch(fs_, "SELECT id FROM sales ORDER BY id * id", tables_.find(), options, std::ref(job_)).ok());
  EXPECT_EQ(
      tables_
          .Plain(
              "SELECT count(*), min(n) > 700, bool_and(high - low + 1 = n), list(low ORDER BY filename) = list(low ORDER BY low) "
              "FROM (SELECT filename, count(*) AS n, min(id) AS low, max(id) AS high FROM read_parquet('dfs:///sorted/*', "
              "filename = true) GROUP BY 1)",
              false)
          .back(),
      "3|t|t|t|");
}

TEST_F(Batches, ReduceRowsBeforeTheyAreShuffled) {
  tables_.Make("events", Lines(2, "SELECT i AS id, i % 3 AS kind FROM range(20000) t(i)"));
  for (const char* sql : {"SELECT kind, sum(id) FROM events GROUP BY ROLLUP (kind)",
                          "SELECT sum(id) FROM (SELECT id FROM events UNION ALL SELECT id FROM sales UNION ALL SELECT 1)",
                          "SELECT count(DISTINCT kind), sum(DISTINCT id % 5), count(*) FROM events",
                          "SELECT id FROM events ORDER BY id LIMIT 5 OFFSET 5",
                          "SELECT id FROM events QUALIFY row_number() OVER (PARTITION BY kind ORDER BY id) <= 3"}) {
    EXPECT_EQ(Batch(sql, 3, false), tables_.Plain(sql, false)) << sql;
    EXPECT_LT(job_.sent_bytes, 20'000) << Explain(sql, 3);
  }
}

TEST_F(Batches, NameAnOperatorWhoseRowsAllGoToOneTask) {
  const std::string plan = Explain("SELECT lag(id) OVER (ORDER BY id) FROM sales", 3);
  EXPECT_NE(plan.find("1 task: /* not distributed: window without PARTITION BY */"), plan.npos) << plan;
  EXPECT_EQ(Explain("SELECT sum(id) FROM sales", 3).find("not distributed"), plan.npos);
}

TEST_F(Batches, CutChunksOfWideRowsByBytes) {
  const std::string sql = "SELECT id, [{'body': repeat(item, 20000)}] FROM sales WHERE id < 40 ORDER BY id";
  auto rows = RunBatch(fs_, sql, tables_.find(), OptionsFor(3), std::ref(job_));
  ASSERT_TRUE(rows.ok()) << rows.status();
  EXPECT_EQ((*rows)->Next().value(), 9u) << "the ninth row of 120 kB exceeds 1 MiB";
  EXPECT_TRUE(Batch(sql, 3, true) == tables_.Plain(sql, true));
}

TEST_F(Batches, LeaveWhatCannotBeRepeatedToOthers) {
  EXPECT_EQ(PlanBatch(fs_, "SELECT random() FROM sales", tables_.find(), {}).status().code(), Code::kUnimplemented);
  EXPECT_EQ(PlanBatch(fs_, "CREATE TABLE t (i INTEGER)", tables_.find(), {}).status().code(), Code::kUnimplemented);
}

}  // namespace
}  // namespace tusk::sql::jobs
