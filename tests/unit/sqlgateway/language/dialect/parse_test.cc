#include "sqlgateway/language/dialect/parse.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "sqlgateway/language/dialect/source.h"

namespace tusk::sql::dialect {
namespace {

const Accepts kAcceptsAll = [](const std::string&) { return true; };

std::vector<Statement> StatementsIn(const std::string& text, const Accepts& accepts = {}) {
  auto parsed = Parse(text, accepts);
  if (!parsed.ok()) {
    const SqlError error = FromStatus(parsed.status());
    ADD_FAILURE() << text << ": " << error.code << " " << error.message;
    return {};
  }
  return std::move(parsed).value();
}

SqlError ErrorOf(const std::string& text, const Accepts& accepts = {}) {
  const auto parsed = Parse(text, accepts);
  return parsed.ok() ? SqlError{} : FromStatus(parsed.status());
}

TEST(Parse, DividesATextIntoItsStatements) {
  const std::vector<Statement> statements = StatementsIn(" SELECT 'ä;' ; /* x */ BEGIN;; COMMIT -- end");
  ASSERT_EQ(statements.size(), 3U);
  EXPECT_EQ(statements[0].text, "SELECT 'ä;'");
  EXPECT_EQ(statements[0].position, 1U);
  EXPECT_EQ(statements[1].text, "BEGIN");
  EXPECT_EQ(statements[1].position, 23U);
  EXPECT_EQ(statements[2].tag, "COMMIT");
  EXPECT_TRUE(StatementsIn("").empty());
  EXPECT_TRUE(StatementsIn(" ; -- nothing").empty());
}

TEST(Parse, CountsParameters) {
  const std::vector<Statement> statements = StatementsIn("SELECT $2::int[], $1 + $4::text");
  ASSERT_EQ(statements.size(), 1U);
  EXPECT_EQ(statements[0].parameters, 4);
}

TEST(Parse, GivesPostgresErrorWithItsPosition) {
  const SqlError error = ErrorOf("SELECT 'ä' FRM t x");
  EXPECT_EQ(error.code, "42601");
  EXPECT_EQ(error.message, "syntax error at or near \"t\"");
  EXPECT_EQ(error.position, 16U);
  const SqlError second = ErrorOf("SELECT 1; SELEC 2", [](const std::string&) { return false; });
  EXPECT_EQ(second.position, 11U);
}

TEST(Parse, TakesFilesWhereTablesStand) {
  const std::vector<Statement> statements =
      StatementsIn("SELECT * FROM 'dfs:///a/*.csv' AS t JOIN 'it''s.csv' u ON true, 'x.parquet'");
  ASSERT_EQ(statements.size(), 1U);
  EXPECT_EQ(statements[0].text, "SELECT * FROM 'dfs:///a/*.csv' AS t JOIN 'it''s.csv' u ON true, 'x.parquet'");
  const std::vector<Statement> insert = StatementsIn("INSERT INTO t SELECT * FROM 'a.csv'");
  ASSERT_EQ(insert.size(), 1U);
  EXPECT_EQ(insert[0].text, "INSERT INTO t SELECT * FROM 'a.csv'");
}

TEST(Parse, RefusesAPathThatItWouldCut) {
  const std::string path = "dfs:///" + std::string(57, 'a');
  EXPECT_EQ(ErrorOf("SELECT * FROM \"" + path + "\"").code, "42622");
  EXPECT_EQ(StatementsIn("SELECT * FROM \"" + path.substr(0, 63) + "\"").size(), 1U);
  EXPECT_EQ(StatementsIn("SELECT * FROM '" + path + "'").size(), 1U);
}

TEST(Parse, TakesNoOpenQuoteForAFile) {
  EXPECT_EQ(ErrorOf("SELECT 1, 'a FROM t").code, "42601");
  EXPECT_EQ(ErrorOf("SELECT * FROM 'a").code, "42601");
  EXPECT_EQ(ErrorOf("SELECT * FROM ''").code, "42601");
}

TEST(Parse, LeavesToDuckWhatOnlyDuckKnows) {
  const std::vector<Statement> statements = StatementsIn("BEGIN; SELECT a, $3 FROM t USING SAMPLE 3; SUMMARIZE t", kAcceptsAll);
  ASSERT_EQ(statements.size(), 3U);
  EXPECT_EQ(statements[1].tag, "SELECT");
  EXPECT_EQ(statements[1].parameters, 3);
  EXPECT_EQ(statements[1].position, 7U);
  EXPECT_EQ(std::get<Query>(statements[1].body).sql, "SELECT a, $3 FROM t USING SAMPLE 3");
  EXPECT_EQ(std::get<Query>(statements[2].body).sql, "SUMMARIZE t");
}

TEST(Parse, TakesCommonExtensionsWithoutDuck) {
  const std::vector<Statement> statements = StatementsIn(
      "CREATE VIEW v AS SELECT `a b`, `c``d`, FROM t GROUP BY ALL QUALIFY ok ORDER BY ALL DESC; SELECT qualify FROM t qualify");
  ASSERT_EQ(statements.size(), 2U);
  EXPECT_FALSE(statements[0].has_engine_query);
  EXPECT_EQ(std::get<CreateView>(statements[0].body).text,
            R"(SELECT "a b", "c`d" FROM t GROUP BY ALL QUALIFY true AND ok ORDER BY ALL DESC)");
  EXPECT_EQ(statements[1].text, "SELECT qualify FROM t qualify");
  for (const char* const wrong :
       {"SELECT , FROM t", "SELECT a,, FROM t", "SELECT f(a,)", "CREATE TABLE t (a int,)", "SELECT `a, b`c`"})
    EXPECT_EQ(ErrorOf(wrong).code, "42601") << wrong;
}

TEST(Parse, KeepsAQueryOfDucksInsideAStatement) {
  const auto ducks = [](const std::string& text) { return text.starts_with("SELECT") || text.starts_with("FROM"); };
  const std::vector<Statement> statements = StatementsIn(
      "CREATE TABLE t WITH (format = 'x') AS SELECT a FROM u USING SAMPLE 3; INSERT INTO t (a) FROM u; COPY (SELECT a FROM u "
      "USING SAMPLE 5) TO STDOUT",
      ducks);
  ASSERT_EQ(statements.size(), 3U);
  EXPECT_EQ(std::get<CreateTable>(statements[0].body).source->sql, "SELECT a FROM u USING SAMPLE 3");
  EXPECT_EQ(std::get<CreateTable>(statements[0].body).options, (Options{{"format", "x"}}));
  EXPECT_EQ(std::get<Insert>(statements[1].body).sql, "FROM u");
  EXPECT_EQ(std::get<Copy>(statements[2].body).query, "SELECT a FROM u USING SAMPLE 5");
  EXPECT_EQ(statements[1].text, "INSERT INTO t (a) FROM u");
}

TEST(Parse, PassesManyRowsAsTheyWereWritten) {
  std::string rows = "(1, 'a;''b')";
  for (int i = 0; i < 100'000; ++i) rows += ", (-2.5, NULL)";
  const std::vector<Statement> statements = StatementsIn("INSERT INTO s.t (a, b) VALUES " + rows + ";");
  ASSERT_EQ(statements.size(), 1U);
  const auto& insert = std::get<Insert>(statements[0].body);
  EXPECT_EQ(insert.table.schema, "s");
  const Source& source = *statements[0].source;
  EXPECT_EQ(source.text.substr(source.rows.begin, source.rows.end - source.rows.begin), rows);
  EXPECT_EQ(statements[0].text, "INSERT INTO s.t (a, b) VALUES " + rows);
}

TEST(Parse, ParsesRowsWithOtherValues) {
  std::string rows = "(1)";
  for (int i = 0; i < 2'000; ++i) rows += ", (DEFAULT)";
  EXPECT_EQ(StatementsIn("INSERT INTO t VALUES " + rows)[0].source->rows.end, 0U);
  EXPECT_EQ(ErrorOf("INSERT INTO t VALUES " + rows + ", (1").code, "42601");
}

}  // namespace
}  // namespace tusk::sql::dialect
