// The writers' use of the index that views also have.
#include "sqlgateway/execution/warehouse/rows/key_search.h"

#include "sqlgateway/execution/warehouse/rows/upsert.h"
#include "tests/harness/fake_file_system.h"
#include "tests/unit/sqlgateway/api/test_tables.h"

namespace tusk::sql::warehouse {
namespace {

class KeySearch : public ::testing::Test {
 protected:
  void Create(const std::string& options) {
    tables_.Do("CREATE TABLE t (id text UNIQUE, n int) WITH (delta.enableDeletionVectors = true" + options +
               "); INSERT INTO t SELECT md5(i::text), 0 FROM generate_series(1, 60000) i");
  }
  uint64_t IndexedSearches() { return tables_.warehouse().NewContext("").lookup->indexed_searches(); }

  testing::FakeFileSystem files_;
  // The second stands for another engine.
  TestTables tables_{files_}, other_{files_};
};

TEST_F(KeySearch, FindsDuplicatesButNoRowThatAnotherWriterHasDeleted) {
  Create(", enforce_keys = true");
  for (int i = 0; i < 10; ++i) tables_.Do("INSERT INTO t VALUES ('new" + std::to_string(i) + "'), (NULL)");
  ASSERT_GT(IndexedSearches(), 0U);
  other_.Do("DELETE FROM t WHERE id = md5('2')");
  tables_.Do("INSERT INTO t VALUES (md5('2'))");
  // RFC 1321's algorithm gives this for "1".
  std::string csv = "c4ca4238a0b923820dcc509a6f75849b\n";
  const Written written =
      tables_.warehouse().WriteCsv({"", "t"}, {"id"}, "task", [&csv] { return std::exchange(csv, {}); }).value();
  const auto committed = tables_.warehouse().Commit(
      {{.folder = tables_.FolderOf("t"), .base = tables_.Newest("t"), .added = written.files, .removed = {}}}, "job");
  EXPECT_TRUE(committed.status().message().starts_with("duplicate key value")) << committed.status();
}

TEST_F(KeySearch, FindsTheRowsThatUpsertsReplace) {
  Create("");
  for (int i = 1; i <= 12; ++i) {
    if (i == 12) other_.Do("UPDATE t SET n = 100 WHERE id = md5('12')");
    Context context = tables_.warehouse().NewContext("upsert" + std::to_string(i));
    const std::string row = "SELECT md5('" + std::to_string(i) + "') AS id, 1 AS n, 1 AS tusk_position, 'u' AS tusk_change";
    ASSERT_EQ(UpsertRows(context, tables_.warehouse().OpenTable({{"", "t"}}).value(), row, {"id"}), OkStatus());
    ASSERT_EQ(Commit(context), OkStatus());
  }
  EXPECT_GT(IndexedSearches(), 0U);
  EXPECT_EQ(tables_.Rows("SELECT count(*), sum(n) FROM t"), Lines{"60000|12"});
}

}  // namespace
}  // namespace tusk::sql::warehouse
