// One table of strings, names and comments, through every scanner of their dialects. The rows follow each dialect's lexical rules.
#include "common/text/sql_span.h"

#include <gtest/gtest.h>

#include "ingest/databases/binlog/tokens.h"
#include "sqlgateway/language/dialect/scanner.h"
#include "sqlgateway/language/hive/lexer.h"
#include "sqlgateway/language/hive/script.h"
#include "sqlgateway/storage/tables/spark_expression.h"
#include "sqlgateway/tools/shell/script_scanner.h"
#include "workflow/toml/quoting.h"

namespace tusk::text {
namespace {

enum : unsigned { kInPostgres = 1, kInHive = 2, kInSpark = 4, kInMysql = 8, kInOthers = 14, kInAll = 15 };

struct SpanCase {
  // The dialects in which the text is exactly one closed span. In all others it is not.
  unsigned dialects;
  std::string text;
};

const SpanCase kSpanCases[] = {
    {kInAll, "''"},
    {kInAll, "'é; x -- /* \" $'"},
    {kInAll, "'a\n; x'"},
    {kInAll, R"('; x\\')"},
    {kInAll, R"("; x'")"},
    {kInAll & ~kInHive, "'a''; x'"},
    {kInAll & ~kInHive, R"("a""; x")"},
    {kInPostgres, R"('; x\')"},
    {kInPostgres, R"("; x\")"},
    {kInOthers, R"('\'; x')"},
    {kInOthers, R"("\"; x")"},
    {kInOthers, R"(`a``; x'\`)"},
    {kInPostgres, R"(E'\'; ''\'x')"},
    {kInPostgres, R"(u&'\0041; x')"},
    {kInPostgres, R"(U&"; x")"},
    {kInPostgres, "B'01'"},
    {kInPostgres, "$$'; x$$"},
    {kInPostgres, "$é1$ $$;\n$É1$ $é1$"},
    {kInAll, "--"},
    {kInAll, "-- '; x /*"},
    {kInAll & ~kInMysql, "--'; x"},
    {kInHive | kInMysql, "-- a\r; x"},
    {kInMysql, "#'; x"},
    {kInAll, "/**/"},
    {kInAll, "/*/ ';\n-- x **/"},
    {kInPostgres | kInSpark, "/* /* */\n; x */"},
    {kInHive | kInMysql, "/* /* ; x */"},
    {0, "'a''"},
    {0, "X'0''1'"},
    {0, "$1$a$1$"},
    {0, "$a$ $A$"},
    {0, "/*/"},
};

void ForEachSpan(unsigned dialect, const SqlSyntax& syntax, void (*check)(const std::string& text, bool is_comment)) {
  for (const SpanCase& row : kSpanCases) {
    SCOPED_TRACE(row.text);
    const SqlSpan span = ScanSqlSpan(row.text, 0, syntax);
    const bool is_one_span = (row.dialects & dialect) != 0;
    EXPECT_EQ(span.end == row.text.size() && !span.is_open(), is_one_span);
    if (is_one_span) check(row.text, row.text.find_first_of("-#/") == 0);
  }
}

flow::Quoting QuotingAfter(const std::string& text, flow::Language language) {
  return flow::FindSlots("SELECT " + text + "\n, ${v}", language).value().at(0).quoting;
}

TEST(SqlSpans, EndAlikeInAllScannersOfPostgres) {
  ForEachSpan(kInPostgres, kPostgresSyntax, [](const std::string& text, bool is_comment) {
    EXPECT_EQ(sql::dialect::Scanner(text + "\nx").Next().end, text.size() + (is_comment ? 2 : 0));
    sql::shell::ScriptScanner script;
    script.Add("SELECT " + text + "\n; SELECT 2;");
    EXPECT_EQ(script.Next().value().text, "SELECT " + text + "\n;");
    EXPECT_EQ(QuotingAfter(text, flow::Language::kSql), flow::Quoting::kSqlValue);
  });
}

TEST(SqlSpans, EndAlikeInAllScannersOfHive) {
  ForEachSpan(kInHive, kHiveSyntax, [](const std::string& text, bool is_comment) {
    EXPECT_EQ(sql::hive::Lexer(text + "\nx").Next().end, text.size() + (is_comment ? 2 : 0));
    // SET knows only strings.
    const std::string statement = (is_comment || text[0] == '`' ? "SELECT " : "SET a=") + text + "\nx";
    EXPECT_EQ(sql::hive::SplitScript(statement + "; SELECT 2").at(0).text, statement);
    EXPECT_EQ(QuotingAfter(text, flow::Language::kHive), flow::Quoting::kJavaValue);
  });
}

TEST(SqlSpans, HideColumnNamesInSparkExpressionsWhoseCommentsAreRefused) {
  ForEachSpan(kInSpark, kSparkSyntax, [](const std::string& text, bool is_comment) {
    EXPECT_EQ(sql::tables::SparkToEngineSql(text, {}).ok(), !is_comment);
    if (is_comment) return;
    EXPECT_EQ(sql::tables::RenameInSparkSql(text + " = x", "x", "y"), text + " = y");
  });
}

TEST(SqlSpans, AreSkippedInStatementsOfTheBinaryLog) {
  ForEachSpan(kInMysql, kMysqlSyntax, [](const std::string& text, bool is_comment) {
    const std::string statement = text + "\nlast";
    databases::binlog::Tokens tokens(statement, true);
    if (!is_comment) tokens.Take();
    EXPECT_TRUE(tokens.At({"last"}));
  });
}

}  // namespace
}  // namespace tusk::text
