#include "sqlgateway/dialect/result_columns.h"

#include <gtest/gtest.h>

#include "sqlgateway/dialect/parse.h"

namespace tusk::sql::dialect {
namespace {

// "t.a v.x -": a column of each of these, and one that is computed. Tables t (a, b) and u (b, c), view v (x).
std::string OriginsIn(const std::string& text) {
  const auto parsed = Parse(text, {});
  if (!parsed.ok()) return FromStatus(parsed.status()).message;
  const auto find = [](const auto& body) -> std::shared_ptr<const ResultColumns> {
    if constexpr (requires { body.returned; }) return body.returned;
    if constexpr (std::is_same_v<std::decay_t<decltype(body)>, Query>) return body.columns;
    return nullptr;
  };
  const Body& body = parsed.value().at(0).body;
  const auto* steps = std::get_if<Steps>(&body);
  const auto columns = steps != nullptr ? std::visit(find, steps->steps.back().body) : std::visit(find, body);
  if (!columns) return "none";
  const auto columns_of = [](const Name& name) -> std::vector<std::string> {
    if (name.name == "t") return {"a", "b"};
    if (name.name == "u") return {"b", "c"};
    if (name.name == "v") return {"x"};
    return {};
  };
  std::string origins;
  for (const auto& [relation, column] : OriginsOf(*columns, columns_of))
    origins += (origins.empty() ? "" : " ") + (column.empty() ? "-" : relation.name + "." + column);
  return origins;
}

TEST(ResultColumns, KnowTheirTables) {
  EXPECT_EQ(OriginsIn("SELECT b, a + 1, x.a AS y, 7 FROM t AS x"), "t.b - t.a -");
  EXPECT_EQ(OriginsIn("SELECT *, x FROM t, s.v"), "t.a t.b v.x v.x");
  EXPECT_EQ(OriginsIn("SELECT n.* FROM t AS n (one)"), "t.a t.b");
  EXPECT_EQ(OriginsIn("SELECT one, a FROM t AS n (one)"), "t.a -");
}

TEST(ResultColumns, KnowThemThroughSubqueriesAndWith) {
  EXPECT_EQ(OriginsIn("SELECT * FROM (SELECT b AS z, a || 'x' FROM t) AS s"), "t.b -");
  EXPECT_EQ(OriginsIn("WITH w AS (SELECT a FROM t), t AS (SELECT * FROM w) SELECT t.a FROM t"), "t.a");
  EXPECT_EQ(OriginsIn("SELECT a FROM t UNION SELECT b FROM u"), "none");
  std::string doubling = "WITH w0 AS (SELECT a FROM t)";
  for (int i = 1; i < 60; ++i) {
    const std::string before = "w" + std::to_string(i - 1);
    doubling += ", w" + std::to_string(i) + " AS (SELECT * FROM " + before + " AS x, " + before + " AS y)";
  }
  EXPECT_EQ(OriginsIn(doubling + " SELECT * FROM w59"), "") << "more columns than a result can have";
}

TEST(ResultColumns, StandInTheOrderOfJoins) {
  EXPECT_EQ(OriginsIn("SELECT * FROM t JOIN u USING (b)"), "t.b t.a u.c");
  EXPECT_EQ(OriginsIn("SELECT * FROM t NATURAL JOIN u"), "t.a t.b u.c");
  EXPECT_EQ(OriginsIn("SELECT * FROM t JOIN u ON t.b = u.b"), "t.a t.b u.b u.c");
  EXPECT_EQ(OriginsIn("SELECT * FROM t FULL JOIN u USING (b)"), "none");
}

TEST(ResultColumns, AreNotKnownWhereNobodyTellsHowManyThereAre) {
  EXPECT_EQ(OriginsIn("SELECT * FROM t, missing"), "");
  EXPECT_EQ(OriginsIn("SELECT a, n FROM t, generate_series(1, 2) AS n"), "t.a -");
  EXPECT_EQ(OriginsIn("WITH t AS (DELETE FROM u RETURNING b) SELECT b FROM t"), "-");
}

TEST(ResultColumns, AreThoseOfTheTableWhereRowsAreReturned) {
  EXPECT_EQ(OriginsIn("INSERT INTO t AS n VALUES (1, 2) RETURNING n.b, 1"), "t.b -");
  EXPECT_EQ(OriginsIn("UPDATE t SET a = 1 RETURNING *"), "t.a t.b");
  EXPECT_EQ(OriginsIn("DELETE FROM t"), "none");
}

}  // namespace
}  // namespace tusk::sql::dialect
