#include "sqlgateway/api/table_plan.h"

#include <gtest/gtest.h>

namespace tusk::sql {
namespace {

constexpr uint64_t kMega = 1 << 20;

// The files of each share.
std::vector<std::vector<size_t>> Files(std::vector<TablePiece> pieces, uint64_t max_bytes) {
  std::vector<std::vector<size_t>> files;
  for (const auto& share : ShareOut(std::move(pieces), max_bytes)) {
    auto& of_share = files.emplace_back();
    for (const TablePiece& piece : share) of_share.push_back(piece.file);
  }
  return files;
}

TEST(TablePlan, PutsSmallFilesOfOneHostTogether) {
  EXPECT_EQ(Files({{.file = 0, .bytes = kMega, .hosts = {"b"}},
                   {.file = 1, .bytes = kMega, .hosts = {"a"}},
                   {.file = 2, .bytes = kMega, .hosts = {"b"}},
                   {.file = 3, .bytes = 9 * kMega, .hosts = {"b"}}},
                  10 * kMega),
            (std::vector<std::vector<size_t>>{{1}, {0, 2}, {3}}));
}

TEST(TablePlan, LeavesRowsOutOfAFileAlone) {
  EXPECT_EQ(Files({{.file = 0, .first_row = 0, .rows = 5, .bytes = 1},
                   {.file = 0, .first_row = 5, .rows = 5, .bytes = 1},
                   {.file = 1, .bytes = 1},
                   {.file = 2, .bytes = 1}},
                  10 * kMega),
            (std::vector<std::vector<size_t>>{{0}, {0}, {1, 2}}));
}

TEST(TablePlan, ReadsNamesWithSchemaAndVersion) {
  const auto name = warehouse::ParseTableName("shop.visits@12");
  ASSERT_TRUE(name.ok());
  EXPECT_EQ(name->name, (dialect::Name{"shop", "visits"}));
  EXPECT_EQ(name->version, 12);
  // PostgreSQL's parse_ident() gives these parts.
  const auto quoted = warehouse::ParseTableName(R"("a.b"."C""@d")");
  EXPECT_EQ(quoted->name.schema, "a.b");
  EXPECT_EQ(quoted->name.name, "C\"@d");
  EXPECT_EQ(warehouse::ParseTableName(R"("x.y"@3)")->name.name, "x.y");
  EXPECT_EQ(warehouse::ParseTableName("visits")->version, -1);
  for (const char* wrong : {"", "shop.", ".visits", "visits@", "visits@x", "visits@-1", "visits@1x", "/user/visits"})
    EXPECT_FALSE(warehouse::ParseTableName(wrong).ok()) << wrong;
}

}  // namespace
}  // namespace tusk::sql
