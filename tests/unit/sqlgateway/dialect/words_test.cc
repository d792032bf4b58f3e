// PostgreSQL's text and what DuckDB gets. That both give the same rows is compare.py's to show.
#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

#include "sqlgateway/dialect/parse.h"

namespace tusk::sql::dialect {
namespace {

std::string Translated(const std::string& text) {
  const auto parsed = Parse(text, {});
  if (!parsed.ok()) return FromStatus(parsed.status()).code + " " + FromStatus(parsed.status()).message;
  const auto& statements = parsed.value();
  const auto* const query = statements.size() == 1 ? std::get_if<Query>(&statements[0].body) : nullptr;
  return query == nullptr ? "no query" : query->sql;
}

void ExpectWords(const std::vector<std::pair<std::string, std::string>>& cases) {
  for (const auto& [text, words] : cases) EXPECT_EQ(Translated("SELECT " + text), "SELECT " + words) << text;
}

TEST(Dialect, ParenthesizesOperands) {
  ExpectWords({{"(a IS NULL)::text AS x", "CAST(a IS NULL AS VARCHAR) AS x"},
               {"a + b * c AS x", "a + (b * c) AS x"},
               {"(a + b) * c AS x", "(a + b) * c AS x"},
               {"NOT a AND (b OR c) AS x", "(NOT a) AND (b OR c) AS x"},
               {"- (-a) AS x", "- (- a) AS x"}});
}

TEST(Dialect, TranslatesPatternsForDuckDb) {
  ExpectWords({{"a ~ 'x' AS x", "regexp_matches(a, 'x') AS x"},
               {"a !~* 'x.' AS x", "NOT regexp_matches(a, 'x.', 'is') AS x"},
               {"a OPERATOR(pg_catalog.~) '^(t)$' COLLATE pg_catalog.default AS x", "regexp_matches(a, '^(t)$') AS x"},
               {"a SIMILAR TO 'a%' AS x", "regexp_full_match(a, 'a.*', 's') AS x"},
               {"a LIKE 'a\\_%' AS x", "a LIKE 'a\\_%' ESCAPE '\\' AS x"},
               {"a LIKE 'a%' AS x", "a LIKE 'a%' AS x"}});
}

TEST(Dialect, TranslatesFunctionsForDuckDb) {
  ExpectWords({{"to_char(d, 'YYYY-MM') AS x", "(strftime(d, '%Y-%m')) AS x"},
               {"generate_series(1, 3) AS x", "CAST(unnest(generate_series(1, 3)) AS INTEGER) AS x"},
               {"jsonb_agg(a ORDER BY b) AS x", "to_json(array_agg(a ORDER BY b)) AS x"},
               {"regexp_replace(a, 'x', 'cost $1') AS x", "regexp_replace(a, 'x', 'cost $1', 's') AS x"},
               {"a + interval '1' day AS x", "a + (INTERVAL '1 days') AS x"}});
  EXPECT_EQ(Translated("SELECT e ->> 'a' AS x FROM json_array_elements(j) AS e"),
            "SELECT e.value ->> 'a' AS x FROM unnest(json_extract(j, '$[*]')) AS e(value)");
}

TEST(Dialect, NamesColumnsAsPostgresDoes) {
  ExpectWords({{"1", "1 AS \"?column?\""},
               {"count(*)", "count(*) AS count"},
               {"a::text", "CAST(a AS VARCHAR) AS a"},
               {"a.b, *", "a.b, *"},
               {"(SELECT max(x) FROM t)", "(SELECT max(x) AS max FROM t) AS max"}});
}

TEST(Dialect, ChoosesOperatorsByTheTypeOfAnExpression) {
  ExpectWords({{"concat(a > 1, 'x') AS x", "concat(left(CAST((a > 1) AS VARCHAR), 1), 'x') AS x"},
               {"i.indkey[0] AS x", "(i.indkey)[0 + 1] AS x"},
               {"i.other[1] AS x", "(i.other)[1] AS x"}});
  EXPECT_EQ(Translated("SELECT * FROM a JOIN b USING (c)"), "SELECT c, * EXCLUDE (c) FROM a JOIN b USING (c)");
}

TEST(Dialect, QualifiesSystemCatalogNames) {
  EXPECT_EQ(Translated("SELECT c.oid FROM pg_class c, pg_catalog.pg_namespace, information_schema.tables"),
            "SELECT c.oid FROM pgc.\"pg_class\" AS c, pgc.\"pg_namespace\" AS pg_namespace, information_schema_tusk.\"tables\" "
            "AS tables");
  ExpectWords({{"pg_catalog.pg_table_is_visible(1) AS x", "pgc.\"pg_table_is_visible\"(1) AS x"},
               {"'t'::regclass::oid AS x",
                "CAST(coalesce(pgc.to_regclass('t'), error('relation \"t\" does not exist')) AS UINTEGER) AS x"},
               {"oid::regclass AS x", "pgc.regclass_text(CAST(oid AS UINTEGER)) AS x"},
               {"oid::regclass::text AS x", "pgc.regclass_text(CAST(oid AS UINTEGER)) AS x"}});
}

TEST(Dialect, RejectsUnsupportedSyntax) {
  for (const std::string text : {"SELECT B'101'", "SELECT '1'::money", "SELECT '::1'::inet",
                                 "SELECT * FROM (WITH x AS (DELETE FROM t RETURNING *) SELECT * FROM x) AS s"}) {
    EXPECT_EQ(Translated(text).substr(0, 5), "0A000") << text;
  }
}

}  // namespace
}  // namespace tusk::sql::dialect
