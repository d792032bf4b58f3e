#include "cluster/console/sql/script.h"

#include <gtest/gtest.h>

namespace tusk::console {
namespace {

// The cursor is at the character ^.
std::string ChosenStatement(std::string script, Dialect dialect = Dialect::kPostgres) {
  const size_t cursor = script.find('^');
  const auto statement = StatementAtCursor(script.erase(cursor, 1), dialect, cursor);
  return statement.ok() ? statement->sql : "none";
}

TEST(StatementAtCursor, IsTheOneThatHasTheCursorOrIsInItsLine) {
  EXPECT_EQ(ChosenStatement("a;\nb\n^\nc;\nd"), "b\n\nc;");
  EXPECT_EQ(ChosenStatement("a;^b;"), "a;");
  EXPECT_EQ(ChosenStatement("a; ^b;"), "b;");
  EXPECT_EQ(ChosenStatement("a;\n^  b"), "b");
  EXPECT_EQ(ChosenStatement("a; -- note^\nb;"), "a;");
  EXPECT_EQ(ChosenStatement("a;\n^\nb;"), "a;");
  EXPECT_EQ(ChosenStatement("a; b ';' $$;$$ /* ; */ ^c; d"), "b ';' $$;$$ /* ; */ c;");
}

TEST(StatementAtCursor, IsNoNeighborOfALineThatIsCommentedOut) {
  for (const Dialect dialect : {Dialect::kPostgres, Dialect::kHive}) {
    for (const char* const script : {"a;\n-- b;^\nc;", "a;\n^-- b;\nc;", "a;\n/*\nb^;\n*/\nc;", "a;\n-- b;\n^", "^\na;", "^"})
      EXPECT_EQ(ChosenStatement(script, dialect), "none") << script;
  }
}

TEST(StatementAtCursor, FollowsHivesQuotes) {
  EXPECT_EQ(ChosenStatement("a; b 'x\\';' `;` ^c; d", Dialect::kHive), "b 'x\\';' `;` c");
  EXPECT_EQ(ChosenStatement("a;\nb;^\nc;", Dialect::kHive), "b");
}

TEST(StatementAtCursor, CountsAsJavaScriptDoes) {
  const std::string script = "'\xF0\x9F\x90\x98';b;";
  EXPECT_EQ(StatementAtCursor(script, Dialect::kPostgres, 5)->offset, 0u);
  EXPECT_EQ(StatementAtCursor(script, Dialect::kPostgres, 6)->offset, 5u);
  EXPECT_FALSE(StatementAtCursor(script, Dialect::kPostgres, 8).ok());
}

}  // namespace
}  // namespace tusk::console
