#include "common/text/sql_template.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <type_traits>
#include <vector>

namespace tusk::text {
namespace {

template <class Argument>
constexpr bool kFillsSqlHole = requires(Argument argument) { FormatSql("{}", argument); };

static_assert(kFillsSqlHole<Sql> && kFillsSqlHole<int> && kFillsSqlHole<uint64_t>);
static_assert(!kFillsSqlHole<std::string> && !kFillsSqlHole<std::string_view> && !kFillsSqlHole<const char*>);
static_assert(!kFillsSqlHole<char> && !kFillsSqlHole<bool> && !kFillsSqlHole<double>);
static_assert(!std::is_constructible_v<Sql, std::string>);

template <const char* kSql, size_t kArguments>
constexpr bool kIsSqlTemplate = requires { typename std::integral_constant<char, SqlTemplate<kArguments>(kSql).sql[0]>; };

constexpr char kTwoHoles[] = "SELECT {}, 'it''s \"' FROM {}";
constexpr char kHoleInString[] = "SELECT '{}'";
constexpr char kHoleInName[] = "SELECT \"a {}\"";
constexpr char kOpenQuote[] = "SELECT {}, 'a";
[[maybe_unused]] char variable_template[] = "SELECT {}";

static_assert(kIsSqlTemplate<kTwoHoles, 2> && !kIsSqlTemplate<kTwoHoles, 1> && !kIsSqlTemplate<kTwoHoles, 3>);
static_assert(!kIsSqlTemplate<kHoleInString, 1> && !kIsSqlTemplate<kHoleInName, 1> && !kIsSqlTemplate<kOpenQuote, 1>);
static_assert(!kIsSqlTemplate<variable_template, 1> && !std::is_constructible_v<SqlTemplate<1>, std::string>);

TEST(SqlTemplates, QuoteEachHoleByItsType) {
  const std::vector<std::string> columns{"a b", "é\"x"};
  EXPECT_EQ(FormatSql("SELECT {} FROM {} WHERE {} = {} LIMIT {}", SqlNameList(columns), SqlName("s.1", "T"), RawSql("f(x)"),
                      SqlString("it's"), UINT64_MAX),
            R"(SELECT "a b", "é""x" FROM "s.1"."T" WHERE f(x) = 'it''s' LIMIT 18446744073709551615)");
}

TEST(SqlTemplates, FindNoHolesInArgumentsOrOtherBraces) {
  EXPECT_EQ(FormatSql("{{}: {}}", SqlString("{}"), SqlName("{}")), R"({'{}': "{}"})");
}

TEST(SqlTemplates, DoNotTurnANegativeNumberIntoAComment) { EXPECT_EQ(FormatSql("5-{}, 5-{}", -1, 1), "5- -1, 5-1"); }

// The forms follow the lexical rules in the manuals of PostgreSQL, MariaDB and Hive.
TEST(SqlQuoting, FollowsTheDialect) {
  const struct {
    SqlDialect dialect;
    std::string_view name, literal;
  } cases[] = {
      {SqlDialect::kStandard, R"("é.'""` \")", R"('é.''"` \')"}, {SqlDialect::kPostgres, R"("é.'""` \")", R"(E'é.''"` \\')"},
      {SqlDialect::kDuckDb, R"("é.'""` \")", R"('é.''"` \')"},   {SqlDialect::kMysql, R"(`é.'"`` \`)", R"('é.''"` \\')"},
      {SqlDialect::kHive, R"(`é.'"`` \`)", R"('é.\'"` \\')"},
  };
  for (const auto& [dialect, name, literal] : cases) {
    EXPECT_EQ(QuoteSqlName("é.'\"` \\", dialect), name);
    EXPECT_EQ(QuoteSqlString("é.'\"` \\", dialect), literal);
    EXPECT_EQ(QuoteSqlString("", dialect), "''");
  }
}

TEST(Sql, FillsAHoleOfAnotherTemplateAndIsJoined) {
  const Sql conditions[] = {Sql("{} = {}", SqlName("a b"), SqlString("it's {}")), Sql("n > {}", 1), Sql("true")};
  EXPECT_EQ(Sql("SELECT 1 WHERE {}", JoinSql(conditions, " AND ")).sql(),
            "SELECT 1 WHERE \"a b\" = 'it''s {}' AND n > 1 AND true");
  const Sql numbers[] = {1, -2};
  EXPECT_EQ(JoinSql(numbers, "-").sql(), "1- -2");
  EXPECT_EQ(JoinSql({}, ", ").sql(), "");
  static_assert(!std::is_constructible_v<Sql, std::string> && !std::is_convertible_v<const char*, Sql>);
  static_assert(!std::is_constructible_v<Sql, const char(&)[3], std::string>);
}

TEST(SqlQuoting, SpellsOutControlCharactersWhereTheParserNeedsIt) {
  const std::string_view value("'\0\n", 3);
  EXPECT_EQ(QuoteSqlString(value, SqlDialect::kDuckDb), "concat('''', chr(0), '\n')");
  EXPECT_EQ(QuoteSqlString(value, SqlDialect::kHive), "'\\'\\000\\012'");
}

TEST(SqlQuoting, LeavesOutQuotesWhereQuoteIdentDoes) {
  EXPECT_EQ(QuoteSqlNameIfNeeded("sales_1"), "sales_1");
  EXPECT_EQ(QuoteSqlNameIfNeeded("Q\"1"), "\"Q\"\"1\"");
  EXPECT_EQ(QuoteSqlNameIfNeeded("1a"), "\"1a\"");
  EXPECT_EQ(QuoteSqlNameIfNeeded("order"), "\"order\"");
}

TEST(SqlQuoting, TakesOnlyLowerCaseAsciiWordsAsPlain) {
  for (const char* name : {"sales_1", "_"}) EXPECT_TRUE(IsPlainSqlName(name)) << name;
  for (const char* name : {"", "1a", "Sales", "a b", "a.b", "é", "a$"}) EXPECT_FALSE(IsPlainSqlName(name)) << name;
}

}  // namespace
}  // namespace tusk::text
