// The expected types, names and SQLSTATEs are those of PostgreSQL 15. tests/system/sql compares the values.
#include "sqlgateway/language/analyzer/analyzer.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "sqlgateway/language/dialect/parse.h"
#include "sqlgateway/language/functions/signature.h"
#include "tests/unit/sqlgateway/language/analyzer/example_catalog.h"

namespace tusk::sql::analyzer {
namespace {

// Returns what `describe` says of the statement, or the SQLSTATE of its error.
template <class Describe>
std::string Analyzing(const std::string& text, const Options& options, const Describe& describe) {
  const auto parsed = dialect::Parse(text, {});
  if (!parsed.ok()) return FromStatus(parsed.status()).code;
  ExampleCatalog catalog;
  const Result<Analyzed> analyzed = Analyze(parsed->at(0), options, catalog);
  if (!analyzed.ok()) return FromStatus(analyzed.status()).code;
  std::string list;
  for (const std::string& item : describe(*analyzed)) list += (list.empty() ? "" : ", ") + item;
  return list;
}

std::vector<std::string> ShownTypes(const std::vector<types::Type>& all) {
  std::vector<std::string> shown;
  shown.reserve(all.size());
  for (const types::Type& type : all) shown.push_back(types::DisplayName(type, true));
  return shown;
}

std::string ResultTypes(const std::string& text, const Options& options = {}) {
  return Analyzing(text, options, [](const Analyzed& analyzed) {
    return analyzed.columns ? ShownTypes(analyzed.columns->Types()) : std::vector<std::string>();
  });
}

std::string ParameterTypes(const std::string& text) {
  return Analyzing(text, {}, [](const Analyzed& analyzed) { return ShownTypes(analyzed.parameters); });
}

std::string ResultNames(const std::string& text) {
  return Analyzing(text, {}, [](const Analyzed& analyzed) {
    std::vector<std::string> names;
    for (const dialect::ResultColumn& column : analyzed.columns->columns) names.push_back(column.name);
    return names;
  });
}

TEST(Signatures, AreAllRead) { EXPECT_EQ(functions::BuiltIns().errors(), std::vector<std::string>()); }

TEST(Signatures, ReportWhatCannotBeRead) {
  const functions::SignatureTable table("function f(int4) -> int4 = $1\nfunction g(nothing) -> int4 = $1\nfunction h(int4\n");
  EXPECT_EQ(table.Find("f").size(), 1U);
  EXPECT_EQ(table.errors().size(), 2U);
}

TEST(Analyzer, TypesLiterals) {
  EXPECT_EQ(ResultTypes("SELECT 1, 2147483648, 9223372036854775808, 1.5, 'a', NULL, true"),
            "integer, bigint, numeric, numeric, text, text, boolean");
}

TEST(Analyzer, ResolvesOperators) {
  EXPECT_EQ(ResultTypes("SELECT a + 1, a + id, a + c, a / 2.0, a ^ 2, b || a, e || a FROM t"),
            "integer, bigint, numeric, numeric, double precision, text, integer[]");
  EXPECT_EQ(ResultTypes("SELECT d + 1, d - d, d + interval '1 day', b || '[1]' FROM t"),
            "date, integer, timestamp without time zone, text");
  EXPECT_EQ(ResultTypes("SELECT a = b FROM t"), "42883");
}

TEST(Analyzer, ResolvesFunctionsAndAggregates) {
  EXPECT_EQ(ResultTypes("SELECT round(a), round(c, 1), length(b), extract(year FROM d) FROM t"),
            "double precision, numeric, integer, numeric");
  EXPECT_EQ(ResultTypes("SELECT count(*), sum(a), sum(id), avg(a), max(c), array_agg(b) FROM t"),
            "bigint, bigint, numeric, numeric, numeric, text[]");
  EXPECT_EQ(ResultTypes("SELECT length(d) FROM t"), "42883");
}

TEST(Analyzer, FindsACommonType) {
  EXPECT_EQ(ResultTypes("SELECT a FROM t UNION SELECT f FROM u"), "double precision");
  EXPECT_EQ(ResultTypes("SELECT coalesce(a, id), CASE WHEN true THEN a ELSE 1.5 END, ARRAY[a, id] FROM t"),
            "bigint, numeric, bigint[]");
  EXPECT_EQ(ResultTypes("SELECT a FROM t JOIN u USING (a)"), "integer");
  EXPECT_EQ(ResultTypes("SELECT a FROM t UNION SELECT b FROM t"), "42804");
}

TEST(Analyzer, InfersTheTypesOfParameters) {
  EXPECT_EQ(ParameterTypes("SELECT $1 + 1, $2 FROM t WHERE id = ANY($3) AND d < $4 LIMIT $5"),
            "integer, text, bigint[], date, bigint");
  EXPECT_EQ(ParameterTypes("INSERT INTO u VALUES ($1, $2, $3)"), "bigint, smallint, double precision");
  EXPECT_EQ(ParameterTypes("UPDATE t SET e = $1 WHERE b LIKE $2"), "integer[], text");
  EXPECT_EQ(ParameterTypes("SELECT $0"), "42P02");
  EXPECT_EQ(ParameterTypes("SELECT $99999999"), "42P02");
}

TEST(Analyzer, NamesColumns) {
  EXPECT_EQ(ResultNames("SELECT 1, count(*), a::text, (SELECT max(f) FROM u), 2::int8, a AS \"A\" FROM t GROUP BY a"),
            "?column?, count, a, max, int8, A");
  EXPECT_EQ(ResultNames("SELECT * FROM t JOIN u USING (a)"), "a, id, b, c, d, e, id, f");
}

TEST(Analyzer, RefusesWhatPostgresRefuses) {
  EXPECT_EQ(ResultTypes("SELECT a FROM t, u"), "42702");
  EXPECT_EQ(ResultTypes("SELECT z FROM t"), "42703");
  EXPECT_EQ(ResultTypes("SELECT * FROM t, t"), "42712");
  EXPECT_EQ(ResultTypes("SELECT * FROM (SELECT 1 INTO v) s"), "42601");
  EXPECT_EQ(ResultTypes("SELECT DISTINCT ON (a) b FROM t ORDER BY b, a"), "42P10");
  EXPECT_EQ(ResultTypes("SELECT array_agg(DISTINCT a ORDER BY b) FROM t"), "42P10");
  EXPECT_EQ(ResultTypes("SELECT 1 FROM t WINDOW w AS (), w AS ()"), "42P20");
  EXPECT_EQ(ResultTypes("WITH RECURSIVE r(n) AS (SELECT 1::int8 UNION ALL SELECT count(*) FROM r) SELECT * FROM r"), "42P19");
  EXPECT_EQ(ResultTypes("INSERT INTO t (a) SELECT b FROM t"), "42804");
}

TEST(Analyzer, RefusesUnsupportedSyntaxByName) {
  for (const char* text : {"SELECT B'101'", "SELECT '1'::money", "SELECT '::1'::inet",
                           "SELECT * FROM (WITH x AS (DELETE FROM t RETURNING *) SELECT * FROM x) AS s",
                           "SELECT rank(1) WITHIN GROUP (ORDER BY a) FROM t", "SELECT (SELECT max((SELECT t.a))) FROM t",
                           "SELECT a AS x, a AS y FROM t GROUP BY x, ROLLUP (y)"}) {
    EXPECT_EQ(ResultTypes(text), "0A000") << text;
  }
}

TEST(Analyzer, CastsBetweenAnyTypesOnlyOnRequest) {
  const Options loose{.has_loose_types = true};
  EXPECT_EQ(ResultTypes("SELECT a = b FROM t", loose), "boolean");
  EXPECT_EQ(ResultTypes("SELECT a FROM t UNION SELECT b FROM t", loose), "text");
  EXPECT_EQ(ResultTypes("INSERT INTO t (a) SELECT b FROM t RETURNING a", loose), "integer");
}

}  // namespace
}  // namespace tusk::sql::analyzer
