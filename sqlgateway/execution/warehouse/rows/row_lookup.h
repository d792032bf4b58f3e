// Finds the rows of a table that have given keys, in a time that depends on the number of keys rather than on the table's size.
//
// Data files never change, so a large file that is searched again and again gets a local index, which is valid for as long as the
// file belongs to the table. Other files are scanned. An index is only a cache, and is built again after a restart.
// Errors: SQL errors. Thread: that of the TemporaryTables. Owner: it must not outlive their engine.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sqlgateway/execution/engine/scans/row_index.h"
#include "sqlgateway/execution/warehouse/rows/write_rows.h"
#include "sqlgateway/execution/warehouse/temporary_tables.h"
#include "sqlgateway/language/analyzer/analyzer.h"

namespace tusk::sql::warehouse {

// Two expressions of the engine with the same type: one on the table's columns, and one on those of the probes.
struct LookupKey {
  std::string value{}, probe{};
  bool is_nested = false;
};

// Returns nothing unless the engine's equality of the two columns is that of SQL.
std::optional<LookupKey> LookupKeyOf(const analyzer::RelationColumn& column, const analyzer::RelationColumn& probe);

// The keys of the rows that are wanted. NULL matches NULL.
struct Probes {
  std::vector<LookupKey> keys{};
  // A FROM item of the engine with the columns p0, p1 ..., one for each key.
  std::string values{};
  uint64_t count = 0;
  std::vector<bool> has_nulls{};

  // Returns the condition by which rows with the alias `a` are joined with `values`, which have the alias `b`.
  std::string Condition() const;
  // Returns a FROM item with those of the rows that match.
  std::string Filter(const std::string& rows) const;
};
// `from` is a FROM item that is cheap to read. `more_columns`, which begins with a comma, is added to the values.
Result<Probes> ProbesOf(TemporaryTables& queries, std::vector<LookupKey> keys, const std::string& from,
                        const std::string& more_columns = "");

struct IndexPolicy {
  uint64_t min_rows = 50'000;
  // For more probes than this allows, a scan is faster than the index.
  uint64_t min_rows_per_probe = 32;
  // Building an index costs about as much as this many scans, so a rare search never pays for one.
  int scans_before_indexing = 8;
  // The index is for writers, which look for few rows. It is in a local file, and a search waits for at most one to be built.
  bool is_for_writers = false;
  // Any other index has up to eight parts of at least so many rows. A search builds only one of them, so that none takes long.
  uint64_t min_rows_per_part = 250'000;
};

class RowLookup {
 public:
  explicit RowLookup(IndexPolicy policy) : policy_(policy) {}

  bool HasLargeFile(const tables::Snapshot& table) const;
  // Returns a FROM item as StoredRows does, which has at least the matching rows of these files of the table.
  Result<std::string> Candidates(TemporaryTables& queries, const Target& table, const std::vector<tables::DataFile>& files,
                                 const Probes& probes);
  // Returns such an item with exactly the matching rows of the table.
  Result<std::string> Find(TemporaryTables& queries, const Target& table, const Probes& probes);

  // The number of searches of a file that an index has answered.
  uint64_t indexed_searches() const { return indexed_searches_; }

 private:
  struct SearchedFile {
    // The newest version of the table in which the file was searched.
    int64_t version = 0;
    int scans = 0;
    uint64_t number = 0, rows = 0, last_search = 0;
    uint64_t rows_per_part = 0;
    std::vector<std::unique_ptr<engine::RowIndex>> parts{};
    bool is_complete = false;
  };
  // The outer key is a file's path, and the inner one describes the contents of an index.
  using SearchedFiles = std::map<std::string, std::map<std::string, SearchedFile>>;

  // Returns null if the file is to be scanned.
  Result<const SearchedFile*> IndexOf(TemporaryTables& queries, const Target& table, const tables::DataFile& file,
                                      const Probes& probes);
  Status IndexNextPart(Context& context, const Target& table, tables::DataFile file, const std::string& hash,
                       SearchedFile* searched);
  void ForgetRemovedFiles(const Target& table);
  // Returns whether a writer may have an index of so many more rows, after those have gone that it no longer searches.
  bool MakeRoom(uint64_t rows);

  const IndexPolicy policy_;
  // By the folder of the table.
  std::map<std::string, SearchedFiles> tables_;
  uint64_t indexes_built_ = 0, indexed_searches_ = 0, searches_ = 0, last_building_search_ = 0;
};

}  // namespace tusk::sql::warehouse
