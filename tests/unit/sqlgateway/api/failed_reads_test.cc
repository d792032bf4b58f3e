// A failed read is not taken for a missing table or file.
#include "sqlgateway/storage/files/file_listing.h"
#include "tests/harness/fake_file_system.h"
#include "tests/unit/sqlgateway/api/test_tables.h"

namespace tusk::sql {
namespace {

void FailCallsOn(testing::FakeFileSystem& files, const std::string& failing, Code code) {
  files.SetFault(
      [=](std::string_view, const std::string& path) { return path == failing ? Status(code, "planted") : OkStatus(); });
}

TEST(FailedCatalogRead, IsKeptWhenAListingSkipsTheObject) {
  testing::FakeFileSystem files;
  TestTables tables(files);
  tables.Do("CREATE VIEW v AS SELECT 1 AS n");
  warehouse::NameResolver& names = tables.warehouse().NewContext("listing").names;
  for (const std::string& path : {tables.FolderOf("v"), tables.FolderOf(""), tables.catalog().warehouse()}) {
    FailCallsOn(files, path, Code::kUnavailable);
    EXPECT_TRUE(names.All().empty()) << path;
    EXPECT_EQ(names.TakeReadFailure().code(), Code::kUnavailable) << path;
    FailCallsOn(files, path, Code::kPermissionDenied);
    EXPECT_TRUE(names.All().empty()) << path;
    EXPECT_TRUE(names.TakeReadFailure().ok()) << path;
  }
}

TEST(FailedCatalogRead, DoesNotLetAnIcebergTablePassForPlainFiles) {
  testing::FakeFileSystem dfs;
  dfs.Put("/t/metadata/v1.metadata.json", "{}");
  dfs.Put("/t/data/deleted.parquet", "rows");
  FailCallsOn(dfs, "/t/metadata", Code::kIoError);
  EXPECT_EQ(files::ListDataFiles(dfs, "/t/data").status().code(), Code::kIoError);
}

}  // namespace
}  // namespace tusk::sql
