// Statements of a binary log: edits that are followed in place keep the key, and give no two columns one origin.
#include <glog/logging.h>

#include <set>

#include "ingest/databases/binlog/statement.h"
#include "tests/fuzz/seeds.h"

namespace binlog = tusk::databases::binlog;

std::vector<std::string> tusk::fuzz::Seeds() {
  return {"ALTER TABLE t ADD c decimal(5,2) NOT NULL DEFAULT -1.5 FIRST, DROP COLUMN a, RENAME COLUMN id TO a",
          "ALTER TABLE t CHANGE a e enum('x','y') DEFAULT 'x' COMMENT 'z', ADD d int unsigned AFTER id, ALTER id DROP DEFAULT",
          "CREATE TABLE t (a int, FOREIGN KEY (a, b) REFERENCES d.p (i, j) ON DELETE SET NULL ON UPDATE CASCADE)"};
}

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  const std::string_view sql = tusk::fuzz::View(data, size);
  for (const binlog::CascadingKey& key : binlog::FindCascadingKeys(sql, "d")) CHECK(key.on_delete || key.on_update);
  const binlog::Statement statement = binlog::ClassifyStatement(sql, "d", true);
  if (!statement.edits) return 0;
  const auto edited = binlog::ApplyColumnEdits({{}, {{"id", "integer"}, {"a", "text"}}, {0}}, *statement.edits);
  if (!edited) return 0;
  CHECK_EQ(edited->table.columns.at(edited->table.key.at(0)).id, 1);
  std::set<int64_t> ids;
  for (const auto& column : edited->table.columns) CHECK(ids.insert(column.id).second);
  return 0;
}
