#include "sqlgateway/storage/tables/checks.h"

#include <gtest/gtest.h>

#include "sqlgateway/storage/tables/protocol_rules.h"
#include "sqlgateway/storage/tables/spark_expression.h"
#include "tests/unit/sqlgateway/storage/tables/example_table.h"

namespace tusk::sql::tables {
namespace {

std::string InEngineDialect(std::string_view expression) {
  const auto sql = SparkToEngineSql(expression, TwoColumns().fields);
  return sql.ok() ? *sql : "unsupported: " + sql.status().message();
}

TEST(SparkExpression, KeepsItsMeaningInTheEngine) {
  EXPECT_EQ(InEngineDialect("`A` / 2 > 0"), R"("a" * 1e0 / 2 > 0)");
  EXPECT_EQ(InEngineDialect(R"(b != "x" AND "b" <=> 'it\'s')"), R"("b" != 'x' AND "b" IS NOT DISTINCT FROM 'it''s')");
  EXPECT_EQ(InEngineDialect("b NOT LIKE 'x%'"), R"("b" NOT LIKE 'x%' ESCAPE '\')");
}

TEST(SparkExpression, NamesWhatCouldMeanSomethingElse) {
  EXPECT_EQ(InEngineDialect("log(a) > 1"), "unsupported: log");
  EXPECT_EQ(InEngineDialect("a ^ 2 > 1"), "unsupported: ^");
  EXPECT_EQ(InEngineDialect("a > 1L"), "unsupported: 1L");
  EXPECT_EQ(InEngineDialect("a > (SELECT 1)"), "unsupported: SELECT");
  EXPECT_EQ(InEngineDialect("b = 'open"), "unsupported: 'open");
}

TEST(SparkExpression, FollowsARenamedColumn) {
  EXPECT_EQ(RenameInSparkSql("year(year) > s.year OR b = 'year'", "year", "New year"), "year(`New year`) > s.year OR b = 'year'");
  EXPECT_EQ(RenameInSparkSql("b = 'a'", "a", "c"), std::nullopt);
}

TEST(StoredChecks, LetNullPassOnlyIfTuskMadeThem) {
  Metadata table = TwoColumns();
  table.configuration["delta.constraints.c"] = "a / 2 > 0";
  const std::vector<Constraint> as_in_spark{{"c", R"("a" * 1e0 / 2 > 0)", true}};
  EXPECT_EQ(Constraints(table), as_in_spark);
  table.name = "of_an_earlier_release";
  EXPECT_EQ(Constraints(table), (std::vector<Constraint>{{"c", "a / 2 > 0", false}}));
  table.configuration[kChecksHaveNotesProperty] = "true";
  EXPECT_EQ(Constraints(table), as_in_spark);

  PutStoredCheck({.name = "c", .condition = "coalesce(a > 0, true)", .sql = "a > 0"}, &table);
  EXPECT_EQ(Constraints(table), (std::vector<Constraint>{{"c", "a > 0", false}}));
  table.configuration["delta.constraints.c"] = "a / 2 > 0";
  EXPECT_EQ(Constraints(table), as_in_spark) << "the note is about a check that another writer has replaced";
}

}  // namespace
}  // namespace tusk::sql::tables
