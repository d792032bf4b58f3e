// Writes rows to one table of another database, in one transaction of that database.
//
// Invariant: a value is stored exactly, or the write fails. Nothing is visible before Commit, and destroying the writer rolls
//            everything back.
// Errors:    kInvalidArgument names the column of a value that does not fit. Others are the database's. After any error, Commit
//            is refused.
// Thread:    one at a time.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "ingest/databases/drivers/address.h"
#include "ingest/databases/drivers/rows.h"
#include "ingest/databases/writing/exact_value.h"

namespace tusk::databases {

enum class WriteMode : uint8_t { kInsert, kUpdate, kUpsert };

struct WriteTarget {
  // Without a schema, the session's default counts.
  std::string schema{}, table{};
  // Names match in any letter case, unless one matches exactly. Without names, all columns but generated ones are written.
  std::vector<std::string> columns{};
  WriteMode mode = WriteMode::kInsert;
  // The columns by which kUpdate and kUpsert find a row. No row may have NULL there, and no two rows the same key.
  std::vector<std::string> key{};
};

struct WriteCounts {
  // These add up to the rows that were written. kUpdate leaves out the `unmatched` ones, whose key the table does not have.
  uint64_t inserted = 0, updated = 0, unmatched = 0;
};

class TableWriter {
 public:
  virtual ~TableWriter() = default;
  // The columns that a row has, in its order.
  virtual const std::vector<TargetColumn>& columns() const = 0;
  virtual Status Write(Row row) = 0;
  // Sends the remaining rows and applies them. All errors of the rows have been reported when it returns.
  virtual Result<WriteCounts> Finish() = 0;
  // If this fails with kUnavailable, the rows may or may not have been committed.
  virtual Status Commit() = 0;
};

Result<std::unique_ptr<TableWriter>> OpenTableWriter(const Address& address, const WriteTarget& target);

}  // namespace tusk::databases
