// Decides which files of a subscription's tables get an index from key to row (sqlgateway/execution/warehouse/rows/row_lookup.h).
//
// These are the large files in which a row has changed. The engine skips most others by the range of their keys, and where it
// cannot, they get an index too.
// Errors: SQL errors. Thread: one. Owner: it outlives the batches, but not the engine.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/rows/row_lookup.h"

namespace tusk::databases::capture {

// Returns a value of a key's column in the form that is hashed and compared with the bounds of files. A numeric has no scale there.
std::string ComparedKey(const sql::tables::Field& field, const std::string& value);

class KeyIndexes {
 public:
  // Returns a FROM item as warehouse::StoredRows does, with at least the rows whose keys are in `probes`, another FROM item.
  Result<std::string> Candidates(sql::warehouse::TemporaryTables& queries, const sql::warehouse::Target& table,
                                 std::vector<sql::warehouse::LookupKey> keys, const std::string& probes);
  // `found` is a FROM item with the column tusk_file.
  Status NoteFoundRows(sql::warehouse::Context& context, const sql::warehouse::Target& table, const std::string& found);

 private:
  static constexpr sql::warehouse::IndexPolicy kPolicy{.min_rows = 20'000, .scans_before_indexing = 0, .is_for_writers = true};
  struct Table {
    // An index has the columns with which it was built.
    std::vector<sql::tables::Field> fields{};
    sql::warehouse::RowLookup lookup{kPolicy};
    // The sizes of the files that have an index or will get one, by their paths.
    std::map<std::string, uint64_t> chosen{};
  };

  Table& Of(const sql::warehouse::Target& table);
  uint64_t ChosenBytes() const;
  void Choose(Table& table, const sql::tables::DataFile& file);

  // Both are by the table's directory.
  std::map<std::string, Table> tables_;
  std::set<std::string> too_wide_;
};

}  // namespace tusk::databases::capture
