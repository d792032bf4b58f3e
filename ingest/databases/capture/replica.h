// The table of Tusk that follows one table of the source, with its history. All changes stay in the workspace until its commit.
//
// Errors: SQL errors, after which the changes of this replica must be discarded.
// Thread: that of the workspace.
#pragma once

#include <optional>
#include <string>

#include "ingest/databases/capture/net_changes.h"
#include "ingest/databases/capture/numeric_width.h"
#include "ingest/databases/capture/staged_changes.h"
#include "ingest/databases/capture/subscription_options.h"
#include "ingest/databases/capture/workspace.h"

namespace tusk::databases::capture {

class Replica {
 public:
  // `source` has the columns that the replica has now, which are none if it has not been created.
  Replica(Workspace& workspace, const std::string& subscription_id, const SubscriptionOptions& options, SourceTable source,
          std::set<std::string> text_columns);

  // Creates the tables or changes their columns. Without `keeps_rows`, the rows are removed, but their history stays open until
  // AlignHistoryAt is called.
  Status Redefine(const SourceTable& source, bool keeps_rows, const InitialValues& initial = {});
  // The same with the rows kept. It fails if somebody has altered or dropped one of the tables.
  Status Alter(const SourceTable& source, const InitialValues& initial);
  // Fails if the table has rows, which a new copy would replace.
  Status CheckHasNoArchivedRows();
  // The history does not get these lines of COPY's text format.
  Status Append(std::string_view lines);
  Status AlignHistoryAt(int64_t time_us);
  bool MayHaveHistory();
  // Records a period for which the history can miss versions. Returns false if there is no history yet.
  Result<bool> RecordGap(int64_t from_us, int64_t to_us);

  Status Apply(const NetChanges& changes);
  Status Truncate(int64_t time_us);
  void Discard();

  // These are as in ChangeSink.
  Result<bool> HasOnly(size_t column, Row values);
  Result<std::optional<Tuples>> FindKeys(const std::vector<size_t>& columns, const Tuples& wanted);

 private:
  bool IsPlainNumeric(const SourceColumn& column) const {
    return column.type == "numeric" && !text_columns_.contains(column.name);
  }
  Status ReadNumericWidths();
  // Rewrites the tables if one of these rows needs more digits than a column has.
  Status WidenNumerics(const std::function<std::vector<std::string_view>()>& rows);
  std::vector<SourceColumn> StoredColumns(const SourceTable& source, bool of_history) const;
  TableName NameOf(bool of_history) const;
  Result<std::optional<warehouse::Target>> FindOwn(const TableName& name);
  // Fails unless the table has the columns of the source.
  Result<warehouse::Target> Open(bool of_history);
  Status RedefineTable(const SourceTable& source, bool of_history, bool keeps_rows, const InitialValues& initial);
  Status RewriteRows(const warehouse::Target& old, const std::vector<std::string>& values);
  Status StoreChanges(const warehouse::Target& table, const StagedChanges& staged);

  Workspace& workspace_;
  const std::string& subscription_id_;
  const SubscriptionOptions& options_;
  SourceTable source_;
  std::set<std::string> text_columns_;
  // By the index of a plain numeric column of `source_`. Only the tables themselves store these.
  std::map<size_t, NumericWidth> widths_;
  // The value of the property by which the replica knows its tables.
  const std::string mark_;
};

}  // namespace tusk::databases::capture
