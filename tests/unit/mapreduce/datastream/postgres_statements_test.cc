#include "mapreduce/datastream/connectors/postgres_statements.h"

#include <gmock/gmock.h>

#include "mapreduce/datastream/connectors/postgres.h"

namespace tusk::stream {
namespace {

std::vector<PostgresStatement> StatementsFor(const PostgresStatements& statements, const std::vector<std::string>& records) {
  std::vector<PostgresRow> rows;
  for (const std::string& record : records) rows.push_back(statements.Parse(rows.size(), record).value());
  return statements.Write(rows);
}

TEST(PostgresStatements, WriteTheLastChangeOfEachKeyInOrder) {
  const auto statements = PostgresStatements::Make("t", {"k", "_change_type", "v\"; --"}, {"k"}).value();
  const auto written = StatementsFor(statements, {"1,,old\n", "2,upsert,\n", "3,insert,\"\"", "1,DELETE,\n"});
  ASSERT_EQ(written.size(), 2u);
  EXPECT_EQ(written[0].sql, R"(INSERT INTO t AS target ("k", "v""; --") VALUES ($1, $2), ($3, $4) ON CONFLICT ("k") )"
                            R"(DO UPDATE SET "v""; --" = excluded."v""; --")");
  EXPECT_EQ(written[0].parameters, (std::vector<PostgresValue>{"2", std::nullopt, "3", ""}));
  EXPECT_EQ(written[1].sql, R"(DELETE FROM t WHERE ("k") IN (($1)))");
  EXPECT_EQ(written[1].parameters, std::vector<PostgresValue>{"1"});
}

TEST(PostgresStatements, StayBelowTheProtocolsLimitOfParameters) {
  std::vector<std::string> columns;
  for (int i = 0; i < 1600; ++i) columns.push_back(std::to_string(i));
  size_t parameters = 0;
  for (const auto& statement :
       StatementsFor(PostgresStatements::Make("t", columns, {}).value(), std::vector(50, std::string(1599, ',')))) {
    EXPECT_LE(statement.parameters.size(), 65'535u);
    parameters += statement.parameters.size();
  }
  EXPECT_EQ(parameters, 50u * 1600);
}

TEST(PostgresStatements, RefuseRecordsThatWouldBeStoredAsSomethingElse) {
  const auto statements = PostgresStatements::Make("t", {"k", "v", "_change_type"}, {"k"}).value();
  for (const std::string& record :
       std::vector<std::string>{",a,", "1,a", "1,a,merge", "1,\"a,", "1,a,\n2,b,", std::string("1,a\0b,", 6)})
    EXPECT_EQ(statements.Parse(0, record).status().code(), Code::kInvalidArgument) << record;
  EXPECT_TRUE(PostgresStatements::Make("t", {"only"}, {}).value().Parse(0, "\n").ok());
}

TEST(AsPostgresRow, TellsNullFromEmptyTextAndWritesTimesInUtc) {
  using namespace std::chrono;
  std::string line;
  AsPostgresRow()(std::tuple(std::optional<int>(), std::pair("", "a\"b"), sys_time<milliseconds>(milliseconds(-1)),
                             sys_days(year(0) / 2 / 29)),
                  &line);
  EXPECT_EQ(line, ",\"\",\"a\"\"b\",1969-12-31 23:59:59.999000+00,0001-02-29 00:00:00.000000+00 BC\n");
}

}  // namespace
}  // namespace tusk::stream
