// A warehouse in any file system, with statements and queries on its tables. Thread: the test's.
#pragma once

#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/transactions/commit.h"
#include "sqlgateway/execution/warehouse/warehouse.h"
#include "sqlgateway/language/dialect/parse.h"
#include "sqlgateway/server/worker/typed_statement.h"
#include "sqlgateway/values/protocol/settings.h"

namespace tusk::sql {

using Lines = std::vector<std::string>;

class TestTables {
 public:
  // The file system outlives it.
  explicit TestTables(dfs::FileSystem& files, const std::string& path = std::string(kWarehouse.default_text))
      : warehouse_(warehouse::Warehouse::Open({std::shared_ptr<void>(), &files}, path, "").value()) {
    EXPECT_TRUE(catalog().MakeWarehouse(files).ok());
  }

  // A statement in PostgreSQL's words, committed.
  void Do(const std::string& sql) {
    auto parsed = dialect::Parse(sql, [](const std::string&) { return true; });
    ASSERT_TRUE(parsed.ok()) << FromStatus(parsed.status()).message;
    for (const dialect::Statement& statement : parsed.value()) {
      worker::Work work{warehouse_->NewContext("test-" + std::to_string(++statements_)), state_, statement.text};
      const Result<worker::Outcome> done = worker::RunText(work, statement.text);
      ASSERT_TRUE(done.ok()) << FromStatus(done.status()).message;
      ASSERT_EQ(work.transaction.CheckInvariants(), OkStatus());
      const Status committed = warehouse::Commit(work);
      ASSERT_TRUE(committed.ok()) << FromStatus(committed).message;
    }
  }
  // Rows with | between the values.
  std::vector<std::string> Rows(const std::string& sql) {
    auto rows = warehouse_->engine().Run(sql);
    if (!rows.ok()) return {FromStatus(rows.status()).message};
    std::vector<std::string> lines;
    engine::Rows& all = *rows.value();
    for (size_t count; (count = all.Next().value()) > 0;) {
      for (size_t row = 0; row < count; ++row) {
        std::string& line = lines.emplace_back();
        for (size_t i = 0; i < all.columns().size(); ++i) line += (i == 0 ? "" : "|") + all.Text(row, i).value_or("NULL");
      }
    }
    return lines;
  }

  catalog::Catalog& catalog() { return warehouse_->catalog(); }
  warehouse::Warehouse& warehouse() { return *warehouse_; }
  std::string FolderOf(const std::string& table) { return catalog().FolderOf("public", table); }
  tables::SnapshotPtr Newest(const std::string& table) { return catalog().Snapshot(FolderOf(table)).value(); }

 private:
  const std::unique_ptr<warehouse::Warehouse> warehouse_;
  SessionState state_{.user = warehouse_->user()};
  int statements_ = 0;
};

}  // namespace tusk::sql
