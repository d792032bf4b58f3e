// The rows of a table or query in PostgreSQL, as any number of connections see them in one snapshot.
//
// Thread: one, but Read is for any.
#pragma once

#include <string>
#include <vector>

#include "ingest/databases/connection.h"

namespace tusk::databases {

class Source {
 public:
  // Takes the snapshot. For an incremental import, it first waits for the writers that may still add rows below newest().
  static Result<Source> Open(const ImportOptions& options);

  // The columns have the source's names and Tusk's types.
  const std::vector<Column>& columns() const { return columns_; }
  // Finds a column in any letter case, also if the name is qualified.
  Result<Column> Find(const std::string& flag, const std::string& name) const;
  // The greatest value of the check column that is safe to import, or an empty text if there is no row.
  const std::string& newest() const { return newest_; }

  Result<uint64_t> Count(const std::string& condition);
  // Returns conditions that divide the rows which meet `condition`.
  Result<std::vector<std::string>> Split(const std::string& condition);
  // Reads on a new connection.
  Status Read(const std::string& condition, const std::function<Status(std::string_view)>& take) const;
  // Names a value that Tusk cannot store, with its column, key and remedy. Returns an empty text if it finds none.
  Result<std::string> FindMisfit(const std::string& condition);

 private:
  Source(const ImportOptions& options, Connection connection);
  Status MapColumns();
  Status AwaitWriters();
  std::string Select(const std::string& list, const std::string& condition) const;

  const ImportOptions& options_;
  Connection connection_;
  // `table_` is a quoted name, or empty for a query.
  std::string table_, from_, snapshot_, newest_;
  std::vector<Column> columns_;
};

}  // namespace tusk::databases
