#include "sqlgateway/language/dialect/references.h"

#include <gtest/gtest.h>

#include "sqlgateway/language/dialect/parameter_row.h"

namespace tusk::sql::dialect {
namespace {

// Returns the names that the query may read from the table t, or * for all.
std::string ColumnsReadFromT(const std::string& query) {
  std::string list;
  for (const Reference& reference : ReferencesIn(query)) {
    if (reference.kind != Reference::Kind::kRelation || reference.name.name != "t") continue;
    if (reference.all_columns) return "*";
    for (const std::string& column : reference.columns) list += column;
  }
  return list;
}

TEST(References, HaveTheColumnsInTheScopeOfTheirRelation) {
  EXPECT_EQ(ColumnsReadFromT("SELECT t.a, u.b, c FROM t JOIN u USING (d)"), "acd");
  EXPECT_EQ(ColumnsReadFromT("WITH w AS (SELECT a FROM t) SELECT *, b FROM w"), "a");
  EXPECT_EQ(ColumnsReadFromT("SELECT count(*) FROM t AS x WHERE EXISTS (SELECT * FROM u WHERE u.a = x.b)"), "b");
  EXPECT_EQ(ColumnsReadFromT("WITH t AS (SELECT 1) SELECT * FROM t"), "");
}

TEST(References, KnowWhenAllColumnsAreRead) {
  for (const char* query : {"SELECT * FROM u, t", "SELECT x.* FROM t AS x", "SELECT t FROM t", "SELECT 1 FROM t NATURAL JOIN u",
                            "SELECT 1 FROM t AS x (a)"})
    EXPECT_EQ(ColumnsReadFromT(query), "*") << query;
}

TEST(References, AreFoundBesideAPath) {
  const std::string text = "SELECT 1 FROM 'dfs:///a' AS a, t JOIN 'dfs:///b' ON true";
  const auto replace = [](const Reference& reference) { return std::optional("<" + reference.name.name + ">"); };
  EXPECT_EQ(ReplaceReferences(text, ReferencesIn(text), replace), "SELECT 1 FROM <dfs:///a> AS a, <t> JOIN <dfs:///b> ON true");
}

TEST(References, IncludeTheStringThatNamesASequence) {
  const std::string text = "nextval('s'::regclass) + length('s')";
  const auto replace = [](const Reference& reference) {
    return reference.kind == Reference::Kind::kSequence ? std::optional("'a." + reference.name.name + "'") : std::nullopt;
  };
  EXPECT_EQ(ReplaceReferences(text, ReferencesInExpression(text), replace), "nextval('a.s'::regclass) + length('s')");
}

TEST(ParameterRow, HasParametersConstantsAndCasts) {
  const auto row = FindParameterRow("insert into s.\"T\" (a, b, c) values ($2::numeric(5, 2), 'x$1', $1);");
  ASSERT_TRUE(row);
  EXPECT_EQ(row->head, "insert into s.\"T\" (a, b, c) ");
  EXPECT_EQ(row->values, " tusk_p2 ::numeric(5, 2), 'x$1',  tusk_p1 ");
  EXPECT_EQ(row->parameters, 2U);
}

TEST(ParameterRow, IsNotFoundWhereARowCouldDependOnThoseBeforeIt) {
  for (const char* text : {"INSERT INTO t VALUES ($1, (SELECT max(a) FROM t))", "INSERT INTO t VALUES ($1, f())",
                           "INSERT INTO t VALUES ($1::int + f())", "INSERT INTO t VALUES ($1::bool AND f(1))",
                           "INSERT INTO t VALUES ($1) ON CONFLICT DO NOTHING", "INSERT INTO t VALUES ($1) RETURNING a",
                           "INSERT INTO t VALUES ($1), ($2)", "INSERT INTO t SELECT 1 UNION VALUES ($1)",
                           "INSERT INTO t VALUES (1)", "INSERT INTO t VALUES ($1"})
    EXPECT_FALSE(FindParameterRow(text)) << text;
}

}  // namespace
}  // namespace tusk::sql::dialect
