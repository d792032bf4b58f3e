#include "sqlgateway/execution/warehouse/privileges/column_grants.h"

#include <gtest/gtest.h>

namespace tusk::sql::warehouse {
namespace {

using Columns = std::set<std::string>;

TEST(ColumnGrants, OfEverybodyAreEachUsers) {
  tables::Metadata metadata;
  GrantColumns("ann", {"a", "b"}, &metadata);
  GrantColumns(catalog::kPublicGrantee, {"c"}, &metadata);
  GrantColumns("ann", {"b"}, &metadata);
  EXPECT_EQ(ColumnsFor("ann", metadata), (Columns{"a", "b", "c"}));
  EXPECT_EQ(ColumnsFor("bob", metadata), Columns{"c"});
  EXPECT_EQ(ColumnGrantsOf(metadata).size(), 3u);
}

TEST(ColumnGrants, LeaveNothingBehindWhenTheyAreRevoked) {
  tables::Metadata metadata;
  GrantColumns("ann", {"a", "b"}, &metadata);
  RevokeColumns("ann", {"a"}, &metadata);
  EXPECT_EQ(ColumnsFor("ann", metadata), Columns{"b"});
  RevokeColumns("ann", {"b"}, &metadata);
  EXPECT_EQ(metadata, tables::Metadata());
  GrantColumns("ann", {"a"}, &metadata);
  RevokeColumns("ann", &metadata);
  EXPECT_EQ(metadata, tables::Metadata());
}

TEST(ColumnGrants, FollowTheirColumnAndEndWithIt) {
  tables::Metadata metadata;
  GrantColumns("ann", {"a", "b"}, &metadata);
  RenameGrantedColumn("a", "z", &metadata);
  EXPECT_EQ(ColumnsFor("ann", metadata), (Columns{"b", "z"}));
  RenameGrantedColumn("z", "", &metadata);
  EXPECT_EQ(ColumnsFor("ann", metadata), Columns{"b"});
}

TEST(ColumnGrants, ThatCannotBeReadGiveNothing) {
  tables::Metadata metadata;
  metadata.configuration["tusk.select.ann"] = "[\"a\"";
  EXPECT_TRUE(ColumnsFor("ann", metadata).empty());
}

}  // namespace
}  // namespace tusk::sql::warehouse
