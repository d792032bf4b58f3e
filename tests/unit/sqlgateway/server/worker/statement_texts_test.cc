#include "sqlgateway/server/worker/statement_texts.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace tusk::sql::worker {
namespace {

std::string Logged(std::string_view text) { return StatementForLog(text, Language::kPostgres); }

TEST(StatementForLog, HasNoConstantsAndNoComments) {
  EXPECT_EQ(
      Logged("/* hush */ UPDATE t SET a = 'it''s hush', b = E'\\'hush', c = $x$hush$x$ -- hush\n\n  WHERE n > 4.5e3 AND m = $1"),
      "UPDATE t SET a = ?, b = ?, c = ?\n  WHERE n > ? AND m = $1");
  EXPECT_EQ(Logged("INSERT INTO \"T 1\" SELECT 7, x2 FROM s GROUP BY 1, 2 LIMIT 3"),
            "INSERT INTO \"T 1\" SELECT ?, x2 FROM s GROUP BY 1, 2 LIMIT ?");
  EXPECT_EQ(Logged("DELETE FROM t WHERE a = 'hush"), "DELETE FROM t WHERE a = ?");
}

TEST(StatementForLog, ReadsHivesStringsAsHiveDoes) {
  EXPECT_EQ(StatementForLog(R"(INSERT INTO `it's` SELECT "hush", 'a\'hush', 10L FROM s)", Language::kHive),
            "INSERT INTO `it's` SELECT ?, ?, ? FROM s");
}

TEST(StatementForLog, KeepsOnlyTheFirstRowOfValues) {
  EXPECT_EQ(Logged("INSERT INTO t VALUES (1, f(2)), (3, f(4)), (5, 6) RETURNING a, (b)"),
            "INSERT INTO t VALUES (?, f(?)), ... RETURNING a, (b)");
  EXPECT_EQ(Logged("SELECT values, (a), b FROM (VALUES (1)) AS v, (TABLE w) AS w"),
            "SELECT values, (a), b FROM (VALUES (?)) AS v, (TABLE w) AS w");
}

TEST(StatementForLog, IsCutWhenItIsLong) {
  const std::string logged = Logged("SELECT " + std::string(100'000, 'x'));
  EXPECT_LT(logged.size(), 10'000u);
  EXPECT_TRUE(logged.ends_with("x..."));
}

TEST(StatementForJob, HasConstantsButNoPasswords) {
  EXPECT_EQ(StatementForJob("\n SELECT 'Oslo' -- why"), "SELECT 'Oslo' -- why");
  for (const std::string text :
       {"SELECT 'host=h password=hush'", "SELECT 'mysql://ann:hush@h/d'", "SELECT 'https://h/?access_token=hush'",
        "CREATE TABLE t WITH (secret_access_key = 'hush') AS TABLE s",
        "CREATE TABLE t TBLPROPERTIES ('fs.s3a.secret.key'='hush')", "CREATE TABLE t WITH (password = hush) AS TABLE s"}) {
    EXPECT_THAT(StatementForJob(text), ::testing::Not(::testing::HasSubstr("hush")));
    EXPECT_THAT(Logged(text), ::testing::Not(::testing::HasSubstr("hush")));
  }
  EXPECT_EQ(StatementForJob("SELECT 'mysql://ann:" + std::string(100'000, 'x') + "@h'"), "SELECT 'mysql://ann <hidden>");
}

// FIPS 180-2 gives the digest of "abc".
TEST(QueryJobName, HasTheCommandTheTablesAndAFingerprint) {
  EXPECT_EQ(QueryJobName("SELECT", {}, "abc"), "SQL: SELECT #ba7816");
  EXPECT_EQ(QueryJobName("INSERT t", {"a", "b", "c", "d", "e"}, "abc"), "SQL: INSERT t from a, b, c and 2 more #ba7816");
}

}  // namespace
}  // namespace tusk::sql::worker
