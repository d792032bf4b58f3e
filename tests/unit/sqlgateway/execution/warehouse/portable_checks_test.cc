#include "sqlgateway/execution/warehouse/properties/portable_checks.h"

#include <gtest/gtest.h>

namespace tusk::sql::warehouse {
namespace {

std::string ForOtherWriters(const std::string& expression) {
  return PortableCondition(expression, {{"n", "integer"},
                                        {"big", "decimal(38,17)"},
                                        {"s", "string"},
                                        {"Day", "date"},
                                        {"span", "string", true, {{"tusk.type", R"("INTERVAL")"}}}});
}

TEST(PortableCondition, LetsNullPass) {
  EXPECT_EQ(ForOtherWriters("n > 0"), "coalesce((n > 0), true)");
  EXPECT_EQ(ForOtherWriters(R"("Day" >= '2026-01-01' OR span IS NULL)"),
            "coalesce(((`Day` >= CAST('2026-01-01' AS DATE)) OR (span IS NULL)), true)");
}

TEST(PortableCondition, UnderstandsWhatPgDumpWrites) {
  EXPECT_EQ(ForOtherWriters("(s)::text = ANY ((ARRAY['a'::character varying, 'b'::character varying])::text[])"),
            "coalesce((s IN ('a', 'b')), true)");
  EXPECT_EQ(ForOtherWriters("big >= (0)::numeric AND n > '-1'::integer"), "coalesce(((big >= 0) AND (n > -1)), true)");
}

TEST(PortableCondition, StopsOtherWritersWhereTheyWouldDiffer) {
  for (const char* expression : {"n / 2 = 1", "span > '1 day'", "s ~ 'a'", "s <> 'it''s'", "big * big > 1",
                                 R"("Day" > 'Jan 1 2026')", "s::varchar(1) = 'a'", "n::text = '1'", "missing > 0", "n >"})
    EXPECT_EQ(ForOtherWriters(expression), "tusk_only_check()") << expression;
}

}  // namespace
}  // namespace tusk::sql::warehouse
