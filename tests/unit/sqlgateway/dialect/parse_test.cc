#include "sqlgateway/dialect/parse.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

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

TEST(Parse, TellsParametersAndWhatCastsSayOfThem) {
  const std::vector<Statement> statements = StatementsIn("SELECT $2::int[], $1 + $4::text");
  ASSERT_EQ(statements.size(), 1U);
  EXPECT_EQ(statements[0].parameters, 4);
  EXPECT_EQ(statements[0].parameter_types, (std::vector<std::string>{"", "INTEGER[]", "", "VARCHAR"}));
  EXPECT_EQ(ErrorOf("SELECT $0").code, "42P02");
  EXPECT_EQ(ErrorOf("SELECT $99999999").code, "42P02");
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
  EXPECT_EQ(std::get<Query>(statements[0].body).sql,
            "SELECT * FROM 'dfs:///a/*.csv' AS t JOIN 'it''s.csv' AS u ON true, 'x.parquet'");
  EXPECT_EQ(statements[0].text, "SELECT * FROM 'dfs:///a/*.csv' AS t JOIN 'it''s.csv' u ON true, 'x.parquet'");
  const std::vector<Statement> insert = StatementsIn("INSERT INTO t SELECT * FROM 'a.csv'");
  ASSERT_EQ(insert.size(), 1U);
  EXPECT_EQ(std::get<Insert>(insert[0].body).sql, "SELECT * FROM 'a.csv'");
}

TEST(Parse, TakesNoOpenQuoteForAFile) {
  EXPECT_EQ(ErrorOf("SELECT 1, 'a FROM t").code, "42601");
  EXPECT_EQ(ErrorOf("SELECT * FROM 'a").code, "42601");
  EXPECT_EQ(ErrorOf("SELECT * FROM ''").code, "42601");
}

TEST(Parse, LeavesToDuckWhatOnlyDuckKnows) {
  const std::vector<Statement> statements = StatementsIn("BEGIN; SELECT a, $3 FROM t GROUP BY ALL; SUMMARIZE t", kAcceptsAll);
  ASSERT_EQ(statements.size(), 3U);
  EXPECT_EQ(statements[1].tag, "SELECT");
  EXPECT_EQ(statements[1].parameters, 3);
  EXPECT_EQ(statements[1].position, 7U);
  EXPECT_EQ(std::get<Query>(statements[1].body).sql, "SELECT a, $3 FROM t GROUP BY ALL");
  EXPECT_EQ(std::get<Query>(statements[2].body).sql, "SUMMARIZE t");
}

TEST(Parse, KeepsAQueryOfDucksInsideAStatement) {
  const auto ducks = [](const std::string& text) { return text.starts_with("SELECT") || text.starts_with("FROM"); };
  const std::vector<Statement> statements = StatementsIn(
      "CREATE TABLE t WITH (format = 'x') AS SELECT a FROM u GROUP BY ALL; INSERT INTO t (a) FROM u; COPY (SELECT a FROM u "
      "QUALIFY true) TO STDOUT",
      ducks);
  ASSERT_EQ(statements.size(), 3U);
  EXPECT_EQ(std::get<CreateTable>(statements[0].body).source->sql, "SELECT a FROM u GROUP BY ALL");
  EXPECT_EQ(std::get<CreateTable>(statements[0].body).options, (Options{{"format", "x"}}));
  EXPECT_EQ(std::get<Insert>(statements[1].body).sql, "FROM u");
  EXPECT_EQ(std::get<Copy>(statements[2].body).query, "SELECT a FROM u QUALIFY true");
  EXPECT_EQ(statements[1].text, "INSERT INTO t (a) FROM u");
}

TEST(Parse, PassesManyRowsAsTheyWereWritten) {
  std::string rows = "(1, 'a;''b')";
  for (int i = 0; i < 100'000; ++i) rows += ", (-2.5, NULL)";
  const std::vector<Statement> statements = StatementsIn("INSERT INTO s.t (a, b) VALUES " + rows + ";");
  ASSERT_EQ(statements.size(), 1U);
  const auto& insert = std::get<Insert>(statements[0].body);
  EXPECT_EQ(insert.table.schema, "s");
  EXPECT_EQ(insert.columns.size(), 2U);
  EXPECT_EQ(insert.sql, "VALUES " + rows);
  EXPECT_EQ(statements[0].text, "INSERT INTO s.t (a, b) VALUES " + rows);
}

TEST(Parse, ParsesRowsWithOtherValues) {
  std::string rows = "(1)";
  for (int i = 0; i < 2'000; ++i) rows += ", (DEFAULT)";
  EXPECT_FALSE(std::get<Insert>(StatementsIn("INSERT INTO t VALUES " + rows)[0].body).default_mark.empty());
  EXPECT_EQ(ErrorOf("INSERT INTO t VALUES " + rows + ", (1").code, "42601");
}

TEST(ParseView, MarksTheRelationsAndNotWhatWithDefines) {
  const auto words = [](const std::string& text) {
    const auto parsed = ParseView(text, "v/", {});
    const auto* statements = parsed.ok() ? &*parsed : nullptr;
    return statements == nullptr ? FromStatus(parsed.status()).message : std::get<Query>(statements->at(0).body).sql;
  };
  EXPECT_EQ(words("SELECT t.a FROM s.t, u"), "SELECT t.a FROM \"v/s\".t, \"v/\".u");
  // Inside WITH the name is still the table's, and behind the subquery again.
  EXPECT_EQ(words("WITH t AS (SELECT a FROM t) SELECT a FROM t"), "WITH t AS (SELECT a FROM \"v/\".t) SELECT a FROM t");
  EXPECT_EQ(words("SELECT a FROM (WITH t AS (SELECT 1 AS a) SELECT a FROM t) AS x, t"),
            "SELECT a FROM (WITH t AS (SELECT 1 AS a) SELECT a FROM t) AS x, \"v/\".t");
  EXPECT_EQ(words("WITH RECURSIVE t AS (SELECT 1 AS a UNION ALL SELECT a FROM t) SELECT a FROM t").find("v/"), std::string::npos);
}

TEST(ParseView, TellsWhatTheViewReads) {
  const auto parsed = ParseView("WITH x AS (SELECT a FROM s.t) SELECT a FROM x JOIN u USING (a)", "v/", {});
  EXPECT_EQ(parsed.value().at(0).relations, (std::vector<Name>{{"s", "t"}, {"", "u"}}));
}

}  // namespace
}  // namespace tusk::sql::dialect
