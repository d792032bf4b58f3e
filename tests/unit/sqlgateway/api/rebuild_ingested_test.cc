// Transactions that copy and drop a table into whose row log rows are written.
#include "common/base/try.h"
#include "tests/harness/fake_file_system.h"
#include "tests/unit/sqlgateway/api/row_log_feed.h"
#include "tests/unit/sqlgateway/api/test_tables.h"

namespace tusk::sql {
namespace {

Status RebuildTable(TestTables& tables, const std::string& id, const std::function<void()>& before_commit) {
  SessionState state{.user = tables.warehouse().user()};
  const std::string text;
  worker::Work work{tables.warehouse().NewContext(id), state, text};
  work.transaction.state().has_queried = true;
  for (const char* statement : {"ALTER TABLE t RENAME TO old", "CREATE TABLE t AS TABLE old", "DROP TABLE old"}) {
    TUSK_TRY(worker::RunText(work, statement).status());
    work.names.ForgetMarks();
  }
  before_commit();
  Status committed = warehouse::Commit(work);
  work.transaction = {};
  return committed;
}

TEST(RebuildingATable, FailsWhileItsRowLogHasRowsThatWereNotCopied) {
  testing::FakeFileSystem files;
  TestTables tables(files);
  tables.Do("CREATE TABLE t (id bigint)");
  RowLogFeed feed(tables, "t");
  feed.Append({R"({"id": 1})"});
  EXPECT_EQ(FromStatus(RebuildTable(tables, "first", [&] { feed.Append({R"({"id": 2})"}); })).code, sqlstate::kSerialization);
  const Status repeated = RebuildTable(tables, "second", [] {});
  EXPECT_TRUE(repeated.ok()) << repeated;
  EXPECT_EQ(tables.Rows("SELECT id FROM t ORDER BY id"), (Lines{"1", "2"}));
}

}  // namespace
}  // namespace tusk::sql
