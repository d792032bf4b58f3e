// What names in a query stand for that DuckDB does not know: tables of the catalogue, and queries. Thread: one.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include <duckdb/main/database.hpp>
#include <duckdb/parser/tableref.hpp>
#include "sqlgateway/execution/engine/engine.h"
#include "sqlgateway/execution/engine/scans/dfs_files.h"

namespace tusk::sql::engine {

// `found` in the place of a name; null: nothing. `number` keeps a table for tusk_scan, see table_files.h. Raises an error that was found.
duckdb::unique_ptr<duckdb::TableRef> Reference(duckdb::ClientContext& context, Result<Found> found, const std::string& name,
                                               const std::function<uint64_t(TableData)>& number);

class TableNames {
 public:
  explicit TableNames(std::shared_ptr<FileSource> files) : files_(std::move(files)) {}

  // What a statement's names were given, and the files lent to it; both end with it.
  class Scope {
   public:
    explicit Scope(TableNames& names);
    ~Scope();
    Scope(const Scope&) = delete;

   private:
    friend class TableNames;
    TableNames& names_;
    Scope* const before_;
    std::vector<uint64_t> numbers_;
    std::vector<std::string> loans_;
  };

  // Has DuckDB ask. This must outlive the database.
  void Serve(duckdb::DatabaseInstance& database);
  void Use(FindTable find) { find_ = std::move(find); }
  std::string Lend(std::shared_ptr<dfs::FileSystem> files, std::string folder);  // see Engine
  std::string LendRows(std::function<PackedRows()> open);                        // see Engine
  // Returns what LendRows was given under this number, or null.
  std::function<PackedRows()> FindLentRows(uint64_t number) const;
  std::string LendForeignRows(std::shared_ptr<const ForeignRows> rows);  // see Engine
  std::shared_ptr<const ForeignRows> FindForeignRows(uint64_t number) const;
  // The number of names that DuckDB has asked for so far.
  uint64_t lookups() const { return lookups_; }

 private:
  struct Link;
  static duckdb::unique_ptr<duckdb::TableRef> Replace(duckdb::ClientContext& context, duckdb::ReplacementScanInput& input,
                                                      duckdb::optional_ptr<duckdb::ReplacementScanData> data);

  const std::shared_ptr<FileSource> files_;
  FindTable find_;
  std::map<uint64_t, TableData> tables_;
  std::map<uint64_t, std::function<PackedRows()>> lent_rows_;
  std::map<uint64_t, std::shared_ptr<const ForeignRows>> foreign_rows_;
  uint64_t lookups_ = 0;
  Scope* scope_ = nullptr;  // of the statement at hand
};

}  // namespace tusk::sql::engine
