#include "sqlgateway/views/maintainer.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <memory>
#include <string>

#include "common/base/random.h"
#include "sqlgateway/execution/jobs/batch_plan.h"
#include "tests/harness/fake_file_system.h"
#include "tests/harness/test_seed.h"
#include "tests/unit/sqlgateway/api/test_tables.h"

namespace tusk::sql::views {
namespace {

// With kIndexes, every file gets an index as soon as it is searched. With kJobs, every change counts as large.
enum class ViewMethod : uint8_t { kScans, kIndexes, kJobs };

warehouse::WriteRunner RunnerLikeAJob(warehouse::Context& context, const std::string&, uint64_t bytes) {
  if (bytes == 0) return nullptr;
  return [&context](const std::string& select, const std::string& files) {
    EXPECT_THAT(select, ::testing::Not(::testing::HasSubstr("temp.main."))) << "a task cannot read a temporary table";
    return context.engine.Run(jobs::CopyText(select, files, "0"));
  };
}

class MaintainerTest : public ::testing::TestWithParam<ViewMethod> {
 protected:
  void SetUp() override {
    tables_.Do(
        "CREATE TABLE sales (shop int, amount int, at timestamp) WITH (delta.enableDeletionVectors = true); CREATE TABLE shops "
        "(shop int, region text)");
  }

  void Create(const std::string& query, const std::string& options = "") {
    ASSERT_NO_FATAL_FAILURE(tables_.Do("CREATE MATERIALIZED VIEW v WITH (refresh = 'continuous'" + options + ") AS " + query));
    ASSERT_NO_FATAL_FAILURE(Reopen());
    After("");
  }

  void Reopen() {
    auto opened =
        Maintainer::Open(job_.warehouse(), {"public", "v"},
                         GetParam() == ViewMethod::kIndexes ? IndexPolicy{0, 0, 0, false, 3000} : IndexPolicy(), clock_);
    ASSERT_TRUE(opened.ok()) << ToPlainStatus(opened.status());
    maintainer_ = std::move(opened).value();
    if (GetParam() == ViewMethod::kJobs) maintainer_->UseJobs(RunnerLikeAJob);
  }

  // Runs the statements and one micro-batch, and returns the columns of the view's rows.
  Lines After(const std::string& statements, const std::string& columns = "*") {
    if (!statements.empty()) tables_.Do(statements);
    if (!maintainer_) return {"there is no view"};
    const Result<bool> stepped = maintainer_->Step();
    EXPECT_TRUE(stepped.ok()) << ToPlainStatus(stepped.status());
    EXPECT_EQ(maintainer_->CheckInvariants(), OkStatus());
    return tables_.Rows("SELECT " + columns + " FROM v ORDER BY ALL");
  }

  static std::string Sale(int shop, int amount, int second = 0) {
    return "INSERT INTO sales VALUES (" + std::to_string(shop) + ", " + std::to_string(amount) +
           ", '2026-01-01 00:00:" + std::to_string(second) + "');";
  }

  std::string RefusalOf(const std::string& query) {
    warehouse::Context context = tables_.warehouse().NewContext("plan");
    ViewQueries queries(context);
    return ToPlainStatus(PlanView(queries, query, {}).status()).message();
  }

