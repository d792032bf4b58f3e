// Statements from any client. Neither the parser nor the analyzer crashes, Tusk's scanner finds the words that PostgreSQL's finds, and a query written anew is the same query.
#include <glog/logging.h>
#include <pg_query.h>
#include <pg_query/pg_query.pb-c.h>

#include <algorithm>
#include <optional>

#include "sqlgateway/language/analyzer/analyzer.h"
#include "sqlgateway/language/dialect/parameter_row.h"
#include "sqlgateway/language/dialect/parse.h"
#include "sqlgateway/language/dialect/references.h"
#include "sqlgateway/language/dialect/scanner.h"
#include "tests/fuzz/seeds.h"
#include "tests/unit/sqlgateway/language/analyzer/example_catalog.h"

namespace tusk::fuzz {
namespace {

using sql::FromStatus;
namespace dialect = sql::dialect;

void CheckScanner(const std::string& text) {
  const PgQueryScanResult scanned = pg_query_scan(text.c_str());
  if (scanned.error == nullptr) {
    PgQuery__ScanResult* const words =
        pg_query__scan_result__unpack(nullptr, scanned.pbuf.len, reinterpret_cast<const uint8_t*>(scanned.pbuf.data));
    CHECK(words != nullptr);
    dialect::Scanner scanner(text);
    for (size_t i = 0; i < words->n_tokens; ++i) {
      const PgQuery__ScanToken& word = *words->tokens[i];
      if (word.token == PG_QUERY__TOKEN__SQL_COMMENT || word.token == PG_QUERY__TOKEN__C_COMMENT) continue;
      const dialect::Token token = scanner.Next();
      CHECK_EQ(token.begin, static_cast<size_t>(word.start)) << "in: " << text;
      // It does not tell the end of U&'...'.
      if (text.compare(token.begin + 1, 1, "&") != 0) CHECK_EQ(token.end, static_cast<size_t>(word.end)) << "in: " << text;
    }
    CHECK(scanner.Next().kind == dialect::Token::Kind::kEnd) << "in: " << text;
    pg_query__scan_result__free_unpacked(words, nullptr);
  }
  pg_query_free_scan_result(scanned);
}

// Nothing: PostgreSQL does not read it, as FROM 'a.csv'.
std::optional<uint64_t> FingerprintOf(const std::string& text) {
  const PgQueryFingerprintResult result = pg_query_fingerprint(text.c_str());
  const std::optional<uint64_t> fingerprint = result.error == nullptr ? std::optional(result.fingerprint) : std::nullopt;
  pg_query_free_fingerprint_result(result);
  return fingerprint;
}

// A view keeps its query as PostgreSQL's text, and reads it again for ever.
void CheckWritten(const dialect::Statement& statement) {
  const auto* const view = std::get_if<dialect::CreateView>(&statement.body);
  if (view == nullptr) return;
  constexpr std::string_view kHead = "CREATE VIEW v AS ";
  if (const auto before = FingerprintOf(statement.text); before && statement.text.starts_with(kHead)) {
    CHECK(before == FingerprintOf(std::string(kHead) + view->text)) << statement.text << "\n  " << view->text;
  }
  const auto again = dialect::Parse("CREATE VIEW v AS " + view->text, {});
  const auto* const statements = again.ok() ? &*again : nullptr;
  CHECK(statements != nullptr) << FromStatus(again.status()).message << " in what was written: " << view->text;
  CHECK_EQ(statements->size(), 1U) << view->text;
  CHECK_EQ(std::get<dialect::CreateView>(statements->front().body).text, view->text);
}

// Renames replace these parts of stored texts.
void CheckReferences(const std::string& text) {
  for (const dialect::Reference& reference : dialect::ReferencesIn(text)) {
    CHECK_LE(reference.begin, reference.end) << text;
    CHECK_LE(reference.end, text.size()) << text;
  }
}

void CheckParameterRow(const std::string& text) {
  const std::optional<dialect::ParameterRow> row = dialect::FindParameterRow(text);
  if (!row) return;
  CHECK(text.starts_with(row->head)) << text;
  CHECK_GT(row->parameters, 0U) << text;
}

}  // namespace

std::vector<std::string> Seeds() {
  std::vector<std::string> seeds = {
      "SELECT a, (b IS NULL)::text, count(*) FILTER (WHERE c > 1) OVER (PARTITION BY d ORDER BY e ROWS 1 PRECEDING) FROM t AS x "
      "(a, b) WHERE a ~ 'x' AND NOT b LIKE "
      "'a\\_%'",
      "SELECT x.a, - (5) ^ 2, ARRAY[1, 2][1], CASE a WHEN 1 THEN 'b' END FROM (VALUES (1, 'a')) x(a, b) LEFT JOIN LATERAL "
      "(SELECT 1) y ON true",
      "SELECT 1 UNION (SELECT 2 EXCEPT SELECT 3 ORDER BY 1 LIMIT 2) ORDER BY 1",
      "WITH RECURSIVE t(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM t) SELECT sum(n), '{1,2}'::int[], interval '1' day FROM t "
      "GROUP BY ROLLUP (a, (b, c))",
      "SELECT to_char(a, 'YYYY-MM'), format('%s', b), e'a\\'b', $$x$$, $1::text, \"A b\" FROM pg_catalog.pg_class c, "
      "json_each(c.d) AS e",
      "INSERT INTO t (a, b) VALUES (1, DEFAULT), (2, 'x') RETURNING *; UPDATE t SET a = 1, (b, c) = (2, DEFAULT) WHERE a IN (1, "
      "2)",
      "CREATE TABLE t (a int PRIMARY KEY, b numeric(10,2) DEFAULT 1 CHECK (b > 0)) PARTITION BY LIST (a) WITH (format = 'x')",
      "MERGE INTO t USING s ON t.a = s.a WHEN MATCHED THEN DELETE WHEN NOT MATCHED THEN INSERT VALUES (1)",
      "WITH a (x) AS (DELETE FROM t RETURNING *), b AS (SELECT x FROM a), c AS (UPDATE u SET d = 1) INSERT INTO t SELECT * "
      "FROM b JOIN a USING (x) RETURNING t.*; PREPARE p (int) AS DELETE FROM t WHERE a = $1",
      "CREATE VIEW v AS SELECT `a``b`, c, FROM t WINDOW w AS () QUALIFY rank() OVER w IN (1,) ORDER BY ALL DESC",
      "WAIT FOR MATERIALIZED VIEW s.v, w; SELECT * FROM (SELECT a FROM t), ((SELECT 1) UNION SELECT 2) WHERE a > 0",
      "COPY t FROM STDIN WITH (FORMAT csv); SET a = 1; BEGIN; SELECT * FROM 'a.csv' GROUP BY ALL -- x\n /* /* */ */",
      "SELECT t.a + f, e[1:2], b || c, d - 1, t, (u).*, sum(c) OVER w FROM t FULL JOIN u USING (id) WHERE (t.a, b) > (1, 'x') "
      "AND "
      "f = ANY (SELECT a FROM u) WINDOW w AS (ORDER BY d RANGE '1 day' PRECEDING) ORDER BY 1 FETCH FIRST 2 ROWS WITH TIES",
      "INSERT INTO t (id, e[1]) SELECT x, n FROM unnest(ARRAY[1]) WITH ORDINALITY v(x, n) ON CONFLICT (id) DO UPDATE SET a = "
      "excluded.a; SELECT percentile_cont(0.5) WITHIN GROUP (ORDER BY f), coalesce(a, $1), greatest(id, 1.5) FROM u GROUP BY 2, "
      "3",
      "INSERT INTO s.t (a, b) VALUES ($1::numeric(5,2), 'x', $2, NULL)",
      "a=-1 @-1 1..2 1.5e-3 a::int $1 := => <> U&'x' B'1' ;",
  };
  for (size_t i = 0, queries = 5; i < queries; ++i) seeds.push_back("CREATE VIEW v AS " + seeds[i]);
  return seeds;
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  using namespace tusk::fuzz;
  std::string text(reinterpret_cast<const char*>(data), size);
  std::replace(text.begin(), text.end(), '\0', ' ');  // the protocol ends a text there
  CheckScanner(text);
  CheckReferences(text);
  CheckParameterRow(text);
  (void)dialect::Parse(text, [](const std::string& query) { return query.size() % 2 == 0; });
  const auto parsed = dialect::Parse(text, {});
  const auto* const statements = parsed.ok() ? &*parsed : nullptr;
  if (statements == nullptr) return 0;
  for (const dialect::Statement& statement : *statements) {
    CHECK_NE(text.find(statement.text), std::string::npos);
    CheckWritten(statement);
    tusk::sql::analyzer::ExampleCatalog catalog;
    (void)tusk::sql::analyzer::Analyze(statement, {.has_loose_types = size % 2 == 0}, catalog);
  }
  return 0;
}
