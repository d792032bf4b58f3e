#include <gtest/gtest.h>

#include "sqlgateway/tools/shell/backslash.h"
#include "sqlgateway/tools/shell/statement_progress.h"
#include "sqlgateway/tools/shell/statement_runner.h"

namespace tusk::sql::shell {
namespace {

using std::chrono::milliseconds;

TEST(TimingText, AddsMinutesFromASecondOn) {
  EXPECT_EQ(TimingText(std::chrono::microseconds(1234)), "Time: 1.234 ms");
  EXPECT_EQ(TimingText(milliseconds(61'500)), "Time: 61500.000 ms (01:01.500)");
  EXPECT_EQ(TimingText(milliseconds(3'661'500)), "Time: 3661500.000 ms (1:01:01.500)");
}

TEST(StatementProgressText, ShowsWhatIsKnown) {
  EXPECT_EQ(FormatStatementProgress(50, 1200, milliseconds(3200)), "[===============>              ]  50%  1200 rows  3.2 s");
  EXPECT_EQ(FormatStatementProgress(-1, 0, milliseconds(3200)), "3.2 s");
  EXPECT_EQ(FormatStatementProgress(120, 1, milliseconds(3200)), "[==============================] 100%  1 row  3.2 s");
}

TEST(StatementHelp, FindsStatementsByTheirFirstWords) {
  EXPECT_NE(StatementHelp("").find("CREATE TABLE"), std::string::npos);
  EXPECT_NE(StatementHelp("create").find("CREATE SCHEMA"), std::string::npos);
  EXPECT_TRUE(StatementHelp("insert into;").starts_with("[WITH"));
  EXPECT_EQ(StatementHelp("nonsense"), "");
}

}  // namespace
}  // namespace tusk::sql::shell