  SimulatedClock clock_;
  testing::FakeFileSystem files_;
  TestTables tables_{files_}, job_{files_};
  std::unique_ptr<Maintainer> maintainer_;
};

INSTANTIATE_TEST_SUITE_P(Methods, MaintainerTest, ::testing::Values(ViewMethod::kScans, ViewMethod::kIndexes, ViewMethod::kJobs));

TEST_P(MaintainerTest, KeepsDuplicateRowsOfAFilter) {
  Create("SELECT shop FROM sales WHERE amount > 1");
  EXPECT_EQ(After(Sale(1, 1) + Sale(1, 2) + Sale(1, 3)), (Lines{"1", "1"}));
  EXPECT_EQ(After("DELETE FROM sales WHERE amount = 3"), Lines{"1"});
  EXPECT_EQ(maintainer_->position().recomputations, 1);
}

TEST_P(MaintainerTest, SubtractsRemovedRowsAndDropsEmptyGroups) {
  Create("SELECT s.shop / 10 AS tens, count(*), sum(amount) FROM sales AS s GROUP BY shop / 10");
  EXPECT_EQ(After(Sale(11, 5) + Sale(12, 7) + Sale(20, 1)), (Lines{"1|2|12", "2|1|1"}));
  EXPECT_EQ(After("UPDATE sales SET amount = NULL WHERE shop < 20; DELETE FROM sales WHERE shop = 20"), Lines{"1|2|NULL"});
  EXPECT_EQ(maintainer_->position().recomputations, 1);
}

TEST_P(MaintainerTest, ReplacesAKeyByAnEqualOneOfAnotherForm) {
  tables_.Do("CREATE TABLE invoices (term interval); INSERT INTO invoices VALUES ('1 mon')");
  Create("SELECT CAST(DATE '2026-02-01' + term AS date) AS due, count(*) FROM invoices GROUP BY term");
  EXPECT_EQ(After("UPDATE invoices SET term = '30 days'"), Lines{"2026-03-03|1"});
}

TEST_P(MaintainerTest, ExpandsAnArrayOnlyAfterNumberingItsRow) {
  const std::string ranked = "row_number() OVER (ORDER BY at) AS n FROM sales) AS r WHERE n = 1";
  Create("SELECT x FROM (SELECT unnest(ARRAY[shop, amount]) AS x, " + ranked);
  EXPECT_EQ(After(Sale(1, 2, 1) + Sale(3, 4, 2)), (Lines{"1", "2"}));
}

TEST_P(MaintainerTest, FindsTheNextMaximumAfterADelete) {
  Create("SELECT max(amount), count(*) FROM sales");
  EXPECT_EQ(After(""), Lines{"NULL|0"});
  EXPECT_EQ(After(Sale(1, 5) + Sale(1, 9)), Lines{"9|2"});
  EXPECT_EQ(After("DELETE FROM sales WHERE amount = 9"), Lines{"5|1"});
}

TEST_P(MaintainerTest, JoinsRowsThatArriveOnBothSidesOnce) {
  Create("SELECT region, amount FROM sales JOIN shops USING (shop)");
  EXPECT_EQ(After(Sale(1, 5) + Sale(2, 6) + "INSERT INTO shops VALUES (1, 'north')"), Lines{"north|5"});
  EXPECT_EQ(After("UPDATE shops SET shop = 2"), Lines{"north|6"});
}

TEST_P(MaintainerTest, FollowsTheNullableSidesOfOuterJoinsWithoutRecomputing) {
  tables_.Do("CREATE TABLE regions (name varchar(9), boss text)");
  Create("SELECT amount, boss FROM regions RIGHT JOIN (sales AS s LEFT JOIN shops USING (shop)) ON region = regions.name");
  EXPECT_EQ(After(Sale(1, 5) + Sale(2, 6)), (Lines{"5|NULL", "6|NULL"}));
  EXPECT_EQ(After("INSERT INTO shops VALUES (1, 'north'); INSERT INTO regions VALUES ('north', 'ann')"),
            (Lines{"5|ann", "6|NULL"}));
  EXPECT_EQ(After("INSERT INTO regions VALUES ('north', 'bob')"), (Lines{"5|ann", "5|bob", "6|NULL"}));
  EXPECT_EQ(After("UPDATE shops SET shop = 2"), (Lines{"5|NULL", "6|ann", "6|bob"}));
  EXPECT_EQ(After("DELETE FROM regions"), (Lines{"5|NULL", "6|NULL"}));
  EXPECT_EQ(maintainer_->position().recomputations, 1);
}

TEST_P(MaintainerTest, FollowsBothSidesOfAFullJoinWithoutRecomputing) {
  Create("SELECT shop, amount, region FROM sales FULL JOIN shops USING (shop)");
  EXPECT_EQ(After(Sale(1, 5) + "INSERT INTO shops VALUES (2, 'north'), (NULL, 'none')"),
            (Lines{"1|5|NULL", "2|NULL|north", "NULL|NULL|none"}));
  EXPECT_EQ(After(Sale(2, 6) + Sale(2, 7) + "UPDATE shops SET shop = 1 WHERE shop IS NULL"),
            (Lines{"1|5|none", "2|6|north", "2|7|north"}));
  EXPECT_EQ(After("UPDATE sales SET shop = NULL WHERE amount < 7"),
            (Lines{"1|NULL|none", "2|7|north", "NULL|5|NULL", "NULL|6|NULL"}));
  EXPECT_EQ(maintainer_->position().recomputations, 1);
}

TEST_P(MaintainerTest, TellsZeroFromMinusZero) {
  tables_.Do("CREATE TABLE readings (id int, f float8); INSERT INTO readings VALUES (1, '-0'), (2, '-0'), (3, 'NaN'), (4, 0)");
  Create("SELECT f FROM readings");
  const std::string counts = "count(*) FILTER (WHERE f::text = '-0'), count(*)";
  EXPECT_EQ(After("UPDATE readings SET f = 0 WHERE id IN (1, 3)", counts), Lines{"1|4"});
  EXPECT_EQ(After("UPDATE readings SET f = -f", counts), Lines{"3|4"});
}

TEST_P(MaintainerTest, KeepsMinusZeroAmongTheFirstRows) {
  tables_.Do("CREATE TABLE readings (id int, f float8)");
  Create("SELECT * FROM readings ORDER BY id LIMIT 5");
  EXPECT_EQ(After("INSERT INTO readings VALUES (1, 0), (2, '-0')", "id, f::text"), (Lines{"1|0", "2|-0"}));
}

TEST_P(MaintainerTest, RoundsAQuotientThatHasPassedThroughItsState) {
  Create("SELECT max(total) FROM (SELECT sum(amount / 3.0) AS total FROM sales GROUP BY shop) AS totals");
  EXPECT_EQ(After(Sale(1, 1)), Lines{"0.33333333333333333"});
  EXPECT_EQ(After(Sale(1, 1)), Lines{"0.66666666666666667"});
}

TEST_P(MaintainerTest, FailsRatherThanRoundAnExactNumeric) {
  for (const std::string value : {"sum(amount * 0.0000000001 * 0.0000000001)", "amount * 0.0000000001 * 0.0000000001",
                                  "trim_scale(amount + 0.123456789012) * 0.123456789012"}) {
    Create("SELECT " + value + " AS n FROM sales");
    tables_.Do(Sale(1, 1));
    EXPECT_THAT(ToPlainStatus(maintainer_->Step().status()).message(), ::testing::HasSubstr("does not fit")) << value;
    tables_.Do("DROP MATERIALIZED VIEW v; DELETE FROM sales");
  }
}

TEST_P(MaintainerTest, RecomputesAnOuterJoinThatHasNoEquality) {
  Create("SELECT amount, region FROM sales LEFT JOIN shops ON shops.shop < sales.shop");
  EXPECT_EQ(After(Sale(1, 5) + Sale(2, 6)), (Lines{"5|NULL", "6|NULL"}));
  EXPECT_EQ(After("INSERT INTO shops VALUES (1, 'north')"), (Lines{"5|NULL", "6|north"}));
  EXPECT_EQ(maintainer_->position().recomputations, 2);
}

// The rows of one key span several chunks of an index, and most keys are in none of the searches.
TEST_P(MaintainerTest, FindsKeysInFilesOfManyChunks) {
  tables_.Do("INSERT INTO sales SELECT CASE WHEN n <= 5000 THEN 0 ELSE n END, n, NULL FROM generate_series(1, 12000) AS n");
  Create("SELECT shop, count(*) AS n, max(amount) AS top FROM sales GROUP BY shop");
  const std::string totals = "count(*), sum(n), sum(top)";
  EXPECT_EQ(After("", totals), Lines{"7001|12000|59508500"});
  EXPECT_EQ(After("DELETE FROM sales WHERE amount IN (5000, 12000)", totals), Lines{"7000|11998|59496499"});
  EXPECT_EQ(After("INSERT INTO sales SELECT n, 0, NULL FROM generate_series(9001, 12000) AS n", totals),
            Lines{"7001|14998|59496499"});
  // By now the indexes have all of their parts, and each row is in one of them.
  EXPECT_EQ(After("INSERT INTO sales SELECT n, 0, NULL FROM generate_series(5001, 12000) AS n", totals),
            Lines{"7001|21998|59496499"});
  EXPECT_EQ(maintainer_->position().recomputations, 1);
  EXPECT_EQ(maintainer_->lookup().indexed_searches() > 0, GetParam() == ViewMethod::kIndexes);
}

TEST_P(MaintainerTest, GroupsByKeysThatHaveNoIndex) {
  Create("SELECT ARRAY[shop] AS shops, amount / 4.0 AS part, count(*), bool_or(at IS NULL) FROM sales GROUP BY 1, 2");
  EXPECT_EQ(After(Sale(1, 1) + Sale(1, 2) + Sale(2, 2), "count, bool_or"), (Lines{"1|f", "1|f", "1|f"}));
  EXPECT_EQ(After("INSERT INTO sales VALUES (1, 2, NULL)", "count, bool_or"), (Lines{"1|f", "1|f", "2|t"}));
  EXPECT_EQ(After("DELETE FROM sales WHERE at IS NULL OR shop = 2", "count, bool_or"), (Lines{"1|f", "1|f"}));
}

TEST_P(MaintainerTest, KeepsTheLatestRowOfEachKey) {
  Create(
      "SELECT shop, amount FROM (SELECT *, row_number() OVER (PARTITION BY shop ORDER BY at DESC) AS n FROM sales) t WHERE n = "
      "1");
  EXPECT_EQ(After(Sale(1, 5, 20)), Lines{"1|5"});
  EXPECT_EQ(After(Sale(1, 6, 10)), Lines{"1|5"});
  EXPECT_EQ(After(Sale(1, 7, 30)), Lines{"1|7"});
}

TEST_P(MaintainerTest, MergesAndSplitsSessions) {
  Create(
      "SELECT count(*) FROM TABLE(SESSION(TABLE sales PARTITION BY shop, DESCRIPTOR(at), INTERVAL '10' SECOND)) "
      "GROUP BY shop, window_start, window_end");
  EXPECT_EQ(After(Sale(1, 1, 10) + Sale(1, 1, 30)), (Lines{"1", "1"}));
  EXPECT_EQ(After(Sale(1, 2, 20)), Lines{"3"});
  EXPECT_EQ(After("DELETE FROM sales WHERE amount = 2"), (Lines{"1", "1"}));
}

TEST_P(MaintainerTest, ShowsAWindowWhenTheWatermarkClosesItAndCorrectsItForLateRows) {
  Create(
      "SELECT window_end, sum(amount) AS total FROM TABLE(TUMBLE(TABLE sales, DESCRIPTOR(at), INTERVAL '20' SECOND)) "
      "GROUP BY window_start, window_end",
      ", watermark = '5 seconds'");
  EXPECT_EQ(After(Sale(1, 1, 10) + Sale(1, 2, 24), "total"), Lines{});
  EXPECT_EQ(After(Sale(1, 4, 25), "total"), Lines{"1"});
  EXPECT_EQ(After(Sale(1, 8, 11), "total"), Lines{"9"});
  EXPECT_EQ(maintainer_->position().late_rows, 1);
}

TEST_P(MaintainerTest, ContinuesWhereAnotherHasCommittedAndEndsThatOne) {
  Create("SELECT sum(amount) FROM sales");
  EXPECT_EQ(After(Sale(1, 5)), Lines{"5"});
  const std::unique_ptr<Maintainer> earlier = std::move(maintainer_);
  ASSERT_NO_FATAL_FAILURE(Reopen());
  EXPECT_EQ(After(Sale(1, 2)), Lines{"7"});
  EXPECT_EQ(earlier->Step().status().code(), Code::kAborted);
  EXPECT_EQ(maintainer_->position().recomputations, 1);
}

TEST_P(MaintainerTest, RefusesQueriesThatItCannotMaintainWithTheReason) {
  using ::testing::HasSubstr;
  EXPECT_THAT(RefusalOf("SELECT *, now() FROM sales"), HasSubstr("clock"));
  EXPECT_THAT(RefusalOf("WITH s AS (SELECT * FROM sales WHERE random() < 0.5) SELECT * FROM s"), HasSubstr("random"));
  EXPECT_THAT(RefusalOf("SELECT * FROM shops WHERE shop IN (SELECT shop FROM sales TABLESAMPLE bernoulli(5))"),
              HasSubstr("TABLESAMPLE"));
}

TEST_P(MaintainerTest, CountsDistinctValuesAndKeepsTheFirstGroups) {
  Create("SELECT shop, count(DISTINCT amount), count(*) AS n FROM sales GROUP BY shop ORDER BY 2 DESC, shop LIMIT 1");
  EXPECT_EQ(After(Sale(1, 5, 1) + Sale(1, 5, 2) + Sale(2, 6) + Sale(2, 7)), Lines{"2|2|2"});
  EXPECT_EQ(After(Sale(2, 8)), Lines{"2|3|3"});
  ASSERT_NO_FATAL_FAILURE(Reopen());
  EXPECT_EQ(After("DELETE FROM sales WHERE amount > 6"), Lines{"1|1|2"});
  EXPECT_EQ(maintainer_->position().recomputations, 1);
}

TEST_P(MaintainerTest, FollowsACorrelatedSubqueryInOneBranchOfAUnion) {
  Create(
      "SELECT amount FROM sales WHERE NOT EXISTS (SELECT FROM shops WHERE shop = sales.shop) UNION ALL SELECT -shop FROM shops");
  EXPECT_EQ(After(Sale(1, 5) + Sale(2, 6)), (Lines{"5", "6"}));
  EXPECT_EQ(After("INSERT INTO shops VALUES (1, 'north')"), (Lines{"-1", "6"}));
  EXPECT_EQ(After("UPDATE shops SET shop = 2"), (Lines{"-2", "5"}));
  EXPECT_EQ(maintainer_->position().recomputations, 1);
}

TEST_P(MaintainerTest, SelectsColumnsThatDependOnAGroupedPrimaryKey) {
  tables_.Do("CREATE TABLE owners (shop int PRIMARY KEY, name text); INSERT INTO owners VALUES (1, 'ann')");
  Create("SELECT name, count(DISTINCT amount) FROM owners AS o JOIN sales AS s ON s.shop = o.shop GROUP BY o.shop");
  EXPECT_EQ(After(Sale(1, 5) + Sale(1, 6)), Lines{"ann|2"});
  EXPECT_EQ(After("UPDATE owners SET name = 'bob'"), Lines{"bob|2"});
  EXPECT_EQ(maintainer_->position().recomputations, 1);
}

TEST_P(MaintainerTest, WritesNoCheckpointIntoADroppedView) {
  const std::string lines = R"({"protocol":{"minReaderVersion":1,"minWriterVersion":2}})";
  EXPECT_FALSE(job_.warehouse().catalog().format().write("/dropped/_delta_log/checkpoint", lines).ok());
  EXPECT_FALSE(files_.Exists("/dropped").value());
  ASSERT_EQ(job_.warehouse().catalog().files().Mkdirs("/kept"), OkStatus());
  EXPECT_EQ(job_.warehouse().catalog().format().write("/kept/checkpoint", lines), OkStatus());
}

TEST_P(MaintainerTest, LosesAllRowsOfNotInToANull) {
  Create("SELECT amount FROM sales WHERE shop NOT IN (SELECT shop FROM shops)");
  EXPECT_EQ(After(Sale(1, 5) + "INSERT INTO sales VALUES (NULL, 6)"), (Lines{"5", "6"}));
  EXPECT_EQ(After("INSERT INTO shops VALUES (2)"), Lines{"5"});
  EXPECT_EQ(After("INSERT INTO shops VALUES (NULL)"), Lines{});
}

TEST_P(MaintainerTest, CorrectsTheNeighborOfARowThatArrivesLate) {
  Create("SELECT amount, lag(amount) OVER w FROM sales WINDOW w AS (PARTITION BY shop ORDER BY at)");
  EXPECT_EQ(After(Sale(1, 1, 10) + Sale(1, 3, 30)), (Lines{"1|NULL", "3|1"}));
  EXPECT_EQ(After(Sale(1, 2, 20)), (Lines{"1|NULL", "2|1", "3|2"}));
  EXPECT_EQ(maintainer_->position().recomputations, 1);
}

TEST_P(MaintainerTest, MergesVariancesOfValuesThatAreFarFromZero) {
  Create("SELECT stddev(amount), var_pop(CAST(amount AS float8) + 1e12) FROM sales");
  EXPECT_EQ(After(Sale(1, 1)), Lines{"NULL|0"});
  EXPECT_EQ(After(Sale(1, 3), "stddev = 1.4142135623730950, var_pop"), Lines{"t|1"});
}

TEST_P(MaintainerTest, DropsRowsThatLeaveTheLastHourAndCommitsNothingMeanwhile) {
  Create("SELECT sum(amount) FROM sales WHERE at > now() - interval '1 hour' AND at <= now()");
  const std::string now = "to_timestamp(" + std::to_string(clock_.WallMillis() / 1000) + ")";
  EXPECT_EQ(After("INSERT INTO sales VALUES (1, 1, " + now + "), (1, 2, " + now + " + interval '40 minutes')"), Lines{"1"});
  for (const char* total : {"1", "3", "2", "NULL"}) {
    clock_.Advance(std::chrono::minutes(26));
    ASSERT_NO_FATAL_FAILURE(Reopen());
    EXPECT_EQ(After(""), Lines{total});
  }
  EXPECT_EQ(maintainer_->position().batches, 5);
  EXPECT_EQ(maintainer_->position().recomputations, 1);
}

TEST_P(MaintainerTest, BeginsAgainWhenAnOrdinaryViewIsReplaced) {
  tables_.Do("CREATE VIEW chosen (a) AS SELECT amount FROM sales");
  Create("SELECT sum(a) FROM chosen");
  EXPECT_EQ(After(Sale(1, 5) + Sale(1, 7)), Lines{"12"});
  tables_.Do("CREATE OR REPLACE VIEW chosen (a) AS SELECT max(amount) FROM sales GROUP BY shop");
  EXPECT_EQ(maintainer_->Step().status().code(), Code::kAborted);
  ASSERT_NO_FATAL_FAILURE(Reopen());
  EXPECT_EQ(After(""), Lines{"7"});
  EXPECT_EQ(maintainer_->DeleteUnused(), OkStatus());
  EXPECT_EQ(After(Sale(2, 1)), Lines{"8"});
}

TEST_P(MaintainerTest, PassesOnlyClosedWindowsToLaterSteps) {
  Create(
      "SELECT max(n) FROM (SELECT count(DISTINCT amount) AS n FROM TABLE(TUMBLE(TABLE sales, DESCRIPTOR(at), INTERVAL '20' "
      "SECOND)) "
      "GROUP BY window_start, window_end)",
      ", watermark = '5 seconds'");
  EXPECT_EQ(After(Sale(1, 1, 10) + Sale(1, 2, 24) + Sale(1, 3, 25)), Lines{"1"});
  ASSERT_NO_FATAL_FAILURE(Reopen());
  EXPECT_EQ(After(Sale(1, 4, 45)), Lines{"2"});
}

TEST_P(MaintainerTest, EqualsAModelThroughRandomChangesAndRestarts) {
  Random random(TestSeed());
  Create(
      "SELECT window_end, sum(amount) AS total FROM TABLE(TUMBLE(TABLE sales, DESCRIPTOR(at), INTERVAL '10' SECOND)) "
      "GROUP BY window_start, window_end",
      ", watermark = '5 seconds'");
  std::map<int, int> second_of_amount;
  int watermark = 0;
  for (int amount = 1; amount <= 25 && !HasFailure(); ++amount) {
    std::string statement;
    if (random.OneIn(4)) {
      const int deleted = static_cast<int>(random.Below(static_cast<uint64_t>(amount)));
      statement = "DELETE FROM sales WHERE amount = " + std::to_string(deleted);
      second_of_amount.erase(deleted);
    } else {
      const int second = 10 + amount + static_cast<int>(random.Below(20));
      statement = Sale(1, amount, second);
      second_of_amount[amount] = second;
      watermark = std::max(watermark, second - 5);
    }
    std::map<int, int> totals;
    for (const auto& [sold, second] : second_of_amount) totals[second / 10 * 10 + 10] += sold;
    Lines closed;
    for (const auto& [window_end, total] : totals) {
      if (window_end <= watermark) closed.push_back(std::to_string(total));
    }
    if (random.OneIn(6)) Reopen();
    EXPECT_THAT(After(statement, "total"), ::testing::UnorderedElementsAreArray(closed)) << statement;
  }
}

}  // namespace
}  // namespace tusk::sql::views
