#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <vector>

#include "sqlgateway/language/dialect/optimize_syntax.h"
#include "sqlgateway/language/dialect/parse.h"

namespace tusk::sql::dialect {
namespace {

Statement One(const std::string& text) {
  auto parsed = Parse(text, {});
  if (!parsed.ok()) {
    const SqlError error = FromStatus(parsed.status());
    ADD_FAILURE() << text << ": " << error.code << " " << error.message;
    return {};
  }
  auto& statements = parsed.value();
  EXPECT_EQ(statements.size(), 1U) << text;
  return statements.empty() ? Statement{} : std::move(statements[0]);
}

template <class T>
T BodyIn(const std::string& text) {
  Statement statement = One(text);
  if (T* const body = std::get_if<T>(&statement.body)) return std::move(*body);
  ADD_FAILURE() << text << " is another kind of statement";
  return T{};
}

TEST(CreateTableStatement, HasColumnsChecksKeysAndPartitions) {
  const auto table = BodyIn<CreateTable>(
      "CREATE TABLE IF NOT EXISTS S.t (id bigint PRIMARY KEY, name varchar(10) NOT NULL DEFAULT 'x', price numeric(10,2) CHECK "
      "(price > 0), "
      "tags text[], UNIQUE (name)) PARTITION BY LIST (name) WITH (format = 'parquet')");
  EXPECT_EQ(table.name, (Name{"s", "t"}));
  EXPECT_TRUE(table.if_not_exists);
  ASSERT_EQ(table.columns.size(), 4U);
  EXPECT_EQ(table.columns[0].declared, "bigint");
  EXPECT_TRUE(table.columns[0].not_null);
  EXPECT_EQ(table.columns[1].declared, "character varying(10)");
  EXPECT_EQ(table.columns[1].default_text, "'x'");
  EXPECT_EQ(table.columns[2].declared, "numeric(10,2)");
  EXPECT_EQ(table.columns[3].declared, "text[]");
  ASSERT_EQ(table.checks.size(), 1U);
  EXPECT_EQ(table.checks[0].text, "price > 0");
  ASSERT_EQ(table.keys.size(), 2U);
  EXPECT_TRUE(table.keys[0].primary);
  EXPECT_EQ(table.keys[1].columns, std::vector<std::string>{"name"});
  EXPECT_EQ(table.partition_by, std::vector<std::string>{"name"});
  EXPECT_EQ(table.options, (Options{{"format", "parquet"}}));
}

TEST(CreateTableStatement, TakesAQueryAsItsSource) {
  const Statement statement = One("CREATE TABLE t (a) USING parquet AS SELECT 1 WITH NO DATA");
  EXPECT_EQ(statement.tag, "SELECT");
  const auto& table = std::get<CreateTable>(statement.body);
  ASSERT_TRUE(table.source);
  EXPECT_NE(table.source->syntax, nullptr);
  EXPECT_EQ(table.source_columns, std::vector<std::string>{"a"});
  EXPECT_FALSE(table.with_data);
  EXPECT_EQ(BodyIn<Query>("SELECT 1 AS a INTO t").into, (Name{"", "t"}));
}

TEST(CreateViewStatement, KeepsTheNamesAsWritten) {
  const auto view =
      BodyIn<CreateView>("CREATE OR REPLACE VIEW v (x) AS SELECT oid::text || 'a' FROM pg_class WHERE relname ~ 'x'");
  EXPECT_TRUE(view.replace);
  EXPECT_EQ(view.text, "SELECT CAST(oid AS text) || 'a' FROM pg_class WHERE relname ~ 'x'");
}

TEST(CopyStatement, HasItsSideAndOptions) {
  const auto copy = BodyIn<Copy>("COPY t (a, b) FROM STDIN WITH (FORMAT csv, HEADER, DELIMITER ';', FORCE_NULL (a, b))");
  EXPECT_TRUE(copy.from);
  EXPECT_EQ(copy.location, "");
  EXPECT_EQ(copy.options, (Options{{"format", "csv"}, {"header", "true"}, {"delimiter", ";"}, {"force_null", "a\nb"}}));
  EXPECT_EQ(BodyIn<Copy>("COPY (SELECT 1 AS a) TO 'dfs:///x'").location, "dfs:///x");
}

TEST(AlterTableStatement, HasAnActionForEachPart) {
  const auto alter = BodyIn<AlterTable>(
      "ALTER TABLE IF EXISTS t ADD COLUMN IF NOT EXISTS a int DEFAULT 1, DROP b, ALTER c TYPE text USING c + 1, ALTER d SET NOT "
      "NULL");
  EXPECT_TRUE(alter.if_exists);
  ASSERT_EQ(alter.actions.size(), 4U);
  EXPECT_TRUE(alter.actions[0].if_not_exists);
  EXPECT_EQ(alter.actions[0].added.default_text, "1");
  EXPECT_EQ(alter.actions[1].kind, AlterAction::Kind::kDropColumn);
  EXPECT_EQ(alter.actions[2].using_sql, "c + 1");
  EXPECT_EQ(alter.actions[3].column, "d");
  EXPECT_EQ(BodyIn<AlterTable>("ALTER TABLE t RENAME a TO b").actions[0].kind, AlterAction::Kind::kRenameColumn);
  EXPECT_EQ(BodyIn<AlterTable>("ALTER VIEW t RENAME TO b").actions[0].new_name, "b");
  EXPECT_EQ(BodyIn<AlterTable>("ALTER TABLE t SET SCHEMA s").actions[0].new_name, "s");
}

TEST(ObjectStatements, NameWhatTheyAreAbout) {
  const auto drop = BodyIn<Drop>("DROP TABLE IF EXISTS a, s.b CASCADE");
  EXPECT_EQ(drop.names, (std::vector<Name>{{"", "a"}, {"s", "b"}}));
  EXPECT_TRUE(drop.if_exists && drop.cascade);
  EXPECT_EQ(BodyIn<Drop>("DROP SCHEMA s").names[0].name, "s");
  const auto comment = BodyIn<Comment>("COMMENT ON COLUMN s.t.a IS 'x'");
  EXPECT_EQ(comment.name, (Name{"s", "t"}));
  EXPECT_EQ(comment.column, "a");
  EXPECT_EQ(BodyIn<Comment>("COMMENT ON TABLE t IS NULL").text, std::nullopt);
  const auto grant = BodyIn<Grant>("GRANT SELECT (a), INSERT ON t TO PUBLIC, joe");
  EXPECT_EQ(grant.privileges, std::vector<std::string>{"insert"});
  EXPECT_EQ(grant.columns, std::vector<std::string>{"a"});
  EXPECT_EQ(grant.users, (std::vector<std::string>{"public", "joe"}));
  EXPECT_TRUE(BodyIn<Grant>("REVOKE ALL ON ALL TABLES IN SCHEMA s FROM joe").all_in_schema);
}

TEST(SessionStatements, AreTranslated) {
  EXPECT_EQ(BodyIn<Set>("SET LOCAL Search_Path = a, \"B\"").value, "a, \"B\"");
  EXPECT_EQ(BodyIn<Set>("SET TIME ZONE 'UTC'").name, "timezone");
  EXPECT_EQ(BodyIn<Set>("SET x TO DEFAULT").value, std::nullopt);
  EXPECT_EQ(BodyIn<Set>("RESET ALL").name, "all");
  EXPECT_EQ(BodyIn<Transaction>("SET SESSION CHARACTERISTICS AS TRANSACTION READ ONLY").kind,
            Transaction::Kind::kSetDefaultModes);
  EXPECT_EQ(BodyIn<Transaction>("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY").modes,
            (Options{{"transaction_isolation", "repeatable read"}, {"transaction_read_only", "on"}}));
  EXPECT_EQ(BodyIn<Show>("SHOW TRANSACTION ISOLATION LEVEL").name, "transaction_isolation");
  EXPECT_TRUE(std::holds_alternative<Query>(One("SHOW TABLES").body));
  EXPECT_EQ(BodyIn<Transaction>("BEGIN READ ONLY").modes, (Options{{"transaction_read_only", "on"}}));
  EXPECT_EQ(BodyIn<Transaction>("ROLLBACK TO SAVEPOINT a").kind, Transaction::Kind::kRollbackTo);
  EXPECT_EQ(BodyIn<Prepare>("PREPARE p (int) AS SELECT $1 + 1").text, "SELECT $1 + 1");
  EXPECT_EQ(BodyIn<Execute>("EXECUTE p (1, 'a')").arguments, (std::vector<std::string>{"1", "'a'"}));
  EXPECT_TRUE(BodyIn<DeclareCursor>("DECLARE c CURSOR WITH HOLD FOR SELECT 1").hold);
  EXPECT_EQ(BodyIn<Fetch>("FETCH ALL FROM c").count, INT64_MAX);
  EXPECT_EQ(BodyIn<Fetch>("MOVE BACKWARD 5 IN c").direction, Fetch::Direction::kBackward);
  const auto explain = BodyIn<std::shared_ptr<const Explain>>("EXPLAIN (ANALYZE, FORMAT JSON) SELECT 1");
  EXPECT_TRUE(explain->analyze);
  EXPECT_EQ(explain->format, "json");
  EXPECT_TRUE(BodyIn<Maintain>("VACUUM ANALYZE t").analyze);
}

TEST(OptimizeStatement, HasATableAConditionAndColumns) {
  for (const std::string columns : {"(A, \"b c\")", "A, \"b c\""}) {
    const Optimize optimize =
        OptimizeOf(BodyIn<Maintain>("optimize S.t WHERE day = 'it''s; zorder by' ZORDER BY " + columns)).value();
    EXPECT_EQ(optimize.table, (Name{"s", "t"}));
    EXPECT_EQ(optimize.where, "day = 'it''s; zorder by'");
    EXPECT_EQ(optimize.zorder_columns, (std::vector<std::string>{"a", "b c"}));
  }
  const Optimize plain = OptimizeOf(BodyIn<Maintain>("OPTIMIZE TABLE zorder;")).value();
  EXPECT_EQ(plain.table.name, "zorder");
  EXPECT_TRUE(plain.where.empty() && plain.zorder_columns.empty());
  EXPECT_FALSE(OptimizeOf(BodyIn<Maintain>("VACUUM t (a)")));
}

TEST(OptimizeStatement, KeepsItsTextInAScript) {
  const auto script = Parse("SELECT 1 AS optimize; OPTIMIZE t ZORDER BY a; DROP MODEL m; OPTIMIZE u WHERE a > 1", {}).value();
  std::vector<std::string> texts;
  for (const Statement& statement : script) texts.push_back(statement.text);
  EXPECT_EQ(texts, (std::vector<std::string>{"SELECT 1 AS optimize", "OPTIMIZE t ZORDER BY a", "DROP MODEL m",
                                             "OPTIMIZE u WHERE a > 1"}));
  EXPECT_EQ(script[1].tag, "OPTIMIZE");
}

TEST(OptimizeStatement, IsRefusedIfIncomplete) {
  for (const char* text :
       {"OPTIMIZE", "OPTIMIZE a, b", "OPTIMIZE t (a)", "OPTIMIZE t WHERE", "OPTIMIZE t WHERE ZORDER BY a", "OPTIMIZE t ZORDER BY",
        "OPTIMIZE t ZORDER BY ()", "OPTIMIZE t ZORDER BY (a + 1)", "OPTIMIZE t ZORDER BY (a) WHERE a > 1", "OPTIMIZE t FULL"})
    EXPECT_EQ(FromStatus(Parse(text, {}).status()).code, sqlstate::kSyntaxError) << text;
}

}  // namespace
}  // namespace tusk::sql::dialect
