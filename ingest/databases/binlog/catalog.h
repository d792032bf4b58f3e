// What the readers of the binary log ask the server, because the log does not say it.
//
// The answers describe the present, and the log may be older. The statement that made the difference is then still to come
// in the log.
// Thread: one.
#pragma once

#include <map>
#include <set>

#include "ingest/databases/binlog/gtid.h"
#include "ingest/databases/binlog/statement.h"
#include "ingest/databases/drivers/rows.h"

namespace tusk::databases::binlog {

struct Schema {
  struct Cascade {
    capture::TableName child;
    CascadingKey key;
  };

  // The schema shows at least these transactions.
  GtidSet position;
  std::string database{};
  // Maps each table of the database to the reason why it cannot be followed, which is empty if it can.
  std::map<std::string, std::string> tables{};
  // These are the cascades that the server does not log, by parent. They include the ancestors in other databases.
  std::multimap<capture::TableName, Cascade> cascades{};

  bool Has(const capture::TableName& table) const { return table.schema == database && tables.contains(table.name); }
  // Returns the table and all that a cascade from it can change.
  std::set<capture::TableName> WithDescendants(const capture::TableName& table) const;
};

class Catalog {
 public:
  virtual ~Catalog() = default;

  virtual Result<Schema> ReadSchema() = 0;
  // Returns kFailedPrecondition if the table is gone, or may not be read.
  virtual Result<TableDescription> Describe(const capture::TableName& table) = 0;
  virtual Result<std::string> CharacterSetOf(uint32_t collation) = 0;
  // Returns the value of an expression of SQL in UTF-8.
  virtual Result<std::string> Evaluate(const std::string& expression) = 0;
};

capture::SourceTable ToSourceTable(const capture::TableName& name, const TableDescription& description);

// Returns kFailedPrecondition if a column of the key is NULL, which is what a date such as 0000-00-00 becomes.
Status CheckKey(const capture::SourceTable& table, capture::Row row);
Status CheckHasNoZeroByte(const capture::SourceTable& table, capture::Row row);

}  // namespace tusk::databases::binlog
