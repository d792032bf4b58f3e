// Net changes in a temporary table of the engine, and the queries that join them with stored rows.
//
// The table has a row for each entry and each version, with these columns:
//   entry           the number of the entry
//   lookup          NetChanges::Old, which is kNone for a version
//   role            'c' for the entry's row, 'd' for an entry without one, and 'v' for a version
//   unchanged       a 0 or 1 for each column, or NULL if the row has no unchanged value
//   closed, began, ended   the times, if there is a history
//   k0, k1 ...      the old key
//   c0, c1 ...      the row
// Errors: SQL errors. Thread: that of the workspace.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "ingest/databases/capture/net_changes.h"
#include "ingest/databases/capture/workspace.h"

namespace tusk::databases::capture {

// Returns the text of a timestamp with time zone.
std::string TimestampText(int64_t time_us);
// Returns an expression that is equal only for identical values of the column. SQL takes 0 and -0, or 1.5 and 1.50, for equal.
std::string IdentityOf(const tables::Field& field, const std::string& value);

class StagedChanges {
 public:
  // `table` has the columns of the changes.
  static Result<StagedChanges> Load(Workspace& workspace, const warehouse::Target& table, const NetChanges& changes,
                                    bool has_times);

  // Calls `store` with these changes, whose old rows are those of the table that meet the condition. If they do not fit into memory,
  // it calls it with the changes of one file at a time.
  using Store = std::function<Status(const warehouse::Target& table, const StagedChanges& part)>;
  Status ApplyTo(const warehouse::Target& table, const std::string& condition, const Store& store) const;

  const std::string& rows() const { return rows_; }
  // Finds the old rows of a part. The result is a temporary table with the
  // columns entry, tusk_file and file_row_number, then `columns` of the stored row `r`, and the unchanged ones or all of c0, c1 ...
  Result<std::string> FindOldRows(bool wants_all_values, std::string columns = "") const;
  // Returns the value of a column in the staged row `s`, whose old row is `o`.
  std::string NewValue(size_t column) const;

 private:
  StagedChanges(Workspace& workspace, tables::SnapshotPtr table, const NetChanges& changes)
      : workspace_(workspace), table_(std::move(table)), changes_(changes) {}
  std::string Lines(bool has_times);
  void AppendRow(std::string_view row, std::string* lines);
  Status CheckFoundOnce(const std::string& found) const;
  Status ApplyByFile(const Store& store) const;
  Result<std::string> Candidates(sql::warehouse::TemporaryTables& queries) const;
  std::string QueryOfOldRows(const std::string& candidates, const std::string& columns) const;

  Workspace& workspace_;
  tables::SnapshotPtr table_;
  const NetChanges& changes_;
  std::string rows_;
  std::set<size_t> unchanged_columns_;
  size_t rows_with_unchanged_ = 0;
  // These say where the old rows of a part are. Without `files_`, they may be in any file.
  warehouse::Target searched_;
  std::string condition_;
  std::optional<std::vector<tables::DataFile>> files_;
};

// Returns an error that names the first value among `lines` which its column cannot store, with the key of its row and the
// remedy. Without such a value, it returns `error`.
Status ExplainMisfit(Workspace& workspace, const warehouse::Target& table, const SourceTable& source, std::string_view lines,
                     const Status& error);
Status Misfit(const SourceTable& source, size_t index, std::string_view line, const sql::SqlError& cause);

}  // namespace tusk::databases::capture
